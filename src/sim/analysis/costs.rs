//! Counts the costs of a run, such as messages between servers and round trips started by a leader.

use crate::protocol::{Effects, MessageKind, NodeId, Role, Setup};

/// The costs of a run so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    /// The number of messages between servers. Client requests and replies are excluded, since every protocol needs
    /// them.
    pub messages: u32,
    /// The number of prepare broadcasts, each of which costs one round trip.
    pub prepares: u32,
    /// The number of accept broadcasts, including retransmissions. Each costs one round trip.
    pub accepts: u32,
    /// The number of waits for stable storage.
    pub writes: u32,
}

impl Costs {
    /// Adds the costs of one handler call.
    pub(in crate::sim) fn add(&mut self, setup: &Setup, from: NodeId, effects: &Effects) {
        self.writes += effects.writes;
        if effects.sends.is_empty() || setup.role(from) == Role::Client {
            return;
        }
        let mut kinds = effects.sends.iter().filter(|(to, _)| setup.role(*to) != Role::Client);
        let Some((_, first)) = kinds.next() else { return };
        self.messages += 1 + u32::try_from(kinds.count()).unwrap_or(u32::MAX);
        match first.kind() {
            MessageKind::Prepare => self.prepares += 1,
            MessageKind::Accept => self.accepts += 1,
            _ => {}
        }
    }

    /// Returns the number of round trips started by leaders.
    pub fn round_trips(self) -> u32 {
        self.prepares + self.accepts
    }
}
