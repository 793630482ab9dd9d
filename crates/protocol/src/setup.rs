//! Protocol-independent queries on a cluster configuration.

use super::{
    Act, Link, Message, MessageKind, NodeId, NodeSet, Numbering, Proposal, Quorums, Role, Setup, Timer,
    ladder, script, synod,
};
use unicode_normalization::UnicodeNormalization;

impl Setup {
    /// The configuration, if this is single-decree Paxos with separate roles. Its URLs, links and files use a dedicated
    /// format that is shorter than the generic settings.
    pub fn apart(&self) -> Option<&synod::Config> {
        match self {
            Setup::Synod(config) if config.layout == synod::Layout::Apart => Some(config),
            _ => None,
        }
    }

    /// The configuration, if the nodes run a student's code.
    pub fn script(&self) -> Option<&script::Config> {
        if let Setup::Script(config) = self { Some(config) } else { None }
    }

    /// The rung, if this is one of the protocols that Meling and Jehl's deck constructs.
    pub fn rung(&self) -> Option<ladder::Rung> {
        if let Setup::Ladder(config) = self { config.deck_rung() } else { None }
    }

    /// The smallest and the largest number that a setting takes, if it is a count.
    pub fn range_of(&self, key: &str) -> Option<(u32, u32)> {
        let is_valid = |number: &u32| self.clone().cluster_mut().set(key, &number.to_string()).is_ok();
        // Every limit above 99 consists of nines.
        let mut valid = (0..=99).chain([999, 9_999]).filter(is_valid);
        valid.next().zip(valid.next_back())
    }

    /// Whether a node has local steps of this kind, whatever its state. The step's ballot or position is ignored.
    pub fn has_act(&self, node: NodeId, act: Act) -> bool {
        match self.role(node) {
            Role::Client => act.is_ask(),
            role => self.cluster().has_act(role, act),
        }
    }

    /// Whether a node has this timer, whatever its state.
    pub fn has_timer(&self, node: NodeId, timer: Timer) -> bool {
        match self.role(node) {
            Role::Client => timer == Timer::Retry,
            role => self.cluster().has_timer(role, timer),
        }
    }

    /// Reverses [`Timer::stored`].
    pub fn timer_stored_as(&self, timer: Timer) -> Timer {
        if timer == Timer::Timeout && self.cluster().has_leases() { Timer::Lease } else { timer }
    }

    /// Whether this is a rung of the ladder whose promises report votes, or textbook Multi-Paxos.
    pub fn has_reporting_servers(&self) -> bool {
        matches!(self, Setup::Ladder(config) if config.promise_carries)
    }

    /// Whether this cluster's runs can be timed.
    pub fn can_be_timed(&self) -> bool {
        self.cluster().can_be_timed()
    }

    /// This protocol's key.
    pub fn key(&self) -> &'static str {
        self.cluster().key()
    }

    /// The settings to pass to [`super::Cluster::set`] to rebuild this cluster from the default one. Omitting defaults
    /// keeps URLs and links short.
    pub fn telling_settings(&self) -> Vec<(&'static str, String)> {
        let usual = Setup::usual(self.key()).map_or_default(|usual| usual.cluster().settings());
        self.cluster().settings().into_iter().filter(|setting| !usual.contains(setting)).collect()
    }

    /// The nodes that a partition must assign to a group: all except clients.
    pub fn splittable(&self) -> impl Iterator<Item = NodeId> {
        self.nodes().filter(|&node| self.role(node) != Role::Client)
    }

    /// The number of nodes.
    pub fn size(&self) -> usize {
        self.cluster().size()
    }

    /// The ids of all nodes, in order.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..u8::try_from(self.size()).expect("at most 32 nodes")).map(NodeId)
    }

    /// A node's name.
    pub fn name(&self, node: NodeId) -> &str {
        self.cluster().name(node)
    }

    /// The node with this name. Digits may be written as subscripts, as the page shows them.
    pub fn node_named(&self, name: &str) -> Option<NodeId> {
        let find = |name: &str| self.nodes().find(|&node| self.name(node) == name);
        let plain = |c: char| char::from_digit(u32::from(c).wrapping_sub('₀'.into()), 10).unwrap_or(c);
        find(name)
            .or_else(|| find(&name.chars().map(plain).collect::<String>()))
            .or_else(|| self.nodes().find(|&node| self.name(node).nfc().eq(name.nfc())))
    }

    /// Every setting and every rule, each once, with its value.
    pub fn all_settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = self.cluster().settings();
        let rules = self.cluster().rules();
        settings.retain(|(key, _)| rules.iter().all(|(rule, _)| rule != key));
        settings.extend(self.cluster().optional_settings());
        settings.extend(rules);
        settings
    }

    /// A node's role.
    pub fn role(&self, node: NodeId) -> Role {
        self.cluster().role(node)
    }

    /// The nodes of a role.
    pub fn with_role(&self, role: Role) -> impl Iterator<Item = NodeId> {
        self.nodes().filter(move |&node| self.role(node) == role)
    }

    /// The nodes that issue their own ballots.
    pub fn proposers(&self) -> impl Iterator<Item = NodeId> {
        self.nodes().filter(move |&node| self.cluster().owns_numbers(node))
    }

    /// The pairs of nodes that exchange messages, in ascending order.
    pub fn links(&self) -> Vec<Link> {
        let cluster = self.cluster();
        let pair =
            |low: NodeId| self.nodes().filter(move |&high| low < high).map(move |high| Link { low, high });
        self.nodes().flat_map(pair).filter(|link| cluster.talk(link.low, link.high)).collect()
    }

    /// The scheme for comparing and printing ballots.
    pub fn numbering(&self) -> Numbering {
        self.cluster().numbering()
    }

    /// The quorums of the first configuration, or `None` if the protocol has no quorums.
    pub fn quorums(&self) -> Option<Quorums> {
        self.cluster().quorums()
    }

    /// Whether these nodes form a phase 2 quorum.
    pub fn chooses(&self, acceptances: NodeSet) -> bool {
        self.quorums().is_some_and(|quorums| acceptances.len() >= quorums.accept)
    }

    /// The votes that a message shows its sender to have cast, each with its slot if the protocol has a log.
    pub fn votes_shown_by(&self, sender: NodeId, message: &Message) -> Vec<(Option<u32>, Proposal)> {
        let is_vote = match message.kind() {
            MessageKind::Promise | MessageKind::Accepted => true,
            MessageKind::Accept => self.votes_as_it_proposes(sender),
            _ => false,
        };
        if is_vote { message.proposals() } else { Vec::new() }
    }

    /// Whether a node votes for each of its proposals as it sends it, as a server that leads does.
    pub fn votes_as_it_proposes(&self, node: NodeId) -> bool {
        self.first_slot().is_some() && self.role(node) == Role::Server
    }

    /// Whether nodes take follow-up actions immediately (eager mode).
    pub fn is_eager(&self) -> bool {
        self.cluster().is_eager()
    }
}
