//! The "Break it" challenges: each par is the shortest solution, impossible goals are unreachable, hints lead to par,
//! and runs that exceed the limits do not count.

use app::{
    AppState, CHALLENGES, ChallengeView, CheckAction, Navigation, Playback, Problem, Progress, Route,
    Simulation, ViewChange,
};
use paxoscope::check::{Bounds, Finder, Goal, Outcome};
use paxoscope::lesson::{Catalogue, decks};
use paxoscope::protocol::{Role, Value};
use paxoscope::share::parse_packed;
use paxoscope::sim::{Event, World};
use std::rc::Rc;
use tools::{Begun, Reply, SearchReport, begin, parse_reply};

fn act(state: &mut AppState, action: CheckAction) {
    state.handle(action);
}

/// Runs the pending search and applies its report. Returns the events of the run found, from the initial state, or an
/// empty list if there is none.
fn serve(state: &mut AppState) -> Vec<Event> {
    let (id, request) = state.checker.waiting().expect("a pending search");
    let Begun::Job(mut job) = begin(&request) else { panic!("expected a search job") };
    while job.advance(10_000) {}
    let reply = job.report(5);
    let Some(Reply::Done(_, report)) = parse_reply(&reply) else { panic!("{reply}") };
    act(state, CheckAction::Report(id, report.into()));
    let run = parse_packed(SearchReport::parse(report).expect("a report").1);
    run.map_or_default(|run| run.line().expect("a line").into_iter().cloned().collect())
}

/// Returns the active challenge.
fn active(state: &AppState) -> ChallengeView {
    state.challenges().into_iter().find(|view| view.is_taken_up).expect("an active challenge")
}

fn start_challenge(key: &'static str) -> AppState {
    let mut state = AppState::new(Progress::default());
    act(&mut state, CheckAction::TakeUp(key));
    state
}

/// Requests a hint. Returns its text and the run whose next event it suggests.
fn hint(state: &mut AppState) -> (String, Vec<Event>) {
    act(state, CheckAction::Hint);
    let events = serve(state);
    (active(state).hint.expect("a hint"), events)
}

#[test]
fn par_is_the_length_of_the_shortest_solution() {
    for challenge in CHALLENGES {
        let setup = challenge.setup().expect("a cluster");
        setup.cluster().validate().expect("a valid cluster");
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

/// The bounds must leave room for a violation, or the proof would say nothing about the rules.
#[test]
fn impossible_challenges_become_possible_without_a_rule() {
    let impossible: Vec<_> = CHALLENGES.iter().filter(|challenge| challenge.par.is_none()).collect();
    let changes = [("adoption", "own"), ("takeover", "lead")];
    assert_eq!(impossible.len(), changes.len());
    for (challenge, (key, value)) in impossible.into_iter().zip(changes) {
        let mut setup = challenge.setup().expect("a cluster");
        setup.cluster_mut().set(key, value).expect("a setting");
        let goals = vec![challenge.goal().expect("a goal")];
        let (outcome, _) = Finder::new(World::new(Rc::new(setup)), challenge.bounds(), goals).run();
        assert!(matches!(outcome, Outcome::Found(..)), "{}", challenge.key);
    }
}

#[test]
fn every_deck_has_a_challenge() {
    let protocols: Vec<&str> =
        CHALLENGES.iter().map(|challenge| challenge.setup().expect("a cluster").key()).collect();
    assert_eq!(decks().len(), 5);
    for deck in decks() {
        let mut lessons = Catalogue::default().lessons().filter(|entry| entry.deck == deck.key);
        assert!(lessons.any(|entry| protocols.contains(&entry.protocol)), "{}", deck.key);
    }
}

#[test]
fn at_least_twelve_challenges_exist_and_each_has_a_title() {
    assert!(CHALLENGES.len() >= 12);
    let state = AppState::new(Progress::default());
    for view in state.challenges() {
        assert!(!view.title.contains("challenge-") && !view.lead.contains("challenge-"), "{view:?}");
    }
}

/// The checker panel's settings must not affect the hints, and the score must be stored.
#[test]
fn following_hints_solves_in_par_in_ci() {
    for (challenge, par) in CHALLENGES.iter().filter_map(|it| it.par.map(|par| (it, par))) {
        let mut state = start_challenge(challenge.key);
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
            assert!(state.session().expect("a run").selection.is_some(), "the hint selects its target");
            state.handle(Simulation::Do(events[taken as usize].clone()));
        }
        assert_eq!(state.progress.solved.get(challenge.key), Some(&par));
        assert_eq!(active(&state).status, format!("Solved in {par} steps. No solution is shorter."));
        assert_eq!(Progress::from_text(&state.progress.to_text()), Some(state.progress.clone()));
    }
}

#[test]
fn run_found_by_the_search_does_not_solve_the_challenge() {
    let mut state = start_challenge("two-truths");
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state);
    // The counterexample plays automatically.
    while state.session().expect("a run").is_playing {
        state.handle(Playback::Tick);
    }
    assert_eq!(state.progress.solved.get("two-truths"), None);
    assert_eq!(hint(&mut state).0, "The goal is reached.");
    state.handle(ViewChange::Highlight(None));
    assert_eq!(state.progress.solved.get("two-truths"), None);
}

const FROM_START: CheckAction = CheckAction::Begin { is_from_now: false };

#[test]
fn complete_search_solves_an_impossible_challenge() {
    // Checking all properties covers the challenge's goal, and a result for more faults also holds for fewer.
    for (goal, duplicates) in [("servers-agree", "0"), ("", "0"), ("servers-agree", "1")] {
        let mut state = start_challenge("two-orders");
        act(&mut state, CheckAction::Look(goal.into()));
        act(&mut state, CheckAction::Bound("duplicates", duplicates.into()));
        act(&mut state, FROM_START);
        serve(&mut state);
        assert_eq!(state.progress.solved.get("two-orders"), Some(&0));
        assert!(active(&state).hint.expect("the certificate").contains("every schedule within the bounds"));
    }
}

/// A search that covers fewer runs than the challenge allows proves nothing about the challenge.
#[test]
fn narrower_search_does_not_solve_an_impossible_challenge() {
    let assert_unsolved = |state: &mut AppState, begin: CheckAction| {
        act(state, begin);
        serve(state);
        let title = state.finding().expect("a verdict").title;
        assert!(
            title.starts_with("No violation found") || title.starts_with("Inconclusive: nothing"),
            "{title}"
        );
        assert_eq!(state.progress.solved.get("two-orders"), None);
        assert!(state.checker.challenge.as_ref().is_some_and(|taken_up| taken_up.hint.is_none()));
    };
    let mut state = start_challenge("two-orders");
    act(&mut state, CheckAction::Bound("proposals", "0".into()));
    assert_unsolved(&mut state, FROM_START);

    let mut state = start_challenge("two-orders");
    state.handle(Playback::Step);
    assert_unsolved(&mut state, CheckAction::Begin { is_from_now: true });

    let mut state = start_challenge("two-orders");
    let other = CHALLENGES.iter().find(|challenge| challenge.key == "two-orders").expect("the challenge");
    let mut other = other.setup().expect("a cluster");
    other.cluster_mut().set("servers", "1").expect("a setting");
    state.handle(Navigation::Go(Route::Sandbox(other)));
    assert_unsolved(&mut state, FROM_START);
}

/// Applies the events as manual steps.
fn do_all(state: &mut AppState, events: &[Event]) {
    for event in events {
        state.handle(Simulation::Do(event.clone()));
        assert_eq!(state.problem, None);
    }
}

/// A partition blocks a participant in fewer steps, but the challenge allows no partitions.
#[test]
fn moves_beyond_the_limits_are_refused() {
    let mut state = start_challenge("left-waiting");
    assert!(active(&state).allowed.starts_with("Allowed: any delay, one crash, 2 timers. No other faults."));
    let setup = Rc::clone(state.session().expect("a run").history.world().setup());
    let [first, second] = ["P1", "P2"].map(|name| setup.node_named(name).expect("a participant"));
    do_all(&mut state, &[Event::Crash(first)]);
    let no = Event::Request(second, Value::new("no"));
    for event in [Event::Cut(setup.links()[0]), no, Event::Crash(second), Event::Restart(first)] {
        state.handle(Simulation::Do(event));
        assert!(matches!(&state.problem, Some(Problem::Forbidden { .. })));
        assert_eq!(state.session().expect("a run").history.position(), 1);
    }
    state.handle(Playback::Undo);
    do_all(&mut state, &[Event::Crash(second)]);
}

/// A run can get beyond the limits before the challenge is restored, as in another tab.
#[test]
fn run_beyond_the_limits_does_not_count() {
    let taken = start_challenge("left-waiting");
    let world = World::clone(taken.session().expect("a run").history.world());
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::Sandbox((**world.setup()).clone())));
    let bounds = Bounds::parse("partitions=1 timers=1").expect("bounds");
    let goal = Goal::parse("non-blocking").expect("a goal");
    let (Outcome::Found(_, events), _) = Finder::new(world, bounds, vec![goal]).run() else {
        panic!("no run found")
    };
    assert_eq!(events.len(), 4);
    do_all(&mut state, &events);
    state.restore_tab(&taken.tab_state());
    assert_eq!(active(&state).status, "This run does not count: more partitions than the challenge allows.");
    act(&mut state, CheckAction::Hint);
    assert!(state.checker.waiting().is_none(), "no search is started");
    assert!(active(&state).hint.expect("a hint").ends_with("Step back."));
    assert_eq!(state.progress.solved.get("left-waiting"), None);
}

/// The interface states these limits for all challenges.
#[test]
fn challenges_allow_one_proposal_per_node_and_no_network_faults() {
    for challenge in CHALLENGES {
        let bounds = challenge.bounds();
        let expected = Bounds { crashes: bounds.crashes, timers: bounds.timers, ..Bounds::default() };
        assert!(bounds.allow(&expected) && expected.allow(&bounds), "{}", challenge.key);
    }
}

/// The challenge allows one false suspicion. Once the run has wasted its timer, a hint must not use another.
#[test]
fn hint_counts_the_budget_already_spent() {
    let mut state = start_challenge("false-alarm");
    let (_, found) = hint(&mut state);
    let ask = found.iter().find(|event| matches!(event, Event::Act(..))).expect("an action");
    do_all(&mut state, std::slice::from_ref(ask));
    let world = Rc::clone(state.session().expect("a run").history.world());
    let of_client = |node| world.setup().role(node) == Role::Client;
    let wasted = world.timers().iter().find(|timer| of_client(timer.node)).expect("a client timer");
    do_all(&mut state, &[Event::Fire(wasted.node, wasted.timer)]);
    act(&mut state, CheckAction::Bound("timers", "9".into()));
    assert_eq!(hint(&mut state).0, "No schedule within the bounds reaches the goal from here. Step back.");
}

#[test]
fn undoing_a_choice_becomes_possible_without_adoption() {
    let challenge = CHALLENGES.iter().find(|it| it.key == "undo-a-choice").expect("the challenge");
    let mut setup = challenge.setup().expect("a cluster");
    setup.cluster_mut().set("adoption", "own").expect("a setting");
    let goals = challenge.goal().into_iter().collect();
    let search = Finder::new(World::new(Rc::new(setup)), challenge.bounds(), goals);
    assert!(matches!(search.run().0, Outcome::Found(..)));
}
