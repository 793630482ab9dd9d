//! Finds the step at which a ballot stopped short of a decision.

use super::mistake::{Action, Diagnosis, Mistake};
use crate::protocol::{MessageKind, NodeSet};
use crate::sim::{Packet, World};

/// Follows the run's last ballot through both phases, and returns the first thing that is missing.
pub(super) fn diagnose(actions: &[Action<'_>], end: &World) -> Option<Diagnosis> {
    // The rest assumes that the last ballot is new and the highest, which a made-up ballot can undo.
    if let Some(diagnosis) = made_up_ballot(actions) {
        return Some(diagnosis);
    }
    if !end.in_flight().is_empty() {
        return Some(actions.last()?.blame(Mistake::Endless));
    }
    let actions = &actions[actions.iter().rposition(|action| action.proposes().is_some())?..];
    let ballot = actions[0].proposes()?;
    let is_current = |packet: &Packet| packet.message.ballot() == Some(ballot);
    let receiving = |kind| actions.iter().filter(move |action| action.received(kind).is_some_and(is_current));
    let senders = |kind| receiving(kind).filter_map(|it| Some(it.received(kind)?.from)).collect::<NodeSet>();
    let is_quorum = |nodes| end.setup().chooses(nodes);
    // The step at which the proposer had a majority of these replies, and should have gone on.
    let waits = |kind| {
        let mut nodes = NodeSet::default();
        let completes = |action: &&Action<'_>| {
            action.received(kind).is_some_and(|it| nodes.insert(it.from)) && is_quorum(nodes)
        };
        Some(
            receiving(kind)
                .find(completes)?
                .blame_silence(Mistake::Waits { kind, have: senders(kind).len() }),
        )
    };
    for (request, reply) in
        [(MessageKind::Prepare, MessageKind::Promise), (MessageKind::Accept, MessageKind::Accepted)]
    {
        let asked: NodeSet = receiving(request).map(|action| action.node).collect();
        if !is_quorum(asked) {
            let sending = actions.iter().rfind(|action| action.sent(request).next().is_some());
            if sending.is_none() && request == MessageKind::Accept {
                return waits(MessageKind::Promise);
            }
            let action = sending.unwrap_or(&actions[0]);
            let other = action.sent(request).find(|it| !is_current(it)).and_then(|it| it.message.ballot());
            return Some(action.blame_silence(other.map_or(
                Mistake::TooFewRequests { kind: request, have: asked.len() },
                Mistake::ForeignBallot,
            )));
        }
        if !is_quorum(senders(reply)) {
            let action = receiving(request).find(|action| !senders(reply).contains(action.node))?;
            let mistake =
                match action.sent(reply).map(|it| &it.message).find(|it| it.ballot() != Some(ballot)) {
                    Some(other) if reply == MessageKind::Promise => {
                        Mistake::PromisesOther { ballot: other.ballot()?, asked: ballot }
                    }
                    Some(other) => Mistake::AcceptsOther(other.proposal()?.clone()),
                    None if action.sent(MessageKind::Reject).next().is_some() => {
                        Mistake::Refuses { kind: request, ballot }
                    }
                    None => Mistake::Silent { kind: request, ballot },
                };
            return Some(action.blame_silence(mistake));
        }
    }
    waits(MessageKind::Accepted)
}

/// Finds the first request in a ballot that its sender was not given, and that is not below the run's last ballot.
fn made_up_ballot(actions: &[Action<'_>]) -> Option<Diagnosis> {
    let last = actions.iter().rev().find_map(Action::proposes)?;
    actions.iter().find_map(|action| {
        let earlier = || actions.iter().filter(|it| it.node == action.node && it.number <= action.number);
        let requests = action.sent(MessageKind::Prepare).chain(action.sent(MessageKind::Accept));
        let mut ballots = requests.filter_map(|packet| packet.message.ballot());
        let ballot =
            ballots.find(|&ballot| ballot >= last && earlier().all(|it| it.proposes() != Some(ballot)))?;
        Some(action.blame(Mistake::ForeignBallot(ballot)))
    })
}
