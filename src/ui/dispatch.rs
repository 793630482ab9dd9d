//! Sends the components' requests to the reducer. On the way, it waits for downloads and runs the student's code in a worker.

use super::platform::downloads::{self, Status, Waiter};
use super::platform::worker::{Requests, WorkerEvent, WorkerHandle};
use super::platform::{dom, url, window};
use super::store::Store;
use app::{AppState, InputQueue, QueueOutcome, Request, ViewChange};
use gloo_timers::callback::Timeout;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use text::{content, current_language};
use tools::Reply;
use yew::prelude::*;

/// The worker is ended if it is silent for this long. A step normally takes a millisecond.
const SILENCE_MS: u32 = 10_000;

/// Sends requests to the store.
#[derive(Clone)]
pub struct Dispatch(Rc<Dispatcher>);

struct Dispatcher {
    queue: RefCell<InputQueue>,
    shown: RefCell<Option<Store>>,
    /// Renders the component that shows the state.
    render: RefCell<Option<UseForceUpdateHandle>>,
    /// Is called with the first state.
    mount: fn(Dispatch),
    worker: Rc<WorkerHandle>,
    /// Repeats a message on the page's thread.
    fallback: Rc<WorkerHandle>,
    last_message: RefCell<Option<(u32, Rc<str>)>>,
    watchdog: RefCell<Option<Timeout>>,
    is_downloading: Cell<bool>,
    /// Whether a view may have rendered a stand-in for a missing file.
    may_lack_content: Cell<bool>,
}

impl PartialEq for Dispatch {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Dispatch {
    /// Builds the first state, and then calls `mount`. That waits for the opened lesson, and for any code in the opened link.
    pub fn start(first_state: fn() -> AppState, mount: fn(Dispatch)) {
        let dispatcher = Rc::new_cyclic(|this: &Weak<Dispatcher>| {
            let worker = || {
                let this = this.clone();
                WorkerHandle::new(move |event| {
                    this.upgrade().iter().for_each(|dispatcher| dispatcher.hear(&event));
                })
            };
            Dispatcher {
                queue: RefCell::new(InputQueue::new(first_state)),
                shown: RefCell::default(),
                render: RefCell::default(),
                mount,
                worker: worker(),
                fallback: worker(),
                last_message: RefCell::default(),
                watchdog: RefCell::default(),
                is_downloading: Cell::default(),
                may_lack_content: Cell::new(true),
            }
        });
        dispatcher.run();
        downloads::watch(move || dispatcher.follow_downloads()).forget();
    }

    pub fn dispatch(&self, request: impl Into<Request>) {
        self.0.queue.borrow_mut().push(request.into());
        self.0.run();
    }

    /// Loads the current build, at the page that this one could not open.
    pub fn reload(&self) {
        if let Some(address) = self.0.queue.borrow().postponed_address() {
            url::show_hash(&address, true);
        }
        // A browser refuses only for a frame of another origin.
        let _ = window().location().reload();
    }

    /// Cancels the requests that needed the failed downloads. Another tab's work stays stored, because saving merges.
    pub fn dismiss_failed_downloads(&self) {
        let is_away = self.0.queue.borrow().postponed_address() == Some(url::hash());
        self.0.queue.borrow_mut().cancel_postponed();
        let has_problem = || self.0.shown.borrow().as_ref().is_some_and(|shown| shown.problem.is_some());
        let was_shown = has_problem();
        downloads::dismiss_failures();
        // A search or an export ends by reporting the failure that has just been dismissed.
        if has_problem() && !was_shown {
            self.dispatch(ViewChange::Dismiss);
        }
        // A link does nothing while the address is its own.
        let shown = self.0.shown.borrow().clone();
        if let Some(shown) = shown.filter(|_| is_away) {
            let _ = window().location().replace(&shown.address());
        }
    }
}

/// Returns the state, and makes every change render this component directly. On a slow device, Yew may handle further
/// input between a parent and its child, so that a child would miss states.
#[hook]
pub fn use_store(dispatch: &Dispatch) -> Store {
    dispatch.0.render.replace(Some(use_force_update()));
    dispatch.0.shown.borrow().clone().expect("a dispatcher is handed out with its first state")
}

impl Dispatcher {
    /// Works through the queue.
    fn run(self: &Rc<Self>) {
        let outcome = self.queue.borrow_mut().run(downloads::worker().is_some());
        self.is_downloading.set(matches!(outcome, QueueOutcome::Fetch(_)));
        match outcome {
            QueueOutcome::Show(state) => {
                self.watchdog.take();
                if !self.queue.borrow().has_postponed() {
                    downloads::release(Waiter::Input);
                }
                self.show(state);
            }
            QueueOutcome::Ask(id, message) => {
                self.start_watchdog();
                self.last_message.replace(Some((id, message.into())));
                self.worker.submit(self.requests(false));
            }
            QueueOutcome::Fetch(download) => match downloads::need(&download, Waiter::Input) {
                Status::Pending if !self.queue.borrow().can_be_overtaken() => {}
                // A finished download that still leaves the file missing would otherwise be awaited for ever.
                Status::Pending | Status::Done | Status::Failed(_) => self.postpone(),
            },
            QueueOutcome::Wait => {}
        }
    }

    fn show(self: &Rc<Self>, state: Rc<AppState>) {
        // A render would make the address bar forget that the browser has made the entry for a page that is loading.
        if self.shown.borrow().as_ref().is_some_and(|shown| Rc::ptr_eq(&shown.0, &state)) {
            return;
        }
        let is_first = self.shown.replace(Some(Store(state))).is_none();
        let render = self.render.borrow().clone();
        if is_first {
            (self.mount)(Dispatch(Rc::clone(self)));
        } else if let Some(render) = render {
            render.force_update();
        }
    }

    fn postpone(self: &Rc<Self>) {
        if self.queue.borrow_mut().postpone() {
            self.run();
        } else {
            // `static/loading.js` still owns the page.
            self.is_downloading.set(false);
            dom::send_to_window("paxoscope-load-failed");
        }
    }

    fn follow_downloads(self: &Rc<Self>) {
        if self.is_downloading.get() || self.queue.borrow().has_postponed() {
            self.queue.borrow_mut().resume();
            self.run();
        }
        let shown = self.shown.borrow().clone();
        let lacked_content = self.may_lack_content.replace(!content::has_all_of(current_language()));
        if let Some(shown) = shown.filter(|_| lacked_content && !self.may_lack_content.get()) {
            // Components compare states by identity.
            self.show(Rc::new(AppState::clone(&shown)));
        }
    }

    fn requests(&self, on_main_thread: bool) -> Requests {
        Requests {
            pending: self.last_message.borrow().iter().cloned().collect(),
            generation: 0,
            on_main_thread,
        }
    }

    fn hear(self: &Rc<Self>, event: &WorkerEvent<'_>) {
        match *event {
            WorkerEvent::Reply(Reply::Done(id, reply)) => self.queue.borrow_mut().receive(id, reply),
            // A worker has a smaller stack than the page. Unoptimized code can exhaust it within the lab's limits.
            WorkerEvent::Crashed(_) if self.worker.is_out_of_stack() => {
                return self.fallback.submit(self.requests(true));
            }
            WorkerEvent::Reply(Reply::Failed(..)) | WorkerEvent::Crashed(_) => {
                self.queue.borrow_mut().give_up();
            }
            WorkerEvent::Unavailable | WorkerEvent::Reply(Reply::Ready | Reply::Progress(..)) => return,
        }
        self.run();
    }

    fn start_watchdog(self: &Rc<Self>) {
        let this = Rc::downgrade(self);
        let expire = move || this.upgrade().iter().for_each(|dispatcher| dispatcher.worker.abandon());
        self.watchdog.replace(Some(Timeout::new(SILENCE_MS, expire)));
    }
}
