//! The parts of the program that the page fetches later: what waits for them, and what happens if one does not come.

use paxoscope::app::{Action, AppState, Later, Page, Problem, Progress, Rest, Session, Sheet};
use paxoscope::protocol::Setup;
use paxoscope::share::{Route, default_cluster, write_route};
use paxoscope::sim::{RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

fn visit() -> AppState {
    AppState { rest: Rest::away(), ..AppState::new(Progress::default()) }
}

fn sandbox(key: &str) -> Route {
    Route::Sandbox(Setup::usual(key).expect("a construction"))
}

#[test]
fn single_decree_paxos_is_stepped_through_without_them() {
    let mut state = visit();
    state.reduce(Action::Arrive("#/sandbox".to_owned()));
    for action in [Action::Choose(1), Action::Step, Action::Step, Action::Back, Action::Play, Action::Undo] {
        state.reduce(action);
        assert!(!state.rest.is_awaited() && state.problem.is_none());
    }
    assert_eq!(state.route(), Route::Sandbox(default_cluster()));
}

fn receive(state: &mut AppState, part: Later, is_here: bool) {
    assert_eq!(state.wanted_part(), Some(part));
    state.reduce(Action::ReceivePart(part, is_here));
}

#[test]
fn settings_are_fetched_for_whoever_asks_for_them() {
    let mut state = visit();
    state.reduce(Action::Arrive("#/sandbox".to_owned()));
    assert!(state.wanted_part().is_none() && state.wanted_rules().is_none());
    state.reduce(Action::FetchExtras);
    receive(&mut state, Later::Extras, false);
    assert_eq!((state.wanted_part(), &state.problem), (None, &Some(Problem::NoRest)));
    state.reduce(Action::FetchExtras);
    receive(&mut state, Later::Extras, true);
    assert!(state.problem.is_none() && !state.rest.lacks(Later::Extras) && state.wanted_rules().is_some());
    assert!(state.rest.lacks(Later::Others));
}

#[test]
fn who_reads_tables_has_them_again_with_the_extras() {
    let mut state = AppState::new(Progress { reads_tables: true, ..Progress::default() });
    state.lack_rest();
    assert!(state.rest.is_awaited() && !state.progress.reads_tables);
    receive(&mut state, Later::Extras, true);
    assert!(state.progress.reads_tables);
}

#[test]
fn runs_of_other_constructions_wait_for_them_and_then_open() {
    for key in Setup::KEYS {
        let route = sandbox(key);
        let is_other = !matches!(Setup::usual(key), Some(Setup::Synod(_)));
        // An address is not read before they are here: its key alone counts, and one attempt is Paxos already.
        let arrival = Action::Arrive(write_route(&route));
        for (action, waits) in [(Action::Go(route.clone()), is_other), (arrival, key != "synod")] {
            let mut state = visit();
            state.reduce(action);
            assert_eq!((state.rest.is_awaited(), matches!(state.page, Page::Home)), (waits, waits), "{key}");
            if waits {
                receive(&mut state, Later::Others, true);
            }
            assert_eq!(state.route(), route);
            assert!(!state.rest.is_awaited() && state.rest.lacks(Later::Extras));
        }
    }
}

/// A storm of another construction: one part comes after the other.
#[test]
fn what_needs_two_parts_waits_for_both() {
    let mut session = Session::new(Rc::new(Setup::usual("pmmc").expect("a construction")), Terms::Standard);
    session.player = Schedule::Random(RandomSchedule::stormy(7));
    let link = session.link().expect("it is short");
    let mut state = visit();
    state.reduce(Action::Arrive(link));
    receive(&mut state, Later::Others, true);
    assert!(matches!(state.page, Page::Home) && state.rest.is_awaited());
    receive(&mut state, Later::Extras, true);
    assert!(state.session().is_some_and(|session| matches!(session.player, Schedule::Random(_))));
}

#[test]
fn who_goes_elsewhere_meanwhile_stays_there() {
    let mut state = visit();
    state.reduce(Action::Go(sandbox("pmmc")));
    state.reduce(Action::Go(Route::Sandbox(default_cluster())));
    assert_eq!(state.wanted_part(), None);
    state.reduce(Action::ReceivePart(Later::Others, true));
    assert_eq!(state.route(), Route::Sandbox(default_cluster()));
}

#[test]
fn a_part_that_does_not_come_is_said_and_the_run_stays() {
    let mut state = visit();
    state.reduce(Action::Arrive("#/sandbox".to_owned()));
    state.reduce(Action::Choose(1));
    let steps = state.session().map(|session| session.history.len());
    for _ in 0..2 {
        state.reduce(Action::Toggle(Sheet::Share));
        receive(&mut state, Later::Extras, false);
        assert_eq!((&state.problem, state.sheet), (&Some(Problem::NoRest), None));
        assert_eq!(state.session().map(|session| session.history.len()), steps);
        assert_eq!(state.wanted_part(), None);
    }
    state.reduce(Action::Toggle(Sheet::Share));
    receive(&mut state, Later::Extras, true);
    assert_eq!((&state.problem, state.sheet), (&None, Some(Sheet::Share)));
}
