//! Parses `ask` blocks, which ask the reader to predict a step.

use super::markdown;
use crate::lesson::playing::trial;
use crate::lesson::script::expect;
use crate::lesson::source::{Place, Span};
use crate::lesson::{Choice, Consequence, Expectation, Inline, LessonError, Question};
use crate::text::Notation;

/// Parses an `ask` block: the question, then `- wrong`, `+ right` and `= explanation`. An unmarked line continues the
/// previous one. A choice may end with the facts that make it correct, as in `{chosen = foo}`. It may be followed by `>
/// text`, which describes the consequence if the choice were correct and may end with a [`trial`].
pub(in crate::lesson) fn parse(notation: &Notation<'_>, block: Span<'_>) -> Result<Question, LessonError> {
    let mut question = Draft::default();
    let mut choices: Vec<Answer<'_>> = Vec::new();
    let mut explanation: Option<Draft<'_>> = None;
    for line in block.lines().map(Span::trim).filter(|line| !line.text.is_empty()) {
        let (mark, rest) = line.word();
        match mark.text {
            "-" | "+" if explanation.is_none() => {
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
    let explanation = explanation.ok_or_else(|| block.error("lesson-no-explanation", &[]));
    let choices = choices.into_iter().map(|answer| choice(notation, block, answer));
    let choices: Vec<Choice> = choices.collect::<Result<_, _>>()?;
    check(block, &choices)?;
    Ok(Question {
        place: block.place,
        text: question.read(block)?,
        choices,
        explanation: explanation?.read(block)?,
    })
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

fn choice(notation: &Notation<'_>, block: Span<'_>, mut answer: Answer<'_>) -> Result<Choice, LessonError> {
    let facts = match answer.text.take_facts() {
        Some(facts) => facts.split(';').into_iter().map(|fact| expect::parse(notation, fact)).collect(),
        None => Ok(Vec::<Expectation>::new()),
    };
    let trial = answer.consequence.take_facts().map(|facts| trial::parse(notation, facts)).transpose()?;
    let consequence = match &answer.consequence.lines[..] {
        [] => Consequence::default(),
        _ => Consequence {
            text: answer.consequence.read(block)?,
            change: trial.as_ref().map(|trial| trial.change.clone()).unwrap_or_default(),
            trial,
            address: String::new(),
        },
    };
    Ok(Choice { text: answer.text.read(block)?, is_right: answer.is_right, facts: facts?, consequence })
}

/// A partly parsed choice.
struct Answer<'a> {
    is_right: bool,
    text: Draft<'a>,
    consequence: Draft<'a>,
}

impl<'a> Answer<'a> {
    /// Returns the text that an unmarked line continues.
    fn last_draft(&mut self) -> &mut Draft<'a> {
        if self.consequence.lines.is_empty() { &mut self.text } else { &mut self.consequence }
    }
}

/// Text that may span several lines.
#[derive(Default)]
struct Draft<'a> {
    lines: Vec<Span<'a>>,
}

impl<'a> Draft<'a> {
    /// Removes and returns the facts in braces at the end of the text.
    fn take_facts(&mut self) -> Option<Span<'a>> {
        let is_alone = self.lines.len() == 1;
        let last = self.lines.last_mut()?;
        let (text, facts) = last.strip_suffix("}")?.split_before_open('{', '}')?;
        // A set such as `{top, mid}` is text. Every expectation contains an operator or two consecutive words.
        let is_set =
            !facts.text.contains([':', '=']) && facts.split(',').iter().all(|it| it.word().1.text.is_empty());
        if is_set || (is_alone && text.text.trim().is_empty() && !facts.text.contains([':', '='])) {
            return None;
        }
        *last = text;
        Some(facts)
    }

    fn read(&self, block: Span<'_>) -> Result<Vec<Inline>, LessonError> {
        let place: Place = self.lines.first().map_or(block.place, |line| line.place);
        let lines: Vec<&str> = self.lines.iter().map(|line| line.text).collect();
        match lines.join(" ").trim() {
            "" => Err(place.error("lesson-paragraph", &[])),
            text => Ok(markdown::paragraph(Span { text, place })),
        }
    }
}
