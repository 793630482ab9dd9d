//! The lists of a deck's lessons and of the scenarios.

use crate::app::{Chapter, HomeEntry, Progress, Reading, Section, StartGroup};
use crate::lesson::Deck;
use crate::lesson::construction::Construction;
use crate::text::{ENGLISH, say};
use crate::ui::components::common::words::{lang_attr, leaf, localized, localized_attr};
use crate::ui::platform::document::site_catalogue;
use yew::prelude::*;

/// Lists the lessons that follow no deck.
pub fn other_lessons(progress: &Progress) -> Html {
    let view = site_catalogue().deck_lessons(None, progress);
    html! {
        <>
            <p class="lead">{ byline(None, view.read()) }</p>
            <div class="deck chapters">{ for view.chapters.iter().map(chapter_list) }</div>
        </>
    }
}

pub fn scenarios() -> Html {
    html! {
        <>
            <p class="lead">{ localized("scenarios-lead") }</p>
            <div class="decks scenarios">{ for site_catalogue().scenario_groups().iter().map(scenario_card) }</div>
        </>
    }
}

pub fn deck_tiles(progress: &Progress) -> Vec<Html> {
    Construction::decks().filter_map(|deck| deck_tile(deck, progress)).collect()
}

/// Renders the link to a deck's page, unless the site offers none of its lessons.
fn deck_tile(deck: &'static Deck, progress: &Progress) -> Option<Html> {
    let section = Section::Deck(Some(deck));
    let read = site_catalogue().deck_progress(Some(deck), progress);
    (read.1 > 0).then(|| {
        html! {
            <a class="tile" href={section.address()}>
                { thumb(deck.key) }
                <b lang={lang_attr(ENGLISH)}>{ section.title() }</b>
                <span>{ byline(Some(deck), read) }</span>
            </a>
        }
    })
}

pub fn byline(deck: Option<&Deck>, (done, count): (u32, u32)) -> String {
    let by = deck.map_or_else(|| say("deck-none-lead", &[]), |deck| deck.by.to_owned());
    format!("{by} · {}", say("deck-read", &[("done", done.into()), ("count", count.into())]))
}

/// Returns the style name and catalogue key for a lesson's reading progress.
pub fn reading_keys(reading: Reading) -> (&'static str, &'static str) {
    match reading {
        Reading::New => ("new", "reading-new"),
        Reading::Begun => ("begun", "reading-begun"),
        Reading::Done => ("done", "reading-done"),
    }
}

/// Renders a deck's thumbnail, which sketches its topic in the message colours.
pub fn thumb(deck: &str) -> Html {
    const LANES: (&str, &str) = ("lane", "M16 16H284M16 38H284M16 60H284");
    let strokes: &[(&str, &str)] = match deck {
        "marshall" => &[
            LANES,
            ("prepare", "M30 16 56 58M30 16 48 36M140 16 176 58"),
            ("promise", "M60 60 84 17"),
            ("accept", "M100 16 132 58M200 16 240 58"),
        ],
        "meling" => &[
            ("lane", "M16 16H284M16 38H284M16 60H150"),
            ("accept", "M40 60 76 39"),
            ("accepted", "M90 38 120 59M170 38 200 17"),
            ("fault", "M145 54l10 12M155 54l-10 12"),
        ],
        "helwer" => &[
            ("accept", "M74 34 136 22M74 42 136 55"),
            ("reject", "M164 20 226 34"),
            ("node", "M47 38a13 13 0 1 0 26 0a13 13 0 1 0-26 0M137 20a13 13 0 1 0 26 0a13 13 0 1 0-26 0"),
            ("node", "M137 58a13 13 0 1 0 26 0a13 13 0 1 0-26 0M227 38a13 13 0 1 0 26 0a13 13 0 1 0-26 0"),
        ],
        "krishnamurthy" => &[
            (
                "lane",
                "M40 8h220v26h-220zM40 42h220v26h-220zM95 8v26M150 8v26M205 8v26M95 42v26M150 42v26M205 42v26",
            ),
            ("accepted", "M56 21h22M56 55h22M111 21h22M111 55h22"),
            ("prepare", "M221 21h22"),
            ("accept", "M166 21h22"),
        ],
        _ => &[
            ("prepare", "M68 24 136 14M68 24 136 38"),
            ("promise", "M232 50 166 14M232 50 166 38M232 50 166 62"),
            ("node", "M42 24a12 12 0 1 0 24 0a12 12 0 1 0-24 0M234 50a12 12 0 1 0 24 0a12 12 0 1 0-24 0"),
            ("node", "M140 4h22v18h-22zM140 29h22v18h-22zM140 54h22v18h-22z"),
        ],
    };
    html! {
        <svg class="thumb" viewBox="0 0 300 76" aria-hidden="true">
            for (kind, path) in strokes {
                <path data-kind={*kind} d={*path} />
            }
        </svg>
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

fn scenario_card(group: &StartGroup) -> Html {
    let title = localized_attr(&format!("starts-{}", group.key));
    html! {
        <section class="deck" aria-label={title.clone()}>
            { leaf("h2", "", title) }
            { entries(&group.starts) }
        </section>
    }
}

fn entries(entries: &[HomeEntry]) -> Html {
    html! {
        <ul>
            for listed in entries {
                { entry(listed) }
            }
        </ul>
    }
}

pub fn entry(entry: &HomeEntry) -> Html {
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
                if let Some(part) = entry.part {
                    { leaf("span", "summary found", say("search-part", &[("part", part.into())])) }
                }
                if let Some((_, key)) = state {
                    { leaf("span", "visually-hidden", localized(key)) }
                }
            </a>
        </li>
    }
}
