//! The network as tables of nodes and messages, with the same actions as the stage, for screen readers and others who
//! prefer text. Every element has an explicit ARIA role, because some browsers drop table semantics in the phone
//! layout.

use crate::ui::components::common::moves::Move;
use crate::ui::components::common::words::{flag, leaf, localized, localized_attr, swatch};
use crate::ui::store::{Dispatch, send, target_attribute};
use app::ViewChange;
use protocol::saturating_u32;
use scene::{Marks, MessageLine, NodeGroup, NodeLine, Offer, Table, Target};
use text::say;
use yew::prelude::*;

/// Renders the Network region as tables.
pub fn table_region(
    dispatch: &Dispatch,
    table: &Table,
    status: &str,
    changed_rules: &str,
    marks: Marks,
) -> Html {
    html! {
        <section class="network table" aria-label={localized_attr("region-network")} key="table">
            <header>
                { table_switch(dispatch, true) }
                <p>{ status }</p>
            </header>
            <div class="tables" tabindex="0" role="group" aria-label={localized_attr("stage-table")}>
                if !changed_rules.is_empty() {
                    <p class="changed-rules">{ changed_rules }</p>
                }
                if table.has_network { { messages(table) } }
                for group in &table.groups {
                    { nodes(dispatch, group, marks) }
                }
            </div>
        </section>
    }
}

/// Renders the switch between the picture and the table.
pub fn table_switch(dispatch: &Dispatch, is_table: bool) -> Html {
    html! {
        <button type="button" class="line small table-switch" aria-pressed={flag(is_table)} title={format!("{} (A)", say("command-table", &[]))}
            onclick={send(dispatch, ViewChange::ToggleTable)}>{ localized("stage-table") }</button>
    }
}

fn messages(table: &Table) -> Html {
    if table.messages.is_empty() {
        return leaf("p", "quiet", localized("in-flight-none"));
    }
    html! {
        <table class="messages" role="table">
            { leaf("caption", "", localized("stage-messages")) }
            <thead role="rowgroup">
                <tr role="row">
                    for key in ["table-message", "message-from", "message-to", "table-acts"] {
                        <th scope="col" role="columnheader">{ localized(key) }</th>
                    }
                </tr>
            </thead>
            <tbody role="rowgroup">
                for message in &table.messages {
                    { message_line(message) }
                }
            </tbody>
            if table.hidden > 0 {
                <tfoot><tr role="row"><td role="cell" colspan="4">{ say("stage-hidden", &[("count", saturating_u32(table.hidden).into())]) }</td></tr></tfoot>
            }
        </table>
    }
}

fn message_line(line: &MessageLine) -> Html {
    html! {
        <tr role="row"
            data-target={target_attribute(Target::Message(line.id))} key={line.id.0}>
            <th scope="row" role="rowheader">
                { swatch(line.kind, None) }{ " " }{ &line.label }
                if line.is_copy {
                    { leaf("span", "held", localized("message-copy")) }
                }
                if line.is_held {
                    { leaf("span", "held", localized("row-held")) }
                }
            </th>
            <td role="cell" data-label={localized_attr("message-from")}>{ &line.from }</td>
            <td role="cell" data-label={localized_attr("message-to")}>{ &line.to }</td>
            { actions_cell(&line.offers, &line.description) }
        </tr>
    }
}

fn nodes(dispatch: &Dispatch, group: &NodeGroup, marks: Marks) -> Html {
    html! {
        <table role="table" key={group.nodes.first().map_or(0, |line| line.node.0)}>
            { leaf("caption", "", &group.title) }
            <thead role="rowgroup">
                <tr role="row">
                    <th scope="col" role="columnheader">{ localized("table-name") }</th>
                    for field in &group.fields {
                        <th scope="col" role="columnheader">{ field }</th>
                    }
                    <th scope="col" role="columnheader">{ localized("table-acts") }</th>
                </tr>
            </thead>
            <tbody role="rowgroup">
                for node in &group.nodes {
                    { node_line(dispatch, &group.fields, node, marks) }
                }
            </tbody>
        </table>
    }
}

fn node_line(dispatch: &Dispatch, fields: &[String], line: &NodeLine, marks: Marks) -> Html {
    let target = Target::Node(line.node);
    let is_selected = marks.selects(target);
    html! {
        <tr role="row" data-target={target_attribute(target)} key={line.node.0}>
            <th scope="row" role="rowheader">
                <button type="button" class="small" aria-pressed={flag(is_selected)} title={localized_attr("table-inspect")}
                    onclick={send(dispatch, if is_selected { ViewChange::Select(None) } else { ViewChange::Inspect(line.node) })}>{ &line.name }</button>
                if line.is_down {
                    { leaf("span", "held", localized("card-down")) }
                }
            </th>
            for (field, (value, is_changed)) in fields.iter().zip(&line.cells) {
                <td role="cell" data-changed={flag(*is_changed)} data-label={field.clone()}><span>{ value }</span></td>
            }
            { actions_cell(&line.offers, &line.name) }
        </tr>
    }
}

/// Renders a button for each offer. The accessible names include `subject`.
fn actions_cell(offers: &[Offer], subject: &str) -> Html {
    html! {
        <td role="cell" class="acts">
            for offer in offers {
                <Move class="line small" verb={offer.verb} event={offer.event.clone()}
                    label={say("row-verb", &[("verb", offer.label.as_str().into()), ("message", subject.into())])}>{ &offer.label }</Move>
            }
        </td>
    }
}
