//! `course.toml`: the title of a course, the order of its lessons, the built-in lessons that it includes, and its
//! rules for homework.

use super::diagnostic::{Diagnostic, Severity, suggestion};
use super::lesson_files::LessonFile;
use super::paths::{covers, folded, slug_of, stem, with_slashes};
use super::weights::Weights;
use anyhow::{Result, anyhow};
use app::{FIRST_LESSON, Progress};
use paxoscope::lesson::public::SpeakerNotes;
use paxoscope::lesson::{Catalogue, Syllabus, decks};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use toml::Spanned;
use toml::de::{DeTable, Deserializer};

pub const FILE: &str = "course.toml";

/// The name of the Learn Paxos course in `built-in` and `graded`.
pub const LEARN_PAXOS: &str = "learn-paxos";

/// Each setting, with advice for a value that cannot be read.
const KEYS: [(&str, &str); 12] = [
    ("title", r#"Put text in quotes, as in title = "My course"."#),
    ("description", r#"Put text in quotes, as in description = "Three weeks of consensus"."#),
    ("order", r#"Write a list of names in quotes, as in order = ["week2", "week1"]."#),
    (
        "built-in",
        r#"Write built-in = "all", built-in = "none" or a list such as built-in = ["learn-paxos", "duel"]."#,
    ),
    ("subfolders", "Write subfolders = true or false, in lower case and without quotes."),
    ("private", r#"Write a list of files or folders in quotes, as in private = ["exam.md", "drafts"]."#),
    ("public", r#"Write a list of files or folders in quotes, as in public = ["week1.md", "slides"]."#),
    (
        "publish-speaker-notes",
        "Write publish-speaker-notes = true or false, in lower case and without quotes.",
    ),
    ("personal-test", "Write personal-test = true or false, in lower case and without quotes."),
    ("solutions", "Write solutions = true or false, in lower case and without quotes."),
    (
        "graded",
        r#"Write a list of names in quotes, as in graded = ["own"] or graded = ["week1", "learn-paxos"]."#,
    ),
    ("weights", WEIGHTS_ADVICE),
];
const WEIGHTS_ADVICE: &str = "End the file with [weights], and below it lines such as lessons = 40, for lessons, first-try, test and lab. All other settings go above it.";

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
struct Values {
    title: String,
    description: String,
    order: Vec<Spanned<String>>,
    built_in: Option<Spanned<Names>>,
    subfolders: bool,
    private: Vec<Spanned<String>>,
    public: Vec<Spanned<String>>,
    publish_speaker_notes: bool,
    personal_test: bool,
    solutions: Option<bool>,
    graded: Option<Vec<String>>,
    weights: Option<Weights>,
}

#[derive(Deserialize)]
#[serde(untagged, expecting = "expected \"all\", \"none\" or a list of names")]
enum Names {
    One(String),
    Many(Vec<String>),
}

pub struct Settings {
    folder: PathBuf,
    /// The file's text, if there is a file.
    text: Option<String>,
    values: Values,
}

/// The title of a course that has not set one: the name of its folder.
pub fn default_title(folder: &Path) -> String {
    let folder = folder.canonicalize().unwrap_or_else(|_| folder.to_owned());
    folder.file_name().map_or_else(|| "Paxos".to_owned(), |name| name.to_string_lossy().into_owned())
}

impl Settings {
    pub fn read(folder: &Path, diagnostics: &mut Vec<Diagnostic>) -> Result<Self> {
        let path = folder.join(FILE);
        let text = path.exists().then(|| crate::files::read(&path)).transpose()?;
        let settings = Settings { folder: folder.to_owned(), text, values: Values::default() };
        let values = settings.parse(diagnostics).map_err(|diagnostic| anyhow!("{diagnostic}"))?;
        Ok(Settings { values, ..settings })
    }

    /// As in front matter, keys ignore letter case. An unknown one is an error, but does not stop a preview.
    fn parse(&self, diagnostics: &mut Vec<Diagnostic>) -> Result<Values, Diagnostic> {
        let source = self.text.as_deref().unwrap_or_default();
        let explain = |error: toml::de::Error| {
            let at = error.span().unwrap_or_default().start;
            self.error(at, format!("{}. {}", error.message(), remedy(source, at, error.message())))
        };
        let mut table = DeTable::parse(source).map_err(explain)?;
        for (written, value) in std::mem::take(table.get_mut()) {
            let key = normalized(written.get_ref());
            let span = written.span();
            if advice(&key).is_none() {
                let hint = if value.get_ref().is_table() {
                    " Put the settings before any [table]."
                } else {
                    " Correct or remove it."
                };
                let nearest = suggestion(&key, KEYS.iter().map(|&(name, _)| name));
                let message = format!("Unknown setting \"{}\".{nearest}{hint}", written.get_ref());
                diagnostics.push(self.error(span.start, message));
            } else if table.get_mut().insert(Spanned::new(span.clone(), key.clone().into()), value).is_some()
            {
                return Err(
                    self.error(span.start, format!("\"{key}\" is set twice. Remove one of the lines."))
                );
            }
        }
        Values::deserialize(Deserializer::from(table)).map_err(explain)
    }

    pub fn has_subfolders(&self) -> bool {
        self.values.subfolders
    }

    pub fn speaker_notes(&self) -> SpeakerNotes {
        if self.values.publish_speaker_notes { SpeakerNotes::Included } else { SpeakerNotes::Omitted }
    }

    pub fn private_names(&self) -> Vec<String> {
        self.values.private.iter().map(|name| name.get_ref().clone()).collect()
    }

    pub fn declares_public(&self, path: &str) -> bool {
        self.values.public.iter().any(|name| covers(name.get_ref(), path))
    }

    /// A misspelt name in `private` would publish the file that was meant.
    pub fn check_names(&self, paths: &[String], diagnostics: &mut Vec<Diagnostic>) {
        for (names, severity) in
            [(&self.values.private, Severity::Error), (&self.values.public, Severity::Warning)]
        {
            let exists = |name: &str| {
                paths.iter().any(|path| covers(name, path))
                    || self.folder.join(name).read_dir().is_ok_and(|mut it| it.next().is_none())
            };
            for name in names.iter().filter(|name| !exists(name.get_ref())) {
                let nearest = suggestion(name.get_ref(), paths.iter().map(String::as_str));
                let message = format!("The course has no file or folder \"{}\".{nearest}", name.get_ref());
                diagnostics.push(self.diagnostic(severity, name.span().start, message));
            }
        }
    }

    pub fn graded(&self) -> Option<Vec<String>> {
        self.values.graded.clone()
    }

    pub fn weights(&self) -> Option<Weights> {
        self.values.weights
    }

    /// Whether `order` names a folder that contains a file.
    pub fn lists_folder_of(&self, file: &LessonFile) -> bool {
        let prefix = |name: &Spanned<String>| folded(name.get_ref().trim_end_matches('/')) + "/";
        self.values.order.iter().any(|name| folded(&file.path).starts_with(&prefix(name)))
    }

    /// Whether `order` names a file.
    pub fn lists(&self, file: &LessonFile) -> bool {
        self.values.order.iter().any(|name| names_file(name.get_ref(), file))
    }

    pub fn exists(&self) -> bool {
        self.text.is_some()
    }

    /// Applies the settings to the folder's lessons.
    pub fn syllabus(&self, own: &[LessonFile], diagnostics: &mut Vec<Diagnostic>) -> Syllabus {
        if !self.exists() {
            let message = format!(
                "There is no {FILE}, so the course is named after its folder. `paxoscope new` adds one."
            );
            diagnostics.push(Diagnostic::new(Severity::Warning, &self.folder.display().to_string(), message));
        }
        let one_line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        let mut syllabus = Syllabus::default();
        let title = Some(self.values.title.clone()).filter(|title| !title.trim().is_empty());
        syllabus.title = one_line(&title.unwrap_or_else(|| default_title(&self.folder)));
        syllabus.description = one_line(&self.values.description);
        syllabus.order = self.order(own, diagnostics);
        syllabus.built_in = self.built_in(diagnostics);
        syllabus.personal_test = self.values.personal_test;
        syllabus.hides_solutions = self.values.solutions == Some(false);
        syllabus
    }

    /// Returns the listed lessons, followed by the remaining files.
    fn order(&self, own: &[LessonFile], diagnostics: &mut Vec<Diagnostic>) -> Vec<String> {
        let known: Vec<&str> = own
            .iter()
            .map(|file| &*file.slug)
            .chain(Catalogue::default().lessons().map(|entry| entry.slug))
            .collect();
        let mut order: Vec<&str> = Vec::new();
        let mut named: Vec<&str> = Vec::new();
        for spanned in &self.values.order {
            let name = spanned.get_ref();
            let slug = slug_of(name);
            let at = spanned.span().start;
            let prefix = folded(name.trim_end_matches('/')) + "/";
            let chapter: Vec<&str> = own
                .iter()
                .filter(|file| folded(&file.path).starts_with(&prefix))
                .map(|file| &*file.slug)
                .collect();
            let exact = || known.iter().copied().find(|candidate| *candidate == slug && chapter.is_empty());
            let file = || own.iter().find(|file| names_file(name, file)).map(|file| &*file.slug);
            let any_case = || {
                known
                    .iter()
                    .copied()
                    .find(|candidate| candidate.eq_ignore_ascii_case(&slug) && chapter.is_empty())
            };
            match exact().or_else(file).or_else(any_case) {
                Some(slug) if named.contains(&slug) => {
                    diagnostics.push(self.error(at, format!("\"{name}\" is listed twice.")));
                }
                Some(slug) => {
                    order.retain(|other| *other != slug);
                    order.push(slug);
                    named.push(slug);
                }
                // A draft keeps its place until it is ready.
                None if diagnostics.iter().any(|diagnostic| self.withholds(diagnostic, &slug)) => {}
                None if chapter.is_empty() => {
                    let hint = name_hint("order", name, known.iter().copied());
                    diagnostics.push(self.error(
                        at,
                        format!(
                            "\"{name}\" is neither a file that is published nor a built-in lesson.{hint}"
                        ),
                    ));
                }
                None => {}
            }
            order.extend(chapter);
        }
        let mut seen = BTreeSet::new();
        order
            .into_iter()
            .chain(own.iter().map(|file| &*file.slug))
            .filter(|slug| seen.insert(*slug))
            .map(str::to_owned)
            .collect()
    }

    /// Whether a diagnostic says that the author keeps the file with this slug private.
    fn withholds(&self, diagnostic: &Diagnostic, slug: &str) -> bool {
        let path = Path::new(diagnostic.file()).strip_prefix(&self.folder);
        let is_named = |path: &Path| path.ancestors().any(|entry| slug_of(&with_slashes(entry)) == slug);
        diagnostic.severity == Severity::Note && path.is_ok_and(is_named)
    }

    /// Returns the slugs that `built-in` selects, or `None` for all.
    fn built_in(&self, diagnostics: &mut Vec<Diagnostic>) -> Option<BTreeSet<String>> {
        let value = self.values.built_in.as_ref()?;
        let names = match value.get_ref() {
            Names::One(name) => std::slice::from_ref(name),
            Names::Many(names) => names,
        };
        let mut slugs = BTreeSet::new();
        for name in names.iter().filter(|name| !name.eq_ignore_ascii_case("none")) {
            let selected = built_in_lessons(&name.to_lowercase());
            if selected.is_empty() {
                let groups: Vec<&str> =
                    [LEARN_PAXOS].into_iter().chain(decks().iter().map(|deck| deck.key)).collect();
                let hint = name_hint(
                    "built-in",
                    name,
                    groups.iter().copied().chain(Catalogue::default().lessons().map(|entry| entry.slug)),
                );
                let message = format!(
                    "\"{name}\" is not all, none, {} or the name of a built-in lesson.{hint}",
                    groups.join(", ")
                );
                diagnostics.push(self.error(value.span().start, message));
            }
            slugs.extend(selected.into_iter().map(str::to_owned));
        }
        (slugs.len() < Catalogue::default().lessons().count()).then_some(slugs)
    }

    fn error(&self, offset: usize, message: String) -> Diagnostic {
        self.diagnostic(Severity::Error, offset, message)
    }

    fn diagnostic(&self, severity: Severity, offset: usize, message: String) -> Diagnostic {
        let diagnostic = Diagnostic::new(severity, &self.folder.join(FILE).display().to_string(), message);
        diagnostic.at_offset(self.text.as_deref().unwrap_or_default(), offset)
    }
}

/// Returns the slugs of a group of built-in lessons, or of a single one.
fn built_in_lessons(name: &str) -> Vec<&'static str> {
    if name == LEARN_PAXOS {
        return Progress::default()
            .learning_path(Catalogue::default())
            .iter()
            .map(|lesson| lesson.entry.slug)
            .chain([FIRST_LESSON])
            .collect();
    }
    Catalogue::default()
        .lessons()
        .filter(|entry| ["all", entry.deck, entry.slug].contains(&name))
        .map(|entry| entry.slug)
        .collect()
}

fn names_file(name: &str, file: &LessonFile) -> bool {
    slug_of(name) == file.slug || folded(stem(name)) == folded(stem(&file.path))
}

fn normalized(key: &str) -> String {
    key.trim().to_lowercase().replace(['_', ' '], "-")
}

fn advice(key: &str) -> Option<&'static str> {
    KEYS.iter().find(|(name, _)| *name == key).map(|&(_, advice)| advice)
}

/// Returns advice for an unknown name in a setting, which may be a whole list in one pair of quotes.
fn name_hint<'a>(key: &str, name: &str, known: impl Iterator<Item = &'a str>) -> String {
    advice(key)
        .filter(|_| name.contains([',', ';']))
        .map_or_else(|| suggestion(&slug_of(name), known), |hint| format!(" {hint}"))
}

/// Returns advice for an error at an offset.
fn remedy(source: &str, at: usize, message: &str) -> &'static str {
    let line_end =
        source.get(at..).and_then(|rest| rest.find('\n')).map_or(source.len(), |length| at + length);
    let entry = source[..line_end].lines().rev().find_map(|line| line.split_once(['=', ':']));
    if message.contains("duplicate") {
        "Remove one of the lines."
    } else if source[..line_end].to_lowercase().contains("[weights]") {
        WEIGHTS_ADVICE
    } else if message.contains("escape") || message.contains("unicode") {
        "Double the backslash, or put the text in single quotes."
    } else {
        let of_value =
            entry.filter(|_| !message.contains("`=`")).and_then(|(key, _)| advice(&normalized(key)));
        of_value.unwrap_or(r#"Write each setting as key = value, as in title = "My course"."#)
    }
}
