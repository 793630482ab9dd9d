//! The texts of rules, which the page fetches: what is in each, when it is wanted, and what happens if it does not come.

use paxoscope::app::{Action, AppState, CheckAction, Later, Problem, Progress, Shelf, TimeChange, TimeTab};
use paxoscope::check::properties;
use paxoscope::lesson::{Item, index, library, starts};
use paxoscope::protocol::{Rule, Setup, synod};
use paxoscope::share::{Route, parse_route};
use paxoscope::text::{Chapter, code_lines, has, is_in_page};

fn sandbox(key: &str) -> Setup {
    Setup::usual(key).expect("a construction")
}

/// A lesson about Paxos, of which all is here but the texts of rules.
fn lesson() -> AppState {
    let mut state = AppState { shelf: Shelf::full(), ..AppState::new(Progress::default()) };
    state.reduce(Action::Go(parse_route("#/lesson/two-proposers/3").expect("a lesson")));
    assert_eq!((state.wanted_rules(), state.lacks_rules()), (None, false));
    state
}

fn visit(setup: Setup) -> AppState {
    let mut state = AppState::new(Progress::default());
    if matches!(setup, Setup::Synod(_)) {
        state.lack_rest();
    }
    assert_eq!(state.wanted_rules(), None, "the catalogue needs none");
    state.reduce(Action::Go(Route::Sandbox(setup)));
    state
}

/// The text that is wanted comes, and is another one if that is given.
fn receive(state: &mut AppState, other: Option<&str>) {
    let chapter = state.wanted_rules().expect("a text is wanted");
    state.reduce(Action::ReceiveRules(chapter, Some(other.unwrap_or(chapter.text()).to_owned())));
}

/// The text that is wanted can't be had.
fn lose(state: &mut AppState) {
    let chapter = state.wanted_rules().expect("a text is wanted");
    state.reduce(Action::ReceiveRules(chapter, None));
}

/// A page that shows a run has said that all its rules are there: of Paxos because they are in the page.
#[test]
fn the_page_itself_has_the_rules_of_paxos_and_the_text_those_of_all_others() {
    for rule in Rule::keys() {
        let is_of_paxos = synod::Rule::KEYS.contains(&rule);
        for key in [format!("rule-{rule}"), format!("source-{rule}")] {
            assert!(has(&key), "{key}");
            assert_eq!(is_in_page(&key), is_of_paxos, "{key} stands in the wrong folder");
        }
    }
}

#[test]
fn only_runs_of_other_constructions_wait_for_a_text() {
    for key in Setup::KEYS {
        let mut state = visit(sandbox(key));
        let needed = (!matches!(sandbox(key), Setup::Synod(_))).then_some(Chapter::Runs);
        assert_eq!((state.wanted_rules(), state.lacks_rules()), (needed, needed.is_some()), "{key}");
        while state.wanted_rules().is_some() {
            receive(&mut state, None);
        }
        assert_eq!((state.wanted_rules(), state.lacks_rules()), (None, false), "{key}");
        assert_eq!((state.rules.has(Chapter::Runs), state.problem), (needed.is_some(), None));
    }
}

/// It tells what each rung changes in the pseudo-code, but no run.
#[test]
fn the_ladder_waits_for_the_text_of_its_rungs_alone() {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(Route::Ladder));
    assert_eq!((state.wanted_rules(), state.lacks_rules()), (Some(Chapter::Code), true));
    receive(&mut state, None);
    assert_eq!((state.wanted_rules(), state.lacks_rules()), (None, false));
}

/// Beside a run of Paxos, whoever looks at the settings is told them.
#[test]
fn settings_have_their_text_fetched() {
    let mut state = visit(sandbox("synod"));
    state.reduce(Action::FetchExtras);
    assert_eq!(state.wanted_rules(), None, "nothing could be shown yet");
    state.reduce(Action::ReceivePart(Later::Extras, true));
    assert_eq!((state.wanted_rules(), state.lacks_rules()), (Some(Chapter::Runs), false));
    lose(&mut state);
    assert_eq!((state.wanted_rules(), &state.problem), (Some(Chapter::Code), &Some(Problem::NoRules)));
    receive(&mut state, None);
    assert_eq!(state.wanted_rules(), None, "it has been said");
    state.reduce(Action::Close);
    receive(&mut state, None);
    assert_eq!((state.rules.has(Chapter::Runs), state.wanted_rules()), (true, None));
}

#[test]
fn a_run_of_paxos_fetches_a_text_when_it_is_to_be_shown() {
    let show = |tab| Action::Time(TimeChange::Show(tab));
    for (action, chapter) in [
        (show(TimeTab::Rules), Chapter::Code),
        (show(TimeTab::Spec), Chapter::Experiments),
        (Action::Check(CheckAction::Open), Chapter::Experiments),
    ] {
        let mut state = lesson();
        state.reduce(action.clone());
        assert_eq!((state.wanted_rules(), state.lacks_rules()), (Some(chapter), false), "{action:?}");
    }
}

#[test]
fn a_text_that_does_not_come_is_a_problem_only_where_it_is_needed() {
    for text in [None, Some("00000000\n[synod]"), Some("<!doctype html>")] {
        let lose = |state: &mut AppState| match text {
            None => lose(state),
            other => receive(state, other),
        };
        let mut paxos = lesson();
        paxos.reduce(Action::Time(TimeChange::Show(TimeTab::Rules)));
        paxos.reduce(Action::Time(TimeChange::Toggle));
        paxos.reduce(Action::ReceiveRules(Chapter::Code, None));
        assert_eq!((paxos.wanted_rules(), &paxos.problem), (None, &None), "nobody looks at it any more");
        paxos.reduce(Action::Time(TimeChange::Toggle));
        assert_eq!(paxos.wanted_rules(), Some(Chapter::Code), "the pseudo-code is to be shown");
        lose(&mut paxos);
        assert_eq!(paxos.problem, Some(Problem::NoRules));
        assert_eq!(paxos.wanted_rules(), None, "it has been said");

        let mut commit = visit(sandbox("two-phase-commit"));
        lose(&mut commit);
        assert_eq!(commit.problem, Some(Problem::NoRules));
        assert!(commit.lacks_rules());
        commit.reduce(Action::Close);
        assert_eq!(commit.wanted_rules(), Some(Chapter::Runs), "whoever goes on tries again");
    }
}

#[test]
fn the_texts_have_the_code_without_its_comments_and_the_specification() {
    assert!(code_lines().all(|line| !line.starts_with('#')));
    for head in ["[attempt-1]", "[paxos]", "[tla]"] {
        assert_eq!(code_lines().filter(|line| line.starts_with(head)).count(), 1, "{head}");
    }
}

/// The catalogue marks what fails at the end of a lesson, before any text has come.
#[test]
fn the_page_itself_names_every_property_that_the_catalogue_mentions() {
    let fails = index().chain(starts()).flat_map(|entry| entry.fails());
    let missing: Vec<&str> = fails.filter(|key| !is_in_page(&format!("property-{key}"))).collect();
    assert_eq!(missing, Vec::<&str>::new());
}

/// Attempt 4 is Paxos as well, with roles together and properties of its own.
#[test]
fn the_page_itself_says_how_paxos_can_break() {
    for setup in Setup::KEYS.into_iter().map(sandbox).filter(|setup| matches!(setup, Setup::Synod(_))) {
        for property in properties(&setup) {
            let key = format!("broken-{}", property.key());
            assert!(is_in_page(&key), "{key}");
        }
    }
}

#[test]
fn the_page_itself_names_the_settings_of_paxos_and_the_text_those_of_all_others() {
    for key in ["cluster-numbers", "option-numbers-pairs", "cluster-servers", "cluster-switch-adoption"] {
        assert!(is_in_page(key), "{key}");
    }
    for key in
        ["cluster-window", "option-office-by-hand", "cluster-takeover", "cluster-vote", "help-kind-vote"]
    {
        assert!(has(key) && !is_in_page(key), "{key}");
    }
}

/// Whoever answers wrongly is told which rule or setting would have to be another one, where no form of settings is.
#[test]
fn lessons_name_settings_that_are_known_where_they_are_read() {
    let is_in = |chapter: Chapter, key: &str| {
        let mut entries = chapter.text().split('\0');
        entries.any(|entry| entry.strip_prefix(key).is_some_and(|rest| rest.starts_with(char::is_control)))
    };
    assert!(is_in(Chapter::Code, "cluster-apply") && !is_in(Chapter::Runs, "cluster-apply"), "none is found");
    // A lesson of one's own may set the sizes of quorums.
    let mut named = ["promise-quorum", "accept-quorum"].map(|key| (true, key.to_owned())).to_vec();
    for setup in Setup::KEYS.into_iter().map(sandbox) {
        let cluster = setup.cluster();
        let keys = cluster.rules().into_iter().chain(cluster.settings()).map(|(key, _)| key);
        let asked = keys.filter(|key| !cluster.options(key).is_empty());
        named.extend(asked.map(|key| (matches!(setup, Setup::Synod(_)), key.to_owned())));
    }
    for lesson in library().iter() {
        let items = lesson.parts.iter().flat_map(|part| &part.items);
        let questions =
            items.filter_map(|item| if let Item::Ask(question) = item { Some(question) } else { None });
        let changes =
            questions.flat_map(|question| &question.choices).map(|choice| &choice.consequence.change);
        let keys = changes.filter_map(|change| change.split_once(' ')).map(|(key, _)| key.to_owned());
        named.extend(keys.map(|key| (matches!(*lesson.setup, Setup::Synod(_)), key)));
    }
    let is_known =
        |of_paxos: bool, words: &str| is_in_page(words) || (!of_paxos && is_in(Chapter::Runs, words));
    named.retain(|(of_paxos, key)| {
        !["cluster", "cluster-switch"].iter().any(|kind| is_known(*of_paxos, &format!("{kind}-{key}")))
    });
    assert_eq!(named, Vec::new());
}

/// What is said of a run of another construction waits with its rules; of Paxos, nothing does.
#[test]
fn what_is_said_of_other_constructions_only_is_in_the_text() {
    for key in
        ["verdict-loop-same", "event-begin", "field-balance", "timer-heartbeat", "leaders", "decided-both"]
    {
        assert!(has(key) && !is_in_page(key), "{key}");
    }
    let fields =
        ["promised", "accepted", "learned", "promises", "number", "phase"].map(|key| format!("field-{key}"));
    for key in fields.iter().map(String::as_str).chain(["broken-agreement", "notice-chosen"]) {
        assert!(is_in_page(key), "{key}");
    }
}
