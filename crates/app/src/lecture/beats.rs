//! What the player adds for the beats of a construction.

use super::Lectures;
use crate::construction::{Attempt, AttemptView, BeatView, ConstructionAction, StageLink};
use crate::{Context, Effect, Page, Route};
use sim::History;

impl Lectures {
    /// The beat on the screen. A move by hand leaves it for the ordinary page of its run.
    pub(crate) fn beat_view(&self, context: Context<'_>) -> Option<BeatView> {
        let player = self.shown(context)?;
        let page = context.page.shown_lesson()?;
        let is_on_slide = page.session.history.cursor() == page.played.moment(0) && !context.is_in_what_if;
        let view = BeatView::new(player.item().beat().filter(|_| is_on_slide)?, player.place);
        let is_short = player.lecture.is_short && player.lecture.construction().is_some();
        let view = BeatView { title: player.item().title.clone(), ..view };
        Some(if is_short { view.on_short_route() } else { view })
    }

    pub(crate) fn open_attempt(&self, context: Context<'_>) -> Option<&Attempt> {
        let is_open =
            matches!(context.page, Page::Sandbox(_)) && self.player().is_some() && !context.is_in_what_if;
        self.attempt.as_ref().filter(|_| is_open)
    }

    pub(crate) fn attempt_view(&self, context: Context<'_>) -> Option<AttemptView> {
        Some(self.open_attempt(context)?.view(context.page.session()?))
    }

    /// Opens a stage of the current beat's construction in the sandbox.
    pub(crate) fn begin_attempt(&mut self, stage: usize, run: Option<History>) -> Option<Effect> {
        let (attempt, effect) = Attempt::begin(&self.player()?.item().beat()?.construction, stage, run)?;
        self.attempt = Some(attempt);
        Some(effect)
    }

    pub(super) fn update_construction(
        &mut self,
        action: ConstructionAction,
        context: Context<'_>,
    ) -> Option<Effect> {
        match action {
            ConstructionAction::BreakIt => {
                let stage = self.beat_view(context)?.beat.beat().stage;
                self.begin_attempt(stage, None)
            }
            ConstructionAction::Carry => {
                self.open_attempt(context)?;
                self.attempt.as_mut()?.carry(context)
            }
        }
    }

    /// The lesson at a location, if the running construction lists it.
    pub(super) fn case_at(&self, location: &Route) -> Option<String> {
        let Route::Lesson { slug, .. } = location else { return None };
        self.player()?.lecture.construction()?.stage_of_case(slug).map(|_| slug.clone())
    }

    /// The stage that lists the open lesson.
    pub fn stage_link(&self, context: Context<'_>) -> Option<StageLink> {
        let lesson = &context.page.shown_lesson()?.played.lesson;
        let is_standalone = context.catalogue.is_in_course(&lesson.slug) || context.presentation.is_framed;
        self.places.way_back(lesson.deck.filter(|_| !is_standalone)?, &lesson.slug)
    }

    /// The stage that the next step returns to, at the end of a lesson that was opened from there.
    pub(crate) fn stage_after_case(&self, context: Context<'_>) -> Option<StageLink> {
        let page = context.page.shown_lesson()?;
        let is_at_end = page.is_on_path() && page.stop == page.played.last_stop() && !page.is_to_be_told();
        let is_case = self.case.as_ref() == Some(&page.played.lesson.slug);
        (is_case && is_at_end).then(|| self.stage_link(context))?
    }
}
