//! Single-decree Paxos as Stateright actors, with the rules of `protocol/synod` and nothing more: proposers A and B,
//! three acceptors, and one learner that the acceptors notify directly.
//!
//! For the state counts to match, this model must distinguish the same states as the simulator:
//!
//! - Starting a ballot, and proposing once a quorum has promised, are separate steps, modelled as timers.
//! - An ignored message is still consumed. Stateright leaves it in the network unless the actor's state is
//!   *written*, so [`Cow::to_mut`] is called for every message.
//! - Stateright's history records every proposal and acceptance, which the properties need.
//! - If messages can be lost, the history counts undelivered messages, which gives the number of losses.

use stateright::Expectation;
use stateright::actor::{
    Actor, ActorModel, ActorModelState, Envelope, Id, LossyNetwork, Network, Out, model_timeout,
};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

const PROPOSERS: usize = 2;
const ACCEPTORS: usize = 3;
const QUORUM: usize = 2;

/// The parameters of the model.
#[derive(Clone, Copy, Debug)]
pub struct Cluster {
    /// The number of ballots that each proposer may start.
    pub ballots: u32,
    /// The maximum number of lost messages.
    pub losses: usize,
}

/// A ballot. The first proposer owns the odd ballots and the second the even ones.
type Ballot = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    ballot: Ballot,
    value: char,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Prepare(Ballot),
    Promise(Ballot, Option<Proposal>),
    Accept(Proposal),
    Accepted(Proposal),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A proposer starts its next ballot.
    Open,
    /// A proposer with a quorum of promises proposes.
    Propose,
}

/// An actor's role. A proposer also has its first ballot, its own value and its number of ballots.
#[derive(Clone, Copy, Debug)]
pub enum Node {
    Proposer { first: Ballot, wants: char, ballots: u32 },
    Acceptor,
    Learner,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Proposer(Proposer),
    Acceptor { promised: Ballot, accepted: Option<Proposal> },
    Learner { votes: BTreeMap<Proposal, BTreeSet<Id>>, learned: Option<char> },
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Proposer {
    ballot: Ballot,
    promises: BTreeSet<Id>,
    reported: Option<Proposal>,
    proposal: Option<Proposal>,
    acceptances: BTreeSet<Id>,
}

/// Every proposal and acceptance so far. On a lossy network, it also counts the messages that are in flight or lost.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    proposed: BTreeSet<Proposal>,
    accepted: BTreeSet<(Proposal, Id)>,
    undelivered: usize,
}

impl Actor for Node {
    type Msg = Message;
    type State = State;
    type Timer = Timer;
    type Storage = ();
    type Random = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> State {
        match self {
            Node::Proposer { .. } => {
                out.set_timer(Timer::Open, model_timeout());
                State::Proposer(Proposer::default())
            }
            Node::Acceptor => State::Acceptor { promised: 0, accepted: None },
            Node::Learner => State::Learner { votes: BTreeMap::new(), learned: None },
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<State>, timer: &Timer, out: &mut Out<Self>) {
        let (&Node::Proposer { first, wants, ballots }, State::Proposer(proposer)) = (self, state.to_mut())
        else {
            return;
        };
        let message = match timer {
            Timer::Open => {
                let ballot = if proposer.ballot == 0 { first } else { proposer.ballot + 2 };
                *proposer = Proposer { ballot, ..Proposer::default() };
                out.cancel_timer(Timer::Propose);
                if ballot + 2 < first + 2 * ballots {
                    out.set_timer(Timer::Open, model_timeout());
                }
                Message::Prepare(ballot)
            }
            Timer::Propose => {
                let value = proposer.reported.map_or(wants, |reported| reported.value);
                let proposal = Proposal { ballot: proposer.ballot, value };
                proposer.proposal = Some(proposal);
                Message::Accept(proposal)
            }
        };
        for acceptor in PROPOSERS..PROPOSERS + ACCEPTORS {
            out.send(acceptor.into(), message);
        }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<State>, from: Id, message: Message, out: &mut Out<Self>) {
        match (state.to_mut(), message) {
            (State::Acceptor { promised, accepted }, Message::Prepare(ballot)) if ballot > *promised => {
                *promised = ballot;
                out.send(from, Message::Promise(ballot, *accepted));
            }
            (State::Acceptor { promised, accepted }, Message::Accept(proposal))
                if proposal.ballot >= *promised =>
            {
                *promised = proposal.ballot;
                *accepted = Some(proposal);
                out.send(Id::from(PROPOSERS + ACCEPTORS), Message::Accepted(proposal));
                out.send(from, Message::Accepted(proposal));
            }
            (State::Proposer(proposer), Message::Promise(ballot, reported))
                if ballot == proposer.ballot && proposer.proposal.is_none() =>
            {
                proposer.promises.insert(from);
                proposer.reported = proposer.reported.max(reported);
                if proposer.promises.len() == QUORUM {
                    out.set_timer(Timer::Propose, model_timeout());
                }
            }
            (State::Proposer(proposer), Message::Accepted(proposal))
                if proposer.proposal == Some(proposal) =>
            {
                proposer.acceptances.insert(from);
            }
            (State::Learner { votes, learned }, Message::Accepted(proposal)) => {
                let voters = votes.entry(proposal).or_default();
                voters.insert(from);
                if voters.len() >= QUORUM {
                    learned.get_or_insert(proposal.value);
                }
            }
            _ => {}
        }
    }
}

impl Cluster {
    /// Builds the Stateright model.
    pub fn model(self) -> ActorModel<Node, Self, History> {
        let proposer = |first, wants| Node::Proposer { first, wants, ballots: self.ballots };
        ActorModel::new(self, History::default())
            .actors([proposer(1, 'f'), proposer(2, 'b')])
            .actors([Node::Acceptor; ACCEPTORS])
            .actor(Node::Learner)
            .init_network(Network::new_unordered_nonduplicating([]))
            .lossy_network(if self.losses > 0 { LossyNetwork::Yes } else { LossyNetwork::No })
            .record_msg_out(sent)
            .record_msg_in(arrived)
            .within_boundary(|cluster, state| {
                cluster.losses == 0 || state.history.undelivered - state.network.len() <= cluster.losses
            })
            .property(Expectation::Always, "agreement", |_, state| agreement_holds(state))
    }
}

fn sent(cluster: &Cluster, history: &History, envelope: Envelope<&Message>) -> Option<History> {
    let is_new = match envelope.msg {
        Message::Accept(proposal) => !history.proposed.contains(proposal),
        Message::Accepted(proposal) => !history.accepted.contains(&(*proposal, envelope.src)),
        _ => false,
    };
    if !is_new && cluster.losses == 0 {
        return None;
    }
    let mut history = history.clone();
    match *envelope.msg {
        Message::Accept(proposal) => drop(history.proposed.insert(proposal)),
        Message::Accepted(proposal) => drop(history.accepted.insert((proposal, envelope.src))),
        _ => {}
    }
    history.undelivered += usize::from(cluster.losses > 0);
    Some(history)
}

fn arrived(cluster: &Cluster, history: &History, _: Envelope<&Message>) -> Option<History> {
    (cluster.losses > 0).then(|| History { undelivered: history.undelivered - 1, ..history.clone() })
}

/// Whether at most one value is chosen. The votes for a proposal are adjacent in the set.
fn agreement_holds(state: &ActorModelState<Node, History>) -> bool {
    let mut chosen = None;
    let mut last = None;
    for (proposal, _) in &state.history.accepted {
        if last.replace(proposal) == Some(proposal)
            && chosen.replace(proposal.value).is_some_and(|value| value != proposal.value)
        {
            return false;
        }
    }
    true
}
