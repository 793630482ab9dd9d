//! The undo stack, which records cursor moves, branch deletions and changes of name.

use crate::MomentId;
use std::rc::Rc;

/// An undoable action.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// The cursor before the action.
    pub cursor: MomentId,
    /// The change that reverts the action, or `None` if the action only moved the cursor.
    pub change: Option<Rc<Change>>,
}

/// A change to the tree. Applying a change returns its inverse.
#[derive(Clone, Debug)]
pub(crate) enum Change {
    /// Deletes the branch that starts at this moment.
    Hide(MomentId),
    /// Restores a deleted branch at this index among its siblings.
    Show(MomentId, usize),
    /// Sets or removes a moment's name.
    Name(MomentId, Option<Rc<str>>),
}

/// The undo and redo stacks. Clones share them, because each manual step adds an entry and each update of the page
/// clones the history several times.
#[derive(Clone, Debug, Default)]
pub(crate) struct Actions {
    /// The undo stack, most recent last.
    pub undo: Rc<Vec<Entry>>,
    /// The redo stack, most recent last.
    pub redo: Rc<Vec<Entry>>,
}

impl Actions {
    /// Records an action and clears the redo stack. Consecutive cursor moves from the same moment count as one action.
    pub fn record(&mut self, cursor: MomentId, change: Option<Change>) {
        let is_same = |last: &Entry| last.change.is_none() && last.cursor == cursor;
        if change.is_some() || !self.undo.last().is_some_and(is_same) {
            Rc::make_mut(&mut self.undo).push(Entry { cursor, change: change.map(Rc::new) });
        }
        self.redo = Rc::default();
    }
}
