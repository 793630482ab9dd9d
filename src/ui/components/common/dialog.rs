//! Modal dialogs. The browser traps the focus and restores it on close.

use super::icons::icon;
use super::words::localized_attr;
use crate::ui::store::{Dispatch, send};
use app::ViewChange;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

/// Shows the referenced dialog as a modal while the component is mounted.
#[hook]
pub fn use_modal() -> NodeRef {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        let dialog = dialog.cast::<HtmlDialogElement>();
        if let Some(dialog) = &dialog {
            let _ = dialog.show_modal();
        }
        // A dialog restores the focus only if it is closed, not if it is just removed.
        move || {
            if let Some(dialog) = dialog {
                dialog.close();
            }
        }
    });
    dialog
}

/// Renders a dialog with a title and a close button.
pub fn modal_dialog(
    dispatch: &Dispatch,
    dialog: &NodeRef,
    class: &'static str,
    title: &str,
    body: Html,
) -> Html {
    html! {
        <dialog class={classes!("sheet", class)} ref={dialog.clone()} aria-labelledby="sheet-title"
            onclose={send(dispatch, ViewChange::Close)} oncancel={send(dispatch, ViewChange::Close)}>
            <header>
                <h2 id="sheet-title">{ title }</h2>
                <button type="button" class="icon" aria-label={localized_attr("command-close")}
                    onclick={send(dispatch, ViewChange::Close)}>
                    { icon("close") }
                </button>
            </header>
            { body }
        </dialog>
    }
}
