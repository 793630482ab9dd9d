//! The lesson editor. Every edit is played at once.

use crate::ui::components::common::source_editor::{SourceEditor, Syntax};
use crate::ui::components::common::split_pane::SplitPane;
use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::platform::url;
use crate::ui::store::{Dispatch, send, use_dispatch, use_language};
use app::{Author, AuthorAction, EditorAction, EditorView};
use std::rc::Rc;
use text::say;
use yew::prelude::*;

/// Renders the actions on a custom lesson while the editor is closed.
pub fn author_bar(dispatch: &Dispatch, author: &Author) -> Html {
    html! {
        <>
            <p class="actions">
                { button("line", localized("own-edit"), send(dispatch, AuthorAction::Toggle)) }
                { file_actions(dispatch, author, "line") }
            </p>
            { link_field(dispatch, author) }
        </>
    }
}

fn file_actions(dispatch: &Dispatch, author: &Author, class: &'static str) -> Html {
    html! {
        <>
            { button(class, localized("own-save"), send(dispatch, AuthorAction::Save)) }
            <button type="button" {class} disabled={!author.mistake.is_empty()} onclick={send(dispatch, AuthorAction::Link)}>{ localized("share-link") }</button>
        </>
    }
}

fn link_field(dispatch: &Dispatch, author: &Author) -> Html {
    let other = if author.link_has_notes { AuthorAction::Link } else { AuthorAction::LinkWithNotes };
    html! {
        if let Some(link) = &author.link {
            <input type="text" class="own-link" readonly=true aria-label={localized_attr("share-link-field")} value={[&*url::address_without_hash(), link].concat()} />
            <label class="with-notes">
                <input type="checkbox" checked={author.link_has_notes} onchange={send(dispatch, other)} />{ localized("lecture-with-notes") }
            </label>
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct LessonEditorProps {
    pub author: Author,
    pub view: EditorView,
}

#[component]
pub fn LessonEditor(LessonEditorProps { author, view }: &LessonEditorProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let on_edit =
        use_callback(dispatch.clone(), |text: Rc<str>, dispatch| dispatch.dispatch(AuthorAction::Edit(text)));
    let on_caret =
        use_callback(dispatch.clone(), |line, dispatch| dispatch.dispatch(EditorAction::MoveCaret(line)));
    let others: Vec<_> = author.drafts().filter(|(_, draft)| **draft != *author.source).collect();
    let is_sound = author.mistake.is_empty();
    html! {
        <SplitPane label={localized_attr("region-editor")}>
            <p class="actions">
                { button("line small", localized("own-add-text"), send(dispatch, EditorAction::AddText)) }
                { button("line small own-last-insert", localized("own-add-question"), send(dispatch, EditorAction::AddQuestion)) }
                { file_actions(dispatch, author, "line small") }
                { button("line small", localized("own-close"), send(dispatch, AuthorAction::Toggle)) }
            </p>
            { link_field(dispatch, author) }
            <SourceEditor text={Rc::clone(&author.source)} syntax={Syntax::Lesson} label={localized_attr("own-source")} caret_line={view.caret_line}
                current_lines={Vec::from_iter(view.stop_line)} error_line={view.error_line} selection={view.selection.map(|selection| selection.serial)} {on_edit} {on_caret} />
            <div class="own-status" tabindex="0">
                if let Some(line) = view.error_line {
                    { button("line small", say("own-go-to-line", &[("line", line.to_string().into())]), send(dispatch, EditorAction::GoToError)) }
                }
                <div role="status">
                    <p class="own-mistake" data-sound={flag(is_sound)}>
                        { if is_sound { localized("own-sound") } else { Html::from(author.mistake.to_string()) } }
                    </p>
                    { for view.warnings.iter().map(|warning| leaf("p", "own-warning", warning)) }
                </div>
                if is_sound && view.warnings.is_empty() { { leaf("p", "quiet", localized("own-hint")) } }
                if !others.is_empty() {
                    <details>
                        <summary>{ localized("own-drafts") }{ format!(" ({})", others.len()) }</summary>
                        <p class="actions">
                            for (title, draft) in others {
                                { button("line small", say("own-draft", &[("title", title.into()), ("lines", draft.lines().count().to_string().into())]), send(dispatch, AuthorAction::Resume(draft.into()))) }
                            }
                        </p>
                    </details>
                }
            </div>
        </SplitPane>
    }
}
