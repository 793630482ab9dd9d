//! Describes a group of steps as a whole, so that a round is not narrated by its last message.

use super::narration::{choice_text, lost_text, notice_text, spoken};
use super::stage::refusals::{Severity, refusal};
use super::{StepGroup, View};
use crate::protocol::saturating_u32;
use crate::protocol::{NodeId, NodeSet, Rule};
use crate::sim::{Notice, Packet, Step};
use crate::text::{Arg, Notation, say};

/// The number of waves that are described in full. Of a longer group, only the first and last waves are.
const WAVES_MAX: usize = 3;
/// The maximum number of distinct rules described per wave.
const RULES_MAX: usize = 5;

/// Describes a group of steps that ends at the view's moment.
pub fn summary(view: &View<'_>, group: &StepGroup<'_>) -> String {
    if group.end() - group.start() <= 1 {
        return spoken(view);
    }
    let (notation, waves) = (view.notation(), group.waves());
    let mut sentences = Vec::new();
    for (index, wave) in waves.iter().enumerate() {
        if waves.len() <= WAVES_MAX || index == 0 || index + 1 == waves.len() {
            sentences.extend(events(view, wave));
            sentences.extend(rules(&notation, wave));
            sentences.extend(lost_text(wave.steps().map(|step| step.lost.len()).sum()));
        } else if index == 1 {
            let count = saturating_u32(group.end() - wave.start());
            sentences.push(say("step-more", &[("count", count.into())]));
        }
        if !view.is_secret {
            sentences.extend(wave.choices().iter().map(|choice| choice_text(&notation, choice)));
        }
    }
    sentences.iter().map(|sentence| format!("{sentence}.")).collect::<Vec<_>>().join(" ")
}

/// Describes a wave's deliveries, losses and faults, with one sentence for all messages of a kind that share a fate.
fn events(view: &View<'_>, wave: &StepGroup<'_>) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut batches: Vec<(Option<Notice>, Vec<&Packet>)> = Vec::new();
    for (position, step) in (wave.start() + 1..).zip(wave.steps()) {
        let Some(packet) = step.consumed.as_deref() else {
            let then = View { world: wave.world_at(position), step: Some(step), ..*view };
            sentences.extend(step.notice.map(|notice| notice_text(&then, notice)));
            continue;
        };
        let fate = (step.notice, packet.message.kind());
        match batches.iter_mut().find(|(notice, packets)| (*notice, packets[0].message.kind()) == fate) {
            Some((_, packets)) => packets.push(packet),
            None => batches.push((step.notice, vec![packet])),
        }
    }
    sentences.extend(batches.iter().map(|(notice, packets)| batch_text(&view.notation(), *notice, packets)));
    sentences
}

fn batch_text(notation: &Notation<'_>, notice: Option<Notice>, packets: &[&Packet]) -> String {
    let first = &packets[0].message;
    let message = if packets.iter().all(|packet| packet.message == *first) {
        notation.describe(first)
    } else {
        say("step-messages", &[("kind", notation.kind(first.kind()).into())])
    };
    let receivers: NodeSet = packets.iter().map(|packet| packet.to).collect();
    let args = [
        ("message", Arg::from(message)),
        ("from", names(notation, packets.iter().map(|packet| packet.from).collect()).into()),
        ("to", names(notation, receivers).into()),
        ("count", receivers.len().into()),
    ];
    let key = match notice {
        None => "step-deliver-several",
        Some(Notice::LostAtCrashedNode) => "step-miss-several",
        Some(_) => "step-drop-several",
    };
    say(key, &args)
}

/// Describes the rules that a wave applied. Nodes that applied the same rule share its sentence.
fn rules(notation: &Notation<'_>, wave: &StepGroup<'_>) -> Vec<String> {
    let steps: Vec<&Step> = wave.steps().collect();
    let mut applied: Vec<(&Rule, NodeId, NodeSet)> = Vec::new();
    for index in (0..steps.len()).filter(|&index| !is_superseded(notation, &steps, index)) {
        for (node, rule) in &steps[index].rules {
            match applied.iter_mut().find(|(known, ..)| *known == rule) {
                Some((_, first, _)) if first == node => {}
                Some((_, _, others)) => {
                    others.insert(*node);
                }
                None => applied.push((rule, *node, NodeSet::default())),
            }
        }
    }
    applied.truncate(RULES_MAX);
    let mut sentences = Vec::new();
    for run in applied.chunk_by(|a, b| (a.1, a.2) == (b.1, b.2)) {
        let others = run[0].2;
        sentences.extend(run.iter().map(|&(rule, first, _)| notation.rule(first, rule)));
        sentences.extend(
            (!others.is_empty()).then(|| say("step-likewise", &[("nodes", names(notation, others).into())])),
        );
    }
    sentences
}

/// Whether another step of the wave says all that matters about this one. A later count replaces an earlier one, and a
/// surplus message is not worth a sentence.
fn is_superseded(notation: &Notation<'_>, steps: &[&Step], index: usize) -> bool {
    let subject = |step: &Step| {
        let packet =
            step.consumed.as_ref().filter(|it| step.notice.is_none() && it.message.kind().is_answer())?;
        Some((packet.to, packet.message.kind(), packet.message.ballot(), packet.message.slot()))
    };
    let is_surplus =
        |step: &Step| refusal(notation, step).is_some_and(|it| it.severity == Severity::Harmless);
    let step = steps[index];
    if is_surplus(step) {
        return steps.iter().any(|other| other.place() == step.place() && !is_surplus(other));
    }
    let replaces = |later: &&Step| subject(later) == subject(step) && !is_surplus(later);
    subject(step).is_some() && step.sent.is_empty() && steps[index + 1..].iter().any(replaces)
}

/// Lists nodes as in a sentence: "A₁, A₂ and A₃".
fn names(notation: &Notation<'_>, nodes: NodeSet) -> String {
    match nodes.iter().collect::<Vec<_>>()[..] {
        [ref most @ .., last] if !most.is_empty() => {
            let most = notation.nodes(most.iter().copied());
            say("groups-apart", &[("a", most.into()), ("b", notation.node(last).into())])
        }
        _ => notation.nodes(nodes.iter()),
    }
}
