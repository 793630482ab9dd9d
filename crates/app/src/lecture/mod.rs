//! Lectures: ordered lists of lesson parts, runs, sandboxes, comparisons, slides and questions.
//!
//! A lecture has no pages of its own for showing these. `item.rs` turns each into a lesson, a sandbox or a comparison, and
//! `player.rs` opens one after the other.

mod address;
mod beats;
mod clips;
mod edit;
mod editing;
mod excerpt;
mod files;
pub mod item;
pub mod played;
pub(crate) mod player;
pub mod reference;
mod privacy;
mod report;
mod saved;
mod single_slide;
pub mod sources;
mod turning;
mod typing;
mod views;

pub use address::{Bookmark, INTRODUCTION, LectureKey, LectureRoute, READY_LECTURES};
pub use clips::Clip;
pub use edit::{LectureEdit, NewItem, NewPicture};
pub use excerpt::Pace;
pub use files::LectureFile;
pub use played::LectureChecker;
pub use saved::SavedLectures;
pub(crate) use single_slide::question_link;
pub use typing::Field;
pub use views::ItemView;

use super::construction::{Attempt, ConstructionAction, Places};
use super::lesson::cache::Library;
use super::{
    CheckAction, Context, Effect, ExportFormat, Jump, Navigation, Page, Playback, PlayedLesson,
    PresentationAction, Request, Section,
};
use crate::Route;
use address::SLUG_PREFIX;
use edit::Revision;
use lesson::Item;
use lesson::lecture::Lecture;
use lesson::public::SpeakerNotes;
use lesson::share::{OWN, public_source};
use played::PlayedLecture;
use player::Player;
use protocol::Map;
use std::rc::Rc;
use text::{current_language, say};

#[derive(Clone, Debug, PartialEq)]
pub enum LectureAction {
    /// A page key was pressed.
    Turn(Direction),
    Go(Bookmark),
    /// Opens a lecture in presentation mode.
    Present(LectureRoute),
    Toggle(LectureDialog),
    Construction(ConstructionAction),
    /// Chooses what the browser prints.
    Print(Printout),
    /// Leaves the optional items out of printouts, or puts them back.
    ToggleShortPrintout,
    Create,
    Copy,
    Delete,
    Download,
    /// Downloads the lecture without its notes.
    DownloadForStudents,
    /// Makes slides of these pictures, and shows why other files were refused.
    AddPictures(Vec<NewPicture>, Vec<String>),
    /// Saves these lectures, with those of the pictures that they name, and shows why other files were refused.
    Import(Vec<LectureFile>, Vec<NewPicture>, Vec<String>),
    /// The browser has stored copies of these pictures of the site's course.
    Adopt(Vec<NewPicture>),
    Select(usize),
    Edit(LectureEdit),
    /// Adds the open page to the saved lecture with this id, or to a new one.
    Add(Clip, Option<String>),
    /// Puts the checker's run on the stage, and asks which lecture it is for.
    AddFinding,
    /// The file at this path has arrived, or could not be fetched.
    Fetched(String, Option<Rc<str>>),
    FetchAgain,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Direction {
    Forward,
    Back,
}

impl Direction {
    pub(crate) fn step(self) -> Request {
        match self {
            Direction::Forward => Playback::Step.into(),
            Direction::Back => Jump::Back.into(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LectureDialog {
    Overview,
    Add,
    Lessons,
    /// Asks for the pictures' alternative texts.
    Pictures,
    Share,
    Print,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Printout {
    #[default]
    Slides,
    /// The text with a figure for each idea, without the answers.
    Handout,
    HandoutWithAnswers,
}

/// The button beside a notice.
#[derive(Clone, Debug)]
pub enum Offer {
    Undo,
    Outline(LectureKey),
}

#[derive(Clone, Debug, Default)]
pub struct Lectures {
    pub saved: SavedLectures,
    pub dialog: Option<LectureDialog>,
    pub printout: Printout,
    pub prints_short_route: bool,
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
    pub places: Places,
    attempt: Option<Attempt>,
    /// The lesson that the reader has opened from a stage's *More cases*.
    case: Option<String>,
}

impl PlayedLesson {
    /// Whether this is an item of a lecture.
    pub(crate) fn is_excerpt(&self) -> bool {
        self.lesson.slug.starts_with(SLUG_PREFIX)
    }

    /// Whether a part of an item is a question that the lecturer has added. Those bear the item's title.
    pub fn is_own_question(&self, part: usize) -> bool {
        self.lesson.parts.get(part).is_some_and(|part| {
            part.title == self.lesson.title && matches!(part.items.first(), Some(Item::Ask(_)))
        })
    }

    /// Whether another browser finds this lesson by its slug.
    pub(crate) fn is_in_catalogue(&self) -> bool {
        self.lesson.slug != OWN && !self.is_excerpt()
    }
}

fn download(lecture: &PlayedLecture, source: &str, context: Context<'_>) -> Effect {
    Effect::Download {
        name: ExportFormat::Lesson.file_name(lecture.title()),
        text: lecture.portable(source, context.catalogue).into(),
    }
}

fn blank_lecture() -> String {
    Lecture { title: say("lecture-new-title", &[]), ..Lecture::default() }.to_string()
}

impl From<LectureRoute> for Navigation {
    fn from(route: LectureRoute) -> Self {
        Navigation::Go(Route::Section(Section::Lectures(route)))
    }
}

impl From<LectureRoute> for Effect {
    fn from(route: LectureRoute) -> Self {
        Effect::request(Navigation::from(route))
    }
}

impl From<ConstructionAction> for Request {
    fn from(action: ConstructionAction) -> Self {
        LectureAction::Construction(action).into()
    }
}

impl From<LectureEdit> for Request {
    fn from(edit: LectureEdit) -> Self {
        LectureAction::Edit(edit).into()
    }
}

impl Lectures {
    /// The key of the lecture that the page shows, outlines or waits for.
    fn wanted(&self, context: Context<'_>) -> Option<LectureKey> {
        match context.page.section() {
            Some(Section::Lectures(route)) => route.key().cloned(),
            _ => self.player().map(|player| player.lecture.key.clone()),
        }
    }

    /// The lecture that the page shows or outlines.
    pub fn open(&self, context: Context<'_>) -> Option<&Rc<PlayedLecture>> {
        self.open.as_ref().filter(|open| self.wanted(context).as_ref() == Some(&open.key))
    }

    pub fn selected(&self, context: Context<'_>) -> usize {
        self.selected.min(self.open(context).map_or(0, |lecture| lecture.items.len() - 1))
    }

    fn notify(&mut self, notice: String, offer: Offer) -> Effect {
        self.offer = Some((notice.clone(), offer));
        Effect::Notify(notice)
    }

    pub fn offer_beside(&self, shown: &str) -> Option<&Offer> {
        let (notice, offer) = self.offer.as_ref()?;
        (notice == shown).then_some(offer)
    }

    pub(super) fn update(&mut self, action: LectureAction, context: Context<'_>) -> Vec<Effect> {
        let open = self.open(context).cloned();
        match (action, open) {
            (LectureAction::Go(place), _) => return self.show_bookmark(place),
            (LectureAction::Present(route), _) => {
                return vec![route.into(), Effect::request(PresentationAction::Stay)];
            }
            (LectureAction::Toggle(dialog), _) => {
                self.dialog = (self.dialog != Some(dialog)).then_some(dialog);
                return vec![Effect::Pause, Effect::CloseDialog];
            }
            (LectureAction::Print(printout), _) => {
                self.printout = printout;
                self.dialog = None;
            }
            (LectureAction::ToggleShortPrintout, _) => self.prints_short_route = !self.prints_short_route,
            (LectureAction::Construction(action), _) => {
                return Vec::from_iter(self.update_construction(action, context));
            }
            (LectureAction::Create, _) => return self.save_and_outline(&blank_lecture()),
            (LectureAction::AddPictures(pictures, refusals), _) => {
                return self.add_pictures(pictures, refusals, context);
            }
            (LectureAction::Import(files, pictures, refusals), _) => {
                return self.import_all(&files, &pictures, refusals);
            }
            (LectureAction::Adopt(pictures), _) => self.adopt(&pictures),
            (LectureAction::Select(item), _) => self.selected = item,
            (LectureAction::Add(clip, id), _) => return self.add_clip(clip, id, context),
            (LectureAction::AddFinding, _) => {
                return vec![
                    Effect::request(CheckAction::Play),
                    Effect::request(LectureAction::Toggle(LectureDialog::Add)),
                ];
            }
            (LectureAction::Fetched(path, source), _) => _ = self.fetched.insert(path, source),
            (LectureAction::FetchAgain, _) => self.fetched = Map::default(),
            // The root has turned a page key into a step.
            (LectureAction::Turn(_), _) | (_, None) => {}
            (LectureAction::Copy, Some(lecture)) => return self.copy(&lecture, context),
            (LectureAction::Delete, Some(lecture)) => return self.delete(&lecture, context),
            (LectureAction::Edit(edit), Some(lecture)) => {
                return Vec::from_iter(self.edit(&lecture, edit, context));
            }
            (LectureAction::Download, Some(lecture)) => {
                return vec![download(&lecture, &lecture.source, context)];
            }
            (LectureAction::DownloadForStudents, Some(lecture)) => {
                let source = public_source(&lecture.source, SpeakerNotes::Omitted);
                return vec![download(&lecture, &source, context)];
            }
        }
        Vec::new()
    }

    /// Takes over the lectures as storage has them.
    pub(crate) fn replace_saved(&mut self, text: &str) -> Option<Effect> {
        let Lectures { saved, revisions, .. } = self;
        let before = std::mem::replace(saved, SavedLectures::of(text));
        // Undo must not erase what another tab has written since.
        Rc::make_mut(revisions).retain(|revision| saved.get(&revision.id) == before.get(&revision.id));
        let has_conflict = saved.conflicts() > before.conflicts() && !before.list().is_empty();
        has_conflict.then(|| Effect::Notify(say("lecture-conflict", &[])))
    }

    fn save_and_outline(&mut self, source: &str) -> Vec<Effect> {
        let id = self.saved.add(source);
        self.selected = 0;
        vec![LectureRoute::Outline(LectureKey::Saved(id)).into()]
    }

    fn copy(&mut self, lecture: &PlayedLecture, context: Context<'_>) -> Vec<Effect> {
        let title = say("lecture-copy-title", &[("title", lecture.title().into())]);
        let copy = Lecture { title, ..lecture.file.clone() }.to_string();
        // A file that cannot be read is copied as it is, to be repaired.
        let source = if lecture.items[0].error().is_some() { lecture.source.to_string() } else { copy };
        self.save_and_outline(&lecture.portable(&source, context.catalogue))
    }

    fn delete(&mut self, lecture: &PlayedLecture, context: Context<'_>) -> Vec<Effect> {
        let LectureKey::Saved(id) = &lecture.key else { return Vec::new() };
        self.revise(id, None, None, context);
        vec![LectureRoute::List.into(), self.confirm_removal(lecture.title())]
    }

    /// Plays the wanted lecture once its source is there, and again after an edit or a change of language.
    pub(super) fn follow(&mut self, context: Context<'_>, library: &mut Library<'_>) -> Vec<Effect> {
        // A sandbox is a detour, and any other page ends the lecture.
        if self.shown(context).is_none() && !matches!(context.page, Page::Sandbox(_)) {
            self.player = None;
        }
        let Some(key) = self.wanted(context) else { return Vec::new() };
        let running = self.player().map(|player| player.lecture.address_of(player.place));
        let is_translated = self.open(context).is_some_and(|open| open.language == current_language());
        // An edit in another tab must not disturb a running lecture.
        if running.is_some() && (is_translated || self.shown(context).is_none() || context.is_in_what_if) {
            return Vec::new();
        }
        let Ok(source) = self.source(&key, context.catalogue) else {
            self.open.take_if(|_| running.is_none());
            return Vec::new();
        };
        let current = self.open(context).filter(|open| is_translated && open.source == source).cloned();
        let lecture =
            current.unwrap_or_else(|| Rc::new(library.play_lecture(key, source, self.open.as_deref())));
        self.open = Some(Rc::clone(&lecture));
        match (context.page.section(), running) {
            (Some(&Section::Lectures(LectureRoute::Slide(_, address))), _) | (_, Some(address)) => {
                let lecture = if address.is_short { Rc::new(lecture.shortened()) } else { lecture };
                let place = lecture.place_at(address);
                let mut effects = self.start(lecture, place);
                effects.extend(self.tab.take().map(Effect::RestoreTab));
                effects
            }
            // Editing leads to lessons and the sandbox, which need their header for *Add to lecture*.
            _ if context.presentation.is_on && matches!(lecture.key, LectureKey::Saved(_)) => {
                vec![Effect::request(PresentationAction::Leave)]
            }
            _ => Vec::new(),
        }
    }
}
