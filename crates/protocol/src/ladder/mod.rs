//! The step-by-step derivation of Multi-Paxos from a single server, and of Paxos from Multi-Paxos. It follows Hein
//! Meling and Leander Jehl's deck and paper "Paxos Explained from Scratch" (OPODIS 2013).
//!
//! Clients send requests to all servers, which execute them and reply with the resulting state. Each [`Rung`] is a
//! minimal change to the configuration of the previous one. Handlers test individual options and never the rung, so any
//! option can be changed on any rung. The pseudocode is in `static/rules.txt`.
//!
//! Executing, replying, choosing the next request and re-proposing reported values are separate steps. An action
//! identifies its request by a list index, which keeps links short; `Node::act_value` resolves the index. Logs share
//! unchanged chunks because the history keeps every state.
//!
//! On rungs that use majorities, the ledger records proposals and votes per slot, so the checker can verify P2c and
//! that only chosen requests are executed. The interface follows the deck and reports execution instead of choice
//! (`Cluster::speaks_of_choices`).
//!
//! Multi-Paxos itself is in `acceptor.rs`, `leader.rs`, `learner.rs` and `replica.rs`, which can be read beside a textbook.
//!
//! | File | Contents |
//! |---|---|
//! | `variants/` | the handlers of the other rungs, where they differ |
//! | `textbook/` | what textbook Multi-Paxos adds: the commit index, catching up and reconfiguration |
//! | `rungs.rs` | the change that each rung makes |
//! | `server.rs` | server state and dispatch |
//! | `votes.rs` | the log on stable storage |
//! | `retransmission.rs` | recovering from lost messages |
//! | `client.rs` | sending requests and receiving replies |
//! | `cluster.rs` | topology and settings |

mod acceptor;
mod client;
mod cluster;
mod leader;
mod learner;
mod message;
mod replica;
mod retransmission;
mod rule;
mod rungs;
mod server;
pub mod textbook;
mod variants;
mod votes;

pub use client::Client;
pub use message::{Message, Request};
pub use rule::Rule;
pub use rungs::Rung;
pub use server::{Accepted, Learned, Server};
use textbook::ReadState;

use super::log_entry::{Entry, Status};
use super::{Act, Ballot, Field, NodeId, NodeSet, Observation, Proposal, Sequence, Timer, Value, store};

/// The context of a ladder node.
pub type Context<'a> = super::Context<'a, Config>;
type Out = super::Out<Message, Rule>;

/// The command with which a new leader fills a gap.
pub const NO_OP: &str = "no-op";
/// The highest ballot that a server can be told to prepare.
const ROUND_MAX: u32 = 1_000_000;

/// The cluster configuration for a rung of the ladder.
#[expect(clippy::struct_excessive_bools, reason = "the options are independent")]
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The rung that the cluster was created from. Its options may have been changed since.
    pub rung: Rung,
    /// The number of servers, 1 to 9. They have the lowest ids.
    pub servers: u8,
    /// The number of clients, at most 6. With none, the user gives requests directly to servers, which send no replies.
    pub clients: u8,
    /// The number of requests per client.
    pub requests: u32,
    /// Whether a leader orders the requests. Without one, each server executes requests in arrival order.
    pub has_leader: bool,
    /// Whether the first server starts as leader.
    pub begins_led: bool,
    /// Whether accepts carry sequence numbers.
    pub has_numbers: bool,
    /// A follower's handling of out-of-order accepts.
    pub gaps: Gaps,
    /// Whether followers answer accepts with learns, and the leader retransmits unanswered accepts.
    pub has_learns: bool,
    /// Whether the leader waits for the learns of one accept before it sends the next.
    pub stops_and_waits: bool,
    /// Whether the leader executes only after learns.
    pub waits_for_learn: bool,
    /// A server's response to a suspected failure.
    pub takeover: Takeover,
    /// The way that messages of different leaders are distinguished.
    pub leaders: Leaders,
    /// Whether a promise reports the accepted entries.
    pub promise_carries: bool,
    /// The condition on which a follower executes a request.
    pub executes: Executes,
    /// Whether a second accept for an unexecuted slot replaces the first, on rungs that do not distinguish leaders. The
    /// deck leaves this unspecified.
    pub last_wins: bool,
    /// Whether there is only one slot, and so a single instance of consensus.
    pub is_single_decree: bool,
    /// The first request of each client, for the palette.
    firsts: Vec<Value>,
    /// Deliberate bug: a new leader proposes a waiting request in place of a reported command.
    ignores_reports: bool,
    /// Deliberate bug: an executed slot can be overwritten with another command.
    overwrites_executed: bool,
    /// Deliberate bug: a leader can propose another command in a slot that it has learned.
    reuses_learned_slots: bool,
    /// Whether a new leader proposes no-ops for the empty slots below the highest reported one.
    fills_gaps: bool,
    /// The options of textbook Multi-Paxos; `None` on the deck's rungs.
    textbook: Option<textbook::Options>,
}

/// A follower's handling of out-of-order accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Gaps {
    /// The follower ignores sequence numbers and executes in arrival order.
    Ignored,
    /// The follower discards out-of-order accepts.
    Discarded,
    /// The follower buffers out-of-order accepts.
    Buffered,
}

/// A server's response to a suspected failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Takeover {
    /// No response: servers have no failure detector.
    Never,
    /// The server continues alone (the single-server rule).
    Alone,
    /// The server becomes leader immediately.
    Lead,
    /// The server sends a prepare, and becomes leader once a majority has promised.
    Prepare,
}

/// The way that messages of different leaders are distinguished.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Leaders {
    /// Messages do not identify their leader.
    Alike,
    /// Messages carry the leader's name, and names are ranked.
    Named,
    /// Messages carry a round. Each server has its own rounds: S1 has 1, n + 1, 2n + 1 and so on.
    Rounds,
}

/// The condition on which a follower executes a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Executes {
    /// As soon as it accepts the request.
    OnAccept,
    /// Once it has learns from a majority. Every server sends its learns to all others.
    OnLearns,
    /// Once it receives the leader's commit.
    OnCommit,
}

impl Config {
    /// The ids of the servers.
    pub fn server_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// The ids of the clients.
    pub fn client_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.servers..self.servers + self.clients).map(NodeId)
    }

    /// The ids of all servers except `me`.
    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.server_ids().filter(move |&node| node != me)
    }

    /// The size of a majority of the servers.
    pub fn majority(&self) -> u32 {
        u32::from(self.servers) / 2 + 1
    }

    pub fn promise_quorum(&self) -> u32 {
        self.textbook().promise_quorum.unwrap_or_else(|| self.majority_of_members())
    }

    pub fn accept_quorum(&self) -> u32 {
        self.textbook().accept_quorum.unwrap_or_else(|| self.majority_of_members())
    }

    fn majority_of_members(&self) -> u32 {
        u32::from(self.servers.saturating_sub(self.new_servers())) / 2 + 1
    }

    /// Whether the protocol uses quorums: a server leads only after a majority has promised.
    fn has_quorums(&self) -> bool {
        self.takeover == Takeover::Prepare
    }

    /// Whether this command fills a gap and has no effect. A client's `no-op` is a request like any other.
    fn is_no_op(&self, command: &Value) -> bool {
        self.reserves_no_op() && command.as_str() == NO_OP && command.request_id().is_none()
    }

    pub fn fills_gaps(&self) -> bool {
        self.fills_gaps
    }

    /// Reports to the ledger, on rungs where the checker verifies the chosen values.
    fn observe(&self, observation: Observation, out: &mut Out) {
        if self.has_quorums() {
            out.observe(observation);
        }
    }

    /// Whether servers store accepts by slot. Otherwise they store them in a queue.
    pub fn keeps_slots(&self) -> bool {
        self.has_numbers && self.gaps != Gaps::Ignored
    }

    /// Whether an executed slot keeps its command. A follower that executes on an accept may have executed a command that
    /// is not decided, so it must accept another one.
    pub(crate) fn keeps_executed(&self) -> bool {
        self.executes != Executes::OnAccept && !self.overwrites_executed
    }

    /// Whether a new leader hears of earlier votes, and proposes their commands again.
    pub fn adopts_reports(&self) -> bool {
        self.promise_carries && !self.ignores_reports
    }

    /// Whether a new leader respects the slots that it has learned. Its quorum reports them anyway, unless a disk is lost.
    pub(crate) fn keeps_learned(&self) -> bool {
        self.promise_carries && !self.reuses_learned_slots
    }

    /// Whether the leader proposes a command only once a majority has voted for the previous one.
    fn proposes_one_at_a_time(&self) -> bool {
        self.stops_and_waits && self.waits_for_learn
    }

    /// Whether every server sends its learns to all others (all-to-all learning).
    fn learns_from_all(&self) -> bool {
        self.executes == Executes::OnLearns
    }

    /// The round that every server starts in.
    fn first_round(&self) -> Ballot {
        match self.leaders {
            Leaders::Alike => Ballot::UNNUMBERED,
            _ => self.round(u32::from(self.begins_led)),
        }
    }

    /// Returns a round's ballot, including its owner. With three servers, S1 owns 1, 4, 7, S2 owns 2, 5, 8, and S3 owns
    /// 3, 6, 9.
    pub fn round(&self, round: u32) -> Ballot {
        let owner = round.checked_sub(1).map_or(0, |before| before % u32::from(self.servers));
        Ballot { round, proposer: NodeId(u8::try_from(owner).expect("at most 9 servers")) }
    }

    /// Returns the ballot with which a server takes over from `above`: its lowest higher round, or its name unless that
    /// is outranked.
    pub fn next_round(&self, me: NodeId, above: Ballot) -> Option<Ballot> {
        match self.leaders {
            Leaders::Alike => None,
            Leaders::Named => Some(self.round(u32::from(me.0) + 1)).filter(|own| *own >= above),
            Leaders::Rounds => {
                let next = above.round + 1..=above.round + u32::from(self.servers);
                next.map(|round| self.round(round)).find(|ballot| ballot.proposer == me)
            }
        }
    }

    /// Returns a client's next request after `sent` earlier ones. With two clients, C1 sends m1, m3, m5, and C2 sends
    /// m2, m4, m6. Commands that denote operations are named A, B, C instead.
    fn request(&self, client: NodeId, sent: u32) -> Value {
        let number = u32::from(client.0 - self.servers) + 1 + sent * u32::from(self.clients);
        if self.has_operations() {
            store::command_name(number - 1)
        } else {
            Value::new(&format!("m{number}"))
        }
    }
}

/// A node on the ladder.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(clippy::large_enum_variant, reason = "nodes live behind `Rc`; the size depends on the target")]
pub enum Node {
    /// A server, which orders and executes requests.
    Server(Server),
    /// A client, which sends requests.
    Client(Client),
}

impl Node {
    /// Returns the initial state of each node, by id.
    pub fn start(config: &Config) -> Vec<Node> {
        let servers = config.server_ids().map(|id| Node::Server(Server::start(config, id)));
        servers.chain(config.client_ids().map(|_| Node::Client(Client::default()))).collect()
    }

    /// The node as a server, if it is one.
    pub fn server(&self) -> Option<&Server> {
        match self {
            Node::Server(server) => Some(server),
            Node::Client(_) => None,
        }
    }
}

impl Node {
    /// The request that a local action applies to.
    pub fn act_value(&self, ctx: Context<'_>, act: Act) -> Option<Value> {
        match self {
            Node::Server(server) => server.act_value(ctx, act),
            Node::Client(client) => act.is_ask().then(|| ctx.config.request(ctx.me, client.sent)),
        }
    }
}

impl super::Actor for Node {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, ctx: Context<'_>) -> Vec<Act> {
        match self {
            Node::Server(server) => server.acts(ctx),
            Node::Client(client) => client.acts(ctx),
        }
    }

    /// In textbook Multi-Paxos, a member can also be told to prepare any of its own higher ballots.
    fn allows(&self, ctx: Context<'_>, act: Act) -> bool {
        match (self, act) {
            (Node::Server(server), Act::Prepare { round }) => {
                ctx.config.prepares_on_demand()
                    && (server.round.round + 1..=ROUND_MAX).contains(&round)
                    && ctx.config.round(round).proposer == ctx.me
                    && server.members(ctx).contains(ctx.me)
            }
            // The user can make a client give up on its request and send the next one.
            (Node::Client(_), Act::Ask) if ctx.config.has_retrying_clients() => true,
            (Node::Client(_), Act::AskAt { server }) => {
                ctx.config.has_retrying_clients() && server.0 < ctx.config.servers
            }
            _ => self.acts(ctx).contains(&act),
        }
    }

    fn on_act(&mut self, ctx: Context<'_>, act: Act, out: &mut Out) {
        match self {
            Node::Server(server) => server.on_act(ctx, act, out),
            Node::Client(client) => client.ask_next(ctx, out),
        }
    }

    fn takes_requests(&self) -> bool {
        true
    }

    fn on_request(&mut self, ctx: Context<'_>, value: Value, out: &mut Out) {
        match self {
            Node::Server(server) => {
                ctx.config.observe(Observation::Asked(value.clone()), out);
                variants::replica::on_request(server, ctx, Request { value, client: None }, out);
            }
            Node::Client(client) => client.ask(ctx, value, out),
        }
    }

    fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match self {
            Node::Server(server) => server.on_message(ctx, from, message, out),
            Node::Client(client) => client.on_message(from, message, out),
        }
    }

    fn on_timer(&mut self, ctx: Context<'_>, timer: Timer, out: &mut Out) {
        match self {
            Node::Server(server) => server.on_timer(ctx, timer, out),
            Node::Client(client) => client.ask_again(ctx, out),
        }
    }

    fn suspects(&self, ctx: Context<'_>, reachable: NodeSet, leaders: NodeSet) -> bool {
        self.server().is_none_or(|server| server.suspects(ctx, reachable, leaders))
    }

    fn on_start(&mut self, ctx: Context<'_>, out: &mut Out) {
        if let Node::Server(server) = self {
            if ctx.config.learns_from_all() {
                server.recount_votes(ctx);
            }
            if ctx.config.takeover != Takeover::Never {
                out.set_timer(Timer::Detector);
            }
        }
    }

    fn on_crash(&mut self, _: Context<'_>) {
        match self {
            Node::Server(server) => server.on_crash(),
            Node::Client(client) => client.on_crash(),
        }
    }

    fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        match self {
            Node::Server(server) => server.fields(ctx),
            Node::Client(client) => client.fields(ctx),
        }
    }

    fn promised(&self) -> Option<Ballot> {
        self.server().map(|server| server.round).filter(|round| *round != Ballot::UNNUMBERED)
    }

    fn accepted_in(&self, slot: u32) -> Option<Proposal> {
        let accepted = self.server()?.accepted.get(slot)?;
        Some(Proposal { ballot: accepted.round, value: accepted.request.value.clone() })
    }

    fn leads(&self) -> bool {
        self.server().is_some_and(Server::leads)
    }

    fn executed(&self) -> Option<&Sequence> {
        self.server().map(|server| &server.executed)
    }

    fn act_value(&self, ctx: Context<'_>, act: Act) -> Option<Value> {
        Node::act_value(self, ctx, act)
    }

    fn log_entry(&self, ctx: Context<'_>, slot: u32) -> Option<Entry> {
        let server = self.server()?;
        let accepted = || self.accepted_in(slot).map(Entry::accepted);
        if !ctx.config.keeps_slots() {
            Entry::executed(&server.executed, slot).or_else(|| {
                let queued = server.queue.get(slot.checked_sub(server.executed.len() + 1)? as usize)?;
                Some(Entry::new(Status::Accepted, &queued.value))
            })
        } else if slot <= server.done {
            // An unsafe rung may overwrite a slot after executing it. Skipped duplicates shift the sequence.
            let actual =
                Entry::executed(&server.executed, slot).filter(|_| server.executed.len() == server.done);
            let held =
                accepted().filter(|held| actual.as_ref().is_none_or(|actual| actual.command == held.command));
            held.map(|held| Entry { status: Status::Executed, ..held }).or(actual)
        } else {
            let learned = server.learned_entry(ctx, slot);
            learned
                .map(|chosen| Entry::new(Status::Learned, &chosen.request.value).at(chosen.round))
                .or_else(accepted)
        }
    }

    fn last_slot(&self) -> u32 {
        let queued = |server: &Server| server.executed.len() + super::saturating_u32(server.queue.len());
        self.server().map_or(0, |server| server.accepted.highest().max(queued(server)))
    }

    fn last_executed_slot(&self) -> u32 {
        self.server().map_or(0, |server| server.done.max(server.executed.len()))
    }

    fn unanswered_request(&self) -> Option<&Value> {
        if let Node::Client(client) = self { client.waits_for.as_ref() } else { None }
    }

    fn voters_in(&self, ctx: Context<'_>, slot: u32) -> Option<NodeSet> {
        // A server that has retired no longer passes on what it knows.
        let server = self.server().filter(|server| !server.has_retired(ctx))?;
        let has_changed = server.first_new_slot(ctx).is_some_and(|first| first <= slot);
        Some(if has_changed { ctx.config.second_members() } else { ctx.config.first_members() })
    }

    fn heartbeat_informs(&self, ctx: Context<'_>, id: NodeId, other: &super::Node) -> Option<bool> {
        let server = self.server().filter(|_| ctx.config.has_commit_index())?;
        Some(other.server().is_some_and(|other| server.has_news_for(ctx, id, other)))
    }
}
