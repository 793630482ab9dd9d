//! Finds and replaces the passages of a lesson that a lecture can reword. Scripts and answers are not among them, so a
//! reworded lesson still plays and still gets our corrections.

use super::read::{fence_content, heading_text};
use crate::editing::blocks;
use crate::parsing::front;
use crate::parsing::structure::{BlockKind, Extent, Fence};
use protocol::saturating_u32;
use std::fmt;
use std::ops::Range;
use text::say;

#[derive(Clone, Copy, Debug, PartialEq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase", ascii_case_insensitive)]
enum Kind {
    Introduction,
    Title,
    Text,
    Question,
    Explanation,
    Notes,
}

/// A passage within a part, such as its second text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Passage {
    kind: Kind,
    /// Among those of its kind, from 1.
    number: usize,
}

impl Passage {
    /// Parses `title` or `text 2`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (kind, number) = text.split_once(' ').unwrap_or((text, "1"));
        Some(Passage { kind: kind.parse().ok()?, number: number.parse().ok()? })
    }

    pub fn label(self) -> String {
        let kind: &str = self.kind.into();
        say("lecture-passage", &[("kind", kind.into()), ("number", saturating_u32(self.number).into())])
    }
}

impl fmt::Display for Passage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind.into())?;
        if self.number == 1 { Ok(()) } else { write!(f, " {}", self.number) }
    }
}

/// A passage in a lesson's source.
#[derive(Clone, Debug, PartialEq)]
pub struct Wording {
    pub part: usize,
    pub passage: Passage,
    /// The lesson's own words.
    pub original: String,
    pub replacement: Option<String>,
    /// The indices of its lines.
    lines: Range<usize>,
}

/// Returns a lesson's passages in order.
pub fn passages(source: &str) -> Vec<Wording> {
    let source = front::normalize(source);
    let lines: Vec<&str> = source.lines().collect();
    let (_, extents) = blocks(&source);
    let is_prose = |block: &Extent| block.kind == BlockKind::Prose;
    let mut found: Vec<Wording> = Vec::new();
    let mut parts_begun = 0_usize;
    for group in extents.chunk_by(|a, b| is_prose(a) && is_prose(b)) {
        let range = group[0].lines.start() - 1..*group[group.len() - 1].lines.end();
        let Some(block) = lines.get(range.clone()) else { continue };
        if group[0].kind == BlockKind::Heading || parts_begun == 0 && !is_prose(&group[0]) {
            parts_begun += 1;
        }
        let content = range.start + 1..range.start + 1 + fence_content(block).len();
        let line_with = |marks: &[&str]| {
            let is_marked =
                |&index: &usize| marks.iter().any(|mark| lines[index].trim_start().starts_with(mark));
            content.clone().find(is_marked).unwrap_or(content.end)
        };
        let pieces = match group[0].kind {
            BlockKind::Heading => vec![(Kind::Title, range)],
            BlockKind::Prose if parts_begun == 0 => vec![(Kind::Introduction, range)],
            BlockKind::Prose => vec![(Kind::Text, range)],
            BlockKind::Fence(Fence::Notes) => vec![(Kind::Notes, content)],
            BlockKind::Fence(Fence::Ask) => vec![
                (Kind::Question, content.start..line_with(&["- ", "+ ", "= "])),
                (Kind::Explanation, line_with(&["= "])..content.end),
            ],
            BlockKind::Fence(_) => Vec::new(),
        };
        let part = parts_begun.saturating_sub(1);
        for (kind, range) in pieces {
            let number =
                1 + found.iter().filter(|other| other.part == part && other.passage.kind == kind).count();
            let original = words(kind, &lines[range.clone()]);
            found.push(Wording {
                part,
                passage: Passage { kind, number },
                original,
                replacement: None,
                lines: range,
            });
        }
    }
    found
}

/// Returns a passage as a text field shows it.
fn words(kind: Kind, lines: &[&str]) -> String {
    match kind {
        Kind::Title => {
            let heading = heading_text(lines);
            let without_scenes = heading.strip_suffix('}').and_then(|text| text.rsplit_once(" {"));
            without_scenes.map_or(heading.as_str(), |(title, _)| title).to_owned()
        }
        Kind::Question | Kind::Explanation => lines.join(" ").trim_start_matches(['=', ' ']).to_owned(),
        Kind::Notes => lines.join("\n"),
        Kind::Introduction | Kind::Text => {
            let has_code = lines.iter().any(|line| line.starts_with("```"));
            let continues = |line: &&str, next: &&str| {
                !has_code
                    && !line.is_empty()
                    && !line.starts_with('#')
                    && next.starts_with(char::is_alphabetic)
            };
            lines.chunk_by(continues).map(|paragraph| paragraph.join(" ")).collect::<Vec<_>>().join("\n")
        }
    }
}

/// Returns a lesson's source with the replacements of its [`passages`].
pub fn reworded(source: &str, wordings: &[Wording]) -> String {
    let mut lines: Vec<String> = front::normalize(source).lines().map(str::to_owned).collect();
    for wording in wordings.iter().rev() {
        let Some(text) = &wording.replacement else { continue };
        let one_line = text.replace('\n', " ");
        let replacement = match wording.passage.kind {
            Kind::Title => format!("## {one_line}"),
            // A question cannot do without these.
            Kind::Question | Kind::Explanation if text.is_empty() => continue,
            Kind::Question => one_line,
            Kind::Explanation => format!("= {one_line}"),
            Kind::Introduction | Kind::Text | Kind::Notes => text.clone(),
        };
        lines.splice(wording.lines.clone(), [replacement]);
    }
    lines.join("\n")
}
