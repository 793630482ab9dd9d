//! The pages under the home page, the Learn Paxos course and search.

use paxoscope::app::{Action, AppState, LayoutChange, Progress, Reading, Section, home, learning_path};
use paxoscope::lesson::{Block, Inline, Item, library, start_library};
use paxoscope::text::Terms;

fn at(address: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Arrive(address.to_owned()));
    state
}

#[test]
fn sections_keep_their_addresses() {
    for path in [
        "learn",
        "learn/raft",
        "deck/meling",
        "deck/none",
        "scenarios",
        "challenges",
        "experiments",
        "practice/proposer/7",
    ] {
        let mut state = at(&format!("#/{path}"));
        assert_eq!(state.address(), format!("#/{path}"));
        state.reduce(Action::Arrive("#/".to_owned()));
        assert_eq!(state.section(), Some(&Section::Front));
    }
    for address in ["#/deck/nobody", "#/practice/client/1", "#/practice/acceptor/x", "#/challenges/none"] {
        assert!(at(address).problem.is_some(), "{address}");
    }
}

#[test]
fn challenges_and_experiments_have_addresses() {
    assert_eq!(at("#/challenges/underdog").checker.challenge.unwrap().challenge.key, "underdog");
    assert_eq!(at("#/experiments/adopt-first").experiment().unwrap().key, "adopt-first");
}

#[test]
fn stepping_leads_through_the_course_to_the_raft_table() {
    let mut state = at("#/lesson/course-problem");
    while let Some(session) = state.session() {
        assert_eq!(session.terms, Terms::Standard);
        state.reduce(Action::Step);
    }
    assert_eq!(state.section(), Some(&Section::Raft));
    let path = learning_path(&state.progress);
    assert_eq!((path.len(), state.progress.lessons.len()), (10, 10));
    assert!(path.iter().all(|lesson| lesson.reading == Reading::Done));
}

#[test]
fn search_matches_prose_synonyms_and_spellings() {
    let found = |text| -> Vec<String> {
        home(&Progress::default(), text)
            .entries()
            .filter_map(|it| it.route.text().map(str::to_owned))
            .collect()
    };
    for (text, slug) in [
        ("livelock", "duel"),
        ("liveness", "course-problem"),
        ("3PC", "three-phase-commit"),
        ("reconfiguration", "pmmc-reconfigure"),
        ("membership change", "pmmc-reconfigure"),
        ("FLP", "course-livelock"),
        ("dueling", "duel"),
    ] {
        assert!(found(text).iter().any(|it| it == slug), "{text}");
    }
    assert_eq!(found("dueling proposers"), found("Duelling proposers"));
}

#[test]
fn deck_lesson_switches_to_standard_terms_and_back() {
    let mut state = at("#/lesson/one-proposer/5");
    for terms in [Terms::Standard, Terms::Marshall] {
        state.apply(LayoutChange::ToggleTerms);
        assert_eq!(state.view().unwrap().terms, terms);
    }
}

#[test]
fn every_section_has_prose_that_needs_no_slides() {
    for lesson in library().iter().chain(start_library().iter()) {
        let mut texts: Vec<_> =
            lesson.intro.iter().map(Block::plain).chain([lesson.summary.clone()]).collect();
        for part in &lesson.parts {
            assert!(
                part.items.iter().any(|item| matches!(item, Item::Prose(_))),
                "{}: {}",
                lesson.slug,
                part.title
            );
            texts.push(part.title.clone());
            texts.extend(part.items.iter().filter_map(|item| match item {
                Item::Prose(block) => Some(block.plain()),
                Item::Ask(question) => {
                    Some(Inline::plain(&question.text) + &Inline::plain(&question.explanation))
                }
                Item::Run(_) | Item::Figure(_) => None,
            }));
        }
        assert_eq!(texts.iter().find(|text| text.to_lowercase().contains("slide")), None, "{}", lesson.slug);
    }
}
