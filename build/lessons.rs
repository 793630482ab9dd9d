//! Generates the page's indexes from the lesson and scenario files, their lists and the list of scenes.
//!
//! This part of the build script reads only what the catalogue shows and searches: the front matter, the headings and
//! the properties that a lesson expects to be violated at its end. Tests check that the lessons are valid and that this
//! parser agrees with `src/lesson`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

/// A lesson file.
pub struct Lesson {
    /// The name in URLs, which is also the file's stem.
    pub slug: String,
    /// The Markdown source.
    pub source: String,
}

/// Returns the slugs in a list of lessons, in order.
fn names(list: &str) -> impl Iterator<Item = &str> {
    list.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Returns the slugs of all lessons in their list, and of those that need the feature `full`.
pub fn names_and_gated(list: &str) -> (Vec<&str>, Vec<&str>) {
    let gated = |line| str::strip_suffix(line, " (full)");
    (names(list).map(|line| gated(line).unwrap_or(line)).collect(), names(list).filter_map(gated).collect())
}

/// Returns one line per lesson, with these tab-separated columns: slug, deck, chapter, title, summary, the
/// comma-separated properties that are violated at its end, and protocol.
pub fn index(lessons: &[Lesson]) -> Result<String, String> {
    let mut index = String::new();
    for lesson in lessons {
        let Lesson { slug, source } = lesson;
        let deck = front_matter_value(source, "deck").unwrap_or("none");
        let chapter = front_matter_value(source, "chapter").unwrap_or_default();
        let [title, summary] = title_and_summary(lesson)?;
        if !slug.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
            return Err(format!("{slug}.md: the name may have small letters, digits and dashes"));
        }
        let columns = [
            slug,
            deck,
            chapter,
            title,
            summary,
            &violated_properties(source).join(","),
            front_matter_value(source, "protocol").unwrap_or("synod"),
        ];
        if columns.iter().any(|text| text.contains('\t')) {
            return Err(format!("{slug}.md: the front matter contains a tab"));
        }
        let _ = writeln!(index, "{}", columns.join("\t"));
    }
    Ok(index)
}

pub fn title_and_summary(lesson: &Lesson) -> Result<[&str; 2], String> {
    let entry = |key| {
        front_matter_value(&lesson.source, key).ok_or_else(|| format!("{}.md: has no {key}", lesson.slug))
    };
    Ok([entry("title")?, entry("summary")?])
}

/// Returns one line per lesson or scenario: its slug, its comma-separated scenes and its slash-separated part titles.
pub fn contents<'a>(lessons: impl Iterator<Item = &'a Lesson>) -> Result<String, String> {
    let mut lines = String::new();
    for Lesson { slug, source } in lessons {
        let (parts, scenes) = headings(source);
        let (parts, scenes) = (parts.join(PART_SEPARATOR), scenes.join(","));
        if [&parts, &scenes].iter().any(|text| text.contains('\t')) {
            return Err(format!("{slug}.md: a heading contains a tab"));
        }
        let _ = writeln!(lines, "{slug}\t{scenes}\t{parts}");
    }
    Ok(lines)
}

/// The separator between part titles. No title contains it.
const PART_SEPARATOR: &str = " // ";

/// Returns the titles of a lesson's parts and the distinct ids of the scenes that they cover.
fn headings(source: &str) -> (Vec<&str>, Vec<&str>) {
    let (mut parts, mut scenes) = (Vec::new(), Vec::new());
    for heading in outside_fences(source).filter_map(|line| line.strip_prefix("## ")) {
        let (title, ids) = match heading.trim().strip_suffix('}').and_then(|text| text.rsplit_once('{')) {
            Some((title, ids)) => (title.trim(), ids.split(',').map(str::trim).collect()),
            None => (heading.trim(), Vec::new()),
        };
        parts.push(title);
        for id in ids {
            if !scenes.contains(&id) {
                scenes.push(id);
            }
        }
    }
    (parts, scenes)
}

/// Returns the lines outside fenced blocks.
fn outside_fences(source: &str) -> impl Iterator<Item = &str> {
    let mut is_inside = false;
    source.lines().filter(move |line| {
        let is_fence = line.starts_with("```");
        is_inside ^= is_fence;
        !is_inside && !is_fence
    })
}

/// Returns the keys of the properties whose last expectation is `broken`. The lesson checks verify these expectations.
fn violated_properties(source: &str) -> Vec<&str> {
    let mut verdicts = BTreeMap::new();
    for line in source.lines().filter_map(|line| line.trim().strip_prefix("expect ")) {
        let words: Vec<&str> = line.split(" # ").next().unwrap_or_default().split_whitespace().collect();
        if let [property, verdict @ ("holds" | "broken")] = words[..] {
            verdicts.insert(property, verdict == "broken");
        }
    }
    verdicts.into_iter().filter_map(|(property, is_broken)| is_broken.then_some(property)).collect()
}

/// Returns the group and slug of each scenario. A line `[key]` starts a group.
pub fn groups(list: &str) -> Result<Vec<(&str, &str)>, String> {
    let mut group = None;
    let mut scenarios = Vec::new();
    for line in names(list) {
        match line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
            Some(key) => group = Some(key),
            None => {
                scenarios.push((group.ok_or_else(|| format!("starts.txt: {line} is in no group"))?, line));
            }
        }
    }
    let unique: BTreeSet<&str> = scenarios.iter().map(|(_, slug)| *slug).collect();
    if unique.len() == scenarios.len() {
        Ok(scenarios)
    } else {
        Err("starts.txt: a name is listed twice".to_owned())
    }
}

/// Returns the value of a key in a lesson's front matter.
fn front_matter_value<'a>(source: &'a str, key: &str) -> Option<&'a str> {
    let front_matter = source.lines().skip(1).take_while(|line| line.trim() != "---");
    let mut entries = front_matter.filter_map(|line| line.split_once(':'));
    let (_, value) = entries.find(|(found, _)| found.trim() == key)?;
    Some(value.split(" # ").next()?.trim()).filter(|value| !value.is_empty())
}

/// A deck in the list of scenes: its key, title, author and scene ids.
type Deck<'a> = (&'a str, &'a str, &'a str, Vec<&'a str>);

fn decks(scenes: &str) -> Result<Vec<Deck<'_>>, String> {
    let mut decks: Vec<Deck<'_>> = Vec::new();
    for line in scenes.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if let Some((key, name)) = line.strip_prefix('[').and_then(|line| line.split_once("] ")) {
            let (title, author) =
                name.split_once(" / ").ok_or_else(|| format!("a deck has an author: {line}"))?;
            decks.push((key, title, author, Vec::new()));
        } else {
            let (_, _, _, ids) = decks.last_mut().ok_or_else(|| format!("{line} is in no deck"))?;
            ids.push(line.split(' ').next().unwrap_or_default());
        }
    }
    Ok(decks)
}

/// Returns two tables with one tab-separated line per deck. The first has the key, title, author, number of scenes and
/// number of scenes covered by lessons. The second has the key and the scene ids.
pub fn deck_lines(scenes: &str, lessons: &[Lesson]) -> Result<[String; 2], String> {
    let (mut lines, mut ids_of_decks) = (String::new(), String::new());
    for (key, title, author, ids) in decks(scenes)? {
        let of_deck = lessons.iter().filter(|lesson| front_matter_value(&lesson.source, "deck") == Some(key));
        let covered: BTreeSet<&str> = of_deck.flat_map(|lesson| headings(&lesson.source).1).collect();
        let _ = writeln!(lines, "{key}\t{title}\t{author}\t{}\t{}", ids.len(), covered.len());
        let _ = writeln!(ids_of_decks, "{key}\t{}", ids.join(" "));
    }
    Ok([lines, ids_of_decks])
}
