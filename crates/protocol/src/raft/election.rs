//! Leader election (§5.2) and the election restriction (§5.4.1).

use super::server::{ELECTION_TIMER, Progress};
use super::{Body, Bug, Context, EntryId, Out, Rule, Server, State};
use crate::{NodeId, NodeSet, Observation};

impl Server {
    /// §5.2: on an election timeout, a server starts a new term, votes for itself and requests votes.
    pub(super) fn start_election(&mut self, ctx: Context<'_>, out: &mut Out) {
        self.current_term += 1;
        self.voted_for = Some(ctx.me);
        self.state = State::Candidate { votes: NodeSet::from_iter([ctx.me]) };
        out.rule(Rule::StartElection { term: self.current_term });
        out.write();
        out.set_timer(ELECTION_TIMER);
        for server in ctx.config.others(ctx.me) {
            self.call(ctx, server, Body::RequestVote { last_log: self.log.last() }, out);
        }
        self.lead_if_elected(ctx, out);
    }

    /// §5.2: votes for at most one candidate per term. Majorities intersect, so a term has at most one
    /// leader.
    pub(super) fn on_request_vote(
        &mut self,
        ctx: Context<'_>,
        candidate: NodeId,
        last_log: EntryId,
        out: &mut Out,
    ) {
        let refusal = match self.voted_for {
            Some(other) if other != candidate => {
                Some(Rule::AlreadyVoted { candidate, other, term: self.current_term })
            }
            _ => self.objection_to_log(ctx, candidate, last_log),
        };
        let vote_granted = refusal.is_none();
        let is_free = self.voted_for.is_none_or(|other| other == candidate);
        if is_free && vote_granted != (last_log >= self.log.last()) {
            out.bug(crate::Bug::MisjudgesLog);
        }
        if vote_granted {
            self.voted_for = Some(candidate);
            out.write();
            out.set_timer(ELECTION_TIMER);
        }
        out.rule(refusal.unwrap_or(Rule::GrantVote { candidate, term: self.current_term }));
        self.reply(candidate, Body::VoteReply { vote_granted }, out);
    }

    /// Returns the reason to refuse a candidate whose log is not at least as up-to-date as this server's.
    /// §5.4.1: every majority includes a holder of each committed entry, so a candidate without it cannot
    /// win.
    fn objection_to_log(&self, ctx: Context<'_>, candidate: NodeId, theirs: EntryId) -> Option<Rule> {
        let own = self.log.last();
        if ctx.config.has(Bug::IgnoresLogs) {
            None
        } else if theirs.term == own.term || ctx.config.has(Bug::ComparesLengths) {
            (theirs.index < own.index).then_some(Rule::ShorterLog {
                candidate,
                theirs: theirs.index,
                own: own.index,
            })
        } else {
            (theirs.term < own.term).then_some(Rule::OlderLog {
                candidate,
                theirs: theirs.term,
                own: own.term,
            })
        }
    }

    /// §5.2: a candidate counts each server's vote once.
    pub(super) fn on_vote_reply(
        &mut self,
        ctx: Context<'_>,
        from: NodeId,
        vote_granted: bool,
        out: &mut Out,
    ) {
        match &mut self.state {
            State::Candidate { votes } if vote_granted => {
                votes.insert(from);
                out.rule(Rule::CountVote { from, have: votes.len(), need: ctx.config.majority() });
                self.lead_if_elected(ctx, out);
            }
            State::Candidate { .. } => out.rule(Rule::NoteRefusal { from }),
            _ => out.rule(Rule::IgnoreLateReply { from }),
        }
    }

    /// §5.2: a candidate with a majority becomes leader, and sends heartbeats to prevent further elections.
    fn lead_if_elected(&mut self, ctx: Context<'_>, out: &mut Out) {
        let State::Candidate { votes } = self.state else { return };
        if votes.len() >= ctx.config.majority() {
            out.rule(Rule::BecomeLeader { term: self.current_term });
            out.observe(Observation::Led(self.ballot(ctx.me), votes));
            out.cancel_timer(ELECTION_TIMER);
            self.become_leader(ctx);
            self.send_heartbeats(ctx, out);
        }
    }

    pub(super) fn become_leader(&mut self, ctx: Context<'_>) {
        let progress = Progress { next_index: self.log.last().index + 1, match_index: 0 };
        let followers = ctx.config.others(ctx.me).map(|server| (server, progress)).collect();
        self.state = State::Leader { followers };
    }
}
