//! The steps that the last gesture took, which the page animates and narrates together.

use crate::lesson::task::Mover;
use crate::{AppState, Page, Playback, Request, TaskAction};
use protocol::Setup;
use scene::{StepGroup, Transition};
use sim::MomentId;
use std::rc::Rc;
use text::say;

/// The maximum number of phases to animate. A longer group of steps is shown at once.
const PHASES_MAX: usize = 60;

/// A move forward along the history's line.
#[derive(Clone, Debug)]
pub(crate) struct Advance {
    /// Identifies the run, together with the moments.
    setup: Rc<Setup>,
    from: MomentId,
    pub(crate) to: MomentId,
    /// The position of `from` on the line.
    start: usize,
}

impl Request {
    /// Whether the request takes steps, as opposed to jumping to a moment.
    pub(crate) fn takes_steps(&self) -> bool {
        matches!(
            self,
            Request::Playback(Playback::Step | Playback::Tick | Playback::Redo)
                | Request::Simulation(_)
                | Request::Clock(_)
                | Request::Task(TaskAction::Show)
        )
    }

    /// Who makes the request's moves, for the purpose of crediting a task.
    pub(crate) fn mover(&self) -> Mover {
        match self {
            Request::Simulation(_) | Request::Clock(_) => Mover::User,
            Request::Playback(
                Playback::Step | Playback::Tick | Playback::RunTo(_) | Playback::RunToTyped(_),
            )
            | Request::Task(TaskAction::Show) => Mover::Page,
            _ => Mover::Nobody,
        }
    }
}

impl AppState {
    /// Returns an advance that starts and ends at the cursor.
    pub(crate) fn standing(&self) -> Option<Advance> {
        let history = &self.session()?.history;
        let setup = Rc::clone(history.world().setup());
        let cursor = history.cursor();
        Some(Advance { setup, from: cursor, to: cursor, start: history.position() })
    }

    /// Records the steps that a request took from `origin`. A jump clears the record, and any other request keeps it.
    pub(crate) fn record_advance(&mut self, origin: Option<Advance>, takes_steps: bool) {
        let advance = match origin.zip(self.standing()) {
            Some((origin, now)) if Rc::ptr_eq(&origin.setup, &now.setup) && origin.to == now.to => return,
            _ if takes_steps && let Some(beat) = self.beat() => self.advance_from(beat.start),
            Some((origin, now)) if takes_steps => Some(Advance { to: now.to, ..origin }),
            // The end of *What if…* restores the record together with its run.
            _ => self.advance().cloned(),
        };
        self.advance = advance;
    }

    fn advance_from(&self, start: usize) -> Option<Advance> {
        Some(Advance { from: self.session()?.history.line()[start], start, ..self.standing()? })
    }

    /// The steps that a beat's slide plays, unless the reader has jumped to it.
    pub fn new_beat_steps(&self) -> Option<StepGroup<'_>> {
        self.beat()?;
        Some(StepGroup::since(&self.session()?.history, self.advance()?.start))
    }

    /// Returns the state from which those steps start.
    pub fn before_beat_slide(&self) -> Option<AppState> {
        let start = self.new_beat_steps()?.start();
        let mut state = self.clone();
        state.page.with_session(|session| session.seek(start));
        Some(state)
    }

    /// Returns the recorded advance, if it leads to the current moment.
    fn advance(&self) -> Option<&Advance> {
        let history = &self.session()?.history;
        self.advance.as_ref().filter(|advance| {
            Rc::ptr_eq(&advance.setup, history.world().setup())
                && advance.to == history.cursor()
                && advance.start < history.position()
                && history.line()[advance.start] == advance.from
        })
    }

    /// Returns the steps that led to the current moment together: those of the last gesture, or of the lesson's last
    /// command, or else the last step alone.
    pub fn step_group(&self) -> Option<StepGroup<'_>> {
        if let Some(steps) = self.node_view.steps() {
            return Some(steps);
        }
        let history = &self.session()?.history;
        let scripted = || match &self.page {
            Page::Lesson(page) if history.cursor() == page.played.moment(page.stop) => {
                let is_slide =
                    |&stop: &usize| self.player().is_none_or(|player| player.item().has_slide_at(stop));
                let earlier = (0..page.stop).filter(is_slide).map(|stop| page.played.run.stops[stop].events);
                earlier.rev().find(|&events| events < history.position())
            }
            _ => None,
        };
        let start = self.advance().map(|advance| advance.start).or_else(scripted);
        Some(start.map_or_else(|| StepGroup::last(history), |start| StepGroup::since(history, start)))
    }

    /// Describes the steps that led to the current moment.
    pub fn describe_step(&self) -> String {
        if let Some(words) = self.view().and_then(|view| self.node_view.describe_if_empty(&view)) {
            return words;
        }
        if let Page::Sandbox(sandbox) = &self.page
            && sandbox.session.history.is_empty()
            && self.lab_stage().is_none()
        {
            if self.player().is_some() && self.lectures.open_attempt(self.context()).is_none() {
                return say("lecture-sandbox-empty", &[]);
            }
            let can_step = sandbox.session.next_event().is_some();
            return say(if can_step { "sandbox-empty" } else { "sandbox-idle" }, &[]);
        }
        self.view()
            .filter(|_| self.shows_cluster())
            .zip(self.step_group())
            .map_or_default(|(view, group)| scene::summary(&view, &group))
    }

    /// Returns the transition from an earlier state of the application to this one. It is empty unless this state has taken
    /// steps from there, so going back and jumping are not animated.
    pub fn transition_from(&self, earlier: &AppState) -> Transition {
        if self.observer().is_some() || earlier.observer().is_some() {
            // Between two waves, the stage would need a view of its own.
            let is_next = |steps: &StepGroup<'_>| {
                let start = earlier
                    .node_view
                    .steps()
                    .filter(|_| earlier.observer() == self.observer())
                    .map(|steps| steps.end());
                start == Some(steps.start()) && steps.waves().len() == 1
            };
            return self.node_view.steps().filter(is_next).map_or_default(|steps| Transition::of(&steps));
        }
        let origin = earlier.standing();
        let is_from_there = |advance: &&Advance| {
            origin.as_ref().is_some_and(|standing| {
                Rc::ptr_eq(&standing.setup, &advance.setup) && standing.to == advance.from
            })
        };
        let group = self.advance().filter(is_from_there).and_then(|_| self.step_group());
        group
            .map(|group| Transition::of(&group))
            .filter(|transition| transition.phases.len() <= PHASES_MAX)
            .unwrap_or_default()
    }

    /// Returns the state to show on the way from `earlier` to this one, after the steps between two positions. A slide
    /// already has its new text, because the old one would no longer describe the picture. Around a question, and in a
    /// lesson's own page, the text is still that of `earlier`.
    #[must_use]
    pub fn on_the_way_from(&self, earlier: &AppState, start: usize, end: usize) -> AppState {
        let has_question =
            [self, earlier].iter().any(|state| state.current_question().is_some() || state.guess.is_some());
        let is_told_ahead = self.presentation.is_on && self.page.shown_lesson().is_some() && !has_question;
        let mut state = if is_told_ahead { self } else { earlier }.clone();
        if let Some((shown, actual)) = state.session_mut().zip(self.session()) {
            shown.history = actual.history.clone();
            shown.seek(start);
        }
        let origin = state.standing();
        state.page.with_session(|session| session.seek(end));
        state.record_advance(origin, true);
        state
    }

    /// The time for which playback stays at the current moment, in milliseconds.
    pub fn dwell_ms(&self) -> u32 {
        let cursor = self.session().map(|session| session.history.cursor());
        let has_just_moved = self.layout().moved_by_hand == cursor && self.playhead.is_none();
        match (self.flow(), self.step_group().zip(self.view())) {
            // The next event would replace the caption of the user's own move at once.
            (Some(_), _) if has_just_moved => self.at_speed(super::pace::FAILURE_MS),
            (Some(frame), _) => frame.ms,
            (None, Some((group, view))) => self.at_speed(super::pace::dwell_ms(&self.page, &view, &group)),
            (None, None) => self.step_ms(),
        }
    }
}
