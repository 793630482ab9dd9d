//! Drives the built page in real browsers: tests, screenshots, measurements.
//!
//! [`PageServer`] serves the page and records its requests, and [`Session`] is a browser with no stored state. Both
//! read their settings from environment variables that `cargo xtask` sets.

mod axe;
mod driver;
mod keyboard;
mod log;
pub mod measure;
mod pointer;
mod pool;
mod roles;
mod server;
mod session;
pub mod steps;
mod view;
mod warm;

pub use axe::Violation;
pub use driver::Browser;
pub use pointer::Pointer;
pub use server::{PageServer, SUB_PATH};
pub use session::Session;
pub use view::{Scheme, Viewport};
