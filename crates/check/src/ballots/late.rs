//! Delivers the replies to a proposer's old ballots between its current ones.
//!
//! A proposer may rightly refuse to count such a reply, and still let it overwrite what it has stored. That does harm
//! only after three or four ballots and at one exact moment, which a random walk rarely hits. So this search draws a past
//! in which a value is barely chosen. In one more ballot, it then tries each old reply at each moment.

use super::finding;
use super::run::{SearchRun, driver};
use crate::interface::driver::{BallotRun, Start, vote};
use crate::{Counterexample, Goal};
use protocol::{MessageKind, NodeId, Value};
use sim::{Event, MsgId, SeededRng, World};
use std::rc::Rc;

/// The most ballots that fail before one succeeds.
const FAILURES_MAX: usize = 3;
/// How often a ballot is drawn until it proposes another value than its predecessor.
const DRAWS_MAX: usize = 8;

/// Tries the late replies of one random past. Returns a failing run if one reaches a goal.
pub(crate) fn with_late_replies(root: &World, goals: &[Goal], rng: &mut SeededRng) -> Option<Counterexample> {
    let past = draw_past(root, rng)?;
    let chosen = &past.world.ledger().all_chosen().next()?.value;
    let quorums = narrow_quorums(&past.world, chosen);
    let check = |ballot: Ballot| {
        let goal = goals.iter().find(|goal| goal.is_reached(&ballot.run.world))?;
        finding::violation(root, &ballot.run, goal)
    };
    for start in driver(root.setup()).starts() {
        let to_proposer = past.world.in_flight().iter().filter(|packet| packet.to == start.proposer);
        let old: Vec<MsgId> = to_proposer.map(|packet| packet.id).collect();
        // The replies come one at a time, or all at once.
        let batches = || old.chunks(1).chain([&old[..]]);
        let begun = Ballot::begin(past.clone(), start)?;
        for (index, quorum) in quorums.iter().enumerate() {
            let mut ballot = begun.clone();
            let promises = ballot.ask(MessageKind::Prepare, quorum);
            let disturbed = batches().flat_map(|late| ballot.interleavings(&promises, late));
            let misled = disturbed.filter(|ballot| ballot.proposal().is_some_and(|value| value != *chosen));
            if let Some(found) = misled.map(|ballot| ballot.accepted_by(quorum)).find_map(check) {
                return Some(found);
            }
            // All votes are alike, so one quorum is enough for phase 2.
            if index == 0 {
                ballot.hear(&promises);
                let votes = ballot.ask(MessageKind::Accept, quorum);
                if let Some(found) =
                    batches().flat_map(|late| ballot.interleavings(&votes, late)).find_map(check)
                {
                    return Some(found);
                }
            }
        }
    }
    None
}

fn acceptors(world: &World) -> Vec<NodeId> {
    world.setup().quorums().map_or_default(|quorums| quorums.voters.iter().collect())
}

/// Plays ballots whose values alternate if they can. Only the last gets a majority. All replies stay in flight.
fn draw_past(root: &World, rng: &mut SeededRng) -> Option<SearchRun> {
    let starts = driver(root.setup()).starts();
    let mut order = acceptors(root);
    let majority = order.len() / 2 + 1;
    let mut run = SearchRun::new(root);
    let mut last_value = None;
    for failures_left in (0..=rng.within(1..=FAILURES_MAX)).rev() {
        // A ballot without votes leaves only promises behind.
        let votes = if failures_left == 0 {
            majority
        } else if rng.occurs(250) {
            0
        } else {
            rng.within(1..=majority - 1)
        };
        let mut draw = || {
            let mut ballot = Ballot::begin(run.clone(), rng.pick(&starts)?.clone())?;
            rng.shuffle(&mut order);
            let promises = ballot.ask(MessageKind::Prepare, &order);
            for &promise in promises.iter().take(majority) {
                ballot.run.apply(Event::Duplicate(promise));
                ballot.hear(&[promise]);
            }
            Some(ballot)
        };
        let rival = (0..DRAWS_MAX)
            .find_map(|_| draw().filter(|ballot| votes == 0 || ballot.proposal() != last_value));
        let mut ballot = rival.or_else(draw)?;
        if votes > 0 {
            last_value = ballot.proposal();
        }
        rng.shuffle(&mut order);
        ballot.ask(MessageKind::Accept, &order[..votes]);
        run = ballot.run;
        // The outranked accepts arrive now, so that refusals are among the old replies.
        let outranked = run.world.in_flight().iter().filter(|packet| {
            packet.sent_at <= ballot.begun_at && packet.message.kind() == MessageKind::Accept
        });
        for id in outranked.map(|packet| packet.id).collect::<Vec<_>>() {
            run.apply(Event::Deliver(id));
        }
    }
    Some(run)
}

/// Returns majorities that have as few votes for the chosen value as possible, with such a vote first or last.
fn narrow_quorums(world: &World, chosen: &Value) -> Vec<Vec<NodeId>> {
    let is_witness = |&acceptor: &NodeId| vote(world, acceptor).is_some_and(|vote| vote.value == *chosen);
    let mut all = acceptors(world);
    all.sort_by_cached_key(is_witness);
    let around = |witness: NodeId| {
        let others = all.iter().copied().filter(|&other| other != witness).take(all.len() / 2);
        [[witness].into_iter().chain(others.clone()).collect(), others.chain([witness]).collect()]
    };
    all.iter().copied().filter(is_witness).flat_map(around).collect()
}

/// A ballot in progress, among the messages of older ones.
#[derive(Clone)]
struct Ballot {
    run: SearchRun,
    start: Start,
    /// The number of steps before the ballot.
    begun_at: u32,
}

impl Ballot {
    fn begin(mut run: SearchRun, start: Start) -> Option<Self> {
        let begun_at = run.world.steps();
        driver(&Rc::clone(run.world.setup())).begin(&mut run, &start)?;
        Some(Ballot { run, start, begun_at })
    }

    fn requests(&self, kind: MessageKind) -> impl Iterator<Item = &Rc<sim::Packet>> {
        let in_flight = self.run.world.in_flight().iter();
        in_flight.filter(move |packet| packet.sent_at > self.begun_at && packet.message.kind() == kind)
    }

    fn proposal(&self) -> Option<Value> {
        Some(self.requests(MessageKind::Accept).last()?.message.proposal()?.value.clone())
    }

    /// Delivers the latest request of a kind to each of these acceptors, and returns the replies to the proposer.
    fn ask(&mut self, kind: MessageKind, acceptors: &[NodeId]) -> Vec<MsgId> {
        let mut replies = Vec::new();
        for &acceptor in acceptors {
            if let Some(id) =
                self.requests(kind).filter(|packet| packet.to == acceptor).last().map(|packet| packet.id)
            {
                replies.extend(self.run.deliver(id, &self.start));
            }
        }
        replies.iter().filter(|reply| reply.to == self.start.proposer).map(|reply| reply.id).collect()
    }

    fn hear(&mut self, replies: &[MsgId]) {
        for &reply in replies {
            self.run.deliver(reply, &self.start);
        }
    }

    fn accepted_by(mut self, quorum: &[NodeId]) -> Self {
        self.ask(MessageKind::Accept, quorum);
        self
    }

    /// Returns the states after the current replies, with the late ones before each of them in turn.
    fn interleavings(&self, current: &[MsgId], late: &[MsgId]) -> impl Iterator<Item = Ballot> {
        (0..current.len()).map(move |moment| {
            let mut ballot = self.clone();
            ballot.hear(&[&current[..moment], late, &current[moment..]].concat());
            ballot
        })
    }
}
