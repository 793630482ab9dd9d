//! Parses `ask` blocks, which ask the reader to predict a step.

use super::draft::{self, Draft};
use crate::Catalogue;
use crate::playing::trial;
use crate::source::Span;
use crate::{Choice, Consequence, LessonError, Question};
use text::Notation;

/// Parses an `ask` block: the question, then `- wrong`, `+ right` and `= explanation`. An unmarked line continues the
/// previous one. A choice may end with the facts that make it correct, as in `{chosen = foo}`. It may be followed by `>
/// text`, which describes the consequence if the choice were correct and may end with a [`trial`].
pub(crate) fn parse(
    notation: &Notation<'_>,
    block: Span<'_>,
    catalogue: Catalogue,
) -> Result<Question, LessonError> {
    let Sections { question, choices, explanation } = split(block);
    let explanation = explanation.ok_or_else(|| block.error("lesson-no-explanation", &[]));
    let choices = choices.into_iter().map(|answer| choice(notation, block, catalogue, answer));
    let choices: Vec<Choice> = choices.collect::<Result<_, _>>()?;
    check(block, &choices)?;
    Ok(Question {
        place: block.place,
        text: question.read(block, catalogue)?,
        choices,
        explanation: explanation?.read(block, catalogue)?,
    })
}

/// The lines of an `ask` block, by what they belong to.
pub(crate) struct Sections<'a> {
    pub question: Draft<'a>,
    pub choices: Vec<Answer<'a>>,
    pub explanation: Option<Draft<'a>>,
}

pub(crate) fn split(block: Span<'_>) -> Sections<'_> {
    let mut question = Draft::default();
    let mut choices: Vec<Answer<'_>> = Vec::new();
    let mut explanation: Option<Draft<'_>> = None;
    let lines: Vec<Span<'_>> = block.lines().map(Span::trim).collect();
    let (premises, lines) = lines.split_at(premises_end(&lines));
    question.lines.extend(premises.iter().filter(|line| !line.text.is_empty()));
    for &line in lines.iter().filter(|line| !line.text.is_empty()) {
        let (mark, rest) = split_mark(line);
        match mark.text {
            text if is_bullet(text) && explanation.is_none() => {
                let text = Draft { lines: vec![rest] };
                choices.push(Answer { is_right: mark.text == "+", text, consequence: Draft::default() });
            }
            ">" if explanation.is_none() && !choices.is_empty() => {
                choices.last_mut().expect("the guard checked for a choice").consequence.lines.push(rest);
            }
            "=" => explanation.get_or_insert_default().lines.push(rest),
            _ => {
                let last_choice = choices.last_mut().map(Answer::last_draft);
                explanation.as_mut().or(last_choice).unwrap_or(&mut question).lines.push(line);
            }
        }
    }
    Sections { question, choices, explanation }
}

/// A list with `*` is part of the question if another paragraph follows it. Returns the index of that paragraph's first line.
fn premises_end(lines: &[Span<'_>]) -> usize {
    let mark = |index: usize| split_mark(lines[index]).0.text;
    let is_before_answers = |&index: &usize| !["-", "+", "="].contains(&mark(index));
    let starts_paragraph = |&index: &usize| {
        let is_text = !lines[index].text.is_empty() && !is_bullet(mark(index)) && mark(index) != ">";
        is_text && index > 0 && lines[index - 1].text.is_empty()
    };
    (0..lines.len()).take_while(is_before_answers).filter(starts_paragraph).last().unwrap_or(0)
}

/// The marks of an answer. Word processors turn a hyphen into a dash or a bullet.
fn is_bullet(word: &str) -> bool {
    word.parse().is_ok_and(|mark: char| "+-*‑–—−•◦▪●·➢".contains(mark))
}

/// Splits off a line's first word, or the mark in `-Yes`. A sign before anything but a letter is text, as in `-10`.
fn split_mark(line: Span<'_>) -> (Span<'_>, Span<'_>) {
    let line = line.part(line.text.trim_start_matches('\u{200b}'));
    let (mark, rest) = line.text.split_at(line.text.chars().next().map_or(0, char::len_utf8));
    let is_emphasis = mark == "*" && rest.contains('*');
    if (is_bullet(mark) || mark == ">") && !is_emphasis && rest.starts_with(char::is_alphabetic) {
        (line.part(mark), line.part(rest))
    } else {
        line.word()
    }
}

/// Checks that there are at least two choices and that the correct one can be determined: either the author marks it,
/// or every choice that can be correct has facts.
fn check(block: Span<'_>, choices: &[Choice]) -> Result<(), LessonError> {
    let marked_right = choices.iter().filter(|choice| choice.is_right).count();
    let with_facts = choices.iter().filter(|choice| !choice.facts.is_empty()).count();
    let is_valid = match with_facts {
        0 => marked_right == 1,
        _ => marked_right <= 1 && choices.iter().all(|choice| !choice.is_right || !choice.facts.is_empty()),
    };
    if is_valid && choices.len() >= 2 { Ok(()) } else { Err(block.error("lesson-choices", &[])) }
}

fn choice(
    notation: &Notation<'_>,
    block: Span<'_>,
    catalogue: Catalogue,
    mut answer: Answer<'_>,
) -> Result<Choice, LessonError> {
    let facts = answer.text.take_facts().map_or(Ok(Vec::new()), |facts| draft::facts(notation, facts));
    let trial = answer.consequence.take_facts().map(|facts| trial::parse(notation, facts)).transpose()?;
    let consequence = match &answer.consequence.lines[..] {
        [] => Consequence::default(),
        _ => Consequence {
            text: answer.consequence.read(block, catalogue)?,
            change: trial.as_ref().map_or_default(|trial| trial.change.clone()),
            trial,
            address: String::new(),
        },
    };
    Ok(Choice {
        text: answer.text.read(block, catalogue)?,
        is_right: answer.is_right,
        facts: facts?,
        consequence,
    })
}

/// A partly parsed choice.
pub(crate) struct Answer<'a> {
    pub is_right: bool,
    pub text: Draft<'a>,
    pub consequence: Draft<'a>,
}

impl<'a> Answer<'a> {
    /// Returns the text that an unmarked line continues.
    fn last_draft(&mut self) -> &mut Draft<'a> {
        if self.consequence.lines.is_empty() { &mut self.text } else { &mut self.consequence }
    }
}
