//! Random continuations of Raft and textbook Multi-Paxos that consist of whole takeovers. Single random steps rarely elect
//! a particular server, and never supply the later command that commits an old entry.

use protocol::{MessageKind, NodeId, NodeSet, Role, Timer};
use sim::{Event, Packet, SeededRng, Step, World, routine_steps};

const TAKEOVERS_MAX: u32 = 3;
const STEPS_MAX: u32 = 1_500;

/// A continuation in progress.
struct Takeovers<'a> {
    world: World,
    rng: SeededRng,
    is_goal: &'a dyn Fn(&World, Step) -> bool,
    has_reached_goal: bool,
    steps_left: u32,
}

/// Whether the continuation with this seed passes a goal. `term` is a term or ballot that the goal names.
pub(super) fn reach(
    start: &World,
    seed: u32,
    term: Option<u32>,
    is_goal: &dyn Fn(&World, Step) -> bool,
) -> bool {
    let rng = SeededRng::for_exercise(seed);
    let mut run =
        Takeovers { world: start.clone(), rng, is_goal, has_reached_goal: false, steps_left: STEPS_MAX };
    run.apply(&Event::Heal);
    for _ in 0..TAKEOVERS_MAX {
        run.take_over(term);
    }
    run.has_reached_goal
}

impl Takeovers<'_> {
    /// Returns whether the event was taken.
    fn apply(&mut self, event: &Event) -> bool {
        if self.has_reached_goal || self.steps_left == 0 {
            return false;
        }
        let Ok(step) = self.world.apply(event) else { return false };
        self.steps_left -= 1;
        self.has_reached_goal = (self.is_goal)(&self.world, step);
        true
    }

    fn term(&self, server: NodeId) -> u32 {
        self.world.node(server).promised().map_or(0, |ballot| ballot.round)
    }

    /// Returns the leader with a random number of other servers.
    fn group(&mut self, leader: NodeId, least: usize) -> NodeSet {
        let mut others: Vec<NodeId> =
            self.world.setup().with_role(Role::Server).filter(|&server| server != leader).collect();
        self.rng.shuffle(&mut others);
        others.truncate(self.rng.within(least..=others.len() + 1));
        others.into_iter().chain([leader]).collect()
    }

    fn take_over(&mut self, named_term: Option<u32>) {
        let servers: Vec<NodeId> = self.world.setup().with_role(Role::Server).collect();
        let leader = *self.rng.pick(&servers).expect("a cluster has servers");
        let voters = self.group(leader, servers.len() / 2);
        for server in voters.iter() {
            self.apply(&Event::Restart(server));
        }
        let highest = voters.iter().map(|server| self.term(server)).max().unwrap_or(0);
        let term = match self.rng.up_to(3) {
            0 => highest,
            1 => highest + 1,
            _ => named_term.filter(|&term| term >= highest).unwrap_or(highest + 1),
        };
        // A leader has no election timer.
        if self.term(leader) < term && self.world.node(leader).leads() {
            self.world.apply(&Event::Crash(leader)).ok();
            self.apply(&Event::Restart(leader));
        }
        while self.term(leader) < term && self.apply(&Event::Fire(leader, Timer::Detector)) {}
        self.deliver(leader, voters, &|kind| matches!(kind, MessageKind::Prepare | MessageKind::Promise));
        let followers = self.group(leader, 0);
        for _ in 0..self.rng.up_to(2) {
            if self.world.node(leader).leads() {
                self.apply(&Event::Request(leader, self.world.unused_command()));
            }
        }
        // The second heartbeat carries the commit index.
        for _ in 0..2 {
            self.apply(&Event::Fire(leader, Timer::Heartbeat));
            self.deliver(leader, followers, &|_| true);
        }
    }

    /// Delivers the messages of the leader's term between it and a group, and takes the routine steps.
    fn deliver(&mut self, leader: NodeId, group: NodeSet, is_due: &dyn Fn(MessageKind) -> bool) {
        let term = self.term(leader);
        let arrives = |Packet { from, to, message, .. }: &Packet| {
            [*from, *to].contains(&leader)
                && group.contains(*from)
                && group.contains(*to)
                && is_due(message.kind())
                && (message.kind() == MessageKind::Commit
                    || message.ballot().is_none_or(|ballot| ballot.round == term))
        };
        loop {
            let delivery = self
                .world
                .in_flight()
                .iter()
                .find(|packet| arrives(packet))
                .map(|packet| Event::Deliver(packet.id));
            let next = delivery.or_else(|| routine_steps(&self.world).into_iter().next());
            if !next.is_some_and(|event| self.apply(&event)) {
                return;
            }
        }
    }
}
