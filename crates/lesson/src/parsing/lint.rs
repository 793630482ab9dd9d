//! Warns about text that is valid, but was probably meant in another way. Stored lessons may rely on its literal meaning.

use super::yaml::NODE_LISTS;
use crate::LessonError;
use crate::source::Span;
use protocol::store::Operation;
use protocol::synod::Config;
use protocol::{Cluster, NodeId, Numbering, Setup, is_name};

/// Words that are valid names, but mean something else in a list of nodes.
const NOT_NAMES: [&str; 11] =
    ["and", "or", "to", "through", "wants", "none", "no", "yes", "nobody", "nil", "false"];

/// Checks the lists of nodes. `get` returns the value of a key.
pub(super) fn front_matter<'a>(get: impl Fn(&str) -> Option<Span<'a>>) -> Vec<LessonError> {
    let entries = |key| get(key).into_iter().flat_map(|list| list.split(';'));
    let mut warnings: Vec<_> = NODE_LISTS.into_iter().flat_map(entries).filter_map(node_entry).collect();
    let listed = ["acceptors", "learners"].into_iter().filter_map(&get).flat_map(Span::items);
    let names = listed.chain(entries("proposers").map(|entry| entry.word().0));
    warnings.extend(names.filter(is_suspect_name).map(|name| name.quoting_error("lesson-suspect-name")));
    let is_operation = |entry: &Span<'_>| {
        entry.text.is_empty() || Operation::parse(entry.text) != Operation::Plain && !entry.text.contains(',')
    };
    warnings.extend(
        entries("operations")
            .filter(|entry| !is_operation(entry))
            .map(|entry| entry.quoting_error("lesson-suspect-operation")),
    );
    // Only proposers have a first ballot.
    let has_ballot =
        |entry: &Span<'_>| entry.rsplit_at_word("from").is_some_and(|(_, number)| number.number().is_ok());
    warnings.extend(
        entries("servers").filter(has_ballot).map(|entry| entry.quoting_error("lesson-server-ballot")),
    );
    warnings
}

/// Warns if two proposers will reach the same plain ballot, unless both are given the same first one.
pub(super) fn overlapping_ballots(config: &Config, proposers: Span<'_>) -> Option<LessonError> {
    let entries: Vec<_> = proposers.split(';').into_iter().filter(|entry| !entry.text.is_empty()).collect();
    let has_first =
        |id: NodeId| entries.get(id.index()).is_some_and(|entry| entry.rsplit_at_word("from").is_some());
    let is_intended =
        |[a, b]: [NodeId; 2]| config.first_round(a) == config.first_round(b) && has_first(a) && has_first(b);
    let mut pairs = config.proposer_ids().flat_map(|a| config.proposer_ids().map(move |b| [a, b]));
    let [node, owner] =
        pairs.find(|&[a, b]| a != b && config.owns(a, config.first_round(b)) && !is_intended([a, b]))?;
    let args = [
        ("node", config.name(node).into()),
        ("owner", config.name(owner).into()),
        ("ballot", config.first_round(owner).to_string().into()),
    ];
    (config.numbering == Numbering::Plain).then(|| proposers.error("lesson-ballots-overlap", &args))
}

/// Checks an entry such as `A wants foo from 8`. Values may contain commas, so `A wants x, B wants y` is one node.
fn node_entry(entry: Span<'_>) -> Option<LessonError> {
    let is_numbered_name = |word: &Span<'_>| is_name(word.text) && is_numbered(word.text);
    if entry.text.to_lowercase().matches(" wants ").count() > 1
        || entry.split(',').iter().skip(1).any(is_numbered_name)
    {
        return Some(entry.quoting_error("lesson-separator"));
    }
    let wanted = entry.word().1.strip_prefix("wants ")?;
    let first_ballot = wanted.rsplit_at_word("from").filter(|(_, number)| number.number().is_ok());
    value(first_ballot.map_or(wanted, |(value, _)| value))
}

fn is_numbered(text: &str) -> bool {
    text.ends_with(|c: char| c.is_ascii_digit())
}

fn is_suspect_name(name: &Span<'_>) -> bool {
    let is_range =
        name.text.split_once('-').is_some_and(|(first, last)| is_numbered(first) && is_numbered(last));
    is_range || (name.text != "none" && NOT_NAMES.iter().any(|word| name.is(word)))
}

/// Checks the values that a script gives to nodes.
pub(super) fn script(setup: &Setup, block: Span<'_>) -> Vec<LessonError> {
    let check = |line: Span<'_>| {
        let (name, rest) = line.without_comment().word();
        let (verb, wanted) = rest.word();
        setup.node_named(name.text).filter(|_| !wanted.text.is_empty())?;
        if verb.is("asks") {
            let (to, receivers) = wanted.word();
            let names_receivers =
                to.is("to") && receivers.items().any(|name| setup.node_named(name.text).is_some());
            return (!names_receivers).then(|| wanted.quoting_error("lesson-asks-value"));
        }
        value(verb.is("wants").then_some(wanted)?)
    };
    block.lines().filter_map(check).collect()
}

/// Warns if a value seems to include quotes, a comment, a ballot or the next item of a list.
fn value(value: Span<'_>) -> Option<LessonError> {
    let text = value.text;
    let names_ballot =
        |word: &str| ["ballot", "round", "number", "proposal"].contains(&word.to_lowercase().as_str());
    let is_suspect = text.starts_with(['"', '\'', '“', '„', '‘', '[', '{'])
        || value.split(',').iter().skip(1).any(|piece| piece.text.starts_with(char::is_alphabetic))
        || text.ends_with([',', ';', '.'])
        || [", ", "; ", " //", " /*", " -- ", " and "].iter().any(|mark| text.contains(mark))
        || text.split([' ', '(']).skip(1).any(names_ballot);
    is_suspect.then(|| value.quoting_error("lesson-suspect-value"))
}

/// Whether a line such as `##Two` starts at an offset. With one `#`, it may be a tag or a number.
pub(super) fn is_heading_without_space(body: &str, at: usize) -> bool {
    let (before, rest) = body.split_at(at);
    let starts_line = before.is_empty() || before.ends_with('\n');
    starts_line && rest.starts_with("##") && rest.trim_start_matches('#').starts_with(char::is_alphanumeric)
}

/// Finds a link or picture that Markdown reads as text, and that starts within `length` bytes. Returns the file's path.
pub(super) fn path_with_spaces(text: &str, length: usize) -> Option<&str> {
    const PATH_MAX: usize = 200;
    let is_file = |path: &&str| {
        let extension = path.rsplit_once('.').map_or("", |(_, extension)| extension).to_lowercase();
        ["md", "png", "jpg", "jpeg", "gif", "svg", "webp", "avif", "pdf"].contains(&&*extension)
    };
    let until = |start: usize, ends: &[char]| {
        let rest = text.get(start..)?;
        rest[..rest.floor_char_boundary(PATH_MAX)].split_once(ends).map(|(path, _)| path).filter(is_file)
    };
    let own = &text[..length];
    let (at, _) = own.match_indices(']').find(|(at, _)| text[*at..].starts_with("]("))?;
    until(at + "](".len(), &[')']).filter(|path| path.contains(' '))
}
