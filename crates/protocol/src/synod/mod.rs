//! Single-decree Paxos (*Paxos Made Simple* §2). The lecture decks' variants are configuration options.
//!
//! Read `acceptor.rs`, `proposer.rs` and `learner.rs` beside the paper. Deliberate acceptor and proposer bugs are in
//! `variants/`.

mod acceptor;
mod cluster;
mod config;
mod fields;
mod learner;
mod message;
mod proposer;
mod rank;
mod rule;
mod server;
mod settings;
mod steps;
mod switches;
mod variants;

pub use acceptor::Acceptor;
pub use config::{Adoption, Config, Layout, Learning, ProposerConfig, Rejections};
pub use learner::Learner;
pub use message::Message;
pub use proposer::Proposer;
pub use rule::Rule;
pub use server::Server;
pub use settings::{Setting, SettingKind};
pub use switches::Switches;
pub use switches::{
    Accepting, BallotNotation, Choice, Counting, Learns, Promises, Proposes, Repeats, ServerBallots, Storage,
    Ties,
};

use super::{Act, Actor, Ballot, Bug, Field, NodeId, Phase, Proposal, Timer, Value};

/// The effects of a handler.
pub type Out = super::Out<Message, Rule>;

/// A node's immutable context.
pub type Context<'a> = super::Context<'a, Config>;

/// A node of single-decree Paxos.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// Sends prepare and accept.
    Proposer(Proposer),
    /// Promises and accepts.
    Acceptor(Acceptor),
    /// Learns the chosen value.
    Learner(Learner),
    /// Proposes, promises and accepts.
    Server(Server),
}

impl Node {
    /// The initial nodes of a cluster, indexed by id.
    pub fn start(config: &Config) -> Vec<Node> {
        if config.layout == Layout::Together {
            return config.proposers.iter().map(|p| Node::Server(Server::new(p.wants.clone()))).collect();
        }
        let proposers = config.proposers.iter().map(|p| Node::Proposer(Proposer::new(p.wants.clone())));
        let acceptors = config.acceptors.iter().map(|_| Node::Acceptor(Acceptor::default()));
        let learners = config.learners.iter().map(|_| Node::Learner(Learner::default()));
        proposers.chain(acceptors).chain(learners).collect()
    }

    /// The node's proposer state, if it has that role.
    pub fn proposer(&self) -> Option<&Proposer> {
        match self {
            Node::Proposer(proposer) | Node::Server(Server { proposer, .. }) => Some(proposer),
            Node::Acceptor(_) | Node::Learner(_) => None,
        }
    }

    /// Whether the node has a value to propose.
    pub fn has_value(&self) -> bool {
        self.proposer().is_some_and(|proposer| proposer.wants.is_some())
    }

    /// The allowed steps that [`Actor::acts`] does not list.
    pub fn optional_acts(&self, context: Context<'_>) -> Vec<Act> {
        self.proposer().map_or_default(|proposer| proposer.optional_acts(context))
    }

    fn proposer_mut(&mut self) -> Option<&mut Proposer> {
        match self {
            Node::Proposer(proposer) | Node::Server(Server { proposer, .. }) => Some(proposer),
            Node::Acceptor(_) | Node::Learner(_) => None,
        }
    }

    fn acceptor(&self) -> Option<&Acceptor> {
        match self {
            Node::Acceptor(acceptor) | Node::Server(Server { acceptor, .. }) => Some(acceptor),
            Node::Proposer(_) | Node::Learner(_) => None,
        }
    }
}

impl Actor for Node {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, context: Context<'_>) -> Vec<Act> {
        self.proposer().map_or_default(|proposer| proposer.acts(context))
    }

    fn allows(&self, context: Context<'_>, act: Act) -> bool {
        self.proposer().is_some_and(|proposer| proposer.allows(context, act))
    }

    fn eager_act(&self, context: Context<'_>) -> Option<Act> {
        self.proposer()?.eager_act(context)
    }

    fn on_act(&mut self, context: Context<'_>, act: Act, out: &mut Out) {
        if let Some(proposer) = self.proposer_mut() {
            proposer.on_act(context, act, out);
        }
    }

    fn takes_requests(&self) -> bool {
        self.proposer().is_some()
    }

    fn on_request(&mut self, _: Context<'_>, value: Value, out: &mut Out) {
        if let Some(proposer) = self.proposer_mut() {
            proposer.on_request(value, out);
        }
    }

    fn on_message(&mut self, context: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match self {
            Node::Proposer(proposer) => variants::proposer::on_message(proposer, context, from, message, out),
            Node::Acceptor(acceptor) => {
                variants::acceptor::on_message(acceptor, context.config, from, message, out);
            }
            Node::Learner(learner) => {
                variants::learner::on_message(learner, context.config, from, message, out);
            }
            Node::Server(server) => server.on_message(context, from, message, out),
        }
    }

    fn on_timer(&mut self, context: Context<'_>, timer: Timer, out: &mut Out) {
        if let Some(proposer) = self.proposer_mut() {
            proposer.on_timer(context, timer, out);
        }
    }

    fn on_crash(&mut self, context: Context<'_>) {
        match self {
            Node::Proposer(proposer) => variants::proposer::on_crash(proposer, context),
            Node::Acceptor(acceptor) => variants::acceptor::on_crash(acceptor, context.config),
            Node::Learner(learner) => *learner = Learner::default(),
            Node::Server(server) => server.on_crash(context),
        }
    }

    fn bugs_in_crash(&self, context: Context<'_>) -> Vec<Bug> {
        let config = context.config;
        let of_proposer =
            self.proposer().and_then(|proposer| variants::proposer::bug_in_crash(proposer, config));
        let of_acceptor = self.acceptor().map(|acceptor| variants::acceptor::bugs_in_crash(acceptor, config));
        of_proposer.into_iter().chain(of_acceptor.into_iter().flatten()).collect()
    }

    fn learned(&self) -> Option<&Value> {
        if let Node::Learner(learner) = self { learner.learned.as_ref() } else { None }
    }

    fn fields(&self, context: Context<'_>) -> Vec<Field> {
        match self {
            Node::Proposer(proposer) => proposer.fields(context),
            Node::Acceptor(acceptor) => acceptor.fields(context.config),
            Node::Learner(learner) => learner.fields(context.config),
            Node::Server(server) => server.fields(context),
        }
    }

    fn phase(&self) -> Phase {
        self.proposer().map_or(Phase::Idle, |proposer| proposer.phase)
    }

    fn last_round(&self) -> Option<u32> {
        self.proposer()?.last
    }

    fn promised(&self) -> Option<Ballot> {
        self.acceptor()?.promised
    }

    fn accepted(&self) -> Option<&Proposal> {
        self.acceptor()?.accepted.as_ref()
    }
}
