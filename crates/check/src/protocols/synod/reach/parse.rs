//! Reads a table of last votes, as people type it or copy it from a spreadsheet or a paper.

use super::table::{LastVote, ReachError, VoteTable};
use protocol::synod::Config;
use protocol::{Value, is_letter_or_digit};
use std::str::FromStr;

/// The ways to write that an acceptor has no vote.
const NO_VOTE: [&str; 9] = ["", "-", "–", "—", "⊥", "∅", "none", "nil", "null"];

/// The page's other words for no vote.
const PRINTED_NO_VOTE: [&str; 5] = ["nothing", "gap", "nichts", "keins", "lücke"];

/// Further words that cannot be a value. With a ballot, as in `(2, empty)`, they describe a promise and no vote.
const NO_VALUE: [&str; 13] = [
    "empty",
    "nothing",
    "undefined",
    "unset",
    "n/a",
    "bot",
    "bottom",
    "ø",
    "ε",
    "leer",
    "nichts",
    "kein",
    "keine",
];

/// Whether a cell has a ballot, and a word for "nothing" in place of its value.
pub fn lacks_value(cell: &str) -> bool {
    let Some((_, value)) = cell.split_once(':') else { return false };
    let word = value.trim_matches(['(', ')', '<', '>', '_', '*', '\\', '$']).to_lowercase();
    NO_VOTE.contains(&word.as_str()) || NO_VALUE.contains(&word.as_str())
}

/// A vote as it is written.
struct Written {
    round: u32,
    /// The server of a round.server ballot.
    server: Option<u32>,
    value: Value,
}

impl FromStr for VoteTable {
    type Err = ReachError;

    fn from_str(text: &str) -> Result<Self, ReachError> {
        VoteTable::parse(text).map(|(table, _)| table)
    }
}

impl VoteTable {
    pub fn parse(text: &str) -> Result<(Self, Renumbering), ReachError> {
        let cells = cells(text)?;
        votes(&cells, cells.len()).map(|(votes, renumbered)| (VoteTable(votes), renumbered))
    }
}

/// The round.server ballots as written, each with its position in the order of all ballots.
pub(crate) type Renumbering = Vec<(String, u32)>;

/// Parses the cells of a table with this many acceptors. Round.server ballots become their positions.
pub(crate) fn votes(
    cells: &[String],
    acceptors: usize,
) -> Result<(Vec<Option<LastVote>>, Renumbering), ReachError> {
    let invalid = |cell: &str| ReachError::Cell(cell.chars().take(40).collect());
    let read = |cell: &String| {
        let word = cell.to_lowercase();
        let is_empty = NO_VOTE.contains(&word.as_str()) || PRINTED_NO_VOTE.contains(&word.as_str());
        if is_empty { Ok(None) } else { vote(cell).map(Some).ok_or_else(|| invalid(cell)) }
    };
    let written: Vec<_> = cells.iter().map(read).collect::<Result<_, _>>()?;
    if !(1..=Config::ACCEPTORS_MAX).contains(&acceptors) {
        return Err(ReachError::Acceptors(acceptors));
    }
    // Every acceptor is also a server, and so is every owner of a ballot.
    let highest = written.iter().flatten().filter_map(|vote| vote.server).max();
    let servers = highest.map(|highest| highest.max(u32::try_from(acceptors).unwrap_or_default()));
    let first_round = written.iter().flatten().map(|vote| vote.round).fold(1, u32::min);
    let mut votes = Vec::new();
    let mut renumbered = Vec::new();
    for (cell, vote) in cells.iter().zip(written) {
        let Some(Written { round, server, value }) = vote else {
            votes.push(None);
            continue;
        };
        let ballot = match (server, servers) {
            (Some(server), Some(servers)) => (round - first_round) * servers + server,
            (None, Some(_)) => return Err(ReachError::MixedBallots),
            (_, None) => round,
        };
        if !(1..=VoteTable::BALLOT_MAX).contains(&ballot) {
            return Err(invalid(cell));
        }
        renumbered.extend(server.map(|server| (format!("{round}.{server}"), ballot)));
        votes.push(Some(LastVote { ballot, value }));
    }
    renumbered.sort_by_cached_key(|(_, ballot)| *ballot);
    renumbered.dedup();
    Ok((votes, renumbered))
}

/// Splits a table into cells. Spaces only separate, but two commas, semicolons, bars or tabs enclose an empty cell.
pub fn cells(text: &str) -> Result<Vec<String>, ReachError> {
    let text = without_pairs(text.trim_matches([' ', '\n', '\r']));
    let text = text.split(':').map(|part| part.trim_matches(' ')).collect::<Vec<_>>().join(":");
    // A Markdown row has a bar at each end.
    let text = text.strip_prefix('|').and_then(|row| row.strip_suffix('|')).unwrap_or(&text);
    let separators: &[char] = if text.contains([',', ';', '|']) { &[',', ';', '|'] } else { &['\t'] };
    let fields: Vec<&str> = text.split(separators).map(str::trim).collect();
    match fields[..] {
        [""] => return Ok(Vec::new()),
        [.., last, ""] if !last.is_empty() && text.ends_with([',', ';']) => {
            return Err(ReachError::TrailingSeparator);
        }
        _ => {}
    }
    let words =
        fields.into_iter().flat_map(|field| field.split_whitespace().chain(field.is_empty().then_some("")));
    Ok(words.map(str::to_owned).collect())
}

/// Rewrites each `(1, x)` or `⟨1, x⟩` as `1:x`.
fn without_pairs(mut text: &str) -> String {
    let mut result = String::new();
    while let Some((before, rest)) = text.split_once(['(', '⟨', '<'])
        && let Some((pair, after)) = rest.split_once([')', '⟩', '>'])
        && let Some((ballot, value)) = pair.split_once([',', ':'])
        && !before.ends_with(|c: char| c == ':' || is_letter_or_digit(c))
    {
        result.extend([before, " ", ballot.trim(), ":", value.trim(), " "]);
        text = after;
    }
    (result + text).trim_matches(' ').to_owned()
}

/// Splits a cell of the log grid, such as `x²`, into its ballot and value.
fn raised_ballot(cell: &str) -> Option<(String, &str)> {
    const RAISED: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];
    let value = cell.trim_end_matches(RAISED);
    let digit =
        |raised: char| ('0'..='9').zip(RAISED).find(|(_, other)| *other == raised).map(|(digit, _)| digit);
    Some((cell[value.len()..].chars().map(digit).collect::<Option<_>>()?, value))
}

fn vote(cell: &str) -> Option<Written> {
    let with_colon = cell.split_once(':').map(|(ballot, text)| (ballot.to_owned(), text));
    let (ballot, text) = with_colon.or_else(|| raised_ballot(cell))?;
    let number = |digits: &str, max| digits.parse().ok().filter(|number: &u32| *number <= max);
    let (round, server) = match ballot.split_once('.') {
        Some((round, server)) => (round, Some(number(server, 99).filter(|server| *server > 0)?)),
        None => (ballot.as_str(), None),
    };
    // `x.` and `"x"` would silently differ from `x`.
    let is_stray = text.ends_with(['.', '!', '?'])
        || text.starts_with(['\'', '‘'])
        || text.contains([':', '"', '“', '”', '[', ']', '{', '}'])
        || text.matches('(').count() != text.matches(')').count();
    let value = Some(Value::new(text)).filter(|value| {
        value.is_sound() && text.contains(is_letter_or_digit) && !is_stray && !lacks_value(cell)
    })?;
    Some(Written { round: number(round, VoteTable::BALLOT_MAX)?, server, value })
}
