//! Sends pending requests to a Web Worker, which starts on first use. Without a worker they run on the page's thread, a
//! search in slices of 8 ms.
//!
//! A search has its own worker, so that cancelling it, or finishing a large one, frees its memory. If a worker crashes,
//! the page reports it and keeps the run.

use super::optimized_build;
use crate::tools::{Reply, parse_reply, write_locale};
use crate::worker::Runner;
use gloo_events::EventListener;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Worker};
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(thread_local_v2, js_namespace = ["import", "meta"], js_name = url)]
    static BINDINGS_URL: JsValue;
}

/// The work that the application is waiting for.
pub struct Requests {
    /// Encoded requests with increasing ids.
    pub pending: Vec<(u32, Rc<str>)>,
    /// When this changes, the worker is replaced and the pending requests are sent again.
    pub generation: u32,
    /// Whether to run the requests on the page's thread.
    pub on_main_thread: bool,
}

/// An event from a worker.
pub enum WorkerEvent<'a> {
    Reply(Reply<'a>),
    /// The worker did not start. The requests run on the page's thread instead.
    Unavailable,
    /// The worker failed on the request with this id or an earlier one. A retry on the page's thread could crash the page.
    Crashed(u32),
}

/// Sends each pending request once.
#[hook]
pub fn use_worker<F>(requests: Requests, on_event: F)
where
    F: Fn(WorkerEvent<'_>) + 'static,
{
    let handle = use_memo(requests.generation, |_| WorkerHandle::new(on_event));
    use_effect_with((requests.pending.last().map(|(id, _)| *id), requests.generation), move |_| {
        handle.submit(requests);
    });
}

/// A worker that starts on first use.
pub struct WorkerHandle {
    state: RefCell<State>,
    on_event: Box<dyn Fn(WorkerEvent<'_>)>,
    is_out_of_stack: Cell<bool>,
}

#[derive(Default)]
struct State {
    backend: Option<Backend>,
    /// Whether the worker has started. It would lose messages sent earlier.
    is_ready: bool,
    queue: Vec<Rc<str>>,
    last_id: u32,
}

enum Backend {
    Worker { worker: Worker, runs_own_module: bool, _listeners: [EventListener; 2] },
    MainThread(Rc<Runner>),
}

impl Backend {
    /// Whether an optimized module has arrived since the worker started.
    fn has_faster_successor(&self) -> bool {
        matches!(self, Backend::Worker { runs_own_module: true, .. })
            && optimized_build::worker_start().is_some()
    }
}

impl Drop for Backend {
    fn drop(&mut self) {
        if let Backend::Worker { worker, .. } = self {
            worker.terminate();
        }
    }
}

impl WorkerHandle {
    pub fn new(on_event: impl Fn(WorkerEvent<'_>) + 'static) -> Rc<Self> {
        Rc::new(WorkerHandle {
            state: RefCell::default(),
            on_event: Box::new(on_event),
            is_out_of_stack: Cell::default(),
        })
    }

    /// Whether the crash that is being reported is a stack overflow.
    pub fn is_out_of_stack(&self) -> bool {
        self.is_out_of_stack.get()
    }

    /// Ends a worker that does not answer, as if it had crashed or could not start.
    pub fn abandon(self: &Rc<Self>) {
        self.fail();
    }

    /// Sends the requests that have not been sent yet.
    pub fn submit(self: &Rc<Self>, requests: Requests) {
        let mut state = self.state.borrow_mut();
        let is_busy = requests.pending.iter().any(|(id, _)| *id <= state.last_id);
        if !is_busy && state.backend.as_ref().is_some_and(Backend::has_faster_successor) {
            *state = State { last_id: state.last_id, ..State::default() };
        }
        for (id, request) in requests.pending {
            if id > state.last_id {
                state.queue.push(request);
                state.last_id = id;
            }
        }
        if state.queue.is_empty() {
            return;
        }
        if state.backend.is_none() {
            state.backend = if requests.on_main_thread { Some(self.main_thread()) } else { self.spawn() };
        }
        let has_backend = state.backend.is_some();
        drop(state);
        if has_backend { self.flush() } else { self.fail() }
    }

    fn spawn(self: &Rc<Self>) -> Option<Backend> {
        let worker = Worker::new("worker.js").ok()?;
        let own = BINDINGS_URL.with(|url| js_sys::Array::of2(url, &wasm_bindgen::module()));
        let optimized = optimized_build::worker_start();
        worker.post_message(optimized.as_ref().unwrap_or(&own)).ok()?;
        let on_message = self.callback(|handle, event: &Event| {
            handle.receive(&event.unchecked_ref::<MessageEvent>().data().as_string().unwrap_or_default());
        });
        let on_error = self.callback(|handle, event: &Event| {
            handle.is_out_of_stack.set(is_stack_overflow(event));
            handle.fail();
            handle.is_out_of_stack.set(false);
        });
        let listeners = [
            EventListener::new(&worker, "message", on_message),
            EventListener::new(&worker, "error", on_error),
        ];
        Some(Backend::Worker { worker, runs_own_module: optimized.is_none(), _listeners: listeners })
    }

    fn main_thread(self: &Rc<Self>) -> Backend {
        const SLICE_MS: f64 = 8.0;
        Backend::MainThread(Runner::new(SLICE_MS, self.callback(|handle, reply| handle.receive(reply))))
    }

    /// Returns a callback that does not keep the handle alive.
    fn callback<T: ?Sized>(self: &Rc<Self>, call: fn(&Rc<Self>, &T)) -> impl Fn(&T) + use<T> {
        let handle: Weak<Self> = Rc::downgrade(self);
        move |argument| {
            if let Some(handle) = handle.upgrade() {
                call(&handle, argument);
            }
        }
    }

    fn flush(&self) {
        let State { backend, is_ready, queue, .. } = &mut *self.state.borrow_mut();
        match backend {
            Some(Backend::Worker { worker, .. }) if *is_ready => {
                for request in [write_locale().into()].into_iter().chain(queue.drain(..)) {
                    worker.post_message(&JsValue::from_str(&request)).expect("a string can be posted");
                }
            }
            Some(Backend::MainThread(runner)) => queue.drain(..).for_each(|request| runner.handle(&request)),
            Some(Backend::Worker { .. }) | None => {}
        }
    }

    fn receive(&self, text: &str) {
        match parse_reply(text).expect("the worker is from the same sources") {
            Reply::Ready(_) => {
                self.state.borrow_mut().is_ready = true;
                self.flush();
            }
            reply => (self.on_event)(WorkerEvent::Reply(reply)),
        }
    }

    fn fail(self: &Rc<Self>) {
        if self.state.borrow().is_ready {
            (self.on_event)(WorkerEvent::Crashed(self.state.take().last_id));
        } else {
            self.state.borrow_mut().backend = Some(self.main_thread());
            (self.on_event)(WorkerEvent::Unavailable);
            self.flush();
        }
    }
}

/// Browsers have no common type for this error. The first wording is that of Chromium and Safari, the second Firefox's.
fn is_stack_overflow(error: &Event) -> bool {
    let message = js_sys::Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string());
    message
        .is_some_and(|message| message.contains("call stack size") || message.contains("too much recursion"))
}
