//! Shows a construction as a lecture, with one item for each beat.
//!
//! `beat.rs` plays a beat's runs, `view.rs` describes its slide, and `breaking.rs` is *Break it yourself*.

mod beat;
mod breaking;
mod overview;
mod view;

pub use beat::PlayedBeat;
pub(crate) use breaking::Attempt;
pub use breaking::AttemptView;
pub use overview::{Places, StageLink, StageView};
pub use view::{BeatView, ChoiceView, RecapRow, RuleMark, RuleView, Status};

use super::lecture::{Bookmark, LectureKey, LectureRoute};
use lesson::construction::Construction;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ConstructionAction {
    /// Opens the stage's protocol in the sandbox.
    BreakIt,
    /// Replays the sandbox's run on the next stage.
    Carry,
}

/// The address of a beat's first slide, on the full route or the short one.
pub fn beat_route(construction: &Construction, beat: usize, is_short: bool) -> LectureRoute {
    let address = Bookmark { is_short, ..Bookmark::new(construction.beats[beat].number, 0) };
    LectureRoute::Slide(LectureKey::Construction(construction.deck), address)
}
