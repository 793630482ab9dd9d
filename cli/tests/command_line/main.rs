//! Runs the `paxoscope` command as a user would.

mod check;
mod course;
mod deliberate_bugs;
mod exit_codes;
mod explore;
mod external;
mod files;
mod grade;
mod gradebook;
mod marks;
mod publishing;
mod simulate;

use std::process::{Command, Output};

fn paxoscope(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_paxoscope")).args(arguments).output().expect("the command starts")
}
