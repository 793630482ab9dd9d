//! The `Cluster` implementation: nodes, topology and quorums.

use super::options::Choice;
use super::{Answers, Command, Config, ElectionPolicy, Guard, Keeps};
use crate::errata::Erratum;
use crate::store::{Application, command_name};
use crate::synod::Adoption;
use crate::{
    Act, Cluster, ConfigError, ConfigWarning, MessageKind, NodeId, Numbering, Premise, Quorums, Role,
    SettingError, Timer, Value,
};

const REPLICAS: [&str; 5] = ["R1", "R2", "R3", "R4", "R5"];
const LEADERS: [&str; 12] = ["L0", "L1", "L2", "L3", "L4", "L5", "L6", "L7", "L8", "L9", "L10", "L11"];
const ACCEPTORS: [&str; 27] = [
    "a1", "a2", "a3", "a4", "a5", "a6", "a7", "a8", "a9", "a10", "a11", "a12", "a13", "a14", "a15", "a16",
    "a17", "a18", "a19", "a20", "a21", "a22", "a23", "a24", "a25", "a26", "a27",
];
const CLIENTS: [&str; 6] = ["C1", "C2", "C3", "C4", "C5", "C6"];
/// The capacity of a `NodeSet`.
const NODES_MAX: usize = 32;

impl Config {
    /// Returns the default cluster, if `key` names this protocol. It has the deck's two leaders and three acceptors,
    /// one client, and two replicas to tolerate one failure.
    pub fn usual(key: &str) -> Option<Self> {
        (key == "pmmc").then(|| Config {
            replicas: 2,
            leaders: 2,
            acceptors: 3,
            clients: 1,
            requests: 3,
            configurations: 1,
            first_slot: 1,
            window: 5,
            guard: Guard::Equal,
            adopts_every: false,
            is_quorum_short: false,
            promise_quorum: None,
            accept_quorum: None,
            answers: Answers::Matching,
            adoption: Adoption::Highest,
            waits: true,
            office: ElectionPolicy::ByHand,
            elects_per_slot: false,
            keeps: Keeps::USUAL,
            keeps_latest: false,
            collects: false,
            application: Application::Store,
            operations: String::new(),
            is_eager: true,
            fills_gaps: false,
            merges_commands: false,
            ignores_forgotten_slots: false,
            reads_locally: false,
            firsts: (0..8).map(command_name).collect(),
        })
    }

    /// The phase 1 quorum size. Defaults to a majority of one configuration's acceptors.
    pub fn promise_quorum(&self) -> u32 {
        self.promise_quorum.unwrap_or(self.default_quorum())
    }

    /// The phase 2 quorum size. Defaults to a majority of one configuration's acceptors.
    pub fn accept_quorum(&self) -> u32 {
        self.accept_quorum.unwrap_or(self.default_quorum())
    }

    /// The smaller quorum size. With fewer replies, neither a scout nor a commander makes progress.
    pub fn quorum(&self) -> u32 {
        self.promise_quorum().min(self.accept_quorum())
    }

    fn default_quorum(&self) -> u32 {
        let majority = u32::from(self.acceptors) / 2 + 1;
        majority.saturating_sub(u32::from(self.is_quorum_short)).max(1)
    }

    fn quorums_of(&self, configuration: u8) -> Quorums {
        let voters = self.acceptor_ids(configuration).collect();
        Quorums { promise: self.promise_quorum(), accept: self.accept_quorum(), voters }
    }
}

impl Cluster for Config {
    fn key(&self) -> &'static str {
        "pmmc"
    }

    fn size(&self) -> usize {
        usize::from(self.first_client()) + usize::from(self.clients)
    }

    fn name(&self, node: NodeId) -> &str {
        let offset = |first: u8| usize::from(node.0 - first);
        match self.role(node) {
            Role::Replica => REPLICAS[offset(0)],
            Role::Leader => LEADERS[offset(self.first_leader())],
            Role::Acceptor => ACCEPTORS[offset(self.first_acceptor())],
            _ => CLIENTS[offset(self.first_client())],
        }
    }

    fn role(&self, node: NodeId) -> Role {
        match node.0 {
            id if id < self.first_leader() => Role::Replica,
            id if id < self.first_acceptor() => Role::Leader,
            id if id < self.first_client() => Role::Acceptor,
            _ => Role::Client,
        }
    }

    fn owns_numbers(&self, node: NodeId) -> bool {
        self.role(node) == Role::Leader
    }

    fn roles(&self) -> Vec<Role> {
        let all = [
            (Role::Client, self.clients),
            (Role::Replica, self.replicas),
            (Role::Leader, self.leaders),
            (Role::Acceptor, self.acceptors),
        ];
        all.into_iter().filter(|(_, count)| *count > 0).map(|(role, _)| role).collect()
    }

    /// A leader talks to all replicas, to its acceptors and to the leaders that it may ping. Replicas talk to clients,
    /// and to each other to catch up.
    fn talk(&self, a: NodeId, b: NodeId) -> bool {
        let first = a.min(b);
        let second = a.max(b);
        match (self.role(first), self.role(second)) {
            (Role::Replica, Role::Replica | Role::Leader | Role::Client) => true,
            (Role::Leader, Role::Leader) => {
                self.office == ElectionPolicy::Ping
                    && self.configuration_of(first) == self.configuration_of(second)
            }
            (Role::Leader, Role::Acceptor) => self.acceptors_of(first).any(|acceptor| acceptor == second),
            _ => false,
        }
    }

    fn kinds(&self) -> Vec<MessageKind> {
        use MessageKind::{
            Accept, Accepted, Ack, Collect, Heartbeat, Inquire, Learn, Prepare, Promise, Propose, Reply,
            Request, State, Success,
        };
        let mut kinds =
            vec![Request, Propose, Prepare, Promise, Accept, Accepted, Success, Reply, Inquire, State];
        if self.office == ElectionPolicy::Ping {
            kinds.extend([Heartbeat, Ack]);
        }
        if self.collects {
            kinds.extend([Learn, Collect]);
        }
        kinds
    }

    fn numbering(&self) -> Numbering {
        Numbering::Pairs
    }

    fn is_filler(&self, command: &Value) -> bool {
        command.as_str() == Command::NOTHING && command.request_id().is_none()
    }

    /// The quorums of the first configuration. All configurations have the same size and share no acceptor.
    fn quorums(&self) -> Option<Quorums> {
        Some(self.quorums_of(0))
    }

    fn upholds(&self, premise: Premise) -> bool {
        match premise {
            Premise::KeptPromises => self.guard != Guard::Any && !self.adopts_every && self.keeps.ballot_num,
            Premise::FullQuorums => self.waits && self.answers == Answers::Matching && !self.is_quorum_short,
            Premise::StableStorage => {
                self.keeps.ballot_num && self.keeps.accepted && self.keeps.leader_ballot
            }
        }
    }

    fn has_configurations(&self) -> bool {
        true
    }

    fn written_operation(&self, command: &Value) -> Option<&str> {
        crate::store::written(self.application, &self.operations, command)
    }

    fn is_eager(&self) -> bool {
        self.is_eager
    }

    fn elects(&self) -> bool {
        true
    }

    fn values(&self) -> Vec<&Value> {
        self.firsts.iter().collect()
    }

    fn validate(&self) -> Result<Vec<ConfigWarning>, ConfigError> {
        // A leader does not know which slots belong to its configuration, so it could fill those of another.
        if self.fills_gaps && self.configurations > 1 {
            return Err(ConfigError::Switches("gaps"));
        }
        let counts = [
            (1..=5).contains(&self.replicas),
            (1..=4).contains(&self.leaders),
            (1..=9).contains(&self.acceptors),
            (1..=3).contains(&self.configurations),
            self.size() <= NODES_MAX,
        ];
        if counts.contains(&false) {
            return Err(ConfigError::Members(self.size()));
        }
        let is_possible = |&need: &u32| (1..=u32::from(self.acceptors)).contains(&need);
        if let Some(need) =
            [self.promise_quorum, self.accept_quorum].into_iter().flatten().find(|need| !is_possible(need))
        {
            return Err(ConfigError::Quorum(need));
        }
        if self.window == 0 {
            return Err(ConfigError::Switches("window"));
        }
        let intersects = self.quorums_of(0).meet();
        Ok(if intersects { Vec::new() } else { vec![ConfigWarning::QuorumsDoNotMeet] })
    }

    fn settings(&self) -> Vec<(&'static str, String)> {
        self.written_settings()
    }

    fn rules(&self) -> Vec<(&'static str, String)> {
        let choices = [Choice::Commands, Choice::Reads].map(|choice| self.written_choice(choice));
        choices.into_iter().chain(Erratum::ForgottenSlots.rule(self.ignores_forgotten_slots)).collect()
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        self.read_setting(key, value)
    }

    fn options(&self, key: &str) -> &'static [&'static str] {
        key.parse().map_or(&[], Choice::options)
    }

    fn first_slot(&self) -> Option<u32> {
        Some(self.first_slot)
    }

    fn has_act(&self, role: Role, act: Act) -> bool {
        matches!((role, act), (Role::Leader, Act::Prepare { .. }) | (Role::Replica, Act::Propose { .. }))
    }

    fn has_timer(&self, role: Role, timer: Timer) -> bool {
        match timer {
            Timer::Retransmit => role != Role::Acceptor,
            Timer::Detector | Timer::Heartbeat => role == Role::Leader,
            _ => false,
        }
    }

    fn numbers_requests(&self) -> bool {
        true
    }
}
