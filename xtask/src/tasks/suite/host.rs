//! The tests that run natively, and how Cargo builds them.

use super::Suite;
use crate::process::{Running, executable, run, with_low_priority};
use anyhow::{Context, Result, ensure};
use std::process::Command;

/// Cargo's arguments for everything that runs on the host. Leaving out the interface saves compiling Yew for the host.
pub const WORKSPACE: &[&str] = &["--workspace", "--no-default-features"];

/// With [`WORKSPACE`], this selects all code for the host.
pub const ALL_TARGETS: &[&str] = &["--all-targets", "--features=xtask/tasks,xtask/class,xtask/page"];

/// The targets whose tests need no browser.
const TARGETS: &[&str] = &["--lib", "--bin=paxoscope", "--test=paxos", "--test=all", "--test=command_line"];

/// The names of the slow searches and sweeps end with this. `cargo xtask test` leaves them to `cargo xtask ci`.
const SLOW: &str = "_in_ci";

pub const CRATES: [&str; 9] =
    ["protocol", "interpreter", "sim", "check", "text", "lesson", "scene", "tools", "app"];

/// Cargo derives the features of every dependency from the selected packages, and compiles it again if they differ.
/// So every command selects the workspace, and may exclude only packages that the remaining ones depend on.
fn cargo_test(suite: &Suite) -> Command {
    let mut command = suite.workspace.cargo(&["test", "--no-fail-fast"]);
    command.args(WORKSPACE).args(["--exclude=xtask", "--exclude=paxoscope-benches"]);
    command.env("RUST_BACKTRACE", "0").envs([suite.seeds.variable()]);
    // Incremental compilation makes the first build much slower.
    if !suite.options.build.quick {
        command.env("CARGO_INCREMENTAL", "0");
        // One codegen unit repeats less work and yields faster tests. The other cores compile other crates.
        command.args(
            CRATES.map(|name| format!("--config=profile.dev.package.paxoscope-{name}.codegen-units=1")),
        );
    }
    command
}

/// Returns `cargo test` for some targets. Further arguments go to the tests.
pub fn tests(suite: &Suite, targets: &[&str]) -> Command {
    let mut command = cargo_test(suite);
    command.args(targets).arg("--");
    command
}

/// Returns the `paxoscope` command as its tests build it. `cargo run` would compile the library again.
pub fn tested_command(suite: &Suite) -> Result<Command> {
    run(&mut tests(suite, &["--test=command_line", "--no-run"]))?;
    Ok(Command::new(suite.workspace.target.join("debug").join(executable("paxoscope"))))
}

pub fn unit(suite: &mut Suite) -> Result<()> {
    println!("{}", suite.seeds);
    let soak_tests = suite.options.full.then_some("--include-ignored");
    suite.count_part(&mut suite.workspace.cargo(&["test", "--package=xtask", "--features=tasks"]))?;
    // Compiling the browser tests beside the others keeps all cores busy.
    run(&mut tests(suite, &[TARGETS, &["--test=page", "--no-run"]].concat()))?;
    let mut others = tests(suite, TARGETS);
    others.args(["--skip", SLOW]);
    suite
        .count_part(others.args(["--skip=external::", "--skip=lessons_command_accepts"]).args(soak_tests))?;
    suite.count(&mut tests(suite, &["--doc"]))
}

/// Starts the [`SLOW`] tests at a low priority. These tests then use the time in which the browsers wait for their next frame.
pub fn start_slow(suite: &mut Suite) {
    let mut command = with_low_priority(tests(suite, TARGETS));
    suite.slow_tests = Some(Running::start(command.arg(SLOW)));
}

pub fn finish_slow(suite: &mut Suite) -> Result<()> {
    let tests = suite.slow_tests.take().context("the tests were not started")??;
    tests.finish(|line| suite.read(line))?;
    ensure!(suite.tally.passed > 0, "no test's name ends with {SLOW}");
    Ok(())
}

pub fn lessons(suite: &mut Suite) -> Result<()> {
    suite.count(tests(suite, &["--test=command_line"]).arg("lessons_command_accepts"))
}
