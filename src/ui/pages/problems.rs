//! A printable sheet of "Can this state happen?" problems. The answer key prints on a page of its own if it is open.

use crate::app::Section;
use crate::check::{VoteTable, problem_sheet};
use crate::scene::reach_view;
use crate::text::{node_label, say};
use crate::ui::components::common::words::{button, localized};
use crate::ui::platform::{url, window};
use crate::ui::store::use_language;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SheetProps {
    pub seed: u32,
}

#[component]
pub fn ProblemSheet(&SheetProps { seed }: &SheetProps) -> Html {
    use_language();
    let tables = use_memo(seed, |&seed| problem_sheet(seed));
    html! {
        <div class="problems">
            <p class="lead">{ say("problems-lead", &[("seed", seed.to_string().into())]) }</p>
            <p class="actions">
                { button("solid", localized("problems-print"), Callback::from(|_| drop(window().print()))) }
                <a class="button line" href={Section::Problems(seed.wrapping_add(1)).address()}>{ localized("problems-next") }</a>
            </p>
            <ol>{ for tables.iter().map(|table| html! { <li>{ vote_table(table) }</li> }) }</ol>
            <details>
                <summary>{ localized("problems-key") }</summary>
                <ol>{ for tables.iter().map(answer) }</ol>
            </details>
        </div>
    }
}

fn cells(table: &VoteTable) -> Vec<String> {
    table.to_string().split(' ').map(str::to_owned).collect()
}

pub fn vote_table(table: &VoteTable) -> Html {
    html! {
        <table class="plain-table">
            <thead><tr>for number in 1..=table.votes().len() { <th scope="col">{ node_label(&format!("A{number}")) }</th> }</tr></thead>
            <tbody><tr>for cell in cells(table) { <td>{ cell }</td> }</tr></tbody>
        </table>
    }
}

fn answer(table: &VoteTable) -> Html {
    let view = reach_view(&table.to_string()).expect("every table on a sheet is decidable");
    let address = url::address_without_hash() + &Section::Reach(cells(table)).address();
    html! {
        <li>
            <b>{ localized(if view.run.is_some() { "reach-yes" } else { "reach-no" }) }{ "." }</b>
            for sentence in &view.explanation { <p>{ sentence }</p> }
            <p><a href={address.clone()}>{ address }</a></p>
        </li>
    }
}
