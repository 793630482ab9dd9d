//! A printable sheet of problems on Raft's logs.

use crate::ui::components::common::words::localized;
use crate::ui::pages::problems::{SheetProps, actions, answer, server_table};
use crate::ui::store::use_language;
use app::Section;
use check::raft_reach::{TermTable, raft_problems};
use text::say;
use yew::prelude::*;

#[component]
pub fn RaftProblemSheet(&SheetProps { seed }: &SheetProps) -> Html {
    use_language();
    let tables = use_memo(seed, |&seed| raft_problems(seed));
    let problem = |table: &TermTable| {
        let length = table.logs.iter().map(Vec::len).max().unwrap_or(0);
        let row = |log: &Vec<u32>| (0..length).map(|at| log.get(at).map_or_default(u32::to_string)).collect();
        html! { <li>{ server_table(&table.logs.iter().map(row).collect::<Vec<_>>(), |index| index.to_string()) }</li> }
    };
    let solution = |table: &TermTable| {
        let page = Section::RaftLogs(table.logs.iter().map(|log| TermTable::write_log(log)).collect());
        answer(scene::raft_reach_view(&table.to_string()), &page)
    };
    html! {
        <div class="problems">
            <p class="lead">{ say("problems-terms", &[("seed", seed.to_string().into())]) }</p>
            { actions(&Section::RaftProblems(seed.wrapping_add(1))) }
            <ol>{ for tables.iter().map(problem) }</ol>
            <details>
                <summary>{ localized("problems-key") }</summary>
                <ol>{ for tables.iter().map(solution) }</ol>
            </details>
        </div>
    }
}
