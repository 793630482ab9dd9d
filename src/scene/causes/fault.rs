//! Finds the fault that allowed a violation, once its two sides are known.

use super::Tracer;
use super::record::value_of;
use crate::protocol::{Bug, NodeSet};
use crate::scene::panels::caveats::{blamed_expiry, early_expiry_words};
use crate::sim::{Event, Notice};
use std::collections::BTreeSet;

/// The most faults that an explanation names.
const FAULTS_MAX: usize = 2;

impl Tracer<'_> {
    /// Adds the deliberate bugs, lost disks and early ends of grants that took part. A protocol that is unsafe by design has none, and fails
    /// after a crash or a loss.
    pub(super) fn faults(&mut self) {
        let record = self.record;
        let steps = self.causes.steps.clone();
        let Some((&start, &end)) = steps.first().zip(steps.last()) else { return };
        let involved: NodeSet = steps.iter().filter_map(|&step| record.node(step)).collect();
        let is_involved = |&step: &usize| record.node(step).is_some_and(|node| involved.contains(node));
        let is_wipe = |step| record.step(step).is_some_and(|step| step.event.wiped_node().is_some());
        let is_bug = |&step: &usize| is_wipe(step) || !record.report(step).bugs.is_empty();
        let early_expiry = blamed_expiry(&record.history.at(end).world);
        if let Some(expiry) = early_expiry {
            self.add(expiry.step as usize);
            self.say_with(|notation| early_expiry_words(notation, expiry));
        }
        // A fault matters most if it is one of the steps, or if it lies between two of them on its lane.
        let relevance = |&step: &usize| {
            let is_on_lane = |other: &usize| record.node(*other) == record.node(step);
            let is_between = steps.range(..step).any(is_on_lane) && steps.range(step..).any(is_on_lane);
            (steps.contains(&step) || is_between, step)
        };
        // The server that broke its grant need not have voted.
        let breaks_grant = |step: &usize| record.report(*step).bugs.contains(&Bug::BreaksGrant);
        let mut faults: Vec<usize> =
            (1..=end).filter(is_bug).filter(|step| is_involved(step) || breaks_grant(step)).collect();
        faults.sort_by_key(relevance);
        let is_direct = faults.last().is_some_and(|last| relevance(last).0);
        faults.retain(|step| relevance(step).0 == is_direct);
        if faults.is_empty() && early_expiry.is_none() {
            faults.extend((start..=end).filter(|&step| self.is_mishap(step, involved, &steps)));
        }
        for (index, &step) in faults.iter().rev().take(FAULTS_MAX).enumerate() {
            self.add(step);
            if index == 0 {
                self.say_fault(step);
            }
        }
    }

    /// Whether a step crashes one of these nodes, or loses a value that one of these steps has sent or received.
    fn is_mishap(&self, position: usize, nodes: NodeSet, steps: &BTreeSet<usize>) -> bool {
        let record = self.record;
        let Some(step) = record.step(position) else { return false };
        match (&step.event, step.consumed.as_deref().and_then(value_of)) {
            // A node that has restarted with its stable storage has lost nothing that matters.
            (Event::Crash(node), _) => nodes.contains(*node) && record.history.world().is_down(*node),
            (_, Some(value)) if matches!(step.notice, Some(Notice::Dropped | Notice::LostAtCrashedNode)) => {
                let carries_it = |other| {
                    record.consumed(other).and_then(value_of) == Some(value)
                        || record.result(other).is_some_and(|(_, result)| result == *value)
                };
                steps.iter().copied().any(carries_it)
            }
            _ => false,
        }
    }

    /// A step's rule describes most bugs, but not what a crash erases, or what a node fails to do.
    fn say_fault(&mut self, step: usize) {
        let is_silent = |bug: &&Bug| {
            matches!(bug, Bug::ForgetsPromise | Bug::ForgetsVote | Bug::ForgetsBallot | Bug::HidesVotes)
                || matches!(bug, Bug::AnswersBeforeRecovery | Bug::CountsOldRound | Bug::BreaksGrant)
        };
        match self.record.report(step).bugs.iter().rfind(is_silent).zip(self.record.node(step)) {
            Some((bug, node)) => {
                self.say(
                    "cause-bug",
                    &[("node", self.notation.node(node).into()), ("bug", bug.key().into())],
                );
            }
            None => self.say_rule(step),
        }
    }
}
