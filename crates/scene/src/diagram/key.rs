//! The key to a diagram: the kinds of marks on it, each with a sample and its meaning.

use super::{Diagram, DiagramInk, Glow, draw};
use crate::Ink;
use protocol::Set;
use text::say;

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
    fn of(ink: DiagramInk) -> Option<Self> {
        Some(match ink {
            DiagramInk::Request(_) => Mark::Request,
            DiagramInk::Reply(_) => Mark::Reply,
            DiagramInk::InFlight(_) => Mark::InFlight,
            DiagramInk::Held(_) => Mark::Held,
            DiagramInk::Lost(_) => Mark::Lost,
            DiagramInk::Promise(_) => Mark::Promise,
            DiagramInk::Uncounted => Mark::Uncounted,
            DiagramInk::Accepted { .. } => Mark::Vote,
            DiagramInk::Refusal => Mark::Refusal,
            DiagramInk::Chosen(_) => Mark::Quorum,
            DiagramInk::Result(_) => Mark::Result,
            DiagramInk::Waiting => Mark::Waiting,
            DiagramInk::Timer => Mark::Timeout,
            DiagramInk::LaneDown => Mark::Down,
            DiagramInk::Band => Mark::CutOff,
            DiagramInk::Lease(_) => Mark::Lease,
            DiagramInk::Grant(_) => Mark::Grant,
            DiagramInk::Omission => Mark::Omission,
            DiagramInk::Thread(Glow::Step) => Mark::Cause,
            DiagramInk::Thread(Glow::Violation) => Mark::Fault,
            DiagramInk::Thread(Glow::Repair) => Mark::Repair,
            _ => return None,
        })
    }

    pub fn key(self) -> &'static str {
        self.into()
    }

    pub fn meaning(self) -> String {
        say(&format!("diagram-mark-{}", self.key()), &[])
    }

    pub fn sample(self) -> Diagram {
        draw::sample(self)
    }
}

impl Diagram {
    pub fn marks(&self) -> Set<Mark> {
        let mark = |ink| if let Ink::Diagram(ink) = ink { Mark::of(ink) } else { None };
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
