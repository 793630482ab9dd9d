//! The diagram's layout, on scripted and on random runs.

use super::unscripted::{clusters, for_each_step};
use crate::common::lessons::played;
use crate::common::seeds;
use crate::common::stage::DUEL;
use crate::common::student::at;
use app::{Jump, Playback, Simulation};
use paxoscope::protocol::{Act, Ballot, NodeId, Timer};
use paxoscope::scene::diagram::key::Mark;
use paxoscope::scene::diagram::{Diagram, Form, Handle, Page, Story, Subject, Window};
use paxoscope::scene::{Lanes, Rect, Size, Stretch};
use paxoscope::sim::{Event, History};
use paxoscope::text::{Terms, set_language};
use std::collections::BTreeSet;

pub const fn window(width: f32, height: f32, form: Form) -> Window {
    Window::new(Size { width, height }, form)
}

pub const SLIDE: Window = window(1280.0, 440.0, Form::Full);
const PHONE: Window = window(390.0, 320.0, Form::Full);
const WINDOWS: [Window; 7] = [
    SLIDE,
    window(1920.0, 800.0, Form::WithButtons),
    window(504.0, 480.0, Form::Full),
    PHONE,
    window(780.0, 220.0, Form::Full),
    window(1366.0, 130.0, Form::Strip),
    Window { first: Some(9), ..SLIDE },
];
const BALLOT: &str = "A prepares 1; deliver every prepare; deliver every promise; A sends accept";

pub fn drawn(history: &History, window: Window) -> Diagram {
    Diagram::new(&Story::new(history, Terms::Standard, &Lanes::default()), window)
}

pub fn whole(history: &History) -> Diagram {
    Diagram::figure(&Story::new(history, Terms::Standard, &Lanes::default()), Stretch::all(history))
}

pub fn places(diagram: &Diagram, wanted: &str) -> Vec<Rect> {
    diagram.texts.iter().filter(|(text, _)| text == wanted).map(|(_, rect)| *rect).collect()
}

fn text_fault(diagram: &Diagram) -> Option<String> {
    let frame = Rect { x: 0.0, y: 0.0, width: diagram.size().width, height: diagram.size().height };
    diagram.texts.iter().enumerate().find_map(|(index, (text, rect))| {
        if rect.overlap(&frame) < rect.width * rect.height - 1.0 {
            return Some(format!("{text} is cut off"));
        }
        if let Some((other, _)) = diagram.texts[..index].iter().find(|(_, other)| rect.overlap(other) > 1.0) {
            return Some(format!("{text} covers {other}"));
        }
        let mut lines = diagram.trails.iter().flat_map(|trail| trail.points.windows(2));
        let is_shielded =
            diagram.plates.iter().any(|plate| plate.overlap(rect) >= rect.width * rect.height - 1.0);
        // A line may run along the edge.
        let inside = Rect { y: rect.y + 0.01, height: rect.height - 0.02, ..*rect };
        let crossing = lines.find(|ends| !is_shielded && inside.is_crossed_by(ends[0], ends[1]));
        crossing.map(|ends| format!("the line {ends:?} crosses {text} in {rect:?}"))
    })
}

/// Only replies may share a point, and in a timed run whatever happens at once.
fn order_fault(diagram: &Diagram, history: &History) -> Option<String> {
    let is_timed = history.world().time().is_some();
    let is_arrival = |step: usize| {
        history.moment(history.line()[step]).step.as_ref().is_some_and(|step| step.consumed.is_some())
    };
    for later in &diagram.landmarks {
        for earlier in
            diagram.landmarks.iter().filter(|other| other.node == later.node && other.step < later.step)
        {
            let may_coincide = is_timed || is_arrival(later.step);
            let x = |rect: Rect| if is_timed { rect.x } else { rect.centre().x };
            let advance = x(later.rect) - x(earlier.rect);
            if advance < if may_coincide { -0.01 } else { 0.01 } {
                return Some(format!("step {} is not after step {}", later.step, earlier.step));
            }
        }
    }
    let backwards = diagram
        .trails
        .iter()
        .find(|trail| !trail.points.is_sorted_by(|a, b| a.x < b.x || is_timed && a.x <= b.x));
    backwards.map(|trail| format!("{trail:?} does not point forwards"))
}

pub fn fault(diagram: &Diagram, history: &History) -> Option<String> {
    text_fault(diagram).or_else(|| order_fault(diagram, history))
}

#[test]
fn random_runs_keep_their_order_and_their_text_clear_in_ci() {
    let mut faults = Vec::new();
    for (index, setup) in (0..).zip(clusters()) {
        for seed in seeds::of(0..20) {
            set_language(if (index + seed) % 2 == 0 { "en" } else { "de" });
            let mut first = None;
            for_each_step(&setup, seed, 80, |history, _| {
                let diagram = WINDOWS
                    .get(history.position() % 8)
                    .map_or_else(|| whole(history), |&window| drawn(history, window));
                first = first.take().or(fault(&diagram, history).map(|fault| (history.position(), fault)));
            });
            faults.extend(first.map(|fault| format!("{} ({index}), seed {seed}: {fault:?}", setup.key())));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn timed_runs_have_a_clear_axis_in_milliseconds() {
    for lesson in ["time-backoff", "time-election-timeout", "time-continents"] {
        let mut state = at(&format!("#/explore/{lesson}/3"));
        for turn in 0..150 {
            state.handle(Playback::Step);
            let history = &state.session().expect("a run").history;
            let diagram = drawn(history, WINDOWS[turn % 5]);
            assert_eq!(fault(&diagram, history), None, "{lesson}, turn {turn}");
            assert!(diagram.texts.iter().any(|(text, _)| text.ends_with("ms")), "{lesson}, turn {turn}");
        }
    }
}

#[test]
fn label_in_a_timed_run_stays_off_the_round_before() {
    let state = at("#/lesson/time-backoff/4");
    let diagram = whole(&state.session().expect("a run").history);
    let first_prepare = diagram.trails[0].points[0];
    let mut labels = diagram.texts.iter().filter(|(_, rect)| rect.y + rect.height < first_prepare.y);
    let (label, _) = labels.find(|(_, rect)| rect.x < first_prepare.x + 10.0).expect("a label");
    assert!(label.starts_with("prepare"), "{label}");
}

#[test]
fn planted_faults_are_found() {
    let history = played(DUEL, BALLOT);
    let diagram = drawn(&history, SLIDE);
    assert_eq!(fault(&diagram, &history), None);
    let plants: [fn(&mut Diagram); 5] = [
        |diagram| diagram.texts[0].1.x = -5.0,
        |diagram| diagram.texts[0].1 = diagram.texts[1].1,
        |diagram| (diagram.trails[0].points[1], diagram.plates) = (diagram.texts[1].1.centre(), Vec::new()),
        |diagram| diagram.trails[0].points.reverse(),
        |diagram| diagram.landmarks[1..].iter_mut().for_each(|mark| mark.rect.x = -50.0),
    ];
    for plant in plants {
        let mut faulty = diagram.clone();
        plant(&mut faulty);
        assert!(fault(&faulty, &history).is_some());
    }
}

#[test]
fn word_lost_stays_beside_its_loss_in_a_crowded_round() {
    let mut state = at("#/lesson/multi-paxos-read-log");
    state.handle(Jump::Last);
    let history = &state.session().expect("a run").history;
    let mut words = 0;
    for width in [700.0, 1000.0, 1280.0, 1366.0] {
        let diagram = drawn(history, window(width, 440.0, Form::Full));
        let losses = diagram.handles.iter().filter(|handle| handle.name.contains("lost"));
        let ends: Vec<_> = losses.map(|handle| handle.rect.centre()).collect();
        for word in places(&diagram, "lost") {
            let reach = Rect::around(word.centre(), word.width + 1.4 * word.height, 2.4 * word.height);
            assert!(
                ends.iter().any(|&end| reach.overlap(&Rect::around(end, 1.0, 1.0)) > 0.0),
                "{width}: {word:?}"
            );
            words += 1;
        }
    }
    assert!(words > 0);
}

#[test]
fn broadcast_fans_out_and_its_replies_converge() {
    let diagram = drawn(&played(DUEL, "A prepares 1; deliver every prepare; deliver every promise"), SLIDE);
    let (prepares, promises) = diagram.trails.split_at(3);
    assert!(prepares.iter().all(|trail| trail.points[0] == prepares[0].points[0]));
    assert!(promises.iter().all(|trail| trail.points[1] == promises[0].points[1]));
    assert_eq!(["prepare 1", "1", "3 promises"].map(|text| places(&diagram, text).len()), [1, 3, 1]);
    assert!(["A", "X", "Y", "Z", "B"].map(|name| places(&diagram, name)[0].y).is_sorted());
}

#[test]
fn summary_counts_each_reply_that_arrived_before_the_next_round_once() {
    let start = "B prepares 2; deliver every prepare";
    let twice = "duplicate promise X -> B; deliver promise X -> B; deliver copy promise X -> B";
    let cases = [
        (format!("{twice}; deliver every promise"), "3 promises"),
        (twice.to_owned(), "1 promise"),
        ("deliver promise X -> B; cut A - X; deliver every promise".to_owned(), "3 promises"),
        ("deliver promise X, Y -> B; B sends accept; deliver every promise".to_owned(), "2 promises"),
        ("deliver promise X -> B; crash B; restart B; deliver every promise".to_owned(), "1 promise"),
    ];
    for (script, summary) in cases {
        let diagram = whole(&played(DUEL, &format!("{start}; {script}")));
        assert_eq!(places(&diagram, summary).len(), 1, "{script}");
    }
    let diagram = whole(&played(DUEL, &format!("{start}; {twice}")));
    assert!(diagram.texts.iter().any(|(text, _)| text.starts_with("duplicate promise")));
}

#[test]
fn overtaken_message_crosses_the_rivals_column() {
    let script = format!(
        "{BALLOT}; B prepares 2; deliver prepare B -> Y; deliver accept A -> X; deliver accept A -> Y"
    );
    let diagram = drawn(&played(DUEL, &script), SLIDE);
    let leftmost = |text| places(&diagram, text).iter().map(|place| place.x).reduce(f32::min).expect(text);
    assert!(places(&diagram, "2").iter().all(|promise| promise.x < leftmost("(1, foo)")));
    assert_eq!(places(&diagram, "refused: 1 < 2").len(), 1);
    // Nothing has overtaken the first of the two accepts, so their column is not called late.
    let has_late_accept =
        |diagram: &Diagram| diagram.texts.iter().any(|(text, _)| text.starts_with("late accept"));
    assert!(!has_late_accept(&diagram));
    let script = format!("{BALLOT}; B prepares 2; deliver prepare B -> Y; deliver accept A -> Y");
    assert!(has_late_accept(&drawn(&played(DUEL, &script), SLIDE)));
}

#[test]
fn choice_is_marked_unless_a_question_is_open() {
    let mut history = played(DUEL, &format!("{BALLOT}; deliver accept A -> X; deliver accept A -> Y"));
    assert_eq!(places(&drawn(&history, SLIDE), "chosen: 2 of 3").len(), 1);
    let lanes = Lanes::default();
    let secret = Story { is_secret: true, ..Story::new(&history, Terms::Standard, &lanes) };
    assert_eq!(places(&Diagram::new(&secret, SLIDE), "chosen: 2 of 3"), []);
    history.seek(history.position() - 1);
    assert_eq!(
        ["chosen: 2 of 3", "(1, foo)"].map(|text| places(&drawn(&history, SLIDE), text).len()),
        [0, 1]
    );
}

#[test]
fn duel_fits_a_slide_and_drops_arrows_before_it_scrolls() {
    let state = at("#/lesson/duel/40");
    let session = state.session().expect("a run");
    let story = Story::new(&session.history, session.terms, &session.lanes);
    let slide = Diagram::new(&story, SLIDE);
    assert!(slide.font_size() >= 18.0);
    assert_eq!((slide.scrollback, slide.trails.len()), (0, 30));
    let smaller = Diagram::new(&story, window(650.0, 260.0, Form::Full));
    assert_eq!(smaller.landmarks.len(), slide.landmarks.len());
    assert!((1..30).contains(&smaller.trails.len()));
    assert!(Diagram::new(&story, window(390.0, 260.0, Form::Full)).landmarks.len() < slide.landmarks.len());
}

#[test]
fn delivery_moves_no_other_tip_of_its_round() {
    let rival = "B prepares 2; deliver every prepare; deliver every promise; B sends accept";
    let tips = |history: &History| {
        let mut handles = drawn(history, Window { form: Form::WithButtons, ..SLIDE }).handles;
        handles.retain(|handle| matches!(handle.subject, Subject::Tip(_)));
        handles
    };
    for script in
        ["A prepares 1", BALLOT, &format!("{BALLOT}; deliver every accept; deliver every accepted; {rival}")]
    {
        let mut history = played(DUEL, script);
        while let Some(id) = history.world().in_flight().first().map(|packet| packet.id) {
            let before = tips(&history);
            history.act(&Event::Deliver(id)).expect("it is in flight");
            assert_eq!(before[1..], tips(&history)[..before.len() - 1], "{script}: {id:?}");
        }
    }
}

#[test]
fn tips_stay_put_on_a_full_diagram() {
    let mut moved = Vec::new();
    for (width, height) in [(1280.0, 500.0), (1366.0, 520.0), (1920.0, 800.0), (1024.0, 560.0)] {
        let tips = |history: &History| {
            let mut handles = drawn(history, window(width, height, Form::WithButtons)).handles;
            handles.retain(|handle| matches!(handle.subject, Subject::Tip(_)));
            handles
        };
        for_each_delivery_of_a_long_duel(|before, after| {
            let before = tips(before);
            let has_moved =
                |tip: &Handle| before.iter().any(|old| old.subject == tip.subject && old.rect != tip.rect);
            if tips(after).iter().any(has_moved) {
                moved.push((width, after.position()));
            }
        });
    }
    assert_eq!(moved, []);
}

#[test]
fn every_accept_of_a_takeover_can_be_delivered_by_hand() {
    const TAKEOVER: &str = "S1 wants a; S1 proposes a; S1 wants b; S1 proposes b; S1 wants c; S1 proposes c;
        deliver accept a S1 -> S2; deliver accept c S1 -> S3; crash S1; fire detector S2; deliver every prepare;
        deliver every promise; S2 proposes a; S2 proposes no-op; S2 proposes c";
    for (width, height) in [(1280.0, 340.0), (1366.0, 520.0), (1920.0, 520.0)] {
        let mut history = played("protocol: textbook-multi-paxos\nclients: 0", TAKEOVER);
        let open = |history: &History| -> Vec<_> {
            let in_flight = history.world().in_flight().iter();
            let is_new = |ballot: Ballot| ballot.round == 2;
            in_flight.filter(|packet| packet.message.ballot().is_some_and(is_new)).map(|it| it.id).collect()
        };
        assert_eq!(open(&history).len(), 6);
        while let Some(&next) = open(&history).first() {
            let handles = drawn(&history, window(width, height, Form::WithButtons)).handles;
            for id in open(&history) {
                assert!(handles.iter().any(|handle| handle.subject == Subject::Tip(id)), "{width}: {id:?}");
            }
            history.act(&Event::Deliver(next)).expect("it is in flight");
        }
    }
}

#[test]
fn lease_and_grants_are_named_bands_with_and_without_time() {
    const CLUSTER: &str = "protocol: textbook-multi-paxos\noperations: Put k x\nreads: lease";
    let by_hand = "C1 asks; deliver request C1 -> S1; deliver every lease; deliver every grant";
    for (timing, script) in
        [("", by_hand), ("\ndelays: 10\ntimeouts: 2000\nlease: 400", "C1 asks; wait 180 ms")]
    {
        let diagram = drawn(&played(&format!("{CLUSTER}{timing}"), script), SLIDE);
        assert_eq!((places(&diagram, "lease").len(), places(&diagram, "grant").len()), (1, 2), "{script}");
    }
}

fn for_each_delivery_of_a_long_duel(mut visit: impl FnMut(&History, &History)) {
    const MOVES: &str =
        "A prepares 1; B prepares 2; A sends accept; A prepares 3; B sends accept; B prepares 4;
        A sends accept; B sends accept; A prepares 5; A sends accept";
    let mut script = Vec::new();
    for line in MOVES.split(';') {
        script.push(line.trim().to_owned());
        let mut history = played(DUEL, &script.join(";"));
        while let Some(packet) = history.world().in_flight().first().cloned() {
            let before = history.clone();
            let setup = before.world().setup();
            script.push(format!(
                "deliver {} {} -> {}",
                packet.message.kind().key(),
                setup.name(packet.from),
                setup.name(packet.to)
            ));
            history.act(&Event::Deliver(packet.id)).expect("it is in flight");
            visit(&before, &history);
        }
    }
}

#[test]
fn pages_lead_to_the_start_and_back_without_skipping_a_step() {
    let state = at("#/lesson/course-takeover/45");
    let session = state.session().expect("a run");
    let story = Story::new(&session.history, session.terms, &session.lanes);
    let steps = |diagram: Diagram| diagram.landmarks.into_iter().map(|mark| mark.step);
    let all: BTreeSet<usize> = steps(whole(&session.history.until_cursor())).collect();
    for (page, start, end) in [(Page::Earlier, None, Some(0)), (Page::Later, Some(0), None)] {
        let next = |window: &Window| {
            (window.first != end).then(|| Window { first: Diagram::turned(&story, *window, page), ..SLIDE })
        };
        let windows: Vec<_> =
            std::iter::successors(Some(Window { first: start, ..SLIDE }), next).take(6).collect();
        assert_eq!(windows.last().map(|window| window.first), Some(end));
        assert_eq!(
            windows
                .into_iter()
                .flat_map(|window| steps(Diagram::new(&story, window)))
                .collect::<BTreeSet<_>>(),
            all
        );
    }
}

#[test]
fn servers_lane_ends_in_its_log() {
    let state = at("#/lesson/course-raft-figure-8/55");
    let diagram = drawn(&state.session().expect("a run").history, SLIDE);
    assert_eq!(
        ["stored a, b", "executed a · stored c", "stored a, c"].map(|log| places(&diagram, log).len()),
        [1, 1, 3],
        "{:?}",
        diagram.texts
    );
}

#[test]
fn crash_takes_the_place_of_the_arrival_that_it_forestalls() {
    let diagram = drawn(&played(DUEL, "A prepares 1; crash X; deliver every prepare"), SLIDE);
    assert!((places(&diagram, "crash")[0].centre().x - places(&diagram, "1")[0].centre().x).abs() < 0.1);
    assert_eq!(places(&diagram, "late prepare"), []);
}

#[test]
fn entry_of_an_older_term_has_a_box_on_every_server_that_stores_it() {
    let state = at("#/lesson/course-raft-figure-8/55");
    let diagram = whole(&state.session().expect("a run").history.until_cursor());
    assert_eq!(["(2, b)", "(3, c)"].map(|entry| places(&diagram, entry).len()), [3, 4]);
}

#[test]
fn idle_heartbeats_fold_into_one_mark() {
    let mut state = at("#/sandbox?protocol=raft&clients=0");
    for timer in [Timer::Detector].into_iter().chain([Timer::Heartbeat; 12]) {
        state.handle(Simulation::Finish(Some(Event::Fire(NodeId(0), timer))));
    }
    let diagram = whole(&state.session().expect("a run").history);
    assert_eq!(places(&diagram, "heartbeats").len(), 1, "{:?}", diagram.texts);
    assert!(diagram.trails.len() <= 16);
}

#[test]
fn proposer_learns_from_its_votes() {
    let diagram =
        drawn(&played(DUEL, &format!("{BALLOT}; deliver every accept; deliver every accepted")), SLIDE);
    assert!(
        places(&diagram, "learns foo").iter().any(|place| (place.y - places(&diagram, "A")[0].y).abs() < 1.0)
    );
}

#[test]
fn message_without_content_is_named_once() {
    let state = at("#/lesson/three-phase-partition/11");
    assert_eq!(places(&drawn(&state.session().expect("a run").history, SLIDE), "pre-commit").len(), 1);
}

#[test]
fn narrow_lane_end_shortens_its_label_and_keeps_its_value() {
    let state = at("#/lesson/duel/40");
    let history = &state.session().expect("a run").history;
    let lanes = Lanes::default();
    let story = Story::new(history, paxoscope::text::Terms::Marshall, &lanes);
    for (window, text) in [(SLIDE, "highest proposed (11,B)"), (PHONE, "prop. (11,B)")] {
        let diagram = Diagram::new(&story, window);
        assert_eq!(places(&diagram, text).len(), 3, "{:?}", diagram.texts);
    }
}

#[test]
fn late_reply_is_marked_only_if_it_is_ignored() {
    let start = "A prepares 1; deliver every prepare; deliver promise X -> A";
    let outdated = "A prepares 3; deliver promise Y -> A";
    let twice = "duplicate promise Y -> A; deliver promise Y -> A; deliver copy promise Y -> A";
    for (setting, script, reason) in [
        ("", "deliver promise Y -> A; A sends accept; deliver promise Z -> A", Some("not needed")),
        ("", outdated, Some("outdated")),
        ("", twice, Some("duplicate")),
        ("", "deliver every promise", None),
        ("", "cut B - X; deliver promise Y -> A", None),
        ("counting: stale", outdated, None),
        ("counting: messages", twice, None),
    ] {
        let diagram = drawn(&played(&format!("{DUEL}\n{setting}"), &format!("{start}; {script}")), SLIDE);
        let description = diagram.handles.iter().find_map(|handle| handle.name.split_once(", ignored: "));
        assert_eq!(description.map(|(_, reason)| reason), reason, "{setting} {script}");
        assert_eq!(places(&diagram, "ignored").len(), reason.iter().len(), "{setting} {script}");
    }
}

#[test]
fn old_round_keeps_its_arrows_for_the_latest_reply() {
    let rounds = [1, 3, 5, 7].map(|ballot| format!("A prepares {ballot}; deliver every prepare")).join("; ");
    let history = played(DUEL, &format!("{rounds}; deliver promise 1 Y -> A; deliver promise 1 Z -> A"));
    let ignored =
        |diagram: Diagram| diagram.handles.iter().filter(|handle| handle.name.contains("ignored")).count();
    assert_eq!(ignored(whole(&history)), 2);
    assert_eq!(ignored(drawn(&history, window(560.0, 440.0, Form::Full))), 2);
}

#[test]
fn round_stays_together_if_the_runs_order_allows_it() {
    let script =
        "A prepares 1; B prepares 2; deliver prepare B -> X, Y, Z; deliver every promise; B sends accept;
        deliver prepare A -> X, Y; deliver accept B -> ORDER; deliver every accepted";
    for order in ["X, Y, Z", "Z, X, Y"] {
        let diagram = whole(&played(DUEL, &script.replace("ORDER", order)));
        let votes = places(&diagram, "(2, bar)");
        assert!(votes.len() == 3 && votes.iter().all(|vote| (vote.x - votes[0].x).abs() < 0.1), "{order}");
        assert!(diagram.texts.iter().all(|(text, _)| !text.starts_with("late accept")), "{order}");
        assert_eq!(places(&diagram, "3 accepted").len(), 1, "{order}");
    }
}

#[test]
fn proposal_follows_a_count_of_its_whole_quorum_on_random_runs() {
    let setup = paxoscope::share::parse_cluster("acceptors=5&proposers=x:1,y:2,z:3&numbers=plain")
        .expect("a cluster");
    let mut proposals = 0;
    for seed in seeds::of(0..100) {
        for_each_step(&setup, seed, 120, |history, view| {
            let Some(Event::Act(node, Act::SendAccept)) = view.step.map(|step| &step.event) else { return };
            let ballot = view.world.node(*node).last_ballot(*node).expect("a ballot").round;
            let texts: Vec<String> = whole(history).texts.into_iter().map(|(text, _)| text).collect();
            let label = texts.iter().position(|text| *text == format!("prepare {ballot}")).expect("a label");
            assert!(
                ["3 promises", "4 promises", "5 promises"].contains(&&*texts[label + 1]),
                "{seed}: {texts:?}"
            );
            proposals += 1;
        });
    }
    assert!(proposals > 5);
}

#[test]
fn label_stands_at_its_own_arrows() {
    let script =
        "C1 asks; C2 asks; deliver all; S1 proposes m1; S1 proposes m2; deliver until quiet; S1 executes m1;
        S1 executes m2; S1 replies m2; S1 replies m1; deliver all";
    let history = played("protocol: textbook-multi-paxos", script);
    let diagram = whole(&history);
    for (label, name) in
        [("accept m1, slot 1", "S₁"), ("request m1", "C₁"), ("request m2", "C₂"), ("reply m1", "C₁")]
    {
        let distance = (places(&diagram, label)[0].centre().y - places(&diagram, name)[0].centre().y).abs();
        assert!(distance < 2.5 * diagram.font_size(), "{label} is {distance} px from {name}");
    }
}

#[test]
fn promise_that_is_not_counted_or_omits_a_vote_says_so() {
    let voted = format!("{BALLOT}; deliver accept A -> X");
    let rival = "B prepares 2; deliver every prepare; deliver promise Y, Z -> B; B sends accept";
    let marks = |script: &str| {
        let diagram = whole(&played(DUEL, script));
        (
            diagram.marks().contains(&Mark::Uncounted),
            ["not counted", "omits (1, foo)"].map(|text| places(&diagram, text).len()),
        )
    };
    assert_eq!(marks(&format!("{voted}; {rival}")), (false, [0, 0]));
    assert_eq!(marks(&format!("{voted}; {rival}; deliver promise X -> B")), (true, [1, 0]));
    assert_eq!(marks(&format!("{voted}; wipe X; {rival}")), (false, [0, 1]));
}

#[test]
fn marks_the_adopted_report_and_the_value_that_a_vote_replaces() {
    let second = "B prepares 2; deliver prepare B -> Y, Z; deliver promise Y, Z -> B; B sends accept; deliver accept B -> Y";
    let third = "A prepares 3; deliver prepare 3 A -> X, Y; deliver every promise 3";
    let script = format!("{BALLOT}; deliver accept A -> X; {second}; {third}");
    let adopted =
        |diagram: &Diagram| ["highest: adopted", "adopted"].map(|text| places(diagram, text)).concat();
    assert_eq!(adopted(&whole(&played(DUEL, &script))), []);
    let diagram = whole(&played(DUEL, &format!("{script}; A sends accept; deliver accept 3 A -> X")));
    let distance = |report: &str| (places(&diagram, report)[0].y - adopted(&diagram)[0].y).abs();
    assert!(distance("voted (2, bar)") <= distance("voted (1, foo)"));
    assert_eq!((adopted(&diagram).len(), places(&diagram, "replaces foo").len()), (1, 1));
}

#[test]
fn count_of_votes_says_if_replies_are_missing() {
    let voted = format!("{BALLOT}; deliver every accept; deliver accepted X -> A");
    let diagram = whole(&played(DUEL, &voted));
    assert_eq!(["1 of 3 replies", "in flight"].map(|text| places(&diagram, text).len()), [1, 1]);
    let diagram = whole(&played(DUEL, &format!("{voted}; deliver every accepted")));
    assert_eq!(["3 accepted", "in flight"].map(|text| places(&diagram, text).len()), [1, 0]);
}

#[test]
fn outage_on_a_time_axis_has_all_its_words_and_no_box_precedes_its_cause() {
    let history =
        played("protocol: raft\nbegins: first\ndelays: 10", "C1 asks; wait 60 ms; wipe S3; wait 60 ms");
    let diagram = whole(&history);
    assert!(["crash", "disk lost", "restart"].map(|word| places(&diagram, word)[0].x).is_sorted());
    let execution = places(&diagram, "executes m1")[0];
    assert!(execution.x > places(&diagram, "20")[0].x && fault(&diagram, &history).is_none());
}

#[test]
fn lane_of_a_proposer_that_has_its_votes_ends_in_the_learned_value() {
    let cluster = "proposers: A wants x; C\nacceptors: A B C";
    let round = "deliver every prepare; deliver every promise";
    let script = format!(
        "A prepares; {round}; A sends accept; deliver every accept; C prepares; {round}; C sends accept; deliver all until quiet"
    );
    assert_eq!(places(&whole(&played(cluster, &script)), "learned x").len(), 2);
}
