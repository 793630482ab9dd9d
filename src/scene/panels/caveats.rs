//! Caveats on a run or verdict: disabled rules, and faults that the search does not explore.

use crate::check::{Bounds, Coverage, Milestone, checks};
use crate::protocol::{Numbering, Setup};
use crate::scene::rule_name;
use crate::sim::{BallotLog, History};
use crate::text::{has, say};

/// Settings that choose a scenario or a notation, or that add a mechanism. All other choices change a rule.
const NOT_RULES: [&str; 14] = [
    "application",
    "begins",
    "collect",
    "drives",
    "eager",
    "first-slot",
    "gaps",
    "learning",
    "notation",
    "numbers",
    "office",
    "rejections",
    "stride",
    "termination",
];

/// Names every rule in which a cluster differs from its protocol; empty if there is none.
pub fn changed_rules(setup: &Setup) -> String {
    let Some(usual) = Setup::usual(setup.key()) else { return String::new() };
    let (mut off, mut changed) = (Vec::new(), Vec::new());
    let usual = usual.all_settings();
    let errata = setup.errata();
    let is_erratum = |key: &str| errata.iter().any(|erratum| erratum.setting().0 == key);
    for (key, option) in
        setup.all_settings().into_iter().filter(|it| !usual.contains(it) && !is_erratum(it.0))
    {
        let Some(standard) = setup.cluster().options(key).first().filter(|_| !NOT_RULES.contains(&key))
        else {
            continue;
        };
        if let Some(rule) = rule_name(setup, key) {
            off.extend((option != *standard).then_some(rule));
        } else {
            let label = format!("option-{key}-{option}");
            let option = if has(&label) { say(&label, &[]) } else { option };
            changed.push(format!("{} ({option})", say(&format!("cluster-{key}"), &[])));
        }
    }
    let sentence = |key, rules: Vec<String>| {
        (!rules.is_empty()).then(|| say(key, &[("rules", rules.join("; ").into())]))
    };
    let disjoint = setup.quorums().is_some_and(|quorums| !quorums.meet());
    off.extend(disjoint.then(|| say("caveat-quorums", &[])));
    [
        sentence("caveat-bug", errata_names(setup)),
        sentence("caveat-off", off),
        sentence("caveat-changed", changed),
    ]
    .into_iter()
    .flatten()
    .collect::<Vec<_>>()
    .join(" ")
}

/// Returns the notice for a stored run that is replayed under a rule that has since been corrected.
pub fn erratum_notice(setup: &Setup) -> Option<String> {
    let bugs = errata_names(setup);
    (!bugs.is_empty()).then(|| say("erratum-notice", &[("bug", bugs.join("; ").into())]))
}

/// Returns a warning if the last step prepared a plain ballot that another proposer has used or may still use.
pub(crate) fn shared_ballot_notice(history: &History) -> Option<String> {
    let world = history.world();
    let line = &history.line()[..=history.position()];
    let last = history.moment(history.cursor()).step.as_deref()?;
    if world.setup().numbering() != Numbering::Plain || last.event.message().is_some() {
        return None;
    }
    let (mut ballots, mut shared) = (BallotLog::default(), None);
    for moment in line.iter().map(|&id| history.moment(id)) {
        shared = moment.step.as_deref().and_then(|step| ballots.record(step, &moment.world));
    }
    let shared = shared?;
    let args = [
        ("node", world.setup().name(shared.proposer).into()),
        ("owner", world.setup().name(shared.owner).into()),
        ("ballot", shared.round.to_string().into()),
        ("roles", if world.setup().apart().is_some() { "apart" } else { "together" }.into()),
    ];
    Some(say("warning-shared-ballot", &args))
}

fn errata_names(setup: &Setup) -> Vec<String> {
    setup.errata().into_iter().map(|erratum| say(&format!("erratum-{}", erratum.key()), &[])).collect()
}

/// Names the faults that cannot happen within the bounds; empty if all can.
pub fn untried_faults(bounds: &Bounds) -> String {
    let faults = Bounds::of_events().filter(|key| *key != "proposals" && bounds.get(key) == Some(0));
    let faults: Vec<String> = faults.map(|key| say(&format!("bound-{key}"), &[])).collect();
    if faults.is_empty() {
        String::new()
    } else {
        say("caveat-untried", &[("faults", faults.join(", ").into())])
    }
}

/// Describes whether any explored run chose a value and changed leader, with a warning if none did.
pub fn coverage_words(coverage: &Coverage, setup: &Setup) -> String {
    let has_log = setup.first_slot().is_some();
    let slots = |count: u32| [("slots", count.into())];
    let result = coverage.milestone.map(|milestone| match (milestone, coverage.slots) {
        (Milestone::Choice, 0) => say("coverage-no-choice", &[]),
        (Milestone::Choice, count) if has_log => say("coverage-slots", &slots(count)),
        (Milestone::Choice, _) => say("coverage-choice", &[]),
        (Milestone::Decision, 0) => say("coverage-no-decision", &[]),
        (Milestone::Decision, _) => say("coverage-decision", &[]),
        (Milestone::Execution, 0) => say("coverage-no-execution", &[]),
        (Milestone::Execution, count) => say("coverage-execution", &slots(count)),
    });
    let change = coverage.can_change_leader.then(|| {
        match (coverage.slots_with_leader_change, checks(setup).has_leader) {
            (None, true) => say("coverage-no-change", &[]),
            (None, false) => say("coverage-no-rival", &[]),
            (Some(count @ 1..), true) if has_log => say("coverage-change-slots", &slots(count)),
            (Some(_), true) => say("coverage-change", &[]),
            (Some(_), false) => say("coverage-rival", &[]),
        }
    });
    result.into_iter().chain(change).collect::<Vec<_>>().join(" ")
}
