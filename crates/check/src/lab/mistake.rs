//! Finds the first step of a failing run at which a node departs from Paxos.
//!
//! It reads only the messages, so it works for any code. It never decides a verdict: a safe program may depart from Paxos
//! too. In a run that has no step to spare, the first departure is almost always the cause.

use super::diagnosis::{Action, Diagnosis, Mistake};
use super::{Requirement, first_error, stall};
use protocol::{Ballot, Message, MessageKind, NodeId, NodeSet, Proposal, Value, script};
use sim::{Event, History, Packet};

/// Explains a run whose current branch fails a requirement.
pub fn diagnose(requirement: Requirement, history: &History) -> Diagnosis {
    let moments: Vec<_> = history.line().iter().map(|&id| history.moment(id)).collect();
    let last = moments.len() - 1;
    let end = &moments[moments.len() - 1].world;
    let action = |number: usize| {
        let step = moments[number].step.as_deref()?;
        Some(Action {
            number,
            node: step.place()?,
            step,
            before: &moments[number - 1].world,
            after: &moments[number].world,
        })
    };
    let actions: Vec<Action<'_>> = (1..=last).filter_map(action).collect();
    let found = match first_error(end) {
        Some((node, error)) => Some(Diagnosis { step: last, node, mistake: Mistake::Error(error.clone()) }),
        None if requirement.is_progress() => stall::diagnose(&actions, end),
        None => {
            let at = |index: usize| {
                let past: Vec<&Action<'_>> =
                    actions[..=index].iter().filter(|other| other.node == actions[index].node).collect();
                actions[index].rules().find_map(|rule| Past(&past).check(rule))
            };
            (0..actions.len()).find_map(at)
        }
    };
    let node = actions.last().map_or(NodeId(0), |action| action.node);
    found.unwrap_or(Diagnosis { step: last, node, mistake: Mistake::Unknown })
}

/// A node's steps up to and including the one that is examined.
#[derive(Clone, Copy)]
struct Past<'a>(&'a [&'a Action<'a>]);

impl<'a> Past<'a> {
    fn now(self) -> &'a Action<'a> {
        self.0[self.0.len() - 1]
    }

    fn earlier(self) -> impl DoubleEndedIterator<Item = &'a Action<'a>> {
        self.0[..self.0.len() - 1].iter().copied()
    }

    fn check(self, rule: &script::Rule) -> Option<Diagnosis> {
        match rule {
            script::Rule::Promise { n } => self.check_promise(*n, None),
            script::Rule::Report { n, vote } => self.check_promise(*n, Some(vote)),
            script::Rule::Accepted { proposal } => self.check_vote(proposal),
            script::Rule::Prepare { n } => self.check_ballot(*n),
            script::Rule::Accept { proposal } => {
                self.check_ballot(proposal.ballot).or_else(|| self.check_accept(proposal))
            }
            script::Rule::Decide { value } => self.check_decision(value),
            _ => None,
        }
    }

    /// Returns the node's earlier message of this kind with the highest ballot, and the first step that sent one.
    fn highest_sent(self, kind: MessageKind) -> Option<(usize, &'a Message)> {
        let sent = self
            .earlier()
            .flat_map(|action| action.sent(kind).map(|packet| (action.number, &packet.message)));
        sent.rev().max_by_key(|(_, message)| message.ballot())
    }

    /// Returns the step of a crash after `since` that erased some of the node's state.
    fn crash_after(self, since: usize) -> Option<usize> {
        let erases = |action: &&Action<'_>| {
            action.number > since && matches!(action.step.event, Event::Crash(_)) && action.changes_state()
        };
        self.earlier().find(erases).map(|action| action.number)
    }

    /// Returns the node's step with this number, if it left the state unchanged.
    fn forgetful(self, step: usize) -> Option<&'a Action<'a>> {
        self.earlier().find(|action| action.number == step && !action.changes_state())
    }

    fn check_promise(self, ballot: Ballot, reported: Option<&Proposal>) -> Option<Diagnosis> {
        let now = self.now();
        if let Some(asked) = now
            .received(MessageKind::Prepare)
            .and_then(|prepare| prepare.message.ballot())
            .filter(|asked| *asked > ballot)
        {
            return Some(now.blame(Mistake::PromisesOther { ballot, asked }));
        }
        let last = self.highest_sent(MessageKind::Accepted);
        let vote = last.and_then(|(_, message)| message.proposal());
        if let Some((action, vote)) =
            last.and_then(|(step, _)| self.forgetful(step)).zip(vote).filter(|_| reported != vote)
        {
            return Some(action.blame(Mistake::ForgetsVote(vote.clone())));
        }
        let crash = last.and_then(|(step, _)| self.crash_after(step));
        let mistake = Mistake::Misreports { ballot, reported: reported.cloned(), vote: vote.cloned(), crash };
        (reported != vote).then(|| now.blame(mistake))
    }

    fn check_vote(self, proposal: &Proposal) -> Option<Diagnosis> {
        let now = self.now();
        let ballot = proposal.ballot;
        let has_proposal = |packet: &Packet| packet.message.proposal() == Some(proposal);
        if !self.0.iter().any(|action| action.received(MessageKind::Accept).is_some_and(has_proposal)) {
            let mistake = if now.changes_state() { Mistake::AcceptsOther } else { Mistake::FakesRefusal };
            return Some(now.blame(mistake(proposal.clone())));
        }
        if self.earlier().any(|action| action.sent(MessageKind::Accepted).any(has_proposal)) {
            return None;
        }
        let above = |kind| {
            let (step, message) = self.highest_sent(kind)?;
            Some((step, message.ballot().filter(|sent| *sent > ballot)?, self.crash_after(step)))
        };
        let Some((since, promised, crash)) = above(MessageKind::Promise) else {
            let (_, voted, crash) = above(MessageKind::Accepted)?;
            return Some(now.blame(Mistake::AcceptsLower { ballot, voted, crash }));
        };
        if let Some(action) = self.forgetful(since) {
            return Some(action.blame(Mistake::ForgetsPromise { promised, ballot }));
        }
        // The promise may have been lowered by a prepare in between.
        let lowers = |action: &'a Action<'a>| {
            let ballot =
                action.received(MessageKind::Prepare)?.message.ballot().filter(|asked| *asked < promised)?;
            (action.number > since && crash.is_none() && !action.is_ignored())
                .then(|| action.blame(Mistake::PromisesLower { ballot, promised }))
        };
        self.earlier().find_map(lowers).or(Some(now.blame(Mistake::BreaksPromise {
            ballot,
            promised,
            crash,
        })))
    }

    fn check_ballot(self, ballot: Ballot) -> Option<Diagnosis> {
        self.0
            .iter()
            .all(|action| action.proposes() != Some(ballot))
            .then(|| self.now().blame(Mistake::ForeignBallot(ballot)))
    }

    /// The replies of a kind that the proposer has received.
    fn replies(self, kind: MessageKind) -> impl Iterator<Item = &'a Packet> + Clone {
        self.0.iter().filter_map(move |action| action.received(kind))
    }

    /// Returns the first step since the last proposal at which the proposer took a repeated or outdated reply into account.
    fn miscount(self, kind: MessageKind) -> Option<Diagnosis> {
        let start = self.0.iter().rposition(|action| action.proposes().is_some())?;
        let ballot = self.0[start].proposes()?;
        let mut counted = NodeSet::default();
        self.0[start..].iter().filter(|action| !action.is_ignored()).find_map(|action| {
            // A refusal is miscounted if it completes a quorum, or runs the handler for votes.
            let is_counted =
                |reply: &&Packet| reply.message.kind() == kind || action.number == self.now().number;
            if let Some(refusal) = action.received(MessageKind::Reject).filter(is_counted) {
                return Some(action.blame(Mistake::CountsRefusal { from: refusal.from }));
            }
            let Packet { from, message, .. } = action.received(kind)?;
            match message.ballot()? {
                stale if stale != ballot => {
                    Some(action.blame(Mistake::CountsStale { kind, from: *from, stale, ballot }))
                }
                _ => {
                    (!counted.insert(*from)).then(|| action.blame(Mistake::CountsTwice { kind, from: *from }))
                }
            }
        })
    }

    /// Phase 2a needs promises from a majority, one value per ballot, and a value that the promises allow.
    fn check_accept(self, proposal: &Proposal) -> Option<Diagnosis> {
        let now = self.now();
        let ballot = proposal.ballot;
        let promisers: NodeSet = self.promises(ballot).map(|promise| promise.from).collect();
        if !now.before.setup().chooses(promisers) {
            let too_early = now.blame(Mistake::AcceptsEarly { ballot, have: promisers.len() });
            return self.miscount(MessageKind::Promise).or(Some(too_early));
        }
        self.check_single_value(proposal).or_else(|| self.check_adoption(proposal))
    }

    fn promises(self, ballot: Ballot) -> impl Iterator<Item = &'a Packet> {
        self.replies(MessageKind::Promise).filter(move |promise| promise.message.ballot() == Some(ballot))
    }

    fn check_single_value(self, proposal: &Proposal) -> Option<Diagnosis> {
        let accepts = self.earlier().flat_map(|action| action.sent(MessageKind::Accept));
        let mut sent = accepts.filter_map(|accept| accept.message.proposal());
        let first = sent.find(|other| other.ballot == proposal.ballot && other.value != proposal.value)?;
        Some(
            self.now().blame(Mistake::SecondValue { proposal: proposal.clone(), first: first.value.clone() }),
        )
    }

    fn check_adoption(self, proposal: &Proposal) -> Option<Diagnosis> {
        let now = self.now();
        let promises = || self.promises(proposal.ballot);
        let voted_in = |promise: &Packet| promise.message.proposal().map(|vote| vote.ballot);
        let quorum_reports_at_most = |limit: Option<Ballot>| {
            let within_limit = promises().filter(|promise| voted_in(promise) <= limit);
            now.before.setup().chooses(within_limit.map(|promise| promise.from).collect())
        };
        // The proposer may use any majority of its promises, so a vote need only be the highest in one.
        let mut votes = promises().filter_map(|promise| promise.message.proposal());
        if votes.any(|vote| vote.value == proposal.value && quorum_reports_at_most(Some(vote.ballot))) {
            return None;
        }
        let is_free_to_choose = quorum_reports_at_most(None);
        if !is_free_to_choose
            && let Some(highest) = promises().max_by_key(|promise| voted_in(promise))
            && let Some(vote) = highest.message.proposal().cloned()
        {
            let mistake = Mistake::IgnoresVote { proposal: proposal.clone(), vote, from: highest.from };
            return Some(now.blame(mistake));
        }
        let is_invented = !now.before.ledger().proposed.contains(&proposal.value);
        is_invented.then(|| now.blame(Mistake::InventsValue(proposal.clone())))
    }

    fn check_decision(self, value: &Value) -> Option<Diagnosis> {
        let now = self.now();
        let ledger = self.now().before.ledger();
        if ledger.chosen_values().contains(&value) {
            return None;
        }
        let replies = self.replies(MessageKind::Accepted);
        let voters = |of: &Packet| {
            replies
                .clone()
                .filter(|reply| reply.message == of.message)
                .map(|reply| reply.from)
                .collect::<NodeSet>()
        };
        let best = replies.clone().map(voters).max_by_key(|nodes| nodes.len()).unwrap_or_default();
        match ledger.chosen_value() {
            Some(chosen) if now.before.setup().chooses(best) => {
                Some(now.blame(Mistake::DecidesOther { value: value.clone(), chosen: chosen.clone() }))
            }
            _ => self
                .miscount(MessageKind::Accepted)
                .or(Some(now.blame(Mistake::DecidesEarly { value: value.clone(), have: best.len() }))),
        }
    }
}
