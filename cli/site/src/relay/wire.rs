//! The JSON that the relay exchanges with the lecturer's page (`crates/app/src/class/wire.rs`) and with phones
//! (`static/class/phone.js`).

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

const OPTIONS_MAX: usize = 32;
pub const POLL_BYTES_MAX: usize = 32 * 1024;

/// 128 random bits in hexadecimal: a lecturer's key, or a browser's identity in one room.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
pub struct Secret([u8; 16]);

impl Secret {
    pub fn random() -> Result<Self, getrandom::Error> {
        let mut bytes = [0; 16];
        getrandom::fill(&mut bytes)?;
        Ok(Secret(bytes))
    }

    /// Hashes a key that a person types. Space around it is ignored.
    pub fn digest(text: &str) -> Self {
        let hash = hmac_sha256::HMAC::mac(text.trim(), "paxoscope server key");
        Secret(*hash.first_chunk().expect("a hash has 32 bytes"))
    }

    pub fn to_hex(&self) -> String {
        hex::encode(self.0)
    }

    /// Returns 48 bits that depend on the secret and the context, and reveal neither. They fit a JavaScript number.
    pub fn derive(&self, context: u64) -> u64 {
        let digest = hmac_sha256::Hash::hash(&[&self.0[..], &context.to_be_bytes()].concat());
        digest[..6].iter().fold(0, |bits, &byte| bits << 8 | u64::from(byte))
    }
}

impl TryFrom<String> for Secret {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        hex::FromHex::from_hex(text).map(Secret).map_err(|_| "expected 32 hexadecimal digits")
    }
}

/// One round of voting on a question.
#[derive(Serialize, Deserialize)]
pub struct Poll {
    pub id: u64,
    /// Counts from 1, and rises when the question is asked again.
    round: u16,
    text: String,
    pub options: Vec<String>,
    pub phase: Phase,
}

#[derive(PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Phase {
    Open,
    Closed,
    /// The index of the correct option, and the URL fragment of the question's step.
    Revealed {
        right: Option<usize>,
        link: Option<String>,
    },
}

impl Poll {
    pub fn validate(&self) -> Result<(), Refusal> {
        let bytes = serde_json::to_vec(self).expect("a poll is plain data").len();
        match &self.phase {
            _ if bytes > POLL_BYTES_MAX => Err(Refusal::PollTooLarge),
            _ if !(1..=OPTIONS_MAX).contains(&self.options.len()) => Err(Refusal::OptionCount),
            Phase::Revealed { link: Some(link), .. } if !link.starts_with("#/") => Err(Refusal::ForeignLink),
            _ => Ok(()),
        }
    }
}

/// Everything that the phones should show. The lecturer's page repeats it, so a restarted relay needs nothing else.
#[derive(Deserialize)]
pub struct Update {
    pub key: Secret,
    /// Rises with every change. The relay ignores older updates, which are late or come from an idle window.
    pub revision: u64,
    pub poll: Option<Arc<Poll>>,
    /// The members who may take part, if the room is closed to newcomers.
    pub admitted: Option<BTreeSet<u64>>,
    /// The server's pass or the printed link's key. Only opening a room needs it.
    pub pass: Option<Secret>,
    /// The lecturer's previous key, whose room ends when this one opens.
    pub replaces: Option<Secret>,
}

/// A lecturer's request for the server's pass.
#[derive(Deserialize)]
pub struct SignIn {
    pub key: String,
}

/// The state of a room just before an update, so that closing or replacing a poll returns its final ballots.
#[derive(Serialize)]
pub struct Tally {
    pub code: String,
    /// The students' address, without the code.
    pub join: Arc<str>,
    pub revision: u64,
    /// The number of phones that are connected or have voted.
    pub phones: usize,
    /// Every phone that has joined, under a pseudonym that cannot be linked to its ballots.
    pub members: BTreeSet<u64>,
    pub poll: Option<u64>,
    /// Each voter's option, under a pseudonym that differs from poll to poll.
    pub ballots: BTreeMap<u64, usize>,
}

/// A phone's request for the room's state. The reply waits while the revision is the one that the phone has seen.
#[derive(Deserialize)]
pub struct Wait {
    pub voter: Secret,
    pub seen: Option<u64>,
}

#[derive(Serialize)]
pub struct PhoneView {
    pub revision: u64,
    pub poll: Option<Arc<Poll>>,
    /// The option that the relay holds for this phone.
    pub choice: Option<usize>,
}

#[derive(Deserialize)]
pub struct Vote {
    pub voter: Secret,
    pub poll: u64,
    pub choice: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    UnknownRoom,
    KeyRequired,
    LinkRequired,
    CodeTaken,
    TooManyRooms,
    RoomFull,
    RoomClosed,
    TooFast,
    PollClosed,
    UnknownOption,
    OptionCount,
    PollTooLarge,
    ForeignLink,
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let reply = match self {
            Refusal::UnknownRoom => (StatusCode::NOT_FOUND, "no room has this code"),
            Refusal::KeyRequired => {
                (StatusCode::UNAUTHORIZED, "opening a room needs the lecturer's link or the server key")
            }
            Refusal::LinkRequired => (StatusCode::FORBIDDEN, "opening a room needs the lecturer's link"),
            Refusal::CodeTaken => (StatusCode::FORBIDDEN, "another lecturer's key has the same room code"),
            Refusal::TooManyRooms => (StatusCode::INSUFFICIENT_STORAGE, "the relay has no free room"),
            Refusal::RoomFull => (StatusCode::INSUFFICIENT_STORAGE, "the room is full"),
            Refusal::RoomClosed => (StatusCode::LOCKED, "the room is closed to newcomers"),
            Refusal::TooFast => (StatusCode::TOO_MANY_REQUESTS, "too many changes; try again in a second"),
            Refusal::PollClosed => (StatusCode::CONFLICT, "the vote is closed"),
            Refusal::UnknownOption => (StatusCode::UNPROCESSABLE_ENTITY, "the question has no such option"),
            Refusal::OptionCount => (StatusCode::UNPROCESSABLE_ENTITY, "a question needs 1 to 32 options"),
            Refusal::PollTooLarge => (StatusCode::PAYLOAD_TOO_LARGE, "a question may have 32 KB"),
            Refusal::ForeignLink => (StatusCode::UNPROCESSABLE_ENTITY, "a link must start with #/"),
        };
        reply.into_response()
    }
}
