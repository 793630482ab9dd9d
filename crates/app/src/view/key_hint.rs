//! The short message that says why a key has done nothing.

use crate::commands;
use scene::{Target, Verb};
use text::say;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyHint {
    /// The command with this id does not apply to what is on the screen.
    NotHere(&'static str),
    OnlyWhilePresenting(&'static str),
    NeedsMessage,
    NeedsNode,
    NoTimer,
    NothingInFlight,
    NothingToFinish,
    NoSuchMove,
    NoSuchAnswer,
    IsAnswered,
    OnlyAsObserver,
}

impl KeyHint {
    /// The hint for a verb that its target does not offer.
    pub(crate) fn for_verb(verb: Verb, target: Option<Target>) -> Self {
        match (verb, target) {
            (Verb::Deliver | Verb::Drop | Verb::Duplicate | Verb::Hold, _) => KeyHint::NeedsMessage,
            (Verb::Fire, Some(Target::Node(_))) => KeyHint::NoTimer,
            _ => KeyHint::NeedsNode,
        }
    }

    pub fn text(self) -> String {
        let about = |key, id| {
            let command = commands().iter().find(|command| command.id == id);
            let (name, keys) = command.map_or_default(|command| (command.label(), command.shown));
            say(key, &[("command", name.into()), ("key", keys.into())])
        };
        match self {
            KeyHint::NotHere(id) => about("key-not-here", id),
            KeyHint::OnlyWhilePresenting(id) => about("key-only-presenting", id),
            KeyHint::NeedsMessage => say("key-needs-message", &[]),
            KeyHint::NeedsNode => say("key-needs-node", &[]),
            KeyHint::OnlyAsObserver => say("key-only-as-observer", &[]),
            KeyHint::NoTimer => say("key-no-timer", &[]),
            KeyHint::NothingInFlight => say("key-no-round", &[]),
            KeyHint::NothingToFinish => say("key-nothing-to-finish", &[]),
            KeyHint::NoSuchMove => say("key-no-such-move", &[]),
            KeyHint::NoSuchAnswer => say("key-no-such-answer", &[]),
            KeyHint::IsAnswered => say("key-is-answered", &[]),
        }
    }
}
