//! How a server that has missed a reconfiguration learns of it.
//!
//! With fixed members, the highest ballot soon reaches everyone, and its leader repairs every log. But a server that is
//! left in the old configuration waits for members that may be gone, and its ballot can block the new ones. So chosen
//! commands also pass between servers in different ballots. That is safe, because a chosen command never changes.

use super::commit::BATCH;
use super::{Message, Out};
use crate::ladder::{Context, Rule, Server};
use crate::{Ballot, NodeId};

impl Server {
    /// Compares a heartbeat's commit index with this server's log (our addition).
    pub(super) fn hand_over_on_heartbeat(
        &self,
        ctx: Context<'_>,
        ballot: Ballot,
        commit: u32,
        out: &mut Out,
    ) {
        if !ctx.config.hands_over() {
            return;
        }
        let leader = ballot.proposer;
        if ballot < self.round {
            self.ask_for_slots(leader, commit, out);
        }
        // This leader cannot finish the old slots without the old members, and its heartbeats prevent an election.
        if let Some(first) = self.first_new_slot(ctx).filter(|&first| first <= self.done + 1) {
            let old_slots: Vec<u32> = (commit + 1..first).take(BATCH).collect();
            self.on_inquiry(leader, &old_slots, out);
        }
    }

    /// A new server prepares only after it has executed every old slot, so it can supply the next one (our
    /// addition).
    pub(super) fn hand_over_on_prepare(&self, ctx: Context<'_>, ballot: Ballot, out: &mut Out) {
        let candidate = ballot.proposer;
        let is_unknown_member =
            !self.members(ctx).contains(candidate) && !ctx.config.first_members().contains(candidate);
        if ctx.config.hands_over() && ballot < self.round && is_unknown_member {
            self.ask_for_slots(candidate, self.commit_index() + 1, out);
        }
    }

    fn ask_for_slots(&self, leader: NodeId, last: u32, out: &mut Out) {
        let missing: Vec<u32> =
            (self.done + 1..=last).filter(|&slot| !self.knows_chosen(slot)).take(BATCH).collect();
        if let Some(&slot) = missing.first() {
            out.rule(Rule::AskForSlot { slot, leader });
            out.send(leader, Message::Inquire(missing).into());
        }
    }
}
