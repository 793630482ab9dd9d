//! The log grid and the ballot table.

use crate::common::lessons::{for_every_step, played};
use paxoscope::picture::{Form, Subject, Theme, export_grid};
use paxoscope::scene::{
    CellState, Emphasis, Grid, GridCell, GridKind, GridWindow, Lanes, View, grid, grid_beside_stage,
};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::Terms;

const DUEL: &str = "proposers: A wants foo; B wants bar\nacceptors: X Y Z\nnumbers: plain";
const A_PROPOSES: &str = "A prepares 1; deliver prepare A -> X, Y; deliver every promise; A sends accept";
const B_PREPARES: &str = "B prepares 2; deliver prepare B -> Y, Z; deliver every promise";

fn shown(history: &History, selected: Option<usize>) -> Grid {
    let window = GridWindow { selected, ..GridWindow::default() };
    grid(history, &View::of(history, Terms::Standard), window).expect("a grid")
}

fn text(cell: &GridCell) -> String {
    cell.value
        .iter()
        .map(|it| it.text.clone())
        .chain(cell.tally())
        .chain(cell.lines.clone())
        .collect::<Vec<_>>()
        .join(", ")
}

fn column(grid: &Grid, at: usize) -> Vec<String> {
    grid.rows.iter().map(|row| text(&row.cells[at])).collect()
}

#[test]
fn higher_promises_close_a_ballot() {
    let table = shown(&played(DUEL, &format!("{A_PROPOSES}; {B_PREPARES}")), None);
    assert_eq!(column(&table, 0), ["promised", ""]);
    assert_eq!(column(&table, 1), ["closed", "promised"]);
    assert_eq!(column(&table, 2), ["closed", "promised"]);
    assert!(table.notes[0].starts_with("Ballot 1 can no longer"), "{:?}", table.notes);
    let table = shown(
        &played(&format!("{DUEL}\npromises: prepare-only"), &format!("{A_PROPOSES}; {B_PREPARES}")),
        None,
    );
    assert_eq!(column(&table, 2), ["", "promised"], "a promise that is not kept closes nothing");
}

#[test]
fn selected_ballot_shows_why_it_carries_its_value() {
    let script = format!("{A_PROPOSES}; deliver accept A -> X, Y; {B_PREPARES}; B sends accept");
    let table = shown(&played(DUEL, &script), Some(1));
    assert_eq!(column(&table, 1), ["foo, voted, highest vote, both quorums", "promised, in quorum"]);
    assert_eq!(
        table.notes[1..],
        [
            "Y reported the highest vote: foo in ballot 1.",
            "So B proposed foo.",
            "This quorum shares Y with the quorum that voted in ballot 1.",
        ]
    );
    let broken = shown(&played(&format!("{DUEL}\nadoption: own"), &script), Some(1));
    assert_eq!(broken.notes[2], "B proposed bar anyway, which Paxos forbids.");
}

#[test]
fn log_distinguishes_accepted_learned_and_executed() {
    let settings = "protocol: multi-paxos\nterms: meling\nclients: 0";
    let mut history =
        played(settings, "S1 wants m1; S1 proposes m1; deliver every Acc; deliver every Lrn; S1 executes m1");
    assert_eq!(
        column(&shown(&history, None), 0),
        ["m1, executed, ballot 1", "m1, learned, ballot 1", "m1, learned, ballot 1", "m1"]
    );
    assert_eq!(shown(&history, None).rows[0].cells[0].emphasis, Some(Emphasis::Latest));
    let meling = grid(&history, &View::of(&history, Terms::Meling), GridWindow::default()).expect("a grid");
    assert_eq!(column(&meling, 0)[0], "m1, executed, round 1");
    history.seek(2);
    assert_eq!(column(&shown(&history, None), 0), ["m1, voted, ballot 1", "", "", "1 of 2 votes, ballot 1"]);
}

#[test]
fn log_follows_the_active_slots() {
    let mut history = played("protocol: multi-paxos\nclients: 1\nrequests: 20", "expect chosen = none");
    while let Some(event) = Schedule::InOrder.next(history.world()) {
        history.act(&event).expect("enabled");
    }
    let log = shown(&history, None);
    assert_eq!(log.columns[1..], ["slot 18", "slot 19", "slot 20", "slot 21"]);
    assert_eq!((log.earlier, log.later), (Some(14), None));
    let colours: Vec<_> =
        log.rows[0].cells.iter().filter_map(|cell| Some(cell.value.as_ref()?.slot)).collect();
    assert!(colours[0] != colours[1] && colours[1] != colours[2], "{colours:?}");
}

#[test]
fn log_that_fills_the_window_exactly_keeps_its_first_slot() {
    for length in [4, 8, 12] {
        let cluster = format!("protocol: multi-paxos\nclients: 1\nrequests: {length}");
        let mut history = played(&cluster, "expect chosen = none");
        while let Some(event) = Schedule::InOrder.next(history.world()) {
            history.act(&event).expect("enabled");
        }
        let window = GridWindow { length: Some(length), ..GridWindow::default() };
        let log = grid(&history, &View::of(&history, Terms::default()), window).expect("a grid");
        assert_eq!((log.earlier, log.later), (None, None), "{length} slots");
        assert!(log.rows[0].cells.iter().all(|cell| cell.value.is_some()), "{length} slots");
    }
}

#[test]
fn long_commands_leave_the_newest_slots_beside_the_stage() {
    let shown_slots = |command: &str, count: usize| {
        let round = |slot| {
            format!(
                "S1 wants {command}{slot}; S1 proposes {command}{slot}; deliver every accept; deliver every accepted"
            )
        };
        let rounds: Vec<_> = (1..=count).map(round).collect();
        let history = played("protocol: textbook-multi-paxos\nservers: 3\nclients: 0", &rounds.join("; "));
        let view = View::of(&history, Terms::default());
        let log = grid_beside_stage(&history, &view, GridWindow::default()).expect("a grid");
        log.columns[1..].join(" ")
    };
    assert_eq!(shown_slots("c", 9), "2 3 4 5 6 7 8 9");
    assert_eq!(shown_slots("withdrawal", 5), "2 3 4 5");
    assert_eq!(shown_slots("transfer-to-savings-", 4), "3 4");
}

#[test]
fn grid_shows_the_slot_that_the_leader_has_just_learned() {
    let proposals: Vec<_> =
        (1..=6).map(|slot| format!("S1 wants deposit{slot}; S1 proposes deposit{slot}")).collect();
    let script = format!("{}; deliver every accept; deliver every accepted", proposals.join("; "));
    let mut history = played("protocol: textbook-multi-paxos\nservers: 3\nclients: 0", &script);
    let replies_per_slot = 2;
    let first_reply = history.len() - 6 * replies_per_slot;
    for slot in 1..=6 {
        history.seek(first_reply + (slot - 1) * replies_per_slot);
        let view = View::of(&history, Terms::default());
        let log = grid_beside_stage(&history, &view, GridWindow::default()).expect("a grid");
        assert!(log.columns[1..].len() < 6, "the log must not fit");
        assert!(log.columns.contains(&slot.to_string()), "slot {slot} is not in {:?}", log.columns);
    }
}

#[test]
fn lessons_show_gaps_and_conflicts_but_not_during_a_question() {
    let (mut gaps, mut conflicts) = (Vec::new(), Vec::new());
    for_every_step(|slug, history, view| {
        let Some(open) = grid(history, view, GridWindow::default()) else { return };
        for cell in open.rows.iter().flat_map(|row| &row.cells) {
            gaps.extend((cell.state == CellState::Gap).then(|| slug.to_owned()));
            conflicts.extend((cell.emphasis == Some(Emphasis::Conflict)).then(|| slug.to_owned()));
        }
        let secret =
            grid(history, &View { is_secret: true, ..*view }, GridWindow::default()).expect("a grid");
        assert!(secret.notes.is_empty() || secret.rows.is_empty(), "{slug}");
        for cell in secret.rows.iter().flat_map(|row| &row.cells) {
            let concludes = matches!(cell.state, CellState::Chosen | CellState::Closed | CellState::Gap);
            assert!(
                !concludes && cell.votes.is_none() && cell.emphasis != Some(Emphasis::Conflict),
                "{slug}"
            );
        }
    });
    let has = |slugs: &[String], slug: &str| slugs.iter().any(|it| it == slug);
    assert!(has(&gaps, "bank") && has(&conflicts, "split-brain") && has(&conflicts, "bank-arrival"));
    assert!(!has(&conflicts, "bank") && !has(&conflicts, "multi-paxos"));
}

#[test]
fn every_cell_links_to_a_step_at_its_node() {
    for_every_step(|slug, history, view| {
        let Some(grid) = grid(history, view, GridWindow::default()) else { return };
        for row in grid.rows.iter().filter(|row| !["chosen", "committed"].contains(&row.name.as_str())) {
            for (cell, header) in row.cells.iter().zip(&grid.columns[1..]) {
                let Some(at) = cell.step else { continue };
                let node = history.moment(history.line()[at]).step.as_ref().and_then(|step| step.place());
                let name = if grid.kind == GridKind::Log { &row.name } else { header };
                assert_eq!(
                    node.map(|node| view.notation().node(node)).as_ref(),
                    Some(name),
                    "{slug}: {cell:?}"
                );
            }
        }
    });
}

#[test]
fn exported_grid_keeps_values_as_text() {
    let history = &played(&DUEL.replace("foo", "<a&b>"), &format!("{A_PROPOSES}; deliver every accept"));
    let subject = Subject { history, terms: Terms::Standard, lanes: &Lanes::default(), title: "T" };
    let export = |form| export_grid(subject, usize::MAX, form, Theme::Light);
    let svg = export(Form::Svg).expect("a picture");
    let document = roxmltree::Document::parse(&svg).expect("XML");
    assert_eq!(document.descendants().filter(|it| it.is_text() && it.text() == Some("<a&b>")).count(), 4);
    assert!(export(Form::Tikz).expect("a picture").contains(r"a\&b"));
    assert_eq!(export(Form::Mermaid), None);
}

#[test]
fn red_needs_a_violation_and_terms_have_their_own_colours() {
    let mut stale_cells = 0;
    for_every_step(|slug, history, view| {
        let Some(table) = grid(history, view, GridWindow::default()) else { return };
        let cells = || table.rows.iter().flat_map(|row| &row.cells);
        stale_cells += cells().filter(|cell| cell.emphasis == Some(Emphasis::Stale)).count();
        if cells().any(|cell| cell.emphasis == Some(Emphasis::Conflict)) {
            let is_safe = paxoscope::scene::safety(view).properties.iter().all(|property| property.holds);
            assert!(!is_safe, "{slug} after {} events", history.position());
        }
        let mut terms = std::collections::BTreeMap::new();
        for entry in cells().filter_map(|cell| cell.value.as_ref()).filter(|_| view.setup().key() == "raft") {
            let term = entry.text.split(' ').next();
            assert_eq!(*terms.entry(entry.slot).or_insert(term), term, "{slug}");
        }
    });
    assert!(stale_cells > 0);
}
