//! The votes that promises have reported to a proposer, and the one whose value it must adopt.
//!
//! A proposer stores only the winning report, so the others are read from the promises in the history.

use super::Recent;
use crate::protocols::depiction;
use crate::{StepGroup, View};
use protocol::{Act, Ballot, Content, Field, FieldKey, FieldValue, MessageKind, NodeId, Phase, Proposal};
use sim::World;
use text::say;

/// The number of steps searched for a ballot's promises.
const STEPS_MAX: usize = 500;
const DESCRIBED_MAX: usize = 9;

/// One acceptor's vote in one slot, or its report that it has none.
pub(super) struct ReportedVote {
    pub from: NodeId,
    pub slot: Option<u32>,
    pub vote: Option<Proposal>,
    pub is_new: bool,
    pub wins: bool,
}

/// Returns the reports that a node holds for its current ballot, oldest first. Empty once phase 2 is under way.
pub(super) fn reports(view: &View<'_>, recent: &Recent<'_>, node: NodeId) -> Vec<ReportedVote> {
    if !view.setup().cluster().owns_numbers(node) || view.world.is_down(node) || view.world.hides(node) {
        return Vec::new();
    }
    let fields = view.world.fields(node);
    let Some(ballot) = own_ballot(&fields, node) else { return Vec::new() };
    let group = &recent.group;
    let has_just_counted = (group.start() + 1..=group.end()).any(|at| counts_promise(group, at, node));
    if !has_just_counted && !is_choosing(view.world, &fields, node) {
        return Vec::new();
    }
    let mut reports = collect(group, node, ballot);
    // No report wins before the quorum is complete, and the winner would answer an open question.
    if depiction(view.setup()).style().adopts_reports
        && !lacks_quorum(view.world, &fields, node)
        && !view.is_secret
    {
        for index in 0..reports.len() {
            // Of equal reports only the first is marked, so that the choice does not look like a majority vote.
            let is_repeat =
                reports[..index].iter().any(|earlier| earlier.wins && earlier.slot == reports[index].slot);
            reports[index].wins = !is_repeat && wins(&reports[index], &reports, &fields);
        }
    }
    // Once the accepts are on their way, only the votes still matter.
    if view.world.node(node).phase() == Phase::Accepting
        && group.before().node(node).phase() == Phase::Accepting
    {
        reports.retain(|report| report.vote.is_some());
    }
    reports
}

fn value_of(fields: &[Field], key: FieldKey) -> Option<&FieldValue> {
    fields.iter().find(|field| field.key == key).map(|field| &field.value)
}

/// Returns the ballot that a node runs, if any.
fn own_ballot(fields: &[Field], node: NodeId) -> Option<Ballot> {
    match [FieldKey::Number, FieldKey::Round, FieldKey::Promised]
        .iter()
        .find_map(|&key| value_of(fields, key))?
    {
        FieldValue::Ballot(ballot) => ballot.filter(|ballot| ballot.proposer == node),
        _ => None,
    }
}

/// Whether a node collects promises, or has yet to hear how its choice of a value fares.
fn is_choosing(world: &World, fields: &[Field], node: NodeId) -> bool {
    let count = |key| match value_of(fields, key) {
        Some(FieldValue::Count(count)) => Some(*count),
        _ => None,
    };
    if let Some(FieldValue::Nodes(scout)) = value_of(fields, FieldKey::Scout) {
        return scout.is_some();
    }
    match world.node(node).phase() {
        Phase::Preparing => true,
        Phase::Accepting if let Some(votes) = count(FieldKey::Acceptances) => votes.have == 0,
        Phase::Chosen => false,
        Phase::Idle | Phase::Accepting => {
            count(FieldKey::Promises).is_some_and(|tally| (1..tally.need).contains(&tally.have))
                || world.acts(node).iter().any(|act| matches!(act, Act::Resend { .. }))
        }
    }
}

/// Whether a node needs more promises before it can propose.
fn lacks_quorum(world: &World, fields: &[Field], node: NodeId) -> bool {
    match (value_of(fields, FieldKey::Scout), value_of(fields, FieldKey::Promises)) {
        (Some(FieldValue::Nodes(scout)), _) => scout.is_some(),
        (_, Some(FieldValue::Count(count))) => {
            let has_proposed = world.node(node).phase() == Phase::Accepting;
            count.have < count.need && !has_proposed && !world.acts(node).contains(&Act::SendAccept)
        }
        _ => false,
    }
}

/// Whether the step that leads to a position delivered a promise that the node counted.
fn counts_promise(group: &StepGroup<'_>, position: usize, node: NodeId) -> bool {
    let tally = |at| {
        let fields = group.world_at(at).fields(node);
        [FieldKey::Promises, FieldKey::Scout].map(|key| value_of(&fields, key).cloned())
    };
    let promise = group.step_at(position).and_then(|step| step.consumed.as_ref());
    promise.is_some_and(|packet| packet.to == node && packet.message.kind() == MessageKind::Promise)
        && tally(position - 1) != tally(position)
        // A promise of a higher ballot preempts the node instead.
        && promise.and_then(|packet| packet.message.ballot()).is_some_and(|ballot| ballot.proposer == node)
}

/// Reads the counted promises back to the step that started the ballot.
fn collect(group: &StepGroup<'_>, node: NodeId, ballot: Ballot) -> Vec<ReportedVote> {
    let mut promises: Vec<Vec<ReportedVote>> = Vec::new();
    for position in (1..=group.end()).rev().take(STEPS_MAX) {
        let Some(step) = group.step_at(position).filter(|step| step.place() == Some(node)) else { continue };
        let is_new = position > group.start();
        let prepares =
            step.sent.iter().chain(&step.lost).any(|packet| packet.message.kind() == MessageKind::Prepare);
        if counts_promise(group, position, node)
            && let Some(packet) = &step.consumed
        {
            let votes = match packet.message.content() {
                Content::Report(_, vote) => vote.map(|vote| (None, vote.clone())).into_iter().collect(),
                Content::Reports(_, votes) => {
                    let vote = |(slot, ballot, value): (_, _, &_)| {
                        (Some(slot), Proposal { ballot, value: Clone::clone(value) })
                    };
                    votes.into_iter().map(vote).collect()
                }
                // These promises carry no reports.
                _ => return Vec::new(),
            };
            promises.push(reports_of(packet.from, votes, is_new));
        } else if prepares && starts_ballot(group, position, node, ballot) {
            let own = own_votes(group.world_at(position), node).filter(|_| !promises.is_empty());
            promises.extend(own.map(|votes| reports_of(node, votes, false)));
            break;
        }
    }
    promises.into_iter().rev().flatten().collect()
}

/// Whether a step that sends prepares starts the ballot, rather than repeating its prepares.
fn starts_ballot(group: &StepGroup<'_>, position: usize, node: NodeId, ballot: Ballot) -> bool {
    let before = group.world_at(position - 1);
    let fields = before.fields(node);
    own_ballot(&fields, node) != Some(ballot) || !is_choosing(before, &fields, node)
}

/// Returns the votes of a server that has just prepared, if it counts its own promise without sending it.
fn own_votes(world: &World, node: NodeId) -> Option<Vec<(Option<u32>, Proposal)>> {
    let fields = world.fields(node);
    let FieldValue::Slots(votes) = value_of(&fields, FieldKey::Slots)? else { return None };
    Some(
        votes
            .iter()
            .map(|entry| (Some(entry.slot), Proposal { ballot: entry.round, value: entry.value.clone() }))
            .collect(),
    )
}

fn reports_of(from: NodeId, votes: Vec<(Option<u32>, Proposal)>, is_new: bool) -> Vec<ReportedVote> {
    let report = |slot, vote| ReportedVote { from, slot, vote, is_new, wins: false };
    if votes.is_empty() {
        return vec![report(None, None)];
    }
    votes.into_iter().map(|(slot, vote)| report(slot, Some(vote))).collect()
}

/// Whether a report is the one that the proposer has kept or, in a log, the highest one of its slot.
fn wins(report: &ReportedVote, all: &[ReportedVote], fields: &[Field]) -> bool {
    let Some(vote) = &report.vote else { return false };
    if let Some(FieldValue::Proposal(kept)) = value_of(fields, FieldKey::Reported) {
        return kept.as_ref() == Some(vote);
    }
    let mut rivals =
        all.iter().filter(|other| other.slot == report.slot).filter_map(|other| other.vote.as_ref());
    rivals.all(|other| other.ballot <= vote.ballot)
}

/// Describes the reports for a screen reader. Of many, it names those that win.
pub(super) fn descriptions(view: &View<'_>, reports: &[ReportedVote]) -> Vec<String> {
    let notation = view.notation();
    let describe = |report: &ReportedVote| {
        let sender = [("nodes", notation.node(report.from).into())];
        let Some(vote) = &report.vote else { return notation.say("card-no-vote", &sender) };
        let slot = report.slot.map_or_default(|slot| format!("{}: ", notation.slot(slot)));
        let verdict = if report.wins { format!(" ({})", say("card-wins", &[])) } else { String::new() };
        format!("{slot}{} {}{verdict}", notation.say("card-voted", &sender), notation.proposal(vote))
    };
    let named = reports.iter().filter(|report| report.wins || reports.len() <= DESCRIBED_MAX);
    named.take(DESCRIBED_MAX).map(describe).collect()
}
