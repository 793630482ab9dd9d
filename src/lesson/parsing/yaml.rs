//! Splits front matter into keys and values.
//!
//! Each entry is parsed as YAML separately. If an entry is not valid YAML, such as `title: Paxos: one vote`, its value
//! is the text after the first colon. The same applies to unquoted free text, in which `#3`, `*this*` and `[that]` are
//! not YAML syntax.

use crate::lesson::LessonError;
use crate::lesson::source::{Place, Span};
use crate::protocol::is_name;
use yaml_rust2::parser::{Event, Parser};

const FREE_TEXT: [&str; 3] = ["title", "summary", "chapter"];
/// Lists whose items contain the author's own values.
const VALUE_LISTS: [&str; 4] = ["proposers", "servers", "participants", "operations"];
/// Lists of nodes, each of which may want a value.
pub(super) const NODE_LISTS: [&str; 3] = ["proposers", "servers", "participants"];

pub(in crate::lesson) struct Pair {
    /// The key in lower case, with hyphens between words.
    pub key: String,
    pub key_place: Place,
    /// The value as text. The items of a list are joined with semicolons.
    pub value: String,
    pub value_place: Place,
}

/// Returns the entries that have a value, and the offset at which the body starts.
pub(in crate::lesson) fn read(source: &str) -> Result<(Vec<Pair>, usize), LessonError> {
    let whole = Span::within(source, 0..source.len());
    let mut lines = whole.lines().skip_while(|line| line.text.trim().is_empty());
    let is_delimiter = |line: &Span<'_>| ["---", "..."].contains(&line.without_comment().text.trim());
    let missing = || whole.error("lesson-no-head", &[]);
    lines.next().filter(is_delimiter).ok_or_else(missing)?;
    let mut entries: Vec<Vec<Span<'_>>> = Vec::new();
    for line in lines {
        let is_block_text = |entry: &&mut Vec<Span<'_>>| {
            let first = entry[0].trim();
            line.trim().place.column > first.place.column
                && first.split_once(":").is_some_and(|(_, it)| [">", "|", ">-", "|-"].contains(&it.text))
        };
        if let Some(entry) = entries.last_mut().filter(is_block_text) {
            entry.push(line);
            continue;
        }
        if is_delimiter(&line) {
            let pairs = entries.iter().map(|lines| entry(lines)).collect::<Result<Vec<_>, _>>()?;
            let end = source.split_inclusive('\n').take(line.place.line).map(str::len).sum();
            return Ok((pairs.into_iter().flatten().filter(|pair| !pair.value.is_empty()).collect(), end));
        }
        let text = line.trim();
        match entries.last_mut() {
            _ if text.text.is_empty() || text.text.starts_with('#') => {}
            Some(entry)
                if text.place.column > entry[0].trim().place.column
                    || text.text.starts_with(['-', ']', '}']) =>
            {
                entry.push(line);
            }
            _ => entries.push(vec![line]),
        }
    }
    Err(missing())
}

fn entry(lines: &[Span<'_>]) -> Result<Vec<Pair>, LessonError> {
    let mut pair = literal(lines[0])?;
    let is_yaml = lines.len() > 1
        || match pair.key.as_str() {
            key if FREE_TEXT.contains(&key) => pair.value.starts_with(['"', '\'']),
            key if VALUE_LISTS.contains(&key) => pair.value.starts_with(['"', '\'', '[', '{']),
            _ => true,
        };
    let text = if NODE_LISTS.contains(&pair.key.as_str()) {
        separated(lines, &pair.value)
    } else {
        lines.iter().map(|line| line.text.to_owned()).collect()
    };
    let nesting = usize::from(VALUE_LISTS.contains(&pair.key.as_str()));
    match is_yaml.then(|| value(&text.join("\n "), nesting)).flatten() {
        Some(value) => pair.value = value,
        // The children of a key such as `book` belong to another tool. The key is reported as unknown.
        None if pair.value.is_empty() && lines.len() > 1 && !lines[1..].iter().any(is_required) => {
            lines[1].text.trim().clone_into(&mut pair.value);
        }
        None => return lines.iter().copied().map(literal).collect(),
    }
    Ok(vec![pair])
}

/// Whether a line sets a key that a lesson cannot do without. Version 1 found these at any depth.
fn is_required(line: &Span<'_>) -> bool {
    literal(*line)
        .is_ok_and(|pair| ["title", "protocol", "proposers", "acceptors"].contains(&pair.key.as_str()))
}

/// Adds the semicolons to a list with one node per line, which YAML would fold into a single node.
fn separated(lines: &[Span<'_>], first: &str) -> Vec<String> {
    let mut text: Vec<_> = lines.iter().map(|line| line.text.to_owned()).collect();
    let is_below = ["", "|", "|-", ">", ">-"].contains(&first);
    let is_plain =
        |line: &str| !line.trim_start().starts_with(['-', '"', '\'', '[', '{']) && !line.contains(':');
    if !is_plain(first) || !lines[1..].iter().all(|line| is_plain(line.text)) {
        return text;
    }
    for index in 1 + usize::from(is_below)..lines.len() {
        let ((name, rest), before) =
            (lines[index].word(), lines[index - 1].without_comment().text.trim_end());
        let verb = rest.word().0;
        let starts_node = verb.is("wants") || verb.is("from") || (is_below && rest.text.is_empty());
        if is_name(name.text) && starts_node && !before.ends_with(';') && !before.ends_with(" wants") {
            text[index - 1] = format!("{before};");
        }
    }
    text
}

fn literal(line: Span<'_>) -> Result<Pair, LessonError> {
    let line = line.without_comment().trim();
    let (key, value) = line.split_once(":").ok_or_else(|| line.quoting_error("lesson-bad-head-line"))?;
    let name = key.text.trim_matches(['"', '\'']).to_lowercase().replace(['_', ' '], "-");
    Ok(Pair { key: name, key_place: key.place, value: value.text.to_owned(), value_place: value.place })
}

/// Returns the value of a YAML mapping with one key, as text. Up to `nesting` levels deep, `A: foo` becomes `A wants
/// foo`.
fn value(yaml: &str, nesting: usize) -> Option<String> {
    let mut parser = Parser::new_from_str(yaml);
    let (mut items, mut mappings, mut key) = (Vec::new(), 0, None);
    loop {
        match parser.next_token().ok()?.0 {
            Event::StreamEnd => break,
            Event::MappingStart(..) if mappings > nesting => return None,
            Event::MappingStart(..) => mappings += 1,
            Event::MappingEnd => mappings -= 1,
            Event::Scalar(text, ..) => {
                let text = if ["~", "null"].contains(&text.as_str()) {
                    String::new()
                } else {
                    text.trim().replace('\n', " ")
                };
                match key.take() {
                    None if mappings > 1 => key = Some(text),
                    None => items.push(text),
                    Some(key) if text.is_empty() => items.push(key),
                    Some(key) => items.push(format!("{key} wants {text}")),
                }
            }
            _ => {}
        }
    }
    items.get(1..).filter(|values| !values.is_empty()).map(|values| values.join("; "))
}

/// Quotes a value if necessary, so that it is read back unchanged.
pub(in crate::lesson) fn quoted(value: &str) -> String {
    if value.starts_with(['"', '\'']) || value.contains(" #") {
        serde_json::json!(value).to_string()
    } else {
        value.to_owned()
    }
}
