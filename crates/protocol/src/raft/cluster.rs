//! Raft's clusters and their settings, including the deliberate bugs.

use crate::errata::Erratum;
use crate::settings::option;
use crate::{
    Cluster, ConfigError, ConfigWarning, MessageKind, NodeId, Numbering, Premise, Quorums, Role, Set,
    SettingError, Timer, Value,
};
use std::ops::RangeInclusive;

/// The protocol's key.
pub const KEY: &str = "raft";

const SERVERS: [&str; 7] = ["S1", "S2", "S3", "S4", "S5", "S6", "S7"];
const CLIENTS: [&str; 6] = ["C1", "C2", "C3", "C4", "C5", "C6"];
const BEGINS: [&str; 2] = ["nobody", "first"];
const TIMEOUTS: [&str; 2] = ["random", "equal"];

/// A departure from Figure 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bug {
    /// A leader commits an entry of an earlier term by counting its replicas.
    CommitsOldTerms,
    /// A voter ignores the candidate's log.
    IgnoresLogs,
    /// A voter compares only the lengths of the logs.
    ComparesLengths,
    /// `votedFor` is not on stable storage.
    ForgetsVote,
    /// A follower deletes everything after the leader's entries, even without a conflict.
    AlwaysTruncates,
    /// A candidate or leader counts replies from earlier terms.
    CountsOldReplies,
}

/// Each rule's key, its options, and the bugs that the options after the first stand for.
const RULES: [(&str, &[&str], &[Bug]); 5] = [
    ("votes", &["up-to-date", "any-log", "longest-log"], &[Bug::IgnoresLogs, Bug::ComparesLengths]),
    ("keep-vote", &["yes", "no"], &[Bug::ForgetsVote]),
    ("replies", &["current-term", "any-term"], &[Bug::CountsOldReplies]),
    ("truncate", &["on-conflict", "always"], &[Bug::AlwaysTruncates]),
    ("commit", &["current-term", "any-term"], &[Bug::CommitsOldTerms]),
];

/// A Raft cluster. The servers have the lower ids.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub servers: u8,
    pub clients: u8,
    /// The number of commands that each client generates.
    pub requests: u32,
    /// Whether S1 has already won term 1.
    pub begins_led: bool,
    /// The maximum number of entries in an `AppendEntries` call.
    pub batch: u8,
    has_equal_timeouts: bool,
    bugs: Set<Bug>,
    remembers_start: bool,
}

impl Config {
    pub const SERVERS_MAX: usize = SERVERS.len();

    /// The default cluster, if `key` names this protocol.
    pub fn usual(key: &str) -> Option<Self> {
        (key == KEY).then(Config::default)
    }

    pub fn has(&self, bug: Bug) -> bool {
        self.bugs.contains(&bug)
    }

    pub fn majority(&self) -> u32 {
        u32::from(self.servers) / 2 + 1
    }

    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.server_ids().filter(move |&server| server != me)
    }

    /// Returns a client's next command. The clients take turns: m1, m2 and so on.
    pub(super) fn command(&self, client: NodeId, sent: u32) -> Value {
        Value::new(&format!("m{}", u32::from(client.0 - self.servers) + 1 + sent * u32::from(self.clients)))
    }
}

impl Default for Config {
    fn default() -> Self {
        let (has_equal_timeouts, bugs) = Default::default();
        Config {
            servers: 3,
            clients: 1,
            requests: 3,
            begins_led: false,
            batch: 20,
            has_equal_timeouts,
            bugs,
            remembers_start: false,
        }
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        KEY
    }

    fn size(&self) -> usize {
        usize::from(self.servers + self.clients)
    }

    fn name(&self, node: NodeId) -> &str {
        node.0
            .checked_sub(self.servers)
            .map_or_else(|| SERVERS[node.index()], |client| CLIENTS[usize::from(client)])
    }

    fn role(&self, node: NodeId) -> Role {
        if node.0 < self.servers { Role::Server } else { Role::Client }
    }

    fn roles(&self) -> Vec<Role> {
        if self.clients == 0 { vec![Role::Server] } else { vec![Role::Client, Role::Server] }
    }

    fn talk(&self, a: NodeId, b: NodeId) -> bool {
        a != b && a.min(b).0 < self.servers
    }

    fn kinds(&self) -> Vec<MessageKind> {
        use MessageKind::{Accept, Accepted, Forward, Prepare, Promise, Reject, Reply, Request};
        let of_clients = [Request, Forward, Reply].into_iter().filter(|_| self.clients > 0);
        [Prepare, Promise, Accept, Accepted, Reject].into_iter().chain(of_clients).collect()
    }

    fn numbering(&self) -> Numbering {
        Numbering::Plain
    }

    fn upholds(&self, premise: Premise) -> bool {
        match premise {
            Premise::KeptPromises => true,
            Premise::FullQuorums => !self.has(Bug::CountsOldReplies),
            Premise::StableStorage => !self.has(Bug::ForgetsVote),
        }
    }

    fn quorums(&self) -> Option<Quorums> {
        Some(Quorums::majority(self.server_ids().collect()))
    }

    fn elects(&self) -> bool {
        true
    }

    fn first_slot(&self) -> Option<u32> {
        Some(1)
    }

    fn proposes_in_ballots(&self) -> bool {
        false
    }

    fn vocabulary(&self) -> Option<&'static str> {
        Some("vocabulary-raft")
    }

    /// A round trip, which takes 2, is shorter than the heartbeat interval, and that than any election timeout (§5.6).
    fn duration(&self, timer: Timer) -> Option<RangeInclusive<u32>> {
        Some(match timer {
            Timer::Heartbeat => 4..=4,
            Timer::Retry => 14..=14,
            _ if self.has_equal_timeouts => 8..=8,
            _ => 6..=9,
        })
    }

    fn can_be_timed(&self) -> bool {
        true
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        Ok(Vec::new())
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        let settings = [
            ("servers", self.servers.to_string()),
            ("clients", self.clients.to_string()),
            ("requests", self.requests.to_string()),
            ("begins", BEGINS[usize::from(self.begins_led)].to_owned()),
            ("timeouts", TIMEOUTS[usize::from(self.has_equal_timeouts)].to_owned()),
            ("batch", self.batch.to_string()),
        ];
        let bugs = self
            .rules()
            .into_iter()
            .filter(|(key, value)| self.options(key).first() != Some(&value.as_str()));
        settings.into_iter().chain(bugs).collect()
    }

    fn rules(&self) -> Vec<(&'static str, String)> {
        let chosen = |bugs: &[Bug]| bugs.iter().position(|&bug| self.has(bug)).map_or(0, |at| at + 1);
        let rules = RULES.map(|(key, options, bugs)| (key, options[chosen(bugs)].to_owned()));
        rules.into_iter().chain(Erratum::RememberedStart.rule(self.remembers_start)).collect()
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let within = |range: RangeInclusive<usize>| {
            value.parse().ok().filter(|&parsed: &u8| range.contains(&parsed.into())).ok_or(SettingError::Bad)
        };
        match key {
            "servers" => self.servers = within(1..=SERVERS.len())?,
            "clients" => self.clients = within(0..=CLIENTS.len())?,
            "requests" => self.requests = value.parse::<u16>().map_err(|_| SettingError::Bad)?.into(),
            "wiped" => self.remembers_start = Erratum::RememberedStart.parse(value)?,
            "batch" => self.batch = within(1..=99)?,
            "begins" => self.begins_led = option(&BEGINS, value)? == 1,
            "timeouts" => self.has_equal_timeouts = option(&TIMEOUTS, value)? == 1,
            _ => {
                let (_, options, bugs) =
                    RULES.iter().find(|rule| rule.0 == key).ok_or(SettingError::Unknown)?;
                let chosen = option(options, value)?.checked_sub(1).map(|at| bugs[at]);
                self.bugs =
                    self.bugs.iter().copied().filter(|bug| !bugs.contains(bug)).chain(chosen).collect();
            }
        }
        Ok(())
    }

    fn options(&self, key: &str) -> &'static [&'static str] {
        match key {
            "begins" => &BEGINS,
            "timeouts" => &TIMEOUTS,
            _ => RULES.iter().find(|rule| rule.0 == key).map_or(&[], |rule| rule.1),
        }
    }

    fn has_timer(&self, _: Role, timer: Timer) -> bool {
        matches!(timer, Timer::Detector | Timer::Heartbeat)
    }

    fn numbers_requests(&self) -> bool {
        true
    }

    fn begins_after_election(&self) -> bool {
        self.begins_led
    }
}
