//! Writes a lecture as Markdown.

use super::{Lecture, LectureItem, OwnQuestion, VERSION, VERSION_KEY};
use std::fmt::{self, Display, Formatter};

impl Display for Lecture {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        writeln!(f, "---\n{VERSION_KEY}: {VERSION}")?;
        for (key, value) in [("title", &self.title), ("summary", &self.summary)] {
            if !value.is_empty() {
                // A JSON string is also a YAML string.
                writeln!(f, "{key}: {}", serde_json::json!(value))?;
            }
        }
        writeln!(f, "{}---", self.other_keys)?;
        paragraph(f, &self.guide)?;
        self.items.iter().try_for_each(|item| item.fmt(f))
    }
}

impl Display for LectureItem {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        writeln!(f, "\n## {}", self.heading())?;
        let settings: Vec<&str> = self.show.0.iter().map(|entry| entry.text.as_str()).collect();
        if !settings.is_empty() {
            fenced(f, "show", &settings.join("\n"))?;
        }
        paragraph(f, &self.text)?;
        for rewording in &self.rewordings {
            fenced(f, &format!("reword {}", rewording.target.text), &rewording.text)?;
        }
        self.questions.iter().try_for_each(|question| question.fmt(f))?;
        if !self.notes.is_empty() {
            fenced(f, "notes", &self.notes)?;
        }
        Ok(())
    }
}

impl Display for OwnQuestion {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let marked = |mark: &str, text: &str| (!text.is_empty()).then(|| format!("{mark} {text}"));
        let mut lines = vec![self.text.clone()];
        for choice in &self.choices {
            lines.push(format!("{} {}", if choice.is_right { "+" } else { "-" }, choice.text));
            lines.extend(marked(">", &choice.consequence));
        }
        lines.extend(marked("=", &self.explanation));
        fenced(f, "ask", &lines.join("\n"))?;
        paragraph(f, &self.conclusion)
    }
}

fn paragraph(f: &mut Formatter<'_>, text: &str) -> fmt::Result {
    if text.is_empty() { Ok(()) } else { writeln!(f, "\n{text}") }
}

/// Writes a block whose fence is longer than any within it.
fn fenced(f: &mut Formatter<'_>, language: &str, content: &str) -> fmt::Result {
    let longest = content.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest.max(2) + 1);
    writeln!(f, "\n{fence}{language}\n{content}\n{fence}")
}
