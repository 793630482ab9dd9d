//! A run under the changes that have been made to it so far.

use super::answer::first_violating_position;
use super::question::Heading;
use super::{Answer, Change, Changes, Outcome};
use crate::View;
use crate::diagram::{Diagram, Ghost};
use crate::panels::departures::{departures, is_within_model};
use check::continuation::Completed;
use sim::replay::{Arrival, Replay};
use sim::{Event, History, MsgId, Notice, Step};
use std::cell::OnceCell;
use std::rc::Rc;
use text::quote::shortened;
use text::{Terms, say};

#[derive(Clone, Debug)]
pub struct Past {
    original: Rc<Original>,
    pub changes: Changes,
    pub terms: Terms,
    /// `None` while there is no change.
    changed: Option<Rc<Changed>>,
    /// Why each change that was asked for, but is not among `changes`, cannot be played.
    pub refusals: Vec<String>,
}

#[derive(Debug)]
struct Original {
    run: History,
    completed: OnceCell<Completed>,
}

#[derive(Debug)]
struct Changed {
    completed: Completed,
    /// The replay, with its cursor at the end of the continuation.
    whole: History,
    shown: History,
}

/// A state belongs to one moment of one run, so its address identifies the steps that led to it.
impl PartialEq for Past {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(self.run().world(), other.run().world())
            && self.changes == other.changes
            && self.terms == other.terms
    }
}

/// A proposer that has lost a duel tries again. If that changes nothing, it would only push the answer off the diagram.
fn without_idle_retries(replay: &Replay, whole: &History) -> History {
    let arrivals = replay.arrivals.iter().filter_map(|arrival| arrival.position);
    let mut continuation = whole.steps().skip(arrivals.fold(replay.history.position(), usize::max));
    let retry =
        continuation.find(|(_, step)| matches!(step.event, Event::Fire(..))).map(|(position, _)| position);
    let outcome = |history: &History| Outcome::of(&View::of(history, Terms::Standard), history.world());
    let mut earlier = whole.clone();
    earlier.seek(retry.map_or(usize::MAX, |position| position - 1));
    let is_decided =
        earlier.world().setup().first_slot().is_none() && !earlier.world().ledger().chosen.is_empty();
    if is_decided && outcome(&earlier) == outcome(whole) { earlier } else { whole.clone() }
}

/// Says that changes do not apply to a run. They may come from a link, and be of any length.
pub fn not_applicable(changes: &str) -> String {
    say("what-if-not-applicable", &[("change", shortened(changes).into())])
}

impl Past {
    /// Takes a run up to its cursor.
    pub fn of(mut run: History, terms: Terms) -> Self {
        run.leave_line();
        Past {
            original: Rc::new(Original { run, completed: OnceCell::new() }),
            changes: Changes::default(),
            terms,
            changed: None,
            refusals: Vec::new(),
        }
    }

    pub fn run(&self) -> &History {
        &self.original.run
    }

    /// The run to draw: the replay with its continuation, or else the original.
    pub fn shown(&self) -> &History {
        self.changed.as_ref().map_or(self.run(), |changed| &changed.shown)
    }

    /// The original and the replay, each played to the end that the answer describes.
    pub fn compared(&self) -> Option<[History; 2]> {
        Some([self.completed().whole(), self.changed.as_ref()?.whole.clone()])
    }

    pub fn replay(&self) -> Option<&Replay> {
        self.changed.as_ref().map(|changed| &changed.completed.replay)
    }

    fn completed(&self) -> &Completed {
        self.original.completed.get_or_init(|| Completed::of(self.run()))
    }

    fn heading(&self) -> Option<Heading<'_>> {
        let Changed { completed, whole, .. } = self.changed.as_deref()?;
        Some(Heading {
            run: self.run(),
            replay: &completed.replay,
            whole,
            changes: &self.changes,
            terms: self.terms,
        })
    }

    /// Words one of the changes, as the replay has played it.
    pub fn clause(&self, change: &Change) -> String {
        self.heading().map_or_default(|heading| heading.clause(change))
    }

    pub fn answer(&self) -> Option<Answer> {
        Some(Answer::new(self.completed(), &self.changed.as_ref()?.completed, &self.heading()?))
    }

    /// Whether the replay leaves the protocol's rules or failure model in a way that the original does not.
    pub fn has_new_departure(&self) -> bool {
        let Some(changed) = &self.changed else { return false };
        let old = departures(&self.completed().whole());
        departures(&changed.whole).iter().any(|new| !old.iter().any(|old| old.is_like(new)))
    }

    /// Whether the replay leaves the protocol's rules or failure model, and yet violates no safety property.
    pub fn is_lucky(&self) -> bool {
        let whole = self.changed.as_ref().map(|changed| &changed.whole);
        whole.is_some_and(|whole| !is_within_model(whole) && first_violating_position(whole).is_none())
    }

    /// Returns the run under other changes, or `None` if one does not apply to it. Those that the replay cannot play are
    /// left out, and explained in `refusals`.
    pub fn under(&self, mut changes: Changes) -> Option<Past> {
        let mut refusals = Vec::new();
        loop {
            let past = self.replayed(changes.clone())?;
            let Some((change, refusal)) = past.first_refusal() else {
                return Some(Past { refusals, ..past });
            };
            changes = changes.except(change);
            refusals.push(refusal);
        }
    }

    fn replayed(&self, changes: Changes) -> Option<Past> {
        let completed = if changes.is_empty() { None } else { Some(self.completed().under(&changes)?) };
        let replay = completed.map(|completed| {
            let whole = completed.whole();
            Rc::new(Changed { shown: without_idle_retries(&completed.replay, &whole), whole, completed })
        });
        Some(Past { changes, changed: replay, ..self.clone() })
    }

    /// Returns the latest change that the replay has not played, with the reason.
    fn first_refusal(&self) -> Option<(&Change, String)> {
        let heading = self.heading()?;
        self.changes.iter().rev().find_map(|change| {
            let obstacle = heading.replay.obstacle(self.run(), change)?;
            Some((change, heading.refusal(change, obstacle)))
        })
    }

    /// Adds a change, or says why that is impossible. Choosing what the run did anyway takes back the earlier change to
    /// that.
    pub fn with(&self, change: &Change) -> Result<Past, String> {
        let without = self.changes.without(change);
        let with = self.changes.with(change);
        let is_as_it_was = match *change {
            Change::Settings(_) => with.cluster(self.run()) == without.cluster(self.run()),
            Change::Move(id, after) => self.run().journey(id).is_some_and(|(packet, end)| {
                let lane = || self.run().steps_at(packet.to);
                end.is_some()
                    && [lane().rfind(|&at| at <= after), lane().find(|&at| at > after)].contains(&end)
            }),
            _ => false,
        };
        let changes = if is_as_it_was && without != self.changes { without } else { with };
        let past = self.replayed(changes).ok_or_else(|| not_applicable(&change.to_string()))?;
        match past.first_refusal() {
            Some((_, refusal)) => Err(refusal),
            None => Ok(Past { refusals: Vec::new(), ..past }),
        }
    }

    /// The old places of the moved arrivals.
    pub fn ghosts(&self) -> Vec<Ghost> {
        let Some(replay) = self.replay() else { return Vec::new() };
        let ghost = |arrival: &Arrival| {
            let end = self.run().journey(arrival.original)?.1?;
            self.run().at(end).step.as_ref()?.place().filter(|_| !arrival.is_copy)?;
            Some(Ghost { message: arrival.message?, after: replay.steps[end - 1].position })
        };
        replay.arrivals.iter().filter_map(ghost).collect()
    }

    /// The steps of the shown run that make the changes, and then the first one that goes differently because of them.
    pub fn changed_steps(&self) -> Vec<usize> {
        let Some(replay) = self.replay() else { return Vec::new() };
        let shown = self.shown();
        let mut steps: Vec<usize> = replay.arrivals.iter().filter_map(|arrival| arrival.position).collect();
        for change in self.changes.iter() {
            let Some(before) = replay.fault_position(change) else { continue };
            let is_cut =
                |step: &usize| matches!(shown.at(*step).event().map(Event::bare), Some(Event::Cut(_)));
            match change {
                // The diagram draws the cuts of one isolation as a single change, at the last of them.
                Change::Isolate(..) => {
                    steps.extend((before + 1..=shown.position()).take_while(is_cut).last());
                }
                // A node crashes before it loses its disk.
                Change::Wipe(..) => steps.extend([before + 1, before + 2]),
                _ => steps.push(before + 1),
            }
        }
        let is_lost =
            |id: &MsgId| replay.originals.get(id).is_some_and(|&original| self.changes.loses(original));
        let losses = shown.steps().filter(|(_, step)| matches!(&step.event, Event::Drop(id) if is_lost(id)));
        steps.extend(losses.map(|(position, _)| position));
        steps.extend(self.first_consequence(replay, &steps));
        steps.retain(|step| (1..=shown.position()).contains(step));
        steps
    }

    /// A change shows in a step with another effect, in a message that it loses, or else in a timeout.
    fn first_consequence(&self, replay: &Replay, changes: &[usize]) -> Option<usize> {
        let after = changes.iter().min().copied().unwrap_or(0);
        let first = |is_wanted: fn(&Step) -> bool| {
            let mut later =
                self.shown().steps().skip(after).filter(|(position, _)| !changes.contains(position));
            later.find(|(_, step)| is_wanted(step)).map(|(position, _)| position)
        };
        let differing = replay.first_changed_step(self.run(), after);
        if changes.is_empty() {
            return differing.or_else(|| Some(replay.first_difference(self.run())?.position));
        }
        let loss = || first(|step| step.notice == Some(Notice::LostAtCrashedNode) || !step.lost.is_empty());
        differing.or_else(loss).or_else(|| first(|step| matches!(step.event, Event::Fire(..))))
    }

    /// The step from which a time axis shows the changes and their first consequence, if it can show them all.
    pub fn timed_start(&self) -> Option<usize> {
        let steps = self.changed_steps();
        let first = *steps.iter().min()?;
        let consumed = self.shown().at(first).step.as_ref()?.consumed.as_ref();
        let start = consumed.map_or(first, |packet| self.shown().round_of(packet).sent_at() as usize);
        Diagram::start_showing(self.shown(), start, &steps)
    }

    /// Both outcomes in one line.
    pub fn contrast(&self) -> Option<String> {
        let result = |history: &History, other: &History| {
            let outcome = Outcome::of(&View::of(history, self.terms), other.world());
            outcome.violation.or(outcome.facts.into_iter().next()).unwrap_or_default().into()
        };
        let now = &self.changed.as_ref()?.shown;
        let before = &self.completed().whole();
        Some(say("what-if-contrast", &[("before", result(before, now)), ("now", result(now, before))]))
    }
}
