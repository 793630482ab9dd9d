//! The buttons below a beat.

use crate::ui::components::common::words::{button, flag, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, send};
use app::construction::{BeatView, ConstructionAction, StageView};
use app::{AppState, Jump, LayoutChange, LearnPart, Playback, Route, Section};
use protocol::saturating_u32;
use text::say;
use yew::prelude::*;

pub fn footer(dispatch: &Dispatch, state: &AppState, view: &BeatView, current: &StageView) -> Html {
    let place = state
        .player()
        .map(|player| (player.lecture.slide_number(player.place), player.lecture.slides().len()));
    let (number, count) = place.unwrap_or_default();
    let is_short = state.player().is_some_and(|player| player.lecture.is_short);
    // The reader should pick a repair rather than go on.
    let is_asking = !view.choices.is_empty() && view.choices.iter().all(|choice| choice.is_right.is_none());
    let deck = view.beat.construction.deck;
    html! {
        <footer class="beat-controls">
            <div role="toolbar" aria-label={localized_attr("region-transport")}>
                <button type="button" class="plain" disabled={number == 1} onclick={send(dispatch, Jump::Back)}>{ localized("beat-back") }</button>
                if !state.is_in_introduction() {
                { button("plain", localized("beat-break"), send(dispatch, ConstructionAction::BreakIt)) }
                if !current.cases.is_empty() { { more_cases(current) } }
                <button type="button" class="notation" aria-pressed={flag(state.layout().preferences.deck_notation)}
                    onclick={send(dispatch, LayoutChange::ToggleTerms)}>{ localized("beat-notation") }</button>
                }
                if number == 1 && !is_short { { crate::ui::pages::deck::short_route(&view.beat.construction, "button plain") } }
                if number < count {
                    { button(if is_asking { "line next-beat" } else { "solid next-beat" }, say("beat-next-label", &[("words", state.next_words().into())]), send(dispatch, Playback::Step)) }
                } else {
                    <span class="next-beat">
                        <a class="button line" href={Section::Deck(deck).address()}>{ localized("beat-deck") }</a>
                        <a class="button solid" href={Section::Learn(LearnPart::Decks).address()}>{ localized("beat-other-decks") }</a>
                    </span>
                }
            </div>
        </footer>
    }
}

fn more_cases(stage: &StageView) -> Html {
    html! {
        <details class="popover more-cases" key={stage.name}>
            <summary class="button plain">{ say("beat-cases", &[("count", saturating_u32(stage.cases.len()).into())]) }</summary>
            <ul>
                for case in &stage.cases {
                    <li>
                        <a href={Route::Lesson { slug: case.slug.to_owned(), stop: 0 }.to_string()}>{ case.title }</a>
                        { leaf("span", "quiet", case.summary) }
                    </li>
                }
            </ul>
        </details>
    }
}
