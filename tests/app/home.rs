//! The home page and the lists under it.

use app::{
    AppState, CHALLENGES, Jump, KeyPress, ListEntry, Navigation, Progress, Reading, Request, Route, Section,
    ViewChange, duel, request_for,
};
use paxoscope::check::{Experiment, judge, properties};
use paxoscope::lesson::construction::Construction;
use paxoscope::lesson::{Catalogue, decks, library, report, run};
use paxoscope::sim::{Event, World};
use paxoscope::text::{in_language, languages};
use std::collections::BTreeSet;
use std::rc::Rc;

#[test]
fn every_lesson_is_in_the_course_a_deck_or_the_further_lessons() {
    let (catalogue, progress) = (Catalogue::default(), Progress::default());
    let others = progress.other_lessons(catalogue);
    let mut listed: Vec<&str> =
        others.iter().flat_map(|it| &it.lessons).filter_map(|it| it.route.slug()).collect();
    listed.extend(progress.learning_path(catalogue).iter().map(|lesson| lesson.entry.slug));
    listed.extend(
        catalogue.decks().flat_map(|deck| Construction::of(deck).stages).flat_map(|stage| stage.cases),
    );
    let slugs = catalogue.lessons().map(|entry| entry.slug);
    let missing: Vec<_> =
        slugs.filter(|slug| !listed.contains(slug) && !slug.starts_with("course-raft-")).collect();
    assert_eq!(missing, [""; 0]);
}

#[test]
fn starting_points_list_every_scenario_challenge_and_experiment_once() {
    let groups = Progress::default().starting_points(Catalogue::default());
    let routes = groups.iter().flat_map(|group| &group.starts).map(|start| &start.route);
    let mut listed: Vec<String> =
        routes.filter(|it| !matches!(it, Route::Sandbox(_))).map(Route::to_string).collect();
    let mut expected: Vec<String> =
        Catalogue::default().scenarios().map(|it| format!("#/start/{}", it.slug)).collect();
    expected.extend(CHALLENGES.iter().map(|challenge| format!("#/challenges/{}", challenge.key)));
    expected.extend(Experiment::all().map(|experiment| format!("#/experiments/{}", experiment.key)));
    listed.sort();
    expected.sort();
    assert_eq!(listed, expected);
}

#[test]
fn addresses_of_merged_pages_open_the_page_with_their_content() {
    for (address, title) in [
        ("#/constructions", "Learn Paxos"),
        ("#/deck/none", "Learn Paxos"),
        ("#/ladder", "From one server to Paxos"),
        ("#/scenarios", "Starting points"),
        ("#/experiments", "Starting points"),
        ("#/challenges", "Starting points"),
    ] {
        assert_eq!(Section::parse(address).map(|section| section.title()).as_deref(), Some(title));
    }
}

#[test]
fn deck_has_one_title_for_its_page_construction_and_lecture() {
    for (deck, language) in decks().iter().flat_map(|deck| languages().map(move |it| (deck, it.tag))) {
        let (page, construction) =
            in_language(language, || (Section::Deck(deck).title(), Construction::of(deck).title));
        let path = format!("{}/../static/lectures/{}.{language}.md", env!("CARGO_MANIFEST_DIR"), deck.key);
        let lecture = std::fs::read_to_string(path).expect("the deck has a lecture");
        assert_eq!(page, construction);
        assert!(lecture.contains(&format!("\ntitle: \"{page}\"\n")), "{page}");
    }
}

#[test]
fn lessons_cover_as_many_scenes_as_each_deck_states() {
    let report = report::coverage();
    for deck in decks() {
        let is_covered = |line: &&str| {
            let (id, what) = line.split_once("  ").unwrap_or_default();
            deck.scenes().any(|scene| scene == id) && what != "missing"
        };
        assert_eq!(deck.covered as usize, report.text.lines().filter(is_covered).count(), "{}", deck.key);
    }
}

/// The outlines in the index must match the parsed lessons.
#[test]
fn index_lists_chapters_parts_and_scenes() {
    for (lesson, entry) in library().iter().zip(Catalogue::default().lessons()) {
        let parts: Vec<&str> = lesson.parts.iter().map(|part| part.title.as_str()).collect();
        assert_eq!(entry.parts().collect::<Vec<_>>(), parts, "{}", lesson.slug);
        assert_eq!(entry.chapter, lesson.chapter.as_deref().unwrap_or_default());
        let scenes: BTreeSet<&str> =
            lesson.parts.iter().flat_map(|part| part.scenes.iter().map(String::as_str)).collect();
        assert_eq!(entry.scenes().collect::<BTreeSet<_>>(), scenes);
        assert_eq!(entry.scenes().count(), scenes.len(), "no scene is listed twice");
    }
}

/// The "fails" mark comes from a lesson's expectations, and must match the simulator's verdict on the final state.
#[test]
fn properties_violated_at_the_end_of_a_lesson_are_marked() {
    for (lesson, entry) in library().iter().zip(Catalogue::default().lessons()) {
        let mut world = World::new(Rc::clone(&lesson.setup));
        for event in run(lesson).expect("the lesson passes").events {
            world.apply(&event).expect("an enabled event");
        }
        let broken: BTreeSet<&str> = properties(&lesson.setup)
            .iter()
            .filter(|property| !judge(**property, &world).holds())
            .map(|property| property.key())
            .collect();
        let marked: BTreeSet<&str> = entry.fails().collect();
        assert_eq!(
            marked, broken,
            "{}: add `expect … broken` for each property violated at the end, and `holds` for each that holds again",
            lesson.slug
        );
    }
}

#[test]
fn entry_shows_the_reading_progress_and_the_violated_property() {
    let mut state = AppState::new(Progress::default());
    for (slug, stop) in [("duel", 3), ("agents", 0), ("one-proposer", 0)] {
        state.handle(Navigation::Go(Route::Lesson { slug: slug.to_owned(), stop }));
    }
    state.handle(Jump::Last);
    let catalogue = Catalogue::default();
    let entry = |slug| ListEntry::with_progress(catalogue.find(slug).expect("a lesson"), &state.progress);
    assert_eq!(entry("duel").reading, Some(Reading::Begun));
    assert_eq!(entry("agents").reading, Some(Reading::New), "opened, but not stepped");
    assert_eq!(entry("one-proposer").reading, Some(Reading::Done));
    assert_eq!(entry("attempt-1-shortest").fails, ["3 Durability (liveness)"]);
    let marshall = decks().iter().find(|deck| deck.key == "marshall").expect("a deck");
    assert_eq!(state.progress.deck_progress(catalogue, marshall).0, 1);
}

#[test]
fn home_duel_is_safe_and_never_stalls_and_either_value_can_win() {
    let mut winners = BTreeSet::new();
    for seed in 1..60_usize {
        let mut history = duel::start();
        for turn in 1..80 {
            let flying = history.world().in_flight();
            let Some(id) = flying.get(seed * turn * turn / 7 % flying.len().max(1)).map(|packet| packet.id)
            else {
                assert!(history.world().ledger().chosen_value().is_some(), "seed {seed} stalls");
                break;
            };
            let is_lost = (seed + turn) % 5 == 0;
            history = duel::play(&history, &[if is_lost { Event::Drop(id) } else { Event::Deliver(id) }]);
        }
        let world = history.world();
        assert!(properties(world.setup()).iter().all(|property| judge(*property, world).holds()));
        winners.extend(world.ledger().chosen_value().map(ToString::to_string));
    }
    assert_eq!(Vec::from_iter(winners), ["x", "y"]);
}

#[test]
fn slash_starts_a_search_and_escape_clears_it() {
    let mut state = AppState::new(Progress::default());
    let slash = KeyPress { key: "/".to_owned(), ..KeyPress::default() };
    assert_eq!(request_for(&state, &slash, None), Some(Request::View(ViewChange::FocusSearch)));
    state.handle(ViewChange::FocusSearch);
    assert_eq!(state.asked_to_search, 1);
    state.handle(ViewChange::Search("duel".to_owned()));
    state.handle(ViewChange::Close);
    assert_eq!(state.search_query, "");
    let mut lesson = AppState::new(Progress::default());
    lesson.handle(Navigation::Go(Route::Lesson { slug: "duel".to_owned(), stop: 0 }));
    assert_eq!(request_for(&lesson, &slash, None), None, "the key is unbound in a lesson");
}
