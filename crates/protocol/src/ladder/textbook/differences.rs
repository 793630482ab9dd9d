//! Where textbook Multi-Paxos departs from the deck's rungs in the code that they share.
//!
//! That code asks for the behaviour that it needs, and never which of the protocols is running.

use crate::NodeId;
use crate::errata::Erratum;
use crate::ladder::{Config, Context, Rung, Server};

impl Config {
    /// The rung that this cluster shows. Textbook Multi-Paxos only borrows one's handlers.
    pub fn deck_rung(&self) -> Option<Rung> {
        (!self.is_textbook()).then_some(self.rung)
    }

    /// Whether only the leader counts votes, and tells the others through a commit index in its accepts and heartbeats.
    pub fn has_commit_index(&self) -> bool {
        self.is_textbook()
    }

    /// Whether nodes also exchange the messages of `handlers/`, which then receives all their inputs.
    pub(crate) fn has_extended_messages(&self) -> bool {
        self.is_textbook()
    }

    /// Whether a new leader proposes every slot that it has not executed itself. On the rungs, it skips those that
    /// its quorum has executed.
    pub fn recovers_own_backlog(&self) -> bool {
        self.is_textbook()
    }

    /// Whether a server can be told to prepare a particular ballot.
    pub(crate) fn prepares_on_demand(&self) -> bool {
        self.is_textbook()
    }

    /// Whether the first leader is elected like any other. On the rungs, it is configured.
    pub(crate) fn elects_first_leader(&self) -> bool {
        self.is_textbook()
    }

    /// Whether `no-op` is the filler for slots. A reconfiguration needs it even if leaders leave gaps open.
    pub(crate) fn reserves_no_op(&self) -> bool {
        self.fills_gaps || self.is_textbook()
    }

    /// Whether a client asks one server and retries, so that only the leader has to reply. On the rungs, it asks all.
    pub(crate) fn has_retrying_clients(&self) -> bool {
        self.is_textbook()
    }

    /// Whether a reply gives the result of one request. On the rungs, it shows the server's whole state.
    pub(crate) fn replies_with_results(&self) -> bool {
        self.is_textbook()
    }

    /// The mistaken rule that released versions applied in this cluster.
    pub(crate) fn released_erratum(&self) -> Option<Erratum> {
        if self.is_textbook() {
            (self.new_servers() > 0).then_some(Erratum::IgnoredHeartbeats)
        } else {
            self.keeps_executed().then_some(Erratum::OverwrittenSlots)
        }
    }
}

impl Server {
    /// Whether this server's heartbeat would give another a higher ballot or commit index.
    pub(in crate::ladder) fn has_news_for(&self, ctx: Context<'_>, id: NodeId, other: &Server) -> bool {
        self.leads()
            && self.audience(ctx).any(|listener| listener == id)
            && !other.has_retired(Context { me: id, ..ctx })
            && (other.round, other.commit_index()) < (self.round, self.commit_index())
    }
}
