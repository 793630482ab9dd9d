//! Passes the page's input to the reducer in order, and holds it back while the page waits for a download or for a
//! worker that runs the student's code.
//!
//! `protocol::script::remote` and `text::content` explain how a change is attempted.

use crate::lecture::LectureAction;
use crate::{AppState, LabAction, Navigation, Page, PreferenceChange, Request, Section, Transfer};
use lesson::Answer;
use lesson::construction::Construction;
use protocol::script::remote::{Missing, Results};
use std::collections::VecDeque;
use std::rc::Rc;
use text::{content, current_language, language_files, set_language};
use tools::WorkerRequest;

/// The application state, with the requests that have yet to change it.
pub struct InputQueue {
    /// Builds the first state, which may open a link with code.
    start: fn() -> AppState,
    state: Option<Rc<AppState>>,
    requests: VecDeque<Request>,
    results: Results,
    /// Whether the worker has been asked for the sake of the first request.
    has_asked: bool,
    /// The id of the last message to the worker.
    id: u32,
    is_worker_busy: bool,
    /// The requests that lack a download, and let the others go first.
    postponed: Vec<Request>,
}

/// Something that the page downloads after it has started.
#[derive(Clone, Debug, PartialEq)]
pub enum Download {
    /// These files of [`text::content`].
    Content(Vec<&'static str>),
    /// The worker's module.
    Worker,
}

/// What the page must do next.
pub enum QueueOutcome {
    /// Shows this state. It is the result of all input so far, so that the editor never gets back an earlier text.
    Show(Rc<AppState>),
    /// Sends this message with this id to the worker.
    Ask(u32, String),
    /// Runs the queue again once this has arrived.
    Fetch(Download),
    /// Waits for the worker.
    Wait,
}

impl InputQueue {
    /// Creates a queue whose first state comes from `start`, which may be called several times.
    pub fn new(start: fn() -> AppState) -> Self {
        InputQueue {
            start,
            state: None,
            requests: VecDeque::new(),
            results: Results::default(),
            has_asked: false,
            id: 0,
            is_worker_busy: false,
            postponed: Vec::new(),
        }
    }

    /// Adds a request. An edit replaces a waiting one, so that typing never falls behind.
    pub fn push(&mut self, request: Request) {
        let is_edit = |request: &Request| matches!(request, Request::Lab(LabAction::Edit(_)));
        if is_edit(&request) && self.requests.back().is_some_and(is_edit) {
            self.requests.pop_back();
        }
        self.postponed.retain(|earlier| !cancels(&request, earlier));
        self.requests.push_back(request);
    }

    /// Handles the worker's reply.
    pub fn receive(&mut self, id: u32, reply: &str) {
        if self.is_worker_busy && id == self.id {
            self.is_worker_busy = false;
            match serde_json::from_str(reply) {
                Ok(results) => self.results.extend(results),
                Err(_) => self.results.stop(),
            }
        }
    }

    /// Records that the worker has crashed or was ended. The nodes that wait for it stop with an error.
    pub fn give_up(&mut self) {
        if std::mem::take(&mut self.is_worker_busy) {
            self.results.stop();
        }
    }

    /// Whether later input may overtake the first request during its download. The user goes on working in the page that
    /// is on screen, and that input must not reach the next page.
    pub fn can_be_overtaken(&self) -> bool {
        let is_aside = |first| matches!(first, &Request::Navigation(_)) || applies_to_every_page(first);
        self.state.is_some() && self.requests.front().is_some_and(is_aside)
    }

    /// Sets the first request aside, because it lacks a download. Returns false if there is no state to go on with.
    pub fn postpone(&mut self) -> bool {
        if self.state.is_some() {
            let first = self.requests.pop_front();
            self.postponed
                .extend(first.filter(|first| !self.requests.iter().any(|later| cancels(later, first))));
        }
        self.state.is_some()
    }

    pub fn has_postponed(&self) -> bool {
        !self.postponed.is_empty()
    }

    /// Queues the requests that were set aside again.
    pub fn resume(&mut self) {
        self.requests.extend(self.postponed.drain(..));
    }

    pub fn cancel_postponed(&mut self) {
        self.postponed.clear();
    }

    /// The address of the page that could not be opened.
    pub fn postponed_address(&self) -> Option<String> {
        self.postponed.iter().rev().find_map(|request| match request {
            Request::Navigation(Navigation::Go(route)) => Some(route.to_string()),
            Request::Navigation(Navigation::Arrive(address)) => Some(address.clone()),
            _ => None,
        })
    }

    /// Handles the waiting requests, as far as that is possible. `has_worker` says whether the worker's module has arrived.
    pub fn run(&mut self, has_worker: bool) -> QueueOutcome {
        while !self.is_worker_busy {
            if let Some(state) = self.state.as_ref().filter(|_| self.requests.is_empty()) {
                return QueueOutcome::Show(Rc::clone(state));
            }
            let language = current_language();
            let (result, missed) = self.attempt();
            let download = match result {
                _ if !missed.is_empty() => Download::Content(missed),
                Ok(next) => {
                    self.commit(next);
                    continue;
                }
                Err(_) if !has_worker => Download::Worker,
                Err(missing) => return self.ask(&missing),
            };
            // The language is the one thing that an attempt changes outside its copy.
            set_language(language);
            return QueueOutcome::Fetch(download);
        }
        QueueOutcome::Wait
    }

    /// Also returns the files that the attempt lacked.
    fn attempt(&mut self) -> (Result<AppState, Missing>, Vec<&'static str>) {
        let change = || {
            let next = match self.state.as_deref().zip(self.requests.front()) {
                Some((state, request)) => {
                    let mut next = state.clone();
                    next.handle_input(request.clone());
                    next
                }
                None => (self.start)(),
            };
            next.page.measure_lab_cards();
            read_shown_content(&next);
            next
        };
        content::take_missed();
        (self.results.attempt(change), content::take_missed())
    }

    fn commit(&mut self, next: AppState) {
        if self.state.replace(Rc::new(next)).is_some() {
            self.requests.pop_front();
        }
        self.has_asked = false;
        if self.results.is_stopped() {
            self.results = Results::default();
        }
    }

    fn ask(&mut self, missing: &Missing) -> QueueOutcome {
        // The programs have cached the results that they used. The others are kept until now for the later slices of
        // an import.
        if !std::mem::replace(&mut self.has_asked, true) {
            self.results = Results::default();
        }
        self.is_worker_busy = true;
        self.id += 1;
        let calls = serde_json::to_string(missing).expect("calls are plain data");
        QueueOutcome::Ask(self.id, WorkerRequest::Calls(&calls).write(self.id))
    }
}

/// Whether a request makes an earlier one pointless, or would give it another meaning.
fn cancels(later: &Request, earlier: &Request) -> bool {
    let is_language = |request| matches!(request, &Request::Preference(PreferenceChange::Language(..)));
    match (later, earlier) {
        (Request::Navigation(_), _) => !applies_to_every_page(earlier),
        (Request::Transfer(Transfer::Stored(one, _)), Request::Transfer(Transfer::Stored(other, _))) => {
            one == other
        }
        _ => is_language(later) && is_language(earlier),
    }
}

fn applies_to_every_page(request: &Request) -> bool {
    matches!(
        request,
        Request::Preference(_)
            | Request::Lecture(LectureAction::Fetched(..))
            | Request::Transfer(Transfer::Import(_) | Transfer::ImportFile { .. } | Transfer::Stored(..))
    )
}

/// Reads the files that the views of a state will need. A page with a run needs no other lesson than its own, which the
/// reducer has read.
fn read_shown_content(state: &AppState) {
    content::require(language_files());
    for deck in Construction::decks() {
        deck.name();
    }
    // With a stand-in, the reducer may have ended up on another page.
    if content::has_missed() {
        return;
    }
    let is_lecture = state.lectures.open(state.context()).is_some();
    match state.page {
        Page::Section(Section::Front) if state.search_query.is_empty() && !is_lecture => _ = Answer::all(),
        Page::Lesson(_) | Page::Sandbox(_) if !is_lecture => {}
        _ => _ = content::require(content::in_language(current_language())),
    }
}
