//! What the screen shows of a class. It never includes the key, or the counts of an open vote.

#![cfg_attr(not(feature = "ui"), allow(dead_code, reason = "only the page shows a class"))]

use super::record::Round;
use super::remote::NextMove;
use super::{Class, Connection, Room};
use crate::app::AppState;
use crate::protocol::saturating_u32;
use crate::text::say;

/// The panel beside a slide.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ClassPanel {
    pub room: Option<Room>,
    /// The state of the vote, while a question awaits its answer.
    pub heading: Option<String>,
    /// How many have joined or answered.
    pub count: String,
    /// Why the phones are cut off.
    pub warning: Option<String>,
    /// The label of the next step.
    pub next: Option<String>,
    pub can_ask_again: bool,
    pub has_counts: bool,
}

/// An option's share of the latest result, and of the first one if the question was asked again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Bar {
    pub first: Option<usize>,
    pub percent: usize,
}

impl Class {
    pub(crate) fn panel(&self) -> ClassPanel {
        let question = self.asking().map(|index| &self.questions[index]);
        let open = question.and_then(|question| question.open_round());
        let results = question.map_or(0, |question| question.results().count());
        let number = |name: &'static str, value: usize| (name, saturating_u32(value).into());
        let count = match (open, question) {
            (Some(round), _) => say(
                "class-answered-of",
                &[number("count", round.total()), number("phones", self.phones.max(round.total()))],
            ),
            (None, Some(question)) => say(
                "class-answered",
                &[number("count", question.results().next_back().map_or(0, Round::total))],
            ),
            (None, None) => say("class-joined", &[number("count", self.phones)]),
        };
        let heading = match (open, results) {
            (Some(_), 0) => "class-open",
            (Some(_), _) => "class-open-again",
            (None, _) => "class-closed",
        };
        let next = question.map(|question| self.next_move(question));
        ClassPanel {
            room: self.room.clone(),
            heading: question.map(|_| say(heading, &[])),
            count,
            warning: match self.connection {
                Connection::Connecting | Connection::Online => None,
                Connection::Offline => Some(say("class-offline", &[])),
                Connection::Refused => Some(say("class-refused", &[])),
                Connection::Superseded => Some(say("class-superseded", &[])),
            },
            next: next.map(|next| match next {
                NextMove::CloseVote => say("class-close", &[]),
                NextMove::AskAgain => say("class-ask-again", &[]),
                NextMove::Reveal => say("class-reveal", &[]),
            }),
            can_ask_again: open.is_none() && next == Some(NextMove::Reveal),
            has_counts: self
                .questions
                .iter()
                .flat_map(|question| &question.rounds)
                .any(|round| round.total() > 0),
        }
    }

    /// A bar for each option of the question on the screen, or none while its vote is open.
    pub(crate) fn bars(&self) -> Vec<Bar> {
        let question = self.shown.map(|(index, _)| &self.questions[index]);
        let Some(question) = question.filter(|question| question.open_round().is_none()) else {
            return Vec::new();
        };
        let mut results = question.results();
        let (Some(latest), first) = (results.next_back(), results.next()) else { return Vec::new() };
        let bar =
            |option| Bar { first: first.map(|round| round.percent(option)), percent: latest.percent(option) };
        (0..question.wording.options.len()).map(bar).collect()
    }
}

impl AppState {
    /// Whether the panel stands beside the slide: at a question, at the start of a lesson, or on request. This depends on
    /// the stop and not on the slide, because the panel changes how a stop's text is divided.
    pub(crate) fn shows_class_panel(&self) -> bool {
        let is_start = self.page.shown_lesson().is_some_and(|page| page.stop == 0 && page.is_on_path());
        self.presentation().is_on
            && self.class().is_some_and(|class| class.shows_code.unwrap_or(self.keeps_secret() || is_start))
    }
}
