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

pub use answer::{Answer, Side};
pub use options::{OptionRow, Topic};
pub use outcome::Outcome;
pub use past::Past;
pub use past::not_applicable;
pub use picks::{Destination, Landing};
pub use question::question;
pub use sim::replay::{Change, Changes};
pub use steps::skipped_steps;
pub use verdict::Verdict;
