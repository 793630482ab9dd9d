//! The causes of a step: the few earlier steps that explain it, such as the vote behind an adopted value.
//!
//! Handlers report ballots, slots and senders. `record` finds the steps that those name, and the other files follow them
//! back. The diagram keeps the causes in view, and *Why?* traces them to their origin.

mod fault;
mod record;
mod reports;
mod step;
mod value;
mod violation;

pub(crate) use record::{Record, proposal_of, reports_of, value_of};

use super::{Target, View};
use crate::stage::fit::SHORT_LENGTH;
use crate::typesetting::ShortForms;
use check::first_violation;
use protocol::{NodeId, Observation};
use serde::{Deserialize, Serialize};
use sim::{History, MsgId, Packet, World};
use std::collections::BTreeSet;
use text::{Arg, Notation, Terms, say};

/// The most sentences in an explanation.
const SENTENCES_MAX: usize = 3;

/// Something in a run that a reader can ask about. Steps are positions on the history's line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Why {
    /// What a node did in this step, or what became of a message.
    Step(usize),
    /// The value that this step proposes or accepts.
    Value { step: usize, slot: Option<u32> },
    /// The choice that this step completes.
    Choice { step: usize, slot: Option<u32> },
    /// The first safety property that is violated at the cursor.
    Violation,
}

impl Why {
    /// The question that a run raises at its cursor: its violation, or else the latest step in which a node did something.
    pub fn at_cursor(history: &History) -> Option<Why> {
        if first_violation(history.world()).is_some() {
            return Some(Why::Violation);
        }
        let record = Record::new(history);
        let now = history.position();
        record.latest(now, |step| record.has_effect(step)).or((now > 0).then_some(now)).map(Why::Step)
    }

    /// The question about a node's latest activity, or about the step that sent a message. Without either, it is the run's.
    pub fn about(history: &History, target: Option<Target>) -> Option<Why> {
        let record = Record::new(history);
        let step = match target {
            Some(Target::Node(node)) => {
                record.latest_at(node, history.position(), |step| record.is_eventful(step))
            }
            Some(Target::Message(id)) => history.journey(id).map(|(packet, _)| record.sending(packet)),
            _ => None,
        };
        step.filter(|&step| step > 0).map(Why::Step).or_else(|| Why::at_cursor(history))
    }

    /// The questions in a node's menu, with their labels: about its latest activity, and about the value that it has
    /// adopted, proposed or voted for.
    pub fn offered_at(history: &History, view: &View<'_>, node: NodeId) -> Vec<(String, Why)> {
        let record = Record::new(history);
        let now = history.position();
        let activity = record.latest_at(node, now, |step| record.is_eventful(step)).filter(|&step| step > 0);
        let value_in = |step: usize| {
            history.report_at(step).observations.iter().find_map(|observation| match observation {
                Observation::Accepted(proposal) => Some((None, &proposal.value)),
                Observation::Issued(slot, proposal) => Some((*slot, &proposal.value)),
                Observation::AcceptedIn(slot, proposal) => Some((Some(*slot), &proposal.value)),
                _ => None,
            })
        };
        let has_value = |step: usize| value_in(step).is_some() || record.about_to_adopt(step).is_some();
        let about_value = record.latest_at(node, now, has_value).and_then(|step| {
            let (slot, value) =
                value_in(step).or_else(|| Some((None, &record.about_to_adopt(step)?.0.value)))?;
            let value = ShortForms::new(view).value(value.as_str(), SHORT_LENGTH);
            Some((say("menu-why-value", &[("value", value.into())]), Why::Value { step, slot }))
        });
        activity.map(|step| (say("menu-why", &[]), Why::Step(step))).into_iter().chain(about_value).collect()
    }

    /// The question about the latest choice.
    pub fn about_choice(world: &World) -> Option<Why> {
        let choice = world.ledger().choices().iter().next_back()?;
        Some(Why::Choice { step: choice.step as usize, slot: choice.slot })
    }

    /// Whether the run has come far enough to raise this question.
    pub fn applies_to(self, history: &History) -> bool {
        match self {
            Why::Step(step) | Why::Value { step, .. } | Why::Choice { step, .. } => {
                (1..=history.position()).contains(&step)
            }
            Why::Violation => first_violation(history.world()).is_some(),
        }
    }
}

/// Some steps, and the thread that joins them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Causes {
    pub steps: BTreeSet<usize>,
    /// The messages along which the thread runs.
    pub messages: BTreeSet<MsgId>,
    /// The pairs of steps between which it runs along a node's lane.
    pub waits: BTreeSet<(usize, usize)>,
    /// Steps that complete the picture, such as the promises that reported nothing beside one that did.
    pub background: BTreeSet<usize>,
    /// Those of the steps that are to blame for a violation.
    pub faults: BTreeSet<usize>,
    /// The log slots that it is about.
    pub slots: BTreeSet<u32>,
    /// Whether the step surprises a reader who has not seen its causes, as an adopted value or a refusal does.
    pub is_surprising: bool,
}

impl Causes {
    /// Returns a step with its direct causes.
    pub fn of_step(history: &History, step: usize) -> Self {
        let mut tracer = Tracer::new(history, Terms::Standard, Depth::Direct);
        tracer.all_of_step(step);
        tracer.causes
    }

    /// Returns both sides of the violation at the cursor, and the fault that allowed it.
    pub fn of_violation(history: &History) -> Self {
        let mut tracer = Tracer::new(history, Terms::Standard, Depth::Direct);
        tracer.violation();
        tracer.causes
    }

    /// Returns a step alone, with the message that it receives or loses.
    pub(crate) fn only(history: &History, step: usize) -> Self {
        let mut tracer = Tracer::new(history, Terms::Standard, Depth::Direct);
        tracer.add(step);
        tracer.causes
    }

    /// Returns the background's steps, each with the message that it receives.
    pub(crate) fn of_background(&self, history: &History) -> Self {
        let mut tracer = Tracer::new(history, Terms::Standard, Depth::Direct);
        tracer.add_all(self.background.iter().copied());
        Causes { slots: self.slots.clone(), ..tracer.causes }
    }

    pub(crate) fn extend(&mut self, other: &Causes) {
        self.steps.extend(&other.steps);
        self.messages.extend(&other.messages);
        self.waits.extend(&other.waits);
        self.background.extend(&other.background);
        self.faults.extend(&other.faults);
        self.slots.extend(&other.slots);
        self.is_surprising |= other.is_surprising;
    }
}

/// The answer to *Why?*
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub causes: Causes,
    pub text: String,
}

impl Explanation {
    /// Returns `None` if the run does not raise the question.
    pub fn new(history: &History, terms: Terms, why: Why) -> Option<Self> {
        if !why.applies_to(history) {
            return None;
        }
        let mut tracer = Tracer::new(history, terms, Depth::ToOrigin);
        match why {
            Why::Step(step) => tracer.step(step),
            Why::Value { step, slot } => tracer.value_in(step, slot),
            Why::Choice { step, slot } => tracer.choice_in(step, slot),
            Why::Violation => tracer.violation(),
        }
        let sentences = tracer.sentences.iter().take(SENTENCES_MAX);
        let text = sentences.map(|sentence| format!("{sentence}.")).collect::<Vec<_>>().join(" ");
        Some(Explanation { causes: tracer.causes, text })
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Depth {
    /// Only the steps that a step relied on, and no sentences.
    Direct,
    /// Their causes too, back to where the value came from.
    ToOrigin,
}

/// Collects causes, and a sentence for each link that it has found.
struct Tracer<'a> {
    record: Record<'a>,
    notation: Notation<'a>,
    depth: Depth,
    causes: Causes,
    sentences: Vec<String>,
    /// Where a fault must lie, if two values conflict.
    weak_point: Option<fault::WeakPoint>,
}

impl<'a> Tracer<'a> {
    fn new(history: &'a History, terms: Terms, depth: Depth) -> Self {
        Tracer {
            record: Record::new(history),
            notation: View::of(history, terms).notation(),
            depth,
            causes: Causes::default(),
            sentences: Vec::new(),
            weak_point: None,
        }
    }

    /// Adds a step, with the message that it receives or loses.
    fn add(&mut self, step: usize) {
        self.causes.steps.insert(step);
        if let Some(packet) = self.record.consumed(step) {
            self.add_message(packet);
        }
    }

    fn add_all(&mut self, steps: impl IntoIterator<Item = usize>) {
        for step in steps {
            self.add(step);
        }
    }

    fn add_message(&mut self, packet: &'a Packet) {
        self.causes.messages.insert(packet.id);
        self.causes.steps.insert(self.record.sending(packet));
    }

    /// Adds two steps of one node, of which the later relies on the earlier.
    fn add_wait(&mut self, earlier: usize, later: usize) {
        self.add(earlier);
        self.causes.steps.insert(later);
        if earlier < later {
            self.causes.waits.insert((earlier, later));
        }
    }

    fn goes_to_origin(&self) -> bool {
        self.depth == Depth::ToOrigin
    }

    fn say(&mut self, key: &str, args: &[(&str, Arg)]) {
        self.say_with(|notation| notation.say(key, args));
    }

    fn say_with(&mut self, sentence: impl FnOnce(&Notation<'a>) -> String) {
        if self.goes_to_origin() {
            let sentence = sentence(&self.notation);
            if !self.sentences.contains(&sentence) {
                self.sentences.push(sentence);
            }
        }
    }

    /// Follows a thread, but leaves out its sentences.
    fn silently(&mut self, trace: impl FnOnce(&mut Self)) {
        let count = self.sentences.len();
        trace(self);
        self.sentences.truncate(count);
    }
}
