//! Questions and tasks in an article. Their answers are folded.

use super::html::{Element, element, link};
use super::prose::Prose;
use lesson::{Inline, Question};
use text::say;

/// How an article shows an answer.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Answer {
    Omitted,
    Folded,
    Shown,
}

pub(super) fn question(prose: Prose, question: &Question, right: Option<usize>, answer: Answer) -> Element {
    let choices = question.choices.iter().map(|choice| element("li").children(prose.inlines(&choice.text)));
    let mut explanation = Vec::new();
    for (index, choice) in question.choices.iter().enumerate() {
        let number = [("number", (index + 1).to_string().into())];
        let consequence = &choice.consequence;
        if Some(index) == right {
            explanation.insert(0, labelled(prose, &say("article-right", &number), &question.explanation));
        } else if !consequence.text.is_empty() {
            let watch = (!consequence.address.is_empty())
                .then(|| link(&consequence.address, &say("quiz-watch", &[])).class("live"));
            explanation.push(
                labelled(prose, &say("article-wrong", &number), &consequence.text).child(" ").children(watch),
            );
        }
    }
    element("div")
        .class("problem-box")
        .child(element("p").class("quiz-question").children(prose.inlines(&question.text)))
        .child(element("ol").children(choices))
        .children(fold("article-answer", explanation, answer))
}

/// `route` opens the task in the page.
pub(super) fn task(prose: Prose, task: &lesson::Task, route: &str, answer: Answer) -> Element {
    let paragraph = |text: &Vec<Inline>| element("p").children(prose.inlines(text));
    let attempt = link(route, &say("task-try", &[])).class("live");
    element("div")
        .class("problem-box")
        .child(labelled(prose, &say("task-label", &[]), &task.text).child(" ").child(attempt))
        .children(fold("task-hint", task.hints.iter().map(paragraph).collect(), answer))
        .children(fold("article-answer", vec![paragraph(&task.explanation)], answer))
}

fn labelled(prose: Prose, label: &str, text: &[Inline]) -> Element {
    element("p").child(element("b").child(label)).child(" ").children(prose.inlines(text))
}

fn fold(key: &str, content: Vec<Element>, answer: Answer) -> Option<Element> {
    let fold =
        element("details").class("fold").child(element("summary").child(say(key, &[]))).children(content);
    match answer {
        Answer::Omitted => None,
        Answer::Folded => Some(fold),
        Answer::Shown => Some(fold.attribute("open", "")),
    }
}
