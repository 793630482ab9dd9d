//! The rows of an outline, each with a thumbnail. They can be reordered by dragging or with Alt and an arrow key.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::leaf;
use crate::ui::platform::dom;
use crate::ui::store::{Dispatch, send};
use app::article::slides::thumbnail;
use app::lecture::item::{Material, PlayedItem};
use app::lecture::played::PlayedLecture;
use app::lecture::{LectureAction, LectureEdit};
use std::rc::Rc;
use text::say;
use yew::prelude::*;

/// The type of the data that a dragged row carries, which is its index.
const DRAGGED: &str = "application/x-paxoscope-item";
const SELECTED: &str = ".outline .item-row[aria-current]";

/// Without a selection, each row is a link to its first slide.
pub fn outline(dispatch: &Dispatch, lecture: &PlayedLecture, selected: Option<usize>) -> Html {
    let row = |index| match selected {
        Some(selected) => editable(dispatch, lecture, index, index == selected),
        None => {
            html! { <li><a class="item-row button" href={lecture.route(index).to_string()}>{ content(lecture, index) }</a></li> }
        }
    };
    leaf("ol", "item-rows", (0..lecture.items.len()).map(row).collect::<Html>())
}

/// Moves the focus along with a row that the keyboard has moved or selected, or into the fields of a new item.
pub fn follow_selection() {
    if dom::find(".outline-add:focus-within").is_some() {
        let field = dom::find(".own-question").map_or(".item-form input", |_| ".own-question input");
        dom::focus_first(field);
        dom::select_field(field);
        return;
    }
    if dom::find(".item-rows:focus-within").is_some() {
        dom::focus_first(SELECTED);
    }
    dom::reveal(SELECTED);
}

fn editable(dispatch: &Dispatch, lecture: &PlayedLecture, index: usize, is_selected: bool) -> Html {
    let keys = dispatch.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "ArrowUp" => index.saturating_sub(1),
            "ArrowDown" => index + 1,
            "Delete" if is_selected => return keys.dispatch(LectureEdit::Remove),
            _ => return,
        };
        event.prevent_default();
        keys.dispatch(if event.alt_key() {
            LectureAction::Edit(LectureEdit::Move { from: index, to })
        } else {
            LectureAction::Select(to)
        });
    };
    let ondragstart = move |event: DragEvent| {
        _ = event.data_transfer().map(|data| data.set_data(DRAGGED, &index.to_string()));
    };
    let drops = dispatch.clone();
    let ondrop = move |event: DragEvent| {
        mark_target(&event, false);
        if let Some(from) = event.data_transfer().and_then(|data| data.get_data(DRAGGED).ok()?.parse().ok()) {
            drops.dispatch(LectureEdit::Move { from, to: index.max(1) });
        }
    };
    html! {
        <li {ondragstart} {ondrop} ondragover={|event| mark_target(&event, true)} ondragleave={|event| mark_target(&event, false)}>
            <button type="button" class="item-row" draggable={(index > 0).then_some("true")} aria-current={is_selected.then_some("true")}
                {onkeydown} onclick={send(dispatch, LectureAction::Select(index))}>{ content(lecture, index) }</button>
        </li>
    }
}

/// Accepts a drop on the row under the pointer, and shows that.
fn mark_target(event: &DragEvent, is_target: bool) {
    event.prevent_default();
    if let Some(row) =
        event.target_dyn_into::<web_sys::Element>().and_then(|target| target.closest("li").ok()?)
    {
        row.toggle_attribute_with_force("data-drop", is_target).ok();
    }
}

pub fn content(lecture: &PlayedLecture, index: usize) -> Html {
    let item = &lecture.items[index];
    let question = lecture.written(index).and_then(|written| written.questions.first());
    let fault = super::pictures::fault(lecture, index);
    let description = match (&item.material, question, item.error()) {
        (_, _, None) if let Some(fault) = &fault => fault.clone(),
        (Material::Question, Some(question), None) => question.text.replace(['*', '`'], ""),
        _ => item.description(),
    };
    let minutes = lecture.written(index).map(|written| {
        let key = if written.is_optional { "lecture-optional-minutes" } else { "lecture-minutes" };
        say(key, &[("count", lecture.minutes(index).into())])
    });
    html! {
        <>
            if let Some(picture) = super::pictures::thumbnail(lecture, index) { { picture } } else { <Thumbnail item={Rc::clone(item)} /> }
            { leaf("b", "", prose::title(&item.title)) }
            { leaf("span", if item.error().is_some() || fault.is_some() { "item-fault" } else { "quiet" }, description) }
            { leaf("span", "quiet item-minutes", minutes.unwrap_or_default()) }
        </>
    }
}

#[derive(Properties)]
struct ThumbnailProps {
    item: Rc<PlayedItem>,
}

impl PartialEq for ThumbnailProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.item, &other.item)
    }
}

#[component]
fn Thumbnail(ThumbnailProps { item }: &ThumbnailProps) -> Html {
    let symbol = match item.material {
        Material::Title => "present",
        Material::Question => "help",
        Material::Comparison(..) => "compare",
        Material::Measurement | Material::Page => "fire",
        _ => "rules",
    };
    let picture = thumbnail(item).map_or_else(|| icon(symbol), |svg| prose::node(svg.into(), None));
    html! { <span class="item-thumbnail" aria-hidden="true">{ picture }</span> }
}
