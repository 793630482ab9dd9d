//! The votes that promises reported to a proposer, and the highest of them, which it should adopt.

use super::record::{Promise, Record, reports_of};
use crate::protocols::Achievement;
use protocol::Proposal;

/// A vote that a promise reported.
pub(super) struct Reported<'a> {
    pub promise: Promise<'a>,
    pub vote: Proposal,
}

/// The highest report behind a proposal.
pub(crate) struct HighestReport {
    /// The step that made the promise.
    pub step: usize,
    pub is_adopted: bool,
}

impl<'a> Record<'a> {
    /// Returns `None` unless a vote was reported in the slot of the proposal that this step makes.
    pub fn highest_report(
        self,
        step: usize,
        slot: Option<u32>,
        proposal: &Proposal,
    ) -> Option<HighestReport> {
        let promises = self.counted_reports(step, slot, proposal)?;
        let Reported { promise, vote } = self.reports(&promises, slot).pop()?;
        Some(HighestReport { step: self.making(promise), is_adopted: vote.value == proposal.value })
    }

    /// The promises whose reports determine a proposal. A leader's new command depends on none.
    pub(super) fn counted_reports(
        self,
        step: usize,
        slot: Option<u32>,
        proposal: &Proposal,
    ) -> Option<Vec<Promise<'a>>> {
        let recovers = self.achievements(step).any(|achievement| achievement == Achievement::Recovers);
        if slot.is_some() && !recovers && !self.is_elected(step) {
            return None;
        }
        let promises = self.promises(self.node(step)?, proposal.ballot, step);
        let carries_reports =
            |promise: &Promise<'_>| promise.packet.is_some_and(|packet| reports_of(packet).is_some());
        promises.iter().any(carries_reports).then_some(promises)
    }

    /// The votes that some promises report in a slot, from the lowest ballot to the highest.
    pub(super) fn reports(self, promises: &[Promise<'a>], slot: Option<u32>) -> Vec<Reported<'a>> {
        let numbering = self.setup().numbering();
        let mut reports: Vec<Reported<'a>> =
            promises.iter().flat_map(|&promise| self.reported(promise, slot)).collect();
        reports.sort_by_cached_key(|report| numbering.canonical(report.vote.ballot));
        reports
    }

    /// The step that made a promise.
    pub(super) fn making(self, promise: Promise<'a>) -> usize {
        promise.packet.map_or(promise.counted, |packet| self.sending(packet))
    }

    fn reported(self, promise: Promise<'a>, slot: Option<u32>) -> Vec<Reported<'a>> {
        let own_vote = || {
            let own = self.latest_vote(promise.from, slot, promise.counted);
            own.map(|(_, vote)| (slot, vote.clone())).into_iter().collect()
        };
        let votes = promise.packet.map_or_else(own_vote, |packet| reports_of(packet).unwrap_or_default());
        let in_slot = votes.into_iter().filter(|(other, _)| *other == slot);
        in_slot.map(|(_, vote)| Reported { promise, vote }).collect()
    }
}
