//! The embedded lessons.
#![expect(clippy::unreadable_literal, reason = "the generated tables contain offsets")]

use crate::lesson::{Lesson, parse_current};
use std::rc::Rc;

/// The sources of all lessons, scenarios and translations, as `build/texts.rs` packs them.
static SOURCES: &str = include_str!(concat!(env!("OUT_DIR"), "/sources.txt"));

/// Returns one source. The generated tables call this at compile time.
const fn packed(start: usize, length: usize) -> &'static str {
    SOURCES.split_at(start).1.split_at(length).0
}

/// The slug and source of each lesson, in the teaching order of `static/lessons.txt`.
pub const BUILT_IN: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/library.rs"));

/// The slug and source of each scenario, in the order of `static/starts.txt`.
pub const BUILT_IN_STARTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/start_library.rs"));

/// The key of each scenario's group, in the order of [`BUILT_IN_STARTS`].
pub(super) const START_GROUPS: &[&str] = include!(concat!(env!("OUT_DIR"), "/start_groups.rs"));

/// The language tag, slug and source of each translated lesson or scenario.
pub const TRANSLATIONS: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/translations.rs"));

thread_local! {
    static LIBRARY: Rc<[Rc<Lesson>]> = read(BUILT_IN);
    static SCENARIO_LIBRARY: Rc<[Rc<Lesson>]> = read(BUILT_IN_STARTS);
}

fn read(sources: &[(&str, &str)]) -> Rc<[Rc<Lesson>]> {
    let lesson =
        |(slug, source): &(&str, &str)| parse_current(slug, source).expect("the built-in lessons are tested");
    sources.iter().map(|source| Rc::new(lesson(source))).collect()
}

/// Returns the parsed scenarios, ordered by group.
pub fn start_library() -> Rc<[Rc<Lesson>]> {
    SCENARIO_LIBRARY.with(Rc::clone)
}

/// Returns the parsed lessons in teaching order.
pub fn library() -> Rc<[Rc<Lesson>]> {
    LIBRARY.with(Rc::clone)
}
