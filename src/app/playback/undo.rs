//! Undoing user actions, including single steps.

use crate::app::{AppState, Page, Sandbox};
use std::rc::Rc;

impl AppState {
    /// Runs a cursor move and records it for undo.
    pub(super) fn with_undo(&mut self, move_cursor: impl FnOnce(&mut Self)) {
        let from = self.session().map(|session| session.history.cursor());
        move_cursor(self);
        if let Some((from, session)) = from.zip(self.session_mut()) {
            session.history.came_from(from);
        }
    }

    /// Undoes the last action. In the sandbox, this includes starting a new run.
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
            Some(sandbox) => self.switch_sandbox(sandbox),
            None => self.move_cursor(|session| session.history.undo()),
        }
    }

    /// Redoes the last undone action. Changes made since a new run was undone are kept, and the next undo returns to
    /// them.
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
            Some(sandbox) => self.switch_sandbox(sandbox),
            None => self.move_cursor(|session| session.history.redo()),
        }
    }

    fn switch_sandbox(&mut self, sandbox: Sandbox) {
        self.save_open_run();
        self.page = Page::Sandbox(sandbox);
    }
}
