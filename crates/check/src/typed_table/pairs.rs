//! Rewrites the ballots that the page prints as pairs, such as `(2,A)`, in the round.server form that tables have.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// A table whose ballots are round.server.
pub struct Dotted {
    pub text: String,
    /// The pair for which each new ballot stands.
    pub pairs: BTreeMap<String, String>,
}

struct Pair<'a> {
    range: Range<usize>,
    round: u32,
    owner: &'a str,
}

/// Finds the pairs that are ballots: they begin a vote, as in `((2,A),x)` or `(2,A):x`.
fn pairs(text: &str) -> Vec<Pair<'_>> {
    let pair_at = |(start, _)| {
        let (inner, after) = text[start + 1..].split_once(')')?;
        let (round, owner) = inner.split_once(',')?;
        let is_in_vote =
            text[..start].trim_end().ends_with(['(', '⟨', '<']) && after.trim_start().starts_with(',');
        let pair = Pair {
            range: start..text.len() - after.len(),
            round: round.trim().parse().ok()?,
            owner: owner.trim(),
        };
        (is_in_vote || after.trim_start().starts_with(':')).then_some(pair)
    };
    text.match_indices('(').filter_map(pair_at).collect()
}

pub fn has_pairs(text: &str) -> bool {
    !pairs(text).is_empty()
}

/// A name's place in the order of ballots, if the name tells: its last number, or its only letter.
fn rank(name: &str) -> Option<u32> {
    let digit = |c: char| c.to_digit(10).or_else(|| ('₀'..='₉').position(|it| it == c)?.try_into().ok());
    let digits: Vec<u32> = name.chars().rev().map_while(digit).collect();
    match name.chars().collect::<Vec<_>>()[..] {
        _ if !digits.is_empty() => {
            digits.iter().rev().try_fold(0_u32, |number, digit| number.checked_mul(10)?.checked_add(*digit))
        }
        [letter] => Some(letter.to_ascii_uppercase().into()),
        _ => None,
    }
}

/// Fails with two ballots of one round, if their owners' names do not say which is higher.
pub fn dotted(text: &str) -> Result<Dotted, [String; 2]> {
    let found = pairs(text);
    let written = |pair: &Pair<'_>| format!("({},{})", pair.round, pair.owner);
    for pair in &found {
        let is_tied = |other: &&Pair<'_>| {
            let ranks = rank(pair.owner).zip(rank(other.owner));
            other.round == pair.round
                && other.owner != pair.owner
                && ranks.is_none_or(|(own, theirs)| own == theirs)
        };
        if let Some(other) = found.iter().find(is_tied) {
            return Err([pair, other].map(written));
        }
    }
    let owners: BTreeSet<_> = found.iter().map(|pair| (rank(pair.owner), pair.owner)).collect();
    let mut table = Dotted { text: text.to_owned(), pairs: BTreeMap::new() };
    for pair in found.iter().rev() {
        let server = 1 + owners.iter().take_while(|(_, owner)| *owner != pair.owner).count();
        let ballot = format!("{}.{server}", pair.round);
        table.text.replace_range(pair.range.clone(), &ballot);
        table.pairs.insert(ballot, written(pair));
    }
    Ok(table)
}
