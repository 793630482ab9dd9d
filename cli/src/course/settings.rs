//! `course.toml`: the title of a course, the order of its lessons, the built-in lessons that it includes, and its
//! rules for homework.

use super::diagnostic::{Diagnostic, Severity, suggestion};
use super::lesson_files::slug_of;
use anyhow::{Result, anyhow};
use paxoscope::app::{FIRST_LESSON, Progress, learning_path};
use paxoscope::lesson::{Syllabus, decks, index};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use toml::Spanned;

pub const FILE: &str = "course.toml";

/// The name of the Learn Paxos course in `built-in`.
const LEARN_PAXOS: &str = "learn-paxos";

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
struct Values {
    title: String,
    description: String,
    order: Vec<Spanned<String>>,
    built_in: Option<Spanned<Names>>,
    personal_test: bool,
    solutions: Option<bool>,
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
    pub fn read(folder: &Path) -> Result<Self> {
        let path = folder.join(FILE);
        let text = path.exists().then(|| crate::files::read(&path)).transpose()?;
        let source = text.as_deref().unwrap_or_default();
        let values = toml::from_str(source).map_err(|error| {
            let hint = if error.message().contains("expected a boolean") {
                ". Write true or false, without quotes."
            } else if error.message().contains("string") {
                ". Put text in quotes, as in title = \"My course\"."
            } else {
                ""
            };
            let diagnostic = Diagnostic::new(
                Severity::Error,
                &path.display().to_string(),
                error.message().to_owned() + hint,
            );
            anyhow!("{}", diagnostic.at_offset(source, error.span().unwrap_or_default().start))
        })?;
        Ok(Settings { folder: folder.to_owned(), text, values })
    }

    pub fn exists(&self) -> bool {
        self.text.is_some()
    }

    /// Applies the settings to the slugs of the folder's lessons.
    pub fn syllabus(&self, own: &[&str], diagnostics: &mut Vec<Diagnostic>) -> Syllabus {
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
    fn order(&self, own: &[&str], diagnostics: &mut Vec<Diagnostic>) -> Vec<String> {
        let known: Vec<&str> = own.iter().copied().chain(index().map(|entry| entry.slug)).collect();
        let mut order = Vec::new();
        for name in &self.values.order {
            let (slug, at) = (slug_of(name.get_ref()), name.span().start);
            if order.contains(&slug) {
                diagnostics.push(self.error(at, format!("\"{name}\" is listed twice.")));
            } else if known.contains(&&*slug) {
                order.push(slug);
            } else {
                let hint = suggestion(&slug, known.iter().copied());
                diagnostics.push(self.error(
                    at,
                    format!("\"{name}\" is neither a file in this folder nor a built-in lesson.{hint}"),
                ));
            }
        }
        let rest: Vec<String> =
            own.iter().map(|slug| (*slug).to_owned()).filter(|slug| !order.contains(slug)).collect();
        order.extend(rest);
        order
    }

    /// Returns the slugs that `built-in` selects, or `None` for all.
    fn built_in(&self, diagnostics: &mut Vec<Diagnostic>) -> Option<BTreeSet<String>> {
        let value = self.values.built_in.as_ref()?;
        let names = match value.get_ref() {
            Names::One(name) => std::slice::from_ref(name),
            Names::Many(names) => names,
        };
        let mut slugs = BTreeSet::new();
        for name in names.iter().filter(|name| *name != "none") {
            let selected = built_in_lessons(name);
            if selected.is_empty() {
                let groups: Vec<&str> =
                    [LEARN_PAXOS].into_iter().chain(decks().iter().map(|deck| deck.key)).collect();
                let hint = suggestion(name, groups.iter().copied().chain(index().map(|entry| entry.slug)));
                let message = format!(
                    "\"{name}\" is not all, none, {} or the name of a built-in lesson.{hint}",
                    groups.join(", ")
                );
                diagnostics.push(self.error(value.span().start, message));
            }
            slugs.extend(selected.into_iter().map(str::to_owned));
        }
        (slugs.len() < index().count()).then_some(slugs)
    }

    fn error(&self, offset: usize, message: String) -> Diagnostic {
        let diagnostic =
            Diagnostic::new(Severity::Error, &self.folder.join(FILE).display().to_string(), message);
        diagnostic.at_offset(self.text.as_deref().unwrap_or_default(), offset)
    }
}

/// Returns the slugs of a group of built-in lessons, or of a single one.
fn built_in_lessons(name: &str) -> Vec<&'static str> {
    if name == LEARN_PAXOS {
        return learning_path(&Progress::default())
            .iter()
            .map(|it| it.entry.slug)
            .chain([FIRST_LESSON])
            .collect();
    }
    index().filter(|entry| ["all", entry.deck, entry.slug].contains(&name)).map(|entry| entry.slug).collect()
}
