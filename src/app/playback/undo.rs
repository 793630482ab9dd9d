//! Undoing user actions, including single steps.

use crate::app::{Action, AppState, Page, Sandbox};
use std::rc::Rc;

impl AppState {
    /// Moves the cursor or selects something. What a person has left by a step or a jump, undo returns to. The scrubber
    /// is left out: it passes many moments while it is dragged.
    pub(crate) fn move_noted(&mut self, action: Action) {
        let is_noted = matches!(
            action,
            Action::Step
                | Action::Back
                | Action::First
                | Action::Last
                | Action::Part(_)
                | Action::NextPart
                | Action::PreviousPart
        );
        let from = self.session().filter(|_| is_noted).map(|session| session.history.cursor());
        self.move_or_select(action);
        if let Some((from, session)) = from.zip(self.session_mut()) {
            session.history.came_from(from);
        }
    }

    /// In the sandbox the start of a new run is undone too.
    pub(crate) fn undo(&mut self) {
        self.pause();
        let before = match &self.page {
            Page::Sandbox(sandbox) if !sandbox.session.history.can_undo() => {
                let back = |previous: &Rc<Sandbox>| Sandbox {
                    next: Some(Rc::new(sandbox.clone())),
                    ..Sandbox::clone(previous)
                };
                sandbox.previous.as_ref().map(back)
            }
            _ => None,
        };
        match before {
            Some(sandbox) => self.turn_to(sandbox),
            None => self.moved(|session| session.history.undo()),
        }
    }

    /// What was done since the new run was undone is not lost: the next undo leads back to it.
    pub(crate) fn redo(&mut self) {
        let after = match &self.page {
            Page::Sandbox(sandbox) if !sandbox.session.history.can_redo() => {
                let left = || Rc::new(Sandbox { next: None, ..sandbox.clone() });
                let again = |next: &Rc<Sandbox>| Sandbox { previous: Some(left()), ..Sandbox::clone(next) };
                sandbox.next.as_ref().map(again)
            }
            _ => None,
        };
        match after {
            Some(sandbox) => self.turn_to(sandbox),
            None => self.moved(|session| session.history.redo()),
        }
    }

    fn turn_to(&mut self, sandbox: Sandbox) {
        self.note_run();
        self.page = Page::Sandbox(sandbox);
    }
}
