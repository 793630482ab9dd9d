//! The `show` block, which says what an item puts on the stage.

use super::Located;
use crate::LessonError;
use crate::source::Span;
use strum::VariantNames as _;

/// The key whose value is the item's address.
#[derive(Clone, Copy, Debug, PartialEq, strum::EnumString, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "lowercase")]
pub enum Subject {
    Lesson,
    Run,
    Sandbox,
    Compare,
    Simulate,
    /// A beat of a construction.
    Build,
    /// *Play a role*, or the rules.
    Page,
    /// It is recognized only to be refused.
    Lecture,
}

#[derive(Clone, Copy, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "lowercase")]
pub enum Setting {
    From,
    To,
    Pace,
    View,
    Slot,
    /// The node whose view is shown.
    As,
}

/// The block's `key: value` lines, as written. A slide of text has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Show(pub(super) Vec<Located>);

fn key_and_value(entry: &Located) -> (Located, Located) {
    let line = Span::within(&entry.text, 0..entry.text.len()).without_comment().text;
    let (key, value) = line.split_once(':').unwrap_or((line, ""));
    let piece =
        |text: &str| Located { text: text.trim().trim_matches(['"', '\'']).to_owned(), line: entry.line };
    (piece(&key.to_lowercase()), piece(value))
}

impl Show {
    pub fn new(subject: Subject, address: &str) -> Self {
        Show(vec![format!("{}: {address}", <&str>::from(subject)).into()])
    }

    /// Checks the keys, and returns the subject with its address.
    pub fn subject(&self) -> Result<Option<(Subject, Located)>, LessonError> {
        let known = [Subject::VARIANTS, Setting::VARIANTS].concat();
        let mut subject = None;
        let mut seen = Vec::new();
        for (key, value) in self.0.iter().map(key_and_value).filter(|(key, _)| !key.text.is_empty()) {
            if !known.contains(&key.text.as_str()) {
                return Err(key.error("lecture-unknown-key"));
            }
            if let Ok(kind) = key.text.parse()
                && subject.replace((kind, value)).is_some()
            {
                return Err(key.error("lecture-one-subject"));
            }
            if seen.contains(&key) {
                return Err(key.error("lesson-key-twice"));
            }
            seen.push(key);
        }
        // The algorithm and the proof need no run of their own.
        let settings = 1 + usize::from(self.get(Setting::Slot).is_some());
        let is_only_view = seen.len() == settings && self.get(Setting::View).is_some();
        match self.0.first().filter(|_| !is_only_view) {
            Some(first) if subject.is_none() => Err(first.error("lecture-one-subject")),
            _ => Ok(subject),
        }
    }

    pub fn get(&self, setting: Setting) -> Option<Located> {
        let name: &str = setting.into();
        self.0.iter().map(key_and_value).find(|(key, _)| key.text == name).map(|(_, value)| value)
    }

    pub fn remove_comments(&mut self) {
        for entry in &mut self.0 {
            entry.text =
                Span::within(&entry.text, 0..entry.text.len()).without_comment().trim().text.to_owned();
        }
        self.0.retain(|entry| !entry.text.is_empty());
    }

    /// Sets or removes a setting.
    pub fn set(&mut self, setting: Setting, value: Option<&str>) {
        let name: &str = setting.into();
        self.0.retain(|entry| key_and_value(entry).0.text != name);
        self.0.extend(value.map(|value| format!("{name}: {value}").into()));
    }
}
