//! Runs the requests of [`crate::tools`] in a Web Worker, or on the page's thread if no worker can start.
//!
//! `static/worker.js` instantiates the page's own module in the worker.

use crate::tools::{BUILD, Begun, Job, Reply, begin, write_reply};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

/// Starts answering the page. Call this in a worker.
pub fn start() {
    console_error_panic_hook::set_once();
    let scope = || js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>();
    let send = move |reply: &str| scope().post_message(&reply.into()).expect("a string can be posted");
    let runner = Runner::new(100.0, send);
    EventListener::new(&scope(), "message", move |event| {
        runner.handle(&event.unchecked_ref::<MessageEvent>().data().as_string().unwrap_or_default());
    })
    .forget();
    send(&write_reply(Reply::Ready(BUILD)));
}

/// Answers requests. A search runs in time slices, and ends when the runner is dropped.
pub(crate) struct Runner {
    slice_ms: f64,
    send: Box<dyn Fn(&str)>,
}

impl Runner {
    pub fn new(slice_ms: f64, send: impl Fn(&str) + 'static) -> Rc<Self> {
        Rc::new(Runner { slice_ms, send: Box::new(send) })
    }

    pub fn handle(self: &Rc<Self>, request: &str) {
        match begin(request) {
            Begun::Answered(Some(reply)) => (self.send)(&reply),
            Begun::Answered(None) => {}
            Begun::Job(job) => self.run_slice(job, Date::now()),
        }
    }

    fn run_slice(self: &Rc<Self>, mut job: Box<Job>, started: f64) {
        const STATES_PER_CLOCK_READING: u32 = 100;
        let deadline = Date::now() + self.slice_ms;
        let mut is_running = true;
        while is_running && Date::now() < deadline {
            is_running = job.advance(STATES_PER_CLOCK_READING);
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "less than fifty days")]
        (self.send)(&job.report((Date::now() - started) as u32));
        if is_running {
            let runner = Rc::downgrade(self);
            Timeout::new(0, move || {
                if let Some(runner) = runner.upgrade() {
                    runner.run_slice(job, started);
                }
            })
            .forget();
        }
    }
}
