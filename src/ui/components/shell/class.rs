//! The room code and the state of the vote: in a panel beside a slide, and in a bar on other pages.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::qr::qr_html;
use crate::ui::components::common::words::{button, flag, icon_button, leaf, localized, localized_attr};
use crate::ui::platform::dom;
use crate::ui::platform::files::download;
use crate::ui::platform::system::random_key;
use crate::ui::store::{Dispatch, send};
use app::{AppState, Class, ClassAction, ClassPanel, ClassWarning, Playback, PresentationAction, Room};
use lesson::share::Qr;
use std::rc::Rc;
use yew::prelude::*;

pub fn panel(dispatch: &Dispatch, state: &AppState) -> Html {
    let Some(class) = state.class().filter(|_| state.presentation.is_on) else { return Html::default() };
    let panel = class.panel();
    if !state.shows_class_panel() {
        return html! { <div class="class-notice" aria-live="polite">{ warning(dispatch, &panel) }</div> };
    }
    html! {
        <aside class="class-panel" aria-label={localized_attr("class-label")}>
            if let Some(room) = panel.room.as_ref().filter(|_| !has_outage(&panel)) {
                if panel.warning.is_none() { <JoinCode link={format!("{}?room={}", room.join, room.code)} /> }
                { address(room) }
            }
            <div aria-live="polite">
                { warning(dispatch, &panel) }
                { for panel.heading.clone().map(|text| leaf("h2", "", text)) }
            </div>
            { leaf("p", "class-count", panel.count.clone()) }
            <p class="class-actions">
                if panel.can_ask_again { { button("line", localized("class-ask-again"), send(dispatch, ClassAction::AskAgain)) } }
                if let Some(label) = panel.next.clone() {
                    <button type="button" class="line" onclick={send(dispatch, Playback::Step)}>{ label }{ icon("step") }</button>
                }
            </p>
            { room_menu(dispatch, class, &panel) }
        </aside>
    }
}

/// Renders the buttons for the presenter's toolbar.
pub fn tools(dispatch: &Dispatch, state: &AppState) -> Html {
    let Some(class) = state.class() else { return Html::default() };
    let label = localized_attr("class-code");
    html! {
        <>
            <button type="button" class="icon" aria-label={label.clone()} title={label} aria-pressed={flag(state.shows_class_panel())}
                onclick={send(dispatch, ClassAction::ToggleCode)}>{ icon("phone") }</button>
            { icon_button(localized_attr("class-download"), icon("disk"), !class.panel().has_counts, download_counts(class)) }
        </>
    }
}

pub fn bar(dispatch: &Dispatch, state: &AppState) -> Html {
    let Some(class) = state.class() else { return Html::default() };
    let panel = class.panel();
    html! {
        <aside class="class-bar" aria-label={localized_attr("class-label")}>
            { for panel.room.as_ref().map(address) }
            if !has_outage(&panel) { { leaf("p", "quiet", panel.count.clone()) } }
            <div aria-live="polite">{ warning(dispatch, &panel) }</div>
            if state.session().is_some() {
                { button("line small", localized("class-present"), send(dispatch, PresentationAction::Present)) }
            } else {
                { leaf("p", "quiet", localized("class-start")) }
            }
            if panel.has_counts { { button("line small", localized("class-download"), download_counts(class)) } }
            { room_menu(dispatch, class, &panel) }
        </aside>
    }
}

fn has_outage(panel: &ClassPanel) -> bool {
    panel.warning.is_some_and(ClassWarning::is_outage)
}

/// Renders the warning, if there is one, and its remedy.
fn warning(dispatch: &Dispatch, panel: &ClassPanel) -> Html {
    let Some(warning) = panel.warning else { return Html::default() };
    let remedy = match warning {
        ClassWarning::OtherTab | ClassWarning::OtherBrowser => {
            button("line small", localized("class-take-over"), send(dispatch, ClassAction::TakeOver))
        }
        ClassWarning::KeyRequired => {
            html! { <a href="lecture" target="_blank">{ localized("class-enter-key") }</a> }
        }
        ClassWarning::Offline | ClassWarning::Refused | ClassWarning::OtherQuestion => Html::default(),
    };
    html! { <p class="class-warning">{ warning.text() }{ " " }{ remedy }</p> }
}

/// Renders the controls of the room. They are folded away, so that a stray click cannot send the class out.
fn room_menu(dispatch: &Dispatch, class: &Class, panel: &ClassPanel) -> Html {
    if has_outage(panel) {
        return Html::default();
    }
    let title = if panel.is_closed { "class-room-closed" } else { "class-room" };
    let admission = if panel.is_closed { "class-admit" } else { "class-close-room" };
    let start_afresh = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| {
            // The open menu hides the QR code, which everybody now needs.
            for fold in dom::all(".class-room, .class-room details") {
                fold.remove_attribute("open").ok();
            }
            dispatch.dispatch(ClassAction::StartAfresh(random_key()));
        })
    };
    html! {
        <details class="class-room">
            { leaf("summary", "", localized(title)) }
            <div>
                if panel.heading.is_some() { { leaf("p", "", class.joined()) } }
                { button("line small", localized(admission), send(dispatch, ClassAction::ToggleAdmission)) }
                <details>
                    { leaf("summary", "", localized("class-start-afresh")) }
                    { button("line small", localized("class-confirm-afresh"), start_afresh) }
                </details>
            </div>
        </details>
    }
}

fn download_counts(class: &Rc<Class>) -> Callback<MouseEvent> {
    let class = Rc::clone(class);
    // This locale writes dates as in 2026-01-31 14:00:00.
    #[expect(clippy::cast_precision_loss, reason = "a time in milliseconds fits")]
    let date = |ms: u64| {
        js_sys::Date::new(&(ms as f64).into()).to_locale_string("sv-SE", &js_sys::Object::new()).into()
    };
    Callback::from(move |_| download("votes.csv", &class.votes.csv(date)))
}

fn address(room: &Room) -> Html {
    // A phone's browser tries HTTPS by itself.
    let join = room.join.strip_prefix("https://").unwrap_or(&room.join);
    let (first, second) = room.code.split_at_checked(3).unwrap_or_default();
    html! {
        <p class="class-address">
            <span>{ for join.split_inclusive('/').map(|part| html! { <>{ part }<wbr /></> }) }</span>{ " " }
            { leaf("b", "class-code", format!("{first} {second}")) }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct JoinCodeProps {
    link: String,
}

/// A component, so that the code is encoded once and not with every count.
#[component]
fn JoinCode(JoinCodeProps { link }: &JoinCodeProps) -> Html {
    Qr::of(link).as_ref().map_or_default(qr_html)
}
