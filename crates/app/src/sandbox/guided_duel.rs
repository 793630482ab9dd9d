//! A new sandbox, and the tour of a duel in it. Each hint follows from the run, so the tour cannot get stuck.

use crate::{Context, Layout, Page, Route};
use protocol::synod::Config;
use protocol::{Act, MessageKind, NodeId, Numbering, Phase, Setup, Value};
use sim::Schedule;

const FIRST: NodeId = NodeId(0);
const RIVAL: NodeId = NodeId(1);

/// Returns a duel with the course's cast: P1 wants x, P2 wants y, and ballots are plain numbers.
pub(crate) fn course_duel(learners: usize) -> Setup {
    let mut config = Config { numbering: Numbering::Plain, ..Config::apart(2, 3, learners) };
    config.number_proposers();
    for (proposer, value) in config.proposers.iter_mut().zip(["x", "y"]) {
        proposer.wants = Some(Value::new(value));
    }
    Setup::Synod(config)
}

/// The cluster of a new sandbox.
pub fn new_cluster() -> Setup {
    course_duel(1)
}

pub fn new_sandbox() -> Route {
    Route::Sandbox(new_cluster())
}

/// *Next* keeps up the guided duel for as long as there can be one.
pub(crate) fn follow_guided_duel(page: &mut Page) {
    let Page::Sandbox(sandbox) = page else { return };
    let session = &mut sandbox.session;
    if session.player == Schedule::Duel && !session.is_playing {
        let world = session.history.world();
        let is_over = !world.ledger().chosen.is_empty() || Schedule::Duel.next(world).is_none();
        if is_over || world.time().is_some() || **world.setup() != new_cluster() {
            session.player = Schedule::InOrder;
        }
    }
}

/// The moves of the tour, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[cfg_attr(test, derive(strum::VariantNames))]
#[strum(serialize_all = "kebab-case")]
pub enum DuelHint {
    Prepare,
    DeliverPrepares,
    DeliverPromises,
    Preempt,
    DeliverRival,
    Propose,
    DeliverAccepts,
    GoOn,
}

impl DuelHint {
    pub(crate) fn key(self) -> &'static str {
        self.into()
    }

    /// Returns `None` once the user has gone their own way.
    pub(crate) fn at(layout: Layout, context: Context<'_>) -> Option<DuelHint> {
        let Page::Sandbox(sandbox) = context.page else { return None };
        let world = sandbox.session.history.world();
        let is_in_view = !context.presentation.is_seen() && !context.is_in_what_if && !layout.is_setup_open;
        if !layout.is_duel_guided || !is_in_view || **world.setup() != new_cluster() || world.time().is_some()
        {
            return None;
        }
        let flies = |kind, owner| {
            let mut of_kind = world.in_flight().iter().filter(|packet| packet.message.kind() == kind);
            of_kind.any(|packet| packet.message.ballot().is_some_and(|ballot| ballot.proposer == owner))
        };
        let round = |node| world.node(node).last_ballot(node).map(|ballot| ballot.round);
        let can_propose = world.acts(FIRST).contains(&Act::SendAccept);
        let was_refused =
            world.node(FIRST).phase() == Phase::Accepting && world.ledger().acceptances.is_empty();
        Some(match (round(FIRST), round(RIVAL)) {
            (None, None) => DuelHint::Prepare,
            (Some(1), None) if flies(MessageKind::Prepare, FIRST) => DuelHint::DeliverPrepares,
            (Some(1), None) if flies(MessageKind::Promise, FIRST) => DuelHint::DeliverPromises,
            (Some(1), None) if can_propose => DuelHint::Preempt,
            (Some(1), Some(2)) if flies(MessageKind::Prepare, RIVAL) => DuelHint::DeliverRival,
            (Some(1), Some(2)) if can_propose => DuelHint::Propose,
            (Some(1), Some(2)) if flies(MessageKind::Accept, FIRST) => DuelHint::DeliverAccepts,
            (Some(1), Some(2)) if was_refused && flies(MessageKind::Promise, RIVAL) => DuelHint::GoOn,
            _ => return None,
        })
    }
}
