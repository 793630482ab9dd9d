//! The error for a tool that is not installed and cannot be installed without the user.

use std::fmt;

/// A missing tool. `cargo xtask test` skips the checks that need it, except in CI and with `--full`.
#[derive(Clone, Debug, PartialEq)]
pub struct Missing {
    /// The tool's name.
    pub tool: &'static str,
    /// The shell command that installs it.
    pub remedy: String,
}

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is missing; install it with: {}", self.tool, self.remedy)
    }
}

impl std::error::Error for Missing {}
