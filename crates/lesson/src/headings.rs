//! The headings of a lesson, and the anchors by which links refer to them.

use super::{Block, Item, Lesson, LessonRun};
use std::collections::BTreeMap;

/// Names headings in order, as GitHub does: `Phase 1` is `phase-1`, and then `phase-1-1`.
#[derive(Default)]
pub struct Anchors(BTreeMap<String, usize>);

impl Anchors {
    pub fn name(&mut self, heading: &str) -> String {
        let heading = heading.to_lowercase();
        let words: Vec<&str> =
            heading.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let name = if words.is_empty() { "section".to_owned() } else { words.join("-") };
        match *self.0.entry(name.clone()).and_modify(|count| *count += 1).or_default() {
            0 => name,
            earlier => format!("{name}-{earlier}"),
        }
    }

    /// Names a block if it is a heading.
    pub fn of_block(&mut self, block: &Block) -> Option<String> {
        matches!(block, Block::Heading(..)).then(|| self.name(&block.plain()))
    }
}

/// Returns the anchor of each heading, with the stop that shows it.
pub fn headings(lesson: &Lesson, run: &LessonRun) -> Vec<(String, usize)> {
    let mut anchors = Anchors::default();
    let mut found: Vec<_> =
        lesson.intro.iter().filter_map(|block| Some((anchors.of_block(block)?, 0))).collect();
    for (index, part) in lesson.parts.iter().enumerate() {
        found.push((anchors.name(&part.title), run.stops.partition_point(|stop| stop.part < index)));
        for (at, item) in part.items.iter().enumerate() {
            if let Item::Prose(block) = item {
                found.extend(anchors.of_block(block).zip(run.stop_showing(index, at)));
            }
        }
    }
    found
}
