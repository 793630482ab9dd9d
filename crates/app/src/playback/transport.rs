//! Stepping, playing and jumping.

use super::duel::{DuelAnswer, end_duel, rivals};
use crate::course::Study;
use crate::lecture::Lectures;
use crate::{AppState, Jump, LessonPage, Page, Playback, Sandbox, Session};
use scene::Target;
use scene::protocols::depiction;
use sim::{History, Schedule};
use text::say;

impl AppState {
    pub(crate) fn control_playback(&mut self, playback: Playback) {
        match playback {
            Playback::Step => self.with_undo(|state| state.step(false)),
            Playback::Tick => match self.flow() {
                Some(frame) => self.play_frame(frame),
                None => self.step(true),
            },
            Playback::Play => self.play(),
            Playback::Pause => self.page.pause(),
            Playback::Faster => self.speed = (self.speed + 1).min(Self::SPEED_MAX),
            Playback::Slower => self.speed = (self.speed - 1).max(Self::SPEED_MIN),
            Playback::RunTo(goal) => self.problem = self.page.run_to(&goal),
            Playback::RunToTyped(text) => self.problem = self.page.run_to_typed(&text),
            Playback::Travel(moment) => self.page.move_cursor(|session| {
                session.history.remember();
                session.history.travel(moment);
            }),
            Playback::TravelTo(position) => self.page.move_cursor(|session| {
                session.history.remember();
                session.seek(position);
            }),
            Playback::Undo if self.page.section().is_some() => {
                self.with_context(Lectures::undo);
            }
            Playback::Undo => self.undo_or_redo(Sandbox::undone, History::undo),
            Playback::Redo => self.undo_or_redo(Sandbox::redone, History::redo),
            Playback::SetSchedule(schedule) => self.page.with_session(|session| {
                session.player = schedule;
                session.history.leave_line();
            }),
            Playback::Duel(answer) => self.answer_duel(answer),
        }
    }

    pub(crate) fn jump(&mut self, jump: Jump) {
        if jump == Jump::Back && self.page.undo_run_to() {
            return;
        }
        // Dragging the scrubber passes through many moments, so undo ignores it.
        if matches!(jump, Jump::Seek(_)) {
            return self.jump_once(jump);
        }
        self.with_undo(|state| {
            state.jump_once(jump);
            while jump == Jump::Back && state.is_inside_round() {
                state.jump_once(jump);
            }
        });
    }

    fn jump_once(&mut self, jump: Jump) {
        self.page.pause();
        if jump == Jump::Back && self.open_adjacent_lesson(false) {
            return;
        }
        match (&mut self.page, jump) {
            (Page::Lesson(page), Jump::Back) => page.back(),
            (Page::Lesson(page), Jump::Part(part)) => page.go(page.first_stop(part)),
            (Page::Lesson(page), Jump::NextPart) => {
                let part = page.at().part + 1;
                if part < page.played.lesson.parts.len() {
                    page.go(page.first_stop(part));
                }
            }
            (Page::Lesson(page), Jump::PreviousPart) => {
                let start = page.first_stop(page.at().part);
                let is_at_start = page.stop == start && page.is_on_path();
                page.go(if is_at_start { page.first_stop(page.at().part.saturating_sub(1)) } else { start });
            }
            (Page::Lesson(page), Jump::First) if page.follows_script() => page.go(0),
            (Page::Lesson(page), Jump::Last) if page.follows_script() => page.go(usize::MAX),
            (Page::Lesson(page), Jump::Seek(stop)) if page.follows_script() => page.go(stop),
            (_, Jump::Back) => self.seek(|position, _| position.saturating_sub(1)),
            (_, Jump::First) => self.seek(|_, _| 0),
            (_, Jump::Last) => self.seek(|_, length| length),
            (_, Jump::Seek(place)) => self.seek(|_, _| place),
            // Only lessons have parts.
            (_, Jump::Part(_) | Jump::NextPart | Jump::PreviousPart) => {}
        }
    }

    /// Takes one step forward, on a tick of the playback timer or else at the user's request.
    fn step(&mut self, is_tick: bool) {
        if let Page::Lesson(page) = &mut self.page {
            page.rejoin();
        }
        if !is_tick {
            self.page.pause();
            if let Some(effects) = self.with_library(Study::continue_review) {
                return self.perform(effects);
            }
            if self.open_adjacent_lesson(true) {
                return;
            }
        }
        if self.refuses_next_event() {
            return;
        }
        // An enlarged node would hide the step from the audience.
        if self.presentation.is_seen() && self.page.lesson().is_some_and(LessonPage::is_on_path) {
            self.page.with_session(|session| session.selection = None);
        }
        if let Some(event) = self.guess.as_ref().and_then(|guess| guess.event_in(self.session()?)) {
            return self.act(&event);
        }
        // Playback waits at an unanswered question, but the user may step past it.
        if is_tick && self.page.shown_lesson().is_some_and(LessonPage::waits_for_answer) {
            return self.page.pause();
        }
        // A recorded run keeps its steps, a seed must give the same run everywhere, and a clock takes routine steps itself.
        let is_unplanned = self.session().is_some_and(|Session { history, player, .. }| {
            let is_at_end = history.position() + 1 == history.line().len();
            is_at_end && history.world().time().is_none() && !matches!(player, Schedule::Random(_))
        });
        let has_stepped = self.step_through_round();
        if is_unplanned && self.is_multi_paxos_sandbox() {
            self.follow_routine();
        }
        if !has_stepped || (is_tick && self.is_at_playback_stop()) {
            self.page.pause();
        }
    }

    /// The scheduler must keep to a challenge's bounds.
    pub(crate) fn refuses_next_event(&mut self) -> bool {
        let next = self.active_challenge().and_then(|_| self.session()?.next_event());
        next.is_some_and(|event| self.refuses(&event))
    }

    /// Takes a step, and the rest of its round if it is inside one. Returns whether there was a step to take.
    fn step_through_round(&mut self) -> bool {
        if !self.page.step() {
            return false;
        }
        while self.is_inside_round() && self.page.step() {}
        true
    }

    /// Whether playback pauses here: at a result, where a question is decided, or before or after a task.
    fn is_at_playback_stop(&self) -> bool {
        let is_at_lab_stop = self.session().is_some_and(|session| self.lab.is_at_stop(&session.history));
        if self.checker.is_at_finding(&self.page) || self.is_at_consequence_end() || is_at_lab_stop {
            return true;
        }
        let Some(page) = self.page.shown_lesson() else { return false };
        page.has_just_decided() || page.task().is_some_and(|task| [task.start, task.end].contains(&page.stop))
    }

    pub fn is_playing(&self) -> bool {
        self.session().is_some_and(|session| session.is_playing)
    }

    /// Whether playback holds its next step back. A message must stay in flight while the user picks from its menu.
    pub fn waits_for_menu(&self) -> bool {
        matches!(self.marks().selected, Some(Target::Message(_))) && !self.layout().is_menu_closed
    }

    fn play(&mut self) {
        if self.is_playing() {
            return self.page.pause();
        }
        self.page.with_session(|session| {
            session.is_playing = true;
            session.history.remember();
        });
        self.is_clock_open = false;
        self.layout.is_menu_closed = true;
    }

    /// Whether the stage offers the answers. A lesson has them only where it is about a duel, and a timed run has its own
    /// setting for retries.
    pub fn is_duelling(&self) -> bool {
        let Some(world) = self.session().map(|session| session.history.world()) else { return false };
        let is_about_duel = match self.page.shown_lesson() {
            Some(page) => page.part().scenes.iter().any(|scene| scene == "R-duel") && self.task().is_none(),
            None => self.active_challenge().is_none(),
        };
        let is_open = world.ledger().chosen.is_empty() && world.time().is_none() && !self.keeps_secret();
        is_about_duel
            && is_open
            && self.observer().is_none()
            && depiction(world.setup()).has_phases()
            && rivals(world).len() > 1
    }

    /// A lesson moves to the sandbox first, because each answer departs from its script.
    fn answer_duel(&mut self, answer: DuelAnswer) {
        let is_possible = |session: &Session| Schedule::Duel.next(session.history.world()).is_some();
        let is_answerable = if answer == DuelAnswer::KeepDuelling {
            self.session().is_some_and(is_possible)
        } else {
            self.is_duelling()
        };
        if !is_answerable {
            self.problem = Some(crate::Problem::NoDuel);
            return;
        }
        self.explore();
        let Some(session) = self.session_mut() else { return };
        session.history.remember();
        session.history.leave_line();
        if answer == DuelAnswer::KeepDuelling {
            session.player = Schedule::Duel;
            session.is_playing = true;
            return;
        }
        session.player = Schedule::InOrder;
        let start = session.history.cursor();
        let (key, first) = end_duel(&mut session.history, answer);
        let end = session.history.cursor();
        let notice = say(key, &[("node", session.view().notation().node(first).into())]);
        self.watch(start, end);
        self.notice = Some(notice);
    }

    fn seek(&mut self, place: impl Fn(usize, usize) -> usize) {
        self.page.move_cursor(|session| {
            let position = place(session.history.position(), session.history.line().len() - 1);
            session.seek(position);
        });
    }

    /// Whether playback has reached the end of a consequence. The scheduler would otherwise continue the run.
    pub(crate) fn is_at_consequence_end(&self) -> bool {
        self.page.is_sandbox_at(self.consequence_end)
    }

    fn undo_or_redo(&mut self, across_runs: fn(&Sandbox) -> Option<Sandbox>, within_run: fn(&mut History)) {
        self.page.pause();
        if let Page::Sandbox(sandbox) = &self.page
            && let Some(other) = across_runs(sandbox)
        {
            self.save_open_run();
            self.page = Page::Sandbox(other);
        } else {
            self.page.move_cursor(|session| within_run(&mut session.history));
        }
    }

    /// Runs a cursor move and records it for undo.
    pub(crate) fn with_undo(&mut self, move_cursor: impl FnOnce(&mut Self)) {
        let from = self.session().map(|session| session.history.cursor());
        move_cursor(self);
        if let Some((from, session)) = from.zip(self.session_mut()) {
            session.history.came_from(from);
        }
    }
}
