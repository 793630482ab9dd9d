//! The standard check's exhaustive part for reads without the log.
//!
//! A stale read needs a write, a change of leader and a later read. From the very start, that takes too many states. So
//! each search begins with the write on its way and a rival's prepares in flight.

use crate::Bounds;
use protocol::ladder::Config;
use protocol::{Act, Cluster, MessageKind, NodeId, Setup, Timer, Value};
use sim::{Event, Packet, World};
use std::rc::Rc;

const OLD_LEADER: NodeId = NodeId(0);
const NEW_LEADER: NodeId = NodeId(1);
/// The server that both leaders need for a quorum.
const FOLLOWER: NodeId = NodeId(2);
const LEASE_REQUEST: MessageKind = MessageKind::Check;

/// The way in which a leader could miss a write.
#[derive(Clone, Copy)]
pub(super) enum Risk {
    /// The new leader answers a read, after the old one has completed a write.
    Recovery,
    /// The old leader answers a read, after the new one has completed a write.
    Deposal,
}

impl Risk {
    /// Returns `None` if reads go through the log, or if a rule of the log itself is off.
    pub(super) fn of(config: &Config) -> Option<Self> {
        let is_log_sound = config.runs_paxos_in_each_slot()
            && config.fills_gaps()
            && !config.is_set("duplicates", "executed");
        if !config.has_leader_reads() || !is_log_sound {
            None
        } else if config.is_set("read-recovery", "skipped") {
            Some(Risk::Recovery)
        } else {
            Some(Risk::Deposal)
        }
    }

    /// The settings of the small cluster.
    pub(super) const SETTINGS: [(&str, &str); 3] =
        [("begins", "first"), ("clients", "2"), ("operations", "Get k; Put k new")];

    pub(super) fn bounds(self, config: &Config) -> Bounds {
        let timers = match self {
            // The reader's retry, which reaches the new leader.
            Risk::Recovery => 1,
            // With leases, the end of a lease and of a grant.
            Risk::Deposal => 1 + u8::from(config.has_leases()),
        };
        Bounds { timers, ..Bounds::default() }
    }

    pub(super) fn opening(self, config: &Config) -> Vec<Event> {
        let [reader, writer] = [NodeId(config.servers), NodeId(config.servers + 1)];
        let world = World::new(Rc::new(Setup::Ladder(config.clone())));
        let mut opening = Opening { world, events: Vec::new() };
        opening.apply(Event::Act(writer, Act::Ask));
        if let Risk::Deposal = self {
            opening.apply(Event::Fire(writer, Timer::Retry));
            opening.deliver_only_to(MessageKind::Request, NEW_LEADER);
            opening.ask_first_round(reader, config);
        }
        // The search may delay these prepares for as long as it likes.
        opening.apply(Event::Fire(NEW_LEADER, Timer::Detector));
        opening.events
    }
}

/// The events before the search.
struct Opening {
    world: World,
    events: Vec<Event>,
}

impl Opening {
    /// Skips an event that the user's own settings rule out, such as a request of a missing client.
    fn apply(&mut self, event: Event) {
        if self.world.apply(&event).is_ok() {
            self.events.push(event);
        }
    }

    /// Drops the messages of a kind, except those to one server.
    fn keep_only_to(&mut self, kind: MessageKind, server: NodeId) {
        for packet in self.in_flight(kind).into_iter().filter(|packet| packet.to != server) {
            self.apply(Event::Drop(packet.id));
        }
    }

    fn deliver_only_to(&mut self, kind: MessageKind, server: NodeId) {
        self.keep_only_to(kind, server);
        for packet in self.in_flight(kind) {
            self.apply(Event::Deliver(packet.id));
        }
    }

    fn in_flight(&self, kind: MessageKind) -> Vec<Rc<Packet>> {
        self.world.in_flight().iter().filter(|packet| packet.message.kind() == kind).cloned().collect()
    }

    /// Makes the old leader begin a round, whose replies the search can delay.
    fn ask_first_round(&mut self, reader: NodeId, config: &Config) {
        if !config.has_leases() {
            self.apply(Event::Request(reader, Value::new("Get k")));
            return self.deliver_only_to(MessageKind::Request, OLD_LEADER);
        }
        self.apply(Event::Fire(OLD_LEADER, Timer::Heartbeat));
        if config.renews_leases() {
            // A round lasts for two renewals. The search begins after the first.
            self.deliver_only_to(LEASE_REQUEST, FOLLOWER);
            self.apply(Event::Fire(OLD_LEADER, Timer::Renewal));
            self.keep_only_to(LEASE_REQUEST, FOLLOWER);
        }
    }
}
