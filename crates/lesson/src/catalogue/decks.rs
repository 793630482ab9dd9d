//! The lecture decks and their scenes, from `static/scenes.txt`.

use std::sync::LazyLock;

/// A lecture slide deck.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deck {
    /// The key that identifies the deck in lessons and URLs.
    pub key: &'static str,
    /// The title of the lecture.
    pub title: &'static str,
    /// The author.
    pub by: &'static str,
    /// The number of scenes.
    pub scene_count: u32,
    /// The number of scenes that lessons cover. The tests require them to cover every scene.
    pub covered: u32,
}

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

/// Each deck with its scenes.
static DECKS: LazyLock<(Vec<Deck>, Vec<Vec<Scene>>)> = LazyLock::new(|| {
    let deck = |section: &'static str| {
        let (heading, scenes) = section.split_once('\n').expect("a deck has scenes");
        let (key, name) = heading.split_once("] ").expect("a deck has a name");
        let (title, by) = name.split_once(" / ").expect("a deck has an author");
        let scenes: Vec<Scene> = parse_scenes(scenes).collect();
        let scene_count = u32::try_from(scenes.len()).expect("a deck is short");
        (Deck { key, title, by, scene_count, covered: scene_count }, scenes)
    };
    include_str!("../../../../static/scenes.txt").split("\n[").skip(1).map(deck).unzip()
});

/// Parses `id kind title` lines.
fn parse_scenes(lines: &'static str) -> impl Iterator<Item = Scene> {
    lines.lines().filter(|line| !line.starts_with('#') && !line.is_empty()).map(|line| {
        let (id, rest) = line.split_once(' ').expect("a scene has a kind");
        let (kind, title) = rest.trim_start().split_once(' ').expect("a scene has a title");
        let kind = if kind == "concept" { SceneKind::Concept } else { SceneKind::Executable };
        Scene { id, kind, title: title.trim_start() }
    })
}

/// Returns the decks in teaching order.
pub fn decks() -> &'static [Deck] {
    &DECKS.0
}

/// Returns the scenes of all decks in order.
pub fn scenes() -> Vec<Scene> {
    DECKS.1.concat()
}

impl Deck {
    /// Returns the ids of the deck's scenes in slide order.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> + use<> {
        let position = decks().iter().position(|deck| deck.key == self.key);
        position.into_iter().flat_map(|at| &DECKS.1[at]).map(|scene| scene.id)
    }
}
