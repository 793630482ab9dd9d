//! What a run has achieved, in terms that do not depend on the size of its cluster.

use crate::{View, safety};
use check::continuation::{able_leaders, settled_commands};
use check::first_violation;
use protocol::{Map, NodeSet, Outcome as Decision, Set, Value};
use sim::World;
use text::{Label as _, Vocabulary, say};

/// The number of a log's slots that are listed.
const SLOTS_SHOWN: usize = 7;

/// The state in which a run ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The first property that is violated.
    pub violation: Option<String>,
    /// What is chosen or decided, who knows it, and who leads.
    pub facts: Vec<String>,
    /// The chosen values, the decisions, or the requests in the order of the log. Two runs end alike if these are equal.
    pub result: Vec<String>,
}

impl Outcome {
    /// A long log is listed from where it differs from that of the `other` run.
    pub(super) fn of(view: &View<'_>, other: &World) -> Self {
        let safety = safety(view);
        let ledger = view.world.ledger();
        let log = settled_commands(view.world);
        let is_decided = |decision| ledger.deciders(decision).next().is_some();
        let is_unanimous =
            view.setup().nodes().all(|node| ledger.decisions.iter().any(|decision| decision.node == node));
        let result = match (is_decided(Decision::Commit), is_decided(Decision::Abort)) {
            (true, false) if is_unanimous => say("what-if-all-commit", &[]),
            (false, true) if is_unanimous => say("what-if-all-abort", &[]),
            _ if !log.is_empty() => log_summary(view, &log, &settled_commands(other)),
            _ if view.setup().first_slot().is_some() && view.setup().quorums().is_none() => {
                say("what-if-nothing-executed", &[])
            }
            _ => safety.chosen_words,
        };
        let facts = [
            Some(result).filter(|text| !text.is_empty()),
            learned_summary(view),
            first_gap(view, &log).map(|slot| say("what-if-gap", &[("slot", slot.into())])),
            view.setup().cluster().elects().then(|| leaders_summary(view)),
            safety.standstill.map(|standstill| standstill.short),
        ];
        Outcome {
            violation: first_violation(view.world)
                .map(|property| format!("{} {}", say("property-broken", &[]), property.label())),
            facts: facts.into_iter().flatten().collect(),
            result: result_of(view.world),
        }
    }
}

/// Names the nodes that have learned a value. It names their values too, unless the only chosen one is meant.
fn learned_summary(view: &View<'_>) -> Option<String> {
    let ledger = view.world.ledger();
    let mut learners: Map<&Value, NodeSet> = Map::default();
    for learning in &ledger.learned {
        learners.get_or_insert(&learning.value, NodeSet::default()).insert(learning.node);
    }
    let chosen: Set<&Value> = ledger.all_chosen().map(|proposal| &proposal.value).collect();
    let describe = |(value, nodes): (&&Value, &NodeSet)| {
        let key = if chosen.len() == 1 && chosen.contains(value) && learners.len() == 1 {
            "what-if-learned"
        } else {
            "what-if-learned-value"
        };
        say(key, &[("nodes", view.notation().nodes(nodes.iter()).into()), ("value", value.as_str().into())])
    };
    Some(learners.iter().map(describe).collect::<Vec<_>>().join(" · ")).filter(|text| !text.is_empty())
}

/// No-ops do not count, nor does a request that is chosen a second time, because neither is executed.
pub(super) fn result_of(world: &World) -> Vec<String> {
    let ledger = world.ledger();
    let mut values: Vec<Value> = match world.setup().first_slot() {
        Some(_) => settled_commands(world).into_iter().map(|(_, command)| command).collect(),
        None => ledger.all_chosen().map(|proposal| proposal.value.clone()).collect(),
    };
    let mut seen = Set::default();
    values.retain(|value| !world.setup().cluster().is_filler(value) && seen.insert(value.clone()));
    let decisions = [(Decision::Commit, "COMMIT"), (Decision::Abort, "ABORT")].into_iter();
    let decided = decisions.filter(|&(decision, _)| ledger.deciders(decision).next().is_some());
    values.iter().map(Value::to_string).chain(decided.map(|(_, name)| name.to_owned())).collect()
}

/// Returns the first open slot below a settled one.
fn first_gap(view: &View<'_>, log: &[(u32, Value)]) -> Option<u32> {
    let settled: Set<u32> = log.iter().map(|(slot, _)| *slot).collect();
    let mut slots = view.setup().first_slot()?..log.last()?.0;
    slots.find(|slot| !settled.contains(slot)).filter(|_| view.setup().quorums().is_some())
}

fn leaders_summary(view: &View<'_>) -> String {
    let able = able_leaders(view.world);
    if able.is_empty() && !view.world.leaders().is_empty() {
        return say("what-if-outranked", &[]);
    }
    say("leaders", &[("count", able.len().into()), ("nodes", view.notation().nodes(able.iter()).into())])
}

fn log_summary(view: &View<'_>, log: &[(u32, Value)], other: &[(u32, Value)]) -> String {
    let setup = view.setup();
    let common = log.iter().zip(other).take_while(|(own, other)| own == other).count();
    let hidden = log.len().saturating_sub(SLOTS_SHOWN).min(common);
    // Without gaps or conflicts, the order says it all.
    let is_plain = log.iter().zip(setup.first_slot().unwrap_or(0)..).all(|((slot, _), next)| *slot == next);
    let is_safe = setup.quorums().is_some() && first_violation(view.world).is_none();
    let entry = |(slot, command): &(u32, Value)| {
        // Without a violation, a request that is chosen twice is executed once.
        let is_repeat = is_safe
            && !setup.cluster().is_filler(command)
            && log.iter().any(|(earlier, other)| earlier < slot && other == command);
        let command = if is_repeat {
            say("what-if-repeat", &[("value", command.as_str().into())])
        } else {
            command.to_string()
        };
        let slot = setup.say("grid-slot", &[("slot", slot.to_string().into())]);
        if is_plain { command } else { format!("{command} ({slot})") }
    };
    let ellipsis = |is_needed: bool| is_needed.then(|| "…".to_owned()).into_iter();
    let shown = log[hidden..].iter().take(SLOTS_SHOWN).map(entry);
    let entries: Vec<String> =
        ellipsis(hidden > 0).chain(shown).chain(ellipsis(hidden + SLOTS_SHOWN < log.len())).collect();
    let state = setup.say(if setup.quorums().is_some() { "cell-chosen" } else { "cell-executed" }, &[]);
    format!("{state}: {}", entries.join(", "))
}
