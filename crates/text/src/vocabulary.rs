//! A protocol's own terms, such as Raft's "term" for a ballot. Each replaces the catalogue message of the same name.

use super::catalogue::attribute;
use super::{Arg, Notation, Terms, in_english, say};
use protocol::{FieldKey, Message, MessageKind, NodeId, Phase, Setup, Timer};

/// The words of a protocol that has its own, such as Raft's *term* for *ballot*.
pub trait Vocabulary {
    /// Formats a catalogue message in the protocol's terms.
    fn say(&self, key: &str, args: &[(&str, Arg)]) -> String;

    /// Returns the name that a trace or a script gives a kind, field, phase or timer: the first word of the protocol's
    /// English term, or else its key.
    fn identifier(&self, category: &str, key: &str) -> String;
}

impl Vocabulary for Setup {
    fn say(&self, key: &str, args: &[(&str, Arg)]) -> String {
        own_term(self, key, args).unwrap_or_else(|| say(key, args))
    }

    fn identifier(&self, category: &str, key: &str) -> String {
        let own = in_english(|| own_term(self, &format!("{category}-{key}"), &[]));
        own.as_deref().and_then(|term| term.split(' ').next()).unwrap_or(key).to_owned()
    }
}

fn own_term(setup: &Setup, key: &str, args: &[(&str, Arg)]) -> Option<String> {
    attribute(setup.cluster().vocabulary()?, key, args)
}

impl Notation<'_> {
    /// Formats a catalogue message in the protocol's terms, or else in the deck's.
    pub fn say(&self, key: &str, args: &[(&str, Arg)]) -> String {
        own_term(self.setup, key, args).unwrap_or_else(|| self.terms.say(key, args))
    }

    pub fn kind(&self, kind: MessageKind) -> String {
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
    pub fn kind_to(&self, receiver: NodeId, message: &Message) -> String {
        let is_refusal = matches!(self.setup, Setup::Pmmc(_))
            && matches!(message.kind(), MessageKind::Promise | MessageKind::Accepted)
            && message.ballot().is_some_and(|ballot| ballot.proposer != receiver);
        self.kind(if is_refusal && self.terms == Terms::Standard {
            MessageKind::Reject
        } else {
            message.kind()
        })
    }

    pub fn field_name(&self, field: FieldKey) -> String {
        self.say(&format!("field-{}", field.key()), &[])
    }

    pub fn phase(&self, phase: Phase) -> String {
        self.setup.say(&format!("phase-{}", phase.key()), &[])
    }

    pub fn timer(&self, timer: Timer) -> String {
        self.setup.say(&format!("timer-{}", timer.key()), &[])
    }
}
