//! Times one search in its own process. `cargo xtask bench check` runs this program once for each model checker.
//!
//!     paxoscope-benches ours|stateright specification BALLOTS
//!     paxoscope-benches ours|stateright worlds BALLOTS LOSSES DEPTH
//!     paxoscope-benches small
//!     paxoscope-benches memory MEGABYTES
//!
//! The output ends with `distinct N generated G bytes B seconds S shortest W`: `S` is the CPU time per search, if the
//! system reports it, and `W` is the shortest wall-clock time. For `memory`, the counts are the number of random memory
//! accesses.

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

/// The statistics of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Counts {
    distinct: u64,
    generated: u64,
    /// The memory used, in bytes; 0 if the checker does not report it.
    bytes: u64,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let numbers: Vec<u8> = words.iter().filter_map(|word| word.parse().ok()).collect();
    let (counts, times) = match (words.as_slice(), numbers.as_slice()) {
        (["ours", "specification", _], &[ballots]) => timed(|| our_specification(ballots)),
        (["stateright", "specification", _], &[ballots]) => timed(|| stateright_specification(ballots)),
        (["ours", "worlds", ..], &[ballots, losses, depth]) => timed(|| our_protocol(ballots, losses, depth)),
        (["stateright", "worlds", ..], &[ballots, losses, depth]) => {
            timed(|| stateright_protocol(ballots, losses, depth))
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
    let report = explore_spec(&options).expect("the constants are valid");
    assert!(report.trace.is_none() && !report.is_stopped);
    counts(&report)
}

fn counts(report: &SpecReport) -> Counts {
    Counts { distinct: report.distinct, generated: report.generated, bytes: report.bytes }
}

fn stateright_specification(ballots: u8) -> Counts {
    let checker = specification::Specification { ballots }.checker().spawn_bfs().join();
    checker.assert_properties();
    let (distinct, generated) = (checker.unique_state_count() as u64, checker.state_count() as u64);
    Counts { distinct, generated, bytes: 0 }
}

/// Searches the default single-decree Paxos cluster: two proposers, three acceptors and one learner.
fn our_protocol(ballots: u8, losses: u8, depth: u8) -> Counts {
    let setup = Setup::usual("synod").expect("`synod` is a known protocol");
    let bounds =
        Bounds { proposals: ballots, drops: losses, depth: depth.into(), memory: 4_000, ..Bounds::default() };
    let search = Search::new(World::new(Rc::new(setup)), bounds, vec![Goal::Breaks(Property::Agreement)]);
    let (_, progress) = search.run();
    Counts { distinct: progress.states, generated: progress.generated, bytes: progress.bytes }
}

fn stateright_protocol(ballots: u8, losses: u8, depth: u8) -> Counts {
    let cluster = actors::Cluster { ballots: ballots.into(), losses: losses.into() };
    // Stateright counts the initial state as depth 1.
    let checker = cluster.model().checker().target_max_depth(usize::from(depth) + 1).spawn_bfs().join();
    checker.assert_properties();
    let (distinct, generated) = (checker.unique_state_count() as u64, checker.state_count() as u64);
    Counts { distinct, generated, bytes: 0 }
}

/// Reads and writes random words in a table of this size, imitating the accesses to a visited set.
fn memory(megabytes: u8) -> (Counts, Times) {
    const ACCESSES: u64 = 100_000_000;
    let mut table = vec![1_u64; usize::from(megabytes) << 17];
    let mask = table.len() - 1;
    let (sum, times) = timed(|| {
        for number in 0..ACCESSES {
            // The same hash function as in the checker's visited set.
            let index = usize::try_from(number.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32).unwrap_or(0);
            table[index & mask] ^= number;
        }
        table[0]
    });
    std::hint::black_box(sum);
    (Counts { distinct: ACCESSES, generated: ACCESSES, bytes: (table.len() * 8) as u64 }, times)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// TLC reports the same counts for the specification (`tests/check/spec_search.rs`).
    #[test]
    fn specification_state_count_matches_stateright() {
        for (ballots, distinct) in [(1, 73), (2, 3_921)] {
            let counts = [our_specification(ballots), stateright_specification(ballots)];
            assert_eq!(counts.map(|counts| counts.distinct), [distinct; 2]);
        }
    }

    /// Compares both the distinct and the generated states.
    #[test]
    fn protocol_state_counts_match_stateright() {
        for (ballots, losses, depth) in [(1, 0, 9), (2, 0, 7), (1, 1, 7), (2, 2, 6)] {
            let (ours, theirs) =
                (our_protocol(ballots, losses, depth), stateright_protocol(ballots, losses, depth));
            assert_eq!(Counts { bytes: 0, ..ours }, theirs, "{ballots} {losses} {depth}");
        }
    }
}
