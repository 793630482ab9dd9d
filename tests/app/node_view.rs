//! *See as…*: the view depends on the node's history alone, and the user acts only as that node.

use crate::check::possible::replay;
use crate::common::runs::scheduled_events;
use crate::common::seeds;
use crate::common::stage::{LAPTOP, last};
use crate::common::student::{Student, act, at, make};
use crate::scene::unscripted::clusters;
use app::{Actual, AppState, Jump, NodeViewAction, Playback, PossibleView, Simulation};
use paxoscope::check::possible::Case;
use paxoscope::protocol::NodeId;
use paxoscope::scene::Possibilities;
use paxoscope::share::{Run, write_link};
use paxoscope::sim::{Event, History, LocalHistory, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;
use tools::{Begun, Reply, begin, parse_reply};

fn history(state: &AppState) -> &History {
    &state.session().expect("a run").history
}

fn node(state: &AppState, name: &str) -> NodeId {
    history(state).world().setup().node_named(name).expect(name)
}

/// Answers a search as the worker does.
pub(super) fn answer(id: u32, request: &str) -> NodeViewAction {
    let Begun::Answered(Some(reply)) = begin(request) else { panic!("expected an answer") };
    let Some(Reply::Done(_, result)) = parse_reply(&reply) else { panic!("{reply}") };
    NodeViewAction::Searched(id, Ok(result.into()))
}

fn search(state: &mut AppState) -> Option<Possibilities> {
    if let Some((id, request)) = state.possible_runs_request() {
        state.handle(answer(id, &request));
    }
    match state.possible_view()? {
        PossibleView::Runs { runs, .. } => Some(runs),
        PossibleView::Note(note) => panic!("{note}"),
    }
}

fn seen_as(run: &History, node: NodeId) -> AppState {
    let mut state = at(&write_link(&Run::of_line(run, Terms::Standard, None)).expect("a short run"));
    state.handle(NodeViewAction::SeeAs(Some(node)));
    state
}

/// Everything that the page shows or says in a node's view.
fn shown(state: &mut AppState) -> String {
    let possibilities = search(state);
    let spoken: Vec<String> = state.announcements().into_iter().map(|announcement| announcement.1).collect();
    let layout = last(state.shown_history().expect("a view"), LAPTOP);
    format!("{spoken:?} {} {:?} {possibilities:?} {layout:?}", state.knowledge_words(), state.own_events())
}

/// Continues a run with deliveries, losses and crashes that the node does not notice.
fn continued_unseen(run: &History, node: NodeId, seed: u64) -> History {
    let mut run = run.clone();
    for turn in 0..15 {
        let world = run.world();
        let losses = world.in_flight().iter().map(|packet| Event::Drop(packet.id));
        let crashes = world.setup().nodes().map(Event::Crash);
        let mut events: Vec<Event> = world.progress().into_iter().chain(losses).chain(crashes).collect();
        events.retain(|event| world.step(event).is_ok_and(|(_, step)| step.place() != Some(node)));
        let pick = usize::try_from(seed + 7 * turn).expect("a small number");
        let Some(event) = events.iter().cycle().nth(pick) else { break };
        run.act(event).expect("an enabled event");
    }
    run
}

#[test]
fn runs_with_the_same_local_history_give_the_same_view_in_ci() {
    for (seed, setup) in seeds::cases((0..).zip(clusters())) {
        let setup = Rc::new(setup);
        let run =
            replay(&setup, &scheduled_events(&setup, &Schedule::Random(RandomSchedule::stormy(seed)), 40));
        for node in setup.nodes().take(5) {
            let other = continued_unseen(&run, node, seed);
            assert_eq!(LocalHistory::of(&other, node), LocalHistory::of(&run, node));
            let views = [&run, &other].map(|run| shown(&mut seen_as(run, node)));
            assert_eq!(views[0], views[1], "{}, seed {seed}, {node:?}", setup.key());
        }
    }
}

/// A₂ has voted for x, and reports that to P₂.
fn adoption() -> AppState {
    let mut state = at("#/sandbox?proposers=x:1,y:2&names=numbered&numbers=plain");
    make(&mut state, "P1 prepares 1; P1>A1 prepare; P1>A2 prepare; A1>P1 promise; A2>P1 promise");
    make(&mut state, "P1 accepts?; P1>A2 accept");
    make(&mut state, "P2 prepares 2; P2>A2 prepare; P2>A3 prepare; A2>P2 promise; A3>P2 promise");
    state.handle(NodeViewAction::SeeAs(Some(node(&state, "P2"))));
    state
}

#[test]
fn adopted_value_is_safe_in_every_run_and_the_own_value_is_not() {
    let runs = search(&mut adoption()).expect("a question");
    let verdicts: Vec<&str> = runs.pictures.iter().map(|picture| picture.verdict.as_str()).collect();
    assert_eq!(verdicts, ["x is chosen", "x may yet be chosen", "No lower ballot can win"]);
    let safety = |value: usize| Vec::from_iter(runs.pictures.iter().map(|picture| picture.values[value].1));
    assert_eq!((safety(0), safety(1)), (vec![true; 3], vec![false, false, true]));
    assert!(runs.conclusion.contains("Only x is safe in all of them"), "{}", runs.conclusion);
}

#[test]
fn each_possible_run_opens_and_looks_the_same_to_the_node() {
    let mut state = adoption();
    let (observer, view) = (node(&state, "P2"), shown(&mut state));
    for case in [Case::Chosen, Case::Open, Case::Failed] {
        state.handle(NodeViewAction::Open(case));
        assert_eq!(history(&state).world().ledger().chosen_value().is_some(), case == Case::Chosen);
        assert_eq!(
            shown(&mut seen_as(history(&state), observer)),
            shown(&mut seen_as(history(&adoption()), observer))
        );
        assert!(state.offers_way_back_to_view());
        state.handle(Playback::Undo);
        assert_eq!(state.observer(), Some(observer));
        search(&mut state);
    }
    assert!(view.contains("cannot tell these runs apart"), "{view}");
}

#[test]
fn actual_run_is_revealed_only_on_request() {
    let mut state = adoption();
    search(&mut state);
    assert!(matches!(state.possible_view(), Some(PossibleView::Runs { actual: Actual::NotAsked, .. })));
    state.handle(NodeViewAction::Reveal);
    assert!(matches!(state.possible_view(), Some(PossibleView::Runs { actual: Actual::Is(Case::Open), .. })));
}

#[test]
fn breaking_the_rule_plays_on_until_two_values_are_chosen() {
    let mut state = adoption();
    search(&mut state);
    state.handle(NodeViewAction::BreakRule);
    assert_eq!(history(&state).world().ledger().chosen_values().len(), 1);
    while state.session().is_some_and(|session| session.is_playing) {
        state.handle(Playback::Tick);
    }
    assert_eq!(history(&state).world().ledger().chosen_values().len(), 2);
}

#[test]
fn user_acts_only_as_the_node() {
    let mut state = adoption();
    let before = history(&state).position();
    let delivery = Event::Deliver(history(&state).world().in_flight()[0].id);
    for event in [Event::Crash(node(&state, "A1")), delivery] {
        state.handle(Simulation::Do(event));
        assert_eq!(history(&state).position(), before);
    }
    make(&mut state, "P2 accepts?");
    assert_eq!(history(&state).position(), before + 1);
}

#[test]
fn next_and_back_go_by_the_nodes_own_events() {
    let mut state = at("#/sandbox");
    let learner = node(&state, "L");
    state.handle(NodeViewAction::SeeAs(Some(learner)));
    state.handle(Playback::Step);
    assert_eq!(LocalHistory::of(history(&state), learner).events.len(), 1);
    assert!(history(&state).position() > 8, "both phases have passed unseen");
    state.handle(Jump::Back);
    assert_eq!(history(&state).position(), 0);
}

#[test]
fn lessons_lectures_and_constructions_ask_for_a_view() {
    for lesson in ["course-adoption", "course-learning"] {
        let mut state = at(&format!("#/lesson/{lesson}"));
        for _ in 0..60 {
            if state.observer().is_none() {
                act(&mut state, Student::Diligent);
            }
        }
        assert!(!state.is_blind(), "the lesson's text stays");
        assert!(search(&mut state).expect(lesson).pictures.len() > 1, "{lesson}");
    }
    let runs = search(&mut at("#/build/meling/22/2")).expect("a question");
    assert!(runs.conclusion.contains("neither insist nor give way"), "{}", runs.conclusion);
}
