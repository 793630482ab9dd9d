//! `cargo xtask serve`: serves the page, and rebuilds and reloads it when a source file changes.

mod preview;

use anyhow::Result;
use clap::{Args, Parser};
use paxoscope_site::build::SOURCES;
use paxoscope_site::serve::{self, Server};
use preview::{Builds, Preview};
use std::process::ExitCode;
use std::sync::Arc;
use xtask::workspace::Workspace;

#[derive(Parser)]
#[command(bin_name = "cargo xtask", args_override_self = true)]
enum Task {
    /// Build and serve the page, and reload it when a source file changes
    Serve(Options),
}

#[derive(Args)]
struct Options {
    #[command(flatten)]
    server: serve::Options,
    /// Build only the optimized page that `dist` publishes; each rebuild takes minutes
    #[arg(long, conflicts_with = "quick")]
    release: bool,
    /// Build only the unoptimized page; checks stay slow
    #[arg(long)]
    quick: bool,
}

fn main() -> ExitCode {
    let Task::Serve(options) = Task::parse();
    xtask::process::report(run(&options).map(|()| ExitCode::SUCCESS))
}

fn run(options: &Options) -> Result<()> {
    let workspace = Workspace::find()?;
    let server = Arc::new(Server::bind(&options.server)?);
    let builds = match options {
        Options { release: true, .. } => Builds::Optimized,
        Options { quick: true, .. } => Builds::Quick,
        _ => Builds::QuickThenOptimized,
    };
    let sources = SOURCES.map(|name| workspace.root.join(name));
    server.run_watching(&sources, || Preview::start(workspace, Arc::clone(&server), builds))
}
