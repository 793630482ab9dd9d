//! Each statement in the heading and the verdict of *What if…* is true of the exported trace.

use super::heading::Runs;
use super::pick;
use super::trace::Trace;
use super::verdict::sentences;
use crate::common::fault_profile::Rng;
use crate::common::runs::tree;
use crate::common::seeds;
use crate::common::student::at;
use crate::sim::timed::disturbed_run;
use paxoscope::protocol::Setup;
use paxoscope::scene::diagram::{Diagram, Form, Story, Window};
use paxoscope::scene::what_if::{Change, Past, Topic};
use paxoscope::scene::{Lanes, Size};
use paxoscope::sim::{Event, History};
use paxoscope::text::Terms;

const TIMED: [&str; 3] = ["synod", "textbook-multi-paxos", "raft"];

fn random_change(rng: &mut Rng, past: &Past) -> Option<Change> {
    let run = past.run();
    let after = rng.below(run.position() as u64 + 1);
    let kinds = ["lose", "move", "duplicate", "crash", "reboot", "wipe", "isolate", "omit", "listed"];
    match pick(rng, kinds)? {
        "listed" => {
            let rows = pick(rng, Topic::ALL)?.options(run, past.terms, &past.changes);
            pick(rng, rows.into_iter().flat_map(|row| row.options).filter_map(|(_, change)| change))
        }
        "lose" => Some(Change::Lose(vec![pick(rng, run.events().filter_map(Event::message))?])),
        "omit" => Change::parse(&format!("omit={after}")),
        kind @ ("move" | "duplicate") => Change::parse(&format!(
            "{kind}={},{after}",
            pick(rng, run.events().filter_map(Event::message))?.0
        )),
        fault => Change::parse(&format!("{fault}={},{after}", pick(rng, run.world().setup().nodes())?.0)),
    }
}

/// Makes one to three changes that the page does not refuse.
fn changed_at_random(run: History, seed: u64) -> Past {
    const ATTEMPTS: usize = 20;
    let rng = &mut Rng::new(seed);
    let wanted = pick(rng, 1..=3).expect("a number");
    let mut past = Past::of(run, Terms::Standard);
    for _ in 0..ATTEMPTS {
        if past.changes.iter().count() < wanted
            && let Some(Ok(next)) = random_change(rng, &past).map(|change| past.with(&change))
        {
            past = next;
        }
    }
    past
}

/// Returns the statements that the trace does not bear out. `reword` may falsify them first.
pub(super) fn false_statements(past: &Past, reword: impl Fn(&str) -> String) -> Vec<String> {
    let Some((answer, [original, changed])) = past.answer().zip(past.compared()) else { return Vec::new() };
    let original = Trace::of(&original);
    let omitted = original
        .steps()
        .filter(|&(position, _)| past.changes.iter().any(|change| *change == Change::Omit(position)));
    let omitted = omitted.map(|(_, step)| step.event.clone()).collect();
    let runs = Runs { original, changed: Trace::of(&changed), omitted };
    let verdict = reword(&format!("{} {}", answer.conclusion, answer.explanation));
    let clauses = past.changes.iter().map(|change| (reword(&past.clause(change)), change));
    let clauses =
        clauses.filter(|(clause, change)| !runs.shows(clause, change, &verdict)).map(|(clause, _)| clause);
    let sentences = sentences(verdict.trim()).into_iter().filter(|sentence| !runs.bears_out(sentence));
    clauses.chain(sentences.map(str::to_owned)).collect()
}

fn assert_true_of(runs: impl Iterator<Item = (String, u64, History)>) {
    let mut failures = Vec::new();
    let mut questions = 0;
    for (cluster, seed, run) in runs {
        let past = changed_at_random(run, seed);
        questions += usize::from(!past.changes.is_empty());
        let statements = false_statements(&past, str::to_owned);
        failures.extend(
            statements.iter().map(|statement| format!("{cluster} {seed} {}: {statement}", past.changes)),
        );
    }
    assert!(questions > 0);
    assert!(failures.is_empty(), "{} false statements:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn answers_about_untimed_runs_are_true_in_ci() {
    let protocols = Setup::KEYS.into_iter().filter_map(Setup::usual).filter(|setup| setup.script().is_none());
    assert_true_of(protocols.flat_map(|setup| {
        seeds::of(0..100)
            .map(move |seed| (setup.key().to_owned(), seed, tree(&setup.clone().into(), seed, 60)))
    }));
}

#[test]
fn answers_about_orderly_runs_are_true_in_ci() {
    let protocols = Setup::KEYS
        .into_iter()
        .filter(|&key| Setup::usual(key).is_some_and(|setup| setup.script().is_none()));
    assert_true_of(protocols.flat_map(|key| {
        let run = crate::app::what_if::finished(&format!("protocol={key}"))
            .session()
            .expect("a run")
            .history
            .clone();
        seeds::of(0..100).map(move |seed| (key.to_owned(), seed, run.clone()))
    }));
}

#[test]
fn answers_about_timed_runs_are_true_in_ci() {
    assert_true_of(
        TIMED.into_iter().flat_map(|key| {
            seeds::of(0..200).map(move |seed| (key.to_owned(), seed, disturbed_run(key, seed)))
        }),
    );
}

#[test]
fn planted_false_statements_are_caught() {
    for (changes, true_words, false_words) in [
        ("lose=4", "to P₁", "to A₃"),
        ("lose=4", "In this run, the outcome is the same", "Another value: y instead of x"),
        ("lose=4", "is the same.", "is the same after a retry. P₁ starts a new ballot."),
        ("lose=4", "In this run, the outcome is the same", "Blocked until A₁ restarts"),
        ("lose=4", "In this run, the outcome is the same", "Unsafe: this run violates a safety property"),
        ("move=1,8", "after", "before"),
        ("crash=2,7", "A₁", "A₂"),
        ("crash=2,1+crash=3,1", "one of A₁, A₂", "one of A₁, A₃"),
    ] {
        let state = at(&format!("#/what-if/{changes}/lesson/paxos-run/13"));
        let past = state.what_if_view().expect(changes).past;
        assert_eq!(false_statements(&past, str::to_owned), [""; 0], "{changes}");
        let planted = false_statements(&past, |text| text.replace(true_words, false_words));
        assert!(!planted.is_empty(), "{changes}: {false_words}");
    }
}

#[test]
fn same_outcome_says_what_absorbs_the_change() {
    for (address, reason) in [
        ("lose=3/lesson/course-takeover/8", "A later copy of accept y"),
        ("duplicate=4,6/lesson/course-raft-elections/8", "The duplicate leaves S₁ as it was."),
    ] {
        let past = at(&format!("#/what-if/{address}")).what_if_view().expect(address).past;
        let explanation = past.answer().expect(address).explanation;
        assert!(explanation.starts_with(reason), "{address}: {explanation}");
        assert_eq!(false_statements(&past, str::to_owned), [""; 0], "{address}");
    }
}

#[test]
fn diagram_shows_the_choices_that_the_verdict_names() {
    let run = "run/1fBvC6fygY1vPygZVxRX7qkZLoVm82TyeGYd7JQA";
    for (address, votes) in [
        ("lose=7/lesson/no-help/20".to_owned(), &["(2, m2)"][..]),
        (format!("lose=6+adoption=own/{run}"), &["(2, y)", "(3, x)"]),
    ] {
        let past = at(&format!("#/what-if/{address}")).what_if_view().expect("an answer").past;
        let changes = past.changed_steps();
        let lanes = Lanes::default();
        let story = Story { changes: &changes, ..Story::new(past.shown(), past.terms, &lanes) };
        let diagram = Diagram::new(&story, Window::new(Size { width: 1366.0, height: 420.0 }, Form::Full));
        for vote in votes {
            assert!(diagram.texts.iter().any(|(text, _)| text == vote), "{address}: {vote}");
        }
    }
}
