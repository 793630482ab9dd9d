//! Lists local steps, messages in flight and timers, with their actions.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::moves::Move;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr, swatch};
use crate::ui::store::{Dispatch, send, target_attribute};
use app::ViewChange;
use scene::{Marks, MessageRow, Target, View};
use text::say;
use yew::prelude::*;

/// Renders the In flight region with its selection and highlight.
pub fn in_flight_region(dispatch: &Dispatch, view: &View<'_>, marks: Marks, has_digits: bool) -> Html {
    let list = &scene::in_flight(view, marks);
    // While a question is open, the digit keys answer it.
    let digit = |at: usize| digit(if has_digits { at } else { usize::MAX });
    // A node cannot know what another node is about to do.
    let steps = list.steps.len();
    let messages = list.messages.len();
    let owner = |row: &MessageRow| scene::hue(view.setup(), view.world.packet(row.id)?);
    let hidden = list.count.saturating_sub(messages);
    html! {
        <section class="block" aria-label={localized_attr("region-in-flight")}>
            { leaf("h3", "", say("in-flight-title", &[("count", list.count.to_string().into())])) }
            if list.count == 0 {
                { leaf("p", "quiet", localized("in-flight-none")) }
            }
            <ul class="rows">
                for (index, offer) in list.steps.iter().enumerate() {
                    <li class="row" key={format!("s{index}")}>
                        { digit(index) }
                        <Move class="line small" event={offer.event.clone()}>{ &offer.label }</Move>
                    </li>
                }
                for (index, row) in list.messages.iter().enumerate() {
                    { message_item(dispatch, (row, owner(row)), digit(steps + index), marks) }
                }
                if hidden > 0 {
                    { leaf("li", "row quiet", say("in-flight-hidden", &[("count", hidden.to_string().into())])) }
                }
                for (index, timer) in list.timers.iter().enumerate() {
                    <li class="row" key={format!("t{index}")}>
                        { digit(steps + list.count + index) }
                        { icon("fire") }{ leaf("span", "row-label", &timer.label) }
                        <span class="go">
                            <Move class="line small" label={format!("{}: {}", timer.action(view), timer.label)}
                                event={timer.event.clone()}>{ timer.action(view) }</Move>
                        </span>
                    </li>
                }
            </ul>
        </section>
    }
}

/// Renders the digit shortcut of an entry. Only the first nine entries have one.
fn digit(at: usize) -> Html {
    if at < 9 {
        html! { <kbd class="digit" aria-hidden="true">{ at + 1 }</kbd> }
    } else {
        html! { <span class="digit"></span> }
    }
}

fn message_item(
    dispatch: &Dispatch,
    (row, owner): (&MessageRow, Option<usize>),
    digit: Html,
    marks: Marks,
) -> Html {
    let target = Target::Message(row.id);
    let is_selected = marks.selects(target);
    html! {
        <li class="row message" data-target={target_attribute(target)} data-selected={flag(is_selected)}
            data-lit={flag(marks.lights(target))} data-held={flag(row.is_held)} key={format!("m{}", row.id.0)}>
            { digit }
            <button type="button" class="row-main" aria-pressed={flag(is_selected)}
                onclick={send(dispatch, ViewChange::Select(Some(target)))}>
                { leaf("span", "visually-hidden", &row.description) }
                { swatch(row.kind, owner) }
                <span class="row-label" aria-hidden="true">{ &row.label }
                    if row.is_copy {
                        { leaf("span", "copy", "×2") }
                    }
                    if row.is_held {
                        { leaf("span", "held", localized("row-held")) }
                    }
                    { " " }<span class="route">{ &row.route }</span></span>
            </button>
            if !row.offers.is_empty() {
              <span class="go">
                for offer in &row.offers {
                    <Move class="icon" title={offer.label.clone()} event={offer.event.clone()}
                        label={say("row-verb", &[("verb", offer.label.as_str().into()), ("message", row.description.as_str().into())])}>
                        { icon(offer.verb.name()) }
                    </Move>
                }
              </span>
            }
        </li>
    }
}
