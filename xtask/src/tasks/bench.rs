//! `cargo xtask bench [NAME]`: the measurements behind docs/performance.md.

mod chromium;
mod class;
mod contest;
mod grade;

use std::io::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::Result;
use clap::ValueEnum;

use crate::arguments::Bench;
use crate::browsers::Browser;
use crate::page;
use crate::process;
use crate::release::build_command;
use crate::workspace::Workspace;

/// A measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Subject {
    /// The page's download size
    Size,
    /// Events per second with five acceptors and two proposers
    Simulator,
    /// Steps per second for 3,000 requests from three clients
    MultiPaxos,
    /// Time and memory for 10,000 and 100,000 steps, and the time of a long script
    LongRuns,
    /// Time and memory for 1,000 and 100,000 timed elections
    Elections,
    /// Time to export the diagrams of 2,000 and 20,000 steps
    Pictures,
    /// Every protocol's preset, with and without reduction
    Presets,
    /// "What could be true" in random runs: its time, and how often it misses a run
    PossibleRuns,
    /// The random search: runs per second, and the time to find each known bug
    Random,
    /// The page in Chromium
    Page,
    /// The relay of `serve --class`, with 1,000 simulated phones
    Class,
    /// `paxoscope grade` on large classes, and on the lab's sample programs
    Grade,
    /// The search against Stateright and TLC
    Check,
}

/// Runs the named measurement, or all except `check`.
pub fn run(workspace: &Workspace, options: &Bench) -> Result<()> {
    let page = || page::given_or_built(workspace, options.page.as_deref());
    let is_wanted = |subject: &&Subject| {
        options.subject.map_or(**subject != Subject::Check, |chosen| chosen == **subject)
    };
    for subject in Subject::value_variants().iter().filter(is_wanted) {
        println!("\n── {subject:?}");
        match subject {
            Subject::Size => page_size(&page()?),
            Subject::Simulator => simulator(workspace),
            Subject::MultiPaxos => multi_paxos(workspace),
            Subject::LongRuns => process::run(&mut benchmark(workspace, "long_runs")),
            Subject::Elections => process::run(&mut benchmark(workspace, "elections")),
            Subject::Pictures => process::run(&mut benchmark(workspace, "pictures")),
            Subject::Presets => process::run(&mut benchmark(workspace, "presets")),
            Subject::PossibleRuns => process::run(&mut benchmark(workspace, "possible_runs")),
            Subject::Random => process::run(&mut benchmark(workspace, "random_search")),
            Subject::Page => page_in_chromium(workspace, &page()?, options.row.as_deref()),
            Subject::Class => class::measure(&build_command(workspace, &page()?)?),
            Subject::Grade => grade::measure(workspace, &build_command(workspace, &page()?)?),
            Subject::Check => contest::measure(workspace),
        }?;
    }
    Ok(())
}

fn page_size(page: &Path) -> Result<()> {
    let site = paxoscope_site::Site::read(page)?;
    println!("{} bytes gzipped until a lesson is live", crate::page::first_visit_size(&site));
    println!("{} bytes gzipped in all", site.gzipped_size());
    Ok(())
}

/// Runs three times per fault profile, so that background load shows as an outlier.
fn simulator(workspace: &Workspace) -> Result<()> {
    for fault_profile in ["stormy", "calm"] {
        for _ in 0..3 {
            let mut command = benchmark(workspace, "events_per_second");
            command.arg(fault_profile);
            print!("{fault_profile}: ");
            std::io::stdout().flush()?;
            process::run(&mut command)?;
        }
    }
    Ok(())
}

/// Runs three times, as for the simulator.
fn multi_paxos(workspace: &Workspace) -> Result<()> {
    for _ in 0..3 {
        process::run(&mut benchmark(workspace, "multi_paxos"))?;
    }
    Ok(())
}

/// Returns the command that runs a program of `benches/` in the release profile.
fn benchmark(workspace: &Workspace, name: &str) -> Command {
    workspace.cargo(&["run", "--profile", "release", "-p", "paxoscope-benches", "--bin", name, "--"])
}

fn page_in_chromium(workspace: &Workspace, page: &Path, row: Option<&str>) -> Result<()> {
    let mut command = workspace.cargo(&["run", "-p", "paxoscope-browser-tools", "--bin", "bench", "--"]);
    command.args(row);
    process::run(command.envs(Browser::Chromium.environment(workspace)?).env("PAXOSCOPE_DIST", page))
}

/// The most memory that a running program has used so far. Only Linux says.
fn peak_memory(program: &std::process::Child) -> Option<String> {
    let status = std::fs::read_to_string(format!("/proc/{}/status", program.id())).ok()?;
    status.lines().find_map(|line| line.strip_prefix("VmHWM:")).map(|size| size.trim().to_owned())
}
