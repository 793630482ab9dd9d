//! The key to a board: the kinds of marks on it, each with a sample and its meaning.

use super::{Board, BoardInk, Glow, draw};
use crate::scene::Ink;
use crate::text::say;
use std::collections::BTreeSet;

#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    strum::EnumString,
    strum::IntoStaticStr,
    strum::VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum Mark {
    Request,
    Reply,
    InFlight,
    Held,
    Lost,
    Promise,
    Uncounted,
    Vote,
    Refusal,
    Quorum,
    Result,
    Waiting,
    Timeout,
    Down,
    CutOff,
    Lease,
    Grant,
    Omission,
    Cause,
    Fault,
    Repair,
}

impl Mark {
    /// Returns `None` for an ink that explains itself, such as a box with a word in it.
    fn of(ink: BoardInk) -> Option<Self> {
        Some(match ink {
            BoardInk::Request(_) => Mark::Request,
            BoardInk::Reply(_) => Mark::Reply,
            BoardInk::InFlight(_) => Mark::InFlight,
            BoardInk::Held(_) => Mark::Held,
            BoardInk::Lost(_) => Mark::Lost,
            BoardInk::Promise(_) => Mark::Promise,
            BoardInk::Uncounted => Mark::Uncounted,
            BoardInk::Accepted { .. } => Mark::Vote,
            BoardInk::Refusal => Mark::Refusal,
            BoardInk::Chosen(_) => Mark::Quorum,
            BoardInk::Result(_) => Mark::Result,
            BoardInk::Waiting => Mark::Waiting,
            BoardInk::Timer => Mark::Timeout,
            BoardInk::LaneDown => Mark::Down,
            BoardInk::Band => Mark::CutOff,
            BoardInk::Lease(_) => Mark::Lease,
            BoardInk::Grant(_) => Mark::Grant,
            BoardInk::Omission => Mark::Omission,
            BoardInk::Thread(Glow::Step) => Mark::Cause,
            BoardInk::Thread(Glow::Violation) => Mark::Fault,
            BoardInk::Thread(Glow::Repair) => Mark::Repair,
            _ => return None,
        })
    }

    pub fn key(self) -> &'static str {
        self.into()
    }

    pub fn meaning(self) -> String {
        say(&format!("board-mark-{}", self.key()), &[])
    }

    pub fn sample(self) -> Board {
        draw::sample(self)
    }
}

impl Board {
    pub fn marks(&self) -> BTreeSet<Mark> {
        let mark = |ink| if let Ink::Board(ink) = ink { Mark::of(ink) } else { None };
        self.drawing.parts.iter().filter_map(|part| mark(part.ink)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Mark;
    use strum::VariantArray;

    #[test]
    fn every_mark_has_a_meaning_and_a_sample_that_shows_it() {
        for &mark in Mark::VARIANTS {
            assert!(mark.sample().marks().contains(&mark) && !mark.meaning().starts_with('['), "{mark:?}");
        }
    }
}
