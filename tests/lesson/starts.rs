//! Scenarios: their expectations hold, they open at their last step with their history, and runs from them are stored.

use app::{AppState, Jump, Navigation, Page, Playback, Problem, Progress, Route, Section, Simulation};
use paxoscope::check::{judge, properties};
use paxoscope::lesson::{Catalogue, report, scenario_sources, start_library};
use paxoscope::{scene, text};

fn start(slug: &str) -> Route {
    Route::Start { slug: slug.to_owned() }
}

/// Returns the state of a new visit to a scenario.
fn at(slug: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(start(slug)));
    assert_eq!(state.problem, None, "{slug}");
    state
}

#[test]
fn built_in_scenarios_pass() {
    let report = report::check_starts(&scenario_sources());
    assert_eq!(report.text, "44 starts, 593 steps, 130 expectations: all hold");
    assert!(report.holds);
}

#[test]
fn malformed_scenario_is_reported() {
    let head = "---\ntitle: T\nsummary: S\nproposers: A\nacceptors: top\n---\n";
    let run = "```run\ncrash top\n```\n";
    let asks = "```ask\nIs it?\n+ yes\n- no\n= So.\n```\n";
    for body in [
        "## P\n\nonly prose\n".to_owned(),
        format!("## P\n{run}"),
        format!("## P\nx\n{run}## Q\n"),
        format!("## P\nx\n{run}{asks}"),
    ] {
        let report = report::check_starts(&[("odd.md", &format!("{head}{body}"))]);
        assert!(
            !report.holds && report.text.starts_with("odd.md: a scenario must have exactly one part"),
            "{}",
            report.text
        );
    }
    assert!(report::check_starts(&[("fine.md", &format!("{head}## P\nx\n{run}"))]).holds);
}

#[test]
fn index_matches_the_parsed_scenarios() {
    let library = start_library();
    let parsed: Vec<_> = library
        .iter()
        .map(|start| (start.slug.as_str(), start.title.as_str(), start.summary.as_str()))
        .collect();
    let listed: Vec<_> =
        Catalogue::default().scenarios().map(|entry| (entry.slug, entry.title, entry.summary)).collect();
    assert_eq!(listed, parsed);
    assert!(listed.len() >= 24);
    for entry in Catalogue::default().scenarios() {
        assert!(text::has(&format!("starts-{}", entry.chapter)), "{}", entry.chapter);
        assert_eq!(Catalogue::default().find(entry.slug), Some(entry));
    }
}

#[test]
fn scenario_opens_at_its_last_step_and_back_shows_its_history() {
    for lesson in start_library().iter() {
        let mut state = at(&lesson.slug);
        assert_eq!(state.page.route(), start(&lesson.slug));
        assert_eq!(state.page.route().to_string().parse::<Route>(), Ok(state.page.route()));
        let history = &state.session().expect("a run").history;
        let steps = history.len() - 1;
        assert_eq!((history.position(), history.line().len()), (steps, steps + 1), "{}", lesson.slug);
        state.handle(Jump::Back);
        assert_eq!(state.session().expect("a run").history.position(), steps - 1);
        state.handle(Jump::First);
        assert_eq!(state.session().expect("a run").history.position(), 0);
        assert_eq!(state.to_save(), None, "an unmodified scenario is not stored");
        assert_eq!(state.page.route(), start(&lesson.slug));
    }
}

/// The catalogue's marks must match the simulator's verdict on the final state.
#[test]
fn properties_violated_at_the_end_of_a_scenario_are_marked() {
    for entry in Catalogue::default().scenarios() {
        let state = at(entry.slug);
        let world = state.session().expect("a run").history.world().clone();
        let broken: Vec<&str> = properties(world.setup())
            .iter()
            .filter(|property| !judge(**property, &world).holds())
            .map(|property| property.key())
            .collect();
        assert_eq!(entry.fails().collect::<Vec<_>>(), broken, "{}", entry.slug);
    }
}

#[test]
fn standstill_is_explained() {
    let why = |slug: &str| {
        let state = at(slug);
        let standstill = scene::safety(&state.session().expect("a run").view()).standstill;
        standstill.map(|standstill| (standstill.short, standstill.words))
    };
    let (short, detail) = why("majority-crash").expect("a standstill");
    assert_eq!(short, "2 of 5 up, 3 needed");
    assert!(detail.starts_with("Only 2 of 5 acceptors are up (3 needed)"), "{detail}");
    let (short, detail) = why("partition-3-3-3").expect("a standstill");
    assert_eq!(short, "3 of 9 reachable, 5 needed");
    assert!(detail.starts_with("No proposer can reach more than 3 of 9"), "{detail}");
    assert_eq!(why("even-cluster").expect("a standstill").0, "2 of 4 reachable, 3 needed");
    assert_eq!(why("single-acceptor").expect("a standstill").0, "0 of 1 up, 1 needed");
    for slug in ["minority-crash", "minority-island", "stale-leader-returns", "nine-four-down"] {
        assert_eq!(why(slug), None, "{slug}");
    }
    let mut state = at("leader-dies-before");
    let b = state.session().expect("a run").history.world().setup().node_named("B").expect("B");
    state.handle(Simulation::Do(paxoscope::sim::Event::Crash(b)));
    let standstill = scene::safety(&state.session().expect("a run").view()).standstill.expect("a standstill");
    assert_eq!(standstill.short, "no proposer is up");
}

#[test]
fn run_continued_from_a_scenario_is_stored_and_restored() {
    let mut state = at("lost-success");
    state.handle(Playback::Step);
    let saved = state.to_save().expect("a run to store");
    let mut later = AppState::new(Progress::default());
    later.take_up(&saved);
    assert_eq!(later.kept.latest_run().map(|(route, _)| route), Some(start("lost-success")));
    later.handle(Navigation::Go(start("lost-success")));
    assert_eq!(later.to_save(), Some(saved.clone()));
    // A stored run with different first steps is discarded, because the scenario has changed since.
    let mut other = AppState::new(Progress::default());
    other.take_up(&saved.replace("lost-success", "two-routes"));
    assert_eq!(other.kept.latest_run(), None);
}

#[test]
fn unmodified_scenario_is_not_offered_for_resuming() {
    let mut state = at("duel-begins");
    state.handle(Navigation::Go(Route::HOME));
    assert_eq!(state.kept.latest_run(), None);
    state.handle(Navigation::Go(start("duel-begins")));
    state.handle(Playback::Step);
    state.handle(Navigation::Go(Route::HOME));
    assert_eq!(state.kept.latest_run().map(|(route, _)| route), Some(start("duel-begins")));
}

#[test]
fn changing_the_cluster_leaves_the_scenario_and_undo_restores_it() {
    let mut state = at("duel-begins");
    let setup = (**state.session().expect("a run").history.world().setup()).clone();
    state.handle(Simulation::Rebuild(setup.clone()));
    assert_eq!(state.page.route(), Route::Sandbox(setup));
    state.handle(Playback::Undo);
    assert_eq!(state.page.route(), start("duel-begins"));
}

#[test]
fn unknown_scenario_is_reported() {
    let mut state = AppState::new(Progress::default());
    for slug in ["nowhere", "duel"] {
        state.handle(Navigation::Go(start(slug)));
        assert_eq!(state.problem, Some(Problem::NoSuchStart(slug.to_owned())));
        assert!(state.problem.as_ref().is_some_and(Problem::is_about_address));
    }
    state.handle(Navigation::Go(Route::Lesson { slug: "duel-begins".to_owned(), stop: 0 }));
    assert_eq!(state.problem, Some(Problem::NoSuchLesson("duel-begins".to_owned())));
    assert!(matches!(state.page, Page::Section(Section::Front)));
}
