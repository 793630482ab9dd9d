//! Properties of the modes, on random sequences of requests.

use super::Monkey;
use crate::common::seeds;
use app::{
    AppState, DialogKind, Mode, Navigation, Page, PresentationAction, PresenterReport, Request, ViewChange,
    WhatIfAction,
};
use paxoscope::lesson::Catalogue;
use paxoscope::sim::{History, MomentId};
use serde_json::Value;

/// These cover the page, and Escape ends them.
const COVERS: [Mode; 3] = [Mode::Dialog, Mode::Blank, Mode::WhatIf];

/// Visits the states before and after each request, and reports the first fault of each seed.
fn check(mut fault: impl FnMut(&AppState, &Request, &AppState) -> Option<String>) {
    let mut faults = Vec::new();
    for seed in seeds::of(0..120) {
        let mut monkey = Monkey::visiting(seed);
        faults.extend((0..250).find_map(|turn| {
            let request = monkey.any_request()?;
            let before = monkey.state.clone();
            monkey.state.handle_input(request.clone());
            let fault = fault(&before, &request, &monkey.state)?;
            Some(format!(
                "seed {seed}, turn {turn}, {:.60} at {:.40}: {fault}",
                format!("{request:?}"),
                before.address()
            ))
        }));
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

fn after(state: &AppState, request: impl Into<Request>) -> AppState {
    let mut state = state.clone();
    state.handle_input(request);
    state
}

/// What Escape can end, from the front: the covers, and then the presentation.
fn layers(state: &AppState) -> Vec<Mode> {
    let covers = state.modes().into_iter().filter(|mode| COVERS.contains(mode));
    covers.chain(state.presentation.is_on.then_some(Mode::Lecture)).collect()
}

/// The page and the place in it. Unlike the address, it does not depend on the language or on the class's votes.
fn place(state: &AppState) -> String {
    let run =
        state.session().map(|session| (session.history.cursor(), session.history.len(), session.selection));
    let guess = state.guess.as_ref().map(|guess| (guess.given, guess.is_told));
    let task = state.task().map(|task| (task.status, task.hints));
    let panels = (state.checker.is_open, state.is_clock_open(), state.presentation.view);
    let steps = state.step_group().map(|group| group.start());
    format!(
        "{:?}",
        (run, guess, task, panels, steps, state.review_left(), state.page.section(), state.page.route())
    )
}

#[test]
fn escape_leaves_only_the_mode_in_front() {
    // Two dialogs can be open, or a prediction, a selection and some other overlays.
    const PRESSES_MAX: usize = 8;
    let mut nested = 0;
    check(|_, _, state| {
        let open = layers(state);
        let (_, beneath) = open.split_first()?;
        nested += usize::from(beneath.len() > 1);
        let escapes =
            std::iter::successors(Some(state.clone()), |state| Some(after(state, ViewChange::Close)));
        let left = escapes.take(PRESSES_MAX).map(|state| layers(&state)).find(|left| *left != open);
        (left.as_deref() != Some(beneath)).then(|| format!("{open:?} became {left:?}"))
    });
    assert!(nested > 0);
}

#[test]
fn mode_that_is_left_at_once_changes_nothing() {
    let sight =
        |state: &AppState| (place(state), state.modes(), PresenterReport::of(state), state.slide_and_count());
    let mut entries = [
        (Mode::Dialog, Request::from(ViewChange::ToggleDialog(DialogKind::Help))),
        (Mode::Blank, PresentationAction::Blank.into()),
        (Mode::WhatIf, WhatIfAction::Open.into()),
    ]
    .into_iter()
    .cycle();
    check(|_, _, state| {
        let (mode, entry) = entries.next().filter(|(mode, _)| !state.modes().contains(mode))?;
        let inside = Some(after(state, entry)).filter(|inside| inside.modes()[0] == mode)?;
        (sight(&after(&inside, ViewChange::Close)) != sight(state)).then(|| format!("{mode:?}"))
    });
}

#[test]
fn leaving_what_if_restores_the_page_whatever_happened_in_it() {
    let mut beneath = None;
    let mut replays = 0;
    check(|before, request, state| {
        if !before.modes().contains(&Mode::WhatIf)
            || matches!(request, Request::Navigation(Navigation::Arrive(_)))
        {
            beneath = matches!(request, Request::WhatIf(_)).then(|| place(before));
        }
        // A lecture in another language builds its slide afresh.
        beneath.take_if(|_| before.locale != state.locale);
        let beneath = beneath.as_ref().filter(|_| state.modes().contains(&Mode::WhatIf))?;
        replays += usize::from(state.what_if_view().is_none());
        let restored = place(&after(state, WhatIfAction::Leave));
        (restored != *beneath).then(|| format!("{beneath:.140} became {restored:.140}"))
    });
    assert!(replays > 0);
}

fn votes(state: &AppState) -> u64 {
    let class: Value = state.saved_class(0).map_or_default(|json| serde_json::from_str(&json).expect("JSON"));
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let rounds = list(&class["questions"]).into_iter().flat_map(|question| list(&question["rounds"]));
    rounds
        .flat_map(|round| [list(&round["phones"]), list(&round["hands"])].concat())
        .filter_map(|count| count.as_u64())
        .sum()
}

pub(super) fn points(state: &AppState) -> usize {
    let path = state.progress.learning_path(Catalogue::default());
    path.iter().map(|lesson| lesson.score(state.scores()).passed as usize).sum::<usize>()
        + state.progress.solved.iter().count()
}

#[test]
fn no_request_loses_a_vote_or_a_point() {
    let mut most_votes = 0;
    check(|before, _, state| {
        most_votes = most_votes.max(votes(before));
        let has_changed =
            before.scores() != state.scores() || before.progress.solved != state.progress.solved;
        if has_changed && points(state) < points(before) {
            return Some("a point".to_owned());
        }
        (votes(state) < votes(before)).then(|| "a vote".to_owned())
    });
    assert!(most_votes > 0);
}

/// Whether the open history has a run among its branches.
fn has_run(state: &AppState, run: &History) -> bool {
    state.session().is_some_and(|session| {
        let mut history = session.history.clone();
        let end = run.events().try_fold(MomentId(0), |at, event| history.reach(at, event));
        history.world().setup() == run.world().setup()
            && end.is_ok()
            && history.len() == session.history.len()
    })
}

#[test]
fn no_request_loses_a_run() {
    let mut left = 0;
    check(|before, _, state| {
        // The lab's run changes with its code, and an imported one is in its file.
        let Page::Sandbox(sandbox) = &before.page else { return None };
        let run = &sandbox.session.history;
        let is_import = sandbox.imported_run.as_ref().is_some_and(|import| import.len() == run.len());
        if before.lab_stage().is_some()
            || is_import
            || run.len() <= sandbox.given() + 1
            || has_run(state, run)
        {
            return None;
        }
        left += 1;
        let mut next_visit = AppState::new(state.progress.clone());
        next_visit.take_up(&state.to_save().unwrap_or_default());
        next_visit.handle(Navigation::Go(before.page.route()));
        (!has_run(&next_visit, run)).then(|| "the next visit lacks the run".to_owned())
    });
    assert!(left > 0);
}
