//! One slot of Multi-Paxos as an instance of single-decree Paxos.
//!
//! A prepare stands for a prepare in every slot, and a promise reports its sender's vote in each. A server's promise to
//! itself needs no message.

use super::records::Record;
use crate::protocols::{Achievement, achievements};
use protocol::{Ballot, Content, MessageKind, NodeId, Observation, Proposal};
use sim::{History, Packet, Step};

/// Returns the ballots up to the cursor, in order of first appearance.
pub(super) fn records(history: &History, slot: u32) -> Vec<Record> {
    let mut instance = Instance { history, slot, records: Vec::new() };
    for (position, step) in history.steps() {
        let Some(node) = step.place() else { continue };
        instance.note_promises(position, step, node);
        if let Some(promise) =
            step.consumed.as_deref().filter(|packet| packet.message.kind() == MessageKind::Promise)
        {
            instance.note_report(position, promise);
        }
        for observation in &history.report_at(position).observations {
            if let Observation::Issued(Some(issued), proposal) = observation
                && *issued == slot
            {
                instance.note_proposal(proposal);
            }
        }
    }
    instance.records
}

struct Instance<'a> {
    history: &'a History,
    slot: u32,
    records: Vec<Record>,
}

impl Instance<'_> {
    fn latest(&mut self, ballot: Ballot) -> Option<&mut Record> {
        self.records.iter_mut().rfind(|record| record.ballot == ballot)
    }

    fn begin(&mut self, ballot: Ballot) -> &mut Record {
        let id = self.records.len();
        self.records.push(Record::new(id, ballot, Some(self.slot)));
        &mut self.records[id]
    }

    fn note_promises(&mut self, position: usize, step: &Step, node: NodeId) {
        let world = &self.history.at(position).world;
        for achievement in achievements(world.setup(), step) {
            let Achievement::Promised(ballot) = achievement else { continue };
            if node == ballot.proposer {
                // If promises report nothing, a candidate ignores its own votes too.
                let reports_votes = world.setup().has_reporting_servers();
                let own_vote = if reports_votes { world.node(node).accepted_in(self.slot) } else { None };
                self.begin(ballot).reports.insert(node, own_vote);
            }
            if let Some(record) = self.latest(ballot) {
                record.promises.get_or_insert(node, position);
            }
        }
    }

    /// A promise that arrives after the election is not part of the quorum.
    fn note_report(&mut self, position: usize, promise: &Packet) {
        let before = self.history.at(position - 1).world.node(promise.to);
        let Some(server) = before.server().filter(|server| server.is_candidate()) else { return };
        if promise.message.ballot() != Some(server.round) {
            return;
        }
        let votes =
            if let Content::Reports(_, votes) = promise.message.content() { votes } else { Vec::new() };
        let vote = votes.into_iter().find(|(slot, ..)| *slot == self.slot);
        if let Some(record) = self.latest(server.round) {
            let vote = vote.map(|(_, ballot, value)| Proposal { ballot, value: value.clone() });
            record.reports.get_or_insert(promise.from, vote);
        }
    }

    /// The first leader of a run may have had no phase 1.
    fn note_proposal(&mut self, Proposal { ballot, value }: &Proposal) {
        let is_open = |record: &Record| record.value.as_ref().is_none_or(|own| own == value);
        let record = match self.records.iter().rposition(|record| record.ballot == *ballot && is_open(record))
        {
            Some(index) => &mut self.records[index],
            None => self.begin(*ballot),
        };
        record.value = Some(value.clone());
    }
}

/// The slots in which a command is chosen.
pub fn chosen_slots(history: &History) -> Vec<u32> {
    let mut slots: Vec<u32> =
        history.world().ledger().chosen.iter().filter_map(|choice| choice.slot).collect();
    slots.sort_unstable();
    slots.dedup();
    slots
}

/// The slot with the most to prove: one with two chosen commands, or else the one in which most ballots have proposed since
/// its choice. Of equals, it is the first.
pub fn most_contested_slot(history: &History) -> u32 {
    let interest = |slot: &u32| {
        let page = history.world().ledger().slots.page(*slot)?;
        let lowest = page.chosen.iter().min_by_key(|proposal| proposal.ballot)?;
        let higher = || page.issued.iter().filter(|proposal| proposal.ballot > lowest.ballot);
        Some((higher().any(|proposal| proposal.value != lowest.value), higher().count()))
    };
    chosen_slots(history).into_iter().rev().max_by_key(interest).unwrap_or(1)
}
