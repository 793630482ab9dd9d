//! What the detour's screens show.

use super::Screen;
use crate::app::{AppState, FindingView};
use crate::scene::what_if::{Answer, OptionRow, Topic, question};
use crate::text::say;

/// The screen with the question. It has either options or an answer.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
pub struct WhatIfView {
    pub title: String,
    /// The changes in force, as the title words them.
    pub clauses: Vec<String>,
    /// Whether the run on the left already includes the first changes.
    pub builds_on_earlier: bool,
    /// The topic whose options are listed.
    pub topic: Option<Topic>,
    pub options: Vec<OptionRow>,
    pub answer: Option<Answer>,
    /// The answer's URL fragment.
    pub link: Option<String>,
    pub is_searching: bool,
    pub finding: Option<FindingView>,
}

impl AppState {
    #[doc(hidden)]
    pub fn what_if_view(&self) -> Option<WhatIfView> {
        let what_if = self.what_if()?;
        let question = &what_if.question;
        let topic = match what_if.screen {
            Screen::Stage => return None,
            Screen::Options(topic) => Some(topic),
            Screen::Answer | Screen::Search => None,
        };
        let list =
            |topic: Topic| topic.options(&question.subject.run, question.subject.terms, &question.changes);
        let options = topic.map(list).unwrap_or_default();
        let answer = if topic.is_none() { question.answer() } else { None };
        let has_search = what_if.screen == Screen::Search;
        Some(WhatIfView {
            title: self.what_if_question().unwrap_or_else(|| say("command-what-if", &[])),
            clauses: question.clauses(),
            builds_on_earlier: question.builds_on_earlier(),
            topic,
            options,
            answer,
            link: self.what_if_location().map(|_| self.address()),
            is_searching: has_search && self.checker.is_searching(),
            finding: self.finding().filter(|_| has_search),
        })
    }

    pub(crate) fn what_if_question(&self) -> Option<String> {
        let clauses = self.what_if()?.question.clauses();
        (!clauses.is_empty()).then(|| question(&clauses))
    }

    /// The label of the button that ends the detour, or returns from the sandbox to a lesson.
    #[doc(hidden)]
    pub fn return_label(&self) -> String {
        let key = match self.what_if().map(|what_if| what_if.origin.page.shown_lesson()) {
            _ if self.player().is_some() => "what-if-back-to-slide",
            Some(None) => "what-if-back-to-run",
            Some(Some(_)) if self.presentation().is_on => "what-if-back-to-slide",
            _ => "command-return",
        };
        say(key, &[])
    }

    /// Names the steps of the original run that the replay skips at the moment on the stage.
    pub(in crate::app) fn skipped_here(&self) -> Option<String> {
        let history = &self.session()?.history;
        let question = &self.what_if()?.question;
        let replay = question.replay().filter(|_| question.is_shown_by(history))?;
        let mut skipped = replay.skipped().filter(|step| step.position == history.position());
        let first = skipped.next()?.original.to_string().into();
        Some(match skipped.last() {
            Some(last) => {
                say("what-if-skips-several", &[("first", first), ("last", last.original.to_string().into())])
            }
            None => say("what-if-skips-one", &[("first", first)]),
        })
    }
}
