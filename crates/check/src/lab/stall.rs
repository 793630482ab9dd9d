//! Finds the step at which a ballot stopped short of a decision.

use super::diagnosis::{Action, Diagnosis, Mistake};
use protocol::{Ballot, MessageKind, NodeSet};
use sim::{Packet, World};

/// Follows the run's last ballot through both phases, and returns the first thing that is missing.
pub(super) fn diagnose(actions: &[Action<'_>], end: &World) -> Option<Diagnosis> {
    // The rest assumes that the last ballot is new and the highest, which a made-up ballot can undo.
    if let Some(diagnosis) = made_up_ballot(actions) {
        return Some(diagnosis);
    }
    if !end.in_flight().is_empty() {
        return Some(actions.last()?.blame(Mistake::Endless));
    }
    let start = actions.iter().rposition(|action| action.proposes().is_some())?;
    let attempt = Attempt { ballot: actions[start].proposes()?, actions: &actions[start..], end };
    for (request, reply) in
        [(MessageKind::Prepare, MessageKind::Promise), (MessageKind::Accept, MessageKind::Accepted)]
    {
        if !attempt.is_quorum(attempt.receivers(request)) {
            return attempt.blame_missing_requests(request);
        }
        if !attempt.is_quorum(attempt.senders(reply)) {
            return attempt.blame_missing_reply(request, reply);
        }
    }
    attempt.blame_waiting(MessageKind::Accepted)
}

/// The run's last ballot, with the steps from its start on.
struct Attempt<'a> {
    ballot: Ballot,
    actions: &'a [Action<'a>],
    end: &'a World,
}

impl<'a> Attempt<'a> {
    fn is_quorum(&self, nodes: NodeSet) -> bool {
        self.end.setup().chooses(nodes)
    }

    fn is_current(&self, packet: &Packet) -> bool {
        packet.message.ballot() == Some(self.ballot)
    }

    /// The steps that receive this kind of message in the ballot.
    fn receiving(&self, kind: MessageKind) -> impl Iterator<Item = &'a Action<'a>> {
        self.actions
            .iter()
            .filter(move |action| action.received(kind).is_some_and(|packet| self.is_current(packet)))
    }

    fn receivers(&self, kind: MessageKind) -> NodeSet {
        self.receiving(kind).map(|action| action.node).collect()
    }

    fn senders(&self, kind: MessageKind) -> NodeSet {
        self.receiving(kind).filter_map(|action| Some(action.received(kind)?.from)).collect()
    }

    fn blame_missing_requests(&self, request: MessageKind) -> Option<Diagnosis> {
        let sending = self.actions.iter().rfind(|action| action.sent(request).next().is_some());
        if sending.is_none() && request == MessageKind::Accept {
            return self.blame_waiting(MessageKind::Promise);
        }
        let action = sending.unwrap_or(&self.actions[0]);
        let stray = action.sent(request).find(|packet| !self.is_current(packet));
        let mistake = match stray.and_then(|packet| packet.message.ballot()) {
            Some(other) => Mistake::ForeignBallot(other),
            None => Mistake::TooFewRequests { kind: request, have: self.receivers(request).len() },
        };
        Some(action.blame_silence(mistake))
    }

    /// Blames the first acceptor that received the request and whose reply is missing.
    fn blame_missing_reply(&self, request: MessageKind, reply: MessageKind) -> Option<Diagnosis> {
        let ballot = self.ballot;
        let replied = self.senders(reply);
        let action = self.receiving(request).find(|action| !replied.contains(action.node))?;
        let refuses = action.sent(MessageKind::Reject).next().is_some();
        let mistake = match action.sent(reply).find(|packet| !self.is_current(packet)) {
            Some(stray) if reply == MessageKind::Promise => {
                Mistake::PromisesOther { ballot: stray.message.ballot()?, asked: ballot }
            }
            Some(stray) => Mistake::AcceptsOther(stray.message.proposal()?.clone()),
            None if refuses => Mistake::Refuses { kind: request, ballot },
            None => Mistake::Silent { kind: request, ballot },
        };
        Some(action.blame_silence(mistake))
    }

    /// Blames the step at which the proposer had a majority of these replies, and should have gone on.
    fn blame_waiting(&self, kind: MessageKind) -> Option<Diagnosis> {
        let mut replied = NodeSet::default();
        for action in self.receiving(kind) {
            let is_new = replied.insert(action.received(kind)?.from);
            if is_new && self.is_quorum(replied) {
                return Some(action.blame_silence(Mistake::Waits { kind, have: self.senders(kind).len() }));
            }
        }
        None
    }
}

/// Finds the first request in a ballot that its sender was not given, and that is not below the run's last ballot.
fn made_up_ballot(actions: &[Action<'_>]) -> Option<Diagnosis> {
    let last = actions.iter().rev().find_map(Action::proposes)?;
    actions.iter().find_map(|action| {
        let earlier =
            || actions.iter().filter(|other| other.node == action.node && other.number <= action.number);
        let requests = action.sent(MessageKind::Prepare).chain(action.sent(MessageKind::Accept));
        let mut ballots = requests.filter_map(|packet| packet.message.ballot());
        let ballot = ballots
            .find(|&ballot| ballot >= last && earlier().all(|other| other.proposes() != Some(ballot)))?;
        Some(action.blame(Mistake::ForeignBallot(ballot)))
    })
}
