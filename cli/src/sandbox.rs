//! Runs a student's code in a child process, so that no program can hang or crash the check of the others.
//!
//! The child is this program again, with a hidden option of `check`. It applies the limits to itself, so they hold even if
//! the parent is interrupted.

use anyhow::{Context, Result};
use std::ffi::OsStr;
use std::process::{self, Command, Stdio};
use std::time::Duration;
use std::{env, fmt, thread};

/// The exit code of a child whose time is up. `timeout` uses the same.
const TIMED_OUT: i32 = 124;
/// The address space of a child. The searches need about a tenth of it.
const MEMORY_GB: u64 = 2;

/// Why a child gave no result.
#[derive(Clone, Copy, Debug)]
pub enum Stop {
    TimeLimit(Duration),
    Crash,
}

impl fmt::Display for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Stop::TimeLimit(limit) => {
                write!(f, "the check was stopped after {} s; --time-limit allows more", limit.as_secs())
            }
            Stop::Crash => write!(f, "the check crashed, or needed more than {MEMORY_GB} GB of memory"),
        }
    }
}

/// Runs `paxoscope check` in a child, and returns what it has printed.
pub fn check(arguments: &[&OsStr], time_limit: Duration) -> Result<Result<Vec<u8>, Stop>> {
    let output = Command::new(env::current_exe()?)
        .args(["check", "--sandboxed", "--time-limit", &time_limit.as_secs().to_string()])
        .args(arguments)
        // The file to check may be /dev/stdin.
        .stdin(Stdio::inherit())
        .output()
        .context("cannot start a process for the check")?;
    Ok(match output.status.code() {
        Some(0) => Ok(output.stdout),
        Some(TIMED_OUT) => Err(Stop::TimeLimit(time_limit)),
        _ => Err(Stop::Crash),
    })
}

/// Limits the time and memory of this process.
pub fn enter(time_limit: Duration) {
    #[cfg(unix)]
    {
        use rlimit::Resource;
        // Lowering a limit fails only on a system that lacks it, and the time limit still holds there.
        let bytes = Resource::AS.get_soft().unwrap_or(u64::MAX).min(MEMORY_GB << 30);
        Resource::AS.set(bytes, bytes).ok();
        Resource::CORE.set(0, 0).ok();
    }
    thread::spawn(move || {
        thread::sleep(time_limit);
        process::exit(TIMED_OUT);
    });
}
