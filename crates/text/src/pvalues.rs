//! Formats pvalues and related state in the notation of the deck "Paxos Made Moderately Complex".

use super::notation::Notation;
use super::states::braces;
use protocol::{Ballot, Proposal, SlotEntry, Value};

impl Notation<'_> {
    /// Formats a pvalue, `<0.1, 1, A>`, or a proposal without a ballot, `<1, A>`.
    pub(super) fn pvalue(&self, slot: u32, ballot: Ballot, value: &Value) -> String {
        if ballot == Ballot::UNNUMBERED {
            return format!("<{slot}, {value}>");
        }
        format!("<{}, {slot}, {value}>", self.ballot(ballot))
    }

    /// Formats a slot's proposal as a pvalue or as a log entry, `1:(4,m1)`, depending on the terms.
    pub fn pvalue_of(&self, slot: u32, proposal: &Proposal) -> String {
        if self.terms.has_pvalues() {
            self.pvalue(slot, proposal.ballot, &proposal.value)
        } else {
            format!("{slot}:{}", self.vote(proposal.ballot, &proposal.value))
        }
    }

    /// The same for a sentence: `(1, m1) in slot 2`.
    pub fn vote_in_slot(&self, slot: u32, proposal: &Proposal) -> String {
        if self.terms.has_pvalues() {
            return self.pvalue_of(slot, proposal);
        }
        format!(
            "{} {}",
            self.proposal(proposal),
            super::say("cause-in-slot", &[("slot", self.slot(slot).into())])
        )
    }

    /// Formats a list of pvalues: `[<0.1, 1, A>]`.
    pub(super) fn pvalues(&self, entries: &[SlotEntry]) -> String {
        list(entries.iter().map(|entry| self.pvalue(entry.slot, entry.round, &entry.value)))
    }

    /// Formats the payload of a p1b: `0.1, [<0.0, 1, A>]`. Only the last few pvalues are shown.
    pub(super) fn adoption(&self, ballot: Ballot, reports: &[(u32, Ballot, &Value)]) -> String {
        const SHOWN_MAX: usize = 3;
        let skipped = reports.len().saturating_sub(SHOWN_MAX);
        let more = (skipped > 0).then(|| "…".to_owned());
        let shown = reports[skipped..].iter().map(|&(slot, ballot, value)| self.pvalue(slot, ballot, value));
        format!("{}, {}", self.ballot(ballot), list(more.into_iter().chain(shown)))
    }
}

/// Formats a list: `[A, B]`.
pub(super) fn list(entries: impl Iterator<Item = String>) -> String {
    format!("[{}]", entries.collect::<Vec<_>>().join(", "))
}

/// Formats key–value pairs: `{k1: v1}`.
pub(super) fn pairs(pairs: &[(Value, Value)]) -> String {
    braces(pairs.iter().map(|(name, value)| format!("{name}: {value}")))
}
