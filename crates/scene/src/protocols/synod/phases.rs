//! The phase that the last step belongs to: prepare, promise, accept or learn.

use crate::protocols::depiction;
use crate::{View, hue};
use protocol::MessageKind;
use sim::Step;
use text::say;

/// A phase of a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BallotPhase {
    Prepare,
    Promise,
    Accept,
    /// A learner or the proposer hears of the votes.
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

/// The place of the last step in its ballot. It is empty if the step belongs to none, as a crash does.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepPhase {
    pub phase: Option<BallotPhase>,
    /// Such as "ballot 2".
    pub ballot: String,
    /// The palette index of the ballot's owner.
    pub owner: Option<usize>,
}

/// Returns `None` unless the protocol is single-decree Paxos.
pub fn step_phase(view: &View<'_>) -> Option<StepPhase> {
    if !depiction(view.setup()).has_phases() {
        return None;
    }
    // The phase could answer an open question.
    let step = view.step.filter(|_| !view.is_secret);
    Some(step.and_then(|step| phase_of(view, step)).unwrap_or_default())
}

fn phase_of(view: &View<'_>, step: &Step) -> Option<StepPhase> {
    // An acceptor's vote is the accept phase, although it sends `accepted`.
    let sent =
        step.sent.iter().chain(&step.lost).filter(|packet| packet.message.kind() != MessageKind::Accepted);
    sent.chain(&step.consumed).find_map(|packet| {
        let phase = match packet.message.kind() {
            MessageKind::Prepare => BallotPhase::Prepare,
            MessageKind::Promise => BallotPhase::Promise,
            MessageKind::Accept => BallotPhase::Accept,
            MessageKind::Accepted | MessageKind::Success => BallotPhase::Learn,
            _ => return None,
        };
        let notation = view.notation();
        let name = |ballot| notation.say("grid-in-ballot", &[("ballot", notation.ballot(ballot).into())]);
        let ballot = packet.message.ballot().map_or_default(name);
        Some(StepPhase { phase: Some(phase), ballot, owner: hue(view.setup(), packet) })
    })
}
