//! Communicates with the speaker's window and with a page that embeds this one.
//!
//! Both receive a report after every step and send the same commands (`docs/embedding.md`). The speaker's window must
//! subscribe first. Only Paxoscope's own windows may send key presses.

use crate::app::{
    Action, AppState, KeyPress, Page, PresentationAction, PresentationView, Report, intent_for,
};
use crate::share::OWN;
use crate::text::{direction, say, spoken};
use crate::ui::platform::browser;
use crate::ui::store::{Dispatch, Store};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use js_sys::{Array, Object, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{BroadcastChannel, KeyboardEvent, MessageEvent, Window};
use yew::prelude::*;

/// Who looks on.
#[derive(Default)]
struct Onlookers {
    /// The windows of this page on this machine that belong together.
    channel: Option<BroadcastChannel>,
    /// Whether one of them has asked. Until then each gets one report, which tells those that were there before us to ask.
    has_asked: bool,
    /// Whether that one has been sent.
    is_announced: bool,
    /// Windows that have asked: the page around us, or a speaker's window where there is no channel.
    windows: Vec<Window>,
    /// Addresses that another origin knows because it supplied them: the first of this tab, or any of a frame.
    supplied: Vec<String>,
}

impl Onlookers {
    /// Whether other origins may hear of a page. They hear nothing of the visitor's own lessons and files.
    fn is_public(&self, page: &Page) -> bool {
        let is_supplied =
            |code: &str| !code.is_empty() && self.supplied.iter().any(|address| address.contains(code));
        let is_file = matches!(page, Page::Sandbox(sandbox) if sandbox.brought.is_some());
        !is_file
            && page
                .lesson()
                .is_none_or(|page| page.course.lesson.slug != OWN || is_supplied(&page.course.code))
    }

    fn is_waiting(&self) -> bool {
        self.has_asked || !self.is_announced || !self.windows.is_empty()
    }
}

/// The key under which a tab stores its presentation view.
const PRESENTATION_KEY: &str = "paxoscope.hall";

/// The initial display mode: the one in the URL, or presentation mode if it was on before a reload.
pub fn first_look() -> Option<Action> {
    let kept = browser::load_of_tab(PRESENTATION_KEY);
    let action = if browser::is_framed() {
        PresentationAction::Frame
    } else if browser::has_parameter("present") || !kept.is_empty() {
        PresentationAction::Begin(PresentationView::of_key(&kept))
    } else {
        return None;
    };
    Some(Action::Hall(action))
}

/// The address that this window was opened with. After a reload, the current one may contain the visitor's own lesson.
fn first_address() -> String {
    const KEY: &str = "paxoscope.first-address";
    if browser::page_around().is_some() {
        return browser::hash();
    }
    if browser::load_of_tab(KEY).is_empty() {
        browser::save_for_tab(KEY, &format!("/{}", browser::hash()));
    }
    browser::load_of_tab(KEY)
}

/// Tells onlookers of the moment that is looked at, and hears what they ask for.
#[hook]
pub fn use_remote(store: &UseReducerHandle<Store>, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new((**store).clone()));
    *latest.borrow_mut() = Rc::new((**store).clone());
    let onlookers = use_mut_ref(|| Onlookers { supplied: vec![first_address()], ..Onlookers::default() });
    use_effect_with((), {
        let (onlookers, dispatch) = (Rc::clone(&onlookers), dispatch.clone());
        move |()| {
            let channel = BroadcastChannel::new(&browser::channel_name()).ok();
            let hear = |is_ours: bool| {
                let (latest, onlookers, dispatch) =
                    (Rc::clone(&latest), Rc::clone(&onlookers), dispatch.clone());
                move |event: &Event| hear(event.unchecked_ref(), is_ours, &latest, &onlookers, &dispatch)
            };
            let mut listeners = vec![EventListener::new(&browser::window(), "message", hear(false))];
            if let Some(channel) = &channel {
                listeners.push(EventListener::new(channel, "message", hear(true)));
            }
            onlookers.borrow_mut().channel = channel;
            if let Some(around) = browser::page_around() {
                onlookers.borrow_mut().windows.push(around);
                listeners.push(EventListener::new_with_options(
                    &browser::window(),
                    "hashchange",
                    EventListenerOptions::run_in_capture_phase(),
                    move |_| onlookers.borrow_mut().supplied.push(browser::hash()),
                ));
            }
            move || drop(listeners)
        }
    });
    // A report costs as much as drawing a region: without onlookers there is none.
    let is_awaited = onlookers.borrow().is_waiting();
    let report = (is_awaited.then(|| Report::of(&store.0)).flatten(), spoken());
    let state = Rc::clone(&store.0);
    use_effect_with(report, move |(report, _)| {
        if let Some(report) = report {
            tell(&mut onlookers.borrow_mut(), report, &state.page);
        }
    });
    let hall = store.0.hall;
    // A window that opens ends the full screen, and is not to end presenting.
    let has_opened = use_mut_ref(|| false);
    let opens = Rc::clone(&has_opened);
    use_effect_with(hall.speakers, move |asked| {
        if *asked > 0 {
            opens.replace(browser::has_full_screen());
            open_speaker();
        }
    });
    let shown = if hall.is_on { hall.view.key() } else { "" };
    use_effect_with(shown, |shown| {
        // A frame shares what the tab keeps with the page around it, which may have been ours.
        if !browser::is_framed() {
            browser::save_for_tab(PRESENTATION_KEY, shown);
        }
    });
    let leave = dispatch.clone();
    use_effect_with(hall.is_on, move |is_on| browser::fill_screen(*is_on));
    use_effect_with((), move |()| {
        let listener = EventListener::new(&browser::window(), "fullscreenchange", move |_| {
            if !browser::has_full_screen() && !has_opened.take() {
                leave.dispatch(Action::Hall(PresentationAction::Leave));
            }
        });
        move || drop(listener)
    });
}

/// Before the page is printed the whole lesson is put beside what the screen shows, for the printer only. Firefox takes its copy
/// of the page before anything can be drawn anew: so the key and the button for printing prepare the lesson first, and print then.
#[hook]
pub fn use_paper(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let by_key = {
            let dispatch = dispatch.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&browser::window(), "keydown", options, move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(asks_for_paper) {
                    event.prevent_default();
                    print_lesson(&dispatch);
                }
            })
        };
        let listeners = [("beforeprint", true), ("afterprint", false)].map(|(event, is_on_paper)| {
            let dispatch = dispatch.clone();
            EventListener::new(&browser::window(), event, move |_| {
                dispatch.dispatch(Action::Hall(PresentationAction::Print(is_on_paper)));
            })
        });
        move || drop((by_key, listeners))
    });
}

/// Prepares the whole lesson, and prints it then.
pub fn print_lesson(dispatch: &Dispatch) {
    dispatch.dispatch(Action::Hall(PresentationAction::Print(true)));
    print_soon(dispatch.clone(), 100);
}

/// Prints once the whole lesson is there, if there is one: on a slow computer Yew takes several turns for that. It is asked so
/// many times at most.
fn print_soon(dispatch: Dispatch, tries: u32) {
    let print = move || {
        let is_awaited = browser::find(".lesson .steps").is_some() && browser::find(".paper").is_none();
        if tries > 0 && is_awaited {
            print_soon(dispatch, tries - 1);
        } else if browser::window().print().is_err() {
            dispatch.dispatch(Action::Hall(PresentationAction::Print(false)));
        }
    };
    Timeout::new(0, print).forget();
}

fn asks_for_paper(key: &KeyboardEvent) -> bool {
    (key.ctrl_key() || key.meta_key()) && !key.alt_key() && !key.shift_key() && key.key() == "p"
}

/// What a message to us says.
fn hear(
    event: &MessageEvent,
    is_ours: bool,
    latest: &RefCell<Rc<Store>>,
    onlookers: &RefCell<Onlookers>,
    dispatch: &Dispatch,
) {
    let data = event.data();
    if text_of(&data, "to").as_deref() != Some("paxoscope") {
        return;
    }
    let state = Rc::clone(&latest.borrow());
    let what = text_of(&data, "do").unwrap_or_default();
    if what == "state" {
        // A window of another page is none of this page's kind, so asking for its kind would turn it away.
        let onlookers = &mut *onlookers.borrow_mut();
        match event.source().map(JsCast::unchecked_into::<Window>) {
            Some(asker) if onlookers.windows.contains(&asker) => {}
            Some(asker) => onlookers.windows.push(asker),
            None => onlookers.has_asked = true,
        }
        if let Some(report) = Report::of(&state.0) {
            tell(onlookers, &report, &state.0.page);
        }
        return;
    }
    let at = Reflect::get(&data, &"at".into()).ok().and_then(|at| at.as_f64());
    let is_ours = is_ours || browser::is_near(event);
    let key = text_of(&data, "key").filter(|_| is_ours);
    if let Some(action) = state.0.asked_for(&what, at, key.as_deref()) {
        dispatch.dispatch(action);
    } else if let Some(key) = key.filter(|_| what == "key")
        && let Some(intent) = intent_for(&state.0, &KeyPress { key, ..KeyPress::default() }, None)
    {
        dispatch.dispatch(intent);
    }
}

fn text_of(object: &JsValue, name: &str) -> Option<String> {
    Reflect::get(object, &name.into()).ok()?.as_string()
}

fn tell(onlookers: &mut Onlookers, report: &Report, page: &Page) {
    let report = &written(report, !onlookers.is_announced);
    onlookers.is_announced = true;
    if let Some(channel) = &onlookers.channel {
        let _ = channel.post_message(report);
    }
    // "/" is our own origin. A file has none, but only another file can open it.
    let audience = if onlookers.is_public(page) || browser::is_file() { "*" } else { "/" };
    for window in &onlookers.windows {
        let _ = window.post_message(report, audience);
    }
}

/// The words of the speaker's window, which knows them by what stands behind the hyphen.
const SPEAKER_WORDS: [&str; 11] = [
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

/// A report as others read it; the first says that it is.
fn written(report: &Report, is_first: bool) -> JsValue {
    let object = Object::new();
    let set = |name: &str, value: JsValue| {
        let _ = Reflect::set(&object, &name.into(), &value);
    };
    set("from", "paxoscope".into());
    set("lang", spoken().into());
    set("dir", direction().into());
    let words = Object::new();
    for key in SPEAKER_WORDS {
        let _ = Reflect::set(&words, &key["speaker-".len()..].into(), &say(key, &[]).into());
    }
    set("words", words.into());
    set("trail", list(&report.trail));
    set("address", report.address.as_str().into());
    set("at", number(report.at));
    set("last", number(report.last));
    set("story", report.story.as_str().into());
    set("step", report.step.as_str().into());
    set("next", list(&report.next));
    set("notes", list(&report.notes));
    set("blank", report.is_blank.into());
    set("first", is_first.into());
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
    u32::try_from(number).unwrap_or(u32::MAX).into()
}

fn list(texts: &[String]) -> JsValue {
    texts.iter().map(|text| JsValue::from_str(text)).collect::<Array>().into()
}

/// The window's address says where it finds this page, and what it says until it has.
fn open_speaker() {
    let address =
        ["speaker.html#", &browser::channel_name(), "&", spoken(), "&", &say("speaker-waiting", &[])];
    browser::open_window(&address.concat(), "paxoscope-speaker");
}

/// Applies the presentation styles at once, because the stage is measured as soon as it is drawn.
pub fn dress(state: &AppState) {
    let is_seen = state.hall.is_seen() && state.session().is_some();
    let hall = if state.hall.is_framed { "framed" } else { "on" };
    browser::mark_page("data-hall", is_seen.then_some(hall));
}
