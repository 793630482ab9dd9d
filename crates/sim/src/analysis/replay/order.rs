//! The order that a moved message asks for, such as "after the accept". A heading names it, and the replay must play it.

use crate::{Event, History, MsgId};

/// The place of moved messages among their receivers' steps. The numbers are positions in the original run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The messages overtake this step.
    Before(usize),
    /// The messages wait for this step.
    After(usize),
    /// The messages pass no step, but the original dropped them.
    AfterAll,
    /// The messages pass no step.
    AsWell,
}

impl Order {
    /// The order of messages that arrive after this many steps. It names the last step that they pass.
    pub fn of(run: &History, messages: &[MsgId], after: usize) -> Order {
        let journeys: Vec<_> = messages.iter().filter_map(|&id| run.journey(id)).collect();
        let end = journeys.iter().filter_map(|&(_, end)| end).min();
        let old = end.unwrap_or(usize::MAX);
        let is_other = |position: &usize| journeys.iter().all(|&(_, end)| end != Some(*position));
        let others = || journeys.iter().flat_map(|(packet, _)| run.steps_at(packet.to)).filter(is_other);
        let overtaken = others().filter(|&position| after < position && position < old).min();
        let awaited = others().filter(|&position| old < position && position <= after).max();
        let last_event = end.and_then(|end| run.at(end).event());
        match (overtaken, awaited) {
            (Some(position), _) => Order::Before(position),
            (_, Some(position)) => Order::After(position),
            _ if last_event.is_some_and(|event| matches!(event.bare(), Event::Drop(_))) => Order::AfterAll,
            _ => Order::AsWell,
        }
    }

    /// The step that the order names.
    pub fn step(self) -> Option<usize> {
        if let Order::Before(position) | Order::After(position) = self { Some(position) } else { None }
    }

    /// The steps that one of the messages must wait for. "After the accept" also means the accept on its own lane.
    pub(super) fn awaited_by(self, run: &History, message: MsgId) -> Vec<usize> {
        let Order::After(named) = self else { return Vec::new() };
        let round_at =
            |position: usize| Some(run.round_of(run.at(position).step.as_ref()?.consumed.as_ref()?));
        let is_of_same_round = |&position: &usize| {
            position < named && round_at(position).is_some() && round_at(position) == round_at(named)
        };
        let on_own_lane = run.journey(message).and_then(|(packet, end)| {
            run.steps_at(packet.to).filter(|&position| Some(position) != end).find(is_of_same_round)
        });
        on_own_lane.into_iter().chain([named]).collect()
    }
}
