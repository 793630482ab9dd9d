//! What the phones get with *Open this step*.

use super::{lecture, poll};
use crate::{AppState, Navigation, Playback, PresenterReport, Progress};
use tools::drafts;

const LESSON: &str = "---\ntitle: Tea\nproposers: A wants tea\nacceptors: x y z\n---\n## One\n\n```notes\nSECRET\n```\n\n\
    ```run\nA prepares\n```\n\n```ask\nDoes x_1 *promise*?\n- no {x: promised = none}\n- yes {x: promised = (1,A)}\n= First answer.\n```\n\n\
    ```run\ndeliver prepare A -> x\n```\n\n## Two\n\n```ask\nLast?\n+ a\n- b\n= LATER\n```\n";

/// Steps on until the phones get a link.
fn first_link(address: &str) -> String {
    let mut state = lecture(address, "");
    for _ in 0..30 {
        if let Some(link) = poll(&state)["phase"]["revealed"]["link"].as_str() {
            return link.to_owned();
        }
        state.handle(Playback::Step);
    }
    panic!("no link was revealed");
}

/// Checks that a link has one question and nothing private, and returns the question that it opens at.
fn opened_question(link: &str) -> (String, Option<usize>, String) {
    let code = link.split(['.', '/']).nth(3).expect("a code");
    let source = drafts::source(code).expect("a lecture");
    assert!(!source.contains("SECRET") && !source.contains("LATER") && !source.contains("own/"), "{source}");
    let mut phone = AppState::new(Progress::default());
    phone.handle(Navigation::Arrive(link.to_owned()));
    let question = PresenterReport::of(&phone).and_then(|report| report.question).expect("a question");
    (question.text, question.right, question.why)
}

fn linked_lecture(body: &str) -> String {
    format!("#/lecture/own.{}", drafts::code(&format!("---\npaxoscope-lecture: 1\n---\nSECRET\n\n{body}")))
}

#[test]
fn lecturers_question_travels_alone() {
    let body = "## A\n\n```ask\nWhich?\n- a\n+ b\n= So.\n```\n\n```ask\nNext?\n+ a\n- b\n= LATER\n```\n\n```notes\nSECRET\n```\n\n## LATER";
    assert_eq!(opened_question(&first_link(&linked_lecture(body))), ("Which?".into(), Some(1), "So.".into()));
}

#[test]
fn question_of_an_own_lesson_travels_with_the_steps_that_decide_it() {
    let link = drafts::link(LESSON).expect("a link");
    for address in [linked_lecture(&format!("## A\n\n```show\nlesson: {link}\n```")), link] {
        let expected = ("Does x_1 promise?".into(), Some(1), "First answer.".into());
        assert_eq!(opened_question(&first_link(&address)), expected);
    }
}
