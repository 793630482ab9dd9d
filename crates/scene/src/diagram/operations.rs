//! A client's operations, each from its request to its reply. The diagram draws them as bars.

use super::Story;
use super::plot::{Leg, Plot, Topic};
use crate::causes::Record;
use protocol::{Content, NodeId, Observation, Role, Value};
use text::Terms;

/// Where a bar starts or ends.
#[derive(Clone, Copy)]
pub(super) struct End {
    pub column: usize,
    /// There is none if the step is left out.
    pub stop: Option<usize>,
    pub step: usize,
}

pub(super) struct Operation {
    pub client: NodeId,
    pub command: Value,
    pub start: End,
    /// There is none while the client waits.
    pub end: Option<End>,
    /// What the reply says, if it says more than that the command was executed.
    pub result: Option<Reply>,
}

pub(super) enum Reply {
    Text(String),
    /// The command's place in the server's order, from 1.
    Place(u32),
}

/// Lists the operations in a plot, by client and then in order.
pub(super) fn operations(story: &Story<'_>, plot: &Plot<'_>) -> Vec<Operation> {
    let mut operations = Vec::new();
    for client in story.history.world().setup().with_role(Role::Client) {
        let mut open: Option<Operation> = None;
        for end in possible_ends(plot, client) {
            let awaited = story.at(end.step).world.node(client).unanswered_request();
            if let Some(operation) = open.take_if(|operation| Some(&operation.command) != awaited) {
                let result = end.stop.and_then(|_| result(story, end.step, &operation.command));
                operations.push(Operation { end: Some(end), result, ..operation });
            }
            let may_start = end.stop.is_none_or(|stop| plot.stops[stop].place.leg == Leg::Send);
            if let Some(command) = awaited.filter(|_| open.is_none() && may_start) {
                open =
                    Some(Operation { client, command: command.clone(), start: end, end: None, result: None });
            }
        }
        operations.extend(open);
    }
    operations
}

/// The client's stops, and the places where steps are left out, in the order of the run.
fn possible_ends(plot: &Plot<'_>, client: NodeId) -> Vec<End> {
    let start = End { column: 0, stop: None, step: plot.start };
    let own = plot.stops.iter().enumerate().filter(|(_, stop)| stop.node == client);
    let own = own.map(|(index, stop)| End { column: stop.place.column, stop: Some(index), step: stop.step });
    let skips = plot.columns.iter().enumerate().filter(|(_, column)| matches!(column.topic, Topic::Skipped));
    let skips = skips.map(|(column, skip)| End { column, stop: None, step: skip.step });
    let mut ends: Vec<End> = [start].into_iter().chain(own).chain(skips).collect();
    ends.sort_by_cached_key(|end| end.step);
    ends
}

fn result(story: &Story<'_>, step: usize, command: &Value) -> Option<Reply> {
    let record = Record::new(story.history);
    let notation = story.at(step).notation();
    let reply = &record.consumed(step)?.message;
    let answered = record.report(step).observations.iter().find_map(|observation| match observation {
        Observation::Answered(_, result) => Some(result.to_string()),
        _ => None,
    });
    answered.map(Reply::Text).or_else(|| match reply.content() {
        _ if notation.reply(reply).is_some() => None,
        // On the ladder, a reply is the server's state.
        Content::Sequence(state, ..) if story.terms == Terms::Standard => {
            Some(Reply::Place(state.through(command)?.len()))
        }
        Content::Sequence(..) => Some(Reply::Text(notation.short_content(reply))),
        _ => None,
    })
}
