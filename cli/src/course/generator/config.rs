//! Reads other tools' configuration files, whatever their format, as JSON values.

use crate::course::paths::composed;
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::Value;
use std::path::Path;

/// Reads a table of settings in YAML, TOML or JSON. Returns `None` if there is no such file.
pub fn read(file: &Path) -> Result<Option<Value>> {
    if file.symlink_metadata().is_err() {
        // iCloud Drive leaves this in place of a file that it has offloaded.
        let placeholder =
            file.with_file_name(format!(".{}.icloud", file.file_name().unwrap_or_default().display()));
        ensure!(!placeholder.exists(), "{} is only in iCloud; download it", file.display());
        return Ok(None);
    }
    let text = crate::files::read(file)?;
    let parse = || {
        let value: Value = match file.extension().and_then(|extension| extension.to_str()) {
            Some("toml") => toml::from_str(&text)?,
            Some("json") => serde_json::from_str(&text)?,
            _ => yaml(&text)?,
        };
        ensure!(value.is_object() || value.is_null(), "it does not consist of keys with values");
        Ok(Some(value))
    };
    parse().with_context(|| format!("cannot read {}", file.display()))
}

/// Reads YAML as Ruby does: only the first document counts, and the last of two equal keys.
pub fn yaml(text: &str) -> Result<Value> {
    let document = serde_norway::Deserializer::from_str(text).next();
    let mut value = document.map(Value::deserialize).transpose()?.unwrap_or_default();
    merge(&mut value);
    Ok(value)
}

/// Resolves the merge key `<<`. In Ruby it overrides the entries before it.
fn merge(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(merge),
        Value::Object(entries) => {
            for (key, mut value) in std::mem::take(entries) {
                merge(&mut value);
                match value {
                    Value::Object(merged) if key == "<<" => entries.extend(merged),
                    Value::Array(tables) if key == "<<" => {
                        entries
                            .extend(tables.iter().rev().filter_map(Value::as_object).flat_map(Clone::clone));
                    }
                    value => _ = entries.insert(key, value),
                }
            }
        }
        _ => {}
    }
}

/// A string, number or truth value as text.
pub fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(composed(text)),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

pub fn is_true(value: &Value) -> bool {
    text(value).is_some_and(|word| ["true", "yes", "on"].contains(&&*word.to_lowercase()))
}

pub fn is_false(value: &Value) -> bool {
    value.is_null() || text(value).is_some_and(|word| ["false", "no", "off"].contains(&&*word.to_lowercase()))
}
