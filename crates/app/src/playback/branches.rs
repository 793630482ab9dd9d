//! Actions on the tree of runs: naming a moment, deleting a branch and selecting two runs to compare.

use crate::{Effect, Page, Problem, Session};
use sim::MomentId;

/// An action on the tree of runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunsAction {
    /// Names a moment. An empty name removes the existing one.
    Name(MomentId, String),
    /// Deletes the branch that starts at this moment. For the first branch, deletes only the unshared part.
    Delete(MomentId),
    /// Selects or deselects a moment for comparison. When two are selected, their runs are shown side by side.
    Compare(MomentId),
}

impl Page {
    /// Applies an action to the tree of runs.
    pub(crate) fn change_runs(&mut self, action: &RunsAction) -> Vec<Effect> {
        match action {
            RunsAction::Delete(head) => {
                match self.session().and_then(|session| session.history.own_part(*head)) {
                    None => return vec![Effect::Fail(Problem::FirstBranch)],
                    Some(own) if self.shown_lesson().is_some_and(|page| page.played.is_on_path(own)) => {
                        return vec![Effect::Fail(Problem::LessonBranch)];
                    }
                    Some(own) => self.move_cursor(|session| _ = session.history.delete(own)),
                }
            }
            RunsAction::Name(moment, name) => {
                self.with_session(|session| session.history.set_name(*moment, name));
            }
            RunsAction::Compare(moment) => {
                self.with_session(|session| session.choose_for_comparison(*moment));
            }
        }
        Vec::new()
    }
}

impl Session {
    /// The two moments whose runs are compared, if two are selected and neither is deleted.
    pub fn compared(&self) -> Option<(MomentId, MomentId)> {
        let is_visible = |id: &&MomentId| !self.history.glance(**id).is_hidden;
        let chosen: Vec<MomentId> = self.chosen_runs.iter().filter(is_visible).copied().collect();
        let [a, b] = chosen[..] else { return None };
        Some((a, b))
    }

    fn choose_for_comparison(&mut self, moment: MomentId) {
        let chosen = &mut self.chosen_runs;
        if let Some(index) = chosen.iter().position(|&known| known == moment) {
            chosen.remove(index);
        } else {
            // A third selection replaces the oldest one.
            if chosen.len() == 2 {
                chosen.remove(0);
            }
            chosen.push(moment);
        }
    }
}
