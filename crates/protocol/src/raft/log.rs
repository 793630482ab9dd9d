//! A server's log.

use crate::{Chunks, NodeId, Value, saturating_u32};

pub type Term = u32;
/// A position in a log. The first entry has index 1.
pub type Index = u32;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    pub command: Value,
    /// The client that waits for the result.
    pub client: Option<NodeId>,
}

/// Identifies an entry. Of two logs, the one whose last entry is greater is more up-to-date (§5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryId {
    pub term: Term,
    pub index: Index,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(Chunks<Entry, 16>);

impl Log {
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.0.get((index as usize).checked_sub(1)?)
    }

    /// Identifies the entry at an index. Index 0 and missing entries have term 0.
    pub fn id(&self, index: Index) -> EntryId {
        EntryId { term: self.get(index).map_or(0, |entry| entry.term), index }
    }

    pub fn last(&self) -> EntryId {
        self.id(saturating_u32(self.0.len()))
    }

    pub fn contains(&self, id: EntryId) -> bool {
        self.id(id.index) == id
    }

    /// Returns the entries from an index to the end.
    pub fn entries_from(&self, index: Index) -> impl Iterator<Item = &Entry> {
        (index..).map_while(|index| self.get(index))
    }

    pub fn append(&mut self, entry: Entry) {
        self.0.push(entry);
    }

    /// Deletes the entry at an index and all that follow it.
    pub fn delete_from(&mut self, index: Index) {
        self.0.truncate(index as usize - 1);
    }
}
