//! Measures the length of links for different numbers of events, and the time to write and parse a run file.
//!
//! `cargo run --release -p paxoscope-benches --bin link_sizes`
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::share::{Run, default_cluster, parse_file, parse_link, write_file, write_link};
use paxoscope::sim::{History, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;
use std::time::Instant;

fn main() {
    let usual = default_cluster().apart().expect("the default cluster has separate roles").clone();
    let five = Config { acceptors: (1..=5).map(|index| format!("A{index}")).collect(), ..usual.clone() };
    for (name, config) in [("3 acceptors", usual), ("5 acceptors", five)] {
        for events in [60, 200, 1000] {
            let mut lengths: Vec<usize> =
                (0..100).map(|seed| length(&stormy(&config, seed, events))).collect();
            lengths.sort_unstable();
            let median = lengths[lengths.len() / 2];
            let most = lengths[lengths.len() - 1];
            println!("{name}, {events} events: {median} characters (median of 100 runs), at most {most}");
        }
    }
    let run = stormy(&default_config(), 1, 10_000);
    let start = Instant::now();
    let text = write_file(&run);
    let written = start.elapsed();
    let start = Instant::now();
    parse_file(&text).expect("a written file parses");
    let read = start.elapsed();
    println!(
        "file of {} events: {} bytes, written in {written:?}, read in {read:?}",
        run.events.len(),
        text.len()
    );
}

fn default_config() -> Config {
    default_cluster().apart().expect("the default cluster has separate roles").clone()
}

/// Returns a random run with this many events. When the scheduler runs out of events, a proposer starts a new ballot.
fn stormy(config: &Config, seed: u64, events: usize) -> Run {
    let mut history = History::new(Rc::new(Setup::Synod(config.clone())));
    let mut schedule = Schedule::Random(RandomSchedule::stormy(seed));
    while history.position() < events {
        let event = schedule.next(history.world()).unwrap_or_else(|| {
            schedule = Schedule::Random(RandomSchedule::stormy(seed + u64::from(history.world().steps())));
            let acts = history.world().progress();
            acts.into_iter().next().expect("a proposer can always prepare again")
        });
        history.act(&event).expect("the event is enabled");
    }
    Run::of(&history, Terms::Standard, None)
}

/// Returns the length of a run's link, even if it exceeds the limit.
fn length(run: &Run) -> usize {
    match write_link(run) {
        Ok(link) => {
            assert!(parse_link(&link).is_ok(), "a written link parses");
            link.len()
        }
        Err(error) => error.length,
    }
}
