//! The help dialog: keyboard shortcuts and a legend for the stage.

use super::dialog::{sheet, use_modal};
use super::offline::about;
use super::words::{button, leaf, word};
use crate::app::{Action, commands};
use crate::share::{Route, write_route};
use crate::text::{Terms, in_english, say};
use crate::ui::store::{StateProps, send, use_dispatch};
use yew::prelude::*;

/// The help dialog.
#[component]
pub fn HelpDialog(StateProps { state }: &StateProps) -> Html {
    let session = state.session();
    let kinds = session.map(|session| session.history.world().setup().cluster().kinds());
    let terms = session.map_or(Terms::Standard, |session| session.terms);
    let (has_letters, kinds) = (!state.progress.lacks_letters, kinds.unwrap_or_default());
    let dispatch = use_dispatch();
    let dialog = use_modal();
    let body = html! {
            <div class="help-body" tabindex="0">
                <section>
                    { leaf("h3", "", word("help-keys")) }
                    <label class="letters">
                        <input type="checkbox" checked={has_letters} onchange={send(&dispatch, Action::Letters)} />
                        { word("help-letters") }
                    </label>
                    <dl class="keys">
                        for command in commands() {
                            <dt>{ leaf("kbd", "", key_names(command.shown)) }</dt>
                            { leaf("dd", "", command.label()) }
                        }
                    </dl>
                </section>
                <section>
                    if !kinds.is_empty() {
                        { leaf("h3", "", word("help-messages")) }
                    }
                    <ul class="legend">
                        for kind in &kinds {
                            <li>
                                <span class="swatch" data-kind={kind.key()} aria-hidden="true"></span>
                                { leaf("b", "", terms.kind(*kind)) }
                                { " " }{ say(&format!("help-kind-{}", kind.key()), &[]) }
                            </li>
                        }
                    </ul>
                    { leaf("h3", "", word("help-hands")) }
                    { leaf("p", "", word("help-hands-text")) }
                    <p class="actions">
                        { button("line", word("tour-again"), send(&dispatch, Action::Tour(true))) }
                        <a class="button line" href={write_route(&Route::Glossary(String::new()))}>{ word("help-glossary") }</a>
                    </p>
                    { about() }
                </section>
            </div>
    };
    sheet(&dispatch, &dialog, "help", &say("help-title", &[]), body)
}

/// Keys by the names that stand on them where the language is spoken.
fn key_names(shown: &str) -> String {
    let names = || say("help-key-names", &[]);
    let (english, ours) = (in_english(names), names());
    let name = |key: &str| {
        let mut pairs = english.split(' ').zip(ours.split(' '));
        pairs.find(|(name, _)| *name == key).map_or(key, |(_, ours)| ours).to_owned()
    };
    shown.split(' ').map(name).collect::<Vec<_>>().join(" ")
}
