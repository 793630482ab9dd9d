//! Lectures: ordered lists of lesson parts, runs, sandboxes, comparisons, slides and questions.
//!
//! A lecture has no pages of its own for showing these. `item.rs` turns each into a lesson, a sandbox or a comparison, and
//! `player.rs` opens one after the other.
#![cfg_attr(not(feature = "ui"), allow(dead_code, reason = "only the page shows an outline"))]

mod address;
mod clips;
mod editing;
mod excerpt;
pub(crate) mod item;
pub(crate) mod played;
pub(crate) mod player;
pub(crate) mod reference;
mod report;
mod saved;
pub(crate) mod sources;
mod typing;

pub use address::{Bookmark, LectureKey, LectureRoute};
pub use clips::Clip;
pub use editing::{LectureEdit, NewItem};
pub use excerpt::Pace;
pub use played::LectureChecker;
pub use saved::SavedLectures;
pub use sources::READY_LECTURES;
pub use typing::Field;

use super::{
    AppState, Download, ExportFormat, Jump, Location, Navigation, Playback, PlayedLesson, PresentationAction,
    Request, Section,
};
use crate::lesson::Item;
use crate::lesson::lecture::Lecture;
use crate::protocol::Map;
use crate::share::OWN;
use crate::text::{say, spoken};
use editing::Revision;
use played::PlayedLecture;
use player::Player;
use std::rc::Rc;

/// The slug of an item's lesson starts with this. No lesson of the catalogue has a dot in its slug.
const SLUG_PREFIX: &str = "lecture.";

#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
pub enum LectureAction {
    /// A page key was pressed.
    Turn(Direction),
    Go(Bookmark),
    /// Opens a lecture in presentation mode.
    Present(LectureRoute),
    Toggle(LectureDialog),
    /// Chooses what the browser prints.
    Print(Printout),
    Create,
    Copy,
    Delete,
    Download,
    Select(usize),
    Edit(LectureEdit),
    /// Adds the open page to the saved lecture with this id, or to a new one.
    Add(Clip, Option<String>),
    /// Puts the checker's run on the stage, and asks which lecture it is for.
    AddFinding,
    /// The file at this path has arrived, or could not be fetched.
    Fetched(String, Option<Rc<str>>),
    FetchAgain,
    /// Browser storage holds this text. If this tab has written it, these were its lectures at the time.
    Stored(Rc<str>, Option<SavedLectures>),
}

#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Direction {
    Forward,
    Back,
}

impl Direction {
    fn step(self) -> Request {
        match self {
            Direction::Forward => Playback::Step.into(),
            Direction::Back => Jump::Back.into(),
        }
    }
}

#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LectureDialog {
    Overview,
    Add,
    Lessons,
    Share,
    Print,
}

#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Printout {
    #[default]
    Slides,
    /// Several slides to a page, without the answers.
    Handout,
}

/// The button beside a notice.
#[derive(Clone, Debug)]
pub(crate) enum Offer {
    Undo,
    Outline(LectureKey),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Lectures {
    pub saved: SavedLectures,
    pub dialog: Option<LectureDialog>,
    pub printout: Printout,
    /// The tab's state from before a reload, until the lecture has arrived.
    pub tab: Option<String>,
    /// Our lectures by path, or `None` after a failure.
    fetched: Map<String, Option<Rc<str>>>,
    /// The lecture that was last shown or outlined.
    open: Option<Rc<PlayedLecture>>,
    player: Option<Player>,
    /// The outline's selected item.
    selected: usize,
    revisions: Rc<Vec<Revision>>,
    /// A notice and its button.
    offer: Option<(String, Offer)>,
}

impl PlayedLesson {
    /// Whether this is an item of a lecture.
    pub(crate) fn is_excerpt(&self) -> bool {
        self.lesson.slug.starts_with(SLUG_PREFIX)
    }

    /// Whether a part of an item is a question that the lecturer has added. Those bear the item's title.
    pub(crate) fn is_own_question(&self, part: usize) -> bool {
        self.lesson.parts.get(part).is_some_and(|part| {
            part.title == self.lesson.title && matches!(part.items.first(), Some(Item::Ask(_)))
        })
    }

    /// Whether another browser finds this lesson by its slug.
    pub(crate) fn is_in_catalogue(&self) -> bool {
        self.lesson.slug != OWN && !self.is_excerpt()
    }
}

fn blank_lecture() -> String {
    Lecture { title: say("lecture-new-title", &[]), ..Lecture::default() }.to_string()
}

impl From<LectureRoute> for Navigation {
    fn from(route: LectureRoute) -> Self {
        Navigation::Go(Location::Section(Section::Lectures(route)))
    }
}

impl From<LectureEdit> for Request {
    fn from(edit: LectureEdit) -> Self {
        LectureAction::Edit(edit).into()
    }
}

impl AppState {
    pub(crate) fn lectures(&self) -> &Lectures {
        &self.extension().lectures
    }

    pub(super) fn lectures_mut(&mut self) -> &mut Lectures {
        &mut self.extension_mut().lectures
    }

    #[doc(hidden)]
    pub fn saved_lectures(&self) -> &SavedLectures {
        &self.lectures().saved
    }

    /// The key of the lecture that the page shows, outlines or waits for.
    fn wanted_lecture(&self) -> Option<LectureKey> {
        match self.section() {
            Some(Section::Lectures(route)) => route.key().cloned(),
            _ => self.player().map(|player| player.lecture.key.clone()),
        }
    }

    /// The lecture that the page shows or outlines.
    pub(crate) fn open_lecture(&self) -> Option<&Rc<PlayedLecture>> {
        self.lectures().open.as_ref().filter(|open| self.wanted_lecture().as_ref() == Some(&open.key))
    }

    pub(crate) fn selected_item(&self) -> usize {
        self.lectures().selected.min(self.open_lecture().map_or(0, |lecture| lecture.items.len() - 1))
    }

    fn notify(&mut self, notice: String, offer: Offer) {
        self.lectures_mut().offer = Some((notice.clone(), offer));
        self.extension_mut().notice = Some(notice);
    }

    pub(crate) fn notice_offer(&self) -> Option<&Offer> {
        let (notice, offer) = self.lectures().offer.as_ref()?;
        (self.notice() == Some(notice)).then_some(offer)
    }

    pub(super) fn act_in_lecture(&mut self, action: LectureAction) {
        match action {
            // `resolve_page_key` has replaced it.
            LectureAction::Turn(_) => {}
            LectureAction::Go(place) => self.show_bookmark(place),
            LectureAction::Present(route) => {
                self.navigate(route.into());
                self.present(PresentationAction::Stay);
            }
            LectureAction::Toggle(dialog) => {
                self.pause();
                self.set_dialog(None);
                let open = &mut self.lectures_mut().dialog;
                *open = (*open != Some(dialog)).then_some(dialog);
            }
            LectureAction::Print(printout) => {
                self.lectures_mut().printout = printout;
                self.lectures_mut().dialog = None;
            }
            LectureAction::Create => self.save_and_outline(&blank_lecture()),
            LectureAction::Copy => self.copy_lecture(),
            LectureAction::Delete => self.delete_lecture(),
            LectureAction::Download => {
                if let Some(lecture) = self.open_lecture().cloned() {
                    let name = ExportFormat::Lesson.file_name(lecture.title());
                    self.requests_mut().offer(Download::Lesson, name, Rc::clone(&lecture.source));
                }
            }
            LectureAction::Select(item) => self.lectures_mut().selected = item,
            LectureAction::Edit(edit) => self.edit_lecture(edit),
            LectureAction::Add(clip, id) => self.add_clip(clip, id),
            LectureAction::AddFinding => {
                self.check(&super::CheckAction::Play);
                self.act_in_lecture(LectureAction::Toggle(LectureDialog::Add));
            }
            LectureAction::Fetched(path, source) => _ = self.lectures_mut().fetched.insert(path, source),
            LectureAction::FetchAgain => self.lectures_mut().fetched = Map::default(),
            LectureAction::Stored(stored, written) => self.follow_storage(stored, written),
        }
    }

    fn follow_storage(&mut self, stored: Rc<str>, written: Option<SavedLectures>) {
        let Lectures { saved, revisions, .. } = self.lectures_mut();
        let before = saved.clone();
        saved.follow(stored, written);
        if saved.has_same_lectures(&before) {
            return;
        }
        // Undo must not erase what another tab has written since.
        Rc::make_mut(revisions).retain(|revision| saved.get(&revision.id) == before.get(&revision.id));
        if saved.conflicts() > before.conflicts() && !before.list().is_empty() {
            self.extension_mut().notice = Some(say("lecture-conflict", &[]));
        }
    }

    fn save_and_outline(&mut self, source: &str) {
        let id = self.lectures_mut().saved.add(source);
        self.lectures_mut().selected = 0;
        self.navigate(LectureRoute::Outline(LectureKey::Saved(id)).into());
    }

    fn copy_lecture(&mut self) {
        let Some(lecture) = self.open_lecture() else { return };
        let title = say("lecture-copy-title", &[("title", lecture.title().into())]);
        let copy = Lecture { title, ..lecture.file.clone() }.to_string();
        // A file that cannot be read is copied as it is, to be repaired.
        let source = if lecture.items[0].error().is_some() { lecture.source.to_string() } else { copy };
        self.save_and_outline(&source);
    }

    fn delete_lecture(&mut self) {
        if let Some(lecture) = self.open_lecture().cloned()
            && let LectureKey::Saved(id) = &lecture.key
        {
            self.revise_lecture(id, None, None);
            self.navigate(LectureRoute::List.into());
            self.confirm_removal(lecture.title());
        }
    }

    /// Plays the wanted lecture once its source is there, and again after an edit or a change of language.
    pub(super) fn follow_lecture(&mut self) {
        self.follow_player();
        let Some(key) = self.wanted_lecture() else { return };
        let running = self.player().map(|player| player.place);
        let is_translated = self.open_lecture().is_some_and(|open| open.language == spoken());
        // An edit in another tab must not disturb a running lecture.
        if running.is_some() && (is_translated || self.shown_lecture().is_none() || self.is_in_what_if()) {
            return;
        }
        let Ok(source) = self.lecture_source(&key) else {
            self.lectures_mut().open.take_if(|_| running.is_none());
            return;
        };
        let current = self.open_lecture().filter(|open| is_translated && open.source == source).cloned();
        let lecture = current.unwrap_or_else(|| Rc::new(self.play_lecture(key, source)));
        self.lectures_mut().open = Some(Rc::clone(&lecture));
        match (self.section(), running) {
            (Some(&Section::Lectures(LectureRoute::Slide(_, place))), _) | (_, Some(place)) => {
                self.start_lecture(lecture, place);
                self.resume_lecture_tab();
                self.follow_player();
            }
            // Editing leads to lessons and the sandbox, which need their header for *Add to lecture*.
            _ if self.presentation().is_on && matches!(lecture.key, LectureKey::Saved(_)) => {
                self.present(PresentationAction::Leave);
            }
            _ => {}
        }
    }
}
