//! Acting on a run never hides its result: playback goes on, no panel opens, and a key that does nothing says so.

use crate::common::seeds;
use crate::common::student::at;
use app::{
    AppState, ClockAction, KeyHint, KeyPress, MessageAction, Playback, PresentationAction, Simulation,
    ViewChange, commands, hint_for, request_for,
};
use paxoscope::protocol::{NodeId, Role, Setup};
use paxoscope::scene::{GridWindow, Target, Verb, grid_beside_stage, node_panel};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};

const SANDBOXES: [&str; 3] =
    ["#/sandbox", "#/sandbox?protocol=textbook-multi-paxos", "#/sandbox?protocol=raft&servers=5"];

fn world(state: &AppState) -> &World {
    state.view().expect("a run").world
}

fn is_playing(state: &AppState) -> bool {
    state.session().expect("a run").is_playing
}

fn tick_until(state: &mut AppState, is_reached: impl Fn(&World) -> bool) {
    for _ in 0..5000 {
        if is_reached(world(state)) {
            return;
        }
        assert!(is_playing(state), "playback has stopped: {}", state.describe_step());
        state.handle(Playback::Tick);
    }
    panic!("playback does not get there");
}

fn playing(address: &str, is_timed: bool) -> AppState {
    let mut state = at(address);
    if is_timed {
        state.handle(ClockAction::TogglePanel);
    }
    state.handle(Playback::Play);
    state
}

fn press(state: &mut AppState, shortcut: &str) {
    let key = shortcut.trim_start_matches("Ctrl+").trim_start_matches("Shift+").to_owned();
    let press = KeyPress { key, ctrl: shortcut.contains("Ctrl+"), shift: shortcut.contains("Shift+") };
    if let Some(request) = request_for(state, &press, None).or_else(|| hint_for(state, &press)) {
        state.handle_input(request);
    }
}

#[test]
fn crashing_the_leader_during_playback_leads_to_an_election() {
    for (address, is_timed) in
        [(SANDBOXES[1], false), (SANDBOXES[1], true), (SANDBOXES[2], false), (SANDBOXES[2], true)]
    {
        let mut state = playing(address, is_timed);
        tick_until(&mut state, |world| !world.leaders().is_empty() && !world.in_flight().is_empty());
        let leader = world(&state).leaders().iter().next().expect("a leader");
        state.handle(ViewChange::Select(Some(Target::Node(leader))));
        state.handle(Simulation::Apply(Verb::Crash, None));
        assert_eq!(state.inspected_node(), None);
        tick_until(&mut state, |world| world.leaders().iter().any(|other| other != leader));
        state.handle(Simulation::Do(Event::Restart(leader)));
        assert!(is_playing(&state), "{address}");
    }
}

#[test]
fn playback_waits_at_the_menu_of_a_message_and_goes_on_after_a_drop() {
    for (address, is_timed) in SANDBOXES.into_iter().flat_map(|address| [(address, false), (address, true)]) {
        let mut state = playing(address, is_timed);
        let oldest = |state: &mut AppState| {
            tick_until(state, |world| !world.in_flight().is_empty());
            world(state).in_flight()[0].id
        };
        let id = oldest(&mut state);
        state.handle(ViewChange::Select(Some(Target::Message(id))));
        assert!(state.waits_for_menu());
        state.handle(Simulation::Apply(Verb::Drop, None));
        assert!(is_playing(&state) && !state.waits_for_menu(), "{address}");
        let id = oldest(&mut state);
        state.handle(Simulation::Messages(MessageAction::Drop, vec![id]));
        assert!(is_playing(&state), "{address}");
        let id = oldest(&mut state);
        state.handle(Simulation::Do(Event::Deliver(id)));
        assert!(!is_playing(&state), "{address}: delivering by hand takes over");
    }
}

#[test]
fn crash_in_a_lesson_leaves_it_playing_and_a_paused_run_stays_paused() {
    let mut state = playing("#/lesson/duel/3", false);
    state.handle(Simulation::Do(Event::Crash(NodeId(2))));
    assert!(is_playing(&state));
    state.handle(Playback::Play);
    state.handle(Simulation::Do(Event::Restart(NodeId(2))));
    assert!(!is_playing(&state));
}

#[test]
fn time_settings_close_on_play_and_on_a_new_run() {
    for request in [Playback::Play.into(), app::Request::from(Simulation::NewRun)] {
        let mut state = at("#/sandbox");
        state.handle(ClockAction::TogglePanel);
        assert!(state.is_clock_open());
        state.handle(request);
        assert!(!state.is_clock_open() && world(&state).time().is_some());
    }
}

#[test]
fn inspector_opens_only_on_request() {
    let mut state = at(SANDBOXES[1]);
    state.handle(ViewChange::Inspect(NodeId(2)));
    assert_eq!(state.inspected_node(), Some(NodeId(2)));
    state.handle(ViewChange::Select(Some(Target::Node(NodeId(3)))));
    assert_eq!(state.inspected_node(), None);
}

#[test]
fn key_that_does_not_apply_says_why() {
    for (address, key, hint) in [
        ("#/sandbox", "c", KeyHint::NeedsNode),
        ("#/sandbox", "x", KeyHint::NeedsMessage),
        ("#/sandbox", "Shift+d", KeyHint::NothingInFlight),
        ("#/sandbox", "9", KeyHint::NoSuchMove),
        ("#/sandbox", "Shift+a", KeyHint::OnlyWhilePresenting("algorithm")),
        ("#/sandbox", "]", KeyHint::NotHere("next-part")),
        ("#/sandbox?protocol=two-phase-commit", "j", KeyHint::NotHere("grid")),
        ("#/build/meling/3", "q", KeyHint::NotHere("guess")),
    ] {
        let mut state = at(address);
        press(&mut state, key);
        assert_eq!(state.key_hint().map(|(shown, _)| shown), Some(hint), "{address}: {key}");
        assert!(!hint.text().contains(['{', '}']));
        state.handle(Playback::Step);
        assert_eq!(state.key_hint(), None);
    }
    let mut home = at("#/");
    press(&mut home, "c");
    assert_eq!(home.key_hint(), None);
}

#[test]
fn no_key_is_ignored_in_silence() {
    // The transport shows that the run is at its start or end, and Escape has nothing to explain.
    const SILENT: [&str; 8] =
        ["step", "back", "first", "last", "previous-part", "next-part", "close", "stay"];
    let mut silent = Vec::new();
    for address in
        SANDBOXES.into_iter().chain(["#/lesson/duel/12", "#/build/meling/3", "#/lesson/course-problem/0"])
    {
        for is_presented in [false, true] {
            let mut before = at(address);
            if is_presented {
                before.handle(PresentationAction::Present);
            }
            let unchanged = format!("{before:?}");
            for command in commands().iter().filter(|command| !SILENT.contains(&command.id)) {
                let mut state = before.clone();
                press(&mut state, command.keys[0]);
                if state.key_hint().is_none() && format!("{state:?}") == unchanged {
                    silent.push(format!("{address} ({is_presented}): {}", command.id));
                }
            }
        }
    }
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
fn captions_lead_with_a_choice_and_the_inspector_has_no_brackets() {
    let mut choices = 0;
    for (protocol, seed) in
        Setup::KEYS.into_iter().flat_map(|key| seeds::of(0..10).map(move |seed| (key, seed)))
    {
        let mut state = at(&format!("#/sandbox?protocol={protocol}"));
        state.handle(Playback::SetSchedule(Schedule::Random(RandomSchedule::stormy(seed))));
        for turn in 0..40 {
            let chosen = world(&state).ledger().all_chosen().count();
            match turn % 8 {
                7 => state.handle(Simulation::Finish(None)),
                1 | 4 => state.handle(Simulation::Round(MessageAction::Deliver, None)),
                _ => state.handle(Playback::Step),
            }
            let caption = state.caption(200.0);
            let sentences: Vec<&str> = caption.split(". ").collect();
            assert!(sentences.len() <= 2, "{protocol}, seed {seed}: {caption}");
            if world(&state).ledger().all_chosen().count() > chosen && protocol != "raft" {
                assert!(
                    sentences[0].contains("chosen") || caption.starts_with("Safety is violated"),
                    "{protocol}, seed {seed}: {caption}"
                );
                choices += 1;
            }
        }
        let view = state.view().expect("a run");
        for field in view.setup().nodes().flat_map(|node| node_panel(&view, node).fields) {
            assert!(
                !field.value.contains(['{', '[', '<']) || view.setup().script().is_some(),
                "{protocol}: {field:?}"
            );
        }
    }
    assert!(choices > 5, "{choices}");
}

#[test]
fn eight_slots_fit_beside_the_stage() {
    for address in &SANDBOXES[1..] {
        let mut state = playing(address, false);
        tick_until(&mut state, |world| !world.leaders().is_empty());
        let client = world(&state).setup().with_role(Role::Client).next().expect("a client");
        let filled = |state: &AppState| {
            let session = state.session().expect("a run");
            let grid =
                grid_beside_stage(&session.history, &session.view(), GridWindow::default()).expect("a log");
            assert_eq!(grid.columns[1..], ["1", "2", "3", "4", "5", "6", "7", "8"], "{address}");
            grid.rows[0].cells.iter().filter(|cell| cell.value.is_some()).count()
        };
        for _ in 0..20 {
            if filled(&state) < 8 {
                state.handle(Simulation::Finish(Some(Event::Act(client, paxoscope::protocol::Act::Ask))));
            }
        }
        assert_eq!(filled(&state), 8, "{address}");
    }
}

#[test]
fn caption_leads_with_a_violation_in_the_step_that_causes_it() {
    let mut state = at("#/sandbox?protocol=attempt-4");
    let mut captions = Vec::new();
    for _ in 0..26 {
        state.handle(Playback::Step);
        captions.push(state.caption(200.0));
    }
    captions.retain(|caption| caption.contains("violated"));
    assert_eq!(captions.len(), 1, "{captions:?}");
    assert!(
        captions[0].starts_with("Safety is violated: ") && captions[0].contains(". Deposit $10 is chosen"),
        "{captions:?}"
    );
}

#[test]
fn timed_playback_lingers_on_a_crash_by_hand() {
    let mut state = playing(SANDBOXES[0], true);
    let frame_ms = state.dwell_ms();
    state.handle(Simulation::Do(Event::Crash(NodeId(2))));
    assert!(state.dwell_ms() >= 1000);
    state.handle(Playback::Tick);
    assert!(state.dwell_ms() <= frame_ms.max(200));
}
