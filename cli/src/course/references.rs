//! Resolves the pictures and links in a course's lessons to addresses on its site.

use super::diagnostic::{Diagnostic, Severity, suggestion};
use super::lesson_files::LessonFile;
use super::lookup::Lookup;
use super::paths::{extension, folded, is_index, is_markdown, slug_of, stem};
use super::pictures;
use super::privacy::Privacy;
use app::Route;
use paxoscope::lesson::{Catalogue, Destination, Reference, ReferenceSyntax, headings, parse, run};
use paxoscope::share::with_heading;
use paxoscope_site::picture_name;
use percent_encoding::percent_decode_str;
use std::collections::BTreeMap;
use std::path::Path;

pub struct Resolver<'a> {
    folder: &'a Path,
    files: &'a [LessonFile],
    lookup: Lookup<'a>,
    privacy: &'a Privacy,
    /// The anchor and stop of each heading, for the lessons that links lead into.
    headings: BTreeMap<&'a str, Vec<(String, usize)>>,
    /// The name on the site of each picture, by its path.
    pub addresses: BTreeMap<String, String>,
    /// The pictures, by their name on the site.
    pub pictures: BTreeMap<String, Vec<u8>>,
    pub diagnostics: Vec<Diagnostic>,
}

/// A reference and the file that contains it.
#[derive(Clone, Copy)]
struct Link<'a> {
    file: &'a LessonFile,
    reference: &'a Reference,
}

impl<'a> Resolver<'a> {
    pub fn new(folder: &'a Path, files: &'a [LessonFile], lookup: Lookup<'a>, privacy: &'a Privacy) -> Self {
        Resolver {
            folder,
            files,
            lookup,
            privacy,
            headings: BTreeMap::new(),
            addresses: BTreeMap::new(),
            pictures: BTreeMap::new(),
            diagnostics: Vec::new(),
        }
    }

    /// Resolves the references of a lesson. Those that the result lacks stay as they are written.
    pub fn resolve(&mut self, file: &'a LessonFile) -> BTreeMap<String, Destination> {
        let resolve = |reference: &'a Reference| {
            Some((reference.to.clone(), self.destination(Link { file, reference })?))
        };
        file.source_info.references.iter().filter_map(resolve).collect()
    }

    fn report(&mut self, Link { file, reference }: Link<'_>, severity: Severity, message: String) {
        self.diagnostics.push(
            Diagnostic::new(severity, &file.name, message).at(reference.place.line, reference.place.column),
        );
    }

    fn report_dead(&mut self, link: Link<'_>, why: &str) {
        self.report(link, Severity::Warning, format!("This link leads nowhere: {why}"));
    }

    fn report_unknown(&mut self, link: Link<'_>, slug: &str) {
        let hint = suggestion(slug, self.files.iter().map(|file| file.slug.as_str()));
        let hint = if hint.is_empty() { " Add the file, or remove the link." } else { &hint };
        self.report_dead(link, &format!("the course has no lesson \"{slug}\".{hint}"));
    }

    fn destination(&mut self, link: Link<'a>) -> Option<Destination> {
        let Reference { to, is_picture, syntax, .. } = link.reference;
        let is_wiki = *syntax == ReferenceSyntax::Wiki;
        let (path, anchor) = to.split_once('#').unwrap_or((to, ""));
        let decoded = |text: &str| percent_decode_str(text).decode_utf8_lossy().replace('\\', "/");
        let path = if is_wiki {
            path.trim().replace('\\', "/")
        } else {
            decoded(path.split('?').next().unwrap_or_default())
        };
        if !is_wiki && (path.contains(':') || path.starts_with("//")) {
            if *is_picture {
                let to = &to[..to.floor_char_boundary(100)];
                let message = format!(
                    "{to} is not shown as a picture, because lessons load nothing from elsewhere. Copy it into the course folder."
                );
                self.report(link, Severity::Warning, message);
            }
            return None;
        }
        if path.is_empty() && !is_picture {
            return self.within_page(link, &decoded(anchor));
        }
        let found = self.lookup.find(&link.file.path, &path);
        if pictures::is_picture(&path) && (*is_picture || found.is_some()) || *is_picture && !is_wiki {
            return self.picture(link, &path, found);
        }
        if let Some(target) = self.files.iter().find(|file| Some(&*file.path) == found) {
            if *is_picture {
                self.report(
                    link,
                    Severity::Warning,
                    format!("{path} is linked, not embedded. Copy its text here to show it."),
                );
            }
            return Some(self.lesson(link, target, &decoded(anchor)));
        }
        self.unpublished(link, &path, found)
    }

    /// Resolves a link to a heading of the same lesson, or checks one to a route.
    fn within_page(&mut self, link: Link<'a>, anchor: &str) -> Option<Destination> {
        match anchor.parse::<Route>() {
            Ok(Route::Lesson { slug, .. }) => {
                if Catalogue::default().find(&slug).is_none()
                    && self.files.iter().all(|file| file.slug != slug)
                {
                    self.report_unknown(link, &slug);
                }
                None
            }
            _ if anchor.starts_with('/') => None,
            // A route needs no slash, as in `#sandbox`.
            Ok(_) if self.heading(link.file, anchor).is_none() => None,
            _ => Some(self.lesson(link, link.file, anchor)),
        }
    }

    /// Resolves a link to something that is neither a lesson nor a picture.
    fn unpublished(&mut self, link: Link<'a>, path: &str, found: Option<&str>) -> Option<Destination> {
        let is_wiki = link.reference.syntax == ReferenceSyntax::Wiki;
        let is_note = link.file.source_info.is_note;
        let candidates = self.lookup.candidates(&link.file.path, path);
        // The rest of the host is not ours to check.
        if !is_note && !is_markdown(path) && (path.starts_with('/') || path.starts_with("../")) {
            return None;
        }
        if candidates.first().is_some_and(|path| path.is_empty() || !path.contains('/') && is_index(path)) {
            return is_note.then(|| Destination::Link(Route::HOME.to_string()));
        }
        let is_inside =
            |file: &&LessonFile| candidates.iter().any(|folder| file.path.starts_with(&format!("{folder}/")));
        match found {
            Some(file) if is_markdown(file) || self.privacy.withholds(file).is_some() => {
                self.report_dead(link, &format!("{file} is not published."));
            }
            Some(file) => {
                self.report(
                    link,
                    Severity::Warning,
                    format!("{file} is linked but not published. Copy it to the same path in the site."),
                );
                let rest = link.reference.to.find(['?', '#']).map_or("", |at| &link.reference.to[at..]);
                return Some(Destination::Link(
                    file.split('/').map(paxoscope::share::escaped).collect::<Vec<_>>().join("/") + rest,
                ));
            }
            None if let Some(first) = self.files.iter().find(is_inside) => {
                return Some(self.lesson(link, first, ""));
            }
            // `[[1, 2]]` is notation.
            None if is_wiki && !path.contains(char::is_alphabetic) => return None,
            None if is_wiki || stem(path) != path || extension(path).is_empty() => {
                self.report_unknown(link, &slug_of(path.trim_start_matches(['.', '/'])));
            }
            None if is_note => {
                self.report_dead(link, &format!("the course folder has no {path}. Copy it into the site."));
            }
            None => {}
        }
        // Anything but a note may still be copied into the site.
        (is_wiki && is_note || found.is_some() || is_markdown(path)).then_some(Destination::Missing)
    }

    /// Links to a lesson, at the heading that an anchor names.
    fn lesson(&mut self, link: Link<'_>, target: &'a LessonFile, anchor: &str) -> Destination {
        if target.source_info.is_lecture {
            return Destination::Link(target.address());
        }
        let route = |stop| Route::Lesson { slug: target.slug.clone(), stop }.to_string();
        // Obsidian writes `#Part#Heading` for a nested heading, and `#^id` for a paragraph.
        let anchor = anchor.rsplit('#').next().unwrap_or_default();
        if anchor.is_empty() || anchor.starts_with('^') {
            return Destination::Link(route(0));
        }
        Destination::Link(match self.heading(target, anchor) {
            Some((anchor, stop)) => with_heading(&route(stop), &anchor),
            None if parse(&target.slug, &target.source).map_or(true, |lesson| {
                [String::new(), letters(&lesson.title)].contains(&wanted_heading(target, anchor))
            }) =>
            {
                route(0)
            }
            None => {
                let known: Vec<&str> =
                    self.headings[&*target.slug].iter().map(|(id, _)| id.as_str()).collect();
                let message = format!(
                    "There is no heading #{anchor}, so this link leads to the start. The headings of \"{}\" are #{}.",
                    target.slug,
                    known.join(", #")
                );
                self.report(link, Severity::Warning, message);
                route(0)
            }
        })
    }

    fn heading(&mut self, file: &'a LessonFile, anchor: &str) -> Option<(String, usize)> {
        let all = self.headings.entry(&file.slug).or_insert_with(|| {
            parse(&file.slug, &file.source)
                .and_then(|lesson| Ok(headings(&lesson, &run(&lesson)?)))
                .unwrap_or_default()
        });
        let wanted = wanted_heading(file, anchor);
        // Jekyll drops the number from `2. Quorums`.
        let unnumbered =
            || all.iter().find(|(id, _)| letters(id).trim_start_matches(char::is_numeric) == wanted);
        all.iter()
            .find(|(id, _)| id == anchor)
            .or_else(|| all.iter().find(|(id, _)| letters(id) == wanted))
            .or_else(unnumbered)
            .cloned()
    }

    fn publish_picture(&mut self, path: &str, bytes: Vec<u8>) -> Result<Destination, String> {
        let bytes = pictures::without_metadata(bytes).map_err(|error| {
            format!("Cannot remove the metadata of {path}: {error:#}. Export the picture again.")
        })?;
        let name = picture_name(&extension(path), &bytes);
        self.addresses.insert(path.to_owned(), name.clone());
        self.pictures.insert(name, bytes);
        Ok(Destination::Picture(path.to_owned()))
    }

    fn picture(&mut self, link: Link<'_>, written: &str, found: Option<&str>) -> Option<Destination> {
        // Hidden and linked folders are not in the list of files.
        let candidates = self.lookup.candidates(&link.file.path, written);
        let on_disk = candidates.iter().map(String::as_str).find(|path| self.folder.join(path).is_file());
        // Windows and macOS also open `EXAM/a.png`, but a rule for `exam` matches only the real name.
        let path = on_disk.filter(|path| found.is_none_or(|listed| folded(listed) != folded(path))).or(found);
        let published = match path {
            _ if let Some(bytes) = link.file.pictures.get(written) => {
                self.publish_picture(written, bytes.clone())
            }
            Some(path) => pictures::read(self.folder, path).and_then(|bytes| {
                let Some(why) = self.privacy.withholds(path) else {
                    return self.publish_picture(path, bytes);
                };
                self.report(link, Severity::Warning, format!("The picture {path} is not published: {why}."));
                Ok(Destination::Missing)
            }),
            None if candidates.is_empty() => {
                Err(format!("The picture {written} is outside the course folder. Copy it there."))
            }
            None => Err(format!(
                "Cannot read the picture {written}. Give its path within the course folder, as in pictures/map.png."
            )),
        };
        match published {
            Ok(destination) => Some(destination),
            Err(message) => {
                // Notes that were written for another tool are published as far as possible.
                let Reference { is_picture, syntax, .. } = *link.reference;
                let is_strict =
                    is_picture && syntax == ReferenceSyntax::Markdown && !link.file.source_info.is_note;
                self.report(link, if is_strict { Severity::Error } else { Severity::Warning }, message);
                is_picture.then_some(Destination::Missing)
            }
        }
    }
}

/// The letters of the heading that an anchor names, directly or by an id.
fn wanted_heading(file: &LessonFile, anchor: &str) -> String {
    letters(file.source_info.heading_ids.get(anchor).map_or(anchor, String::as_str))
}

/// Reduces a heading or an anchor to what all tools agree on.
fn letters(text: &str) -> String {
    slug::slugify(folded(text).replace(|c: char| !c.is_alphanumeric(), "")).replace('-', "")
}
