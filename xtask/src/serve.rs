//! `cargo xtask serve`: serves the page and rebuilds and reloads it when a source file changes.

use crate::arguments::Serve;
use crate::page;
use crate::workspace::Workspace;
use anyhow::Result;
use paxoscope_site::build::{Profile, SOURCES};
use paxoscope_site::serve::Server;

pub fn run(workspace: &Workspace, options: &Serve) -> Result<()> {
    let server = Server::bind(&options.server)?;
    let profile = if options.release { Profile::Web } else { Profile::Quick };
    let build = || server.show(page::build(workspace, profile)?.with_live_reload()?);
    let rebuild = || match build() {
        Ok(()) => println!("Rebuilt."),
        Err(error) => eprintln!("error: {error:#}; still serving the previous build"),
    };
    server.run_watching(&SOURCES.map(|name| workspace.root.join(name)), || build().map(|()| rebuild))
}
