//! Live questions: a class votes from its phones, through the relay of `paxoscope serve --class`.
//!
//! The page owns the questions and the counts. It sends the relay all that the phones should show, and merges the ballots
//! in each reply, so a lecture survives a restart of the relay.
//!
//! For the same reason, the room code is derived from the lecturer's key, and the page holds the members of a
//! closed room.

pub(super) mod follow;
mod record;
mod remote;
mod tabs;
#[cfg(test)]
mod tests;
pub(crate) mod view;
mod votes;
mod wire;

use record::{AskedQuestion, Round};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use wire::{Poll, Tally};

pub use tabs::ClassVisit;
pub(crate) use votes::Votes;

/// An action of a lecture with live questions.
#[derive(Clone, Debug, PartialEq)]
pub enum ClassAction {
    /// Starts the class, or resumes the one that this browser has stored.
    Start(ClassVisit),
    /// Another tab has stored the class.
    Stored(Rc<str>),
    /// Makes this tab the leader, and leaves the phones as they are.
    Lead,
    /// Makes this tab the leader, and takes the phones back from another browser that has the same key.
    TakeOver,
    /// The relay's reply to an update.
    Reply(Rc<str>),
    /// The update failed, with this HTTP status if there was a response.
    Failure(Option<u16>),
    /// Opens another vote on the current question.
    AskAgain,
    /// Shows or hides the panel with the room code.
    ToggleCode,
    /// Closes the room to newcomers, or opens it again.
    ToggleAdmission,
    /// Ends the room, and opens an empty one with this key.
    StartAfresh(String),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Connection {
    #[default]
    Connecting,
    Online,
    Offline,
    /// The relay has no room for this key.
    Refused,
    /// The relay opens rooms only for lecturers who have the server key.
    KeyRequired,
    /// Another browser with the same key has asked a question since.
    Superseded,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Room {
    pub code: String,
    /// The students' address, without the code.
    pub join: String,
}

/// The state of a class. The fields that are not skipped are stored, and shared by the browser's tabs.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Class {
    key: String,
    /// The key from before the latest new code, whose room the relay should end.
    previous_key: Option<String>,
    pass: Option<String>,
    room: Option<Room>,
    /// The number of phones that are connected or have voted.
    #[serde(default)]
    phones: usize,
    /// The pseudonyms of all phones that have joined, including those that are asleep.
    #[serde(default)]
    members: Vec<u64>,
    /// The members at the time when the room was closed to newcomers.
    admitted: Option<Vec<u64>>,
    questions: Vec<AskedQuestion>,
    /// Only earlier releases stored this. Its counts move to [`Votes`].
    #[serde(default, skip_serializing)]
    previous_lecture: Vec<AskedQuestion>,
    #[serde(default)]
    leader: tabs::Claim,
    /// The time in milliseconds.
    saved_at: Option<u64>,
    /// The index of the question on the phones.
    latest: Option<usize>,
    /// Rises whenever the phones should show something else. The relay follows the highest revision.
    revision: u64,
    /// The counts of this lecture and the earlier ones.
    #[serde(skip)]
    pub votes: Rc<Votes>,
    #[serde(skip)]
    tab: u32,
    /// The next revision exceeds this. It starts at the time, so that no two visits give their rounds the same id.
    #[serde(skip)]
    revision_floor: u64,
    /// The index of the question on the screen, and whether it awaits an answer there.
    #[serde(skip)]
    shown: Option<(usize, bool)>,
    #[serde(skip)]
    place: Option<follow::Place>,
    #[serde(skip)]
    connection: Connection,
    /// The lecturer's choice, until the next question.
    #[serde(skip)]
    shows_code: Option<bool>,
    #[serde(skip)]
    detour: Option<remote::Detour>,
}

impl Class {
    pub fn relay_update(&self) -> String {
        let update = serde_json::json!({
            "key": self.key,
            "replaces": self.previous_key,
            "pass": self.pass,
            "revision": self.revision,
            "poll": self.poll(),
            "admitted": self.admitted,
        });
        update.to_string()
    }

    pub fn saved(&self, now: u64) -> String {
        serde_json::json!(Class { saved_at: Some(now), ..self.clone() }).to_string()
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
        let id = self.next_revision();
        let previous = self.poll().map(|poll| poll.id);
        for question in &mut self.questions {
            question.rounds.iter_mut().filter(|round| Some(round.id) != previous).for_each(Round::compact);
        }
        let question = &mut self.questions[index];
        question.rounds.push(Round::open(id, question.wording.options.len()));
        (question.is_revealed, question.is_watched) = (false, false);
        (self.latest, self.shows_code) = (Some(index), None);
    }

    fn ask_again(&mut self) {
        if let Some(index) = self.asking() {
            self.open_vote(index);
        }
    }

    fn close_vote(&mut self) {
        if let Some(round) = self.latest.and_then(|index| self.questions.get_mut(index)?.rounds.last_mut()) {
            round.is_open = false;
        }
    }

    fn empty_room(&mut self) {
        self.latest = None;
        self.shown = None;
        self.phones = 0;
        self.members.clear();
        self.admitted = None;
    }

    fn start_afresh(&mut self, key: String) {
        self.lead();
        self.close_vote();
        self.questions.iter_mut().for_each(|question| question.is_retired = true);
        self.empty_room();
        self.previous_key = Some(std::mem::replace(&mut self.key, key));
        self.room = None;
        self.connection = Connection::Connecting;
    }

    fn receive(&mut self, tally: Tally) {
        self.connection =
            if tally.revision > self.revision { Connection::Superseded } else { Connection::Online };
        self.members = tally.members;
        self.room = Some(Room { code: tally.code, join: tally.join });
        (self.phones, self.revision_floor) = (tally.phones, self.revision_floor.max(tally.revision));
        let rounds = self.questions.iter_mut().flat_map(|question| &mut question.rounds);
        rounds.filter(|round| Some(round.id) == tally.poll).for_each(|round| round.merge(&tally.ballots));
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Classroom {
    /// There is one if this tab has a lecturer's key.
    class: Option<Rc<Class>>,
    votes: Rc<Votes>,
}

impl Classroom {
    pub(super) fn class(&self) -> Option<&Rc<Class>> {
        self.class.as_ref()
    }

    pub(super) fn votes(&self) -> &Votes {
        &self.votes
    }

    /// Adds the counts from storage or a backup.
    pub(super) fn add_votes(&mut self, json: &str) {
        Rc::make_mut(&mut self.votes).add(&serde_json::from_str(json).unwrap_or_default());
        if let Some(class) = self.class.take() {
            self.set_class(Rc::unwrap_or_clone(class));
        }
    }

    fn set_class(&mut self, class: Class) {
        let mut votes = Votes::of(&class.questions);
        votes.add(&self.votes);
        self.votes = Rc::new(votes);
        self.class = Some(Rc::new(Class { votes: Rc::clone(&self.votes), ..class }));
    }

    /// The stored class may be that of an earlier lecture, whose counts must outlast it.
    fn start(&mut self, visit: ClassVisit) {
        let stored: Class = serde_json::from_str(&visit.saved).unwrap_or_default();
        for questions in [&stored.previous_lecture, &stored.questions] {
            Rc::make_mut(&mut self.votes).add(&Votes::of(questions));
        }
        if let Some(class) = Class::resume(visit) {
            self.set_class(class);
        }
    }

    /// Changes the class, if there is one. If the phones are affected, its revision rises and this tab takes the lead.
    fn change(&mut self, change: impl FnOnce(&mut Class)) {
        let Some(before) = self.class() else { return };
        let mut class = Class::clone(before);
        change(&mut class);
        if class.poll() != before.poll() || class.admitted != before.admitted {
            class.lead();
            class.revision = class.next_revision();
        }
        if class != **before {
            self.set_class(class);
        }
    }

    pub(super) fn update(&mut self, action: ClassAction, shows_panel: bool) {
        match action {
            ClassAction::Start(visit) => self.start(visit),
            ClassAction::Stored(saved) => {
                if let Some(class) = self.class().and_then(|class| class.copy_of(&saved)) {
                    self.set_class(class);
                }
            }
            ClassAction::Lead => self.change(Class::lead),
            ClassAction::TakeOver => self.change(|class| {
                class.lead();
                class.revision = class.next_revision();
            }),
            ClassAction::Reply(text) => self.change(|class| match serde_json::from_str(&text) {
                Ok(tally) => class.receive(tally),
                Err(_) => class.connection = Connection::Offline,
            }),
            ClassAction::Failure(status) => self.change(|class| {
                class.connection = match status {
                    Some(401) => Connection::KeyRequired,
                    Some(403 | 507) => Connection::Refused,
                    _ => Connection::Offline,
                };
            }),
            ClassAction::AskAgain => self.change(Class::ask_again),
            ClassAction::ToggleCode => self.change(|class| class.shows_code = Some(!shows_panel)),
            ClassAction::ToggleAdmission => self.change(|class| {
                class.admitted = class.admitted.is_none().then(|| class.members.clone());
            }),
            ClassAction::StartAfresh(key) => self.change(|class| class.start_afresh(key)),
        }
    }
}
