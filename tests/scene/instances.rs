//! Multi-Paxos with the tools of single-decree Paxos: the running algorithm, a slot's ballot table, and its proof.

use super::unscripted::for_each_step;
use crate::common::lessons::played;
use crate::common::seeds;
use paxoscope::check::{Property, judge};
use paxoscope::scene::{
    CellState, GridWindow, Lemma, LineMark, ProofStep, Shape, StepGroup, View, algorithm, chosen_slots, grid,
    proof, proof_of_slot, state_machines,
};
use paxoscope::share::parse_cluster;
use paxoscope::sim::History;
use paxoscope::text::{Terms, set_language};

const CLUSTER: &str = "protocol: textbook-multi-paxos\nclients: 0";

/// S1 and S2 choose x and y. S3 takes over with the promise of S2, and proposes in both slots.
const TAKEOVER: &str = "S1 wants x; S1 proposes x; S1 wants y; S1 proposes y;
    deliver accept x S1 -> S2; deliver accept y S1 -> S2; drop every accept; drop every accepted;
    S3 prepares to S2; deliver every prepare; deliver every promise;";

fn view(history: &History) -> View<'_> {
    View::of(history, Terms::Standard)
}

fn texts(steps: &[ProofStep]) -> Vec<&str> {
    steps.iter().map(|step| step.text.as_str()).collect()
}

#[test]
fn proof_follows_one_slot_through_a_takeover() {
    let history = played(CLUSTER, &format!("{TAKEOVER} S3 proposes x; S3 proposes y"));
    let steps = proof_of_slot(&history, &view(&history), Some(2));
    assert!(steps.iter().all(|step| !step.fails && step.slot == Some(2)));
    assert_eq!(steps.len(), 6);
    let words = texts(&steps);
    assert!(
        words[0].starts_with("Slot 2 is one instance of Paxos. Ballot 1 is the lowest that chose a value: y")
    );
    assert!(words[1].ends_with("promises from a quorum: S₂, S₃."), "{}", words[1]);
    assert!(words[2].ends_with("both contain S₂."), "{}", words[2]);
    assert!(words[4].ends_with("S₃ adopts it, and ballot 3 proposes y."), "{}", words[4]);
}

#[test]
fn proof_starts_from_a_ballot_of_any_server() {
    let script = "S2 prepares to S3; deliver every prepare; deliver every promise; S2 wants x; S2 proposes x;
        deliver accept S2 -> S3";
    let history = played(CLUSTER, script);
    assert!(
        proof(&history, &view(&history))[0].text.contains("Ballot 2 is the lowest that chose a value: x")
    );
}

#[test]
fn slot_opens_as_a_ballot_table() {
    let history = played(CLUSTER, &format!("{TAKEOVER} S3 proposes x"));
    let states = |slot| {
        let window = GridWindow { slot: Some(slot), ..GridWindow::default() };
        let table = grid(&history, &view(&history), window).expect("a table");
        table
            .rows
            .iter()
            .map(|row| row.cells.iter().map(|cell| cell.state).collect())
            .collect::<Vec<Vec<_>>>()
    };
    let first_ballot = vec![CellState::Chosen, CellState::Chosen, CellState::Closed];
    assert_eq!(
        states(1),
        [first_ballot.clone(), vec![CellState::Empty, CellState::Promised, CellState::Accepted]]
    );
    assert_eq!(states(2), [first_ballot, vec![CellState::Empty, CellState::Promised, CellState::Promised]]);
}

#[test]
fn algorithm_marks_an_election_together_with_its_proposals() {
    let history = played(CLUSTER, &format!("{TAKEOVER} S3 proposes x; S3 proposes y"));
    let lines = algorithm(Some((view(&history), StepGroup::since(&history, history.position() - 4))));
    assert!(lines.len() <= 16);
    let marked: Vec<&str> = lines
        .iter()
        .filter(|line| line.mark == Some(LineMark::Current))
        .map(|line| line.remark.as_str())
        .collect();
    assert_eq!(marked, ["S₃: a quorum, so lead ballot 3", "S₃: slot 1 gets x; slot 2 gets y"]);
}

#[test]
fn proof_fails_in_no_slot_of_a_correct_run() {
    const CLUSTERS: [&str; 6] = [
        "clients=0&begins=nobody",
        "clients=2",
        "servers=5&promise-quorum=4&accept-quorum=2",
        "servers=4&new-servers=1",
        "reads=lease&operations=Put k x;Get k",
        "reads=local&duplicates=executed&no-ops=no",
    ];
    let mut inductions = 0;
    for settings in CLUSTERS {
        let cluster = parse_cluster(&format!("protocol=textbook-multi-paxos&{settings}")).expect(settings);
        for seed in seeds::of(0..40) {
            set_language(if seed % 2 == 0 { "en" } else { "de" });
            for_each_step(&cluster, seed, 200, |history, view| {
                let prove = |slot| proof_of_slot(history, view, Some(slot));
                let proofs: Vec<_> = chosen_slots(history).into_iter().map(prove).collect();
                assert_eq!(proofs.iter().flatten().find(|step| step.fails), None, "{settings}, seed {seed}");
                let lines = algorithm(Some((*view, StepGroup::since(history, history.position() - 1))));
                let words = format!("{proofs:?} {lines:?}");
                assert!(!words.contains("{$"), "an argument is missing: {words}");
                inductions += proofs.iter().filter(|steps| steps.len() > 5).count();
            });
        }
    }
    assert!(inductions > 0);
}

#[test]
fn proof_stops_at_the_lemma_that_a_violation_breaks() {
    let overwrite = "S3 wants z; S3 proposes z; deliver every accept";
    let alone = "S1 wants x; S1 proposes x; deliver accept S1 -> S2; drop every accept; S3 prepares to S2; drop every prepare;";
    let cases =
        [("reports: none", TAKEOVER, Lemma::Report), ("promise-quorum: 1", alone, Lemma::Intersection)];
    for (settings, opening, lemma) in cases {
        let history = played(&format!("{CLUSTER}\n{settings}"), &format!("{opening} {overwrite}"));
        assert!(judge(Property::SlotAgreement, history.world()).is_violated(), "{settings}");
        let last = proof(&history, &view(&history)).pop().expect("a step");
        assert_eq!((last.slot, last.lemma, last.fails), (Some(1), Some(lemma), true), "{settings}");
    }
}

#[test]
fn state_machines_show_the_account_and_the_store() {
    let write = "C1 asks; deliver request C1 -> S1; S1 proposes A; deliver every accept; deliver every accepted; S1 executes A";
    for (operation, after, before) in [("Deposit $50", "$150", "$100"), ("Put k x", "k = x", "–")] {
        let history = played(&format!("protocol: textbook-multi-paxos\noperations: {operation}"), write);
        let parts = state_machines(&view(&history)).drawing.parts;
        let count = |wanted: &str| {
            parts
                .iter()
                .filter(|part| matches!(&part.shape, Shape::Text(_, _, text) if text == wanted))
                .count()
        };
        assert_eq!((count(after), count(before)), (1, 2), "{operation}");
    }
}

#[test]
fn grid_shows_the_window_and_the_first_slot_of_the_new_members() {
    let script = "S1 wants reconfig; S1 proposes reconfig; deliver every accept; deliver every accepted; S1 executes reconfig";
    let history = played(&format!("{CLUSTER}\nservers: 5\nnew-servers: 2"), script);
    let table = grid(&history, &view(&history), GridWindow::default()).expect("a table");
    let row = |name: &str| table.rows.iter().find(|row| row.name == name).expect(name);
    let window: Vec<String> = row("window").cells.iter().map(|cell| cell.lines.concat()).collect();
    assert_eq!(window, ["", "open", "new", ""]);
    let closed =
        |name| row(name).cells.iter().map(|cell| cell.state == CellState::Closed).collect::<Vec<_>>();
    assert_eq!(closed("S₂"), [false, false, true, true]);
    assert_eq!(closed("S₄"), [true, true, false, false]);
}

#[test]
fn grid_does_not_call_a_server_unheard_while_its_promise_is_on_its_way() {
    let script = "S1 wants x; S1 proposes x; deliver every accept; S3 prepares to S2; deliver every prepare";
    let history = played(CLUSTER, script);
    let table = grid(&history, &view(&history), GridWindow::default()).expect("a table");
    let statuses: Vec<&str> = table.rows.iter().take(3).map(|row| row.status.as_str()).collect();
    assert_eq!(statuses, ["not heard", "", "reported"]);
}
