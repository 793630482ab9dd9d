//! The rows of logs agree with the exported trace, also with a rule turned off.

use super::unscripted::{STAGES, for_each_step, variants};
use crate::common::seeds;
use crate::common::stage::{LAPTOP, last};
use crate::common::student::at;
use paxoscope::scene::{
    Cue, Face, NodeLayout, Piece, PieceKind, Size, StageLayout, StepGroup, Tint, value_slot,
};
use paxoscope::share::{Run, parse_file, write_events};
use paxoscope::sim::History;
use paxoscope::text::Terms;

/// Returns each slot with the middle of its heading.
fn slots(stage: &StageLayout) -> Vec<(u32, f32)> {
    stage
        .headings
        .iter()
        .filter_map(|piece| Some((piece.text.parse().ok()?, piece.rect.centre().x)))
        .collect()
}

/// Returns a row's piece of these kinds below a heading.
fn piece_at<'a>(row: &'a NodeLayout, x: f32, kinds: &[PieceKind]) -> Option<&'a Piece> {
    let is_ground = |piece: &&Piece| piece.key.starts_with("slot") && (piece.rect.centre().x - x).abs() < 1.0;
    let cell = row.pieces.iter().find(is_ground).expect("each row has each slot").rect;
    let is_inside = |piece: &&Piece| piece.rect.overlap(&cell) > 1.0 && piece.cue != Cue::Fall;
    row.pieces.iter().filter(is_inside).find(|piece| kinds.contains(&piece.kind))
}

/// Returns the numbers of votes, learned commands and chosen slots, or the first disagreement.
fn compare(history: &History, stage: &StageLayout) -> Result<[usize; 3], String> {
    let exported = write_events(&Run::of_line(history, Terms::Standard, None));
    let trace = parse_file(&exported).expect("a run file").history().expect("a run");
    let world = trace.world();
    let mut counts = [0; 3];
    for (slot, x) in slots(stage) {
        for row in stage.nodes.iter().filter(|node| node.face == Face::Log) {
            let stored = world.node(row.card.node).accepted_in(slot);
            let vote = piece_at(row, x, &[PieceKind::Vote]);
            let learned = piece_at(row, x, &[PieceKind::Learned]);
            let agrees = match (vote, &stored) {
                // A long log of Raft shows terms instead of commands.
                (Some(disc), Some(vote)) if disc.text == vote.ballot.round.to_string() => true,
                (Some(disc), Some(vote)) => disc.tint == Tint::Value(value_slot(world, &vote.value)),
                (Some(_), None) => false,
                // A report stands for the node's own vote if they are the same.
                (None, _) => {
                    stored.is_none()
                        || learned.or(piece_at(row, x, &[PieceKind::Winner, PieceKind::Report])).is_some()
                }
            };
            if !agrees {
                return Err(format!("{} has {stored:?} in slot {slot}, and shows {vote:?}", row.card.name));
            }
            counts[0] += usize::from(vote.is_some());
            counts[1] += usize::from(learned.is_some());
        }
        let is_outcome = |note: &&Piece| note.kind == PieceKind::Note && note.key.starts_with("outcome");
        let note =
            stage.remarks.iter().filter(is_outcome).find(|note| (note.rect.centre().x - x).abs() < 1.0);
        let is_said = note.is_some_and(|note| note.tint != Tint::Neutral);
        if is_said != world.ledger().chosen.iter().any(|choice| choice.slot == Some(slot)) {
            return Err(format!("slot {slot} has the outcome {note:?}"));
        }
        counts[2] += usize::from(is_said);
    }
    Ok(counts)
}

#[test]
fn rows_agree_with_the_exported_trace_in_ci() {
    for protocol in ["textbook-multi-paxos", "raft", "pmmc"] {
        let mut totals = [0; 3];
        for (index, setup) in variants(protocol).into_iter().enumerate() {
            for seed in seeds::of(0..10) {
                let (width, height, medium) = STAGES[index % STAGES.len()];
                for_each_step(&setup, seed, 200, |history, view| {
                    if history.position() % 10 == 0 {
                        let stage =
                            StageLayout::new(view, &StepGroup::last(history), Size { width, height }, medium);
                        let counts = compare(history, &stage)
                            .unwrap_or_else(|error| panic!("{setup:?}, seed {seed}: {error}"));
                        totals = std::array::from_fn(|kind| totals[kind] + counts[kind]);
                    }
                });
            }
        }
        assert!(totals.iter().all(|&total| total > 0), "{protocol}: {totals:?}");
    }
}

fn stage_at(address: &str) -> (History, StageLayout) {
    let history = at(address).session().expect("a run").history.until_cursor();
    let stage = last(&history, LAPTOP);
    (history, stage)
}

#[test]
fn vote_in_the_wrong_colour_is_found() {
    let (history, mut stage) = stage_at("#/lesson/course-gaps/46");
    assert!(compare(&history, &stage).is_ok());
    let vote = stage.nodes[1].pieces.iter_mut().find(|piece| piece.kind == PieceKind::Vote).expect("a vote");
    vote.tint = Tint::Value(11);
    assert!(compare(&history, &stage).is_err());
}

#[test]
fn reported_vote_travels_into_the_new_leaders_row() {
    let (_, stage) = stage_at("#/lesson/pmmc-invariant/31");
    let row = |name: &str| stage.nodes.iter().find(|node| node.card.name == name).expect(name);
    let winner = row("L₀").pieces.iter().find(|piece| piece.kind == PieceKind::Winner).expect("a report");
    let Cue::Travel(from) = winner.cue else { panic!("{winner:?}") };
    assert_eq!(winner.text, "A");
    assert!((from.y - row("a₂").rect.centre().y).abs() < 1.0);
}

#[test]
fn all_of_the_raft_papers_figure_7_is_in_view() {
    let (_, stage) = stage_at("#/lesson/course-raft-repair/3");
    let indices: Vec<u32> = slots(&stage).into_iter().map(|(index, _)| index).collect();
    assert_eq!(indices[..12], Vec::from_iter(1..=12));
}

#[test]
fn followers_have_the_colour_of_the_ballot_that_they_have_promised() {
    let (_, stage) = stage_at("#/lesson/course-gaps/46");
    let owners: Vec<usize> = stage.nodes.iter().filter_map(|node| node.card.owner).collect();
    assert_eq!(owners, [0, 2, 2, 2, 4]);
}

#[test]
fn phone_gives_its_spare_width_to_the_slots() {
    let (history, _) = stage_at("#/lesson/course-raft-repair/3");
    let shown = slots(&last(&history, Size { width: 390.0, height: 400.0 })).len();
    assert!(shown >= 9, "{shown}");
}
