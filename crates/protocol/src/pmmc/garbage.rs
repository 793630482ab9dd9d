//! Garbage collection (paper, section 4.2). Replicas report how far they have executed. Once all have reported, a
//! leader tells acceptors and replicas which slots they can discard.

use super::{Context, Leader, Message, Out, Rule};
use crate::{Map, NodeId};

/// A leader's record of the replicas' execution progress.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReplicaProgress {
    /// The next slot to execute, for each replica that has reported.
    reported: Map<NodeId, u32>,
    /// The garbage collection boundary. All replicas have executed the lower slots.
    pub collected: u32,
}

impl Leader {
    /// Section 4.2: discards the slots that every replica has executed.
    pub(super) fn on_executed(&mut self, ctx: Context<'_>, from: NodeId, slot: u32, out: &mut Out) {
        let reported = self.progress.reported.get_or_insert(from, slot);
        *reported = slot.max(*reported);
        out.rule(Rule::NoteExecuted { from, slot });
        let all = ctx.config.replica_ids().map(|replica| self.progress.reported.get(&replica).copied());
        // `None` is the minimum, so nothing is discarded until every replica has reported.
        let Some(boundary) = all.min().flatten() else { return };
        if boundary <= self.progress.collected {
            return;
        }
        self.progress.collected = boundary;
        self.proposals.forget_below(boundary);
        self.commanders = self
            .commanders
            .iter()
            .filter(|(slot, _)| **slot >= boundary)
            .map(|(slot, c)| (*slot, *c))
            .collect();
        if ctx.config.elects_per_slot && self.is_active && self.commanders.is_empty() {
            // All replicas have already executed the slot that the leader was elected for, so its term is over.
            self.is_active = false;
            self.run_for_slot(ctx, out);
        }
        out.rule(Rule::Collect { slot: boundary });
        let recipients = ctx.config.acceptors_of(ctx.me).chain(ctx.config.replica_ids());
        out.broadcast(recipients, &Message::Collect(boundary));
    }
}
