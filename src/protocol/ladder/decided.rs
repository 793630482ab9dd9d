//! A server's log, which is on stable storage. A slot holds the server's latest vote until the slot is executed, and the
//! decided command from then on.

use super::{Accepted, Context, Request, Server};

impl Server {
    /// The decided command of an executed slot.
    pub(super) fn decided(&self, ctx: Context<'_>, slot: u32) -> Option<&Request> {
        let is_final = ctx.config.keeps_executed() && slot <= self.done;
        self.accepted.get(slot).filter(|_| is_final).map(|entry| &entry.request)
    }

    /// The decided command of a slot, if it differs from `request`.
    pub(super) fn conflict(&self, ctx: Context<'_>, slot: u32, request: &Request) -> Option<&Request> {
        self.decided(ctx, slot).filter(|decided| decided.value != request.value)
    }

    /// The executed command that `request` would replace under the deliberate bug.
    pub(super) fn overwritten(&self, ctx: Context<'_>, slot: u32, request: &Request) -> Option<&Request> {
        let held = self.accepted.get(slot).filter(|_| ctx.config.overwrites_executed && slot <= self.done);
        held.map(|entry| &entry.request).filter(|held| held.value != request.value)
    }

    /// Writes an entry, unless the slot is decided with another command. All writes to the log go through here.
    pub(super) fn write(&mut self, ctx: Context<'_>, slot: u32, entry: Accepted) {
        if self.conflict(ctx, slot, &entry.request).is_none() {
            self.accepted.set(slot, entry);
        }
    }
}
