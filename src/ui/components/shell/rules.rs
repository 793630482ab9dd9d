//! The card with the complete rules of Paxos, or of the open run's protocol if it has its own, in the course's terms.
//! The rules of Paxos also have a page, which prints on one sheet.

use crate::ui::components::common::dialog::{modal_dialog, use_modal};
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::pages::section::link;
use crate::ui::platform::window;
use crate::ui::store::{use_dispatch, use_language};
use app::article::rules::rule_card;
use app::{Route, Section};
use protocol::Setup;
use scene::protocols::{PAXOS_RULES, depiction};
use std::rc::Rc;
use text::{Vocabulary, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RulesProps {
    /// The cluster of the open run.
    pub setup: Option<Rc<Setup>>,
}

#[component]
pub fn RulesCard(RulesProps { setup }: &RulesProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let dialog = use_modal();
    let sections = setup.as_ref().map_or(PAXOS_RULES, |setup| depiction(setup).rule_card());
    let title =
        setup.as_ref().map_or_else(|| say("command-rules", &[]), |cluster| cluster.say("command-rules", &[]));
    let body = html! { <div tabindex="0">{ prose::node(rule_card(sections, "h3").into(), None) }</div> };
    modal_dialog(&dispatch, &dialog, "rule-sheet", &title, body)
}

pub fn page() -> Html {
    let for_one_value: Vec<_> =
        PAXOS_RULES.iter().copied().filter(|(key, _)| *key != "rulecard-log").collect();
    let next = Route::Lesson { slug: "course-log".to_owned(), stop: 0 };
    html! {
        <div class="rules-summary">
            { leaf("p", "lead", localized("rules-lead")) }
            { prose::node(rule_card(&for_one_value, "h2").into(), None) }
            <section>
                { leaf("h2", "", localized("rules-next")) }
                { leaf("p", "", localized("rules-next-lead")) }
            </section>
            <p class="starts">
                <a class="button solid" href={next.to_string()}>{ localized("rules-go-on") }</a>
                { button("line", localized("rules-print"), Callback::from(|_| _ = window().print())) }
                { link(&Section::Questions) }
            </p>
        </div>
    }
}
