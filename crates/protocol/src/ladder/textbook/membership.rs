//! Reconfiguration (*Paxos Made Simple* §3). A change that is chosen in slot s takes effect in slot s + α, and a leader
//! stays within α slots of those that it has executed. It therefore knows the members of every slot that it proposes for.
//!
//! With k new servers, the first configuration lacks the last k servers, and the second lacks the first k.

use super::RECONFIGURE;
use crate::ladder::{Config, Context, Server};
use crate::{NodeId, NodeSet};
use std::ops::RangeInclusive;

impl Config {
    /// The number of servers that join with the reconfiguration, and of those that leave.
    pub fn new_servers(&self) -> u8 {
        self.textbook().new_servers
    }

    /// Whether the rules of `handover.rs` apply. A message from an outranked ballot can then still have an effect.
    pub fn hands_over(&self) -> bool {
        self.new_servers() > 0 && !self.textbook().ignores_old_heartbeats
    }

    /// The members of the first configuration.
    pub fn first_members(&self) -> NodeSet {
        (0..self.servers.saturating_sub(self.new_servers())).map(NodeId).collect()
    }

    pub fn second_members(&self) -> NodeSet {
        (self.new_servers()..self.servers).map(NodeId).collect()
    }
}

impl Server {
    /// The first slot of the second configuration, if this server has executed the change.
    pub fn first_new_slot(&self, ctx: Context<'_>) -> Option<u32> {
        let executed = if ctx.config.new_servers() == 0 { 0 } else { self.done };
        let is_change = |&slot: &u32| {
            self.accepted.get(slot).is_some_and(|vote| vote.request.value.as_str() == RECONFIGURE)
        };
        Some((1..=executed).find(is_change)? + ctx.config.textbook().window)
    }

    /// The servers that decide this server's first unexecuted slot.
    pub fn members(&self, ctx: Context<'_>) -> NodeSet {
        match self.first_new_slot(ctx) {
            Some(first) if first <= self.done + 1 => ctx.config.second_members(),
            _ => ctx.config.first_members(),
        }
    }

    /// The other members.
    pub(in crate::ladder) fn peers(&self, ctx: Context<'_>) -> impl Iterator<Item = NodeId> + use<> {
        let members = self.members(ctx);
        ctx.config.others(ctx.me).filter(move |&server| members.contains(server))
    }

    /// The servers that get a leader's heartbeats: the members, and everyone once the change has been executed.
    pub(crate) fn audience(&self, ctx: Context<'_>) -> impl Iterator<Item = NodeId> + use<> {
        let members = self.members(ctx);
        let is_changing = self.first_new_slot(ctx).is_some();
        ctx.config.others(ctx.me).filter(move |&server| is_changing || members.contains(server))
    }

    /// Whether a slot is known to have the same members as the first unexecuted one.
    pub(in crate::ladder) fn may_propose(&self, ctx: Context<'_>, slot: u32) -> bool {
        match self.first_new_slot(ctx) {
            _ if ctx.config.new_servers() == 0 => true,
            Some(first) if self.done + 1 < first => slot < first,
            _ => slot <= self.done + ctx.config.textbook().window,
        }
    }

    /// The unexecuted slots for which this server could propose, if the members can change.
    pub fn window(&self, ctx: Context<'_>) -> Option<RangeInclusive<u32>> {
        let slots = self.done + 1..=self.done + ctx.config.textbook().window;
        let last = slots.take_while(|&slot| self.may_propose(ctx, slot)).last()?;
        (ctx.config.new_servers() > 0).then_some(self.done + 1..=last)
    }

    /// Bug: whether this old server has switched itself off, without waiting for the new ones to catch up.
    pub fn has_retired(&self, ctx: Context<'_>) -> bool {
        ctx.config.textbook().retires_early
            && ctx.me.0 < ctx.config.new_servers()
            && !self.members(ctx).contains(ctx.me)
            && self.first_new_slot(ctx).is_some()
    }
}
