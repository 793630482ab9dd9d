//! Undo and redo across a new run. Within a run, its history does both.

use crate::Sandbox;
use std::rc::Rc;

impl Sandbox {
    /// The previous run, if that is what undo returns to.
    pub(super) fn undone(&self) -> Option<Sandbox> {
        let previous = self.previous.as_ref().filter(|_| !self.session.history.can_undo())?;
        Some(Sandbox { next: Some(Rc::new(self.clone())), ..Sandbox::clone(previous) })
    }

    /// The run that was undone, if that is what redo returns to. Changes made since are kept for the next undo.
    pub(super) fn redone(&self) -> Option<Sandbox> {
        let next = self.next.as_ref().filter(|_| !self.session.history.can_redo())?;
        let left = Rc::new(Sandbox { next: None, ..self.clone() });
        Some(Sandbox { previous: Some(left), ..Sandbox::clone(next) })
    }
}
