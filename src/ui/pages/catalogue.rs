//! Lists of lessons and of starting points.

use crate::ui::components::common::words::{lang_attr, leaf, localized, localized_attr};
use crate::ui::platform::document::site_catalogue;
use app::{Chapter, ListEntry, Progress, Reading, Section, StartGroup, StartKind};
use text::say;
use yew::prelude::*;

pub fn starting_points(progress: &Progress) -> Html {
    let groups = progress.starting_points(site_catalogue());
    let group = |group: &StartGroup| html! { <div class="chapter">{ leaf("h2", "", &group.title) }{ entries(&group.starts) }</div> };
    html! {
        <>
            <p class="lead">{ localized("starts-lead") }</p>
            <p class="actions">
                for kind in [StartKind::Challenges, StartKind::Experiments] {
                    <a class="button line" href={Section::Starts(kind).address()}>{ localized(&format!("{}-title", <&str>::from(kind))) }</a>
                }
            </p>
            for groups in groups.chunk_by(|a, b| a.kind == b.kind) {
                <div class="deck links chapters" id={<&str>::from(groups[0].kind)}>{ for groups.iter().map(group) }</div>
            }
        </>
    }
}

pub fn progress_words((done, count): (u32, u32)) -> String {
    say("deck-read", &[("done", done.into()), ("count", count.into())])
}

/// Returns the style name and catalogue key for a lesson's reading progress.
pub fn reading_keys(reading: Reading) -> (&'static str, &'static str) {
    match reading {
        Reading::New => ("new", "reading-new"),
        Reading::Begun => ("begun", "reading-begun"),
        Reading::Done => ("done", "reading-done"),
    }
}

pub fn chapter_list(chapter: &Chapter) -> Html {
    html! {
        <div class="chapter">
            if !chapter.title.is_empty() {
                { leaf("h2", "", chapter.title) }
            }
            { entries(&chapter.lessons) }
        </div>
    }
}

fn entries(entries: &[ListEntry]) -> Html {
    html! {
        <ul>
            for listed in entries {
                { entry(listed) }
            }
        </ul>
    }
}

pub fn entry(entry: &ListEntry) -> Html {
    let state = entry.reading.map(reading_keys);
    html! {
        <li data-reading={state.map(|(state, _)| state)}>
            <a href={entry.route.to_string()}>
                <i aria-hidden="true"></i>
                <span class="lesson-title" lang={lang_attr(entry.languages[0])}>{ &entry.title }
                    if let Some(tag) = lang_attr(entry.languages[1]) {
                        { " " }<abbr title={localized_attr("lesson-untranslated")}>{ tag }</abbr>
                    }
                </span>
                if !entry.fails.is_empty() {
                    { leaf("span", "fails", say("entry-fails", &[("properties", entry.fails.join(", ").into())])) }
                }
                <span class="summary" lang={lang_attr(entry.languages[0])}>{ &entry.summary }</span>
                if let Some((_, key)) = state {
                    { leaf("span", "visually-hidden", localized(key)) }
                }
            </a>
        </li>
    }
}
