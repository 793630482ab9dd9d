//! Skeen's termination and recovery protocols for three-phase commit.
//!
//! A participant that has voted yes and times out polls everybody. The first node that is operational (up, and not
//! restarted) acts as backup coordinator. If no operational node is in PRECOMMIT, it aborts. Otherwise it brings them all
//! to PRECOMMIT and then commits. A restarted node takes no part and waits for the decision, unless every node has restarted.
//!
//! This is safe if only crashed nodes are silent. Under a partition, each side elects its own backup.

use super::{Config, Context, Message, Node, Out, Rule};
use crate::protocol::{Actor, NodeId, NodeSet, NodeState, Outcome, Timer};

/// A coordinator or participant that runs the termination protocol.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Terminating {
    pub(super) node: Node,
    stage: Stage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Stage {
    Idle,
    Polling(Poll),
    /// The backup coordinator waits for these nodes to acknowledge its pre-commit.
    PreCommitting(NodeSet),
}

/// The answers to a poll.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Poll {
    answered: NodeSet,
    operational: NodeSet,
    pre_committed: NodeSet,
}

impl Terminating {
    pub(super) fn wrap(node: Node) -> Node {
        Node::Terminating(Box::new(Terminating { node, stage: Stage::Idle }))
    }

    pub(super) fn awaited(&self, config: &Config, me: NodeId) -> NodeSet {
        let site = self.node.site();
        let except = |heard: NodeSet| config.others(me).filter(|&node| !heard.contains(node)).collect();
        match (self.stage, &self.node) {
            (Stage::Polling(poll), _) => except(poll.answered),
            (Stage::PreCommitting(waiting), _) => waiting,
            (Stage::Idle, _)
                if site.is_recovering || matches!(site.state, NodeState::Init | NodeState::Wait) =>
            {
                NodeSet::default()
            }
            (Stage::Idle, Node::Coordinator(coordinator)) => except(coordinator.acks),
            (Stage::Idle, _) => [Config::COORDINATOR].into_iter().collect(),
        }
    }

    pub(super) fn on_timeout(&mut self, ctx: Context<'_>, out: &mut Out) {
        let site = self.node.site_mut();
        match self.stage {
            Stage::Polling(poll) => self.conclude(ctx, poll, out),
            Stage::PreCommitting(_) => self.decide(ctx, Outcome::Commit, Rule::BackupCommits {}, out),
            Stage::Idle
                if ctx.me == Config::COORDINATOR || site.is_recovering || site.state == NodeState::Init =>
            {
                self.node.on_timer(ctx, Timer::Timeout, out);
            }
            Stage::Idle => {
                out.rule(Rule::PollStates {});
                site.ask(ctx, out);
                self.stage = Stage::Polling(Poll::default());
            }
        }
    }

    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: Message, out: &mut Out) {
        let site = self.node.site();
        match (message, self.stage) {
            (Message::Inquire, _) if site.is_recovering => {
                out.rule(Rule::TellRecovering { state: site.state, from });
                out.send(from, Message::Recovering(site.state));
            }
            (Message::Recovering(state), _) => self.on_recovering(ctx, from, state, out),
            (Message::State(state), _) if state.outcome().is_none() && site.is_recovering => {
                out.rule(Rule::AwaitBackup { from });
            }
            (Message::State(state), Stage::Polling(mut poll)) if state.outcome().is_none() => {
                poll.operational.insert(from);
                if state == NodeState::PreCommit {
                    poll.pre_committed.insert(from);
                }
                self.node.site_mut().on_state(ctx, from, state, out);
                self.count(ctx, from, poll, out);
            }
            (Message::Ack, Stage::PreCommitting(waiting)) => {
                let waiting: NodeSet = waiting.iter().filter(|&node| node != from).collect();
                out.rule(Rule::BackupCountsAck { from });
                self.await_acks(ctx, waiting, out);
            }
            (Message::Ack, _) if ctx.me != Config::COORDINATOR => out.rule(Rule::LateAck { from }),
            _ => self.node.on_message(ctx, from, &message, out),
        }
        if self.node.site().outcome().is_some() {
            self.stage = Stage::Idle;
        }
    }

    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        self.node.on_crash(ctx);
        self.stage = Stage::Idle;
    }

    fn on_recovering(&mut self, ctx: Context<'_>, from: NodeId, state: NodeState, out: &mut Out) {
        let site = self.node.site_mut();
        site.on_state(ctx, from, state, out);
        if let Stage::Polling(poll) = self.stage {
            self.count(ctx, from, poll, out);
        } else if site.is_recovering && site.undecided.is_some_and(|nodes| nodes.len() == ctx.config.count())
        {
            // Nobody has decided, and only operational nodes abort. The coordinator is in doubt only in PRECOMMIT, so all
            // have voted yes.
            self.decide(ctx, Outcome::Commit, Rule::CommitAfterTotalFailure {}, out);
        }
    }

    fn count(&mut self, ctx: Context<'_>, from: NodeId, mut poll: Poll, out: &mut Out) {
        poll.answered.insert(from);
        self.stage = Stage::Polling(poll);
        if poll.answered.len() == ctx.config.count() {
            self.conclude(ctx, poll, out);
        }
    }

    /// Ends a poll. Nodes that have not answered are taken to have crashed.
    fn conclude(&mut self, ctx: Context<'_>, poll: Poll, out: &mut Out) {
        let site = self.node.site_mut();
        if let Some(from) = poll.operational.iter().find(|&node| node < ctx.me) {
            out.rule(Rule::AwaitBackup { from });
            out.set_timer(Timer::Timeout);
            self.stage = Stage::Idle;
        } else if site.state == NodeState::Ready && poll.pre_committed.is_empty() {
            self.decide(ctx, Outcome::Abort, Rule::BackupAborts {}, out);
        } else {
            out.rule(Rule::BackupPreCommits {});
            site.wait_logged(NodeState::PreCommit, out);
            let ready: NodeSet =
                poll.operational.iter().filter(|&node| !poll.pre_committed.contains(node)).collect();
            out.broadcast(ready.iter(), &Message::PreCommit);
            self.await_acks(ctx, ready, out);
        }
    }

    fn await_acks(&mut self, ctx: Context<'_>, waiting: NodeSet, out: &mut Out) {
        self.stage = Stage::PreCommitting(waiting);
        if waiting.is_empty() {
            self.decide(ctx, Outcome::Commit, Rule::BackupCommits {}, out);
        }
    }

    /// Decides and tells the other participants. A restarted coordinator finds out by asking.
    fn decide(&mut self, ctx: Context<'_>, outcome: Outcome, rule: Rule, out: &mut Out) {
        out.rule(rule);
        self.node.site_mut().decide(outcome, out);
        self.stage = Stage::Idle;
        // The coordinator announces its decision in a local action.
        if ctx.me != Config::COORDINATOR {
            out.broadcast(
                ctx.config.participant_ids().filter(|&node| node != ctx.me),
                &Message::Decision(outcome),
            );
        }
    }
}
