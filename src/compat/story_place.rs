//! The released estimate of where a lesson's narration goes. Slides now continue their text instead.

use crate::app::PlayedLesson;
use crate::lesson::{Block, Item};

/// The maximum length of a caption, in characters.
const CAPTION_MAX: usize = 900;

/// The place of a lesson's narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[deprecated(note = "long text continues on the next slide")]
pub enum StoryPlace {
    /// Below the picture.
    Caption,
    /// Beside the picture, because some of the lesson's text is too long for a caption.
    Slide,
}

impl PlayedLesson {
    /// Returns the place of the narration in presentation mode.
    #[deprecated(note = "long text continues on the next slide")]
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
