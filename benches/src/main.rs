//! One search, timed, in a process of its own: `cargo xtask bench check` runs it for each contender in turn.
//!
//!     paxoscope-benches ours|stateright specification BALLOTS
//!     paxoscope-benches ours|stateright worlds BALLOTS LOSSES DEPTH
//!     paxoscope-benches small
//!     paxoscope-benches memory MEGABYTES
//!
//! It ends with `distinct N generated G bytes B seconds S shortest W`: processor time for a search, where the system tells
//! it, and the shortest time of day that one took. The last one counts how often a word at random was read and written.

mod actors;
mod clock;
mod small;
mod specification;

use clock::{Times, timed};
use paxoscope::check::spec::{Broken, Constants, SpecOptions, SpecReport, explore_spec};
use paxoscope::check::{Bounds, Goal, Property, Search};
use paxoscope::protocol::Setup;
use paxoscope::sim::World;
use stateright::{Checker, Model};
use std::process::ExitCode;
use std::rc::Rc;

/// What a search came to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Counts {
    distinct: u64,
    generated: u64,
    /// How many bytes it took; 0 if it does not say.
    bytes: u64,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let numbers: Vec<u8> = words.iter().filter_map(|word| word.parse().ok()).collect();
    let (counts, times) = match (words.as_slice(), numbers.as_slice()) {
        (["ours", "specification", _], &[ballots]) => timed(|| our_specification(ballots)),
        (["stateright", "specification", _], &[ballots]) => timed(|| their_specification(ballots)),
        (["ours", "worlds", ..], &[ballots, losses, depth]) => timed(|| our_worlds(ballots, losses, depth)),
        (["stateright", "worlds", ..], &[ballots, losses, depth]) => {
            timed(|| their_worlds(ballots, losses, depth))
        }
        (["small"], []) => timed(|| counts(&small::search())),
        (["memory", _], &[megabytes]) => memory(megabytes),
        _ => {
            eprintln!("it is `cargo xtask bench check` that runs this");
            return ExitCode::FAILURE;
        }
    };
    let Counts { distinct, generated, bytes } = counts;
    let Times { seconds, shortest } = times;
    println!(
        "distinct {distinct} generated {generated} bytes {bytes} seconds {seconds:.6} shortest {shortest:.6}"
    );
    ExitCode::SUCCESS
}

fn our_specification(ballots: u8) -> Counts {
    let constants = Constants { acceptors: 3, values: 2, ballots: ballots.into() };
    let options =
        SpecOptions { constants, symmetry: false, broken: Broken::Nothing, states_max: 100_000_000 };
    let report = explore_spec(&options).expect("constants that can be searched");
    assert!(report.trace.is_none() && !report.is_stopped);
    counts(&report)
}

fn counts(report: &SpecReport) -> Counts {
    Counts { distinct: report.distinct, generated: report.generated, bytes: report.bytes }
}

fn their_specification(ballots: u8) -> Counts {
    let checker = specification::Specification { ballots }.checker().spawn_bfs().join();
    checker.assert_properties();
    let (distinct, generated) = (checker.unique_state_count() as u64, checker.state_count() as u64);
    Counts { distinct, generated, bytes: 0 }
}

/// Single-decree Paxos as it is first opened: two proposers, three acceptors, one learner.
fn our_worlds(ballots: u8, losses: u8, depth: u8) -> Counts {
    let setup = Setup::usual("synod").expect("a construction");
    let bounds =
        Bounds { proposals: ballots, drops: losses, depth: depth.into(), memory: 4_000, ..Bounds::default() };
    let search = Search::new(World::new(Rc::new(setup)), bounds, vec![Goal::Breaks(Property::Agreement)]);
    let (_, progress) = search.run();
    Counts { distinct: progress.states, generated: progress.generated, bytes: progress.bytes }
}

fn their_worlds(ballots: u8, losses: u8, depth: u8) -> Counts {
    let cluster = actors::Cluster { ballots: ballots.into(), losses: losses.into() };
    // Its first state is at depth 1.
    let checker = cluster.model().checker().target_max_depth(usize::from(depth) + 1).spawn_bfs().join();
    checker.assert_properties();
    let (distinct, generated) = (checker.unique_state_count() as u64, checker.state_count() as u64);
    Counts { distinct, generated, bytes: 0 }
}

/// Reads and writes words at random in a table of this size, as a search does that must know where it has been.
fn memory(megabytes: u8) -> (Counts, Times) {
    const TIMES: u64 = 100_000_000;
    let mut table = vec![1_u64; usize::from(megabytes) << 17];
    let mask = table.len() - 1;
    let (sum, times) = timed(|| {
        for number in 0..TIMES {
            // The same mixing as in the search's own table.
            let place = usize::try_from(number.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32).unwrap_or(0);
            table[place & mask] ^= number;
        }
        table[0]
    });
    std::hint::black_box(sum);
    (Counts { distinct: TIMES, generated: TIMES, bytes: (table.len() * 8) as u64 }, times)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// TLC gives the same for the specification (`tests/check/spec_search.rs`).
    #[test]
    fn the_specification_has_as_many_states_for_both() {
        for (ballots, distinct) in [(1, 73), (2, 3_921)] {
            let counts = [our_specification(ballots), their_specification(ballots)];
            assert_eq!(counts.map(|counts| counts.distinct), [distinct; 2]);
        }
    }

    /// Both count the same worlds, and come to them equally often.
    #[test]
    fn worlds_are_as_many_for_both() {
        for (ballots, losses, depth) in [(1, 0, 9), (2, 0, 7), (1, 1, 7), (2, 2, 6)] {
            let (ours, theirs) = (our_worlds(ballots, losses, depth), their_worlds(ballots, losses, depth));
            assert_eq!(Counts { bytes: 0, ..ours }, theirs, "{ballots} {losses} {depth}");
        }
    }
}
