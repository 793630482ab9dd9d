//! The tests that run natively, and how Cargo builds them.
//!
//! The library is compiled twice. Its inline tests are quick, so they are not optimized. All other tests share one
//! optimized build, because they run complete searches.

use super::Suite;
use crate::process::{Running, executable, run, with_low_priority};
use anyhow::{Context, Result, ensure};
use std::num::NonZero;
use std::process::Command;

/// Cargo's arguments for everything that runs on the host. Leaving out the interface saves compiling Yew for the host.
pub const WORKSPACE: &[&str] = &["--workspace", "--no-default-features"];

/// With [`WORKSPACE`], this selects all code for the host.
pub const ALL_TARGETS: &[&str] = &["--all-targets", "--features=xtask/tasks,xtask/class,xtask/page"];

/// The names of the slow searches and sweeps end with this. `cargo xtask test` leaves them to `cargo xtask ci`.
const SLOW: &str = "_in_ci";

/// The library's settings in Cargo.toml.
const LIBRARY_PROFILE: &str = "profile.dev.package.paxoscope";

/// Cargo derives the features of every dependency from the selected packages, and compiles it again if they differ.
/// So every command selects the workspace, and may exclude only packages that the remaining ones depend on.
fn cargo_test(suite: &Suite) -> Command {
    let mut command = suite.workspace.cargo(&["test", "--no-fail-fast"]);
    command.args(WORKSPACE).args(["--exclude=xtask", "--exclude=paxoscope-benches"]);
    command.env("RUST_BACKTRACE", "0").envs([suite.seeds.variable()]);
    // Incremental compilation makes the first build much slower.
    if !suite.options.build.quick {
        command.env("CARGO_INCREMENTAL", "0");
    }
    command
}

/// Returns `cargo test` for some targets, on the optimized library. Further arguments go to the tests.
pub fn tests(suite: &Suite, targets: &[&str]) -> Command {
    let mut command = cargo_test(suite);
    if !suite.options.build.quick {
        // Fewer codegen units repeat less work and yield faster tests. The remaining core compiles other crates.
        let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
        let units = (cores - 1).max(1);
        command.arg(format!("--config={LIBRARY_PROFILE}.codegen-units={units}"));
    }
    command.args(targets).arg("--");
    command
}

/// Returns `cargo test` for the inline tests. Further arguments go to Cargo.
fn inline_tests(suite: &Suite) -> Command {
    const TARGETS: &[&str] = &[
        "--lib",
        // These two depend on the library, so their tests run on its optimized build.
        "--exclude=paxoscope-browser",
        "--exclude=paxoscope-test-support",
        // This one is compiled later, on the core that the optimized build leaves free.
        "--exclude=paxoscope-site",
    ];
    let mut command = cargo_test(suite);
    command.arg(format!("--config={LIBRARY_PROFILE}.opt-level=0")).args(TARGETS);
    command
}

/// Returns the `paxoscope` command as its tests build it. `cargo run` would compile the library again.
pub fn tested_command(suite: &Suite) -> Result<Command> {
    run(&mut tests(suite, &["--test=command_line", "--no-run"]))?;
    Ok(Command::new(suite.workspace.target.join("debug").join(executable("paxoscope"))))
}

pub fn unit(suite: &mut Suite) -> Result<()> {
    const OTHER_LIBRARIES: &[&str] = &["--lib", "--exclude=paxoscope"];
    const PROGRAMS: &[&str] = &["--bin=paxoscope", "--test=all", "--test=command_line"];
    println!("{}", suite.seeds);
    let soak_tests = suite.options.full.then_some("--include-ignored");
    suite.count_part(&mut suite.workspace.cargo(&["test", "--package=xtask", "--features=tasks"]))?;
    run(inline_tests(suite).arg("--no-run"))?;
    println!("Compiling the optimized library beside these tests. This step can print nothing for minutes.");
    let targets = [OTHER_LIBRARIES, PROGRAMS].concat();
    // Compiling the browser tests beside the others keeps all cores busy.
    let mut build = tests(suite, &[&targets[..], &["--test=page", "--no-run"]].concat());
    let mut inline = with_low_priority(inline_tests(suite));
    count_while_building(suite, inline.arg("--").args(soak_tests), &mut build)?;
    let mut others = tests(suite, &targets);
    others.args(["--skip", SLOW]);
    suite
        .count_part(others.args(["--skip=external::", "--skip=lessons_command_accepts"]).args(soak_tests))?;
    suite.count(&mut tests(suite, &["--doc"]))
}

/// Runs tests that are already compiled, beside a build in the same target folder.
fn count_while_building(suite: &mut Suite, tests: &mut Command, build: &mut Command) -> Result<()> {
    let mut building = None;
    // Cargo needs the folder's lock until the tests start, so the build waits for their first line.
    let tested = suite.count_part_with(tests, || {
        building.get_or_insert_with(|| Running::start(build));
    });
    let compiled = building.map_or(Ok(()), |started| started?.finish(|_| ()));
    tested.and(compiled)
}

/// Starts the [`SLOW`] tests at a low priority. These tests then use the time in which the browsers wait for their next frame.
pub fn start_slow(suite: &mut Suite) {
    let mut command = with_low_priority(tests(suite, &["--test=all"]));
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
