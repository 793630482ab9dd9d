//! The phase that the latest ballot has reached: prepare, promise, accept or learn.

use crate::protocol::MessageKind;
use crate::scene::protocols::depiction;
use crate::scene::tables::grid::records::records;
use crate::scene::{View, owner_slot};
use crate::sim::History;
use crate::text::say;

/// A phase of a ballot. Each of the first three begins when its first message is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub enum BallotPhase {
    Prepare,
    Promise,
    Accept,
    /// The ballot has chosen its value.
    Learn,
}

impl BallotPhase {
    pub const ALL: [Self; 4] = [Self::Prepare, Self::Promise, Self::Accept, Self::Learn];

    pub fn name(self, view: &View<'_>) -> String {
        match self {
            Self::Prepare => view.notation().kind(MessageKind::Prepare),
            Self::Promise => view.notation().kind(MessageKind::Promise),
            Self::Accept => view.notation().kind(MessageKind::Accept),
            Self::Learn => say("phases-learn", &[]),
        }
    }
}

/// The highest ballot so far. Both fields are `None` before the first one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub struct LatestBallot {
    pub phase: Option<BallotPhase>,
    /// The palette index of its owner.
    pub owner: Option<usize>,
}

/// Returns `None` unless the protocol is single-decree Paxos.
#[doc(hidden)]
pub fn latest_ballot(history: &History, view: &View<'_>) -> Option<LatestBallot> {
    if !depiction(view.setup()).has_phases() {
        return None;
    }
    // The phase could answer an open question.
    let Some(record) = records(history).pop().filter(|_| !view.is_secret) else {
        return Some(LatestBallot::default());
    };
    let phase = match &record.value {
        Some(_) if record.is_chosen(view.world) => BallotPhase::Learn,
        Some(_) => BallotPhase::Accept,
        None if record.promises.is_empty() => BallotPhase::Prepare,
        None => BallotPhase::Promise,
    };
    Some(LatestBallot { phase: Some(phase), owner: Some(owner_slot(record.ballot)) })
}
