//! Which gestures are animated, what the page shows meanwhile, and how long playback dwells.

use super::presentation::opened;
use app::{AppState, Focus, Jump, LayoutChange, MessageAction, Playback, Request, Simulation, ViewChange};
use paxoscope::protocol::{NodeId, Role};
use paxoscope::scene::{GridWindow, PhaseKind, Target, card_offers, grid};
use paxoscope::sim::Event;

/// Handles a request and returns the kinds of the phases that lead to the new state.
fn animate(state: &mut AppState, request: impl Into<Request>) -> Vec<PhaseKind> {
    let earlier = state.clone();
    state.handle(request);
    state.transition_from(&earlier).phases.iter().map(|phase| phase.kind).collect()
}

fn node(state: &AppState, name: &str) -> NodeId {
    let setup = state.view().expect("a run").setup();
    setup.nodes().find(|&node| setup.name(node) == name).expect("a node")
}

/// Returns the event of the button on a node's card whose label starts with `label`.
fn button(state: &AppState, name: &str, label: &str) -> Event {
    let offers = card_offers(&state.view().expect("a run"), node(state, name));
    offers
        .iter()
        .find(|it| it.label.starts_with(label))
        .unwrap_or_else(|| panic!("{label}: {offers:?}"))
        .event
        .clone()
}

fn position(state: &AppState) -> usize {
    state.session().expect("a run").history.position()
}

#[test]
fn steps_are_animated_and_jumps_are_not() {
    let mut state = opened("#/sandbox");
    assert_eq!(animate(&mut state, Playback::Step), [PhaseKind::Arrive, PhaseKind::Reply]);
    let round = [PhaseKind::Travel, PhaseKind::Arrive, PhaseKind::Reply];
    assert_eq!(animate(&mut state, Simulation::Round(MessageAction::Deliver, None)), round);
    assert_eq!(animate(&mut state, Playback::Undo), []);
    assert_eq!(animate(&mut state, Playback::Redo), round);
    for jump in [Jump::Back, Jump::First, Jump::Last] {
        assert_eq!(animate(&mut state, jump), [], "{jump:?}");
    }
}

#[test]
fn round_is_announced_whole_and_survives_a_selection() {
    let mut state = opened("#/sandbox");
    state.handle(Playback::Step);
    state.handle(Simulation::Round(MessageAction::Deliver, None));
    state.handle(ViewChange::Select(Some(Target::Node(NodeId(0)))));
    assert!(
        state.announcements()[0].1.starts_with("A₁, A₂ and A₃ receive prepare (1,A) from A."),
        "{:?}",
        state.announcements()
    );
}

#[test]
fn batched_lesson_step_is_one_group_however_it_is_reached() {
    let mut stepped = opened("#/lesson/pmmc-store/2");
    assert_eq!(animate(&mut stepped, Playback::Step), [PhaseKind::Travel, PhaseKind::Arrive]);
    assert!(stepped.describe_step().contains("from a₁, a₂ and a₃"), "{}", stepped.describe_step());
    assert_eq!(opened("#/lesson/pmmc-store/3").describe_step(), stepped.describe_step());
}

#[test]
fn waypoint_shows_an_intermediate_moment() {
    let mut state = opened("#/sandbox");
    state.handle(Playback::Step);
    let earlier = state.clone();
    state.handle(Simulation::Finish(None));
    let waypoint = state.on_the_way_from(&earlier, 1, 4);
    assert_eq!((position(&waypoint), waypoint.view().expect("a run").world.ledger().chosen.len()), (4, 0));
    assert!(waypoint.describe_step().contains("receive prepare"));
    assert!(state.describe_step().contains("foo is chosen"), "{}", state.describe_step());
}

#[test]
fn playback_dwells_on_decisions_failures_and_new_text() {
    let mut state = opened("#/sandbox");
    let mut dwell = |request: Request| {
        state.handle(request);
        state.dwell_ms()
    };
    dwell(Playback::Step.into());
    let routine = dwell(Simulation::Round(MessageAction::Deliver, None).into());
    dwell(Simulation::Round(MessageAction::Deliver, None).into());
    dwell(Playback::Step.into());
    assert!(dwell(Simulation::Round(MessageAction::Deliver, None).into()) > routine + 1000, "a decision");
    let failure = dwell(Simulation::Round(MessageAction::Drop, None).into());
    assert!(failure > routine + 500, "a failure");
    assert_eq!(dwell(Playback::Faster.into()), failure / 2);
    let [with_text, without] =
        [0, 1].map(|stop| opened(&format!("#/lesson/two-proposers/{stop}")).dwell_ms());
    assert!(with_text > 5000 && without < 2000, "{with_text}, {without}");
}

#[test]
fn routine_steps_follow_a_delivery_and_share_its_undo() {
    let mut state = opened("#/sandbox?protocol=multi-paxos");
    state.handle(LayoutChange::ToggleAutomaticSteps);
    state.handle(Simulation::Do(button(&state, "C1", "Send")));
    let mut before_last = 0;
    for _ in 0..4 {
        before_last = position(&state);
        state.handle(Simulation::Round(MessageAction::Deliver, None));
        let world = state.view().expect("a run").world;
        let mut servers = world.setup().nodes().filter(|&node| world.setup().role(node) == Role::Server);
        assert!(servers.all(|node| world.acts(node).is_empty()), "a routine step is left");
    }
    assert_eq!(state.view().expect("a run").world.served(), 1);
    state.handle(Playback::Undo);
    assert_eq!(position(&state), before_last);
}

/// Five clicks in the page: run a command, select the leader, crash it, take over, and run another command.
#[test]
fn two_commands_with_a_leader_change_take_four_requests() {
    for (protocol, leader, successor, client) in
        [("multi-paxos", "S1", "S2", "C2"), ("pmmc", "L0", "L1", "C1")]
    {
        let mut state = opened(&format!("#/sandbox?protocol={protocol}"));
        state.handle(Simulation::Finish(Some(button(&state, "C1", "Send"))));
        assert_eq!(state.view().expect("a run").world.served(), 1, "{protocol}");
        state.handle(Simulation::Do(Event::Crash(node(&state, leader))));
        state.handle(Simulation::Do(button(&state, successor, "Take over")));
        let before = position(&state);
        let command = Simulation::Finish(Some(button(&state, client, "Send")));
        assert!(animate(&mut state, command).len() > 10);
        let world = state.view().expect("a run").world;
        assert_eq!((world.served(), world.in_flight().len()), (2, 0), "{protocol}");
        assert!(world.leaders().contains(node(&state, successor)), "{protocol}");
        state.handle(Playback::Undo);
        assert_eq!(position(&state), before, "{protocol}");
    }
}

#[test]
fn command_without_a_quorum_stops_instead_of_retrying_forever() {
    let mut state = opened("#/sandbox?protocol=multi-paxos");
    for name in ["S2", "S3"] {
        state.handle(Simulation::Do(Event::Crash(node(&state, name))));
    }
    state.handle(Simulation::Finish(Some(button(&state, "C1", "Send"))));
    assert_eq!(state.view().expect("a run").world.served(), 0);
    assert!(position(&state) < 12 && state.problem.is_none(), "{}", position(&state));
}

#[test]
fn presented_grid_shows_every_slot_of_a_short_log() {
    for (lesson, slots) in [("course-multi-paxos/12", 2), ("all-to-all/6", 1)] {
        let state = opened(&format!("#/lesson/{lesson}"));
        let mut window = GridWindow::default();
        (window.length, window.is_tight) = (Some(slots), true);
        let grid = grid(&state.session().expect("a run").history, &state.view().expect("a run"), window);
        assert_eq!(grid.expect("a log").columns[1], "slot 1", "{lesson}");
    }
}

#[test]
fn lesson_focus_follows_the_question_its_feedback_and_the_named_table() {
    let mut state = opened("#/lesson/course-adoption/20");
    assert_eq!(state.lesson_focus(), Focus::Question);
    state.handle(Simulation::Choose(1));
    let mut seen = vec![state.lesson_focus()];
    while state.step_and_last().is_some_and(|(at, last)| at < last) {
        state.handle(Playback::Step);
        seen.push(state.lesson_focus());
    }
    assert!(seen.contains(&Focus::Feedback) && seen.contains(&Focus::Table), "{seen:?}");
}
