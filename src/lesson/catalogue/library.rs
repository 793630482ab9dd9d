//! The embedded lessons, and the scenes of the decks.
#![expect(clippy::unreadable_literal, reason = "the generated tables contain offsets")]

use crate::lesson::{Lesson, parse_current};
use std::rc::Rc;

/// A scene of a deck: a slide, or the run that a series of slides shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// The id, unique across all decks.
    pub id: &'static str,
    /// Whether the scene shows a run.
    pub kind: SceneKind,
    /// A short description of the topic.
    pub title: &'static str,
}

/// The kind of a scene's content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SceneKind {
    /// The scene shows a run, so a lesson that covers it must have an expectation.
    Executable,
    /// The scene only explains a concept.
    Concept,
}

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

/// Returns the scenes of all decks in order, from the `id kind title` lines of `static/scenes.txt`.
pub fn scenes() -> Vec<Scene> {
    let lines = include_str!("../../../static/scenes.txt").lines();
    let scenes = lines.filter(|line| !line.starts_with(['#', '[']) && !line.is_empty());
    let scene = |line: &'static str| {
        let (id, rest) = line.split_once(' ').expect("a scene has a kind");
        let (kind, title) = rest.trim_start().split_once(' ').expect("a scene has a title");
        let kind = if kind == "concept" { SceneKind::Concept } else { SceneKind::Executable };
        Scene { id, kind, title: title.trim_start() }
    };
    scenes.map(scene).collect()
}
