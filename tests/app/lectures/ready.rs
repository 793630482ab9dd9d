//! The lectures in `static/lectures/`.

use super::*;
use app::lecture::{LectureChecker, READY_LECTURES};
use app::{LocaleSource, PreferenceChange, Route};
use paxoscope::check::{Bounds, Finder, Goal, Outcome};
use paxoscope::lesson::references;
use paxoscope::sim::World;
use std::rc::Rc;

fn opened(name: &str, language: &str) -> AppState {
    let mut state = at(&format!("#/lecture/{name}"));
    state.handle(PreferenceChange::Language(language.to_owned(), LocaleSource::Browser));
    state.handle(PresentationAction::Stay);
    fetch(&mut state);
    state
}

#[test]
fn each_has_a_fifty_minute_route_and_at_most_160_presses_in_both_languages() {
    for name in READY_LECTURES {
        let [german, english] = ["de", "en"].map(|language| {
            let mut state = opened(name, language);
            let length = LectureChecker::new(None).check(&source(&state)).expect(name);
            assert!(
                length.split(" · ").nth(2).is_some_and(|short| short.starts_with("50 ")),
                "{name}: {length}"
            );
            let slides = walk(&mut state, "PageDown");
            assert!(slides.len() <= 161, "{name}.{language}: {} presses", slides.len() - 1);
            assert!(
                language != "en" || titles(&slides).ends_with(&["Summary".to_owned(), "Homework".to_owned()])
            );
            let right_answer =
                |slide: PresenterReport| (slide.at, slide.question.map(|question| question.right));
            let mut answers: Vec<_> = slides.iter().map(report).map(right_answer).collect();
            answers.dedup();
            answers
        });
        assert_eq!(german, english, "{name}");
    }
}

#[test]
fn stated_times_allow_three_minutes_for_each_vote() {
    for name in READY_LECTURES {
        let mut state = opened(name, "en");
        let text = source(&state);
        let mut questions: Vec<(String, String)> = walk(&mut state, "PageDown")
            .iter()
            .map(report)
            .filter_map(|slide| Some((slide.trail.get(1)?.clone(), slide.question?.text)))
            .collect();
        questions.dedup();
        assert!(questions.len() >= 8, "{name}");
        for heading in text.lines().filter_map(|line| line.strip_prefix("## ")) {
            let (title, remarks) = heading.rsplit_once(" (").expect("a time");
            let minutes: usize =
                remarks.split(' ').next().and_then(|time| time.parse().ok()).expect("minutes");
            let votes = questions.iter().filter(|(item, _)| item == title).count();
            assert!(minutes >= 3 * votes, "{name}: {heading} has {votes} votes");
        }
    }
}

#[test]
fn released_item_numbers_keep_their_topics() {
    for (address, title) in [
        ("multi-paxos/8", "A takeover with gaps"),
        ("multi-paxos/19", "Clients expect linearizability"),
        ("multi-paxos/22", "Reconfiguration"),
        ("multi-paxos/25", "The same two crashes in Raft"),
        ("multi-paxos/28", "Homework"),
        ("paxos/29", "Live duel: P₁ against P₂"),
        ("paxos/36", "Homework"),
    ] {
        assert_eq!(report(&opened(address, "en")).trail[1], title, "{address}");
    }
}

#[test]
fn caption_follows_the_picture_through_a_long_press() {
    let before = opened("multi-paxos/25/0", "en");
    let mut after = before.clone();
    press(&mut after, "PageDown");
    let halfway = after.on_the_way_from(&before, 0, 2);
    assert_eq!(report(&halfway).story, report(&after).story);
    assert_ne!(report(&halfway).story, report(&before).story);
}

#[test]
fn only_the_opened_lecture_is_fetched_and_its_translation_keeps_the_slide() {
    assert_eq!(at("#/").pending_lectures(), [""; 0]);
    let mut state = at("#/lecture/raft/3/0");
    assert_eq!(state.pending_lectures(), ["lectures/raft.en.md"]);
    fetch(&mut state);
    let english = report(&state);
    state.handle(PreferenceChange::Language("de".to_owned(), LocaleSource::Browser));
    fetch(&mut state);
    assert_eq!(report(&state).at, english.at);
    assert_ne!(report(&state).story, english.story);
}

#[test]
fn every_link_opens_and_is_the_same_in_german() {
    for name in READY_LECTURES {
        let links = |language| -> Vec<String> {
            references(&source(&opened(name, language))).into_iter().map(|link| link.to).collect()
        };
        let [german, english] = ["de", "en"].map(links);
        assert_eq!(german, english);
        for link in english {
            assert_eq!(at(&link).problem, None, "{link}");
        }
    }
}

/// Returns the text between `start` and `end`, or an empty string if either is missing.
fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let after = text.split_once(start).map_or("", |(_, after)| after);
    after.split_once(end).map_or("", |(found, _)| found)
}

#[test]
fn every_exercise_has_a_shortest_solution() {
    let files = READY_LECTURES.map(|name| source(&opened(name, "en"))).concat();
    let exercises: Vec<&str> = files.lines().filter(|line| line.contains("[Solution](")).collect();
    assert_eq!(exercises.len(), 23);
    for line in exercises {
        let name = between(line, "**", "**");
        let steps = between(line, "`). ", " steps");
        let bounds = Bounds::parse(between(line, "bounds `", "`")).expect(name);
        let goal = Goal::parse(between(line, "(`", "`)")).expect(name);
        let Ok(Route::Sandbox(setup)) = between(line, "[Start](", ")").parse::<Route>() else {
            panic!("{name}: no start")
        };
        let Ok(Route::Run(run)) = between(line, "[Solution](", ")").parse::<Route>() else {
            panic!("{name}: no run")
        };
        assert_eq!(*run.setup, setup, "{name}: the solution uses another cluster");
        let mut world = World::new(Rc::new(setup));
        let (outcome, _) = Finder::new(world.clone(), bounds, vec![goal.clone()]).run();
        let Outcome::Found(_, shortest) = outcome else { panic!("{name}: {outcome:?}") };
        assert_eq!(shortest.len().to_string(), steps, "{name}: length of the shortest run");
        let events = run.line().unwrap_or_else(|error| panic!("{name}: {error:?}"));
        assert_eq!(events.len().to_string(), steps, "{name}");
        for event in events {
            assert!(!goal.is_reached(&world), "{name}: reached too early");
            world.apply(event).expect("the run replays");
        }
        assert!(goal.is_reached(&world), "{name}: not reached");
    }
}

#[test]
fn lecture_may_name_a_part_by_its_released_title() {
    let mut checker = app::lecture::LectureChecker::new(None);
    let mut check = |slug: &str, part: &str| {
        checker.check(&format!(
            "---\npaxoscope-lecture: 1\ntitle: T\n---\n## A\n```show\nlesson: {slug}\nfrom: {part}\nto: {part}\n```\n"
        ))
    };
    for line in
        include_str!("../../../static/earlier-headings.txt").lines().filter(|line| !line.starts_with('#'))
    {
        let [slug, number, title] = line.split(" | ").collect::<Vec<_>>()[..] else { panic!("{line}") };
        assert_eq!(check(slug, title), Ok(check(slug, number).expect("the part exists")), "{line}");
    }
    assert!(check("duel", "The follower accepts").is_err());
}

#[test]
fn introduction_takes_thirty_minutes_in_both_languages() {
    for (language, source) in [
        ("en", include_str!("../../../static/lectures/paxos-in-30-minutes.en.md")),
        ("de", include_str!("../../../static/lectures/paxos-in-30-minutes.de.md")),
    ] {
        let check = || app::lecture::LectureChecker::new(None).check(source);
        let length = paxoscope::text::in_language(language, check).expect("a valid lecture");
        assert!(length.contains("30 "), "{length}");
    }
}
