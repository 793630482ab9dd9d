//! `serve --course`: rebuilds the site whenever a file is saved. Errors appear in the page, over the last version that worked.

use super::CourseFolder;
use super::settings::default_title;
use anstream::{eprintln, println};
use anyhow::{Context, Result};
use notify::{Event, RecursiveMode, Watcher};
use paxoscope::tools::without_errors;
use paxoscope_site::Site;
use paxoscope_site::serve::Server;
use std::path::Path;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

/// Saving a file causes a burst of events. The folder is read once it has been quiet for this long.
const QUIET: Duration = Duration::from_millis(100);

pub fn preview(folder: &Path, page: &Site, server: &Server) -> Result<()> {
    let (sender, changes) = mpsc::channel();
    let mut watcher = notify::recommended_watcher(move |event: notify::Result<Event>| {
        if event.is_ok_and(|event| !event.kind.is_access()) {
            sender.send(()).ok();
        }
    })?;
    watcher
        .watch(folder, RecursiveMode::Recursive)
        .with_context(|| format!("cannot watch {}", folder.display()))?;
    let show = |course: &CourseFolder| {
        for line in &course.syllabus.diagnostics {
            eprintln!("{line}");
        }
        server.show(course.add_to(page.clone())?.with_live_reload()?)
    };
    let mut shown = reread(folder, &CourseFolder::default());
    show(&shown)?;
    thread::scope(|scope| {
        scope.spawn(move || {
            while changes.recv().is_ok() {
                while changes.recv_timeout(QUIET).is_ok() {}
                let next = reread(folder, &shown);
                if next.syllabus() != shown.syllabus() {
                    println!("Reloading.");
                    show(&next).unwrap_or_else(|error| eprintln!("error: {error:#}"));
                    shown = next;
                }
            }
        });
        let result = server.run();
        drop(watcher);
        result
    })
}

/// Reads the folder again. A lesson with errors keeps its `previous` text, or else loses its faulty lines. If the settings
/// cannot be read, the whole course stays as it was.
pub(super) fn reread(folder: &Path, previous: &CourseFolder) -> CourseFolder {
    let mut course = match CourseFolder::list(folder) {
        Ok(course) => course,
        Err(error) => {
            let mut course = previous.clone();
            if course.syllabus.title.is_empty() {
                course.syllabus.title = default_title(folder);
            }
            course.syllabus.diagnostics = vec![format!("{error:#}")];
            return course;
        }
    };
    let failed = course.play();
    for file in course.files.iter_mut().filter(|file| failed.contains(&file.slug)) {
        let old = previous.files.iter().find(|old| old.slug == file.slug);
        file.source = old.map_or_else(|| without_errors(&file.source), |old| old.source.clone());
    }
    course.resolve_references(folder);
    course.syllabus.diagnostics = course.diagnostics.iter().map(ToString::to_string).collect();
    course
}
