//! Says in a sentence or two what a change does to the outcome.

use super::outcome::{Outcome, result_of};
use crate::View;
use check::continuation::{Ending, Horizon, Remedy, able_leaders, waiting_nodes};
use protocol::{NodeId, NodeSet, Observation, Set, Setup};
use sim::{Cutoff, History, Report, Time, World};
use text::{Terms, grouped, milliseconds, say};

/// The number of values that a sentence lists.
const VALUES_SHOWN: usize = 6;

/// What becomes of a run under a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Same,
    SameAfterRetry,
    Different,
    Blocked,
    Undecided,
    Unsafe,
}

/// A run with its cursor at the end of its continuation.
pub(super) struct Played<'a> {
    pub history: &'a History,
    /// The number of steps before the continuation.
    pub replayed: usize,
    pub ending: Ending,
    pub outcome: &'a Outcome,
    pub terms: Terms,
}

impl Played<'_> {
    pub fn names(&self, nodes: NodeSet) -> String {
        View::of(self.history, self.terms).notation().nodes(nodes.iter())
    }

    fn leaders(&self) -> String {
        self.names(able_leaders(self.history.world()))
    }

    pub fn setup(&self) -> &Setup {
        self.history.world().setup()
    }

    /// The names of the nodes that have ever learned a value.
    fn informed(&self) -> Set<&str> {
        let learns =
            |report: &Report| report.observations.iter().any(|it| matches!(it, Observation::Learned(_)));
        let steps = self.history.steps().filter(|&(position, _)| learns(self.history.report_at(position)));
        steps.filter_map(|(_, step)| Some(self.setup().name(step.place()?))).collect()
    }

    /// Names the running proposers that learn the result only in the original. The result alone would hide that.
    fn uninformed_proposers(&self, original: &Played<'_>) -> Option<String> {
        let world = self.history.world();
        let [now, before] = [self, original].map(Played::informed);
        let misses_it = |&node: &NodeId| {
            let name = self.setup().name(node);
            before.contains(name) && !now.contains(name) && !world.is_down(node)
        };
        let nodes: NodeSet = self.setup().proposers().filter(misses_it).collect();
        let args = [("nodes", self.names(nodes).into()), ("count", nodes.len().into())];
        (!nodes.is_empty()).then(|| say("what-if-uninformed", &args))
    }

    /// The time at which the result was complete.
    fn decided_at(&self) -> Option<Time> {
        let line = self.history.line();
        let world = |id| &self.history.moment(id).world;
        let first = line.partition_point(|&id| result_of(world(id)).len() < self.outcome.result.len());
        world(*line.get(first)?).time()
    }

    /// Says why the run has not done its job, or else when it did.
    pub fn status(&self) -> Option<String> {
        let limit = |cutoff: Cutoff, limit: String| {
            say("cutoff", &[("kind", <&str>::from(cutoff).into()), ("limit", limit.into())])
        };
        Some(match self.ending {
            Ending::Served => {
                say("what-if-decided-at", &[("time", milliseconds(self.decided_at()?.0).into())])
            }
            Ending::Blocked(remedy) => say("what-if-blocked", &[("remedy", self.remedy_text(remedy).into())]),
            Ending::Stuck => say("what-if-stuck", &[]),
            Ending::Undecided(horizon) => {
                let limit = match horizon {
                    Horizon::Time(time) => limit(Cutoff::Time, milliseconds(time.0)),
                    Horizon::Steps(count) => limit(Cutoff::Steps, grouped(count.into())),
                    Horizon::Messages(count) => limit(Cutoff::Messages, grouped(count.into())),
                    Horizon::Rounds(count) => say("what-if-after-rounds", &[("count", count.into())]),
                };
                let key =
                    if self.outcome.result.is_empty() { "what-if-undecided" } else { "what-if-unfinished" };
                say(key, &[("limit", limit.into())])
            }
        })
    }

    fn remedy_text(&self, remedy: Remedy) -> String {
        let about = |key, count: u32, nodes| {
            say(key, &[("count", count.into()), ("nodes", self.names(nodes).into())])
        };
        let with_heal =
            |word, other| [self.remedy_text(Remedy::Heal), say(word, &[]), self.remedy_text(other)].join(" ");
        match remedy {
            Remedy::Release => say("what-if-until-release", &[]),
            Remedy::Heal => say("what-if-until-heal", &[]),
            Remedy::Restart(count, nodes) if count == nodes.len() => {
                about("what-if-until-restart", count, nodes)
            }
            Remedy::Restart(count, nodes) => about("what-if-until-some-restart", count, nodes),
            Remedy::HealOrRestart(nodes) => with_heal("what-if-or", Remedy::Restart(1, nodes)),
            Remedy::HealAndRestart(nodes) => with_heal("what-if-and", Remedy::Restart(nodes.len(), nodes)),
            Remedy::Ballot(nodes) => about("what-if-until-ballot", nodes.len(), nodes),
            Remedy::Request => say("what-if-until-request", &[]),
        }
    }
}

/// Returns the verdict, the sentence that states it, and sentences on how the changed run gets there.
pub(super) fn compare(original: &Played<'_>, changed: &Played<'_>) -> (Verdict, String, Vec<String>) {
    let before = &original.outcome.result;
    let after = &changed.outcome.result;
    let retries = changed.further_retries(original);
    let was_unsafe = original.outcome.violation.is_some();
    // In Raft, an old entry waits for the next request. Losing that entry is no progress.
    let only_lacked_request = original.ending == Ending::Blocked(Remedy::Request)
        && changed.history.world().served() <= original.history.world().served();
    let is_stopped = changed.ending != Ending::Served;
    let has_other_leader = changed.leaders() != original.leaders()
        && [original, changed].iter().all(|run| !run.leaders().is_empty());
    let (verdict, text) = if changed.outcome.violation.is_some() {
        (Verdict::Unsafe, say(if was_unsafe { "what-if-still-unsafe" } else { "what-if-unsafe" }, &[]))
    } else if is_stopped {
        let verdict = if matches!(changed.ending, Ending::Undecided(_)) {
            Verdict::Undecided
        } else {
            Verdict::Blocked
        };
        return (verdict, changed.status().unwrap_or_default(), explain_stop(original, changed));
    } else if was_unsafe {
        (Verdict::Different, say("what-if-no-violation", &[]))
    } else if before != after {
        (Verdict::Different, difference(changed.history.world(), before, after))
    } else if original.ending != Ending::Served && !only_lacked_request {
        (Verdict::Different, say("what-if-unblocked", &[]))
    } else if after.is_empty() && has_other_leader {
        let leaders = [("after", changed.leaders().into()), ("before", original.leaders().into())];
        (Verdict::Different, say("what-if-other-leader", &leaders))
    } else if retries.is_empty() {
        let takeover =
            has_other_leader.then(|| say("what-if-takes-over", &[("nodes", changed.leaders().into())]));
        let caveats = takeover.into_iter().chain(changed.uninformed_proposers(original));
        return (Verdict::Same, say("what-if-same", &[]), caveats.collect());
    } else {
        (Verdict::SameAfterRetry, say("what-if-same-after-retry", &[]))
    };
    (verdict, text, retries)
}

/// Says who waits in a run that has not done its job, and how it compares with the original so far.
fn explain_stop(original: &Played<'_>, changed: &Played<'_>) -> Vec<String> {
    let before = &original.outcome.result;
    let after = &changed.outcome.result;
    let world = changed.history.world();
    let waiting = Some(waiting_nodes(world)).filter(|nodes| !nodes.is_empty());
    let waiting = waiting.map(|nodes| say("what-if-waiting", &[("nodes", changed.names(nodes).into())]));
    let comparison = if before == after {
        (original.status() == changed.status()).then(|| say("what-if-stopped-anyway", &[]))
    } else {
        after.iter().any(|value| !before.contains(value)).then(|| difference(world, before, after))
    };
    let contention = changed.contention().filter(|_| matches!(changed.ending, Ending::Undecided(_)));
    [comparison, contention, waiting].into_iter().flatten().collect()
}

fn difference(world: &World, before: &[String], after: &[String]) -> String {
    let common = before.iter().zip(after).take_while(|(a, b)| a == b).count();
    let mut missing = before[common..].to_vec();
    let mut added = Vec::new();
    for value in &after[common..] {
        match missing.iter().position(|other| other == value) {
            Some(index) => drop(missing.remove(index)),
            None => added.push(value.clone()),
        }
    }
    let instead = |key| {
        say(key, &[("after", listed(&after[common..]).into()), ("before", listed(&before[common..]).into())])
    };
    match (missing.is_empty(), added.is_empty()) {
        (true, true) => instead("what-if-other-order"),
        (true, false) => say("what-if-added", &[("values", listed(&added).into())]),
        (false, true) => say("what-if-missing", &[("values", listed(&missing).into())]),
        (false, false) if world.ledger().decisions.is_empty() => instead("what-if-other-value"),
        (false, false) => instead("what-if-other-decision"),
    }
}

pub(super) fn listed(values: &[String]) -> String {
    let shown = values.iter().take(VALUES_SHOWN).map(String::as_str);
    shown.chain((values.len() > VALUES_SHOWN).then_some("…")).collect::<Vec<_>>().join(", ")
}
