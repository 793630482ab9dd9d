//! The worker's module. It answers the requests of [`tools`], and so contains the searches and the interpreter.
//!
//! `static/worker.js` runs it in a Web Worker. If none can start, the page runs it on its own thread.

use gloo_timers::callback::Timeout;
use js_sys::{Date, Function};
use std::rc::Rc;
use tools::{Begun, Job, begin};
use wasm_bindgen::prelude::*;

inventory::submit!(interpreter::COMPILER);

fn main() {
    console_error_panic_hook::set_once();
}

/// Answers requests. A search runs in time slices, and ends when the runner is freed.
#[wasm_bindgen]
pub struct Runner(Rc<Replies>);

struct Replies {
    slice_ms: f64,
    send: Function,
}

#[wasm_bindgen]
impl Runner {
    #[wasm_bindgen(constructor)]
    pub fn new(slice_ms: f64, send: Function) -> Self {
        let runner = Runner(Rc::new(Replies { slice_ms, send }));
        runner.0.send(&tools::write_reply(tools::Reply::Ready));
        runner
    }

    pub fn handle(&self, request: &str) {
        match begin(request) {
            Begun::Answered(Some(reply)) => self.0.send(&reply),
            Begun::Answered(None) => {}
            Begun::Job(job) => self.0.run_slice(job, Date::now()),
        }
    }
}

impl Replies {
    fn send(&self, reply: &str) {
        self.send.call1(&JsValue::UNDEFINED, &reply.into()).expect("a string can be sent");
    }

    fn run_slice(self: &Rc<Self>, mut job: Box<Job>, started: f64) {
        const STATES_PER_CLOCK_READING: u32 = 100;
        let deadline = Date::now() + self.slice_ms;
        let mut is_running = true;
        while is_running && Date::now() < deadline {
            is_running = job.advance(STATES_PER_CLOCK_READING);
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "less than fifty days")]
        self.send(&job.report((Date::now() - started) as u32));
        if is_running {
            let replies = Rc::downgrade(self);
            Timeout::new(0, move || {
                if let Some(replies) = replies.upgrade() {
                    replies.run_slice(job, started);
                }
            })
            .forget();
        }
    }
}
