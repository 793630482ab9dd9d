//! Divides a lecture's source into its items.

use super::{
    ITEMS_MAX, Lecture, LectureItem, Located, OwnChoice, OwnQuestion, Rewording, SourceLine, VERSION,
    VERSION_KEY,
};
use crate::editing::blocks;
use crate::parsing::structure::{BlockKind, Extent, Fence};
use crate::parsing::{ask, front, yaml};
use crate::source::Span;
use crate::{LENGTH_MAX, LessonError};
use protocol::saturating_u32;

const FIRST_LINE: SourceLine = SourceLine(1);

/// Whether a file is meant to be a lecture, even if it has errors.
pub fn is_lecture(source: &str) -> bool {
    let mut lines = source.trim_start().split(['\n', '\r']).map(str::trim);
    lines.next() == Some("---")
        && lines.take_while(|line| *line != "---").any(|line| has_key(line, VERSION_KEY))
}

fn has_key(line: &str, key: &str) -> bool {
    line.split_once(':').is_some_and(|(own, _)| {
        own.trim_matches([' ', '"', '\'']).replace(['_', ' '], "-").eq_ignore_ascii_case(key)
    })
}

impl Lecture {
    /// Fails only if the file as a whole cannot be used. An item's own errors appear when it is played.
    pub fn parse(source: &str) -> Result<Self, LessonError> {
        if source.len() > LENGTH_MAX {
            return Err(too_large(FIRST_LINE));
        }
        let source = front::normalize(source);
        let mut lecture = Lecture::from_front_matter(&source)?;
        let lines: Vec<&str> = source.lines().collect();
        let (mut lines_read, extents) = blocks(&source);
        for Extent { lines: range, kind } in extents {
            let (first, last) = range.into_inner();
            let Some(block) = lines.get(first - 1..last).filter(|_| first > lines_read) else { continue };
            let Some(role) = Role::of(kind, block[0]) else { continue };
            lecture.add_text(&lines[lines_read..first - 1]);
            lecture.add_block(role, block, SourceLine(first));
            lines_read = last;
        }
        lecture.add_text(&lines[lines_read..]);
        match lecture.items.get(ITEMS_MAX as usize) {
            Some(item) => Err(too_large(item.line)),
            None => Ok(lecture),
        }
    }

    fn from_front_matter(source: &str) -> Result<Self, LessonError> {
        let (pairs, end) = yaml::read(source)?;
        let value = |key: &str| pairs.iter().find(|pair| pair.key == key).and_then(|pair| pair.value.clone());
        match value(VERSION_KEY) {
            Some(version) if version == VERSION => {}
            Some(text) => return Err(Located { text, line: FIRST_LINE }.error("lecture-version")),
            None => return Err(FIRST_LINE.error("lecture-unmarked", &[])),
        }
        let mut other_keys = String::new();
        let mut is_ours = false;
        let lines: Vec<&str> = source[..end].trim().lines().collect();
        for line in &lines[1..lines.len() - 1] {
            let continues_entry = line.is_empty() || line.starts_with(' ');
            is_ours = is_ours && continues_entry
                || [VERSION_KEY, "title", "summary"].iter().any(|key| has_key(line, key));
            if !is_ours && !line.trim().is_empty() {
                other_keys.extend([line, "\n"]);
            }
        }
        Ok(Lecture {
            title: value("title").unwrap_or_default(),
            summary: value("summary").unwrap_or_default(),
            other_keys,
            terms: value("terms").and_then(|name| text::Terms::named(&name.to_lowercase())),
            ..Lecture::default()
        })
    }

    fn add_text(&mut self, lines: &[&str]) {
        let text = match self.items.last_mut() {
            Some(item) => {
                item.questions.last_mut().map_or(&mut item.text, |question| &mut question.conclusion)
            }
            None => &mut self.guide,
        };
        append(text, lines);
    }

    fn add_block(&mut self, role: Role, block: &[&str], line: SourceLine) {
        // As in a lesson, a block before the first heading begins an item without a title.
        if role == Role::Heading || self.items.is_empty() {
            self.items.push(LectureItem { line, ..LectureItem::default() });
        }
        let item = self.items.last_mut().expect("an item has begun");
        let content = fence_content(block);
        match role {
            Role::Heading => item.read_heading(block),
            Role::Notes => append(&mut item.notes, content),
            Role::Question => item.questions.push(question(&content.join("\n"), line)),
            Role::Show => {
                let entries = (line.0 + 1..).zip(content).filter(|(_, text)| !text.trim().is_empty());
                item.show.0.extend(entries.map(|(number, text)| Located {
                    text: text.trim().to_owned(),
                    line: SourceLine(number),
                }));
            }
            Role::Rewording => {
                let target = Located { text: fence_words(block[0])[1..].join(" "), line };
                item.rewordings.push(Rewording { target, text: content.join("\n").trim().to_owned() });
            }
        }
    }
}

/// The blocks that are more than text.
#[derive(Clone, Copy, PartialEq)]
enum Role {
    Heading,
    Show,
    Rewording,
    Question,
    Notes,
}

impl Role {
    fn of(kind: BlockKind, first_line: &str) -> Option<Self> {
        match kind {
            BlockKind::Heading => Some(Role::Heading),
            BlockKind::Fence(Fence::Ask) => Some(Role::Question),
            BlockKind::Fence(Fence::Notes) => Some(Role::Notes),
            _ => match fence_words(first_line).first()?.to_lowercase().as_str() {
                "show" => Some(Role::Show),
                "reword" => Some(Role::Rewording),
                _ => None,
            },
        }
    }
}

fn too_large(line: SourceLine) -> LessonError {
    line.error(
        "lecture-too-large",
        &[("size", saturating_u32(LENGTH_MAX / 1000).into()), ("items", ITEMS_MAX.into())],
    )
}

fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// The words after an opening fence. Any other line has none.
pub(super) fn fence_words(line: &str) -> Vec<&str> {
    line.trim_start_matches([' ', '`', '~']).split_whitespace().filter(|_| is_fence(line)).collect()
}

pub(super) fn fence_content<'a>(block: &'a [&'a str]) -> &'a [&'a str] {
    match block {
        [_, content @ .., closing] if is_fence(closing) => content,
        _ => &block[1..],
    }
}

/// Appends lines as a new paragraph.
fn append(text: &mut String, lines: &[&str]) {
    let added = lines.join("\n");
    let joined = format!("{text}\n\n{}", added.trim_start_matches('\n'));
    joined.trim_start_matches('\n').trim_end().clone_into(text);
}

/// Returns the text of a heading, which may be underlined.
pub(super) fn heading_text(block: &[&str]) -> String {
    match block {
        [line] => line.trim().trim_start_matches('#').trim().to_owned(),
        _ => block[..block.len() - 1].join(" ").trim().to_owned(),
    }
}

fn question(content: &str, line: SourceLine) -> OwnQuestion {
    let ask::Sections { question, choices, explanation } =
        ask::split(Span::within(content, 0..content.len()));
    let choice = |answer: &ask::Answer<'_>| OwnChoice {
        text: answer.text.joined(),
        is_right: answer.is_right,
        consequence: answer.consequence.joined(),
    };
    OwnQuestion {
        line,
        text: question.joined(),
        choices: choices.iter().map(choice).collect(),
        explanation: explanation.unwrap_or_default().joined(),
        conclusion: String::new(),
    }
}
