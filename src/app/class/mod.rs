//! Live questions: a class votes from its phones, through the relay of `paxoscope serve --class`.
//!
//! The page owns the questions and the counts. It sends the relay all that the phones should show, and merges the ballots
//! in each reply, so a lecture survives a restart of the relay.

mod follow;
mod record;
mod remote;
#[cfg(test)]
mod tests;
pub(crate) mod view;
mod wire;

use super::AppState;
use record::{AskedQuestion, Round};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use wire::{Poll, Tally};

/// An action of a lecture with live questions.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum ClassAction {
    /// Starts the class, or resumes the one that this tab saved for the key. `now` is the time in milliseconds.
    Start { key: String, saved: String, now: u64 },
    /// The relay's reply to an update.
    Reply(Rc<str>),
    /// The update failed, with this HTTP status if there was a response.
    Failure(Option<u16>),
    /// Opens another vote on the current question.
    AskAgain,
    /// Shows or hides the panel with the room code.
    ToggleCode,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Connection {
    #[default]
    Connecting,
    Online,
    Offline,
    /// The relay has no room for this key.
    Refused,
    /// Another window with the same key has asked a question since.
    Superseded,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Room {
    pub code: String,
    /// The students' address, without the code.
    pub join: String,
}

/// The state of a class. The fields that are not skipped survive a reload.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Class {
    key: String,
    room: Option<Room>,
    questions: Vec<AskedQuestion>,
    /// The index of the question on the phones.
    latest: Option<usize>,
    /// Rises whenever the phones should show something else. The relay follows the highest revision.
    revision: u64,
    /// The next revision exceeds this. It starts at the time, so that no two visits give their rounds the same id.
    #[serde(skip)]
    revision_floor: u64,
    /// The index of the question on the screen, and whether it awaits an answer there.
    #[serde(skip)]
    shown: Option<(usize, bool)>,
    #[serde(skip)]
    connection: Connection,
    #[serde(skip)]
    phones: usize,
    /// The lecturer's choice, until the next question.
    #[serde(skip)]
    shows_code: Option<bool>,
    #[serde(skip)]
    detour: Option<remote::Detour>,
}

#[cfg_attr(not(any(feature = "ui", test)), expect(dead_code, reason = "only the page has a relay"))]
impl Class {
    /// The update for the relay.
    pub(crate) fn update(&self) -> String {
        serde_json::json!({"key": self.key, "revision": self.revision, "poll": self.poll()}).to_string()
    }

    pub(crate) fn saved(&self) -> String {
        serde_json::json!(self).to_string()
    }

    pub(crate) fn csv(&self) -> String {
        record::counts_csv(&self.questions)
    }
}

impl Class {
    fn poll(&self) -> Option<Poll> {
        self.questions.get(self.latest?)?.poll()
    }

    fn next_revision(&self) -> u64 {
        self.revision.max(self.revision_floor) + 1
    }

    /// The index of the question that awaits an answer on the screen.
    fn asking(&self) -> Option<usize> {
        self.shown.and_then(|(index, is_waiting)| is_waiting.then_some(index))
    }

    fn open_vote(&mut self, index: usize) {
        self.close_vote();
        // The reply to the next update has the final ballots of the round that the phones show now.
        let (id, previous) = (self.next_revision(), self.poll().map(|poll| poll.id));
        for question in &mut self.questions {
            question.rounds.iter_mut().filter(|round| Some(round.id) != previous).for_each(Round::compact);
        }
        let question = &mut self.questions[index];
        question.rounds.push(Round::open(id, question.wording.options.len()));
        (question.is_revealed, question.is_watched) = (false, false);
        (self.latest, self.shows_code) = (Some(index), None);
    }

    fn close_vote(&mut self) {
        if let Some(round) = self.latest.and_then(|index| self.questions.get_mut(index)?.rounds.last_mut()) {
            round.is_open = false;
        }
    }

    fn receive(&mut self, tally: Tally) {
        self.connection = if tally.revision > self.revision && self.asking().is_some() {
            Connection::Superseded
        } else {
            Connection::Online
        };
        self.room = Some(Room { code: tally.code, join: tally.join });
        (self.phones, self.revision_floor) = (tally.phones, self.revision_floor.max(tally.revision));
        let rounds = self.questions.iter_mut().flat_map(|question| &mut question.rounds);
        rounds.filter(|round| Some(round.id) == tally.poll).for_each(|round| round.merge(&tally.ballots));
    }
}

impl AppState {
    pub(crate) fn class(&self) -> Option<&Rc<Class>> {
        self.extension().class.as_ref()
    }

    /// Changes the class, if there is one, and raises its revision if the phones are affected.
    fn change_class(&mut self, change: impl FnOnce(&mut Class)) {
        let Some(before) = self.class() else { return };
        let mut class = Class::clone(before);
        change(&mut class);
        if class.poll() != before.poll() {
            class.revision = class.next_revision();
        }
        if class != **before {
            self.extension_mut().class = Some(Rc::new(class));
        }
    }

    pub(super) fn act_in_class(&mut self, action: ClassAction) {
        match action {
            ClassAction::Start { key, saved, now } => {
                let resumed = serde_json::from_str(&saved).unwrap_or_default();
                // The counts stay when a restarted relay prints a new link, although the room changes.
                let Class { key: old_key, room, .. } = &resumed;
                let room = room.clone().filter(|_| *old_key == key);
                self.extension_mut().class =
                    Some(Rc::new(Class { key, room, revision_floor: now, ..resumed }));
            }
            ClassAction::Reply(text) => self.change_class(|class| match serde_json::from_str(&text) {
                Ok(tally) => class.receive(tally),
                Err(_) => class.connection = Connection::Offline,
            }),
            ClassAction::Failure(status) => self.change_class(|class| {
                class.connection =
                    if matches!(status, Some(403 | 507)) { Connection::Refused } else { Connection::Offline };
            }),
            ClassAction::AskAgain => self.change_class(|class| {
                if let Some(index) = class.asking() {
                    class.open_vote(index);
                }
            }),
            ClassAction::ToggleCode => {
                let is_shown = self.shows_class_panel();
                self.change_class(|class| class.shows_code = Some(!is_shown));
            }
        }
    }
}
