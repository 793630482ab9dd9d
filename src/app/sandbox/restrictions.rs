//! The moves that the open task or challenge forbids. The reducer refuses them, and the page disables their buttons.

use crate::app::Alert;
use crate::app::AppState;
use crate::sim::{Ban, Event, Restrictions};
use crate::text::Label as _;
use crate::text::{Notation, say};

impl AppState {
    /// The moves that are forbidden now.
    pub fn restrictions(&self) -> Restrictions {
        self.task_restrictions().or_else(|| self.challenge_restrictions()).unwrap_or_default()
    }

    /// Whether an event is forbidden. If so, the reason becomes the current problem.
    pub(in crate::app) fn refuses(&mut self, event: &Event) -> bool {
        let Some((ban, view)) = self.restrictions().violated_by(event).zip(self.view()) else { return false };
        let moves = describe(&view.notation(), &[ban]);
        self.pause();
        self.alert(Alert::Forbidden { moves });
        true
    }
}

/// Lists the forbidden moves in a sentence. Empty if there are none.
pub(crate) fn describe_restrictions(notation: &Notation<'_>, restrictions: &Restrictions) -> String {
    match &restrictions.0[..] {
        [] => String::new(),
        bans => say("move-forbidden", &[("moves", describe(notation, bans).into())]),
    }
}

fn describe(notation: &Notation<'_>, bans: &[Ban]) -> String {
    let group = |bans: &[Ban]| {
        let name = bans[0].kind.label();
        match notation.nodes(bans.iter().filter_map(|ban| ban.node)) {
            nodes if nodes.is_empty() => name,
            nodes => format!("{name} ({nodes})"),
        }
    };
    bans.chunk_by(|a, b| a.kind == b.kind).map(group).collect::<Vec<_>>().join(", ")
}
