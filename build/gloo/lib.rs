//! Stands in for the `gloo` facade. Cargo.toml in this folder says why.

pub use gloo_console as console;
pub use gloo_timers as timers;
pub use gloo_utils as utils;
