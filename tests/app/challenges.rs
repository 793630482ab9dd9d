//! "Break it": every par is what the search needs, every impossible goal is, hints keep par, and what a challenge does not
//! allow does not count.

use paxoscope::app::{Action, AppState, CHALLENGES, ChallengeView, CheckAction, Progress};
use paxoscope::check::{Bounds, Finder, Goal, Outcome};
use paxoscope::lesson::{decks, index};
use paxoscope::protocol::{Role, Value};
use paxoscope::share::{Route, parse_packed};
use paxoscope::sim::{Event, World};
use paxoscope::tools::{Begun, Reply, begin, parse_reply, parse_report};
use std::rc::Rc;

fn act(state: &mut AppState, action: CheckAction) {
    state.reduce(Action::Check(action));
}

/// Does what is asked of the tools, and shows what is found: the events from the start, none if it is nothing.
fn serve(state: &mut AppState) -> Vec<Event> {
    let (id, request) = state.checker.waiting().expect("a search is wanted");
    let Begun::Job(mut job) = begin(&request) else { panic!("a search takes a while") };
    while job.advance(10_000) {}
    let said = job.report(5);
    let Some(Reply::Done(_, report)) = parse_reply(&said) else { panic!("{said}") };
    act(state, CheckAction::Report(id, report.into()));
    let run = parse_packed(parse_report(report).expect("a report").run);
    run.map(|run| run.line().expect("a line").into_iter().cloned().collect()).unwrap_or_default()
}

/// The challenge that is being tried.
fn tried(state: &AppState) -> ChallengeView {
    state.challenges().into_iter().find(|view| view.is_taken_up).expect("it is tried")
}

fn take_up(key: &'static str) -> AppState {
    let mut state = AppState::new(Progress::default());
    act(&mut state, CheckAction::TakeUp(key));
    state
}

/// Asks for a hint: what it says, and the events of which it tells the next one.
fn hint(state: &mut AppState) -> (String, Vec<Event>) {
    act(state, CheckAction::Hint);
    let events = serve(state);
    (tried(state).hint.expect("a hint"), events)
}

#[test]
fn every_par_is_what_the_search_needs() {
    for challenge in CHALLENGES {
        let setup = challenge.setup().expect("a cluster");
        setup.cluster().validate().expect("one that can be built");
        let goal = challenge.goal().expect("a goal");
        let world = World::new(Rc::new(setup));
        let (outcome, _) = Finder::new(world, challenge.bounds(), vec![goal]).run();
        let found = match outcome {
            Outcome::Found(_, events) => u32::try_from(events.len()).ok(),
            Outcome::Complete => None,
            Outcome::Stopped(limit) => panic!("{}: {limit:?}", challenge.key),
        };
        assert_eq!(found, challenge.par, "{}", challenge.key);
    }
}

/// Of each deck's constructions one at least is challenged.
#[test]
fn no_deck_is_without() {
    let tried: Vec<&str> =
        CHALLENGES.iter().map(|challenge| challenge.setup().expect("a cluster").key()).collect();
    assert_eq!(decks().len(), 5);
    for deck in decks() {
        let mut lessons = index().filter(|entry| entry.deck == deck.key);
        assert!(lessons.any(|entry| tried.contains(&entry.protocol)), "{}", deck.key);
    }
}

#[test]
fn there_are_twelve_and_more_each_with_a_name() {
    assert!(CHALLENGES.len() >= 12);
    let state = AppState::new(Progress::default());
    for view in state.challenges() {
        assert!(!view.title.contains("challenge-") && !view.lead.contains("challenge-"), "{view:?}");
    }
}

/// Whoever does what the hints say gets there in par, whatever the panel says, and the browser keeps it.
#[test]
fn hints_keep_par() {
    for (challenge, par) in CHALLENGES.iter().filter_map(|it| it.par.map(|par| (it, par))) {
        let mut state = take_up(challenge.key);
        act(&mut state, CheckAction::Look("stuck".into()));
        act(&mut state, CheckAction::Bound("proposals", "0".into()));
        for taken in 0..par {
            let (hint, events) = hint(&mut state);
            let left = match par - taken - 1 {
                0 => "the goal is reached".to_owned(),
                1 => "one step is left".to_owned(),
                left => format!("{left} steps are left"),
            };
            assert!(hint.contains(&left), "{}: {hint}", challenge.key);
            assert!(state.session().expect("a run").selection.is_some(), "what it is about is selected");
            state.reduce(Action::Do(events[taken as usize].clone()));
        }
        assert_eq!(state.progress.solved.get(challenge.key), Some(&par));
        assert_eq!(tried(&state).status, format!("Reached in {par} steps."));
        assert_eq!(Progress::from_text(&state.progress.to_text()), Some(state.progress.clone()));
    }
}

#[test]
fn what_the_search_found_is_nobodys_solution() {
    let mut state = take_up("two-truths");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state);
    // It plays by itself.
    while state.session().expect("a run").is_playing {
        state.reduce(Action::Tick);
    }
    assert_eq!(state.progress.solved.get("two-truths"), None);
    assert_eq!(hint(&mut state).0, "The goal is reached.");
    state.reduce(Action::Highlight(None));
    assert_eq!(state.progress.solved.get("two-truths"), None);
}

const FROM_START: CheckAction = CheckAction::Begin { is_from_now: false };

#[test]
fn an_impossible_goal_is_met_by_its_certificate() {
    // All properties are its own too, and what holds with more faults holds with fewer.
    for (goal, duplicates) in [("servers-agree", "0"), ("", "0"), ("servers-agree", "1")] {
        let mut state = take_up("two-orders");
        act(&mut state, CheckAction::Look(goal.into()));
        act(&mut state, CheckAction::Bound("duplicates", duplicates.into()));
        act(&mut state, FROM_START);
        serve(&mut state);
        assert_eq!(state.progress.solved.get("two-orders"), Some(&0));
        assert!(tried(&state).hint.expect("the certificate").contains("every schedule within the bounds"));
    }
}

/// A search that has looked at less than the challenge allows proves nothing about it.
#[test]
fn no_other_search_certifies() {
    let none = |state: &mut AppState, begin: CheckAction| {
        act(state, begin);
        serve(state);
        assert!(state.finding().expect("a verdict").title.starts_with("No violation found"));
        assert_eq!(state.progress.solved.get("two-orders"), None);
        assert!(state.checker.challenge.as_ref().is_some_and(|taken_up| taken_up.hint.is_none()));
    };
    let mut state = take_up("two-orders");
    act(&mut state, CheckAction::Bound("proposals", "0".into()));
    none(&mut state, FROM_START);

    let mut state = take_up("two-orders");
    state.reduce(Action::Step);
    none(&mut state, CheckAction::Begin { is_from_now: true });

    let mut state = take_up("two-orders");
    let other = CHALLENGES.iter().find(|challenge| challenge.key == "two-orders").expect("it is there");
    let mut other = other.setup().expect("a cluster");
    other.cluster_mut().set("servers", "2").expect("a setting");
    state.reduce(Action::Go(Route::Sandbox(other)));
    none(&mut state, FROM_START);
}

/// Does these events by hand.
fn do_all(state: &mut AppState, events: &[Event]) {
    for event in events {
        state.reduce(Action::Do(event.clone()));
        assert_eq!(state.problem, None);
    }
}

/// With a partition a participant is left waiting sooner, but the challenge allows none.
#[test]
fn a_run_with_more_than_is_allowed_does_not_count() {
    let mut state = take_up("left-waiting");
    assert_eq!(tried(&state).allowed, "Allowed: one crash, 2 timers.");
    let world = World::clone(state.session().expect("a run").history.world());
    let (challenge, bounds) = (tried(&state).key, Bounds::parse("partitions=1 timers=1").expect("bounds"));
    let goal = Goal::parse("non-blocking").expect("a goal");
    let (Outcome::Found(_, events), _) = Finder::new(world, bounds, vec![goal]).run() else { panic!("none") };
    assert_eq!(events.len(), 4);
    do_all(&mut state, &events);
    let beyond = |what: &str| format!("This run does not count: more {what} than the challenge allows.");
    assert_eq!(tried(&state).status, beyond("partitions"));
    assert_eq!(state.progress.solved.get(challenge), None);
    act(&mut state, CheckAction::Hint);
    assert!(state.checker.waiting().is_none(), "there is nothing to look for");
    assert!(tried(&state).hint.expect("a hint").ends_with("Step back."));

    let mut state = take_up("left-waiting");
    let setup = Rc::clone(state.session().expect("a run").history.world().setup());
    let link = setup.links()[0];
    do_all(&mut state, &[Event::Cut(link)]);
    assert_eq!(tried(&state).status, beyond("partitions"));
    state.reduce(Action::Undo);
    let no = Event::Request(setup.node_named("P1").expect("a participant"), Value::new("no"));
    do_all(&mut state, &[no]);
    assert_eq!(tried(&state).status, beyond("manual requests"));
}

/// What each challenge says about all of them.
#[test]
fn every_node_proposes_once_and_nothing_is_lost_doubled_or_cut() {
    for challenge in CHALLENGES {
        let bounds = challenge.bounds();
        let kept = Bounds { crashes: bounds.crashes, timers: bounds.timers, ..Bounds::default() };
        assert!(bounds.allow(&kept) && kept.allow(&bounds), "{}", challenge.key);
    }
}

/// One detector may be wrong once. If that has led to nothing, no hint spends another mistake.
#[test]
fn a_hint_counts_what_the_run_has_spent() {
    let mut state = take_up("false-alarm");
    let (_, found) = hint(&mut state);
    let ask = found.iter().find(|event| matches!(event, Event::Act(..))).expect("somebody asks");
    do_all(&mut state, std::slice::from_ref(ask));
    let world = Rc::clone(state.session().expect("a run").history.world());
    let of_client = |node| world.setup().role(node) == Role::Client;
    let wasted = world.timers().iter().find(|timer| of_client(timer.node)).expect("a client waits");
    do_all(&mut state, &[Event::Fire(wasted.node, wasted.timer)]);
    act(&mut state, CheckAction::Bound("timers", "9".into()));
    assert_eq!(hint(&mut state).0, "No schedule within the bounds reaches the goal from here. Step back.");
}
