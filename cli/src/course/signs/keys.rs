//! Finds the keys about publishing, drafts or visibility that Paxoscope does not know, or whose value it does not.

use super::{Sign, quoted};
use jiff::Timestamp;
use paxoscope::lesson::public::markdown::regex;
use regex_lite::Regex;
use std::sync::LazyLock;

/// An entry in YAML, TOML or JSON, or a header as Pelican and Logseq write it.
static ENTRY: LazyLock<Regex> = LazyLock::new(|| regex(r#"^[\s{-]*["']?([\w.-]+)["']?\s*(?:::?|=)\s*(.*)$"#));

pub fn unknown_keys(source: &str) -> Vec<Sign> {
    let mut signs = Vec::new();
    // The indentation of a key whose value is a text of several lines.
    let mut text_block = None;
    for (index, line) in head(source).into_iter().enumerate() {
        let indentation = line.len() - line.trim_start().len();
        text_block = text_block.filter(|outer| indentation > *outer || line.trim().is_empty());
        let Some(entry) = ENTRY.captures(line).filter(|_| text_block.is_none()) else { continue };
        text_block = entry[2].starts_with(['|', '>']).then_some(indentation);
        if may_hide(&entry[1], &entry[2]) {
            let message = format!("Paxoscope does not know whether {} keeps a file private.", quoted(line));
            signs.push(Sign { line: index + 1, message });
        }
    }
    signs
}

/// The lines of the front matter, in any syntax.
fn head(source: &str) -> Vec<&str> {
    let lines: Vec<&str> = source.lines().collect();
    let blank = lines.iter().take_while(|line| line.trim().is_empty()).count();
    let closers: &[&str] = match lines.get(blank).map(|line| line.trim()) {
        Some("---") => &["---", "..."],
        Some("+++") => &["+++"],
        Some("{") => &["}"],
        _ => {
            let headers = lines.into_iter().take_while(|line| ENTRY.is_match(line));
            // A sentence can start like a header.
            return headers.map(|line| if line.split_whitespace().count() > 3 { "" } else { line }).collect();
        }
    };
    let length = lines[blank + 1..].iter().position(|line| closers.contains(&line.trim_end()));
    lines[..length.map_or(0, |length| blank + 1 + length)].to_vec()
}

fn may_hide(key: &str, value: &str) -> bool {
    // One file's `share: true` means that the others are private.
    static OPT_IN: LazyLock<Regex> = LazyLock::new(|| {
        regex(
            r"publish(?:$|[^e]|ed$)|(?:^|-)(?:public|shared?|visible|visibility|listed|access|render|release[d]?$)(?:$|-)|expir|embargo",
        )
    });
    static OPT_OUT: LazyLock<Regex> = LazyLock::new(|| {
        regex(
            r"draft|entwurf|hidden|invisible|privat|geheim|secret|confidential|unlisted|headless|password|protected|instructor-?only|^(?:hide|exclude|ignore|skip|wip|internal|_build)$",
        )
    });
    static PRIVATE_STATE: LazyLock<Regex> = LazyLock::new(|| {
        regex(r"\b(?:draft|entwurf|private?|hidden|unpublished|unlisted|secret|internal)\b")
    });
    let key = key.to_lowercase().replace('.', "-");
    let key = if key == "_build" { key } else { key.replace('_', "-") };
    let value =
        value.split(" #").next().unwrap_or_default().trim_matches([' ', '"', '\'', ',']).to_lowercase();
    let is_true = ["true", "yes", "on", "1"].contains(&&*value);
    let is_false = ["false", "no", "off", "0"].contains(&&*value);
    match &*key {
        // Web clippers note when their source was published.
        "published" | "date-published" => !is_true && !value.is_empty() && !is_past(&value),
        "publish-date" | "publishdate" | "release-date" => !is_past(&value),
        "publish" => !is_true,
        "status" | "state" | "stage" => PRIVATE_STATE.is_match(&value),
        // MkDocs lists parts of the page's frame here.
        "hide" => is_true,
        "draft" | "private" if value.is_empty() => false,
        _ => OPT_IN.is_match(&key) || OPT_OUT.is_match(&key) && !is_false,
    }
}

/// Whether a text has a year or a date that is not in the future.
fn is_past(text: &str) -> bool {
    static DATE: LazyLock<Regex> = LazyLock::new(|| regex(r"\d{4}(?:-\d\d-\d\d)?"));
    let today = Timestamp::now().to_string();
    DATE.find(text).is_some_and(|date| date.as_str() <= today.as_str())
}
