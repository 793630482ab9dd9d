//! Warnings about a lecture that presents, but probably not as its author meant.

use super::read::{fence_content, fence_words};
use super::{Lecture, LectureItem, Located, SourceLine, is_lecture};
use crate::editing::blocks;
use crate::parsing::structure::{BlockKind, Extent};
use crate::parsing::{front, yaml};
use crate::source::Span;
use crate::{LENGTH_MAX, LessonError};
use protocol::spelling::{Tolerance, suggestion};
use text::Terms;

/// For any other file, it warns only if the lecture's marker seems to be missing.
pub(crate) fn warnings(source: &str) -> Vec<LessonError> {
    let is_marked = is_lecture(source);
    if source.len() > LENGTH_MAX || !is_marked && !source.contains("```show") {
        return Vec::new();
    }
    let source = front::normalize(source);
    let lines: Vec<&str> = source.lines().collect();
    let (_, extents) = blocks(&source);
    let has_items = extents.iter().any(|extent| extent.kind == BlockKind::Heading);
    let check = |extent: &Extent| {
        let line = SourceLine(*extent.lines.start());
        let block = lines.get(line.0 - 1..*extent.lines.end())?;
        let language = fence_words(block[0]).first().copied().unwrap_or_default();
        let meant = suggestion(&language.to_lowercase(), ["show", "reword"], Tolerance::OneEdit);
        let key = match extent.kind {
            _ if !is_marked => (language == "show").then_some("lecture-unmarked")?,
            _ if let Some(name) = meant => {
                return Some(
                    Located { text: language.to_owned(), line }.unknown("lesson-unknown-fence", &[name]),
                );
            }
            _ if !language.is_empty() && is_unclosed(block) => "lecture-unclosed",
            BlockKind::Heading if has_unread_time(block) => "lecture-bad-minutes",
            BlockKind::Prose if !has_items && block[0].starts_with('#') => "lecture-no-items",
            _ => return None,
        };
        Some(line.error(key, &[]))
    };
    extents
        .iter()
        .filter_map(check)
        .chain(unknown_terms(&source).filter(|_| is_marked))
        .chain(repeated_numbers(&source))
        .collect()
}

fn unknown_terms(source: &str) -> Option<LessonError> {
    let (pairs, _) = yaml::read(source).ok()?;
    let pair = pairs.into_iter().find(|pair| pair.key == "terms")?;
    let name = pair.value.filter(|name| Terms::named(&name.to_lowercase()).is_none())?;
    let known = Terms::ALL.map(|(name, _)| name).join(", ");
    let value = Span { text: &name, place: pair.value_place };
    Some(value.error("lesson-bad-choice", &[("text", value.text.into()), ("words", known.into())]))
}

/// Whether a fenced block runs to the end of the file, or has taken another block's closing fence.
fn is_unclosed(block: &[&str]) -> bool {
    let fence: String = block[0].trim_start().chars().take_while(|c| "`~".contains(*c)).collect();
    let content = fence_content(block);
    content.len() + 1 == block.len() || content.iter().any(|line| line.starts_with(&fence))
}

fn has_unread_time(heading: &[&str]) -> bool {
    let mut item = LectureItem::default();
    item.read_heading(heading);
    item.minutes.is_none() && ["min)", "minutes)", ", optional)"].iter().any(|end| item.title.ends_with(end))
}

fn repeated_numbers(source: &str) -> Vec<LessonError> {
    let lecture = Lecture::parse(source).unwrap_or_default();
    let warning = |(item, number): (&LectureItem, usize)| {
        let stated = item.number.filter(|&stated| stated != number)?;
        let args = [("stated", stated.to_string().into()), ("number", number.to_string().into())];
        Some(item.line.error("lecture-number-twice", &args))
    };
    lecture.items.iter().zip(lecture.numbers()).filter_map(warning).collect()
}
