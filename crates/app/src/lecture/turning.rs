//! Moves through the open lecture: opens its items, and turns its pages.

use super::address::{Bookmark, Cue, LectureRoute};
use super::item::{Material, Venue};
use super::played::PlayedLecture;
use super::{Direction, Lectures};
use crate::root::modes::Source;
use crate::{
    Context, Effect, Jump, KeyHint, LayoutChange, LessonPage, Navigation, Page, Playback, Request, Route,
    Sandbox, Section, Session, Simulation, ViewChange,
};
use std::rc::Rc;

use super::player::Player;

impl Lectures {
    /// The lecture that is being shown, even during a detour from it.
    pub(crate) fn player(&self) -> Option<&Player> {
        self.player.as_ref()
    }

    /// Like [`Self::player`], but only while the page is the item's own.
    pub(crate) fn shown(&self, context: Context<'_>) -> Option<&Player> {
        self.player().filter(|player| match (&player.item().venue, context.page) {
            (Venue::Lesson(_) | Venue::Beat(_), Page::Lesson(page)) => page.played.is_excerpt(),
            (Venue::Sandbox(_), Page::Sandbox(_)) => !context.is_in_what_if,
            (Venue::Section(own), Page::Section(open)) => open == own || own.has_steps() && open.has_steps(),
            _ => false,
        })
    }

    /// Starts a lecture without the answers and runs of an earlier showing.
    pub(crate) fn start_afresh(&mut self, lecture: Rc<PlayedLecture>) -> Vec<Effect> {
        self.player = None;
        self.start(lecture, Bookmark::default())
    }

    /// Starts a lecture, or replaces the running one by its translation.
    pub(crate) fn start(&mut self, lecture: Rc<PlayedLecture>, place: Bookmark) -> Vec<Effect> {
        let mut pages = self.player.take().map_or_default(|player| player.pages);
        pages.resize(lecture.items.len(), None);
        self.player = Some(Player { lecture, place, pages });
        self.show_bookmark(place)
    }

    /// Puts the class's runs back into their live sandboxes after a reload.
    pub(crate) fn restore_live_runs(&mut self, runs: impl Iterator<Item = (usize, Session)>) -> Vec<Effect> {
        let Some(player) = &mut self.player else { return Vec::new() };
        for (item, session) in runs {
            if let Some(Venue::Sandbox(sandbox)) = player.lecture.items.get(item).map(|item| &item.venue) {
                let mut sandbox = Sandbox::clone(sandbox);
                sandbox.session = session;
                player.pages[item] = Some(Rc::new(Page::Sandbox(sandbox)));
            }
        }
        // A proof is about an earlier item's run.
        let place = player.place;
        if matches!(player.item().material, Material::Proof) { self.show_bookmark(place) } else { Vec::new() }
    }

    pub(super) fn show_bookmark(&mut self, place: Bookmark) -> Vec<Effect> {
        let mut effects = self.show_stop(place);
        effects.push(Effect::ShowSlide(place.page));
        effects
    }

    /// Shows a place, and leaves the choice among its slides to the root. One that no longer exists leads to the nearest that does.
    fn show_stop(&mut self, mut place: Bookmark) -> Vec<Effect> {
        let Some(player) = &mut self.player else { return Vec::new() };
        place.item = place.item.min(player.lecture.items.len() - 1);
        let item = Rc::clone(&player.lecture.items[place.item]);
        place.cue.step = place.cue.step.clamp(item.cues[0].step, item.cues[item.cues.len() - 1].step);
        player.place = place;
        self.dialog = None;
        self.attempt = None;
        let mut effects = vec![Effect::ShowItem(Box::new(player.page()))];
        effects.extend(item.view.map(Effect::ShowItemView));
        effects.extend(item.slot.map(|slot| Effect::request(LayoutChange::OpenSlot(Some(slot)))));
        if let Venue::Section(section) = &item.venue {
            effects.push(Effect::ShowSection(section.at_step(place.cue.step)));
        }
        effects
    }

    /// Notes where the last request has led.
    pub(crate) fn bookmark(&mut self, slide: usize, context: Context<'_>) {
        let Some(player) = self.shown(context) else { return };
        let cue = match context.page.shown_lesson() {
            _ if player.item().beat().is_some() => player.place.cue,
            Some(page) => {
                let answered = Cue { step: page.stop, is_answered: true };
                let is_answered =
                    page.is_on_path() && !page.is_to_be_told() && player.item().cues.contains(&answered);
                Cue { is_answered, ..answered }
            }
            None => {
                Cue { step: context.page.section().and_then(Section::step).unwrap_or(0), is_answered: false }
            }
        };
        let place = Bookmark { cue, page: slide, ..player.place };
        let page = Rc::new(context.page.clone());
        if let Some(player) = &mut self.player {
            player.place = place;
            player.pages[place.item] = Some(page);
            self.places.remember(&player.lecture, place);
        }
    }

    /// Handles a move within the lecture. Returns `None` for any other, and ends the lecture unless that is a detour.
    pub(crate) fn navigate(&mut self, navigation: &Navigation) -> Option<Vec<Effect>> {
        self.dialog = None;
        let player = self.player()?;
        let place = match navigation {
            Navigation::Return => player.place,
            Navigation::Go(Route::Section(Section::Lectures(LectureRoute::Slide(key, address))))
                if *key == player.lecture.key && address.is_short == player.lecture.is_short =>
            {
                player.lecture.place_at(*address)
            }
            // A slide's links to runs, and the class's own moves in a comparison, are detours.
            Navigation::Go(crate::Route::Run(_) | Route::WhatIf(..))
            | Navigation::Arrive(_)
            | Navigation::Explore => return None,
            Navigation::Go(Route::Section(section)) if section.has_steps() => return None,
            Navigation::Go(location) => {
                self.case = self.case_at(location);
                self.player = None;
                return None;
            }
        };
        Some(self.show_bookmark(place))
    }

    /// Whether a step in this direction would leave the item.
    pub(super) fn is_at_edge(&self, direction: Direction, context: Context<'_>) -> bool {
        let Some(player) = self.shown(context).filter(|_| !awaits_prediction(context)) else { return false };
        let cues = &player.item().cues;
        match (context.page, direction) {
            (Page::Lesson(page), Direction::Forward) => {
                page.follows_script() && page.stop == page.played.last_stop() && !page.is_to_be_told()
            }
            (Page::Lesson(page), Direction::Back) => {
                page.session.history.cursor() == page.played.moment(0) && page.stop == 0 && !page.is_told
            }
            // In a live sandbox, the arrows take back the lecturer's moves and repeat them, but make no new ones.
            (Page::Sandbox(Sandbox { session: Session { history, .. }, .. }), Direction::Forward) => {
                history.position() + 1 == history.line().len()
            }
            (Page::Sandbox(sandbox), Direction::Back) => {
                sandbox.session.history.position() <= sandbox.given()
            }
            (_, Direction::Forward) => {
                let ends_script =
                    context.page.section().is_some_and(|section| section.at_step(usize::MAX) == *section);
                ends_script || player.place.cue >= cues[cues.len() - 1]
            }
            (_, Direction::Back) => player.place.cue <= cues[0],
        }
    }

    /// Takes a step or jump that leads to another item, and the Escape that ends a detour.
    pub(crate) fn claim(
        &mut self,
        request: &Request,
        source: Source,
        context: Context<'_>,
    ) -> Option<Vec<Effect>> {
        let Some(player) = self.shown(context) else {
            let ends_detour = self.player.is_some() && *request == ViewChange::Close.into();
            return ends_detour.then(|| vec![Effect::request(Navigation::Return)]);
        };
        let lesson = context.page.shown_lesson();
        let is_last_part = lesson.is_none_or(|page| page.at().part + 1 == page.played.lesson.parts.len());
        let is_scripted = context.page.section().is_some() || lesson.is_some_and(LessonPage::follows_script);
        let leaves = |direction| match context.page {
            // The page keys leave a live sandbox at once.
            Page::Sandbox(_) if source == Source::PageKey => !awaits_prediction(context),
            _ => self.is_at_edge(direction, context),
        };
        let place = match request {
            Request::Playback(Playback::Step) if leaves(Direction::Forward) => player.next_page(),
            Request::Jump(Jump::Back) if leaves(Direction::Back) => player.previous_page(),
            &Request::Simulation(Simulation::Choose(number)) if let Some(view) = self.beat_view(context) => {
                let Some(choice) = number.checked_sub(1).and_then(|index| view.choices.get(index)) else {
                    return Some(vec![Effect::request(ViewChange::ShowKeyHint(KeyHint::NoSuchAnswer))]);
                };
                Some(choice.place)
            }
            Request::Jump(Jump::NextPart) if is_last_part => player.start_of_next(),
            Request::Jump(Jump::PreviousPart) if lesson.is_none_or(|page| page.stop == 0) => {
                Some(Bookmark::new(player.place.item.saturating_sub(1), 0))
            }
            Request::Jump(Jump::First) if is_scripted => Some(Bookmark::default()),
            Request::Jump(Jump::Last) if is_scripted => Some(Bookmark::new(usize::MAX, usize::MAX)),
            _ => return None,
        };
        Some(match place {
            // A step back arrives at the last of a stop's slides.
            Some(place) if *request == Jump::Back.into() => self.show_stop(place),
            Some(place) => self.show_bookmark(place),
            None => Vec::new(),
        })
    }

    /// Returns the request that a page key stands for off the script. In a detour, the key plays the steps that are already
    /// there, and then returns to the slide.
    pub(crate) fn page_key(&self, direction: Direction, context: Context<'_>) -> Request {
        let has_steps_ahead = context
            .page
            .session()
            // A timed run has hundreds of steps, and is played instead.
            .filter(|session| session.history.world().time().is_none())
            .is_some_and(|session| session.history.position() + 1 < session.history.line().len());
        let is_live_sandbox = self.shown(context).is_some() & context.page.shown_lesson().is_none();
        if is_live_sandbox || awaits_prediction(context) || context.presentation.is_blank {
            direction.step()
        } else if direction == Direction::Forward && has_steps_ahead {
            Playback::Step.into()
        } else {
            Navigation::Return.into()
        }
    }
}

/// Whether the next step answers a question that was made with `Q`. At the end of a script there is no such step.
fn awaits_prediction(context: Context<'_>) -> bool {
    let Some((guess, session)) = context.guess.zip(context.page.session()) else { return false };
    let lesson = context.page.shown_lesson();
    let ends_script = lesson.is_some_and(|page| page.is_on_path() && page.stop == page.played.last_stop());
    !guess.is_told && (!ends_script || guess.event_in(session).is_some())
}
