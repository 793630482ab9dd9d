//! Formats a ladder server's state: the executed requests, as a list or as the deck's σ.

use super::notation::{Notation, Terms, node_label};
use protocol::{Ballot, LearnEntry, NodeId, Sequence, SlotEntry, Value};

/// The maximum number of values shown for a state. A longer state shows only its last values.
const SHOWN_MAX: usize = 9;

impl Notation<'_> {
    /// Formats a server's state for a reader: `[m2, m1]`, or [`Notation::state`] in Meling's terms.
    pub fn executed(&self, state: &Sequence, server: Option<NodeId>) -> String {
        if self.terms == Terms::Meling {
            return self.state(state, server);
        }
        let more = (state.len() as usize > SHOWN_MAX).then(|| "…".to_owned());
        let latest: Vec<String> =
            state.latest_first().take(SHOWN_MAX).map(Value::to_string).chain(more).collect();
        super::pvalues::list(latest.into_iter().rev())
    }

    /// Formats a server's state: σ²¹₂ means that S2 has executed m2 and then m1. Multi-digit request numbers are
    /// separated by dots, and other values are written in full.
    pub fn state(&self, state: &Sequence, server: Option<NodeId>) -> String {
        let latest: Vec<&Value> = state.latest_first().take(SHOWN_MAX).collect();
        let more = if (state.len() as usize) > latest.len() { "…" } else { "" };
        let numbers: Option<Vec<&str>> = latest.iter().rev().map(|value| number(value)).collect();
        let executed = if let Some(numbers) = numbers {
            let dot = if numbers.iter().all(|number| number.len() == 1) { "" } else { "·" };
            superscript(&numbers.join(dot))
        } else {
            let values: Vec<&str> = latest.iter().rev().map(|value| value.as_str()).collect();
            format!("({})", values.join(", "))
        };
        let index = server.map(|server| node_label(self.setup.name(server)));
        let index: String =
            index.iter().flat_map(|label| label.chars()).filter(|c| ('₀'..='₉').contains(c)).collect();
        format!("σ{more}{executed}{index}")
    }

    /// Formats states, each with the server that sent it.
    pub(super) fn states(&self, seen: &[(Sequence, NodeId)]) -> String {
        seen.iter().map(|(state, server)| self.executed(state, Some(*server))).collect::<Vec<_>>().join(" ")
    }

    /// Formats log entries by slot: `{1:(4,m1), 2:m2}`.
    pub(super) fn slots(&self, entries: &[SlotEntry]) -> String {
        let entry = |entry: &SlotEntry| format!("{}:{}", entry.slot, self.vote(entry.round, &entry.value));
        braces(entries.iter().map(entry))
    }

    /// Formats an accepted value with its round, if it has one: `(4,m1)`.
    pub(super) fn vote(&self, round: Ballot, value: &Value) -> String {
        if round == Ballot::UNNUMBERED {
            value.to_string()
        } else {
            format!("({},{value})", self.ballot(round))
        }
    }

    /// Formats learns by slot and round: `{1@4:S₁+S₂}`.
    pub(super) fn learns(&self, entries: &[LearnEntry]) -> String {
        let entry = |entry: &LearnEntry| {
            let by: Vec<String> = entry.by.iter().map(|node| self.node(node)).collect();
            let round = match entry.round {
                Ballot::UNNUMBERED => String::new(),
                round => format!("@{}", self.ballot(round)),
            };
            format!("{}{round}:{}", entry.slot, by.join("+"))
        };
        braces(entries.iter().filter(|entry| !entry.by.is_empty()).map(entry))
    }
}

/// Formats requests in arrival order: `{m2, m1}`.
pub(super) fn requests(values: &[Value]) -> String {
    braces(values.iter().map(ToString::to_string))
}

pub(super) fn braces(entries: impl Iterator<Item = String>) -> String {
    format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
}

/// Returns the number in a request name, such as the 12 of m12.
fn number(value: &Value) -> Option<&str> {
    let digits = value.as_str().strip_prefix('m')?;
    (!digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())).then_some(digits)
}

/// Converts digits to superscripts.
fn superscript(text: &str) -> String {
    const SUPERSCRIPTS: [char; 10] = ['⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹'];
    text.chars().map(|c| c.to_digit(10).map_or(c, |digit| SUPERSCRIPTS[digit as usize])).collect()
}
