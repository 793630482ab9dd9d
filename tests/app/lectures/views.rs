//! An item's view, and what a slide says at which moment.

use super::*;
use crate::common::lessons::played;
use app::lecture::LectureChecker;
use app::{DiagramPlace, Exhibit, Page, Simulation, WhatIfAction};

fn shown(settings: &[&str]) -> AppState {
    let items: Vec<String> = settings.iter().map(|show| format!("## Item\n```show\n{show}\n```\n")).collect();
    presented(&outlined(&lecture(&items.concat())), "1/0")
}

#[test]
fn view_ends_with_its_item() {
    let mut state = shown(&["lesson: duel\nto: 1\nview: algorithm", "lesson: duel\nto: 1"]);
    assert_eq!((state.exhibit(), state.diagram_place()), (Some(Exhibit::Algorithm), DiagramPlace::Alone));
    walk(&mut state, "PageDown");
    assert_eq!((state.exhibit(), state.diagram_place()), (None, DiagramPlace::Beside));
}

#[test]
fn proof_of_multi_paxos_takes_a_slot_and_lets_the_lecturer_choose_another() {
    let mut state = shown(&["lesson: multi-paxos-recovery\nview: proof\nslot: 3"]);
    assert!(report(&state).story.starts_with("Slot 3 is one instance"), "{}", report(&state).story);
    press(&mut state, "PageDown");
    state.handle(app::LayoutChange::OpenSlot(Some(1)));
    assert!(report(&state).story.starts_with("Slot 1 is one instance"), "{}", report(&state).story);
    let wrong = lecture("## A\n```show\nlesson: multi-paxos-recovery\nslot: 2\n```\n");
    assert!(
        LectureChecker::new(None)
            .check(&wrong)
            .is_err_and(|errors| errors[0].message.contains("view: proof"))
    );
}

#[test]
fn proof_is_about_the_run_that_the_class_has_made_and_survives_what_if() {
    let mut state =
        shown(&["sandbox: #/sandbox?proposers=tea:1,milk:2&numbers=plain&learners=0", "view: proof"]);
    let ballot = |name| {
        format!(
            "{name} prepares; deliver every prepare; deliver every promise; {name} sends accept; deliver every accept;"
        )
    };
    for event in played(crate::common::stage::DUEL, &["A", "B"].map(ballot).concat()).events() {
        state.handle(Simulation::Do(event.clone()));
    }
    press(&mut state, "PageDown");
    let slides = walk(&mut state, "PageDown");
    assert_eq!(slides.len(), 6);
    assert!(report(&state).story.ends_with("only tea can ever be chosen."));
    state.handle(WhatIfAction::Open);
    press(&mut state, "Escape");
    assert_eq!(state.slide_and_count(), (5, 6));
}

#[test]
fn proof_opens_on_any_presented_run_and_a_step_beyond_it_only_closes_it() {
    let mut state = at("#/lesson/two-proposers/48");
    state.handle(PresentationAction::Stay);
    let before = report(&state);
    let key = KeyPress { key: "P".to_owned(), shift: true, ..KeyPress::default() };
    state.handle(request_for(&state, &key, None).expect("a command"));
    assert!(report(&state).story.starts_with("Ballot (9,B)"));
    for _ in 0..state.slide_and_count().1 {
        press(&mut state, "PageDown");
    }
    assert_eq!((state.exhibit(), report(&state)), (None, before));
}

#[test]
fn view_that_does_not_suit_its_item_is_an_error() {
    for show in [
        "view: diagram",
        "view: prof",
        "lesson: course-raft-repair\nview: proof",
        "simulate: duel\nview: algorithm",
    ] {
        let errors = LectureChecker::new(None)
            .check(&lecture(&format!("## A\n```show\n{show}\n```")))
            .expect_err(show);
        assert!(errors[0].message.contains("view"), "{errors:?}");
    }
}

#[test]
fn narration_appears_when_its_steps_have_happened() {
    let mut slides = walk(&mut shown(&["lesson: two-proposers\nfrom: 3\nto: 3"]), "PageDown");
    slides.retain(|slide| report(slide).story.contains("mid and bot receive the prepare and promise"));
    let [slide] = &slides[..] else { panic!("{} slides say it", slides.len()) };
    assert!(
        slide
            .view()
            .expect("a run")
            .world
            .in_flight()
            .iter()
            .all(|packet| packet.message.kind().key() == "promise")
    );
}

#[test]
fn status_stays_hidden_until_the_answer_is_shown() {
    let slides = walk(&mut shown(&["lesson: two-phase-commit\nfrom: 5\nto: 7\npace: slow"]), "PageDown");
    let is_under_way = |slide: &&AppState| matches!(&slide.page, Page::Lesson(page) if page.open_question().is_some() && !page.waits_for_answer());
    let under_way: Vec<_> = slides.iter().filter(is_under_way).collect();
    assert!(!under_way.is_empty() && under_way.iter().all(|slide| slide.keeps_secret()));
}
