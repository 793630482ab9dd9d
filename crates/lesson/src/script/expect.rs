//! Parses a lesson's expectations and checks them against the run.

pub(crate) mod claim;

pub use claim::Claim;

use super::command::{Command, in_flight as list_in_flight};
use super::given::{self, AcceptorStates};
use super::names::{field_key, means_none, normalized};
use super::pattern::{self, Pattern};
use super::{synonyms, syntax};
use crate::LessonError;
use crate::source::{Place, Span};
use check::{Property, judge, properties};
use protocol::saturating_u32;
use protocol::{Field, FieldKey, FieldValue, NodeId, NodeSet, Proposal, Set, Setup, SlotEntry};
use sim::{Step, World};
use text::readable::readable;
use text::{Notation, Terms, in_english, say};

/// An assertion about the state at one line of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// The source text of the expectation.
    pub text: String,
    /// The position in the source.
    pub place: Place,
    /// The parsed condition.
    pub condition: Condition,
}

/// A condition that a lesson can expect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The node's fields have these values.
    Fields(NodeId, Vec<FieldCondition>),
    /// The node is up (`true`) or down (`false`).
    IsUp(NodeId, bool),
    /// Exactly these values have been chosen so far.
    Chosen(Set<String>),
    /// This many messages are in flight.
    InFlight(usize),
    /// Each of these messages is in flight exactly once.
    Present(Vec<Pattern>),
    /// None of these messages is in flight.
    Absent(Vec<Pattern>),
    /// Exactly these nodes consider themselves leader.
    Leaders(NodeSet),
    /// The last command made this node apply the rule with this key.
    Rule(String, NodeId),
    /// The safety property holds so far (`true`) or is violated (`false`).
    Property(Property, bool),
    /// None of these commands is enabled.
    Refused(Vec<Command>),
    /// These acceptor states are reachable from the initial state (`true`) or unreachable (`false`).
    Reachable(AcceptorStates, bool),
    /// A claim about a slot, a ballot or the possible continuations holds.
    Claim(Claim),
}

/// The expected value of one field of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldCondition {
    /// The position in the source.
    pub place: Place,
    /// The field to check.
    pub key: FieldKey,
    /// The expected value, in the deck's notation.
    pub text: String,
}

/// The context in which an expectation is checked.
pub(crate) struct Evidence<'a> {
    /// The current state.
    pub world: &'a World,
    /// The steps since the lesson's last stop.
    pub steps: &'a [Step],
    /// The notation for formatting values.
    pub notation: Notation<'a>,
}

impl Expectation {
    fn applies_to(&self, setup: &Setup) -> bool {
        match &self.condition {
            Condition::Property(property, _) => property.applies_to(setup),
            Condition::Chosen(_) | Condition::Claim(Claim::ChosenIn(..)) => setup.quorums().is_some(),
            Condition::Leaders(_) => Property::OneLeader.applies_to(setup),
            _ => true,
        }
    }

    /// Whether a stored lesson may contain this expectation even if it fails. Format version 1 did not check it, and
    /// its recorder ended every lesson with an expectation about the chosen values.
    pub(crate) fn was_unchecked(&self, setup: &Setup) -> bool {
        !self.applies_to(setup)
            // Version 1 ignored a proposer's belief that a value is chosen.
            || (self.condition == Condition::Property(Property::LearnedIsChosen, true) && setup.first_slot().is_none())
            // Version 1 did not let a proposer without a value prepare, or a server announce a result.
            || (matches!(self.condition, Condition::Refused(_)) && matches!(setup, Setup::Synod(_)))
            || (self.condition == Condition::Chosen(Set::default()) && !setup.cluster().speaks_of_choices())
    }

    /// Whether the expectation holds.
    pub(crate) fn holds(&self, evidence: &Evidence<'_>) -> bool {
        self.applies_to(evidence.notation.setup) && evidence.mismatch(self).is_none()
    }

    /// Whether the checker can neither confirm nor refute the expectation.
    pub(crate) fn is_undecided(&self, evidence: &Evidence<'_>) -> bool {
        match &self.condition {
            Condition::Property(property, _) => {
                let verdict = judge(*property, evidence.world);
                !verdict.holds() && !verdict.is_violated()
            }
            Condition::Claim(claim) => claim.is_undecided(evidence),
            _ => false,
        }
    }

    /// Whether the expectation fails in this state and in every later one, because choices and violations are permanent.
    pub(crate) fn is_out_of_reach(&self, world: &World) -> bool {
        let is_unlisted = |values: &Set<String>, proposal: &Proposal| {
            let value = normalized(proposal.value.as_str());
            // The text may name one value that is quoted or contains commas.
            !values.iter().any(|listed| listed.trim_matches('"') == value) && !value.contains(',')
        };
        match &self.condition {
            Condition::Chosen(values) => {
                world.ledger().all_chosen().any(|proposal| is_unlisted(values, proposal))
            }
            Condition::Claim(Claim::ChosenIn(slot, values)) => world
                .ledger()
                .slots
                .page(*slot)
                .is_some_and(|page| page.chosen.iter().any(|proposal| is_unlisted(values, proposal))),
            Condition::Claim(Claim::Messages(count)) => world.costs().messages > *count,
            Condition::Claim(Claim::Clock(claim)) => claim.is_past(world),
            Condition::Property(property, true) => {
                property.is_permanent() && judge(*property, world).is_violated()
            }
            _ => false,
        }
    }

    /// Returns a warning if `impossible` names a value that does not occur in the run, as a misspelt one would.
    pub(crate) fn unknown_value(&self, world: &World) -> Option<LessonError> {
        match &self.condition {
            Condition::Claim(claim) => {
                let value = claim.unknown_value(world)?;
                Some(self.place.error("lesson-unknown-value", &[("text", value.into())]))
            }
            _ => None,
        }
    }

    /// Checks the expectation, and reports the actual state if it fails.
    pub(crate) fn check(&self, evidence: &Evidence<'_>) -> Result<(), LessonError> {
        let setup = evidence.notation.setup;
        if !self.applies_to(setup) {
            let known: Vec<&str> = properties(setup).iter().map(|property| property.key()).collect();
            let args = [
                ("text", self.text.as_str().into()),
                ("protocol", setup.key().into()),
                ("properties", known.join(", ").into()),
            ];
            return Err(self.place.error("lesson-not-applicable", &args));
        }
        match evidence.mismatch(self) {
            None => Ok(()),
            Some((place, found)) => {
                let args = [("expected", self.text.as_str().into()), ("found", found.into())];
                Err(place.error("lesson-expected", &args))
            }
        }
    }
}

impl Evidence<'_> {
    /// Returns the position of the failed expectation and a description of the actual state, or `None` if the
    /// expectation holds.
    fn mismatch(&self, expectation: &Expectation) -> Option<(Place, String)> {
        let world = self.world;
        let in_flight = || list_in_flight(&self.notation, world);
        let found = match &expectation.condition {
            Condition::Fields(node, expected) => return self.fields(*node, expected),
            Condition::IsUp(node, is_up) => (world.is_down(*node) == *is_up).then(|| {
                let key = if *is_up { "lesson-is-down" } else { "lesson-is-up" };
                say(key, &[("node", world.setup().name(*node).into())])
            }),
            Condition::Chosen(values) => self.chosen(values, &expectation.text),
            Condition::InFlight(count) => (world.in_flight().len() != *count).then(|| {
                let count = saturating_u32(world.in_flight().len());
                say("lesson-count-in-flight", &[("count", count.into()), ("list", in_flight().into())])
            }),
            Condition::Present(patterns) => {
                let are_present =
                    patterns.iter().all(|pattern| pattern.find_in(&self.notation, world).len() == 1);
                (!are_present).then(in_flight)
            }
            Condition::Absent(patterns) => {
                let is_present =
                    patterns.iter().any(|pattern| !pattern.find_in(&self.notation, world).is_empty());
                is_present.then(in_flight)
            }
            Condition::Leaders(nodes) => self.leaders(*nodes),
            Condition::Rule(key, node) => self.rule(key, *node),
            Condition::Property(property, holds) => {
                let key = match judge(*property, world) {
                    verdict if verdict.holds() => (!holds).then_some("lesson-holds"),
                    verdict if verdict.is_violated() => holds.then_some("lesson-is-broken"),
                    _ => Some("lesson-is-unchecked"),
                };
                key.map(|key| say(key, &[("property", property.key().into())]))
            }
            Condition::Reachable(states, expected) => states.contradiction(*expected),
            Condition::Refused(commands) => self.allows(commands),
            Condition::Claim(claim) => claim.contradiction(self),
        };
        found.map(|found| (expectation.place, found))
    }

    /// Returns the position of the first mismatched field, and the actual values of all mismatched fields.
    fn fields(&self, node: NodeId, expectations: &[FieldCondition]) -> Option<(Place, String)> {
        let fields = self.world.fields(node);
        // Standard terms also allow ballots written round.server, and all terms allow a state written with σ.
        let dotted = (self.notation.terms == Terms::Standard).then_some(Terms::Krishnamurthy);
        let has_value = |field: &Field, text: &str| {
            if let (FieldKey::Log, FieldValue::Slots(entries)) = (field.key, &field.value)
                && has_terms(entries, text)
            {
                return true;
            }
            if is_as_inspected(&self.notation, &field.value, text) {
                return true;
            }
            let is_keyword = matches!(
                field.value,
                FieldValue::Phase(_) | FieldValue::State(_) | FieldValue::Record(_) | FieldValue::Flag(_)
            );
            let sigma =
                matches!(field.value, FieldValue::Sequence(_) | FieldValue::Seen(_)).then_some(Terms::Meling);
            [self.notation.terms].into_iter().chain(dotted).chain(sigma).any(|terms| {
                let found =
                    normalized(&in_english(|| Notation { terms, ..self.notation }.value(&field.value)));
                found == normalized(text)
                    || (is_keyword && found.eq_ignore_ascii_case(&normalized(text)))
                    || (means_none(&found) && means_none(text))
            })
        };
        let differs = |expected: &&FieldCondition| {
            let is_match = |field: &Field| field.key == expected.key && has_value(field, &expected.text);
            !fields.iter().any(is_match)
        };
        let wrong: Vec<&FieldCondition> = expectations.iter().filter(differs).collect();
        let place = wrong.first()?.place;
        let actual = fields.iter().filter(|field| wrong.iter().any(|expected| expected.key == field.key));
        let found: Vec<String> = actual.map(|field| in_english(|| self.notation.field(field))).collect();
        Some((place, found.join(", ")))
    }

    fn chosen(&self, expected: &Set<String>, text: &str) -> Option<String> {
        let values: Set<_> = self.world.ledger().all_chosen().map(|proposal| &proposal.value).collect();
        let chosen: Set<String> = values.iter().map(|value| normalized(value.as_str())).collect();
        // A single value may contain commas, as `1,000` does, or be written in quotes, as `"none"` must be.
        let written =
            text.split_once('=').map_or_default(|(_, values)| normalized(values.trim_start_matches('=')));
        let is_whole =
            chosen.len() == 1 && !expected.is_empty() && chosen.contains(written.trim_matches('"'));
        if expected.is_empty() && chosen.contains("none") {
            return Some(say("lesson-value-none", &[]));
        }
        let is_none = chosen.is_empty() && means_none(&written);
        (chosen != *expected && !is_whole && !is_none).then(|| {
            let values: Vec<&str> = values.iter().map(|value| value.as_str()).collect();
            if values.is_empty() {
                say("lesson-nothing-chosen", &[])
            } else {
                say("lesson-chosen", &[("values", values.join(", ").into())])
            }
        })
    }

    fn leaders(&self, expected: NodeSet) -> Option<String> {
        let leaders = self.world.leaders();
        let names: Vec<&str> = leaders.iter().map(|node| self.world.setup().name(node)).collect();
        let names = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
        (leaders != expected).then(|| say("lesson-leaders", &[("nodes", names.into())]))
    }

    fn rule(&self, key: &str, node: NodeId) -> Option<String> {
        let applied: Vec<_> = self.steps.iter().flat_map(|step| &step.rules).collect();
        if applied.iter().any(|(at, rule)| *at == node && rule.key() == key) {
            return None;
        }
        let at = |node: &NodeId| self.notation.setup.name(*node);
        let rules: Vec<String> =
            applied.iter().map(|(node, rule)| format!("rule {} at {}", rule.key(), at(node))).collect();
        Some(if rules.is_empty() { say("lesson-no-rule", &[]) } else { rules.join(", ") })
    }

    /// Returns an error message if one of the commands is enabled or cannot be resolved.
    fn allows(&self, commands: &[Command]) -> Option<String> {
        commands.iter().find_map(|command| match command.events(&self.notation, self.world) {
            // The node cannot act on this request, so the command is refused as expected.
            Err(_) if matches!(command, Command::Act(..)) => None,
            Err(_) if matches!(command, Command::Sending(..)) => None,
            Err(why) => Some(why),
            Ok(events) => {
                let can = events.iter().any(|event| self.world.check(event).is_ok());
                can.then(|| say("lesson-can", &[]))
            }
        })
    }
}

/// Whether the text lists the terms of a Raft log: `1 1 2`, `112`, `[1, 1, 2]` or `none`.
fn has_terms(entries: &[SlotEntry], text: &str) -> bool {
    let terms: Vec<String> = entries.iter().map(|entry| entry.round.round.to_string()).collect();
    let listed =
        text.split([' ', ',', '[', ']']).filter(|word| !word.is_empty() && *word != "-" && !means_none(word));
    listed.eq(terms.iter()) || text == terms.concat() && text.len() == terms.len()
}

/// Parses the text after `expect`.
pub(crate) fn parse(notation: &Notation<'_>, text: Span<'_>) -> Result<Expectation, LessonError> {
    let (mut first, mut rest) = text.word();
    if let Some(at) = first.text.find('=') {
        (first, rest) = (text.part(&text.text[..at]), text.part(&text.text[at..]));
    }
    let is_node = notation.setup.node_named(first.text.trim_end_matches(':')).is_some();
    let keyword = if is_node { first.text.to_owned() } else { first.text.to_lowercase() };
    if let Some(claim) = claim::parse(notation, text).filter(|_| !is_node) {
        return Ok(Expectation {
            text: text.text.to_owned(),
            place: text.place,
            condition: Condition::Claim(claim?),
        });
    }
    let condition = match keyword.as_str() {
        "reachable:" | "unreachable:" | "reachable" | "unreachable" if !is_node => {
            Condition::Reachable(given::parse(notation, rest.place, [rest])?, keyword.starts_with('r'))
        }
        "chosen" => chosen(rest)?,
        "in" => in_flight(notation, rest)?,
        "no" => Condition::Absent(pattern::parse(notation, rest)?),
        "rule" => rule(notation, rest)?,
        "leaders" => leaders(notation, rest)?,
        "cannot:" => Condition::Refused(syntax::commands(notation, rest)?),
        name => match Property::named(name) {
            Some(property) => verdict(property, rest)?,
            None => node_state(notation, text)?,
        },
    };
    Ok(Expectation { text: text.text.to_owned(), place: text.place, condition })
}

/// Returns the text after `=` or `==`.
fn after_equals(text: Span<'_>) -> Option<Span<'_>> {
    text.strip_prefix("==").or_else(|| text.strip_prefix("="))
}

fn chosen(text: Span<'_>) -> Result<Condition, LessonError> {
    let values = after_equals(text)
        .filter(|values| !values.text.is_empty())
        .ok_or_else(|| text.quoting_error("lesson-bad-chosen"))?;
    if values.text == "none" {
        return Ok(Condition::Chosen(Set::default()));
    }
    let values = values.split(',').into_iter().map(|value| normalized(value.text));
    Ok(Condition::Chosen(values.collect()))
}

fn leaders(notation: &Notation<'_>, text: Span<'_>) -> Result<Condition, LessonError> {
    let nodes = after_equals(text)
        .filter(|nodes| !nodes.text.is_empty())
        .ok_or_else(|| text.quoting_error("lesson-bad-leaders"))?;
    if nodes.text == "none" || (means_none(nodes.text) && notation.setup.node_named(nodes.text).is_none()) {
        return Ok(Condition::Leaders(NodeSet::default()));
    }
    Ok(Condition::Leaders(pattern::nodes(notation, nodes)?.into_iter().collect()))
}

fn in_flight(notation: &Notation<'_>, text: Span<'_>) -> Result<Condition, LessonError> {
    let what = text.strip_prefix("flight:").ok_or_else(|| text.quoting_error("lesson-bad-in-flight"))?;
    if let Ok(count) = what.text.parse() {
        return Ok(Condition::InFlight(count));
    }
    Ok(Condition::Present(pattern::parse(notation, what)?))
}

fn rule(notation: &Notation<'_>, text: Span<'_>) -> Result<Condition, LessonError> {
    let (key, place) = text.word();
    let rule = key.text.to_lowercase();
    if !text::has(&format!("rule-{rule}")) {
        return Err(key.quoting_error("lesson-unknown-rule"));
    }
    let (at, name) = place.word();
    if !at.is("at") {
        return Err(at.quoting_error("lesson-bad-rule"));
    }
    Ok(Condition::Rule(rule, pattern::node(notation, name)?))
}

fn verdict(property: Property, text: Span<'_>) -> Result<Condition, LessonError> {
    match synonyms::keyword(text).as_str() {
        "holds" => Ok(Condition::Property(property, true)),
        "broken" => Ok(Condition::Property(property, false)),
        _ => Err(text.quoting_error("lesson-bad-verdict")),
    }
}

fn node_state(notation: &Notation<'_>, text: Span<'_>) -> Result<Condition, LessonError> {
    let (name, state) =
        text.split_once(":").ok_or_else(|| text.quoting_error("lesson-unknown-expectation"))?;
    let node = pattern::node(notation, name)?;
    match state.text.to_lowercase().as_str() {
        "up" => return Ok(Condition::IsUp(node, true)),
        "down" | "crashed" => return Ok(Condition::IsUp(node, false)),
        _ => {}
    }
    // With a single field, a comma belongs to the value.
    let is_single = state.text.replace("==", "=").matches('=').count() == 1;
    let fields = if is_single { vec![state] } else { state.split(',') }.into_iter();
    let fields = fields.map(|field| field_expectation(notation, node, field));
    Ok(Condition::Fields(node, fields.collect::<Result<_, _>>()?))
}

/// Whether a text lists a collection as the inspector does, with commas or spaces for its line breaks.
fn is_as_inspected(notation: &Notation<'_>, value: &FieldValue, text: &str) -> bool {
    let Some(lines) = in_english(|| readable(notation, value)) else { return false };
    [",", " "].iter().any(|separator| normalized(&lines.replace('\n', separator)) == normalized(text))
}

fn field_expectation(
    notation: &Notation<'_>,
    node: NodeId,
    text: Span<'_>,
) -> Result<FieldCondition, LessonError> {
    let (name, value) = text.split_once("=").ok_or_else(|| text.quoting_error("lesson-bad-field"))?;
    let key = field_key(notation, node, name)?;
    let value = value.strip_prefix("=").unwrap_or(value);
    Ok(FieldCondition { place: text.place, key, text: value.text.to_owned() })
}
