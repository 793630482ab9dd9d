//! Explains which values can still be chosen, and why.

use crate::stage::fit::SHORT_LENGTH;
use crate::typesetting::ShortForms;
use crate::{ValuePill, View, value_slot};
use check::{Prospect, choosable, missing_rule};
use protocol::{NodeSet, Value};
use text::{Arg, say};

/// An explanation of whether a value can still be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProspectRow {
    /// A sentence that names the value and gives the reason.
    pub words: String,
    /// Whether the value is chosen or can still be chosen.
    pub is_open: bool,
    /// The value in its short form, or `None` for the row about any other value.
    pub value: Option<ValuePill>,
}

/// Explains why prospects are unavailable in this run of single-decree Paxos. Empty if they are available.
pub fn no_prospects(view: &View<'_>) -> String {
    let rule = missing_rule(view.world.setup());
    let explain =
        |rule| say("prospects-none", &[("rule", say(&format!("cluster-switch-{rule}"), &[]).into())]);
    rule.map_or_default(explain)
}

/// Returns the prospects of all values. Empty if the protocol is not single-decree Paxos or a required rule is
/// disabled.
pub fn prospects(view: &View<'_>) -> Vec<ProspectRow> {
    let Some(answer) = choosable(view.world) else { return Vec::new() };
    let short = ShortForms::new(view);
    let of_value = |(value, prospect): &(Value, Prospect)| ProspectRow {
        words: describe(view, value.as_str(), prospect),
        is_open: prospect.is_open(),
        value: Some(ValuePill {
            text: short.value(value.as_str(), SHORT_LENGTH),
            slot: value_slot(view.world, value),
        }),
    };
    let mut rows: Vec<ProspectRow> = answer.values.iter().map(of_value).collect();
    rows.extend(answer.any.map(|prospect| ProspectRow {
        words: describe(view, &say("prospect-any", &[]), &prospect),
        is_open: true,
        value: None,
    }));
    rows
}

fn describe(view: &View<'_>, value: &str, prospect: &Prospect) -> String {
    let notation = view.notation();
    let names = |nodes: NodeSet| Arg::from(notation.nodes(nodes.iter()));
    let value = ("value", Arg::from(value.to_owned()));
    match prospect {
        Prospect::Chosen(proposal, quorum) | Prospect::OtherChosen(proposal, quorum) => {
            let key = if prospect.is_open() { "prospect-chosen" } else { "prospect-other" };
            say(key, &[value, ("proposal", notation.proposal(proposal).into()), ("nodes", names(*quorum))])
        }
        Prospect::Pending { proposal, accepted, open } => say(
            "prospect-pending",
            &[
                value,
                ("proposal", notation.proposal(proposal).into()),
                ("count", accepted.len().into()),
                ("accepted", names(*accepted)),
                ("nodes", names(*open)),
            ],
        ),
        Prospect::Adoptable { proposal, promises, open } => {
            let key = if open.is_none() { "prospect-adoptable" } else { "prospect-coming" };
            let proposal = ("proposal", notation.proposal(proposal).into());
            say(
                key,
                &[value, proposal, ("nodes", names(*promises)), ("open", names(open.unwrap_or_default()))],
            )
        }
        Prospect::Free(promises) => say("prospect-free", &[value, ("nodes", names(*promises))]),
        Prospect::NoAdoption => say("prospect-no-adoption", &[value]),
        Prospect::Bound(blockers) => say("prospect-bound", &[value, ("nodes", names(*blockers))]),
    }
}
