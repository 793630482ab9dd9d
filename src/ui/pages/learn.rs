//! The Learn Paxos course and its closing page.

use super::{catalogue::reading_keys, section::link};
use crate::app::{PathLesson, Progress, Reading, Section, learning_path};
use crate::lesson::PracticeRole;
use crate::share::write_route;
use crate::text::say;
use crate::ui::components::common::words::localized;
use yew::prelude::*;

pub const PRACTICE: Section = Section::Practice(PracticeRole::Acceptor, 1);

pub fn course(progress: &Progress, has_summaries: bool) -> Html {
    let path = learning_path(progress);
    let open: Vec<_> = path.iter().filter(|lesson| lesson.reading != Reading::Done).collect();
    let (count, done) = (path.len().to_string(), (path.len() - open.len()).to_string());
    let minutes: u32 = open.iter().map(|lesson| lesson.minutes).sum();
    let status = say(
        "learn-progress",
        &[("done", done.as_str().into()), ("count", count.as_str().into()), ("minutes", minutes.into())],
    );
    html! {
        <>
            <p class="lead">{ localized("learn-lead") }</p>
            <div class="deck path">
                <label><progress max={count} value={done} />{ status }</label>
                <ol>{ for (1..).zip(&path).map(|(number, it)| lesson(number, it, has_summaries)) }</ol>
            </div>
            <p class="starts">
                if has_summaries { { start(progress) } }
                { link(&PRACTICE) }{ link(&Section::Raft) }
            </p>
        </>
    }
}

/// Renders the link to the first unfinished lesson.
pub fn start(progress: &Progress) -> Html {
    let path = learning_path(progress);
    let is_new = path.iter().all(|lesson| lesson.reading == Reading::New);
    html! {
        if let Some(next) = path.iter().find(|lesson| lesson.reading != Reading::Done) {
            <a class="button solid" href={write_route(&next.route)}>{ localized(if is_new { "learn-start" } else { "learn-continue" }) }</a>
        }
    }
}

fn lesson(number: u32, lesson: &PathLesson, has_summary: bool) -> Html {
    let (style, status) = reading_keys(lesson.reading);
    html! {
        <li data-reading={style}>
            <a href={write_route(&lesson.route)}>
                <i aria-hidden="true"></i>
                <span class="lesson-title">{ format!("{number}. {}", lesson.entry.title) }</span>
                <span class="quiet">{ say("learn-minutes", &[("minutes", lesson.minutes.into())]) }</span>
                if has_summary { <span class="summary">{ lesson.entry.summary }</span> }
                <span class="visually-hidden">{ localized(status) }</span>
            </a>
        </li>
    }
}

pub fn raft() -> Html {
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
            <table class="plain-table">
                <thead><tr><th scope="col">{ "Multi-Paxos" }</th><th scope="col">{ "Raft" }</th></tr></thead>
                <tbody>
                    for key in ROWS {
                        <tr><th scope="row">{ localized(key) }</th><td>{ localized(&format!("{key}.raft")) }</td></tr>
                    }
                </tbody>
            </table>
            <p class="starts">{ for [PRACTICE, Section::Challenges, Section::Learn].iter().map(link) }</p>
        </>
    }
}
