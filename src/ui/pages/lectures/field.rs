//! A text field that saves every keystroke.

use crate::ui::components::common::words::leaf;
use crate::ui::platform::window;
use crate::ui::store::use_dispatch;
use app::lecture::{Field, LectureEdit};
use js_sys::Reflect;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct Props {
    field: Field,
    label: String,
    value: String,
}

pub fn text_field(field: Field, label: String, value: &str) -> Html {
    html! { <TextField {field} {label} value={value.to_owned()} /> }
}

#[component]
fn TextField(Props { field, label, value }: &Props) -> Html {
    let dispatch = use_dispatch();
    let node = use_node_ref();
    // The saved text is trimmed, so writing it back while the user types would swallow every space.
    use_effect_with((value.clone(), node.clone()), |(value, node)| {
        let is_tab_in_use = window().document().is_some_and(|document| document.has_focus() == Ok(true));
        if let Some(element) =
            node.cast::<Element>().filter(|element| !is_tab_in_use || element.matches(":focus") != Ok(true))
        {
            Reflect::set(&element, &"value".into(), &value.into()).ok();
        }
    });
    let field = *field;
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(text) =
            event.target().and_then(|target| Reflect::get(&target, &"value".into()).ok()?.as_string())
        {
            dispatch.dispatch(LectureEdit::Type(field, text));
        }
    });
    let is_number = field == Field::Minutes;
    html! {
        <label>
            { leaf("span", "", label) }
            if field.has_lines() {
                <textarea ref={node} rows="3" {oninput} />
            } else {
                <input ref={node} type={if is_number { "number" } else { "text" }} min={is_number.then_some("0")} autocomplete="off" {oninput} />
            }
        </label>
    }
}
