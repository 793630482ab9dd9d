//! Carries the ordinary pages through a lecture. Within an item they handle the steps themselves.

use super::address::{Bookmark, Cue, LectureKey, LectureRoute};
use super::address::{READY_LECTURES, SLUG_PREFIX};
use super::excerpt::Excerpt;
use super::item::{Material, PlayedItem, Venue};
use super::played::PlayedLecture;
use crate::homework::responses::checksum;
use crate::{LessonPage, Page, PlayedLesson, Sandbox, Session};
use protocol::saturating_u32;
use scene::has_exhibits;
use std::rc::Rc;
use text::Terms;

#[derive(Clone, Debug)]
pub struct Player {
    pub lecture: Rc<PlayedLecture>,
    /// The slide on the screen, or the one from which a detour began.
    pub place: Bookmark,
    /// Each item's page as it was left, with its answers or its run.
    pub(super) pages: Vec<Option<Rc<Page>>>,
}

impl Player {
    pub fn item(&self) -> &PlayedItem {
        &self.lecture.items[self.place.item]
    }

    pub fn counter(&self) -> String {
        format!("{} / {}", self.lecture.slide_number(self.place), self.lecture.slides().len())
    }

    /// The planned time from this slide on, in the lecture that a newcomer follows alone.
    pub fn minutes_left(&self) -> Option<u32> {
        let Bookmark { item, cue, .. } = self.place;
        let cues = &self.item().cues;
        let slides_done = saturating_u32(cues.partition_point(|earlier| *earlier < cue));
        let in_item = self.lecture.minutes(item) * slides_done / saturating_u32(cues.len());
        let left = self.lecture.total_minutes() - self.lecture.minutes_before(item) - in_item;
        (self.lecture.key == LectureKey::introduction()).then_some(left)
    }

    pub(crate) fn route(&self) -> LectureRoute {
        LectureRoute::Slide(self.lecture.key.clone(), self.lecture.address_of(self.place))
    }

    /// The name of the item's lesson. Votes are filed under it, so it differs between items and changes with their questions.
    pub(super) fn slug(&self) -> String {
        let edition = match (&self.lecture.key, self.lecture.written(self.place.item)) {
            // A translation keeps the votes.
            (LectureKey::Named(name), _) if READY_LECTURES.contains(&name.as_str()) => name.clone(),
            (_, written) => checksum(written.map(ToString::to_string)).to_string(),
        };
        format!("{SLUG_PREFIX}{edition}.{}", self.lecture.address_of(self.place).item)
    }

    /// The item's page as it was last shown. A detour does not change it.
    pub(crate) fn kept_page(&self) -> Option<&Page> {
        self.pages[self.place.item].as_deref()
    }

    /// The runs that the class has made in the live sandboxes of other items.
    pub(crate) fn other_live_runs(&self) -> impl Iterator<Item = (usize, &Session)> {
        let others = self.pages.iter().enumerate().filter(|(item, _)| *item != self.place.item);
        others.filter_map(|(item, page)| {
            Some((item, page.as_deref().filter(|page| page.has_changes())?.session()?))
        })
    }

    /// The run of the nearest earlier item with Paxos or Multi-Paxos: as the class left it, or else at its end.
    pub(super) fn earlier_run(&self) -> Option<Session> {
        let earlier = self.lecture.items.iter().zip(&self.pages).take(self.place.item).rev();
        let mut runs = earlier.filter(|(item, _)| item.setup().is_some()).filter_map(|(item, kept)| {
            match (kept, &item.venue) {
                (Some(page), _) => page.session().cloned(),
                (None, Venue::Lesson(played)) => Some(LessonPage::new(Rc::clone(played), usize::MAX).session),
                (None, Venue::Sandbox(sandbox)) => Some(sandbox.session.clone()),
                (None, Venue::Section(_) | Venue::Beat(_)) => None,
            }
        });
        runs.find(|run| has_exhibits(run.history.world().setup()))
    }

    /// The lecture's notation applies to every protocol with quorums.
    pub(super) fn terms(&self, own: Terms) -> Terms {
        let has_quorums = self.item().setup().is_none_or(|setup| setup.quorums().is_some());
        self.lecture.file.terms.filter(|_| has_quorums).unwrap_or(own)
    }

    pub(super) fn page(&self) -> Page {
        let kept = self.kept_page().cloned();
        match &self.item().venue {
            Venue::Section(section) => Page::Section(section.clone()),
            Venue::Beat(beat) => {
                let slide = &beat.slides()[self.place.cue.step];
                let terms = Terms::named(beat.construction.deck.key).unwrap_or_default();
                let excerpt = Excerpt::of_state(&self.item().title, &slide.history, terms, slide.caption);
                let mut played = Rc::unwrap_or_clone(excerpt.play());
                Rc::make_mut(&mut played.lesson).slug = self.slug();
                Page::Lesson(LessonPage::new(Rc::new(played), 0))
            }
            Venue::Sandbox(sandbox) => kept.unwrap_or_else(|| {
                let mut sandbox = Sandbox::clone(sandbox);
                sandbox.session.terms = self.terms(sandbox.session.terms);
                Page::Sandbox(sandbox)
            }),
            Venue::Lesson(played) => {
                let mut played = PlayedLesson::clone(played);
                if matches!(self.item().material, Material::Proof)
                    && let Some(run) = self.earlier_run()
                {
                    played = Rc::unwrap_or_clone(Excerpt::on_run(&played, &run.history, run.terms).play());
                }
                let lesson = Rc::make_mut(&mut played.lesson);
                lesson.slug = self.slug();
                lesson.terms = self.terms(lesson.terms);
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

    /// The slide that follows the end of the item's page.
    pub(super) fn next_page(&self) -> Option<Bookmark> {
        let step = self.place.cue.step + 1;
        let has_more = self.item().beat().is_some() && self.item().has_slide_at(step);
        has_more.then(|| Bookmark::new(self.place.item, step)).or_else(|| self.start_of_next())
    }

    pub(super) fn previous_page(&self) -> Option<Bookmark> {
        let step = self.item().beat().and(self.place.cue.step.checked_sub(1));
        step.map(|step| Bookmark::new(self.place.item, step)).or_else(|| self.end_of_previous())
    }

    /// The last slide of the previous item. A question is open again unless the class has seen its answer.
    pub(super) fn end_of_previous(&self) -> Option<Bookmark> {
        let item = self.place.item.checked_sub(1)?;
        let last = self.lecture.items[item].cues.last()?;
        let is_answered = matches!(self.pages[item].as_deref(), Some(Page::Lesson(page)) if page.is_told && page.stop == last.step);
        Some(Bookmark { item, cue: Cue { is_answered, ..*last }, ..Bookmark::default() })
    }

    pub(super) fn start_of_next(&self) -> Option<Bookmark> {
        let next = self.place.item + 1;
        (next < self.lecture.items.len()).then(|| Bookmark::new(next, 0))
    }
}
