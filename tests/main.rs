//! The host tests, as one binary. Its folders mirror the crates.

use paxoscope_test_support as common;

mod protocol;
mod sim;
mod check;
mod text;
mod lesson;
mod share;
mod scene;
mod picture;
mod tools;
mod app;
mod claims;
mod article;
mod project;
mod compat;
mod external;
