//! A printable sheet of "Can this state happen?" problems. The answer key prints on a page of its own if it is open.

use crate::ui::components::common::words::{button, localized};
use crate::ui::platform::{url, window};
use crate::ui::store::use_language;
use app::Section;
use check::{LogTable, VoteTable, log_problems, problem_sheet};
use scene::{ReachView, reach_view};
use text::{node_label, say};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SheetProps {
    pub seed: u32,
}

#[component]
pub fn ProblemSheet(&SheetProps { seed }: &SheetProps) -> Html {
    use_language();
    let tables = use_memo(seed, |&seed| problem_sheet(seed));
    let logs = use_memo(seed, |&seed| log_problems(seed));
    let rows = |table: &LogTable| table.cells().iter().map(|row| row.join(" ")).collect();
    html! {
        <div class="problems">
            <p class="lead">{ say("problems-lead", &[("seed", seed.to_string().into())]) }</p>
            { actions(&Section::Problems(seed.wrapping_add(1))) }
            <ol>{ for tables.iter().map(|table| html! { <li>{ vote_table(table) }</li> }) }</ol>
            <p>{ localized("problems-logs") }</p>
            <ol start={(tables.len() + 1).to_string()}>{ for logs.iter().map(|table| html! { <li>{ log_table(table) }</li> }) }</ol>
            <details>
                <summary>{ localized("problems-key") }</summary>
                <ol>
                    { for tables.iter().map(|table| answer(reach_view(&table.to_string()), &Section::Reach(cells(table)))) }
                    { for logs.iter().map(|table| answer(reach_view(&table.to_string()), &Section::Logs(rows(table)))) }
                </ol>
            </details>
        </div>
    }
}

pub(super) fn actions(next: &Section) -> Html {
    html! {
        <p class="actions">
            { button("solid", localized("problems-print"), Callback::from(|_| drop(window().print()))) }
            <a class="button line" href={next.address()}>{ localized("problems-next") }</a>
        </p>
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

pub fn log_table(table: &LogTable) -> Html {
    server_table(&table.cells(), |slot| say("grid-slot", &[("slot", slot.to_string().into())]))
}

pub(super) fn server_table(rows: &[Vec<String>], header: fn(usize) -> String) -> Html {
    html! {
        <table class="plain-table">
            <thead><tr><td></td>for number in 1..=rows[0].len() { <th scope="col">{ header(number) }</th> }</tr></thead>
            <tbody>
                for (number, row) in (1..).zip(rows) {
                    <tr><th scope="row">{ node_label(&format!("S{number}")) }</th>for cell in row { <td>{ cell }</td> }</tr>
                }
            </tbody>
        </table>
    }
}

pub(super) fn answer(view: Result<ReachView, String>, page: &Section) -> Html {
    let view = view.expect("every table on a sheet is decidable");
    let address = url::address_without_hash() + &page.address();
    html! {
        <li>
            <b>{ localized(if view.run.is_some() { "reach-yes" } else { "reach-no" }) }{ "." }</b>
            for sentence in &view.explanation { <p>{ sentence }</p> }
            <p><a href={address.clone()}>{ address }</a></p>
        </li>
    }
}
