//! Splits front matter into keys and values.
//!
//! Valid YAML is parsed as a whole. Otherwise each entry is parsed separately, and the value of an invalid one, such as
//! `title: Paxos: one vote`, is the text after its first colon. The same applies to unquoted free text, in which `#3`,
//! `*this*` and `[that]` are not YAML syntax.

use super::yaml_tree::{Entry, Node, mapping};
use crate::LessonError;
use crate::source::{Place, Span};
use protocol::is_name;

const FREE_TEXT: [&str; 3] = ["title", "summary", "chapter"];
/// Lists whose items contain the author's own values.
const VALUE_LISTS: [&str; 4] = ["proposers", "servers", "participants", "operations"];
/// Lists of nodes, each of which may want a value.
pub(super) const NODE_LISTS: [&str; 3] = ["proposers", "servers", "participants"];
const NAME_LISTS: [&str; 2] = ["acceptors", "learners"];

#[derive(Clone)]
pub(crate) struct Pair {
    /// The key in lower case, with hyphens between words.
    pub key: String,
    pub key_place: Place,
    /// The value as text, or `None` if its structure has no meaning for this key. The items of a list are joined with
    /// semicolons.
    pub value: Option<String>,
    pub value_place: Place,
    /// The entries that are nested under the key.
    pub children: Vec<Pair>,
}

/// Returns the entries that have a value, and the offset at which the body starts. That is 0 without front matter.
pub(crate) fn read(source: &str) -> Result<(Vec<Pair>, usize), LessonError> {
    let whole = Span::within(source, 0..source.len());
    let mut rest = whole.lines().skip_while(|line| line.text.trim().is_empty());
    let is_delimiter = |line: &Span<'_>| ["---", "...", "+++"].contains(&line.without_comment().text.trim());
    let Some(opening) = rest.next().filter(is_delimiter) else { return Ok((Vec::new(), 0)) };
    let mut lines = Vec::new();
    let mut block_text_after = None;
    let closing = rest.find(|line| {
        let text = line.trim();
        if block_text_after.is_none_or(|column| text.place.column <= column && !text.text.is_empty()) {
            if is_delimiter(line) {
                return true;
            }
            let starts_block =
                text.split_once(":").is_some_and(|(_, value)| [">", "|", ">-", "|-"].contains(&value.text));
            block_text_after = starts_block.then_some(text.place.column);
        }
        lines.push(*line);
        false
    });
    let found = if opening.text.contains('+') { Ok(toml_pairs(&lines)) } else { pairs(&lines) };
    // A note may also start with a thematic break.
    let first = lines.iter().find(|line| !line.text.trim().is_empty() && !line.text.starts_with('#'));
    let is_prose = first.is_some_and(|line| !line.word().0.text.contains(':'))
        && lines.iter().any(|line| line.text.is_empty());
    if found.is_err() && is_prose {
        return Ok((Vec::new(), 0));
    }
    let closing = closing.ok_or_else(|| whole.error("lesson-no-head", &[]))?;
    let end = source.split_inclusive('\n').take(closing.place.line).map(str::len).sum();
    Ok((found?.into_iter().filter(|pair| pair.value.as_deref() != Some("")).collect(), end))
}

/// Reads the plain entries of Hugo's front matter, which is enough for a title and for `draft = true`.
fn toml_pairs(lines: &[Span<'_>]) -> Vec<Pair> {
    let entries = lines
        .iter()
        .take_while(|line| !line.text.starts_with('['))
        .filter_map(|line| line.without_comment().split_once("="));
    entries.map(|(key, value)| Pair::new(key, value.part(value.text.trim_matches(['"', '\''])))).collect()
}

impl Pair {
    fn new(key: Span<'_>, value: Span<'_>) -> Self {
        Pair {
            key: key.text.trim_matches(['"', '\'']).to_lowercase().replace(['_', ' '], "-"),
            key_place: key.place,
            value: Some(value.text.to_owned()),
            value_place: value.place,
            children: Vec::new(),
        }
    }

    /// Reads a line as a key and the text after its colon.
    fn literal(line: Span<'_>) -> Result<Self, LessonError> {
        let line = line.without_comment().trim();
        let (key, value) = line.split_once(":").ok_or_else(|| line.quoting_error("lesson-bad-head-line"))?;
        Ok(Pair::new(key, value))
    }
}

fn pairs(lines: &[Span<'_>]) -> Result<Vec<Pair>, LessonError> {
    let groups = entry_lines(lines);
    let Some(entries) = mapping(&lines.iter().map(|line| line.text).collect::<Vec<_>>().join("\n")) else {
        return Ok(groups.iter().map(|lines| entry(lines, None)).collect::<Result<Vec<_>, _>>()?.concat());
    };
    let mut pairs = Vec::new();
    for Entry { key, place, value } in entries {
        let place = Place { line: lines[0].place.line + place.line - 1, ..place };
        let group = groups.get(groups.partition_point(|group| group[0].place.line < place.line));
        if let Some(group) = group.filter(|group| group[0].trim().place == place) {
            pairs.extend(entry(group, Some(value))?);
        } else {
            // In flow style, a key does not start its line.
            let key = Span { text: &key, place };
            let pair = Pair::new(key, key);
            pairs.push(Pair { value: as_text(&pair.key, &value), ..pair });
        }
    }
    Ok(pairs)
}

/// Groups lines by their entry, and drops blank lines and comments.
fn entry_lines<'a>(lines: &[Span<'a>]) -> Vec<Vec<Span<'a>>> {
    let mut entries: Vec<Vec<Span<'_>>> = Vec::new();
    let mut value_end = 0;
    for (index, &line) in lines.iter().enumerate() {
        if let Some(entry) = entries.last_mut().filter(|_| index < value_end) {
            entry.push(line);
            continue;
        }
        value_end = index + enclosed_value_lines(&lines[index..]).unwrap_or(1);
        let text = line.trim();
        let is_indented = |entry: &[Span<'_>]| text.place.column > entry[0].trim().place.column;
        match entries.last_mut() {
            Some(entry)
                if is_indented(entry) && entry[0].text.trim_end_matches(['-', ' ']).ends_with(['>', '|']) =>
            {
                entry.push(line);
            }
            _ if text.text.is_empty() || text.text.starts_with('#') => {}
            Some(entry) if is_indented(entry) || text.text.starts_with(['-', ']', '}']) => entry.push(line),
            _ => entries.push(vec![line]),
        }
    }
    entries
}

/// Counts the lines of a value in quotes or brackets that starts on the first line. Jekyll does not require the others to be
/// indented.
fn enclosed_value_lines(lines: &[Span<'_>]) -> Option<usize> {
    const LINES_MAX: usize = 40;
    const OPENERS: [char; 4] = ['"', '\'', '[', '{'];
    let first = lines[0].text.trim_start_matches([' ', '-']);
    let after_key = first.split_once(": ").map(|(_, value)| value.trim_start());
    let value = after_key.into_iter().chain([first]).find(|value| value.starts_with(OPENERS))?;
    let closer = match value.chars().next()? {
        '[' => ']',
        '{' => '}',
        quote => quote,
    };
    let mut text = ["key: ", value].concat();
    for (index, line) in lines.iter().take(LINES_MAX).enumerate() {
        if index > 0 {
            text.extend(["\n ", line.text]);
        }
        if line.text.contains(closer) && mapping(&text).is_some() {
            return Some(index + 1);
        }
    }
    None
}

/// Reads one entry. `parsed` is its value if the whole front matter is valid YAML.
fn entry(lines: &[Span<'_>], parsed: Option<Node>) -> Result<Vec<Pair>, LessonError> {
    let mut pair = Pair::literal(lines[0])?;
    let key = pair.key.as_str();
    let first = pair.value.as_deref().unwrap_or_default();
    let is_yaml = lines.len() > 1
        || parsed.is_some() && first.starts_with('*')
        || match key {
            key if FREE_TEXT.contains(&key) => first.starts_with(['"', '\'']),
            key if VALUE_LISTS.contains(&key) => first.starts_with(['"', '\'', '[', '{', '&']),
            _ => true,
        };
    if !is_yaml {
        return Ok(vec![pair]);
    }
    let written: Vec<String> = lines.iter().map(|line| line.text.to_owned()).collect();
    let text = if NODE_LISTS.contains(&key) { separated(lines, first) } else { written.clone() };
    let node = parsed.filter(|_| text == written).or_else(|| Some(mapping(&text.join("\n "))?.pop()?.value));
    let is_parent = first.is_empty() && lines.len() > 1;
    pair.value = match node.map(|node| as_text(key, &node)) {
        None | Some(None) if is_parent && FREE_TEXT.contains(&key) => Some(lines[1].text.trim().to_owned()),
        Some(value) => value,
        None if is_parent => None,
        None => return lines.iter().copied().map(Pair::literal).collect(),
    };
    if is_parent {
        pair.children = lines[1..].iter().filter_map(|line| Pair::literal(*line).ok()).collect();
    }
    Ok(vec![pair])
}

/// Writes a value in the text form of its setting.
fn as_text(key: &str, node: &Node) -> Option<String> {
    let items: Option<Vec<String>> = match node {
        Node::Scalar(text) => return Some(text.clone()),
        Node::Sequence(items) => {
            // `[[A, foo], [B, bar]]` does not list four nodes.
            let is_flat = |item: &Node| items.len() == 1 || !matches!(item, Node::Sequence(_));
            items.iter().map(|item| as_text(key, item).filter(|_| is_flat(item))).collect()
        }
        Node::Mapping(entries) if NODE_LISTS.contains(&key) => nodes(entries),
        Node::Mapping(entries) if NAME_LISTS.contains(&key) => {
            nodes(entries).filter(|names| names.iter().all(|name| is_name(name)))
        }
        Node::Mapping(_) => None,
    };
    Some(items?.join("; "))
}

/// The keys of a mapping that describes one node.
#[derive(Clone, Copy, PartialEq, strum::EnumString)]
#[strum(ascii_case_insensitive)]
enum NodeField {
    #[strum(serialize = "name", serialize = "id", serialize = "node")]
    Name,
    #[strum(
        serialize = "wants",
        serialize = "value",
        serialize = "proposes",
        serialize = "vote",
        serialize = "votes"
    )]
    Wants,
    #[strum(serialize = "from", serialize = "ballot", serialize = "first", serialize = "round")]
    From,
    /// A key that describes the whole list, and is not meant as a node's name.
    #[strum(
        serialize = "count",
        serialize = "size",
        serialize = "number",
        serialize = "names",
        serialize = "values"
    )]
    OfList,
}

/// Converts `{name: A, value: foo}`, `{A: foo}` or `{A: {value: foo}}` to `A wants foo`.
fn nodes(entries: &[Entry]) -> Option<Vec<String>> {
    if entries.iter().any(|entry| entry.key.parse::<NodeField>().is_ok()) {
        return Some(vec![node(None, entries)?]);
    }
    let named = |Entry { key, value, .. }: &Entry| match value {
        Node::Scalar(text) if text.is_empty() => Some(key.clone()),
        Node::Scalar(text) if text.starts_with("wants ") => Some(format!("{key} {text}")),
        Node::Scalar(text) => Some(format!("{key} wants {text}")),
        Node::Mapping(fields) => node(Some(key), fields),
        Node::Sequence(_) => None,
    };
    entries.iter().map(named).collect()
}

fn node<'a>(mut name: Option<&'a str>, fields: &'a [Entry]) -> Option<String> {
    let mut wants = None;
    let mut from = None;
    for field in fields {
        let target = match field.key.parse().ok()? {
            NodeField::Name => &mut name,
            NodeField::Wants => &mut wants,
            NodeField::From => &mut from,
            NodeField::OfList => return None,
        };
        if target.replace(field.value.text()?).is_some() {
            return None;
        }
    }
    let clause = |word, text: Option<&str>| {
        text.filter(|value| !value.is_empty()).map_or_default(|value| format!(" {word} {value}"))
    };
    Some([name?, &clause("wants", wants), &clause("from", from)].concat())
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
        let (name, rest) = lines[index].word();
        let before = lines[index - 1].without_comment().text.trim_end();
        let verb = rest.word().0;
        let starts_node = verb.is("wants") || verb.is("from") || (is_below && rest.text.is_empty());
        if is_name(name.text) && starts_node && !before.ends_with(';') && !before.ends_with(" wants") {
            text[index - 1] = format!("{before};");
        }
    }
    text
}

/// Quotes a value if necessary, so that it is read back unchanged.
pub(crate) fn quoted(value: &str) -> String {
    if value.starts_with(['"', '\'']) || value.contains(" #") {
        serde_json::json!(value).to_string()
    } else {
        value.to_owned()
    }
}
