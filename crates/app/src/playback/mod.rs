//! Moving through a run, in a lesson or in the sandbox.

pub(crate) mod advance;
pub(crate) mod branches;
pub(crate) mod duel;
pub(crate) mod goal;
mod pace;
pub(crate) mod round_bar;
pub(crate) mod rounds;
pub(crate) mod run_to;
pub(crate) mod session;
pub(crate) mod timed;
mod transport;
pub(crate) mod undo;
