//! The safety panel: property verdicts, chosen values and the nodes that chose them.

use crate::narration::choice_text;
use crate::protocols::{Summary, depiction};
use crate::{ProspectRow, View, no_prospects, outcome_slot, prospects, value_slot};
use check::{Lack, Property, Verdict, judge, judged_properties, lack};
use protocol::{NodeId, NodeSet, Outcome, Quorums, Sequence, Value};
use sim::{Choice, NumberBreach, SlotBreach};
use text::{Arg, Notation, Vocabulary, say, state_word};
use text::{Label as _, Terms};

/// The maximum number of choices to list. The most recent are kept, since they matter most in a log.
const CHOICES_MAX: usize = 8;

/// The safety panel. The default value reveals nothing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Safety {
    /// The verdict for each property.
    pub properties: Vec<PropertyRow>,
    /// The chosen values, if any.
    pub chosen: Vec<Choosing>,
    /// A short summary of the chosen values, for the stage. Empty for protocols without voting.
    pub chosen_words: String,
    /// The values that can still be chosen, with reasons. Empty except in single-decree Paxos.
    pub prospects: Vec<ProspectRow>,
    /// The reason why `prospects` cannot be computed. Empty if it can, or if it does not apply.
    pub no_prospects: String,
    /// A short summary of the current leaders, or `None` if the protocol has no election.
    pub leaders_words: Option<String>,
    /// A short summary of the quorum sizes. Empty for protocols without voting.
    pub quorum_words: String,
    /// Whether two quorums can be disjoint.
    pub may_miss: bool,
    /// The reason why no value can currently be chosen, if any.
    pub standstill: Option<Standstill>,
    /// The intersection of the latest leader's quorum with the quorum that chose a value.
    pub meeting: Option<Meeting>,
    /// Whether all properties of chosen values hold. This excludes leader uniqueness.
    pub choice_holds: bool,
    /// Whether more than one node leads.
    pub several_lead: bool,
}

/// A property and its verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyRow {
    /// The property's catalogue key.
    pub key: &'static str,
    /// The property's statement.
    pub label: String,
    /// Whether no violation is known.
    pub holds: bool,
    /// A description of the violation, or of why the property was not checked. Empty if the property holds.
    pub reason: String,
}

impl PropertyRow {
    /// Whether the run is too large to decide the property.
    pub fn is_unchecked(&self) -> bool {
        self.holds && !self.reason.is_empty()
    }
}

/// A chosen proposal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choosing {
    /// A sentence that describes the choice.
    pub words: String,
    /// The value's palette index.
    pub slot: usize,
}

/// The reason why no value can currently be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Standstill {
    /// The reason as a sentence.
    pub words: String,
    /// A short form, for a chip.
    pub short: String,
}

/// The intersection of two quorums.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meeting {
    /// A sentence that describes the intersection.
    pub words: String,
    /// The nodes in both quorums.
    pub nodes: Vec<protocol::NodeId>,
}

/// Builds the safety panel for a view.
pub fn safety(view: &View<'_>) -> Safety {
    if view.is_secret || view.world.observer().is_some() {
        return Safety::default();
    }
    let properties: Vec<PropertyRow> =
        judged_properties(view.world).map(|property| row(view, property)).collect();
    let quorums = view.setup().quorums();
    let is_voted = depiction(view.setup()).style().summary != Summary::Decision;
    let chosen = if is_voted { choices(view) } else { decisions(view) };
    let chosen_words = if is_voted { chosen_summary(view) } else { decisions_summary(&chosen) };
    Safety {
        choice_holds: properties.iter().all(|row| row.holds || row.key == Property::OneLeader.key()),
        several_lead: view.world.leaders().len() > 1,
        properties,
        chosen,
        prospects: prospects(view),
        no_prospects: no_prospects(view),
        chosen_words,
        leaders_words: view.setup().cluster().elects().then(|| leaders_summary(view)),
        quorum_words: quorums.map_or_default(quorum_summary),
        may_miss: quorums.is_some_and(|quorums| !quorums.meet()),
        standstill: standstill(view),
        meeting: quorum_intersection(view),
    }
}

/// Summarizes the chosen values or, in a log, the latest choice. Empty for protocols without voting.
fn chosen_summary(view: &View<'_>) -> String {
    let ledger = view.world.ledger();
    if let Some((slot, [first, second])) = ledger.slots.conflict() {
        let args = [
            ("first", first.as_str().into()),
            ("second", second.as_str().into()),
            ("slot", slot.to_string().into()),
        ];
        return view.setup().say("chosen-several-in-slot", &args);
    }
    let latest = ledger.choices().iter().next_back();
    let latest = latest.and_then(|choice| Some((choice.slot?, choice.proposal.value.clone())));
    let later = latest.as_ref().map_or(1, |(slot, _)| slot + 1)..;
    let committed = later.map_while(|slot| Some((slot, ledger.slots.committed(slot)?.1.clone())));
    if let Some((slot, value)) = committed.last().or(latest) {
        let args = [("value", value.as_str().into()), ("slot", slot.to_string().into())];
        return view.setup().say("chosen-in-slot", &args);
    }
    if view.setup().first_slot().is_some() && view.setup().quorums().is_some() {
        return view.setup().say("chosen-no-slot", &[]);
    }
    let mut values: Vec<&Value> = Vec::new();
    for choice in ledger.chosen.iter() {
        if !values.contains(&&choice.proposal.value) {
            values.push(&choice.proposal.value);
        }
    }
    match values[..] {
        [] if view.setup().quorums().is_none() || !view.setup().cluster().speaks_of_choices() => {
            String::new()
        }
        [] => say("chosen-nothing", &[]),
        [value] => say("chosen-one", &[("value", value.as_str().into())]),
        [first, second, ..] => {
            say("chosen-several", &[("first", first.as_str().into()), ("second", second.as_str().into())])
        }
    }
}

/// Summarizes the decisions.
fn decisions_summary(decided: &[Choosing]) -> String {
    match decided {
        [] => say("decided-nothing", &[]),
        [one] => one.words.clone(),
        _ => say("decided-both", &[]),
    }
}

/// Summarizes which nodes lead.
fn leaders_summary(view: &View<'_>) -> String {
    let leaders = view.world.leaders();
    let nodes = view.notation().nodes(leaders.iter());
    say("leaders", &[("count", leaders.len().into()), ("nodes", nodes.into())])
}

fn row(view: &View<'_>, property: Property) -> PropertyRow {
    let verdict = judge(property, view.world);
    let label = match (property, view.terms) {
        // One deck has its own names and numbers for these.
        (Property::Consistency, Terms::Standard) => Property::Agreement.label(),
        (Property::Durability, Terms::Standard) => say("liveness-with-majority", &[]),
        _ => property.label(),
    };
    PropertyRow {
        key: property.key(),
        label,
        holds: !verdict.is_violated(),
        reason: reason(view, property, &verdict),
    }
}

/// Explains a violation; empty if the property holds.
#[expect(clippy::too_many_lines, reason = "one arm per verdict")]
pub(crate) fn reason(view: &View<'_>, property: Property, verdict: &Verdict) -> String {
    let notation = view.notation();
    match verdict {
        Verdict::Holds => String::new(),
        Verdict::Unchecked => say("unchecked-history", &[]),
        Verdict::CodeFailed(node) => {
            let error =
                view.world.node(*node).script().and_then(|process| process.error()).map(text::script_error);
            say(
                "broken-code-runs",
                &[
                    ("node", notation.node(*node).into()),
                    ("error", error.unwrap_or_default().replace('`', "").into()),
                ],
            )
        }
        Verdict::ExecutedTwice(node, request) => say(
            "broken-executed-once",
            &[("node", notation.node(*node).into()), ("value", request.as_str().into())],
        ),
        Verdict::Violated(facts) => notation.with_facts(&format!("broken-{}", property.key()), facts),
        Verdict::TwoChosen(a, b) => {
            let args = [("a", Arg::from(notation.proposal(a))), ("b", notation.proposal(b).into())];
            say(&format!("broken-{}", property.key()), &args)
        }
        Verdict::NeverProposed(value) => say("broken-validity", &[("value", value.as_str().into())]),
        Verdict::LearnedUnchosen(node, value) => {
            let args = [("node", Arg::from(notation.node(*node))), ("value", value.as_str().into())];
            say(&format!("broken-{}", property.key()), &args)
        }
        Verdict::PromiseBroken(node, promised, accepted) => {
            let args = [
                ("node", Arg::from(notation.node(*node))),
                ("promised", notation.ballot(*promised).into()),
                ("accepted", notation.ballot(*accepted).into()),
            ];
            say("broken-promises-kept", &args)
        }
        Verdict::Replaced(first, second) => {
            let args = [
                ("first", Arg::from(notation.proposal(&first.proposal))),
                ("then", notation.proposal(&second.proposal).into()),
                ("step", first.step.into()),
                ("later", second.step.into()),
            ];
            say("broken-immutability", &args)
        }
        Verdict::Split(first, other) => {
            let args = [
                ("a", Arg::from(notation.node(first.node))),
                ("first", state_word(first.outcome.state()).into()),
                ("b", notation.node(other.node).into()),
                ("then", state_word(other.outcome.state()).into()),
            ];
            say("broken-same-decision", &args)
        }
        Verdict::CommitWithoutYes(decision, missing) => {
            let [node, missing] = [decision.node, *missing].map(|node| Arg::from(notation.node(node)));
            say("broken-unanimous-commit", &[("node", node), ("missing", missing)])
        }
        Verdict::WaitForDown(waiting, away) if away.is_empty() => {
            say("blocked-with-all-up", &[("nodes", notation.nodes(waiting.iter()).into())])
        }
        Verdict::WaitForDown(waiting, away) => {
            say("broken-non-blocking", &wait_args(&notation, *waiting, *away))
        }
        Verdict::WaitForCutOff(waiting, away) => {
            say("waiting-for-cut-off", &wait_args(&notation, *waiting, *away))
        }
        Verdict::Stuck(up, need) => {
            say("broken-durability", &[("nodes", notation.nodes(up.iter()).into()), ("need", (*need).into())])
        }
        Verdict::SeveralLead(leaders) => {
            say("broken-one-leader", &[("nodes", notation.nodes(leaders.iter()).into())])
        }
        Verdict::NoPrefix(a, b) => no_prefix_text(&notation, property, a, b),
        Verdict::TwoValues(breach) | Verdict::Unsafe(breach) => {
            ballot_violation_text(&notation, property, breach)
        }
        Verdict::SlotBroken(breach) => slot_violation_text(&notation, breach),
        Verdict::NoOrder(place) => no_order_text(view, *place),
        Verdict::Diverged(a, b, after) => {
            let nodes = notation.nodes([*a, *b].into_iter());
            say("broken-same-state", &[("nodes", nodes.into()), ("count", (*after).into())])
        }
    }
}

/// Describes two proposals that conflict.
fn ballot_violation_text(notation: &Notation<'_>, property: Property, breach: &NumberBreach) -> String {
    let describe = |proposal| match breach.slot {
        Some(slot) => notation.vote_in_slot(slot, proposal),
        None => notation.proposal(proposal),
    };
    let args = [("a", Arg::from(describe(&breach.proposal))), ("b", describe(&breach.other).into())];
    say(&format!("broken-{}", property.key()), &args)
}

/// Describes a proposal accepted in a slot for which a different value was chosen.
fn slot_violation_text(notation: &Notation<'_>, breach: &SlotBreach) -> String {
    let args = [
        ("chosen", Arg::from(notation.vote_in_slot(breach.slot, &breach.chosen))),
        ("accepted", notation.vote_in_slot(breach.slot, &breach.accepted).into()),
    ];
    say("broken-slot-agreement", &args)
}

/// Describes a reply that fits no linearization: its client, command and result.
fn no_order_text(view: &View<'_>, place: usize) -> String {
    let Some(call) = view.world.ledger().calls.get(place) else { return String::new() };
    let result = call.answer.as_ref().map_or_default(|(result, _)| result.to_string());
    let args = [
        ("client", Arg::from(view.notation().node(call.client))),
        ("command", call.command.as_str().into()),
        ("result", result.into()),
        ("asked", call.asked.into()),
    ];
    say("broken-linearizable", &args)
}

/// Describes two states of which neither is a prefix of the other, and the nodes that hold or observed them.
fn no_prefix_text(
    notation: &Notation<'_>,
    property: Property,
    a: &(Sequence, NodeId),
    b: &(Sequence, NodeId),
) -> String {
    let args = [
        ("a", Arg::from(notation.node(a.1))),
        ("first", notation.executed(&a.0, None).into()),
        ("b", notation.node(b.1).into()),
        ("other", notation.executed(&b.0, None).into()),
        ("same", if a.1 == b.1 { "yes" } else { "no" }.into()),
    ];
    say(&format!("broken-{}", property.key()), &args)
}

fn wait_args(notation: &Notation<'_>, waiting: NodeSet, away: NodeSet) -> [(&'static str, Arg); 4] {
    [
        ("nodes", notation.nodes(waiting.iter()).into()),
        ("count", waiting.len().into()),
        ("away", notation.nodes(away.iter()).into()),
        ("absent", away.len().into()),
    ]
}

/// Returns the decisions and the nodes that made them, for protocols that decide without a quorum.
fn decisions(view: &View<'_>) -> Vec<Choosing> {
    let notation = view.notation();
    let ledger = view.world.ledger();
    let decision = |outcome: Outcome| {
        let nodes: NodeSet = ledger.deciders(outcome).collect();
        let key = match outcome {
            Outcome::Commit => "decided-commit",
            Outcome::Abort => "decided-abort",
        };
        let words =
            say(key, &[("nodes", notation.nodes(nodes.iter()).into()), ("count", nodes.len().into())]);
        (!nodes.is_empty()).then(|| Choosing { words, slot: outcome_slot(outcome) })
    };
    [Outcome::Commit, Outcome::Abort].into_iter().filter_map(decision).collect()
}

fn choices(view: &View<'_>) -> Vec<Choosing> {
    let notation = view.notation();
    let describe = |choice: &Choice| Choosing {
        words: choice_text(&notation, choice),
        slot: value_slot(view.world, &choice.proposal.value),
    };
    let chosen = view.world.ledger().choices();
    chosen.iter().skip(chosen.len().saturating_sub(CHOICES_MAX)).map(describe).collect()
}

fn quorum_summary(quorums: Quorums) -> String {
    let promise = quorums.promise;
    let accept = quorums.accept;
    let of = quorums.voters.len();
    let both = [("promise", promise.into()), ("accept", accept.into()), ("of", of.into())];
    match (quorums.meet(), promise == accept) {
        (false, _) => say("quorum-miss", &both),
        (true, true) => say("quorum-one", &[("need", accept.into()), ("of", of.into())]),
        (true, false) => say("quorum-two", &both),
    }
}

/// Explains why no value can currently be chosen: too few voters are up or connected, or there is no proposer.
fn standstill(view: &View<'_>) -> Option<Standstill> {
    let (lack, need) = lack(view.world)?;
    let (cause, have) = match lack {
        Lack::Voters(have) => ("down", have),
        Lack::Links(have) => ("cut", have),
        Lack::Proposers => ("nobody", 0),
    };
    let of = view.setup().quorums()?.voters.len();
    let args = [("have", have.into()), ("need", need.into()), ("of", of.into())];
    Some(Standstill {
        words: view.setup().say(&format!("standstill-{cause}"), &args),
        short: view.setup().say(&format!("standstill-short-{cause}"), &args),
    })
}

/// Illustrates the core of the safety argument: the intersection of the first choice's quorum with the promise quorum
/// of the highest ballot that reached phase 2.
fn quorum_intersection(view: &View<'_>) -> Option<Meeting> {
    let notation = view.notation();
    let ledger = view.world.ledger();
    let choice = ledger.chosen.get(0).filter(|choice| choice.slot.is_none())?;
    let (leader, promises) =
        ledger.led.iter().max_by(|(a, _), (b, _)| view.setup().numbering().compare(**a, **b))?;
    // A ballot's own two quorums always intersect. The argument concerns a later ballot, which must discover the
    // choice.
    if *leader == choice.proposal.ballot {
        return None;
    }
    let nodes: Vec<_> = promises.intersection(choice.quorum).iter().collect();
    let key = if nodes.is_empty() { "meeting-none" } else { "meeting" };
    let args = [
        ("chosen", Arg::from(notation.proposal(&choice.proposal))),
        ("quorum", notation.nodes(choice.quorum.iter()).into()),
        ("leader", notation.ballot(*leader).into()),
        ("promises", notation.nodes(promises.iter()).into()),
        ("nodes", notation.nodes(nodes.iter().copied()).into()),
    ];
    Some(Meeting { words: say(key, &args), nodes })
}
