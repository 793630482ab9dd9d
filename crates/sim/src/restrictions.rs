//! The moves that a task or a challenge forbids.

use super::{ClockEvent, Event};
use protocol::{Act, NodeId, Timer};

/// A kind of move that can be forbidden. Its name is the script's keyword for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "kebab-case", ascii_case_insensitive)]
pub enum MoveKind {
    Crash,
    Restart,
    Wipe,
    Drop,
    Duplicate,
    Fire,
    /// Cutting a link or partitioning the network.
    Cut,
    Heal,
    /// Giving a node a value to propose.
    Wants,
    /// Starting a ballot, by hand or through a timeout.
    Prepare,
    /// Starting a ballot, check, transaction or client request by hand.
    Start,
    /// Changing the timing.
    Set,
}

impl MoveKind {
    pub fn key(self) -> &'static str {
        self.into()
    }

    pub fn covers(self, event: &Event) -> bool {
        let event = event.bare();
        match self {
            MoveKind::Crash => matches!(event, Event::Crash(_)),
            MoveKind::Restart => matches!(event, Event::Restart(_)),
            MoveKind::Wipe => matches!(event, Event::Wipe(_)),
            MoveKind::Drop => matches!(event, Event::Drop(_)),
            MoveKind::Duplicate => matches!(event, Event::Duplicate(_)),
            MoveKind::Fire => matches!(event, Event::Fire(..)),
            MoveKind::Cut => matches!(event, Event::Cut(_) | Event::Partition(_)),
            MoveKind::Heal => matches!(event, Event::Mend(_) | Event::Heal),
            MoveKind::Wants => matches!(event, Event::Request(..)),
            MoveKind::Prepare => matches!(
                event,
                Event::Act(_, Act::Prepare { .. }) | Event::Fire(_, Timer::Retry | Timer::Detector)
            ),
            MoveKind::Start => matches!(event, Event::Act(_, act) if act.starts_proposal()),
            MoveKind::Set => matches!(event.as_clock(), Some(ClockEvent::Set(_) | ClockEvent::Stop)),
        }
    }

    /// Whether moves of this kind happen at a node.
    pub fn has_node(self) -> bool {
        !matches!(self, MoveKind::Drop | MoveKind::Duplicate | MoveKind::Cut | MoveKind::Heal | MoveKind::Set)
    }
}

/// A kind of move that is forbidden at one node, or everywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ban {
    pub kind: MoveKind,
    pub node: Option<NodeId>,
}

impl From<MoveKind> for Ban {
    fn from(kind: MoveKind) -> Self {
        Ban { kind, node: None }
    }
}

/// A set of forbidden moves.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Restrictions(pub Vec<Ban>);

impl Restrictions {
    /// Whether an event is forbidden.
    pub fn forbid(&self, event: &Event) -> bool {
        self.violated_by(event).is_some()
    }

    pub fn violated_by(&self, event: &Event) -> Option<Ban> {
        // A new partition also heals the links within its groups.
        let heals = |ban: &Ban| ban.kind == MoveKind::Heal && matches!(event.bare(), Event::Partition(_));
        let applies = |ban: &Ban| ban.kind.covers(event) && (ban.node.is_none() || ban.node == event.node());
        self.0.iter().copied().find(|ban| applies(ban) || heals(ban))
    }
}
