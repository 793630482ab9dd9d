//! Keeps the served page up to date. The quick build is served at once, and the optimized one follows in the background.
//!
//! In a fresh clone, a starter page without the lab comes before both.

use anyhow::Result;
use paxoscope_site::build::{Module, Profile};
use paxoscope_site::serve::Server;
use paxoscope_site::{OptimizedBuild, Site};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::{env, iter, mem, thread};
use xtask::compile;
use xtask::process::Priority;
use xtask::serve_options::{Builds, HAS_STARTER};
use xtask::workspace::Workspace;

enum Event {
    SourcesChanged,
    StarterShown,
    /// The background build has ended.
    Optimized(Result<Module>),
}

#[derive(Clone, Copy, PartialEq)]
enum BackgroundBuild {
    Idle,
    Running,
    /// It is running, but a source file has changed since it began.
    Outdated,
}

pub struct Preview {
    workspace: Workspace,
    server: Arc<Server>,
    builds: Builds,
    events: Sender<Event>,
    /// The module that is served first.
    module: Module,
    /// The starter page's files, or none.
    starter: Site,
    optimized: OptimizedBuild<Module>,
    background: BackgroundBuild,
}

impl Preview {
    /// Builds and shows the page. Returns the function to call when a source file changes.
    pub fn start(workspace: Workspace, server: Arc<Server>, builds: Builds) -> Result<impl Fn()> {
        println!("Preparing the page. That takes seconds, or a few minutes if much of it must be compiled.");
        let has_starter = env::var_os(HAS_STARTER).is_some();
        let profile = if has_starter { Profile::Starter } else { builds.first_profile() };
        let module = build_module(&workspace, profile, Priority::Foreground)?;
        let (events, inbox) = mpsc::channel();
        let mut preview = Preview {
            workspace,
            server,
            builds,
            events: events.clone(),
            module,
            starter: Site::default(),
            optimized: initial_status(builds),
            background: BackgroundBuild::Idle,
        };
        if has_starter {
            preview.starter = preview.module.site(&preview.workspace.root)?;
            preview.server.show(preview.starter.clone().into_starter()?)?;
            events.send(Event::StarterShown).ok();
        } else {
            preview.show()?;
            preview.optimize_if_needed();
        }
        thread::spawn(move || preview.run(&inbox));
        Ok(move || drop(events.send(Event::SourcesChanged)))
    }

    fn run(&mut self, inbox: &Receiver<Event>) {
        for first in inbox {
            let mut events: Vec<Event> = iter::once(first).chain(inbox.try_iter()).collect();
            // One rebuild covers all files that were saved during the last one.
            events.dedup_by(|a, b| matches!((a, b), (Event::SourcesChanged, Event::SourcesChanged)));
            for event in events {
                self.handle(event);
            }
        }
    }

    fn handle(&mut self, event: Event) {
        let result = match event {
            Event::SourcesChanged => self.rebuild(),
            Event::StarterShown => self.add_lab(),
            Event::Optimized(result) => self.finish_optimizing(result),
        };
        match result {
            Ok(()) => self.optimize_if_needed(),
            Err(error) => eprintln!("error: {error:#}; still serving the previous build"),
        }
    }

    fn add_lab(&mut self) -> Result<()> {
        println!(
            "Adding the lab in the background, which takes two or three minutes. Everything else works."
        );
        self.module = build_module(&self.workspace, Profile::Quick, Priority::Background)?;
        self.show()?;
        println!("The lab is ready.");
        Ok(())
    }

    fn rebuild(&mut self) -> Result<()> {
        if self.background == BackgroundBuild::Running {
            self.background = BackgroundBuild::Outdated;
        }
        let module = build_module(&self.workspace, self.builds.first_profile(), Priority::Foreground)?;
        // Editing a style sheet or a script leaves both modules valid.
        if module != self.module || matches!(self.optimized, OptimizedBuild::Unavailable) {
            self.module = module;
            self.optimized = initial_status(self.builds);
        }
        self.show()?;
        println!("Rebuilt.");
        Ok(())
    }

    fn optimize_if_needed(&mut self) {
        if self.background != BackgroundBuild::Idle || !matches!(self.optimized, OptimizedBuild::Pending) {
            return;
        }
        println!(
            "Optimizing the page in the background, which takes about 8 minutes on two cores.\n\
             Everything works meanwhile, but the model checker and the lab are slower."
        );
        self.background = BackgroundBuild::Running;
        let workspace = self.workspace.clone();
        let events = self.events.clone();
        thread::spawn(move || {
            let result = build_module(&workspace, Profile::Web, Priority::Background);
            events.send(Event::Optimized(result)).ok();
        });
    }

    fn finish_optimizing(&mut self, result: Result<Module>) -> Result<()> {
        // A page and its workers must come from the same sources. The next build is instant if the change did not matter.
        if mem::replace(&mut self.background, BackgroundBuild::Idle) == BackgroundBuild::Outdated {
            return Ok(());
        }
        self.optimized = match result {
            Ok(module) => {
                println!("The optimized page is ready. New checks use it, without a reload.");
                OptimizedBuild::Ready(module)
            }
            Err(error) => {
                eprintln!("warning: the optimized build failed, so checks stay slow: {error:#}");
                OptimizedBuild::Unavailable
            }
        };
        self.show()
    }

    fn show(&self) -> Result<()> {
        let root = &self.workspace.root;
        let page = self.module.site(root)?;
        if self.builds == Builds::Optimized {
            return self.server.show(page.with_live_reload()?);
        }
        let optimized = match &self.optimized {
            OptimizedBuild::Pending => OptimizedBuild::Pending,
            OptimizedBuild::Ready(module) => OptimizedBuild::Ready(module.site(root)?),
            OptimizedBuild::Unavailable => OptimizedBuild::Unavailable,
        };
        self.server.show(page.with_optimized_build(optimized)?.succeeding(self.starter.clone()))
    }
}

fn initial_status(builds: Builds) -> OptimizedBuild<Module> {
    if builds == Builds::QuickThenOptimized { OptimizedBuild::Pending } else { OptimizedBuild::Unavailable }
}

fn build_module(workspace: &Workspace, profile: Profile, priority: Priority) -> Result<Module> {
    Module::bind(&compile::page(workspace, profile, priority)?, profile)
}
