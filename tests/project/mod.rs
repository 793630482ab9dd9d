//! Rules for the source tree, and examples in the manual.

mod architecture;
mod cycles;
mod deploy;
mod settings;
mod syntax;
mod tidy;
mod writing;
