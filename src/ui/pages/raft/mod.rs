//! The pages on Raft.

mod problems;

use super::learn::{PRACTICE, Record, raft_lessons};
use super::section::link;
use crate::ui::components::common::words::localized;
use app::{Section, StartKind};
use scene::ReachView;
use yew::prelude::*;

pub const LOGS_MAX: usize = protocol::raft::Config::SERVERS_MAX;

/// Renders the introduction, with its lessons and a table of both protocols' terms.
pub fn introduction(record: Record<'_>) -> Html {
    const ROWS: [&str; 7] = [
        "raft-ballot",
        "raft-slot",
        "raft-roles",
        "raft-phase-1",
        "raft-phase-2",
        "raft-chosen",
        "raft-adoption",
    ];
    html! {
        <>
            <p class="lead">{ localized("raft-lead") }</p>
            <div class="deck path">{ raft_lessons(record, "h2") }</div>
            <p class="starts">
                <a class="button solid" href="#/compare">{ localized("compare-title") }</a>
                <a class="button line" href="#/sandbox?protocol=raft">{ localized("raft-sandbox") }</a>
                { link(&Section::RaftLogs(Vec::new())) }
            </p>
            <table class="plain-table">
                <thead><tr><th scope="col">{ "Multi-Paxos" }</th><th scope="col">{ "Raft" }</th></tr></thead>
                <tbody>
                    for key in ROWS {
                        <tr><th scope="row">{ localized(key) }</th><td>{ localized(&format!("{key}.raft")) }</td></tr>
                    }
                </tbody>
            </table>
            <p class="starts">{ for [PRACTICE, Section::Starts(StartKind::Challenges), Section::LEARN].iter().map(link) }</p>
        </>
    }
}

/// Decides whether the typed logs can occur.
pub fn answer(logs: &[String]) -> Result<ReachView, String> {
    // A final semicolon keeps a single log with spaces in one piece.
    scene::raft_reach_view(&(logs.join(" / ") + ";"))
}

pub fn problem_sheet(seed: u32) -> Html {
    html! { <problems::RaftProblemSheet {seed} /> }
}
