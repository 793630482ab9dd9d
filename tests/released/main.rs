//! Uses the library without the `full` feature, as released programs do.

mod names;

use paxoscope::app::{Action, AppState, Page, Progress};
use paxoscope::check::{Bounds, Finder, Goal, Outcome, Property};
use paxoscope::lesson::{BUILT_IN, BUILT_IN_STARTS, index, report};
use paxoscope::protocol::Setup;
use paxoscope::share::{Route, parse_file, write_file};
use paxoscope::sim::World;

#[test]
fn additions_are_absent() {
    assert!(Setup::usual("textbook-multi-paxos").is_none(), "the `full` feature is enabled");
}

#[test]
fn every_lesson_and_scenario_holds() {
    assert!(BUILT_IN.len() > 100 && BUILT_IN_STARTS.len() > 30);
    for report in [report::check(BUILT_IN), report::check_starts(BUILT_IN_STARTS)] {
        assert!(report.holds, "{}", report.text);
    }
}

#[test]
fn every_lesson_plays_to_its_end_and_its_run_reopens() {
    for entry in index() {
        let mut state = AppState::new(Progress::default());
        state.reduce(Action::Go(Route::Lesson { slug: entry.slug.to_owned(), stop: 0 }));
        state.reduce(Action::Last);
        let Page::Lesson(page) = &state.page else { panic!("{}: {:?}", entry.slug, state.problem) };
        assert_eq!(page.stop, page.course.last_stop(), "{}", entry.slug);
        let reopened = parse_file(&write_file(&page.session.run())).expect(entry.slug);
        assert_eq!(reopened.events, page.session.run().events, "{}", entry.slug);
    }
}

#[test]
fn checker_finds_a_deliberate_bug() {
    let mut setup = Setup::usual("synod").unwrap();
    setup.cluster_mut().set("adoption", "own").unwrap();
    let goals = vec![Goal::Breaks(Property::Agreement)];
    let (outcome, _) = Finder::new(World::new(setup.into()), Bounds::default(), goals).run();
    assert!(matches!(outcome, Outcome::Found(_, events) if events.len() == 16));
}
