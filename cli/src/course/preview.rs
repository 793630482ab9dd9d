//! `serve --course`: rebuilds the site whenever a file is saved. Errors appear in the page, over the last version that worked.

use super::diagnostic::Severity;
use super::settings::{FILE, default_title};
use super::{Audience, CourseFolder};
use crate::articles::with_articles;
use anstream::{eprintln, println};
use anyhow::Result;
use app::article::Edition;
use paxoscope_site::Site;
use paxoscope_site::serve::Server;
use std::path::Path;
use tools::without_errors;

pub fn preview(folder: &Path, page: &Site, server: &Server) -> Result<()> {
    let has_class = server.lecturer_link().is_some();
    let show = |course: &CourseFolder| {
        for line in &course.syllabus.diagnostics {
            eprintln!("{line}");
        }
        if has_class && course.has_doubtful_settings {
            eprintln!("Students get none of your files until {FILE} is corrected.");
        }
        // The lecturer's page is on the projector, and warnings name private files.
        let mut course = course.clone();
        if has_class {
            course.syllabus.diagnostics.clear();
        }
        let site = |audience| {
            let course = course.edition(folder, audience);
            let mut edition = Edition::new(Some(course.syllabus()));
            // The articles of all built-in lessons would delay every reload.
            if !has_class {
                edition.slugs.retain(|slug| course.syllabus.order.iter().any(|listed| listed == slug));
            }
            let site = with_articles(course.add_to(page.clone())?, &edition)?;
            // A hall of students must not poll the server, nor lose its place when a file is saved.
            if has_class { Ok(site) } else { site.with_live_reload() }
        };
        server.show_with_private(site(Audience::Students)?, site(Audience::Lecturer)?)
    };
    let change_notice =
        if has_class { "The course has changed. Reload the page to see it." } else { "Reloading." };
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
            if next.syllabus() != shown.syllabus() || next.speaker_notes != shown.speaker_notes {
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
        file.signs.extend(old.into_iter().flat_map(|old| old.signs.clone()));
        file.signs.sort();
        file.signs.dedup();
    }
    course.resolve_references(folder);
    course.syllabus.diagnostics = course
        .diagnostics
        .iter()
        .filter(|diagnostic| diagnostic.severity != Severity::Note)
        .map(ToString::to_string)
        .chain(course.signs())
        .collect();
    course
}
