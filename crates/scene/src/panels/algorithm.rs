//! All of Paxos or Multi-Paxos on one slide, with the lines that the last round of a run has applied.

use super::rules::{CodeLine, section};
use super::sheet::{LineMark, SheetLine};
use crate::protocols::depiction;
use crate::{StepGroup, View};
use protocol::{Bug, Fact, Node, NodeId, NodeSet, Rule, Setup};
use sim::{History, Step};
use text::has;

/// The section of `static/rules.txt` for single-decree Paxos, and the width of every section's indentation.
const SINGLE_DECREE: &str = "synod-in-short";
const INDENT: usize = 4;

/// Whether a cluster runs single-decree Paxos, perhaps without one of its rules.
pub fn is_single_decree(setup: &Setup) -> bool {
    setup.script().is_none()
        && ["synod", "attempt-4", "attempt-4-continued"].contains(&depiction(setup).pseudocode().section)
}

/// Whether each slot of a cluster's log can be shown as an instance of single-decree Paxos.
pub fn has_instances(setup: &Setup) -> bool {
    !depiction(setup).pseudocode().in_short.is_empty()
}

/// Whether the algorithm and the proof can be shown on a cluster's runs.
pub fn has_exhibits(setup: &Setup) -> bool {
    is_single_decree(setup) || has_instances(setup)
}

/// A rule that a node applied, or a deliberate bug that took effect.
struct Application {
    node: NodeId,
    /// The key by which a line cites it.
    key: String,
    is_bug: bool,
    slot: Option<Fact>,
    remark: Option<String>,
}

pub fn algorithm(run: Option<(View<'_>, StepGroup<'_>)>) -> Vec<SheetLine> {
    let applied = run.map_or_default(|(view, steps)| last_round(&view, &steps));
    let line = |code: CodeLine| {
        let own: Vec<&Application> =
            applied.iter().filter(|application| code.implements(&application.key)).collect();
        let is_broken = own.iter().any(|application| application.is_bug);
        let text = code.text.trim_start();
        SheetLine {
            text: text.to_owned(),
            depth: (code.text.len() - text.len()) / INDENT,
            mark: (!own.is_empty()).then_some(if is_broken { LineMark::Broken } else { LineMark::Current }),
            remark: run.and_then(|(view, _)| latest_remark(&view, &own)).unwrap_or_default(),
        }
    };
    let with_log = run.map(|(view, _)| view.setup()).filter(|setup| has_instances(setup));
    let sections = with_log.map_or(&[SINGLE_DECREE][..], |setup| depiction(setup).pseudocode().in_short);
    sections.iter().filter_map(|key| section(key)).flat_map(|(lines, _)| lines).map(line).collect()
}

/// One press may play several rounds, and marking them all would mark the whole algorithm.
fn last_round(view: &View<'_>, steps: &StepGroup<'_>) -> Vec<Application> {
    let history = steps.history();
    let round = |position: usize| {
        let packet = steps.step_at(position)?.consumed.as_ref()?;
        Some((packet.message.kind(), packet.message.ballot()))
    };
    let positions = steps.start() + 1..=steps.end();
    let mut applied: Vec<_> =
        positions.map(|position| (round(position), applications(view, history, position))).collect();
    applied.retain(|(_, applications)| !applications.is_empty());
    // Proposing and executing follow at once from the round that made them possible.
    let has_follow_ups = depiction(view.setup()).style().has_routine_steps;
    let rounds = applied.chunk_by_mut(|(one, _), (next, _)| one == next || has_follow_ups && next.is_none());
    let mut latest_first = rounds
        .rev()
        .map(|steps| steps.iter_mut().flat_map(|(_, applied)| applied.drain(..)).collect::<Vec<_>>());
    // Replies beyond a quorum run no line.
    latest_first
        .find(|applied| applied.iter().any(|application| application.remark.is_some()))
        .unwrap_or_default()
}

fn applications(view: &View<'_>, history: &History, position: usize) -> Vec<Application> {
    let step = history.at(position).step.as_deref();
    let Some((step, node)) = step.zip(step.and_then(Step::place)) else { return Vec::new() };
    let before = history.at(position - 1).world.node(node);
    let of_rule = |(_, rule): &(NodeId, Rule)| {
        let key = line_key(rule, before);
        let remark = remark(view, before, &key, rule.facts());
        let slot = rule.facts().into_iter().find(|(name, _)| *name == "slot").map(|(_, slot)| slot);
        Application { node, key, is_bug: false, slot, remark }
    };
    let of_bug = |bug: &Bug| {
        let key = bug.key().to_owned();
        let remark = remark(view, before, &key, bug.facts());
        Application { node, key, is_bug: true, slot: None, remark }
    };
    let bugs = history.report_at(position).bugs.iter().map(of_bug);
    step.rules.iter().map(of_rule).chain(bugs).collect()
}

/// What a nack means depends on what the proposer is waiting for, so the catalogue can add its phase to a rule's key.
fn line_key(rule: &Rule, before: &Node) -> String {
    let (key, phase) = (rule.key(), before.phase().key());
    if has(&format!("ran-{key}-{phase}")) { format!("{key}-{phase}") } else { key.to_owned() }
}

fn remark(view: &View<'_>, before: &Node, key: &str, mut facts: Vec<(&str, Fact)>) -> Option<String> {
    for (name, fact) in facts.clone() {
        if let ("proposal", Fact::Proposal(proposal)) = (name, fact) {
            facts.extend([("n", Fact::Ballot(proposal.ballot)), ("value", Fact::Value(proposal.value))]);
        }
    }
    let promised = before.promised();
    facts.extend(promised.map(|ballot| ("before", Fact::Ballot(ballot))));
    let without_promise = promised.is_none().then(|| format!("ran-{key}-unpromised"));
    let key = without_promise.into_iter().chain([format!("ran-{key}")]).find(|key| has(key))?;
    Some(view.notation().with_facts(&key, &facts))
}

/// Names all the nodes for which the remark is true. If a node ran the line for several slots, lists as many as fit.
fn latest_remark(view: &View<'_>, applied: &[&Application]) -> Option<String> {
    const LENGTH_MAX: usize = 52;
    // A later step that follows the rule must not hide the one that broke it.
    let remarks = applied.iter().filter_map(|application| Some((application, application.remark.as_ref()?)));
    let (latest, remark) = remarks.clone().max_by_key(|(application, _)| application.is_bug)?;
    let alike = applied.iter().filter(|application| application.remark.as_ref() == Some(remark));
    let nodes: NodeSet = alike.map(|application| application.node).collect();
    let mut slots = vec![&latest.slot];
    let mut text = remark.clone();
    for (earlier, remark) in remarks.rev().filter(|_| nodes.len() == 1 && latest.slot.is_some()) {
        if earlier.node != latest.node || earlier.slot.is_none() || slots.contains(&&earlier.slot) {
            continue;
        }
        let longer = format!("{remark}; {text}");
        if longer.chars().count() > LENGTH_MAX {
            text.insert_str(0, "…; ");
            break;
        }
        slots.push(&earlier.slot);
        text = longer;
    }
    Some(format!("{}: {text}", view.notation().nodes(nodes.iter())))
}
