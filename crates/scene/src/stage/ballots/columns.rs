//! The ballots that have a column, and the columns' widths.
//!
//! A ballot that explains the current state keeps its column. The others shrink as the row fills, and then fold away,
//! oldest first.

use super::measures::{Measures, ballot_forms};
use crate::View;
use crate::protocols::synod::state::{PromiseQuorum, first_choices, proposer};
use crate::stage::Recent;
use crate::typesetting::{Font, ShortForms};
use protocol::{Ballot, MessageKind, Numbering};
use std::ops::Range;

/// The number of steps in which to look for ballots. No row has room for those of more.
const STEPS_MAX: usize = 500;
const SLIM_MIN: f32 = 22.0;
const FOLD: f32 = 14.0;

/// The column of a ballot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct BallotColumn {
    /// The ballot. Of two that count as equal, this is the first.
    pub ballot: Ballot,
    /// The left edge.
    pub x: f32,
    /// The width.
    pub width: f32,
}

impl BallotColumn {
    pub(super) fn span(&self) -> std::ops::Range<f32> {
        self.x..self.x + self.width
    }

    pub(super) fn middle(&self) -> f32 {
        self.x + self.width / 2.0
    }
}

/// The columns of all rows, at unit 1 and relative to a row.
pub(super) struct Columns {
    pub ballots: Vec<BallotColumn>,
    /// The places of ballots that are left out.
    pub folds: Vec<Range<f32>>,
    /// The start of the first column.
    pub start: f32,
    numbering: Numbering,
}

/// How much a ballot matters now.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Past,
    /// It is promised, run, reported or in a quorum.
    Cause,
    /// An acceptor stores a vote in it.
    Voted,
}

struct Draft {
    ballot: Ballot,
    weight: Weight,
    /// `None` once it is folded.
    width: Option<f32>,
}

impl Columns {
    pub fn new(
        view: &View<'_>,
        recent: &Recent<'_>,
        quorum: Option<PromiseQuorum>,
        measures: &Measures,
        track: Range<f32>,
    ) -> Self {
        let numbering = view.setup().numbering();
        let mut drafts: Vec<Draft> = Vec::new();
        let past = past_ballots(recent).into_iter().map(|ballot| (ballot, Weight::Past));
        for (ballot, weight) in past.chain(causes(view, recent, quorum)) {
            match drafts.binary_search_by(|draft| numbering.compare(draft.ballot, ballot)) {
                Ok(index) => drafts[index].weight = drafts[index].weight.max(weight),
                Err(index) => drafts.insert(index, Draft { ballot, weight, width: Some(measures.column) }),
            }
        }
        let room = track.end - track.start;
        shrink(view, &mut drafts, room);
        // If even the causes have no room, all columns are squeezed.
        let scale = (room / total_width(&drafts)).min(1.0);
        let mut columns = Columns { ballots: Vec::new(), folds: Vec::new(), start: track.start, numbering };
        let mut x = track.start;
        for group in groups(&drafts) {
            let width = scale * group[0].width.unwrap_or(FOLD);
            match group[0].width {
                Some(_) => columns.ballots.push(BallotColumn { ballot: group[0].ballot, x, width }),
                None => columns.folds.push(x..x + width),
            }
            x += width;
        }
        columns
    }

    pub fn of(&self, ballot: Ballot) -> Option<&BallotColumn> {
        self.ballots.iter().find(|column| self.numbering.compare(column.ballot, ballot).is_eq())
    }
}

/// Returns the ballots that have been prepared or proposed lately, oldest first.
fn past_ballots(recent: &Recent<'_>) -> Vec<Ballot> {
    let group = recent.group;
    let steps = (group.end().saturating_sub(STEPS_MAX)..=group.end()).filter_map(|at| group.step_at(at));
    let messages =
        steps.filter_map(|step| step.sent.first().or(step.lost.first())).map(|packet| &packet.message);
    let requests =
        messages.filter(|message| matches!(message.kind(), MessageKind::Prepare | MessageKind::Accept));
    requests.filter_map(protocol::Message::ballot).collect()
}

fn causes(view: &View<'_>, recent: &Recent<'_>, quorum: Option<PromiseQuorum>) -> Vec<(Ballot, Weight)> {
    let world = view.world;
    let mut causes = Vec::new();
    for id in view.setup().nodes() {
        let node = world.node(id);
        let reported = proposer(node).and_then(|proposer| proposer.reported.as_ref());
        let ballots = [world.known_promise(id), node.last_ballot(id), reported.map(|vote| vote.ballot)];
        causes.extend(ballots.into_iter().flatten().map(|ballot| (ballot, Weight::Cause)));
        causes.extend(world.known_vote(id, None).map(|vote| (vote.ballot, Weight::Voted)));
    }
    let handled = recent.last_wave().iter().filter_map(|step| step.consumed.as_ref()?.message.ballot());
    let chosen = first_choices(world).into_iter().map(|choice| choice.proposal.ballot);
    let others = handled.chain(chosen).chain(quorum.map(|quorum| quorum.ballot));
    causes.extend(others.map(|ballot| (ballot, Weight::Cause)));
    causes
}

/// Narrows the columns that hold no stored vote, and then folds those of the past, until all fit.
fn shrink(view: &View<'_>, drafts: &mut [Draft], room: f32) {
    let short = ShortForms::new(view);
    let slim = |ballot| {
        let [_, heading] = ballot_forms(view, &short, ballot);
        (Font::STAGE_BOLD.width(&heading) + 8.0).max(SLIM_MIN)
    };
    for (weight, folds) in [(Weight::Past, false), (Weight::Cause, false), (Weight::Past, true)] {
        for index in 0..drafts.len() {
            if drafts[index].weight == weight && total_width(drafts) > room {
                let draft = &mut drafts[index];
                draft.width = draft.width.filter(|_| !folds).map(|width| width.min(slim(draft.ballot)));
            }
        }
    }
}

/// Each column is a group of its own, and adjacent folded ballots share one.
fn groups(drafts: &[Draft]) -> impl Iterator<Item = &[Draft]> {
    drafts.chunk_by(|draft, next| draft.width.is_none() && next.width.is_none())
}

fn total_width(drafts: &[Draft]) -> f32 {
    groups(drafts).map(|group| group[0].width.unwrap_or(FOLD)).sum()
}
