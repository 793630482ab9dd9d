//! A run, with marks on the copies that a script has left out of a broadcast. Their events are drops, but no losses.
//!
//! The released [`Run`] has no field for the marks. Run files and packed runs keep them, and links do not.

use super::{Run, RunError};
use crate::sim::{History, MomentId, Schedule};
use crate::text::Terms;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct MarkedRun {
    pub run: Run,
    /// The moments to which such a drop leads.
    pub unsent: Vec<MomentId>,
}

impl MarkedRun {
    /// Captures a history with all its branches.
    pub fn of(history: &History, terms: Terms, schedule: Option<Schedule>) -> Self {
        let all = (0..u32::try_from(history.len()).expect("fewer than four billion moments")).map(MomentId);
        let all = all.filter(|&id| !history.glance(id).is_hidden);
        Self::from_moments(history, all, terms, schedule)
    }

    /// Captures only the current branch of a history.
    pub fn of_line(history: &History, terms: Terms, schedule: Option<Schedule>) -> Self {
        Self::from_moments(history, history.line().iter().copied(), terms, schedule)
    }

    /// Renumbers these moments in order. The initial moment comes first, and parents precede their children.
    fn from_moments(
        history: &History,
        moments: impl Iterator<Item = MomentId>,
        terms: Terms,
        schedule: Option<Schedule>,
    ) -> Self {
        let mut number: Vec<Option<MomentId>> = vec![None; history.len()];
        let mut events = Vec::new();
        let mut unsent = Vec::new();
        for id in moments {
            let moment = history.moment(id);
            match (moment.parent, moment.event()) {
                (Some(parent), Some(event)) => {
                    // The descendants of an omitted moment are also omitted.
                    let Some(parent) = number[parent.index()] else { continue };
                    events.push((parent, event.clone()));
                }
                _ => assert!(events.is_empty(), "only the initial moment has no parent"),
            }
            let count = u32::try_from(events.len()).expect("fewer than four billion moments");
            number[id.index()] = Some(MomentId(count));
            if moment.step.as_ref().is_some_and(|step| step.is_unsent()) {
                unsent.push(MomentId(count));
            }
        }
        let renumbered = |id: MomentId| number[id.index()];
        let end = history.line().last().copied().and_then(renumbered).unwrap_or(MomentId(0));
        let run = Run {
            schedule,
            names: history
                .names()
                .filter_map(|(id, name)| Some((renumbered(id)?, name.to_owned())))
                .collect(),
            cursor: renumbered(history.cursor()).unwrap_or(end),
            end,
            ..Run::new(Rc::clone(history.world().setup()), terms, events)
        };
        MarkedRun { run, unsent }
    }

    /// Rebuilds the history by replaying every event.
    pub fn history(&self) -> Result<History, RunError> {
        Ok(self.mark(self.run.history()?))
    }

    /// Sets the marks in the run's own history.
    pub(super) fn mark(&self, mut history: History) -> History {
        for &id in &self.unsent {
            history.mark_unsent_at(id);
        }
        history
    }
}
