//! Puts typed text into a lecture, so that it cannot change the file's structure.

use super::item::Material;
use super::played::PlayedLecture;
use lesson::lecture::{Lecture, LectureItem, OwnChoice, Rewording};
use lesson::pictures::{Mention, mentions};
use lesson::{Passage, code_ranges};

/// A text field of the outline. The numbers are indices within the selected item.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Field {
    /// The whole file.
    Source,
    Title,
    Summary,
    Guide,
    Minutes,
    Text,
    Notes,
    Question(usize),
    Choice {
        question: usize,
        choice: usize,
    },
    Explanation(usize),
    Conclusion(usize),
    /// A passage in this part of the item's lesson.
    Passage(usize, Passage),
    /// The words for this step of the item's run.
    Caption(usize),
    /// The alternative text of a picture, in any item.
    Description {
        item: usize,
        picture: usize,
    },
}

impl Field {
    pub fn has_lines(self) -> bool {
        matches!(self, Field::Guide | Field::Text | Field::Notes | Field::Conclusion(_) | Field::Passage(..))
    }
}

pub(super) fn with_typed_text(lecture: &PlayedLecture, index: usize, field: Field, typed: &str) -> Lecture {
    let typed = typed.replace(|c: char| c.is_control() && !"\n\t".contains(c), "");
    let text = match field {
        Field::Notes => without_open_comments(typed.trim()),
        Field::Description { .. } => typed.trim().to_owned(),
        Field::Passage(..) | Field::Caption(_) => contained(&without_open_comments(typed.trim())),
        _ if field.has_lines() => contained(typed.trim()),
        _ => without_open_comments(&typed.split_whitespace().collect::<Vec<_>>().join(" ")),
    };
    let mut file = lecture.file.clone();
    match (index.checked_sub(1), field) {
        (None, Field::Title) => file.title = text,
        (_, Field::Summary) => file.summary = text,
        (_, Field::Guide) => file.guide = text,
        (_, Field::Description { item, picture }) => _ = describe(&mut file, item, picture, text),
        (Some(at), Field::Passage(part, passage)) => {
            _ = reword(&mut file.items[at], &lecture.items[index].material, part, passage, text);
        }
        (Some(at), _) => {
            let item = &mut file.items[at];
            set(item, field, text);
            // A title such as "Break (5 min)" must not be taken for the time.
            if item.title.ends_with(')') && item.title.to_lowercase().contains("min") {
                item.minutes.get_or_insert(lecture.minutes(index));
            }
        }
        (None, _) => {}
    }
    file
}

fn describe(file: &mut Lecture, item: usize, picture: usize, description: String) -> Option<()> {
    let text = &mut file.items.get_mut(item.checked_sub(1)?)?.text;
    let described = Mention { description, ..mentions(text).into_iter().nth(picture)? };
    text.replace_range(described.range.clone(), &described.markdown());
    Some(())
}

fn set(item: &mut LectureItem, field: Field, text: String) -> Option<()> {
    match field {
        Field::Title => item.title = text,
        Field::Minutes => item.minutes = text.parse::<u16>().ok().map(u32::from),
        Field::Text => item.text = text,
        Field::Notes => item.notes = text,
        Field::Question(question) => {
            let looks_like_answer = ["-", "+", "="].contains(&text.split(' ').next()?);
            item.questions.get_mut(question)?.text =
                if looks_like_answer { format!("\\{text}") } else { text };
        }
        Field::Explanation(question) => item.questions.get_mut(question)?.explanation = text,
        Field::Conclusion(question) => item.questions.get_mut(question)?.conclusion = text,
        Field::Choice { question, choice } => {
            let choices = &mut item.questions.get_mut(question)?.choices;
            if choice == choices.len() {
                choices.push(OwnChoice::default());
            }
            choices.get_mut(choice)?.text = text;
        }
        Field::Caption(step) => {
            item.rewordings.retain(|caption| caption.step() != Some(step));
            item.rewordings.extend((!text.is_empty()).then(|| Rewording::caption(step, text)));
            item.rewordings.sort_by_cached_key(Rewording::step);
        }
        Field::Source | Field::Summary | Field::Description { .. } | Field::Guide | Field::Passage(..) => {}
    }
    Some(())
}

/// The lesson's own words need no rewording, and get our corrections again.
fn reword(
    item: &mut LectureItem,
    material: &Material,
    part: usize,
    passage: Passage,
    text: String,
) -> Option<()> {
    let Material::Lesson(cited, _) = material else { return None };
    let wording = cited.wordings.iter().find(|wording| wording.part == part && wording.passage == passage)?;
    let is_here = |(other, name)| other == passage && cited.find_part(&name) == Ok(part);
    item.rewordings.retain(|rewording| !rewording.place().is_some_and(is_here));
    if text != wording.original {
        item.rewordings.push(Rewording::new(passage, &cited.whole.part_name(part), text));
    }
    Some(())
}

/// Whether a text begins no item and no block of ours, and leaves nothing open that would swallow the next item.
fn is_contained(text: &str) -> bool {
    const CLOSERS: &str = "--> %% {% endcomment %} {:/}";
    let item = |text: &str| LectureItem { text: text.to_owned(), ..LectureItem::default() };
    let probe = Lecture { items: vec![item(text), item(CLOSERS)], ..Lecture::default() };
    // A text that is too long is refused when it is saved.
    Lecture::parse(&probe.to_string()).map_or(true, |read| read == probe)
}

fn without_open_comments(text: &str) -> String {
    let escape = |text: String, opening: &str| {
        let escaped = format!("\\{opening}");
        text.replace(&escaped, opening).replace(opening, &escaped)
    };
    // Within a fenced block, backticks do not keep a comment from opening.
    let as_paragraph = format!("… {}", text.replace(['\n', '`'], " "));
    if is_contained(as_paragraph.trim_end()) {
        return text.to_owned();
    }
    ["<!--", "%%", "{%", "{::"].into_iter().fold(text.to_owned(), escape)
}

/// Changes a text as little as possible, so that it [stays within its item](is_contained).
fn contained(text: &str) -> String {
    let repairs = [with_subheadings, without_open_comments, without_blocks, without_markup];
    let mut text = text.to_owned();
    for repair in repairs {
        if !is_contained(&text) {
            repair(&text).trim().clone_into(&mut text);
        }
    }
    text
}

/// Lowers the headings that would start an item. A rule gets a blank line, so that it underlines nothing.
fn with_subheadings(text: &str) -> String {
    let code = code_ranges(text);
    let mut result = String::new();
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        match line.trim() {
            _ if code.iter().any(|range| range.contains(&offset)) => result.push_str(line),
            heading if heading == "##" || heading.starts_with("## ") => {
                result.extend(["#", line.trim_start()]);
            }
            rule if !rule.is_empty() && rule.chars().all(|c| c == '-') => result.extend(["\n", line]),
            _ => result.push_str(line),
        }
        offset += line.len();
    }
    result
}

fn without_blocks(text: &str) -> String {
    let escape = |line: &str| match line.trim_start() {
        opening if opening.starts_with(['`', '~', '<', '$', '#']) => format!("\\{opening}"),
        _ => line.to_owned(),
    };
    text.split_inclusive('\n').map(escape).collect()
}

fn without_markup(text: &str) -> String {
    text.chars().flat_map(|c| c.is_ascii_punctuation().then_some('\\').into_iter().chain([c])).collect()
}
