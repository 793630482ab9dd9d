//! Reads the translations that are not Fluent messages: titles of lessons and chapters, and pseudo-code.

use std::collections::{BTreeMap, BTreeSet};

/// Translations, by the English chapter name, line of code or lesson's slug.
pub(super) type Phrases = BTreeMap<String, String>;

/// Parses a language's `titles.txt` and `code.txt`.
pub(super) fn parse(titles: &str, code: &str) -> Result<Phrases, String> {
    let mut phrases = parse_titles(titles)?;
    phrases.extend(parse_code(code)?);
    Ok(phrases)
}

/// Parses `titles.txt`. A chapter has a line `[chapter] translation`. A lesson or scenario has a line `slug: title`,
/// followed by its indented summary.
fn parse_titles(source: &str) -> Result<Phrases, String> {
    let mut phrases = Phrases::new();
    let mut latest = None;
    for line in source.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#')) {
        let not_understood = || format!("titles.txt: \"{line}\" is not understood");
        if let Some(summary) = line.strip_prefix(' ') {
            *latest.take().and_then(|slug| phrases.get_mut(slug)).ok_or_else(not_understood)? +=
                summary.trim();
        } else if let Some((chapter, name)) = line.strip_prefix('[').and_then(|line| line.split_once("] ")) {
            phrases.insert(chapter.to_owned(), name.to_owned());
        } else {
            let (slug, title) = line.split_once(": ").ok_or_else(not_understood)?;
            if phrases.insert(slug.to_owned(), format!("{title}\t")).is_some() {
                return Err(format!("titles.txt: {slug} is listed twice"));
            }
            latest = Some(slug);
        }
    }
    Ok(phrases)
}

/// Parses `code.txt`, which has a line `English | translated` for each line of code, ignoring indentation. Lines that
/// are not listed stay in English.
fn parse_code(source: &str) -> Result<Phrases, String> {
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
    let lines: Phrases = super::code_lines().map(text).filter_map(translated).collect();
    let used: BTreeSet<&str> = lines.keys().map(|line| line.trim_start()).collect();
    match known.keys().find(|english| !used.contains(english.as_str())) {
        Some(english) => Err(format!("code.txt: no protocol has the line \"{english}\"")),
        None => Ok(lines),
    }
}
