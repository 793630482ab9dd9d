//! Saving runs in the browser's storage, and restoring them.

use app::{
    AppState, Jump, Navigation, Playback, Progress, Request, Route, RunsAction, Simulation, Transfer,
    first_sandbox, merge_changed,
};
use paxoscope::protocol::{NodeId, Setup};
use paxoscope::share::escaped;
use paxoscope::sim::Event;

fn at(route: Route) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(route));
    state
}

fn play(state: &mut AppState, actions: &[Request]) {
    for action in actions {
        state.handle(action.clone());
        assert_eq!(state.problem, None, "{action:?}");
    }
}

/// Returns the state of a new visit to `route`, with `saved` in storage.
fn next_visit(saved: &str, route: Route) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.take_up(saved);
    state.handle(Navigation::Go(route));
    state
}

#[test]
fn run_is_restored_with_its_branches_and_cursor() {
    let mut state = at(first_sandbox());
    assert_eq!(state.to_save(), None, "nothing has happened yet");
    play(
        &mut state,
        &[
            Request::Simulation(Simulation::Choose(1)),
            Request::Playback(Playback::Step),
            Request::Jump(Jump::Back),
            Request::Simulation(Simulation::Choose(4)),
        ],
    );
    let saved = state.to_save().expect("a run to store");
    let (before, after) = (state, next_visit(&saved, first_sandbox()));
    let (was, is) = (&before.session().expect("a run").history, &after.session().expect("a run").history);
    assert_eq!((is.len(), is.cursor(), is.line()), (was.len(), was.cursor(), was.line()));
    assert_eq!(is.world(), was.world());
}

#[test]
fn lesson_branch_is_stored_but_its_scripted_steps_are_not() {
    let lesson = || Route::Lesson { slug: "duel".to_owned(), stop: 3 };
    let mut state = at(lesson());
    assert_eq!(state.to_save(), None, "scripted steps are not stored");
    let drop = state.session().expect("a run").history.world().in_flight()[0].id;
    play(&mut state, &[Request::Simulation(Simulation::Do(Event::Drop(drop)))]);
    let saved = state.to_save().expect("a branch to store");
    let after = next_visit(&saved, lesson());
    assert_eq!(after.session().expect("a run").history.len(), state.session().expect("a run").history.len());
}

/// Earlier versions of the page included default settings in the address.
#[test]
fn run_stored_under_a_longer_address_is_restored() {
    let route = Route::Sandbox(Setup::usual("attempt-2").expect("a protocol"));
    let mut state = at(route.clone());
    play(&mut state, &[Request::Playback(Playback::Step), Request::Playback(Playback::Step)]);
    let saved = state.to_save().expect("a run to store");
    let servers = state.session().expect("a run").history.world().setup().cluster().settings()[0].1.clone();
    let longer = saved.replacen("attempt-2", &format!("attempt-2&servers={}", escaped(&servers)), 1);
    let after = next_visit(&longer, route);
    assert_eq!(after.session().expect("a run").history.position(), 2);
}

/// Viewing a shared run must not displace the user's own.
#[test]
fn unmodified_linked_run_is_not_stored() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Request::Simulation(Simulation::Choose(1)), Request::Playback(Playback::Step)]);
    let link = state.session().expect("a run").link().expect("the run fits in a link");
    let mut friend = at(link.parse::<Route>().expect("a link"));
    play(&mut friend, &[Request::Jump(Jump::Back), Request::Playback(Playback::Step)]);
    assert_eq!(friend.to_save(), None);
    play(&mut friend, &[Request::Playback(Playback::Step)]);
    assert!(friend.to_save().is_some(), "a modified run is stored");
}

/// Modifies a run on each of several pages. Returns the final state, and each route with its number of moments.
fn several_runs() -> (AppState, Vec<(Route, usize)>) {
    let mut state = at(first_sandbox());
    let mut left = Vec::new();
    let pages =
        ["#/sandbox?acceptors=5", "#/lesson/duel/3", "#/explore/two-proposers/4", "#/start/duel-begins"];
    for page in [first_sandbox()].into_iter().chain(pages.map(|hash| hash.parse::<Route>().expect("a route")))
    {
        play(&mut state, &[Request::Navigation(Navigation::Go(page.clone()))]);
        let crash = Event::Crash(
            state.session().expect("a run").history.world().setup().nodes().next().expect("a node"),
        );
        play(&mut state, &[Request::Simulation(Simulation::Do(crash))]);
        left.push((page, state.session().expect("a run").history.len()));
    }
    (state, left)
}

#[test]
fn recent_runs_are_restored_on_their_pages() {
    let (state, left) = several_runs();
    let saved = state.to_save().expect("a run to store");
    for (page, moments) in left {
        let state = next_visit(&saved, page.clone());
        assert_eq!(state.session().expect("a run").history.len(), moments, "{page:?}");
    }
    let later = next_visit(&saved, Route::HOME);
    assert_eq!(
        later.kept.latest_run().map(|(route, _)| route),
        Some(state.page.route()),
        "the home page offers the latest run"
    );
    assert_eq!(later.to_save(), Some(saved), "a visit without steps changes nothing");
}

/// A lesson that was read last must not hide the run in the sandbox.
#[test]
fn home_offers_the_sandbox_run_even_after_a_later_lesson() {
    let mut state = at(first_sandbox());
    play(
        &mut state,
        &[
            Request::Simulation(Simulation::Choose(1)),
            Request::Navigation(Navigation::Go(Route::Lesson { slug: "duel".to_owned(), stop: 3 })),
        ],
    );
    let drop = state.session().expect("a run").history.world().in_flight()[0].id;
    play(&mut state, &[Request::Simulation(Simulation::Do(Event::Drop(drop)))]);
    let later = next_visit(&state.to_save().expect("two runs"), Route::HOME);
    assert_eq!(later.kept.latest_run(), Some((first_sandbox(), 1)));
}

#[test]
fn changing_the_cluster_keeps_the_previous_run() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Request::Simulation(Simulation::Choose(1)), Request::Playback(Playback::Step)]);
    let Route::Sandbox(other) = "#/sandbox?acceptors=5".parse::<Route>().expect("a cluster") else {
        panic!("a sandbox")
    };
    play(
        &mut state,
        &[Request::Simulation(Simulation::Rebuild(other)), Request::Simulation(Simulation::Choose(1))],
    );
    let later = next_visit(&state.to_save().expect("two runs"), first_sandbox());
    assert_eq!(later.session().expect("a run").history.len(), 3);
}

#[test]
fn continued_link_is_stored_beside_the_users_own_run() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Request::Simulation(Simulation::Choose(1)), Request::Playback(Playback::Step)]);
    let link = state
        .session()
        .expect("a run")
        .link()
        .expect("the run fits in a link")
        .parse::<Route>()
        .expect("a link");
    play(
        &mut state,
        &[
            Request::Playback(Playback::Step),
            Request::Navigation(Navigation::Go(link.clone())),
            Request::Playback(Playback::Step),
            Request::Playback(Playback::Step),
            Request::Playback(Playback::Step),
        ],
    );
    let saved = state.to_save().expect("two runs");
    for (route, moments) in [(first_sandbox(), 4), (link, 6)] {
        assert_eq!(next_visit(&saved, route).session().expect("a run").history.len(), moments);
    }
}

#[test]
fn merging_drops_no_run_however_many_or_large() {
    let merge = |later: &str, earlier: &str| merge_changed(later, "", earlier);
    assert_eq!(merge("#/a\n1\n\n#/b\n2", "#/b\n2\n\n#/c\n4"), "#/a\n1\n\n#/b\n2\n\n#/c\n4");
    assert_eq!(merge("#/b\n2", "#/b\n3"), "#/b\n2\n\n#/b\n3", "two runs of one page");
    let many: Vec<String> = (0..200).map(|page| format!("#/{page}\n{}", "1".repeat(10_000))).collect();
    assert_eq!(merge("#/a\n1", &many.join("\n\n")).matches('#').count(), 201);
}

/// Loads a tab again, as the page does.
fn reloaded(state: &AppState) -> AppState {
    let mut next = next_visit(&state.to_save().unwrap_or_default(), state.page.route());
    next.restore_open_run(&state.tab_state());
    next
}

fn shape(state: &AppState) -> (usize, usize, usize) {
    let history = &state.session().expect("a run").history;
    (history.len(), history.branches().count(), history.position())
}

fn with_two_branches(route: Route) -> AppState {
    let mut state = at(route);
    play(
        &mut state,
        &[
            Request::Simulation(Simulation::Choose(1)),
            Request::Playback(Playback::Step),
            Request::Jump(Jump::Back),
            Request::Simulation(Simulation::Choose(4)),
            Request::Playback(Playback::Step),
        ],
    );
    state
}

#[test]
fn reload_keeps_a_run_from_a_file_and_the_place_in_a_run_from_a_link() {
    let made = with_two_branches(first_sandbox());
    let session = made.session().expect("a run");
    let mut from_file = at(Route::HOME);
    let file = paxoscope::share::write_file(&session.run());
    from_file.handle(Transfer::Import(file.into()));
    super::requests::work(&mut from_file);
    let from_link = with_two_branches(session.link().expect("a link").parse::<Route>().expect("a route"));
    assert_eq!(shape(&from_file), shape(&made));
    for state in [from_file, from_link] {
        assert_eq!(shape(&reloaded(&reloaded(&state))), shape(&state));
    }
}

#[test]
fn change_of_settings_keeps_every_branch() {
    let mut state = with_two_branches(first_sandbox());
    let before = shape(&state);
    for query in ["rejections=answered", "rejections=answered&learners=2"] {
        let Ok(Route::Sandbox(setup)) = format!("#/sandbox?{query}").parse::<Route>() else {
            panic!("{query}")
        };
        state.handle(app::Simulation::Reconfigure(setup));
        assert_eq!(shape(&state), before, "{query}");
        assert_eq!(shape(&reloaded(&state)), before, "{query}");
    }
}

#[test]
fn unreadable_stored_runs_are_ignored() {
    for saved in ["", "#/sandbox", "#/sandbox\n{}", "nowhere\n{\"paxoscope\":1}", "#/lesson/duel/999\n{}"] {
        let state = next_visit(saved, first_sandbox());
        assert!(state.problem.is_none() && state.session().expect("a run").history.is_empty(), "{saved}");
    }
}

/// This tab stored its sandbox run, another tab continued that run, and then this tab saves again.
#[test]
fn run_continued_in_another_tab_is_kept() {
    let (last, stored) = ("#/sandbox\nold", "#/sandbox\nnew");
    assert_eq!(merge_changed(last, last, stored), stored);
    assert_eq!(merge_changed("#/b\n1\n\n#/sandbox\nold", last, stored), "#/b\n1\n\n#/sandbox\nnew");
    assert_eq!(
        merge_changed("#/sandbox\nmore", last, stored),
        "#/sandbox\nmore\n\n#/sandbox\nnew",
        "both tabs continued the run"
    );
}

/// A link on a slide must open the same moment, however often its run was continued before.
#[test]
fn link_always_opens_its_own_moment() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Request::Simulation(Simulation::Choose(1)), Request::Playback(Playback::Step)]);
    let link = state.session().expect("a run").link().expect("the run fits in a link");
    let mut rehearsal = at(link.parse::<Route>().expect("a link"));
    play(&mut rehearsal, &[Request::Playback(Playback::Step), Request::Playback(Playback::Step)]);
    let saved = rehearsal.to_save().expect("two steps");
    let again = next_visit(&saved, link.parse::<Route>().expect("a link"));
    let (then, now) =
        (&rehearsal.session().expect("a run").history, &again.session().expect("a run").history);
    assert_eq!((now.position(), now.line().len()), (2, 3));
    assert_eq!(now.len(), then.len(), "the extra steps are kept, off the current line");
}

/// A browser tab.
struct Tab {
    state: AppState,
    last: String,
}

impl Tab {
    /// Opens the sandbox.
    fn open(stored: &str) -> Tab {
        Tab { state: next_visit(stored, first_sandbox()), last: stored.to_owned() }
    }

    /// Starts a branch that crashes `node`, and names the new moment.
    fn act(&mut self, node: u8, name: &str) {
        play(
            &mut self.state,
            &[Request::Jump(Jump::First), Request::Simulation(Simulation::Do(Event::Crash(NodeId(node))))],
        );
        let here = self.state.session().expect("a run").history.cursor();
        play(&mut self.state, &[Request::Runs(RunsAction::Name(here, name.to_owned()))]);
    }

    fn save(&mut self, stored: &mut String) {
        let runs = self.state.to_save().expect("a run to store");
        *stored = merge_changed(&runs, &self.last, stored);
        self.last = runs;
    }
}

/// Returns the sorted names of the sandbox's moments on the next visit.
fn names(stored: &str) -> Vec<String> {
    let later = next_visit(stored, first_sandbox());
    let mut names: Vec<String> =
        later.session().expect("a run").history.names().map(|(_, name)| name.to_owned()).collect();
    names.sort();
    names
}

#[test]
fn two_tabs_with_one_cluster_lose_nothing() {
    let mut stored = String::new();
    let mut first = Tab::open(&stored);
    first.act(0, "a");
    first.save(&mut stored);
    let mut second = Tab::open(&stored);
    for turn in 1..=9 {
        first.act(turn % 6, &format!("first {turn}"));
        first.save(&mut stored);
        second.act(turn % 6, &format!("second {turn}"));
        second.save(&mut stored);
        assert_eq!(stored.matches('#').count(), 2, "one run per tab, however often it saves");
    }
    let mut third = Tab::open(&stored);
    play(&mut third.state, &[Request::Playback(Playback::Step)]);
    third.save(&mut stored);
    assert_eq!(stored.matches('#').count(), 1, "the runs merge once the tabs are closed");
    let found = names(&stored);
    // Both tabs named the same moments.
    assert_eq!(found.len(), 6);
    for name in ["first 9", "second 9", "first 4", "second 4"] {
        assert!(found.iter().any(|names| names.split(" / ").any(|other| other == name)), "{name}: {found:?}");
    }
}

#[test]
fn repeated_new_runs_of_one_cluster_lose_nothing_and_leave_room_for_others() {
    let mut stored = String::new();
    let mut tab = Tab::open(&stored);
    play(
        &mut tab.state,
        &[Request::Navigation(Navigation::Go(Route::Lesson { slug: "duel".to_owned(), stop: 3 }))],
    );
    play(
        &mut tab.state,
        &[
            Request::Simulation(Simulation::Do(Event::Crash(NodeId(0)))),
            Request::Navigation(Navigation::Go(first_sandbox())),
        ],
    );
    for turn in 0..6 {
        tab.act(turn, &format!("run {turn}"));
        tab.save(&mut stored);
        let Route::Sandbox(setup) = first_sandbox() else { panic!("a sandbox") };
        play(&mut tab.state, &[Request::Simulation(Simulation::Rebuild(setup))]);
    }
    // Undo returns to the previous run, and no earlier run is lost.
    tab.act(0, "the last one");
    while tab.state.session().expect("a run").history.can_undo() {
        play(&mut tab.state, &[Request::Playback(Playback::Undo)]);
    }
    play(&mut tab.state, &[Request::Playback(Playback::Undo)]);
    tab.save(&mut stored);
    assert_eq!(names(&stored), ["run 0", "run 1", "run 2", "run 3", "run 4", "run 5"]);
    assert!(stored.contains("#/lesson/duel/"), "{stored}");
}

/// After navigating away and back, the stored runs of a page are merged into one tree.
#[test]
fn replaced_run_becomes_a_branch_on_return() {
    let mut tab = Tab::open("");
    tab.act(0, "mine");
    let Route::Sandbox(setup) = first_sandbox() else { panic!("a sandbox") };
    play(&mut tab.state, &[Request::Simulation(Simulation::Rebuild(setup))]);
    tab.act(1, "new");
    play(
        &mut tab.state,
        &[
            Request::Navigation(Navigation::Go(Route::HOME)),
            Request::Navigation(Navigation::Go(first_sandbox())),
        ],
    );
    let history = &tab.state.session().expect("a run").history;
    assert_eq!(history.names().map(|(_, name)| name).collect::<Vec<_>>(), ["new", "mine"]);
    assert_eq!(history.name(history.cursor()), Some("new"), "the cursor is restored");
}

#[test]
fn reload_returns_to_this_tabs_branch_although_another_tab_saved_later() {
    let (mut ours, mut other) = (at(first_sandbox()), at(first_sandbox()));
    play(
        &mut ours,
        &[
            Request::Simulation(Simulation::Choose(1)),
            Request::Playback(Playback::Step),
            Request::Playback(Playback::Step),
        ],
    );
    play(
        &mut other,
        &[Request::Simulation(Simulation::Choose(1)), Request::Simulation(Simulation::Choose(4))],
    );
    let stored = merge_changed(&other.to_save().expect("a run"), "", &ours.to_save().expect("a run"));
    let mut next = next_visit(&stored, ours.route());
    next.restore_open_run(&ours.tab_state());
    assert_eq!(shape(&next), (5, 2, 3));
}
