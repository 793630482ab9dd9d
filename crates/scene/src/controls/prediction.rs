//! Generates questions about how a node will handle a message.
//!
//! The simulator supplies the correct answer. Each wrong answer models one misconception: it is the outcome with one
//! rule or setting changed (`World::under`), or with the node in an earlier state (`World::with_node_of`).

use crate::fields::field_rows;
use crate::narration::describe_setting;
use crate::protocols::depiction;
use protocol::{NodeId, Setup};
use sim::transpose;
use sim::{Event, History, Packet, Step, World};
use std::rc::Rc;
use text::{Arg, Notation, Terms, say};

/// A question about the next step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prediction {
    /// The event that the question asks about.
    pub event: Event,
    /// The question's text.
    pub question: String,
    /// Two to four distinct answers.
    pub answers: Vec<PredictedAnswer>,
    /// The index of the correct answer.
    pub right: usize,
    /// The explanation: the rules that the node applies.
    pub why: String,
}

/// An answer to a prediction question, with the misconception behind it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PredictedAnswer {
    /// The answer's text, which describes the node's response.
    pub words: String,
    /// The misconception behind this answer. Empty for the correct one.
    pub missed: String,
    /// The modified cluster in which this answer would be correct, if there is one.
    pub setup: Option<Rc<Setup>>,
}

/// The separator between the effects listed in an answer.
const AND: &str = "; ";
/// The maximum number of wrong answers.
const WRONG_MAX: usize = 3;
/// The number of earlier node states to try, most recent first.
const PAST_MAX: usize = 60;
/// The catalogue keys that explain an answer based on an enabled rule, a disabled rule or another setting.
const MISSED: [&str; 3] = ["predict-missed-rule-kept", "predict-missed-rule", "predict-missed-setting"];

/// Generates a question about the next event. Returns `None` if there is no plausible wrong answer, or if the event
/// does not make a node apply a rule.
pub fn prediction(history: &History, terms: Terms, event: &Event) -> Option<Prediction> {
    let world = history.world();
    let notation = Notation { setup: world.setup(), terms };
    let (node, question) = question_for(world, &notation, event)?;
    let (after, step) = world.step(event).ok()?;
    let right = outcome(&notation, node, [world; 2], &after, &step);
    let mut answers = vec![PredictedAnswer { words: right, missed: String::new(), setup: None }];
    let mut offer = |other: &World, missed: String, setup: Option<Rc<Setup>>| {
        let Ok((after, step)) = other.step(event) else { return };
        let words = outcome(&notation, node, [world, other], &after, &step);
        if answers.len() <= WRONG_MAX && answers.iter().all(|answer| answer.words != words) {
            answers.push(PredictedAnswer { words, missed, setup });
        }
    };
    for (missed, setup) in cluster_variants(world.setup()) {
        offer(&world.under(Rc::clone(&setup)), missed, Some(setup));
    }
    for &moment in history.line()[..history.position()].iter().rev().take(PAST_MAX) {
        let past = &history.moment(moment).world;
        offer(
            &world.with_node_of(node, past),
            say(
                "predict-missed-state",
                &[("node", notation.node(node).into()), ("step", past.steps().to_string().into())],
            ),
            None,
        );
    }
    // Fill any remaining places with a partial outcome, no outcome, or the outcome of a following step.
    let right = answers[0].words.clone();
    let (first, rest) = right.split_once(AND).unwrap_or((&right, &right));
    let mut wrong: Vec<_> = [first.to_owned(), rest.to_owned(), say("predict-nothing", &[])]
        .map(|words| (words, "predict-missed-part"))
        .into();
    for event in after.progress() {
        let Ok((later, step)) = after.step(&event) else { continue };
        wrong.push((outcome(&notation, node, [&after; 2], &later, &step), "predict-missed-soon"));
    }
    for (words, missed) in wrong {
        if answers.len() <= WRONG_MAX && answers.iter().all(|answer| answer.words != words) {
            answers.push(PredictedAnswer { words, missed: say(missed, &[]), setup: None });
        }
    }
    if answers.len() < 2 {
        return None;
    }
    // Vary the position of the correct answer, but deterministically, so that a moment always asks the same question.
    let right = history.position() % answers.len();
    let first = answers.remove(0);
    answers.insert(right, first);
    let why = step.rules.iter().map(|(node, rule)| format!("{}.", notation.rule(*node, rule)));
    Some(Prediction {
        event: event.clone(),
        question,
        answers,
        right,
        why: why.collect::<Vec<_>>().join(" "),
    })
}

/// Replays the run, including the step in question, under the rules that make a wrong answer correct. Returns `None` if
/// the replay has a different outcome.
pub fn consequence(history: &History, terms: Terms, answer: &PredictedAnswer) -> Option<History> {
    let replayed = transpose(history, answer.setup.as_ref()?).history;
    let [.., before, after] = replayed.line() else { return None };
    let world = &replayed.moment(*before).world;
    let after = replayed.moment(*after);
    let notation = Notation { setup: world.setup(), terms };
    let step = after.step.as_ref()?;
    let (node, _) = question_for(world, &notation, &step.event)?;
    (outcome(&notation, node, [world; 2], &after.world, step) == answer.words).then_some(replayed)
}

/// Returns the node that handles the event, and the question's text.
fn question_for(world: &World, notation: &Notation<'_>, event: &Event) -> Option<(NodeId, String)> {
    match event {
        Event::Deliver(id) => {
            let packet = world.packet(*id)?;
            let args = [
                ("node", Arg::from(notation.node(packet.to))),
                ("message", notation.describe(&packet.message).into()),
                ("from", notation.node(packet.from).into()),
            ];
            (!world.is_down(packet.to)).then(|| (packet.to, say("predict-message", &args)))
        }
        Event::Fire(node, timer) => {
            let timer = notation.timer(*timer);
            let args = [("node", Arg::from(notation.node(*node))), ("timer", timer.into())];
            Some((*node, say("predict-timer", &args)))
        }
        _ => None,
    }
}

/// Returns every variant of the cluster that differs in one rule or setting, with the misconception it represents.
fn cluster_variants(setup: &Setup) -> Vec<(String, Rc<Setup>)> {
    let mut others = Vec::new();
    let cluster = setup.cluster();
    for (key, now) in cluster.rules().into_iter().chain(cluster.settings()) {
        for option in cluster.options(key).iter().filter(|option| **option != now) {
            let mut other = setup.clone();
            if other.cluster_mut().set(key, option).is_ok() && other.cluster().validate().is_ok() {
                let mut missed = describe_setting(MISSED, setup, key, option);
                if depiction(setup).style().breaks_agreement.is_some_and(|breaks| breaks(key, &now, option)) {
                    missed += &say("predict-breaks", &[]);
                }
                others.push((missed, Rc::new(other)));
            }
        }
    }
    others
}

/// Describes a node's state changes and sent messages. Changes are relative to both its current state and the step's
/// starting state, which differ only for answers that assume an earlier state.
fn outcome(notation: &Notation<'_>, node: NodeId, before: [&World; 2], after: &World, step: &Step) -> String {
    let mut parts = Vec::new();
    let [now, then] = before.map(|world| field_rows(notation, world, node));
    for new in field_rows(notation, after, node) {
        if !new.is_in(&now) && !new.is_in(&then) {
            let args = [("field", new.label), ("value", new.value)];
            parts.push(say("predict-field", &args.map(|(key, text)| (key, Arg::from(text)))));
        }
    }
    let mut sent: Vec<&Rc<Packet>> =
        step.sent.iter().chain(&step.lost).filter(|packet| packet.from == node).collect();
    while let Some(first) = sent.first().copied() {
        let (alike, others) = sent.into_iter().partition(|packet| packet.message == first.message);
        let alike: Vec<&Rc<Packet>> = alike;
        let args = [
            ("message", Arg::from(notation.describe(&first.message))),
            ("to", notation.nodes(alike.iter().map(|packet| packet.to)).into()),
        ];
        parts.push(say("predict-sends", &args));
        sent = others;
    }
    if parts.is_empty() { say("predict-nothing", &[]) } else { parts.join(AND) }
}
