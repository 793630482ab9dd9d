//! Carries the ordinary pages through a lecture. Within an item they handle the steps themselves.

use super::address::{Bookmark, Cue, LectureKey, LectureRoute};
use super::item::{PlayedItem, Venue};
use super::played::PlayedLecture;
use super::{Direction, LectureAction, SLUG_PREFIX};
use crate::app::homework::responses::checksum;
use crate::app::{
    AppState, Jump, LessonPage, Location, Navigation, Page, Playback, PlayedLesson, Request, Section,
};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) struct Player {
    pub lecture: Rc<PlayedLecture>,
    /// The slide on the screen, or the one from which a detour began.
    pub place: Bookmark,
    /// Each item's page as it was left, with its answers or its run.
    pages: Vec<Option<Rc<Page>>>,
}

impl Player {
    pub(crate) fn item(&self) -> &PlayedItem {
        &self.lecture.items[self.place.item]
    }

    pub(crate) fn counter(&self) -> String {
        format!("{} / {}", self.lecture.slide_number(self.place), self.lecture.slides().len())
    }

    pub(crate) fn route(&self) -> LectureRoute {
        LectureRoute::Slide(self.lecture.shown_key().clone(), self.place)
    }

    /// The name of the item's lesson. Votes are filed under it, so it differs between items and changes with their questions.
    fn slug(&self) -> String {
        let edition = match (&self.lecture.key, self.lecture.written(self.place.item)) {
            // A translation keeps the votes.
            (LectureKey::Named(name), _) if super::READY_LECTURES.contains(&name.as_str()) => name.clone(),
            (_, written) => checksum(written.map(ToString::to_string)).to_string(),
        };
        format!("{SLUG_PREFIX}{edition}.{}", self.place.item)
    }

    fn page(&self) -> Page {
        let kept = self.pages[self.place.item].as_deref().cloned();
        match &self.item().venue {
            Venue::Section(_) => Page::Home,
            Venue::Sandbox(sandbox) => kept.unwrap_or_else(|| Page::Sandbox((**sandbox).clone())),
            Venue::Lesson(played) => {
                let mut played = PlayedLesson::clone(played);
                Rc::make_mut(&mut played.lesson).slug = self.slug();
                let mut page = LessonPage::new(Rc::new(played), self.place.cue.step);
                if let Some(Page::Lesson(kept)) = kept {
                    page.answers = kept.answers;
                    page.hands = kept.hands;
                }
                page.is_told = self.place.cue.is_answered && page.is_to_be_told();
                Page::Lesson(page)
            }
        }
    }

    /// The last slide of the previous item. A question is open again unless the class has seen its answer.
    fn end_of_previous(&self) -> Option<Bookmark> {
        let item = self.place.item.checked_sub(1)?;
        let last = self.lecture.items[item].cues.last()?;
        let is_answered = matches!(self.pages[item].as_deref(), Some(Page::Lesson(page)) if page.is_told && page.stop == last.step);
        Some(Bookmark { item, cue: Cue { is_answered, ..*last }, page: 0 })
    }
}

impl AppState {
    /// The lecture that is being shown, even during a detour from it.
    pub(crate) fn player(&self) -> Option<&Player> {
        self.lectures().player.as_ref()
    }

    /// Like [`Self::player`], but only while the page is the item's own.
    pub(crate) fn shown_lecture(&self) -> Option<&Player> {
        self.player().filter(|player| match (&player.item().venue, &self.page) {
            (Venue::Lesson(_), Page::Lesson(page)) => page.course.is_excerpt(),
            (Venue::Sandbox(_), Page::Sandbox(_)) => !self.is_in_what_if(),
            (Venue::Section(_), _) => self.section().is_some_and(Section::has_steps),
            _ => false,
        })
    }

    /// Starts a lecture, or replaces the running one by its translation.
    pub(super) fn start_lecture(&mut self, lecture: Rc<PlayedLecture>, place: Bookmark) {
        let mut pages = self.lectures_mut().player.take().map(|player| player.pages).unwrap_or_default();
        pages.resize(lecture.items.len(), None);
        self.lectures_mut().player = Some(Player { lecture, place, pages });
        self.show_bookmark(place);
    }

    /// Shows a place. One that no longer exists leads to the nearest that does.
    pub(super) fn show_bookmark(&mut self, mut place: Bookmark) {
        let Some(player) = &mut self.lectures_mut().player else { return };
        place.item = place.item.min(player.lecture.items.len() - 1);
        let item = Rc::clone(&player.lecture.items[place.item]);
        place.cue.step = place.cue.step.clamp(item.cues[0].step, item.cues[item.cues.len() - 1].step);
        player.place = place;
        let page = player.page();
        self.save_open_run();
        let left = std::mem::replace(&mut self.page, page);
        if let Venue::Section(section) = &item.venue {
            self.extension_mut().section = section.at_step(place.cue.step);
        }
        self.pause();
        self.open_companion(&left);
        self.guess = None;
        self.checker.is_open = false;
        self.extension_mut().consequence_end = None;
        self.extension_mut().advance = None;
        self.lectures_mut().dialog = None;
        self.show_slide(place.page);
        self.after_change(false, false);
        self.update_attempt(crate::app::lesson::task::Mover::Nobody, None);
    }

    /// Notes where the last request has led. A sandbox is a detour, and any other page ends the lecture.
    pub(super) fn follow_player(&mut self) {
        let Some(player) = self.shown_lecture() else {
            if !matches!(self.page, Page::Sandbox(_)) {
                self.leave_lecture();
            }
            return;
        };
        let cue = match self.page.shown_lesson() {
            Some(page) => {
                let answered = Cue { step: page.stop, is_answered: true };
                let is_answered =
                    page.is_on_path() && !page.is_to_be_told() && player.item().cues.contains(&answered);
                Cue { is_answered, ..answered }
            }
            None => Cue { step: self.section().and_then(Section::step).unwrap_or(0), is_answered: false },
        };
        let place = Bookmark { cue, page: self.slide_and_count().0, ..player.place };
        let page = Rc::new(self.page.clone());
        if let Some(player) = &mut self.lectures_mut().player {
            player.place = place;
            player.pages[place.item] = Some(page);
        }
    }

    pub(in crate::app) fn leave_lecture(&mut self) {
        self.lectures_mut().player = None;
    }

    /// Handles a move within the lecture, and ends the lecture on a move out of it. Returns whether it has moved.
    pub(in crate::app) fn navigate_in_lecture(&mut self, navigation: &Navigation) -> bool {
        self.lectures_mut().dialog = None;
        let Some(player) = self.player() else { return false };
        let place = match navigation {
            Navigation::Return => player.place,
            Navigation::Go(Location::Section(Section::Lectures(LectureRoute::Slide(key, place))))
                if key == player.lecture.shown_key() =>
            {
                *place
            }
            // A slide's links to runs, and the class's own moves in a comparison, are detours.
            Navigation::Go(Location::Route(crate::share::Route::Run(_)) | Location::WhatIf(..))
            | Navigation::Arrive(_)
            | Navigation::Explore => return false,
            Navigation::Go(Location::Section(section)) if section.has_steps() => return false,
            Navigation::Go(_) => {
                self.leave_lecture();
                return false;
            }
        };
        self.show_bookmark(place);
        true
    }

    /// Whether the page has no script to follow, so that only the page keys move through the lecture.
    pub(in crate::app) fn is_improvising(&self) -> bool {
        let is_scripted = self.page.shown_lesson().is_some_and(LessonPage::follows_script);
        // A class's vote leads through its wrong answer by itself.
        let is_led = self.is_at_consequence_end() && self.class().is_some_and(|class| class.is_on_detour());
        self.player().is_some()
            && self.session().is_some()
            && !is_scripted
            && !is_led
            && !self.is_asking_what_if()
    }

    /// Whether the next step answers a question that was made with `Q`. At the end of a script there is no such step.
    fn awaits_prediction(&self) -> bool {
        let ends_script = self
            .page
            .shown_lesson()
            .is_some_and(|page| page.is_on_path() && page.stop == page.course.last_stop());
        self.guess.as_ref().is_some_and(|guess| !guess.is_told)
            && (!ends_script || self.prediction_event().is_some())
    }

    /// Whether a step in this direction would leave the item.
    pub(super) fn is_at_edge(&self, direction: Direction) -> bool {
        let Some(player) = self.shown_lecture().filter(|_| !self.awaits_prediction()) else { return false };
        let cues = &player.item().cues;
        match (&self.page, direction) {
            (Page::Lesson(page), Direction::Forward) => {
                page.follows_script() && page.stop == page.course.last_stop() && !page.is_to_be_told()
            }
            (Page::Lesson(page), Direction::Back) => {
                page.session.history.cursor() == page.course.moment(0) && page.stop == 0 && !page.is_told
            }
            // A live sandbox is one slide. It is stepped by hand, or with Play.
            (Page::Sandbox(_), _) => true,
            (_, Direction::Forward) => {
                let ends_script =
                    self.section().is_some_and(|section| section.at_step(usize::MAX) == *section);
                ends_script || player.place.cue >= cues[cues.len() - 1]
            }
            (_, Direction::Back) => player.place.cue <= cues[0],
        }
    }

    /// Handles a step or jump that leads to another item. Returns whether the request was consumed.
    pub(in crate::app) fn step_lecture(&mut self, request: &Request) -> bool {
        let Some(player) = self.shown_lecture() else { return false };
        let lesson = self.page.shown_lesson();
        let is_last_part = lesson.is_none_or(|page| page.at().part + 1 == page.course.lesson.parts.len());
        match request {
            Request::Playback(Playback::Step) if self.is_at_edge(Direction::Forward) => {
                self.change_item(Direction::Forward);
            }
            Request::Jump(Jump::Back) if self.is_at_edge(Direction::Back) => {
                self.change_item(Direction::Back);
            }
            Request::Jump(Jump::NextPart) if is_last_part => self.change_item(Direction::Forward),
            Request::Jump(Jump::PreviousPart) if lesson.is_none_or(|page| page.stop == 0) => {
                self.show_bookmark(Bookmark::new(player.place.item.saturating_sub(1), 0));
            }
            Request::Jump(Jump::First) if !self.is_improvising() => self.show_bookmark(Bookmark::default()),
            Request::Jump(Jump::Last) if !self.is_improvising() => {
                self.show_bookmark(Bookmark::new(usize::MAX, usize::MAX));
            }
            _ => return false,
        }
        true
    }

    fn change_item(&mut self, direction: Direction) {
        let Some(player) = self.player() else { return };
        let next = player.place.item + 1;
        let place = match direction {
            Direction::Forward => (next < player.lecture.items.len()).then(|| Bookmark::new(next, 0)),
            Direction::Back => player.end_of_previous(),
        };
        if let Some(place) = place {
            self.show_bookmark(place);
        }
    }

    /// Turns a page key into the request that it stands for, and returns any other request unchanged. In a detour, the key
    /// plays the steps that are already there, and then returns to the slide.
    pub(in crate::app) fn resolve_page_key(&self, request: Request) -> Request {
        let Request::Lecture(LectureAction::Turn(direction)) = request else { return request };
        let has_steps_ahead = self
            .session()
            // A timed run has hundreds of steps, and is played instead.
            .filter(|session| session.history.world().time().is_none())
            .is_some_and(|session| session.history.position() + 1 < session.history.line().len());
        let is_live_sandbox = self.shown_lecture().is_some() && self.page.shown_lesson().is_none();
        if !self.is_improvising()
            || is_live_sandbox
            || self.awaits_prediction()
            || self.presentation().is_blank
        {
            direction.step()
        } else if direction == Direction::Forward && has_steps_ahead {
            Playback::Step.into()
        } else {
            Navigation::Return.into()
        }
    }

    /// Whether a step passes over the current stop. Returns `None` outside a lecture's script.
    pub(crate) fn is_between_slides(&self) -> Option<bool> {
        let page = self.page.shown_lesson().filter(|page| page.is_on_path())?;
        Some(!self.shown_lecture()?.item().has_slide_at(page.stop))
    }
}
