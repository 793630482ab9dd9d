//! The menu of a message, a node or a place on the diagram.

use super::{DiagramProps, Reach, Sight, pointer_x};
use crate::ui::components::common::offers::buttons;
use crate::ui::components::common::words::{button, flag, leaf, localized, nothing};
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send, target_attribute};
use app::{Playback, Request};
use scene::causes::Why;
use scene::diagram::{Diagram, Form, Handle, Pick, Subject};
use scene::picture::{decimal, number as px};
use scene::{Rect, Target, View, offers};
use std::rc::Rc;
use text::say;
use web_sys::HtmlElement;
use yew::prelude::*;

const ENTRIES: &str = ".diagram .menu button:enabled";

pub struct Menu {
    /// The open menu's handle, and the element that had the focus.
    open: UseStateHandle<Option<(Handle, Option<HtmlElement>)>>,
    on_why: Callback<Option<Why>>,
    /// A strip has no room for an answer, so its menus only offer the question.
    is_strip: bool,
    why: Option<Why>,
}

#[hook]
pub fn use_menu(props: &DiagramProps) -> Menu {
    let DiagramProps { sight, on_why, .. } = props;
    let open = use_state_eq(|| None::<(Handle, Option<HtmlElement>)>);
    let close = open.setter();
    use_effect_with((sight.past.clone(), sight.first), move |_| close.set(None));
    let menu = Menu { open, on_why: on_why.clone(), is_strip: sight.form == Form::Strip, why: sight.why };
    let focused =
        menu.shown().filter(|(handle, opener)| opener.is_some() || menu.question_of(handle).is_none());
    use_effect_with(focused.map(|(handle, _)| handle.subject), |subject| {
        if subject.is_some() {
            dom::focus_first(".diagram .menu");
            dom::focus_first(ENTRIES);
            dom::reveal(".diagram .menu");
        }
    });
    menu
}

impl Menu {
    /// A press on a box also asks why it is there. Its menu then lies beside the answer, where it covers no thread.
    pub fn opener(&self, handle: &Handle, diagram: &Rc<Diagram>) -> Callback<MouseEvent> {
        let open = self.open.setter();
        let why = self.question_of(handle);
        let on_why = self.on_why.clone();
        let is_asked = why.is_some() && why == self.why;
        let handle = handle.clone();
        let diagram = Rc::clone(diagram);
        Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            if why.is_some() {
                on_why.emit(why.filter(|_| !is_asked));
            }
            let is_on_lane = matches!(handle.subject, Subject::Past(Pick::Lane(..)));
            let rect = if is_on_lane {
                Rect { x: pointer_x(&event, &diagram), width: 0.0, ..handle.rect }
            } else {
                handle.rect
            };
            // After a click for an answer, Space must not press one of the menu's entries.
            let takes_focus = why.is_none() || event.detail() == 0;
            open.set(Some((Handle { rect, ..handle.clone() }, dom::focused().filter(|_| takes_focus))));
        })
    }

    fn question_of(&self, handle: &Handle) -> Option<Why> {
        handle.why.filter(|_| !self.is_strip || handle.subject == Subject::Mark)
    }

    /// A menu beside an answer ends with that answer.
    fn shown(&self) -> Option<(Handle, Option<HtmlElement>)> {
        let is_current = |handle: &Handle| self.question_of(handle).is_none_or(|why| Some(why) == self.why);
        (*self.open).clone().filter(|(handle, _)| handle.subject != Subject::Mark && is_current(handle))
    }

    /// Closes the menu, and returns the focus to the element that opened it.
    fn closer(&self, handle: &Handle, opener: Option<HtmlElement>) -> Callback<()> {
        let open = self.open.setter();
        let on_why = self.question_of(handle).map(|_| self.on_why.clone());
        Callback::from(move |()| {
            _ = opener.as_ref().map(HtmlElement::focus);
            open.set(None);
            if let Some(on_why) = &on_why {
                on_why.emit(None);
            }
        })
    }

    /// Renders the menu of the box that the user has asked about.
    pub fn below(&self, props: &DiagramProps, dispatch: &Dispatch) -> Html {
        let Some((handle, opener)) = self.shown().filter(|(handle, _)| self.question_of(handle).is_some())
        else {
            return nothing();
        };
        let Subject::Past(pick) = &handle.subject else { return nothing() };
        let close = self.closer(&handle, opener);
        html! {
            <div class="menu" role="toolbar" tabindex="-1" aria-label={handle.name.clone()} onclick={close.reform(|_| ())} onkeydown={keys(close)}>
                { changes(props, pick, dispatch) }
            </div>
        }
    }

    /// Renders any other menu, beside its handle.
    pub fn render(&self, props: &DiagramProps, diagram: &Diagram, dispatch: &Dispatch) -> Html {
        let Some((handle, opener)) = self.shown().filter(|(handle, _)| self.question_of(handle).is_none())
        else {
            return nothing();
        };
        let close = self.closer(&handle, opener);
        let onclick = close.reform(|_| ());
        let onkeydown = keys(close);
        let Sight { past, is_secret, .. } = &props.sight;
        let (target, pick) = match handle.subject {
            Subject::Tip(id) => (Some(Target::Message(id)), Pick::Message(id)),
            Subject::State(node) | Subject::Name(node) => {
                (Some(Target::Node(node)), Pick::Lane(node, past.shown().position()))
            }
            Subject::Round(messages) => (None, Pick::Round(messages)),
            Subject::Past(pick) => (None, pick),
            Subject::Button(_) | Subject::Mark => return nothing(),
        };
        let target = target.filter(|_| props.reach != Reach::Past);
        let entries = match target {
            Some(target) => buttons(
                &offers(&View { is_secret: *is_secret, ..View::of(past.shown(), past.terms) }, target),
                "",
            ),
            None => changes(props, &pick, dispatch),
        };
        let centre = handle.rect.centre();
        let is_above = centre.y > diagram.size().height / 2.0;
        let y = if is_above { handle.rect.y } else { handle.rect.bottom() };
        let style = format!(
            "left:{}px;top:{}px;--share:{}",
            px(centre.x),
            px(y),
            decimal(centre.x / diagram.size().width, 3)
        );
        html! {
            <div class="diagram-backdrop" {onclick} {onkeydown}>
                <span class="diagram-picked" style={super::placed(handle.rect)} />
                <div class="menu" role="toolbar" tabindex="-1" aria-label={handle.name.clone()} data-above={flag(is_above)} data-target={target.map(target_attribute)} {style}>
                    { leaf("p", "", handle.name.split(". ").next().unwrap_or_default()) }
                    { entries }
                    if let Some(why) = handle.why { { button("", localized("command-why"), self.on_why.reform(move |_| Some(why))) } }
                </div>
            </div>
        }
    }
}

/// The arrow keys move through the entries, and Escape closes the menu.
fn keys(close: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let entries = dom::all(ENTRIES);
        let current = entries.iter().position(|entry| dom::focused().as_deref() == Some(entry)).unwrap_or(0);
        match event.key().as_str() {
            "Escape" => close.emit(()),
            "ArrowLeft" => _ = dom::focus_nth(ENTRIES, current.saturating_sub(1)),
            "ArrowRight" => _ = dom::focus_nth(ENTRIES, current + 1),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

fn changes(DiagramProps { sight, reach, .. }: &DiagramProps, pick: &Pick, dispatch: &Dispatch) -> Html {
    let options = if *reach == Reach::Present { Vec::new() } else { sight.past.options(pick) };
    let questions = options
        .into_iter()
        .map(|(label, change)| (label, change.map(|change| Request::from(reach.ask(change)))));
    let step = sight.past.step_of(pick).filter(|_| *reach != Reach::Past);
    let journey = step.map(|step| (say("pick-go", &[]), Some(Playback::TravelTo(step).into())));
    html! {
        for (label, request) in questions.chain(journey) {
            <button type="button" disabled={request.is_none()} onclick={request.map(|request| send(dispatch, request))}>{ label }</button>
        }
    }
}
