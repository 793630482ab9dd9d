//! The diagram's marks, and the colours of values and owners.

use super::causes::PROJECTOR;
use super::diagram::{drawn, places, whole};
use crate::common::lessons::played;
use crate::common::stage::DUEL;
use crate::common::student::at;
use paxoscope::check::Property;
use paxoscope::protocol::Role;
use paxoscope::scene::{View, description, node_slot};
use paxoscope::share::{
    Run, parse_cluster, parse_file, parse_itf, parse_link, parse_packed, write_file, write_itf, write_link,
    write_packed,
};
use paxoscope::sim::History;
use paxoscope::text::Terms;
use std::collections::BTreeSet;

const BALLOT: &str = "A prepares 1; deliver every prepare; deliver every promise; A sends accept";

fn losses(history: &History) -> usize {
    whole(history).handles.iter().filter(|handle| handle.name.ends_with(", lost")).count()
}

#[test]
fn copies_that_a_script_leaves_out_are_not_losses() {
    let history = played(DUEL, "A prepares 1 to X, Y; drop prepare A -> Y; B prepares 2 to Z");
    assert_eq!((history.position(), losses(&history)), (6, 1));
    assert_eq!(description(&View::of(&history, Terms::Standard)), "B does not send prepare 2 to Y.");
    let run = Run::of(&history, Terms::Standard, None);
    let from_link = parse_link(&write_link(&run).expect("a link")).expect("a run");
    let from_trace = parse_itf(&write_itf(&run)).expect("a trace");
    let from_file = parse_file(&write_file(&run)).expect("a run file");
    for read in [from_link, from_trace, from_file, parse_packed(&write_packed(&run)).expect("a packed run")] {
        assert_eq!((&read, losses(&read.history().expect("its events are enabled"))), (&run, 1));
    }
    let unmarked = Run { unsent: [].into(), ..run };
    assert_eq!(losses(&unmarked.history().expect("the same events")), 4);
}

#[test]
fn link_to_a_later_branch_keeps_its_own_marks() {
    let mut history = played(DUEL, "A prepares 1 to X, Y; drop prepare A -> Y");
    history.seek(2);
    history.act(&paxoscope::sim::Event::Drop(history.world().in_flight()[0].id)).expect("in flight");
    let link = write_link(&Run::of(&history, Terms::Standard, None)).expect("a link");
    assert_eq!(parse_link(&link), Ok(Run::of_line(&history, Terms::Standard, None)));
}

#[test]
fn refused_accept_is_labelled_with_its_reason() {
    let diagram = drawn(
        &played(DUEL, &format!("{BALLOT}; B prepares 2; deliver prepare B -> Y; deliver accept A -> Y")),
        PROJECTOR,
    );
    assert_eq!(places(&diagram, "refused: 1 < 2").len(), 1, "{:?}", diagram.texts);
    assert!(diagram.texts.iter().all(|(text, _)| !text.contains('×')));
}

#[test]
fn later_choice_of_the_same_value_is_outlined_too() {
    let rival =
        "B prepares 2; deliver every prepare; deliver every promise; B sends accept; deliver every accept";
    let diagram = whole(&played(DUEL, &format!("{BALLOT}; deliver every accept; {rival}")));
    assert_eq!(diagram.outlines.len(), 2);
    assert_eq!(diagram.texts.iter().filter(|(text, _)| text.starts_with("chosen")).count(), 2);
}

#[test]
fn server_counts_its_own_promise() {
    let settings = "protocol: multi-paxos\nservers: 3\nclients: 1\nbegins: nobody";
    let diagram =
        whole(&played(settings, "fire detector S1; deliver prepare S1 -> S2; deliver every promise"));
    assert_eq!(
        ["2 promises", "leader"].map(|text| places(&diagram, text).len()),
        [1, 1],
        "{:?}",
        diagram.texts
    );
}

#[test]
fn stale_read_starts_after_the_write_has_ended() {
    let mut history = at("#/lesson/course-local-reads/0").session().expect("a run").history.clone();
    let is_stale =
        |history: &History| !paxoscope::check::judge(Property::Linearizable, history.world()).holds();
    while !is_stale(&history) {
        history.seek(history.position() + 1);
    }
    let diagram = drawn(&history, PROJECTOR);
    let bar = |text: &str| diagram.bars.iter().find(|(other, _)| other == text).expect(text).1;
    let [write, read] = ["C: write k = y → ok", "F: read k → x"].map(bar);
    assert!(write.x + write.width < read.x);
    assert_eq!(places(&diagram, "F: read k → x").len(), 1, "{:?}", diagram.texts);
}

#[test]
fn bars_overlap_only_if_their_operations_do() {
    for seed in crate::common::seeds::of(0..20) {
        let setup = parse_cluster("protocol=textbook-multi-paxos&clients=3&operations=Put k x;Get k")
            .expect("a cluster");
        let mut last = None;
        super::unscripted::for_each_step(&setup, seed, 200, |history, _| last = Some(history.clone()));
        let history = last.expect("a step");
        let diagram = whole(&history);
        let calls = &history.world().ledger().calls;
        let bar = |name: &str| {
            diagram.bars.iter().find(|(text, _)| text.starts_with(&format!("{name}:"))).map(|(_, rect)| *rect)
        };
        for (first, second) in calls.iter().flat_map(|first| calls.iter().map(move |second| (first, second)))
        {
            let Some(((_, end), (one, other))) =
                first.answer.as_ref().zip(bar(first.command.as_str()).zip(bar(second.command.as_str())))
            else {
                continue;
            };
            assert_eq!(one.x + one.width < other.x, *end < second.asked, "seed {seed}: {first:?} {second:?}");
        }
    }
}

#[test]
fn every_server_has_its_own_colour() {
    let history =
        played("proposers: N6 wants x, N1 wants y\nacceptors: N1 N2 N3 N4 N5 N6 N7 N8 N9", "N6 prepares 2");
    let setup = history.world().setup();
    let colours: BTreeSet<_> = setup.with_role(Role::Server).map(|node| node_slot(setup, node)).collect();
    assert_eq!(colours.len(), 9);
}

#[test]
fn text_grows_on_a_diagram_with_room_to_spare() {
    let short = drawn(&played(DUEL, "A prepares 1"), PROJECTOR);
    let rounds =
        [1, 3, 5, 7, 9, 11].map(|ballot| format!("A prepares {ballot}; deliver every prepare")).join("; ");
    let long = drawn(&played(DUEL, &rounds), PROJECTOR);
    assert!(short.font_size() > 23.0 && (18.0..19.0).contains(&long.font_size()));
}

#[test]
fn unsent_copies_are_found_in_later_parts() {
    let parts = "## One\n```run\nA prepares 1 to X, Y\ndeliver prepare A -> X, Y\ndrop promise X -> A\n```\n\
                 ## Two\nText.\n## Three\n```run\nB prepares 2\ndrop every prepare\nA prepares 3 to Z\n```";
    let source = format!("---\ntitle: T\n{DUEL}\n---\n{parts}");
    let lesson = paxoscope::lesson::parse("t", &source).expect("a lesson");
    let history = paxoscope::lesson::run(&lesson).expect("it passes").history(&lesson).expect("enabled");
    assert_eq!(
        Run::of(&history, Terms::Standard, None).unsent.iter().map(|id| id.0).collect::<Vec<_>>(),
        [2, 11, 12]
    );
}
