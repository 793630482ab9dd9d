//! A lecture that is ready to be shown.

use super::address::{Bookmark, LectureKey, LectureRoute};
use super::item::{Material, PlayedItem, describe};
use crate::LessonCache;
use crate::construction::PlayedBeat;
use crate::lesson::cache::Library;
use lesson::construction::Construction;
use lesson::lecture::{Lecture, LectureItem};
use lesson::{Catalogue, Deck, LessonError, Syllabus};
use protocol::saturating_u32;
use std::rc::Rc;
use text::{current_language, say};
use tools::drafts;

const SLIDES_MAX: usize = 2_000;
/// For an item whose time is not given.
const SLIDES_PER_MINUTE: usize = 3;
const MINUTES_PER_VOTE: usize = 3;

#[derive(Clone, Debug)]
pub struct PlayedLecture {
    pub key: LectureKey,
    /// The key under which it opens in any browser, without its notes. There is none if it is too long for a link.
    pub public_key: Option<LectureKey>,
    /// The same with the notes and comments.
    pub key_with_notes: Option<LectureKey>,
    pub source: Rc<str>,
    pub language: &'static str,
    pub file: Lecture,
    /// The title slide, and then the file's items.
    pub items: Vec<Rc<PlayedItem>>,
    /// The items' numbers, which their addresses use.
    numbers: Vec<usize>,
    /// Whether the optional items have been left out, of `file` too. Such a lecture is only presented.
    pub is_short: bool,
}

impl PlayedLecture {
    pub fn title(&self) -> &str {
        self.construction().map_or(&self.items[0].title, |construction| construction.title)
    }

    /// The construction that it is made from. It then has no title slide.
    pub fn construction(&self) -> Option<&Rc<Construction>> {
        let beat = self.items[0].beat()?;
        Some(&beat.construction)
    }

    /// An item as it is written. The title slide has none.
    pub fn written(&self, item: usize) -> Option<&LectureItem> {
        self.file.items.get(item.checked_sub(1)?)
    }

    pub fn minutes(&self, item: usize) -> u32 {
        let played = &self.items[item];
        let for_votes = played.votes() * MINUTES_PER_VOTE;
        let estimate = saturating_u32(match played.material {
            Material::Sandbox => 5,
            Material::Question => for_votes.max(MINUTES_PER_VOTE),
            _ if played.view == Some(super::ItemView::Proof) => 4 + for_votes,
            _ => played.cues.len().div_ceil(SLIDES_PER_MINUTE) + for_votes,
        });
        self.written(item).map_or(0, |written| written.minutes.unwrap_or(estimate))
    }

    pub(crate) fn minutes_before(&self, item: usize) -> u32 {
        (0..item).map(|earlier| self.minutes(earlier)).sum()
    }

    pub fn slides(&self) -> Vec<Bookmark> {
        let mut slides = Vec::new();
        for (item, played) in self.items.iter().enumerate() {
            slides.extend(played.cues.iter().map(|&cue| Bookmark { item, cue, ..Bookmark::default() }));
        }
        slides
    }

    /// The number of the slide at or before a place, from 1.
    pub fn slide_number(&self, place: Bookmark) -> usize {
        let earlier: usize = self.items[..place.item].iter().map(|item| item.cues.len()).sum();
        earlier + self.items[place.item].cues.partition_point(|cue| *cue <= place.cue).max(1)
    }

    /// States the planned time and the number of slides.
    pub fn length(&self) -> String {
        let slides = saturating_u32(self.slides().len());
        let length =
            say("lecture-length", &[("minutes", self.total_minutes().into()), ("slides", slides.into())]);
        if !self.file.has_short_route() {
            return length;
        }
        let minutes = self.shortened().total_minutes();
        say("lecture-lengths", &[("length", length.into()), ("minutes", minutes.into())])
    }

    pub fn total_minutes(&self) -> u32 {
        self.minutes_before(self.items.len())
    }

    /// The address of an item.
    pub fn route(&self, item: usize) -> LectureRoute {
        LectureRoute::Slide(self.shown_key().clone(), self.address_of(Bookmark::new(item, 0)))
    }

    pub(crate) fn address_of(&self, place: Bookmark) -> Bookmark {
        Bookmark { item: self.numbers[place.item], is_short: self.is_short, ..place }
    }

    /// An address whose item is missing leads to the start of the one with the next higher number, or else to the last item.
    pub(crate) fn place_at(&self, address: Bookmark) -> Bookmark {
        let at_or_above = self.numbers.iter().enumerate().filter(|(_, number)| **number >= address.item);
        match at_or_above.min_by_key(|(_, number)| **number) {
            Some((item, &number)) if number > address.item => Bookmark::new(item, 0),
            found => Bookmark {
                item: found.map_or(self.items.len() - 1, |(item, _)| item),
                is_short: false,
                ..address
            },
        }
    }

    /// Returns the lecture without its optional items.
    #[must_use]
    pub fn shortened(&self) -> Self {
        let mut short = PlayedLecture { is_short: true, ..self.clone() };
        for item in (1..self.items.len()).rev() {
            match (self.written(item), self.items[item].beat()) {
                (Some(written), _) if written.is_optional => _ = short.file.items.remove(item - 1),
                (None, Some(beat)) if beat.beat().is_optional() => {}
                _ => continue,
            }
            short.items.remove(item);
            short.numbers.remove(item);
        }
        short
    }

    /// The key in the page's links to its slides.
    pub fn shown_key(&self) -> &LectureKey {
        self.public_key.as_ref().unwrap_or(&self.key)
    }

    /// Finds an item that plays like this one, so that a keystroke in the outline does not play every lesson again.
    fn find(&self, wanted: &LectureItem) -> Option<&Rc<PlayedItem>> {
        let shown = |item: &LectureItem| LectureItem {
            minutes: None,
            is_optional: false,
            notes: String::new(),
            ..item.clone()
        };
        let index = self
            .file
            .items
            .iter()
            .position(|item| item.title == wanted.title && shown(item) == shown(wanted))?;
        // An error has a line, which may have moved.
        Some(&self.items[index + 1])
            .filter(|item| item.error().is_none() && self.language == current_language())
    }
}

fn fault(title: &str, error: LessonError) -> Rc<PlayedItem> {
    let slide = PlayedItem::plain(title, &describe(&error), Material::Missing);
    Rc::new(PlayedItem { errors: vec![error], ..slide })
}

fn play_construction(deck: &'static Deck) -> PlayedLecture {
    let construction = Rc::new(Construction::of(deck));
    let item = |index| Rc::new(PlayedItem::of_beat(PlayedBeat::new(Rc::clone(&construction), index)));
    PlayedLecture {
        key: LectureKey::Construction(deck),
        public_key: None,
        key_with_notes: None,
        source: Rc::default(),
        language: current_language(),
        file: Lecture::default(),
        items: (0..construction.beats.len()).map(item).collect(),
        numbers: construction.beats.iter().map(|beat| beat.number).collect(),
        is_short: false,
    }
}

impl Library<'_> {
    /// Plays a lecture. An item with an error becomes a slide that states it, and so does a file that cannot be read.
    pub(super) fn play_lecture(
        &mut self,
        key: LectureKey,
        source: Rc<str>,
        earlier: Option<&PlayedLecture>,
    ) -> PlayedLecture {
        if let LectureKey::Construction(deck) = key {
            return play_construction(deck);
        }
        let (title_slide, file) = match Lecture::parse(&source) {
            Ok(file) => (Rc::new(PlayedItem::plain(&file.title, &file.summary, Material::Title)), file),
            Err(error) => (fault("", error), Lecture::default()),
        };
        let earlier = earlier.filter(|open| open.key == key || open.source == source);
        let slug = key.to_string();
        let mut items = vec![title_slide];
        let mut slides = 1;
        for item in &file.items {
            let too_long = || {
                fault(
                    &item.title,
                    item.line.error("lecture-too-long", &[("slides", saturating_u32(SLIDES_MAX).into())]),
                )
            };
            let played = match earlier.and_then(|earlier| earlier.find(item)) {
                _ if slides > SLIDES_MAX => too_long(),
                Some(played) => Rc::clone(played),
                None => self.play_item(&slug, item).map_or_else(|error| fault(&item.title, error), Rc::new),
            };
            slides += played.cues.len();
            items.push(if slides > SLIDES_MAX { too_long() } else { played });
        }
        let public_key = match key {
            LectureKey::Named(_) | LectureKey::Construction(_) => Some(key.clone()),
            _ if items[0].error().is_some() => None,
            LectureKey::Saved(_) | LectureKey::Linked(_) => LectureKey::linked(drafts::public_code(&source)),
        };
        let key_with_notes = match key {
            LectureKey::Saved(_) => LectureKey::linked(drafts::code(&source)),
            _ => Some(key.clone()),
        };
        let numbers = [vec![0], file.numbers()].concat();
        PlayedLecture {
            key,
            public_key,
            key_with_notes,
            source,
            language: current_language(),
            file,
            items,
            numbers,
            is_short: false,
        }
    }
}

/// Checks lectures for the command line.
pub struct LectureChecker {
    catalogue: Catalogue,
    cache: LessonCache,
}

impl LectureChecker {
    /// The lectures may refer to the lessons of this course.
    pub fn new(course: Option<Syllabus>) -> Self {
        LectureChecker { catalogue: course.map_or_default(Catalogue::new), cache: LessonCache::default() }
    }

    /// Returns a description of the lecture's length, or its errors.
    pub fn check(&mut self, source: &str) -> Result<String, Vec<LessonError>> {
        let mut library = Library::new(self.catalogue, &mut self.cache);
        let lecture = library.play_lecture(LectureKey::Named(String::new()), source.into(), None);
        let errors: Vec<LessonError> = lecture.items.iter().flat_map(|item| item.errors.clone()).collect();
        if errors.is_empty() { Ok(lecture.length()) } else { Err(errors) }
    }
}
