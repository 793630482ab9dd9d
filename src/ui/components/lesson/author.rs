//! The lesson editor. It parses and plays every edit and shows the first error.

use crate::app::{Author, AuthorAction, Request};
use crate::text::say;
use crate::ui::components::common::words;
use crate::ui::components::common::words::{button, leaf, localized, localized_attr};
use crate::ui::platform::{dom, url};
use crate::ui::store::{Dispatch, send};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Renders the editor's toolbar: edit, save, share and resume a draft.
pub fn author_bar(dispatch: &Dispatch, author: &Author) -> Html {
    let act = |action: AuthorAction| send(dispatch, Request::Author(action));
    let link = author.link.as_ref().map(|link| [url::address_without_hash(), link.to_string()].concat());
    html! {
        <>
            <p class="actions">
                <button type="button" class="line" aria-pressed={words::flag(author.is_open)} onclick={act(AuthorAction::Toggle)}>{ localized("own-edit") }</button>
                { button("line", localized("own-save"), act(AuthorAction::Save)) }
                <button type="button" class="line" disabled={!author.mistake.is_empty()} onclick={act(AuthorAction::Link)}>{ localized("share-link") }</button>
                for (title, draft) in author.drafts().filter(|(_, draft)| **draft != *author.source) {
                    { button("line", say("own-resume", &[("title", title.into())]), act(AuthorAction::Resume(draft.into()))) }
                }
            </p>
            if let Some(link) = link {
                <input type="text" class="own-link" readonly=true aria-label={localized_attr("share-link-field")} value={link} />
            }
        </>
    }
}

/// Renders the text area for the lesson's source, with its error message.
pub fn author_field(dispatch: &Dispatch, author: &Author, error_line: Option<usize>) -> Html {
    let dispatch = dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let field = event.target().and_then(|target| target.dyn_into::<web_sys::HtmlTextAreaElement>().ok());
        if let Some(field) = field {
            dispatch.dispatch(Request::Author(AuthorAction::Edit(Rc::from(field.value()))));
        }
    });
    html! {
        <>
            <textarea class="own-source" spellcheck="false" aria-label={localized_attr("own-source")} aria-invalid={words::flag(!author.mistake.is_empty())}
                value={author.source.to_string()} {oninput} />
            <p role="status" class="own-mistake" data-sound={words::flag(author.mistake.is_empty())}>
                { if author.mistake.is_empty() { localized("own-sound") } else { Html::from(author.mistake.to_string()) } }
            </p>
            if let Some(line) = error_line {
                <p class="actions">
                    { button("line small", say("own-go-to-line", &[("line", line.to_string().into())]), Callback::from(move |_| select_line(line))) }
                </p>
            }
            { leaf("p", "quiet", localized("own-hint")) }
        </>
    }
}

/// Selects a line of the source and scrolls to it.
fn select_line(line: usize) {
    let Some(field) =
        dom::all(".own-source").pop().map(JsCast::unchecked_into::<web_sys::HtmlTextAreaElement>)
    else {
        return;
    };
    let source = field.value();
    let offset = |lines| {
        u32::try_from(source.split_inclusive('\n').take(lines).flat_map(str::encode_utf16).count())
            .unwrap_or(u32::MAX)
    };
    let start = offset(line.saturating_sub(1));
    // Browsers scroll to the caret when a field gets the focus, but not to a selection.
    let _ = field.set_selection_range(start, start).and(field.blur()).and(field.focus());
    let _ = field.set_selection_range(start, offset(line));
}
