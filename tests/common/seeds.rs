//! Selects the cases of long random tests: one of ten samples, or all of them.
//!
//! `cargo xtask ci` derives `PAXOSCOPE_SAMPLE` from the commit, and `--full` sets `PAXOSCOPE_ALL_SEEDS`.

use proptest::test_runner::{Config, RngSeed};
use std::env;
use std::ops::Range;

const SAMPLES: u8 = 10;

/// One of several equal parts of a test's cases.
#[derive(Clone, Copy)]
struct Sample {
    index: u8,
    parts: u8,
}

impl Sample {
    const WHOLE: Sample = Sample { index: 0, parts: 1 };

    fn current() -> Self {
        if env::var_os("PAXOSCOPE_ALL_SEEDS").is_some() {
            return Sample::WHOLE;
        }
        let index = env::var("PAXOSCOPE_SAMPLE").map_or(Some(0), |text| text.parse().ok());
        let index = index.filter(|&index| index < SAMPLES).expect("PAXOSCOPE_SAMPLE must be from 0 to 9");
        Sample { index, parts: SAMPLES }
    }

    /// The size is rounded up, so that no sample is empty. Neighbouring samples may therefore overlap.
    fn seeds(self, all: Range<u64>) -> Range<u64> {
        let total = all.end - all.start;
        let start = all.start + total * u64::from(self.index) / u64::from(self.parts);
        start..start + total.div_ceil(self.parts.into())
    }

    fn cases<T>(self, all: impl IntoIterator<Item = T>, step: u8) -> impl Iterator<Item = T> {
        let step = step.min(self.parts);
        all.into_iter().skip((self.index % step).into()).step_by(step.into())
    }
}

/// Returns the number of seeds to run out of `all`.
pub fn count(all: u64) -> u64 {
    all.div_ceil(Sample::current().parts.into())
}

/// Returns the part of a range of seeds to run.
pub fn of(all: Range<u64>) -> Range<u64> {
    Sample::current().seeds(all)
}

/// Returns the sample's seed for a generator that draws all cases of a test.
pub fn generator(first_seed: u64) -> u64 {
    first_seed + u64::from(Sample::current().index)
}

/// Returns the part of a list of cases to run.
pub fn cases<T>(all: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    one_in(SAMPLES, all)
}

/// Like [`cases`], but a sample has one case in every `step`.
pub fn one_in<T>(step: u8, all: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    Sample::current().cases(all, step)
}

/// Returns a seeded proptest configuration that runs a sample of `all` cases.
pub fn proptest(all: u32) -> Config {
    Config {
        rng_seed: RngSeed::Fixed(generator(1)),
        failure_persistence: None,
        max_shrink_iters: 4000,
        ..Config::with_cases(all.div_ceil(Sample::current().parts.into()))
    }
}

#[test]
fn samples_together_cover_exactly_all_cases() {
    use std::collections::BTreeSet;
    let samples = || (0..SAMPLES).map(|index| Sample { index, parts: SAMPLES });
    for all in [1..2, 1..4, 1..11, 7..32, 0..140] {
        let expected: BTreeSet<u64> = all.clone().collect();
        assert_eq!(expected, samples().flat_map(|sample| sample.seeds(all.clone())).collect());
        assert_eq!(expected, samples().flat_map(|sample| sample.cases(all.clone(), 4)).collect());
        assert!(samples().all(|sample| !sample.seeds(all.clone()).is_empty()));
        assert_eq!(Sample::WHOLE.seeds(all.clone()), all);
    }
    assert_eq!(Sample { index: 3, parts: SAMPLES }.seeds(0..140), 42..56);
}
