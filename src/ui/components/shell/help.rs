//! The help dialog: a key to the diagram, keyboard shortcuts and a legend for the stage.

use super::backup::backup_controls;
use super::offline::about;
use crate::ui::components::common::dialog::{modal_dialog, use_modal};
use crate::ui::components::common::words::{button, leaf, localized, swatch};
use crate::ui::components::diagram::picture;
use crate::ui::platform::dom;
use crate::ui::store::{send, use_dispatch, use_language};
use app::{PreferenceChange, Progress, Route, Section, Session, ViewChange, commands};
use protocol::Setup;
use scene::diagram::key::Mark;
use std::rc::Rc;
use text::{Notation, Terms, in_english, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct HelpProps {
    /// The cluster of the open run.
    setup: Option<Rc<Setup>>,
    terms: Terms,
    has_single_keys: bool,
}

impl HelpProps {
    pub fn of(session: Option<&Session>, progress: &Progress) -> Self {
        HelpProps {
            setup: session.map(|session| Rc::clone(session.history.world().setup())),
            terms: session.map_or(Terms::Standard, |session| session.terms),
            has_single_keys: !progress.lacks_letters,
        }
    }
}

/// The help dialog.
#[component]
pub fn HelpDialog(HelpProps { setup, terms, has_single_keys }: &HelpProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let dialog = use_modal();
    let body = html! {
            <div class="help-body" tabindex="0">
                { diagram_key() }
                <section>
                    { leaf("h3", "", localized("help-keys")) }
                    <label class="letters">
                        <input type="checkbox" checked={*has_single_keys} onchange={send(&dispatch, PreferenceChange::ToggleShortcuts)} />
                        { localized("help-letters") }
                    </label>
                    { key_list(true) }
                    <details class="more-keys">{ leaf("summary", "", localized("help-more-keys")) }{ key_list(false) }</details>
                </section>
                <section>
                    if setup.is_some() {
                        { leaf("h3", "", localized("help-messages")) }
                    }
                    <ul class="legend">
                        { for setup.iter().map(|setup| legend(&Notation { setup, terms: *terms })) }
                    </ul>
                    { leaf("h3", "", localized("help-hands")) }
                    { leaf("p", "", localized("help-hands-text")) }
                    <p class="actions">
                        { button("line", localized("tour-again"), send(&dispatch, ViewChange::Tour(true))) }
                        <a class="button line" href={Route::Section(Section::Glossary(String::new())).to_string()}>{ localized("help-glossary") }</a>
                    </p>
                    { leaf("h3", "", localized("backup-title")) }
                    { backup_controls(&dispatch) }
                    { about() }
                </section>
            </div>
    };
    modal_dialog(&dispatch, &dialog, "help", &say("help-title", &[]), body)
}

/// Explains the marks of the diagram behind the dialog. Which it has depends on the size of its window.
fn diagram_key() -> Html {
    let Some(listed) = dom::find(".diagram").and_then(|diagram| diagram.get_attribute("data-marks")) else {
        return Html::default();
    };
    let marks: Vec<Mark> = listed.split(' ').filter_map(|key| key.parse().ok()).collect();
    html! {
        if !marks.is_empty() {
            <section class="help-marks">
                { leaf("h3", "", localized("diagram-key")) }
                <ul>
                    for mark in marks {
                        <li><span aria-hidden="true">{ picture(&mark.sample()) }</span>{ mark.meaning() }</li>
                    }
                </ul>
            </section>
        }
    }
}

/// Lists the commands that a lecture needs, or all others.
fn key_list(is_for_lecture: bool) -> Html {
    const FOR_A_LECTURE: [&str; 8] =
        ["step", "back", "deliver-round", "undo", "what-if", "present", "blank", "close"];
    html! {
        <dl class="keys">
            for command in commands().iter().filter(|command| FOR_A_LECTURE.contains(&command.id) == is_for_lecture) {
                <dt>{ leaf("kbd", "", key_names(command.shown)) }</dt>
                { leaf("dd", "", command.label()) }
            }
        </dl>
    }
}

/// Translates key names to the labels on a keyboard for the current language.
fn key_names(shown: &str) -> String {
    let names = || say("help-key-names", &[]);
    let english = in_english(names);
    let local = names();
    let name = |key: &str| {
        let mut pairs = english.split(' ').zip(local.split(' '));
        pairs.find(|(name, _)| *name == key).map_or(key, |(_, local)| local).to_owned()
    };
    shown.split(' ').map(name).collect::<Vec<_>>().join(" ")
}

fn legend(notation: &Notation<'_>) -> Html {
    html! {
        for kind in notation.setup.cluster().kinds() {
            <li>
                { swatch(kind, None) }
                { leaf("b", "", notation.kind(kind)) }
                { " " }{ notation.say(&format!("help-kind-{}", kind.key()), &[]) }
            </li>
        }
    }
}
