//! Parses `task` blocks, which set the reader a goal.

use super::draft::{self, Draft};
use crate::Catalogue;
use crate::script::pattern;
use crate::source::Span;
use crate::{DeadEnd, LessonError, Task};
use sim::{Ban, MoveKind, Restrictions};
use strum::VariantNames;
use text::Notation;

/// The kinds of entry in a task, named by the word that starts their first line.
#[derive(Clone, Copy, PartialEq, Eq, strum::EnumString)]
#[strum(ascii_case_insensitive)]
enum Entry {
    #[strum(disabled)]
    Text,
    #[strum(serialize = "goal:")]
    Goal,
    #[strum(serialize = "forbid:")]
    Forbid,
    #[strum(serialize = "hint:")]
    Hint,
    #[strum(serialize = "fail:")]
    Fail,
    #[strum(serialize = "=")]
    Explanation,
}

/// Splits off the keyword that starts a line, if there is one.
fn keyword(line: Span<'_>) -> Option<(Entry, Span<'_>)> {
    let end = if line.text.starts_with('=') { 0 } else { line.text.find(':')? };
    let (word, rest) = line.text.split_at(end + 1);
    Some((word.parse().ok()?, line.part(rest).trim()))
}

/// Whether a block has a goal. Format version 1 showed `task` blocks as code, and one without a goal still is.
pub(super) fn has_goal(block: Span<'_>) -> bool {
    block.lines().any(|line| keyword(line.trim()).is_some_and(|(entry, _)| entry == Entry::Goal))
}

/// Parses a `task` block. An unmarked line continues the previous one.
pub(super) fn parse(
    notation: &Notation<'_>,
    block: Span<'_>,
    catalogue: Catalogue,
) -> Result<Task, LessonError> {
    let mut entries = vec![(Entry::Text, Draft::default())];
    for line in block.lines().map(Span::trim).filter(|line| !line.text.is_empty()) {
        match (keyword(line), entries.last_mut()) {
            (None, Some((_, last))) => last.lines.push(line),
            (marked, _) => entries.extend(marked.map(|(entry, rest)| (entry, Draft { lines: vec![rest] }))),
        }
    }
    let mut task = Task { place: block.place, ..Task::default() };
    for (entry, mut text) in entries.into_iter().filter(|(_, text)| !text.lines.is_empty()) {
        match entry {
            Entry::Text => task.text = text.read(block, catalogue)?,
            Entry::Hint => task.hints.push(text.read(block, catalogue)?),
            Entry::Explanation => task.explanation.extend(text.read(block, catalogue)?),
            Entry::Goal => {
                for line in text.lines {
                    task.goal.extend(draft::facts(notation, line)?);
                }
            }
            Entry::Forbid => {
                for line in text.lines {
                    task.restrictions.0.extend(restrictions(notation, line)?.0);
                }
            }
            Entry::Fail => {
                let missing = text.lines[0].error("lesson-task-fail", &[]);
                let facts = draft::facts(notation, text.take_facts().ok_or(missing)?)?;
                task.dead_ends.push(DeadEnd { text: text.read(block, catalogue)?, facts });
            }
        }
    }
    if task.text.is_empty() || task.hints.is_empty() || task.explanation.is_empty() {
        return Err(block.error("lesson-task-parts", &[]));
    }
    Ok(task)
}

impl Task {
    /// Parses a task that has only a goal and restrictions.
    pub fn bare(notation: &Notation<'_>, goal: &str, forbidden: &str) -> Result<Task, LessonError> {
        Ok(Task {
            goal: draft::facts(notation, Span::within(goal, 0..goal.len()))?,
            restrictions: restrictions(notation, Span::within(forbidden, 0..forbidden.len()))?,
            ..Task::default()
        })
    }
}

/// Parses a list such as `crash, drop, prepare P1`.
fn restrictions(notation: &Notation<'_>, list: Span<'_>) -> Result<Restrictions, LessonError> {
    let mut bans = Vec::new();
    for text in list.split(',').into_iter().filter(|text| !text.text.is_empty()) {
        let (word, names) = text.word();
        let kind = word.text.parse().ok().filter(|kind: &MoveKind| kind.has_node() || names.text.is_empty());
        let kind = kind.ok_or_else(|| {
            let args = [("text", text.text.into()), ("moves", MoveKind::VARIANTS.join(", ").into())];
            text.error("lesson-task-move", &args)
        })?;
        if names.text.is_empty() {
            bans.push(kind.into());
        } else {
            bans.extend(
                pattern::nodes(notation, names)?.into_iter().map(|node| Ban { kind, node: Some(node) }),
            );
        }
    }
    Ok(Restrictions(bans))
}
