//! A server's log, which is on stable storage. A slot holds the server's latest vote until the slot is executed, and the
//! decided command from then on.

use super::{Accepted, Context, Out, Request, Server};
use crate::{Observation, Proposal};

impl Server {
    /// The first slot after the executed ones that holds no vote.
    pub(super) fn first_free_slot(&self) -> u32 {
        self.accepted.free_from(self.done + 1)
    }

    /// Whether the slot holds this proposal's round and command.
    pub(super) fn has_voted(&self, slot: u32, proposal: &Accepted) -> bool {
        let is_same =
            |vote: &Accepted| vote.round == proposal.round && vote.request.value == proposal.request.value;
        self.accepted.get(slot).is_some_and(is_same)
    }

    /// The decided command of an executed slot, if it differs from `request`.
    pub(super) fn conflict(&self, ctx: Context<'_>, slot: u32, request: &Request) -> Option<&Request> {
        self.executed_otherwise(slot, request).filter(|_| ctx.config.keeps_executed())
    }

    /// The command of an executed slot, if it differs from `request`.
    pub(super) fn executed_otherwise(&self, slot: u32, request: &Request) -> Option<&Request> {
        let executed = self.accepted.get(slot).filter(|_| slot <= self.done)?;
        (executed.request.value != request.value).then_some(&executed.request)
    }

    pub(super) fn vote(&mut self, ctx: Context<'_>, slot: u32, vote: Accepted, out: &mut Out) {
        let proposal = Proposal { ballot: vote.round, value: vote.request.value.clone() };
        out.observe(Observation::AcceptedIn(slot, proposal));
        self.write(ctx, slot, vote);
    }

    /// Marks the next slot as executed. The log takes the chosen entry, so that it has no gap when the server promises
    /// or leads.
    pub(super) fn decide(&mut self, ctx: Context<'_>, chosen: Accepted) {
        let slot = self.done + 1;
        if self.accepted.get(slot).is_none_or(|vote| vote.round < chosen.round) {
            self.write(ctx, slot, chosen);
        }
        self.done = slot;
    }

    /// Writes an entry, unless the slot is decided with another command. All writes to the log go through here.
    fn write(&mut self, ctx: Context<'_>, slot: u32, entry: Accepted) {
        if self.conflict(ctx, slot, &entry.request).is_none() {
            self.accepted.set(slot, entry);
        }
    }
}
