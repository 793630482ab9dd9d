//! The verdicts on students' programs, and the sentences that explain them.

use crate::common::cases::case;
use crate::common::lab::{cluster, edited, first_failure};
use crate::common::seeds;
use crate::common::source::files;
use paxoscope::check::lab::{CodeCheck, Exhaustive, Grade, LabReport, Requirement, Status};
use paxoscope::protocol::script::LabStage;
use paxoscope::scene::lab::coverage;

fn check(source: &str, stage: LabStage) -> LabReport {
    CodeCheck::new(&cluster(source, stage)).unwrap().run()
}

/// Checks the cases with this grade. Without all seeds, it checks one in every `step`, because most take seconds.
fn assert_cases_are(grade: Grade, step: u8) {
    let cases = files(&["tests/cases/lab"], &[".rhai"]);
    let cases: Vec<_> =
        cases.iter().filter(|file| file.path.contains(&format!("/{}-", grade.key()))).collect();
    assert!(cases.len() >= 2);
    for file in seeds::one_in(step, cases) {
        assert_eq!(check(&file.text, LabStage::Whole).grade(), Some(grade), "{}", file.path);
    }
}

#[test]
fn safe_cases_pass_in_ci() {
    assert_cases_are(Grade::Safe, 4);
}

#[test]
fn unsafe_cases_violate_safety_in_ci() {
    assert_cases_are(Grade::Unsafe, 3);
}

#[test]
fn stuck_cases_stall_in_ci() {
    assert_cases_are(Grade::Stuck, 3);
}

#[test]
fn pass_states_its_coverage_and_mostly_uses_the_cache_in_ci() {
    assert_eq!(LabStage::Whole.solution(), case("lab/safe-reference.rhai").replace('\r', ""));
    let setup = cluster(&LabStage::Whole.solution(), LabStage::Whole);
    let report = CodeCheck::new(&setup).unwrap().run();
    assert!(report.verdicts.iter().all(|(_, status)| matches!(status, Status::Passed)));
    assert!(matches!(report.exhaustive, Exhaustive::Complete { states: 10_000.. }));
    assert!(report.ballots.is_some_and(|it| it.states > 1_000 && !it.is_sampled), "{:?}", report.ballots);
    let sentences = coverage(&report);
    assert!(sentences.len() == 4 && sentences[2].contains("not a proof"), "{sentences:?}");
    // A random run has about 30 steps, and the other searches add their calls.
    assert!(setup.script().unwrap().program().calls() < 10 * report.runs);
}

#[test]
fn every_stage_starts_with_a_failure() {
    let first = LabStage::all().map(|stage| first_failure(stage.starting_code(), stage).unwrap().1.sentence);
    let expected = [
        "A₁ does not answer the prepare for ballot 1",
        "A₁ does not answer the accept for ballot 1",
        "P₁ now has promises from a majority, but it sends no accept",
        "P₁ now has votes from a majority, but it does not decide",
        "it lost state when it crashed",
        "The function `acceptor()` is missing.",
    ];
    for (sentence, expected) in first.zip(expected) {
        assert!(sentence.contains(expected), "{sentence}");
    }
}

#[test]
fn first_wrong_step_is_named_with_its_lines_in_ci() {
    let lowest = "promised: ballot, voted: ballot";
    for (edit, expected, line) in [
        (
            ("ballot >= this.disk.promised", "ballot >= this.disk.voted"),
            "votes in ballot 1 after promising ballot 2.",
            15,
        ),
        (
            ("ballot > this.disk.promised", "true"),
            "acts on a prepare for ballot 1 after promising ballot 2.",
            8,
        ),
        ((lowest, "promised: this.disk.promised, voted: ballot"), "after voting in ballot", 15),
        (
            ("this.disk.voted, this.disk.value", "0, ()"),
            "reports no vote in its promise for ballot 2, although",
            9,
        ),
        (
            ("promise(ballot,", "promise(ballot - 1,"),
            "answers a prepare for ballot 1 with a promise for ballot 0.",
            9,
        ),
        (
            ("accepted(ballot, value)", "accepted(ballot, \"w\")"),
            "votes for w in ballot 1, which nobody asked it to do.",
            16,
        ),
        (("prepare(ballot))", "prepare(ballot + 1))"), "P₁ uses ballot 2, which it was not given.", 26),
        (
            ("broadcast(prepare(ballot))", "send(1, prepare(ballot))"),
            "sends prepare to only 1 of 3 acceptors",
            26,
        ),
        (("from in this.promises || ", ""), "a second time.", 31),
        (("ballot != this.ballot || from in this.promises", "from in this.promises"), "towards ballot", 31),
        (
            ("send(from, accepted(ballot, value));", "accepted(ballot, value);"),
            "A₁ builds a message, but does not pass it",
            16,
        ),
        (
            ("this.disk.promised = ballot;", ""),
            "promises ballot 2 without changing its state, and later votes in ballot 1.",
            9,
        ),
        (("this.disk = #{", "let vote = #{"), "votes for x in ballot 1 without changing its state", 16),
        (("/ 2", "/ 2 - 1"), "with promises from only 1 of 3 acceptors.", 36),
        (("this.value = value;", ""), "P₂ sends y in ballot 2, although", 36),
        (
            ("voted > this.highest", "voted >= this.highest"),
            "sends () in ballot 1, although no promise reported",
            36,
        ),
        ((" || is_quorum(this.promises) {", " {"), "in the same ballot.", 36),
        (
            ("if is_quorum(this.votes) { decide", "if true { decide"),
            "with votes from only 1 of 3 acceptors",
            42,
        ),
        (("decide(this.value)", "decide(\"w\")"), "decides w, although a majority has voted for", 42),
    ] {
        let (_, failure) =
            first_failure(&edited(&[edit]), LabStage::Whole).unwrap_or_else(|| panic!("{edit:?} passes"));
        assert!(
            failure.sentence.contains(expected) && failure.lines.contains(&line),
            "{edit:?}: {failure:?}"
        );
    }
}

#[test]
fn each_progress_requirement_can_fail_alone() {
    let retries = "if this.ballot > 0 { return; } this = #{ ballot: ballot";
    for (edit, expected) in [
        (
            ("nodes.len() > acceptor_count() / 2", "nodes.len() == acceptor_count()"),
            Requirement::MinorityDown,
        ),
        (("is_quorum(nodes) {", "is_quorum(nodes) { 1 in nodes &&"), Requirement::MinorityDown),
        (("ballot > this.disk.promised", "this.disk.promised == 0"), Requirement::LaterProposer),
        (("this = #{ ballot: ballot", retries), Requirement::LaterProposer),
    ] {
        assert_eq!(
            first_failure(&edited(&[edit]), LabStage::Whole).map(|it| it.0),
            Some(expected),
            "{edit:?}"
        );
    }
}

#[test]
fn supplied_handler_does_not_depend_on_the_students_value_in_ci() {
    // A late promise changes `this.value`, but no second accept is sent.
    let source = LabStage::Choose
        .solution()
        .replace(" || is_quorum(this.promises) {", " {")
        .replace("if is_quorum(this.promises)", "if this.promises.len() == acceptor_count() / 2 + 1");
    assert_eq!(check(&source, LabStage::Choose).grade(), Some(Grade::Safe));
}

#[test]
fn endless_messages_are_a_stall() {
    let source = edited(&[
        ("ballot > this.disk.promised", "true"),
        ("if ballot != this.ballot || from in this.promises", "send(from, prepare(ballot)); if true"),
    ]);
    assert!(first_failure(&source, LabStage::Whole).unwrap().1.sentence.contains("keep sending"));
}

#[test]
fn error_that_needs_a_restart_is_found() {
    let source = edited(&[
        ("#{ ballot: 0, value: ()", "#{ ballot: (), value: ()"),
        ("ballot != this.ballot", "ballot < this.ballot"),
    ]);
    let report = check(&source, LabStage::Whole);
    assert_eq!(report.grade(), Some(Grade::Error));
    assert!(
        report
            .verdicts
            .iter()
            .any(|(it, status)| *it == Requirement::Agreement && matches!(status, Status::Skipped))
    );
}

#[test]
fn slices_do_not_change_the_result() {
    let source = case("lab/unsafe-adopts-last.rhai");
    let mut sliced = CodeCheck::new(&cluster(&source, LabStage::Whole)).unwrap();
    while !sliced.advance(7) {}
    let events = |report: &LabReport| {
        report.failure(Requirement::Agreement).unwrap().events().cloned().collect::<Vec<_>>()
    };
    assert_eq!(events(sliced.report()), events(&check(&source, LabStage::Whole)));
}

#[test]
fn acceptor_that_never_changes_its_value_stalls_in_its_stage() {
    let source = case("lab-stages/stuck-accept-stage-never-changes-value.rhai");
    let (requirement, failure) = first_failure(&source, LabStage::Accept).unwrap();
    assert_eq!(requirement, Requirement::LaterProposer);
    assert!(
        failure.headline.contains("acceptors down")
            && failure.sentence.contains("does not answer the accept")
    );
}

#[test]
fn stopped_exhaustive_search_says_how_far_it_got() {
    let mut check =
        CodeCheck::new(&cluster(&case("lab/safe-textbook-reject.rhai"), LabStage::Whole)).unwrap();
    while check.report().exhaustive == Exhaustive::Unfinished && !check.advance(20) {}
    assert_eq!(check.report().exhaustive, Exhaustive::Abandoned);
    let sentence = &coverage(check.report())[0];
    let steps = sentence.split("up to ").nth(1).and_then(|it| it.split(' ').next()?.parse::<u32>().ok());
    // Two ballots that each choose a value take 14 steps.
    assert!(steps.is_some_and(|steps| steps >= 14), "{sentence}");
}

#[test]
fn debugging_history_does_not_stop_the_exhaustive_search() {
    let source = edited(&[
        ("#{ disk: #{ promised: 0", "#{ log: [], disk: #{ promised: 0"),
        ("fn on_prepare(from, ballot) {", "fn on_prepare(from, ballot) { this.log.push(ballot);"),
    ]);
    let states = |source: &str| {
        let mut check = CodeCheck::new(&cluster(source, LabStage::Whole)).unwrap();
        while check.report().exhaustive == Exhaustive::Unfinished && !check.advance(20) {}
        check.report().exhaustive
    };
    assert_eq!(states(&source), states(&LabStage::Whole.solution()));
    let reading =
        source.replace("this.log.push(ballot);", "this.log.push(ballot); if this.log.len() > 2 { return; }");
    assert_eq!(first_failure(&reading, LabStage::Whole).unwrap().0, Requirement::LaterProposer);
}

#[test]
fn refusals_are_explained_as_the_verdict_counts_them() {
    let vote = "send(from, accepted(ballot, value));\n    }";
    let refusing = |reply: &str| format!("{vote} else {{ send(from, {reply}); }}");
    for (reply, edit, expected) in [
        ("accepted(ballot, \"nack\")", None, "To refuse a request, send `reject(ballot, promised)`."),
        ("accepted(ballot, ())", None, "counts the refusal of A"),
        ("reject(ballot, 9)", Some(("ballot >= this", "ballot > this")), "refuses the accept for ballot 1"),
    ] {
        let refusal = refusing(reply);
        let edits: Vec<_> = [(vote, refusal.as_str())].into_iter().chain(edit).collect();
        let (_, failure) = first_failure(&edited(&edits), LabStage::Whole).unwrap();
        assert!(failure.sentence.contains(expected), "{reply}: {failure:?}");
    }
}

#[test]
fn change_to_a_copy_is_named_as_the_cause() {
    let source = edited(&[("this.disk.promised = ballot;", "let d = this.disk; d.promised = ballot;")]);
    let (_, failure) = first_failure(&source, LabStage::Whole).unwrap();
    assert!(failure.sentence.contains("Line 8: `d` is a copy"), "{failure:?}");
}

#[test]
fn stall_after_a_made_up_ballot_blames_that_ballot() {
    let source = case("lab/unsafe-reject-picks-next-ballot.rhai");
    let (requirement, failure) = first_failure(&source, LabStage::Whole).unwrap();
    assert_eq!(requirement, Requirement::LaterProposer);
    assert!(failure.sentence.contains("which it was not given"), "{}", failure.sentence);
}
