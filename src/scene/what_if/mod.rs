//! *What if…*: the changes that a run offers, and the comparison of the run with its replay.

mod answer;
mod options;
mod outcome;

pub use crate::sim::replay::Change;
pub use answer::{Answer, Side};
pub(crate) use answer::{question, skipped_steps};
pub use options::{OptionRow, Topic};
pub use outcome::Outcome;
