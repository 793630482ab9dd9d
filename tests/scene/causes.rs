//! The causes of a step stay on the diagram, and *Why?* says what they are.

use super::diagram::{drawn, fault, places, window};
use crate::common::lessons::played;
use crate::common::runs::scheduled_events;
use crate::common::seeds;
use crate::common::stage::DUEL;
use crate::common::student::at;
use paxoscope::check::{Outcome, Preset};
use paxoscope::protocol::{NodeId, Observation, Setup};
use paxoscope::scene::Lanes;
use paxoscope::scene::causes::{Causes, Explanation, Why};
use paxoscope::scene::diagram::{Diagram, Form, Story, Window};
use paxoscope::share::{parse_cluster, write_cluster};
use paxoscope::sim::{History, RandomSchedule, Schedule, Step};
use paxoscope::text::{Terms, node_label};
use std::rc::Rc;

/// The diagram of a slide at 1280×720.
pub const PROJECTOR: Window = window(1280.0, 520.0, Form::Full);
const HALF_SLIDE: Window = window(710.0, 550.0, Form::Full);

const CLUSTERS: [&str; 15] = [
    "acceptors=5&proposers=x:1,y:2,z:3",
    "acceptors=5&numbers=plain&rejections=answered",
    "adoption=own",
    "promises=none",
    "keep-promise=no",
    "counting=stale",
    "protocol=textbook-multi-paxos&servers=5",
    "protocol=textbook-multi-paxos&reports=none",
    "protocol=textbook-multi-paxos&adoption=own",
    "protocol=textbook-multi-paxos&reads=local&operations=Put k x;Get k;Put k y",
    "protocol=multi-paxos&servers=5",
    "protocol=pmmc&adoption=own",
    "protocol=pmmc&acceptors=5",
    "protocol=raft&servers=5",
    "protocol=raft&servers=3&clients=2",
];

const FIRST_VOTE: &str = "A prepares 1; deliver every prepare; deliver every promise; A sends accept to X, Y;
    deliver accept A -> Y";
const ADOPTION: &str = "B prepares 2 to Y, Z; deliver every prepare; deliver every promise; B sends accept";

fn clusters() -> Vec<Setup> {
    let changed = CLUSTERS.map(|query| parse_cluster(query).expect(query));
    Setup::KEYS.into_iter().filter_map(Setup::usual).chain(changed).collect()
}

/// Visits every step of a run with faults, and of one without.
fn for_each_step(setup: &Setup, seed: u64, mut visit: impl FnMut(&History)) {
    let setup = Rc::new(setup.clone());
    let schedule =
        if seed.is_multiple_of(3) { RandomSchedule::calm(seed) } else { RandomSchedule::stormy(seed) };
    let mut history = History::new(Rc::clone(&setup));
    for event in scheduled_events(&setup, &Schedule::Random(schedule), 150) {
        history.act(&event).expect("a scheduled event");
        visit(&history);
    }
}

/// Names a cause that the diagram lacks.
fn undrawn(diagram: &Diagram, history: &History, causes: &Causes) -> Option<String> {
    let is_on_lane = |step: usize| {
        let step = history.moment(history.line()[step]).step.as_ref();
        step.is_some_and(|step| step.place().is_some() && (step.consumed.is_some() || !step.sent.is_empty()))
    };
    let step = causes
        .steps
        .iter()
        .find(|&&step| is_on_lane(step) && diagram.landmarks.iter().all(|mark| mark.step != step));
    let message = causes.messages.iter().find(|&&id| diagram.trails.iter().all(|trail| trail.message != id));
    let missing = step.map(|step| format!("step {step}")).or(message.map(|id| format!("{id:?}")))?;
    Some(format!("{missing} of {:?}, in type of {} px", causes.steps, diagram.font_size()))
}

fn last_causes(history: &History) -> Causes {
    let violation = Causes::of_violation(history);
    let now = history.position();
    if violation.steps.contains(&now) { violation } else { Causes::of_step(history, now) }
}

fn answer(history: &History, why: Why) -> String {
    Explanation::new(history, Terms::Standard, why).expect("the run raises the question").text
}

fn latest_answer(history: &History) -> String {
    answer(history, Why::at_cursor(history).expect("a step"))
}

#[test]
fn causes_of_the_last_step_are_drawn_on_random_runs() {
    let mut faults = Vec::new();
    for (index, setup) in clusters().iter().enumerate() {
        for seed in seeds::of(0..20) {
            let mut first = None;
            for_each_step(setup, seed, |history| {
                let diagram = drawn(history, PROJECTOR);
                let missing =
                    undrawn(&diagram, history, &last_causes(history)).or_else(|| fault(&diagram, history));
                first = first.take().or(missing.map(|missing| (history.position(), missing)));
            });
            faults.extend(first.map(|fault| format!("{} ({index}), seed {seed}: {fault:?}", setup.key())));
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn causes_of_the_last_step_are_drawn_beside_a_time_axis() {
    for lesson in ["time-backoff", "time-election-timeout", "time-continents"] {
        let mut state = at(&format!("#/explore/{lesson}/3"));
        for turn in 0..150 {
            state.handle(app::Playback::Step);
            let history = &state.session().expect("a run").history;
            assert_eq!(
                undrawn(&drawn(history, PROJECTOR), history, &last_causes(history)),
                None,
                "{lesson}, turn {turn}"
            );
        }
    }
}

#[test]
fn diagram_that_folds_by_age_is_noticed() {
    let idle = ["crash X; restart X"; 20].join("; ");
    let history = played(DUEL, &format!("{FIRST_VOTE}; {idle}; {ADOPTION}"));
    let causes = last_causes(&history);
    assert_eq!(undrawn(&drawn(&history, PROJECTOR), &history, &causes), None);
    let latest_page = Window { first: Some(history.position() - 14), ..PROJECTOR };
    assert!(undrawn(&drawn(&history, latest_page), &history, &causes).is_some());
}

#[test]
fn adopted_vote_stays_in_view_however_old() {
    for idle_rounds in [0, 10, 400] {
        let idle = "crash X; restart X; ".repeat(idle_rounds);
        let history = played(DUEL, &format!("{FIRST_VOTE}; {idle}{ADOPTION}"));
        for window in [PROJECTOR, HALF_SLIDE] {
            let diagram = drawn(&history, window);
            assert_eq!(undrawn(&diagram, &history, &last_causes(&history)), None);
            let counts =
                ["(1, foo)", "voted (1, foo)", "no vote"].map(|text| places(&diagram, text).len().min(1));
            assert_eq!(counts, [1, 1, 1], "{idle_rounds}: {:?}", diagram.texts);
        }
    }
}

#[test]
fn adopted_value_is_traced_to_its_vote() {
    let history = played(DUEL, &format!("{FIRST_VOTE}; {ADOPTION}"));
    assert_eq!(
        latest_answer(&history),
        "Y voted for foo in ballot 1, and says so in its promise. That is the highest vote that B hears of, so it proposes foo."
    );
    let ignoring = played(&format!("{DUEL}\nadoption: own"), &format!("{FIRST_VOTE}; {ADOPTION}"));
    let last = Why::Step(ignoring.position());
    assert!(answer(&ignoring, last).ends_with("and yet it proposes bar."));
}

#[test]
fn wrongly_adopted_report_is_a_cause() {
    let second_vote =
        "B prepares 2 to X, Z; deliver every prepare; deliver every promise; B sends accept to Z;
        deliver accept B -> Z";
    let third_ballot =
        "A prepares 3 to Y, Z; deliver every prepare; deliver promise Y, Z -> A; A sends accept";
    let history =
        played(&format!("{DUEL}\nadoption: first"), &format!("{FIRST_VOTE}; {second_vote}; {third_ballot}"));
    let text = latest_answer(&history);
    assert!(
        text.ends_with("yet it proposes foo. Y voted for foo in ballot 1, and says so in its promise."),
        "{text}"
    );
    let diagram = drawn(&history, PROJECTOR);
    // Each vote stands in a promise, and in the state at the end of its lane.
    assert_eq!(["voted (1, foo)", "voted (2, bar)"].map(|text| places(&diagram, text).len()), [2, 2]);
}

#[test]
fn decision_after_a_timeout_shows_the_timer() {
    let script = "C sends can-commit; deliver every can-commit; fire timeout P2";
    let history = played("protocol: three-phase-commit", script);
    let diagram = drawn(&history, PROJECTOR);
    let marks = diagram.landmarks.iter().filter(|mark| mark.step == history.position());
    assert_eq!(marks.count(), 2, "{:?}", diagram.texts);
}

#[test]
fn refusal_is_traced_to_the_promise() {
    let history =
        played(DUEL, &format!("{FIRST_VOTE}; B prepares 2; deliver every prepare; deliver accept A -> X"));
    assert_eq!(
        latest_answer(&history),
        "X had already promised ballot 2, so it refuses accept (1, foo) from A."
    );
}

#[test]
fn violation_names_the_lost_disk() {
    let script = format!("{FIRST_VOTE}; deliver accept A -> X; wipe Y; {ADOPTION}; deliver every accept");
    let history = played(DUEL, &script);
    let explanation = Explanation::new(&history, Terms::Standard, Why::Violation).expect("a violation");
    assert!(explanation.text.contains("Y and Z reported no vote"), "{}", explanation.text);
    let diagram = drawn(&history, PROJECTOR);
    let labels = diagram.texts.iter().filter(|(text, _)| text.ends_with("chosen: 2 of 3"));
    assert_eq!([places(&diagram, "disk lost").len(), labels.count()], [1, 2], "{:?}", diagram.texts);
}

#[test]
fn unsafe_proposal_in_a_plain_ballot_names_the_lost_disk() {
    let history = played(DUEL, &format!("{FIRST_VOTE}; deliver accept A -> X; wipe Y; {ADOPTION}"));
    let text = answer(&history, Why::Violation);
    assert!(text.contains("disk") && text.ends_with("so B proposes bar."), "{text}");
}

#[test]
fn open_question_hides_every_explanation() {
    let history = played(DUEL, &format!("{FIRST_VOTE}; {ADOPTION}"));
    let lanes = Lanes::default();
    let story = Story { why: Why::at_cursor(&history), ..Story::new(&history, Terms::Standard, &lanes) };
    let offers_answers = |diagram: Diagram| {
        diagram.explanation.is_some() || diagram.handles.iter().any(|handle| handle.why.is_some())
    };
    assert!(offers_answers(Diagram::new(&story, PROJECTOR)));
    assert!(!offers_answers(Diagram::new(&Story { is_secret: true, ..story }, PROJECTOR)));
}

/// Checks a sentence such as "A₂ voted for x in ballot 1" against the handlers' reports.
fn is_false_vote(history: &History, sentence: &str) -> bool {
    let Some((voter, rest)) =
        sentence.split_once(" voted for ").filter(|(voter, _)| !voter.contains("quorum"))
    else {
        return false;
    };
    let setup = history.world().setup();
    let notation = paxoscope::text::Notation { setup, terms: Terms::Standard };
    let casts_it = |position: usize| {
        let node = history.moment(history.line()[position]).step.as_ref().and_then(|step| step.place());
        let is_voter =
            node.is_some_and(|node| voter.trim_end_matches(" itself") == node_label(setup.name(node)));
        is_voter
            && history.report_at(position).observations.iter().any(|observation| {
                let (vote, slot) = match observation {
                    Observation::Accepted(vote) => (vote, String::new()),
                    Observation::AcceptedIn(slot, vote) => (vote, format!(" in slot {slot}")),
                    _ => return false,
                };
                rest.starts_with(&format!("{}{slot} in ballot {}", vote.value, notation.ballot(vote.ballot)))
            })
    };
    rest.contains(" in ballot ") && !(1..=history.position()).any(casts_it)
}

#[test]
fn every_mark_has_an_answer_whose_votes_were_cast() {
    let mut faults = Vec::new();
    for (index, setup) in clusters().iter().enumerate() {
        for seed in seeds::of(0..20) {
            for_each_step(setup, seed, |history| {
                if !history.position().is_multiple_of(25) {
                    return;
                }
                let questions = drawn(history, PROJECTOR).handles.into_iter().filter_map(|handle| handle.why);
                for why in questions.chain(Why::at_cursor(history)) {
                    let text = answer(history, why);
                    if text.len() < 10
                        || text.contains("[cause")
                        || text.split(". ").any(|sentence| is_false_vote(history, sentence))
                    {
                        faults.push(format!("{} ({index}), seed {seed}, {why:?}: {text}", setup.key()));
                    }
                }
            });
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
    let history = played(DUEL, FIRST_VOTE);
    assert!(
        !is_false_vote(&history, "Y voted for foo in ballot 1")
            && is_false_vote(&history, "X voted for foo in ballot 1")
    );
}

/// Returns the steps that an explanation of the violation blames, and its text.
fn blame(history: &History) -> (Vec<usize>, String) {
    let Explanation { causes, text } =
        Explanation::new(history, Terms::Standard, Why::Violation).expect("a violation");
    (causes.faults.into_iter().collect(), text)
}

#[test]
fn overwritten_vote_is_blamed_and_not_a_later_harmless_one() {
    let script = "A prepares 3 to X, Z; deliver every prepare; deliver every promise; A sends accept to X;
        B prepares 4 to Y, Z; deliver every prepare; deliver every promise; B sends accept to X, Y;
        deliver accept B -> X, Y; deliver accept A -> X; A prepares 5 to X, Z; deliver every prepare;
        deliver every promise; A sends accept to Y, Z; deliver every accept";
    let (_, text) = blame(&played(&format!("{DUEL}\naccepting: keeps-last"), script));
    assert!(text.contains("X overwrote (4, bar) with (3, foo)"), "{text}");
}

#[test]
fn miscounted_promise_is_named_with_the_reason() {
    let chosen =
        "B prepares 2 to X, Y; deliver every prepare; deliver promise X, Y -> B; B sends accept to X, Y;
        deliver every accept; A prepares 3 to Z; deliver every prepare";
    for (counting, start, miscount, reason) in [
        (
            "stale",
            "A prepares 1 to X; deliver every prepare;",
            "",
            "promise 1 from X, although that reply belongs to another ballot",
        ),
        ("messages", "", "duplicate promise Z -> A;", "promise 3 from Z a second time"),
    ] {
        let script = format!("{start} {chosen}; {miscount} deliver every promise; A sends accept");
        let (_, text) = blame(&played(&format!("{DUEL}\ncounting: {counting}"), &script));
        assert!(text.contains(&format!("A counts {reason}")), "{text}");
    }
}

#[test]
fn every_deliberate_bug_is_blamed_in_its_counterexample_in_ci() {
    let clusters = ["synod", "multi-paxos", "textbook-multi-paxos", "pmmc", "raft"].into_iter();
    let reads = ["confirmed&read-recovery=skipped", "confirmed&read-replies=any", "lease&grants=ignored"];
    let reads =
        reads.map(|bug| parse_cluster(&format!("protocol=textbook-multi-paxos&reads={bug}")).expect(bug));
    let mut buggy: Vec<Setup> = clusters.flat_map(super::unscripted::variants).chain(reads).collect();
    buggy.retain(|setup| !paxoscope::scene::unsafe_rules(setup).is_empty());
    let mut explained = 0;
    for setup in buggy {
        let history = counterexample(&setup);
        // Three of the bugs only stop progress.
        let Some(Explanation { causes, text }) = Explanation::new(&history, Terms::Standard, Why::Violation)
        else {
            continue;
        };
        let cluster = write_cluster(&setup);
        let blamed = *causes.faults.last().expect(&cluster);
        assert!(causes.faults.iter().all(|&step| !history.report_at(step).bugs.is_empty()), "{cluster}");
        let culprit = history
            .moment(history.line()[blamed])
            .step
            .as_deref()
            .and_then(actor)
            .expect("a bug is a node's");
        let name = node_label(history.world().setup().name(culprit));
        assert!(text.contains(&format!(". {name} ")), "{cluster}: {text}");
        assert!(!text.contains("this reply"), "{cluster}: {text}");
        explained += 1;
    }
    assert_eq!(explained, 31);
}

fn actor(step: &Step) -> Option<NodeId> {
    step.consumed.as_ref().map(|packet| packet.to).or(step.event.node())
}

/// Runs the standard check, and returns the run that it finds.
fn counterexample(setup: &Setup) -> History {
    let preset = Preset::of(setup);
    let mut check = preset.check().expect("the opening is enabled");
    while !check.advance(10_000) {}
    let (mut history, events) = match (check.counterexample(), check.exhaustive().outcome()) {
        (Some(found), _) => (History::new(Rc::clone(found.root.setup())), &found.events),
        (_, Some(Outcome::Found(_, events))) => (preset.start().expect("the opening is enabled"), events),
        _ => panic!("nothing found for {}", write_cluster(setup)),
    };
    for event in events {
        history.act(event).expect("the search has taken this step");
    }
    history
}

#[test]
fn second_value_is_not_blamed_on_a_lost_message() {
    let script = "crash S2; S1 sends accept; S3 sends accept; deliver accept S1 -> S1, S2; deliver accept S3 -> S3; \
                  deliver accept S1 -> S3; deliver accept S3 -> S1";
    let history = played("protocol: attempt-2\nservers: S1 wants x; S2; S3 wants y", script);
    let text = Explanation::new(&history, Terms::Standard, Why::Violation).expect("a violation").text;
    assert!(text.contains("replacing x") && !text.contains("lost"), "{text}");
}

#[test]
fn blame_goes_to_the_step_that_misses_the_chosen_value() {
    let stale = "B prepares 2 to Y, Z; deliver every prepare; deliver promise Z -> B; A prepares 3 to X, Y;
        deliver every prepare; deliver promise X, Y -> A; A sends accept to X, Y; deliver every accept;
        B prepares 4 to Z; deliver promise Y -> B; deliver every prepare; deliver promise Z -> B; B sends accept";
    let small =
        "S1 wants a; S1 proposes a; deliver accept S1 -> S3; fire detector S2; S2 wants b; S2 proposes b";
    let early =
        "R1 wants a; deliver propose R1 -> L0; L0 prepares; deliver p1a L0 -> a1, a2; deliver every p1b;
        deliver p2a L0 -> a1, a2; R2 wants b; deliver propose R2 -> L1; L1 prepares; deliver p1a L1 -> a3;
        deliver p1b a3 -> L1";
    for (settings, script, cause) in [
        (&*format!("{DUEL}\ncounting: stale"), stale, "B counts promise 2 from Y"),
        (
            "protocol: textbook-multi-paxos\npromise-quorum: 1",
            small,
            "only from S₂, so it hears from nobody who voted for a",
        ),
        ("protocol: pmmc\nclients: 0\nwaits: no", early, "L₁ proposes without the promises of a quorum"),
    ] {
        let (_, text) = blame(&played(settings, script));
        assert!(text.contains(cause), "{text}");
    }
}

#[test]
fn promise_from_before_a_crash_is_not_a_cause() {
    let script =
        "A prepares 1 to X; deliver every prepare; deliver every promise; reboot A; A prepares 1 to Y, Z;
        deliver every prepare; deliver every promise; A sends accept";
    let history = played(&format!("{DUEL}\nkeep-number: no"), script);
    let why = Why::Value { step: history.position(), slot: None };
    let text = Explanation::new(&history, Terms::Standard, why).expect("a proposal").text;
    assert!(text.starts_with("Y and Z reported no vote"), "{text}");
}

#[test]
fn adopted_value_is_explained_before_it_is_proposed() {
    let promises = ADOPTION.trim_end_matches("; B sends accept");
    let history = played(DUEL, &format!("{FIRST_VOTE}; {promises}"));
    let why = Why::Value { step: history.position(), slot: None };
    let text = Explanation::new(&history, Terms::Standard, why).expect("an explanation").text;
    assert!(text.starts_with("Y voted for foo in ballot 1"), "{text}");
    assert!(text.contains("so it must propose foo"), "{text}");
}
