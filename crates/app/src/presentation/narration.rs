//! Keeps a slide's words from running ahead of its picture.
//!
//! A lesson describes some steps and then gives their script, which suits a reader. A class would see "both promise" under
//! acceptors that have not. So on a slide, the paragraph before a script waits until that script has been played. Only a
//! question and a request to watch something come first.

use super::prose;
use super::slides::blocks;
use crate::{Context, LessonPage};
use lesson::{Block, Inline};
use lesson::{Item, Part};

/// The words with which a request to watch begins. A lesson need not be in the page's language.
const CUE_WORDS: [&str; 4] = ["Watch ", "Beobachte", "Achte ", "Sieh zu"];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Pacing {
    WordsFirst,
    PictureFirst,
}

impl Context<'_> {
    pub(crate) fn pacing(self) -> Pacing {
        if self.slide_lesson().is_some() { Pacing::PictureFirst } else { Pacing::WordsFirst }
    }
}

/// Splits a paragraph before its request to watch something, if it has one.
pub(super) fn split_at_cue(block: Block) -> (Block, Option<Block>) {
    let Block::Paragraph(content) = &block else { return (block, None) };
    for (index, inline) in content.iter().enumerate() {
        let Inline::Text(text) = inline else { continue };
        if let Some(start) = CUE_WORDS.iter().find_map(|word| text.find(word)) {
            let statement = [&content[..index], &[Inline::Text(text[..start].to_owned())]].concat();
            let cue = [&[Inline::Text(text[start..].to_owned())], &content[index + 1..]].concat();
            return (Block::Paragraph(statement), Some(Block::Paragraph(cue)));
        }
    }
    (block, None)
}

/// The number of stops for which an item waits on a slide.
pub(super) fn delay(part: &Part, item: usize) -> usize {
    let script = part.items[item + 1..].iter().take_while(|next| matches!(next, Item::Run(_)));
    let stops = script.map(Item::stop_count).sum();
    let Some(block @ Block::Paragraph(_)) = prose(&part.items[item]).filter(|_| stops > 0).cloned() else {
        return 0;
    };
    let text = block.plain();
    let looks_ahead = text.trim_end().ends_with('?') || CUE_WORDS.iter().any(|word| text.starts_with(word));
    let previous = part.items[..item].iter().rfind(|earlier| prose(earlier).is_none());
    let explains_task_or_figure =
        previous.is_some_and(|earlier| earlier.task().is_some() || earlier.is_picture());
    if looks_ahead || explains_task_or_figure || block.is_picture() { 0 } else { stops }
}

impl LessonPage {
    /// The stop at which an item of this part appears.
    pub(super) fn due(&self, item: usize, pacing: Pacing) -> usize {
        let revealed =
            self.played.run.stops.partition_point(|stop| (stop.part, stop.items) <= (self.at().part, item));
        revealed + if pacing == Pacing::PictureFirst { delay(self.part(), item) } else { 0 }
    }

    /// The paragraph that is waiting for its script, and the one whose script has just ended.
    fn delayed(&self, pacing: Pacing) -> [Option<&Block>; 2] {
        let delayed = (0..self.readable().len())
            .filter(|&item| pacing == Pacing::PictureFirst && delay(self.part(), item) > 0);
        let waiting = delayed.clone().rfind(|&item| self.due(item, pacing) > self.stop);
        let released = delayed.clone().rfind(|&item| self.due(item, pacing) == self.stop);
        [waiting, released].map(|item| prose(&self.readable()[item?]))
    }

    /// Like [`Self::story`], at either pacing.
    pub(crate) fn story_with(&self, pacing: Pacing) -> (Vec<&Block>, bool) {
        let (mut story, is_new) = self.story();
        let [waiting, released] = self.delayed(pacing);
        if released.is_some() && !is_new {
            story.clear();
        }
        story.retain(|&block| waiting.is_none_or(|waiting| !std::ptr::eq(block, waiting)));
        (released.into_iter().chain(story).collect(), is_new || released.is_some())
    }

    /// Whether the latest text led up to a question. It may no longer be true once the run has moved on.
    pub(crate) fn has_passed_question(&self) -> bool {
        self.readable()
            .iter()
            .rfind(|item| !matches!(item, Item::Run(_)))
            .is_some_and(|item| item.is_graded() && item.task().is_none())
    }

    /// The stop at which the latest text appeared.
    pub(crate) fn story_origin(&self) -> usize {
        let latest = self.readable().iter().rposition(|item| prose(item).is_some());
        latest.map_or(0, |item| self.due(item, Pacing::WordsFirst))
    }

    /// The story for a slide, on which a delayed paragraph's request to watch comes in time.
    pub(super) fn slide_story(&self, pacing: Pacing) -> (Vec<Block>, bool) {
        let (story, is_new) = self.story_with(pacing);
        let [waiting, released] = self.delayed(pacing);
        let mut text = blocks(story);
        if let Some(first) = text.first_mut().filter(|_| released.is_some()) {
            (*first, _) = split_at_cue(first.clone());
        }
        text.extend(waiting.and_then(|paragraph| split_at_cue(paragraph.clone()).1));
        (text, is_new)
    }

    /// Whether a part opens with nothing but its title, so that its slide would only repeat the last one.
    pub(crate) fn opens_in_silence(&self) -> bool {
        let has_only_text = self.visible().iter().all(|item| !item.is_graded() && !item.is_picture());
        let has_steps = self.part().items.iter().any(|item| item.stop_count() > 0);
        self.stop == self.first_stop(self.at().part)
            && has_steps
            && has_only_text
            && self.slide_story(Pacing::PictureFirst).0.is_empty()
    }
}
