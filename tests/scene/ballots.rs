//! The bars, discs and outlines of single-decree Paxos agree with the exported trace, also with a rule turned off.

use super::unscripted::{STAGES, for_each_step, variants};
use crate::common::seeds;
use crate::common::stage::{LAPTOP, last};
use paxoscope::protocol::{Act, Ballot, MessageKind, NodeId, NodeSet, Proposal, Setup};
use paxoscope::scene::{
    Cue, Face, Piece, PieceKind, Rect, Size, StageLayout, StepGroup, Tint, owner_slot, value_slot,
};
use paxoscope::share::{Run, parse_cluster, parse_file, write_events};
use paxoscope::sim::{Event, History};
use paxoscope::text::Terms;
use std::collections::{BTreeMap, BTreeSet};

/// What a picture says, or what a trace does. Values and owners are palette indices.
#[derive(Debug, Default, PartialEq)]
struct Facts {
    bars: BTreeSet<(NodeId, Ballot, usize)>,
    discs: BTreeSet<(NodeId, Ballot, usize)>,
    ghosts: BTreeSet<(NodeId, Ballot, usize)>,
    chosen: BTreeSet<(NodeId, Ballot)>,
    promised: BTreeSet<(NodeId, Ballot)>,
    /// The value that each proposer is said to adopt.
    adopted: BTreeSet<(NodeId, usize)>,
}

/// Reads a picture as its viewer does: by the row and the column in which each piece lies.
fn pictured(stage: &StageLayout, setup: &Setup) -> Facts {
    let ballot_at = |x: f32| {
        let column = stage.ballots.iter().find(|column| (column.x..column.x + column.width).contains(&x));
        setup.numbering().canonical(column.expect("a column").ballot)
    };
    let index = |piece: &Piece| match piece.tint {
        Tint::Owner(index) | Tint::Value(index) => index,
        other => panic!("{other:?}"),
    };
    let mut facts = Facts::default();
    for layout in &stage.nodes {
        let node = layout.card.node;
        let pieces = || layout.pieces.iter().filter(|piece| piece.cue != Cue::Fall);
        let of_kind = |kind| pieces().filter(move |piece| piece.kind == kind);
        let placed = |piece: &Piece| (node, ballot_at(piece.rect.centre().x + 0.5), index(piece));
        facts.bars.extend(of_kind(PieceKind::Bar).map(placed));
        facts.discs.extend(of_kind(PieceKind::Vote).map(placed));
        facts.ghosts.extend(of_kind(PieceKind::Ghost).map(placed));
        if of_kind(PieceKind::Caption).any(|caption| caption.text == "adopts") {
            facts.adopted.extend(of_kind(PieceKind::Proposal).map(|disc| (node, index(disc))));
        }
        let is_around_row =
            |outline: Rect| outline.height > layout.rect.height && outline.overlap(&layout.rect) > 1.0;
        let outlines =
            stage.remarks.iter().filter(|piece| piece.kind == PieceKind::Outline && layout.face == Face::Row);
        for outline in outlines.filter(|outline| is_around_row(outline.rect)) {
            let members =
                if matches!(outline.tint, Tint::Owner(_)) { &mut facts.promised } else { &mut facts.chosen };
            members.insert((node, ballot_at(outline.rect.centre().x)));
        }
    }
    facts
}

/// Derives the same facts from the messages and states of an exported run, without the ledger.
fn traced(run: &History, stage: &StageLayout) -> Facts {
    let exported = write_events(&Run::of_line(run, Terms::Standard, None));
    let trace = parse_file(&exported).expect("a run file").history().expect("a run");
    let world = trace.world();
    let setup = world.setup();
    let quorums = setup.quorums().expect("quorums");
    let canonical = |ballot| setup.numbering().canonical(ballot);
    let mut facts = Facts::default();
    let mut votes: BTreeMap<Proposal, NodeSet> = BTreeMap::new();
    let mut chosen: Vec<Proposal> = Vec::new();
    let steps = trace.line().iter().filter_map(|&id| trace.moment(id).step.as_deref());
    let sent = steps.flat_map(|step| step.sent.iter().chain(&step.lost));
    for packet in sent.filter(|packet| packet.message.kind() == MessageKind::Accepted) {
        let Proposal { ballot, value } = packet.message.proposal().expect("a vote").clone();
        let vote = Proposal { ballot: canonical(ballot), value };
        let acceptors = votes.entry(vote.clone()).or_default();
        acceptors.insert(packet.from);
        if acceptors.len() >= quorums.accept && chosen.iter().all(|other| other.value != vote.value) {
            chosen.push(vote);
        }
    }
    for node in setup.nodes() {
        let disc = |vote: &Proposal| (node, canonical(vote.ballot), value_slot(world, &vote.value));
        facts
            .bars
            .extend(world.node(node).promised().map(|ballot| (node, canonical(ballot), owner_slot(ballot))));
        facts.discs.extend(world.node(node).accepted().map(disc));
        let has_column =
            |vote: &Proposal| stage.ballots.iter().any(|column| canonical(column.ballot) == vote.ballot);
        let cast = votes.iter().filter(|(vote, voters)| voters.contains(node) && has_column(vote));
        facts.ghosts.extend(cast.map(|(vote, _)| disc(vote)).filter(|ghost| !facts.discs.contains(ghost)));
    }
    facts.chosen =
        chosen.iter().flat_map(|vote| votes[vote].iter().map(|node| (node, vote.ballot))).collect();
    facts
}

/// The rule for counting promises may be off, so an outline only has to consist of promises that were really delivered.
fn assert_promises_were_counted(history: &History, members: &BTreeSet<(NodeId, Ballot)>) {
    let setup = history.world().setup();
    let need = setup.quorums().expect("quorums").promise;
    assert!(members.is_empty() || members.len() >= need as usize, "{members:?}");
    for &(node, ballot) in members {
        let mut delivered =
            history.line().iter().filter_map(|&id| history.moment(id).step.as_ref()?.consumed.as_ref());
        let is_its_promise = |packet: &std::rc::Rc<paxoscope::sim::Packet>| {
            let promised = packet.message.ballot().map(|ballot| setup.numbering().canonical(ballot));
            packet.from == node && packet.message.kind() == MessageKind::Promise && promised <= Some(ballot)
        };
        assert!(delivered.any(is_its_promise), "{node:?} has not promised {ballot:?}");
    }
}

fn assert_agrees(history: &History, stage: &StageLayout) -> Facts {
    let world = history.world();
    let seen = pictured(stage, world.setup());
    assert_promises_were_counted(history, &seen.promised);
    for &(node, value) in seen.adopted.iter().filter(|(node, _)| !world.is_down(*node)) {
        let (_, step) = world.step(&Event::Act(node, Act::SendAccept)).expect("the proposer has a quorum");
        let proposal = step.sent.iter().chain(&step.lost).find_map(|packet| packet.message.proposal());
        assert_eq!(proposal.map(|proposal| value_slot(world, &proposal.value)), Some(value));
    }
    let expected =
        Facts { promised: seen.promised.clone(), adopted: seen.adopted.clone(), ..traced(history, stage) };
    assert_eq!(seen, expected, "{:?} after {} steps", world.setup(), history.position());
    seen
}

#[test]
fn pieces_agree_with_the_exported_trace_in_ci() {
    let large = [
        "acceptors=9&proposers=a:1,b:2,c:3,d:4,e:5",
        "acceptors=5&numbers=plain",
        "protocol=attempt-4-continued",
    ];
    let clusters = variants("synod").into_iter().chain(large.map(|query| parse_cluster(query).expect(query)));
    let mut totals = [0; 5];
    for (index, setup) in clusters.enumerate() {
        for seed in seeds::of(0..20) {
            let (width, height, medium) = STAGES[index % STAGES.len()];
            for_each_step(&setup, seed, 160, |history, view| {
                if history.position() % 4 == 0 {
                    let stage =
                        StageLayout::new(view, &StepGroup::last(history), Size { width, height }, medium);
                    let Facts { discs, ghosts, chosen, promised, adopted, .. } =
                        assert_agrees(history, &stage);
                    let counts = [discs.len(), ghosts.len(), chosen.len(), promised.len(), adopted.len()];
                    totals = std::array::from_fn(|kind| totals[kind] + counts[kind]);
                }
            });
        }
    }
    assert!(totals.iter().all(|&total| total > 0), "{totals:?}");
}

#[test]
fn misplaced_pieces_are_found() {
    let student = crate::common::student::at("#/lesson/two-proposers/23");
    let history = student.session().expect("a run").history.until_cursor();
    let stage = last(&history, LAPTOP);
    let truth = assert_agrees(&history, &stage);
    for kind in [PieceKind::Bar, PieceKind::Vote] {
        let mut wrong = stage.clone();
        let piece = wrong.nodes[2].pieces.iter_mut().find(|piece| piece.kind == kind).expect("a piece");
        piece.rect.x += stage.ballots[0].width;
        assert_ne!(pictured(&wrong, history.world().setup()), truth);
    }
}

#[test]
fn whole_duel_stays_in_view() {
    let student = crate::common::student::at("#/lesson/duel/40");
    let stage = last(&student.session().expect("a run").history, LAPTOP);
    assert_eq!(stage.ballots.iter().map(|column| column.ballot.round).collect::<Vec<_>>(), [8, 9, 10, 11]);
}

#[test]
fn acceptor_in_both_quorums_is_marked() {
    let script = "A prepares 1; deliver prepare A -> X, Y; deliver promise X, Y -> A; A sends accept; deliver accept A -> X, Y; \
        B prepares 2; deliver prepare B -> Y, Z; deliver promise Y, Z -> B";
    let stage = crate::common::stage::after(crate::common::stage::DUEL, script);
    let notes: Vec<&Piece> = stage.remarks.iter().filter(|piece| piece.kind == PieceKind::Note).collect();
    assert_eq!(notes[0].text, "foo chosen: 2 of 3");
    assert_eq!(notes[1].text, "promises for 2: 2 of 3");
    assert!(notes.len() == 3 && notes[2].text.starts_with("in both"), "{notes:?}");
    assert!((notes[2].rect.y - stage.nodes[3].rect.y).abs() < 1.0);
}
