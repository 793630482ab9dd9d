//! The protocol-specific inputs to the ballot search.

use protocol::{Act, MessageKind, NodeId, Proposal, Sequence, Setup, Value};
use sim::{Event, Packet, Step, World, fingerprint_of};
use std::rc::Rc;

/// Runs the ballots of one protocol. A protocol with a log uses only its first slot.
pub trait BallotDriver {
    /// Returns clusters of three, four and five acceptors with the same rules, or those of them that the rules allow.
    fn clusters(&self) -> Vec<Setup>;

    /// Returns the ways in which a ballot can start.
    fn starts(&self) -> Vec<Start>;

    /// Makes a proposer send its prepares for a ballot above all earlier ones. Returns `None` if it cannot.
    fn begin(&self, run: &mut dyn BallotRun, start: &Start) -> Option<()>;

    /// Returns the local step with which the proposer continues its ballot, if one is enabled.
    fn next_act(&self, _world: &World, _start: &Start) -> Option<Act> {
        None
    }

    /// Whether this node is a proposer that knows the chosen value.
    fn has_decided(&self, world: &World, node: NodeId) -> bool;

    /// Returns the part of a node's state that later ballots depend on. By default that is its vote, with the ballot
    /// replaced by its rank among all votes.
    fn signature(&self, world: &World, node: NodeId) -> Signature {
        let is_lower = |own: &Proposal, other: NodeId| {
            vote(world, other)
                .is_some_and(|rival| world.setup().numbering().compare(rival.ballot, own.ballot).is_lt())
        };
        let ranked = vote(world, node).map(|own| {
            (world.setup().nodes().filter(|&other| is_lower(&own, other)).count() as u64, own.value)
        });
        let executed = world.node(node).executed().map(Sequence::len);
        Signature { visible: fingerprint_of(&(ranked, executed)), hidden: 0 }
    }

    /// The cost of all handler calls so far, in simulator steps, if handlers can be much slower than a step.
    fn work(&self) -> u64 {
        0
    }
}

/// The run in which a driver starts a ballot.
pub trait BallotRun {
    fn world(&self) -> &World;

    /// Applies an event, or returns `None` if it is not enabled.
    fn apply(&mut self, event: Event) -> Option<Step>;

    /// Forgets the messages in flight, which will never be delivered.
    fn discard_messages(&mut self);

    /// Crashes a node and restarts it.
    fn restart(&mut self, node: NodeId) {
        self.apply(Event::Crash(node));
        self.apply(Event::Restart(node));
    }

    /// Returns the oldest message of a kind that is in flight to a node.
    fn waiting(&self, kind: MessageKind, to: NodeId) -> Option<&Rc<Packet>> {
        self.world().in_flight().iter().find(|packet| packet.to == to && packet.message.kind() == kind)
    }
}

/// The proposer of a ballot, and the value that it wants.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Start {
    pub proposer: NodeId,
    pub value: Value,
}

impl Start {
    const VALUES: [&str; 2] = ["x", "y"];

    /// Gives two proposers a value each.
    pub fn of_two(proposers: impl Iterator<Item = NodeId>) -> Vec<Start> {
        proposers
            .zip(Self::VALUES)
            .map(|(proposer, text)| Start { proposer, value: Value::new(text) })
            .collect()
    }

    /// Lets every server propose either value. A server's own vote is among its reports, so two are not enough.
    pub fn of_each(servers: impl Iterator<Item = NodeId>) -> Vec<Start> {
        servers.flat_map(|server| Self::of_two([server; 2].into_iter())).collect()
    }
}

/// Fingerprints of a node's state, which do not depend on its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Signature {
    /// The part that shows in the node's next messages.
    pub visible: u64,
    /// The rest, which may show later.
    pub hidden: u64,
}

/// Returns an acceptor's last vote.
pub(crate) fn vote(world: &World, node: NodeId) -> Option<Proposal> {
    let node = world.node(node);
    world.setup().first_slot().map_or_else(|| node.accepted().cloned(), |slot| node.accepted_in(slot))
}
