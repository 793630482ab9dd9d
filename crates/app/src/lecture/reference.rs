//! Finds the lessons, parts and steps that an item refers to.

use crate::lesson::cache::Library;
use crate::{PlayedLesson, Problem, Route, Section};
use lesson::lecture::{LectureItem, Located, Rewording, Setting, Show, Subject, Wording, passages, reworded};
use lesson::share::OWN;
use lesson::{Anchors, Entry, LessonError};
use protocol::saturating_u32;
use std::ops::RangeInclusive;
use std::rc::Rc;
use text::{Language, in_language, languages};
use tools::drafts;

/// The lesson that an item shows.
#[derive(Debug)]
pub struct Cited {
    pub whole: Rc<PlayedLesson>,
    source: String,
    /// The lesson in each language.
    translations: Vec<Entry>,
    /// The part at which the lesson's address opens.
    first_part: usize,
    pub wordings: Vec<Wording>,
}

/// Parses an address, which may be a whole URL or only a name.
pub(super) fn locate(subject: Subject, address: &Located) -> Result<Route, LessonError> {
    let hash = match (address.text.find('#'), subject) {
        (_, Subject::Lecture) => return Err(address.error("lecture-nested")),
        (Some(start), _) => address.text[start..].to_owned(),
        (None, Subject::Sandbox) if address.text.is_empty() => "#/sandbox".to_owned(),
        (None, Subject::Sandbox | Subject::Run) => format!("#/start/{}", address.text),
        (None, Subject::Compare) => format!("#/compare/{}", address.text),
        (None, Subject::Simulate) => format!("#/simulate/{}", address.text),
        (None, Subject::Build) => format!("#/build/{}", address.text),
        (None, Subject::Page) => format!("#/{}", address.text),
        (None, Subject::Lesson) => {
            let slug = address.text.trim_end_matches(".md").to_owned();
            return Ok(Route::Lesson { slug, stop: 0 });
        }
    };
    match hash.parse().map_err(|error| address.line.report(Problem::Route(error).words()))? {
        Route::Section(Section::Lectures(_)) if subject != Subject::Build => {
            Err(address.error("lecture-nested"))
        }
        location => Ok(location),
    }
}

/// Reads `from` and `to`, which default to the ends of `whole`.
pub(super) fn range(
    show: &Show,
    whole: RangeInclusive<usize>,
    find: &dyn Fn(&Located) -> Result<usize, LessonError>,
) -> Result<RangeInclusive<usize>, LessonError> {
    let first = show.get(Setting::From).map_or(Ok(*whole.start()), |name| find(&name))?;
    let Some(name) = show.get(Setting::To) else { return Ok(first..=*whole.end()) };
    let last = find(&name)?;
    if first <= last { Ok(first..=last) } else { Err(name.error("lecture-reversed")) }
}

/// Reads a range of the steps of a run or comparison.
pub(super) fn step_range(show: &Show, last: usize) -> Result<RangeInclusive<usize>, LessonError> {
    range(show, 0..=last, &|name| {
        let step = name.text.parse().ok().filter(|step| *step <= last);
        step.ok_or_else(|| name.line.error("lecture-unknown-step", &[("last", saturating_u32(last).into())]))
    })
}

fn anchors(titles: &mut dyn Iterator<Item = &str>) -> Vec<String> {
    let mut anchors = Anchors::default();
    titles.map(|title| anchors.name(title)).collect()
}

impl Library<'_> {
    pub(super) fn cite(&mut self, route: &Route, address: &Located) -> Result<Cited, LessonError> {
        let catalogue = self.catalogue;
        let (whole, source, stop) = match route {
            Route::Own(place) => {
                let source = drafts::source(&place.code).map_err(|message| address.line.report(message))?;
                let played = PlayedLesson::play(catalogue, OWN, &source);
                (Rc::new(played.map_err(|error| address.line.report(error.message))?.0), source, place.stop)
            }
            Route::Lesson { slug, stop } => {
                let name = Located { text: slug.clone(), line: address.line };
                let Some(entry) = catalogue.find(slug).or_else(|| catalogue.find(&slug.to_lowercase()))
                else {
                    if catalogue.syllabus().is_some_and(|course| course.lecture(slug).is_some()) {
                        return Err(name.error("lecture-nested"));
                    }
                    let known: Vec<&str> = catalogue.lessons().map(|entry| entry.slug).collect();
                    return Err(name.unknown("lecture-unknown-lesson", &known));
                };
                let whole = self.load(entry.slug).ok_or_else(|| name.error("lecture-faulty-lesson"))?;
                (whole, entry.source().to_owned(), *stop)
            }
            _ => return Err(address.error("lecture-wrong-address")),
        };
        let missing = || address.line.report(Problem::NoSuchStop { stop, last: whole.last_stop() }.words());
        let first_part = whole.run.stops.get(stop).ok_or_else(missing)?.part;
        let translated =
            |language: Language| in_language(language.tag, || catalogue.find(&whole.lesson.slug));
        let translations = languages().filter_map(translated).collect();
        Ok(Cited { wordings: passages(&source), whole, source, translations, first_part })
    }

    /// Plays a lesson with those of an item's rewordings that fit it.
    pub(super) fn reword(
        &self,
        cited: &mut Cited,
        item: &LectureItem,
        errors: &mut Vec<LessonError>,
    ) -> Rc<PlayedLesson> {
        let whole = Rc::clone(&cited.whole);
        let Some(first) = item.rewordings.first() else { return whole };
        errors.extend(item.rewordings.iter().filter_map(|rewording| cited.replace(rewording).err()));
        match PlayedLesson::play(
            self.catalogue,
            &whole.lesson.slug,
            &reworded(&cited.source, &cited.wordings),
        ) {
            Ok((played, _))
                if played.run.events == whole.run.events && played.last_stop() == whole.last_stop() =>
            {
                Rc::new(played)
            }
            _ => {
                errors.push(first.target.error("lecture-bad-rewording"));
                whole
            }
        }
    }
}

impl Cited {
    fn replace(&mut self, rewording: &Rewording) -> Result<(), LessonError> {
        let unknown = || rewording.target.error("lecture-unknown-passage");
        let (passage, part) = rewording.place().ok_or_else(unknown)?;
        let part = self.find_part(&part)?;
        let wording =
            self.wordings.iter_mut().find(|wording| wording.part == part && wording.passage == passage);
        wording.ok_or_else(unknown)?.replacement = Some(rewording.text.clone());
        Ok(())
    }

    pub(super) fn parts(&self, show: &Show) -> Result<RangeInclusive<usize>, LessonError> {
        range(show, self.first_part..=self.whole.lesson.parts.len() - 1, &|name| self.find_part(name))
    }

    /// Finds a part by its number from 1, or by its title in any language.
    pub(super) fn find_part(&self, name: &Located) -> Result<usize, LessonError> {
        let titles: Vec<&str> = self.whole.lesson.parts.iter().map(|part| part.title.as_str()).collect();
        if let Ok(number) = name.text.parse::<usize>() {
            let nearest = number.clamp(1, titles.len());
            let missing = || name.unknown("lecture-unknown-part", &[&nearest.to_string()]);
            return if nearest == number { Ok(number - 1) } else { Err(missing()) };
        }
        let anchor = Anchors::default().name(&name.text);
        let position = |anchors: Vec<String>| anchors.iter().position(|other| *other == anchor);
        // The translations come last, because the page may have to download them.
        let translated = || self.translations.iter().find_map(|entry| position(anchors(&mut entry.parts())));
        let found = position(anchors(&mut titles.iter().copied())).or_else(translated);
        let found = found.or_else(|| part_once_named(&self.whole, &anchor));
        found.filter(|part| *part < titles.len()).ok_or_else(|| name.unknown("lecture-unknown-part", &titles))
    }
}

/// Finds a part of a built-in lesson by the anchor of the title that it had in a release.
fn part_once_named(played: &PlayedLesson, anchor: &str) -> Option<usize> {
    let is_built_in = !played.language.is_empty();
    let part = |line: &str| {
        let (number, title) =
            line.strip_prefix(&played.lesson.slug)?.strip_prefix(" | ")?.split_once(" | ")?;
        (Anchors::default().name(title) == anchor).then_some(number.parse::<usize>().ok()? - 1)
    };
    include_str!("../../../../static/earlier-headings.txt").lines().find_map(part).filter(|_| is_built_in)
}

impl PlayedLesson {
    /// The name of a part that is likeliest to last. A built-in lesson keeps its numbers, but a course's own may gain parts.
    pub(super) fn part_name(&self, part: usize) -> String {
        let anchor = anchors(&mut self.lesson.parts.iter().map(|part| part.title.as_str())).swap_remove(part);
        let is_built_in = !self.language.is_empty();
        if is_built_in || anchor.parse::<usize>().is_ok() { (part + 1).to_string() } else { anchor }
    }
}
