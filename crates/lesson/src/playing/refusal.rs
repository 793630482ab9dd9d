//! Explains why a step of a script is not enabled.

use protocol::{Act, Grant, Node, NodeId, Phase, Role, Setup, Timer};
use sim::{Event, NotEnabled, World};
use text::Label as _;
use text::{Notation, say, state_word};

pub(crate) fn explain(notation: &Notation<'_>, world: &World, event: &Event, why: NotEnabled) -> String {
    match (event, why) {
        (Event::Act(node, act), NotEnabled::ActNotAllowed) => failed_condition(notation, world, *node, *act),
        _ => why.label(),
    }
}

fn failed_condition(notation: &Notation<'_>, world: &World, node: NodeId, act: Act) -> String {
    let mut args = vec![("node", notation.setup.name(node).into())];
    let state = world.node(node);
    let next_round =
        world.acts(node).into_iter().chain(world.optional_acts(node)).find_map(|act| match act {
            Act::Prepare { round } => Some(round),
            _ => None,
        });
    let proposer = if let Node::Synod(node) = state { node.proposer() } else { None };
    let key = match (act, proposer, state) {
        (Act::Prepare { .. }, ..) if let Some(grant) = state.grant() => match grant {
            Grant::To(holder) if holder == node => "unmet-own-lease",
            Grant::To(holder) => {
                args.push(("holder", notation.setup.name(holder).into()));
                "unmet-grant"
            }
            Grant::Forgotten => "unmet-forgotten-grant",
        },
        (Act::SendAccept, Some(proposer), _) if proposer.wants.is_none() && proposer.reported.is_none() => {
            "unmet-value"
        }
        (Act::Prepare { round }, Some(proposer), _) if proposer.last >= Some(round) => {
            args.push(("last", proposer.last.unwrap_or(0).to_string().into()));
            "unmet-higher"
        }
        (Act::Prepare { .. }, ..) if next_round.is_some() => {
            args.push(("next", next_round.unwrap_or(0).to_string().into()));
            "unmet-next"
        }
        (Act::SendAccept, Some(proposer), _) if proposer.phase == Phase::Preparing => {
            let need = notation.setup.quorums().map_or(0, |quorums| quorums.promise);
            args.extend([("have", proposer.promises.len().into()), ("need", need.into())]);
            "unmet-promises"
        }
        (Act::SendAccept, Some(proposer), _) if proposer.proposal.is_none() => "unmet-prepared",
        (Act::SendAccept, Some(_), _) => "unmet-unsent",
        (Act::SendSuccess, Some(proposer), _) if proposer.announced => "unmet-unsent",
        (Act::SendSuccess, Some(proposer), _) if proposer.phase != Phase::Chosen => "unmet-acceptances",
        (Act::SendSuccess, Some(_), _) => "unmet-learners",
        (Act::Begin | Act::SendCommit | Act::SendAbort, _, Node::Commit(state))
            if has_role(notation.setup, node, act) =>
        {
            args.push(("state", state_word(state.site().state).into()));
            "unmet-coordinator"
        }
        _ if !has_role(notation.setup, node, act) => "unmet-role",
        (Act::Ask, ..) => "unmet-request",
        (Act::Prepare { .. }, ..) if notation.setup.has_act(node, act) && state.server().is_some() => {
            "unmet-member"
        }
        (Act::Prepare { .. }, ..) if notation.setup.has_timer(node, Timer::Detector) => "unmet-suspicion",
        _ => {
            let fields: Vec<String> = world.fields(node).iter().map(|field| notation.field(field)).collect();
            args.push(("fields", fields.join(", ").into()));
            "unmet-state"
        }
    };
    say(key, &args)
}

fn has_role(setup: &Setup, node: NodeId, act: Act) -> bool {
    match act {
        Act::Ask => setup.role(node) == Role::Client,
        Act::Begin | Act::SendCommit | Act::SendAbort => setup.role(node) == Role::Coordinator,
        _ => setup.cluster().owns_numbers(node),
    }
}
