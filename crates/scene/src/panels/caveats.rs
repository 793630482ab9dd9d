//! Caveats on a run or verdict: disabled rules, and faults that the search does not explore.

use crate::{View, rule_name};
use check::{Bounds, Coverage, Milestone, Property, checks, judge, judged_properties};
use protocol::{Numbering, Setup};
use sim::{BallotLog, EarlyExpiry, History, World};
use text::{Label as _, Vocabulary};
use text::{Notation, has, say};

/// Settings that choose a scenario or a notation, or that add a mechanism. All other choices change a rule.
pub(crate) const NOT_RULES: [&str; 15] = [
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
    "timeouts",
];

/// The options that never break safety, whatever protocol they depart from. `tests/check/matrix.rs` checks them.
const HARMLESS: [(&str, &str); 25] = [
    ("accept", "at-least"),
    ("accepting", "keeps-highest"),
    ("execute", "commit"),
    ("execute", "learns"),
    ("instances", "many"),
    ("instances", "one"),
    ("keep-decisions", "no"),
    ("keep-leader-proposals", "yes"),
    ("keep-requests", "yes"),
    ("leaders", "rounds"),
    ("learns", "yes"),
    ("no-ops", "yes"),
    ("one-at-a-time", "no"),
    ("one-at-a-time", "yes"),
    ("order", "leader"),
    ("phase-1", "every-slot"),
    ("promises", "accepted"),
    ("pvalues", "latest"),
    ("reads", "confirmed"),
    ("reads", "lease"),
    ("repeats", "promised"),
    ("sequence-numbers", "yes"),
    ("takeover", "never"),
    ("takeover", "prepare"),
    ("wait", "yes"),
];

/// Further options that are safe in these protocols, as long as no other rule changes.
const HARMLESS_ALONE: [(&str, &str, &[&str]); 5] = [
    (
        "conflict",
        "last",
        &[
            "retransmit",
            "retrans-accept",
            "leader-change",
            "all-to-all-learn",
            "await-commit",
            "multi-paxos",
            "paxos",
        ],
    ),
    ("leaders", "named", &["retransmit", "retrans-accept", "leader-change"]),
    ("learns", "no", &["retransmit"]),
    ("takeover", "lead", &["wait-for-learn"]),
    ("wait", "no", &["all-to-all-learn", "multi-paxos", "paxos"]),
];

/// A rule in which a cluster differs from its protocol.
enum Change {
    /// The name of a rule that is switched off.
    Off(String),
    /// The names of a setting and of its option.
    Set(String, String),
}

/// Returns the changes, each with whether it is harmless. They do not include errata and quorum sizes.
fn changes(setup: &Setup) -> Vec<(Change, bool)> {
    let rules = unusual_rules(setup);
    let is_alone = rules.len() == 1;
    let mut found = Vec::new();
    for (key, option) in rules {
        let is_harmless = HARMLESS.contains(&(key, option.as_str()))
            || (is_alone && is_harmless_alone(setup, key, &option));
        if let Some(change) = describe_change(setup, key, option) {
            found.push((change, is_harmless));
        }
    }
    found
}

/// Returns the key and option of each rule that is not set as usual for the protocol, apart from errata.
fn unusual_rules(setup: &Setup) -> Vec<(&'static str, String)> {
    let Some(protocol) = Setup::usual(setup.key()) else { return Vec::new() };
    let usual = protocol.all_settings();
    let defaults = setup.cluster().optional_settings();
    let errata = setup.errata();
    let is_erratum = |key: &str| errata.iter().any(|erratum| erratum.setting().0 == key);
    let is_rule = |key: &str| !NOT_RULES.contains(&key) && !setup.cluster().options(key).is_empty();
    let mut rules = setup.all_settings();
    rules.retain(|setting| !usual.contains(setting) && !defaults.contains(setting));
    rules.retain(|&(key, _)| !is_erratum(key) && is_rule(key));
    rules
}

fn is_harmless_alone(setup: &Setup, key: &str, option: &str) -> bool {
    HARMLESS_ALONE.iter().any(|&(safe_key, safe_option, protocols)| {
        safe_key == key && safe_option == option && protocols.contains(&setup.key())
    })
}

/// Puts a setting into words. Returns `None` for a named rule that is in force, as it needs no caveat.
fn describe_change(setup: &Setup, key: &str, option: String) -> Option<Change> {
    let standard = setup.cluster().options(key).first()?;
    if let Some(rule) = rule_name(setup, key) {
        return (option != *standard).then_some(Change::Off(rule));
    }
    let label = format!("option-{key}-{option}");
    let option_name = if has(&label) { say(&label, &[]) } else { option };
    Some(Change::Set(say(&format!("cluster-{key}"), &[]), option_name))
}

/// Tells a student which settings make a run unsafe; empty if none does.
pub fn unsafe_rules(setup: &Setup) -> String {
    let reasons = unsafe_reasons(setup).join("; ");
    if reasons.is_empty() { reasons } else { say("unsafe-notice", &[("reasons", reasons.into())]) }
}

pub(super) fn unsafe_reasons(setup: &Setup) -> Vec<String> {
    let describe = |change| match change {
        Change::Off(rule) => say("unsafe-off", &[("rule", rule.into())]),
        Change::Set(setting, option) if option == "no" => say("unsafe-off", &[("rule", setting.into())]),
        Change::Set(setting, option) => {
            say("unsafe-set", &[("setting", setting.into()), ("option", option.into())])
        }
    };
    let bugs = errata_names(setup).into_iter().map(|bug| say("unsafe-bug", &[("bug", bug.into())]));
    let rules = changes(setup)
        .into_iter()
        .filter(|(_, is_harmless)| !is_harmless)
        .map(|(change, _)| describe(change));
    let quorums = setup.quorums().filter(|quorums| !quorums.meet()).map(|_| say("unsafe-quorums", &[]));
    bugs.chain(rules).chain(quorums).collect()
}

/// If a property is violated, names the unsafe rules or the broken assumption that allow that.
pub fn violation_cause(view: &View<'_>) -> Option<String> {
    let rules = unsafe_rules(view.setup());
    let shares_ballot = view.setup().first_slot().is_none()
        && view.setup().numbering() == Numbering::Plain
        && view.world.ledger().issued.twins.is_some();
    let cause = if view.world.has_lost_disk() {
        format!("{rules} {}", say("unsafe-disk", &[])).trim().to_owned()
    } else if let Some(expiry) = blamed_expiry(view.world) {
        format!("{rules} {}.", early_expiry_words(&view.notation(), expiry)).trim().to_owned()
    } else if rules.is_empty() && shares_ballot {
        say("unsafe-ballot", &[])
    } else {
        rules
    };
    let is_violated = |property| judge(property, view.world).is_violated();
    (!cause.is_empty() && !view.is_secret && judged_properties(view.world).any(is_violated)).then_some(cause)
}

/// A grant that has ended early can explain only a stale read.
pub(crate) fn blamed_expiry(world: &World) -> Option<EarlyExpiry> {
    world.early_expiry().filter(|_| judge(Property::Linearizable, world).is_violated())
}

pub(crate) fn early_expiry_words(notation: &Notation<'_>, expiry: EarlyExpiry) -> String {
    let args =
        [("server", notation.node(expiry.server).into()), ("leader", notation.node(expiry.leader).into())];
    say("unsafe-clock", &args)
}

/// Returns a warning if the last step ended a grant too early.
pub fn early_expiry_notice(view: &View<'_>) -> Option<String> {
    let expiry = view.world.early_expiry().filter(|expiry| expiry.step == view.world.steps())?;
    Some(format!("{}.", early_expiry_words(&view.notation(), expiry)))
}

/// Says what a search, or a continuation without time, assumes about the clocks; empty if nothing.
pub fn clock_assumption(setup: &Setup) -> String {
    if setup.cluster().has_leases() { say("caveat-lease-order", &[]) } else { String::new() }
}

/// Names every rule in which a cluster differs from its protocol; empty if there is none.
pub fn changed_rules(setup: &Setup) -> String {
    let mut off = Vec::new();
    let mut changed = Vec::new();
    for (change, _) in changes(setup) {
        match change {
            Change::Off(rule) => off.push(rule),
            Change::Set(setting, option) => changed.push(format!("{setting} ({option})")),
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
pub fn shared_ballot_notice(history: &History) -> Option<String> {
    let world = history.world();
    let line = &history.line()[..=history.position()];
    let last = history.moment(history.cursor()).step.as_deref()?;
    if world.setup().numbering() != Numbering::Plain || last.event.message().is_some() {
        return None;
    }
    let mut ballots = BallotLog::default();
    let mut shared = None;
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
    setup.errata().into_iter().map(|erratum| erratum.label()).collect()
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
        (Milestone::Choice, 0) => setup.say("coverage-no-choice", &[]),
        (Milestone::Choice, count) if has_log => setup.say("coverage-slots", &slots(count)),
        (Milestone::Choice, _) => setup.say("coverage-choice", &[]),
        (Milestone::Decision, 0) => setup.say("coverage-no-decision", &[]),
        (Milestone::Decision, _) => setup.say("coverage-decision", &[]),
        (Milestone::Execution, 0) => setup.say("coverage-no-execution", &[]),
        (Milestone::Execution, count) => setup.say("coverage-execution", &slots(count)),
    });
    let change = coverage.can_change_leader.then(|| {
        match (coverage.slots_with_leader_change, checks(setup).has_leader) {
            (None, true) => setup.say("coverage-no-change", &[]),
            (None, false) => setup.say("coverage-no-rival", &[]),
            (Some(count @ 1..), true) if has_log => setup.say("coverage-change-slots", &slots(count)),
            (Some(_), true) => setup.say("coverage-change", &[]),
            (Some(_), false) => setup.say("coverage-rival", &[]),
        }
    });
    result.into_iter().chain(change).collect::<Vec<_>>().join(" ")
}
