//! The events that one gesture or lesson step applies, and their division into waves.

use sim::{Choice, Event, History, Step, World};

/// Consecutive steps on a history's line that are animated and narrated together.
#[derive(Clone, Copy)]
pub struct StepGroup<'a> {
    history: &'a History,
    start: usize,
    end: usize,
}

impl<'a> StepGroup<'a> {
    /// Returns the steps from position `start` to the cursor.
    pub fn since(history: &'a History, start: usize) -> Self {
        StepGroup { history, start: start.min(history.position()), end: history.position() }
    }

    /// Returns only the step that led to the cursor. The group is empty in the initial state.
    pub fn last(history: &'a History) -> Self {
        Self::since(history, history.position().saturating_sub(1))
    }

    /// The history that the steps belong to.
    pub fn history(&self) -> &'a History {
        self.history
    }

    /// The position before the first step.
    pub fn start(&self) -> usize {
        self.start
    }

    /// The position after the last step.
    pub fn end(&self) -> usize {
        self.end
    }

    /// The state before the first step.
    pub fn before(&self) -> &'a World {
        self.world_at(self.start)
    }

    /// Returns the steps in order.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = &'a Step> + use<'a> {
        let group = *self;
        (self.start + 1..=self.end).filter_map(move |position| group.step_at(position))
    }

    /// Returns each step between the states before and after it.
    pub(crate) fn transitions(&self) -> impl Iterator<Item = (&'a World, &'a Step, &'a World)> {
        (self.start..).zip(self.steps()).map(|(at, step)| (self.world_at(at), step, self.world_at(at + 1)))
    }

    /// Returns the proposals that the steps made chosen, oldest first.
    pub fn choices(&self) -> Vec<Choice> {
        self.transitions().flat_map(|(_, _, after)| after.latest_choices().cloned()).collect()
    }

    /// Divides the steps into waves. A wave consists only of network events or only of local steps, and none of its steps
    /// handles a message that the wave sent. Its steps can therefore be shown at the same time.
    pub fn waves(&self) -> Vec<StepGroup<'a>> {
        let mut waves: Vec<StepGroup<'a>> = Vec::new();
        for (end, step) in (self.start + 1..).zip(self.steps()) {
            match waves.last_mut() {
                Some(wave) if wave.is_continued_by(step) => wave.end = end,
                _ => waves.push(StepGroup { start: end - 1, end, ..*self }),
            }
        }
        waves
    }

    fn is_continued_by(&self, step: &Step) -> bool {
        let Some(last) = self.step_at(self.end) else { return false };
        match (&last.event, &step.event) {
            (Event::Deliver(_) | Event::Drop(_), Event::Deliver(id) | Event::Drop(id)) => {
                self.before().packet(*id).is_some()
            }
            (last, next) => std::mem::discriminant(last) == std::mem::discriminant(next),
        }
    }

    pub fn world_at(&self, position: usize) -> &'a World {
        &self.history.moment(self.history.line()[position]).world
    }

    /// Returns the step that leads to a position, or `None` at the root or beyond the line's end.
    pub fn step_at(&self, position: usize) -> Option<&'a Step> {
        self.history.moment(*self.history.line().get(position)?).step.as_deref()
    }
}
