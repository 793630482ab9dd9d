//! Seeded "Can these logs occur?" problems. Their answers are the same whether or not the leaders are among the servers.

use super::{LogObstacle, LogTable};
use crate::protocols::ladder::witness;
use crate::{LastVote, VoteTable};
use protocol::{Set, Value};
use sim::SeededRng;

const SERVERS: usize = 3;
/// The two commands that compete for each slot.
const COMMANDS: [[&str; 2]; 3] = [["a", "b"], ["p", "q"], ["x", "y"]];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Reachable,
    ImpossibleSlot,
    ImpossibleBallot,
}

/// Generates four tables in random order: two that are reachable, one with an impossible slot, and one whose slots are
/// possible only apart.
pub fn log_problems(seed: u32) -> Vec<LogTable> {
    log_tables(seed).collect()
}

/// Like [`log_problems`], but searches for a table only when it is needed.
pub fn log_tables(seed: u32) -> impl Iterator<Item = LogTable> {
    let mut rng = SeededRng::for_exercise(!seed);
    let mut kinds = [Kind::Reachable, Kind::Reachable, Kind::ImpossibleSlot, Kind::ImpossibleBallot];
    rng.shuffle(&mut kinds);
    let table =
        move |wanted| std::iter::repeat_with(|| random_table(&mut rng)).find(|table| has_kind(table, wanted));
    kinds.into_iter().filter_map(table)
}

/// Returns a table with one command per slot and ballot, in which the owner of each ballot has voted.
fn random_table(rng: &mut SeededRng) -> LogTable {
    let mut rows = vec![Vec::new(); SERVERS];
    for commands in COMMANDS {
        let mut votes = vec![None; SERVERS];
        for (ballot, owner) in (1..=4).zip((0..SERVERS).cycle()) {
            let vote = LastVote { ballot, value: Value::new(commands[rng.within(0..=1)]) };
            let is_proposed = rng.up_to(1) == 0;
            for (server, held) in votes.iter_mut().enumerate() {
                if is_proposed && (server == owner || rng.up_to(2) == 0) {
                    *held = Some(vote.clone());
                }
            }
        }
        rows.iter_mut().zip(votes).for_each(|(row, vote)| row.push(vote));
    }
    LogTable(rows)
}

fn has_kind(table: &LogTable, wanted: Kind) -> bool {
    let target = table.target();
    let commands =
        |slot: &Vec<Vec<LastVote>>| slot.iter().flatten().map(|vote| &vote.value).collect::<Set<_>>().len();
    // A table without a conflict is trivial.
    let is_interesting = target.slots.len() == COMMANDS.len()
        && target.slots.iter().all(|slot| commands(slot) > 0)
        && target.slots.iter().any(|slot| commands(slot) > 1);
    is_interesting
        && match target.plan(&mut { VoteTable::STATES_MAX }) {
            Ok(Ok(_)) => wanted == Kind::Reachable && witness::for_table(&target).is_some(),
            Ok(Err(LogObstacle::Slot(..))) => wanted == Kind::ImpossibleSlot,
            Ok(Err(LogObstacle::Ballot(_))) => wanted == Kind::ImpossibleBallot,
            Err(_) => false,
        }
}
