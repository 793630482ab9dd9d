//! Selects the seeds for random tests: a fixed tenth, or all with `PAXOSCOPE_ALL_SEEDS` (`cargo xtask test --full`).

use proptest::test_runner::{Config, RngSeed};
use std::ops::Range;

/// Returns the sampling interval: one case in every `stride()` is run.
pub fn stride() -> u8 {
    if std::env::var_os("PAXOSCOPE_ALL_SEEDS").is_some() { 1 } else { 10 }
}

/// Returns the number of seeds to run out of `all`.
pub fn count(all: u64) -> u64 {
    all.div_ceil(stride().into())
}

/// Returns the part of a range of seeds to run.
pub fn of(all: Range<u64>) -> Range<u64> {
    all.start..all.start + count(all.end - all.start)
}

/// Returns a proptest configuration with a fixed seed that runs a sample of `all` cases.
pub fn proptest(all: u32) -> Config {
    Config {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 4000,
        ..Config::with_cases(all.div_ceil(stride().into()))
    }
}
