//! End-to-end tests of the built page in a real browser, with keyboard, mouse, touch and screen reader output.

mod accessibility;
mod checker;
mod harness;
mod lessons;
mod platform;
mod sandbox;
mod sharing;
mod support;
mod views;
