//! The message catalogue matches the code: every key in use exists, every key is used, and every name in the core has a
//! message.

use paxoscope::check::Property;
use paxoscope::lesson::Catalogue;

use crate::common::source::{File, Kind, files, pieces};
use paxoscope::protocol::{FieldKey, MessageKind, NodeState, Phase, Role, Rule, Setup, Timer};
use paxoscope::sim::NotEnabled;
use paxoscope::text;
use std::collections::BTreeSet;

fn sources() -> Vec<File> {
    files(&["src", "crates", "cli"], &[".rs"])
}

fn keys() -> BTreeSet<String> {
    text::keys().into_iter().collect()
}

fn assert_none(violations: &[String]) {
    assert!(violations.is_empty(), "{violations:#?}");
}

#[test]
fn no_key_is_defined_twice() {
    let all = text::keys();
    let mut seen = BTreeSet::new();
    let twice: Vec<String> = all.into_iter().filter(|key| !seen.insert(key.clone())).collect();
    assert_none(&twice);
}

#[test]
fn every_key_resolves() {
    let unresolved: Vec<String> = text::keys().into_iter().filter(|key| !text::has(key)).collect();
    assert_none(&unresolved);
}

/// Asserts that the keys starting with `prefix` are exactly `prefix` followed by each of `names`.
#[track_caller]
fn assert_exactly(prefix: &str, names: impl IntoIterator<Item = &'static str>) {
    let expected: BTreeSet<String> = names.into_iter().map(|name| format!("{prefix}{name}")).collect();
    let found: BTreeSet<String> = keys().into_iter().filter(|key| key.starts_with(prefix)).collect();
    assert_eq!(found, expected);
}

/// The notices for network events, crashes and manual actions.
const NOTICES: [&str; 15] = [
    "notice-clock",
    "notice-unsent",
    "notice-lost-at-crashed-node",
    "notice-dropped",
    "notice-duplicated",
    "notice-held",
    "notice-released",
    "notice-crashed",
    "notice-restarted",
    "notice-wiped",
    "notice-cut",
    "notice-mended",
    "notice-partitioned",
    "notice-healed",
    "notice-lost-across-cut",
];

#[test]
fn every_rule_has_an_explanation_and_a_source() {
    assert_exactly("rule-", Rule::keys());
    assert_exactly("source-", Rule::keys().chain(NOTICES));
    // That a proposal is chosen follows from the rules. Every other notice cites a source.
    let suffixes = NOTICES.map(|key| key.trim_start_matches("notice-"));
    assert_exactly("notice-", suffixes.into_iter().chain(["chosen", "chosen-unnumbered", "chosen-slot"]));
}

#[test]
fn every_name_has_a_message() {
    assert_exactly("kind-", MessageKind::ALL.iter().map(|kind| kind.key()));
    assert_exactly("help-kind-", MessageKind::ALL.iter().map(|kind| kind.key()));
    assert_exactly("field-", FieldKey::ALL.map(FieldKey::key).into_iter().chain(["stable"]));
    let phases = [Phase::Idle, Phase::Preparing, Phase::Accepting, Phase::Chosen];
    assert_exactly("phase-", phases.map(Phase::key));
    assert_exactly("timer-", Timer::ALL.map(Timer::key).into_iter().chain(["of"]));
    let states = ["holds", "broken"];
    assert_exactly("property-", Property::all().map(Property::key).chain(states));
    assert_exactly("broken-", Property::all().map(Property::key));
    assert_exactly("protocol-", Setup::KEYS.into_iter().chain(["script"]));
    assert_exactly("state-", NodeState::ALL.map(NodeState::key));
    assert_exactly("role-", Role::ALL.into_iter().flat_map(|role| [role.key(), role.plural()]));
}

#[test]
fn every_refusal_has_a_reason() {
    let reasons = [
        NotEnabled::NoSuchNode,
        NotEnabled::NoSuchMessage,
        NotEnabled::NodeIsDown,
        NotEnabled::NodeIsUp,
        NotEnabled::ActNotAllowed,
        NotEnabled::TakesNoRequests,
        NotEnabled::BadValue,
        NotEnabled::NoVote,
        NotEnabled::TimerNotSet,
        NotEnabled::NoSuchLink,
        NotEnabled::LinkIsCut,
        NotEnabled::LinkIsWhole,
        NotEnabled::NothingIsCut,
        NotEnabled::IsHeld,
        NotEnabled::IsNotHeld,
        NotEnabled::BadGroups,
    ];
    assert_exactly("refused-", reasons.map(NotEnabled::key));
}

/// Returns the literal keys that source code looks up: `say("key"`, `say_as("key"`, `say(if … { "key" } else { "key"
/// }`.
fn used_keys(text: &str) -> Vec<String> {
    let pieces: Vec<(Kind, &str)> =
        pieces(text).into_iter().filter(|(kind, _)| *kind != Kind::Comment).collect();
    let mut found = Vec::new();
    // Inside `say(if`, the literals in braces are keys.
    let mut in_choice = false;
    for window in pieces.windows(2) {
        let [(Kind::Code, code), (Kind::Literal, literal)] = window else { continue };
        let opening = code.rfind("say(").max(code.rfind("say_as("));
        let after = opening.map(|at| code[at..].split_once('(').map_or("", |(_, after)| after.trim()));
        in_choice = match after {
            Some("") => {
                found.push((*literal).to_owned());
                false
            }
            Some(after) => after.starts_with("if "),
            None => in_choice && !code.contains("},"),
        };
        if in_choice && code.trim_end().ends_with('{') {
            found.push((*literal).to_owned());
        }
    }
    found
}

#[test]
fn scanner_finds_literal_keys() {
    let source = "say(\"a\", &[]); say_as(\n  \"b\", deck); say(if x { \"c\" } else { \"d\" }, &[(\"n\", \"m\")]); \
                  say(&format!(\"e-{x}\"), &[]); // say(\"f\")\n say(key, \"g\");";
    assert_eq!(used_keys(source), ["a", "b", "c", "d"]);
}

#[test]
fn every_used_key_exists() {
    let mut violations = Vec::new();
    for file in sources().iter().filter(|file| file.path != "crates/text/src/catalogue.rs") {
        let missing =
            used_keys(&file.text).into_iter().filter(|key| text::say(key, &[]) == format!("[{key}]"));
        violations.extend(missing.map(|key| format!("{}: {key}", file.path)));
    }
    assert_none(&violations);
}

/// Whether `key` matches a format string such as `start-{}-summary`, with each placeholder filled by one of `literals`.
fn matches(pattern: &str, key: &str, literals: &BTreeSet<&str>) -> bool {
    let Some((before, rest)) = pattern.split_once('{') else {
        return pattern == key;
    };
    let (Some((_, after)), Some(tail)) = (rest.split_once('}'), key.strip_prefix(before)) else {
        return false;
    };
    let ends = (1..=tail.len()).filter(|&end| literals.contains(&tail[..end]));
    ends.into_iter().any(|end| matches(after, &tail[end..], literals))
}

/// Whether `literal` is a format string for keys, such as `kind-{}`, or `{}s` for the plurals of roles.
fn is_pattern(literal: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_lowercase() || "-{}_.".contains(c);
    literal.contains('{')
        && literal.chars().all(is_plain)
        && (literal.starts_with(|c: char| c.is_ascii_lowercase()) || literal == "{}s")
}

#[test]
fn patterns_are_matched() {
    let literals = BTreeSet::from(["pairs", "numbers", "two-proposers"]);
    assert!(matches("option-{}-{option}", "option-numbers-pairs", &literals));
    assert!(matches("start-{}-summary", "start-two-proposers-summary", &literals));
    assert!(!matches("start-{}", "start-two-proposers-summary", &literals));
    assert!(!matches("option-{}-{}", "option-numbers-plain", &literals));
    assert!(is_pattern("kind-{}") && is_pattern("{}s") && !is_pattern("{}-{}") && !is_pattern("kind"));
}

/// Returns the keys that strum derives from the variants of the enums in `source`.
fn derived_keys(source: &str) -> Vec<String> {
    let enums = source.split("#[strum(serialize_all = \"kebab-case\"").skip(1);
    let lines = enums.flat_map(|rest| rest.lines().take_while(|line| *line != "}"));
    let names =
        lines.filter_map(|line| line.strip_prefix("    ")?.split(|c: char| !c.is_alphanumeric()).next());
    names.filter(|name| name.starts_with(char::is_uppercase)).map(heck::ToKebabCase::to_kebab_case).collect()
}

#[test]
fn every_key_of_the_catalogue_is_used() {
    let sources = sources();
    let derived: Vec<String> = sources.iter().flat_map(|file| derived_keys(&file.text)).collect();
    let mut literals: BTreeSet<&str> =
        sources.iter().flat_map(|file| crate::common::source::literals(&file.text)).collect();
    literals.extend(derived.iter().map(String::as_str));
    for setup in paxoscope::protocol::Setup::KEYS.into_iter().filter_map(paxoscope::protocol::Setup::usual) {
        literals.extend(
            setup.cluster().settings().into_iter().chain(setup.cluster().rules()).map(|(key, _)| key),
        );
    }
    literals.insert("round-server");
    for invariant in paxoscope::check::Invariant::all() {
        literals.insert(invariant.key());
    }
    let patterns: Vec<&str> = literals.iter().copied().filter(|literal| is_pattern(literal)).collect();
    // The keys of scenario groups come from the scenario index.
    let groups: BTreeSet<String> =
        Catalogue::default().scenarios().map(|start| format!("starts-{}", start.chapter)).collect();
    // The keys of a switch's options are built from the switch and the option.
    let raft = Setup::usual("raft").expect("a protocol");
    let options: BTreeSet<String> = crate::common::synod_rules()
        .chain([("votes", raft.cluster().options("votes"))])
        .flat_map(|(key, options)| options.iter().map(move |option| format!("option-switch-{key}-{option}")))
        .collect();
    // Each glossary term has three keys, built from the term's own.
    let of_terms =
        |term: &text::Term| ["term-", "meaning-", "forms-"].map(|prefix| [prefix, term.key].concat());
    let terms: BTreeSet<String> = text::terms().iter().flat_map(of_terms).collect();
    let is_used = |key: &str| {
        literals.contains(key)
            || literals.contains(&*format!("{key} = "))
            || terms.contains(key)
            || groups.contains(key)
            || options.contains(key)
            || patterns.iter().any(|pattern| matches(pattern, key, &literals))
    };
    let unused: Vec<String> = keys().into_iter().filter(|key| !is_used(key)).collect();
    assert_none(&unused);
}

/// A misspelt attribute would silently leave the Paxos term in place.
#[test]
fn vocabulary_replaces_existing_messages() {
    let source = include_str!("../../static/text/en/raft.ftl");
    let vocabulary =
        source.lines().skip_while(|it| !it.starts_with("vocabulary-")).take_while(|it| !it.is_empty());
    let names = vocabulary.filter_map(|line| line.strip_prefix("    .")?.split(' ').next());
    assert!(names.clone().count() > 30);
    assert_none(&names.filter(|name| !text::has(name)).map(str::to_owned).collect::<Vec<_>>());
}
