//! Reads the translations that are not Fluent messages: titles of lessons and chapters, and pseudo-code.

use std::collections::BTreeMap;

/// A language's translations of lesson titles, chapter names and pseudo-code.
#[derive(Default)]
pub struct Lessons {
    /// The title and summary of each lesson or scenario whose text is not translated, by slug.
    pub titles: BTreeMap<String, [String; 2]>,
    /// Translated chapter names, by English name.
    pub chapters: BTreeMap<String, String>,
    /// Translated lines of pseudo-code, by English line.
    pub code: BTreeMap<String, String>,
}

impl Lessons {
    /// Returns all translations as one table, sorted by key.
    pub fn phrases(self) -> Vec<(String, String)> {
        let mut phrases = self.chapters;
        phrases.extend(self.code);
        phrases.extend(self.titles.into_iter().map(|(slug, columns)| (slug, columns.join("\t"))));
        phrases.into_iter().collect()
    }
}

/// Parses `titles.txt`. A chapter has a line `[chapter] translation`. A lesson or scenario has a line `slug: title`,
/// followed by its indented summary.
pub fn titles(source: &str) -> Result<Lessons, String> {
    let mut lessons = Lessons::default();
    let mut latest = None;
    for line in source.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#')) {
        let not_understood = || format!("titles.txt: \"{line}\" is not understood");
        if let Some(summary) = line.strip_prefix(' ') {
            let slug: String = latest.take().ok_or_else(not_understood)?;
            let columns = lessons.titles.get_mut(&slug).ok_or_else(not_understood)?;
            summary.trim().clone_into(&mut columns[1]);
        } else if let Some((chapter, name)) = line.strip_prefix('[').and_then(|line| line.split_once("] ")) {
            lessons.chapters.insert(chapter.to_owned(), name.to_owned());
        } else {
            let (slug, title) = line.split_once(": ").ok_or_else(not_understood)?;
            let columns = [title.to_owned(), String::new()];
            if lessons.titles.insert(slug.to_owned(), columns).is_some() {
                return Err(format!("titles.txt: {slug} is listed twice"));
            }
            latest = Some(slug.to_owned());
        }
    }
    Ok(lessons)
}

/// Parses `code.txt`, which has a line `English | translated` for each line of code, ignoring indentation. Lines that
/// are not listed stay in English.
pub fn code(source: &str, code: &str) -> Result<BTreeMap<String, String>, String> {
    let lines = source.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let pair = |line: &'_ str| {
        let (english, translation) =
            line.split_once(" | ").ok_or(format!("code.txt: \"{line}\" is not understood"))?;
        Ok((english.trim().to_owned(), translation.trim().to_owned()))
    };
    let known = lines.map(pair).collect::<Result<BTreeMap<_, _>, String>>()?;
    let text = |line: &str| line.split('@').next().unwrap_or_default().trim_end().to_owned();
    let translated = |line: String| {
        let indent = line.len() - line.trim_start().len();
        let translation = [&line[..indent], known.get(line.trim_start())?].concat();
        Some((line, translation))
    };
    let lines: BTreeMap<String, String> = code.lines().map(text).filter_map(translated).collect();
    match known.keys().find(|english| !lines.keys().any(|line| line.trim_start() == **english)) {
        Some(english) => Err(format!("code.txt: no protocol has the line \"{english}\"")),
        None => Ok(lines),
    }
}
