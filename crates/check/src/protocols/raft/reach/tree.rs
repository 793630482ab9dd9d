//! The prefixes of a table's logs. They form a tree, because an entry determines everything before it.

use super::obstacle::Obstacle;
use super::prefixes::{EMPTY_LOG, Prefix, Prefixes};
use super::table::TermTable;
use protocol::raft::{EntryId, Term};
use protocol::{Map, NodeId, saturating_u32};

const _: () = assert!(TermTable::SERVERS_MAX * TermTable::LENGTH_MAX < Prefixes::CAPACITY);

/// A leader's log when it is elected, and at the end of its term.
#[derive(Clone, Copy)]
pub(super) struct Span {
    pub start: Prefix,
    pub end: Prefix,
}

impl Span {
    pub fn without_entries(log: Prefix) -> Self {
        Span { start: log, end: log }
    }

    pub fn has_entries(self) -> bool {
        self.start != self.end
    }
}

pub(super) struct Tree {
    /// The last entry of each prefix.
    entries: Vec<EntryId>,
    /// The prefixes of each prefix, including itself.
    paths: Vec<Prefixes>,
    /// Each server's log.
    pub logs: Vec<Prefix>,
}

impl Tree {
    pub fn of(table: &TermTable) -> Result<Self, Obstacle> {
        let mut beginnings: Map<Term, (NodeId, &[Term])> = Map::default();
        let mut entries = vec![EntryId { term: 0, index: 0 }];
        for (server, log) in table.servers() {
            for (at, &term) in log.iter().enumerate() {
                let index = saturating_u32(at + 1);
                let previous = log[..at].last();
                if previous.is_some_and(|&previous| previous > term) {
                    return Err(Obstacle::Decreasing(server, index));
                }
                // A term has one leader, so its first entry follows the same entries in every log.
                let &mut (other, before) = beginnings.get_or_insert(term, (server, &log[..at]));
                if previous != Some(&term) && before != &log[..at] {
                    return Err(Obstacle::TwoBeginnings(other, server, term));
                }
                entries.push(EntryId { term, index });
            }
        }
        entries.sort_unstable();
        entries.dedup();
        let mut tree =
            Tree { paths: vec![Prefixes::only(EMPTY_LOG); entries.len()], entries, logs: Vec::new() };
        for log in &table.logs {
            let mut last = EMPTY_LOG;
            for (index, &term) in (1..).zip(log) {
                let prefix = tree.entries.binary_search(&EntryId { term, index }).expect("it has been added");
                tree.paths[prefix] = tree.paths[last].with(prefix);
                last = prefix;
            }
            tree.logs.push(last);
        }
        Ok(tree)
    }

    /// Returns the prefixes that all these logs have.
    pub fn common_prefixes(&self, logs: Prefixes) -> Prefixes {
        logs.iter().map(|log| self.path(log)).fold(Prefixes::ALL, Prefixes::intersection)
    }

    /// Returns the prefixes of a prefix, including itself.
    pub fn path(&self, prefix: Prefix) -> Prefixes {
        self.paths[prefix]
    }

    pub fn terms(&self, prefix: Prefix) -> Vec<Term> {
        self.path(prefix).iter().skip(1).map(|ancestor| self.entries[ancestor].term).collect()
    }

    /// Returns the ends of the branches as they are after a term.
    pub fn leaves(&self, term: Term) -> Prefixes {
        let created = (1..self.entries.len()).take_while(|&prefix| self.entries[prefix].term <= term);
        created.fold(Prefixes::NONE, |leaves, prefix| leaves.difference(self.path(prefix)).with(prefix))
    }

    pub fn last_term(&self) -> Term {
        self.entries.last().map_or(0, |entry| entry.term)
    }

    /// Returns the logs with which a term's leader was elected and ended, if the term has entries.
    pub fn span(&self, term: Term) -> Option<Span> {
        let end = self.entries.iter().rposition(|entry| entry.term == term)?;
        let start = self.path(end).iter().rfind(|&prefix| self.entries[prefix].term < term)?;
        Some(Span { start, end })
    }
}
