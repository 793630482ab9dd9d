//! The JSON layout of run files and traces, on top of `serde_json`.

use serde::Serialize;
use serde_json::Value;
use serde_json::ser::{Formatter, Serializer};
use std::io;

/// The position of the first JSON syntax error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid JSON at line {line}, column {column}")]
pub struct NotJson {
    /// The line, from 1.
    pub line: usize,
    /// The column in bytes, from 1; 0 at the very end of a line.
    pub column: usize,
}

/// Parses JSON.
pub fn parse(text: &str) -> Result<Value, NotJson> {
    serde_json::from_str(text).map_err(|why| NotJson { line: why.line(), column: why.column() })
}

/// Whether parsing a text would take more than about 700 MB. Each value takes 72 bytes, and each array or object several times
/// that, however short its text is. The densest trace of 16 MB that Paxoscope writes reaches four fifths of the limit.
pub fn is_too_dense(text: &str) -> bool {
    const WEIGHT_MAX: usize = 8_500_000;
    let mut weight = 0;
    let mut is_in_string = false;
    let mut bytes = text.bytes();
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => is_in_string ^= true,
            b'\\' => _ = bytes.next(),
            b',' if !is_in_string => weight += 2,
            b']' | b'}' if !is_in_string => weight += 6,
            _ => {}
        }
    }
    weight > WEIGHT_MAX
}

/// Returns the value if it is a non-negative integer that fits into `N`.
pub fn as_number<N: TryFrom<u64>>(value: &Value) -> Option<N> {
    value.as_u64()?.try_into().ok()
}

/// Returns the items if the value is an array.
pub fn as_list(value: &Value) -> Option<&[Value]> {
    value.as_array().map(Vec::as_slice)
}

/// Writes a value on one line.
pub fn compact(value: &impl Serialize) -> String {
    let mut bytes = Vec::new();
    value.serialize(&mut Serializer::with_formatter(&mut bytes, Escaping)).expect("keys are strings");
    String::from_utf8(bytes).expect("JSON is UTF-8")
}

/// A top-level object with one member per line, so that files are easy to read and to diff.
#[derive(Default)]
pub struct Document(String);

impl Document {
    pub fn member(mut self, key: &str, value: &impl Serialize) -> Self {
        self.key(key);
        self.0 += &compact(value);
        self
    }

    /// Adds an array with one item per line. The items are JSON text.
    pub fn lines(mut self, key: &str, items: impl IntoIterator<Item = String>) -> Self {
        self.key(key);
        let mut is_empty = true;
        for item in items {
            self.0.extend([if is_empty { "[" } else { "," }, "\n    ", &item]);
            is_empty = false;
        }
        self.0 += if is_empty { "[]" } else { "\n  ]" };
        self
    }

    pub fn finish(self) -> String {
        self.0 + "\n}\n"
    }

    /// Ends the document with a non-empty array, whose items are written as they are produced.
    pub fn stream(
        mut self,
        key: &str,
        items: impl Iterator<Item = String>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        self.key(key);
        out.write_all(self.0.as_bytes())?;
        for (index, item) in items.enumerate() {
            write!(out, "{}\n    {item}", if index == 0 { '[' } else { ',' })?;
        }
        out.write_all(b"\n  ]\n}\n")
    }

    fn key(&mut self, key: &str) {
        let separator = if self.0.is_empty() { "{" } else { "," };
        self.0.extend([separator, "\n  ", &compact(&key), ": "]);
    }
}

/// A formatter that also escapes characters that could end a `<script>` element or a line.
struct Escaping;

impl Formatter for Escaping {
    fn write_string_fragment<W: ?Sized + io::Write>(
        &mut self,
        writer: &mut W,
        fragment: &str,
    ) -> io::Result<()> {
        fragment.chars().try_for_each(|c| match c {
            '\x7f' | '<' | '\u{2028}' | '\u{2029}' => write!(writer, "\\u{:04x}", u32::from(c)),
            _ => writer.write_all(c.encode_utf8(&mut [0; 4]).as_bytes()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_and_escapes_survive_a_round_trip() {
        let text = r#"{"b":[18446744073709551615,null],"a":"\"\\\n\u0007\u003c/script> é 𝄞\u2028"}"#;
        assert_eq!(compact(&parse(text).expect("JSON")), text);
    }

    #[test]
    fn density_counts_values_but_not_the_contents_of_strings() {
        let cells = "[0],".repeat(2_000_000);
        assert!(is_too_dense(&format!("[\"\\\"\",{cells}0]")));
        assert!(!is_too_dense(&format!("[\"\\\"{cells}\"]")));
    }

    #[test]
    fn errors_have_a_position() {
        assert_eq!(parse("{\n  \"a\": ]"), Err(NotJson { line: 2, column: 8 }));
        assert!(parse(&"[".repeat(1_000_000)).is_err());
    }
}
