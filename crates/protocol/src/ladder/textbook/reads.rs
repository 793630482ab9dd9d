//! What a server keeps so that the leader can answer reads without the log. A crash erases all of it.

use super::Reads;
use crate::ladder::{Context, Request};
use crate::{Ballot, Count, Field, FieldKey, FieldValue, Grant, Map, NodeId, NodeSet};

/// A server's state for `reads: confirmed` and `reads: lease`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ReadState {
    pub(super) leader: LeaderReads,
    /// It is set exactly while the server's lease or renewal timer runs, or will run after a restart.
    pub grant: Option<Grant>,
}

/// The part that lasts as long as the server leads one ballot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct LeaderReads {
    /// The last slot that the leader recovered in phase 1.
    pub last_recovered: u32,
    /// The latest round in which the leader has asked for confirmations or grants.
    pub round: u32,
    /// The latest round to which each other server has replied.
    pub replies: Map<NodeId, u32>,
    /// The reads that are still unanswered.
    pub waiting: Vec<Read>,
    /// The highest ballot that the leader has refused because of its lease.
    pub rival: Option<Ballot>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Read {
    pub request: Request,
    /// The leader's commit index when the read arrived.
    pub commit_index: u32,
    /// The first round that began after the read arrived.
    pub first_round: u32,
}

impl ReadState {
    /// The leader, and the servers that have replied to this round or a later one.
    pub(super) fn supporters(&self, leader: NodeId, round: u32) -> NodeSet {
        let replies = self.leader.replies.iter().filter(|(_, replied)| **replied >= round);
        replies.map(|(server, _)| *server).chain([leader]).collect()
    }

    /// The earliest round whose replies count. A renewal begins halfway through a lease, so two rounds overlap.
    pub(super) fn first_counted_round(&self, ctx: Context<'_>) -> u32 {
        let latest = self.leader.round;
        if ctx.config.renews_leases() && latest > 1 { latest - 1 } else { latest }
    }

    /// Counts the supporters of those rounds, if the server leads and has begun one.
    pub(crate) fn support(&self, ctx: Context<'_>) -> Option<Count> {
        (self.leader.round > 0).then(|| Count {
            have: self.supporters(ctx.me, self.first_counted_round(ctx)).len(),
            need: ctx.config.accept_quorum(),
            of: ctx.config.servers.into(),
        })
    }

    /// Whether the server leads, and holds a quorum's grants for its running lease.
    pub fn holds_lease(&self, ctx: Context<'_>) -> bool {
        self.grant == Some(Grant::To(ctx.me))
            && self.support(ctx).is_some_and(|count| count.have >= count.need)
    }

    pub(crate) fn fields(&self, ctx: Context<'_>) -> Vec<Field> {
        let volatile = |key, value| Field { key, value, stable: false };
        let reads = self.leader.waiting.iter().map(|read| read.request.value.clone()).collect();
        let no_support = Count { have: 0, need: ctx.config.accept_quorum(), of: ctx.config.servers.into() };
        let mut fields = vec![
            volatile(FieldKey::Requests, FieldValue::Values(reads)),
            volatile(FieldKey::Acks, FieldValue::Count(self.support(ctx).unwrap_or(no_support))),
        ];
        if ctx.config.reads() == Reads::Lease {
            let holder = match self.grant {
                Some(Grant::To(holder)) => Some([holder].into_iter().collect()),
                Some(Grant::Forgotten) | None => None,
            };
            fields.push(volatile(FieldKey::Vote, FieldValue::Nodes(holder)));
        }
        fields
    }
}
