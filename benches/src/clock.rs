//! Timing of searches.

#![expect(clippy::disallowed_methods, reason = "benchmarks need the clock")]

use std::time::Instant;

/// The duration of one search, in seconds.
#[derive(Clone, Copy, Debug)]
pub struct Times {
    /// The mean CPU time, or the mean wall-clock time if the system does not report CPU time.
    pub seconds: f64,
    /// The shortest wall-clock time, which is the one least affected by other processes.
    pub shortest: f64,
}

/// Returns the result and duration of a search. A fast search is repeated for one second.
pub fn timed<T>(mut search: impl FnMut() -> T) -> (T, Times) {
    let (started, before) = (Instant::now(), processor_time());
    let mut shortest = f64::MAX;
    let mut rounds = 0.0;
    loop {
        let start = Instant::now();
        let found = search();
        shortest = shortest.min(start.elapsed().as_secs_f64());
        rounds += 1.0;
        let elapsed = started.elapsed().as_secs_f64();
        if elapsed >= 1.0 {
            let taken = before.zip(processor_time()).map_or(elapsed, |(before, after)| after - before);
            return (found, Times { seconds: taken / rounds, shortest });
        }
    }
}

/// Returns the CPU time of all threads of this process, with a resolution of 10 ms. Only Linux provides it.
fn processor_time() -> Option<f64> {
    let text = std::fs::read_to_string("/proc/self/stat").ok()?;
    // User and system time are the 12th and 13th fields after the program's name, which may contain spaces.
    let fields = text.rsplit_once(')')?.1.split_whitespace().skip(11).take(2);
    let ticks: Vec<f64> = fields.filter_map(|field| field.parse().ok()).collect();
    (ticks.len() == 2).then(|| ticks.iter().sum::<f64>() / 100.0)
}
