//! The ladder overview: each rung's change, the problem it fixes and the failure that remains.

use super::glossary::marked;
use crate::lesson::Entry;
use crate::protocol::Setup;
use crate::scene::{RungRow, rungs};
use crate::share::{Route, write_route};
use crate::text::{Met, say};
use crate::ui::components::common::words::{flag, leaf, localized};
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::use_language;
use yew::prelude::*;

/// The page that lists all rungs.
#[component]
pub fn LadderPage() -> Html {
    use_language();
    html! {
        <main class="home ladder">
            { leaf("h1", "", localized("ladder-title")) }
            { leaf("p", "lead", localized("ladder-lead")) }
            <ol class="rungs">
                for row in &rungs() {
                    { rung(row) }
                }
            </ol>
        </main>
    }
}

fn rung(row: &RungRow) -> Html {
    let lessons: Vec<Entry> = site_catalogue().lessons().filter(|entry| entry.protocol == row.key).collect();
    let (failing, others): (Vec<&Entry>, Vec<&Entry>) =
        lessons.iter().partition(|entry| entry.fails().next().is_some());
    let met = Met::default();
    let sandbox = Setup::usual(row.key).map(Route::Sandbox);
    html! {
        <li class="rung" id={row.key} data-safe={flag(row.is_safe)}>
            <h2>{ &row.title }</h2>
            { leaf("p", "by", say("ladder-slides", &[("slides", row.slides.replace(" to ", "–").into()), ("several", if row.slides.contains(' ') { "yes" } else { "no" }.into())])) }
            <dl>
                { leaf("dt", "", localized("ladder-adds")) }
                { leaf("dd", "", marked(&row.adds, &met)) }
                if !row.fixes.is_empty() {
                    { leaf("dt", "", localized("ladder-fixes")) }
                    { leaf("dd", "", marked(&row.fixes, &met)) }
                }
                { leaf("dt", "", localized("ladder-breaks")) }
                <dd>{ marked(&row.breaks, &met) }{ links(&failing) }</dd>
                if !row.messages.is_empty() {
                    { leaf("dt", "", localized("ladder-messages")) }
                    { leaf("dd", "mono", row.messages.join(", ")) }
                }
                if !row.fields.is_empty() {
                    { leaf("dt", "", localized("ladder-fields")) }
                    { leaf("dd", "mono", row.fields.join(", ")) }
                }
            </dl>
            if !row.code.is_empty() {
                <pre class="changes" tabindex="0" aria-label={say("ladder-code", &[("title", row.title.as_str().into())])}>
                    for change in &row.code {
                        <span data-change={if change.is_new { "rules-added" } else { "rules-removed" }}>
                            { if change.is_new { "+ " } else { "− " } }{ change.text }{ "\n" }
                        </span>
                    }
                </pre>
            }
            <p class="ways">
                { links(&others) }
                { for sandbox.map(|route| html! { <a href={write_route(&route)}>{ localized("ladder-try") }</a> }) }
            </p>
        </li>
    }
}

fn links(lessons: &[&Entry]) -> Html {
    lessons
        .iter()
        .map(|entry| {
            let route = Route::Lesson { slug: entry.slug.to_owned(), stop: 0 };
            html! { <a href={write_route(&route)}>{ entry.title }</a> }
        })
        .collect()
}
