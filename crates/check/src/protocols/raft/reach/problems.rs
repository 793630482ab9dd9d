//! Seeded "Can these Raft logs occur?" problems.

use super::obstacle::Obstacle;
use super::table::TermTable;
use protocol::raft::Term;
use sim::SeededRng;

/// A table that needs a longer search is too hard to solve by hand.
const BUDGET: u32 = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Answer {
    Reachable,
    NoElection,
    LogsMismatch,
}

/// Generates four tables in random order. With five servers, an election is very rarely the obstacle, because later
/// leaders can bring the voters their entries.
pub fn raft_problems(seed: u32) -> Vec<TermTable> {
    let mut rng = SeededRng::for_exercise(seed.rotate_left(16) ^ 1);
    let mut kinds =
        [(3, Answer::Reachable), (5, Answer::Reachable), (3, Answer::NoElection), (5, Answer::LogsMismatch)];
    rng.shuffle(&mut kinds);
    let table = |(servers, answer)| {
        let draw = || {
            let mut table = random_table(&mut rng, servers);
            let log = &mut table.logs[rng.within(0..=servers - 1)];
            if answer == Answer::LogsMismatch && log.len() > 2 {
                let at = rng.within(1..=log.len() - 2);
                log[at] = log[at - 1];
            }
            table
        };
        std::iter::repeat_with(draw).find(|table| is_problem(table, answer))
    };
    kinds.into_iter().filter_map(table).collect()
}

/// Lets any server lead each term, without an election.
fn random_table(rng: &mut SeededRng, servers: usize) -> TermTable {
    let mut logs: Vec<Vec<Term>> = vec![Vec::new(); servers];
    for term in 1..=4 {
        let leader = rng.within(0..=servers - 1);
        logs[leader].extend(std::iter::repeat_n(term, rng.within(0..=2)));
        let sent = logs[leader].clone();
        for log in &mut logs {
            let prefix = &sent[..rng.within(0..=2 * sent.len()).min(sent.len())];
            if !log.starts_with(prefix) {
                *log = prefix.to_vec();
            }
        }
    }
    TermTable { logs }
}

/// A table is trivial unless two logs conflict. A run with a leader that leaves no entry would be hard to find by hand.
fn is_problem(table: &TermTable, answer: Answer) -> bool {
    let conflicts = |a: &Vec<Term>| table.logs.iter().any(|b| !a.starts_with(b) && !b.starts_with(a));
    let is_electable = |term| table.has_majority_without(table.objectors(term));
    table.terms().len() >= 3
        && table.logs.iter().all(|log| (1..=5).contains(&log.len()))
        && table.logs.iter().any(conflicts)
        && table.terms().into_iter().all(is_electable) != (answer == Answer::NoElection)
        && match table.plan(&mut { BUDGET }) {
            Ok(Ok(plan)) => answer == Answer::Reachable && plan.len() == table.terms().len(),
            Ok(Err(Obstacle::Election(term))) => answer == Answer::NoElection && !is_electable(term),
            Ok(Err(Obstacle::TwoBeginnings(..))) => answer == Answer::LogsMismatch,
            _ => false,
        }
}
