//! Skeen's termination and recovery protocols for three-phase commit.
//!
//! A participant that has voted yes and times out polls all other nodes. The poll elects the first node that is
//! operational (up, and not restarted) as backup coordinator. The answers may predate the previous coordinator's last
//! messages, so the backup polls again, unless its own state settles the outcome. If no operational node is in
//! PRECOMMIT, it aborts. Otherwise it moves them all to PRECOMMIT and then commits. A restarted node takes no part and
//! waits for the decision, unless every node has restarted.
//!
//! Skeen assumes that a crashed node's messages arrive before any node times out. Here they may arrive at any time, so
//! a node that has reported READY does not obey a pre-commit from an earlier coordinator until that coordinator repeats
//! it.
//!
//! This is safe if only crashed nodes are silent and no message is duplicated. Under a partition, each side elects its own
//! backup.

use super::{Config, Context, Message, Node, Out, Rule};
use crate::{Actor, NodeId, NodeSet, NodeState, Outcome, Timer};

/// A coordinator or participant that runs the termination protocol.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Terminating {
    pub(super) node: Node,
    stage: Phase,
    /// The nodes that a backup may have replaced since this node reported READY.
    doubted: NodeSet,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    Idle,
    /// The first poll, which finds the operational nodes.
    Electing(Poll),
    /// The backup coordinator's poll, which collects the current states.
    Collecting(Poll),
    /// The backup coordinator waits for these nodes to acknowledge its pre-commit.
    PreCommitting(NodeSet),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Poll {
    /// The nodes that have been asked and have not answered.
    silent: NodeSet,
    operational: NodeSet,
    pre_committed: NodeSet,
}

impl Terminating {
    pub(super) fn wrap(node: Node) -> Node {
        Node::Terminating(Box::new(Terminating { node, stage: Phase::Idle, doubted: NodeSet::default() }))
    }

    /// The nodes that would be presumed crashed on a timeout.
    pub(super) fn awaited(&self, config: &Config, me: NodeId) -> NodeSet {
        let site = self.node.site();
        match (self.stage, &self.node) {
            (Phase::Electing(poll) | Phase::Collecting(poll), _) => poll.silent,
            (Phase::PreCommitting(waiting), _) => waiting,
            _ if site.is_recovering || matches!(site.state, NodeState::Init | NodeState::Wait) => {
                NodeSet::default()
            }
            (_, Node::Coordinator(coordinator)) => {
                config.others(me).filter(|&node| !coordinator.acks.contains(node)).collect()
            }
            _ => [Config::COORDINATOR].into_iter().collect(),
        }
    }

    /// Skeen's termination protocol: a timeout starts a poll, or ends a stage without the silent nodes.
    pub(super) fn on_timeout(&mut self, ctx: Context<'_>, out: &mut Out) {
        let site = self.node.site_mut();
        match self.stage {
            Phase::Electing(poll) => self.elect(ctx, poll, out),
            Phase::Collecting(poll) => self.terminate(ctx, poll, out),
            Phase::PreCommitting(_) => self.decide(ctx, Outcome::Commit, Rule::BackupCommits {}, out),
            Phase::Idle
                if ctx.me == Config::COORDINATOR || site.is_recovering || site.state == NodeState::Init =>
            {
                self.node.on_timer(ctx, Timer::Timeout, out);
            }
            Phase::Idle => {
                out.rule(Rule::PollStates {});
                site.ask(ctx, out);
                self.stage = Phase::Electing(Poll::of(ctx.config.others(ctx.me).collect()));
            }
        }
    }

    /// Handles the messages of Skeen's termination and recovery protocols, and passes the others on.
    pub(super) fn on_message(&mut self, ctx: Context<'_>, from: NodeId, message: Message, out: &mut Out) {
        let site = self.node.site();
        let is_careful = !ctx.config.trusts_stale_reports();
        match (message, self.stage) {
            (Message::Inquire, _) if site.is_recovering => {
                out.rule(Rule::TellRecovering { state: site.state, from });
                out.send(from, Message::Recovering(site.state));
            }
            // Our addition: the asker may abort on this report, so earlier nodes' pre-commits become
            // doubtful.
            (Message::Inquire, _) if is_careful && site.state == NodeState::Ready => {
                let earlier_nodes: NodeSet = (0..from.0).map(NodeId).collect();
                self.doubted = self.doubted.union(earlier_nodes);
                site.answer(from, out);
            }
            (Message::PreCommit, _) if is_careful => self.on_pre_commit(ctx, from, out),
            (Message::Recovering(state), _) => self.on_recovering(ctx, from, state, out),
            (Message::State(state), _) if state.outcome().is_none() && site.is_recovering => {
                out.rule(Rule::AwaitBackup { from });
            }
            (Message::State(state), Phase::Electing(_) | Phase::Collecting(_))
                if state.outcome().is_none() =>
            {
                self.node.site_mut().on_state(ctx, from, state, out);
                self.count(ctx, from, Some(state), out);
            }
            // Our addition: repeating a doubted pre-commit shows that its sender was still up.
            (Message::State(NodeState::Ready), _) if is_careful && self.awaits_ack(ctx, from) => {
                out.rule(Rule::RepeatPreCommit { from });
                out.send(from, Message::PreCommit);
            }
            (Message::Ack, Phase::PreCommitting(mut waiting)) => {
                waiting.remove(from);
                out.rule(Rule::BackupCountsAck { from });
                self.await_acks(ctx, waiting, out);
            }
            (Message::Ack, _) if ctx.me != Config::COORDINATOR => out.rule(Rule::LateAck { from }),
            _ => self.node.on_message(ctx, from, &message, out),
        }
        if self.node.site().outcome().is_some() {
            (self.stage, self.doubted) = (Phase::Idle, NodeSet::default());
        }
    }

    /// Polls are volatile, because a restarted node takes no part in Skeen's termination protocol.
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        self.node.on_crash(ctx);
        (self.stage, self.doubted) = (Phase::Idle, NodeSet::default());
    }

    /// Whether this node has sent a pre-commit that `from` has not acknowledged.
    fn awaits_ack(&self, ctx: Context<'_>, from: NodeId) -> bool {
        let is_coordinating = ctx.me == Config::COORDINATOR || matches!(self.stage, Phase::PreCommitting(_));
        is_coordinating
            && self.node.site().state == NodeState::PreCommit
            && self.awaited(ctx.config, ctx.me).contains(from)
    }

    /// Our addition: guards against a crashed node's late pre-commit, which Skeen's network rules out.
    fn on_pre_commit(&mut self, ctx: Context<'_>, from: NodeId, out: &mut Out) {
        let site = self.node.site();
        match site.state {
            // A backup may have aborted because of this node's report. It did so only if the sender had crashed.
            NodeState::Ready if self.doubted.contains(from) => {
                self.doubted.remove(from);
                out.rule(Rule::DoubtPreCommit { from });
                out.send(from, Message::State(NodeState::Ready));
            }
            // If this node's report was stale, the backup still needs an acknowledgement, or it would presume a crash.
            NodeState::PreCommit if from != Config::COORDINATOR => {
                out.rule(Rule::TakePreCommit {});
                out.send(from, Message::Ack);
            }
            NodeState::Commit | NodeState::Abort if from != Config::COORDINATOR => site.answer(from, out),
            _ => self.node.on_message(ctx, from, &Message::PreCommit, out),
        }
    }

    /// Skeen's recovery protocol: restarted nodes decide on their own only after a total failure.
    fn on_recovering(&mut self, ctx: Context<'_>, from: NodeId, state: NodeState, out: &mut Out) {
        let site = self.node.site_mut();
        site.on_state(ctx, from, state, out);
        if site.is_recovering && site.undecided.is_some_and(|nodes| nodes.len() == ctx.config.count()) {
            // No node has decided, and only operational nodes abort. The coordinator is in doubt only in PRECOMMIT, so
            // all participants have voted yes.
            self.decide(ctx, Outcome::Commit, Rule::CommitAfterTotalFailure {}, out);
        } else {
            self.count(ctx, from, None, out);
        }
    }

    /// Counts an answer to the current poll. A node that has restarted reports no state.
    fn count(&mut self, ctx: Context<'_>, from: NodeId, state: Option<NodeState>, out: &mut Out) {
        match &mut self.stage {
            Phase::Electing(poll) => {
                if let Some(poll) = poll.count(from, state) {
                    self.elect(ctx, poll, out);
                }
            }
            // Any other answer belongs to an earlier poll, and its sender has crashed.
            Phase::Collecting(poll) if poll.silent.contains(from) => {
                if let Some(poll) = poll.count(from, state) {
                    self.terminate(ctx, poll, out);
                }
            }
            _ => {}
        }
    }

    /// Ends the first poll. Nodes that have not answered are presumed crashed.
    fn elect(&mut self, ctx: Context<'_>, poll: Poll, out: &mut Out) {
        let site = self.node.site_mut();
        let needs_reports = site.state == NodeState::Ready && !poll.operational.is_empty();
        if let Some(from) = poll.operational.iter().find(|&node| node < ctx.me) {
            out.rule(Rule::AwaitBackup { from });
            out.set_timer(Timer::Timeout);
            self.stage = Phase::Idle;
        } else if needs_reports && !ctx.config.trusts_stale_reports() {
            out.rule(Rule::PollAfresh {});
            site.ask_only(poll.operational.iter(), out);
            self.stage = Phase::Collecting(Poll::of(poll.operational));
        } else {
            self.terminate(ctx, poll, out);
        }
    }

    /// Applies the backup coordinator's decision rule.
    fn terminate(&mut self, ctx: Context<'_>, poll: Poll, out: &mut Out) {
        let site = self.node.site_mut();
        // Skeen: if only crashed nodes are silent, none commits while an operational one is in READY.
        // Aborting is then safe.
        if site.state == NodeState::Ready && poll.pre_committed.is_empty() {
            return self.decide(ctx, Outcome::Abort, Rule::BackupAborts {}, out);
        }
        out.rule(Rule::BackupPreCommits {});
        site.wait_logged(NodeState::PreCommit, out);
        let ready: NodeSet =
            poll.operational.iter().filter(|&node| !poll.pre_committed.contains(node)).collect();
        out.broadcast(ready.iter(), &Message::PreCommit);
        self.await_acks(ctx, ready, out);
    }

    fn await_acks(&mut self, ctx: Context<'_>, waiting: NodeSet, out: &mut Out) {
        self.stage = Phase::PreCommitting(waiting);
        if waiting.is_empty() {
            self.decide(ctx, Outcome::Commit, Rule::BackupCommits {}, out);
        }
    }

    /// Decides and notifies the other participants. A restarted coordinator learns the decision by asking.
    fn decide(&mut self, ctx: Context<'_>, outcome: Outcome, rule: Rule, out: &mut Out) {
        out.rule(rule);
        self.node.site_mut().decide(outcome, out);
        (self.stage, self.doubted) = (Phase::Idle, NodeSet::default());
        // The coordinator announces its decision in a local action.
        if ctx.me != Config::COORDINATOR {
            out.broadcast(
                ctx.config.participant_ids().filter(|&node| node != ctx.me),
                &Message::Decision(outcome),
            );
        }
    }
}

impl Poll {
    fn of(asked: NodeSet) -> Self {
        Poll { silent: asked, ..Poll::default() }
    }

    /// Records an answer. Returns the poll if it is complete.
    fn count(&mut self, from: NodeId, state: Option<NodeState>) -> Option<Poll> {
        self.silent.remove(from);
        if state.is_some() {
            self.operational.insert(from);
        }
        if state == Some(NodeState::PreCommit) {
            self.pre_committed.insert(from);
        }
        self.silent.is_empty().then_some(*self)
    }
}
