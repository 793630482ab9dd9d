//! Names the ballot and slot of a log message, which the decks' notations give only by position.

use super::notation::{Notation, Terms};
use super::say;
use crate::protocol::{Content, Message};

impl Notation<'_> {
    /// Formats a slot: "slot 2".
    pub(crate) fn slot(&self, slot: u32) -> String {
        let key = if self.setup.executes_on_arrival() { "grid-position" } else { "grid-slot" };
        say(key, &[("slot", slot.to_string().into())])
    }

    /// Returns a message's ballot and slot, as far as it has them: "ballot 1" and "slot 2".
    pub(crate) fn places(&self, message: &Message) -> Vec<String> {
        let ballot = |ballot| self.terms.say("grid-in-round", &[("ballot", self.ballot(ballot).into())]);
        message.ballot().map(ballot).into_iter().chain(message.slot().map(|slot| self.slot(slot))).collect()
    }

    /// Formats a message for a reader. Unless the deck has a notation for logs, a log message names its ballot and slot:
    /// `accept x (ballot 1, slot 2)`. Scripts and traces use [`Notation::message`], which never changes.
    pub(crate) fn describe(&self, message: &Message) -> String {
        let (kind, places) = (self.terms.kind(message.kind()), self.places(message).join(", "));
        match message.content() {
            _ if places.is_empty() || matches!(self.terms, Terms::Meling | Terms::Krishnamurthy) => {
                self.message(message)
            }
            Content::Order(_, value, _) => format!("{kind} {value} ({places})"),
            Content::Answered(..) => format!("{kind} ({places})"),
            _ => self.message(message),
        }
    }
}
