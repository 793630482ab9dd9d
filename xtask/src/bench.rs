//! `cargo xtask bench`: the page's size and speed. A new measurement is a new row in [`MEASUREMENTS`].
//! `cargo xtask bench check` measures only the search.

mod chromium;
mod contest;

use std::io::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::arguments::Bench;
use crate::browsers;
use crate::page;
use crate::process;
use crate::workspace::Workspace;

/// Something that is measured and printed.
struct Measurement {
    title: &'static str,
    /// Takes the measurement, given the folder of the built page.
    run: fn(&Workspace, &Path) -> Result<()>,
}

const MEASUREMENTS: &[Measurement] = &[
    Measurement { title: "size of the page", run: page_size },
    Measurement { title: "the simulator on this machine, five acceptors and two proposers", run: simulator },
    Measurement { title: "Multi-Paxos on this machine, 3,000 requests from three clients", run: multi_paxos },
    Measurement { title: "the page in Chromium", run: page_in_chromium },
];

/// Runs all measurements.
pub fn run(workspace: &Workspace, options: &Bench) -> Result<()> {
    if options.subject.is_some() {
        return contest::measure(workspace);
    }
    let page = page::given_or_built(workspace, options.page.as_deref())?;
    for measurement in MEASUREMENTS {
        println!("\n── {}", measurement.title);
        (measurement.run)(workspace, &page)?;
    }
    Ok(())
}

fn page_size(_: &Workspace, page: &Path) -> Result<()> {
    println!("{} bytes gzipped", paxoscope_site::Site::read(page)?.gzipped_size());
    Ok(())
}

/// Three runs per fault profile, so that background load shows as an outlier.
fn simulator(workspace: &Workspace, _: &Path) -> Result<()> {
    for fault_profile in ["stormy", "calm"] {
        for _ in 0..3 {
            let mut command = example(workspace, "events_per_second");
            command.arg(fault_profile);
            print!("{fault_profile}: ");
            std::io::stdout().flush()?;
            process::run(&mut command)?;
        }
    }
    Ok(())
}

/// Three runs, as for the simulator.
fn multi_paxos(workspace: &Workspace, _: &Path) -> Result<()> {
    for _ in 0..3 {
        process::run(&mut example(workspace, "multi_paxos"))?;
    }
    Ok(())
}

/// An example program, built as the tools are, without the page.
fn example(workspace: &Workspace, name: &str) -> Command {
    let mut command =
        workspace.cargo(&["run", "--profile", "release", "-p", "paxoscope", "--no-default-features"]);
    command.args(["--example", name, "--"]);
    command
}

fn page_in_chromium(workspace: &Workspace, page: &Path) -> Result<()> {
    let mut command = workspace.cargo(&["run", "-p", "paxoscope-browser", "--bin", "bench"]);
    process::run(command.envs(browsers::chromium(workspace)?).env("PAXOSCOPE_DIST", page))
}
