//! The built-in lessons and scenarios.

use super::listing::Listing;
use crate::{Lesson, parse_current};
use std::rc::Rc;
use std::sync::LazyLock;
use text::content;

const LESSON_LIST: &str = include_str!("../../../../static/lessons.txt");
const SCENARIO_LIST: &str = include_str!("../../../../static/starts.txt");

/// The lessons in teaching order.
pub(super) static LESSONS: LazyLock<Vec<Listing>> =
    LazyLock::new(|| entries(LESSON_LIST).map(|slug| listing("lessons", slug)).collect());

/// The scenarios, each with the key of its group. In their list, a line `[key]` starts a group.
pub(super) static SCENARIOS: LazyLock<Vec<(Listing, &str)>> = LazyLock::new(|| {
    let mut group = "";
    let mut scenarios = Vec::new();
    for line in entries(SCENARIO_LIST) {
        match line.strip_circumfix('[', ']') {
            Some(key) => group = key,
            None => scenarios.push((listing("starts", line), group)),
        }
    }
    scenarios
});

/// The translated lessons and scenarios, each with its language tag.
pub(super) static TRANSLATIONS: LazyLock<Vec<(Listing, &str)>> = LazyLock::new(|| {
    let translation = |file: &'static content::File| {
        let (tag, slug) = file.path.strip_circumfix("text/", ".md")?.split_once("/lessons/")?;
        Some((Listing::built_in(slug, file), tag))
    };
    content::files().filter_map(translation).collect()
});

fn entries(list: &str) -> impl Iterator<Item = &str> {
    list.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn listing(folder: &str, slug: &'static str) -> Listing {
    let path = format!("{folder}/{slug}.md");
    Listing::built_in(slug, content::file(&path).unwrap_or_else(|| panic!("static/{path} is missing")))
}

/// The slug and source of each lesson, in teaching order.
pub fn lesson_sources() -> Vec<(&'static str, &'static str)> {
    LESSONS.iter().map(|lesson| (lesson.slug, lesson.source())).collect()
}

/// The slug and source of each scenario, ordered by group.
pub fn scenario_sources() -> Vec<(&'static str, &'static str)> {
    SCENARIOS.iter().map(|(scenario, _)| (scenario.slug, scenario.source())).collect()
}

/// The language tag, slug and source of each translated lesson or scenario.
pub fn translated_sources() -> Vec<(&'static str, &'static str, &'static str)> {
    TRANSLATIONS.iter().map(|(lesson, tag)| (*tag, lesson.slug, lesson.source())).collect()
}

thread_local! {
    static LIBRARY: Rc<[Rc<Lesson>]> = read(&lesson_sources());
    static SCENARIO_LIBRARY: Rc<[Rc<Lesson>]> = read(&scenario_sources());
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_is_listed_once_under_a_plain_name() {
        let mut listed: Vec<&str> =
            lesson_sources().into_iter().chain(scenario_sources()).map(|it| it.0).collect();
        let stem = |path: &'static str| {
            path.strip_circumfix("lessons/", ".md").or(path.strip_circumfix("starts/", ".md"))
        };
        let mut files: Vec<&str> = content::files().filter_map(|file| stem(file.path)).collect();
        listed.sort_unstable();
        files.sort_unstable();
        files.dedup();
        assert_eq!(listed, files);
        for slug in &listed {
            assert!(slug.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-')), "{slug}");
        }
        for (tag, slug, _) in translated_sources() {
            assert!(listed.contains(&slug), "static/text/{tag}/lessons/{slug}.md translates no lesson");
        }
    }
}
