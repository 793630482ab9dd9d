//! Raft, as in Figure 2 of Ongaro and Ousterhout's *In Search of an Understandable Consensus Algorithm* (extended version),
//! with the paper's names. There are no membership changes or snapshots, and a new leader appends no no-op.
//!
//! | File | Contents |
//! |---|---|
//! | `server.rs` | a server's state, and the rules for all servers |
//! | `election.rs` | leader election (§5.2) and the election restriction (§5.4.1) |
//! | `replication.rs` | log replication (§5.3) and commitment (§5.4.2) |
//! | `client.rs` | clients, and applying their commands once (§8) |
//! | `log.rs`, `message.rs`, `rule.rs` | data types |
//! | `cluster.rs` | settings and deliberate bugs |
//! | `node.rs` | the interface to the simulator |

mod client;
mod cluster;
mod election;
mod log;
mod message;
mod node;
mod replication;
mod rule;
mod server;

pub use cluster::{Config, KEY};
pub use message::Message;
pub use node::Node;
pub use rule::Rule;

pub use cluster::Bug;
pub use log::{Entry, EntryId, Index, Log, Term};
pub use message::{Body, Rpc};
pub use server::{Server, State};

type Context<'a> = super::Context<'a, Config>;
type Out = super::Out<Message, Rule>;

impl Server {
    /// Returns a node as a Raft server, if it is one.
    pub fn of(node: &super::Node) -> Option<&Server> {
        match node {
            super::Node::Raft(node) => node.server(),
            _ => None,
        }
    }
}

impl Rule {
    /// Returns a rule as one of Raft's, if it is one.
    pub fn of(rule: &super::Rule) -> Option<&Rule> {
        match rule {
            super::Rule::Raft(rule) => Some(rule),
            _ => None,
        }
    }
}
