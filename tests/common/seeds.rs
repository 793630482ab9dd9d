//! How many random runs the tests try: a fixed tenth, or all with `PAXOSCOPE_ALL_SEEDS` (`cargo xtask test --full`).

use proptest::test_runner::{Config, RngSeed};
use std::ops::Range;

/// One case in this many is tried.
pub fn stride() -> u8 {
    if std::env::var_os("PAXOSCOPE_ALL_SEEDS").is_some() { 1 } else { 10 }
}

/// How many of `all` seeds are tried.
pub fn count(all: u64) -> u64 {
    all.div_ceil(stride().into())
}

/// The seeds of a range that are tried.
pub fn of(all: Range<u64>) -> Range<u64> {
    all.start..all.start + count(all.end - all.start)
}

/// A seeded property test.
pub fn proptest(all: u32) -> Config {
    Config {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 4000,
        ..Config::with_cases(all.div_ceil(stride().into()))
    }
}
