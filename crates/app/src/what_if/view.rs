//! What the detour's screens show.

use super::{FoundView, Phase, SearchView, Staged, WhatIf};
use crate::Locale;
use scene::causes::Why;
use scene::what_if::{Answer, OptionRow, Past, Topic, question};
use sim::History;
use text::say;

/// The screen with the question. It has either options or an answer.
#[derive(Clone, Debug, PartialEq)]
pub struct WhatIfView {
    pub title: String,
    pub past: Past,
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
    /// The search for a run that the changes break, once it has started.
    pub search: Option<SearchView>,
    /// What the reader has asked about the run that is drawn.
    pub why: Option<Why>,
    /// Whether the user has asked for the replay in place of the run that the search found.
    wants_replay: bool,
}

impl WhatIfView {
    /// The run that the search found, if it is the one to show.
    pub fn breaking_run(&self) -> Option<&FoundView> {
        self.search.as_ref()?.found.as_ref().filter(|_| !self.wants_replay)
    }
}

impl WhatIf {
    pub(crate) fn view(&self, locale: Locale) -> Option<WhatIfView> {
        let detour = self.detour.as_ref()?;
        let question = &detour.question;
        let topic = match detour.phase {
            Phase::Stage(_) => return None,
            Phase::Options(topic) => Some(topic),
            Phase::Answer | Phase::Replay => None,
        };
        let list = |topic: Topic| {
            topic.options(&question.subject.run, question.subject.terms, &question.past.changes)
        };
        let options = topic.map_or_default(list);
        let answer = if topic.is_none() { question.past.answer() } else { None };
        Some(WhatIfView {
            title: self.title().unwrap_or_else(|| say("command-what-if", &[])),
            clauses: question.clauses(),
            past: question.past.clone(),
            builds_on_earlier: question.builds_on_earlier(),
            topic,
            options,
            answer,
            link: self.route().map(|location| locale.added_to(location.to_string())),
            search: self.search.view().filter(|_| topic.is_none()),
            why: detour.why,
            wants_replay: detour.phase == Phase::Replay,
        })
    }

    pub fn title(&self) -> Option<String> {
        let detour = self.detour.as_ref()?;
        if detour.phase == Phase::Stage(Staged::BreakingRun) {
            return Some(say("what-if-breaking", &[]));
        }
        let clauses = detour.question.clauses();
        (!clauses.is_empty()).then(|| question(&clauses))
    }

    /// Names the steps of the original run that the replay skips at the moment on the stage.
    pub(crate) fn skipped_at(&self, history: &History) -> Option<String> {
        let question = &self.detour.as_ref()?.question;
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
