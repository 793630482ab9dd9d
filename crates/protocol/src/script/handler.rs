//! The functions that a script defines.

use crate::Role;
use strum::{IntoStaticStr, VariantArray};

/// A function that the host calls.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr, VariantArray, serde::Serialize, serde::Deserialize,
)]
#[strum(serialize_all = "snake_case")]
pub enum Handler {
    /// Returns an acceptor's initial state.
    Acceptor,
    /// Phase 1b.
    OnPrepare,
    /// Phase 2b.
    OnAccept,
    /// Returns a proposer's initial state.
    Proposer,
    /// Phase 1a.
    OnPropose,
    /// Phase 2a.
    OnPromise,
    /// Counts votes and decides.
    OnAccepted,
    /// Handles a refusal. It is optional.
    OnReject,
}

impl Handler {
    /// Returns every handler.
    pub fn all() -> impl Iterator<Item = Handler> {
        Self::VARIANTS.iter().copied()
    }

    /// The function's name.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The usual names of the function's parameters.
    pub fn parameters(self) -> &'static [&'static str] {
        match self {
            Handler::Acceptor | Handler::Proposer => &[],
            Handler::OnPrepare => &["from", "ballot"],
            Handler::OnAccept | Handler::OnAccepted => &["from", "ballot", "value"],
            Handler::OnPropose => &["ballot", "value"],
            Handler::OnPromise => &["from", "ballot", "voted", "value"],
            Handler::OnReject => &["from", "ballot", "promised"],
        }
    }

    /// The name with its parameters: `on_prepare(from, ballot)`.
    pub fn signature(self) -> String {
        format!("{}({})", self.name(), self.parameters().join(", "))
    }

    /// The role of the nodes that run it.
    pub fn role(self) -> Role {
        match self {
            Handler::Acceptor | Handler::OnPrepare | Handler::OnAccept => Role::Acceptor,
            _ => Role::Proposer,
        }
    }

    /// Whether a program may leave the function out. Its messages are then ignored.
    pub fn is_optional(self) -> bool {
        self == Handler::OnReject
    }

    /// The function that returns a role's initial state.
    pub fn constructor(role: Role) -> Self {
        if role == Role::Acceptor { Handler::Acceptor } else { Handler::Proposer }
    }
}
