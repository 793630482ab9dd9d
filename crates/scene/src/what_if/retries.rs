//! Counts how often nodes try again, so that an answer names only the retries and duels that its run has.

use super::outcome::result_of;
use super::verdict::{Played, listed};
use crate::protocols::{Achievement, achievements};
use protocol::{Act, MessageKind, NodeId, NodeSet, Observation, Role, Timer, saturating_u32};
use sim::{Event, Step, World, awaits_answer};
use text::{Vocabulary, say};

/// A way in which a node tries again.
#[derive(Clone, Copy, PartialEq)]
enum Retry {
    Ballot,
    Request,
    Retransmission,
    Timeout,
}

impl Retry {
    const KEYS: [(Retry, &str); 4] = [
        (Retry::Ballot, "what-if-retry-ballot"),
        (Retry::Request, "what-if-retry-request"),
        (Retry::Retransmission, "what-if-retry-resend"),
        (Retry::Timeout, "what-if-retry-timeout"),
    ];

    /// `world` is the state after the step.
    fn of(step: &Step, world: &World) -> Option<Retry> {
        let sent = || step.sent.iter().chain(&step.lost);
        let sends = |kind| sent().any(|packet| packet.message.kind() == kind);
        // In Raft, the next heartbeat carries an entry again.
        let sends_command = || sent().any(|packet| packet.message.request().is_some());
        match step.event {
            _ if sent().next().is_none() => None,
            Event::Fire(node, _) if world.setup().role(node) == Role::Client => Some(Retry::Request),
            Event::Fire(_, Timer::Retransmit) => Some(Retry::Retransmission),
            Event::Fire(..) | Event::Act(_, Act::Prepare { .. }) if sends(MessageKind::Prepare) => {
                Some(Retry::Ballot)
            }
            Event::Fire(_, Timer::Heartbeat) => sends_command().then_some(Retry::Retransmission),
            Event::Fire(..) => Some(Retry::Timeout),
            _ => None,
        }
    }
}

/// A command that was given to a server, and that server's name.
type DirectRequest<'a> = (&'a str, &'a str);

impl Played<'_> {
    /// The number of steps that the run needed for its outcome. What follows is no retry for that.
    fn needed_steps(&self) -> usize {
        let history = self.history;
        if self.outcome.result.is_empty() {
            return history.position();
        }
        let is_complete = |world: &World| result_of(world).len() == self.outcome.result.len();
        let mut needed = history.line().partition_point(|&id| !is_complete(&history.moment(id).world));
        let mut served = 0;
        let mut informed = NodeSet::default();
        for (position, step) in history.steps() {
            let Some(node) = step.place() else { continue };
            let world = &history.at(position).world;
            let is_result = |observation: &Observation| match observation {
                Observation::Learned(_) => self.setup().role(node) == Role::Learner,
                other => matches!(other, Observation::Decided(_)),
            };
            let learns =
                history.report_at(position).observations.iter().any(is_result) && informed.insert(node);
            let is_answered = step.consumed.is_some()
                && awaits_answer(&history.at(position - 1).world, node)
                && !awaits_answer(world, node);
            if learns || is_answered || world.served() > served {
                needed = needed.max(position);
            }
            served = served.max(world.served());
        }
        needed
    }

    /// Every attempt, with its position and its node.
    fn attempts(&self) -> impl Iterator<Item = (usize, Retry, NodeId)> {
        self.history.steps().filter_map(|(position, step)| {
            Some((position, Retry::of(step, &self.history.at(position).world)?, step.event.node()?))
        })
    }

    fn direct_requests(&self) -> Vec<DirectRequest<'_>> {
        let setup = self.setup();
        let requests = self.history.steps().filter_map(|(_, step)| match &step.event {
            Event::Request(node, command) if setup.role(*node) == Role::Server => {
                Some((command.as_str(), setup.name(*node)))
            }
            _ => None,
        });
        requests.collect()
    }

    /// Describes the retries that this run needs, and that the whole original lacks.
    pub fn further_retries(&self, original: &Played<'_>) -> Vec<String> {
        let needed = self.needed_steps();
        let own: Vec<_> = self.attempts().filter(|&(position, ..)| position <= needed).collect();
        let earlier: Vec<_> = original.attempts().collect();
        let describe = |(retry, key): (Retry, &str)| {
            let has_more = |&node: &NodeId| {
                let same = original.setup().node_named(self.setup().name(node));
                let now = own.iter().filter(|&&(_, kind, by)| kind == retry && by == node);
                let before = earlier.iter().filter(|&&(_, kind, by)| kind == retry && Some(by) == same);
                now.count() > before.count()
            };
            let nodes: NodeSet = self.setup().nodes().filter(has_more).collect();
            let args = [("nodes", self.names(nodes).into()), ("count", nodes.len().into())];
            (!nodes.is_empty()).then(|| self.setup().say(key, &args))
        };
        Retry::KEYS.into_iter().filter_map(describe).chain(self.further_requests(original)).collect()
    }

    /// Names the commands that go to a server which does not get them, or not as often, in the original.
    fn further_requests(&self, original: &Played<'_>) -> Option<String> {
        let mut given = original.direct_requests();
        let mut further = Vec::new();
        for request in self.direct_requests() {
            match given.iter().position(|other| *other == request) {
                Some(index) => drop(given.swap_remove(index)),
                None => further.push(request.0.to_owned()),
            }
        }
        further.dedup();
        (!further.is_empty()).then(|| say("what-if-retry-user", &[("values", listed(&further).into())]))
    }

    /// Says what the nodes of an undecided run keep doing, if they compete.
    pub fn contention(&self) -> Option<String> {
        let setup = self.setup();
        let ballots = || self.attempts().filter(|&(_, retry, _)| retry == Retry::Ballot);
        if setup.first_slot().is_none() {
            let keeps_trying = |&node: &NodeId| {
                let own = ballots().filter(|&(position, _, by)| position > self.replayed && by == node);
                own.count() > 1 && !self.history.world().is_down(node)
            };
            let rivals: NodeSet = setup.nodes().filter(keeps_trying).collect();
            return (rivals.len() > 1).then(|| say("what-if-duel", &[("nodes", self.names(rivals).into())]));
        }
        let elects =
            |step: &Step| achievements(setup, step).any(|achievement| achievement == Achievement::Elected);
        let elections: Vec<usize> =
            self.history.steps().filter(|(_, step)| elects(step)).map(|(position, _)| position).collect();
        if elections.iter().filter(|&&position| position > self.replayed).count() > 1 {
            return Some(
                setup.say("what-if-short-reigns", &[("count", saturating_u32(elections.len()).into())]),
            );
        }
        let failed = ballots().filter(|(position, ..)| Some(position) > elections.last()).count();
        (failed > 1).then(|| setup.say("what-if-no-winner", &[("count", saturating_u32(failed).into())]))
    }
}
