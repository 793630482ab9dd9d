//! Reads the lists of built-in lessons and scenarios. The lessons themselves are embedded as text; `src/lesson` parses them.

use std::collections::BTreeSet;

/// A lesson file.
pub struct Lesson {
    /// The name in URLs, which is also the file's stem.
    pub slug: String,
    /// The Markdown source.
    pub source: String,
}

/// Returns the slugs in a list of lessons, in order.
pub fn names(list: &str) -> impl Iterator<Item = &str> {
    list.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'))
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
