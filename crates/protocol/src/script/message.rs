//! The messages that scripts exchange.

use super::{Data, Handler};
use crate::{Ballot, Content, MessageKind, Proposal, ProtocolMessage, synod};
use std::rc::Rc;

/// A message of a script. The receiver gets exactly what the sender put in.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message(Rc<(synod::Message, Payload)>);

/// A message as the script built it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub enum Payload {
    Prepare { ballot: u32 },
    Promise { ballot: u32, voted: Data, value: Data },
    Accept { ballot: u32, value: Data },
    Accepted { ballot: u32, value: Data },
    Reject { ballot: u32, promised: u32 },
}

impl Payload {
    /// The number of values that the message carries.
    pub fn data_size(&self) -> usize {
        match self {
            Payload::Prepare { .. } | Payload::Reject { .. } => 0,
            Payload::Promise { voted, value, .. } => voted.size() + value.size(),
            Payload::Accept { value, .. } | Payload::Accepted { value, .. } => value.size(),
        }
    }

    /// The handler that receives the message.
    pub fn handler(&self) -> Handler {
        match self {
            Payload::Prepare { .. } => Handler::OnPrepare,
            Payload::Promise { .. } => Handler::OnPromise,
            Payload::Accept { .. } => Handler::OnAccept,
            Payload::Accepted { .. } => Handler::OnAccepted,
            Payload::Reject { .. } => Handler::OnReject,
        }
    }
}

impl Message {
    /// Creates a message. `owned` adds to a ballot's number the proposer that it belongs to.
    pub fn new(payload: Payload, owned: impl Fn(u32) -> Ballot) -> Self {
        let proposal = |ballot, value: &Data| Proposal { ballot: owned(ballot), value: value.to_value() };
        let meaning = match &payload {
            Payload::Prepare { ballot } => synod::Message::Prepare(owned(*ballot)),
            Payload::Promise { ballot, voted, value } => {
                // Scripts write "no vote" as 0, -1 or ().
                let voted =
                    if let Data::Int(voted @ 1..) = voted { u32::try_from(*voted).ok() } else { None };
                synod::Message::Promise(owned(*ballot), voted.map(|voted| proposal(voted, value)))
            }
            Payload::Accept { ballot, value } => synod::Message::Accept(proposal(*ballot, value)),
            Payload::Accepted { ballot, value } => synod::Message::Accepted(proposal(*ballot, value)),
            Payload::Reject { ballot, promised } => synod::Message::Reject(owned(*ballot), owned(*promised)),
        };
        Message(Rc::new((meaning, payload)))
    }

    /// The message in the terms of Paxos.
    pub(super) fn meaning(&self) -> &synod::Message {
        &self.0.0
    }

    pub(super) fn payload(&self) -> &Payload {
        &self.0.1
    }
}

impl ProtocolMessage for Message {
    fn kind(&self) -> MessageKind {
        self.meaning().kind()
    }

    fn content(&self) -> Content<'_> {
        self.meaning().content()
    }
}
