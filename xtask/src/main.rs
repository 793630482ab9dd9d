//! Commands for contributors; see `cargo xtask help`. This package does not depend on the core, so it compiles quickly.

mod arguments;
mod bench;
mod browsers;
mod conda;
mod licenses;
mod missing;
mod page;
mod process;
mod release;
mod serve;
mod suite;
mod system;
mod tlc;
mod tools;
mod versions;
mod workspace;

use arguments::{Arguments, Task};
use clap::{CommandFactory, Parser};
use std::process::ExitCode;
use workspace::Workspace;

fn main() -> ExitCode {
    run(Arguments::parse().task).unwrap_or_else(|error| {
        eprintln!("\nerror: {error:#}");
        ExitCode::FAILURE
    })
}

fn run(task: Option<Task>) -> anyhow::Result<ExitCode> {
    let workspace = Workspace::find()?;
    match task {
        Some(Task::Serve(options)) => serve::run(&workspace, &options)?,
        Some(Task::Dist(options)) => page::dist(&workspace, &options)?,
        Some(Task::Test(options)) => return suite::run(&workspace, &options),
        Some(Task::Shots(options)) => page::shots(&workspace, &options)?,
        Some(Task::Animation(options)) => page::animation(&workspace, &options)?,
        Some(Task::Release(options)) => release::run(&workspace, &options)?,
        Some(Task::Licenses) => licenses::write(&workspace)?,
        Some(Task::Bench(options)) => bench::run(&workspace, &options)?,
        Some(Task::Lessons(_) | Task::Export(_) | Task::Reach(_)) => return forward(&workspace, "dev"),
        Some(Task::Explore(_)) => return forward(&workspace, "release"),
        Some(Task::Shrink) => println!("The page needs no post-processing; this hook can be removed."),
        None => Arguments::command().print_help()?,
    }
    Ok(ExitCode::SUCCESS)
}

/// Passes the command line on to the `paxoscope` command.
fn forward(workspace: &Workspace, profile: &str) -> anyhow::Result<ExitCode> {
    let status = workspace.cli(profile).current_dir(".").args(std::env::args_os().skip(1)).status()?;
    Ok(status.code().and_then(|code| u8::try_from(code).ok()).map_or(ExitCode::FAILURE, ExitCode::from))
}
