//! A verdict applies to the cluster on the stage, and states its limits.

use super::checking::{act, serve};
use super::presentation::opened;
use crate::common::Run;
use app::{AppState, CheckAction, Simulation, goals};
use paxoscope::check::{Bounds, Experiment, Goal, Property, properties};
use paxoscope::protocol::{Act, NodeId, Setup};
use paxoscope::scene::changed_rules;
use paxoscope::share::default_cluster;
use paxoscope::sim::Event;
use tools::SearchState;

fn checked(address: &str) -> AppState {
    let mut state = opened(address);
    act(&mut state, CheckAction::Open);
    act(&mut state, CheckAction::Begin { is_from_now: false });
    serve(&mut state, 100_000);
    state
}

fn outcome(state: &AppState) -> SearchState {
    state.checker.finding.as_ref().expect("a verdict").state.clone()
}

#[test]
fn complete_search_names_the_untried_faults() {
    let state = checked("#/sandbox");
    assert_eq!(outcome(&state), SearchState::Complete);
    let note = state.finding().expect("a verdict").note;
    assert!(note.contains("Not tried: crashes"), "{note}");
}

#[test]
fn lost_storage_is_checked_with_crashes_in_ci() {
    for rule in ["keep-promise", "keep-acceptance", "keep-number"] {
        let mut state = checked(&format!("#/sandbox?{rule}=no"));
        assert!(matches!(outcome(&state), SearchState::Found(_)), "{rule}: {:?}", state.finding());
        state.handle(Simulation::Rebuild(default_cluster()));
        assert_eq!(state.checker.bounds, Bounds::default());
    }
}

#[test]
fn search_continues_from_p2c_to_two_chosen_values() {
    let mut state = checked("#/sandbox?adoption=own");
    assert_eq!(outcome(&state), SearchState::Found(Goal::Breaks(Property::SafeProposals)));
    assert!(state.finding().expect("a verdict").note.contains("(P2c)”.\nSwitched off: Adopt"));
    for action in state.continue_search_requests().expect("an offer") {
        state.handle(action);
    }
    serve(&mut state, 100_000);
    assert_eq!(outcome(&state), SearchState::Found(Goal::Breaks(Property::Agreement)));
    assert!(state.continue_search_requests().is_none());
}

#[test]
fn every_harmful_change_of_rules_is_named() {
    for experiment in Experiment::all().filter(|it| it.breaks.is_some()) {
        let named = changed_rules(&experiment.setup().expect("a cluster"));
        assert!(!named.is_empty() && !named.contains('['), "{:?}: {named}", experiment.settings);
    }
}

#[test]
fn standard_clusters_have_no_caveat_and_only_applicable_properties() {
    for setup in Setup::KEYS.into_iter().filter_map(Setup::usual) {
        assert_eq!(changed_rules(&setup), "");
        assert!(properties(&setup).iter().all(|property| property.applies_to(&setup)), "{}", setup.key());
    }
}

#[test]
fn shared_value_is_one_goal() {
    let run = Run::new(crate::common::cluster(&[("A", "tea"), ("B", "tea")], &["X"], &[]));
    assert_eq!(goals(run.world.setup()).iter().filter(|(key, _)| key.contains("tea")).count(), 1);
}

#[test]
fn offered_ballot_differs_from_those_of_other_proposers() {
    let mut state = opened("#/sandbox?numbers=plain");
    state.handle(Simulation::Do(Event::Act(NodeId(0), Act::Prepare { round: 2 })));
    let steps = state.session().expect("a run").history.world().progress();
    let of_b =
        steps.iter().position(|event| matches!(event, Event::Act(NodeId(1), _))).expect("B can prepare");
    state.handle(Simulation::Choose(of_b + 1));
    let last = state.session().expect("a run").history.events().last();
    assert_eq!(last, Some(&Event::Act(NodeId(1), Act::Prepare { round: 4 })));
}
