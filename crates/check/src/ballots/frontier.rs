//! The states that the ballot search has yet to visit, level by level. Each level has one more ballot than the last.
//!
//! The first state of each class is always visited. The others are its *variants*, which differ only in hidden state.
//! Code that keeps a history has any number of them, so each level visits a sample that costs a fixed amount of work.

use super::run::SearchRun;
use super::summary::Summary;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The work that one level may spend on variants, in simulator steps.
const VARIANT_WORK: u64 = 40_000;
/// The most variants that one level stores.
const VARIANTS_MAX: usize = 2_000;

#[derive(Clone, Copy)]
pub(super) enum Level {
    Current,
    Next,
}

#[derive(Default)]
struct Queue {
    classes: VecDeque<(SearchRun, Summary)>,
    /// The order of their keys is random, which makes any prefix a fair sample.
    variants: BTreeMap<u64, (SearchRun, Summary)>,
}

#[derive(Default)]
pub(super) struct Frontier {
    current: Queue,
    next: Queue,
    ballots_left: u32,
    classes: BTreeSet<u64>,
    states: BTreeSet<u64>,
    /// The amount of work at which the current level stops visiting variants.
    deadline: Option<u64>,
    has_dropped_variants: bool,
}

impl Frontier {
    pub fn new(ballots: u32) -> Self {
        Frontier { ballots_left: ballots, ..Frontier::default() }
    }

    pub fn is_at_last_level(&self) -> bool {
        self.ballots_left == 0
    }

    pub fn is_new_class(&self, summary: &Summary) -> bool {
        !self.classes.contains(&summary.class())
    }

    pub fn has_dropped_variants(&self) -> bool {
        self.has_dropped_variants
    }

    /// Adds a state, unless it is known.
    pub fn push(&mut self, level: Level, run: SearchRun, summary: Summary) {
        let key = summary.exact();
        let queue = match level {
            _ if !self.states.insert(key) => return,
            Level::Current => &mut self.current,
            Level::Next => &mut self.next,
        };
        if self.classes.insert(summary.class()) {
            return queue.classes.push_back((run, summary));
        }
        queue.variants.insert(key, (run, summary));
        if queue.variants.len() > VARIANTS_MAX {
            queue.variants.pop_last();
            self.has_dropped_variants = true;
        }
    }

    /// Removes the next state to visit. `work` is the total so far.
    pub fn pop(&mut self, work: u64) -> Option<(SearchRun, Summary)> {
        loop {
            if let Some(state) = self.current.classes.pop_front() {
                return Some(state);
            }
            if work < *self.deadline.get_or_insert(work + VARIANT_WORK)
                && let Some((_, state)) = self.current.variants.pop_first()
            {
                return Some(state);
            }
            self.has_dropped_variants |= !self.current.variants.is_empty();
            self.ballots_left = self.ballots_left.checked_sub(1)?;
            (self.current, self.deadline) = (std::mem::take(&mut self.next), None);
        }
    }
}
