//! Expectations about one slot, one ballot, the messages sent or the continuations of a run.

mod continuation;
pub(crate) mod facts;
pub(crate) mod protocols;
pub(crate) mod refutation;
mod takeovers;
mod theorems;
pub(crate) mod time;

use super::{Condition, Evidence, Expectation, FieldCondition};
use crate::LessonError;
use crate::script::names::{means_none, normalized};
use crate::script::pattern::{self, Number};
use crate::source::Span;
use check::choosable;
use protocol::synod::{Config, Promises};
use protocol::{Ballot, FieldKey, FieldValue, NodeSet, Numbering, Set, Setup, Value};
use sim::World;
use text::{Notation, say};
use time::ClockClaim;

/// An expectation that format version 1 did not have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// Exactly these commands have been chosen for the slot.
    ChosenIn(u32, Set<String>),
    /// The ballot is closed (`true`): so many acceptors have promised a higher one that it cannot get a quorum of votes.
    Closed(Number, bool),
    /// Some continuation of the run (`true`), or none (`false`), makes all these expectations hold at once.
    Possible(Vec<Expectation>, bool),
    /// This many messages have been sent so far, not counting those to and from clients.
    Messages(u32),
    /// Some value or command has been chosen.
    AnyChosen,
    /// Some node considers itself the leader.
    AnyLeader,
    /// The clock is in this state.
    Clock(ClockClaim),
}

/// Parses the text after `expect`. Returns `None` if it does not start like a claim.
pub(super) fn parse(notation: &Notation<'_>, text: Span<'_>) -> Option<Result<Claim, LessonError>> {
    let (first, rest) = text.word();
    if let Some((_, count)) = text.split_once("=").filter(|(name, _)| name.is("messages")) {
        let count = count.text.trim_start_matches('=').trim().parse();
        return Some(count.map(Claim::Messages).map_err(|_| text.error("lesson-bad-messages", &[])));
    }
    if let Some(claim) = ClockClaim::parse(notation, text) {
        return Some(claim.map(Claim::Clock));
    }
    Some(match first.text.trim_end_matches(':').to_lowercase().as_str() {
        "chosen" => chosen_in(notation, rest.strip_prefix("in ").unwrap_or(rest).strip_prefix("slot")?),
        "ballot" => closed(notation, rest),
        "any" if rest.is("chosen") => Ok(Claim::AnyChosen),
        "any" if rest.is("leader") => Ok(Claim::AnyLeader),
        "possible" => possible(notation, rest, true),
        "impossible" => possible(notation, rest, false),
        _ => return None,
    })
}

fn chosen_in(notation: &Notation<'_>, text: Span<'_>) -> Result<Claim, LessonError> {
    let (slot, values) = text
        .split_once("=")
        .filter(|(_, values)| !values.text.is_empty())
        .ok_or_else(|| text.quoting_error("lesson-bad-slot"))?;
    let first = notation.setup.first_slot().ok_or_else(|| text.error("lesson-no-slots", &[]))?;
    let number = if slot.text == "0" { 0 } else { slot.number()? };
    if number < first {
        return Err(slot.error("lesson-slot-range", &[("first", first.into())]));
    }
    let values = values.strip_prefix("=").unwrap_or(values);
    let listed = if values.is("none") || ["⊥", "∅"].contains(&values.text) {
        Vec::new()
    } else {
        values.split(',')
    };
    Ok(Claim::ChosenIn(number, listed.iter().map(|value| normalized(value.text.trim_matches('"'))).collect()))
}

fn closed(notation: &Notation<'_>, text: Span<'_>) -> Result<Claim, LessonError> {
    if !matches!(notation.setup, Setup::Synod(_)) {
        return Err(text.error("lesson-ballot-protocol", &[]));
    }
    match pattern::leading_ballot(notation, text)? {
        (Some(ballot), state) if state.is("closed") || state.is("open") => {
            Ok(Claim::Closed(ballot, state.is("closed")))
        }
        _ => Err(text.quoting_error("lesson-bad-ballot-state")),
    }
}

fn possible(notation: &Notation<'_>, text: Span<'_>, is_possible: bool) -> Result<Claim, LessonError> {
    // Checking the text first keeps the recursion shallow.
    if text.text.to_lowercase().contains("possible:")
        || text.word().0.text.to_lowercase().ends_with("possible")
    {
        return Err(text.error("lesson-nested-possible", &[]));
    }
    let facts = text.split(';').into_iter().map(|fact| super::parse(notation, fact));
    Ok(Claim::Possible(facts.collect::<Result<_, _>>()?, is_possible))
}

impl Claim {
    /// Whether there is no exact answer, and the search finds no continuation.
    pub(super) fn is_undecided(&self, evidence: &Evidence<'_>) -> bool {
        matches!(self, Claim::Possible(facts, _)
            if exactly_possible(evidence.world, facts).is_none() && !continuation::exists(evidence, facts))
    }

    /// Returns the value of `impossible: chosen = …` if the run has no such value.
    pub(super) fn unknown_value(&self, world: &World) -> Option<&str> {
        let (Claim::Possible(facts, false), Setup::Synod(config)) = (self, &**world.setup()) else {
            return None;
        };
        let [Expectation { condition: Condition::Chosen(values), .. }] = &facts[..] else { return None };
        let known = known_values(world, config);
        values.iter().map(String::as_str).find(|name| !means_none(name) && named(&known, name).is_none())
    }

    /// Describes the actual state if it contradicts the claim.
    pub(super) fn contradiction(&self, evidence: &Evidence<'_>) -> Option<String> {
        let world = evidence.world;
        match self {
            Claim::ChosenIn(slot, expected) => {
                let proposals = world.ledger().slots.page(*slot).into_iter().flat_map(|page| &page.chosen);
                let values: Set<&str> = proposals.map(|proposal| proposal.value.as_str()).collect();
                let is_match = values.iter().map(|value| normalized(value)).collect::<Set<_>>() == *expected;
                let list = values.iter().copied().collect::<Vec<_>>().join(", ");
                let list = if list.is_empty() { "none" } else { &list };
                (!is_match).then(|| format!("chosen slot {slot} = {list}"))
            }
            Claim::AnyChosen => {
                world.ledger().all_chosen().next().is_none().then(|| say("lesson-nothing-chosen", &[]))
            }
            Claim::AnyLeader => world.leaders().is_empty().then(|| "leaders = none".to_owned()),
            Claim::Clock(claim) => claim.contradiction(world),
            Claim::Messages(expected) => {
                let sent = world.costs().messages;
                (sent != *expected).then(|| format!("messages = {sent}"))
            }
            Claim::Closed(ballot, is_closed) => {
                let voters = possible_voters(world, *ballot);
                (world.setup().chooses(voters) == *is_closed)
                    .then(|| say("lesson-ballot-voters", &[("count", voters.len().into())]))
            }
            // No command has that name, so the claim would hold for the wrong reason.
            Claim::Possible(facts, false) if let Some(command) = named_by_operation(world.setup(), facts) => {
                Some(say("lesson-name-the-command", &[("command", command.as_str().into())]))
            }
            Claim::Possible(facts, is_possible) => match exactly_possible(world, facts) {
                Some(found) => (found != *is_possible)
                    .then(|| say(if found { "lesson-is-possible" } else { "lesson-is-impossible" }, &[])),
                None => match (continuation::exists(evidence, facts), is_possible) {
                    (true, true) => None,
                    (true, false) => Some(say("lesson-is-possible", &[])),
                    (false, true) => {
                        Some(say("lesson-no-continuation", &[("runs", continuation::WALKS.into())]))
                    }
                    (false, false) => Some(say("lesson-impossible-undecided", &[])),
                },
            },
        }
    }
}

/// Returns a generated command, such as `A`, if the facts give its operation as a chosen value.
fn named_by_operation(setup: &Setup, facts: &[Expectation]) -> Option<Value> {
    let is_listed = |operation: &str| {
        facts.iter().any(|fact| {
            matches!(&fact.condition, Condition::Chosen(names) | Condition::Claim(Claim::ChosenIn(_, names))
                if names.contains(&normalized(operation)))
        })
    };
    let mut commands = ('A'..='Z').map(|letter| Value::new(&letter.to_string()));
    commands.find(|command| setup.cluster().written_operation(command).is_some_and(is_listed))
}

/// Returns the acceptors that have voted in a ballot, or that no binding promise keeps from it.
fn possible_voters(world: &World, number: Number) -> NodeSet {
    let is_higher = |other: Ballot| match number.proposer {
        Some(proposer) => {
            world.setup().numbering().compare(other, Ballot { round: number.round, proposer }).is_gt()
        }
        None => other.round > number.round,
    };
    // The ledger stores a plain ballot without its proposer.
    let is_plain = world.setup().numbering() == Numbering::Plain;
    let is_it = |ballot: Ballot| number.matches(ballot) || (is_plain && ballot.round == number.round);
    let cast = world.ledger().acceptances.iter().filter(|(proposal, _)| is_it(proposal.ballot));
    let binds = |config: &Config| {
        config.switches.promises == Promises::Kept && !config.switches.promised.is_volatile()
    };
    let is_binding = matches!(&**world.setup(), Setup::Synod(config) if binds(config));
    let voters = world.setup().quorums().map_or_default(|quorums| quorums.voters);
    let unbound =
        voters.iter().filter(|&node| !is_binding || !world.node(node).promised().is_some_and(is_higher));
    cast.flat_map(|(_, nodes)| nodes.iter()).chain(unbound).collect()
}

/// Decides whether the facts can come to hold, where that needs no search.
fn exactly_possible(world: &World, facts: &[Expectation]) -> Option<bool> {
    can_be_chosen(world, facts).or_else(|| refutation::is_impossible(world, facts).then_some(false))
}

/// Decides whether one value can still be chosen, where the protocol allows an exact answer. A value that nobody wants,
/// has proposed or is configured with cannot.
fn can_be_chosen(world: &World, facts: &[Expectation]) -> Option<bool> {
    let ([Expectation { condition: Condition::Chosen(values), .. }], Setup::Synod(config)) =
        (facts, &**world.setup())
    else {
        return None;
    };
    let choosable = choosable(world)?;
    // With these settings two values can be chosen, so "exactly this one" is another question.
    if !config.validate().is_ok_and(|warnings| warnings.is_empty()) {
        return None;
    }
    match values.iter().collect::<Vec<_>>()[..] {
        [] => Some(world.ledger().chosen.is_empty()),
        [name] => Some(match named(&known_values(world, config), name) {
            None if means_none(name) => world.ledger().chosen.is_empty(),
            value => value.is_some_and(|value| choosable.allows(value)),
        }),
        _ => None,
    }
}

/// Returns the values that a proposer wants, has proposed, or will want again after a restart.
fn known_values(world: &World, config: &Config) -> Vec<Value> {
    let fields = config.proposer_ids().flat_map(|node| world.fields(node));
    let wanted = fields.filter_map(|field| match (field.key, field.value) {
        (FieldKey::Wants, FieldValue::Value(value)) => value,
        _ => None,
    });
    let configured = config.proposers.iter().filter_map(|proposer| proposer.wants.clone());
    wanted.chain(configured).chain(world.ledger().proposed.iter().cloned()).collect()
}

fn named<'a>(values: &'a [Value], name: &str) -> Option<&'a Value> {
    values.iter().find(|value| [name, name.trim_matches('"')].contains(&&*normalized(value.as_str())))
}
