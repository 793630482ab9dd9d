//! The random numbers of a timed run.
//!
//! A message's delay follows from the seed and the message's id, and a timeout from the step that set it. A replay with a
//! change has other ids and steps, so it borrows the draws of the original run.

use crate::{MsgId, SeededRng};
use protocol::NodeId;
use std::collections::BTreeMap;
use std::fmt;

/// What a random number is drawn for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Draw {
    /// A message's delay, and whether it is lost.
    Message(MsgId),
    /// The timeouts that a node sets at this step.
    Timeout(NodeId, u32),
    Start(NodeId),
    Crash(NodeId),
}

/// Draws that take the random numbers of other draws.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BorrowedDraws(pub BTreeMap<Draw, Draw>);

impl Draw {
    pub fn rng(self, seed: u64) -> SeededRng {
        match self {
            Draw::Message(id) => SeededRng::for_message(seed, id),
            Draw::Timeout(node, step) => SeededRng::for_timeout(seed, node, step),
            Draw::Start(node) => SeededRng::for_start(seed, node),
            Draw::Crash(node) => SeededRng::for_crash(seed, node),
        }
    }

    fn parse(text: &str) -> Option<Draw> {
        const NODES_MAX: u8 = 32;
        let node = |digits: &str| digits.parse().ok().filter(|&id| id < NODES_MAX).map(NodeId);
        match text.split_at_checked(1)? {
            ("m", id) => Some(Draw::Message(MsgId(id.parse().ok()?))),
            ("t", place) => {
                let (id, step) = place.split_once('.')?;
                Some(Draw::Timeout(node(id)?, step.parse().ok()?))
            }
            ("s", id) => node(id).map(Draw::Start),
            ("c", id) => node(id).map(Draw::Crash),
            _ => None,
        }
    }
}

impl fmt::Display for Draw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Draw::Message(id) => write!(f, "m{}", id.0),
            Draw::Timeout(node, step) => write!(f, "t{}.{step}", node.0),
            Draw::Start(node) => write!(f, "s{}", node.0),
            Draw::Crash(node) => write!(f, "c{}", node.0),
        }
    }
}

impl BorrowedDraws {
    /// Returns the draw whose random numbers this one takes.
    pub fn source(&self, draw: Draw) -> Draw {
        self.0.get(&draw).copied().unwrap_or(draw)
    }

    /// Parses `m12=m15 t1.40=t1.41`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let pair = |pair: &str| {
            let (draw, source) = pair.split_once('=')?;
            Draw::parse(draw).zip(Draw::parse(source))
        };
        text.split_whitespace().map(pair).collect::<Option<_>>().map(BorrowedDraws)
    }
}

impl fmt::Display for BorrowedDraws {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<String> = self.0.iter().map(|(draw, source)| format!("{draw}={source}")).collect();
        f.write_str(&pairs.join(" "))
    }
}
