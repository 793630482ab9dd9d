//! The bar that delivers or drops a broadcast, or its replies.
//!
//! Every button is always in its place. A button with nothing to do is only marked
//! as disabled, so that it keeps the keyboard's focus.

use crate::ui::components::common::icons::icon;
use crate::ui::components::common::moves::use_restrictions;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr};
use crate::ui::store::{Dispatch, Store, send, slot_attribute, use_dispatch, use_language};
use app::{MessageAction, Request, Simulation, ViewChange};
use protocol::saturating_u32;
use scene::RoundRow;
use scene::stage::fit::SHORT_LENGTH;
use scene::typesetting::{Font, ShortForms};
use sim::{Event, MsgId};
use text::say;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RoundBarProps {
    rows: Vec<RoundRow>,
    style: String,
    is_unused: bool,
    is_secondary: bool,
    can_finish: bool,
}

impl RoundBarProps {
    /// `shown` is the state on the stage, which lags behind while messages travel.
    pub fn of(state: &Store, shown: &Store) -> Option<Self> {
        let view = state.view()?;
        let mut rows = state.round_rows();
        if shown != state {
            // The buttons already act on the next round, but the bar does not name it before it has been sent.
            for (row, travelling) in rows.iter_mut().zip(shown.round_rows()) {
                row.label = travelling.label;
                row.next_label = travelling.next_label;
            }
        }
        let is_unused =
            view.step.is_none() && view.world.in_flight().is_empty() || !state.is_driven_by_hand();

        let short_forms = ShortForms::new(&view);
        let short = |name: &str| short_forms.name(name, SHORT_LENGTH);
        let widths =
            view.setup().nodes().map(|node| Font::EM_BOLD.width(&short(&view.notation().node(node))));
        let style = format!("--name:{:.2}em", widths.fold(0.0, f32::max));
        for row in &mut rows {
            row.owner = short(&row.owner);
            row.chips.iter_mut().for_each(|(name, _)| *name = short(name));
        }
        Some(RoundBarProps {
            rows,
            style,
            is_unused,
            is_secondary: state.is_off_script(),
            can_finish: state.task().is_none(),
        })
    }
}

#[component]
pub fn RoundBar(RoundBarProps { rows, style, is_unused, is_secondary, can_finish }: &RoundBarProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let finish = can_finish.then(|| Simulation::Finish(None).into());
    html! {
        <div class="rounds" role="group" aria-label={localized_attr("round-list")} style={style.clone()}
            data-unused={flag(*is_unused)} data-secondary={flag(*is_secondary)}>
            <div>for (index, row) in rows.iter().cloned().enumerate() { <Row {index} {row} /> }</div>
            { steady_button(dispatch, "round-finish", say("command-finish", &[]), icon("decide"), finish) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct RowProps {
    index: usize,
    row: RoundRow,
}

#[component]
fn Row(RowProps { index, row }: &RowProps) -> Html {
    use_language();
    let dispatch = &use_dispatch();
    let may_drop = !use_restrictions().forbid(&Event::Drop(MsgId::default()));
    let named = |action: &str| format!("{}: {action}", row.owner);
    let apply = |fate, messages: &[MsgId]| {
        (!messages.is_empty()).then(|| Simulation::Messages(fate, messages.to_vec()).into())
    };
    let chip = |(node, messages): &(String, Vec<MsgId>)| {
        let name = named(&say("round-chip", &[("node", node.as_str().into())]));
        steady_button(
            dispatch,
            "round-chip",
            name,
            node.as_str().into(),
            apply(MessageAction::Deliver, messages),
        )
    };
    let deliver = apply(MessageAction::Deliver, &row.messages);
    let drop = apply(MessageAction::Drop, &row.messages).filter(|_| may_drop);
    let turn = (row.waiting > 0).then(|| ViewChange::NextRound(*index).into());
    let waiting = [("count", saturating_u32(row.waiting).into()), ("round", row.next_label.as_str().into())];
    let next = say("round-deliver-next", &waiting);
    let more = if row.waiting > 1 { format!("+{}", row.waiting).into() } else { icon("compare") };
    html! {
        <div class="round" role="group" aria-label={named(&row.label)} data-owner={row.hue.map(slot_attribute)} data-idle={flag(row.messages.is_empty())}>
            { leaf("b", "round-owner", &row.owner) }
            { steady_button(dispatch, "round-deliver", named(&say("round-deliver", &[])), localized("offer-deliver"), deliver) }
            { steady_button(dispatch, "round-drop", named(&say("round-drop", &[])), localized("offer-drop"), drop) }
            { leaf("b", "round-label", &row.label) }
            <span class="round-chips">{ for row.chips.iter().map(chip) }</span>
            <span class="round-others">
                { steady_button(dispatch, "round-next", named(&next), next.as_str().into(), apply(MessageAction::Deliver, &row.next_messages)) }
                { steady_button(dispatch, "round-more", named(&say("round-more", &waiting)), more, turn) }
            </span>
        </div>
    }
}

fn steady_button(
    dispatch: &Dispatch,
    class: &'static str,
    name: String,
    content: Html,
    request: Option<Request>,
) -> Html {
    let onclick = request.map(|request| send(dispatch, request));
    html! {
        <button type="button" class={classes!("plain", class)} aria-label={name.clone()} title={name}
            aria-disabled={onclick.is_none().then_some("true")} tabindex={onclick.is_none().then_some("-1")} {onclick}>{ content }</button>
    }
}
