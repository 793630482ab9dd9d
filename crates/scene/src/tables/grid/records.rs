//! The history of each ballot in one instance of Paxos: a single-decree run, or one slot of a log.

use protocol::{Ballot, Bug, Map, MessageKind, NodeId, NodeSet, Observation, Proposal, Value};
use sim::{History, Packet, World};

/// One ballot. A ballot that was wrongly used for two values has two records.
#[derive(Clone)]
pub(crate) struct Record {
    /// The record's index in order of first appearance.
    pub id: usize,
    pub ballot: Ballot,
    pub slot: Option<u32>,
    pub value: Option<Value>,
    /// The step at which each acceptor promised.
    pub promises: Map<NodeId, usize>,
    /// The promises that the proposer had received when it picked the value, each with the vote that it reported.
    pub reports: Map<NodeId, Option<Proposal>>,
    /// Whether the proposer picked the value by Paxos's rule, and not by a deliberate bug.
    pub follows_adoption_rule: bool,
}

impl Record {
    pub(super) fn new(id: usize, ballot: Ballot, slot: Option<u32>) -> Self {
        let (promises, reports) = (Map::default(), Map::default());
        Record { id, ballot, slot, value: None, promises, reports, follows_adoption_rule: true }
    }

    /// Returns the acceptors that have ever voted for this ballot and value.
    pub fn voters(&self, world: &World) -> NodeSet {
        let Some(value) = self.value.clone() else { return NodeSet::default() };
        let proposal = Proposal { ballot: self.ballot, value };
        let votes = match self.slot {
            None => {
                let ballot = world.setup().numbering().canonical(self.ballot);
                world.ledger().acceptances.get(&Proposal { ballot, ..proposal })
            }
            Some(slot) => {
                let mut tallies = world.ledger().slots.page(slot).into_iter().flat_map(|page| &page.votes);
                tallies.find(|(other, _)| *other == proposal).map(|(_, voters)| voters)
            }
        };
        votes.copied().unwrap_or_default()
    }

    /// The highest vote that the promise quorum reported, and the acceptor that reported it.
    pub fn highest_report(&self, world: &World) -> Option<(NodeId, &Proposal)> {
        let votes = self.reports.iter().filter_map(|(node, vote)| Some((*node, vote.as_ref()?)));
        votes.max_by(|a, b| world.setup().numbering().compare(a.1.ballot, b.1.ballot))
    }

    pub fn is_chosen(&self, world: &World) -> bool {
        world.setup().chooses(self.voters(world))
    }
}

/// Returns the ballots up to the cursor, lowest first.
pub(crate) fn records(history: &History, slot: Option<u32>) -> Vec<Record> {
    let mut records =
        slot.map_or_else(|| single_decree(history), |slot| super::instance::records(history, slot));
    records.sort_by_cached_key(|record| history.world().setup().numbering().canonical(record.ballot));
    records
}

fn single_decree(history: &History) -> Vec<Record> {
    let mut records: Vec<Record> = Vec::new();
    for (at, &id) in history.line()[..=history.position()].iter().enumerate() {
        let moment = history.moment(id);
        let Some(step) = &moment.step else { continue };
        if let Some(promise) = step
            .consumed
            .as_ref()
            .filter(|packet| packet.message.kind() == MessageKind::Promise && step.place().is_some())
            && let Some(record) = record_of(&mut records, promise).filter(|record| record.value.is_none())
        {
            record.reports.get_or_insert(promise.from, promise.message.proposal().cloned());
        }
        for packet in step.sent.iter().chain(&step.lost).filter(|packet| packet.copy_of.is_none()) {
            note_sent(&mut records, packet, history, at);
        }
    }
    records
}

fn record_of<'a>(records: &'a mut [Record], packet: &Packet) -> Option<&'a mut Record> {
    records.iter_mut().rfind(|record| Some(record.ballot) == packet.message.ballot())
}

fn note_sent(records: &mut Vec<Record>, packet: &Packet, history: &History, at: usize) -> Option<()> {
    let kind = packet.message.kind();
    let ballot = packet.message.ballot()?;
    let value = packet.message.proposal().map(|proposal| &proposal.value);
    let is_new = match (kind, record_of(records, packet)) {
        (MessageKind::Prepare, known) => known.is_none_or(|record| record.value.is_some()),
        (MessageKind::Accept, known) => {
            known.is_none_or(|record| record.value.is_some() && record.value.as_ref() != value)
        }
        _ => false,
    };
    if is_new {
        records.push(Record::new(records.len(), ballot, None));
    }
    let record = record_of(records, packet)?;
    if kind == MessageKind::Promise {
        record.promises.get_or_insert(packet.from, at);
    } else if kind == MessageKind::Accept && record.value.is_none() {
        record.value = value.cloned();
        let report = history.report_at(at);
        record.follows_adoption_rule =
            !report.bugs.iter().any(|bug| matches!(bug, Bug::IgnoresReport | Bug::PicksOtherReport));
        let counted = report.observations.iter().find_map(|observation| match observation {
            Observation::Led(_, promises) => Some(*promises),
            _ => None,
        });
        if let Some(counted) = counted {
            for node in history.world().setup().nodes().filter(|&node| !counted.contains(node)) {
                record.reports.remove(&node);
            }
        }
    }
    Some(())
}
