//! The root component. It owns the state, installs the hooks and selects the page.

use super::components::common::node_names::Cast;
use super::components::shell::announcement::LiveRegion;
use super::components::shell::banner::{Banner, BannerProps};
use super::components::shell::class;
use super::components::shell::crash::use_recovery;
use super::components::shell::downloads::DownloadNotice;
use super::components::shell::help::{HelpDialog, HelpProps};
use super::components::shell::offline::update_note;
use super::components::shell::preview::diagnostics;
use super::components::shell::problem::{key_hint, notice, problem_bar};
use super::components::shell::rules::RulesCard;
use super::components::shell::share::ShareDialog;
use super::components::shell::tour::{TourHint, TourProps};
use super::dispatch::use_store;
use super::hooks::address::{open_current_url, use_address};
use super::hooks::class::{class_start, use_class};
use super::hooks::deferred::use_deferred;
use super::hooks::dropping::use_drop;
use super::hooks::focus::{use_focus_rescue, use_heading_focus};
use super::hooks::keys::use_keys;
use super::hooks::lectures::{use_copies_of_course_pictures, use_lecture_files, use_lecture_pictures};
use super::hooks::motion::{Motion, use_motion};
use super::hooks::persistence::use_persistence;
use super::hooks::playback::{use_clock, use_rapid_steps};
use super::hooks::remote::{apply_presentation_styles, initial_mode, use_printing, use_remote};
use super::hooks::saving::{TAB_KEY, TAB_LESSON_KEY, load_tab, use_saving, use_storage_warning};
use super::hooks::tools::{busy_note, use_tools};
use super::pages::article::{NotePage, printable_lesson};
use super::pages::construction::BeatPage;
use super::pages::construction::attempt::AttemptBar;
use super::pages::glossary::TermNote;
use super::pages::lab::LabPage;
use super::pages::lectures::{self, PrintedLecture};
use super::pages::presentation::PresentationPage;
use super::pages::run::RunPage;
use super::pages::section::SectionPage;
use super::pages::what_if::WhatIfPage;
use super::platform::document::site_catalogue;
use super::platform::{document, dom, downloads, saved, storage, url};
use super::store::{Dispatch, Language, StateProps, Store};
use super::titles::{history_entry, page_identity, shows_presentation, title, trail};
use app::{
    AppState, DialogKind, LayoutChange, LocaleSource, Navigation, Page, PreferenceChange, Progress, Request,
    Section, Transfer, Work, merge_fields,
};
use scene::causes::Why;
use sim::Restrictions;
use std::rc::Rc;
use text::current_language;
use yew::prelude::*;

/// Replaces the body with the page, once there is something to show.
pub fn start() {
    Dispatch::start(initial_state, |dispatch| {
        yew::Renderer::<Shell>::with_props(ShellProps { dispatch }).render();
    });
}

#[derive(PartialEq, Properties)]
struct ShellProps {
    dispatch: Dispatch,
}

#[component]
fn Shell(props: &ShellProps) -> Html {
    let dispatch = props.dispatch.clone();
    let store = use_store(&dispatch);
    use_effect_with((), |()| downloads::prefetch());
    use_address(&store.0, history_entry(&store), &dispatch);
    use_lecture_files(&store, &dispatch);
    use_clock(&store.0, &dispatch);
    use_keys(&store, &dispatch);
    use_saving(&store, &dispatch);
    use_drop(&dispatch);
    use_tools(&store.0, &dispatch);
    use_remote(&store, &dispatch);
    use_class(&store.0, &dispatch);
    use_printing(&dispatch);
    apply_presentation_styles(&store.0);
    use_focus_rescue(&store.0);
    use_heading_focus(Some(page_identity(&store.0)), TourProps::of(&store).is_some());
    let is_rapid = use_rapid_steps(store.0.session().map(|session| session.history.cursor()));
    use_effect_with(is_rapid, |is_rapid| document::set_root_attr("data-rush", is_rapid.then_some("true")));
    use_effect_with(store.0.asked_to_search, |asked| {
        if *asked > 0 {
            dom::focus_first(".search input");
            dom::select_field(".search input");
        }
    });
    use_effect_with(store.is_in_introduction(), |is_in| {
        document::set_root_attr("data-introduction", is_in.then_some("true"));
    });
    let state = &store.0;
    let theme = state.progress.theme;
    use_effect_with((theme, title(state), current_language()), |(theme, title, _)| {
        document::update_document(*theme, title);
    });
    use_effect_with(state.locale, |locale| {
        if locale.by == LocaleSource::Person {
            saved::save_language(locale.wanted);
        }
    });
    let storage_warning = use_storage_warning(state, &dispatch);
    let expiry_warning = use_persistence(state, &dispatch);
    use_copies_of_course_pictures(state, &dispatch);
    let lecture_pictures = use_lecture_pictures(state);
    let recovery = use_recovery(&store);
    use_effect_with(state.progress.lacks_letters, |lacks| {
        document::set_root_attr("data-letters", lacks.then_some("off"));
    });
    let earlier_layout = use_mut_ref(String::new);
    use_effect_with(state.layout().preferences, move |preferences| {
        let layout = serde_json::json!(preferences).to_string();
        let merged =
            merge_fields(&layout, &earlier_layout.replace(layout.clone()), &storage::get(saved::LAYOUT_KEY));
        storage::replace(saved::LAYOUT_KEY, &merged);
    });
    let state: &Store = &store;
    let screen = html! {
        <ContextProvider<Dispatch> context={dispatch.clone()}>
            <ContextProvider<Language> context={Language(current_language())}>
                if !shows_presentation(state) && !state.is_asking_what_if() {
                    <Banner ..BannerProps::of(state) />
                }
                <div class="bars">
                    { problem_bar(&dispatch, state.problem.as_ref()) }{ expiry_warning }
                    // The share dialog covers this, and shows its own.
                    if state.dialog != Some(DialogKind::Share) { <DownloadNotice /> }
                    if let Some(view) = state.attempt() { <AttemptBar {view} /> }
                </div>
                { storage_warning }
                { notice(&dispatch, state) }{ key_hint(state) }
                { busy_note(state) }
                <CurrentPage state={state.clone()} />
                if !shows_presentation(state) { { class::bar(&dispatch, state) } }
                <TermNote />
                if let Some(props) = TourProps::of(state) {
                    <TourHint ..props />
                }
                { dialog_html(state) }
                { update_note() }
                { diagnostics() }
                { lecture_pictures }{ recovery }
            </ContextProvider<Language>>
        </ContextProvider<Dispatch>>
    };
    // Browsers do not wait for rendering before they print. Yew 0.23 yields before updating existing elements but not
    // before creating new ones, so the printable lesson is added beside the unchanged screen content.
    html! { <>{ screen }{ printable(state) }</> }
}

fn printable(state: &Store) -> Html {
    match &state.page {
        _ if !state.presentation.is_on_paper || state.shows_article() => Html::default(),
        // The rules print by themselves, even as a lecture's slide.
        Page::Section(Section::Rules) => Html::default(),
        _ if state.lectures.open(state.context()).is_some() => {
            html! { <PrintedLecture state={state.clone()} /> }
        }
        Page::Lesson(page) => printable_lesson(page),
        _ => Html::default(),
    }
}

fn initial_state() -> AppState {
    let mut state = AppState::new(Progress::from_storage(&saved::load(Work::Progress).text, ""));
    state.catalogue = site_catalogue();
    for kind in Work::all() {
        state.handle(Transfer::Stored(kind, saved::load(kind)));
    }
    match saved::load_language() {
        Some(tag) => state.handle(PreferenceChange::Language(tag, LocaleSource::Person)),
        // Apply the most preferred language last, so that it wins.
        None => {
            for tag in document::languages().into_iter().rev() {
                state.handle(PreferenceChange::Language(tag, LocaleSource::Browser));
            }
        }
    }
    state.handle(LayoutChange::Restore(
        serde_json::from_str(&storage::get(saved::LAYOUT_KEY)).unwrap_or_default(),
    ));
    if let Some(action) = initial_mode() {
        state.handle(action);
    }
    state.restore_custom_lesson(&load_tab(TAB_LESSON_KEY));
    let is_reload = url::is_reload();
    open_current_url(|request| match request {
        Request::Navigation(Navigation::Arrive(hash)) if is_reload => {
            let slide = AppState::slide_before_reload(&load_tab(TAB_KEY));
            state.handle(Navigation::Arrive(slide.unwrap_or_else(|| state.address_after_reload(&hash))));
        }
        request => state.handle(request),
    });
    if is_reload {
        state.restore_open_run(&load_tab(TAB_KEY));
    }
    state.restore_tab(&load_tab(TAB_KEY));
    if let Some(start) = class_start() {
        state.handle(start);
    }
    state
}

#[component]
fn CurrentPage(StateProps { state }: &StateProps) -> Html {
    let actual = state;
    let (state, motion, clock) = &use_motion(state);
    let deferred = &use_deferred(state);
    let page = match &state.page {
        _ if let Some(view) = actual.what_if_view() => {
            html! { <WhatIfPage {view} return_label={actual.return_label()} is_blank={actual.presentation.is_blank} /> }
        }
        _ if actual.beat().is_some() => html! { <BeatPage state={actual.clone()} /> },
        Page::Section(_) => html! { <SectionPage state={state.clone()} /> },
        _ if shows_presentation(state) => {
            html! { <PresentationPage state={state.clone()} deferred={deferred.clone()} /> }
        }
        Page::Lesson(_) if state.shows_article() => html! { <NotePage state={state.clone()} /> },
        Page::Sandbox(_) if state.page.is_lab() => {
            html! { <LabPage state={state.clone()} deferred={deferred.clone()} /> }
        }
        Page::Lesson(_) | Page::Sandbox(_) => {
            html! { <RunPage state={state.clone()} deferred={deferred.clone()} /> }
        }
    };
    let session = actual.session().filter(|_| actual.shows_cluster());
    let cast = session.map_or_default(|session| Cast::of(session.history.world().setup()));
    // The live region outlives the pages, because screen readers ignore one that has just appeared.
    html! {
        <>
            <ContextProvider<Motion> context={motion.clone()}>
                <ContextProvider<Restrictions> context={actual.restrictions()}>
                    <ContextProvider<Cast> context={cast}>{ page }</ContextProvider<Cast>>
                </ContextProvider<Restrictions>>
            </ContextProvider<Motion>>
            <Announcements state={actual.clone()} />
            { clock.clone() }
        </>
    }
}

#[component]
fn Announcements(StateProps { state }: &StateProps) -> Html {
    html! { <LiveRegion announcements={state.announcements()} /> }
}

/// Renders the open dialog, if any.
fn dialog_html(state: &Store) -> Html {
    match (state.dialog, state.session()) {
        (Some(DialogKind::Help), _) => {
            html! { <HelpDialog ..HelpProps::of(state.session(), &state.progress) /> }
        }
        (Some(DialogKind::Share), Some(session)) => {
            let title = trail(state).pop().unwrap_or_default();
            // A link to a lesson includes its narration. For a lesson that exists only in this browser, link to the run
            // instead.
            let address = state.address();
            let is_lesson = matches!(&state.page, Page::Lesson(page) if page.is_on_path())
                && !["#/lesson/own/", "#/lecture/saved."].iter().any(|local| address.starts_with(local));
            let link =
                if is_lesson { Ok(address) } else { session.link().map(|hash| state.in_language(hash)) }
                    .map(|hash| [url::address_without_hash(), hash].concat());
            let code = link.as_ref().ok().and_then(|link| state.requests.code(link).cloned());
            let preparing = state.requests.words();
            let problem = state.problem.clone();
            let why =
                state.why().or_else(|| Why::at_cursor(&session.history)).filter(|_| state.can_ask_why());
            html! { <ShareDialog session={Rc::new(session.clone())} {why} shows_answer={state.why().is_some()} {title} {link} {code} {preparing} {problem} can_add_to_lecture={!state.clips().is_empty()} /> }
        }
        _ if state.lectures.dialog.is_some() => {
            html! { <lectures::dialogs::Dialog state={state.clone()} /> }
        }
        _ if state.layout().shows_rules => {
            html! { <RulesCard setup={state.session().map(|session| Rc::clone(session.history.world().setup()))} /> }
        }
        _ => Html::default(),
    }
}
