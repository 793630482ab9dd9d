//! Replays the open run's schedule on edited code, so that the stage shows what the edit changes.

use super::Lab;
use crate::{Effect, Page, Sandbox, Session};
use lesson::share::Run;
use protocol::Setup;
use protocol::script::limits;
use sim::{History, transpose};
use std::rc::Rc;

/// The most steps that are replayed after a keystroke.
const STEPS_MAX: usize = 200;

/// A run as it was before the edits. Half-typed code skips many of its steps, so every edit starts from it again.
#[derive(Debug)]
pub(super) struct Replay {
    schedule: History,
    /// The positions of the steps that the last replay skipped.
    skipped: Vec<usize>,
    /// The cluster and the number of moments of the last replay's result, which tell whether the user has taken a step since.
    result: (Rc<Setup>, usize),
}

impl Replay {
    fn led_to(&self, history: &History) -> bool {
        Rc::ptr_eq(&self.result.0, history.world().setup()) && self.result.1 == history.len()
    }

    /// Converts a position in the schedule to one in the result.
    fn position(&self, original: usize) -> usize {
        original - self.skipped.iter().filter(|&&skipped| skipped <= original).count()
    }
}

impl Lab {
    /// Makes the open run use the code in the editor.
    pub(super) fn run_typed_code(&mut self, page: &mut Page) -> Vec<Effect> {
        let is_current =
            self.editor(page).is_none_or(|editor| editor.typed.program() == editor.running.program());
        let Some(history) = page.session().map(|session| &session.history).filter(|_| !is_current) else {
            return Vec::new();
        };
        let schedule = match self.replay.as_deref().filter(|replay| replay.led_to(history)) {
            Some(replay) => {
                // The user may have moved the cursor.
                let mut schedule = replay.schedule.clone();
                let at = history.position();
                let mut positions = [schedule.position()].into_iter().chain(0..schedule.line().len());
                schedule.seek(positions.find(|&original| replay.position(original) == at).unwrap_or(0));
                schedule
            }
            None => history.clone(),
        };
        self.replay_schedule(schedule, page)
    }

    /// Shows a schedule as the code in the editor plays it, at the schedule's cursor.
    pub(super) fn replay_schedule(&mut self, schedule: History, page: &mut Page) -> Vec<Effect> {
        let Some(editor) = self.editor.as_mut() else { return Vec::new() };
        let config = schedule.world().setup().script().map(|config| config.with_program_of(&editor.typed));
        let fits = editor.typed.program().source().len() <= limits::SOURCE;
        let (Some(setup), Page::Sandbox(sandbox)) = (config.map(Setup::Script).filter(|_| fits), page) else {
            return Vec::new();
        };
        let setup = Rc::new(setup);
        let mut whole = schedule.clone();
        let is_unchanged = setup == *schedule.world().setup();
        whole.seek((schedule.line().len() - 1).min(if is_unchanged { usize::MAX } else { STEPS_MAX }));
        let replayed = transpose(&whole, &setup);
        let position = schedule.position().min(whole.position());
        let mut history = replayed.history;
        let replay = Replay { schedule, skipped: replayed.refused, result: (setup, history.len()) };
        history.seek(replay.position(position));
        let link = (!editor.is_own).then(|| Box::new(Run::of_line(&history, sandbox.session.terms, None)));
        let session = Session {
            player: sandbox.session.player.clone(),
            ..Session::with_history(history, sandbox.session.terms)
        };
        *sandbox = Sandbox { link, ..Sandbox::new(session, None) };
        editor.running = editor.typed.clone();
        self.replay = Some(Rc::new(replay));
        vec![Effect::ClosePrediction]
    }

    /// Converts a step of the schedule that is being replayed to a position in the open run.
    pub(super) fn replayed_position(&self, step: usize, history: &History) -> Option<usize> {
        self.replay.as_ref().filter(|replay| replay.led_to(history)).map(|replay| replay.position(step))
    }
}
