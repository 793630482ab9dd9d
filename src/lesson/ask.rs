//! Parses `ask` blocks: questions that have the reader predict a step.

use super::source::{Place, Placed};
use super::{Choice, Consequence, Expectation, Inline, LessonError, Question, expect, markdown, trial};
use crate::text::Notation;

/// Reads the content of an `ask` block: the question, then `- wrong`, `+ right` and `= explanation`. What stands on
/// the following lines goes on with the same. A choice may end with the facts that make it right, `{chosen = foo}`, and
/// after it may stand what would follow if it were right, `> text`, which may end with a [`trial`].
pub(super) fn parse(notation: &Notation<'_>, block: Placed<'_>) -> Result<Question, LessonError> {
    let mut question = Draft::default();
    let mut choices: Vec<Answer<'_>> = Vec::new();
    let mut explanation: Option<Draft<'_>> = None;
    for line in block.lines().map(Placed::trim).filter(|line| !line.text.is_empty()) {
        let (mark, rest) = line.word();
        match mark.text {
            "-" | "+" if explanation.is_none() => {
                let text = Draft { lines: vec![rest] };
                choices.push(Answer { is_right: mark.text == "+", text, consequence: Draft::default() });
            }
            ">" if explanation.is_none() && !choices.is_empty() => {
                choices.last_mut().expect("there is one").consequence.lines.push(rest);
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

/// At least two answers, and one that is right: the author says which, or every answer that can be right has facts.
fn check(block: Placed<'_>, choices: &[Choice]) -> Result<(), LessonError> {
    let rights = choices.iter().filter(|choice| choice.is_right).count();
    let with_facts = choices.iter().filter(|choice| !choice.facts.is_empty()).count();
    let is_sound = match with_facts {
        0 => rights == 1,
        _ => rights <= 1 && choices.iter().all(|choice| !choice.is_right || !choice.facts.is_empty()),
    };
    if is_sound && choices.len() >= 2 { Ok(()) } else { Err(block.error("lesson-choices", &[])) }
}

fn choice(notation: &Notation<'_>, block: Placed<'_>, mut answer: Answer<'_>) -> Result<Choice, LessonError> {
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

/// An answer as it is read.
struct Answer<'a> {
    is_right: bool,
    text: Draft<'a>,
    consequence: Draft<'a>,
}

impl<'a> Answer<'a> {
    /// What a line without a mark goes on with.
    fn last_draft(&mut self) -> &mut Draft<'a> {
        if self.consequence.lines.is_empty() { &mut self.text } else { &mut self.consequence }
    }
}

/// Text that goes on over several lines.
#[derive(Default)]
struct Draft<'a> {
    lines: Vec<Placed<'a>>,
}

impl<'a> Draft<'a> {
    /// What stands in braces at the end.
    fn take_facts(&mut self) -> Option<Placed<'a>> {
        let is_alone = self.lines.len() == 1;
        let last = self.lines.last_mut()?;
        let (text, facts) = last.strip_suffix("}")?.split_before_open('{', '}')?;
        // A set such as `{top, mid}` is text. Every expectation has an operator or two words in a row.
        let is_set =
            !facts.text.contains([':', '=']) && facts.split(',').iter().all(|it| it.word().1.text.is_empty());
        if is_set || (is_alone && text.text.trim().is_empty() && !facts.text.contains([':', '='])) {
            return None;
        }
        *last = text;
        Some(facts)
    }

    fn read(&self, block: Placed<'_>) -> Result<Vec<Inline>, LessonError> {
        let place: Place = self.lines.first().map_or(block.place, |line| line.place);
        let lines: Vec<&str> = self.lines.iter().map(|line| line.text).collect();
        match lines.join(" ").trim() {
            "" => Err(place.error("lesson-paragraph", &[])),
            text => Ok(markdown::paragraph(Placed { text, place })),
        }
    }
}
