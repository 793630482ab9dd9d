//! Parsing and printing the page's addresses.

use app::{AppState, Navigation, Problem, Progress, Request, Route, Section};

#[test]
fn every_kind_of_address_round_trips() {
    for address in [
        "#/",
        "#/learn/raft",
        "#/deck/meling",
        "#/practice/acceptor/7",
        "#/challenges/two-truths",
        "#/experiments/without-promises",
        "#/lesson/duel/3",
        "#/glossary/quorum",
    ] {
        let location: Route = address.parse().expect(address);
        assert_eq!(location.to_string(), address);
        assert_eq!(location.is_redirect(), address.contains("s/"), "{address}");
    }
    assert!("#/challenges/nonsense".parse::<Route>().is_err());
}

#[test]
fn location_tells_the_sections_apart() {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Arrive("#/scenarios".into()));
    assert_eq!(state.route(), Route::Section(Section::Starts(app::StartKind::Scenarios)));
}

#[test]
fn opening_a_page_or_a_standard_check_dismisses_an_error() {
    for request in [Navigation::Go(Route::Section(Section::LEARN)).into(), Request::StandardCheck] {
        let mut state = AppState::new(Progress::default());
        state.problem = Some(Problem::NoDuel);
        state.handle(request);
        assert_eq!(state.problem, None);
    }
}
