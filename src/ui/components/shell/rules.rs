//! The card with the complete rules of Paxos, in the course's terms.

use crate::text::say;
use crate::ui::components::common::dialog::{modal_dialog, use_modal};
use crate::ui::components::common::words::{leaf, localized};
use crate::ui::store::{use_dispatch, use_language};
use yew::prelude::*;

/// The catalogue key of each section, with the attributes that hold its rules.
const SECTIONS: [(&str, &[&str]); 5] = [
    ("rulecard-proposer", &["prepare", "propose"]),
    ("rulecard-acceptor", &["promise", "accept", "refuse"]),
    ("rulecard-learner", &["chosen"]),
    ("rulecard-storage", &["acceptor", "proposer"]),
    ("rulecard-log", &["prepare", "repair", "execute", "commit"]),
];

#[component]
pub fn RulesCard() -> Html {
    use_language();
    let (dispatch, dialog) = (use_dispatch(), use_modal());
    let body = html! {
        <div tabindex="0"><div class="rule-card">
            for (section, rules) in SECTIONS {
                <section>
                    { leaf("h3", "", localized(section)) }
                    <ul>for rule in rules { { leaf("li", "", localized(&format!("{section}.{rule}"))) } }</ul>
                </section>
            }
        </div></div>
    };
    modal_dialog(&dispatch, &dialog, "rule-sheet", &say("command-rules", &[]), body)
}
