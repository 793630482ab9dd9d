//! Lays out the stage for a history.

use super::lessons::played;
use paxoscope::scene::{Medium, Size, StageLayout, StepGroup, View};
use paxoscope::sim::History;
use paxoscope::text::Terms;

/// The stage's size in the default layout of a 1366 × 768 window.
pub const LAPTOP: Size = Size { width: 860.0, height: 480.0 };
/// The settings of two proposers and three acceptors.
pub const DUEL: &str =
    "proposers: A wants foo; B wants bar\nacceptors: X Y Z\nlearners: none\nnumbers: plain";

/// Lays out the stage after the steps from `start` to the cursor.
pub fn layout(history: &History, start: usize, size: Size) -> StageLayout {
    StageLayout::new(
        &View::of(history, Terms::Standard),
        &StepGroup::since(history, start),
        size,
        Medium::Screen,
    )
}

/// Lays out the stage after a history's last step.
pub fn last(history: &History, size: Size) -> StageLayout {
    layout(history, history.position().saturating_sub(1), size)
}

/// Lays out the stage after a script's last step.
pub fn after(settings: &str, script: &str) -> StageLayout {
    last(&played(settings, script), LAPTOP)
}
