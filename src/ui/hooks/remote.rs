//! Communicates with the speaker's window and with a page that embeds this one.
//!
//! Both receive a report after every step and send the same commands (`docs/reference/embedding.md`). The
//! speaker's window must subscribe first. Only Paxoscope's own windows may send key presses.

use crate::ui::platform::{document, dom, saved, system, url, window, windows};
use crate::ui::store::{Dispatch, Store};
use app::lecture::LectureKey;
use app::{AppState, Page, PresentationAction, PresentationView, PresenterReport, Request};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use js_sys::{Array, Object, Reflect};
use lesson::share::OWN;
use protocol::saturating_u32;
use std::cell::RefCell;
use std::rc::Rc;
use text::{current_language, direction, say};
use tools::drafts;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, KeyboardEvent, MessageEvent, Window};
use yew::prelude::*;

/// The windows that receive reports.
#[derive(Default)]
struct Subscribers {
    /// The channel shared with this page's speaker windows.
    channel: Option<BroadcastChannel>,
    /// Whether a window on the channel has subscribed. Until then, the channel gets a single report, which prompts
    /// already open windows to subscribe.
    has_subscriber: bool,
    /// Whether that first report has been sent.
    is_announced: bool,
    /// The directly subscribed windows: the embedding page, or a speaker window if there is no channel.
    windows: Vec<Window>,
    /// The addresses that the other origin supplied: a tab's initial address, or any address of a frame.
    supplied: Vec<String>,
}

impl Subscribers {
    /// Whether other origins may receive reports about a page. They receive none about the visitor's own lessons,
    /// lectures and files.
    fn is_public(&self, state: &AppState) -> bool {
        let page = &state.page;
        let is_supplied =
            |code: &str| !code.is_empty() && self.supplied.iter().any(|address| address.contains(code));
        let is_file = matches!(page, Page::Sandbox(sandbox) if sandbox.imported_run.is_some());
        let is_own_lecture = state.player().is_some_and(|player| match &player.lecture.key {
            LectureKey::Named(_) | LectureKey::Construction(_) => false,
            LectureKey::Saved(_) => true,
            LectureKey::Linked(code) => !is_supplied(code),
        });
        !is_file
            && !is_own_lecture
            && page.lesson().is_none_or(|page| {
                page.played.lesson.slug != OWN || is_supplied(&drafts::code(&page.played.own_source))
            })
    }

    fn is_waiting(&self) -> bool {
        self.has_subscriber || !self.is_announced || !self.windows.is_empty()
    }
}

/// The key under which a tab stores its presentation view.
const PRESENTATION_KEY: &str = "paxoscope.hall";

/// Returns the request for the initial display mode: the one in the URL, or presentation mode if it was on before a
/// reload.
pub fn initial_mode() -> Option<Request> {
    let kept = saved::load_for_tab(PRESENTATION_KEY);
    let action = if url::is_framed() {
        PresentationAction::Frame
    } else if url::has_parameter("present") || !kept.is_empty() {
        PresentationAction::Begin(PresentationView::of_key(&kept))
    } else {
        return None;
    };
    Some(Request::Presentation(action))
}

/// Returns the address that this window was opened with. After a reload, the current one may contain the visitor's own
/// lesson.
fn first_address() -> String {
    const KEY: &str = "paxoscope.first-address";
    if windows::parent_window().is_some() {
        return url::hash();
    }
    if saved::load_for_tab(KEY).is_empty() {
        saved::save_for_tab(KEY, &format!("/{}", url::hash()));
    }
    saved::load_for_tab(KEY)
}

/// Sends subscribers a report on the current moment, and handles their commands.
#[hook]
pub fn use_remote(store: &Store, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new(store.clone()));
    *latest.borrow_mut() = Rc::new(store.clone());
    let subscribers =
        use_mut_ref(|| Subscribers { supplied: vec![first_address()], ..Subscribers::default() });
    use_effect_with((), {
        let subscribers = Rc::clone(&subscribers);
        let dispatch = dispatch.clone();
        move |()| {
            let channel = BroadcastChannel::new(&windows::channel_name()).ok();
            let on_message = |is_ours: bool| {
                let latest = Rc::clone(&latest);
                let subscribers = Rc::clone(&subscribers);
                let dispatch = dispatch.clone();
                move |event: &Event| {
                    handle_message(event.unchecked_ref(), is_ours, &latest, &subscribers, &dispatch);
                }
            };
            let mut listeners = vec![EventListener::new(&window(), "message", on_message(false))];
            if let Some(channel) = &channel {
                listeners.push(EventListener::new(channel, "message", on_message(true)));
            }
            subscribers.borrow_mut().channel = channel;
            if let Some(parent) = windows::parent_window() {
                subscribers.borrow_mut().windows.push(parent);
                listeners.push(EventListener::new_with_options(
                    &window(),
                    "hashchange",
                    EventListenerOptions::run_in_capture_phase(),
                    move |_| subscribers.borrow_mut().supplied.push(url::hash()),
                ));
            }
            move || drop(listeners)
        }
    });
    // A report costs as much as rendering a region, so none is built without subscribers.
    let is_awaited = subscribers.borrow().is_waiting();
    let report = (is_awaited.then(|| PresenterReport::of(&store.0)).flatten(), current_language());
    let state = Rc::clone(&store.0);
    use_effect_with(report, move |(report, _)| {
        if let Some(report) = report {
            send_report(&mut subscribers.borrow_mut(), report, &state);
        }
    });
    let presentation = store.0.presentation;
    // Opening a window exits full screen, which must not end the presentation.
    let has_opened = use_mut_ref(|| false);
    let opens = Rc::clone(&has_opened);
    use_effect_with(presentation.speakers, move |asked| {
        if *asked > 0 {
            opens.replace(system::is_fullscreen());
            open_speaker();
        }
    });
    let shown = if presentation.is_on { presentation.view.key() } else { "" };
    use_effect_with(shown, |shown| {
        // A frame shares session storage with the embedding page, which may also be Paxoscope.
        if !url::is_framed() {
            saved::save_for_tab(PRESENTATION_KEY, shown);
        }
    });
    let leave = dispatch.clone();
    use_effect_with(presentation.is_on, move |is_on| system::set_fullscreen(*is_on));
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "fullscreenchange", move |_| {
            if !system::is_fullscreen() && !has_opened.take() {
                leave.dispatch(Request::Presentation(PresentationAction::Leave));
            }
        });
        move || drop(listener)
    });
}

/// Adds a print-only copy of the whole lesson before printing. Firefox snapshots the page before it can be re-rendered,
/// so the print shortcut and button render the lesson first and then print.
#[hook]
pub fn use_printing(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let by_key = {
            let dispatch = dispatch.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window(), "keydown", options, move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(is_print_shortcut) {
                    event.prevent_default();
                    print_lesson(&dispatch);
                }
            })
        };
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(event, is_printing)| {
            let dispatch = dispatch.clone();
            EventListener::new(&window(), event, move |_| {
                dispatch.dispatch(Request::Presentation(PresentationAction::Print(is_printing)));
            })
        });
        move || drop((by_key, listeners))
    });
}

/// Renders the whole lesson, then prints it.
pub fn print_lesson(dispatch: &Dispatch) {
    dispatch.dispatch(Request::Presentation(PresentationAction::Print(true)));
    print_soon(dispatch.clone(), 100);
}

/// Prints once the printable lesson, if any, has been rendered. That takes Yew several turns on a slow computer, so
/// this retries up to `tries` times.
fn print_soon(dispatch: Dispatch, tries: u32) {
    let print = move || {
        let is_awaited =
            dom::find(".lesson .steps, .outline, .slide-controls").is_some() && dom::find(".paper").is_none();
        if tries > 0 && is_awaited {
            print_soon(dispatch, tries - 1);
        } else if window().print().is_err() {
            dispatch.dispatch(Request::Presentation(PresentationAction::Print(false)));
        }
    };
    Timeout::new(0, print).forget();
}

fn is_print_shortcut(key: &KeyboardEvent) -> bool {
    (key.ctrl_key() || key.meta_key()) && !key.alt_key() && !key.shift_key() && key.key() == "p"
}

/// Handles a message from another window.
fn handle_message(
    event: &MessageEvent,
    is_ours: bool,
    latest: &RefCell<Rc<Store>>,
    subscribers: &RefCell<Subscribers>,
    dispatch: &Dispatch,
) {
    let data = event.data();
    if text_of(&data, "to").as_deref() != Some("paxoscope") {
        return;
    }
    let state = Rc::clone(&latest.borrow());
    let command = text_of(&data, "do").unwrap_or_default();
    if command == "state" {
        // A checked cast would reject a window from another page, which is not an instance of this page's `Window`.
        let subscribers = &mut *subscribers.borrow_mut();
        match event.source().map(JsCast::unchecked_into::<Window>) {
            Some(sender) if subscribers.windows.contains(&sender) => {}
            Some(sender) => subscribers.windows.push(sender),
            None => subscribers.has_subscriber = true,
        }
        if let Some(report) = PresenterReport::of(&state.0) {
            send_report(subscribers, &report, &state);
        }
        return;
    }
    let at = Reflect::get(&data, &"at".into()).ok().and_then(|at| at.as_f64());
    let is_ours = is_ours || windows::is_same_origin(event);
    let key = text_of(&data, "key").filter(|_| is_ours);
    if let Some(request) = state.0.remote_request(&command, at, key.as_deref()) {
        dispatch.dispatch(request);
    }
}

fn text_of(object: &JsValue, name: &str) -> Option<String> {
    Reflect::get(object, &name.into()).ok()?.as_string()
}

fn send_report(subscribers: &mut Subscribers, report: &PresenterReport, state: &AppState) {
    let report = &report_to_js(report, state, !subscribers.is_announced);
    subscribers.is_announced = true;
    if let Some(channel) = &subscribers.channel {
        let _ = channel.post_message(report);
    }
    // "/" means our own origin. A local file has no origin, but only another local file can open it.
    let audience = if subscribers.is_public(state) || url::is_file() { "*" } else { "/" };
    for window in &subscribers.windows {
        let _ = window.post_message(report, audience);
    }
}

/// The catalogue keys of the speaker window's labels. The window receives them without the `speaker-` prefix.
const SPEAKER_LABELS: [&str; 11] = [
    "speaker-title",
    "speaker-clock",
    "speaker-again",
    "speaker-now",
    "speaker-next",
    "speaker-question",
    "speaker-notes",
    "speaker-back",
    "speaker-step",
    "speaker-blank",
    "speaker-waiting",
];

/// Converts a report to the JavaScript object that subscribers receive. The first report is marked as such.
fn report_to_js(report: &PresenterReport, state: &AppState, is_first: bool) -> JsValue {
    let object = Object::new();
    let set = |name: &str, value: JsValue| {
        let _ = Reflect::set(&object, &name.into(), &value);
    };
    set("from", "paxoscope".into());
    set("lang", current_language().into());
    set("dir", direction().into());
    let labels = Object::new();
    for key in SPEAKER_LABELS {
        let _ = Reflect::set(&labels, &key["speaker-".len()..].into(), &say(key, &[]).into());
    }
    set("words", labels.into());
    set("trail", list(&report.trail));
    set("address", report.address.as_str().into());
    set("at", number(report.at));
    set("last", number(report.last));
    set("story", report.story.as_str().into());
    set("step", report.step.as_str().into());
    set("next", list(&report.next));
    set("notes", list(&report.notes));
    set("noNotes", state.context().why_no_notes(state.player(), report).into());
    set("blank", report.is_blank.into());
    set("first", is_first.into());
    if let Some((player, plan)) = state.player().zip(state.lectures.plan()) {
        let minutes = [("start", plan.start.into()), ("end", plan.end.into()), ("total", plan.total.into())];
        set("slide", player.counter().into());
        set("plan", say("lecture-plan", &minutes).into());
        set("due", plan.end.into());
    }
    if let Some(question) = &report.question {
        let answers: Vec<String> = question.answers.iter().map(|answer| answer.0.clone()).collect();
        let hands: Array = question.answers.iter().map(|answer| JsValue::from(answer.1)).collect();
        set("question", question.text.as_str().into());
        set("answers", list(&answers));
        set("consequences", list(&question.consequences));
        set("hands", hands.into());
        set("right", question.right.map_or(JsValue::NULL, number));
        set("why", question.why.as_str().into());
    }
    object.into()
}

fn number(number: usize) -> JsValue {
    saturating_u32(number).into()
}

fn list(texts: &[String]) -> JsValue {
    texts.iter().map(|text| JsValue::from_str(text)).collect::<Array>().into()
}

/// Opens the speaker window. Its URL contains the channel name, the language and the text to show until it connects.
fn open_speaker() {
    let address = [
        "speaker.html#",
        &windows::channel_name(),
        "&",
        current_language(),
        "&",
        &say("speaker-waiting", &[]),
    ];
    windows::open_window(address.concat(), "paxoscope-speaker");
}

/// Applies the presentation styles at once, because the stage is measured as soon as it is drawn.
pub fn apply_presentation_styles(state: &AppState) {
    let is_seen = crate::ui::titles::shows_presentation(state);
    let mode = if state.presentation.is_framed { "framed" } else { "on" };
    document::set_root_attr("data-presentation", is_seen.then_some(mode));
}
