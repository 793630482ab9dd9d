//! A Stateright model of `static/spec/Paxos.tla`, in the style of Stateright's examples: messages form an ordered set,
//! and acceptors are structs. It omits the steps that change nothing, which TLC counts as generated states.

use stateright::{Model, Property};
use std::collections::BTreeSet;

const ACCEPTORS: u8 = 3;
const VALUES: u8 = 2;
const QUORUMS: [[u8; 2]; 3] = [[0, 1], [0, 2], [1, 2]];

/// The specification with three acceptors, two values and a configurable number of ballots.
#[derive(Clone, Copy, Debug)]
pub struct Specification {
    /// The number of ballots.
    pub ballots: u8,
}

/// The values of the specification's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    acceptors: [Acceptor; ACCEPTORS as usize],
    messages: BTreeSet<Message>,
}

/// An acceptor's state: `promised` is `maxBal`, and `vote` holds `maxVBal` and `maxVal`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Acceptor {
    promised: Option<u8>,
    vote: Option<Vote>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Vote {
    ballot: u8,
    value: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Message {
    Phase1a { ballot: u8 },
    Phase1b { ballot: u8, acceptor: u8, vote: Option<Vote> },
    Phase2a(Vote),
    Phase2b(Vote, u8),
}

/// An action of the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Starts a ballot.
    Phase1a(u8),
    /// An acceptor promises a ballot.
    Phase1b(u8, u8),
    /// Proposes a value in a ballot.
    Phase2a(u8, u8),
    /// An acceptor votes for a value in a ballot.
    Phase2b(u8, u8, u8),
}

impl Model for Specification {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let mut started = 0_u32;
        let mut proposed = 0_u32;
        for message in &state.messages {
            match *message {
                Message::Phase1a { ballot } => {
                    started |= 1 << ballot;
                    let is_enabled = |a: &u8| state.acceptors[usize::from(*a)].promised < Some(ballot);
                    actions.extend((0..ACCEPTORS).filter(is_enabled).map(|a| Action::Phase1b(a, ballot)));
                }
                Message::Phase2a(vote) => {
                    proposed |= 1 << vote.ballot;
                    let is_enabled = |a: &u8| {
                        let acceptor = state.acceptors[usize::from(*a)];
                        acceptor.promised <= Some(vote.ballot) && acceptor.vote != Some(vote)
                    };
                    let votes = (0..ACCEPTORS).filter(is_enabled);
                    actions.extend(votes.map(|a| Action::Phase2b(a, vote.ballot, vote.value)));
                }
                _ => {}
            }
        }
        actions.extend((0..self.ballots).filter(|b| started >> b & 1 == 0).map(Action::Phase1a));
        for ballot in (0..self.ballots).filter(|b| started >> b & 1 == 1 && proposed >> b & 1 == 0) {
            let safe = state.safe_at(ballot);
            let is_safe = |value: &u8| safe[usize::from(*value)];
            actions.extend((0..VALUES).filter(is_safe).map(|value| Action::Phase2a(ballot, value)));
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut state = before.clone();
        let message = match action {
            Action::Phase1a(ballot) => Message::Phase1a { ballot },
            Action::Phase1b(a, ballot) => {
                let acceptor = &mut state.acceptors[usize::from(a)];
                acceptor.promised = Some(ballot);
                Message::Phase1b { ballot, acceptor: a, vote: acceptor.vote }
            }
            Action::Phase2a(ballot, value) => Message::Phase2a(Vote { ballot, value }),
            Action::Phase2b(a, ballot, value) => {
                let vote = Vote { ballot, value };
                state.acceptors[usize::from(a)] = Acceptor { promised: Some(ballot), vote: Some(vote) };
                Message::Phase2b(vote, a)
            }
        };
        state.messages.insert(message);
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("consistency", |_, state: &State| state.is_consistent())]
    }
}

impl State {
    /// Returns, for each value, whether it is safe to propose in a ballot.
    fn safe_at(&self, ballot: u8) -> [bool; VALUES as usize] {
        // Each acceptor's promise for this ballot, if it sent one.
        let mut promises = [None; ACCEPTORS as usize];
        for message in &self.messages {
            match *message {
                Message::Phase1b { ballot: other, acceptor, vote } if other == ballot => {
                    promises[usize::from(acceptor)] = Some(vote);
                }
                _ => {}
            }
        }
        let mut safe = [false; VALUES as usize];
        for [a, b] in QUORUMS {
            let (Some(a), Some(b)) = (promises[usize::from(a)], promises[usize::from(b)]) else { continue };
            match a.max(b) {
                Some(vote) => safe[usize::from(vote.value)] = true,
                None => safe = [true; VALUES as usize],
            }
        }
        safe
    }

    /// Whether at most one value is chosen. The votes of a ballot are adjacent in the set.
    fn is_consistent(&self) -> bool {
        let mut chosen = None;
        let mut last = None;
        for message in &self.messages {
            let Message::Phase2b(vote, _) = message else { continue };
            if last.replace(vote) == Some(vote) && chosen.replace(vote.value).is_some_and(|v| v != vote.value)
            {
                return false;
            }
        }
        true
    }
}
