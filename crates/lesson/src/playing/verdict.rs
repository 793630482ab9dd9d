//! Decides a question by checking each answer's facts against the lesson's run. Exactly one answer must hold.

use crate::script::expect::Evidence;
use crate::script::line::Order;
use crate::{Choice, Item, LessonError, Question};
use protocol::saturating_u32;
use text::Arg;

/// The answer to a question that the simulator found to be correct.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The index of the part that contains the question.
    pub part: usize,
    /// The index of the question among the part's items.
    pub item: usize,
    /// The index of the correct answer.
    pub choice: usize,
    /// The number of events after which the question is decided.
    pub events: usize,
}

/// The position of a script line in a part: the index of its item, and its index within that item.
pub(crate) type LineId = (usize, usize);

/// Returns the line at which a question is decided: the `answer` line, or else the first line with a step. Only lines
/// before the next computed question count.
pub(crate) fn decided_at(items: &[Item], question: usize) -> Option<LineId> {
    let asks = |item: &Item| matches!(item, Item::Ask(question) if question.is_computed());
    let script = items.iter().enumerate().skip(question + 1).take_while(|(_, item)| !asks(item));
    let lines = script.flat_map(|(at, item)| match item {
        Item::Run(lines) => {
            lines.iter().enumerate().map(|(index, line)| ((at, index), &line.order)).collect()
        }
        _ => Vec::new(),
    });
    let lines: Vec<(LineId, &Order)> = lines.collect();
    let first =
        |predicate: fn(&Order) -> bool| lines.iter().find(|(_, order)| predicate(order)).map(|(id, _)| *id);
    first(|order| matches!(order, Order::Answer)).or_else(|| first(Order::is_step))
}

/// Returns the answer whose facts hold. Exactly one must hold, and no other answer may be marked as correct.
pub(crate) fn judge(question: &Question, evidence: &Evidence<'_>) -> Result<usize, LessonError> {
    let first_failure = |choice: &Choice| choice.facts.iter().find_map(|fact| fact.check(evidence).err());
    let found: Vec<(usize, Option<LessonError>)> = question
        .choices
        .iter()
        .enumerate()
        .filter(|(_, choice)| !choice.facts.is_empty())
        .map(|(index, choice)| (index, first_failure(choice)))
        .collect();
    for (index, error) in &found {
        if let (true, Some(error)) = (question.choices[*index].is_right, error) {
            let why: Arg = error.message.as_str().into();
            return Err(question.choices[*index].facts[0]
                .place
                .error("lesson-wrong-answer", &[("why", why)]));
        }
    }
    let right: Vec<usize> =
        found.iter().filter(|(_, error)| error.is_none()).map(|(index, _)| *index).collect();
    match right[..] {
        [only] => Ok(only),
        [first, second, ..] => {
            let line = question.choices[first].facts[0].place.line;
            let line = Arg::from(saturating_u32(line));
            Err(question.choices[second].facts[0].place.error("lesson-two-answers", &[("line", line)]))
        }
        [] => {
            let why: Vec<String> =
                found.into_iter().filter_map(|(_, error)| error).map(|error| error.message).collect();
            Err(question.place.error("lesson-no-answer", &[("why", why.join("; ").into())]))
        }
    }
}

/// Returns a warning for each answer that counts as wrong only because the checker could not decide one of its facts.
pub(super) fn undecided_answers(question: &Question, evidence: &Evidence<'_>) -> Vec<LessonError> {
    let warning = |choice: &Choice| {
        let unmet: Vec<_> = choice.facts.iter().filter(|fact| !fact.holds(evidence)).collect();
        let first = unmet.first().filter(|_| unmet.iter().all(|fact| fact.is_undecided(evidence)))?;
        Some(first.place.error("lesson-answer-undecided", &[("text", first.text.as_str().into())]))
    };
    question.choices.iter().filter_map(warning).collect()
}
