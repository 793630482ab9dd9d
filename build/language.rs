//! Reads the translations that are not Fluent messages: titles of lessons and chapters, and pseudo-code.

use std::collections::BTreeMap;

/// What a language says of lessons.
#[derive(Default)]
pub struct Lessons {
    /// For each lesson or start its title, its one line, and the tag of the language that its text has.
    pub words: BTreeMap<String, [String; 3]>,
    /// Chapters of decks, and what they are called.
    pub chapters: BTreeMap<String, String>,
    /// Lines of pseudo-code, and how they are written in this language.
    pub code: BTreeMap<String, String>,
}

impl Lessons {
    /// All translations as one table, sorted by key.
    pub fn phrases(self) -> Vec<(String, String)> {
        let mut phrases = self.chapters;
        phrases.extend(self.code);
        phrases.extend(self.words.into_iter().map(|(slug, words)| (slug, words.join("\t"))));
        phrases.into_iter().collect()
    }
}

/// Reads `titles.txt`: a line `[chapter] words` for a chapter; for a lesson or start `name: title`, and indented below its one
/// line. Their texts are English until there is a file.
pub fn titles(source: &str) -> Result<Lessons, String> {
    let mut lessons = Lessons::default();
    let mut latest = None;
    for line in source.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#')) {
        let not_understood = || format!("titles.txt: \"{line}\" is not understood");
        if let Some(summary) = line.strip_prefix(' ') {
            let slug: String = latest.take().ok_or_else(not_understood)?;
            let words = lessons.words.get_mut(&slug).ok_or_else(not_understood)?;
            summary.trim().clone_into(&mut words[1]);
        } else if let Some((chapter, words)) = line.strip_prefix('[').and_then(|line| line.split_once("] ")) {
            lessons.chapters.insert(chapter.to_owned(), words.to_owned());
        } else {
            let (slug, title) = line.split_once(": ").ok_or_else(not_understood)?;
            let words = [title.to_owned(), String::new(), "en".to_owned()];
            if lessons.words.insert(slug.to_owned(), words).is_some() {
                return Err(format!("titles.txt: {slug} stands twice"));
            }
            latest = Some(slug.to_owned());
        }
    }
    Ok(lessons)
}

/// Reads `code.txt`, with a line `English | translated` for each line of code, however far that is indented. What is not
/// there stays English.
pub fn code(source: &str, code: &str) -> Result<BTreeMap<String, String>, String> {
    let lines = source.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let pair = |line: &'_ str| {
        let (english, own) =
            line.split_once(" | ").ok_or(format!("code.txt: \"{line}\" is not understood"))?;
        Ok((english.trim().to_owned(), own.trim().to_owned()))
    };
    let known = lines.map(pair).collect::<Result<BTreeMap<_, _>, String>>()?;
    let text = |line: &str| line.split('@').next().unwrap_or_default().trim_end().to_owned();
    let translated = |line: String| {
        let indent = line.len() - line.trim_start().len();
        let own = [&line[..indent], known.get(line.trim_start())?].concat();
        Some((line, own))
    };
    let lines: BTreeMap<String, String> = code.lines().map(text).filter_map(translated).collect();
    match known.keys().find(|english| !lines.keys().any(|line| line.trim_start() == **english)) {
        Some(english) => Err(format!("code.txt: no construction has the line \"{english}\"")),
        None => Ok(lines),
    }
}
