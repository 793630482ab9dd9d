//! Tests the generated questions about the next step: the correct answer matches the simulator, and the others do not.

use crate::common::search::synod_experiments;
use app::{
    AppState, Jump, Navigation, Playback, Problem, Progress, Quiz, Request, Route, Simulation, ViewChange,
};
use paxoscope::lesson::{library, run};
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::scene::{Prediction, Target, prediction, rule_name};
use paxoscope::sim::{Event, History};
use std::rc::Rc;

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

/// Returns the questions generated for the steps of a lesson, in its deck's notation.
fn questions_in(slug: &str) -> Vec<Prediction> {
    let mut state = opened(&format!("#/lesson/{slug}/0"));
    state.handle(app::LayoutChange::ToggleTerms);
    let mut all = Vec::new();
    let length = state.session().expect("a run").history.line().len();
    for _ in 0..length * 2 {
        let session = state.session().expect("a run");
        let event = session.next_event();
        all.extend(event.and_then(|event| prediction(&session.history, session.terms, &event)));
        state.handle(Playback::Step);
    }
    all
}

fn answer_texts(asked: &Prediction) -> Vec<&str> {
    asked.answers.iter().map(|answer| answer.words.as_str()).collect()
}

/// An answer that ignores a rule warns of the consequence exactly if the model checker finds a violation without that
/// rule.
#[test]
fn answer_that_ignores_a_safety_rule_explains_the_violation_in_ci() {
    let warnings = |option: &str| {
        let mut found = Vec::new();
        for slug in ["duel", "two-proposers", "phase-two"] {
            let answers = questions_in(slug).into_iter().flat_map(|asked| asked.answers);
            found.extend(answers.filter_map(|answer| {
                let setup = answer.setup?;
                let rules = setup.cluster().rules();
                rules.iter().any(|(_, now)| now == option).then(|| answer.missed.contains("different values"))
            }));
        }
        found
    };
    let mut tried = 0;
    for experiment in synod_experiments().filter(|experiment| !experiment.shares_numbers) {
        let [(rule, option)] = experiment.settings else { continue };
        // A forgotten ballot violates safety only if an old message is duplicated.
        if Config::rule_options(rule).is_empty() || experiment.key == "forgotten-unrepeated" {
            continue;
        }
        let warnings = warnings(option);
        tried += usize::from(!warnings.is_empty());
        assert!(
            warnings.iter().all(|warns| *warns == experiment.breaks.is_some()),
            "{}: {warnings:?}",
            experiment.key
        );
    }
    assert!(tried > 2, "{tried} rules were missed");
}

#[test]
fn questions_have_one_correct_answer_and_explained_wrong_ones() {
    for slug in ["duel", "two-proposers", "phase-two", "pmmc-phases", "multi-paxos", "paxos-commit", "bank"] {
        let all = questions_in(slug);
        assert!(!all.is_empty(), "{slug}");
        for asked in all {
            assert!((2..=4).contains(&asked.answers.len()), "{slug}: {asked:?}");
            assert!(!asked.question.is_empty() && !asked.why.is_empty(), "{slug}: {asked:?}");
            for (index, answer) in asked.answers.iter().enumerate() {
                assert_eq!(answer.missed.is_empty(), index == asked.right, "{slug}: {asked:?}");
                let others = asked.answers.iter().filter(|other| other.words == answer.words).count();
                assert_eq!(others, 1, "{slug}: {asked:?}");
                assert!(!answer.words.contains("{$") && !answer.missed.contains("{$"), "{answer:?}");
            }
        }
    }
}

/// Even when no rule can be missed, "nothing" is not the only wrong answer: one omits part of the outcome.
#[test]
fn partial_outcome_is_a_wrong_answer() {
    let missed = "It does more than that.";
    for (slug, half) in [
        ("attempt-1", "sends Accepted Withdraw $20 to S₁"),
        ("two-phase-commit", "log becomes READY; sends vote yes to C"),
    ] {
        let all = questions_in(slug);
        let answers = || all.iter().flat_map(|asked| &asked.answers);
        assert!(answers().any(|answer| answer.words == half && answer.missed == missed), "{slug}");
        assert!(answers().any(|answer| answer.words.ends_with(half) && answer.missed.is_empty()), "{slug}");
    }
}

/// When a step has a single effect, the node's possible next steps supply further wrong answers.
#[test]
fn later_step_is_a_wrong_answer() {
    for slug in ["multi-paxos", "await-commit"] {
        let all = questions_in(slug);
        let poor: Vec<_> = all.iter().filter(|asked| asked.answers.len() < 3).map(answer_texts).collect();
        assert!(!all.is_empty() && poor.is_empty(), "{slug}: {poor:?}");
    }
}

#[test]
fn no_question_is_generated_where_the_lesson_has_one() {
    let mut state = opened("#/lesson/two-proposers/20");
    state.handle(Quiz::TogglePrediction);
    assert_eq!((state.guess, state.problem), (None, None));
}

/// Future steps are drawn faintly, but must not reveal the answer to an upcoming question.
#[test]
fn preview_stops_at_the_next_open_question() {
    let (mut state, mut asked) = (opened("#/lesson/two-proposers/0"), opened("#/lesson/two-proposers/0"));
    while !asked.keeps_secret() {
        asked.handle(Playback::Step);
    }
    let events = asked.session().expect("a run").history.position();
    assert!(events > 10);
    assert_eq!([state.open_until(), asked.open_until()], [events; 2]);
    asked.handle(Simulation::Choose(1));
    assert!(asked.open_until() > events, "the question has been answered");
    state.handle(Jump::Last);
    assert_eq!(state.open_until(), usize::MAX, "no questions remain");
}

/// Changes are relative to the current state. `mid` has already promised (9,B), so an answer that says it "becomes
/// (9,B)" would be true but marked wrong.
#[test]
fn wrong_answers_do_not_describe_the_current_state() {
    for (slug, step) in [("two-proposers", 28), ("two-proposers", 18)] {
        let state = opened(&format!("#/lesson/{slug}/{step}"));
        let session = state.session().expect("a run");
        let event = session.next_event().expect("the lesson has a next event");
        let asked = prediction(&session.history, session.terms, &event).expect("a question");
        for answer in &asked.answers {
            let is_already_true = answer.words.contains("highest proposed becomes (9,B)");
            assert!(!is_already_true, "{answer:?}");
        }
    }
}

#[test]
fn question_on_a_late_accept_points_to_the_promise_rule() {
    let all = questions_in("duel");
    let asked =
        all.iter().find(|asked| asked.question == "What does top do with accept ((8,A), foo) from A?");
    let asked = asked.expect("the decisive message of the lesson");
    assert_eq!(asked.answers[asked.right].words, "nothing: it changes nothing and sends nothing");
    let accepts = asked.answers.iter().find(|answer| answer.words.contains("sends accepted"));
    let accepts = accepts.unwrap_or_else(|| panic!("{:?}", answer_texts(asked)));
    assert_eq!(
        accepts.missed,
        "It would do that without this rule: Keep promises. Then two learners can learn different values."
    );
    assert!(accepts.setup.is_some());
    let refuses = asked.answers.iter().find(|answer| answer.words.contains("sends reject"));
    assert!(refuses.is_some(), "{:?}", answer_texts(asked));
}

/// A student may assume a rule that the cluster has disabled.
#[test]
fn answer_that_assumes_a_disabled_rule_names_it() {
    let lesson = library().iter().find(|lesson| lesson.slug == "duel").cloned().expect("a lesson");
    let tried = run(&lesson).expect("the lesson plays").trials.swap_remove(0);
    let mut history = History::new(tried.setup);
    let mut missed = Vec::new();
    for event in &tried.events {
        let asked = prediction(&history, lesson.terms, event);
        missed.extend(asked.into_iter().flat_map(|asked| asked.answers).map(|answer| answer.missed));
        history.act(event).expect("a recorded event replays");
    }
    assert!(missed.contains(&"It would do that with this rule: Keep promises.".to_owned()), "{missed:?}");
}

#[test]
fn correct_answer_position_varies() {
    let places: Vec<usize> = questions_in("duel").iter().map(|asked| asked.right).collect();
    for place in 0..2 {
        assert!(places.contains(&place), "{places:?}");
    }
}

#[test]
fn answering_takes_the_step_and_shows_feedback_until_the_next() {
    let mut state = opened("#/lesson/duel/3");
    let before = state.session().expect("a run").history.position();
    state.handle(Quiz::TogglePrediction);
    let right = state.guess.as_ref().expect("a question").prediction.right;
    state.handle(Simulation::Choose(right + 1));
    let guess = state.guess.as_ref().expect("the answer is revealed");
    assert_eq!((guess.given, guess.is_told), (Some(right), true));
    assert_eq!(state.session().expect("a run").history.position(), before + 1);
    state.handle(Playback::Step);
    assert_eq!(state.guess, None);
}

/// A student who gives a wrong answer can watch the run under the rules that would make it correct.
#[test]
fn wrong_answer_links_to_a_run_where_it_is_correct() {
    let mut seen = 0;
    for stop in [5, 18] {
        let mut state = opened(&format!("#/lesson/duel/{stop}"));
        state.handle(Quiz::TogglePrediction);
        let Some(guess) = state.guess.clone() else { continue };
        for (choice, answer) in guess.prediction.answers.iter().enumerate() {
            let mut state = state.clone();
            state.handle(Simulation::Choose(choice + 1));
            let revealed = state.guess.as_ref().expect("the answer is revealed");
            assert!(choice != guess.prediction.right || revealed.consequence.is_none());
            let Some(address) = &revealed.consequence else { continue };
            let linked = opened(address);
            let mut follower = state.clone();
            follower.handle(Navigation::Go(address.parse::<Route>().expect("an address")));
            assert_eq!(follower.guess, None, "leaving the run closes its question");
            let history = &linked.session().expect("a run").history;
            assert_eq!(Some(history.world().setup()), answer.setup.as_ref());
            let shown = |history: &History| {
                let world = history.world();
                let fields: Vec<_> = world.setup().nodes().map(|node| world.fields(node)).collect();
                (fields, world.in_flight().to_vec())
            };
            assert_ne!(shown(history), shown(&state.session().expect("a run").history), "{}", answer.words);
            seen += 1;
        }
    }
    // One answer concerns too few promises. Two concern a late accept, which other rules would accept or reject.
    assert_eq!(seen, 3);
}

/// The following step then delivers the selected message.
#[test]
fn question_prefers_the_selected_message() {
    for answer in [Request::Playback(Playback::Step), Request::Simulation(Simulation::Choose(1))] {
        let mut state = opened("#/sandbox");
        state.handle(Simulation::Choose(1));
        let world = Rc::clone(state.session().expect("a run").history.world());
        let last = world.in_flight().last().expect("prepares are in flight").clone();
        state.handle(Quiz::TogglePrediction);
        let of_next = state.guess.take().expect("a question").prediction;
        state.handle(ViewChange::Select(Some(Target::Message(last.id))));
        state.handle(Quiz::TogglePrediction);
        let asked = Rc::clone(&state.guess.as_ref().expect("a question").prediction);
        assert_ne!(asked.event, of_next.event);
        assert_eq!(asked.event, Event::Deliver(last.id));
        assert!(asked.question.starts_with("What does A₃ do with prepare (1,A)"), "{}", asked.question);
        state.handle(answer);
        assert!(state.guess.as_ref().expect("the answer is revealed").is_told);
        let session = state.session().expect("a run");
        assert_eq!(session.history.events().last(), Some(&Event::Deliver(last.id)));
    }
}

/// A proposer's local step has no question, so the question is about an in-flight message, which the next step
/// delivers.
#[test]
fn question_falls_back_to_an_in_flight_message() {
    let mut state = opened("#/sandbox");
    for _ in 0..2 {
        let steps = state.session().expect("a run").history.world().progress();
        let own =
            steps.into_iter().find(|event| matches!(event, Event::Act(..))).expect("a proposer can prepare");
        state.handle(Simulation::Do(own));
    }
    state.handle(Jump::Back);
    assert!(matches!(state.session().expect("a run").next_event(), Some(Event::Act(..))));
    state.handle(Quiz::TogglePrediction);
    let asked = state.guess.as_ref().expect("a question").prediction.event.clone();
    assert!(matches!(asked, Event::Deliver(_)), "{asked:?}");
    state.handle(Playback::Step);
    assert_eq!(state.session().expect("a run").history.events().last(), Some(&asked));
}

#[test]
fn stepping_reveals_the_answer_and_seeking_closes_the_question() {
    let mut state = opened("#/lesson/duel/3");
    state.handle(Quiz::TogglePrediction);
    state.handle(Playback::Step);
    let guess = state.guess.as_ref().expect("the answer is revealed");
    assert_eq!((guess.given, guess.is_told), (None, true));
    state.handle(Jump::Back);
    assert_eq!(state.guess, None);
    state.handle(Quiz::TogglePrediction);
    assert!(state.guess.is_some());
    state.handle(Jump::Last);
    assert_eq!(state.guess, None);
}

#[test]
fn guess_at_the_end_of_a_run_reports_nothing_to_guess() {
    let mut state = opened("#/lesson/duel/0");
    state.handle(Jump::Last);
    state.handle(Quiz::TogglePrediction);
    assert_eq!((state.guess.is_none(), state.problem), (true, Some(Problem::NothingToGuess)));
}

#[test]
fn generated_question_counts_a_show_of_hands() {
    let mut state = opened("#/lesson/duel/3");
    state.handle(Quiz::TogglePrediction);
    state.handle(Quiz::Hands { item: None, choice: 1, by: 1 });
    state.handle(Quiz::Hands { item: None, choice: 0, by: -1 });
    state.handle(Quiz::Hands { item: None, choice: 9, by: 1 });
    let hands = &state.guess.as_ref().expect("a question").hands;
    assert_eq!(hands[..2], [0, 1]);
}

#[test]
fn opening_a_question_leaves_the_run_unchanged() {
    let mut state = opened("#/lesson/duel/3");
    let run = |state: &AppState| (state.page.route(), state.session().expect("a run").run());
    let before = run(&state);
    for is_open in [true, false] {
        state.handle(Quiz::TogglePrediction);
        assert_eq!(state.guess.is_some(), is_open);
        assert_eq!(run(&state), before);
    }
}

/// Other protocols use the same setting keys for other purposes, such as the content of a promise or what a leader
/// adopts.
#[test]
fn only_switchable_rules_have_a_rule_name() {
    let name = |setup: &str, key: &str| rule_name(&Setup::usual(setup).expect("a known protocol"), key);
    assert_eq!(name("synod", "promises").as_deref(), Some("Keep promises"));
    assert_eq!(
        name("attempt-4-continued", "adoption").as_deref(),
        Some("Adopt the value of the highest vote")
    );
    for (setup, key) in [("leader-change", "promises"), ("pmmc", "adoption"), ("synod", "eager")] {
        assert_eq!(name(setup, key), None, "{setup} {key}");
    }
}
