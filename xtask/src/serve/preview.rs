//! Keeps the served page up to date. The quick build is served at once, and the optimized one follows in the background.
//!
//! The first page opens before its worker is built.

use anyhow::Result;
use paxoscope_site::OptimizedBuild;
use paxoscope_site::build::{Module, Profile, Program, bind_both};
use paxoscope_site::serve::Server;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::{iter, mem, thread};
use xtask::compile;
use xtask::process::Priority;
use xtask::serve_options::Builds;
use xtask::workspace::Workspace;

enum Event {
    SourcesChanged,
    FirstPageShown,
    /// The background build has ended.
    Optimized(Result<[Module; 2]>),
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
    /// The modules that are served first.
    page: Module,
    worker: Option<Module>,
    /// Whether open pages reload for another worker. They do not for the first one.
    is_edited: bool,
    /// The page and the worker.
    optimized: OptimizedBuild<[Module; 2]>,
    background: BackgroundBuild,
}

impl Preview {
    /// Builds and shows the page. Returns the function to call when a source file changes.
    pub fn start(workspace: Workspace, server: Arc<Server>, builds: Builds) -> Result<impl Fn()> {
        println!("Preparing the page. That takes seconds, or a few minutes if much of it must be compiled.");
        let profile = builds.first_profile();
        let folder = compile::modules(&workspace, profile, builds.first_programs(), Priority::Foreground)?;
        let page = Module::bind(&folder, Program::Page, profile)?;
        let worker = (builds == Builds::Optimized).then(|| Module::bind(&folder, Program::Worker, profile));
        let (events, inbox) = mpsc::channel();
        let mut preview = Preview {
            workspace,
            server,
            builds,
            events: events.clone(),
            page,
            worker: worker.transpose()?,
            is_edited: false,
            optimized: initial_status(builds),
            background: BackgroundBuild::Idle,
        };
        preview.show()?;
        if preview.worker.is_none() {
            events.send(Event::FirstPageShown).ok();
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
            Event::FirstPageShown => self.add_worker(),
            Event::Optimized(result) => self.finish_optimizing(result),
        };
        match result {
            Ok(()) => self.optimize_if_needed(),
            Err(error) => eprintln!("error: {error:#}; still serving the previous build"),
        }
    }

    fn add_worker(&mut self) -> Result<()> {
        println!("Building the worker in the background. The lab, the checks and the exports wait for it.");
        self.worker = Some(build_quick(&self.workspace, Program::Worker, Priority::Background)?);
        self.show()?;
        println!("The worker is ready.");
        Ok(())
    }

    fn rebuild(&mut self) -> Result<()> {
        if self.background == BackgroundBuild::Running {
            self.background = BackgroundBuild::Outdated;
        }
        let [page, worker] = match self.builds {
            Builds::Optimized => build_optimized(&self.workspace, Priority::Foreground)?,
            Builds::Quick | Builds::QuickThenOptimized => {
                let build = |program| build_quick(&self.workspace, program, Priority::Foreground);
                [build(Program::Page)?, build(Program::Worker)?]
            }
        };
        self.is_edited = true;
        // Editing a style sheet, a script or a lesson's text leaves the modules valid.
        let is_unchanged = page == self.page && self.worker.as_ref() == Some(&worker);
        if !is_unchanged || matches!(self.optimized, OptimizedBuild::Unavailable) {
            self.page = page;
            self.worker = Some(worker);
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
            let result = build_optimized(&workspace, Priority::Background);
            events.send(Event::Optimized(result)).ok();
        });
    }

    fn finish_optimizing(&mut self, result: Result<[Module; 2]>) -> Result<()> {
        // A page and its workers must come from the same sources. The next build is instant if the change did not matter.
        if mem::replace(&mut self.background, BackgroundBuild::Idle) == BackgroundBuild::Outdated {
            return Ok(());
        }
        self.optimized = match result {
            Ok(modules) => {
                println!("The optimized page is ready. New checks use it, without a reload.");
                OptimizedBuild::Ready(modules)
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
        let page = self.page.site(root)?;
        let site = match &self.worker {
            None => page.with_live_reload()?,
            Some(worker) if self.is_edited => page.with_worker(worker)?.with_live_reload()?,
            Some(worker) => page.with_live_reload()?.with_worker(worker)?,
        };
        if self.builds == Builds::Optimized {
            return self.server.show(site);
        }
        let optimized = match &self.optimized {
            OptimizedBuild::Pending => OptimizedBuild::Pending,
            OptimizedBuild::Ready([page, worker]) => {
                OptimizedBuild::Ready(page.site(root)?.with_worker(worker)?)
            }
            OptimizedBuild::Unavailable => OptimizedBuild::Unavailable,
        };
        self.server.show(site.with_optimized_build(optimized)?)
    }
}

fn initial_status(builds: Builds) -> OptimizedBuild<[Module; 2]> {
    if builds == Builds::QuickThenOptimized { OptimizedBuild::Pending } else { OptimizedBuild::Unavailable }
}

/// The programs are compiled one by one, because Cargo would compile the page again with the worker's feature.
fn build_quick(workspace: &Workspace, program: Program, priority: Priority) -> Result<Module> {
    let folder = compile::modules(workspace, Profile::Quick, &[program], priority)?;
    Module::bind(&folder, program, Profile::Quick)
}

fn build_optimized(workspace: &Workspace, priority: Priority) -> Result<[Module; 2]> {
    bind_both(&compile::modules(workspace, Profile::Web, &Program::BOTH, priority)?, Profile::Web)
}
