//! Finds the fault that allowed a violation, once its two sides are known.

use super::Tracer;
use super::record::{Promise, Record, value_of};
use crate::panels::caveats::{blamed_expiry, early_expiry_words};
use crate::summary::names;
use protocol::{Bug, MessageKind, NodeId, NodeSet, Observation, Proposal, Value};
use sim::{Event, Notice};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The most faults that an explanation names.
const FAULTS_MAX: usize = 2;

/// Some steps of one node.
struct Stretch {
    node: NodeId,
    steps: RangeInclusive<usize>,
}

/// Where the proof of agreement fails.
pub(super) struct WeakPoint {
    /// The proposer's steps, from its first promise to its proposal.
    proposing: Stretch,
    promisers: NodeSet,
    /// For each of them that voted for the lower proposal, the steps between that vote and its promise.
    voters: Vec<Stretch>,
    missed: Value,
}

/// How closely a fault is tied to a violation.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Relevance {
    /// Its node takes part.
    SameNode,
    /// It is one of the causes, or lies between two of them on its lane.
    AmongCauses,
    /// It lies where the proof of agreement fails.
    Decisive,
    /// There, it counts the promise of a node that voted for the lower proposal.
    HidesVote,
}

/// Follows the proof of agreement to where it fails. The first ballot after the lower proposal's with another value should
/// have heard of that proposal. So either its proposer went wrong, or an acceptor did between its vote and its promise.
pub(super) fn weak_point(record: Record<'_>, slot: Option<u32>, rivals: [&Proposal; 2]) -> Option<WeakPoint> {
    let now = record.history.position();
    let compare =
        |one: &Proposal, other: &Proposal| record.setup().numbering().compare(one.ballot, other.ballot);
    let lower = rivals.into_iter().min_by(|one, other| compare(one, other))?;
    let issued_in = |step: usize| {
        record.report(step).observations.iter().filter_map(move |observation| match observation {
            Observation::Issued(other_slot, proposal) if *other_slot == slot => Some((step, proposal)),
            _ => None,
        })
    };
    let contradicts = |proposal: &Proposal| compare(proposal, lower).is_gt() && proposal.value != lower.value;
    let contradicting = (1..=now).flat_map(issued_in).filter(|(_, proposal)| contradicts(proposal));
    let (issuing, culprit) = contradicting.min_by(|(_, one), (_, other)| compare(one, other))?;
    let proposer = record.node(issuing)?;
    let promises = record.promises(proposer, culprit.ballot, issuing);
    let first_count = promises.iter().map(|promise| promise.counted).min().unwrap_or(issuing);
    let between = |promise: &Promise<'_>| {
        let (vote, promising) = (record.vote(promise.from, slot, lower, now)?, record.making(*promise));
        Some(Stretch { node: promise.from, steps: vote.min(promising)..=vote.max(promising) })
    };
    Some(WeakPoint {
        proposing: Stretch { node: proposer, steps: first_count..=issuing },
        promisers: promises.iter().map(|promise| promise.from).collect(),
        voters: promises.iter().filter_map(between).collect(),
        missed: lower.value.clone(),
    })
}

impl<'a> Tracer<'a> {
    /// Adds the deliberate bugs, lost disks and early ends of grants that took part. A protocol that is unsafe by design has none, and fails
    /// after a crash or a loss.
    pub(super) fn faults(&mut self) {
        let record = self.record;
        let steps = self.causes.steps.clone();
        let Some((&start, &end)) = steps.first().zip(steps.last()) else { return };
        let involved: NodeSet = steps.iter().filter_map(|&step| record.node(step)).collect();
        let is_involved = |&step: &usize| record.node(step).is_some_and(|node| involved.contains(node));
        let is_wipe = |step| record.step(step).is_some_and(|step| step.event.wiped_node().is_some());
        // An acceptor that keeps its last vote does no harm until that replaces a higher one.
        let does_harm = |step, bug: &Bug| *bug != Bug::KeepsLastVote || self.overwritten(step).is_some();
        let is_bug =
            |&step: &usize| is_wipe(step) || record.report(step).bugs.iter().any(|bug| does_harm(step, bug));
        // The server that broke its grant need not have voted.
        let breaks_grant = |step: &usize| record.report(*step).bugs.contains(&Bug::BreaksGrant);
        let relevance = |&step: &usize| self.relevance(step, &steps);
        let takes_part =
            |step: &usize| is_involved(step) || breaks_grant(step) || relevance(step) >= Relevance::Decisive;
        let mut faults: Vec<usize> = (1..=end).filter(is_bug).filter(takes_part).collect();
        let closest = faults.iter().map(relevance).max();
        faults.retain(|step| Some(relevance(step)) == closest);
        let early_expiry = blamed_expiry(&record.history.at(end).world);
        if let Some(expiry) = early_expiry {
            self.add(expiry.step as usize);
            self.causes.faults.insert(expiry.step as usize);
            self.say_with(|notation| early_expiry_words(notation, expiry));
        }
        if faults.is_empty() && early_expiry.is_none() && !self.disjoint_quorums() {
            faults.extend((start..=end).filter(|&step| self.is_mishap(step, involved, &steps)));
        }
        for (index, &step) in faults.iter().rev().take(FAULTS_MAX).enumerate() {
            self.add(step);
            self.causes.faults.insert(step);
            if index == 0 {
                self.say_fault(step);
            }
        }
    }

    /// Blames a proposal whose promises all come from nodes that did not vote for the lower one. Returns whether it has.
    fn disjoint_quorums(&mut self) -> bool {
        let Some(point) =
            self.weak_point.take_if(|point| point.voters.is_empty() && !point.promisers.is_empty())
        else {
            return false;
        };
        let issuing = *point.proposing.steps.end();
        self.add(issuing);
        self.causes.faults.insert(issuing);
        let args = [
            ("node", self.notation.node(point.proposing.node).into()),
            ("nodes", names(&self.notation, point.promisers).into()),
            ("value", point.missed.as_str().into()),
        ];
        self.say("cause-disjoint", &args);
        true
    }

    fn relevance(&self, step: usize, causes: &BTreeSet<usize>) -> Relevance {
        let node = self.record.node(step);
        let is_on_lane = |other: &usize| self.record.node(*other) == node;
        let is_between = causes.range(..step).any(is_on_lane) && causes.range(step..).any(is_on_lane);
        let covers = |stretch: &Stretch| node == Some(stretch.node) && stretch.steps.contains(&step);
        let promise =
            self.record.consumed(step).filter(|packet| packet.message.kind() == MessageKind::Promise);
        let is_its_sender = |voter: &Stretch| promise.is_some_and(|promise| promise.from == voter.node);
        let point = self.weak_point.as_ref();
        if point.is_some_and(|point| covers(&point.proposing) && point.voters.iter().any(is_its_sender)) {
            Relevance::HidesVote
        } else if point.is_some_and(|point| covers(&point.proposing) || point.voters.iter().any(covers)) {
            Relevance::Decisive
        } else if causes.contains(&step) || is_between {
            Relevance::AmongCauses
        } else {
            Relevance::SameNode
        }
    }

    /// The higher vote that a step replaces, and the vote that replaces it.
    fn overwritten(&self, step: usize) -> Option<[&'a Proposal; 2]> {
        let (slot, new) = self.record.report(step).votes().next()?;
        let (_, old) = self.record.latest_vote(self.record.node(step)?, slot, step - 1)?;
        self.record.setup().numbering().compare(old.ballot, new.ballot).is_gt().then_some([old, new])
    }

    /// Whether a step crashes one of these nodes, or loses a value that one of these steps has sent or received.
    fn is_mishap(&self, position: usize, nodes: NodeSet, steps: &BTreeSet<usize>) -> bool {
        let record = self.record;
        let Some(step) = record.step(position) else { return false };
        // No loss makes a quorum choose a second value.
        let chooses_one = record.setup().first_slot().is_none() && record.setup().quorums().is_some();
        match (&step.event, step.consumed.as_deref().and_then(value_of).filter(|_| !chooses_one)) {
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
        let has_log = self.record.setup().first_slot().is_some();
        let is_silent = |bug: &&Bug| {
            matches!(bug, Bug::ForgetsPromise | Bug::ForgetsVote | Bug::ForgetsBallot | Bug::HidesVotes)
                || matches!(bug, Bug::AnswersBeforeRecovery | Bug::CountsOldRound | Bug::BreaksGrant)
                || matches!(bug, Bug::KeepsLastVote | Bug::MisjudgesLog | Bug::DestroysEntry)
                || matches!(bug, Bug::ExecutesTwice)
                || has_log && matches!(bug, Bug::ProposesEarly | Bug::IgnoresReport | Bug::PicksOtherReport)
        };
        match self.record.report(step).bugs.iter().rfind(is_silent) {
            Some(&bug) => self.say_bug(step, bug),
            None => self.say_rule(step),
        }
    }

    pub(super) fn say_bug(&mut self, step: usize, bug: Bug) {
        let notation = &self.notation;
        let mut args = vec![("bug", bug.key().into()), ("unit", notation.say("cause-unit", &[]).into())];
        args.extend(self.record.node(step).map(|node| ("node", notation.node(node).into())));
        if let Some(packet) = self.record.consumed(step) {
            args.push(("message", notation.describe(&packet.message).into()));
            args.push(("from", notation.node(packet.from).into()));
        }
        if let Some([old, new]) = self.overwritten(step) {
            args.extend([("old", notation.proposal(old).into()), ("new", notation.proposal(new).into())]);
        }
        self.say("cause-bug", &args);
    }
}
