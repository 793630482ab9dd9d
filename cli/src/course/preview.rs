//! `serve --course`: rebuilds the site whenever a file is saved. Errors appear in the page, over the last version that worked.

use super::CourseFolder;
use super::diagnostic::Severity;
use super::settings::default_title;
use crate::articles::with_articles;
use anstream::{eprintln, println};
use anyhow::Result;
use paxoscope::article::Edition;
use paxoscope::tools::without_errors;
use paxoscope_site::Site;
use paxoscope_site::serve::Server;
use std::path::Path;

pub fn preview(folder: &Path, page: &Site, server: &Server) -> Result<()> {
    let show = |course: &CourseFolder| {
        for line in &course.syllabus.diagnostics {
            eprintln!("{line}");
        }
        let mut edition = Edition::new(Some(course.syllabus()));
        // The articles of all built-in lessons would delay every reload.
        if server.lecturer_link().is_none() {
            edition.slugs.retain(|slug| course.syllabus.order.iter().any(|listed| listed == slug));
        }
        let mut course = course.clone();
        // Warnings name private files, which a class must not see.
        if server.lecturer_link().is_some() {
            course.syllabus.diagnostics.clear();
        }
        let site = with_articles(course.add_to(page.clone())?, &edition)?;
        // A hall of students must not poll the server, nor lose its place when a file is saved.
        server.show(if server.lecturer_link().is_some() { site } else { site.with_live_reload()? })
    };
    let change_notice = match server.lecturer_link() {
        Some(_) => "The course has changed. Reload the page to see it.",
        None => "Reloading.",
    };
    server.run_watching(&[folder.to_owned()], || {
        let mut shown = reread(folder, &CourseFolder::default());
        shown
            .diagnostics
            .iter()
            .filter(|diagnostic| diagnostic.severity == Severity::Note)
            .for_each(|note| eprintln!("{note}"));
        show(&shown)?;
        Ok(move || {
            let next = reread(folder, &shown);
            if next.syllabus() != shown.syllabus() {
                println!("{change_notice}");
                show(&next).unwrap_or_else(|error| eprintln!("error: {error:#}"));
                shown = next;
            }
        })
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
        file.set_source(old.map_or_else(|| without_errors(&file.source), |old| old.source.clone()));
    }
    course.resolve_references(folder);
    course.syllabus.diagnostics = course
        .diagnostics
        .iter()
        .filter(|diagnostic| diagnostic.severity != Severity::Note)
        .map(ToString::to_string)
        .collect();
    course
}
