//! The picture of a leader change: cards, promises, the log grid, and the costs of finished requests.

use crate::common::lessons::played;
use crate::common::student::{at, page};
use app::{LayoutChange, Page};
use paxoscope::protocol::NodeId;
use paxoscope::scene::{Emphasis, Grid, GridWindow, View, card_offers, costs, grid};
use paxoscope::sim::History;
use paxoscope::text::Terms;

const FIVE: &str = "protocol: textbook-multi-paxos\nservers: 5\nclients: 0\nbegins: nobody";
const PREPARED: &str = "given S1: accepted = {1:(1,x), 2:(1,y), 3:(1,z)}; given S2: accepted = {1:(2,w)}; \
    given S4: accepted = {1:(1,x), 3:(1,z)}; S3 prepares to S2, S4";

fn view(history: &History) -> View<'_> {
    View::of(history, Terms::Standard)
}

fn row(grid: &Grid, name: &str) -> Vec<String> {
    let row = grid.rows.iter().find(|row| row.name == name).unwrap_or_else(|| panic!("no row {name}"));
    let words = |cell: &paxoscope::scene::GridCell| {
        cell.value.iter().map(|it| it.text.clone()).chain(cell.lines.clone()).collect::<Vec<_>>()
    };
    row.cells.iter().map(|cell| words(cell).join(", ")).collect()
}

fn table(script: &str) -> Grid {
    let history = played(FIVE, &format!("{PREPARED}; deliver every prepare; deliver every promise{script}"));
    grid(&history, &view(&history), GridWindow::default()).expect("a grid")
}

#[test]
fn grid_shows_the_reports_the_winners_and_the_no_op() {
    // The reports stay while the leader sends its accepts.
    for grid in [table(""), table("; S3 proposes w; S3 proposes no-op; S3 proposes z")] {
        assert_eq!(row(&grid, "S₂"), ["w, highest, ballot 2", "nothing", "nothing", "nothing"]);
        assert_eq!(row(&grid, "S₃"), ["nothing"; 4]);
        assert_eq!(row(&grid, "S₄"), ["x, voted, ballot 1", "nothing", "z, highest, ballot 1", "nothing"]);
        assert_eq!(row(&grid, "proposes"), ["w, from S₂", "no-op, no report", "z, from S₄", "free"]);
        assert_eq!(grid.rows[0].status, "not heard");
        assert_eq!(grid.rows[1].cells[0].emphasis, Some(Emphasis::Evidence));
    }
    let voted = table("; S3 proposes w; deliver accept S3 -> S4");
    assert!(voted.rows.iter().all(|row| row.name != "proposes"));
}

#[test]
fn open_question_hides_the_winners() {
    let history = played(FIVE, &format!("{PREPARED}; deliver every prepare; deliver every promise"));
    let secret = View { is_secret: true, ..view(&history) };
    let grid = grid(&history, &secret, GridWindow::default()).expect("a grid");
    assert_eq!((grid.rows.len(), &grid.notes[..]), (5, &[][..]));
    assert_eq!(row(&grid, "S₂")[0], "w, voted, ballot 2");
}

#[test]
fn candidate_counts_its_promises_and_is_not_offered_a_takeover() {
    for protocol in ["multi-paxos", "textbook-multi-paxos"] {
        let settings = format!("protocol: {protocol}\nclients: 0");
        let labels = |script| {
            let history = played(&settings, script);
            card_offers(&view(&history), NodeId(1)).into_iter().map(|offer| offer.label).collect::<Vec<_>>()
        };
        assert_eq!(labels("fire detector S2"), [""; 0]);
        assert_eq!(labels("fire detector S2; drop every prepare"), ["Prepare 5"]);
        let layout = crate::common::stage::after(&settings, "fire detector S2");
        let card = &layout.nodes[1].card;
        assert_eq!(card.headline, "Candidate");
        assert!(card.lines.iter().any(|line| line.dots.is_some_and(|dots| (dots.have, dots.need) == (1, 2))));
    }
}

#[test]
fn sandbox_starts_in_standard_terms_and_switches_to_the_deck() {
    for (protocol, deck) in [("multi-paxos", Terms::Meling), ("pmmc", Terms::Krishnamurthy)] {
        let mut state = at(&format!("#/sandbox?protocol={protocol}"));
        for expected in [Terms::Standard, deck, Terms::Standard] {
            let Page::Sandbox(sandbox) = &state.page else { panic!("a sandbox") };
            assert_eq!(sandbox.session.terms, expected);
            state.handle(LayoutChange::ToggleTerms);
        }
    }
}

#[test]
fn costs_leave_out_a_request_in_progress() {
    let shown = |stop| costs(&view(&page(&at(&format!("#/lesson/pmmc-costs/{stop}"))).session.history));
    assert!(shown(12).iter().any(|line| line.starts_with("18.0 messages")), "{:?}", shown(12));
    assert_eq!(shown(17), shown(12));
    // The accepts for y are sent before x is executed.
    let pipelined = played(
        "protocol: textbook-multi-paxos\nclients: 0",
        "S1 wants x; S1 wants y; S1 proposes x; S1 proposes y; deliver every accept; deliver every accepted; \
         S1 executes x; expect messages = 8",
    );
    assert!(costs(&view(&pipelined)).contains(&"4.0 messages between servers per request".to_owned()));
}
