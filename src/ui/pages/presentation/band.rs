//! The words of a slide: the lesson's text, the last step, and the current question or task.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::prose;
use crate::ui::components::common::words::{flag, leaf, localized_attr};
use crate::ui::components::lesson::narration::counters;
use crate::ui::components::lesson::{quiz, task};
use crate::ui::store::Dispatch;
use app::{AppState, Backdrop, Slide, SlideCard};
use lesson::Block;
use lesson::Item;
use scene::picture::decimal;
use text::Met;
use yew::prelude::*;

pub fn band(dispatch: &Dispatch, state: &AppState, slide: &Slide) -> Html {
    let prose = |class, blocks: &[Block]| {
        let content = blocks.iter().map(|block| prose::block(block, &Met::all()));
        html! { if !blocks.is_empty() { <div {class}>{ for content }</div> } }
    };
    let (index, count) = state.slide_and_count();
    html! {
        <div class="presentation-band">
            <div class="presentation-words" tabindex="0" aria-live={slide.proof.as_ref().map(|_| "polite")} style={slide.formula_scale.map(|scale| format!("--formula-scale:{}", decimal(scale, 2)))}>
                { prose(classes!("presentation-story"), &slide.text) }
                if !slide.step.is_empty() { { leaf("p", "quiet", &slide.step) } }
                { for slide.card.map(|shown| card(dispatch, state, shown)) }
                { prose(classes!("presentation-story", "explanation"), &slide.feedback) }
            </div>
            if slide.backdrop == Backdrop::Picture { { counters(state) } }
            if index + 1 < count {
                <span class="presentation-more" role="img" aria-label={localized_attr("next-slide")}>{ icon("step") }</span>
            }
        </div>
    }
}

/// Renders a task, or a question with a count of hands for each answer.
fn card(dispatch: &Dispatch, state: &AppState, card: SlideCard) -> Html {
    let met = Met::all();
    let bars = state.class().map_or_default(|class| class.bars());
    // The bars already show the counts.
    let is_charted = !bars.is_empty();
    let (content, item, counts, columns) = match (card, &state.guess, state.page.shown_lesson()) {
        (SlideCard::Prediction, Some(guess), _) => {
            (quiz::of_guess(dispatch, guess, &met, bars), None, guess.hands.clone(), 1)
        }
        (SlideCard::Question(item, columns), _, Some(page))
            if let Item::Ask(question) = &page.part().items[item] =>
        {
            let counts = (0..question.choices.len()).map(|choice| page.hands_for(item, choice)).collect();
            (
                quiz::without_feedback(dispatch, page, (item, question), state.option_order(), &bars),
                Some(item),
                counts,
                columns,
            )
        }
        _ => {
            return html! { <div class="presentation-question presentation-task">{ for task::current(dispatch, state, &met) }</div> };
        }
    };
    html! {
        <div class="presentation-question" style={format!("--answer-columns:{columns}")} data-counted={flag(!is_charted && counts.iter().any(|&count| count > 0))}>
            { content }
            { quiz::hands(dispatch, item, &counts) }
        </div>
    }
}
