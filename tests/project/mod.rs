//! Rules for the source tree, and examples in the manual.

mod architecture;
mod deploy;
mod teaching;
mod tidy;
mod writing;
