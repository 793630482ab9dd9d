//! Items that state their numbers, and the route that skips the optional ones.

use super::*;
use app::lecture::LectureChecker;
use paxoscope::lesson::warnings;

const ITEMS: &str =
    "## One (2 min)\na\n## New (3 min, optional) {#9}\nb\n## Two (optional)\nc\n## Three (4 min)\nd\n";

fn title_at(outline: &AppState, place: &str) -> String {
    report(&presented(outline, place)).trail[1].clone()
}

#[test]
fn new_item_with_its_own_number_changes_no_other_address() {
    let outline = outlined(&lecture(ITEMS));
    let titles_by_number = ["1/0", "2/0", "3/0", "9/0"].map(|place| title_at(&outline, place));
    assert_eq!(titles_by_number, ["One", "Two", "Three", "New"]);
    let slides = walk(&mut presented(&outline, "1/0"), "PageDown");
    assert_eq!(titles(&slides), ["One", "New", "Two", "Three"]);
    assert!(slides[1].address().ends_with("/9/0"), "{}", slides[1].address());
}

#[test]
fn short_route_skips_optional_items_in_both_directions_and_survives_a_reload() {
    let outline = outlined(&lecture(ITEMS));
    let mut state = presented(&outline, "short");
    let slides = walk(&mut state, "PageDown");
    assert_eq!(titles(&slides), ["One", "Three"]);
    assert!(state.address().ends_with("/short/3/0"), "{}", state.address());
    let mut reloaded = at(&state.address());
    reloaded.handle(PresentationAction::Stay);
    assert_eq!((report(&reloaded).at, report(&reloaded).last), (2, 2));
    assert_eq!(titles(&walk(&mut reloaded, "PageUp")), ["Three", "One"]);
    assert_eq!(title_at(&outline, "short/2/0"), "Three");
}

#[test]
fn outline_keeps_numbers_and_marks_when_it_writes_the_file() {
    let mut state = outlined(&lecture(ITEMS));
    state.handle(LectureAction::Select(1));
    state.handle(LectureEdit::ToggleOptional);
    for heading in ["## One (2 min, optional)\n", "## New (3 min, optional) {#9}\n", "## Two (optional)\n"] {
        assert!(source(&state).contains(heading), "{}", source(&state));
    }
}

#[test]
fn repeated_number_gets_a_warning_and_other_brackets_stay_in_the_title() {
    let text = lecture("## A {#2}\na\n## B {#2}\nb\n## Votes (optional, or not) {#x}\nc\n");
    let messages: Vec<String> = warnings(&text).into_iter().map(|warning| warning.message).collect();
    assert_eq!(messages, ["An earlier item has the number 2, so this one gets 1"]);
    assert_eq!(title_at(&outlined(&text), "3/0"), "Votes (optional, or not) {#x}");
}

#[test]
fn estimate_allows_three_minutes_for_each_vote() {
    let length = |body: &str| LectureChecker::new(None).check(&lecture(body)).expect("a lecture");
    let question = "```ask\nWhich?\n+ This\n- That\n```\n";
    assert!(length(&format!("## A\n{question}\n{question}")).starts_with("6 min"));
    assert!(length(ITEMS).ends_with("6 min without the optional items"));
}
