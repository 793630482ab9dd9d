//! *Add to lecture*: turns what is on the screen into an item.

use super::item::describe;
use super::{LectureKey, Lectures, Offer};
use crate::construction::BeatView;
use crate::{Context, Effect, LessonPage, Problem, Section};
use lesson::lecture::{Lecture, LectureItem, Setting, Show, Subject};
use lesson::share::{LinkTooLong, OWN};
use text::{Label as _, say};
use tools::drafts;

/// A way to add the open page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Clip {
    Part,
    Lesson,
    Run,
    Sandbox,
    Comparison,
    Measurement,
    Beat,
}

impl Context<'_> {
    fn clips(&self) -> Vec<Clip> {
        let mut clips = Vec::new();
        if let Some(page) = self.page.shown_lesson().filter(|page| page.follows_script()) {
            // Its lecture can be copied instead.
            if page.played.is_excerpt() {
                return clips;
            }
            clips.extend((page.played.lesson.parts.len() > 1 && !self.shows_article()).then_some(Clip::Part));
            clips.push(Clip::Lesson);
        } else if self.page.session().is_some_and(|session| session.history.line().len() > 1) {
            clips.push(Clip::Run);
        }
        clips.extend((self.shows_cluster() && self.page.script().is_none()).then_some(Clip::Sandbox));
        match self.page.section() {
            Some(Section::Measurement(_)) => clips.push(Clip::Measurement),
            Some(section) if section.has_steps() => clips.push(Clip::Comparison),
            _ => {}
        }
        clips
    }

    fn clipped(&self, clip: Clip) -> Result<LectureItem, String> {
        let item = |title: &str, subject, address: &str| LectureItem {
            title: title.trim().to_owned(),
            show: Show::new(subject, address),
            ..LectureItem::default()
        };
        match (clip, self.page.shown_lesson(), self.page.session()) {
            (Clip::Part | Clip::Lesson, Some(page), _) => {
                let mut item =
                    item(page.played.title(self.catalogue), Subject::Lesson, &lesson_address(page)?);
                if clip == Clip::Part {
                    let name = page.played.part_name(page.at().part);
                    item.show.set(Setting::From, Some(&name));
                    item.show.set(Setting::To, Some(&name));
                }
                Ok(item)
            }
            (_, _, Some(session)) => {
                let subject = if clip == Clip::Run { Subject::Run } else { Subject::Sandbox };
                let link = session.link().map_err(LinkTooLong::words)?;
                Ok(item(&session.history.world().setup().label(), subject, &link))
            }
            (_, _, None) => {
                let section = self.page.section().map_or_default(|section| section.at_step(0));
                let subject = if clip == Clip::Measurement { Subject::Simulate } else { Subject::Compare };
                Ok(item(&section.title(), subject, &section.address()))
            }
        }
    }

    /// Whether the part on the screen continues an item's range.
    fn is_next_part(&self, last: &LectureItem, item: &LectureItem) -> bool {
        let previous = |page: &LessonPage| Some(page.played.part_name(page.at().part.checked_sub(1)?));
        let previous = self.page.shown_lesson().and_then(previous);
        last.show.subject() == item.show.subject()
            && last.questions.is_empty()
            && last.show.get(Setting::To).is_some_and(|end| Some(end.text) == previous)
    }
}

impl Lectures {
    /// The ways to add the open page.
    pub(crate) fn clips(&self, context: Context<'_>) -> Vec<Clip> {
        if self.beat_view(context).is_some() { vec![Clip::Beat] } else { context.clips() }
    }

    fn clipped(&self, clip: Clip, context: Context<'_>) -> Result<LectureItem, String> {
        let Some(BeatView { beat, title, .. }) = self.beat_view(context) else {
            return context.clipped(clip);
        };
        let address = format!("{}/{}", beat.construction.deck.key, beat.beat().number);
        Ok(LectureItem { title, show: Show::new(Subject::Build, &address), ..LectureItem::default() })
    }

    /// Appends the open page to the saved lecture with this id, or to a new one.
    pub(super) fn add_clip(&mut self, clip: Clip, id: Option<String>, context: Context<'_>) -> Vec<Effect> {
        self.dialog = None;
        if !self.clips(context).contains(&clip) {
            return Vec::new();
        }
        let added = self.clipped(clip, context).and_then(|item| self.append_item(item, id, context));
        vec![added.unwrap_or_else(|reason| Effect::Fail(Problem::Warning(reason)))]
    }

    fn append_item(
        &mut self,
        item: LectureItem,
        id: Option<String>,
        context: Context<'_>,
    ) -> Result<Effect, String> {
        let id = id.unwrap_or_else(|| self.saved.add(&super::blank_lecture()));
        let source = self.saved.get(&id).ok_or_else(|| say("lecture-not-here", &[]))?;
        let mut file = Lecture::parse(source).map_err(|error| describe(&error))?;
        match (file.items.last_mut(), item.show.get(Setting::To)) {
            (Some(last), Some(part)) if context.is_next_part(last, &item) => {
                last.show.set(Setting::To, Some(&part.text));
            }
            _ => file.items.push(item),
        }
        self.save(&id, &file, None, context)?;
        self.selected = file.items.len();
        let notice = say("lecture-added", &[("title", file.title.into())]);
        Ok(self.notify(notice, Offer::Outline(LectureKey::Saved(id))))
    }
}

/// The lecturer's own lesson goes into the lecture with its notes.
fn lesson_address(page: &LessonPage) -> Result<String, String> {
    match page.played.lesson.slug.as_str() {
        OWN => drafts::link(&page.played.own_source),
        slug => Ok(slug.to_owned()),
    }
}
