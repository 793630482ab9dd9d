//! Passes the page's input to the reducer in order, and holds it back while a worker runs the student's code.
//!
//! `protocol/script/remote.rs` explains how a change is attempted.

use crate::app::{AppState, LabAction, Request};
use crate::protocol::script::remote::{Missing, Results};
use crate::tools::WorkerRequest;
use std::collections::VecDeque;
use std::rc::Rc;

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
    worker: WorkerStatus,
}

#[derive(Clone, Copy, PartialEq)]
enum WorkerStatus {
    Idle,
    Busy,
    /// No worker can start, so the code runs on the page's thread.
    Unavailable,
    /// The code runs on the page's thread for the first request only.
    Skipped,
}

/// What the page must do next.
pub enum QueueOutcome {
    /// Shows this state. It is the result of all input so far, so that the editor never gets back an earlier text.
    Show(Rc<AppState>),
    /// Sends this message with this id to the worker.
    Ask(u32, String),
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
            worker: WorkerStatus::Idle,
        }
    }

    /// Adds a request. An edit replaces a waiting one, so that typing never falls behind.
    pub fn push(&mut self, request: Request) {
        let is_edit = |request: &Request| matches!(request, Request::Lab(LabAction::Edit(_)));
        if is_edit(&request) && self.requests.back().is_some_and(is_edit) {
            self.requests.pop_back();
        }
        self.requests.push_back(request);
    }

    /// Handles the worker's reply.
    pub fn receive(&mut self, id: u32, reply: &str) {
        if self.worker == WorkerStatus::Busy && id == self.id {
            self.worker = WorkerStatus::Idle;
            match serde_json::from_str(reply) {
                Ok(results) => self.results.extend(results),
                Err(_) => self.results.stop(),
            }
        }
    }

    /// Records that the worker has crashed or was ended. The nodes that wait for it stop with an error.
    pub fn give_up(&mut self) {
        if self.worker == WorkerStatus::Busy {
            self.worker = WorkerStatus::Idle;
            self.results.stop();
        }
    }

    /// Records that no worker can start.
    pub fn do_without_worker(&mut self) {
        self.worker = WorkerStatus::Unavailable;
    }

    /// Handles the first request without the worker, which has failed on it.
    pub fn retry_without_worker(&mut self) {
        if self.worker == WorkerStatus::Busy {
            self.worker = WorkerStatus::Skipped;
        }
    }

    /// Handles the waiting requests, as far as that is possible without the worker.
    pub fn run(&mut self) -> QueueOutcome {
        while self.worker != WorkerStatus::Busy {
            if let Some(state) = self.state.as_ref().filter(|_| self.requests.is_empty()) {
                return QueueOutcome::Show(Rc::clone(state));
            }
            match self.attempt() {
                Ok(next) => self.commit(next),
                Err(missing) => return self.ask(&missing),
            }
        }
        QueueOutcome::Wait
    }

    fn attempt(&mut self) -> Result<AppState, Missing> {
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
            next
        };
        match self.worker {
            WorkerStatus::Unavailable | WorkerStatus::Skipped => Ok(change()),
            WorkerStatus::Idle | WorkerStatus::Busy => self.results.attempt(change),
        }
    }

    fn commit(&mut self, next: AppState) {
        if self.state.replace(Rc::new(next)).is_some() {
            self.requests.pop_front();
        }
        self.has_asked = false;
        if self.worker == WorkerStatus::Skipped {
            self.worker = WorkerStatus::Idle;
        }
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
        self.worker = WorkerStatus::Busy;
        self.id += 1;
        let calls = serde_json::to_string(missing).expect("calls are plain data");
        QueueOutcome::Ask(self.id, WorkerRequest::Calls(&calls).write(self.id))
    }
}
