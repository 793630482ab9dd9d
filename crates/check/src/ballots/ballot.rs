//! Enumerates the ways in which one ballot can end.

use super::run::SearchRun;
use super::summary::Summary;
use crate::interface::driver::{BallotRun, Start, vote};
use protocol::{MessageKind, NodeId};
use sim::{MsgId, fingerprint_of};
use std::collections::BTreeSet;

/// The outcomes of one ballot from one state.
pub(super) struct Ballot<'a> {
    start: &'a Start,
    before: &'a Summary,
    /// The acceptors, in the order in which they are tried.
    order: &'a [NodeId],
    /// The keys of the states from which phase 2 has been explored.
    proposed: BTreeSet<u64>,
    /// The states in which the ballot can stop.
    pub ends: Vec<SearchRun>,
    /// For each quorum that was heard, a key of its reports in order and a key of the proposal that they led to.
    pub choices: Vec<(u64, u64)>,
}

impl<'a> Ballot<'a> {
    pub fn explore(mut run: SearchRun, start: &'a Start, before: &'a Summary, order: &'a [NodeId]) -> Self {
        let (proposed, ends, choices) = Default::default();
        let mut ballot = Ballot { start, before, order, proposed, ends, choices };
        if run.begin(start).is_some() {
            ballot.phase_1(run, &[]);
        }
        ballot
    }

    /// Lets the proposer hear the remaining acceptors in every order, until it sends its accepts.
    fn phase_1(&mut self, run: SearchRun, heard: &[NodeId]) {
        let accepting = self.recipients(&run, MessageKind::Accept);
        if accepting.is_empty() {
            let mut unheard = self.recipients(&run, MessageKind::Prepare);
            unheard.retain(|acceptor| !heard.contains(acceptor));
            for acceptor in self.distinct(&unheard).map(|at| unheard[at]).collect::<Vec<_>>() {
                let mut next = run.clone();
                for reply in next.ask(MessageKind::Prepare, acceptor, self.start) {
                    next.deliver(reply, self.start);
                }
                self.phase_1(next, &[heard, &[acceptor]].concat());
            }
        } else if self.is_new_proposal(&run, heard) {
            self.phase_2(&run, &accepting, &[]);
        }
        // The ballot can also stop here, because all its remaining messages may be lost.
        self.ends.push(run);
    }

    /// Returns the acceptors for which a message of this kind is waiting.
    fn recipients(&self, run: &SearchRun, kind: MessageKind) -> Vec<NodeId> {
        self.order.iter().copied().filter(|&acceptor| run.waiting(kind, acceptor).is_some()).collect()
    }

    /// Records the proposer's choice, and returns whether phase 2 has yet to be explored from a state like this.
    fn is_new_proposal(&mut self, run: &SearchRun, heard: &[NodeId]) -> bool {
        let accept = |node| run.waiting(MessageKind::Accept, node).map(|packet| &packet.message);
        let reports = heard
            .iter()
            .fold(0, |key, &acceptor| fingerprint_of(&(key, self.before.signature(acceptor).visible)));
        let proposer = (self.start, self.before.signature(self.start.proposer));
        let value =
            self.order.iter().find_map(|&node| accept(node)?.proposal()).map(|proposal| &proposal.value);
        self.choices.push((fingerprint_of(&(proposer, reports)), fingerprint_of(&value)));
        let now = Summary::of(&run.world, self.before.symmetry);
        self.proposed.insert(now.key(|node| fingerprint_of(&(now.signature(node).visible, accept(node)))))
    }

    /// Delivers the accepts to every subset of these acceptors. The proposer gets all of the replies, or none.
    fn phase_2(&mut self, run: &SearchRun, acceptors: &[NodeId], replies: &[MsgId]) {
        for at in self.distinct(acceptors).collect::<Vec<_>>() {
            let (next, more) = self.reach(run, acceptors[at]);
            let replies = [replies, &more].concat();
            let mut informed = next.clone();
            for &reply in &replies {
                informed.deliver(reply, self.start);
            }
            // An acceptor that is passed over stands for all those like it.
            let is_passed =
                |later: &NodeId| acceptors[..at].iter().any(|&other| self.are_alike(*later, other));
            let rest: Vec<NodeId> =
                acceptors[at + 1..].iter().copied().filter(|later| !is_passed(later)).collect();
            self.phase_2(&next, &rest, &replies);
            self.ends.extend([next, informed]);
        }
    }

    /// Delivers an accept, and returns the replies. If the acceptor refuses a ballot that it has not promised, it gets
    /// the prepare first.
    fn reach(&self, run: &SearchRun, acceptor: NodeId) -> (SearchRun, Vec<MsgId>) {
        let mut next = run.clone();
        let mut replies = next.ask(MessageKind::Accept, acceptor, self.start);
        if vote(&next.world, acceptor) == vote(&run.world, acceptor)
            && run.waiting(MessageKind::Prepare, acceptor).is_some()
        {
            next = run.clone();
            replies = [MessageKind::Prepare, MessageKind::Accept]
                .into_iter()
                .flat_map(|kind| next.ask(kind, acceptor, self.start))
                .collect();
        }
        (next, replies)
    }

    /// Returns the index of each acceptor that is not like an earlier one.
    fn distinct(&self, acceptors: &[NodeId]) -> impl Iterator<Item = usize> {
        (0..acceptors.len())
            .filter(|&at| !acceptors[..at].iter().any(|&earlier| self.are_alike(earlier, acceptors[at])))
    }

    fn are_alike(&self, a: NodeId, b: NodeId) -> bool {
        ![a, b].contains(&self.start.proposer) && self.before.are_alike(a, b)
    }
}
