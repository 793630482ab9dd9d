//! The refinement mapping from single-decree Paxos to the TLA+ specification. Each step is one of its four actions or a
//! stuttering step; `explain` names the action or the violated conjunct.
//!
//! The specification's message set only grows and includes lost messages. It cannot be derived from one simulator
//! state, so `SpecState` is accumulated along the run. The specification omits proposer and learner state.

use protocol::synod::{Config, Message};
use protocol::{Ballot, Map, NodeId, NodeSet, Numbering, Proposal, Set, Setup, Value};
use sim::{Event, Packet, Step, World};
use std::rc::Rc;

/// A ballot of the specification: a natural number, ordered like the run's ballots.
pub type Natural = u64;

/// A vote: the ballot and the value.
pub type Vote = (Natural, Value);

/// A state of the specification.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SpecState {
    /// `maxBal`, by acceptor. `None` stands for −1.
    pub max_bal: Vec<Option<Natural>>,
    /// `maxVBal` and `maxVal`, by acceptor. `None` stands for the specification's −1 and `None`.
    pub max_vote: Vec<Option<Vote>>,
    /// `msgs`: all messages sent so far.
    pub msgs: Set<SpecMessage>,
}

/// A message of the specification. Acceptors are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SpecMessage {
    /// `[type |-> "1a", bal |-> …]`
    OneA(Natural),
    /// `[type |-> "1b", acc |-> …, bal |-> …, mbal |-> …, mval |-> …]`
    OneB(NodeId, Natural, Option<Vote>),
    /// `[type |-> "2a", bal |-> …, val |-> …]`
    TwoA(Natural, Value),
    /// `[type |-> "2b", acc |-> …, bal |-> …, val |-> …]`
    TwoB(NodeId, Natural, Value),
}

/// The specification action that a step maps to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Taken {
    /// No variable of the specification changed.
    Stutter,
    /// `Phase1a(b)`: a ballot starts.
    Phase1a(Natural),
    /// `Phase1b(a)`: an acceptor answers a "1a" message whose ballot is above its promise.
    Phase1b(NodeId, Natural),
    /// `Phase2a(b)`: a value is proposed after a quorum has promised.
    Phase2a {
        /// The proposal's ballot.
        ballot: Natural,
        /// The proposed value.
        value: Value,
        /// The acceptors whose "1b" messages show that the value is safe.
        quorum: NodeSet,
        /// The highest vote that the quorum reports, if any.
        highest: Option<Vote>,
    },
    /// `Phase2b(a)`: an acceptor votes for a "2a" message whose ballot is not below its promise.
    Phase2b(NodeId, Natural, Value),
}

/// The conjunct of the specification that a step does not satisfy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Breach {
    /// More than one message was sent at once, or a variable changed without a message.
    #[error("the step matches no action of the specification")]
    NoAction,
    /// The step answers no message of the previous phase.
    #[error("the step answers no message of the previous phase")]
    NothingToAnswer,
    /// The ballot is too low for the acceptor's promise.
    #[error("the ballot is too low for the acceptor's promise")]
    NotAbovePromise,
    /// The promise does not report the acceptor's last vote.
    #[error("the promise does not report the acceptor's last vote")]
    WrongReport,
    /// Another value was sent for this ballot.
    #[error("another value was already proposed in this ballot")]
    SecondProposal,
    /// No quorum of promises shows that the value is safe.
    #[error("no quorum of promises shows that the value is safe")]
    NotShownSafe,
    /// The step changed a variable that its action must leave unchanged.
    #[error("the step changes a variable that its action leaves unchanged")]
    ElseChanged,
}

impl SpecState {
    /// Returns the initial state, or `None` unless the protocol is single-decree Paxos.
    pub fn start(world: &World) -> Option<Self> {
        let config = config(world)?;
        Some(SpecState::of(world, config, Set::default()))
    }

    /// Returns the specification state after the step that led to `world`.
    #[must_use]
    pub fn after(&self, world: &World, step: &Step) -> Self {
        let mut next = self.clone();
        next.go_on(world, step);
        next
    }

    /// Applies the step that led to `world`.
    pub fn go_on(&mut self, world: &World, step: &Step) {
        let Some(config) = config(world) else { return };
        let mut msgs = std::mem::take(&mut self.msgs);
        for message in step.sent.iter().chain(&step.lost).filter_map(|packet| message(config, packet)) {
            msgs.insert(message);
        }
        *self = SpecState::of(world, config, msgs);
    }

    /// Whether the specification's invariant Consistency holds: no two values are chosen, each by the votes of a quorum in
    /// one ballot.
    pub fn is_consistent(&self, config: &Config) -> bool {
        let votes = self.msgs.iter().filter_map(|message| match message {
            SpecMessage::TwoB(acceptor, ballot, value) => Some((*ballot, value, *acceptor)),
            _ => None,
        });
        let mut ballots: Map<(Natural, &Value), NodeSet> = Map::default();
        for (ballot, value, acceptor) in votes {
            ballots.get_or_insert((ballot, value), NodeSet::default()).insert(acceptor);
        }
        let mut chosen =
            ballots.iter().filter(|(_, acceptors)| config.chooses(**acceptors)).map(|((_, value), _)| *value);
        let first = chosen.next();
        chosen.all(|value| Some(value) == first)
    }

    fn of(world: &World, config: &Config, msgs: Set<SpecMessage>) -> Self {
        let promised = |id: NodeId| world.node(id).promised().map(|ballot| natural(config, ballot));
        let accepted = |id: NodeId| world.node(id).accepted().map(|accepted| vote(config, accepted));
        SpecState {
            max_bal: config.acceptor_ids().map(promised).collect(),
            max_vote: config.acceptor_ids().map(accepted).collect(),
            msgs,
        }
    }
}

/// Maps a ballot to a natural number, preserving order and distinctness.
pub fn natural(config: &Config, ballot: Ballot) -> Natural {
    match config.numbering {
        Numbering::Pairs | Numbering::Named => {
            let proposers = Natural::try_from(config.proposers.len()).unwrap_or(Natural::MAX);
            Natural::from(ballot.round) * proposers + Natural::from(ballot.proposer.0)
        }
        Numbering::Plain | Numbering::Unnumbered => Natural::from(ballot.round),
    }
}

fn config(world: &World) -> Option<&Config> {
    match &**world.setup() {
        Setup::Synod(config) => Some(config),
        _ => None,
    }
}

fn vote(config: &Config, proposal: &Proposal) -> Vote {
    (natural(config, proposal.ballot), proposal.value.clone())
}

/// Maps a message to the specification; `None` if it has no counterpart.
fn message(config: &Config, packet: &Rc<Packet>) -> Option<SpecMessage> {
    let protocol::Message::Synod(message) = &packet.message else { return None };
    let first = config.acceptor_ids().next()?;
    let acceptor = NodeId(packet.from.0.saturating_sub(first.0));
    match message {
        Message::Prepare(n) => Some(SpecMessage::OneA(natural(config, *n))),
        Message::Promise(n, accepted) => {
            let reported = accepted.as_ref().map(|accepted| vote(config, accepted));
            Some(SpecMessage::OneB(acceptor, natural(config, *n), reported))
        }
        Message::Accept(proposal) => {
            let (ballot, value) = vote(config, proposal);
            Some(SpecMessage::TwoA(ballot, value))
        }
        Message::Accepted(proposal) => {
            let (ballot, value) = vote(config, proposal);
            Some(SpecMessage::TwoB(acceptor, ballot, value))
        }
        Message::Success(_) | Message::Reject(..) => None,
    }
}

/// Returns the specification action between two states, or the conjunct that the step violates.
pub fn explain(config: &Config, before: &SpecState, after: &SpecState) -> Result<Taken, Breach> {
    let mut new = after.msgs.iter().filter(|message| !before.msgs.contains(*message));
    let (taken, expected) = match (new.next(), new.next()) {
        (None, _) => (Taken::Stutter, before.clone()),
        (Some(message), None) => action(config, before, message)?,
        _ => return Err(Breach::NoAction),
    };
    if (&expected.max_bal, &expected.max_vote) == (&after.max_bal, &after.max_vote) {
        return Ok(taken);
    }
    Err(if taken == Taken::Stutter { Breach::NoAction } else { Breach::ElseChanged })
}

/// Returns the action that sends a message, and a state with that action's changes to the acceptors' variables.
fn action(config: &Config, before: &SpecState, message: &SpecMessage) -> Result<(Taken, SpecState), Breach> {
    let mut next = before.clone();
    let taken = match message {
        SpecMessage::OneA(ballot) => Taken::Phase1a(*ballot),
        SpecMessage::OneB(acceptor, ballot, reported) => {
            let at = acceptor.index();
            require(before.msgs.contains(&SpecMessage::OneA(*ballot)), Breach::NothingToAnswer)?;
            require(before.max_bal[at].is_none_or(|promised| *ballot > promised), Breach::NotAbovePromise)?;
            require(before.max_vote[at] == *reported, Breach::WrongReport)?;
            next.max_bal[at] = Some(*ballot);
            Taken::Phase1b(*acceptor, *ballot)
        }
        SpecMessage::TwoA(ballot, value) => {
            let is_other =
                |sent: &SpecMessage| matches!(sent, SpecMessage::TwoA(other, _) if other == ballot);
            require(!before.msgs.iter().any(is_other), Breach::SecondProposal)?;
            let (quorum, highest) = shown_safe(config, before, *ballot, value).ok_or(Breach::NotShownSafe)?;
            Taken::Phase2a { ballot: *ballot, value: value.clone(), quorum, highest }
        }
        SpecMessage::TwoB(acceptor, ballot, value) => {
            let at = acceptor.index();
            let asked = before.msgs.contains(&SpecMessage::TwoA(*ballot, value.clone()));
            require(asked, Breach::NothingToAnswer)?;
            require(before.max_bal[at].is_none_or(|promised| *ballot >= promised), Breach::NotAbovePromise)?;
            next.max_bal[at] = Some(*ballot);
            next.max_vote[at] = Some((*ballot, value.clone()));
            Taken::Phase2b(*acceptor, *ballot, value.clone())
        }
    };
    Ok((taken, next))
}

fn require(condition: bool, breach: Breach) -> Result<(), Breach> {
    if condition { Ok(()) } else { Err(breach) }
}

/// Returns acceptors whose promises show that a value is safe at a ballot, and the highest vote that they report.
/// Either they report no vote, or the highest one is for this value.
pub(crate) fn shown_safe(
    config: &Config,
    state: &SpecState,
    ballot: Natural,
    value: &Value,
) -> Option<(NodeSet, Option<Vote>)> {
    let promises: Vec<(NodeId, &Option<Vote>)> = state
        .msgs
        .iter()
        .filter_map(|message| match message {
            SpecMessage::OneB(acceptor, promised, vote) if *promised == ballot => Some((*acceptor, vote)),
            _ => None,
        })
        .collect();
    let matching_votes =
        promises.iter().filter_map(|(_, vote)| vote.as_ref()).filter(|vote| vote.1 == *value);
    let mut limits: Vec<Option<Vote>> = matching_votes.cloned().map(Some).collect();
    limits.sort_unstable();
    limits.insert(0, None);
    limits.into_iter().rev().find_map(|highest| {
        let limit = highest.as_ref().map(|vote| vote.0);
        let fits = promises.iter().filter(|(_, vote)| vote.as_ref().map(|vote| vote.0) <= limit);
        let quorum: NodeSet = fits.map(|(acceptor, _)| *acceptor).collect();
        config.may_lead(quorum).then_some((quorum, highest))
    })
}

/// Returns the actions that enabled events would perform, each with those events.
pub fn enabled_actions(world: &World, state: &SpecState) -> Vec<(Taken, Vec<Event>)> {
    let Some(config) = config(world) else { return Vec::new() };
    let mut actions: Vec<(Taken, Vec<Event>)> = Vec::new();
    for event in world.progress() {
        let Ok((next, step)) = world.step(&event) else { continue };
        match explain(config, state, &state.after(&next, &step)) {
            Ok(Taken::Stutter) | Err(_) => {}
            Ok(taken) => match actions.iter_mut().find(|(known, _)| *known == taken) {
                Some((_, events)) => events.push(event),
                None => actions.push((taken, vec![event])),
            },
        }
    }
    actions
}
