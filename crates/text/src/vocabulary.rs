//! A protocol's own terms, such as Raft's "term" for a ballot. Each replaces the catalogue message of the same name.

use super::catalogue::attribute;
use super::{Arg, Notation, Terms, in_english, say};
use crate::protocol::{FieldKey, Message, MessageKind, NodeId, Phase, Setup, Timer};

impl Setup {
    fn own_term(&self, key: &str, args: &[(&str, Arg)]) -> Option<String> {
        attribute(self.cluster().vocabulary()?, key, args)
    }

    /// Formats a catalogue message in the protocol's terms.
    pub(crate) fn say(&self, key: &str, args: &[(&str, Arg)]) -> String {
        self.own_term(key, args).unwrap_or_else(|| say(key, args))
    }

    /// Returns the name that a trace or a script gives a kind, field, phase or timer: the first word of the protocol's
    /// English term, or else its key.
    pub(crate) fn identifier(&self, category: &str, key: &str) -> String {
        let own = in_english(|| self.own_term(&format!("{category}-{key}"), &[]));
        own.as_deref().and_then(|term| term.split(' ').next()).unwrap_or(key).to_owned()
    }
}

impl Notation<'_> {
    /// Formats a catalogue message in the protocol's terms, or else in the deck's.
    pub(crate) fn say(&self, key: &str, args: &[(&str, Arg)]) -> String {
        self.setup.own_term(key, args).unwrap_or_else(|| self.terms.say(key, args))
    }

    pub(crate) fn kind(&self, kind: MessageKind) -> String {
        match (self.setup, kind) {
            (
                _,
                MessageKind::Prepare | MessageKind::Promise | MessageKind::Accept | MessageKind::Accepted,
            ) => {}
            // The other messages of this protocol have no standard names.
            (Setup::Pmmc(_), _) if self.terms == Terms::Standard => return Terms::Krishnamurthy.kind(kind),
            _ => {}
        }
        self.say(&format!("kind-{}", kind.key()), &[])
    }

    /// In PMMC, an acceptor refuses with its usual reply, which then has a rival's ballot. That is no promise or vote.
    pub(crate) fn kind_to(&self, receiver: NodeId, message: &Message) -> String {
        let is_refusal = matches!(self.setup, Setup::Pmmc(_))
            && matches!(message.kind(), MessageKind::Promise | MessageKind::Accepted)
            && message.ballot().is_some_and(|ballot| ballot.proposer != receiver);
        self.kind(if is_refusal && self.terms == Terms::Standard {
            MessageKind::Reject
        } else {
            message.kind()
        })
    }

    pub(crate) fn field_name(&self, field: FieldKey) -> String {
        self.say(&format!("field-{}", field.key()), &[])
    }

    pub(crate) fn phase(&self, phase: Phase) -> String {
        self.setup.say(&format!("phase-{}", phase.key()), &[])
    }

    pub(crate) fn timer(&self, timer: Timer) -> String {
        self.setup.say(&format!("timer-{}", timer.key()), &[])
    }
}
