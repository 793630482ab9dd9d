//! *What if…*: the changes that a run offers, and the comparison of the run with its replay.

mod answer;
mod options;
mod outcome;
mod question;
mod steps;

pub use crate::sim::replay::Change;
pub use answer::{Answer, Side};
pub use options::{OptionRow, Topic};
pub use outcome::Outcome;
pub(crate) use question::question;
pub(crate) use steps::skipped_steps;
