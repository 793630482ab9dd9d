//! A server's state, and the rules that apply to all servers.

use super::{Body, Bug, Context, Index, Log, Message, Out, Rpc, Rule, Term};
use crate::{Ballot, Map, NodeId, NodeSet, Sequence, Timer};

pub(super) const ELECTION_TIMER: Timer = Timer::Detector;

/// A Raft server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    // Persistent state.
    pub current_term: Term,
    pub voted_for: Option<NodeId>,
    pub log: Log,
    // Volatile state.
    pub state: State,
    pub commit_index: Index,
    pub last_applied: Index,
    /// The state machine: the commands applied so far.
    pub applied: Sequence,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Follower { leader: Option<NodeId> },
    Candidate { votes: NodeSet },
    Leader { followers: Map<NodeId, Progress> },
}

impl Default for State {
    fn default() -> Self {
        State::Follower { leader: None }
    }
}

/// What a leader knows about a follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The next entry to send.
    pub next_index: Index,
    /// The highest entry known to be replicated.
    pub match_index: Index,
}

impl Server {
    pub fn is_leader(&self) -> bool {
        matches!(self.state, State::Leader { .. })
    }

    /// §5.1: a higher term makes any server a follower, and a call from a lower term is rejected.
    pub(super) fn on_rpc(&mut self, ctx: Context<'_>, from: NodeId, rpc: &Rpc, out: &mut Out) {
        if rpc.term > self.current_term {
            out.rule(Rule::AdoptTerm { term: rpc.term, old: self.current_term });
            (self.current_term, self.voted_for) = (rpc.term, None);
            out.write();
            self.become_follower(None, out);
        }
        let is_stale = rpc.term < self.current_term;
        if is_stale && ctx.config.has(Bug::CountsOldReplies) {
            self.report_old_reply(ctx, rpc, out);
        }
        match rpc.body {
            Body::RequestVote { .. } | Body::AppendEntries { .. } if is_stale => {
                out.rule(Rule::RejectOldTerm { from, theirs: rpc.term, own: self.current_term });
                let rejection = match rpc.body {
                    Body::RequestVote { .. } => Body::VoteReply { vote_granted: false },
                    _ => Body::AppendReply { success: false, prev_log_index: 0, entries: 0 },
                };
                self.reply(from, rejection, out);
            }
            // A vote or an acknowledgement holds only for the term in which it was given.
            _ if is_stale && !ctx.config.has(Bug::CountsOldReplies) => {
                out.rule(Rule::IgnoreOldReply { term: rpc.term });
            }
            Body::RequestVote { last_log } => self.on_request_vote(ctx, from, last_log, out),
            Body::VoteReply { vote_granted } => self.on_vote_reply(ctx, from, vote_granted, out),
            Body::AppendEntries { prev_log, ref entries, leader_commit } => {
                self.become_follower(Some(from), out);
                out.set_timer(ELECTION_TIMER);
                self.on_append_entries(ctx, from, prev_log, entries, leader_commit, out);
            }
            Body::AppendReply { success: true, prev_log_index, entries } => {
                self.on_append_success(ctx, from, prev_log_index, entries, out);
            }
            Body::AppendReply { prev_log_index, .. } => {
                self.on_append_failure(ctx, from, prev_log_index, out);
            }
        }
        self.apply_committed(out);
    }

    /// Reports the deliberate bug by which a reply from an earlier term counts.
    fn report_old_reply(&self, ctx: Context<'_>, rpc: &Rpc, out: &mut Out) {
        let ballot = Ballot { round: rpc.term, proposer: ctx.me };
        match (&rpc.body, &self.state) {
            (Body::VoteReply { vote_granted: true }, State::Candidate { .. }) => {
                out.bug(crate::Bug::CountsOtherPromise(ballot));
            }
            (Body::AppendReply { .. }, State::Leader { .. }) => {
                out.bug(crate::Bug::CountsOtherVote(ballot));
            }
            _ => {}
        }
    }

    fn become_follower(&mut self, leader: Option<NodeId>, out: &mut Out) {
        match std::mem::replace(&mut self.state, State::Follower { leader }) {
            State::Follower { .. } => {}
            State::Candidate { .. } => out.rule(Rule::StepDown {}),
            State::Leader { .. } => {
                out.rule(Rule::StepDown {});
                out.cancel_timer(Timer::Heartbeat);
                out.set_timer(ELECTION_TIMER);
            }
        }
    }

    /// Figure 2: the term, the vote and the log are persistent. A server that forgets its vote (a deliberate
    /// bug) can help elect two leaders in one term.
    pub(super) fn on_crash(&mut self, ctx: Context<'_>) {
        let Server { current_term, voted_for, log, .. } = std::mem::take(self);
        let voted_for = voted_for.filter(|_| !ctx.config.has(Bug::ForgetsVote));
        *self = Server { current_term, voted_for, log, ..Server::default() };
    }

    pub(super) fn call(&self, ctx: Context<'_>, to: NodeId, body: Body, out: &mut Out) {
        out.send(to, Message::Rpc(Rpc { term: self.current_term, caller: ctx.me, body }));
    }

    pub(super) fn reply(&self, caller: NodeId, body: Body, out: &mut Out) {
        out.send(caller, Message::Rpc(Rpc { term: self.current_term, caller, body }));
    }

    /// The current term as a ballot, which is how the simulator knows it.
    pub(super) fn ballot(&self, leader: NodeId) -> Ballot {
        Ballot { round: self.current_term, proposer: leader }
    }
}
