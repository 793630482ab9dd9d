//! A note's front matter as other tools read it. The lesson parser reads it too, but more leniently and only as text.

use super::generator::config::{self, is_false, is_true};
use paxoscope::lesson::{LessonError, SourceInfo, parse};
use regex_lite::Regex;
use serde_json::Value;
use std::sync::LazyLock;

pub struct FrontMatter {
    /// The entries, or null if there is no valid YAML.
    pub values: Value,
    /// The offset at which the body starts.
    end: usize,
}

impl FrontMatter {
    pub fn read(source: &str) -> Self {
        static BLOCK: LazyLock<Regex> = LazyLock::new(|| {
            Regex::new(r"(?msR)\A---[ \t]*\r?\n(.*?)^(?:---|\.\.\.)[ \t]*$\r?\n?")
                .expect("a valid expression")
        });
        let block = BLOCK.captures(source);
        let values = block.as_ref().and_then(|block| config::yaml(&block[1]).ok()).filter(Value::is_object);
        FrontMatter { values: values.unwrap_or_default(), end: block.map_or(0, |block| block[0].len()) }
    }

    /// The entry that keeps the file private in any reading.
    pub fn privacy_flag(&self, source: &str, source_info: &SourceInfo) -> Option<String> {
        let unparsed = if self.values.is_null() { source } else { &source[self.end..] };
        self.parsed_flag(source_info).or_else(|| stray_flag(unparsed))
    }

    fn parsed_flag(&self, source_info: &SourceInfo) -> Option<String> {
        ["publish", "published", "draft", "private"].into_iter().find_map(|key| {
            let is_private = |value: &Value| {
                if key.starts_with("publish") {
                    is_false(value) || value == "0"
                } else {
                    is_true(value) || value == "1"
                }
            };
            let lenient = source_info.metadata.get(key).map(|text| Value::from(&**text));
            let strict = self.values.get(key).filter(|value| !value.is_null()).cloned();
            let value = [lenient, strict].into_iter().flatten().find(is_private)?;
            Some(format!("{key}: {}", config::text(&value)?))
        })
    }

    /// Rewrites a note whose front matter is valid YAML but means something else here, such as `protocol: TCP`. Only its title,
    /// summary and order remain. Returns the new source, and the error that the old one had.
    pub fn salvage(&self, source: &str) -> Option<(String, Option<LessonError>)> {
        const KEPT: [&str; 8] =
            ["title", "summary", "description", "chapter", "permalink", "nav_order", "weight", "order"];
        let entries = self.values.as_object()?;
        let (written, body) = source.split_at(self.end);
        let describes_cluster = ["proposers", "acceptors"].iter().any(|key| entries.contains_key(*key));
        if describes_cluster || !SourceInfo::read(&format!("---\n---\n{body}")).is_note {
            return None;
        }
        let error = parse("", written).err();
        let (_, rest) = SourceInfo::split(written);
        let is_recognized = rest.is_empty();
        if error.is_none() && is_recognized {
            return None;
        }
        let entry = |key: &str| Some(format!("{key}: {}\n", Value::from(config::text(entries.get(key)?)?)));
        let kept: String = KEPT.into_iter().filter_map(entry).collect();
        // The body keeps its line numbers.
        let padding = "\n".repeat(written.lines().count().saturating_sub(kept.lines().count() + 2));
        Some((format!("---\n{kept}{padding}---\n{body}"), error))
    }
}

/// Finds a flag in front matter that is invalid, follows a comment or a title, or is written in TOML or JSON.
fn stray_flag(text: &str) -> Option<String> {
    static FLAG: LazyLock<Regex> = LazyLock::new(|| {
        let is = r#"["']?\s*[:=]+\s*["']?"#;
        let flag = format!("(?:draft|private){is}(?:true|yes|on)|publish(?:ed)?{is}(?:false|no|off)");
        Regex::new(&format!(
            r#"(?i)(?:^|^<!--|^\{{|^\{{.*,)\s*(["']?(?:{flag})["']?)\s*(?:$|-->|[#}}]|,\s*(?:$|"))"#
        ))
        .expect("a valid expression")
    });
    // Further down, it is more likely an example.
    let is_in_head = |line: &&str| !["```", "~~~", "## "].iter().any(|start| line.starts_with(start));
    let before_indented_code = ["\n\n    ", "\r\n\r\n    "].iter().filter_map(|start| text.find(start)).min();
    let mut head = text[..before_indented_code.unwrap_or(text.len())]
        .split(['\n', '\r'])
        .map(str::trim)
        .take_while(is_in_head);
    head.find_map(|line| Some(FLAG.captures(line)?[1].to_owned()))
}
