//! Resolves the pictures and links in a course's lessons to addresses on its site.

use super::diagnostic::{Diagnostic, Severity, suggestion};
use super::lesson_files::{LessonFile, is_markdown, slug_of};
use paxoscope::lesson::{Entry, Reference, parse, references, run};
use paxoscope::share::{FILE_MAX, Route, parse_route, write_route};
use paxoscope_site::picture_name;
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

const PICTURE_TYPES: [&str; 7] = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif"];

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

type Problem = (Severity, String);

pub struct Resolver<'a> {
    folder: &'a Path,
    files: &'a [LessonFile],
    /// The address on the site of each destination, as written.
    pub addresses: BTreeMap<String, String>,
    /// The pictures, by their name on the site.
    pub pictures: BTreeMap<String, Vec<u8>>,
}

impl<'a> Resolver<'a> {
    pub fn new(folder: &'a Path, files: &'a [LessonFile]) -> Self {
        Resolver { folder, files, addresses: BTreeMap::new(), pictures: BTreeMap::new() }
    }

    /// Resolves the references of a lesson.
    pub fn resolve(&mut self, file: &LessonFile) -> Vec<Diagnostic> {
        let diagnose = |reference: Reference| {
            let (severity, message) = self.resolve_one(&reference).err()?;
            Some(
                Diagnostic::new(severity, &file.name, message)
                    .at(reference.place.line, reference.place.column),
            )
        };
        references(&file.source).into_iter().filter_map(diagnose).collect()
    }

    fn resolve_one(&mut self, Reference { to, is_picture, .. }: &Reference) -> Result<(), Problem> {
        let path = percent_decode_str(to.split(['?', '#']).next().unwrap_or_default()).decode_utf8_lossy();
        let is_remote = to.contains(':') || to.starts_with("//");
        let address = if is_remote && *is_picture {
            let message = format!(
                "{to} is shown as a link, because lessons load nothing from other sites. Copy it into the course folder."
            );
            return Err((Severity::Warning, message));
        } else if *is_picture {
            self.add_picture(&path).map_err(|message| (Severity::Error, message))?
        } else if to.starts_with('#') {
            return match parse_route(to) {
                Ok(Route::Lesson { slug, .. }) if Entry::find(&slug).is_none() => {
                    self.lesson_address(&slug, "").map(drop)
                }
                _ => Ok(()),
            };
        } else if is_remote || to.starts_with('/') || to.starts_with("../") {
            return Ok(());
        } else if is_markdown(Path::new(&*path)) {
            self.lesson_address(
                &slug_of(path.trim_start_matches("./")),
                to.split_once('#').map_or("", |(_, anchor)| anchor),
            )?
        } else if self.folder.join(&*path).is_file() {
            self.add_picture(&path).map_err(|_| {
                (
                    Severity::Warning,
                    format!("{path} is linked but not published. Copy it into the site yourself."),
                )
            })?
        } else {
            return Ok(());
        };
        self.addresses.insert(to.clone(), address);
        Ok(())
    }

    /// Returns the address of a lesson. An anchor, as in `week2.md#two-phases`, names a part by its heading.
    fn lesson_address(&self, slug: &str, anchor: &str) -> Result<String, Problem> {
        let nowhere = |why: String| (Severity::Warning, format!("This link leads nowhere: {why}"));
        let Some(file) = self.files.iter().find(|file| file.slug == slug) else {
            let hint = suggestion(slug, self.files.iter().map(|file| file.slug.as_str()));
            return Err(nowhere(format!("the course has no lesson \"{slug}\".{hint}")));
        };
        let mut stop = 0;
        if !anchor.is_empty()
            && let Ok((played, lesson)) =
                parse(slug, &file.source).and_then(|lesson| Ok((run(&lesson)?, lesson)))
        {
            let anchors: Vec<String> = lesson.parts.iter().map(|part| slug::slugify(&part.title)).collect();
            let wanted = slug::slugify(percent_decode_str(anchor).decode_utf8_lossy());
            stop = (played.stops.iter().position(|stop| anchors[stop.part] == wanted))
                .ok_or_else(|| nowhere(format!("the parts of \"{slug}\" are #{}.", anchors.join(", #"))))?;
        }
        Ok(write_route(&Route::Lesson { slug: slug.to_owned(), stop }))
    }

    /// Reads a picture and returns its name on the site.
    fn add_picture(&mut self, path: &str) -> Result<String, String> {
        let extension = Path::new(path).extension().unwrap_or_default().to_string_lossy().to_lowercase();
        if !PICTURE_TYPES.contains(&&*extension) {
            return Err(format!(
                "Browsers can't show {path} as a picture. Use one of these types: {}.",
                PICTURE_TYPES.join(", ")
            ));
        }
        let unreadable = |error| format!("Cannot read the picture {path}: {error}");
        let file = self.folder.join(path).canonicalize().map_err(|_| {
            format!("Cannot read the picture {path}. Give its path within the course folder, as in pictures/map.png, in the same letter case.")
        })?;
        if !file.starts_with(self.folder.canonicalize().map_err(unreadable)?) {
            return Err(format!("The picture {path} is outside the course folder. Copy it there."));
        }
        let metadata = file.metadata().map_err(unreadable)?;
        if !metadata.is_file() || metadata.len() > FILE_MAX as u64 {
            return Err(format!("The picture {path} must be a file of at most {} MB.", FILE_MAX / 1_000_000));
        }
        let bytes = fs::read(&file).map_err(unreadable)?;
        if extension == "svg" && !String::from_utf8_lossy(&bytes).contains(SVG_NAMESPACE) {
            return Err(format!(
                "Browsers can't show {path}: its <svg> element needs xmlns=\"{SVG_NAMESPACE}\"."
            ));
        }
        if extension != "svg" && imagesize::blob_size(&bytes).is_err() {
            return Err(format!("The picture {path} is damaged, or is not a picture."));
        }
        let name = picture_name(&extension, &bytes);
        self.pictures.insert(name.clone(), bytes);
        Ok(name)
    }
}
