//! The distribution of the times of many runs. It has an entry for each time, not for each run, so its size is bounded.

use super::{Ending, Outcome};
use crate::{Cutoff, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The outcomes of many runs.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Distribution {
    finished: BTreeMap<Time, Bin>,
    unfinished: Option<Bin>,
    /// The number of unfinished runs for each reason.
    cutoffs: BTreeMap<Cutoff, u32>,
    /// The runs with nothing to measure. No figure includes them.
    unmeasured: u32,
    measured: u32,
    messages: u64,
}

/// The runs with one outcome: their number, and the seed of the first.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
struct Bin {
    runs: u32,
    seed: u64,
}

/// A run at some rank of a distribution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    pub seed: u64,
    /// `None` if the run did not finish.
    pub time: Option<Time>,
    /// The number of runs that took no longer.
    pub rank: u32,
}

impl Distribution {
    pub fn add(&mut self, outcome: Outcome) {
        match outcome.ending {
            Ending::Finished => {}
            Ending::Unfinished(cutoff) => *self.cutoffs.entry(cutoff).or_default() += 1,
            Ending::NothingToMeasure => {
                self.unmeasured += 1;
                return;
            }
        }
        let empty = Bin { runs: 0, seed: outcome.seed };
        let bin = match outcome.time {
            Some(time) => self.finished.entry(time).or_insert(empty),
            None => self.unfinished.get_or_insert(empty),
        };
        bin.runs += 1;
        self.measured += 1;
        self.messages += u64::from(outcome.messages);
    }

    pub fn runs(&self) -> u32 {
        self.measured + self.unmeasured
    }

    /// The number of runs that had something to measure, whether or not they finished.
    pub fn measured(&self) -> u32 {
        self.measured
    }

    pub fn cutoffs(&self) -> &BTreeMap<Cutoff, u32> {
        &self.cutoffs
    }

    pub fn unfinished(&self) -> u32 {
        self.unfinished.map_or(0, |bin| bin.runs)
    }

    /// One run for each time, from the fastest. An unfinished run comes last.
    pub fn samples(&self) -> impl Iterator<Item = Sample> {
        let finished = self.finished.iter().map(|(time, bin)| (Some(*time), *bin));
        finished.chain(self.unfinished.map(|bin| (None, bin))).scan(0, |rank, (time, bin)| {
            *rank += bin.runs;
            Some(Sample { seed: bin.seed, time, rank: *rank })
        })
    }

    /// Returns a percentile by the nearest-rank method. Unfinished runs count as the slowest.
    pub fn percentile(&self, percent: u32) -> Option<Sample> {
        let rank = (u64::from(self.measured) * u64::from(percent)).div_ceil(100);
        self.samples().find(|sample| u64::from(sample.rank) >= rank)
    }

    /// The mean time. It is unknown if a run did not finish.
    pub fn mean(&self) -> Option<Time> {
        let total: u64 = self.finished.iter().map(|(time, bin)| time.0 * u64::from(bin.runs)).sum();
        self.per_run(total).map(Time).filter(|_| self.unfinished.is_none())
    }

    /// The mean number of messages, in tenths.
    pub fn mean_messages_in_tenths(&self) -> Option<u64> {
        self.per_run(10 * self.messages)
    }

    /// Divides by the number of runs, and rounds to the nearest.
    fn per_run(&self, total: u64) -> Option<u64> {
        let runs = u64::from(self.measured);
        (total + runs / 2).checked_div(runs)
    }
}
