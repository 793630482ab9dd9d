//! Tab state that survives a reload.

use super::presentation::opened;
use app::{AppState, CHALLENGES, CheckAction, PresenterReport, Quiz};

fn reloaded(state: &AppState) -> AppState {
    let mut after = opened(&state.address());
    after.restore_tab(&state.tab_state());
    after
}

#[test]
fn counted_hands_survive_a_reload() {
    let mut state = opened("#/lesson/duel/17");
    state.handle(Quiz::Hands { item: state.current_question(), choice: 1, by: 7 });
    let question =
        PresenterReport::of(&reloaded(&state)).and_then(|report| report.question).expect("a question");
    assert_eq!(question.answers.iter().map(|answer| answer.1).collect::<Vec<_>>(), [0, 7, 0]);
}

#[test]
fn every_challenge_survives_a_reload() {
    for challenge in CHALLENGES {
        let mut state = opened("#/sandbox");
        state.handle(CheckAction::TakeUp(challenge.key));
        let after = reloaded(&state);
        assert!(after.challenges().iter().any(|view| view.is_taken_up), "{}", challenge.key);
        assert_eq!(after.challenges(), state.challenges());
    }
}
