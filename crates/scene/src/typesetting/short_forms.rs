//! Short forms of names and values. Those that differ in full also differ when shortened.

use crate::View;
use std::cmp::Reverse;

/// The number of a run's latest values that are kept distinct. Older ones have left the stage.
const RECENT_VALUES: usize = 24;

/// The names and values that a picture must tell apart.
pub struct ShortForms {
    names: Vec<String>,
    values: Vec<String>,
}

impl ShortForms {
    pub fn new(view: &View<'_>) -> Self {
        let ledger = view.world.ledger();
        let proposed = ledger.proposed.iter().rev().take(RECENT_VALUES);
        let asked = ledger.slots.asked.iter().rev().take(RECENT_VALUES);
        Self::with_values(view, proposed.chain(asked).map(ToString::to_string))
    }

    /// Knows the cluster's values and these, but none that the run has added.
    pub fn with_values(view: &View<'_>, more: impl Iterator<Item = String>) -> Self {
        let own = view.setup().cluster().values().into_iter().map(ToString::to_string);
        ShortForms {
            names: longest_first(view.setup().nodes().map(|node| view.notation().node(node))),
            values: longest_first(own.chain(more)),
        }
    }

    pub fn name(&self, name: &str, length: usize) -> String {
        elided(name, &self.names, length)
    }

    pub fn value(&self, value: &str, length: usize) -> String {
        let is_short = |form: &String| form != value && form.chars().count() <= length.saturating_add(1);
        let short = distinct_abbreviation(value, &self.values).filter(is_short);
        short.unwrap_or_else(|| elided(value, &self.values, length))
    }

    /// Shortens a value, or a pair of a ballot and a value.
    pub fn pill(&self, text: &str, length: usize) -> String {
        match self.pair(text) {
            Some((ballot, value)) => {
                format!("({}, {})", self.within(ballot, length), self.value(value, length))
            }
            None => self.value(text, length),
        }
    }

    /// Splits a pair into its ballot and its value.
    pub fn pair<'a>(&'a self, text: &'a str) -> Option<(&'a str, &'a str)> {
        let inner = text.strip_prefix('(')?.strip_suffix(')')?;
        self.values
            .iter()
            .find_map(|value| Some((inner.strip_suffix(value)?.strip_suffix(", ")?, value.as_str())))
    }

    /// Shortens the names and values within a text, such as the proposer in a ballot.
    pub fn within(&self, text: &str, length: usize) -> String {
        let mut text = text.to_owned();
        for name in self.names.iter().filter(|name| name.len() > length) {
            text = text.replace(name, &self.name(name, length));
        }
        for value in self.values.iter().filter(|value| value.len() > length) {
            if text.contains(value) {
                text = text.replace(value, &self.value(value, length));
            }
        }
        text
    }
}

/// One name may contain another, so the longer one must be replaced first.
fn longest_first(texts: impl Iterator<Item = String>) -> Vec<String> {
    let mut texts: Vec<String> = texts.collect();
    texts.sort_by_cached_key(|text| Reverse(text.len()));
    texts
}

/// Leaves out the end or the middle of a text that is longer than `length`. It keeps more if the rest would also match
/// another text.
pub fn elided(text: &str, others: &[String], length: usize) -> String {
    let letters: Vec<char> = text.chars().collect();
    if letters.len() <= length {
        return text.to_owned();
    }
    // An ellipsis is about as wide as two letters.
    for kept in length.saturating_sub(2).max(1)..letters.len() - 2 {
        for at_end in 0..kept {
            let start: String = letters[..kept - at_end].iter().collect();
            let end: String = letters[letters.len() - at_end..].iter().collect();
            if !others.iter().any(|other| other != text && other.starts_with(&start) && other.ends_with(&end))
            {
                return format!("{start}…{end}");
            }
        }
    }
    text.to_owned()
}

pub fn distinct_abbreviation(value: &str, others: &[String]) -> Option<String> {
    let short = abbreviated(value);
    others.iter().all(|other| other == value || abbreviated(other) != short).then_some(short)
}

/// Writes `Withdraw $20` as `W $20`, as the decks do. A longer phrase keeps its first words instead.
pub fn abbreviated(value: &str) -> String {
    const PHRASE_MAX: usize = 12;
    const WORD_MAX: usize = 7;
    match value.split_once(' ') {
        Some((first, rest)) if rest.contains(' ') && rest.chars().count() > PHRASE_MAX - 2 => {
            let mut ends = value.match_indices(' ').map(|(at, _)| &value[..at]);
            format!("{}…", ends.rfind(|start| start.chars().count() <= PHRASE_MAX).unwrap_or(first))
        }
        // `R 2` would look like the replica R₂.
        Some((first, rest)) if rest.parse::<u32>().is_ok() && first.chars().count() > WORD_MAX => {
            format!("{}. {rest}", first.chars().take(WORD_MAX - 1).collect::<String>())
        }
        Some((_, rest)) if rest.parse::<u32>().is_ok() => value.to_owned(),
        // A number, such as an entry's term, stays whole.
        Some((first, rest)) if !first.contains(char::is_numeric) => {
            first.chars().take(1).chain([' ']).chain(rest.chars()).collect()
        }
        _ => value.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn values_with_the_same_abbreviation_get_none() {
        let values = ["Withdraw $20", "Wire $20", "Deposit $20"].map(String::from);
        let short = values.each_ref().map(|value| super::distinct_abbreviation(value, &values));
        assert_eq!(short, [None, None, Some("D $20".to_owned())]);
    }

    #[test]
    fn similar_names_keep_the_letters_that_differ() {
        let names = ["Frankfurt-East", "Frankfurt-West", "Marketing", "Lisbon"].map(String::from);
        let short = names.each_ref().map(|name| super::elided(name, &names, 7));
        assert_eq!(short, ["Fr…ast", "Fr…est", "Marke…", "Lisbon"]);
    }

    #[test]
    fn term_is_never_abbreviated() {
        assert_eq!(super::abbreviated("t12 Withdraw"), "t12 Withdraw");
    }

    #[test]
    fn only_a_short_command_loses_its_first_word() {
        let values = ["foo", "Withdraw $20", "Put k1 v1", "transfer 500 to Alice", "close the account"];
        assert_eq!(
            values.map(super::abbreviated),
            ["foo", "W $20", "P k1 v1", "transfer 500…", "close the…"]
        );
    }
}
