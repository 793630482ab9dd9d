//! `serve` and `dist`: the page that the build script embedded.

use crate::arguments::{Dist, Serve};
use crate::articles::{with_articles, with_articles_and_previews};
use crate::course::{self, Audience, CourseFolder};
use anstream::{eprintln, println};
use anyhow::{Result, ensure};
use app::article::Edition;
use paxoscope_site::Site;
use paxoscope_site::serve::Server;
use std::path::Path;

static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

pub fn serve(options: &Serve) -> Result<()> {
    let server = Server::bind(&options.server)?;
    if let Some(folder) = &options.course {
        return course::preview(folder, &site()?, &server);
    }
    server.show(with_articles(site()?, &Edition::new(None))?)?;
    server.run()
}

pub fn dist(options: &Dist) -> Result<()> {
    let folder = &options.folder;
    let course = options.course.as_deref().map(|course| checked(course, options)).transpose()?;
    let what = if course.is_some() { "course" } else { "page" };
    // A dry run can list a course without the page.
    if !options.dry_run || options.page.is_some() || !FILES.is_empty() {
        let mut site = options.page.as_deref().map_or_else(site, Site::read)?;
        if let Some(course) = &course {
            site = course.add_to(site)?;
        }
        let mut edition = Edition::new(course.as_ref().map(CourseFolder::syllabus));
        edition.url = options.url.as_ref().map(|url| format!("{}/", url.trim_end_matches('/')));
        let site = with_articles_and_previews(site, &edition)?;
        // A single file from an earlier build would otherwise go on showing the old lessons.
        let with_single_file = options.single_file || paxoscope_site::has_single_file(folder);
        site.check_folder(folder, with_single_file)?;
        if !options.dry_run {
            let additions = course.as_ref().map(|course| course.additions(folder));
            site.write(folder)?;
            anstream::print!("{}", additions.unwrap_or_default());
            if with_single_file {
                site.write_single_file(folder)?;
            }
        }
    }
    if options.dry_run {
        println!("Nothing was written. Without --dry-run, the {what} goes to {}.", folder.display());
    } else {
        println!("Wrote the {what} to {}. Any static host can serve it, from any path.", folder.display());
    }
    Ok(())
}

/// Reads a course, plays its lessons and returns the students' edition. Any error stops the build before it touches the site's folder.
fn checked(folder: &Path, options: &Dist) -> Result<CourseFolder> {
    let out = &options.folder;
    let mut course = CourseFolder::read(folder)?;
    ensure!(
        out.canonicalize().ok() != Some(folder.canonicalize()?),
        "{} is the course folder; write the site to another one",
        out.display()
    );
    course.play();
    for diagnostic in &course.diagnostics {
        // The inventory gives these reasons.
        if !options.dry_run || diagnostic.reason_left_out().is_none() {
            eprintln!("{diagnostic}");
        }
    }
    let signs = course.signs();
    let course = course.edition(folder, Audience::Students);
    course.omitted_notes().iter().chain(&signs).for_each(|text| eprintln!("{text}"));
    if options.dry_run {
        println!("{}", course.inventory(folder));
        if out.exists() {
            anstream::print!("{}", course.additions(out));
        }
    }
    ensure!(course.error_count() == 0, "the course has errors, so {} was not changed", out.display());
    ensure!(signs.is_none(), "some files need your decision, so {} was not changed", out.display());
    Ok(course)
}

fn site() -> Result<Site> {
    ensure!(
        !FILES.is_empty(),
        "this build does not include the page; build with --release, or use `cargo xtask`"
    );
    Ok(FILES.iter().copied().collect())
}
