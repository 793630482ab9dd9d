//! The patterns of paths in Jekyll's configuration. Jekyll matches them with Ruby's `File.fnmatch?`, and also as plain prefixes.

use glob::MatchOptions;

#[derive(Clone)]
pub struct Pattern {
    /// The pattern as written, without a leading `/` or `./`.
    text: String,
    /// Its readings as a glob.
    globs: Vec<glob::Pattern>,
}

impl Pattern {
    pub fn new(written: &str) -> Self {
        let text = written.trim_start_matches("./").trim_start_matches('/');
        let name = text.trim_end_matches('/');
        // Whoever writes `**/x` means the top folder too.
        let readings =
            choices(name).into_iter().flat_map(|name| [as_glob(&name), as_glob(&name.replace("**/", ""))]);
        Pattern {
            text: text.to_owned(),
            globs: readings.flat_map(|glob| glob::Pattern::new(&glob)).collect(),
        }
    }

    /// Whether the pattern matches a path, or its start. `*` also matches slashes.
    pub fn matches(&self, path: &str) -> bool {
        path.starts_with(&self.text) || self.globs.iter().any(|glob| glob.matches(path.trim_end_matches('/')))
    }

    /// Whether the pattern matches a path or one of its folders.
    pub fn covers(&self, path: &str) -> bool {
        with_folders(path).any(|entry| self.matches(entry))
    }

    /// Like [`Pattern::covers`], but `*` stays within one name, as in Ruby's `Dir.glob`.
    pub fn covers_strictly(&self, path: &str) -> bool {
        let options = MatchOptions { require_literal_separator: true, ..MatchOptions::new() };
        let matches = |entry: &str| {
            self.globs.iter().any(|glob| glob.matches_with(entry.trim_end_matches('/'), options))
        };
        path.starts_with(&self.text) || with_folders(path).any(matches)
    }
}

/// Returns `a/`, `a/b/` and `a/b/c` for `a/b/c`.
pub fn with_folders(path: &str) -> impl Iterator<Item = &str> {
    path.split_inclusive('/').scan(0, |end, name| {
        *end += name.len();
        Some(&path[..*end])
    })
}

/// Expands the first `{a,b}` of a pattern.
fn choices(pattern: &str) -> Vec<String> {
    let parts = pattern.split_once('{').and_then(|(before, rest)| Some((before, rest.split_once('}')?)));
    let Some((before, (list, after))) = parts else { return vec![pattern.to_owned()] };
    list.split(',').map(|choice| [before, choice, after].concat()).collect()
}

/// Translates Ruby's syntax. Any further `{a,b}` becomes `*`, which matches more.
fn as_glob(pattern: &str) -> String {
    let mut glob = String::new();
    let mut characters = pattern.chars();
    while let Some(character) = characters.next() {
        let is_choice = character == '{' && characters.as_str().contains('}');
        if is_choice {
            characters.find(|other| *other == '}');
        }
        match character {
            _ if is_choice || character == '*' => glob.extend((!glob.ends_with('*')).then_some('*')),
            '\\' => glob.extend(characters.next().map(|escaped| glob::Pattern::escape(&escaped.to_string()))),
            '^' if glob.ends_with('[') => glob.push('!'),
            _ => glob.push(character),
        }
    }
    glob
}
