//! The division of the screen in presentation mode. It depends on the whole lesson and not on the current stop, so the stage
//! keeps its size throughout.

use crate::app::{AppState, Course, Page};
use crate::lesson::{Block, Item};
use crate::sim::World;

/// The maximum length of a caption, in characters. Longer text does not fit below the picture.
const CAPTION_MAX: usize = 900;
/// The maximum number of slots in the log grid.
const SLOTS_MAX: usize = 4;

/// The place of a lesson's narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StoryPlace {
    /// Below the picture.
    Caption,
    /// Beside the picture, because some of the lesson's text is too long for a caption.
    Slide,
}

impl Course {
    /// Returns the place of the narration in presentation mode.
    pub fn story_place(&self) -> StoryPlace {
        let length = |block: &Block| block.plain().chars().count();
        let intro: usize = self.lesson.intro.iter().map(length).sum();
        let passages =
            self.lesson.parts.iter().flat_map(|part| part.items.split(|item| matches!(item, Item::Run(_))));
        let mut lengths = passages.enumerate().map(|(index, items)| {
            let prose =
                items.iter().map(|item| if let Item::Prose(block) = item { length(block) } else { 0 });
            prose.sum::<usize>() + if index == 0 { intro } else { 0 }
        });
        if lengths.any(|length| length > CAPTION_MAX) { StoryPlace::Slide } else { StoryPlace::Caption }
    }
}

impl AppState {
    /// The number of slots that a presented log grid needs: as many as the whole lesson uses, or in the sandbox as many as
    /// are in use. It is 0 for a lesson whose grid stays empty.
    pub fn presented_slots(&self) -> usize {
        let now = self.session().map_or(0, |session| slots_used(session.history.world()));
        let needed = match &self.page {
            Page::Lesson(page) => {
                let last = page.course.moment(page.course.last_stop());
                now.max(slots_used(&page.course.history.moment(last).world))
            }
            _ => now.max(1),
        };
        needed.min(SLOTS_MAX)
    }
}

fn slots_used(world: &World) -> usize {
    let Some(first) = world.setup().first_slot() else { return 0 };
    let nodes = || world.setup().nodes();
    let last = nodes().map(|node| world.node(node).last_slot()).max().unwrap_or(0);
    let is_used =
        last > first || nodes().any(|node| world.node(node).log_entry(world.setup(), node, first).is_some());
    if is_used { (last.saturating_sub(first) + 1) as usize } else { 0 }
}
