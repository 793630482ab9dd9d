//! `cargo xtask serve`: serves the page and rebuilds and reloads it when a source file changes.

use crate::arguments::Serve;
use crate::page;
use crate::workspace::Workspace;
use anyhow::Result;
use notify::{Event, RecursiveMode, Watcher};
use paxoscope_site::build::{Profile, SOURCES};
use paxoscope_site::serve::Server;
use std::path::Path;
use std::sync::mpsc::{self, Sender};
use std::thread;
use std::time::Duration;

pub fn run(workspace: &Workspace, options: &Serve) -> Result<()> {
    let server = Server::bind(&options.server)?;
    let (sender, changes) = mpsc::channel();
    let watcher = watch(&workspace.root, sender)
        .inspect_err(|error| eprintln!("warning: not watching for changes: {error}"));
    let profile = if options.release { Profile::Web } else { Profile::Quick };
    let build = || server.show(page::build(workspace, profile)?.with_live_reload()?);
    build()?;
    thread::scope(|scope| {
        scope.spawn(move || {
            while changes.recv().is_ok() {
                // Saving a file causes a burst of events.
                while changes.recv_timeout(Duration::from_millis(200)).is_ok() {}
                match build() {
                    Ok(()) => println!("Rebuilt."),
                    Err(error) => eprintln!("error: {error:#}; still serving the previous build"),
                }
            }
        });
        let result = server.run();
        drop(watcher);
        result
    })
}

/// Watches the sources, and never `target/`. Files are watched through their folder, because editors replace them.
fn watch(root: &Path, changes: Sender<()>) -> notify::Result<impl Watcher + use<>> {
    let sources = SOURCES.map(|name| root.join(name));
    let folders = sources.clone().into_iter().filter(|path| path.is_dir());
    let mut watcher = notify::recommended_watcher(move |event: notify::Result<Event>| {
        let Ok(Event { kind, paths, .. }) = event else { return };
        if !kind.is_access() && paths.iter().any(|path| sources.iter().any(|source| path.starts_with(source)))
        {
            changes.send(()).ok();
        }
    })?;
    watcher.watch(root, RecursiveMode::NonRecursive)?;
    for folder in folders {
        watcher.watch(&folder, RecursiveMode::Recursive)?;
    }
    Ok(watcher)
}
