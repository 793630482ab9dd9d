//! The arguments with which particular protocols rule out a continuation. Each can miss a proof, but cannot invent one.

mod raft;
mod textbook;

use crate::Expectation;
use protocol::Setup;
use sim::World;

/// A protocol whose servers take over from each other and execute one log.
pub(crate) trait Proofs {
    /// Whether the protocol's safety proof rules out the facts. The cluster must follow the correct rules.
    fn safety_rules_out(&self, world: &World, facts: &[Expectation]) -> bool;

    /// Whether the facts need an election or an entry that is already lost.
    fn state_rules_out(&self, _world: &World, _facts: &[Expectation]) -> bool {
        false
    }

    /// Whether the facts cannot hold until another command is requested.
    fn needs_new_command(&self, _world: &World, _facts: &[Expectation]) -> bool {
        false
    }

    /// Whether a server's log decides if it can be elected.
    fn restricts_elections(&self) -> bool {
        false
    }
}

pub(crate) fn proofs(setup: &Setup) -> Option<&dyn Proofs> {
    match setup {
        Setup::Raft(config) => Some(config),
        Setup::Ladder(config) if config.is_textbook() => Some(config),
        _ => None,
    }
}
