//! Describes a group of steps as a whole, so that a round is not narrated by its last message.

mod caption;
mod weight;

use super::narration::{choice_text, description, lost_text, notice_key, notice_text};
use super::protocols::depiction;
use super::{StepGroup, View};
pub use caption::{SENTENCES_MAX, caption};
use protocol::saturating_u32;
use protocol::{NodeId, NodeSet, Rule};
use sim::{Notice, Packet, Step};
use text::{Arg, Notation, say};
use weight::{Weight, is_surplus_reply, milestone_waves, weighed_steps};

/// The number of waves that are described in full. Of a longer group, only the start, the milestones and the
/// ending are.
const WAVES_MAX: usize = 3;
/// The maximum number of distinct rules described per wave.
const RULES_MAX: usize = 5;

/// One sentence, or several that make sense only together.
struct Sentence {
    weight: Weight,
    text: String,
    /// The same in one sentence fewer, if the text ends by naming other nodes.
    brief: Option<String>,
}

impl Weight {
    fn of(self, text: String) -> Sentence {
        Sentence { weight: self, text, brief: None }
    }
}

/// Describes a group of steps that ends at the view's moment.
pub fn summary(view: &View<'_>, group: &StepGroup<'_>) -> String {
    if group.end() - group.start() <= 1 { description(view) } else { joined(&sentences(view, group)) }
}

fn joined(sentences: &[Sentence]) -> String {
    sentences.iter().map(|sentence| format!("{}.", sentence.text)).collect::<Vec<_>>().join(" ")
}

fn sentences(view: &View<'_>, group: &StepGroup<'_>) -> Vec<Sentence> {
    let notation = view.notation();
    let waves = group.waves();
    // Messages that change nothing say little without the last wave that did, so the ending starts there.
    let has_effect = |wave: &StepGroup<'_>| {
        weighed_steps(&notation, wave).iter().any(|(_, weight)| *weight >= Weight::Reaction)
    };
    let ending = waves.iter().rposition(has_effect).unwrap_or(0);
    // A milestone could give away the answer to an open question.
    let milestones = if view.is_secret { Vec::new() } else { milestone_waves(&waves) };
    let mut sentences = Vec::new();
    for (index, wave) in waves.iter().enumerate() {
        let is_described = waves.len() <= WAVES_MAX || index == 0 || index >= ending;
        if is_described {
            let lost = lost_text(wave.steps().map(|step| step.lost.len()).sum());
            sentences.extend(events(view, wave));
            sentences.extend(rules(&notation, wave));
            sentences.extend(surplus(&notation, wave));
            sentences.extend(lost.map(|text| Weight::Fault.of(text)));
        } else if index == 1 {
            mark_gap(&mut sentences, group.end() - wave.start());
        }
        if !is_described && milestones.contains(&index) {
            sentences.extend(
                rules(&notation, wave).into_iter().filter(|sentence| sentence.weight >= Weight::Outcome),
            );
        }
        if !view.is_secret {
            sentences.extend(
                wave.choices().iter().map(|choice| Weight::Choice.of(choice_text(&notation, choice))),
            );
        }
    }
    sentences
}

/// Ends the start of a long group with the number of remaining steps. A caption keeps or drops both together, or else
/// the start would seem to cause the ending.
fn mark_gap(start: &mut [Sentence], remaining: usize) {
    for sentence in start.iter_mut().filter(|sentence| sentence.weight < Weight::Outcome) {
        sentence.weight = sentence.weight.min(Weight::Detail);
    }
    if let Some(last) = start.last_mut() {
        let gap = say("step-more", &[("count", saturating_u32(remaining).into())]);
        *last = last.weight.of(format!("{}. {gap}", last.text));
    }
}

/// Describes a wave's deliveries, losses and faults, with one sentence for all messages of a kind that share a fate.
fn events(view: &View<'_>, wave: &StepGroup<'_>) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    let mut batches: Vec<(Option<Notice>, Vec<&Packet>)> = Vec::new();
    for (position, step) in (wave.start() + 1..).zip(wave.steps()) {
        let Some(packet) = step.consumed.as_deref() else {
            let then = View { world: wave.world_at(position), step: Some(step), ..*view };
            sentences.extend(step.notice.map(|notice| Weight::Fault.of(notice_text(&then, notice))));
            continue;
        };
        let fate = (step.notice, packet.message.kind());
        match batches.iter_mut().find(|(notice, packets)| (*notice, packets[0].message.kind()) == fate) {
            Some((_, packets)) => packets.push(packet),
            None => batches.push((step.notice, vec![packet])),
        }
    }
    for (notice, packets) in batches {
        let weight = match notice {
            None => Weight::Implied,
            Some(Notice::Unsent) => Weight::Detail,
            Some(_) => Weight::Fault,
        };
        sentences.push(weight.of(batch_text(&view.notation(), notice, &packets)));
    }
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
        Some(notice) if packets.len() == 1 || notice == Notice::Unsent => notice_key(notice),
        Some(Notice::LostAtCrashedNode) => "step-miss-several",
        Some(_) => "step-drop-several",
    };
    say(key, &args)
}

/// A rule, and the nodes that applied it in one wave.
#[derive(Clone, Copy)]
struct Applied<'a> {
    rule: &'a Rule,
    first: NodeId,
    others: NodeSet,
    weight: Weight,
}

/// Describes the rules that a wave applied. Nodes that applied the same rule share its sentence.
fn rules(notation: &Notation<'_>, wave: &StepGroup<'_>) -> Vec<Sentence> {
    let steps = weighed_steps(notation, wave);
    let mut applied: Vec<Applied<'_>> = Vec::new();
    for index in (0..steps.len()).filter(|&index| !is_superseded(notation, &steps, index)) {
        let (step, weight) = steps[index];
        for (node, rule) in &step.rules {
            match applied.iter_mut().find(|known| known.rule == rule) {
                Some(known) => {
                    if known.first != *node {
                        known.others.insert(*node);
                    }
                    known.weight = known.weight.max(weight);
                }
                None => applied.push(Applied { rule, first: *node, others: NodeSet::default(), weight }),
            }
        }
    }
    drop_aftereffects_if_crowded(notation, &mut applied);
    let mut sentences = Vec::new();
    if applied.len() > RULES_MAX {
        keep_most_important(&mut applied);
        sentences.push(Weight::Implied.of(say("step-abridged", &[])));
    }
    for run in applied.chunk_by(|a, b| (a.first, a.others, a.weight) == (b.first, b.others, b.weight)) {
        let Applied { first, others, weight, .. } = run[0];
        // The last rule is usually the point of a step. The sentence about the other nodes must follow all rules.
        let protocol = depiction(notation.setup);
        let last = run.iter().rposition(|known| !others.is_empty() || !protocol.is_aftereffect(known.rule));
        let step_down = run.iter().position(|known| protocol.is_step_down(known.rule));
        let main = step_down.filter(|_| weight == Weight::Leadership && others.is_empty()).or(last);
        for (index, Applied { rule, .. }) in run.iter().enumerate() {
            let text = notation.rule(first, rule);
            sentences.push(if Some(index) == main {
                with_others(notation, weight.of(text), ["step-likewise", "step-likewise-brief"], others)
            } else {
                Weight::Detail.of(text)
            });
        }
    }
    sentences
}

/// Drops all aftereffects at once, because a partial list would look complete.
fn drop_aftereffects_if_crowded(notation: &Notation<'_>, applied: &mut Vec<Applied<'_>>) {
    if applied.len() > RULES_MAX {
        applied.retain(|known| !depiction(notation.setup).is_aftereffect(known.rule));
    }
}

/// Leaves at most [`RULES_MAX`] rules.
fn keep_most_important(applied: &mut Vec<Applied<'_>>) {
    while applied.len() > RULES_MAX {
        let lowest = applied.iter().map(|known| known.weight).min();
        let mut candidates = (0..applied.len()).filter(|&index| Some(applied[index].weight) == lowest);
        let repeated = candidates.clone().find(|&index| is_repeated_later(applied, index));
        applied.remove(repeated.or(candidates.next_back()).unwrap_or(0));
    }
}

/// Whether the same nodes apply this kind of rule again, as for the next slot. The picture shows the last application.
fn is_repeated_later(applied: &[Applied<'_>], index: usize) -> bool {
    let kind = |known: &Applied<'_>| (known.rule.key(), known.first, known.others);
    applied[index + 1..].iter().any(|later| kind(later) == kind(&applied[index]))
}

/// Says why nodes ignored surplus replies, with one sentence for all replies that a node ignored for the same reason.
fn surplus(notation: &Notation<'_>, wave: &StepGroup<'_>) -> Vec<Sentence> {
    let mut ignored: Vec<(NodeId, &Rule, NodeSet)> = Vec::new();
    for step in wave.steps().filter(|step| is_surplus_reply(notation, step)) {
        let Some((packet, (node, rule))) = step.consumed.as_ref().zip(step.rules.last()) else { continue };
        match ignored.iter_mut().find(|(other, known, _)| other == node && known.key() == rule.key()) {
            // Equal rules do not name the sender, so one sentence covers them.
            Some((_, known, _)) if *known == rule => {}
            Some((.., senders)) => {
                senders.insert(packet.from);
            }
            None => ignored.push((*node, rule, NodeSet::default())),
        }
    }
    let describe = |(node, rule, senders)| {
        with_others(
            notation,
            Weight::Surplus.of(notation.rule(node, rule)),
            ["step-likewise-from", "step-likewise-from-brief"],
            senders,
        )
    };
    ignored.into_iter().take(RULES_MAX).map(describe).collect()
}

/// Adds the sentence that the same holds for other nodes, if there are any.
fn with_others(
    notation: &Notation<'_>,
    sentence: Sentence,
    [key, brief_key]: [&str; 2],
    others: NodeSet,
) -> Sentence {
    if others.is_empty() {
        return sentence;
    }
    let args = [("rule", sentence.text.as_str().into()), ("nodes", names(notation, others).into())];
    Sentence {
        text: format!("{}. {}", sentence.text, say(key, &args)),
        brief: Some(say(brief_key, &args)),
        ..sentence
    }
}

/// Whether another sentence says all that matters about this step. A later count replaces an earlier one.
fn is_superseded(notation: &Notation<'_>, steps: &[(&Step, Weight)], index: usize) -> bool {
    let subject = |step: &Step| {
        let packet = step
            .consumed
            .as_ref()
            .filter(|packet| step.notice.is_none() && packet.message.kind().is_answer())?;
        Some((packet.to, packet.message.kind(), packet.message.ballot(), packet.message.slot()))
    };
    let (step, weight) = steps[index];
    let replaces = |&(later, later_weight): &(&Step, Weight)| {
        subject(later) == subject(step) && later_weight >= weight && !is_surplus_reply(notation, later)
    };
    is_surplus_reply(notation, step)
        || subject(step).is_some() && step.sent.is_empty() && steps[index + 1..].iter().any(replaces)
}

/// Lists nodes as in a sentence: "A₁, A₂ and A₃".
pub(super) fn names(notation: &Notation<'_>, nodes: NodeSet) -> String {
    match nodes.iter().collect::<Vec<_>>()[..] {
        [ref most @ .., last] if !most.is_empty() => {
            let most = notation.nodes(most.iter().copied());
            say("groups-apart", &[("a", most.into()), ("b", notation.node(last).into())])
        }
        _ => notation.nodes(nodes.iter()),
    }
}
