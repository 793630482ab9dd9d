//! The tiles of the decks, and a deck's page.

use super::catalogue::{entry, progress_words};
use super::lectures;
use crate::ui::components::common::words::{button, leaf, localized};
use crate::ui::platform::document::site_catalogue;
use crate::ui::store::{Dispatch, send};
use app::construction::{Places, StageView, beat_route};
use app::lecture::{Bookmark, LectureAction, LectureKey, LectureRoute};
use app::{AppState, LearnPart, ListEntry, Progress, Section};
use lesson::Deck;
use lesson::construction::Construction;
use protocol::saturating_u32;
use text::say;
use yew::prelude::*;

/// Renders a link to each deck that the site offers.
pub fn tiles(progress: &Progress) -> Option<Html> {
    let tile = |deck: &'static Deck| {
        let read = progress.deck_progress(site_catalogue(), deck);
        html! {
            <a class="tile" href={Section::Deck(deck).address()}>
                { thumb(deck.key) }
                <b>{ deck.name() }</b>
                <span>{ deck.by }if read.0 > 0 { { " · " }{ progress_words(read) } }</span>
            </a>
        }
    };
    let tiles: Vec<Html> = site_catalogue().decks().map(tile).collect();
    (!tiles.is_empty()).then(|| {
        html! {
            <section class="deck-tiles" id={<&str>::from(LearnPart::Decks)}>
                { leaf("h2", "", localized("home-decks")) }
                { leaf("div", "tiles", Html::from_iter(tiles)) }
            </section>
        }
    })
}

/// Renders a deck's construction, its lecture, and the lessons of each stage.
pub fn page(dispatch: &Dispatch, state: &AppState, deck: &'static Deck) -> Html {
    let construction = Construction::of(deck);
    let places = state.construction_places();
    let chapter = |(index, stage): (usize, &StageView)| {
        html! {
            <div class="chapter">
                <h3><a href={stage.route.to_string()}>{ format!("{}. {}", index + 1, stage.name) }</a></h3>
                <ul>{ for stage.cases.iter().map(|case| entry(&ListEntry::with_progress(*case, &state.progress))) }</ul>
            </div>
        }
    };
    let (route, label) = way_in(&construction, places);
    let lecture = LectureKey::Named(deck.key.to_owned());
    let present = |place| send(dispatch, LectureAction::Present(LectureRoute::Slide(lecture.clone(), place)));
    html! {
        <>
            { leaf("p", "lead", construction.summary) }
            { leaf("p", "quiet", say("deck-credit", &[("by", deck.by.into()), ("title", deck.title.into())])) }
            <div class="tiles wide">
                <section class="tile">
                    { leaf("h2", "", localized("deck-construction")) }
                    { leaf("span", "", localized("deck-construction-lead")) }
                    <p class="actions">
                        <a class="button solid" href={route.to_string()}>{ label }</a>
                        if places.unfinished(&construction).is_some() {
                            <a class="button line" href={beat_route(&construction, 0, false).to_string()}>{ localized("construction-restart") }</a>
                        }
                        { short_route(&construction, "button line") }
                    </p>
                </section>
                <section class="tile">
                    { leaf("h2", "", localized("deck-lecture")) }
                    { leaf("span", "", localized("deck-lecture-lead")) }
                    <p class="actions">
                        { button("line", localized("nav-present"), present(Bookmark::default())) }
                        { button("line", localized("lecture-present-short"), present(Bookmark::short())) }
                        { lectures::link("button line", &LectureRoute::Outline(lecture.clone()), "lecture-outline") }
                    </p>
                </section>
            </div>
            <section>
                { leaf("h2", "", localized("nav-lessons")) }
                { leaf("p", "quiet", progress_words(state.progress.deck_progress(state.catalogue, deck))) }
                <div class="deck chapters">{ for StageView::all(&construction, state.catalogue, false).iter().enumerate().map(chapter) }</div>
            </section>
        </>
    }
}

/// The slide at which the reader goes on, and the words for that.
fn way_in(construction: &Construction, places: &Places) -> (LectureRoute, String) {
    if let Some(stage) = places.unfinished(construction) {
        let key = if places.is_finished(construction) {
            "construction-continue-again"
        } else {
            "construction-continue"
        };
        return (stage.route, say(key, &[("stage", stage.name.into())]));
    }
    let key = if places.is_finished(construction) { "construction-again" } else { "construction-start" };
    (
        beat_route(construction, 0, false),
        say(key, &[("count", saturating_u32(construction.stages.len()).into())]),
    )
}

/// The link to the short route of a construction that is too long for one sitting.
pub fn short_route(construction: &Construction, class: &'static str) -> Option<Html> {
    const SLIDES_MAX: usize = 60;
    let (all, short) = construction.slide_counts();
    let counts = [("short", saturating_u32(short).into()), ("all", saturating_u32(all).into())];
    let href = beat_route(construction, 0, true).to_string();
    (all > SLIDES_MAX).then(|| html! { <a {class} {href}>{ say("construction-short", &counts) }</a> })
}

/// Renders a deck's thumbnail, which sketches its topic in the message colours.
fn thumb(deck: &str) -> Html {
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
