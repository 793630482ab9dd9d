//! Finds stray copies of lessons and questions. They lower every mark, and no single file shows it.

use super::basis::Basis;
use app::homework::{KeyItem, KeyLesson};
use std::collections::BTreeSet;

/// The words that file managers and synchronization services add to the name of a copy.
const COPY_WORDS: [&str; 5] = ["copy", "kopie", "conflict", "conflicted", "konflikt"];

impl Basis<'_> {
    pub fn duplicates(&self) -> Vec<String> {
        let lessons = self.lessons();
        let pairs = (0..lessons.len()).flat_map(|later| (0..later).map(move |earlier| [earlier, later]));
        let is_duplicate = |pair: &[usize; 2]| {
            let [one, other] = pair.map(|index| &lessons[index]);
            // A revision lesson also repeats questions, but students answer it as well as the original.
            let is_set_twice =
                || self.class.iter().any(|work| pair.iter().all(|&index| work.has_begun(index)));
            let is_alike = repeats(one, other) || repeats(other, one);
            let has_copys_name = is_named_as_copy(one, other) || is_named_as_copy(other, one);
            let is_chosen = self.choice.names(one) && self.choice.names(other);
            !is_chosen && (is_alike && has_copys_name || (is_alike || has_copys_name) && !is_set_twice())
        };
        let describe = |pair: [usize; 2]| {
            let [one, other] = pair.map(|index| lessons[index].slug);
            format!(
                "the lessons {one} and {other} seem to be duplicates; remove one, or name those that count in `graded`"
            )
        };
        let doubled = lessons.iter().enumerate().filter(|&(index, _)| self.repeats_itself(index));
        let doubled = doubled.map(|(_, lesson)| {
            format!("{} has duplicates of its own questions, which nobody answered; remove them", lesson.slug)
        });
        pairs.filter(is_duplicate).map(describe).chain(doubled).collect()
    }

    /// Whether text seems to be pasted twice. A lesson may well ask a single question again.
    fn repeats_itself(&self, lesson: usize) -> bool {
        let items = self.key.lessons()[lesson].items.iter().enumerate();
        let (answered, others): (Vec<_>, Vec<_>) =
            items.partition(|&(index, _)| self.is_answered(lesson, index));
        let repeated =
            answered.iter().filter(|(_, item)| others.iter().any(|(_, other)| is_same(item, other)));
        repeated.map(|(_, item)| &item.text).collect::<BTreeSet<_>>().len() > 1
    }
}

fn is_same(item: &KeyItem, other: &KeyItem) -> bool {
    item.text == other.text && item.options == other.options
}

/// Whether most of a lesson's questions are also in another. One that is named like `week1-v2` may have reworded them.
fn repeats(lesson: &KeyLesson, original: &KeyLesson) -> bool {
    let is_version = lesson.slug.starts_with(&format!("{}-", original.slug));
    let is_repeated = |item: &&KeyItem| {
        // Yes and no say nothing about the question.
        let options_suffice = is_version && item.options.len() > 2;
        original
            .items
            .iter()
            .any(|other| is_same(item, other) || options_suffice && item.options == other.options)
    };
    2 * lesson.items.iter().filter(is_repeated).count() > lesson.items.len()
}

fn is_named_as_copy(lesson: &KeyLesson, original: &KeyLesson) -> bool {
    let addition = lesson.slug.strip_prefix(original.slug).filter(|rest| rest.starts_with('-'));
    addition.is_some_and(|words| words.split('-').any(|word| COPY_WORDS.contains(&word)))
}
