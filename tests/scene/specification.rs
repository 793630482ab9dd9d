//! Tests the TLA+ specification panel: its highlighted lines, notes and enabled actions.

use app::{AppState, Navigation, Progress, Route, TimeTab};
use paxoscope::lesson::{library, run};
use paxoscope::protocol::Setup;
use paxoscope::scene::{SpecSheet, spec_sheet};
use paxoscope::share::default_cluster;
use paxoscope::sim::{Event, History, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

fn sheet(history: &History) -> SpecSheet {
    spec_sheet(history, Terms::Standard).expect("single-decree Paxos")
}

fn highlighted(sheet: &SpecSheet) -> Vec<&'static str> {
    sheet.lines.iter().filter(|line| line.is_lit).map(|line| line.text).collect()
}

fn notes(sheet: &SpecSheet) -> Vec<(&'static str, &str)> {
    let noted = sheet.lines.iter().filter(|line| line.is_lit && !line.note.is_empty());
    noted.map(|line| (line.text.trim(), line.note.as_str())).collect()
}

/// Applies the first event of the enabled action whose name starts with `action`.
fn take(history: &mut History, action: &str) -> SpecSheet {
    let now = sheet(history);
    let found = now.enabled.iter().find(|(label, _)| label.starts_with(action));
    let (_, event) = found.unwrap_or_else(|| panic!("no {action} in {:?}", now.enabled));
    history.act(event).expect("the event is enabled");
    sheet(history)
}

#[test]
fn each_action_highlights_its_definition_and_evaluates_conjuncts() {
    let mut history = History::new(Rc::new(default_cluster()));
    let start = sheet(&history);
    assert_eq!((start.taken.as_str(), highlighted(&start).len()), ("No step yet: Init holds.", 0));
    let first = take(&mut history, "Phase1a(");
    assert!(first.taken.starts_with("Phase1a("), "{}", first.taken);
    assert_eq!(highlighted(&first)[0], "Phase1a(b) ==");
    assert_eq!(highlighted(&first).len(), 4);
    let second = take(&mut history, "Phase1b(");
    assert_eq!(highlighted(&second)[0], "Phase1b(a) ==");
    let evaluated = notes(&second);
    assert_eq!(evaluated.len(), 2, "{evaluated:?}");
    assert!(
        evaluated[0].0.contains("m.bal > maxBal[a]") && evaluated[0].1.ends_with("> -1"),
        "{evaluated:?}"
    );
    assert_eq!(evaluated[1].1, "mbal = -1, mval = None");
    take(&mut history, "Phase1b(");
    // Delivering a promise is a stuttering step in the specification.
    while let Some(event) = history.world().progress().into_iter().find(|event| {
        matches!(event, Event::Deliver(id) if history.world().packet(*id).is_some_and(|p| p.message.kind().key() == "promise"))
    }) {
        history.act(&event).expect("the event is enabled");
        let arrived = sheet(&history);
        assert!(arrived.taken.starts_with("A stuttering step"), "{}", arrived.taken);
        assert_eq!(highlighted(&arrived).len(), 0);
    }
    let proposed = take(&mut history, "Phase2a(");
    let evaluated = notes(&proposed);
    assert_eq!(highlighted(&proposed)[0], "Phase2a(b, v) ==");
    assert!(
        evaluated.iter().any(|(line, note)| line.contains("\\E Q \\in Quorum") && note.starts_with("Q = {")),
        "{evaluated:?}"
    );
    assert!(
        evaluated
            .iter()
            .any(|(line, note)| line.contains("Votes(Q, b) = {}") && *note == "no votes reported"),
        "{evaluated:?}"
    );
    let voted = take(&mut history, "Phase2b(");
    assert_eq!(highlighted(&voted)[0], "Phase2b(a) ==");
    assert!(notes(&voted)[0].1.contains(" >= "), "{:?}", notes(&voted));
    let variables: Vec<&str> = voted.variables.iter().map(|(name, _)| *name).collect();
    assert_eq!(variables, ["maxBal", "maxVBal", "maxVal", "msgs"]);
    assert_eq!(voted.variables[3].1, "1 × 1a, 2 × 1b, 1 × 2a, 1 × 2b");
}

/// A run can lose messages and its proposers prefer particular values. The specification models neither.
#[test]
fn unavailable_actions_are_listed_with_a_reason() {
    let mut history = History::new(Rc::new(default_cluster()));
    assert_eq!(sheet(&history).idle, []);
    take(&mut history, "Phase1a(");
    let lost = history.world().in_flight()[0].id;
    history.act(&Event::Drop(lost)).expect("the message is in flight");
    let now = sheet(&history);
    let [(action, why)] = &now.idle[..] else { panic!("{:?}", now.idle) };
    assert!(action.starts_with("Phase1b(") && why.contains("lost"), "{action}: {why}");
    take(&mut history, "Phase1b(");
    take(&mut history, "Phase1b(");
    let reasons = |now: &SpecSheet| -> Vec<String> {
        now.idle
            .iter()
            .filter(|(action, _)| action.starts_with("Phase2a("))
            .map(|(_, why)| why.clone())
            .collect()
    };
    let before_promises = reasons(&sheet(&history));
    assert!(
        before_promises.len() == 2
            && before_promises.iter().all(|why| why.contains("has not yet received promises")),
        "{before_promises:?}"
    );
    while let Some(id) = history.world().in_flight().first().map(|packet| packet.id) {
        history.act(&Event::Deliver(id)).expect("the message is in flight");
    }
    let other = reasons(&sheet(&history));
    assert!(other.len() == 1 && other[0].contains("another value"), "{other:?}");
}

/// Leaving the lesson restores the diagram.
#[test]
fn specification_lesson_opens_the_specification_tab() {
    let mut state = AppState::new(Progress::default());
    assert_eq!(state.time.tab, TimeTab::Diagram);
    state.handle(Navigation::Go(Route::Lesson { slug: "specification".into(), stop: 0 }));
    assert_eq!((state.time.is_open, state.time.tab), (true, TimeTab::Spec));
    state.handle(Navigation::Go(Route::HOME));
    assert_eq!(state.time.tab, TimeTab::Diagram);
}

/// Each listed event takes its listed action, and every action that a step takes was listed beforehand.
#[test]
fn enabled_actions_match_the_steps_taken() {
    let (mut offered, mut taken) = (0, 0);
    for seed in 0..60 {
        let schedule = Schedule::Random(RandomSchedule::stormy(seed));
        let mut history = History::new(Rc::new(default_cluster()));
        for _ in 0..50 {
            let now = sheet(&history);
            for (action, event) in &now.enabled {
                let mut other = history.clone();
                other.act(event).expect("a listed event is enabled");
                assert_eq!(sheet(&other).taken, *action, "seed {seed}");
                offered += 1;
            }
            let Some(event) = schedule.next(history.world()) else { break };
            history.act(&event).expect("the scheduler picks enabled events");
            let next = sheet(&history);
            assert!(next.is_allowed, "seed {seed}: {}", next.taken);
            if highlighted(&next).is_empty() {
                continue;
            }
            taken += 1;
            // Timers and requests are not listed among the enabled events.
            if matches!(event, Event::Deliver(_) | Event::Act(..)) {
                assert!(
                    now.enabled.iter().any(|(action, _)| *action == next.taken),
                    "seed {seed}: {}",
                    next.taken
                );
            }
        }
    }
    assert!(offered > 3000 && taken > 500, "{offered} {taken}");
}

/// With a rule disabled, a run can take a step that the specification forbids.
#[test]
fn forbidden_step_marks_the_violated_conjunct() {
    let assert_violates = |settings: &[(&str, &str)], message: &str, conjunct: &str| {
        let mut setup = default_cluster();
        for (key, value) in settings {
            setup.cluster_mut().set(key, value).unwrap_or_else(|_| panic!("{key} = {value}"));
        }
        let setup = Rc::new(setup);
        let found = (0..4000).find_map(|seed| {
            let schedule = Schedule::Random(RandomSchedule::stormy(seed));
            let mut history = History::new(Rc::clone(&setup));
            for _ in 0..60 {
                let event = schedule.next(history.world())?;
                history.act(&event).ok()?;
                let now = sheet(&history);
                if !now.is_allowed && now.taken.contains(message) {
                    return Some(now);
                }
            }
            None
        });
        let found = found.unwrap_or_else(|| panic!("{settings:?} never took a forbidden step"));
        let marked: Vec<&str> =
            found.lines.iter().filter(|line| line.is_broken && line.is_lit).map(|line| line.text).collect();
        assert!(marked.len() == 1 && marked[0].contains(conjunct), "{marked:?}");
    };
    assert_violates(&[("adoption", "own")], "no quorum of promises shows", "Votes(Q, b) :");
    assert_violates(&[("promises", "none")], "has promised a higher ballot", "m.bal >");
}

#[test]
fn consistency_verdict_matches_the_agreement_property() {
    let mut both = 0;
    for lesson in library().iter() {
        let Setup::Synod(_) = &*lesson.setup else { continue };
        let played = run(lesson).expect("the lesson plays");
        let mut history = History::new(Rc::clone(&lesson.setup));
        for event in &played.events {
            history.act(event).expect("a recorded event replays");
        }
        let now = sheet(&history);
        let consistency = now
            .lines
            .iter()
            .find(|line| line.text.starts_with("Consistency =="))
            .expect("the specification defines Consistency");
        let judged = paxoscope::check::judge(paxoscope::check::Property::Agreement, history.world());
        let holds = judged == paxoscope::check::Verdict::Holds;
        assert_eq!(consistency.note == "holds", holds, "{}", lesson.slug);
        assert_eq!(consistency.is_broken, !holds, "{}", lesson.slug);
        both |= 1 << u8::from(holds);
    }
    assert_eq!(both, 3, "there are lessons of both kinds");
}
