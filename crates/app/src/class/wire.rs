//! The JSON that the page exchanges with the relay, which defines it in `cli/site/src/relay/wire.rs`.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What the phones show.
#[derive(Debug, PartialEq, Serialize)]
pub(super) struct Poll {
    pub id: u64,
    pub round: usize,
    pub text: String,
    pub options: Vec<String>,
    pub phase: Phase,
}

#[derive(Debug, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Phase {
    Open,
    Closed,
    Revealed { right: Option<usize>, link: Option<String> },
}

/// The relay's reply to an update.
#[derive(Deserialize)]
pub(super) struct Tally {
    pub code: String,
    pub join: String,
    pub revision: u64,
    pub phones: usize,
    #[serde(default)]
    pub members: Vec<u64>,
    pub poll: Option<u64>,
    pub ballots: BTreeMap<u64, usize>,
}
