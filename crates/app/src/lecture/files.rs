//! Lectures and pictures that come from files: dropped ones, and those of the site's course.

use super::address::{LectureKey, LectureRoute};
use super::item::describe;
use super::played::PlayedLecture;
use super::{Lectures, NewPicture};
use crate::{Context, Effect, Problem};
use lesson::lecture::Lecture;
use lesson::lecture::addresses::{matching_files, redirected};
use lesson::{Catalogue, Destination};
use protocol::saturating_u32;
use text::say;

/// A lecture among several files.
#[derive(Clone, Debug, PartialEq)]
pub struct LectureFile {
    /// Its path in the dropped folder, or else its name.
    pub path: String,
    pub source: String,
}

impl PlayedLecture {
    /// Rewrites a text of this lecture so that its pictures and links also work under another name.
    pub(super) fn portable(&self, source: &str, catalogue: Catalogue) -> String {
        let file = catalogue.syllabus().and_then(|course| course.files.get(&self.key.to_string()));
        let redirect = |source: String, (written, destination): (&String, &Destination)| match destination {
            Destination::Picture(address) | Destination::Link(address) => {
                redirected(&source, written, address)
            }
            Destination::Missing => source,
        };
        file.into_iter().flat_map(|file| &file.destinations).fold(source.to_owned(), redirect)
    }
}

/// Puts pictures in the places where a lecture names their files. Returns the source, and the indices of those pictures.
fn with_pictures(source: &str, path: &str, pictures: &[NewPicture]) -> (String, Vec<usize>) {
    let files: Vec<&str> = pictures.iter().map(|picture| picture.file_name.as_str()).collect();
    let places = matching_files(source, path, &files);
    let fill = |source: String, (address, index): &(String, usize)| {
        redirected(&source, address, &pictures[*index].name)
    };
    (places.iter().fold(source.to_owned(), fill), places.into_iter().map(|(_, index)| index).collect())
}

impl Lectures {
    /// Saves a lecture from a file, and opens its outline.
    pub(crate) fn import(&mut self, source: &str) -> Vec<Effect> {
        if let Err(error) = Lecture::parse(source) {
            return vec![Effect::Fail(Problem::Refused(describe(&error)))];
        }
        self.selected = 0;
        let ids = self.saved.import([source].into_iter());
        ids.into_iter().map(|id| LectureRoute::Outline(LectureKey::Saved(id)).into()).collect()
    }

    /// Saves lectures with the pictures that came with them. A faulty one does not stop the others.
    pub(super) fn import_all(
        &mut self,
        files: &[LectureFile],
        pictures: &[NewPicture],
        mut refusals: Vec<String>,
    ) -> Vec<Effect> {
        let mut sources = Vec::new();
        for LectureFile { path, source } in files {
            let (source, _) = with_pictures(source, path, pictures);
            match Lecture::parse(&source) {
                Ok(_) => sources.push(source),
                Err(error) => refusals.push(format!("{path}: {}", describe(&error))),
            }
        }
        let ids = self.saved.import(sources.iter().map(String::as_str));
        self.selected = 0;
        let opened = say("lectures-opened", &[("count", saturating_u32(ids.len()).into())]);
        let mut effects = match &ids[..] {
            [] => Vec::new(),
            [id] => vec![LectureRoute::Outline(LectureKey::Saved(id.clone())).into()],
            _ => vec![LectureRoute::List.into()],
        };
        // A notice would cover the refusals.
        if !refusals.is_empty() {
            refusals.splice(..0, (ids.len() > 1).then_some(opened));
            effects.push(Effect::Fail(Problem::Warning(refusals.join(" "))));
        } else if ids.len() > 1 {
            effects.push(Effect::Notify(opened));
        }
        effects
    }

    /// Takes the pictures that the open lecture was missing out of a list, and puts them in their places.
    pub(super) fn fill_places(
        &mut self,
        pictures: &mut Vec<NewPicture>,
        context: Context<'_>,
    ) -> Vec<Effect> {
        let Some(lecture) = self.open(context).cloned() else { return Vec::new() };
        // A stored picture has its place already, and needed only its bytes.
        pictures.retain(|picture| !(picture.is_new && lecture.source.contains(&picture.name)));
        let (source, placed) = with_pictures(&lecture.source, "", pictures);
        if placed.is_empty() {
            return Vec::new();
        }
        let unplaced =
            std::mem::take(pictures).into_iter().enumerate().filter(|(index, _)| !placed.contains(index));
        pictures.extend(unplaced.map(|(_, picture)| picture));
        // The slides of a saved lecture have the address of its link.
        let saved = if let LectureKey::Saved(id) = &lecture.key {
            Some(id.clone())
        } else {
            self.saved.id_of(&lecture.source)
        };
        let id = saved.unwrap_or_else(|| self.saved.add(&lecture.source));
        self.revise(&id, Some(&source), None, context);
        // A running lecture ignores edits, so it starts again at the same slide.
        let is_running = self.shown(context).is_some();
        let route = match self.player.take().filter(|_| is_running) {
            Some(player) => {
                LectureRoute::Slide(LectureKey::Saved(id), player.lecture.address_of(player.place))
            }
            None => LectureRoute::Outline(LectureKey::Saved(id)),
        };
        vec![route.into()]
    }

    /// Makes the saved lectures use stored copies of the course's pictures, so that they do not depend on the course.
    pub(super) fn adopt(&mut self, pictures: &[NewPicture]) {
        let redirect =
            |source: String, picture: &NewPicture| redirected(&source, &picture.file_name, &picture.name);
        let saved = self.saved.clone();
        for lecture in saved.list().iter().rev() {
            let source = pictures.iter().fold(lecture.source.to_owned(), redirect);
            if source != lecture.source {
                self.saved.set(&lecture.id, Some(&source));
            }
        }
    }
}
