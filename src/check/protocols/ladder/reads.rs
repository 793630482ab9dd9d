//! The standard check's exhaustive part for reads without the log.
//!
//! A stale read needs a write, a change of leader and a later read. From the very start, that takes too many states. So
//! each search begins with the clients' requests where one kind of mistake needs them.

use crate::check::{Bounds, Preset};
use crate::protocol::ladder::Config;
use crate::protocol::{MessageKind, NodeId, Timer, Value};
use crate::sim::{Event, History};

const OLD_LEADER: NodeId = NodeId(0);
const NEW_LEADER: NodeId = NodeId(1);

/// The way in which a leader could miss a write.
#[derive(Clone, Copy)]
pub(super) enum Risk {
    /// The new leader answers a read, after the old one has completed a write.
    Recovery,
    /// The old leader answers a read, after the new one has completed a write.
    Deposal { has_old_round: bool },
}

impl Risk {
    /// Returns `None` if reads go through the log, or if a rule of the log itself is off.
    pub(super) fn of(config: &Config) -> Option<Self> {
        let is_log_sound =
            config.promise_carries && config.fills_gaps() && !config.is_set("commit", "any-ballot");
        if !config.has_leader_reads() || !is_log_sound {
            None
        } else if config.is_set("read-recovery", "skipped") {
            Some(Risk::Recovery)
        } else {
            Some(Risk::Deposal { has_old_round: config.is_set("read-replies", "any") })
        }
    }

    /// `cluster` returns a small cluster with some settings changed.
    pub(super) fn preset(self, cluster: &dyn Fn(&[(&str, &str)]) -> Preset) -> Preset {
        let preset = cluster(&[("begins", "first"), ("clients", "2"), ("operations", "Get k")]);
        let mut opening =
            Opening { history: preset.start().expect("nothing has happened yet"), events: Vec::new() };
        let servers = u8::try_from(preset.setup.splittable().count()).expect("at most 9");
        let [reader, writer] = [NodeId(servers), NodeId(servers + 1)];
        let has_leases = preset.setup.cluster().has_leases();
        opening.apply(Event::Request(writer, Value::new("Put k new")));
        let timers = match self {
            // The new leader's timeout, and the reader's retry, which reaches it.
            Risk::Recovery => 2,
            Risk::Deposal { has_old_round } => {
                opening.apply(Event::Fire(writer, Timer::Retry));
                opening.deliver_only_to(NEW_LEADER);
                if has_old_round {
                    opening.ask_first_round(reader, has_leases);
                }
                // The new leader's timeout, and with leases the end of a lease and of a grant.
                if has_leases { 3 } else { 1 }
            }
        };
        Preset { opening: opening.events, ..preset }.within(Bounds { timers, ..Bounds::default() })
    }
}

/// The events before the search.
struct Opening {
    history: History,
    events: Vec<Event>,
}

impl Opening {
    fn apply(&mut self, event: Event) {
        self.history.act(&event).expect("the opening is enabled");
        self.events.push(event);
    }

    /// Delivers the requests in flight to one server, and drops the others.
    fn deliver_only_to(&mut self, server: NodeId) {
        let mut packets = self.history.world().in_flight().to_vec();
        packets.retain(|packet| packet.message.kind() == MessageKind::Request);
        for packet in packets {
            self.apply(if packet.to == server { Event::Deliver(packet.id) } else { Event::Drop(packet.id) });
        }
    }

    /// Makes the old leader begin a round, whose replies the search can delay.
    fn ask_first_round(&mut self, reader: NodeId, has_leases: bool) {
        if has_leases {
            self.apply(Event::Fire(OLD_LEADER, Timer::Heartbeat));
        } else {
            self.apply(Event::Request(reader, Value::new("Get k")));
            self.deliver_only_to(OLD_LEADER);
        }
    }
}
