//! A protocol's pseudo-code, compared line by line with the base protocol that it modifies.

use crate::View;
use crate::alignment::{Aligned, align};
use crate::protocols::depiction;
use protocol::Setup;
use text::{code_lines, phrase, say};

/// The rules of a protocol and of its base protocol, if any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleSheet {
    /// The protocol's name.
    pub title: String,
    /// The base protocol's name, if there is one.
    pub before: Option<String>,
    /// The lines of both protocols, aligned.
    pub rows: Vec<RuleRow>,
}

/// A row of the comparison. One side is `None` if only the other protocol has the line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleRow {
    /// The line in the base protocol.
    pub old: Option<&'static str>,
    /// The line in the running protocol.
    pub new: Option<&'static str>,
    /// Whether the last step applied this line's rule.
    pub is_applied: bool,
}

/// A line of pseudo-code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CodeLine {
    pub text: &'static str,
    /// The keys of the rules that the line describes, separated by spaces.
    keys: &'static str,
}

impl CodeLine {
    pub fn implements(self, rule: &str) -> bool {
        self.keys.split(' ').any(|key| key == rule)
    }
}

/// Returns the running protocol's rules, or `None` if it has no pseudo-code.
pub fn rule_sheet(view: &View<'_>) -> Option<RuleSheet> {
    let (new, base) = pseudocode_for(view.setup())?;
    let old = base.and_then(section).map_or_default(|(lines, _)| lines);
    let applied: Vec<&str> =
        view.step.map_or_default(|step| step.rules.iter().map(|(_, rule)| rule.key()).collect());
    let rows = side_by_side(&old, &new).into_iter().map(|(old, new)| RuleRow {
        old: old.map(|line| line.text),
        new: new.map(|line| line.text),
        is_applied: new.is_some_and(|line| applied.iter().any(|rule| line.implements(rule))),
    });
    let name = |key: &str| say(&format!("protocol-{key}"), &[]);
    let title = depiction(view.setup())
        .pseudocode()
        .title_key
        .map_or_else(|| name(view.setup().key()), |key| say(key, &[]));
    Some(RuleSheet { title, before: base.map(name), rows: rows.collect() })
}

/// Returns the key of a protocol's base protocol, if any.
pub(crate) fn base_protocol(key: &str) -> Option<&'static str> {
    section(key)?.1
}

/// Returns the lines added (`true`) and removed (`false`) relative to the base protocol, in order.
pub(crate) fn changed_lines(key: &str) -> Vec<(&'static str, bool)> {
    let Some((new, base)) = section(key) else { return Vec::new() };
    let old = base.and_then(section).map_or_default(|(lines, _)| lines);
    let changed = |row: (Option<CodeLine>, Option<CodeLine>)| match row {
        (Some(line), None) => Some((line.text, false)),
        (None, Some(line)) => Some((line.text, true)),
        _ => None,
    };
    side_by_side(&old, &new).into_iter().filter_map(changed).collect()
}

/// Returns the pseudo-code for a cluster's settings, and its base protocol.
fn pseudocode_for(setup: &Setup) -> Option<(Vec<CodeLine>, Option<&'static str>)> {
    let code = depiction(setup).pseudocode();
    let (mut lines, base) = section(code.section)?;
    if let Some(appendix) = code.appendix {
        lines.extend(section(appendix)?.0);
    }
    Some((lines, base))
}

/// Returns the lines of a section of the pseudo-code file. Empty if the section is missing or the file has not loaded.
pub(crate) fn lines_of(key: &str) -> Vec<&'static str> {
    section(key).map_or_default(|(lines, _)| lines.into_iter().map(|line| line.text).collect())
}

/// Returns a protocol's pseudo-code and its base protocol.
pub(super) fn section(key: &str) -> Option<(Vec<CodeLine>, Option<&'static str>)> {
    let mut lines = code_lines().skip_while(|line| parse_header(line).is_none_or(|(found, _)| found != key));
    let (_, base) = parse_header(lines.next()?)?;
    let lines = lines.take_while(|line| parse_header(line).is_none()).filter(|line| !line.is_empty());
    let line = |line: &'static str| {
        let (text, keys) = line.split_once('@').unwrap_or((line, ""));
        let text = text.trim_end();
        CodeLine { text: phrase(text).unwrap_or(text), keys }
    };
    Some((lines.map(line).collect(), base))
}

/// Parses a section header: `[key]` or `[key] after key`.
fn parse_header(line: &'static str) -> Option<(&'static str, Option<&'static str>)> {
    let (key, rest) = line.strip_prefix('[')?.split_once(']')?;
    Some((key, rest.strip_prefix(" after ")))
}

fn side_by_side(old: &[CodeLine], new: &[CodeLine]) -> Vec<(Option<CodeLine>, Option<CodeLine>)> {
    let row = |aligned| match aligned {
        Aligned::Old(i) => (Some(old[i]), None),
        Aligned::New(j) => (None, Some(new[j])),
        Aligned::Both(i, j) => (Some(old[i]), Some(new[j])),
    };
    let [before, after] = [old, new].map(|lines| lines.iter().map(|line| &line.text).collect::<Vec<_>>());
    align(&before, &after).into_iter().map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::ladder::Rung;
    use protocol::{NodeId, Rule, Value};
    use sim::{Event, RandomSchedule, Schedule, World};
    use std::collections::BTreeSet;
    use std::rc::Rc;

    /// The minimum and maximum number of seeds per rung. Runs stop early once every cited rule has been applied.
    const SEEDS_MIN: u64 = 12;
    const SEEDS_MAX: u64 = 400;

    /// Returns the keys of the rules that a protocol's pseudo-code cites, if it has any.
    fn cited_rules(setup: &Setup) -> Option<Vec<&'static str>> {
        let (lines, _) = pseudocode_for(setup)?;
        Some(lines.iter().flat_map(|line| line.keys.split_whitespace()).collect())
    }

    #[test]
    fn every_protocol_has_pseudocode_that_cites_known_rules() {
        let known: Vec<&str> = Rule::keys().collect();
        for key in Setup::KEYS {
            let setup = Setup::usual(key).expect("a known protocol");
            let cited = cited_rules(&setup).unwrap_or_else(|| panic!("{key} has no rules"));
            for rule in cited {
                assert!(known.contains(&rule), "{key} cites {rule}");
            }
        }
    }

    /// Returns a protocol's default cluster with some settings overridden.
    fn setup(key: &str, settings: &[(&str, &str)]) -> Rc<Setup> {
        let mut setup = Setup::usual(key).expect("a known protocol");
        for (name, option) in settings {
            setup.cluster_mut().set(name, option).expect("a valid setting");
        }
        Rc::new(setup)
    }

    /// Returns the rules applied in a random run with a few scripted requests.
    fn applied(
        setup: &Rc<Setup>,
        mut requests: Vec<Event>,
        schedule: &Schedule,
        steps: u32,
    ) -> Vec<&'static str> {
        let mut world = World::new(Rc::clone(setup));
        requests.retain(|event| world.check(event).is_ok());
        let mut keys = Vec::new();
        for _ in 0..steps {
            let Some(event) = requests.pop().or_else(|| schedule.next(&world)) else { break };
            let step = world.apply(&event).expect("the event is enabled");
            keys.extend(step.rules.iter().map(|(_, rule)| rule.key()));
        }
        keys
    }

    #[test]
    fn pseudocode_cites_every_applied_rule() {
        let variants = [
            ("election", [("drives", "paxos")]),
            ("bank", [("order", "arrival")]),
            ("three-phase-commit", [("termination", "yes")]),
        ];
        let variants = variants.iter().map(|(key, settings)| setup(key, settings));
        for setup in Setup::KEYS.into_iter().map(|key| setup(key, &[])).chain(variants) {
            let cited = cited_rules(&setup).expect("the protocol has pseudo-code");
            for seed in 0..60 {
                let schedule = Schedule::Random(RandomSchedule::stormy(seed));
                // Clients send requests wherever they can, including invalid commands.
                let values = ["Withdraw $80", "Withdraw $30", "all"].map(Value::new);
                let requests = values.map(|value| Event::Request(NodeId(1), value)).to_vec();
                for rule in applied(&setup, requests, &schedule, 120) {
                    assert!(cited.contains(&rule), "{}: no line cites {rule}", setup.key());
                }
            }
        }
    }

    /// The settings to test on each rung: the defaults with more requests, the last of two conflicting accepts winning,
    /// no adoption, and the most permissive options.
    const SETTINGS: [&[(&str, &str)]; 5] = [
        &[("requests", "3")],
        &[("requests", "3"), ("conflict", "last")],
        &[("requests", "3"), ("adoption", "own")],
        &[("requests", "3"), ("one-at-a-time", "no"), ("instances", "many")],
        &[
            ("requests", "3"),
            ("one-at-a-time", "no"),
            ("instances", "many"),
            ("servers", "3"),
            ("promises", "empty"),
        ],
    ];

    /// Returns the rules applied on a rung in a random run with faults. Some seeds also inject a request that a client
    /// will send as well.
    fn applied_under_faults(key: &str, settings: &[(&str, &str)], seed: u64) -> Vec<&'static str> {
        let setup = setup(key, settings);
        let client = setup.nodes().last().expect("a client");
        let manual_request = |node| Event::Request(node, Value::new("m1"));
        let requests = if seed.is_multiple_of(3) {
            vec![manual_request(NodeId(0)), manual_request(client)]
        } else {
            Vec::new()
        };
        let patience = if seed.is_multiple_of(2) { 8 } else { 30 };
        let schedule = Schedule::Random(RandomSchedule { patience, ..RandomSchedule::stormy(seed) });
        applied(&setup, requests, &schedule, 200)
    }

    #[test]
    fn ladder_pseudocode_cites_exactly_the_reachable_rules() {
        for (key, _) in Rung::ALL {
            let cited: BTreeSet<_> =
                cited_rules(&setup(key, &[])).expect("the rung has pseudo-code").into_iter().collect();
            let mut happened = BTreeSet::new();
            for seed in 0..SEEDS_MAX {
                happened
                    .extend(SETTINGS.iter().flat_map(|settings| applied_under_faults(key, settings, seed)));
                if seed >= SEEDS_MIN && happened.is_superset(&cited) {
                    break;
                }
            }
            assert_eq!(happened, cited, "{key}");
        }
    }

    #[test]
    fn changed_lines_appear_on_one_side_only() {
        let line = |text| CodeLine { text, keys: "" };
        let old = [line("a"), line("b"), line("c")];
        let new = [line("a"), line("c"), line("d")];
        let rows = side_by_side(&old, &new);
        let texts: Vec<_> =
            rows.iter().map(|(old, new)| (old.map(|l| l.text), new.map(|l| l.text))).collect();
        let expected = [(Some("a"), Some("a")), (Some("b"), None), (Some("c"), Some("c")), (None, Some("d"))];
        assert_eq!(texts, expected);
    }
}
