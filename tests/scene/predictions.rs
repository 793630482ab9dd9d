//! Questions about the next step, made from the rules: what is right is what happens, and what is wrong is not.

use paxoscope::app::{Action, AppState, Problem, Progress};
use paxoscope::check::EXPERIMENTS;
use paxoscope::lesson::{library, run};
use paxoscope::protocol::Setup;
use paxoscope::protocol::synod::Config;
use paxoscope::scene::{Prediction, Target, prediction, rule_name};
use paxoscope::share::parse_route;
use paxoscope::sim::{Event, History};
use std::rc::Rc;

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.reduce(Action::Go(parse_route(hash).expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

/// The question about each step of a lesson about which there is one.
fn asked_in(slug: &str) -> Vec<Prediction> {
    let mut state = opened(&format!("#/lesson/{slug}/0"));
    let mut all = Vec::new();
    let length = state.session().expect("a run").history.line().len();
    for _ in 0..length * 2 {
        let session = state.session().expect("a run");
        let event = session.next_event();
        all.extend(event.and_then(|event| prediction(&session.history, session.terms, &event)));
        state.reduce(Action::Step);
    }
    all
}

fn words(asked: &Prediction) -> Vec<&str> {
    asked.answers.iter().map(|answer| answer.words.as_str()).collect()
}

/// Of a rule that Paxos can't do without, whoever has missed it is told what follows; the search has found that out.
#[test]
fn who_has_missed_a_vital_rule_is_told_what_breaks() {
    let told = |option: &str| {
        let mut found = Vec::new();
        for slug in ["duel", "two-proposers", "phase-two"] {
            let answers = asked_in(slug).into_iter().flat_map(|asked| asked.answers);
            found.extend(answers.filter_map(|answer| {
                let setup = answer.setup?;
                let rules = setup.cluster().rules();
                rules.iter().any(|(_, now)| now == option).then(|| answer.missed.contains("different values"))
            }));
        }
        found
    };
    let mut tried = 0;
    for experiment in EXPERIMENTS.iter().filter(|experiment| !experiment.shares_numbers) {
        let [(rule, option)] = experiment.settings else { continue };
        // With a copy of an old message a forgotten number breaks Paxos, and without one it does not.
        if Config::rule_options(rule).is_empty() || experiment.key == "forgotten-unrepeated" {
            continue;
        }
        let told = told(option);
        tried += usize::from(!told.is_empty());
        assert!(told.iter().all(|told| *told == experiment.breaks.is_some()), "{}: {told:?}", experiment.key);
    }
    assert!(tried > 2, "{tried} rules were missed");
}

#[test]
fn every_question_has_one_right_answer_and_each_wrong_one_says_what_was_missed() {
    for slug in ["duel", "two-proposers", "phase-two", "pmmc-phases", "multi-paxos", "paxos-commit", "bank"] {
        let all = asked_in(slug);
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

/// Where nobody can have missed a rule, there is still more to choose from than nothing: who votes could forget to say so.
#[test]
fn what_a_node_does_is_not_only_half_of_it() {
    let missed = "It does more than that.";
    for (slug, half) in [
        ("attempt-1", "sends Accepted Withdraw $20 to S₁"),
        ("two-phase-commit", "log becomes READY; sends vote yes to C"),
    ] {
        let all = asked_in(slug);
        let answers = || all.iter().flat_map(|asked| &asked.answers);
        assert!(answers().any(|answer| answer.words == half && answer.missed == missed), "{slug}");
        assert!(answers().any(|answer| answer.words.ends_with(half) && answer.missed.is_empty()), "{slug}");
    }
}

/// Where a node does but one thing, there is more to choose from than that and nothing: what it may do next.
#[test]
fn what_a_node_may_do_next_is_a_wrong_answer() {
    for slug in ["multi-paxos", "await-commit"] {
        let all = asked_in(slug);
        let poor: Vec<_> = all.iter().filter(|asked| asked.answers.len() < 3).map(words).collect();
        assert!(!all.is_empty() && poor.is_empty(), "{slug}: {poor:?}");
    }
}

/// A lesson's own question is not asked twice.
#[test]
fn no_question_is_made_where_the_lesson_asks() {
    let mut state = opened("#/lesson/two-proposers/20");
    state.reduce(Action::Guess);
    assert_eq!((state.guess, state.problem), (None, None));
}

/// What is to come is drawn faintly, but not the answer to a question that will be asked.
#[test]
fn what_is_to_come_is_seen_up_to_the_next_open_question() {
    let (mut state, mut asked) = (opened("#/lesson/two-proposers/0"), opened("#/lesson/two-proposers/0"));
    while !asked.keeps_secret() {
        asked.reduce(Action::Step);
    }
    let events = asked.session().expect("a run").history.position();
    assert!(events > 10);
    assert_eq!([state.open_until(), asked.open_until()], [events; 2]);
    asked.reduce(Action::Choose(1));
    assert!(asked.open_until() > events, "it has been answered");
    state.reduce(Action::Last);
    assert_eq!(state.open_until(), usize::MAX, "nothing more is asked");
}

/// A change is told from the state that is looked at. mid has promised (9,B) already, so that it "becomes (9,B)" was called wrong
/// although it is true.
#[test]
fn no_wrong_answer_tells_of_a_change_to_what_is_so() {
    for (slug, step) in [("two-proposers", 28), ("two-proposers", 18)] {
        let state = opened(&format!("#/lesson/{slug}/{step}"));
        let session = state.session().expect("a run");
        let event = session.next_event().expect("it goes on");
        let asked = prediction(&session.history, session.terms, &event).expect("a question");
        for answer in &asked.answers {
            let told = answer.words.contains("highest proposed becomes (9,B)");
            assert!(!told, "{answer:?}");
        }
    }
}

#[test]
fn too_late_an_accept_is_ignored_and_whoever_expects_it_accepted_has_missed_the_promise() {
    let all = asked_in("duel");
    let asked = all.iter().find(|asked| asked.question == "What does top do with accept (8,A) foo from A?");
    let asked = asked.expect("the decisive message of the lesson");
    assert_eq!(asked.answers[asked.right].words, "nothing: it changes nothing and sends nothing");
    let accepts = asked.answers.iter().find(|answer| answer.words.contains("sends accepted"));
    let accepts = accepts.unwrap_or_else(|| panic!("{:?}", words(asked)));
    assert_eq!(
        accepts.missed,
        "It would do that without this rule: Keep promises. Then two learners can learn different values."
    );
    assert!(accepts.setup.is_some());
    let refuses = asked.answers.iter().find(|answer| answer.words.contains("sends reject"));
    assert!(refuses.is_some(), "{:?}", words(asked));
}

/// Where a rule is switched off, somebody may take it for granted.
#[test]
fn whoever_takes_a_broken_rule_for_granted_is_told_so() {
    let lesson = library().iter().find(|lesson| lesson.slug == "duel").cloned().expect("a lesson");
    let tried = run(&lesson).expect("it holds").trials.swap_remove(0);
    let mut history = History::new(tried.setup);
    let mut missed = Vec::new();
    for event in &tried.events {
        let asked = prediction(&history, lesson.terms, event);
        missed.extend(asked.into_iter().flat_map(|asked| asked.answers).map(|answer| answer.missed));
        history.act(event).expect("it has happened");
    }
    assert!(missed.contains(&"It would do that with this rule: Keep promises.".to_owned()), "{missed:?}");
}

#[test]
fn the_right_answer_stands_in_every_place() {
    let places: Vec<usize> = asked_in("duel").iter().map(|asked| asked.right).collect();
    for place in 0..2 {
        assert!(places.contains(&place), "{places:?}");
    }
}

#[test]
fn an_answer_lets_the_step_happen_and_is_told_until_somebody_goes_on() {
    let mut state = opened("#/lesson/duel/3");
    let before = state.session().expect("a run").history.position();
    state.reduce(Action::Guess);
    let right = state.guess.as_ref().expect("a question").prediction.right;
    state.reduce(Action::Choose(right + 1));
    let guess = state.guess.as_ref().expect("it is told");
    assert_eq!((guess.given, guess.is_told), (Some(right), true));
    assert_eq!(state.session().expect("a run").history.position(), before + 1);
    state.reduce(Action::Step);
    assert_eq!(state.guess, None);
}

/// Whoever gives a wrong answer can watch it come true, where it does under other rules.
#[test]
fn a_wrong_answer_leads_to_a_run_in_which_it_is_right() {
    let mut seen = 0;
    for stop in [5, 18] {
        let mut state = opened(&format!("#/lesson/duel/{stop}"));
        state.reduce(Action::Guess);
        let Some(guess) = state.guess.clone() else { continue };
        for (choice, answer) in guess.prediction.answers.iter().enumerate() {
            let mut state = state.clone();
            state.reduce(Action::Choose(choice + 1));
            let told = state.guess.as_ref().expect("it is told");
            assert!(choice != guess.prediction.right || told.consequence.is_none());
            let Some(address) = &told.consequence else { continue };
            let there = opened(address);
            let mut follower = state.clone();
            follower.reduce(Action::Go(parse_route(address).expect("an address")));
            assert_eq!(follower.guess, None, "the question belongs to the run that was left");
            let history = &there.session().expect("a run").history;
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
    // Too few promises; too late an accept, which other rules would accept or refuse.
    assert_eq!(seen, 3);
}

/// Whoever has selected a message asks about that one, and a step then delivers it.
#[test]
fn the_selected_message_is_asked_about_before_the_next_step() {
    for answer in [Action::Step, Action::Choose(1)] {
        let mut state = opened("#/sandbox");
        state.reduce(Action::Choose(1));
        let world = Rc::clone(state.session().expect("a run").history.world());
        let last = world.in_flight().last().expect("prepares are in flight").clone();
        state.reduce(Action::Guess);
        let of_next = state.guess.take().expect("a question").prediction;
        state.reduce(Action::Select(Some(Target::Message(last.id))));
        state.reduce(Action::Guess);
        let asked = Rc::clone(&state.guess.as_ref().expect("a question").prediction);
        assert_ne!(asked.event, of_next.event);
        assert_eq!(asked.event, Event::Deliver(last.id));
        assert!(asked.question.starts_with("What does A₃ do with prepare (1,A)"), "{}", asked.question);
        state.reduce(answer);
        assert!(state.guess.as_ref().expect("it is told").is_told);
        let session = state.session().expect("a run");
        assert_eq!(session.history.events().last(), Some(&Event::Deliver(last.id)));
    }
}

/// What a proposer does of its own accord is no question; then a message in flight is asked about, and a step delivers it.
#[test]
fn a_message_in_flight_is_asked_about_where_the_next_step_is_no_question() {
    let mut state = opened("#/sandbox");
    for _ in 0..2 {
        let steps = state.session().expect("a run").history.world().progress();
        let own =
            steps.into_iter().find(|event| matches!(event, Event::Act(..))).expect("somebody may prepare");
        state.reduce(Action::Do(own));
    }
    state.reduce(Action::Back);
    assert!(matches!(state.session().expect("a run").next_event(), Some(Event::Act(..))));
    state.reduce(Action::Guess);
    let asked = state.guess.as_ref().expect("a question").prediction.event.clone();
    assert!(matches!(asked, Event::Deliver(_)), "{asked:?}");
    state.reduce(Action::Step);
    assert_eq!(state.session().expect("a run").history.events().last(), Some(&asked));
}

#[test]
fn a_step_without_an_answer_reveals_it_and_going_elsewhere_puts_the_question_away() {
    let mut state = opened("#/lesson/duel/3");
    state.reduce(Action::Guess);
    state.reduce(Action::Step);
    let guess = state.guess.as_ref().expect("it is told");
    assert_eq!((guess.given, guess.is_told), (None, true));
    state.reduce(Action::Back);
    assert_eq!(state.guess, None);
    state.reduce(Action::Guess);
    assert!(state.guess.is_some());
    state.reduce(Action::Last);
    assert_eq!(state.guess, None);
}

#[test]
fn where_no_node_has_anything_to_decide_that_is_said_and_nothing_else_changes() {
    let mut state = opened("#/lesson/duel/0");
    state.reduce(Action::Last);
    state.reduce(Action::Guess);
    assert_eq!((state.guess.is_none(), state.problem), (true, Some(Problem::NothingToGuess)));
}

#[test]
fn hands_are_counted_for_a_guess_too() {
    let mut state = opened("#/lesson/duel/3");
    state.reduce(Action::Guess);
    state.reduce(Action::Hands { item: None, choice: 1, by: 1 });
    state.reduce(Action::Hands { item: None, choice: 0, by: -1 });
    state.reduce(Action::Hands { item: None, choice: 9, by: 1 });
    let hands = &state.guess.as_ref().expect("a question").hands;
    assert_eq!(hands[..2], [0, 1]);
}

#[test]
fn asking_changes_nothing_in_the_run() {
    let mut state = opened("#/lesson/duel/3");
    let run = |state: &AppState| (state.route(), state.session().expect("a run").run());
    let before = run(&state);
    for is_open in [true, false] {
        state.reduce(Action::Guess);
        assert_eq!(state.guess.is_some(), is_open);
        assert_eq!(run(&state), before);
    }
}

/// Other constructions have settings of the same name that mean something else: what a promise tells, what a leader takes over.
#[test]
fn only_a_rule_that_can_be_switched_off_is_called_one() {
    let name = |setup: &str, key: &str| rule_name(&Setup::usual(setup).expect("a construction"), key);
    assert_eq!(name("synod", "promises").as_deref(), Some("Keep promises"));
    assert_eq!(
        name("attempt-4-continued", "adoption").as_deref(),
        Some("Adopt the value of the highest-numbered proposal")
    );
    for (setup, key) in [("leader-change", "promises"), ("pmmc", "adoption"), ("synod", "eager")] {
        assert_eq!(name(setup, key), None, "{setup} {key}");
    }
}
