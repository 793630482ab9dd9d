//! Node states over time, local events, and the intervals during which links were cut.

use super::{Lane, Scope, lane_of};
use crate::protocol::saturating_u32;
use crate::protocol::{Ballot, NodeId, Proposal, Sequence, Value};
use crate::scene::drawing::Sign;
use crate::scene::fields::field_rows;
use crate::scene::narration::choice_text;
use crate::scene::stage::refusals::{Severity, refusal};
use crate::scene::{View, event_words, owner_slot};
use crate::sim::{Event, Step, World};
use crate::text::{Arg, say};

/// An interval during which a node was in some state.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    /// The node's lane, counted from the top.
    pub lane: usize,
    /// The step at which the interval starts, or the first step shown.
    pub from: usize,
    /// The step at which the interval ends, or the last step shown.
    pub to: usize,
    /// Whether the interval starts within the range shown.
    pub begins: bool,
    /// The node's state during the interval.
    pub kind: SpanKind,
}

/// The state that a span shows.
#[derive(Clone, Debug, PartialEq)]
pub enum SpanKind {
    /// The node had promised to accept no lower ballot.
    Promised {
        /// The palette index of the ballot's owner.
        owner: usize,
        /// The formatted ballot.
        ballot: String,
    },
    /// The proposal that the node had accepted most recently.
    Accepted {
        /// The palette index of the ballot's owner.
        owner: usize,
        /// The accepted value.
        value: String,
        /// The value's palette index.
        slot: usize,
        /// The formatted proposal.
        proposal: String,
    },
    /// The node was down.
    Down,
}

/// A local event at a node, or the choice of a value.
#[derive(Clone, Debug, PartialEq)]
pub struct Happening {
    /// The step at which the event happened.
    pub at: usize,
    /// The node's lane, counted from the top.
    pub lane: usize,
    /// The kind of event.
    pub sign: Sign,
    /// A description of the event.
    pub label: String,
    /// The state that survived a crash, or the reason why the node refused a message.
    pub leaves: Option<String>,
    /// The palette index and text of the value that was chosen or learned.
    pub value: Option<(usize, String)>,
    /// Whether the event caused a value to be chosen.
    pub is_choice: bool,
}

/// An interval during which links were cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// The step that cut the links, or the first step shown.
    pub from: usize,
    /// The step that next changed the links, or the last step shown.
    pub to: usize,
    /// A description of the cut.
    pub label: String,
}

/// The node state that a lane shows: the promised ballot, the latest accepted proposal (with its slot, in a log
/// protocol), and whether the node is down.
type State = (Option<Ballot>, Option<(Option<u32>, Proposal)>, bool);

fn state(world: &World, id: NodeId) -> State {
    let node = world.node(id);
    let slot = world.ledger().slots.latest.get(&id).copied();
    let accepted = slot.map_or_else(|| node.accepted().cloned(), |slot| node.accepted_in(slot));
    (node.promised(), accepted.map(|accepted| (slot, accepted)), world.is_down(id))
}

/// The maximum number of executed commands to list. A node that catches up may execute thousands in one step.
const EXECUTED_MAX: u32 = 8;

/// Returns the commands that a node executed between two states, limited to the last `EXECUTED_MAX`.
fn executed(before: &World, now: &World, node: NodeId) -> Vec<Value> {
    let length = |world: &World| world.node(node).executed().map_or(0, Sequence::len);
    let count = length(now).saturating_sub(length(before)).min(EXECUTED_MAX);
    let latest = now.node(node).executed().into_iter().flat_map(Sequence::latest_first);
    let mut values: Vec<Value> = latest.take(count as usize).cloned().collect();
    values.reverse();
    values
}

impl Scope<'_> {
    /// Returns the spans of every lane in the range.
    pub(super) fn spans(&self, lanes: &[Lane]) -> Vec<Span> {
        let mut spans = Vec::new();
        for (lane, Lane { node, .. }) in lanes.iter().enumerate() {
            let mut open: [Option<Span>; 3] = [None, None, None];
            let mut before: Option<(&World, State)> = None;
            for at in self.from..=self.to {
                let world = self.world(at);
                // Consecutive states share unchanged nodes, so comparing pointers is enough.
                let is_same = before.as_ref().is_some_and(|(last, state)| {
                    std::ptr::eq(last.node(*node), world.node(*node)) && state.2 == world.is_down(*node)
                });
                if is_same {
                    continue;
                }
                let now = state(world, *node);
                let kinds = self.kinds(world, &now);
                for (open, kind) in open.iter_mut().zip(kinds) {
                    if open.as_ref().map(|span| &span.kind) != kind.as_ref() {
                        spans.extend(open.take().map(|span| Span { to: at, ..span }));
                        let begins = before.is_some();
                        *open = kind.map(|kind| Span { lane, from: at, to: self.to, begins, kind });
                    }
                }
                before = Some((world, now));
            }
            spans.extend(open.into_iter().flatten());
        }
        spans
    }

    fn kinds(&self, world: &World, (promised, accepted, is_down): &State) -> [Option<SpanKind>; 3] {
        let notation = self.notation();
        let promise = promised
            .map(|ballot| SpanKind::Promised { owner: owner_slot(ballot), ballot: notation.ballot(ballot) });
        let accepted = accepted.as_ref().map(|(slot, proposal)| SpanKind::Accepted {
            owner: owner_slot(proposal.ballot),
            value: proposal.value.to_string(),
            slot: self.requests.slot(world, &proposal.value),
            proposal: match slot {
                Some(slot) => notation.pvalue_of(*slot, proposal),
                None => notation.proposal(proposal),
            },
        });
        [promise, accepted, is_down.then_some(SpanKind::Down)]
    }

    /// Returns the events in the range, other than messages.
    pub(super) fn happenings(&self, lanes: &[Lane]) -> Vec<Happening> {
        let mut found = Vec::new();
        for (at, step) in self.steps() {
            let Some(before) = at.checked_sub(1).map(|before| self.world(before)) else { continue };
            let own = match &step.event {
                Event::Crash(node) => Some((*node, Sign::Crash)),
                Event::Wipe(node) => Some((*node, Sign::Crash)),
                Event::Restart(node) => Some((*node, Sign::Restart)),
                Event::Fire(node, _) => Some((*node, Sign::Timer)),
                Event::Act(node, _) | Event::Request(node, _) => Some((*node, Sign::Act)),
                _ => None,
            };
            let receiver = || step.consumed.as_ref().map(|packet| packet.to);
            let node = own.map(|(node, _)| node).or_else(receiver);
            if let Some((node, lane)) = node.and_then(|node| Some((node, lane_of(lanes, node)?))) {
                let executed = executed(before, self.world(at), node);
                // Executions are drawn like learned values, as the deck's grey box.
                let value =
                    executed.last().map(|value| (self.requests.slot(before, value), value.to_string()));
                let sign = value.as_ref().map(|_| Sign::Learned).or(own.map(|(_, sign)| sign));
                found.extend(sign.map(|sign| {
                    let label = match own {
                        Some(_) => event_words(before, self.terms, &step.event),
                        None => self.executed_text(node, &executed),
                    };
                    let leaves = (sign == Sign::Crash).then(|| {
                        crash_summary(
                            &View::at(self.history, self.history.line()[at], self.terms),
                            before,
                            node,
                        )
                    });
                    Happening { at, lane, sign, label, leaves, value, is_choice: false }
                }));
                let refused = refusal(&self.notation(), step)
                    .filter(|tag| sign.is_none() && tag.severity == Severity::Refused);
                if let Some(reason) = refused.map(|tag| tag.text) {
                    let label = say("refusal-label", &[("reason", reason.as_str().into())]);
                    found.push(Happening {
                        at,
                        lane,
                        sign: Sign::Act,
                        label,
                        leaves: Some(reason),
                        value: None,
                        is_choice: false,
                    });
                }
            }
            self.outcomes(lanes, at, step, &mut found);
        }
        found
    }

    fn executed_text(&self, node: NodeId, executed: &[Value]) -> String {
        let commands: Vec<&str> = executed.iter().map(Value::as_str).collect();
        let args =
            [("node", Arg::from(self.notation().node(node))), ("commands", commands.join(", ").into())];
        self.notation().say("diagram-executed", &args)
    }

    /// Appends the values that were chosen or learned at a step.
    fn outcomes(&self, lanes: &[Lane], at: usize, step: &Step, found: &mut Vec<Happening>) {
        let world = self.world(at);
        let notation = self.notation();
        let ledger = world.ledger();
        let happening = |lane, label, value: &Value, is_choice| {
            let value = Some((self.requests.slot(world, value), value.to_string()));
            Happening { at, lane, sign: Sign::Learned, label, leaves: None, value, is_choice }
        };
        for choice in ledger.chosen.iter().rev().take(step.chosen) {
            let lane = step.consumed.as_ref().and_then(|packet| lane_of(lanes, packet.to)).unwrap_or(0);
            found.push(happening(lane, choice_text(&notation, choice), &choice.proposal.value, true));
        }
        for learning in ledger.learned.iter().rev().take_while(|learning| learning.step as usize == at) {
            let Some(lane) = lane_of(lanes, learning.node) else { continue };
            let args = [
                ("node", Arg::from(notation.node(learning.node))),
                ("value", learning.value.as_str().into()),
            ];
            found.push(happening(lane, say("diagram-learned", &args), &learning.value, false));
        }
    }

    /// Returns the intervals in the range during which links were cut.
    pub(super) fn bands(&self) -> Vec<Band> {
        let mut bands: Vec<Band> = Vec::new();
        let mut last: Option<&World> = None;
        for at in self.from..=self.to {
            let world = self.world(at);
            if last.is_some_and(|last| last.cuts() == world.cuts()) {
                continue;
            }
            if let Some(band) = bands.last_mut().filter(|band| band.to == usize::MAX) {
                band.to = at;
            }
            if !world.cuts().is_empty() {
                let before = at.checked_sub(1).map(|before| self.world(before));
                let event = before.zip(self.step(at)).filter(|_| last.is_some());
                let label = event.map_or_else(
                    || say("diagram-cuts", &[("count", saturating_u32(world.cuts().len()).into())]),
                    |(before, step)| event_words(before, self.terms, &step.event),
                );
                bands.push(Band { from: at, to: usize::MAX, label });
            }
            last = Some(world);
        }
        if let Some(band) = bands.last_mut().filter(|band| band.to == usize::MAX) {
            band.to = self.to;
        }
        bands
    }
}

/// Describes the state that a node keeps and loses in a crash.
pub(crate) fn crash_summary(view: &View<'_>, before: &World, node: NodeId) -> String {
    let after = field_rows(&view.notation(), view.world, node);
    let mut kept = Vec::new();
    let mut lost = Vec::new();
    for field in field_rows(&view.notation(), before, node) {
        if field.is_stable {
            kept.push(field.text());
        } else if !field.is_in(&after) {
            lost.push(field.text());
        }
    }
    let describe = |fields: Vec<String>| {
        Arg::from(if fields.is_empty() { view.terms.nothing() } else { fields.join(", ") })
    };
    say("diagram-crash", &[("kept", describe(kept)), ("lost", describe(lost))])
}
