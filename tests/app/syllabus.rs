//! A site with a lecturer's own course.

use super::presentation::press;
use crate::common::student::in_course;
use app::{Jump, LocaleSource, Page, Playback, PreferenceChange, Progress};
use paxoscope::lesson::{Catalogue, Syllabus};

fn source(title: &str) -> String {
    format!(
        "---\nproposers: A wants foo\nacceptors: x y z\ntitle: \"{title}\"\n---\n\n## Zebras\n\nA quorum of zebras.\n\n```run\nA prepares\n```\n"
    )
}

/// A course of `week1`, the built-in `bank`, and a lesson that replaces the built-in `duel`.
fn course(built_in: Option<&[&str]>) -> Syllabus {
    Syllabus {
        order: ["week1", "bank", "duel"].map(str::to_owned).into(),
        sources: [("week1", "Paxos: week 1"), ("duel", "My duel")]
            .map(|(slug, title)| (slug.to_owned(), source(title)))
            .into(),
        built_in: built_in.map(|slugs| slugs.iter().map(|slug| (*slug).to_owned()).collect()),
        ..Syllabus::default()
    }
}

#[test]
fn catalogue_reads_front_matter_as_the_parser_does() {
    let catalogue = Catalogue::new(course(None));
    let entry = catalogue.find("week1").expect("an entry");
    assert_eq!(
        (entry.title, entry.summary, entry.parts().collect::<Vec<_>>()),
        ("Paxos: week 1", "", vec!["Zebras"])
    );
}

#[test]
fn lessons_follow_each_other_in_the_order_of_the_course() {
    let mut state = in_course(course(None), "#/lesson/week1");
    for next in ["#/lesson/bank/0", "#/lesson/duel/0", "#/lesson/duel/1"] {
        state.handle(Jump::Last);
        state.handle(Playback::Step);
        assert_eq!(state.address(), next);
    }
    let view = state.progress.syllabus_view(state.catalogue).expect("a course");
    // `bank` has questions, which were not answered.
    assert_eq!(
        (view.read, view.next.map(|next| next.to_string())),
        ((2, 3), Some("#/lesson/bank/25".to_owned()))
    );
}

#[test]
fn own_lesson_replaces_a_built_in_one_in_every_language() {
    let mut state = in_course(course(None), "#/lesson/duel/0");
    state.handle(PreferenceChange::Language("de".to_owned(), LocaleSource::Person));
    assert_eq!(state.narration()[0].plain(), "A quorum of zebras.");
    assert_eq!(
        state
            .catalogue
            .lessons()
            .filter(|entry| entry.slug == "duel")
            .map(|entry| entry.title)
            .collect::<Vec<_>>(),
        ["My duel"]
    );
}

#[test]
fn search_lists_the_course_first() {
    let catalogue = Catalogue::new(course(None));
    let results = app::search(catalogue, "quorum");
    assert_eq!(results[0].route.slug(), Some("week1"));
    assert!(results.iter().any(|entry| entry.route.to_string() == "#/questions/why-a-majority"));
}

#[test]
fn lessons_that_are_left_out_are_not_listed_but_still_open() {
    let catalogue = Catalogue::new(course(Some(&["agents"])));
    let progress = Progress::default();
    assert_eq!(
        catalogue.lessons().map(|entry| entry.slug).collect::<Vec<_>>(),
        ["week1", "duel", "agents", "bank"]
    );
    let listed: u32 = catalogue.decks().map(|deck| progress.deck_progress(catalogue, deck).1).sum();
    assert!(progress.other_lessons(catalogue).is_empty() && catalogue.answers().next().is_none());
    assert_eq!((listed, progress.learning_path(catalogue).len()), (1, 0));
    assert_eq!(in_course(course(Some(&["agents"])), "#/lesson/quorums/1").problem, None);
}

#[test]
fn address_beyond_a_shortened_lesson_opens_its_end() {
    assert_eq!(in_course(course(None), "#/lesson/week1/9").address(), "#/lesson/week1/1");
}

#[test]
fn note_with_a_question_takes_answers_but_has_no_cluster_to_act_on() {
    let mut syllabus = Syllabus { order: vec!["quiz".to_owned()], ..Syllabus::default() };
    let source = "# Quiz\n\n## A\n\nText.\n\n## B\n\n```ask\nWhich?\n+ this\n- that\n= Because.\n```\n";
    syllabus.sources.insert("quiz".to_owned(), source.to_owned());
    let mut state = in_course(syllabus, "#/lesson/quiz");
    for key in ["1", "e", "q", "ArrowRight", "1"] {
        assert_eq!(state.describe_step(), "");
        press(&mut state, key);
    }
    let Page::Lesson(page) = &state.page else { panic!("the lesson is still open") };
    assert_eq!((page.stop, page.answers.len(), page.session.history.position()), (1, 1, 0));
}
