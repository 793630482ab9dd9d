//! The runs that the browser keeps: what would be lost is kept, what is kept comes back.

use paxoscope::app::{Action, AppState, Progress, RunsAction, first_sandbox, merge_changed, merge_runs};
use paxoscope::protocol::{NodeId, Setup};
use paxoscope::share::{Route, escaped, parse_route};
use paxoscope::sim::Event;

fn at(route: Route) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(route));
    state
}

fn play(state: &mut AppState, actions: &[Action]) {
    for action in actions {
        state.reduce(action.clone());
        assert_eq!(state.problem, None, "{action:?}");
    }
}

/// The next visit of somebody whose browser kept this.
fn next_visit(saved: &str, route: Route) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.take_up(saved);
    state.reduce(Action::Go(route));
    state
}

#[test]
fn a_run_comes_back_with_its_branches_and_names() {
    let mut state = at(first_sandbox());
    assert_eq!(state.to_save(), None, "nothing has happened yet");
    play(&mut state, &[Action::Choose(1), Action::Step, Action::Back, Action::Choose(4)]);
    let saved = state.to_save().expect("something to lose");
    let (before, after) = (state, next_visit(&saved, first_sandbox()));
    let (was, is) = (&before.session().expect("a run").history, &after.session().expect("a run").history);
    assert_eq!((is.len(), is.cursor(), is.line()), (was.len(), was.cursor(), was.line()));
    assert_eq!(is.world(), was.world());
}

#[test]
fn a_lessons_side_way_comes_back_and_its_own_steps_are_not_kept() {
    let lesson = || Route::Lesson { slug: "duel".to_owned(), stop: 3 };
    let mut state = at(lesson());
    assert_eq!(state.to_save(), None, "the lesson has its steps itself");
    let drop = state.session().expect("a run").history.world().in_flight()[0].id;
    play(&mut state, &[Action::Do(Event::Drop(drop))]);
    let saved = state.to_save().expect("the side way");
    let after = next_visit(&saved, lesson());
    assert_eq!(after.session().expect("a run").history.len(), state.session().expect("a run").history.len());
}

/// Earlier versions of the page wrote into the address what goes without saying.
#[test]
fn a_run_that_was_kept_under_a_longer_address_comes_back() {
    let route = Route::Sandbox(Setup::usual("attempt-2").expect("a construction"));
    let mut state = at(route.clone());
    play(&mut state, &[Action::Step, Action::Step]);
    let saved = state.to_save().expect("something to lose");
    let servers = state.session().expect("a run").history.world().setup().cluster().settings()[0].1.clone();
    let longer = saved.replacen("attempt-2", &format!("attempt-2&servers={}", escaped(&servers)), 1);
    let after = next_visit(&longer, route);
    assert_eq!(after.session().expect("a run").history.position(), 2);
}

/// To look at somebody's run must not cost one's own.
#[test]
fn a_link_that_is_only_looked_at_is_not_kept() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Action::Choose(1), Action::Step]);
    let link = state.session().expect("a run").link().expect("short");
    let mut friend = at(parse_route(&link).expect("a link"));
    play(&mut friend, &[Action::Back, Action::Step]);
    assert_eq!(friend.to_save(), None);
    play(&mut friend, &[Action::Step]);
    assert!(friend.to_save().is_some(), "now it is a run of one's own");
}

/// Runs that were left one after the other, and where they were left.
fn several() -> (AppState, Vec<(Route, usize)>) {
    let mut state = at(first_sandbox());
    let mut left = Vec::new();
    let places =
        ["#/sandbox?acceptors=5", "#/lesson/duel/3", "#/explore/two-proposers/4", "#/start/duel-begins"];
    for place in [first_sandbox()].into_iter().chain(places.map(|hash| parse_route(hash).expect("a place"))) {
        play(&mut state, &[Action::Go(place.clone())]);
        let crash = Event::Crash(
            state.session().expect("a run").history.world().setup().nodes().next().expect("a node"),
        );
        play(&mut state, &[Action::Do(crash)]);
        left.push((place, state.session().expect("a run").history.len()));
    }
    (state, left)
}

#[test]
fn the_last_runs_come_back_to_their_pages() {
    let (state, left) = several();
    let saved = state.to_save().expect("something to lose");
    for (place, moments) in left {
        let state = next_visit(&saved, place.clone());
        assert_eq!(state.session().expect("a run").history.len(), moments, "{place:?}");
    }
    let later = next_visit(&saved, Route::Home);
    assert_eq!(
        later.kept.latest_run().map(|(route, _)| route),
        Some(state.route()),
        "home offers the latest"
    );
    assert_eq!(later.to_save(), Some(saved), "whoever only looks in changes nothing");
}

/// A lesson that was read last must not hide the run in the sandbox.
#[test]
fn home_offers_the_run_in_the_sandbox_though_a_lesson_came_after_it() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Action::Choose(1), Action::Go(Route::Lesson { slug: "duel".to_owned(), stop: 3 })]);
    let drop = state.session().expect("a run").history.world().in_flight()[0].id;
    play(&mut state, &[Action::Do(Event::Drop(drop))]);
    let later = next_visit(&state.to_save().expect("two runs"), Route::Home);
    assert_eq!(later.kept.latest_run(), Some((first_sandbox(), 1)));
}

#[test]
fn a_new_cluster_leaves_the_run_before_it() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Action::Choose(1), Action::Step]);
    let Route::Sandbox(other) = parse_route("#/sandbox?acceptors=5").expect("a cluster") else {
        panic!("a sandbox")
    };
    play(&mut state, &[Action::Rebuild(other), Action::Choose(1)]);
    let later = next_visit(&state.to_save().expect("two runs"), first_sandbox());
    assert_eq!(later.session().expect("a run").history.len(), 3);
}

#[test]
fn a_link_that_was_played_on_comes_back_beside_ones_own_run() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Action::Choose(1), Action::Step]);
    let link = parse_route(&state.session().expect("a run").link().expect("short")).expect("a link");
    play(&mut state, &[Action::Step, Action::Go(link.clone()), Action::Step, Action::Step, Action::Step]);
    let saved = state.to_save().expect("two runs");
    for (place, moments) in [(first_sandbox(), 4), (link, 6)] {
        assert_eq!(next_visit(&saved, place).session().expect("a run").history.len(), moments);
    }
}

#[test]
fn runs_are_put_together_within_limits() {
    assert_eq!(merge_runs("#/a\n1\n\n#/b\n2", "#/b\n2\n\n#/c\n4"), "#/a\n1\n\n#/b\n2\n\n#/c\n4");
    assert_eq!(merge_runs("#/b\n2", "#/b\n3"), "#/b\n2\n\n#/b\n3", "two runs of one page");
    assert_eq!(merge_runs("", "#/a\n1"), "#/a\n1");
    let many: Vec<String> = (0..20).map(|page| format!("#/{page}\n1")).collect();
    assert_eq!(merge_runs(&many.join("\n\n"), "").matches('#').count(), 8);
    let large = format!("#/large\n{}", "1".repeat(2_000_000));
    assert_eq!(merge_runs(&large, "#/a\n1"), large, "the latest is kept in any case");
    assert_eq!(merge_runs("#/a\n1", &large), "#/a\n1");
}

#[test]
fn what_cannot_be_read_is_left_alone() {
    for saved in ["", "#/sandbox", "#/sandbox\n{}", "nowhere\n{\"paxoscope\":1}", "#/lesson/duel/999\n{}"] {
        let state = next_visit(saved, first_sandbox());
        assert!(state.problem.is_none() && state.session().expect("a run").history.is_empty(), "{saved}");
    }
}

/// Two tabs: this one kept its sandbox, the other went on with that, and here something else was done since.
#[test]
fn what_another_tab_went_on_with_stays() {
    let (last, kept) = ("#/sandbox\nold", "#/sandbox\nnew");
    assert_eq!(merge_changed(last, last, kept), kept);
    assert_eq!(merge_changed("#/b\n1\n\n#/sandbox\nold", last, kept), "#/b\n1\n\n#/sandbox\nnew");
    assert_eq!(
        merge_changed("#/sandbox\nmore", last, kept),
        "#/sandbox\nmore\n\n#/sandbox\nnew",
        "both went on"
    );
}

/// For slides: the link leads to the same moment however often it was opened and gone on from.
#[test]
fn a_link_leads_to_its_own_moment_again() {
    let mut state = at(first_sandbox());
    play(&mut state, &[Action::Choose(1), Action::Step]);
    let link = state.session().expect("a run").link().expect("short");
    let mut rehearsal = at(parse_route(&link).expect("a link"));
    play(&mut rehearsal, &[Action::Step, Action::Step]);
    let saved = rehearsal.to_save().expect("two steps");
    let again = next_visit(&saved, parse_route(&link).expect("a link"));
    let (then, now) =
        (&rehearsal.session().expect("a run").history, &again.session().expect("a run").history);
    assert_eq!((now.position(), now.line().len()), (2, 3));
    assert_eq!(now.len(), then.len(), "what was done stays, beside the line");
}

/// A tab of a browser.
struct Tab {
    state: AppState,
    last: String,
}

impl Tab {
    /// Opens the sandbox.
    fn open(kept: &str) -> Tab {
        Tab { state: next_visit(kept, first_sandbox()), last: kept.to_owned() }
    }

    /// A step of its own, with a name.
    fn act(&mut self, node: u8, name: &str) {
        play(&mut self.state, &[Action::First, Action::Do(Event::Crash(NodeId(node)))]);
        let here = self.state.session().expect("a run").history.cursor();
        play(&mut self.state, &[Action::Runs(RunsAction::Name(here, name.to_owned()))]);
    }

    fn save(&mut self, kept: &mut String) {
        let runs = self.state.to_save().expect("something to lose");
        *kept = merge_changed(&runs, &self.last, kept);
        self.last = runs;
    }
}

/// The names of all moments in the sandbox on the next visit.
fn names(kept: &str) -> Vec<String> {
    let later = next_visit(kept, first_sandbox());
    let mut names: Vec<String> =
        later.session().expect("a run").history.names().map(|(_, name)| name.to_owned()).collect();
    names.sort();
    names
}

#[test]
fn two_tabs_with_one_cluster_lose_nothing() {
    let mut kept = String::new();
    let mut first = Tab::open(&kept);
    first.act(0, "a");
    first.save(&mut kept);
    let mut second = Tab::open(&kept);
    for turn in 1..=9 {
        first.act(turn % 6, &format!("first {turn}"));
        first.save(&mut kept);
        second.act(turn % 6, &format!("second {turn}"));
        second.save(&mut kept);
        assert_eq!(kept.matches('#').count(), 2, "a run for each tab, however often it is kept");
    }
    let mut third = Tab::open(&kept);
    play(&mut third.state, &[Action::Step]);
    third.save(&mut kept);
    assert_eq!(kept.matches('#').count(), 1, "and one when they are closed");
    let found = names(&kept);
    // Both have named the same moments.
    assert_eq!(found.len(), 6);
    for name in ["first 9", "second 9", "first 4", "second 4"] {
        assert!(found.iter().any(|names| names.split(" / ").any(|other| other == name)), "{name}: {found:?}");
    }
}

#[test]
fn a_hundred_new_runs_of_one_cluster_lose_nothing_and_leave_room_for_others() {
    let mut kept = String::new();
    let mut tab = Tab::open(&kept);
    play(&mut tab.state, &[Action::Go(Route::Lesson { slug: "duel".to_owned(), stop: 3 })]);
    play(&mut tab.state, &[Action::Do(Event::Crash(NodeId(0))), Action::Go(first_sandbox())]);
    for turn in 0..6 {
        tab.act(turn, &format!("run {turn}"));
        tab.save(&mut kept);
        let Route::Sandbox(setup) = first_sandbox() else { panic!("a sandbox") };
        play(&mut tab.state, &[Action::Rebuild(setup)]);
    }
    // Undo leads back to the run before, and what that leaves is not lost either.
    tab.act(0, "the last one");
    while tab.state.session().expect("a run").history.can_undo() {
        play(&mut tab.state, &[Action::Undo]);
    }
    play(&mut tab.state, &[Action::Undo]);
    tab.save(&mut kept);
    assert_eq!(names(&kept), ["run 0", "run 1", "run 2", "run 3", "run 4", "run 5"]);
    assert!(kept.contains("#/lesson/duel/"), "{kept}");
}

/// Going away and coming back shows what is kept of a place as one tree.
#[test]
fn a_run_whose_place_was_taken_is_a_branch_when_somebody_comes_back() {
    let mut tab = Tab::open("");
    tab.act(0, "mine");
    let Route::Sandbox(setup) = first_sandbox() else { panic!("a sandbox") };
    play(&mut tab.state, &[Action::Rebuild(setup)]);
    tab.act(1, "new");
    play(&mut tab.state, &[Action::Go(Route::Home), Action::Go(first_sandbox())]);
    let history = &tab.state.session().expect("a run").history;
    assert_eq!(history.names().map(|(_, name)| name).collect::<Vec<_>>(), ["new", "mine"]);
    assert_eq!(history.name(history.cursor()), Some("new"), "one is where one was");
}
