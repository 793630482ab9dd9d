//! Stepping, playing and jumping.

use crate::app::{AppState, Jump, LessonPage, Page, Playback, Problem, Session};
use crate::sim::Schedule;

impl AppState {
    pub(in crate::app) fn control_playback(&mut self, playback: Playback) {
        match playback {
            Playback::Step => self.with_undo(|state| state.step(false)),
            Playback::Tick => match self.flow() {
                Some(frame) => self.play_frame(frame),
                None => self.step(true),
            },
            Playback::Play => self.play(),
            Playback::Faster => self.speed = (self.speed + 1).min(Self::SPEED_MAX),
            Playback::Slower => self.speed = (self.speed - 1).max(Self::SPEED_MIN),
            Playback::RunTo(goal) => self.run_to(&goal),
            Playback::RunToTyped(text) => self.run_to_typed(&text),
            Playback::Travel(moment) => self.move_cursor(|session| {
                session.history.remember();
                session.history.travel(moment);
            }),
            Playback::TravelTo(position) => self.move_cursor(|session| {
                session.history.remember();
                session.seek(position);
            }),
            Playback::Undo => self.undo(),
            Playback::Redo => self.redo(),
            Playback::SetSchedule(schedule) => self.with_session(|session| {
                session.player = schedule;
                session.history.leave_line();
            }),
            Playback::KeepDuelling => self.keep_duelling(),
        }
    }

    pub(in crate::app) fn jump(&mut self, jump: Jump) {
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
        self.pause();
        if jump == Jump::Back && self.open_adjacent_lesson(false) {
            return;
        }
        match (&mut self.page, jump) {
            (Page::Lesson(page), Jump::Back) => page.back(),
            (Page::Lesson(page), Jump::Part(part)) => page.go(page.first_stop(part)),
            (Page::Lesson(page), Jump::NextPart) => {
                let part = page.at().part + 1;
                if part < page.course.lesson.parts.len() {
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
            self.pause();
            if self.continue_review() || self.open_adjacent_lesson(true) {
                return;
            }
        }
        // The scheduler must keep to a challenge's bounds.
        if self.active_challenge().is_some()
            && let Some(event) = self.session().and_then(Session::next_event)
            && self.refuses(&event)
        {
            return;
        }
        // An enlarged node would hide the step from the audience.
        if self.presentation().is_seen() && self.page.lesson().is_some_and(LessonPage::is_on_path) {
            self.with_session(|session| session.selection = None);
        }
        if self.guess.is_some()
            && let Some(event) = self.prediction_event()
        {
            return self.act(&event);
        }
        // Playback waits at an unanswered question, but the user may step past it.
        if is_tick && self.page.shown_lesson().is_some_and(LessonPage::waits_for_answer) {
            return self.pause();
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
            self.pause();
        }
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
        if self.is_at_finding() || self.is_at_consequence_end() || self.is_at_lab_stop() {
            return true;
        }
        let Some(page) = self.page.shown_lesson() else { return false };
        page.has_just_decided() || page.task().is_some_and(|task| [task.start, task.end].contains(&page.stop))
    }

    fn play(&mut self) {
        self.with_session(|session| {
            session.is_playing = !session.is_playing;
            if session.is_playing {
                session.history.remember();
            }
        });
    }

    /// Starts the duel. A lesson moves to the sandbox first, because the duel departs from its script.
    fn keep_duelling(&mut self) {
        let is_possible = |session: &Session| Schedule::Duel.next(session.history.world()).is_some();
        if !self.session().is_some_and(is_possible) {
            self.problem = Some(Problem::NoDuel);
            return;
        }
        self.explore();
        self.with_session(|session| {
            session.history.remember();
            session.history.leave_line();
            session.player = Schedule::Duel;
            session.is_playing = true;
        });
    }

    fn seek(&mut self, place: impl Fn(usize, usize) -> usize) {
        self.move_cursor(|session| {
            let position = place(session.history.position(), session.history.line().len() - 1);
            session.seek(position);
        });
    }

    /// Applies a change to the cursor, then updates a lesson's stop to match.
    pub(in crate::app) fn move_cursor(&mut self, change: impl FnOnce(&mut Session)) {
        self.pause();
        self.with_session(|session| {
            change(session);
            session.drop_stale_selection();
        });
        if let Page::Lesson(page) = &mut self.page {
            page.follow_cursor();
        }
    }

    pub(in crate::app) fn pause(&mut self) {
        self.with_session(|session| session.is_playing = false);
    }

    pub(in crate::app) fn with_session(&mut self, change: impl FnOnce(&mut Session)) {
        if let Some(session) = self.session_mut() {
            change(session);
        }
    }
}
