//! Chooses the cases of the long random tests. `tests/common/seeds.rs` applies the choice.

use crate::arguments::Test;
use crate::process::output;
use crate::workspace::Workspace;
use std::fmt;
use std::process::Command;

/// The number of samples that make up all cases.
pub const SAMPLES: u32 = 10;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Seeds {
    All,
    Sample(u32),
}

impl Seeds {
    /// `cargo xtask test` always gets the first sample, so that it cannot fail by chance.
    pub fn fixed(options: &Test) -> Self {
        if options.full || std::env::var_os("PAXOSCOPE_ALL_SEEDS").is_some() {
            return Seeds::All;
        }
        Seeds::Sample(options.sample.unwrap_or(0))
    }

    /// In `cargo xtask ci`, one commit always gets the same sample, and successive commits cover them all.
    pub fn of_commit(workspace: &Workspace, options: &Test) -> Self {
        let commit = output(Command::new("git").args(["rev-parse", "HEAD"]).current_dir(&workspace.root));
        match (Seeds::fixed(options), commit.as_deref().and_then(sample_of)) {
            (Seeds::Sample(_), Some(index)) if options.sample.is_none() => Seeds::Sample(index),
            (seeds, _) => seeds,
        }
    }

    /// The environment variable for the tests.
    pub fn variable(self) -> (&'static str, String) {
        match self {
            Seeds::All => ("PAXOSCOPE_ALL_SEEDS", "1".to_owned()),
            Seeds::Sample(index) => ("PAXOSCOPE_SAMPLE", index.to_string()),
        }
    }
}

fn sample_of(commit: &str) -> Option<u32> {
    let prefix = u32::from_str_radix(commit.get(..8)?, 16).ok()?;
    Some(prefix % SAMPLES)
}

impl fmt::Display for Seeds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Seeds::All => write!(f, "Seeds: all."),
            Seeds::Sample(index) => {
                write!(
                    f,
                    "Seeds: sample {index}. Repeat it with `cargo xtask test --only unit --sample {index}`."
                )
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sample_follows_from_the_commit() {
        assert_eq!(["0000000cffff\n", "00000013ffff\n", ""].map(sample_of), [Some(2), Some(9), None]);
    }
}
