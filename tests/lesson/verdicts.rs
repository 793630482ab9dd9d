//! Lesson scripts get correct verdicts, and errors that name the cause.

use paxoscope::lesson::{parse, run, warnings};

const ALL_RESTART: &str = include_str!("../cases/3pc-all-restart.md");
const LADDER: &str = include_str!("../cases/ladder-chosen.md");
const AS_PRINTED: &str = include_str!("../cases/message-as-printed.md");

fn play(source: &str) -> Result<(), String> {
    parse("case", source).and_then(|lesson| run(&lesson)).map(drop).map_err(|error| error.to_string())
}

#[track_caller]
fn assert_fails(source: &str, cause: &str) {
    let error = play(source).expect_err(cause);
    assert!(error.contains(cause), "{error}");
}

/// Replaces the script from the first `line` onwards.
fn ending(source: &str, line: &str, instead: &str) -> String {
    format!("{}{instead}\n```\n", source.split_once(line).expect(line).0)
}

#[test]
fn chosen_covers_the_slots_of_a_log() {
    assert_eq!(play(LADDER), Ok(()));
    assert_fails(&LADDER.replace("chosen = m1", "chosen = none"), "m1");
}

#[test]
fn inapplicable_expectations_fail() {
    for (source, expectation) in [
        (LADDER, "expect linearizable holds"),
        (LADDER, "expect agreement holds"),
        (AS_PRINTED, "expect same-decision holds"),
        (ALL_RESTART, "expect chosen = none"),
        (ALL_RESTART, "expect promises-kept holds"),
    ] {
        assert_fails(&ending(source, "expect", expectation), "does not apply");
    }
}

#[test]
fn termination_survives_a_crash_during_a_broadcast() {
    let source = include_str!("../cases/3pc-crash-mid-broadcast.md");
    assert_eq!(play(source), Ok(()));
    assert_eq!(
        play(&source.replace("termination: yes", "").replace("decision holds", "decision broken")),
        Ok(())
    );
}

#[test]
fn total_failure_blocks_only_the_simplified_protocol() {
    assert_eq!(play(&ending(ALL_RESTART, "expect", "expect non-blocking broken")), Ok(()));
    let source = ALL_RESTART.replace("protocol:", "termination: yes\nprotocol:");
    let decided = "expect C: state = COMMIT\nexpect P1: state = COMMIT\nexpect P2: state = COMMIT";
    assert_eq!(play(&ending(&source, "fire every", decided)), Ok(()));
}

#[test]
fn commander_outlives_a_lower_p2b() {
    assert_eq!(play(include_str!("../cases/pmmc-lower-p2b.md")), Ok(()));
}

#[test]
fn printed_messages_and_names_can_be_typed() {
    assert_eq!(play(AS_PRINTED), Ok(()));
    assert_eq!(play(&AS_PRINTED.replace("P -> A3", "P → A₃").replace("expect A1", "expect A₁")), Ok(()));
}

#[test]
fn refused_step_names_the_failed_condition() {
    for (script, cause) in [
        ("P sends accept", "0 of the 2 promises"),
        ("Q sends accept", "must prepare first"),
        ("P prepares 9", "higher than its last one, 10"),
        ("A1 prepares 11", "does not have the role"),
    ] {
        assert_fails(&ending(AS_PRINTED, "deliver", script), cause);
    }
}

#[test]
fn exploding_script_is_refused() {
    assert_fails(include_str!("../cases/limit-duplicate-every.md"), "too large");
}

#[test]
fn stale_read_stays_a_violation() {
    assert_eq!(play(include_str!("../cases/verdicts/stale-read-stays.md")), Ok(()));
}

#[test]
fn value_that_a_restart_brings_back_is_possible() {
    let source = include_str!("../cases/verdicts/impossible-then-chosen.md");
    assert_fails(source, "impossible");
    for fact in ["chosen = x", "chosen = \"x\"", "chosen = ⊥"] {
        assert_eq!(
            play(&source.replace("impossible: chosen = x", &format!("possible: {fact}"))),
            Ok(()),
            "{fact}"
        );
    }
}

#[test]
fn ballot_that_can_choose_or_has_chosen_is_open() {
    let lesson = |rule: &str, votes: &str| {
        format!(
            "---\ntitle: T\nproposers: P wants x; Q wants y\nacceptors: A\nnumbers: plain\n{rule}\n---\n```run\nQ prepares 2\n\
             deliver every prepare\ndeliver every promise\nQ sends accept\n{votes}\nP prepares 3\ndeliver every prepare\n\
             expect ballot (2,Q) open\n```\n"
        )
    };
    assert_fails(&lesson("", ""), "open");
    for (rule, votes) in
        [("", "deliver every accept"), ("promises: prepare-only", ""), ("keep-promise: no", "")]
    {
        assert_eq!(play(&lesson(rule, votes)), Ok(()), "{rule}{votes}");
    }
}

fn lesson(settings: &str, body: &str, script: &str) -> String {
    format!("---\ntitle: T\n{settings}\n---\n## P\n{body}\n```run\n{}\n```\n", script.replace(';', "\n"))
}

#[test]
fn divergence_outlasts_a_crash_and_a_wiped_disk() {
    let diverge = "C1 asks; C2 asks; deliver request C1 -> S1; deliver request C2 -> S2; S1 executes m1; S2 executes m2";
    let broken = "expect servers-agree broken; expect logs-agree broken; expect same-state broken";
    let script = format!("{diverge}; {broken}; crash S1; {broken}; wipe S1; {broken}; restart S1; {broken}");
    assert_eq!(play(&lesson("protocol: two-servers", "", &script)), Ok(()));
}

#[test]
fn chosen_slot_does_not_apply_without_votes() {
    assert_fails(
        &lesson("protocol: bank", "", "R1 wants Deposit $50; expect chosen slot 0 = none"),
        "does not apply",
    );
}

#[test]
fn claim_that_passes_unchecked_gets_a_warning() {
    let synod = "proposers: P1 wants x; P2 wants y\nacceptors: a b c";
    let messages = |body, script| -> Vec<String> {
        warnings(&lesson(synod, body, script)).into_iter().map(|warning| warning.message).collect()
    };
    let question = "```ask\nWhat holds?\n- Never two. {impossible: agreement broken}\n+ None yet. {chosen = none}\n= Why.\n```";
    assert!(messages(question, "P1 prepares")[0].contains("neither confirm nor refute"));
    assert!(messages("", "P1 prepares; expect impossible: chosen = X")[0].contains("Check the spelling"));
    let refutable = question.replace("agreement broken", "chosen = y");
    assert_eq!(messages(&refutable, "P1 prepares"), [""; 0]);
}
