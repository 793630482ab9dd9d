//! The transition between two moments, as a list of phases that shows each cause before its effect.
//!
//! This module decides what is shown and for how long. The stage supplies the positions, and CSS moves the tokens.

pub(crate) mod flow;
pub(crate) mod group;

use crate::protocols::synod::state::is_adoption;
use flow::Flow;
use group::StepGroup;
use protocol::Content;
use sim::{Event, MsgId, Step, World};

/// The kind of a phase. A wave of steps passes through them in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum PhaseKind {
    /// Messages travel, or a timer runs out. No state has changed yet.
    Travel,
    /// The nodes' state changes.
    Arrive,
    /// A value travels from an acceptor's vote to the proposer or new leader that hears of it.
    Adopt,
    /// The messages that the wave sent leave their senders. The status and the caption follow.
    Reply,
}

impl PhaseKind {
    /// The name used in style sheets.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The duration at normal speed, in milliseconds.
    pub fn duration_ms(self) -> u32 {
        match self {
            PhaseKind::Travel => 520,
            PhaseKind::Arrive => 300,
            PhaseKind::Adopt => 800,
            PhaseKind::Reply => 400,
        }
    }
}

/// One phase of a transition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MotionPhase {
    /// The kind of phase.
    pub kind: PhaseKind,
    /// The position on the history's line before the phase's wave.
    pub start: usize,
    /// The position after the phase's wave.
    pub end: usize,
    /// The messages that travel, arrive or leave.
    pub messages: Vec<MsgId>,
    /// In a timed run, the time that passes while the state after these steps is shown.
    pub flow: Option<Flow>,
}

impl MotionPhase {
    pub fn duration_ms(&self) -> u32 {
        self.flow.map_or(self.kind.duration_ms(), |flow| flow.ms)
    }

    /// The position whose state the stage shows during this phase.
    pub fn shown(&self) -> usize {
        if self.kind == PhaseKind::Travel { self.start } else { self.end }
    }

    /// The position that the status, the caption and the other views describe. They wait until the stage has changed.
    pub fn told(&self) -> usize {
        if self.kind == PhaseKind::Reply || self.flow.is_some() { self.end } else { self.start }
    }
}

/// The phases that lead from one moment to a later one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transition {
    /// The phases, in order.
    pub phases: Vec<MotionPhase>,
}

impl Transition {
    /// Computes the transition across a group of steps.
    pub fn of(group: &StepGroup<'_>) -> Self {
        if group.before().time().is_some() {
            return Transition { phases: flow::phases(group) };
        }
        Transition { phases: group.waves().iter().flat_map(phases).collect() }
    }

    /// The duration at normal speed, in milliseconds.
    pub fn duration_ms(&self) -> u32 {
        self.phases.iter().map(MotionPhase::duration_ms).sum()
    }
}

fn phases(wave: &StepGroup<'_>) -> Vec<MotionPhase> {
    let consumed: Vec<MsgId> = wave.steps().filter_map(|step| Some(step.consumed.as_ref()?.id)).collect();
    let sent: Vec<MsgId> =
        wave.steps().flat_map(|step| step.sent.iter().chain(&step.lost)).map(|packet| packet.id).collect();
    let has_cause = |step: &Step| step.consumed.is_some() || matches!(step.event, Event::Fire(..));
    let phase =
        |kind, messages| MotionPhase { kind, start: wave.start(), end: wave.end(), messages, flow: None };
    let travel = wave.steps().any(has_cause).then(|| phase(PhaseKind::Travel, consumed.clone()));
    let reply = (!sent.is_empty()).then(|| phase(PhaseKind::Reply, sent));
    let has_news = wave.transitions().any(|(before, step, _)| brings_open_votes(before, step));
    let adopt = (has_news || is_adoption(wave.before(), wave.world_at(wave.end())))
        .then(|| phase(PhaseKind::Adopt, Vec::new()));
    travel.into_iter().chain([phase(PhaseKind::Arrive, consumed)]).chain(adopt).chain(reply).collect()
}

/// Whether a node that is taking over counts a promise with votes in slots that it does not know to be decided.
fn brings_open_votes(before: &World, step: &Step) -> bool {
    let Some(packet) = step.consumed.as_deref().filter(|_| !step.rules.is_empty()) else { return false };
    let Content::Reports(_, votes) = packet.message.content() else { return false };
    let receiver = before.node(packet.to);
    let is_open = |slot| !receiver.knows_decision(before.setup(), packet.to, slot);
    !receiver.leads() && votes.iter().any(|&(slot, ..)| is_open(slot))
}
