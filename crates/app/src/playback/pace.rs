//! The time that playback spends on a step: its motion, and then time to read what it shows.

use crate::Page;
use lesson::Block;
use protocol::saturating_u32;
use scene::{Severity, StepGroup, Transition, View};
use sim::Mark;

/// The pause after any step, in milliseconds at normal speed.
const REST_MS: u32 = 400;
/// The reading time per word of a lesson's new text, which amounts to 240 words a minute.
const WORD_MS: u32 = 250;
/// The maximum reading time, so that a long text does not look like a stall.
const READING_MS_MAX: u32 = 20_000;
/// The extra time for a step that decides something.
const DECISION_MS: u32 = 1_800;
/// The extra time for a fault or a refusal.
pub(super) const FAILURE_MS: u32 = 1_200;

/// The time for which playback stays after a group of steps, at normal speed.
pub(super) fn dwell_ms(page: &Page, view: &View<'_>, group: &StepGroup<'_>) -> u32 {
    let (has_stepped, words) = match page {
        Page::Lesson(page) if page.is_on_path() => {
            let (story, is_new) = page.story();
            let words = story
                .into_iter()
                .filter(|_| is_new)
                .map(|block| Block::plain(block).split_whitespace().count());
            (page.has_stepped(), saturating_u32(words.sum::<usize>()))
        }
        _ => (true, 0),
    };
    let step = if has_stepped { Transition::of(group).duration_ms() + emphasis_ms(view, group) } else { 0 };
    step + REST_MS + words.saturating_mul(WORD_MS).min(READING_MS_MAX)
}

fn emphasis_ms(view: &View<'_>, group: &StepGroup<'_>) -> u32 {
    let before = group.before();
    let after = view.world;
    let decides = !group.choices().is_empty()
        || after.ledger().decisions.len() > before.ledger().decisions.len()
        || after.leaders().iter().any(|node| !before.leaders().contains(node));
    let fails = group.steps().any(|step| {
        let tag = scene::stage::refusals::refusal(&view.notation(), step);
        Mark::of(step) == Mark::Fault
            || !step.lost.is_empty()
            || tag.is_some_and(|refusal| refusal.severity == Severity::Refused)
    });
    u32::from(decides) * DECISION_MS + u32::from(fails) * FAILURE_MS
}
