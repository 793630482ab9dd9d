//! Tests the content and layout of the space–time diagram.

use crate::common::{ALL, Run, cluster, two};
use paxoscope::scene::{
    Delivery, Diagram, Drawing, End, Flight, Ink, Lanes, Metrics, Part, Piece, Shape, Sign, Size, SpanKind,
    Stretch, Target, diagram, figure, paired, pieces, sketch,
};
use paxoscope::sim::{Event, History, MsgId, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

fn history(run: &Run) -> History {
    let mut history = History::new(Rc::clone(run.world.setup()));
    for event in &run.events {
        history.act(event).expect("a recorded event replays");
    }
    history
}

fn whole(history: &History) -> Diagram {
    diagram(history, Terms::Standard, &Lanes::default(), Stretch::all(history))
}

fn flight<'a>(diagram: &'a Diagram, label: &str, from: &str, to: &str) -> &'a Flight {
    let lane = |name: &str| diagram.lanes.iter().position(|lane| lane.name == name).expect("a lane");
    let (from, to) = (lane(from), lane(to));
    let is_match = |flight: &&Flight| (flight.label.as_str(), flight.from, flight.to) == (label, from, to);
    diagram.flights.iter().rfind(is_match).unwrap_or_else(|| panic!("no {label} in {:#?}", diagram.flights))
}

#[test]
fn flights_record_each_message_outcome() {
    let mut run = Run::new(two());
    run.play(&[
        "A prepares 1",
        "A>top prepare",
        "drop A>mid prepare",
        "twice A>bot prepare",
        "hold A>bot prepare",
    ]);
    run.play(&["crash top", "B prepares 2", "B>top prepare"]);
    let diagram = whole(&history(&run));
    assert_eq!(flight(&diagram, "prepare (1,A)", "A", "top").end, End::Arrived(2));
    assert_eq!(flight(&diagram, "prepare (1,A)", "A", "mid").end, End::Dropped(3));
    assert_eq!(flight(&diagram, "prepare (2,B)", "B", "top").end, End::AtCrashed(8));
    assert_eq!(flight(&diagram, "prepare (2,B)", "B", "mid").end, End::Open);
    let copies: Vec<(bool, End, bool)> = diagram
        .flights
        .iter()
        .filter(|flight| flight.to == 4 && flight.label == "prepare (1,A)")
        .map(|flight| (flight.is_copy, flight.end, flight.is_held))
        .collect();
    assert_eq!(copies, [(false, End::Open, true), (true, End::Open, false)]);
    let sent: Vec<usize> = copies_sent(&diagram);
    assert_eq!(sent, [1, 4], "a duplicate starts at the step that made it");
}

fn copies_sent(diagram: &Diagram) -> Vec<usize> {
    diagram.flights.iter().filter(|f| f.to == 4 && f.label == "prepare (1,A)").map(|f| f.sent).collect()
}

#[test]
fn partition_is_shaded_and_loses_crossing_messages() {
    let mut run = Run::new(two());
    run.play(&["split A,top,l1 B,mid,bot", "A prepares 1", "heal", "B prepares 2"]);
    let diagram = whole(&history(&run));
    assert_eq!(flight(&diagram, "prepare (1,A)", "A", "mid").end, End::AcrossCut);
    assert_eq!(flight(&diagram, "prepare (1,A)", "A", "top").end, End::Open);
    let bands: Vec<(usize, usize)> = diagram.bands.iter().map(|band| (band.from, band.to)).collect();
    assert_eq!(bands, [(1, 3)]);
}

#[test]
fn lanes_have_spans_for_promises_acceptances_and_crashes() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top").play(&["crash top", "restart top"]);
    let diagram = whole(&history(&run));
    let top = diagram.lanes.iter().position(|lane| lane.name == "top").expect("a lane");
    let spans: Vec<(usize, usize, &SpanKind)> =
        diagram.spans.iter().filter(|span| span.lane == top).map(|s| (s.from, s.to, &s.kind)).collect();
    let end = diagram.length;
    assert!(spans.iter().any(|(from, to, kind)| (*from, *to) == (2, end)
        && matches!(kind, SpanKind::Promised { owner: 0, ballot } if ballot == "(1,A)")));
    assert!(spans.iter().any(|(from, to, kind)| (*from, *to) == (9, end)
        && matches!(kind, SpanKind::Accepted { value, .. } if value == "foo")));
    assert!(spans.contains(&(end - 1, end, &SpanKind::Down)), "{spans:?}");
}

/// Lays out a run's diagram at a typical size.
fn drawn(history: &History) -> (Metrics, Drawing) {
    let diagram = whole(history);
    let metrics = Metrics::fitting(30.0, Size { width: 800.0, height: 260.0 }, diagram.lanes.len());
    (metrics, sketch(&diagram, metrics))
}

#[test]
fn axis_numbers_fit_below_the_top_edge_at_every_size() {
    const DIGIT_HEIGHT: f32 = 0.75 * 10.5;
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL);
    let diagram = whole(&history(&run));
    for (width, height) in [(390.0, 200.0), (1280.0, 400.0), (1920.0, 900.0)] {
        let metrics = Metrics::fitting(30.0, Size { width, height }, diagram.lanes.len());
        let parts = sketch(&diagram, metrics).parts;
        let number = parts.iter().find(|part| part.ink == Ink::Scale).expect("the axis has a number");
        let Shape::Text(baseline, ..) = &number.shape else { panic!("a number is text") };
        assert!(baseline.y >= DIGIT_HEIGHT * metrics.unit, "at {width} px");
    }
}

#[test]
fn partition_label_gives_way_to_the_next_one() {
    let mut run = Run::new(two());
    run.play(&["split A,top,l1 B,mid,bot", "split A,top,mid,l1 B,bot", "A prepares 1", "heal"]);
    run.play(&["split A,l1 B,top,mid,bot"]);
    let history = history(&run);
    let parts = drawn(&history).1.parts;
    let labels: Vec<&str> = parts
        .iter()
        .filter_map(|part| match &part.shape {
            Shape::Text(_, _, text) if part.ink == Ink::BandText => Some(text.as_str()),
            _ => None,
        })
        .collect();
    assert_eq!(labels, ["split into {A, to…", &whole(&history).bands[2].label]);
}

#[test]
fn exported_diagram_has_room_for_the_label_of_its_last_step() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "split A,top,l1 B,mid,bot"]);
    let history = history(&run);
    let picture = figure(&whole(&history));
    let label =
        picture.parts.iter().find(|part| part.ink == Ink::BandText).expect("the partition has a label");
    let Shape::Text(start, _, text) = &label.shape else { panic!("a label is text") };
    let end = start.x + drawn(&history).0.width_of(text);
    assert!(end <= picture.size.width);
    assert!(picture.window.is_some_and(|window| end <= window.x + window.width));
}

#[test]
fn exported_diagram_has_room_for_wide_names() {
    // The widths in bold 15 px Inter, and in any Chinese font.
    for (name, width) in
        [("WWWWWWWW", 121.0), ("mmmmmm", 81.0), ("ЮЖНОМОЩЖШЩЮ", 157.0), ("北京数据中心", 90.0)]
    {
        let run = Run::new(cluster(&[("A", "foo")], &[name], &["l1"]));
        let picture = figure(&whole(&history(&run)));
        let right_end = picture.parts.iter().find_map(|part| match &part.shape {
            Shape::Text(at, _, text) if text == name => Some(at.x),
            _ => None,
        });
        assert!(right_end.expect("the lane has a name") >= width, "{name}");
    }
}

#[test]
fn chosen_and_learned_values_are_marked_at_their_steps() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top mid").play(&["A tells", "A>l1 success"]);
    let diagram = whole(&history(&run));
    let marks: Vec<(usize, bool)> = diagram
        .happenings
        .iter()
        .filter(|happening| happening.value.is_some())
        .map(|happening| (happening.at, happening.is_choice))
        .collect();
    // The value is chosen when the second acceptor accepts, well before any node learns it.
    assert_eq!(marks.iter().find(|(_, is_choice)| *is_choice), Some(&(11, true)));
    assert_eq!(marks.last(), Some(&(14, false)), "{marks:?}");
    // The learned value is drawn on the learner's lane.
    let (metrics, drawing) = drawn(&history(&run));
    let at = (metrics.x(14), metrics.y(run.node("l1").index()));
    let is_badge = |part: &Part| matches!((&part.shape, part.ink), (Shape::Circle(place, _), Ink::Value(_)) if (place.x, place.y) == at);
    assert!(drawing.parts.iter().any(is_badge));
}

/// Returns the accepted proposals and value badges on a node's lane, each with its step.
fn marks(run: &Run, name: &str) -> Vec<(usize, String)> {
    let history = history(run);
    let diagram =
        diagram(&history, Terms::usual(run.world.setup()), &Lanes::default(), Stretch::all(&history));
    let lane = run.node(name).index();
    let accepted =
        diagram.spans.iter().filter(|span| span.lane == lane).filter_map(|span| match &span.kind {
            SpanKind::Accepted { proposal, .. } => Some((span.from, proposal.clone())),
            _ => None,
        });
    let signs = diagram.happenings.iter().filter(|sign| sign.lane == lane && !sign.is_choice);
    let signs = signs.filter(|sign| sign.value.is_some()).map(|sign| (sign.at, sign.label.clone()));
    accepted.chain(signs).collect()
}

fn assert_marks(run: &Run, name: &str, expected: &[(usize, &str)]) {
    let marks = marks(run, name);
    let marks: Vec<(usize, &str)> = marks.iter().map(|(at, label)| (*at, label.as_str())).collect();
    assert_eq!(marks, expected, "{name} after {:?}", run.events);
}

/// Each acceptance replaces the previous one on the lane, regardless of slot order. One step may execute two commands.
#[test]
fn log_lanes_show_latest_acceptance_and_every_execution() {
    let mut run = Run::with("pmmc", &[("clients", "0"), ("application", "none"), ("acceptors", "1")]);
    run.play(&["L0 prepares 0", "L0>a1 prepare", "a1>L0 promise", "ask R1 A", "ask R1 B"]);
    run.play(&["R1>L0 propose", "R1>L0 propose", "hold L0>a1 accept"]);
    let [first, second] = [0, 1].map(|place| run.flying("L0>a1 accept")[place].id);
    run.play(&["release L0>a1 accept"]);
    for packet in [second, first] {
        run.apply(&Event::Deliver(packet)).expect("the message is in flight");
    }
    assert_marks(&run, "a1", &[(10, "<0.0, 2, B>"), (11, "<0.0, 1, A>")]);
    run.play(&["a1>L0 accepted", "a1>L0 accepted", "L0>R1 success", "L0>R1 success"]);
    assert_marks(&run, "R1", &[(15, "R₁ has executed A, B")]);
}

/// With `keep-accepted: no`, acceptances are not on stable storage.
#[test]
fn volatile_acceptance_span_ends_at_a_crash() {
    let settings = [("clients", "0"), ("application", "none"), ("acceptors", "1"), ("keep-accepted", "no")];
    let mut run = Run::with("pmmc", &settings);
    run.play(&["L0 prepares 0", "L0>a1 prepare", "a1>L0 promise", "ask R1 A", "R1>L0 propose"]);
    run.play(&["L0>a1 accept", "crash a1", "restart a1"]);
    let diagram = whole(&history(&run));
    let is_accepted = |kind: &SpanKind| matches!(kind, SpanKind::Accepted { .. });
    let spans: Vec<_> = diagram.spans.iter().filter(|span| is_accepted(&span.kind)).collect();
    assert_eq!(spans.iter().map(|span| (span.from, span.to)).collect::<Vec<_>>(), [(6, 7)]);
}

#[test]
fn ladder_lanes_show_acceptances_and_executions() {
    for (rung, entry) in [("buffer", "1:m1"), ("leader-change", "1:(1,m1)")] {
        let mut run = Run::with(rung, &[("clients", "1")]);
        run.play(&["C1 sends", "C1>S1 request", "S1 orders m1", "S1>S2 accept", "S2 executes m1"]);
        assert_marks(&run, "S1", &[(3, entry)]);
        assert_marks(&run, "S2", &[(4, entry), (5, "S₂ executes m1")]);
    }
}

#[test]
fn fired_timer_is_marked_on_its_lane() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "fire A"]);
    let (metrics, drawing) = drawn(&history(&run));
    let signs: Vec<_> = drawing.parts.iter().filter(|part| part.ink == Ink::Sign(Sign::Timer)).collect();
    let [Shape::Circle(at, _), Shape::Bend(_)] = [0, 1].map(|part| &signs[part].shape) else {
        panic!("expected a clock face and hands: {signs:?}")
    };
    assert_eq!((signs.len(), at.x, at.y), (2, metrics.x(3), metrics.y(0)));
    assert_eq!(signs[0].title, "A’s retry timer fires");
}

/// Returns the tooltips of a run's crash markers.
fn crashes(run: &Run) -> Vec<String> {
    let parts = drawn(&history(run)).1.parts.into_iter();
    let signs = parts.filter(|part| part.ink == Ink::Sign(Sign::Crash) && !part.title.is_empty());
    signs.map(|part| part.title).collect()
}

#[test]
fn crash_marker_lists_kept_and_lost_state() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", "top").play(&["crash top", "crash A"]);
    assert_eq!(
        crashes(&run),
        [
            "top crashes. Kept: promised = (1,A), accepted = ((1,A), foo). Lost: none",
            "A crashes. Kept: n = (1,A). Lost: state = accepting, promises = 3, proposing = foo, accepted by = 1/2",
        ]
    );
    // Without stable storage, the acceptance is lost.
    let mut config = two();
    config.set_rule("keep-acceptance", "no").expect("a valid option");
    let mut run = Run::new(config);
    run.phase1("A", 1, ALL).phase2("A", "top").play(&["crash top"]);
    assert_eq!(crashes(&run), ["top crashes. Kept: promised = (1,A). Lost: accepted = ((1,A), foo)"]);
}

#[test]
fn pending_flag_follows_the_cursor() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare"]);
    let mut history = history(&run);
    history.seek(1);
    let before = whole(&history);
    let early = flight(&before, "prepare (1,A)", "A", "top");
    assert!(early.is_pending, "the message has not arrived yet");
    assert_eq!(early.end, End::Arrived(2), "the message arrives later on this branch");
    history.seek(2);
    assert!(!flight(&whole(&history), "prepare (1,A)", "A", "top").is_pending);
}

#[test]
fn partial_diagram_matches_the_full_diagram() {
    let setup = Rc::clone(Run::new(two()).world.setup());
    let mut history = History::new(setup);
    for step in 0..150 {
        // The duel never ends. Periodically drop or duplicate one of its messages.
        let oldest = history.world().in_flight().first().map(|packet| packet.id);
        let event = match (step % 7, oldest) {
            (6, Some(id)) => Event::Drop(id),
            (3, Some(id)) => Event::Duplicate(id),
            _ => Schedule::Duel.next(history.world()).expect("a duel never ends"),
        };
        history.act(&event).expect("the event is enabled");
    }
    let all = whole(&history);
    for (from, to) in [(0, 20), (37, 61), (90, 90), (100, 150), (149, 400)] {
        let part = diagram(&history, Terms::Standard, &Lanes::default(), Stretch { from, to });
        let last = to.min(150);
        let is_in_range = |flight: &&Flight| {
            let end = flight.end.at().unwrap_or(if flight.end == End::AcrossCut {
                flight.sent
            } else {
                usize::MAX
            });
            flight.sent <= last && end >= from
        };
        let expected: Vec<_> =
            all.flights.iter().filter(is_in_range).map(|f| (f.id, f.sent, f.end)).collect();
        let found: Vec<_> = part.flights.iter().map(|f| (f.id, f.sent, f.end)).collect();
        assert_eq!(found, expected, "steps {from} to {to}");
    }
}

#[test]
fn lanes_can_be_reordered_and_all_but_one_hidden() {
    let run = Run::new(two());
    let setup = run.world.setup();
    let mut lanes = Lanes::default();
    let names = |lanes: &Lanes| {
        let history = history(&run);
        let all = diagram(&history, Terms::Standard, lanes, Stretch::all(&history)).lanes;
        all.into_iter().map(|lane| lane.name).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(names(&lanes), "A B top mid bot l₁");
    lanes.shift(setup, run.node("B"), true);
    lanes.shift(setup, run.node("l1"), false);
    lanes.toggle(setup, run.node("mid"));
    assert_eq!(names(&lanes), "B A top bot l₁");
    for node in setup.nodes() {
        if lanes.all(setup).contains(&(node, true)) {
            lanes.toggle(setup, node);
        }
    }
    assert_eq!(names(&lanes), "l₁", "the last lane stays visible");
}

#[test]
fn only_delivered_arrows_reach_the_receivers_lane() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "drop A>mid prepare"]);
    let (metrics, drawing) = drawn(&history(&run));
    let tips: Vec<(Delivery, f32)> = drawing
        .parts
        .iter()
        .filter_map(|part| match (part.ink, &part.shape) {
            (Ink::Flight(_, course), Shape::Line(_, tip)) if part.target.is_some() => Some((course, tip.y)),
            _ => None,
        })
        .collect();
    let done: Vec<f32> =
        tips.iter().filter(|(course, _)| *course == Delivery::Done).map(|tip| tip.1).collect();
    let lost: Vec<f32> =
        tips.iter().filter(|(course, _)| *course == Delivery::Lost).map(|tip| tip.1).collect();
    assert_eq!(done, [metrics.y(2)]);
    assert!(lost.len() == 1 && lost[0] < metrics.y(3) && lost[0] > metrics.y(0), "{lost:?}");
    let mut keys: Vec<u64> = drawing.parts.iter().map(|part| part.key).collect();
    keys.sort_unstable();
    keys.dedup();
    assert_eq!(keys.len(), drawing.parts.len(), "no two parts share a key");
}

#[test]
fn step_changes_only_recent_pieces() {
    let mut history = History::new(Rc::clone(Run::new(two()).world.setup()));
    let mut last: Vec<Piece> = Vec::new();
    for step in 0..120 {
        let event = Schedule::Duel.next(history.world()).expect("a duel never ends");
        history.act(&event).expect("the event is enabled");
        let parts = drawn(&history).1.parts;
        let (count, pieces) = (parts.len(), pieces(parts));
        assert_eq!(pieces.iter().map(|piece| piece.parts.len()).sum::<usize>(), count, "no part is lost");
        assert!(pieces.is_sorted_by(|a, b| a.key < b.key), "pieces are ordered back to front");
        let changed = pieces.iter().filter(|piece| !last.contains(piece)).count();
        // Each of the four layers has one piece that is still changing and one that just became final.
        assert!(changed <= 8 || step < 8, "{changed} of {} pieces at step {step}", pieces.len());
        last = pieces;
    }
}

#[test]
fn paired_diagrams_show_both_endings_and_the_divergence() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "A>mid prepare"]);
    let mut history = history(&run);
    let first = history.cursor();
    history.seek(1);
    let other = history.act(&Event::Drop(MsgId(0))).expect("the message is in flight");
    let paired = paired(&history, Terms::Standard, &Lanes::default(), (first, other));
    assert_eq!(paired.parts_at, 2);
    let ends =
        paired.diagrams.map(|(diagram, _)| (diagram.now, flight(&diagram, "prepare (1,A)", "A", "top").end));
    assert_eq!(ends, [(3, End::Arrived(2)), (2, End::Dropped(2))]);
}

/// Returns each drawn message's ID, its delivery state and whether it accepts actions.
fn courses(history: &History) -> Vec<(MsgId, Delivery, bool)> {
    let course = |part: Part| match (part.target, part.ink) {
        (Some(Target::Message(id)), Ink::Flight(_, course)) => Some((id, course, part.can_act)),
        _ => None,
    };
    drawn(history).1.parts.into_iter().filter_map(course).collect()
}

#[test]
fn held_message_is_drawn_as_held_even_if_delivered_later() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "hold A>top prepare", "release A>top prepare", "A>top prepare"]);
    let mut history = history(&run);
    let course = |history: &History| courses(history)[0].1;
    for (at, expected) in
        [(1, Delivery::Pending), (2, Delivery::Held), (3, Delivery::Pending), (4, Delivery::Done)]
    {
        history.seek(at);
        assert_eq!(course(&history), expected, "after step {at}");
    }
}

/// A future message is not a button, because clicking it jumps to its moment.
#[test]
fn only_in_flight_messages_accept_actions() {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "A>top prepare", "B prepares 2", "drop B>mid prepare"]);
    let mut history = history(&run);
    for at in 0..history.line().len() {
        history.seek(at);
        let mut offered: Vec<MsgId> =
            courses(&history).into_iter().filter(|(.., can_act)| *can_act).map(|(id, ..)| id).collect();
        offered.sort_unstable();
        let in_flight: Vec<MsgId> = history.world().in_flight().iter().map(|packet| packet.id).collect();
        assert_eq!(offered, in_flight, "after step {at}");
    }
}

/// At every zoom level, a small scroll keeps the same first step and a larger one moves to the next.
#[test]
fn scrolled_diagram_starts_at_the_nearest_step() {
    let size = Size { width: 800.0, height: 260.0 };
    for column in [4, 8, 13, 20, 30, 44, 64, 90, 180_u8] {
        let metrics = Metrics::fitting(f32::from(column), size, 6);
        let width = i32::from(column);
        for step in [0, 1, 7, 400] {
            let at = metrics.scrolled_to(step);
            assert_eq!(metrics.first_at(at), step);
            assert_eq!(metrics.first_at(at + width / 2 - 1), step, "{column} px: a little to the right");
            assert_eq!(metrics.first_at(at + width - 1), step + 1, "{column} px: further to the right");
            let left = (at - width / 2 + 1).max(0);
            assert_eq!(metrics.first_at(left), step, "{column} px: a little to the left");
        }
    }
}
