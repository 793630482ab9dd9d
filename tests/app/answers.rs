//! The answers to common questions, and their static pages.

use app::article::Edition;
use app::{AppState, Navigation, Progress, Section};
use paxoscope::lesson::Answer;
use paxoscope::text::{in_language, languages};

#[test]
fn claims_of_every_answer_hold_in_both_languages() {
    assert!(Answer::all().len() >= 40);
    for language in languages() {
        for answer in in_language(language.tag, Answer::all) {
            let checked = in_language(language.tag, || answer.check());
            assert!(checked.as_ref().is_ok_and(|claims| *claims > 0), "{}: {checked:?}", answer.slug);
        }
    }
}

#[test]
fn every_answer_is_short_and_complete() {
    for answer in languages().flat_map(|language| in_language(language.tag, Answer::all)) {
        let Answer { slug, text, caption, exercise, wordings, ref related, .. } = *answer;
        assert!(text.split(' ').count() <= 60, "{slug}");
        assert!([caption, exercise, wordings].iter().all(|text| !text.is_empty()), "{slug}");
        assert!(
            related.len() >= 2 && related.iter().all(|it| *it != slug && Answer::find(it).is_some()),
            "{slug}"
        );
        assert_eq!(Answer::all().iter().filter(|other| other.slug == slug).count(), 1);
    }
}

#[test]
fn every_answer_and_its_exercise_open() {
    for answer in Answer::all() {
        let mut state = AppState::new(Progress::default());
        state.handle(Navigation::Arrive(format!("#/questions/{}", answer.slug)));
        assert_eq!(state.page.section(), Some(&Section::Answer(answer.slug)));
        state.handle(Navigation::Arrive(answer.exercise_address.to_owned()));
        assert_eq!(state.problem, None, "{}", answer.slug);
        assert_ne!(state.page.section(), Some(&Section::Answer(answer.slug)));
    }
}

#[test]
fn scenario_shows_its_text_after_an_experiment() {
    let mut state = AppState::new(Progress::default());
    let experiment = paxoscope::check::Experiment::all().next().expect("an experiment");
    for address in [&format!("#/experiments/{}", experiment.key), "#/questions", "#/start/even-cluster"] {
        state.handle(Navigation::Arrive(address.to_owned()));
    }
    assert!(!state.checker.is_open);
}

#[test]
fn static_page_has_the_answer_its_picture_and_a_link_preview() {
    let mut edition = Edition::new(None);
    edition.url = Some("https://example.org/paxos/".to_owned());
    let [english, german] = &edition.answers("can-a-chosen-value-change")[..] else {
        panic!("two languages")
    };
    let answer = Answer::find("can-a-chosen-value-change").expect("an answer");
    assert_eq!(english.path, "questions/can-a-chosen-value-change.html");
    for expected in [
        &format!(r#"<meta property="og:description" content="{}">"#, answer.text),
        r#"<meta property="og:image" content="https://example.org/paxos/questions/can-a-chosen-value-change.png">"#,
        r#"href="../#/questions/can-a-chosen-value-change""#,
        r#"href="../questions/why-"#,
        "<svg",
    ] {
        assert!(english.html.contains(expected), "{expected}");
    }
    assert!(german.html.contains(r#"<html lang="de""#) && german.html.contains("value-change.de.png"));
    assert!(edition.home().contains(&format!(r#"href="{}""#, german.path)));
}
