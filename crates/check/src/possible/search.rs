//! Plays the other nodes until they have sent every message that the observer has received.
//!
//! The observer takes its steps as soon as it can, which rules out no run. The others take theirs lowest ballot first,
//! and never one after which a message that is still due could not be sent. What the observer cannot see is left to a
//! [`Policy`], and each attempt has another. A message that has been sent can be delivered any number of times.

use super::clues::{Clues, can_still_send};
use super::{Case, Question};
use crate::protocols::ladder::adopts_reports;
use crate::protocols::questions::next_round;
use protocol::{Ballot, Map, MessageKind, NodeId, Set};
use sim::{Envelope, LocalHistory, NodeEvent, SeededRng, Step, World};
use std::rc::Rc;

/// The number of [`Case`]s.
pub(super) const CASES: usize = 3;
const ATTEMPTS_MAX: u64 = 150;
/// The number of steps that all attempts may try, and the number after which they stop if they have found a run.
const STEPS_MAX: u32 = 60_000;
const STEPS_ENOUGH: u32 = 12_000;
/// The number of each proposer's ballots that an attempt may add.
const HIDDEN_BALLOTS_MAX: usize = 4;

/// Which votes are cast, besides those that the observer has heard of.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Votes {
    /// Only one that a later ballot may need to find its value.
    Fewest,
    /// All that no later ballot contradicts.
    Most,
    Random,
}

#[derive(Clone, Copy)]
pub(super) struct Policy {
    pub votes: Votes,
    /// Whether there are ballots and proposals of which the observer has not heard.
    pub has_secrets: bool,
    /// Whether a proposer may be asked for another value than its configured one.
    pub changes_wishes: bool,
    /// Whether a follower that asks for a slot has missed its accept. Otherwise it has a vote in an older ballot.
    pub misses_accepts: bool,
}

pub(super) struct Search<'a> {
    pub local: &'a LocalHistory,
    pub question: &'a Question,
    pub clues: Clues,
}

/// A run under construction.
pub(super) struct Attempt<'a> {
    pub search: &'a Search<'a>,
    pub policy: Policy,
    pub rng: SeededRng,
    pub world: World,
    pub events: Vec<NodeEvent>,
    /// The ballots that the other nodes may start.
    pub ballots: Vec<Ballot>,
    pub sent: Set<Rc<Envelope>>,
    /// The messages to other nodes that have been neither delivered nor given up.
    pub pending: Vec<Rc<Envelope>>,
    /// The messages to the observer that have yet to be sent.
    pub due: Vec<Rc<Envelope>>,
    /// The number of steps that the observer has taken.
    observed: usize,
    pub steps_left: u32,
}

impl<'a> Search<'a> {
    pub fn new(local: &'a LocalHistory, question: &'a Question) -> Self {
        Search { local, question, clues: Clues::of(local) }
    }

    /// Returns the events of the first run that is found for each case. The earlier attempts assume the least.
    pub fn run(&self) -> Map<Case, Vec<NodeEvent>> {
        let mut found: Map<Case, _> = Map::default();
        let mut steps_left = STEPS_MAX;
        for number in 0..ATTEMPTS_MAX {
            let has_enough = STEPS_MAX - steps_left >= STEPS_ENOUGH && !found.is_empty();
            if found.len() == CASES || steps_left == 0 || has_enough {
                break;
            }
            let mut attempt = Attempt::new(self, number, steps_left);
            attempt.play(&mut found);
            steps_left = attempt.steps_left;
        }
        found
    }

    /// Returns the other proposers' first ballots, their last ones before the highest that is known, and their next.
    fn hidden_ballots(&self, observer_ballot: Option<Ballot>) -> Vec<Ballot> {
        let setup = &*self.local.setup;
        let highest =
            self.clues.ballots.iter().chain(&observer_ballot).map(|ballot| ballot.round).max().unwrap_or(0);
        let mut ballots = Vec::new();
        for proposer in setup.proposers().filter(|&node| node != self.local.node) {
            let after = |round: u32| next_round(setup, proposer, round);
            let span = u32::try_from(HIDDEN_BALLOTS_MAX * setup.proposers().count()).expect("a few nodes");
            let latest = std::iter::successors(after(highest.saturating_sub(span)), |&round| {
                after(round).filter(|_| round <= highest)
            });
            ballots.extend(after(0).into_iter().chain(latest).map(|round| Ballot { round, proposer }));
        }
        ballots
    }
}

impl<'a> Attempt<'a> {
    fn new(search: &'a Search<'a>, number: u64, steps_left: u32) -> Self {
        let Search { local, question, clues } = search;
        let votes = match number % 2 {
            _ if number >= 8 && number.is_multiple_of(3) => Votes::Random,
            0 => Votes::Fewest,
            _ => Votes::Most,
        };
        let policy = Policy {
            votes,
            has_secrets: number >= 2 && number % 8 != 7,
            changes_wishes: number >= 12,
            misses_accepts: matches!(number % 8, 0 | 1 | 4 | 5),
        };
        let mut rng = SeededRng::for_search(number);
        let own = match question {
            Question::Below { ballot, .. } => Some(*ballot),
            Question::Vote(vote) => Some(vote.ballot),
            Question::Any | Question::Tie { .. } | Question::Outcome => None,
        };
        let mut ballots = if policy.has_secrets { search.hidden_ballots(own) } else { Vec::new() };
        ballots.retain(|_| number < 4 || rng.occurs(500));
        ballots.extend(clues.ballots.iter().filter(|ballot| ballot.proposer != local.node));
        let due: Set<_> = local.events.iter().filter_map(NodeEvent::envelope).cloned().collect();
        let world = World::new(Rc::clone(&local.setup));
        let first: Vec<_> = world.in_flight().iter().map(|packet| Rc::new(Envelope::of(packet))).collect();
        let mut attempt = Attempt {
            search,
            policy,
            rng,
            world,
            events: Vec::new(),
            ballots,
            sent: Set::default(),
            pending: Vec::new(),
            due: due.iter().cloned().collect(),
            observed: 0,
            steps_left,
        };
        for envelope in first {
            attempt.post(envelope);
        }
        attempt
    }

    /// Plays until no move is left, and records each new case once the observer has taken all its steps.
    fn play(&mut self, found: &mut Map<Case, Vec<NodeEvent>>) {
        while self.steps_left > 0 {
            self.let_observer_step();
            if self.is_explained()
                && let Some(case) = self.search.question.case(&self.world)
                && found.get(&case).is_none()
            {
                found.insert(case, self.events.clone());
            }
            if !self.make_move() {
                break;
            }
        }
    }

    pub fn is_explained(&self) -> bool {
        self.observed == self.search.local.events.len()
    }

    fn let_observer_step(&mut self) {
        while let Some(event) = self.search.local.events.get(self.observed)
            && event.envelope().is_none_or(|envelope| self.sent.contains(envelope))
            && let Some((world, step)) = self.try_step(event)
        {
            self.take(event.clone(), world, &step);
            self.observed += 1;
        }
    }

    /// Returns what an event would lead to, if it is enabled.
    pub fn try_step(&mut self, event: &NodeEvent) -> Option<(World, Step)> {
        self.steps_left = self.steps_left.checked_sub(1)?;
        let mut world = self.world.clone();
        let step = world.apply_at_node(event)?;
        Some((world, step))
    }

    pub fn take(&mut self, event: NodeEvent, world: World, step: &Step) {
        self.world = world;
        if let Some(envelope) = event.envelope() {
            self.pending.retain(|other| other != envelope);
        }
        self.events.push(event);
        for packet in &step.sent {
            self.post(Rc::new(Envelope::of(packet)));
        }
    }

    fn post(&mut self, envelope: Rc<Envelope>) {
        self.due.retain(|due| *due != envelope);
        if self.sent.insert(Rc::clone(&envelope)) && envelope.to != self.search.local.node {
            self.pending.push(envelope);
        }
    }

    /// Whether a server has just become leader on reports that rule out a proposal which it is known to make.
    fn leads_astray(&self, after: &World, id: NodeId) -> bool {
        let node = after.node(id);
        let server = node.server().filter(|_| node.leads() && !self.world.node(id).leads());
        server.is_some_and(|server| {
            self.search.clues.values_of(server.round).any(|(slot, value)| {
                slot.is_some_and(|slot| match server.resend.get(&slot) {
                    Some(reported) => reported.value != *value && adopts_reports(after.setup()),
                    None => slot <= node.last_slot(),
                })
            })
        })
    }

    /// Whether a step keeps its node from sending a message that is due, or proposes what its ballot has not.
    pub fn contradicts(&self, after: &World, step: &Step) -> bool {
        let is_sent = |due: &Envelope| {
            step.sent.iter().any(|packet| (packet.to, &packet.message) == (due.to, &due.message))
        };
        let mut due = self.due.iter().filter(|due| Some(due.from) == step.place() && !is_sent(due));
        let accepts = step.sent.iter().filter(|packet| packet.message.kind() == MessageKind::Accept);
        let mut proposals = accepts.flat_map(|packet| packet.message.proposals());
        due.any(|due| !can_still_send(after, due) && can_still_send(&self.world, due))
            || step.place().is_some_and(|node| self.leads_astray(after, node))
            || proposals.any(|(slot, proposal)| {
                self.search.clues.value(slot, proposal.ballot).is_some_and(|known| *known != proposal.value)
            })
    }
}
