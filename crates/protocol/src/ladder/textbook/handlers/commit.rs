//! How servers learn what is chosen. Only the leader counts votes, and its commit index tells the others.

use super::{Message, Out};
use crate::ladder::variants::learner::is_confirmed;
use crate::ladder::{self, Accepted, Context, Request, Rule, Server};
use crate::{Ballot, Bug, NodeId, Timer};

/// The most slots that a server asks for, or retransmits, at a time.
pub(super) const BATCH: usize = 8;

impl Server {
    /// Marks this server's own proposal as chosen once a quorum has voted for it (*Paxos Made Simple* §3).
    pub(super) fn commit_if_chosen(&mut self, ctx: Context<'_>, slot: u32, out: &mut Out) {
        let own = self.accepted.get(slot).filter(|vote| vote.by == ctx.me && !self.knows_chosen(slot));
        if let Some(vote) = own.filter(|vote| is_confirmed(self, ctx, slot, vote)).cloned() {
            let value = vote.request.value.clone();
            self.commits.set(slot, vote);
            out.rule(Rule::KnowChosen { value, slot, commit: self.commit_index() });
        }
    }

    /// The leader's messages say which slots are chosen (Ousterhout and Ongaro, *Implementing Replicated Logs
    /// with Paxos*).
    pub(super) fn send_heartbeats(&self, ctx: Context<'_>, out: &mut Out) {
        let ballot = self.round;
        let commit = self.commit_index();
        out.rule(Rule::SendHeartbeat { commit });
        out.broadcast(self.audience(ctx), &Message::Heartbeat { ballot, commit }.into());
        out.set_timer(Timer::Heartbeat);
    }

    /// Follows the leader with the highest ballot (*Paxos Made Simple* §2.4). Raising the promise is always
    /// safe, because it only rules out votes.
    pub(super) fn on_heartbeat(&mut self, ballot: Ballot, out: &mut Out) {
        if ballot < self.round {
            return out.rule(Rule::IgnoreHeartbeat { round: ballot, promised: self.round });
        }
        if ballot > self.round {
            self.adopt_round(ballot);
        }
        out.rule(Rule::FollowLeader { leader: ballot.proposer, round: ballot });
    }

    /// Applies the commit index of the current leader (Ousterhout and Ongaro). A vote in the leader's ballot
    /// is for the leader's command, which is the chosen one. Any other vote may be for a command that lost,
    /// so the server asks for that slot.
    pub(super) fn on_commit_index(&mut self, ctx: Context<'_>, leader: NodeId, commit: u32, out: &mut Out) {
        let mut missing = Vec::new();
        for slot in self.done + 1..=commit {
            match self.accepted.get(slot).cloned() {
                _ if missing.len() == BATCH => break,
                _ if self.knows_chosen(slot) => {}
                Some(vote) if vote.round == self.round => {
                    out.rule(Rule::MarkChosen { value: vote.request.value.clone(), slot, round: vote.round });
                    self.commits.set(slot, vote);
                }
                Some(vote) if ctx.config.textbook().trusts_any_vote => {
                    out.bug(Bug::LearnsEarly);
                    out.rule(Rule::MarkUnchecked {
                        value: vote.request.value.clone(),
                        slot,
                        round: vote.round,
                    });
                    self.commits.set(slot, vote);
                }
                Some(vote) => {
                    out.rule(Rule::DoubtVote { value: vote.request.value, slot, round: vote.round, leader });
                    missing.push(slot);
                }
                None => {
                    out.rule(Rule::AskForSlot { slot, leader });
                    missing.push(slot);
                }
            }
        }
        if !missing.is_empty() {
            out.send(leader, Message::Inquire(missing).into());
        }
    }

    /// Answers with the chosen commands that this server knows (*Paxos Made Simple* §2.3). It need not lead,
    /// because they never change.
    pub(super) fn on_inquiry(&self, from: NodeId, slots: &[u32], out: &mut Out) {
        for &slot in slots {
            let executed = self.accepted.get(slot).filter(|_| slot <= self.done);
            let Some(Accepted { round, request, .. }) = executed.or(self.commits.get(slot)) else {
                out.rule(Rule::CannotAnswer { slot, to: from });
                continue;
            };
            out.rule(Rule::SendChosen { value: request.value.clone(), slot, to: from });
            out.send(from, ladder::Message::Commit(*round, request.clone(), slot).into());
        }
    }

    /// Records a chosen command that this server has asked for (*Paxos Made Simple* §2.3).
    pub(super) fn on_commit(&mut self, round: Ballot, request: &Request, slot: u32, out: &mut Out) {
        if self.knows_chosen(slot) {
            return out.rule(Rule::KnowSlot { slot });
        }
        // A leader with a lower ballot may have proposed another command for the slot, so its commit index must not
        // cover it.
        if round > self.round {
            self.adopt_round(round);
        }
        out.rule(Rule::LearnSlot { value: request.value.clone(), slot });
        self.commits.set(slot, Accepted { round, by: round.proposer, request: request.clone() });
    }
}
