//! Basic types shared by all protocols: nodes, ballots, values and proposals.

use super::is_plain;
use super::sequence::RequestId;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A node's index in its cluster. If roles are separate, proposers come first, then acceptors, then learners.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The index as a `usize`, for slices of nodes.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// A node's role. A protocol may give one node several of these duties; the role names the main one.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr, strum::VariantNames,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Role {
    /// Sends prepare and accept (Paxos Made Simple §2.2).
    Proposer,
    /// Promises and accepts (§2.2).
    Acceptor,
    /// Learns which value was chosen (§2.3).
    Learner,
    /// Acts as both proposer and acceptor.
    Server,
    /// Collects the participants' votes and decides (Gray).
    Coordinator,
    /// Votes and follows the coordinator's decision.
    Participant,
    /// Runs a copy of a state machine, executing commands in log order.
    Replica,
    /// Gets elected and proposes commands for the slots of a log.
    Leader,
    /// Sends requests to servers and receives replies. Partitions separate servers, but never cut off clients.
    Client,
}

impl Role {
    /// Every role.
    pub const ALL: [Role; 9] = [
        Role::Proposer,
        Role::Acceptor,
        Role::Learner,
        Role::Server,
        Role::Coordinator,
        Role::Participant,
        Role::Replica,
        Role::Leader,
        Role::Client,
    ];

    /// The role's key in style sheets and, after `role-`, in the text catalogue.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The plural of the role's key, used as a variable name in traces.
    pub fn plural(self) -> &'static str {
        match self {
            Role::Proposer => "proposers",
            Role::Acceptor => "acceptors",
            Role::Learner => "learners",
            Role::Server => "servers",
            Role::Coordinator => "coordinators",
            Role::Participant => "participants",
            Role::Replica => "replicas",
            Role::Leader => "leaders",
            Role::Client => "clients",
        }
    }

    /// Whether nodes of this role make proposals, and so have their own colours.
    pub fn proposes(self) -> bool {
        matches!(self, Role::Proposer | Role::Server | Role::Coordinator | Role::Replica | Role::Leader)
    }
}

/// A set of at most 32 nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeSet(pub u32);

impl NodeSet {
    /// Adds a node. Returns `true` if it was not already in the set.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let before = self.0;
        self.0 |= 1 << node.0;
        self.0 != before
    }

    /// Removes a node.
    pub fn remove(&mut self, node: NodeId) {
        self.0 &= !(1 << node.0);
    }

    /// Whether the node is in the set.
    pub fn contains(self, node: NodeId) -> bool {
        self.0 & (1 << node.0) != 0
    }

    /// The number of nodes in the set.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The nodes that are in both sets.
    #[must_use]
    pub fn intersection(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & other.0)
    }

    /// The nodes that are in either set.
    #[must_use]
    pub fn union(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 | other.0)
    }

    /// Whether every node of this set is also in the other.
    pub fn is_subset(self, other: NodeSet) -> bool {
        self.intersection(other) == self
    }

    /// All subsets of the set, in ascending order of their bits.
    pub fn subsets(self) -> impl Iterator<Item = NodeSet> {
        // Read as a number, a subset is at most as large as its superset.
        (0..=self.0).map(NodeSet).filter(move |set| set.is_subset(self))
    }

    /// The nodes of the set in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        (0..32).map(NodeId).filter(move |&node| self.contains(node))
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = NodeSet::default();
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

/// A ballot (proposal number): a round and the proposer that issued it.
///
/// The derived order compares the round, then the proposer. Not every protocol compares proposers, so handlers use
/// [`Numbering`] instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The round: the 8 in `(8,A)`.
    pub round: u32,
    /// The proposer that issued the ballot: the A in `(8,A)`.
    pub proposer: NodeId,
}

impl Ballot {
    /// The placeholder for protocols without ballots.
    pub const UNNUMBERED: Ballot = Ballot { round: 0, proposer: NodeId(0) };
}

/// A scheme for comparing and printing ballots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Numbering {
    /// Plain integers `n` (Marshall, Example 1). They are unique only if proposers draw from disjoint sets.
    Plain,
    /// Pairs `(n, proposer)`: the proposer breaks ties (Marshall, Example 2).
    Pairs,
    /// Ranked proposer names, so each proposer has exactly one ballot (Meling, slides 55 to 60).
    Named,
    /// No ballots (Helwer's first three attempts). Two proposals are equal if their values are.
    Unnumbered,
}

impl Numbering {
    /// Compares two ballots.
    pub fn compare(self, a: Ballot, b: Ballot) -> Ordering {
        match self {
            Numbering::Plain => a.round.cmp(&b.round),
            Numbering::Pairs | Numbering::Named => a.cmp(&b),
            Numbering::Unnumbered => Ordering::Equal,
        }
    }

    /// Returns the ballot without the parts that this numbering ignores.
    #[must_use]
    pub fn canonical(self, ballot: Ballot) -> Ballot {
        match self {
            Numbering::Plain => Ballot { round: ballot.round, proposer: NodeId(0) },
            Numbering::Pairs | Numbering::Named => ballot,
            Numbering::Unnumbered => Ballot::UNNUMBERED,
        }
    }
}

/// A value to be chosen, as short text. Cloning shares the text.
///
/// A command for a log can also carry its client and sequence number. Two requests with the same text are then different
/// values, and a retry is the same value (Raft, §8).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Value(Rc<Contents>);

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Contents {
    text: Box<str>,
    request: Option<RequestId>,
}

impl Value {
    /// The maximum length of a value, in characters, so that its label fits on the stage.
    pub const LENGTH_MAX: usize = 24;

    /// Creates a value from its text.
    pub fn new(text: &str) -> Self {
        Value(Rc::new(Contents { text: text.into(), request: None }))
    }

    /// Creates a command that a node issues, with its sequence number if it has one.
    pub fn issued_by(client: NodeId, number: Option<u32>, text: &str) -> Self {
        Value(Rc::new(Contents { text: text.into(), request: number.map(|number| (client, number)) }))
    }

    /// The client and sequence number of a numbered command.
    pub fn request_id(&self) -> Option<RequestId> {
        self.0.request
    }

    pub fn sequence_number(&self) -> Option<u32> {
        self.request_id().map(|(_, number)| number)
    }

    /// Whether the value is within [`Value::LENGTH_MAX`] and is plain, visible text.
    pub fn is_sound(&self) -> bool {
        self.as_str().chars().count() <= Self::LENGTH_MAX && is_plain(self.as_str())
    }

    /// The text of the value.
    pub fn as_str(&self) -> &str {
        &self.0.text
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut tuple = f.debug_tuple("Value");
        tuple.field(&self.as_str());
        if let Some(request) = self.request_id() {
            tuple.field(&request);
        }
        tuple.finish()
    }
}

/// The searches hash values all the time, and most have no sequence number.
impl Hash for Value {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.as_str().hash(hasher);
        if let Some(request) = self.request_id() {
            request.hash(hasher);
        }
    }
}

/// A value paired with a ballot. Acceptors accept proposals, and a quorum chooses one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// The proposal's ballot.
    pub ballot: Ballot,
    /// The proposal's value.
    pub value: Value,
}
