//! `cargo xtask serve`: serves the page, and rebuilds and reloads it when a source file changes.

mod preview;

use anyhow::{Context, Result};
use paxoscope_site::build::SOURCES;
use paxoscope_site::serve::{self, Server};
use preview::Preview;
use std::env;
use std::process::ExitCode;
use std::sync::Arc;
use xtask::serve_options::{ServeOptions, exit_with_usage};
use xtask::workspace::Workspace;

fn main() -> ExitCode {
    let options = ServeOptions::parse_or_exit(env::args_os().skip(1));
    xtask::process::report(run(&options).map(|()| ExitCode::SUCCESS))
}

fn run(options: &ServeOptions) -> Result<()> {
    let workspace = Workspace::find()?;
    let settings = server_options(options).unwrap_or_else(|error| exit_with_usage(&format!("{error:#}")));
    let server = Arc::new(Server::bind(&settings)?);
    let sources = SOURCES.map(|name| workspace.root.join(name));
    server.run_watching(&sources, || Preview::start(workspace, Arc::clone(&server), options.builds))
}

fn server_options(options: &ServeOptions) -> Result<serve::Options> {
    let host = options.host.as_deref().map(serve::parse_host).transpose();
    let public_url = options.public_url.as_deref().map(str::parse).transpose();
    Ok(serve::Options {
        port: options.port,
        no_open: options.no_open,
        poll: options.poll,
        class: options.class,
        host: host.context("--host")?,
        public_url: public_url.map_err(anyhow::Error::msg).context("--public-url")?,
        server_key: options.server_key.clone(),
    })
}
