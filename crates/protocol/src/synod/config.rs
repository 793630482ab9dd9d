//! The cluster and the options of single-decree Paxos.

use super::{ServerBallots, Setting, SettingKind, Switches};
use crate::{Ballot, ConfigError, ConfigWarning, Member, NodeId, NodeSet, Numbering, Value, is_plain};

/// The cluster configuration for single-decree Paxos, including the decks' variants.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// Whether roles run on separate nodes.
    pub layout: Layout,
    /// The proposers, 1 to 5. With combined roles, every server is listed.
    pub proposers: Vec<ProposerConfig>,
    /// The names of the acceptors, 1 to 9. With combined roles, these are the proposers' names.
    pub acceptors: Vec<String>,
    /// The names of the learners, 0 to 3.
    pub learners: Vec<String>,
    /// The scheme for comparing ballots.
    pub numbering: Numbering,
    /// Whether acceptors send rejections.
    pub rejections: Rejections,
    /// The way that learners learn the chosen value.
    pub learning: Learning,
    /// The rule by which a proposer picks its value for phase 2.
    pub adoption: Adoption,
    /// The phase 1 quorum size; `None` is a majority.
    pub promise_quorum: Option<u32>,
    /// The phase 2 quorum size; `None` is a majority.
    pub accept_quorum: Option<u32>,
    /// The other rules that can be switched off.
    pub switches: Switches,
    /// Whether a proposer sends accept and success messages immediately instead of in separate steps.
    pub eager: bool,
}

/// A proposer's configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ProposerConfig {
    /// The proposer's name on the page and in lessons.
    pub name: String,
    /// The initial value to propose, if any.
    pub wants: Option<Value>,
    /// The round of the proposer's first ballot.
    pub first: u32,
}

/// The assignment of roles to nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Layout {
    /// Each node has one role (Marshall, Javed).
    Apart,
    /// Each server is both proposer and acceptor, and sends messages to itself as to any other (Helwer).
    Together,
}

/// An acceptor's response to a prepare or an accept that it refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rejections {
    /// The acceptor ignores the request (Marshall).
    Silent,
    /// The acceptor replies with its promised ballot. This is an optimisation (Paxos Made Simple §2.2, last
    /// paragraphs).
    Answered,
}

/// The way that learners learn the chosen value (Paxos Made Simple §2.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Learning {
    /// Acceptors reply to the proposer, which notifies the learners (Marshall, Example 1).
    ViaProposer,
    /// Every acceptor notifies every learner, as well as the proposer.
    Direct,
}

/// The rule by which a proposer with a quorum of promises picks its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Adoption {
    /// The value of the highest-numbered proposal reported, or the proposer's own if there is none (P2c).
    Highest = 0,
    /// Deliberate bug: always the proposer's own value, as in Helwer's failed attempts.
    Own = 1,
    /// Deliberate bug: the first value reported.
    First = 2,
    /// Deliberate bug: the most frequently reported value, with ties going to the earliest.
    MostFrequent = 3,
}

impl Adoption {
    /// Every adoption rule.
    pub const ALL: [Adoption; 4] =
        [Adoption::Highest, Adoption::Own, Adoption::First, Adoption::MostFrequent];
    /// The option names for [`Adoption::ALL`], in the same order.
    pub const WORDS: [&'static str; 4] = ["highest", "own", "first", "most-frequent"];
}

impl Config {
    /// The largest number of proposers.
    pub const PROPOSERS_MAX: usize = 5;
    /// The largest number of acceptors.
    pub const ACCEPTORS_MAX: usize = 9;
    /// The largest initial round.
    pub const FIRST_MAX: u32 = 999_999;
    /// The largest round that a proposer may use: far above what any run reaches, and far below overflow.
    pub const ROUND_MAX: u32 = 1_000_000_000;
    /// The largest number of learners.
    pub const LEARNERS_MAX: usize = 3;

    /// A cluster of servers that are both proposer and acceptor, each with an optional value to propose.
    pub fn servers(members: &[Member], adoption: Adoption) -> Self {
        let mut config = Config {
            layout: Layout::Together,
            proposers: Vec::new(),
            acceptors: Vec::new(),
            learners: Vec::new(),
            numbering: Numbering::Pairs,
            rejections: Rejections::Answered,
            learning: Learning::ViaProposer,
            adoption,
            promise_quorum: None,
            accept_quorum: None,
            switches: Switches::default(),
            eager: false,
        };
        config.set_servers(members);
        config
    }

    /// Replaces the servers.
    pub fn set_servers(&mut self, members: &[Member]) {
        let proposer = |member: &Member| ProposerConfig {
            name: member.name.clone(),
            wants: member.wants.clone(),
            first: 1,
        };
        self.proposers = members.iter().map(proposer).collect();
        self.acceptors = members.iter().map(|member| member.name.clone()).collect();
    }

    /// The servers and their initial values.
    pub fn members(&self) -> Vec<Member> {
        let member = |p: &ProposerConfig| Member { name: p.name.clone(), wants: p.wants.clone() };
        self.proposers.iter().map(member).collect()
    }

    /// Returns an error if the cluster is invalid, and otherwise any warnings about it.
    pub fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        self.check_sizes()?;
        self.check_names_and_values()?;
        let mut warnings = Vec::new();
        if !self.quorums_meet() {
            warnings.push(ConfigWarning::QuorumsDoNotMeet);
        }
        if self.numbering == Numbering::Plain && !self.sequences_are_disjoint() {
            warnings.push(ConfigWarning::NumbersNotUnique);
        }
        let unsafe_rules = Setting::of_kind(SettingKind::Rule).filter(|&rule| self.is_unsafe(rule));
        warnings.extend(unsafe_rules.map(|rule| match rule {
            Setting::Adoption if self.adoption == Adoption::Own => ConfigWarning::NoAdoption,
            _ => ConfigWarning::RuleOff(rule.key()),
        }));
        Ok(warnings)
    }

    fn check_sizes(&self) -> Result<(), ConfigError> {
        if self.layout == Layout::Together {
            Member::check(&self.members(), 1..=Self::ACCEPTORS_MAX)?;
        } else if !(1..=Self::PROPOSERS_MAX).contains(&self.proposers.len()) {
            return Err(ConfigError::Proposers(self.proposers.len()));
        }
        if !(1..=Self::ACCEPTORS_MAX).contains(&self.acceptors.len()) {
            return Err(ConfigError::Acceptors(self.acceptors.len()));
        }
        if self.learners.len() > Self::LEARNERS_MAX {
            return Err(ConfigError::Learners(self.learners.len()));
        }
        for quorum in [self.promise_quorum(), self.accept_quorum()] {
            if quorum == 0 || quorum > self.acceptor_count() {
                return Err(ConfigError::Quorum(quorum));
            }
        }
        Ok(())
    }

    fn check_names_and_values(&self) -> Result<(), ConfigError> {
        let names: crate::Set<&str> = self.names().collect();
        if names.len() != self.size() || !names.iter().all(|name| is_plain(name)) {
            return Err(ConfigError::Names);
        }
        if self.proposers.iter().any(|p| !(1..=Self::FIRST_MAX).contains(&p.first)) {
            return Err(ConfigError::FirstNumber);
        }
        if !self.proposers.iter().filter_map(|p| p.wants.as_ref()).all(Value::is_sound) {
            return Err(ConfigError::Value);
        }
        Ok(())
    }

    fn sequences_are_disjoint(&self) -> bool {
        let residues: crate::Set<u32> =
            self.proposer_ids().map(|id| self.first_round(id) % self.stride()).collect();
        residues.len() == self.proposers.len()
    }

    /// The number of nodes.
    pub fn size(&self) -> usize {
        self.first_acceptor() + self.acceptors.len() + self.learners.len()
    }

    /// The names of all nodes, by id.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let proposers = self.proposers.iter().map(|p| p.name.as_str()).take(self.first_acceptor());
        proposers
            .chain(self.acceptors.iter().map(String::as_str))
            .chain(self.learners.iter().map(String::as_str))
    }

    /// The id of the first acceptor; 0 with combined roles.
    fn first_acceptor(&self) -> usize {
        match self.layout {
            Layout::Apart => self.proposers.len(),
            Layout::Together => 0,
        }
    }

    /// The ids of the proposers.
    pub fn proposer_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(0, self.proposers.len())
    }

    /// The ids of the acceptors.
    pub fn acceptor_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.first_acceptor(), self.acceptors.len())
    }

    /// The ids of the learners.
    pub fn learner_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        ids(self.first_acceptor() + self.acceptors.len(), self.learners.len())
    }

    /// The number of acceptors.
    pub fn acceptor_count(&self) -> u32 {
        u32::try_from(self.acceptors.len()).expect("at most 9 acceptors")
    }

    /// The phase 1 quorum size.
    pub fn promise_quorum(&self) -> u32 {
        self.promise_quorum.unwrap_or(self.acceptor_count() / 2 + 1)
    }

    /// The phase 2 quorum size.
    pub fn accept_quorum(&self) -> u32 {
        self.accept_quorum.unwrap_or(self.acceptor_count() / 2 + 1)
    }

    /// Whether every phase 1 quorum intersects every phase 2 quorum.
    pub fn quorums_meet(&self) -> bool {
        self.promise_quorum() + self.accept_quorum() > self.acceptor_count()
    }

    /// Whether these acceptors form a phase 1 quorum.
    pub fn may_lead(&self, promises: NodeSet) -> bool {
        promises.len() >= self.promise_quorum()
    }

    /// Whether these acceptors form a phase 2 quorum.
    pub fn chooses(&self, acceptances: NodeSet) -> bool {
        acceptances.len() >= self.accept_quorum()
    }

    /// The gap between a proposer's successive rounds. By default it equals the number of proposers, so proposers with
    /// consecutive initial rounds never collide. Servers step by 1 if their ballots are pairs, which their names make unique.
    pub fn stride(&self) -> u32 {
        if let Some(stride) = self.switches.stride {
            stride.into()
        } else if self.layout == Layout::Apart || self.has_interleaved_ballots() {
            u32::try_from(self.proposers.len()).expect("at most 9 proposers")
        } else {
            1
        }
    }

    /// The round of a proposer's first ballot.
    pub fn first_round(&self, proposer: NodeId) -> u32 {
        self.proposers[proposer.index()].first
            + if self.has_interleaved_ballots() { u32::from(proposer.0) } else { 0 }
    }

    /// Whether servers with combined roles use disjoint plain ballots. With three servers, the first has 1, 4, 7 and so
    /// on.
    fn has_interleaved_ballots(&self) -> bool {
        self.layout == Layout::Together
            && self.numbering == Numbering::Plain
            && self.switches.server_ballots == ServerBallots::Own
    }

    /// The proposer's lowest round above `floor`, or `None` if that exceeds [`Config::ROUND_MAX`].
    pub fn next_round(&self, proposer: NodeId, floor: u32) -> Option<u32> {
        let first = self.first_round(proposer);
        let next =
            if floor < first { first } else { first + ((floor - first) / self.stride() + 1) * self.stride() };
        (next <= Self::ROUND_MAX).then_some(next)
    }

    /// Whether a round is in a proposer's sequence.
    pub fn owns(&self, proposer: NodeId, round: u32) -> bool {
        self.next_round(proposer, round.saturating_sub(1)) == Some(round)
    }

    /// Whether ballot `a` is higher than `b`. Every ballot is higher than `None`.
    pub fn is_above(&self, a: Ballot, b: Option<Ballot>) -> bool {
        b.is_none_or(|b| self.numbering.compare(a, b).is_gt())
    }
}

fn ids(start: usize, count: usize) -> impl Iterator<Item = NodeId> {
    let id = |index: usize| NodeId(u8::try_from(index).expect("at most 17 nodes"));
    (start..start + count).map(id)
}
