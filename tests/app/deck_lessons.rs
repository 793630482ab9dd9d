//! The decks' lessons: which picture leads, and whether the words keep pace with it.

use crate::common::student::{at, page};
use app::{AppState, DiagramPlace, KeyPress, LayoutChange, Navigation, Playback, request_for};
use paxoscope::lesson::Catalogue;
use paxoscope::sim::Event;

fn press_v(state: &mut AppState) {
    let press = KeyPress { key: "v".to_owned(), ..KeyPress::default() };
    state.handle_input(request_for(state, &press, None).expect("V switches the view"));
}

#[test]
fn diagram_leads_in_the_decks_that_draw_diagrams() {
    let places = ["attempt-1", "send-accept", "two-proposers", "course-problem"]
        .map(|slug| at(&format!("#/lesson/{slug}")).diagram_place() == DiagramPlace::Alone);
    assert_eq!(places, [true, true, false, false]);
}

#[test]
fn choice_of_the_stage_is_remembered() {
    let mut state = at("#/lesson/attempt-1");
    press_v(&mut state);
    state.handle(Navigation::Arrive("#/lesson/attempt-2".to_owned()));
    assert_eq!(state.diagram_place(), DiagramPlace::Beside);
    let stored = serde_json::to_string(&state.layout().preferences).expect("JSON");
    let mut later = at("#/");
    later.handle(LayoutChange::Restore(serde_json::from_str(&stored).expect("preferences")));
    later.handle(Navigation::Arrive("#/lesson/attempt-1".to_owned()));
    assert_eq!(later.diagram_place(), DiagramPlace::Beside);
    press_v(&mut later);
    assert_eq!(later.diagram_place(), DiagramPlace::Alone);
}

#[test]
fn heading_waits_for_its_event() {
    assert_eq!(at("#/lesson/attempt-2/0").part_heading(), None);
    assert!(at("#/lesson/attempt-2/5").part_heading().is_some());
}

#[test]
fn no_heading_reports_a_crash_or_a_choice_too_early() {
    let mut faults = Vec::new();
    let mut checked = 0;
    for entry in Catalogue::default().lessons() {
        let mut state = at(&format!("#/lesson/{}", entry.slug));
        for stop in 0..page(&state).played.run.stops.len() {
            state.handle(Navigation::Arrive(format!("#/lesson/{}/{stop}", entry.slug)));
            let history = &page(&state).session.history;
            let is_true = match state.part_heading().unwrap_or_default() {
                heading if heading.ends_with(" crashes") => {
                    history.events().take(history.position()).any(|event| matches!(event, Event::Crash(_)))
                }
                heading if heading.ends_with(" is chosen") && !heading.starts_with("When") => {
                    history.world().ledger().all_chosen().next().is_some()
                }
                _ => continue,
            };
            checked += 1;
            faults.extend((!is_true).then(|| format!("{}: {:?}", state.address(), state.part_heading())));
        }
    }
    assert!(checked > 20, "{checked}");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn text_that_steps_have_passed_says_where_it_was_true() {
    let mut state = at("#/lesson/one-proposer/0");
    assert_eq!(state.narration_origin(), None);
    let mut origins = Vec::new();
    for _ in 0..14 {
        state.handle(Playback::Step);
        origins.extend(state.narration_origin().map(|origin| (origin, page(&state).stop)));
    }
    assert!(!origins.is_empty() && origins.iter().all(|(origin, stop)| origin < stop), "{origins:?}");
}

#[test]
fn messages_that_the_script_leaves_behind_step_back() {
    let counts = |address| {
        let state = at(address);
        (state.leftover_messages().len(), page(&state).session.history.world().in_flight().len())
    };
    // All five accepts of S1 will be delivered.
    assert_eq!(counts("#/lesson/attempt-1/1"), (0, 5));
    assert_eq!(counts("#/lesson/attempt-1/13"), (12, 12));
}
