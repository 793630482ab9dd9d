//! The protocol-independent interface to a cluster configuration.

use super::settings::{self, SettingError};
use super::{Act, MessageKind, NodeId, NodeSet, Numbering, Premise, Role, Sequence, Timer, Value};
use std::ops::RangeInclusive;

/// A cluster of one protocol: its nodes, topology, quorums and settings.
pub trait Cluster {
    /// The protocol's key, as used in lessons and URLs.
    fn key(&self) -> &'static str;
    /// The number of nodes.
    fn size(&self) -> usize;
    /// A node's name.
    fn name(&self, node: NodeId) -> &str;
    /// A node's role.
    fn role(&self, node: NodeId) -> Role;
    /// Whether a node issues its own ballots and therefore has a colour.
    fn owns_numbers(&self, node: NodeId) -> bool {
        self.role(node).proposes()
    }
    /// The roles in column order. A cluster with a single role is drawn as a ring.
    fn roles(&self) -> Vec<Role>;
    /// Whether these two nodes exchange messages.
    fn talk(&self, a: NodeId, b: NodeId) -> bool;
    /// The kinds of messages that its nodes send.
    fn kinds(&self) -> Vec<MessageKind>;
    /// The ballot numbering scheme, which defines how ballots are compared.
    fn numbering(&self) -> Numbering;
    /// The quorums of the first configuration, or `None` if the protocol has no quorums. A reconfiguration changes the
    /// voters, but not the sizes.
    fn quorums(&self) -> Option<Quorums>;
    /// Whether the settings leave a premise in force.
    fn upholds(&self, _premise: Premise) -> bool {
        true
    }
    /// Whether nodes take follow-up actions immediately (eager mode).
    fn is_eager(&self) -> bool {
        false
    }
    /// Whether an acceptor keeps its first accepted value forever.
    fn votes_once(&self) -> bool {
        false
    }
    /// Whether accepting a proposal also raises the promised ballot.
    fn accepting_promises(&self) -> bool {
        true
    }
    /// Whether this command is a no-op that fills a slot, and so needs no client request.
    fn is_filler(&self, _command: &Value) -> bool {
        false
    }
    /// The operation that a generated command stands for, such as `Put k x` for `A`.
    fn written_operation(&self, _command: &Value) -> Option<&str> {
        None
    }
    /// The number of servers that join, if this command is the protocol's one change of members.
    fn servers_added_by(&self, _command: &Value) -> Option<u8> {
        None
    }
    /// Whether servers carry out the operation `Reconfigure`, or at least answer that they cannot.
    fn has_configurations(&self) -> bool {
        false
    }
    /// Whether the interface reports when a value is chosen.
    fn speaks_of_choices(&self) -> bool {
        true
    }
    /// Whether nodes elect a leader.
    fn elects(&self) -> bool {
        false
    }
    /// The number of the log's first slot, if the protocol has a log.
    fn first_slot(&self) -> Option<u32> {
        None
    }
    /// Whether nodes ignore slots, so that a node's log is simply its execution order.
    fn executes_on_arrival(&self) -> bool {
        false
    }
    /// The catalogue message whose attributes replace the messages of the same name, if the protocol has its own terms.
    fn vocabulary(&self) -> Option<&'static str> {
        None
    }
    /// The range from which a timer's duration is drawn, in message delays, if timers count down in playback.
    fn duration(&self, _timer: Timer) -> Option<RangeInclusive<u32>> {
        None
    }
    /// Whether the protocol's timers have a meaning in milliseconds, so that its runs can be timed.
    fn can_be_timed(&self) -> bool {
        false
    }
    /// Whether servers grant leases, whose safety depends on their timers.
    fn has_leases(&self) -> bool {
        false
    }
    /// Whether a ballot proposes one value for each slot. Raft's terms do not.
    fn proposes_in_ballots(&self) -> bool {
        true
    }
    /// Whether a role other than the client's has local steps of this kind, whatever their ballot or position.
    fn has_act(&self, _role: Role, _act: Act) -> bool {
        false
    }
    /// Whether a role other than the client's has this timer.
    fn has_timer(&self, _role: Role, _timer: Timer) -> bool {
        false
    }
    /// Whether nodes send this kind of message.
    fn sends(&self, kind: MessageKind) -> bool {
        self.kinds().contains(&kind)
    }
    /// Whether proposers tell which phase they are in.
    fn reports_phases(&self) -> bool {
        true
    }
    /// Whether a run begins with a leader that was elected, and not configured. A wiped node forgets that election.
    fn begins_after_election(&self) -> bool {
        false
    }
    /// Whether a request may arrive with a sequence number.
    fn numbers_requests(&self) -> bool {
        false
    }
    /// Whether a new leader is said to propose the commands that it adopts, rather than to resend them.
    fn proposes_adopted_commands(&self) -> bool {
        false
    }
    /// If a reply with this state stands for one request, returns that request and the result of its operation.
    fn answered_request<'a>(&self, _state: &'a Sequence) -> Option<(&'a Value, Option<Value>)> {
        None
    }
    /// Describes the state machine after these commands, if they are operations on a store or an account.
    fn application_state(&self, _executed: &Sequence) -> Option<String> {
        None
    }
    /// The values that nodes are configured to propose, in palette order.
    fn values(&self) -> Vec<&Value> {
        Vec::new()
    }
    /// Returns an error if the cluster is invalid, and otherwise any warnings about it.
    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError>;
    /// Every setting with its value, in the text form that [`Cluster::set`] parses.
    fn settings(&self) -> Vec<(&'static str, String)>;
    /// The switchable rules with their current values. The first of a rule's [`Cluster::options`] is the correct one;
    /// [`Cluster::settings`] includes only the rules that differ from it.
    fn rules(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    /// The settings that [`Cluster::settings`] leaves out while they have their default, so that released formats do not
    /// change.
    fn optional_settings(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    /// The keys of rules that exist only with certain settings.
    fn conditional_rules(&self) -> Vec<&'static str> {
        Vec::new()
    }
    /// Changes a setting without validating the resulting cluster.
    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError>;
    /// The allowed values of an enumerated setting; empty for other settings.
    fn options(&self, key: &str) -> &'static [&'static str] {
        if key == "eager" { &settings::NO_YES } else { &[] }
    }
}

/// The quorum sizes and the voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Quorums {
    /// The phase 1 quorum size.
    pub promise: u32,
    /// The phase 2 quorum size.
    pub accept: u32,
    /// The nodes that vote.
    pub voters: NodeSet,
}

impl Quorums {
    /// Returns majority quorums of these voters.
    pub fn majority(voters: NodeSet) -> Self {
        let need = voters.len() / 2 + 1;
        Quorums { promise: need, accept: need, voters }
    }

    /// Whether every phase 1 quorum intersects every phase 2 quorum.
    pub fn meet(&self) -> bool {
        self.promise + self.accept > self.voters.len()
    }
}

/// A pair of nodes that exchange messages, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    /// The node with the smaller id.
    pub low: NodeId,
    /// The node with the larger id.
    pub high: NodeId,
}

impl Link {
    /// Returns the link between two nodes, given in either order.
    pub fn new(a: NodeId, b: NodeId) -> Self {
        Link { low: a.min(b), high: a.max(b) }
    }
}

/// The reason why a cluster configuration is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum ConfigError {
    /// The number of proposers is not between 1 and 5.
    #[error("a cluster has 1 to 5 proposers, not {0}")]
    Proposers(usize),
    /// The number of acceptors is not between 1 and 9.
    #[error("a cluster has 1 to 9 acceptors, not {0}")]
    Acceptors(usize),
    /// There are more than 3 learners.
    #[error("a cluster has at most 3 learners, not {0}")]
    Learners(usize),
    /// The number of nodes is outside the protocol's range, usually 2 to 9.
    #[error("this protocol cannot run with {0} nodes")]
    Members(usize),
    /// A quorum size of 0, or above the number of acceptors.
    #[error("a quorum of {0} is empty or larger than the cluster")]
    Quorum(u32),
    /// A node name is duplicated, empty or not displayable.
    #[error("node names must be distinct and printable")]
    Names,
    /// A first ballot is 0 or too high.
    #[error("a first ballot is 0 or too high")]
    FirstNumber,
    /// A value fails [`Value::is_sound`].
    #[error("a value is too long or not printable")]
    Value,
    /// This setting conflicts with the others.
    #[error("the setting {0:?} conflicts with the others")]
    Switches(&'static str),
}

/// A configuration that is allowed but unsafe or surprising. The cluster settings display these warnings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConfigWarning {
    /// A phase 1 quorum and a phase 2 quorum may be disjoint.
    QuorumsDoNotMeet,
    /// Ballots are plain integers, and two proposers may use the same one.
    NumbersNotUnique,
    /// Proposers do not adopt previously accepted values.
    NoAdoption,
    /// The rule with this key is disabled, although Paxos needs it.
    RuleOff(&'static str),
}
