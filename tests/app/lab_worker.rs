//! The page's input queue, which lets a worker run the student's code.

use crate::common::student::at;
use app::{
    AppState, Download, InputQueue, LabAction, Navigation, Playback, QueueOutcome, Request, Simulation,
    Transfer,
};
use paxoscope::protocol::NodeId;
use paxoscope::protocol::script::{Cause, LabStage};
use paxoscope::scene::{Medium, StageLayout};
use paxoscope::sim::{Event, RandomSchedule, Schedule, World};
use std::rc::Rc;
use tools::{Reply, answer, parse_reply};

/// Answers the queue's messages until it has a state. Returns that and the number of messages.
fn serve(queue: &mut InputQueue) -> (Rc<AppState>, usize) {
    let mut messages = 0;
    loop {
        match queue.run(true) {
            QueueOutcome::Show(state) => return (state, messages),
            QueueOutcome::Ask(id, message) => reply(queue, id, &message),
            QueueOutcome::Wait | QueueOutcome::Fetch(_) => panic!("every message has been answered"),
        }
        messages += 1;
    }
}

fn reply(queue: &mut InputQueue, id: u32, message: &str) {
    let reply = answer(message).unwrap();
    let Some(Reply::Done(_, results)) = parse_reply(&reply) else { panic!("{reply}") };
    queue.receive(id, results);
}

fn lab() -> InputQueue {
    let mut queue = InputQueue::new(|| at("#/lab/whole"));
    queue.push(edit(&LabStage::Whole.solution()));
    serve(&mut queue);
    queue
}

fn edit(source: &str) -> Request {
    LabAction::Edit(source.into()).into()
}

fn world(state: &AppState) -> &World {
    state.session().unwrap().history.world()
}

fn calls(state: &AppState) -> u64 {
    world(state).setup().script().unwrap().program().calls()
}

fn stormy(seed: u64) -> Request {
    Playback::SetSchedule(Schedule::Random(RandomSchedule::stormy(seed))).into()
}

#[test]
fn steps_through_the_worker_equal_direct_ones() {
    let solution = LabStage::Whole.solution();
    let edits = [
        solution.replace(">= this.disk.promised", "> this.disk.promised"),
        solution.replace(">= this.disk.promised", ">= ()"),
        solution.replacen("#{ disk", "print(`start`); #{ marks: ['é', true, ()], disk", 1),
    ];
    for (seed, edited) in (0..).zip(edits) {
        assert_ne!(edited, solution);
        let mut queue = lab();
        let mut direct = at("#/lab/whole");
        direct.handle(edit(&solution));
        let steps = || std::iter::repeat_n(Request::from(Playback::Step), 40);
        for request in [stormy(seed)].into_iter().chain(steps()).chain([edit(&edited)]).chain(steps()) {
            direct.handle(request.clone());
            queue.push(request);
            let (state, _) = serve(&mut queue);
            assert_eq!(world(&state), world(&direct));
            assert_eq!(state.lab_lines(), direct.lab_lines());
        }
    }
}

#[test]
fn rendering_makes_no_call_of_its_own() {
    let mut queue = lab();
    for _ in 0..12 {
        queue.push(Playback::Step.into());
        let (state, _) = serve(&mut queue);
        let before = calls(&state);
        StageLayout::new(
            &state.view().unwrap(),
            &state.step_group().unwrap(),
            state.stage_size,
            Medium::Screen,
        );
        state.lab_view().unwrap();
        state.lab_lines();
        state.round_rows();
        state.next_words();
        state.session().unwrap().link().unwrap();
        assert_eq!(calls(&state), before);
    }
}

#[test]
fn step_whose_worker_is_ended_stops_only_its_node() {
    let mut queue = lab();
    queue.push(Simulation::Choose(1).into());
    assert!(matches!(queue.run(true), QueueOutcome::Ask(..)));
    queue.push(Simulation::Do(Event::Crash(NodeId(2))).into());
    assert!(matches!(queue.run(true), QueueOutcome::Wait));
    queue.give_up();
    queue.push(Simulation::Choose(1).into());
    let (state, _) = serve(&mut queue);
    let error = |node| world(&state).node(NodeId(node)).script().unwrap().error().map(|it| it.cause.clone());
    assert_eq!([error(0), error(1)], [Some(Cause::Stopped), None]);
    assert!(world(&state).is_down(NodeId(2)), "input during the wait is kept");
    assert_eq!(world(&state).in_flight().len(), 3, "the other proposer has prepared");
}

#[test]
fn typing_during_the_wait_shows_only_the_last_text() {
    let mut queue = lab();
    let text = |number| format!("{}// {number}", LabStage::Whole.solution());
    queue.push(edit(&text(1)));
    let QueueOutcome::Ask(id, message) = queue.run(true) else { panic!("new code needs the worker") };
    queue.push(edit(&text(2)));
    reply(&mut queue, id, &message);
    assert_eq!(*serve(&mut queue).0.lab_view().unwrap().source, text(2));
}

#[test]
fn long_link_opens_with_few_messages() {
    let mut author = at("#/sandbox?protocol=script");
    for _ in 0..30 {
        author.handle(Simulation::Choose(1));
        author.handle(Simulation::Finish(None));
    }
    assert!(calls(&author) > 200, "{}", calls(&author));
    let mut queue = InputQueue::new(|| at("#/"));
    queue.push(Navigation::Arrive(author.session().unwrap().link().unwrap()).into());
    let (state, messages) = serve(&mut queue);
    assert_eq!(world(&state), world(&author));
    assert!(messages < 10, "{messages}");
}

fn awaits_worker(queue: &mut InputQueue) -> bool {
    matches!(queue.run(false), QueueOutcome::Fetch(Download::Worker))
}

fn open(address: &str) -> Request {
    Navigation::Arrive(address.to_owned()).into()
}

#[test]
fn new_address_replaces_one_that_waits_for_the_worker() {
    let mut queue = InputQueue::new(|| at("#/"));
    queue.push(open("#/lab/whole"));
    assert!(awaits_worker(&mut queue) && queue.can_be_overtaken() && queue.postpone());
    queue.push(open("#/lesson/course-problem/0"));
    queue.resume();
    assert!(matches!(queue.run(false), QueueOutcome::Show(state) if state.page.lesson().is_some()));
}

#[test]
fn failed_download_holds_up_no_later_input_and_can_be_retried() {
    let mut queue = InputQueue::new(|| at("#/sandbox"));
    queue.push(open("#/lab/whole"));
    queue.push(Playback::Step.into());
    assert!(awaits_worker(&mut queue) && queue.postpone());
    assert!(matches!(queue.run(false), QueueOutcome::Show(state) if world(&state).in_flight().len() == 3));
    queue.resume();
    assert!(serve(&mut queue).0.page.is_lab());
}

#[test]
fn new_address_cancels_only_what_was_meant_for_the_old_page() {
    let text = LabStage::Whole.solution().into();
    let import = Request::from(Transfer::ImportFile { name: "mine.rhai".into(), text });
    let mut queue = InputQueue::new(|| at("#/sandbox"));
    for request in [open("#/lab/whole"), import] {
        queue.push(request);
        assert!(awaits_worker(&mut queue) && queue.postpone());
    }
    assert_eq!(queue.postponed_address().as_deref(), Some("#/lab/whole"));
    queue.push(open("#/lesson/course-problem/0"));
    assert_eq!(queue.postponed_address(), None);
    queue.resume();
    assert!(serve(&mut queue).0.page.is_lab());
}

#[test]
fn address_that_waits_never_follows_a_later_one() {
    let mut queue = InputQueue::new(|| at("#/"));
    queue.push(open("#/lab/whole"));
    queue.push(open("#/lesson/course-problem/0"));
    assert!(awaits_worker(&mut queue) && queue.postpone());
    queue.resume();
    assert!(serve(&mut queue).0.page.lesson().is_some());
}
