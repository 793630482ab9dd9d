//! Names the ballot and slot of a log message, which the decks' notations give only by position.

use super::notation::{Notation, Terms};
use super::say;
use protocol::{Ballot, Content, Message, Value};

/// A promise with more reports is described in its compact notation.
const REPORTS_MAX: usize = 3;

impl Notation<'_> {
    /// Formats a slot: "slot 2".
    pub fn slot(&self, slot: u32) -> String {
        let key = if self.setup.executes_on_arrival() { "grid-position" } else { "grid-slot" };
        self.say(key, &[("slot", slot.to_string().into())])
    }

    /// Formats some slots: "slot 2" or "slots 1, 3".
    pub fn slots_named(&self, slots: &[u32]) -> String {
        match slots {
            [only] => self.slot(*only),
            _ => say("token-slots", &[("slots", slot_list(slots).into())]),
        }
    }

    /// Returns the request that a reply answers and its result, unless the protocol replies with whole states.
    pub fn reply<'a>(&self, message: &'a Message) -> Option<(&'a Value, Option<Value>)> {
        let Content::Sequence(state, _) = message.content() else { return None };
        self.setup.cluster().answered_request(state)
    }

    /// Formats a message's commit index, once it covers a slot.
    pub fn commit_index(message: &Message) -> Option<String> {
        let commit = message.commit_index().filter(|&commit| commit > 0)?;
        Some(say("token-commit-index", &[("slot", commit.to_string().into())]))
    }

    /// Returns a message's ballot and slot, as far as it has them: "ballot 1" and "slot 2". If it has details,
    /// returns those.
    pub fn places(&self, message: &Message) -> Vec<String> {
        let details = message.details();
        if !details.is_empty() {
            return details
                .iter()
                .map(|detail| self.with_facts(&format!("detail-{}", detail.key), &detail.facts))
                .collect();
        }
        let ballot = |ballot| self.terms.say("grid-in-round", &[("ballot", self.ballot(ballot).into())]);
        message.ballot().map(ballot).into_iter().chain(message.slot().map(|slot| self.slot(slot))).collect()
    }

    /// Formats a message for a reader. Unless the deck has a notation for logs, a log message names its ballot and slot:
    /// `accept x (ballot 1, slot 2)`. Scripts and traces use [`Notation::message`], which never changes.
    pub fn describe(&self, message: &Message) -> String {
        let places: Vec<String> =
            self.places(message).into_iter().chain(Self::commit_index(message)).collect();
        let kind = self.kind(message.kind());
        let places = places.join(", ");
        match message.content() {
            Content::Sequence(..) if self.terms != Terms::Meling => {
                format!("{kind} {}", self.short_content(message))
            }
            // Scripts and traces keep the shorter `accept 5 foo`, and read both.
            Content::Proposal(proposal)
                if matches!(self.terms, Terms::Standard | Terms::Marshall | Terms::Helwer) =>
            {
                format!("{kind} {}", self.proposal(proposal))
            }
            _ if places.is_empty() || matches!(self.terms, Terms::Meling | Terms::Krishnamurthy) => {
                self.message(message)
            }
            Content::Order(_, value, _) | Content::Command(value) => format!("{kind} {value} ({places})"),
            Content::Reports(ballot, votes) if (1..=REPORTS_MAX).contains(&votes.len()) => {
                let vote = |(slot, voted, value): (u32, Ballot, &Value)| {
                    let args = [
                        ("slot", slot.to_string().into()),
                        ("ballot", self.ballot(voted).into()),
                        ("value", value.as_str().into()),
                    ];
                    say("report-in-slot", &args)
                };
                format!(
                    "{kind} {} ({})",
                    self.ballot(ballot),
                    votes.into_iter().map(vote).collect::<Vec<_>>().join("; ")
                )
            }
            Content::Answered(..) => format!("{kind} ({places})"),
            Content::Number(_) if message.commit_index().is_some() || !message.details().is_empty() => {
                format!("{kind} ({places})")
            }
            Content::Slot(_) if !message.wanted_slots().is_empty() => {
                format!("{kind} ({})", self.slots_named(message.wanted_slots()))
            }
            _ => self.message(message),
        }
    }
}

/// Formats ascending slots: `1, 3`, or `1–4` if there are more than two and none is left out.
pub(super) fn slot_list(slots: &[u32]) -> String {
    match slots {
        [first, _, .., last] if (last - first) as usize + 1 == slots.len() => format!("{first}–{last}"),
        _ => slots.iter().map(u32::to_string).collect::<Vec<_>>().join(", "),
    }
}
