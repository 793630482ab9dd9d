//! What the screen shows of a class. It never includes the key, or the counts of an open vote.

use super::record::Round;
use super::remote::NextMove;
use super::{Class, Connection, Room};
use crate::Context;
use protocol::saturating_u32;
use text::say;

/// The panel beside a slide.
#[derive(Clone, Debug, PartialEq)]
pub struct ClassPanel {
    pub room: Option<Room>,
    /// The state of the vote, while a question awaits its answer.
    pub heading: Option<String>,
    /// How many have joined or answered.
    pub count: String,
    pub warning: Option<Warning>,
    /// Whether the room is closed to newcomers.
    pub is_closed: bool,
    /// The label of the next step.
    pub next: Option<String>,
    pub can_ask_again: bool,
    pub has_counts: bool,
}

/// Why the phones do not follow this tab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Warning {
    Offline,
    Refused,
    KeyRequired,
    OtherTab,
    OtherBrowser,
    /// The phones still vote on a question from another tab.
    OtherQuestion,
}

impl Warning {
    pub fn text(self) -> String {
        let key = match self {
            Warning::Offline => "class-offline",
            Warning::Refused => "class-refused",
            Warning::KeyRequired => "class-key-required",
            Warning::OtherTab => "class-other-tab",
            Warning::OtherBrowser => "class-superseded",
            Warning::OtherQuestion => "class-other-question",
        };
        say(key, &[])
    }

    /// Whether the room cannot be reached, so that its code is of no use.
    pub fn is_outage(self) -> bool {
        matches!(self, Warning::Offline | Warning::Refused | Warning::KeyRequired)
    }
}

/// An option's share of the latest result, and of the first one if the question was asked again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    pub first: Option<usize>,
    pub percent: usize,
}

impl Class {
    fn warning(&self) -> Option<Warning> {
        let is_voting = self.latest.and_then(|index| self.questions.get(index)?.open_round()).is_some();
        let asks_another = self.asking().is_some_and(|index| Some(index) != self.latest);
        match self.connection {
            _ if !self.is_leader() => Some(Warning::OtherTab),
            Connection::Connecting | Connection::Online => {
                (is_voting && asks_another).then_some(Warning::OtherQuestion)
            }
            Connection::Offline => Some(Warning::Offline),
            Connection::Refused => Some(Warning::Refused),
            Connection::KeyRequired => Some(Warning::KeyRequired),
            Connection::Superseded => Some(Warning::OtherBrowser),
        }
    }

    /// Says how many have joined. In a closed room, no vote can have more ballots than this.
    pub fn joined(&self) -> String {
        let count = self.admitted.as_ref().map_or(self.members.len().max(self.phones), Vec::len);
        say("class-joined", &[("count", saturating_u32(count).into())])
    }

    pub fn panel(&self) -> ClassPanel {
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
            (None, None) => self.joined(),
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
            warning: self.warning(),
            is_closed: self.admitted.is_some(),
            next: next.map(|next| match next {
                NextMove::CloseVote => say("class-close", &[]),
                NextMove::AskAgain => say("class-ask-again", &[]),
                NextMove::Reveal => say("class-reveal", &[]),
            }),
            can_ask_again: open.is_none() && next == Some(NextMove::Reveal),
            has_counts: !self.votes.is_empty(),
        }
    }

    /// A bar for each option of the question on the screen, or none while its vote is open.
    pub fn bars(&self) -> Vec<Bar> {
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

    /// Whether the panel stands beside the slide: at a question, at the start of a lesson or lecture, or on request. This depends on
    /// the stop and not on the slide, because the panel changes how a stop's text is divided.
    pub(crate) fn shows_panel(&self, is_first_item: bool, context: Context<'_>) -> bool {
        let is_start = context.page.shown_lesson().is_some_and(|page| page.stop == 0 && page.is_on_path());
        context.presentation.is_on
            && self.shows_code.unwrap_or(context.awaits_answer() || is_start && is_first_item)
    }
}
