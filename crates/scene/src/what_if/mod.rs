//! *What if…*: the changes that a run offers, and the comparison of the run with its replay.

mod answer;
mod options;
mod outcome;
mod past;
mod picks;
mod question;
mod retries;
mod steps;
mod verdict;

pub use crate::sim::replay::{Change, Changes};
pub use answer::{Answer, Side};
pub use options::{OptionRow, Topic};
pub use outcome::Outcome;
pub use past::Past;
pub(crate) use past::not_applicable;
pub use picks::{Destination, Landing};
pub(crate) use question::question;
pub(crate) use steps::skipped_steps;
pub use verdict::Verdict;
