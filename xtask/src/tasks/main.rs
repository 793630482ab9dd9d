//! Every task except `serve`; see `cargo xtask help`.

mod arguments;
mod bench;
mod browsers;
mod conda;
mod consent;
mod licenses;
mod missing;
mod page;
#[cfg(test)]
mod reference;
mod release;
mod suite;
mod system;
mod tlc;
mod tools;
mod versions;

use arguments::{Arguments, Task};
use clap::{CommandFactory, Parser};
use std::process::ExitCode;
use workspace::Workspace;
use xtask::{compile, process, workspace};

fn main() -> ExitCode {
    process::report(run(Arguments::parse().task))
}

fn run(task: Option<Task>) -> anyhow::Result<ExitCode> {
    let workspace = Workspace::find()?;
    match task {
        Some(Task::Serve(_)) => anyhow::bail!("the server is a separate program; run `cargo xtask serve`"),
        Some(Task::Dist(options)) => page::dist(&workspace, &options)?,
        Some(Task::Test(options)) => return suite::test(&workspace, &options),
        Some(Task::Ci(options)) => return suite::ci(&workspace, &options),
        Some(Task::Shots(options)) => page::shots(&workspace, &options)?,
        Some(Task::Animation(options)) => page::animation(&workspace, &options)?,
        Some(Task::Release(options)) => release::run(&workspace, &options)?,
        Some(Task::Licenses) => licenses::write(&workspace)?,
        Some(Task::Bench(options)) => bench::run(&workspace, &options)?,
        Some(Task::Lessons(_) | Task::Export(_) | Task::Reach(_)) => return forward(&workspace, "dev"),
        Some(Task::Explore(_)) => return forward(&workspace, "release"),
        None => Arguments::command().print_help()?,
    }
    Ok(ExitCode::SUCCESS)
}

/// Passes the command line on to the `paxoscope` command.
fn forward(workspace: &Workspace, profile: &str) -> anyhow::Result<ExitCode> {
    process::hand_over(workspace.cli(profile).current_dir(".").args(std::env::args_os().skip(1)))
}
