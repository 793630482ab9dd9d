//! Converts between Rhai's values and plain data.

use protocol::script::interpreter::Payload;
use protocol::script::{Cause, Data, limits};
use rhai::{Array, Dynamic, FnPtr, ImmutableString, Map};
use std::collections::BTreeMap;

pub fn to_dynamic(data: &Data) -> Dynamic {
    match data {
        Data::Unit => Dynamic::UNIT,
        Data::Bool(flag) => (*flag).into(),
        Data::Int(number) => (*number).into(),
        Data::Char(c) => (*c).into(),
        Data::Text(text) => text.clone().into(),
        Data::Array(items) => Dynamic::from_array(items.iter().map(to_dynamic).collect()),
        Data::Map(fields) => to_map(fields),
    }
}

pub fn to_map(fields: &BTreeMap<String, Data>) -> Dynamic {
    Dynamic::from_map(fields.iter().map(|(name, value)| (name.into(), to_dynamic(value))).collect())
}

/// Converts a value that is plain data within the limits. Rhai does not check every way in which a value can grow.
pub fn to_data(value: &Dynamic) -> Result<Data, Cause> {
    Budget { items: 2 * limits::ITEMS, text: limits::TEXT + 16 * limits::ITEMS }.convert(value, 0)
}

/// Describes a value in an error.
pub fn describe(value: &Dynamic) -> String {
    let text = to_data(value).map_or_else(|_| type_name(value).to_owned(), |data| data.to_string());
    protocol::script::shortened(&text, 30)
}

fn type_name(value: &Dynamic) -> &'static str {
    match value.type_name() {
        name if name.ends_with("Payload") => "message",
        name => name,
    }
}

/// The values, and the bytes in strings and field names, that may still follow.
struct Budget {
    items: usize,
    text: usize,
}

impl Budget {
    fn convert(&mut self, value: &Dynamic, depth: usize) -> Result<Data, Cause> {
        self.items = self.items.checked_sub(1).filter(|_| depth <= limits::DATA_DEPTH).ok_or(Cause::Size)?;
        Ok(if value.is_unit() {
            Data::Unit
        } else if let Ok(number) = value.as_int() {
            Data::Int(number)
        } else if let Ok(flag) = value.as_bool() {
            Data::Bool(flag)
        } else if let Ok(c) = value.as_char() {
            Data::Char(c)
        } else if let Some(text) = value.read_lock::<ImmutableString>() {
            Data::Text(self.text(&text)?)
        } else if let Some(items) = value.read_lock::<Array>() {
            Data::Array(items.iter().map(|item| self.convert(item, depth + 1)).collect::<Result<_, _>>()?)
        } else if let Some(fields) = value.read_lock::<Map>() {
            let mut converted = BTreeMap::new();
            for (name, value) in fields.iter() {
                converted.insert(self.text(name)?, self.convert(value, depth + 1)?);
            }
            Data::Map(converted)
        } else {
            return Err(Cause::NotPlain(type_name(value).to_owned()));
        })
    }

    fn text(&mut self, text: &str) -> Result<String, Cause> {
        self.text = self.text.checked_sub(text.len()).ok_or(Cause::Size)?;
        Ok(text.to_owned())
    }
}

/// No value within the limits has this [`size`].
pub const SIZE_MAX: usize = 5 * limits::ITEMS;

/// Counts the values in a value, including those that a closure has captured. Sixteen bytes of text count as one. Returns
/// `None` if it is far beyond the limits, or contains itself.
pub fn size(value: &Dynamic) -> Option<usize> {
    let mut total = 0;
    add_size(value, 0, &mut total)?;
    Some(total)
}

fn add_size(value: &Dynamic, depth: usize, total: &mut usize) -> Option<()> {
    /// Printing and comparing recurse into a value.
    const DEPTH_MAX: usize = 4 * limits::DATA_DEPTH;
    const BYTES_PER_VALUE: usize = 16;
    *total += 1;
    if depth > DEPTH_MAX {
        return None;
    } else if let Some(items) = value.read_lock::<Array>() {
        items.iter().try_for_each(|item| add_size(item, depth + 1, total))?;
    } else if let Some(fields) = value.read_lock::<Map>() {
        for (name, field) in fields.iter() {
            *total += name.len() / BYTES_PER_VALUE;
            add_size(field, depth + 1, total)?;
        }
    } else if let Some(text) = value.read_lock::<ImmutableString>() {
        *total += text.len() / BYTES_PER_VALUE;
    } else if let Some(closure) = value.read_lock::<FnPtr>() {
        closure.iter_curry().try_for_each(|captured| add_size(captured, depth + 1, total))?;
    } else if let Some(message) = value.read_lock::<Payload>() {
        *total += message.data_size();
    } else if value.is_blob() || value.type_name().ends_with("CharsStream") {
        // These hold a copy of a text, whose length is hidden.
        *total += limits::TEXT / BYTES_PER_VALUE;
    }
    (*total <= SIZE_MAX).then_some(())
}
