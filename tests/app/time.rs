//! The clock on the stage, the tasks of the timed lessons, and the page with a thousand runs.

use crate::common::student::{Student, act, at, make};
use app::{AppState, ClockAction, Jump, MeasurementAction, Navigation, Playback, Simulation, TaskStatus};
use paxoscope::protocol::NodeId;
use paxoscope::sim::{Distribution, Event, Measurement, Time, World};
use tools::{Begun, Reply, begin, parse_reply};

fn world(state: &AppState) -> &World {
    state.session().expect("a run").history.world()
}

fn timed_sandbox() -> AppState {
    let mut state = at("#/sandbox");
    assert_eq!(world(&state).time(), None, "time is off by default");
    state.handle(ClockAction::TogglePanel);
    state
}

fn set(state: &mut AppState, settings: &str) {
    let timing = world(state).timing().expect("time is on").changed(world(state).setup(), settings);
    state.handle(ClockAction::Set(timing.expect("a timing").into()));
}

fn play_frames(state: &mut AppState, frames: u32) {
    state.handle(Playback::Play);
    (0..frames).for_each(|_| state.handle(Playback::Tick));
}

#[test]
fn only_protocols_that_can_be_timed_offer_the_clock() {
    for (protocol, is_offered) in [("synod", true), ("raft", true), ("pmmc", false)] {
        assert_eq!(at(&format!("#/sandbox?protocol={protocol}")).offers_time(), is_offered, "{protocol}");
    }
    assert!(!at("#/lesson/duel").offers_time());
}

#[test]
fn playing_in_frames_gives_the_same_run_as_stepping() {
    let mut played = timed_sandbox();
    play_frames(&mut played, 2000);
    let history = &played.session().expect("a run").history;
    assert!(history.position() > 20);
    let mut stepped = timed_sandbox();
    (1..history.position()).for_each(|_| stepped.handle(Playback::Step));
    assert_eq!(world(&stepped), world(&played));
}

#[test]
fn action_by_hand_happens_at_the_time_on_the_clock() {
    let mut state = timed_sandbox();
    play_frames(&mut state, 2);
    state.handle(Playback::Play);
    assert_eq!(world(&state).time(), Some(Time::ZERO), "no message has arrived");
    make(&mut state, "crash A1");
    let time = world(&state).time().expect("time is on");
    assert!(Time::ZERO < time && time < Time::ms(10), "{time}");
    state.handle(Jump::First);
    assert_eq!(world(&state).time(), None);
}

fn at_task(lesson: &str) -> AppState {
    let mut state = at(&format!("#/lesson/{lesson}"));
    while state.task().is_none() {
        act(&mut state, Student::Diligent);
    }
    state
}

fn is_solved_after_waiting(mut state: AppState, duration: Time) -> bool {
    state.handle_input(ClockAction::Wait(duration));
    state.task().is_some_and(|task| task.status == TaskStatus::Solved)
}

#[test]
fn timed_tasks_need_the_right_settings() {
    for (lesson, duration, right, wrong) in [
        ("time-backoff", 500, "retry: exponential", "timeouts: 200"),
        ("time-election-timeout", 8000, "timeouts: 1200..2400", "delays: 10"),
    ] {
        let is_solved_by = |settings| {
            let mut state = at_task(lesson);
            set(&mut state, settings);
            is_solved_after_waiting(state, Time::ms(duration))
        };
        assert_eq!([right, wrong, "loss: 0%"].map(is_solved_by), [true, false, false], "{lesson}");
    }
}

#[test]
fn wait_stops_where_the_task_ends() {
    let mut state = at_task("time-continents");
    assert!(!is_solved_after_waiting(state.clone(), Time::ms(500)));
    let solution = crate::common::student::page(&state).played.run.events.clone();
    let position = state.session().expect("a run").history.position();
    for request in &solution[position..][..2] {
        state.handle(app::Simulation::Do(request.clone()));
    }
    assert!(is_solved_after_waiting(state.clone(), Time::ms(500)));
    state.handle(ClockAction::Wait(Time::ms(500)));
    assert_eq!(world(&state).time(), Some(Time::ms(640)));
}

/// Lets a worker play some runs of the pending request, and returns its report.
fn work(state: &AppState, runs: u32) -> MeasurementAction {
    let (_, request) = state.measuring.request().expect("a request");
    let Begun::Job(mut job) = begin(&request) else { panic!("a job") };
    for _ in 0..runs {
        job.advance(1);
    }
    match parse_reply(&job.report(0)) {
        Some(Reply::Progress(id, report) | Reply::Done(id, report)) => {
            MeasurementAction::Report(id, report.into())
        }
        _ => panic!("a report"),
    }
}

fn runs(state: &AppState) -> Vec<u32> {
    state.measured().iter().map(Distribution::runs).collect()
}

#[test]
fn cancelled_measurement_keeps_its_runs_and_ignores_late_reports() {
    let mut state = at("#/simulate/election");
    assert_eq!(state.measuring.request(), None, "a slide shows its settings first");
    state.handle(Playback::Step);
    let (early, late) = (work(&state, 1), work(&state, 2));
    state.handle(early);
    state.handle(MeasurementAction::Cancel);
    state.handle(late);
    assert_eq!((runs(&state), state.measuring.request()), (vec![1; 3], None));
}

#[test]
fn at_most_four_settings_are_compared() {
    let mut state = at("#/simulate/duel/1");
    (0..5).for_each(|_| state.handle(MeasurementAction::Add));
    state.handle(work(&state, 1));
    assert_eq!(runs(&state), [1; Measurement::TIMINGS_MAX]);
}

#[test]
fn watched_run_ends_at_its_time_and_the_results_wait_for_the_return() {
    let mut state = timed_sandbox();
    state.handle(MeasurementAction::Open);
    state.handle(work(&state, Measurement::RUNS));
    let address = state.address();
    let slowest = state.measured()[0].percentile(100).expect("a run");
    state.handle(MeasurementAction::Watch { timing: 0, seed: slowest.seed });
    while state.session().is_some_and(|session| session.is_playing) {
        state.handle(Playback::Tick);
    }
    assert_eq!(world(&state).time(), slowest.time);
    state.handle(Navigation::Arrive(address.clone()));
    assert_eq!((state.address(), &state.problem), (address, &None));
    assert_eq!((runs(&state), state.measuring.request()), (vec![Measurement::RUNS], None));
}

#[test]
fn measurement_says_when_it_leaves_out_a_move() {
    for is_crashed in [false, true] {
        let mut state = timed_sandbox();
        play_frames(&mut state, 3);
        if is_crashed {
            state.handle(Simulation::Do(Event::Crash(NodeId(2))));
        }
        state.handle(MeasurementAction::Open);
        assert_eq!(state.measurement_omits_moves(), is_crashed);
    }
}

#[test]
fn panel_closes_when_another_run_opens() {
    let mut state = timed_sandbox();
    assert!(state.is_clock_open());
    state.handle(Navigation::Arrive("#/lesson/time-backoff".to_owned()));
    assert!(!state.is_clock_open());
}

#[test]
fn narration_names_the_settings_that_change() {
    let mut state = timed_sandbox();
    set(&mut state, "timeouts: 40..50, loss: 5%");
    let sentence = paxoscope::scene::description(&state.view().expect("a run"));
    assert_eq!(sentence.replace('\u{a0}', " "), "From 0 ms on: timeout 40–50 ms, loss 5%.");
}

#[test]
fn caption_of_a_wait_names_the_step_before_a_surplus_reply() {
    let state = at("#/lesson/time-backoff/1");
    assert_eq!(world(&state).time(), Some(Time::ms(20)));
    let caption = state.caption(40.0);
    assert!(caption.contains("foo"), "A's proposal is missing: {caption}");
}

#[test]
fn delivery_by_hand_keeps_its_time_when_it_is_stepped_again() {
    let mut state = timed_sandbox();
    state.handle(Playback::Step);
    state.handle(Simulation::Do(Event::Deliver(world(&state).in_flight()[0].id)));
    state.handle(Jump::Back);
    state.handle(Playback::Step);
    assert_eq!((world(&state).steps(), world(&state).time()), (3, Some(Time::ZERO)));
    state.handle(Playback::Step);
    assert_eq!(world(&state).time(), Some(Time::ms(10)));
}
