//! Sends pending requests to a Web Worker, which starts on first use, once its module has arrived. If no worker can start,
//! that module runs on the page's thread.
//!
//! A search has its own worker, so that cancelling it, or finishing a large one, frees its memory. If a worker crashes,
//! the page reports it and keeps the run.

use super::downloads::{self, Waiter};
use super::worker_module::{Runner, WorkerModule};
use app::Download;
use gloo_events::EventListener;
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::{Rc, Weak};
use text::{current_language, say};
use tools::{Reply, parse_reply, write_locale};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Worker};
use yew::prelude::*;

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
    _download_listener: EventListener,
}

#[derive(Default)]
struct State {
    backend: Option<(Backend, Rc<WorkerModule>)>,
    /// Whether the backend has started. It would lose messages sent earlier.
    is_ready: bool,
    /// The language that the backend has been given.
    language: Option<&'static str>,
    on_main_thread: bool,
    queue: Vec<(u32, Rc<str>)>,
    last_id: u32,
}

enum Backend {
    Worker {
        worker: Worker,
        _listeners: [EventListener; 2],
    },
    /// The runner is set once the module has been instantiated.
    MainThread(Rc<OnceCell<Runner>>),
}

impl Backend {
    /// Returns false if the request has crashed the module.
    fn send(&self, request: &str) -> bool {
        match self {
            Backend::Worker { worker, .. } => worker.post_message(&request.into()).is_ok(),
            Backend::MainThread(runner) => runner.get().is_some_and(|runner| runner.handle(request).is_ok()),
        }
    }
}

impl Drop for Backend {
    fn drop(&mut self) {
        match self {
            Backend::Worker { worker, .. } => worker.terminate(),
            Backend::MainThread(runner) => drop(runner.get().map(Runner::free)),
        }
    }
}

impl WorkerHandle {
    pub fn new(on_event: impl Fn(WorkerEvent<'_>) + 'static) -> Rc<Self> {
        Rc::new_cyclic(|handle: &Weak<Self>| {
            let handle = handle.clone();
            WorkerHandle {
                state: RefCell::default(),
                on_event: Box::new(on_event),
                is_out_of_stack: Cell::default(),
                _download_listener: downloads::watch(move || handle.upgrade().iter().for_each(Self::proceed)),
            }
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
        // `cargo xtask serve` may have built a faster module.
        let is_outdated =
            |(_, own): &(_, _)| downloads::worker().is_some_and(|latest| !Rc::ptr_eq(own, &latest));
        if !is_busy && state.backend.as_ref().is_some_and(is_outdated) {
            *state = State { last_id: state.last_id, ..State::default() };
        }
        state.on_main_thread |= requests.on_main_thread;
        for (id, request) in requests.pending {
            if id > state.last_id {
                state.queue.push((id, request));
                state.last_id = id;
            }
        }
        if !state.queue.is_empty() && downloads::worker().is_none() {
            downloads::need(&Download::Worker, Waiter::Tool);
        }
        drop(state);
        self.proceed();
    }

    /// Starts a backend for the queued requests, or sends them to it.
    fn proceed(self: &Rc<Self>) {
        let Some(module) = downloads::worker() else { return self.give_up_if_dismissed() };
        let mut state = self.state.borrow_mut();
        if state.queue.is_empty() {
            return;
        }
        if state.backend.is_none() {
            let backend =
                if state.on_main_thread { Some(self.main_thread(&module)) } else { self.spawn(&module) };
            state.backend = backend.map(|backend| (backend, module));
        }
        let is_well = state.backend.is_some() && state.flush();
        drop(state);
        if !is_well {
            self.fail();
        }
    }

    fn spawn(self: &Rc<Self>, module: &WorkerModule) -> Option<Backend> {
        let worker = Worker::new("worker.js").ok()?;
        worker.post_message(&module.start_message()).ok()?;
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
        Some(Backend::Worker { worker, _listeners: listeners })
    }

    /// Fails the queued requests once nothing is going to download their module.
    fn give_up_if_dismissed(&self) {
        if !downloads::is_waiting(Waiter::Tool) {
            let queue = std::mem::take(&mut self.state.borrow_mut().queue);
            for (id, _) in queue {
                (self.on_event)(WorkerEvent::Reply(Reply::Failed(id, &say("download-failed", &[]))));
            }
        }
    }

    fn main_thread(self: &Rc<Self>, module: &Rc<WorkerModule>) -> Backend {
        let slot = Rc::new(OnceCell::new());
        let (handle, own_slot) = (Rc::downgrade(self), Rc::downgrade(&slot));
        let send = Closure::<dyn Fn(String)>::new(move |reply: String| {
            let (handle, own_slot) = (handle.clone(), own_slot.clone());
            // Like a worker's, the reply comes after the request has returned, and only while this is the backend.
            spawn_local(async move {
                if let Some((handle, _)) = handle.upgrade().zip(own_slot.upgrade()) {
                    handle.receive(&reply);
                }
            });
        });
        let (module, own_slot) = (Rc::clone(module), Rc::downgrade(&slot));
        let fail = self.callback(|handle, ()| handle.fail());
        spawn_local(async move {
            match (module.run_here(&send.into_js_value()).await, own_slot.upgrade()) {
                (Ok(runner), Some(slot)) => drop(slot.set(runner)),
                (Err(_), Some(_)) => fail(&()),
                (_, None) => {}
            }
        });
        Backend::MainThread(slot)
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

    fn receive(self: &Rc<Self>, text: &str) {
        match parse_reply(text).expect("the worker is from the same sources") {
            Reply::Ready => {
                self.state.borrow_mut().is_ready = true;
                self.proceed();
            }
            reply => (self.on_event)(WorkerEvent::Reply(reply)),
        }
    }

    fn fail(self: &Rc<Self>) {
        let state = self.state.take();
        if state.is_ready || state.on_main_thread {
            (self.on_event)(WorkerEvent::Crashed(state.last_id));
        } else {
            self.state.replace(State { backend: None, on_main_thread: true, ..state });
            self.proceed();
            (self.on_event)(WorkerEvent::Unavailable);
        }
    }
}

impl State {
    /// Sends the queue if the backend is ready. Returns false if that has crashed it.
    fn flush(&mut self) -> bool {
        let Some((backend, _)) = self.backend.as_ref().filter(|_| self.is_ready) else { return true };
        let is_new_language = self.language.replace(current_language()) != Some(current_language());
        let locale = is_new_language.then(|| write_locale().into());
        let requests = self.queue.drain(..).map(|(_, request)| request);
        locale.into_iter().chain(requests).all(|request| backend.send(&request))
    }
}

/// Browsers have no common type for this error. The first wording is that of Chromium and Safari, the second Firefox's.
fn is_stack_overflow(error: &Event) -> bool {
    let message = js_sys::Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string());
    message
        .is_some_and(|message| message.contains("call stack size") || message.contains("too much recursion"))
}
