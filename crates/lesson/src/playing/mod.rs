//! Plays a lesson in the simulator, and checks its expectations and answers.

pub(super) mod refusal;
pub(super) mod run;
mod tasks;
pub(super) mod trial;
mod vacuous;
pub(super) mod verdict;
