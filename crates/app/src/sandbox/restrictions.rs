//! The moves that the open task or challenge forbids. The reducer refuses them, and the page disables their buttons.

use sim::{Ban, Restrictions};
use text::Label as _;
use text::{Notation, say};

/// Lists the forbidden moves in a sentence. Empty if there are none.
pub fn describe_restrictions(notation: &Notation<'_>, restrictions: &Restrictions) -> String {
    match &restrictions.0[..] {
        [] => String::new(),
        bans => say("move-forbidden", &[("moves", describe_bans(notation, bans).into())]),
    }
}

pub(super) fn describe_bans(notation: &Notation<'_>, bans: &[Ban]) -> String {
    let group = |bans: &[Ban]| {
        let name = bans[0].kind.label();
        match notation.nodes(bans.iter().filter_map(|ban| ban.node)) {
            nodes if nodes.is_empty() => name,
            nodes => format!("{name} ({nodes})"),
        }
    };
    bans.chunk_by(|a, b| a.kind == b.kind).map(group).collect::<Vec<_>>().join(", ")
}
