//! The overview of the ladder from one server to Multi-Paxos: each rung's change, benefit and remaining weakness.
//!
//! The differences between rungs are computed from the protocols and their pseudo-code.

use crate::panels::rules::{base_protocol, changed_lines};
use protocol::ladder::Rung;
use protocol::{FieldKey, MessageKind, NodeId, Setup};
use text::{Terms, say};

/// A row in the overview of the ladder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RungRow {
    /// The rung that the row describes.
    pub rung: Rung,
    /// The protocol key that opens the rung in the sandbox.
    pub key: &'static str,
    /// The rung's position from the bottom, starting at 1.
    pub number: usize,
    /// The rung's name.
    pub title: String,
    /// The deck's slides that cover the rung.
    pub slides: &'static str,
    /// The change that the rung makes.
    pub adds: String,
    /// The problem that the change solves.
    pub fixes: String,
    /// The rung's remaining weakness or cost.
    pub breaks: String,
    /// Whether clients always see consistent results under the faults that the rung claims to tolerate.
    pub is_safe: bool,
    /// The message kinds that the rung adds to its base protocol, in the deck's terms.
    pub messages: Vec<String>,
    /// The server fields that the rung adds to its base protocol, in the deck's terms.
    pub fields: Vec<String>,
    /// The changes to the pseudo-code.
    pub code: Vec<CodeChange>,
}

/// A line of pseudo-code that a rung adds or removes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodeChange {
    /// The line's text.
    pub text: &'static str,
    /// Whether the line is added rather than removed.
    pub is_new: bool,
}

/// Each rung's slides, and whether it is safe for clients under the faults that the deck claims it tolerates. Waiting
/// for learns with two servers relies on a perfect failure detector, an assumption that the deck later withdraws.
const SLIDES_AND_SAFETY: [(&str, bool); Rung::ALL.len()] = [
    ("4", true),
    ("6 to 8", false),
    ("10 to 12", false),
    ("13", false),
    ("14, 15, 17", true),
    ("16", true),
    ("16, 19", true),
    ("20 to 22", true),
    ("24 to 30", false),
    ("31 to 41", false),
    ("44 to 53", true),
    ("55 to 60", false),
    ("61 to 73", false),
    ("75 to 80", true),
    ("83 to 85", false),
    ("86", true),
    ("87", true),
    ("89", true),
    ("90 to 92", true),
];

/// Returns a row for each rung, lowest first.
pub fn rungs() -> Vec<RungRow> {
    let rows = Rung::ALL.into_iter().zip(SLIDES_AND_SAFETY).enumerate();
    rows.map(|(place, ((key, rung), (slides, is_safe)))| {
        let before = base_protocol(key).map_or_default(Parts::of);
        let parts = Parts::of(key).without(&before);
        let code = changed_lines(key).into_iter().map(|(text, is_new)| CodeChange { text, is_new });
        RungRow {
            rung,
            key,
            number: place + 1,
            title: say(&format!("protocol-{key}"), &[]),
            slides,
            adds: say(&format!("rung-{key}-adds"), &[]),
            fixes: say(&format!("rung-{key}-fixes"), &[]),
            breaks: say(&format!("rung-{key}-breaks"), &[]),
            is_safe,
            messages: parts.kinds.into_iter().map(|kind| Terms::Meling.kind(kind)).collect(),
            fields: parts.fields.into_iter().map(|field| Terms::Meling.field(field)).collect(),
            code: code.collect(),
        }
    })
    .collect()
}

/// A protocol's message kinds and server fields.
#[derive(Default)]
struct Parts {
    kinds: Vec<MessageKind>,
    fields: Vec<FieldKey>,
}

impl Parts {
    /// Derives the parts from the protocol, using the fields of a server's initial state. `tests/scene/ladder.rs`
    /// checks the kinds against runs.
    fn of(key: &str) -> Parts {
        let Some(setup @ Setup::Ladder(_)) = Setup::usual(key) else { return Parts::default() };
        let fields = setup.start()[0].fields(&setup, NodeId(0)).into_iter().map(|field| field.key).collect();
        Parts { kinds: setup.cluster().kinds(), fields }
    }

    fn without(mut self, other: &Parts) -> Parts {
        self.kinds.retain(|kind| !other.kinds.contains(kind));
        self.fields.retain(|field| !other.fields.contains(field));
        self
    }
}
