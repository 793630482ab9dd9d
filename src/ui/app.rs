//! The page as a whole: state, address, storage, clock, keys; and which page is shown.

use super::address::{arrival, use_address};
use super::banner::banner;
use super::focus::{use_arrival, use_focus_rescue};
use super::glossary::{glossary_page, term_note};
use super::hall::hall_page;
use super::heard::live_region;
use super::help::help_sheet;
use super::home::home_page;
use super::in_flight::in_flight_region;
use super::inspector::inspector_region;
use super::keys;
use super::ladder::ladder_page;
use super::later::later;
use super::lesson::{LessonProps, lesson_region};
use super::offline::update_note;
use super::print::lesson_on_paper;
use super::problem::{problem_bar, use_last_good};
use super::remote::{dress, first_look, use_paper, use_remote};
use super::safety::safety_region;
use super::sandbox::sandbox_region;
use super::saving::{load_tab, save_tab, use_drafts, use_drop, use_saving};
use super::share::{ShareProps, share_sheet};
use super::spacetime::spacetime_region;
use super::stage::{StageProps, stage_region};
use super::store::{Dispatch, Store};
use super::table::table_region;
use super::tools::{busy_note, use_tools};
use super::tour::tour_hint;
use super::transport::transport;
use super::words::{flag, leaf, phrase};
use super::work::use_work;
use super::{browser, quiz};
use crate::app::{Action, AppState, LessonPage, Page, Sandbox, Session, Sheet, Wisher};
use crate::scene;
use crate::share::OWN;
use crate::text::{Met, say, spoken};
use gloo_timers::callback::Timeout;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The page.
#[component]
pub fn App() -> Html {
    let store = use_reducer(|| {
        let mut state = AppState::new(browser::load_progress());
        state.author.kept = Rc::from(browser::load_drafts());
        if let Some(saved) = browser::load_runs() {
            state.take_up(&saved);
        }
        match browser::load_language() {
            Some(tag) => state.reduce(Action::Speak(tag, Wisher::Person)),
            // What is dearest comes last, and stays.
            None => {
                for tag in browser::languages().into_iter().rev() {
                    state.reduce(Action::Speak(tag, Wisher::Browser));
                }
            }
        }
        if let Some(action) = first_look() {
            state.reduce(action);
        }
        arrival(|action| state.reduce(action));
        state.restore_tab(&load_tab());
        Store(Rc::new(state))
    });
    let dispatch = store.dispatcher();
    use_address(&store.0, (page_key(&store.0), slug(&store.0)), &dispatch);
    use_clock(&store.0, &dispatch);
    use_keys(&store, &dispatch);
    use_saving(&store, &dispatch);
    use_drop(&dispatch);
    use_tools(&store.0, &dispatch);
    use_remote(&store, &dispatch);
    use_paper(&dispatch);
    dress(&store.0);
    use_focus_rescue(&store.0);
    use_arrival(Some(place(&store.0)), store.0.tour().is_some());
    let in_rush = use_rush(store.0.session().map(|session| session.history.cursor()));
    use_work(in_rush, |in_rush| browser::mark_page("data-rush", in_rush.then_some("true")));
    use_work(store.0.asked_to_search, |asked| {
        if *asked > 0 {
            browser::focus_first(".search input");
            browser::select_field(".search input");
        }
    });
    let state = &store.0;
    let theme = state.progress.theme;
    use_work((theme, title(state), spoken()), |(theme, title, _)| browser::dress(*theme, title));
    use_work(state.speech, |speech| {
        if speech.by == Wisher::Person {
            browser::save_language(speech.wanted);
        }
    });
    use_work(state.progress.clone(), browser::save_progress);
    let draft_warning = use_drafts(state, &dispatch);
    use_effect_with(state.tab_state(), |tab| save_tab(tab));
    use_work(state.progress.lacks_letters, |lacks| {
        browser::mark_page("data-letters", lacks.then_some("off"));
    });
    let content = match &state.page {
        Page::Home => home_page(&dispatch, state),
        Page::Ladder => ladder_page(),
        Page::Glossary(term) => glossary_page(term),
        Page::Lesson(LessonPage { session, .. }) | Page::Sandbox(Sandbox { session, .. }) => {
            workbench(&dispatch, state, session)
        }
    };
    let screen = html! {
        <ContextProvider<Dispatch> context={dispatch.clone()}>
            if !is_in_hall(state) {
                { banner(&dispatch, &trail(state), page_key(state), theme) }
            }
            { problem_bar(&dispatch, state.problem.as_ref()) }
            { draft_warning }
            { busy_note(state) }
            { content }
            // It is there before anything is said: in a region that has just come, nobody hears a word.
            { later("heard", state, |_, state| live_region(state.aloud())) }
            { term_note() }
            { tour_hint(state) }
            { sheet_html(state) }
            { update_note() }
        </ContextProvider<Dispatch>>
    };
    let on_paper = Some(&state.page).filter(|_| state.hall.is_on_paper);
    // No browser that prints waits. Yew 0.23 lets it go on before what stands there is drawn anew, but not before something new
    // does: so the paper stands beside the screen, which stays as it is.
    html! {
        <>
            { screen }
            if let Some(Page::Lesson(page)) = on_paper {
                <ContextProvider<Dispatch> context={dispatch.clone()}>{ lesson_on_paper(&dispatch, page) }</ContextProvider<Dispatch>>
            }
        </>
    }
}

/// The sheet that is open.
fn sheet_html(state: &AppState) -> Html {
    match (state.sheet, state.session()) {
        (Some(Sheet::Help), _) => help_sheet(state),
        (Some(Sheet::Share), Some(session)) => {
            let title = trail(state).pop().unwrap_or_default();
            // Who shares a lesson hands on its story, too; but of one that is only here, the run.
            let address = state.address();
            let is_lesson = matches!(&state.page, Page::Lesson(page) if page.is_on_path())
                && !address.starts_with("#/lesson/own/");
            let link =
                if is_lesson { Ok(address) } else { session.link().map(|hash| state.in_language(hash)) }
                    .map(|hash| [browser::address_without_hash(), hash].concat());
            let code = link.as_ref().ok().and_then(|link| state.errands.code(link).cloned());
            let (preparing, problem) = (state.errands.words(), state.problem.clone());
            share_sheet(ShareProps {
                session: Rc::new(session.clone()),
                title,
                link,
                code,
                preparing,
                problem,
            })
        }
        _ => Html::default(),
    }
}

fn page_key(state: &AppState) -> &'static str {
    match state.page {
        Page::Home => "home",
        Page::Ladder => "ladder",
        Page::Glossary(_) => "glossary",
        Page::Lesson(_) => "lesson",
        Page::Sandbox(_) => "sandbox",
    }
}

/// What is looked at, as far as it is another page to whoever hears it.
fn place(state: &AppState) -> String {
    let term = if let Page::Glossary(term) = &state.page { term } else { "" };
    [page_key(state), &slug(state), term, if is_in_hall(state) { " " } else { "" }].concat()
}

/// Where we are, for the banner: the deck or the sandbox, then the lesson.
fn trail(state: &AppState) -> Vec<String> {
    match &state.page {
        Page::Home => Vec::new(),
        Page::Ladder => vec![say("ladder-title", &[])],
        Page::Glossary(_) => vec![say("glossary-title", &[])],
        Page::Lesson(page) => {
            let lesson = &page.course.lesson;
            let deck = lesson.deck.map(|deck| deck.title.to_owned());
            deck.into_iter().chain([page.course.title().to_owned()]).collect()
        }
        Page::Sandbox(Sandbox { start: Some(start), .. }) => {
            vec![say("nav-sandbox", &[]), start.title().to_owned()]
        }
        Page::Sandbox(sandbox) => {
            let protocol = say(&format!("protocol-{}", sandbox.session.history.world().setup().key()), &[]);
            vec![say("nav-sandbox", &[]), protocol]
        }
    }
}

/// The heading above all others of a run. The panel has the name of a start, which must not be heard twice.
fn heading(state: &AppState) -> String {
    if matches!(&state.page, Page::Sandbox(sandbox) if sandbox.start.is_some()) {
        return say("nav-sandbox", &[]);
    }
    trail(state).pop().unwrap_or_default()
}

fn title(state: &AppState) -> String {
    match trail(state).last() {
        Some(last) => format!("{last} · Paxoscope"),
        None => "Paxoscope".to_owned(),
    }
}

/// Whether a run is shown to a hall.
fn is_in_hall(state: &AppState) -> bool {
    state.hall.is_seen() && state.session().is_some()
}

/// The page on which a run is looked at: the panel on the left, the stage, the lists on the right, the transport.
fn workbench(dispatch: &Dispatch, state: &Rc<AppState>, session: &Session) -> Html {
    let view = state.view().unwrap_or(session.view());
    let picture = Rc::new(scene::stage(&view, state.stage_size));
    let safety = Rc::new(scene::safety(&view));
    let marks = state.marks();
    let knowledge = session.knowledge().map(Rc::new);
    let on_stage = session.selection.filter(|_| !state.time.has_menu);
    let offers = on_stage.map(|target| scene::offers(&view, target)).unwrap_or_default();
    let on_stage = StageProps {
        stage: picture,
        changed_rules: scene::changed_rules(view.setup()),
        safety: Rc::clone(&safety),
        marks,
        offers,
        knowledge: knowledge.clone(),
    };
    let network = if state.progress.reads_tables {
        table_region(
            dispatch,
            &scene::table(&view),
            &safety,
            &on_stage.changed_rules,
            marks,
            knowledge.as_deref(),
        )
    } else {
        stage_region(on_stage)
    };
    let diagram = later("time", state, spacetime_region);
    if is_in_hall(state) {
        return hall_page(dispatch, state, network, diagram);
    }
    html! {
        <>
            <main class="workbench" data-asked={knowledge.is_some().then_some("true")} data-secret={view.is_secret.then_some("true")}>
                { leaf("h1", "visually-hidden", heading(state)) }
                { later("panel", state, panel) }
                <div class="middle" data-time={flag(state.time.is_open)}>
                    { network }
                    { diagram }
                </div>
                { later("side", state, side) }
            </main>
            if let Some(guess) = &state.guess {
                <section class="guess" aria-label={phrase("quiz-label")}>{ quiz::of_guess(dispatch, guess, &Met::default()) }</section>
            }
            { later("transport", state, transport) }
        </>
    }
}

/// The panel on the left.
fn panel(dispatch: &Dispatch, state: &AppState) -> Html {
    match &state.page {
        Page::Lesson(page) => lesson_region(LessonProps {
            page: page.clone(),
            author: (page.course.lesson.slug == OWN).then(|| state.author.clone()),
        }),
        Page::Sandbox(sandbox) => sandbox_region(dispatch, state, sandbox),
        _ => Html::default(),
    }
}

/// The lists beside the stage.
fn side(dispatch: &Dispatch, state: &AppState) -> Html {
    let Some((session, view)) = state.session().zip(state.view()) else { return Html::default() };
    // The digits answer a question, and else let happen what they stand beside.
    let has_question =
        state.guess.as_ref().is_some_and(|guess| !guess.is_told) || state.question_of_hall().is_some();
    let (marks, knowledge) = (state.marks(), session.knowledge());
    html! {
        <aside class="side">
            { in_flight_region(dispatch, &scene::in_flight(&view, marks), marks, knowledge.as_ref(), !has_question) }
            { inspector_region(dispatch, session, &view, knowledge.as_ref()) }
            { safety_region(&scene::safety(&view), &scene::costs(&view), knowledge.is_some()) }
        </aside>
    }
}

fn slug(state: &AppState) -> String {
    state.route().text().unwrap_or_default().to_owned()
}

/// Playing: one tick after each step. Paused, there is no timer at all.
#[hook]
fn use_clock(state: &AppState, dispatch: &Dispatch) {
    let session = state.session();
    let is_playing = session.is_some_and(|session| session.is_playing);
    let place = match &state.page {
        Page::Lesson(page) => page.stop,
        _ => 0,
    };
    let cursor = session.map(|session| session.history.cursor());
    let dispatch = dispatch.clone();
    use_work((is_playing, cursor, place, state.step_ms()), move |(is_playing, _, _, step_ms)| {
        let timeout = is_playing.then(|| Timeout::new(*step_ms, move || dispatch.dispatch(Action::Tick)));
        move || drop(timeout)
    });
}

/// Whether this step has come so soon after the one before it that nobody could see a message fly: with a key held
/// down, or playing at speed. Motion that is cut short by the next step is only a blur, and costs frames.
#[hook]
fn use_rush(cursor: Option<crate::sim::MomentId>) -> bool {
    const SOON_MS: f64 = 150.0;
    let last = use_mut_ref(|| (cursor, f64::NEG_INFINITY, false));
    let mut last = last.borrow_mut();
    if last.0 != cursor {
        let now = js_sys::Date::now();
        *last = (cursor, now, now - last.1 < SOON_MS);
    }
    last.2
}

#[hook]
fn use_keys(store: &UseReducerHandle<Store>, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| Rc::new((**store).clone()));
    // The listener is installed once; it reads the state that was drawn last.
    *latest.borrow_mut() = Rc::new((**store).clone());
    use_last_good(Rc::clone(&latest.borrow()));
    let dispatch = dispatch.clone();
    let latest: Rc<RefCell<Rc<Store>>> = latest;
    use_work((), move |()| {
        let to_keys = dispatch.clone();
        let marks = keys::listen_to_marks(Rc::clone(&latest), move |action| dispatch.dispatch(action));
        let listener = keys::listen(latest, move |action| to_keys.dispatch(action));
        move || drop((listener, marks))
    });
}
