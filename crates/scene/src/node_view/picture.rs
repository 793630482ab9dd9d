//! The small picture of a run that a node cannot rule out. As on the stage, a node is a row and a ballot a column.

use crate::stage::ballots::measures::ballot_forms;
use crate::typesetting::ShortForms;
use crate::{ValuePill, View, owner_slot, value_slot};
use check::possible::{Case, Question, chooses, proposals, voters};
use protocol::{Ballot, FieldKey, NodeId, Proposal};
use sim::World;
use text::say;

const COLUMNS_MAX: usize = 4;
/// The length to which a value is shortened.
const VALUE_LENGTH: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct RunPicture {
    pub case: Case,
    /// Each column's heading, and the palette index of its ballot's owner.
    pub ballots: Vec<(String, usize)>,
    pub rows: Vec<PictureRow>,
    /// What is true in this run, such as "x is chosen".
    pub verdict: String,
    /// Says of each value that the proposer could send whether it is safe.
    pub values: Vec<(String, bool)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PictureRow {
    pub name: String,
    pub cells: Vec<BallotCell>,
    /// The node's state in words. It is all that a row without ballots shows.
    pub state: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BallotCell {
    /// How the node's promise compares with the ballot: a higher one closes it.
    pub promise: std::cmp::Ordering,
    pub vote: Option<ValuePill>,
    /// Whether the vote is one of those that have chosen a value.
    pub chooses: bool,
}

/// Returns the ballots that all pictures show. Those that decide a case come before those that merely occur.
pub(super) fn columns(question: &Question, worlds: &[&World]) -> Vec<Ballot> {
    let mut causes = Vec::new();
    let mut others = Vec::new();
    if let Question::Below { ballot, .. } | Question::Vote(Proposal { ballot, .. }) = question {
        causes.push(*ballot);
    }
    if let Question::Tie { .. } = question {
        return vec![Ballot::UNNUMBERED];
    }
    for world in worlds {
        let acceptors = voters(world.setup());
        let votes = acceptors.iter().filter_map(|node| world.known_vote(node, question.slot()));
        let promises = acceptors.iter().filter_map(|node| world.node(node).promised());
        others.extend(votes.map(|vote| vote.ballot).chain(promises).filter(|ballot| ballot.round > 0));
        // A server that proposes again replaces its own vote.
        let earlier = question.slot().map_or_default(|slot| proposals(world, Some(slot)));
        others.extend(earlier.into_iter().map(|(proposal, _)| proposal.ballot));
    }
    let Some(numbering) = worlds.first().map(|world| world.setup().numbering()) else { return Vec::new() };
    let is_same = |a: Ballot, b: Ballot| numbering.compare(a, b).is_eq();
    for (_, proposal) in worlds.iter().filter_map(|world| question.contenders(world).into_iter().next()) {
        // The ledger does not keep the owner of a plain ballot.
        causes.push(
            others.iter().copied().find(|&other| is_same(other, proposal.ballot)).unwrap_or(proposal.ballot),
        );
    }
    others.sort_by(|a, b| numbering.compare(*b, *a));
    let mut columns: Vec<Ballot> = Vec::new();
    for ballot in causes.into_iter().chain(others) {
        if columns.len() < COLUMNS_MAX && columns.iter().all(|&other| !is_same(other, ballot)) {
            columns.push(ballot);
        }
    }
    columns.sort_by_cached_key(|&ballot| numbering.canonical(ballot));
    columns
}

/// `view` is the node's own, so that a value has the same colour everywhere.
pub(super) fn headings(view: &View<'_>, columns: &[Ballot]) -> Vec<(String, usize)> {
    let short = ShortForms::new(view);
    let heading = |&ballot: &Ballot| {
        if ballot == Ballot::UNNUMBERED {
            return (String::new(), 0);
        }
        let [_, bare] = ballot_forms(view, &short, ballot);
        (bare, owner_slot(ballot))
    };
    columns.iter().map(heading).collect()
}

pub(super) fn rows(
    view: &View<'_>,
    question: &Question,
    world: &World,
    columns: &[Ballot],
) -> Vec<PictureRow> {
    let setup = view.setup();
    let notation = view.notation();
    if *question == Question::Outcome {
        let row = |node: NodeId| {
            let state = world.fields(node).into_iter().find(|field| field.key == FieldKey::State);
            let state = state.map_or_default(|field| notation.value(&field.value));
            PictureRow { name: notation.node(node), cells: Vec::new(), state }
        };
        return setup.nodes().map(row).collect();
    }
    let short = ShortForms::new(view);
    let votes = proposals(world, question.slot());
    let compare = |a, b| setup.numbering().compare(a, b);
    let row = |node: NodeId| {
        let promised = world.node(node).promised().filter(|ballot| *ballot != Ballot::UNNUMBERED);
        let cell = |&ballot: &Ballot| {
            let vote = votes
                .iter()
                .find(|(vote, voters)| compare(vote.ballot, ballot).is_eq() && voters.contains(node));
            BallotCell {
                promise: promised.map_or(std::cmp::Ordering::Less, |promised| compare(promised, ballot)),
                vote: vote.map(|(vote, _)| ValuePill {
                    text: short.value(vote.value.as_str(), VALUE_LENGTH),
                    slot: value_slot(view.world, &vote.value),
                }),
                chooses: vote.is_some_and(|(_, voters)| chooses(setup, *voters)),
            }
        };
        let nothing = || view.terms.nothing();
        let args = [
            ("promised", promised.map_or_else(nothing, |ballot| notation.ballot(ballot)).into()),
            (
                "vote",
                world
                    .known_vote(node, question.slot())
                    .map_or_else(nothing, |vote| notation.proposal(&vote))
                    .into(),
            ),
        ];
        let name = short.name(&notation.node(node), 4);
        PictureRow { name, cells: columns.iter().map(cell).collect(), state: say("possible-row", &args) }
    };
    voters(setup).iter().map(row).collect()
}
