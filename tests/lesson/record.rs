//! A run recorded as a lesson replays the same events, and the lesson has meaningful expectations.

use paxoscope::lesson::{library, parse, record, run, start_library};
use paxoscope::protocol::Setup;
use paxoscope::sim::{Event, History, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;

/// Returns a history of the given events.
fn played(setup: &Rc<Setup>, events: &[Event]) -> History {
    let mut history = History::new(Rc::clone(setup));
    for event in events {
        history.act(event).expect("an enabled event");
    }
    history
}

/// Records a run and checks that the lesson replays it. Returns the number of expectations, or `None` if the run cannot
/// be recorded.
fn record_and_replay(history: &History, terms: Terms, name: &str) -> Option<usize> {
    let source = match record(name, history, terms) {
        Ok(source) => source,
        Err(step) => {
            let event = history.events().nth(step - 1);
            let id = event.and_then(Event::message);
            let world = &history.moment(history.line()[step - 1]).world;
            println!("{name}: step {step}: {event:?} {:?}", id.and_then(|id| world.packet(id)));
            return None;
        }
    };
    let lesson = parse("recorded", &source).unwrap_or_else(|error| panic!("{name}: {error:?}\n{source}"));
    assert_eq!(*lesson.setup, **history.world().setup(), "{name}: the cluster differs\n{source}");
    let played = run(&lesson).unwrap_or_else(|error| panic!("{name}: {error:?}\n{source}"));
    let events: Vec<Event> = history.events().cloned().collect();
    assert_eq!(played.events, events, "{name}\n{source}");
    Some(played.expectations)
}

#[test]
fn every_built_in_lesson_can_be_recorded_from_its_run() {
    let (mut recorded, mut all, mut expectations) = (0, 0, 0);
    for lesson in library().iter().chain(start_library().iter()) {
        let events = run(lesson).expect("the lesson passes").events;
        let history = played(&lesson.setup, &events);
        all += 1;
        if let Some(count) = record_and_replay(&history, lesson.terms, &lesson.slug) {
            recorded += 1;
            expectations += count;
        }
    }
    assert_eq!(recorded, all, "some runs cannot be recorded");
    assert!(expectations > all, "{expectations}");
}

/// The final expectations must hold wherever the cursor is during recording.
#[test]
fn run_can_be_recorded_from_any_moment() {
    let lessons = library();
    for slug in ["duel", "two-proposers", "pmmc-ping-pong"] {
        let lesson = lessons.iter().find(|lesson| lesson.slug == slug).expect(slug);
        let events = run(lesson).expect("the lesson passes").events;
        let mut history = played(&lesson.setup, &events);
        for at in [0, history.position() / 2] {
            history.seek(at);
            let source = record(slug, &history, lesson.terms).expect("a recordable run");
            let recorded = parse("recorded", &source).expect("a lesson");
            assert_eq!(run(&recorded).map(|run| run.events), Ok(events.clone()), "{slug} at {at}");
        }
    }
}

#[test]
fn random_runs_can_be_recorded() {
    let mut recorded = 0;
    for key in Setup::KEYS {
        let setup = Rc::new(Setup::usual(key).expect(key));
        for seed in 0..12 {
            let schedule = Schedule::Random(RandomSchedule::stormy(seed));
            let mut history = History::new(Rc::clone(&setup));
            for _ in 0..60 {
                let Some(event) = schedule.next(history.world()) else { break };
                history.act(&event).expect("an enabled event");
            }
            recorded += usize::from(
                record_and_replay(&history, Terms::usual(&setup), &format!("{key} {seed}")).is_some(),
            );
        }
    }
    let all = Setup::KEYS.into_iter().count() * 12;
    assert_eq!(recorded, all);
}

#[test]
fn named_moments_start_parts_and_titles_are_sanitised() {
    let setup = Rc::new(Setup::usual("synod").expect("synod"));
    let mut history = History::new(setup);
    for _ in 0..6 {
        let event = history.world().progress().first().cloned().expect("an enabled event");
        history.act(&event).expect("an enabled event");
        if history.position() == 3 {
            history.set_name(history.cursor(), "<img src=x onerror=alert(1)> & {P1} *now*");
        }
    }
    let source = record("A # title: with --- \n## marks", &history, Terms::Standard).expect("a lesson");
    let lesson = parse("recorded", &source).expect("a valid lesson");
    assert_eq!(lesson.parts.len(), 2);
    assert_eq!(lesson.parts[1].title, "img src=x onerror=alert(1) P1 now");
    assert_eq!(lesson.title, "A title: with --- marks");
    assert!(record_and_replay(&history, Terms::Standard, "named").is_some_and(|count| count > 0));
}

#[test]
fn rounds_take_one_line_and_only_outcomes_are_asserted() {
    let script = "A prepares 1\ndeliver prepare A -> x, y\ndrop prepare A -> z\ndeliver promise y, x -> A\nA sends accept\n\
        deliver accept A -> x, y, z\nexpect chosen = foo\ndeliver every accepted\nexpect L1: learned = foo\nexpect L2: learned = foo";
    let head =
        "---\ntitle: T\nproposers: A wants foo\nacceptors: x y z\nlearners: L1 L2\nlearning: direct\n---\n";
    let lesson = parse("case", &format!("{head}```run\n{script}\n```")).expect("a lesson");
    let history = played(&lesson.setup, &run(&lesson).expect("the lesson passes").events);
    let recorded = record("T", &history, Terms::Standard).expect("a recordable run");
    assert_eq!(recorded.split_once("```run\n").expect("a script").1, format!("{script}\n```\n"));
}
