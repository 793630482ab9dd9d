//! The history that Raft's properties read: each term's leader with its log, and the committed entries.
//!
//! An entry is *committed* once it, or a later entry, is on a majority in the term of the leader that created that entry.
//! It also counts as committed once a server has applied it, which a correct server does only afterwards.

use super::slots::SlotBook;
use protocol::raft::{Entry, Index, Log, Server, Term};
use protocol::{Fact, Map, Node, NodeId, Observation, Slots};
use std::hash::{Hash, Hasher};

/// The arguments for the description of a violation.
type Witness = Vec<(&'static str, Fact)>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TermBook {
    /// Each leader's log at its election, followed by the entries that it has appended.
    leaders: Map<(Term, NodeId), Log>,
    /// The committed entries, each with the lowest term in which it was committed.
    committed: Slots<(Entry, Term)>,
    /// The first entry applied at each index, and the server that applied it.
    applied: Slots<(Entry, NodeId)>,
    /// The first violation of Election Safety.
    pub two_leaders: Option<Witness>,
    /// The first violation of Leader Completeness.
    pub lost_entry: Option<Witness>,
    /// The first violation of State Machine Safety.
    pub two_applied: Option<Witness>,
}

/// Leaves out what only describes a violation, so that a search does not tell such states apart.
impl Hash for TermBook {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.leaders, &self.committed).hash(state);
        self.applied.iter().for_each(|(index, (entry, _))| (index, entry).hash(state));
        [&self.two_leaders, &self.lost_entry, &self.two_applied].map(Option::is_some).hash(state);
    }
}

impl SlotBook {
    /// Records a server's observation, after the rest of the ledger has.
    pub(super) fn record_terms(&mut self, id: NodeId, node: &Node, observation: &Observation) {
        let Some(server) = Server::of(node) else { return };
        match *observation {
            Observation::Led(..) => self.terms.elect(id, server),
            Observation::AcceptedIn(index, ref proposal) => {
                let own = self.terms.leaders.get_mut(&(server.current_term, id));
                if let Some(log) = own.filter(|log| log.last().index + 1 == index) {
                    server.log.get(index).into_iter().for_each(|entry| log.append(entry.clone()));
                }
                if self.page(index).is_some_and(|page| page.chosen.contains(proposal)) {
                    self.terms.commit(index, server);
                }
            }
            Observation::LearnedIn(index, _) => {
                self.terms.commit(index, server);
                self.terms.apply(index, id, server);
            }
            _ => {}
        }
    }
}

impl TermBook {
    /// Whether the book records this node's observations.
    pub(super) fn covers(node: &Node) -> bool {
        Server::of(node).is_some()
    }

    pub fn leader_log(&self, term: Term, leader: NodeId) -> Option<&Log> {
        self.leaders.get(&(term, leader))
    }

    pub fn committed(&self, index: Index) -> Option<&Entry> {
        self.committed.get(index).map(|(entry, _)| entry)
    }

    /// The entry at an index, if it was committed in this term or an earlier one.
    pub fn committed_by(&self, index: Index, term: Term) -> Option<&Entry> {
        self.committed.get(index).filter(|(_, first)| *first <= term).map(|(entry, _)| entry)
    }

    /// The highest index that any server has ever applied.
    pub fn last_applied(&self) -> Index {
        self.applied.highest()
    }

    fn elect(&mut self, id: NodeId, server: &Server) {
        let term = server.current_term;
        if let Some(&(_, other)) = self.leaders.keys().find(|reign| reign.0 == term && reign.1 != id) {
            let witness = vec![("a", Fact::Node(other)), ("b", Fact::Node(id)), ("term", Fact::Count(term))];
            self.two_leaders.get_or_insert(witness);
        }
        self.leaders.insert((term, id), server.log.clone());
        let lost = self
            .committed
            .iter()
            .find_map(|(index, committed)| missing((term, id), &server.log, index, committed));
        self.lost_entry = self.lost_entry.take().or(lost);
    }

    fn commit(&mut self, index: Index, server: &Server) {
        let Some(entry) = server.log.get(index) else { return };
        if self.committed.get(index).is_some_and(|(_, term)| *term <= server.current_term) {
            return;
        }
        // The leader of a later term may have been elected already.
        let commit = (entry.clone(), server.current_term);
        let lost = self.leaders.iter().find_map(|(&leader, log)| missing(leader, log, index, &commit));
        self.lost_entry = self.lost_entry.take().or(lost);
        self.committed.set(index, commit);
    }

    fn apply(&mut self, index: Index, id: NodeId, server: &Server) {
        let Some(entry) = server.log.get(index) else { return };
        match self.applied.get(index) {
            None => self.applied.set(index, (entry.clone(), id)),
            Some((first, _)) if first == entry => {}
            Some((first, other)) => {
                self.two_applied.get_or_insert(vec![
                    ("index", Fact::Count(index)),
                    ("a", Fact::Node(*other)),
                    ("first", Fact::Value(first.command.clone())),
                    ("first-term", Fact::Count(first.term)),
                    ("b", Fact::Node(id)),
                    ("then", Fact::Value(entry.command.clone())),
                    ("then-term", Fact::Count(entry.term)),
                ]);
            }
        }
    }
}

/// Describes a leader that lacks an entry which was committed in an earlier term.
fn missing(
    (term, leader): (Term, NodeId),
    log: &Log,
    index: Index,
    (entry, since): &(Entry, Term),
) -> Option<Witness> {
    (term > *since && log.get(index) != Some(entry)).then(|| {
        vec![
            ("node", Fact::Node(leader)),
            ("term", Fact::Count(term)),
            ("index", Fact::Count(index)),
            ("value", Fact::Value(entry.command.clone())),
            ("since", Fact::Count(*since)),
        ]
    })
}
