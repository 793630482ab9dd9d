//! Rewrites nodes' fields, as the page and a lesson's errors print them, as the cells of a table.

use std::collections::BTreeMap;

/// Rewrites the fields of Paxos as votes, `(1,x)`, and as logs, `{1:(1,x)}`.
pub fn as_votes(text: &str) -> String {
    pvalues_as_logs(&plain(text))
}

/// Rewrites the fields of Raft as lists of terms, `[1,3]`. Fails with two entries that differ only in their commands.
pub fn as_terms(text: &str) -> Result<String, [String; 2]> {
    let text = plain(text);
    let logs = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
    let entries = logs.flat_map(|log| log.split_inclusive(')'));
    let mut earlier = BTreeMap::new();
    for entry in entries.map(|entry| entry.trim_start_matches([',', ' ']).replace(", ", ",")) {
        let Some((index_and_term, _)) = entry.split_once(',') else { continue };
        if let Some(other) = earlier.insert(index_and_term.to_owned(), entry.clone())
            && other != entry
        {
            return Err([other, entry]);
        }
    }
    Ok(logs_as_terms(&text))
}

/// Removes the fields' names, and rewrites the inspector's logs.
pub fn plain(text: &str) -> String {
    let names = [("accepted =", ""), ("log =", ""), ("accepted (", "("), ("voted (", "(")];
    let text = names.iter().fold(text.to_owned(), |text, (name, rest)| text.replace(name, rest));
    inspected_as_logs(&text)
}

/// An entry of a log as the inspector lists it: `slot 1: x (ballot 2)`, or in Raft `index 1: x (term 2)`.
struct Inspected<'a> {
    slot: u32,
    value: &'a str,
    ballot: &'a str,
    /// The text after the entry.
    rest: &'a str,
}

impl<'a> Inspected<'a> {
    fn at_start(text: &'a str) -> Option<Self> {
        let after_word = |text: &'a str, words: [&str; 2]| {
            let (word, rest) = text.split_once(' ')?;
            words.iter().any(|known| known.eq_ignore_ascii_case(word)).then_some(rest)
        };
        let (slot, rest) = after_word(text, ["slot", "index"])?.split_once(':')?;
        let (value, rest) = rest.split_once(" (")?;
        let rest = after_word(rest, ["ballot", "term"])?;
        // A ballot such as `(2,A)` has parentheses of its own.
        let (end, _) = rest.match_indices(')').nth(usize::from(rest.starts_with('(')))?;
        let entry = Inspected {
            slot: slot.parse().ok()?,
            value: value.trim(),
            ballot: &rest[..end],
            rest: &rest[end + 1..],
        };
        (!value.contains(['\n', ':'])).then_some(entry)
    }
}

/// Whether a text is one log as it is copied from the inspector, with an entry on each line.
pub fn is_one_inspected_log(text: &str) -> bool {
    let slot =
        |line: &str| Some(Inspected::at_start(line.trim()).filter(|entry| entry.rest.is_empty())?.slot);
    let slots: Option<Vec<u32>> = text.trim().lines().map(slot).collect();
    slots.is_some_and(|slots| slots.is_sorted_by(|earlier, later| earlier < later))
}

/// Rewrites each run of the inspector's entries as one log. Stops at a line that may continue a log or begin the next one.
fn inspected_as_logs(mut text: &str) -> String {
    let mut result = String::new();
    while let Some(first) = text.chars().next() {
        let entries: Vec<_> = std::iter::successors(Inspected::at_start(text), |entry| {
            Inspected::at_start(entry.rest.trim_start_matches([' ', ',']))
        })
        .collect();
        let Some(last) = entries.last() else {
            result.push(first);
            text = &text[first.len_utf8()..];
            continue;
        };
        if Inspected::at_start(last.rest.trim_start()).is_some_and(|next| next.slot > last.slot) {
            break;
        }
        let vote = |entry: &Inspected<'_>| format!("{}:({},{})", entry.slot, entry.ballot, entry.value);
        result.extend(["{", &entries.iter().map(vote).collect::<Vec<_>>().join(", "), "}"]);
        text = last.rest;
    }
    result + text
}

/// Replaces each passage between two brackets, unless `rewrite` leaves it alone.
fn rewritten(mut text: &str, [open, close]: [char; 2], rewrite: impl Fn(&str) -> Option<String>) -> String {
    let mut result = String::new();
    while let Some((before, rest)) = text.split_once(open)
        && let Some((inner, after)) = rest.split_once(close)
    {
        result += before;
        result += &rewrite(inner).unwrap_or_else(|| format!("{open}{inner}{close}"));
        text = after;
    }
    result + text
}

/// Rewrites lists of pvalues, `[<(0,L0), 1, x>]` or `[<0.0, 1, x>]`, as logs: `{1:((0,L0),x)}`.
fn pvalues_as_logs(text: &str) -> String {
    let vote = |pvalue: &str| {
        let (rest, value) = pvalue.trim_start_matches([',', ' ']).strip_prefix('<')?.rsplit_once(',')?;
        let (ballot, slot) = rest.rsplit_once(',')?;
        let ballot = ballot
            .split_once('.')
            .map_or_else(|| ballot.to_owned(), |(round, leader)| format!("({round},L{leader})"));
        Some(format!("{}:({ballot},{})", slot.trim(), value.trim()))
    };
    let log = |list: &str| {
        let votes = list.trim().split_terminator('>').map(vote).collect::<Option<Vec<_>>>()?;
        Some(format!("{{{}}}", votes.join(", ")))
    };
    if text.contains("[<") || text.trim() == "[]" {
        rewritten(text, ['[', ']'], log)
    } else {
        text.to_owned()
    }
}

/// Rewrites Raft's logs, `{1:(1,x), 2:(3,y)}`, as their terms: `[1,3]`.
fn logs_as_terms(text: &str) -> String {
    let term = |(position, entry): (usize, &str)| {
        let (index, rest) = entry.trim_start_matches([',', ' ']).split_once(":(")?;
        let (term, _) = rest.split_once(',')?;
        (index.parse() == Ok(position + 1)).then(|| term.trim().to_owned())
    };
    let terms = |log: &str| {
        let terms = log.trim().split_terminator(')').enumerate().map(term).collect::<Option<Vec<_>>>()?;
        Some(if terms.is_empty() { super::EMPTY.to_owned() } else { format!("[{}]", terms.join(",")) })
    };
    rewritten(text, ['{', '}'], terms)
}
