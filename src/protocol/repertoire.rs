//! The local steps and timers that each role of a protocol has, whatever its state.

use super::{Act, MessageKind, NodeId, Role, Setup, Timer};

impl Setup {
    /// Whether a node has local steps of this kind. The step's ballot or position is ignored.
    pub(crate) fn has_act(&self, node: NodeId, act: Act) -> bool {
        let role = self.role(node);
        let sends = |kind| self.cluster().kinds().contains(&kind);
        match (self, act) {
            _ if role == Role::Client => act == Act::Ask,
            (
                Setup::Synod(_) | Setup::Election(_),
                Act::Prepare { .. } | Act::SendAccept | Act::SendSuccess,
            ) => role.proposes() && sends(MessageKind::Prepare),
            (Setup::Attempt(_), Act::SendAccept)
            | (Setup::Ladder(_), Act::Execute { .. } | Act::Reply { .. }) => true,
            (Setup::Attempt(_), Act::SendCheck) => sends(MessageKind::Check),
            (Setup::Commit(_), Act::Begin | Act::SendCommit | Act::SendAbort) => role == Role::Coordinator,
            (Setup::Ladder(_), Act::Prepare { .. }) => self.textbook().is_some(),
            (Setup::Ladder(_), Act::Propose { .. } | Act::Resend { .. }) => sends(MessageKind::Accept),
            (Setup::Ladder(_), Act::SendCommit) => sends(MessageKind::Commit),
            (Setup::Pmmc(_), Act::Prepare { .. }) => role == Role::Leader,
            (Setup::Pmmc(_), Act::Propose { .. }) => role == Role::Replica,
            #[cfg(feature = "full")]
            (Setup::Script(_), Act::Prepare { .. }) => role.proposes(),
            _ => false,
        }
    }

    /// Whether a node has this timer.
    pub(crate) fn has_timer(&self, node: NodeId, timer: Timer) -> bool {
        let role = self.role(node);
        let sends = |kind| self.cluster().kinds().contains(&kind);
        match (self, timer) {
            _ if role == Role::Client => timer == Timer::Retry,
            (Setup::Synod(_) | Setup::Election(_), Timer::Retry) => {
                role.proposes() && sends(MessageKind::Prepare)
            }
            (Setup::Election(_) | Setup::Ladder(_), Timer::Heartbeat) => sends(MessageKind::Heartbeat),
            (Setup::Commit(_), Timer::Timeout) => true,
            (Setup::Ladder(_), Timer::Retransmit | Timer::Detector) => sends(MessageKind::Accept),
            (Setup::Pmmc(_), Timer::Retransmit) => role != Role::Acceptor,
            (Setup::Pmmc(_), Timer::Detector | Timer::Heartbeat) => role == Role::Leader,
            #[cfg(feature = "full")]
            (Setup::Raft(_), Timer::Detector | Timer::Heartbeat) => true,
            _ => false,
        }
    }
}
