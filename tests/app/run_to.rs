//! Running to a goal and back, typed goals, and editing the tree of runs.

use crate::common::two;
use app::{
    AppState, Goal, Jump, Navigation, Page, Playback, Problem, Progress, Route, RunsAction, Simulation,
    ViewChange,
};
use paxoscope::lesson::{Comparison, Predicate};
use paxoscope::protocol::{MessageKind, NodeId, Phase, Setup, Value};
use paxoscope::scene::{runs, side_by_side};
use paxoscope::sim::{Event, History, MomentId, MsgId, Schedule, World};
use paxoscope::text::{Notation, Terms};
use std::rc::Rc;

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

fn history(state: &AppState) -> &History {
    &state.session().expect("a run").history
}

fn at(state: &AppState) -> usize {
    history(state).position()
}

fn stop(state: &AppState) -> usize {
    let Page::Lesson(page) = &state.page else { panic!("a lesson") };
    page.stop
}

fn problem_text(state: &AppState) -> String {
    state.problem.as_ref().map_or_default(Problem::words)
}

#[test]
fn every_goal_stops_where_it_is_first_reached() {
    let goals = [
        (Goal::Phase, 1),
        (Goal::Message(MessageKind::Promise), 0),
        (Goal::Message(MessageKind::Accepted), 0),
        (Goal::Decision, 0),
    ];
    for (goal, steps) in goals {
        let mut state = opened("#/sandbox");
        state.handle(Playback::RunTo(goal.clone()));
        assert_eq!(state.problem, None, "{goal:?}");
        let (history, reached) = (history(&state), at(&state));
        assert!(steps == 0 || reached == steps, "{goal:?}: {reached}");
        let worlds: Vec<_> = history.line().iter().map(|&id| history.moment(id)).collect();
        for (before, after) in worlds.iter().zip(&worlds[1..]) {
            let step = after.step.as_ref().expect("not the start");
            let is_last = Rc::ptr_eq(&after.world, history.world());
            assert_eq!(goal.is_reached(&before.world, step, &after.world), is_last, "{goal:?}");
        }
    }
}

#[test]
fn back_reverts_a_whole_run_to_a_goal_only_immediately_after_it() {
    let mut state = opened("#/sandbox");
    state.handle(Playback::Step);
    state.handle(Playback::RunTo(Goal::Decision));
    let reached = at(&state);
    assert!(reached > 5);
    state.handle(ViewChange::ToggleDialog(app::DialogKind::Help));
    state.handle(ViewChange::Close);
    state.handle(Jump::Back);
    assert_eq!((at(&state), history(&state).line().len()), (1, reached + 1), "the steps are kept");
    state.handle(Jump::Last);
    state.handle(Jump::Back);
    assert_eq!(at(&state), reached - 1, "later, Back reverts a single step");
    state.handle(Jump::First);
    state.handle(Playback::RunTo(Goal::Phase));
    state.handle(Playback::Step);
    state.handle(Jump::Back);
    state.handle(Jump::Back);
    assert_eq!(at(&state), 0, "one step each");
    state.handle(Playback::Step);
    state.handle(Playback::RunTo(Goal::Decision));
    state.handle(Playback::Undo);
    assert_eq!(at(&state), 1, "one undo does the same");
    state.handle(Playback::Redo);
    assert_eq!(at(&state), reached);
}

#[test]
fn lesson_runs_to_a_goal_along_its_path_and_back() {
    let mut state = opened("#/lesson/two-proposers/3");
    state.handle(Playback::RunTo(Goal::Message(MessageKind::Promise)));
    let reached = stop(&state);
    assert!(reached > 3);
    state.handle(Jump::Back);
    assert_eq!(stop(&state), 3);
    state.handle(Playback::Step);
    state.handle(Jump::Back);
    assert_eq!(stop(&state), 3);
    // The run stops at a question, whatever the goal.
    state.handle(Playback::RunTo(Goal::PropertyBreaks));
    let Page::Lesson(page) = &state.page else { panic!("a lesson") };
    assert!(page.waits_for_answer() && state.problem.is_none());
}

#[test]
fn typed_goal_that_already_holds_takes_no_step() {
    let mut state = opened("#/sandbox");
    state.handle(Playback::Step);
    state.handle(Playback::RunToTyped("B.state = idle".to_owned()));
    assert_eq!((at(&state), problem_text(&state).as_str()), (1, "B.state = idle: this is already true."));
    state.handle(Playback::RunToTyped("A1.promised = (1,A)".to_owned()));
    assert_eq!((at(&state) > 1, &state.problem), (true, &None));
}

#[test]
fn unreached_goal_is_reported() {
    let mut state = opened("#/sandbox");
    state.handle(Playback::SetSchedule(Schedule::Duel));
    state.handle(Playback::RunTo(Goal::Decision));
    assert_eq!(
        problem_text(&state),
        "The next decision: not reached in 5,000 steps. Press Back to return to where you were."
    );
    state.handle(Jump::Back);
    assert_eq!((at(&state), problem_text(&state)), (0, String::new()));
    let mut state = opened("#/sandbox");
    state.handle(Playback::RunTo(Goal::PropertyBreaks));
    assert!(
        problem_text(&state).starts_with("Until a property is violated: not reached before the run ended")
    );
    let end = at(&state);
    state.handle(Playback::RunTo(Goal::Phase));
    assert!(problem_text(&state).ends_with("there is nothing left to do."), "{}", problem_text(&state));
    assert_eq!(at(&state), end);
}

#[test]
fn run_to_finds_a_violated_property() {
    let mut state = opened("#/sandbox?acceptors=4&quorums=1,1&eager=yes");
    let storm = paxoscope::sim::RandomSchedule::stormy;
    let broken = (0..40).any(|seed| {
        state.handle(Jump::First);
        state.handle(Playback::SetSchedule(Schedule::Random(storm(seed))));
        state.handle(Playback::RunTo(Goal::PropertyBreaks));
        state.problem.is_none()
    });
    assert!(broken, "one of four is not a majority");
}

/// Slots hold different commands, and two leaders may be active at once. Neither is a violation in PMMC.
#[test]
fn growing_log_violates_no_property() {
    let mut state = opened("#/sandbox?protocol=pmmc");
    state.handle(Playback::RunTo(Goal::PropertyBreaks));
    assert!(
        problem_text(&state).starts_with("Until a property is violated: not"),
        "{}",
        problem_text(&state)
    );
    assert!(history(&state).world().ledger().chosen.len() > 1);
    assert!(runs(history(&state), Terms::Standard).rows.iter().all(|row| !row.is_broken));
}

fn parse(text: &str) -> Result<Predicate, String> {
    let setup = Setup::Synod(two());
    let notation = Notation { setup: &setup, terms: Terms::Marshall };
    Predicate::parse(&notation, text).map_err(|error| error.message)
}

/// Returns the predicate's value in each state of a synchronous run.
fn truths(text: &str) -> Vec<bool> {
    let predicate = parse(text).unwrap_or_else(|why| panic!("{text}: {why}"));
    let mut world = World::new(Rc::new(Setup::Synod(two())));
    let mut truths = vec![predicate.holds(&world)];
    while let Some(event) = Schedule::Synchronous.next(&world) {
        world.apply(&event).expect("enabled");
        truths.push(predicate.holds(&world));
    }
    truths
}

#[test]
fn predicates_become_true_during_a_run() {
    for (text, comparison) in [
        ("top.promised >= (2,B)", Comparison::AtLeast),
        ("top.highest proposed>=2", Comparison::AtLeast),
        ("B.state > preparing", Comparison::Above),
        ("l1.learned = bar", Comparison::Equal),
        ("l1.learned != none", Comparison::Unequal),
        ("mid.accepted = bar", Comparison::Equal),
        ("mid.accepted ≥ (2,B)", Comparison::AtLeast),
        ("B.promises >= 2", Comparison::AtLeast),
        ("B.ready = 3/3", Comparison::Equal),
        ("B.wants = bar", Comparison::Equal),
    ] {
        let found = parse(text).map(|predicate| predicate.comparison);
        assert_eq!(found, Ok(comparison), "{text}");
        let truths = truths(text);
        assert!(*truths.last().expect("at least one state"), "{text} at the end");
        assert_eq!(truths[0], text.starts_with("B.wants"), "{text} at the start");
    }
    let is_accepting = truths("A.phase = accepting");
    assert!(
        is_accepting.contains(&true) && !is_accepting[is_accepting.len() - 1],
        "A leads, then is preempted"
    );
    assert!(truths("mid.accepted = ((2,B), bar)").contains(&true));
    assert!(truths("top.promised < (1,A)")[0], "none is below every ballot");
    assert!(truths("top.promised = none")[0]);
    assert_eq!(parse("A.phase = chosen").map(|it| it.text), Ok("chosen".to_owned()));
}

#[test]
fn invalid_predicate_is_explained() {
    for (text, why) in [
        ("", "is not of the form NODE.FIELD = VALUE"),
        ("top promised 3", "is not of the form NODE.FIELD = VALUE"),
        ("promised = 3", "is not of the form NODE.FIELD = VALUE"),
        ("left.promised = 3", "There is no node \"left\". The nodes are: A, B, top, mid, bot, l1"),
        (
            "top.phase = idle",
            "top has no field \"phase\". Its fields are: highest proposed, highest accepted",
        ),
        ("top.promised = ", "Expected a value after the comparison operator"),
        ("top.promised = foo", "“foo” is not a ballot"),
        ("top.promised = (3,C)", "There is no node \"C\""),
        ("A.promises > many", "“many” is not a valid number of replies"),
        ("A.phase = busy", "“busy” is not one of: idle, preparing, accepting, chosen"),
        ("l1.learned > foo", "“learned” can only be compared with = or !="),
    ] {
        let found = parse(text).expect_err(text);
        assert!(found.contains(why), "{text}: {found}");
    }
    let mut state = opened("#/sandbox");
    state.handle(Playback::RunToTyped("A₁.promised".to_owned()));
    assert!(problem_text(&state).contains("NODE.FIELD"), "{}", problem_text(&state));
    assert_eq!(at(&state), 0);
    state.handle(Playback::RunToTyped("A₁.promised >= (2,B)".to_owned()));
    assert_eq!(problem_text(&state), "");
    let holds = parse("A.phase = idle")
        .expect("valid input")
        .words(&Notation { setup: &Setup::Synod(two()), terms: Terms::Standard });
    assert_eq!(holds, "A.state = idle");
    assert_eq!(history(&state).world().node(paxoscope::protocol::NodeId(1)).phase(), Phase::Preparing);
}

#[test]
fn branch_can_be_named_deleted_and_restored() {
    let mut state = opened("#/sandbox");
    (0..3).for_each(|_| state.handle(Playback::Step));
    state.handle(Jump::Seek(1));
    state.handle(Simulation::Do(Event::Drop(MsgId(0))));
    let lost = history(&state).cursor();
    state.handle(RunsAction::Name(lost, "lost".to_owned()));
    let rows = |state: &AppState| runs(history(state), Terms::Standard).rows;
    let found = rows(&state);
    assert_eq!(found.len(), 2);
    assert_eq!((found[0].can_delete, found[1].can_delete, found[1].name.as_str()), (true, true, "lost"));
    assert_eq!(
        (found[1].extent.as_str(), found[1].level, found[1].is_here),
        ("one step from step 2", 1, true)
    );
    assert_eq!(found[0].extent, "3 steps");
    state.handle(RunsAction::Delete(lost));
    assert_eq!((rows(&state).len(), at(&state)), (1, 1));
    state.handle(Playback::Undo);
    assert_eq!((rows(&state).len(), history(&state).cursor()), (2, lost));
    state.handle(Playback::Undo);
    assert_eq!(rows(&state)[1].name, "");
    // The common prefix stays, and the other branch continues from it.
    state.handle(RunsAction::Delete(MomentId(0)));
    let left = rows(&state);
    assert_eq!((left.len(), left[0].leaf, left[0].can_delete, &state.problem), (1, lost, false, &None));
    state.handle(RunsAction::Delete(MomentId(0)));
    assert_eq!(state.problem, Some(Problem::FirstBranch));
    state.handle(ViewChange::Close);
    state.handle(Playback::Undo);
    assert_eq!(rows(&state)[0].extent, "3 steps", "the branch is restored");
}

#[test]
fn lesson_path_cannot_be_deleted_but_branches_can() {
    let mut state = opened("#/lesson/two-proposers/3");
    state.handle(RunsAction::Delete(MomentId(2)));
    assert_eq!(state.problem, Some(Problem::LessonBranch));
    state.handle(Simulation::Do(Event::Drop(MsgId(2))));
    let branch = history(&state).cursor();
    state.handle(RunsAction::Delete(branch));
    assert_eq!((state.problem.clone(), stop(&state)), (None, 3));
    assert!(history(&state).glance(branch).is_hidden);
}

#[test]
fn two_selected_runs_are_shown_side_by_side() {
    let mut state = opened("#/sandbox");
    (0..4).for_each(|_| state.handle(Playback::Step));
    let one = history(&state).cursor();
    state.handle(Jump::Seek(2));
    state.handle(Simulation::Do(Event::Drop(MsgId(1))));
    let other = history(&state).cursor();
    let compared = |state: &AppState| state.session().and_then(app::Session::compared);
    state.handle(RunsAction::Compare(one));
    assert_eq!(compared(&state), None);
    state.handle(RunsAction::Compare(other));
    assert_eq!(compared(&state), Some((one, other)));
    let pair = side_by_side(history(&state), Terms::Standard, one, other);
    assert_eq!(pair.common, "The first 2 steps are the same.");
    assert_eq!((pair.rows.len(), pair.rows[0].step, pair.rows[0].is_first), (2, 3, true));
    assert_eq!(pair.rows[1].sides[1], None, "this run has ended");
    assert_eq!(pair.agreement, "The runs never converge.");
    state.handle(RunsAction::Delete(other));
    assert_eq!(compared(&state), None, "a deleted run is not compared");
    state.handle(Playback::Undo);
    state.handle(RunsAction::Compare(one));
    assert_eq!(compared(&state), None, "selecting a run again deselects it");
}

/// The list stays short however many branches there are, and always includes the current one.
#[test]
fn list_of_hundreds_of_branches_is_truncated() {
    let mut state = opened("#/sandbox?acceptors=9");
    state.handle(Playback::SetSchedule(Schedule::Random(paxoscope::sim::RandomSchedule::calm(4))));
    for turn in 0..300 {
        state.handle(Jump::Seek(turn % 5 + 1));
        let enabled = history(&state).world().enabled();
        state.handle(Simulation::Do(enabled[turn * 7919 % enabled.len()].clone()));
    }
    let found = runs(history(&state), Terms::Standard);
    assert!(found.rows.len() <= 40 && found.hidden > 10, "{} and {}", found.rows.len(), found.hidden);
    assert_eq!(found.rows.iter().filter(|row| row.is_here).count(), 1);
    assert_eq!(found.rows.len() + found.hidden, history(&state).branches().count());
}

/// A random run that starts like an earlier one must not follow that run's branch.
#[test]
fn seed_plays_the_same_run_regardless_of_existing_branches() {
    let run = |state: &mut AppState, seed| {
        state.handle(Jump::First);
        state.handle(Playback::SetSchedule(Schedule::Random(paxoscope::sim::RandomSchedule::stormy(seed))));
        (0..40).for_each(|_| state.handle(Playback::Step));
        history(state).events().cloned().collect::<Vec<Event>>()
    };
    let alone = |seed| run(&mut opened("#/sandbox"), seed);
    let mut state = opened("#/sandbox");
    for seed in [7, 8, 9, 7] {
        assert_eq!(run(&mut state, seed), alone(seed), "seed {seed}");
    }
}

/// Covers ⏭ and its menu: the decision and phase goals that they offer must be reachable in each default cluster.
#[test]
fn every_protocol_reaches_its_next_decision_and_phase() {
    for key in Setup::KEYS {
        let open = || {
            let mut state = opened(&format!("#/sandbox?protocol={key}"));
            if key == "bank" {
                let request = Event::Request(NodeId(1), Value::new("Deposit $50"));
                state.handle(Simulation::Do(request));
            }
            state
        };
        let setup = Setup::usual(key).expect("a protocol");
        let choices = Goal::choices(&setup, Terms::Standard);
        let has_phases = choices.iter().any(|(goal, _)| *goal == Goal::Phase);
        assert_eq!(
            has_phases,
            ["pmmc", "synod", "raft"].contains(&key) || key.starts_with("attempt"),
            "{key}"
        );
        for (goal, name) in choices {
            if matches!(goal, Goal::Decision | Goal::Phase) {
                let mut state = open();
                state.handle(Playback::RunTo(goal));
                assert_eq!(state.problem, None, "{key}: {name}");
            }
        }
    }
}

#[test]
fn each_executed_ladder_request_counts_as_a_decision() {
    let mut state = opened("#/sandbox?protocol=multi-paxos");
    for served in 1..=2 {
        state.handle(Playback::RunTo(Goal::Decision));
        assert_eq!((state.problem.clone(), history(&state).world().served()), (None, served));
    }
}
