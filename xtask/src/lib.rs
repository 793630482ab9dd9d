//! The code that the launcher, the server and the other tasks share. It is not API.
#![doc(hidden)]

pub mod compile;
pub mod process;
pub mod serve_options;
pub mod workspace;
