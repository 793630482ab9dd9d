//! Measures the time and peak memory for timed elections among five Raft servers, after their leader has crashed.
//!
//! Run `cargo xtask bench elections`.
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use paxoscope::sim::{Distribution, Measurement};
use std::time::Instant;

fn main() {
    let example = Measurement::named("election").expect("a built-in measurement");
    let timing = example.timings[0].changed(example.setup(), "timeouts: 150..300").expect("a valid timing");
    let measurement = example.with_timings(vec![timing]).expect("the timing fits");
    for runs in [1_000, 100_000] {
        let mut results = [Distribution::default()];
        let start = Instant::now();
        for _ in 0..runs {
            measurement.add_runs(&mut results);
        }
        let seconds = start.elapsed().as_secs_f64();
        // Only Linux has this file.
        let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
        let memory = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).map_or("unknown", str::trim);
        println!("{} elections: {seconds:.3} s, peak memory {memory}", results[0].runs());
    }
}
