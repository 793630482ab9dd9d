//! The ledger's record of acceptances for each log slot. Paxos Made Moderately Complex uses it, and so do the ladder's
//! majority protocols, whose sequence numbers are slots.

use super::Choice;
use protocol::{Chunks, Map, NodeId, NodeSet, Proposal, Setup, Value};

/// The acceptances for all slots of a log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SlotBook {
    /// The record of each slot, indexed from 0.
    slots: Chunks<SlotPage, 16>,
    /// The first acceptance that conflicts with a value chosen in a lower ballot.
    pub breach: Option<SlotBreach>,
    /// The requested commands.
    pub asked: Chunks<Value, 16>,
    /// The first command that was accepted without having been requested.
    pub stray: Option<Value>,
    /// The first node that learned an unchosen command, and that command.
    pub premature: Option<(NodeId, Value)>,
    /// The slot of each node's latest acceptance.
    pub latest: Map<NodeId, u32>,
    /// The choices that `Ledger::chosen` leaves out, in order.
    pub(super) unlisted: Chunks<Choice, 16>,
    pub terms: super::TermBook,
}

/// The proposals and acceptances for one slot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SlotPage {
    /// The distinct proposals sent to acceptors.
    pub issued: Vec<Proposal>,
    /// Each accepted proposal with the nodes that have accepted it, in order of first acceptance.
    pub votes: Vec<(Proposal, NodeSet)>,
    /// The chosen proposals, in order.
    pub chosen: Vec<Proposal>,
}

/// A violation in which one value was chosen for a slot and a different value was accepted in a higher ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlotBreach {
    /// The slot with the conflict.
    pub slot: u32,
    /// The chosen proposal.
    pub chosen: Proposal,
    /// The conflicting accepted proposal.
    pub accepted: Proposal,
    /// The step at which the conflict arose, counted from 1.
    pub step: u32,
}

impl SlotBook {
    /// Returns the record of a slot, if there is one.
    pub fn page(&self, slot: u32) -> Option<&SlotPage> {
        self.slots.get(slot as usize)
    }

    /// Returns the records of all slots, in order, up to the highest slot with a proposal.
    pub fn pages(&self) -> impl Iterator<Item = &SlotPage> {
        self.slots.iter()
    }

    /// Returns the first slot for which two different values are chosen, with those values.
    pub fn conflict(&self) -> Option<(u32, [&Value; 2])> {
        // The second value's first vote was already a breach, and most runs have none.
        self.breach.as_ref()?;
        (0..).zip(self.pages()).find_map(|(slot, page)| {
            let first = &page.chosen.first()?.value;
            let other = page.chosen.iter().find(|proposal| proposal.value != *first)?;
            Some((slot, [first, &other.value]))
        })
    }

    /// Returns the term and command that Raft has committed at an index. With a wrong commit rule, they need not be chosen.
    pub fn committed(&self, index: u32) -> Option<(u32, &Value)> {
        self.terms.committed(index).map(|entry| (entry.term, &entry.command))
    }

    /// Returns a mutable reference to the proposals issued for a slot.
    pub(crate) fn issued_mut(&mut self, slot: u32) -> Option<&mut Vec<Proposal>> {
        page_mut(&mut self.slots, slot).map(|page| &mut page.issued)
    }

    /// Records that a node has learned a value for a slot.
    pub(crate) fn record_learning(&mut self, node: NodeId, slot: u32, value: Value) {
        let is_chosen = |page: &SlotPage| page.chosen.iter().any(|chosen| chosen.value == value);
        if self.premature.is_none() && !self.page(slot).is_some_and(is_chosen) {
            self.premature = Some((node, value));
        }
    }

    /// Records an acceptance. Returns the quorum if this makes the proposal chosen.
    pub(crate) fn record(
        &mut self,
        setup: &Setup,
        node: NodeId,
        step: u32,
        slot: u32,
        proposal: &Proposal,
    ) -> Option<NodeSet> {
        let page = page_mut(&mut self.slots, slot)?;
        let existing = page.votes.iter().position(|(other, _)| other == proposal);
        let index = existing.unwrap_or(page.votes.len());
        if existing.is_none() {
            page.votes.push((proposal.clone(), NodeSet::default()));
            let value = &proposal.value;
            // Search backwards, because the command was usually requested recently.
            let is_asked = self.asked.iter().rev().any(|asked| asked == value);
            if self.stray.is_none() && !is_asked && !setup.cluster().is_filler(value) {
                self.stray = Some(value.clone());
            }
        }
        let nodes = &mut page.votes[index].1;
        let was_chosen = setup.chooses(*nodes);
        nodes.insert(node);
        let quorum = Some(*nodes).filter(|nodes| setup.chooses(*nodes) && !was_chosen);
        if quorum.is_some() {
            page.chosen.push(proposal.clone());
        }
        if self.breach.is_none() {
            self.breach = page.breach(slot, step);
        }
        quorum
    }
}

fn page_mut(slots: &mut Chunks<SlotPage, 16>, slot: u32) -> Option<&mut SlotPage> {
    while slots.len() <= slot as usize {
        slots.push(SlotPage::default());
    }
    slots.get_mut(slot as usize)
}

impl SlotPage {
    /// Finds a violation of "If a value is chosen on a ballot, any value accepted on a higher ballot for the same slot
    /// is the same" (the deck's slide "Acceptors").
    fn breach(&self, slot: u32, step: u32) -> Option<SlotBreach> {
        let breach_of = |chosen: &Proposal| {
            let differs = |other: &&Proposal| other.ballot > chosen.ballot && other.value != chosen.value;
            // Two values in the same ballot are also a violation, whichever was chosen.
            let shares_ballot =
                |other: &&Proposal| other.ballot == chosen.ballot && other.value != chosen.value;
            let accepted = || self.votes.iter().map(|(proposal, _)| proposal);
            let accepted = accepted().find(differs).or_else(|| accepted().find(shares_ballot))?;
            Some(SlotBreach { slot, chosen: chosen.clone(), accepted: accepted.clone(), step })
        };
        self.chosen.iter().find_map(breach_of)
    }
}
