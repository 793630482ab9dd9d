//! Actions on the tree of runs: naming a moment, deleting a branch and selecting two runs to compare.

use crate::app::{AppState, Page, Problem, Session};
use crate::sim::MomentId;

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

impl AppState {
    /// Applies an action to the tree of runs.
    pub(crate) fn change_runs(&mut self, action: &RunsAction) {
        let is_lesson_branch = |head: MomentId, page: &Page| match page {
            Page::Lesson(page) => page.course.is_on_path(head),
            _ => false,
        };
        match action {
            RunsAction::Delete(head) => {
                let own = self.session().and_then(|session| session.history.own_part(*head));
                match own {
                    None => self.problem = Some(Problem::FirstBranch),
                    Some(own) if is_lesson_branch(own, &self.page) => {
                        self.problem = Some(Problem::LessonBranch);
                    }
                    Some(own) => self.move_cursor(|session| {
                        session.history.delete(own);
                    }),
                }
            }
            RunsAction::Name(moment, name) => {
                if let Some(session) = self.session_mut() {
                    session.history.set_name(*moment, name);
                }
            }
            RunsAction::Compare(moment) => {
                if let Some(session) = self.session_mut() {
                    session.choose_for_comparison(*moment);
                }
            }
        }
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
