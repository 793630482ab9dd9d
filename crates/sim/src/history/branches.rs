//! Lists, deletes and restores the branches of a history, and names its moments.
//!
//! A *branch* starts at a moment that is not its parent's first child, and follows first children to a leaf. The first
//! branch starts at the root. Deleting a branch only detaches it from its parent. No moment is renumbered, so undo just
//! reattaches it. Repeating a deleted branch's first event starts a new branch.

use super::undo::Change;
use super::{History, MomentId};
use std::rc::Rc;

/// A branch of the tree of runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The branch's first moment. For the first branch, this is the root.
    pub head: MomentId,
    /// The last moment.
    pub leaf: MomentId,
}

/// The maximum length of a moment's name, in characters. The name must fit in a flag on the scrubber.
pub const NAME_LENGTH_MAX: usize = 40;

impl History {
    /// Returns the name of a moment, if it has one.
    pub fn name(&self, id: MomentId) -> Option<&str> {
        self.name_index(id).ok().map(|at| &*self.names[at].1)
    }

    /// Returns the named moments and their names, in order of creation. Moments in deleted branches are omitted.
    pub fn names(&self) -> impl Iterator<Item = (MomentId, &str)> {
        self.names.iter().filter(|(id, _)| !self.glance(*id).is_hidden).map(|(id, name)| (*id, &**name))
    }

    /// Names a moment, or removes its name if `name` is empty. The name is truncated to [`NAME_LENGTH_MAX`] characters.
    /// The change can be undone. Does nothing for a deleted moment.
    pub fn set_name(&mut self, id: MomentId, name: &str) {
        if self.glance(id).is_hidden {
            return;
        }
        let name: String = name.trim().chars().take(NAME_LENGTH_MAX).collect();
        let name: Option<Rc<str>> = (!name.is_empty()).then(|| Rc::from(name));
        if self.name(id) != name.as_deref() {
            let cursor = self.cursor();
            let inverse = self.apply(&Change::Name(id, name));
            self.actions.record(cursor, Some(inverse));
        }
    }

    /// Names a moment while loading a run, without adding an undo entry.
    pub fn load_name(&mut self, id: MomentId, name: &str) {
        self.apply(&Change::Name(id, Some(Rc::from(name))));
    }

    /// Deletes a moment and all its descendants. If the cursor is among them, it moves to the moment's parent. The
    /// deletion can be undone. Returns `false` and does nothing if `head` is the root or is already deleted.
    pub fn delete(&mut self, head: MomentId) -> bool {
        if head == MomentId(0) || self.glance(head).is_hidden {
            return false;
        }
        let cursor = self.cursor();
        let inverse = self.apply(&Change::Hide(head));
        self.actions.record(cursor, Some(inverse));
        true
    }

    /// Returns the first moment that belongs only to the branch starting at `head`. This is `head` itself, except for
    /// the first branch, where it is the moment after the last fork. Returns `None` if the first branch has no forks.
    pub fn own_part(&self, head: MomentId) -> Option<MomentId> {
        if head != MomentId(0) {
            return Some(head);
        }
        let mut at = head;
        let mut own = None;
        while let Some(&next) = self.moment(at).children.first() {
            if self.glance(at).forks && self.moment(at).children.len() > 1 {
                own = Some(next);
            }
            at = next;
        }
        own
    }

    /// Returns the number of steps from the root to a moment.
    pub fn depth(&self, id: MomentId) -> usize {
        (self.moment(id).world.steps() - self.moment(MomentId(0)).world.steps()) as usize
    }

    /// Whether a moment is on the current line.
    pub fn is_on_line(&self, id: MomentId) -> bool {
        self.line().get(self.depth(id)) == Some(&id)
    }

    /// Returns the first moment of the branch that contains a moment.
    pub fn head_of(&self, mut id: MomentId) -> MomentId {
        while let Some(parent) = self.moments.parent(id) {
            // A parent that does not fork has a single child, so its `Moment` need not be read.
            if self.glance(parent).forks && self.moment(parent).children[0] != id {
                break;
            }
            id = parent;
        }
        id
    }

    /// Returns all branches that are not deleted, in the order in which their leaves were created.
    pub fn branches(&self) -> impl Iterator<Item = Branch> {
        let leaves = self.moments.leaves();
        leaves.map(|leaf| Branch { head: self.head_of(leaf), leaf })
    }

    /// Returns the index of a moment in `names`, or the index at which to insert it.
    fn name_index(&self, id: MomentId) -> Result<usize, usize> {
        self.names.binary_search_by_key(&id, |(named, _)| *named)
    }

    /// Applies a change to the tree and returns its inverse.
    pub(crate) fn apply(&mut self, change: &Change) -> Change {
        match change {
            Change::Hide(head) => {
                let index = self.moments.hide(*head);
                self.repair_line(self.moments.parent(*head).unwrap_or_default());
                Change::Show(*head, index)
            }
            Change::Show(head, index) => {
                self.moments.show(*head, *index);
                self.repair_line(self.moments.parent(*head).unwrap_or_default());
                Change::Hide(*head)
            }
            Change::Name(id, name) => {
                let before = self.name(*id).map(Rc::from);
                let found = self.name_index(*id);
                let names = Rc::make_mut(&mut self.names);
                match (found, name) {
                    (Ok(at), Some(name)) => names[at].1 = Rc::clone(name),
                    (Ok(at), None) => drop(names.remove(at)),
                    (Err(at), Some(name)) => names.insert(at, (*id, Rc::clone(name))),
                    (Err(_), None) => {}
                }
                Change::Name(*id, before)
            }
        }
    }
}
