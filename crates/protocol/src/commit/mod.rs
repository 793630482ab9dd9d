//! Atomic commitment: two-phase commit (Gray, "Notes on Data Base Operating Systems", 1978) with the cooperative
//! termination protocol, and three-phase commit (Skeen, "Nonblocking Commit Protocols", 1981).
//!
//! A coordinator asks the participants to vote on one transaction, and all must reach the same outcome. State names
//! follow the literature. In two-phase commit, a participant that voted yes must wait for the decision. In the
//! simplified three-phase commit, it decides alone after a timeout, which a single crash can make unsafe.
//! `termination.rs` implements Skeen's full protocol.
//!
//! Deciding and announcing are separate steps because the coordinator can crash between them; all other reactions are
//! immediate. The log survives a crash and holds the yes vote, the pre-commit and the decision.

mod cluster;
mod coordinator;
mod participant;
mod rule;
mod site;
mod termination;

pub use coordinator::Coordinator;
pub use participant::Participant;
pub use rule::Rule;
pub use site::Site;
pub use termination::Terminating;

use super::{
    Act, Actor, Content, Field, Member, MessageKind, NodeId, NodeSet, NodeState, Outcome, ProtocolMessage,
    Standing, Timer, Value,
};

type Context<'a> = super::Context<'a, Config>;
type Out = super::Out<Message, Rule>;

/// The cluster configuration for atomic commitment. The coordinator has the first id.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The variant of the protocol.
    pub phases: Phases,
    /// The coordinator's name.
    pub coordinator: String,
    /// The participants, 2 to 9. A participant votes yes unless its `wants` is `no`.
    pub participants: Vec<Member>,
}

/// The variant of the commit protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phases {
    /// Two-phase commit (Gray): vote, then decision.
    Two,
    /// Three-phase commit (Skeen): vote, pre-commit, then decision.
    Three,
    /// Three-phase commit with the termination and recovery protocols.
    ThreeWithTermination,
    /// Deliberate bug: like [`Phases::ThreeWithTermination`], but the backup coordinator decides on reports that may be
    /// stale.
    ThreeWithStaleReports,
}

/// The messages of two-phase and three-phase commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Requests a vote in two-phase commit.
    Prepare,
    /// Requests a vote in three-phase commit.
    CanCommit,
    /// A participant's vote; `true` means yes.
    Vote(bool),
    /// Announces that every participant voted yes (three-phase commit).
    PreCommit,
    /// Acknowledges a pre-commit.
    Ack,
    /// Announces the transaction's outcome.
    Decision(Outcome),
    /// Asks for the receiver's state.
    Inquire,
    /// The reply to an inquiry.
    State(NodeState),
    /// The reply to an inquiry from a node that has restarted without a decision (termination protocol).
    Recovering(NodeState),
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        match self {
            Message::Prepare => MessageKind::Prepare,
            Message::CanCommit => MessageKind::CanCommit,
            Message::Vote(_) => MessageKind::Vote,
            Message::PreCommit => MessageKind::PreCommit,
            Message::Ack => MessageKind::Ack,
            Message::Decision(Outcome::Commit) => MessageKind::Commit,
            Message::Decision(Outcome::Abort) => MessageKind::Abort,
            Message::Inquire => MessageKind::Inquire,
            Message::State(_) | Message::Recovering(_) => MessageKind::State,
        }
    }

    fn content(&self) -> Content<'_> {
        match self {
            Message::Vote(is_yes) => Content::Answer(*is_yes),
            Message::State(state) | Message::Recovering(state) => Content::State(*state),
            _ => Content::Nothing,
        }
    }
}

/// A node of two-phase or three-phase commit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The coordinator, which collects votes and decides.
    Coordinator(Coordinator),
    /// A participant, which votes and follows the decision.
    Participant(Participant),
    /// A coordinator or participant that also runs the termination protocol.
    Terminating(Box<Terminating>),
}

impl Node {
    /// Returns the initial state of each node, by id.
    pub fn start(config: &Config) -> Vec<Node> {
        let participants =
            config.participants.iter().map(|member| Node::Participant(Participant::new(member)));
        let nodes = [Node::Coordinator(Coordinator::default())].into_iter().chain(participants);
        if config.has_termination() { nodes.map(Terminating::wrap).collect() } else { nodes.collect() }
    }

    /// The state common to both roles.
    pub fn site(&self) -> &Site {
        match self {
            Node::Coordinator(coordinator) => &coordinator.site,
            Node::Participant(participant) => &participant.site,
            Node::Terminating(inner) => inner.node.site(),
        }
    }

    /// The nodes that would be presumed crashed on a timeout. Only the termination protocol relies on this.
    pub fn awaited(&self, config: &Config, me: NodeId) -> NodeSet {
        if let Node::Terminating(inner) = self { inner.awaited(config, me) } else { NodeSet::default() }
    }

    fn site_mut(&mut self) -> &mut Site {
        match self {
            Node::Coordinator(coordinator) => &mut coordinator.site,
            Node::Participant(participant) => &mut participant.site,
            Node::Terminating(inner) => inner.node.site_mut(),
        }
    }
}

#[expect(clippy::only_used_in_recursion, reason = "the trait fixes the parameters")]
impl Actor for Node {
    type Config = Config;
    type Message = Message;
    type Rule = Rule;

    fn acts(&self, context: Context<'_>) -> Vec<Act> {
        match self {
            Node::Coordinator(coordinator) => coordinator.act().into_iter().collect(),
            Node::Participant(_) => Vec::new(),
            Node::Terminating(inner) => inner.node.acts(context),
        }
    }

    fn on_act(&mut self, context: Context<'_>, act: Act, out: &mut Out) {
        match self {
            Node::Coordinator(coordinator) => coordinator.on_act(context, act, out),
            Node::Participant(_) => {}
            Node::Terminating(inner) => inner.node.on_act(context, act, out),
        }
    }

    /// A participant's vote can be changed until it has voted.
    fn takes_requests(&self) -> bool {
        match self {
            Node::Coordinator(_) => false,
            Node::Participant(participant) => participant.site.state == NodeState::Init,
            Node::Terminating(inner) => inner.node.takes_requests(),
        }
    }

    fn understands(&self, value: &Value) -> bool {
        Config::vote(Some(value)).is_some()
    }

    fn on_request(&mut self, context: Context<'_>, value: Value, out: &mut Out) {
        match self {
            Node::Coordinator(_) => {}
            Node::Participant(participant) => participant.on_request(value, out),
            Node::Terminating(inner) => inner.node.on_request(context, value, out),
        }
    }

    fn on_message(&mut self, context: Context<'_>, from: NodeId, message: &Message, out: &mut Out) {
        match self {
            Node::Coordinator(coordinator) => coordinator.on_message(context, from, *message, out),
            Node::Participant(participant) => participant.on_message(context, from, *message, out),
            Node::Terminating(inner) => inner.on_message(context, from, *message, out),
        }
    }

    fn on_timer(&mut self, context: Context<'_>, _: Timer, out: &mut Out) {
        match self {
            Node::Coordinator(coordinator) => coordinator.on_timeout(context, out),
            Node::Participant(participant) => participant.on_timeout(context, out),
            Node::Terminating(inner) => inner.on_timeout(context, out),
        }
    }

    fn on_start(&mut self, context: Context<'_>, out: &mut Out) {
        match self {
            Node::Coordinator(coordinator) => coordinator.on_start(context, out),
            Node::Participant(participant) => participant.on_start(context, out),
            Node::Terminating(inner) => inner.node.on_start(context, out),
        }
    }

    fn on_crash(&mut self, context: Context<'_>) {
        match self {
            Node::Coordinator(coordinator) => {
                let site = coordinator.site.after_crash();
                *coordinator = Coordinator { site, ..Coordinator::default() };
            }
            Node::Participant(participant) => {
                let site = participant.site.after_crash();
                *participant = Participant { site, ..Participant::new(context.config.member(context.me)) };
            }
            Node::Terminating(inner) => inner.on_crash(context),
        }
    }

    fn fields(&self, context: Context<'_>) -> Vec<Field> {
        match self {
            Node::Coordinator(coordinator) => coordinator.fields(context.config),
            Node::Participant(participant) => participant.fields(context.config),
            Node::Terminating(inner) => inner.node.fields(context),
        }
    }

    fn standing(&self, context: Context<'_>) -> Option<Standing> {
        match self {
            Node::Coordinator(coordinator) => coordinator.site.standing(coordinator.site.is_recovering),
            Node::Participant(participant) => {
                participant.site.standing(participant.must_wait(context.config.phases))
            }
            Node::Terminating(inner) => inner.node.standing(context),
        }
    }
}
