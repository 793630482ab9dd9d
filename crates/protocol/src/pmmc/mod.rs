//! "Paxos Made Moderately Complex", following Arvind Krishnamurthy's deck (UW CSE 452) and the paper by Robbert van
//! Renesse and Deniz Altinbuken (ACM Computing Surveys 47, 2015). Options select among readings and rule changes.
//!
//! Clients send commands to replicas, which propose them to the leaders for slots of the log. A leader's *scout* asks
//! the acceptors to adopt its ballot. One *commander* per slot then asks them to accept a *pvalue*: a ballot, slot and
//! command. A pvalue accepted by a majority is decided. Replicas execute decisions in slot order and respond.
//!
//! Scouts and commanders are part of their leader's state. `adopted` and `preempted` are therefore rules instead of
//! messages, and take effect in the step that delivers the triggering reply. Replicas have the lowest node ids, so no
//! leader's ballot equals `Ballot::UNNUMBERED`. Handlers mark writes to stable storage with `Out::write`, which the
//! cost figures count. The replicated application is in `protocol/store.rs`.
//!
//! | File | Contents |
//! |---|---|
//! | `cluster.rs` | topology and quorums |
//! | `options.rs` | textual settings |
//! | `client.rs` | sending commands and receiving responses |
//! | `replica.rs` | proposing, executing and responding |
//! | `identity.rs` | distinguishing commands, so that each runs exactly once |
//! | `leader.rs` | proposals, scouts, commanders and preemption |
//! | `scout.rs` | scout and commander state |
//! | `storage.rs` | stable storage |
//! | `election.rs` | when a leader starts phase 1 |
//! | `acceptor.rs` | adopting ballots and accepting pvalues |
//! | `pvalues.rs` | accepted pvalues by slot |
//! | `garbage.rs` | garbage collection |

mod acceptor;
mod client;
mod cluster;
pub(crate) mod election;
pub(crate) mod garbage;
mod identity;
mod leader;
mod message;
mod options;
mod pvalues;
mod replica;
mod rule;
mod scout;
pub(crate) mod storage;

pub use acceptor::Acceptor;
pub use client::Client;
pub use election::Rival;
pub use leader::{Leader, Proposal};
pub use message::{Command, Message, Snapshot};
pub use pvalues::{Logged, Pvalues, Vote};
pub use replica::Replica;
pub use rule::Rule;
pub use scout::{Answers, Commander, Scout};
pub use storage::Keeps;

use super::log_entry::{Entry, Status};
use super::synod::Adoption;
use super::{Act, Ballot, Bug, Field, FieldKey, NodeId, NodeSet, Phase, Role, Sequence, Timer, Value, store};

/// The context of a PMMC node.
pub type Context<'a> = super::Context<'a, Config>;
type Out = super::Out<Message, Rule>;

/// The cluster configuration: replicas, leaders, acceptors, clients and options.
#[expect(clippy::struct_excessive_bools, reason = "the options are independent")]
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The number of replicas, 1 to 5. They have the lowest ids.
    pub replicas: u8,
    /// The number of leaders per configuration, 1 to 4.
    pub leaders: u8,
    /// The number of acceptors per configuration, 1 to 9.
    pub acceptors: u8,
    /// The number of clients, at most 6.
    pub clients: u8,
    /// The number of commands per client.
    pub requests: u32,
    /// The number of configurations, 1 to 3. Each has its own leaders and acceptors. The first is in effect until a
    /// reconfiguration command replaces it.
    pub configurations: u8,
    /// The first slot of the log. The paper counts from 1, and the deck from 0.
    pub first_slot: u32,
    /// The number of slots beyond the executed ones that a replica may propose for (paper, section 2).
    pub window: u32,
    /// The condition on which an acceptor accepts a pvalue.
    pub guard: Guard,
    /// Deliberate bug: an acceptor adopts every ballot, even a lower one, so its promises are worthless.
    pub adopts_every: bool,
    /// Deliberate bug: leaders wait for one reply fewer than a majority, so quorums may not intersect.
    pub is_quorum_short: bool,
    /// The phase 1 quorum size; `None` for the default, which depends on `is_quorum_short`.
    pub promise_quorum: Option<u32>,
    /// The phase 2 quorum size; `None` for the default, which depends on `is_quorum_short`.
    pub accept_quorum: Option<u32>,
    /// The replies that a commander counts towards its quorum.
    pub answers: Answers,
    /// The pvalue that an elected leader adopts for a slot. The correct rule takes the highest ballot (`pmax`). The
    /// deliberate bugs take another pvalue, or keep the leader's own proposal.
    pub adoption: Adoption,
    /// Whether a scout waits for a quorum. Otherwise it proceeds after the first reply, which is a deliberate bug.
    pub waits: bool,
    /// The policy that decides when a leader starts phase 1.
    pub office: ElectionPolicy,
    /// Whether a leader repeats phase 1 for every slot, as in separate instances of single-decree Paxos.
    pub elects_per_slot: bool,
    /// The state kept on stable storage.
    pub keeps: Keeps,
    /// Whether an acceptor keeps only the latest pvalue of each slot (paper, section 4.1).
    pub keeps_latest: bool,
    /// Whether pvalues are garbage-collected once all replicas have executed their slots (paper, section 4.2).
    pub collects: bool,
    /// The application that the replicas run.
    pub application: store::Application,
    /// The operations assigned to commands in turn, as text; empty for the application's defaults.
    pub operations: String,
    /// Whether replicas propose as soon as they may.
    pub is_eager: bool,
    /// The first commands, for the palette.
    firsts: Vec<Value>,
    /// Whether a new leader proposes no-ops for empty slots below the highest accepted one.
    fills_gaps: bool,
    /// Deliberate bug: replicas compare commands by their text, or by their client's highest executed number.
    merges_commands: bool,
    /// Deliberate bug: see [`Erratum::ForgottenSlots`](crate::errata::Erratum::ForgottenSlots).
    ignores_forgotten_slots: bool,
    /// Deliberate bug: a replica answers a client's `Get` from its own state, which may be stale.
    pub reads_locally: bool,
}

/// The condition on which an acceptor accepts a pvalue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Guard {
    /// The pvalue's ballot equals the adopted ballot (the deck and the 2015 paper).
    Equal = 0,
    /// The pvalue's ballot is at least the adopted ballot, and the acceptor adopts it (the 2011 report and TLA+).
    AtLeast = 1,
    /// Deliberate bug: the acceptor accepts every pvalue, so its promises are worthless.
    Any = 2,
}

/// The policy that decides when a leader starts phase 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ElectionPolicy {
    /// On the user's request, or when its failure detector fires.
    ByHand = 0,
    /// At startup, and immediately after every preemption (paper, figure 7). The deck warns against this.
    AtOnce = 1,
    /// At startup, and when the leader that preempted it stops answering pings. The timeout doubles with every
    /// preemption and shrinks with every decision (paper, section 3).
    Ping = 2,
}

impl Config {
    fn range(first: u8, count: u8) -> impl Iterator<Item = NodeId> + use<> {
        (first..first + count).map(NodeId)
    }

    fn first_leader(&self) -> u8 {
        self.replicas
    }

    fn first_acceptor(&self) -> u8 {
        self.first_leader() + self.leaders * self.configurations
    }

    fn first_client(&self) -> u8 {
        self.first_acceptor() + self.acceptors * self.configurations
    }

    /// The ids of the replicas.
    pub fn replica_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        Self::range(0, self.replicas)
    }

    /// The ids of the leaders of a configuration, counted from 0.
    pub fn leader_ids(&self, configuration: u8) -> impl Iterator<Item = NodeId> + use<> {
        Self::range(self.first_leader() + configuration * self.leaders, self.leaders)
    }

    /// The ids of the acceptors of a configuration.
    pub fn acceptor_ids(&self, configuration: u8) -> impl Iterator<Item = NodeId> + use<> {
        Self::range(self.first_acceptor() + configuration * self.acceptors, self.acceptors)
    }

    /// The ids of the clients.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        Self::range(self.first_client(), self.clients)
    }

    /// The configuration of a leader.
    fn configuration_of(&self, leader: NodeId) -> u8 {
        (leader.0 - self.first_leader()) / self.leaders
    }

    /// The acceptors of a leader's configuration.
    fn acceptors_of(&self, leader: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.acceptor_ids(self.configuration_of(leader))
    }

    /// The other leaders of a leader's configuration.
    fn rivals_of(&self, leader: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.leader_ids(self.configuration_of(leader)).filter(move |&other| other != leader)
    }

    /// A leader's lowest ballot above this one.
    fn ballot_above(me: NodeId, ballot: Ballot) -> Ballot {
        let round = if me > ballot.proposer { ballot.round } else { ballot.round + 1 };
        Ballot { round, proposer: me }
    }

    /// Returns the name of a client's next command after `sent` earlier ones: A, B, …, Z, A2, B2 and so on.
    fn command(&self, client: NodeId, sent: u32) -> Value {
        let index = sent * u32::from(self.clients) + u32::from(client.0 - self.first_client());
        store::command_name(index)
    }

    /// Returns a command's name with its operation, as in `A = Put k1 v1`, or the command alone if it is not such a
    /// name.
    fn in_full(&self, command: &Value) -> Value {
        match store::written(self.application, &self.operations, command) {
            Some(operation) => Value::new(&format!("{command} = {operation}")),
            None => command.clone(),
        }
    }

    /// Whether an operation asks for a configuration that does not exist. Its result is then `no`.
    pub fn refuses(&self, operation: &store::Operation) -> bool {
        matches!(operation, store::Operation::Reconfigure(number) if !(1..=self.configurations).contains(number))
    }

    fn is_local_read(&self, command: &Command) -> bool {
        self.reads_locally && matches!(self.operation(&command.value), store::Operation::Get(_))
    }

    /// Returns the state machine operation that a command denotes.
    pub fn operation(&self, command: &Value) -> store::Operation {
        store::operation(self.application, &self.operations, command)
    }
}

/// A node of any role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// A replica, which proposes and executes commands.
    Replica(Replica),
    /// A leader with its scout and its commanders.
    Leader(Leader),
    /// An acceptor, which adopts ballots and accepts pvalues.
    Acceptor(Acceptor),
    /// A client, which sends commands.
    Client(Client),
}

/// Evaluates an expression on the node's role-specific state.
macro_rules! each {
    ($node:expr, |$inner:ident| $body:expr) => {
        match $node {
            Node::Replica($inner) => $body,
            Node::Leader($inner) => $body,
            Node::Acceptor($inner) => $body,
            Node::Client($inner) => $body,
        }
    };
}

impl Node {
    /// Returns the initial state of each node, by id.
    pub fn start(config: &Config) -> Vec<Node> {
        use super::Cluster;
        let node = |id| match config.role(id) {
            Role::Replica => Node::Replica(Replica::start(config)),
            Role::Leader => Node::Leader(Leader::start(id)),
            Role::Acceptor => Node::Acceptor(Acceptor::default()),
            _ => Node::Client(Client::default()),
        };
        Config::range(0, u8::try_from(config.size()).expect("at most 32 nodes")).map(node).collect()
    }

    fn leader(&self) -> Option<&Leader> {
        match self {
            Node::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// The command that a local action applies to.
    pub fn act_value(&self, ctx: Context<'_>, act: Act) -> Option<Value> {
        match (self, act) {
            (Node::Client(client), Act::Ask) => Some(ctx.config.command(ctx.me, client.sent)),
            (Node::Replica(replica), Act::Propose { .. }) => replica.next_request().cloned(),
            _ => None,
        }
    }
}

impl super::Actor for Node {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        match self {
            Node::Replica(replica) => replica.acts(ctx),
            Node::Leader(leader) => leader.acts(ctx),
            Node::Acceptor(_) => Vec::new(),
            Node::Client(client) => client.acts(ctx),
        }
    }

    fn eager_act(&self, ctx: Context<'_>) -> Option<Act> {
        match self {
            Node::Replica(replica) => replica.acts(ctx).first().copied(),
            _ => None,
        }
    }

    fn on_act(&mut self, ctx: Context<'_>, _: Act, out: &mut Out) {
        match self {
            Node::Replica(replica) => replica.propose_next(ctx, out),
            Node::Leader(leader) => leader.run(ctx, out),
            Node::Acceptor(_) => {}
            Node::Client(client) => client.ask_next(ctx, out),
        }
    }

    fn takes_requests(&self) -> bool {
        matches!(self, Node::Replica(_) | Node::Client(_))
    }

    fn on_request(&mut self, ctx: Context<'_>, value: Value, out: &mut Out) {
        match self {
            Node::Replica(replica) => {
                // No client waits for this result, but the results that clients receive may depend on the command.
                out.observe(super::Observation::Called(value.clone()));
                let command = replica.identify(ctx, value);
                replica.on_request(ctx, &command, out);
            }
            Node::Client(client) => client.ask(ctx, value, out),
            Node::Leader(_) | Node::Acceptor(_) => {}
        }
    }

    fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        each!(self, |node| node.on_message(ctx, from, message, out));
    }

    fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match self {
            Node::Replica(replica) => replica.on_timer(ctx, out),
            Node::Leader(leader) => leader.on_timer(ctx, timer, out),
            Node::Acceptor(_) => {}
            Node::Client(client) => client.ask_again(ctx, out),
        }
    }

    fn suspects(&self, ctx: Context<'_>, reachable: NodeSet, leaders: NodeSet) -> bool {
        self.leader().is_none_or(|leader| leader.suspects(ctx, reachable, leaders))
    }

    fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        match self {
            Node::Replica(replica) => replica.on_start(ctx, out),
            Node::Leader(leader) => leader.on_start(ctx, out),
            Node::Acceptor(_) | Node::Client(_) => {}
        }
    }

    fn on_crash(&mut self, ctx: Context<'_>) {
        each!(self, |node| node.on_crash(ctx));
    }

    fn bugs_in_crash(&self, ctx: Context<'_>) -> Vec<Bug> {
        match self {
            Node::Acceptor(acceptor) => acceptor.bugs_in_crash(ctx),
            Node::Leader(leader) if leader.is_ballot_used && !ctx.config.keeps.leader_ballot => {
                vec![Bug::ForgetsBallot]
            }
            _ => Vec::new(),
        }
    }

    fn unanswered_request(&self) -> Option<&Value> {
        if let Node::Client(client) = self { client.waits_for.as_ref() } else { None }
    }

    fn voters_in(&self, ctx: Context<'_>, slot: u32) -> Option<NodeSet> {
        let Node::Replica(replica) = self else { return None };
        Some(ctx.config.acceptor_ids(replica.configuration(slot)).collect())
    }

    fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        each!(self, |node| node.fields(ctx))
    }

    fn phase(&self) -> Phase {
        self.leader().map_or(Phase::Idle, Leader::phase)
    }

    fn last_round(&self) -> Option<u32> {
        self.leader().filter(|leader| leader.is_ballot_used).map(|leader| leader.ballot.round)
    }

    fn promised(&self) -> Option<Ballot> {
        match self {
            Node::Acceptor(acceptor) => acceptor.ballot,
            // A preempted leader defers to the higher ballot.
            Node::Leader(leader) => Some(leader.seen.unwrap_or(leader.ballot)),
            _ => None,
        }
    }

    fn accepted_in(&self, slot: u32) -> Option<super::Proposal> {
        match self {
            Node::Acceptor(acceptor) => acceptor.accepted.latest(slot),
            _ => None,
        }
    }

    fn leads(&self) -> bool {
        self.leader().is_some_and(|leader| leader.is_active)
    }

    fn executed(&self) -> Option<&Sequence> {
        match self {
            Node::Replica(replica) => Some(&replica.executed),
            _ => None,
        }
    }

    fn act_value(&self, ctx: Context<'_>, act: Act) -> Option<Value> {
        Node::act_value(self, ctx, act)
    }

    fn log_entry(&self, _: Context<'_>, slot: u32) -> Option<Entry> {
        match self {
            Node::Replica(replica) => match replica.decisions.get(slot) {
                Some(command) => Some(Entry::decided(slot < replica.slot_out, &command.value)),
                None => Some(Entry::new(Status::Proposed, &replica.proposals.get(&slot)?.value)),
            },
            Node::Leader(leader) => {
                Some(Entry::new(Status::Proposed, &leader.proposals.get(slot)?.command.value))
            }
            Node::Acceptor(_) | Node::Client(_) => self.accepted_in(slot).map(Entry::accepted),
        }
    }

    fn last_slot(&self) -> u32 {
        match self {
            Node::Replica(replica) => replica.decisions.end().max(replica.slot_in).saturating_sub(1),
            Node::Leader(leader) => leader.proposals.end().saturating_sub(1),
            Node::Acceptor(acceptor) => acceptor.accepted.iter().next_back().map_or(0, |(slot, _)| slot),
            Node::Client(_) => 0,
        }
    }

    fn last_executed_slot(&self) -> u32 {
        if let Node::Replica(replica) = self { replica.slot_out.saturating_sub(1) } else { 0 }
    }

    fn has_passed(&self, slot: u32) -> bool {
        match self {
            Node::Replica(replica) => slot < replica.slot_out,
            Node::Acceptor(acceptor) => slot < acceptor.collected,
            Node::Leader(_) | Node::Client(_) => false,
        }
    }
}

/// Creates a field. A `stable` field survives a crash.
fn field(key: FieldKey, value: super::FieldValue, stable: bool) -> Field {
    Field { key, value, stable }
}
