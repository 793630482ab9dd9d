//! Decides whether a system package may be installed. Outside CI, `sudo` runs only after the user has agreed.

use crate::process::{is_root, on_path};
use std::collections::BTreeSet;
use std::io::{self, IsTerminal as _};
use std::sync::Mutex;

/// Whether the variable `CI` says that this is an automated run.
pub fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&&*value.to_lowercase()))
}

/// Who runs the command.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Caller {
    Root,
    Ci,
    /// A person who can answer a question.
    Terminal,
    /// A script, or a user on a system without `sudo`.
    Unprivileged,
}

impl Caller {
    pub fn detect() -> Self {
        if is_root() {
            Caller::Root
        } else if on_path("sudo").is_none() {
            Caller::Unprivileged
        } else if is_ci() {
            Caller::Ci
        } else if io::stdin().is_terminal() && io::stderr().is_terminal() {
            Caller::Terminal
        } else {
            Caller::Unprivileged
        }
    }

    /// Returns the words that run a command as root, or `None` if that is not permitted.
    pub fn as_root(self, agrees: impl FnOnce() -> bool) -> Option<&'static [&'static str]> {
        match self {
            Caller::Root => Some(&[]),
            Caller::Ci => Some(&["sudo", "-n"]),
            Caller::Terminal => agrees().then_some(&["sudo"]),
            Caller::Unprivileged => None,
        }
    }
}

/// Asks whether to install these packages. Each question is asked once; a repetition counts as refused.
pub fn ask(packages: &'static str) -> bool {
    static ASKED: Mutex<BTreeSet<&str>> = Mutex::new(BTreeSet::new());
    if !ASKED.lock().expect("no holder panics").insert(packages) {
        return false;
    }
    eprint!(
        "Some checks need a missing tool. Run `sudo apt-get update` and `sudo apt-get install {packages}`? [y/N] "
    );
    let mut answer = String::new();
    io::stdin().read_line(&mut answer).is_ok() && is_yes(&answer)
}

fn is_yes(answer: &str) -> bool {
    ["y", "yes"].contains(&&*answer.trim().to_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sudo_needs_an_explicit_yes_outside_ci() {
        for answer in ["", "\n", "n\n", "yesterday\n"] {
            assert_eq!(Caller::Terminal.as_root(|| is_yes(answer)), None, "{answer:?}");
        }
        assert_eq!(Caller::Terminal.as_root(|| is_yes("Y\r\n")), Some(&["sudo"][..]));
        let nobody = || panic!("nobody can answer");
        assert_eq!(Caller::Unprivileged.as_root(nobody), None);
        assert_eq!(Caller::Root.as_root(nobody), Some(&[][..]));
        assert_eq!(Caller::Ci.as_root(nobody), Some(&["sudo", "-n"][..]));
    }
}
