//! Replays the open run when its cluster's settings change.

use crate::app::what_if::linked;
use crate::app::{AppState, Page};
use crate::protocol::{Setup, saturating_u32};
use crate::scene::what_if::skipped_steps;
use crate::sim::History;
use crate::sim::replay::Replay;
use crate::text::{milliseconds, say};
use std::rc::Rc;

/// The last change of settings.
#[derive(Debug)]
pub(in crate::app) struct Reconfiguration {
    original: History,
    replay: Replay,
}

impl AppState {
    /// Returns the last change of settings, unless the user has moved on from its result.
    fn reconfiguration(&self) -> Option<&Reconfiguration> {
        let world = self.session()?.history.world();
        self.extension()
            .reconfiguration
            .as_deref()
            .filter(|reconfiguration| Rc::ptr_eq(reconfiguration.replay.history.world(), world))
    }

    pub(super) fn reconfigure(&mut self, setup: Setup) {
        let Page::Sandbox(sandbox) = &self.page else { return };
        // Several changes in a row all start from the same run, so that a step which one skips is not lost to the next.
        let original = self
            .reconfiguration()
            .map_or(&sandbox.session.history, |reconfiguration| &reconfiguration.original)
            .clone();
        if original.position() == 0 && sandbox.origin.is_none() || setup.script().is_some() {
            return self.rebuild(setup);
        }
        let origin = sandbox.origin.clone();
        let terms = sandbox.session.terms;
        let named = setup.clone().named_like(original.world().setup());
        // A sandbox's own address holds neither a lesson nor the names of nodes.
        let needs_link = origin.is_some() || named != setup;
        let replay = Replay::on(&original, named);
        self.rebuild(setup);
        if let Page::Sandbox(sandbox) = &mut self.page {
            sandbox.session.history = replay.history.clone();
            sandbox.session.terms = terms;
            sandbox.link = linked(&replay.history, terms).filter(|_| needs_link);
            sandbox.origin = origin.filter(|_| sandbox.link.is_some());
        }
        self.extension_mut().reconfiguration = Some(Rc::new(Reconfiguration { original, replay }));
    }

    /// Says how many steps the last change of settings kept, and lists those that it skipped.
    #[doc(hidden)]
    pub fn replay_report(&self) -> Option<(String, Vec<String>)> {
        let Reconfiguration { original, replay } = self.reconfiguration()?;
        let count = saturating_u32(replay.steps.len());
        let kept = count - saturating_u32(replay.skipped().count());
        let summary = match replay.history.world().time() {
            Some(time) => say("cluster-replayed-timed", &[("time", milliseconds(time.0).into())]),
            None => say("cluster-replayed", &[("kept", kept.into()), ("count", count.into())]),
        };
        Some((summary, skipped_steps(original, replay, self.session()?.terms)))
    }
}
