//! A line-by-line transcription of `static/spec/Paxos.tla` with sets of messages. The packed search must produce the
//! same counts. This version is slow but simple, so that it can be compared with the specification.

use paxoscope::check::spec::{Broken, Constants, SpecOptions, explore_spec};
use std::collections::BTreeSet;

type Ballot = i32;
type Value = u32;
type Acceptor = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Message {
    OneA { bal: Ballot },
    OneB { acc: Acceptor, bal: Ballot, mbal: Ballot, mval: Option<Value> },
    TwoA { bal: Ballot, val: Value },
    TwoB { acc: Acceptor, bal: Ballot, val: Value },
}

/// The specification's four variables.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    max_bal: Vec<Ballot>,
    max_v_bal: Vec<Ballot>,
    max_val: Vec<Option<Value>>,
    msgs: BTreeSet<Message>,
}

/// The specification's four constants.
struct Model {
    acceptors: Vec<Acceptor>,
    values: Vec<Value>,
    quorums: Vec<BTreeSet<Acceptor>>,
    ballots: Vec<Ballot>,
}

impl Model {
    fn new(constants: Constants) -> Self {
        let acceptors: Vec<Acceptor> = (0..constants.acceptors as usize).collect();
        let subsets = (0..1_usize << acceptors.len())
            .map(|bits| acceptors.iter().copied().filter(|acceptor| bits >> acceptor & 1 == 1).collect());
        let quorums =
            subsets.filter(|set: &BTreeSet<Acceptor>| set.len() == acceptors.len() / 2 + 1).collect();
        let ballots = 0..Ballot::try_from(constants.ballots).expect("the value fits");
        Model { acceptors, values: (0..constants.values).collect(), quorums, ballots: ballots.collect() }
    }

    fn init(&self) -> State {
        let count = self.acceptors.len();
        State {
            max_bal: vec![-1; count],
            max_v_bal: vec![-1; count],
            max_val: vec![None; count],
            msgs: BTreeSet::new(),
        }
    }

    /// Implements `Next`, returning one state for each way to satisfy it.
    fn next(&self, state: &State) -> Vec<State> {
        let mut next = Vec::new();
        for &ballot in &self.ballots {
            phase_1a(state, ballot, &mut next);
            self.values.iter().for_each(|&value| self.phase_2a(state, ballot, value, &mut next));
        }
        for &acceptor in &self.acceptors {
            phase_1b(state, acceptor, &mut next);
            phase_2b(state, acceptor, &mut next);
        }
        next
    }

    fn phase_2a(&self, state: &State, b: Ballot, v: Value, next: &mut Vec<State>) {
        if state.msgs.iter().any(|m| matches!(m, Message::TwoA { bal, .. } if *bal == b)) {
            return;
        }
        for quorum in &self.quorums {
            let promises: Vec<_> = state
                .msgs
                .iter()
                .filter_map(|m| match m {
                    Message::OneB { acc, bal, mbal, mval } if quorum.contains(acc) && *bal == b => {
                        Some((*acc, *mbal, *mval))
                    }
                    _ => None,
                })
                .collect();
            if !quorum.iter().all(|a| promises.iter().any(|(acc, ..)| acc == a)) {
                continue;
            }
            let votes: Vec<_> = promises.iter().filter(|(_, mbal, _)| *mbal != -1).collect();
            if votes.is_empty() {
                next.push(state.send(Message::TwoA { bal: b, val: v }));
            }
            for (_, mbal, mval) in &votes {
                if *mval == Some(v) && votes.iter().all(|(_, nbal, _)| mbal >= nbal) {
                    next.push(state.send(Message::TwoA { bal: b, val: v }));
                }
            }
        }
    }

    fn is_chosen(&self, state: &State, v: Value) -> bool {
        let voted = |acc, bal| state.msgs.contains(&Message::TwoB { acc, bal, val: v });
        let chosen_in = |b| self.quorums.iter().any(|quorum| quorum.iter().all(|&a| voted(a, b)));
        self.ballots.iter().any(|&b| chosen_in(b))
    }

    fn is_consistent(&self, state: &State) -> bool {
        self.values.iter().filter(|&&value| self.is_chosen(state, value)).count() <= 1
    }
}

impl State {
    fn send(&self, message: Message) -> State {
        let mut next = self.clone();
        next.msgs.insert(message);
        next
    }
}

fn phase_1a(state: &State, b: Ballot, next: &mut Vec<State>) {
    if !state.msgs.contains(&Message::OneA { bal: b }) {
        next.push(state.send(Message::OneA { bal: b }));
    }
}

fn phase_1b(state: &State, a: Acceptor, next: &mut Vec<State>) {
    for m in &state.msgs {
        if let Message::OneA { bal } = *m
            && bal > state.max_bal[a]
        {
            let report = Message::OneB { acc: a, bal, mbal: state.max_v_bal[a], mval: state.max_val[a] };
            let mut after = state.send(report);
            after.max_bal[a] = bal;
            next.push(after);
        }
    }
}

fn phase_2b(state: &State, a: Acceptor, next: &mut Vec<State>) {
    for m in &state.msgs {
        if let Message::TwoA { bal, val } = *m
            && bal >= state.max_bal[a]
        {
            let mut after = state.send(Message::TwoB { acc: a, bal, val });
            after.max_bal[a] = bal;
            after.max_v_bal[a] = bal;
            after.max_val[a] = Some(val);
            next.push(after);
        }
    }
}

/// Returns the numbers of distinct and generated states, and the depth, as TLC counts them.
fn explore(constants: Constants) -> (u64, u64, u32) {
    let model = Model::new(constants);
    let mut seen = BTreeSet::from([model.init()]);
    let (mut level, mut generated, mut depth) = (vec![model.init()], 1, 0);
    while !level.is_empty() {
        depth += 1;
        let mut found = Vec::new();
        for state in &level {
            assert!(model.is_consistent(state), "{state:?}");
            for next in model.next(state) {
                generated += 1;
                if seen.insert(next.clone()) {
                    found.push(next);
                }
            }
        }
        level = found;
    }
    (seen.len() as u64, generated, depth)
}

#[test]
fn packed_search_matches_set_based_counts() {
    for [acceptors, values, ballots] in
        [[1, 1, 1], [1, 2, 3], [2, 2, 2], [2, 3, 2], [3, 1, 2], [3, 2, 1], [3, 2, 2], [4, 2, 1]]
    {
        let constants = Constants { acceptors, values, ballots };
        let options =
            SpecOptions { constants, symmetry: false, broken: Broken::Nothing, states_max: 1_000_000 };
        let packed = explore_spec(&options).expect("valid constants");
        let counts = (packed.distinct, packed.generated, packed.depth);
        assert_eq!(counts, explore(constants), "{constants:?}");
    }
}
