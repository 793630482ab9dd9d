//! Replays the open run when its cluster's settings change.

use crate::storage::restore::merge_branches;
use crate::what_if::linked;
use crate::{Sandbox, Session};
use lesson::share::EVENTS_MAX;
use protocol::{Setup, saturating_u32};
use scene::what_if::skipped_steps;
use sim::History;
use sim::replay::Replay;
use std::rc::Rc;
use text::{milliseconds, say};

/// The last change of settings.
#[derive(Debug)]
pub(crate) struct Reconfiguration {
    original: History,
    replay: Replay,
}

impl Reconfiguration {
    /// Returns `None` if the sandbox has nothing to replay.
    pub(super) fn new(sandbox: &Sandbox, setup: &Setup, last: Option<&Self>) -> Option<Self> {
        // Several changes in a row all start from the same run, so that a step which one skips is not lost to the next.
        let last = last.filter(|last| last.led_to(&sandbox.session));
        let original = last.map_or(&sandbox.session.history, |last| &last.original).clone();
        if original.position() == 0 && sandbox.origin.is_none() || setup.script().is_some() {
            return None;
        }
        let replay = Replay::on(&original, setup.clone().named_like(original.world().setup()));
        Some(Reconfiguration { original, replay })
    }

    fn led_to(&self, session: &Session) -> bool {
        Rc::ptr_eq(self.replay.history.world(), session.history.world())
    }

    /// Puts the replay into a sandbox that has just been rebuilt with the new cluster.
    pub(super) fn show_in(&self, sandbox: &mut Sandbox) {
        let Some(previous) = &sandbox.previous else { return };
        let history = &self.replay.history;
        // A sandbox's own address holds neither a lesson nor the names of nodes.
        let needs_link =
            previous.origin.is_some() || history.world().setup() != sandbox.session.history.world().setup();
        sandbox.session.history = history.clone();
        sandbox.session.terms = previous.session.terms;
        sandbox.link = linked(history, sandbox.session.terms).filter(|_| needs_link);
        sandbox.origin = previous.origin.clone().filter(|_| sandbox.link.is_some());
        self.add_other_branches(&mut sandbox.session.history);
    }

    /// Replays the other branches too, and the steps after the cursor.
    fn add_other_branches(&self, history: &mut History) {
        let mut original = self.original.clone();
        let leaves = self.original.branches().map(|branch| branch.leaf);
        let mut steps = 0;
        for leaf in leaves.filter(|&leaf| leaf != self.original.cursor()) {
            // Undo still has the branches beyond the limit.
            steps += original.depth(leaf);
            if steps > EVENTS_MAX {
                break;
            }
            original.travel(leaf);
            merge_branches(history, &Replay::on(&original, Setup::clone(history.world().setup())).history);
        }
    }

    /// Returns `None` once the user has moved on from the result.
    pub(crate) fn report(&self, session: &Session) -> Option<(String, Vec<String>)> {
        let Reconfiguration { original, replay } = self.led_to(session).then_some(self)?;
        let count = saturating_u32(replay.steps.len());
        let kept = count - saturating_u32(replay.skipped().count());
        let summary = match replay.history.world().time() {
            Some(time) => say("cluster-replayed-timed", &[("time", milliseconds(time.0).into())]),
            None => say("cluster-replayed", &[("kept", kept.into()), ("count", count.into())]),
        };
        Some((summary, skipped_steps(original, replay, session.terms)))
    }
}
