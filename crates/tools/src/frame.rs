//! The framing of worker messages: a line of JSON, followed by texts that are not escaped. The texts can be megabytes
//! long, and the receiver borrows them.

use serde::Serialize;
use serde::de::DeserializeOwned;

pub fn write(header: &impl Serialize, texts: &[&str]) -> String {
    let lengths: Vec<usize> = texts.iter().map(|text| text.len()).collect();
    let mut frame = serde_json::to_string(&(header, lengths)).expect("headers are plain data");
    frame.push('\n');
    frame.extend(texts.iter().copied());
    frame
}

pub fn parse<H: DeserializeOwned>(frame: &str) -> Option<(H, Vec<&str>)> {
    let (line, mut rest) = frame.split_once('\n')?;
    let (header, lengths): (H, Vec<usize>) = serde_json::from_str(line).ok()?;
    let mut texts = Vec::new();
    for length in lengths {
        let (text, after) = rest.split_at_checked(length)?;
        texts.push(text);
        rest = after;
    }
    Some((header, texts))
}
