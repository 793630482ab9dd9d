//! "Can this state happen?" and "Can these logs occur?": a form for each node's last votes or log, and the answer.

use super::raft;
use super::section::link;
use crate::ui::components::common::words::{flag, localized};
use crate::ui::components::stage::replay::Replay;
use crate::ui::store::{use_dispatch, use_language};
use app::{Navigation, Route, Section};
use check::LogTable;
use check::typed_table::fields::{as_votes, is_one_inspected_log, plain};
use check::typed_table::pairs::has_pairs;
use check::typed_table::{Layout, without_label};
use lesson::share::{Run, write_link};
use protocol::synod::Config;
use scene::{ReachView, reach_view};
use std::rc::Rc;
use text::{Terms, current_language, node_label};
use wasm_bindgen::JsCast as _;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

/// What the form asks about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TableKind {
    Votes,
    Logs,
    Terms,
}

impl TableKind {
    const ALL: &[Self] = &[Self::Votes, Self::Logs, Self::Terms];

    fn answer(self, cells: &[String]) -> Result<ReachView, String> {
        match self {
            Self::Votes => reach_view(&cells.join(" ")),
            Self::Logs => reach_view(&cells.join(" / ")),
            Self::Terms => raft::answer(cells),
        }
    }

    /// Returns the page that answers the question for these typed fields.
    fn section(self, typed: &[String]) -> Section {
        let rewrite = if self == Self::Terms { plain } else { as_votes };
        let field = |typed: &String| {
            let text = rewrite(typed);
            let text = without_label(text.trim_matches(' '));
            match self {
                // Only the whole table tells the order of ballots such as `(2,A)`, so they stay as they are.
                Self::Votes if has_pairs(text) => text.replace(", ", ","),
                Self::Logs if has_pairs(text) => text.to_owned(),
                Self::Votes => cell(text),
                Self::Logs => LogTable::normalized_row(text),
                Self::Terms => if text.is_empty() { "-" } else { text }.to_owned(),
            }
        };
        let fields = typed.iter().map(field).collect();
        match self {
            Self::Votes => Section::Reach(fields),
            Self::Logs => Section::Logs(fields),
            Self::Terms => Section::RaftLogs(fields),
        }
    }

    /// Returns the fields for a pasted text, if that is a whole table.
    fn pasted(self, text: &str) -> Option<Vec<String>> {
        if is_one_inspected_log(text) {
            return None;
        }
        let rows: Vec<String> = match (self, Layout::of(&plain(text))) {
            (_, Ok(Layout::Rows(rows))) => rows.iter().map(|cells| cells.join(" ")).collect(),
            (Self::Votes, Ok(Layout::List(cells))) if text.contains([':', '(']) => cells,
            (Self::Terms, Ok(Layout::List(cells))) if cells.iter().any(|log| log.len() > 2) => cells,
            // The browser would run the lines together.
            _ => text.trim().lines().map(str::to_owned).collect(),
        };
        (2..=2 * Config::ACCEPTORS_MAX).contains(&rows.len()).then_some(rows)
    }

    /// Returns the key of the introduction, an example, the most nodes and the problem sheet.
    fn facts(self) -> (&'static str, [&'static str; 3], usize, Section) {
        match self {
            Self::Votes => ("reach-lead", ["1:x", "2:y", "3:x"], Config::ACCEPTORS_MAX, Section::Problems(1)),
            Self::Logs => (
                "logs-lead",
                ["1:x 1:y -", "1:x 2:z 2:w", "- 2:z -"],
                Config::ACCEPTORS_MAX,
                Section::Problems(1),
            ),
            Self::Terms => ("terms-lead", ["111", "1222", "1113"], raft::LOGS_MAX, Section::RaftProblems(1)),
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct ReachProps {
    /// Each node's vote, or its log.
    pub cells: Vec<String>,
    pub kind: TableKind,
}

#[component]
pub fn ReachPage(&ReachProps { ref cells, kind }: &ReachProps) -> Html {
    use_language();
    let answer = use_memo((cells.clone(), current_language()), |(cells, _)| {
        (!cells.is_empty()).then(|| kind.answer(cells))
    });
    let (lead, .., sheet) = kind.facts();
    let run = answer.as_ref().as_ref().and_then(|answer| answer.as_ref().ok()?.run.clone());
    html! {
        <div class="exercise">
            <div>
                <p>{ localized(lead) }</p>
                <VoteForm cells={cells.clone()} {kind} />
                <div class="feedback">
                    { match &*answer {
                        None => Html::default(),
                        Some(Err(error)) => html! { <p class="error" role="alert">{ error }</p> },
                        Some(Ok(view)) => verdict(view),
                    } }
                </div>
                <p class="actions">
                    { for TableKind::ALL.iter().filter(|&&other| other != kind).map(|other| link(&other.section(&[]))) }
                    { link(&sheet) }
                </p>
            </div>
            if let Some(run) = run { <Replay history={Rc::new(run)} from=0 rest_ms=100 has_details=true /> }
        </div>
    }
}

fn verdict(view: &ReachView) -> Html {
    html! {
        <>
            <div role="alert"><h2>{ localized(if view.run.is_some() { "reach-yes" } else { "reach-no" }) }</h2></div>
            <table class="plain-table as-read">
                <caption>{ localized("table-as-read") }</caption>
                <tbody>for (name, cells) in &view.table { <tr><th scope="row">{ name }</th>for cell in cells { <td>{ cell }</td> }</tr> }</tbody>
            </table>
            for sentence in &view.explanation { <p>{ sentence }</p> }
            if let Some(run) = &view.run {
                <p><a class="button solid" href={write_link(&Run::of_line(run, Terms::Standard, None)).ok()}>{ localized("reach-continue") }</a></p>
            }
            if !view.quorums.is_empty() {
                <table class="plain-table">
                    <thead><tr><th scope="col">{ localized("reach-quorum") }</th><th scope="col">{ localized("reach-must-send") }</th></tr></thead>
                    <tbody>for (quorum, value) in &view.quorums { <tr><th scope="row">{ quorum }</th><td>{ value }</td></tr> }</tbody>
                </table>
            }
        </>
    }
}

#[component]
fn VoteForm(&ReachProps { ref cells, kind }: &ReachProps) -> Html {
    use_language();
    let dispatch = use_dispatch();
    let has_logs = kind != TableKind::Votes;
    let (_, example, nodes_max, _) = kind.facts();
    let draft =
        use_state(|| if cells.is_empty() { example.map(str::to_owned).to_vec() } else { cells.clone() });
    let field = |(index, cell): (usize, &String)| {
        let draft = draft.clone();
        let oninput = move |event: InputEvent| {
            let mut cells = draft.to_vec();
            cells[index] = event.target_unchecked_into::<HtmlInputElement>().value();
            draft.set(cells);
        };
        html! {
            <label>{ node_label(&format!("{}{}", if has_logs { 'S' } else { 'A' }, index + 1)) }
                <input type="text" value={cell.clone()} placeholder="-" autocomplete="off" autocapitalize="off" {oninput} />
            </label>
        }
    };
    let resize = |label, count: usize| {
        let (draft, mut cells) = (draft.clone(), draft.to_vec());
        let disabled = count <= usize::from(has_logs) || count > nodes_max.max(cells.len());
        cells.resize(count, String::new());
        html! { <button type="button" class="line small" {disabled} onclick={move |_| draft.set(cells.clone())}>{ localized(label) }</button> }
    };
    let setter = draft.setter();
    let onpaste = move |event: Event| {
        if let Some(rows) = clipboard_text(&event).and_then(|text| kind.pasted(&text)) {
            event.prevent_default();
            setter.set(rows);
        }
    };
    let asked = kind.section(&draft);
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        dispatch.dispatch(Navigation::Go(Route::Section(asked.clone())));
    };
    html! {
        <form {onsubmit} {onpaste}>
            <div class="votes" data-logs={flag(has_logs)}>{ for draft.iter().enumerate().map(field) }</div>
            <p class="actions">
                <button type="submit" class="solid">{ localized("reach-ask") }</button>
                { resize(if has_logs { "logs-more" } else { "reach-more" }, draft.len() + 1) }{ resize("reach-fewer", draft.len() - 1) }
            </p>
        </form>
    }
}

fn clipboard_text(paste: &Event) -> Option<String> {
    paste.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()
}

/// Normalizes a typed field into a cell. Both `(3, x)` and `3 x` become `3:x`.
fn cell(typed: &str) -> String {
    let parts: Vec<_> = typed
        .split(|c: char| c.is_whitespace() || "(),;:".contains(c))
        .filter(|word| !word.is_empty())
        .collect();
    if parts.is_empty() { "-".to_owned() } else { parts.join(":") }
}
