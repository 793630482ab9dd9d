//! What the diagram must keep in view: the causes of the current step, the thread that the reader has asked about, or the
//! changes of *What if…*.

use super::plot::Plot;
use super::{Glow, Plan, Story};
use crate::Stretch;
use crate::causes::{Causes, Explanation, Record, Why};
use protocol::MessageKind;
use sim::{Choice, Event, History};

/// Old causes that are at most this many steps apart are drawn with the steps between them.
const NEIGHBOURHOOD: usize = 24;
/// The causes of this many messages in flight are drawn in advance.
const AWAITED_MAX: usize = 16;

/// Causes that are highlighted.
pub(super) struct Thread {
    pub causes: Causes,
    pub glow: Glow,
}

impl Thread {
    /// Highlights the steps that are to blame, or else the one that completes the violation. Its two sides have their own
    /// marks.
    fn of_blame(history: &History, violation: &Causes, marked: &[usize]) -> Self {
        let mut steps: Vec<usize> = violation.faults.iter().chain(marked).copied().collect();
        if steps.is_empty() {
            steps.extend(violation.steps.last());
        }
        let record = Record::new(history);
        let mut causes = Causes { slots: violation.slots.clone(), ..Causes::default() };
        for step in steps {
            causes.extend(&Causes::only(history, step));
            // A node's own action has no box, so the requests that it sends stand for it.
            causes.messages.extend(
                record.sent(step).filter(|packet| Plot::starts_round(packet)).map(|packet| packet.id),
            );
        }
        Thread { causes, glow: Glow::Violation }
    }
}

#[derive(Default)]
pub(super) struct Focus {
    /// These keep their arrows, whatever else has to give way.
    pub required: Causes,
    /// These keep their arrows if there is room, the most important first.
    pub wanted: Vec<Causes>,
    /// The causes of an earlier violation or of a verdict, which are among the wanted ones.
    pub violation: Causes,
    pub threads: Vec<Thread>,
    /// The answer to *Why?*
    pub explanation: Option<String>,
    /// The step whose surroundings matter most, unless that is the latest one.
    pub centre: Option<usize>,
}

impl Focus {
    pub fn new(story: &Story<'_>) -> Self {
        let history = story.history;
        let current = Causes::of_step(history, history.position());
        let why = story.why.filter(|_| !story.is_secret);
        if let Some(Explanation { causes, text }) =
            why.and_then(|why| Explanation::new(history, story.terms, why))
        {
            let blame = (why == Some(Why::Violation)).then(|| Thread::of_blame(history, &causes, &[]));
            return Focus {
                centre: causes.steps.last().copied(),
                threads: [Thread { causes: causes.clone(), glow: Glow::Step }]
                    .into_iter()
                    .chain(blame)
                    .collect(),
                wanted: vec![causes.of_background(history), current],
                required: causes,
                explanation: Some(text),
                ..Focus::default()
            };
        }
        let violation = if story.is_secret { Causes::default() } else { Causes::of_violation(history) };
        if !story.changes.is_empty() {
            return Focus::on_changes(story, violation, current);
        }
        if let Some(plan) = story.plan {
            return Focus::on_plan(story, plan, violation, current);
        }
        let violates_now = violation.steps.contains(&history.position());
        let thread = if story.is_secret {
            None
        } else if current.is_surprising && !violates_now {
            Some(Thread { causes: current.clone(), glow: Glow::Step })
        } else {
            violation.is_surprising.then(|| Thread::of_blame(history, &violation, &[]))
        };
        // A proposal rests on a whole quorum of promises, and not only on the one that it adopts.
        let mut required = current.of_background(history);
        required.extend(&current);
        let mut focus = Focus { required, threads: thread.into_iter().collect(), ..Focus::default() };
        if violates_now {
            focus.required.extend(&violation);
        } else {
            focus.wanted.insert(0, violation.clone());
            focus.violation = violation.clone();
        }
        focus.wanted.push(violation.of_background(history));
        focus
    }

    fn on_plan(story: &Story<'_>, plan: &Plan, violation: Causes, current: Causes) -> Self {
        let glow = if violation.steps.is_empty() { plan.glow } else { Glow::Violation };
        let marked = if glow == plan.glow { &plan.marked[..] } else { &[] };
        let blame = (glow == Glow::Violation).then(|| Thread::of_blame(story.history, &violation, marked));
        let mut causes = violation;
        for &step in marked {
            causes.extend(&Causes::only(story.history, step));
            if glow == Glow::Repair {
                causes.extend(&around_sending(story.history, step));
            }
        }
        let thread = match blame {
            _ if causes.steps.is_empty() => {
                current.is_surprising.then(|| Thread { causes: current.clone(), glow: Glow::Step })
            }
            Some(blame) => Some(blame),
            None => Some(Thread { causes: causes.clone(), glow }),
        };
        // A phone cannot hold the whole thread. It keeps the decisions and the votes first.
        let record = Record::new(story.history);
        let mut steps: Vec<usize> = causes.steps.iter().copied().collect();
        steps.sort_by_cached_key(|&step| !record.decides(step) && !record.votes_anew(step));
        let parts = steps.into_iter().map(|step| Causes::only(story.history, step));
        // A lane that shows only some of its results would seem to have skipped the others.
        let steps = (1..=story.history.position()).filter(|&step| record.result(step).is_some()).collect();
        let results = Causes { steps, ..Causes::default() };
        let mut told = Causes::default();
        for step in plan.start + 1..=story.history.position() {
            told.extend(&Causes::only(story.history, step));
        }
        let wanted = [causes.clone()].into_iter().chain(parts).chain([results, current]).collect();
        Focus { required: told, wanted, threads: thread.into_iter().collect(), ..Focus::default() }
    }

    fn on_changes(story: &Story<'_>, violation: Causes, current: Causes) -> Self {
        let mut required = Causes::default();
        for &step in story.changes {
            required.extend(&Causes::only(story.history, step));
        }
        let reasons = story.changes.iter().map(|&step| Causes::of_step(story.history, step));
        let centre = story.changes.iter().min().copied();
        let verdict = deciding_votes(story, centre.unwrap_or(0));
        Focus {
            centre,
            wanted: [verdict.clone(), violation].into_iter().chain(reasons).chain([current]).collect(),
            violation: verdict,
            required,
            ..Focus::default()
        }
    }

    /// Everything that may be drawn.
    pub fn all(&self) -> Causes {
        let mut all = self.required.clone();
        self.wanted.iter().for_each(|causes| all.extend(causes));
        all
    }
}

/// Returns the votes that a verdict rests on: those of two conflicting choices, or else of the first choice from a step on.
fn deciding_votes(story: &Story<'_>, from: usize) -> Causes {
    let ledger = story.history.world().ledger();
    let first_in_slot = |choice: &Choice| ledger.choices().iter().find(|first| first.slot == choice.slot);
    let conflict = ledger.choices().iter().find_map(|second| {
        let first = first_in_slot(second).filter(|first| first.proposal.value != second.proposal.value)?;
        Some(vec![first, second])
    });
    let next = || ledger.choices().iter().find(|choice| choice.step as usize >= from).into_iter().collect();
    let record = Record::new(story.history);
    let mut votes = Causes::default();
    for choice in conflict.unwrap_or_else(next) {
        for node in choice.quorum.iter() {
            votes.steps.extend(record.vote(node, choice.slot, &choice.proposal, choice.step as usize));
        }
        votes.slots.extend(choice.slot);
    }
    votes
}

/// Returns the causes of the step that starts a round, and those that its deliveries will have. With these in view from
/// the start, a delivery does not rearrange the diagram.
pub(super) fn causes_of_round(story: &Story<'_>, start: usize) -> Causes {
    let record = Record::new(story.history);
    let world = story.at(start).world;
    let mut causes = Causes::of_step(story.history, start);
    for packet in record.sent(start).take(AWAITED_MAX) {
        let Some(ballot) = packet.message.ballot() else { continue };
        let receiver = world.node(packet.to);
        let higher = receiver
            .promised()
            .filter(|&promised| world.setup().numbering().compare(promised, ballot).is_gt());
        let cause = match (higher, packet.message.kind(), receiver.accepted()) {
            (Some(promised), ..) => {
                record.latest_at(packet.to, start, |step| record.promised(step) == Some(promised))
            }
            (None, MessageKind::Prepare, Some(vote)) => record.vote(packet.to, None, vote, start),
            _ => None,
        };
        if let Some(step) = cause {
            causes.extend(&Causes::only(story.history, step));
        }
    }
    causes
}

/// Returns the stretches of a run that hold the causes before some recent steps, and then those steps.
pub(super) fn stretches(causes: &Causes, recent: Stretch) -> Vec<Stretch> {
    let mut stretches: Vec<Stretch> = Vec::new();
    for &step in causes.steps.range(..recent.from) {
        match stretches.last_mut() {
            Some(last) if step <= last.to + NEIGHBOURHOOD => last.to = step,
            _ => stretches.push(Stretch { from: step, to: step }),
        }
    }
    stretches.push(recent);
    stretches
}

/// A node's own action has no box to highlight, so its causes and the messages that it sends stand for it.
fn around_sending(history: &History, step: usize) -> Causes {
    let record = Record::new(history);
    if !matches!(history.at(step).event().map(Event::bare), Some(Event::Act(..))) {
        return Causes::default();
    }
    let mut causes = Causes::of_step(history, step);
    for later in step + 1..=history.position() {
        if record.consumed(later).is_some_and(|packet| record.sending(packet) == step) {
            causes.extend(&Causes::only(history, later));
        }
    }
    causes
}
