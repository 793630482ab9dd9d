//! What a caption keeps of a round or a wait.

use crate::common::student::at;
use app::{Playback, Transfer};

const FIVE_TIMED: &str = "servers: 5\nclients: 0\ndelays: 10; S1-S5 40\nheartbeat: 50";

/// Returns the caption of each command in a script, whose commands are separated by semicolons.
fn captions(settings: &str, script: &str) -> Vec<String> {
    let lines = script.replace("; ", "\n");
    let lesson = format!("---\ntitle: Captions\n{settings}\n---\n\n## Run\n\n```run\n{lines}\n```\n");
    let mut state = at("#/");
    state.handle(Transfer::Import(lesson.as_str().into()));
    assert_eq!(state.problem, None);
    let step = |_| {
        state.handle(Playback::Step);
        state.caption(45.0)
    };
    lines.lines().map(step).collect()
}

#[track_caller]
fn assert_says(caption: &str, expected: &str) {
    assert!(caption.contains(expected), "`{expected}` is missing: {caption}");
}

#[test]
fn caption_prefers_a_reaction_to_a_message_that_changes_nothing() {
    for (step, expected) in [
        ("time-election-timeout/1", "S₂ hears from its leader S₁"),
        ("election/31", "S₄ hears from the higher process S₅ and steps down."),
        ("pmmc-store/6", "L₀ spawns a commander to propose A for slot 1."),
        ("three-phase-termination/20", "C receives the decision COMMIT from P₁"),
        ("course-new-servers/34", "S₁ tells S₄ what it has learned for slot 2: x."),
    ] {
        let caption = at(&format!("#/lesson/{step}")).caption(30.0);
        assert!(caption.starts_with(expected), "{step}: {caption}");
    }
}

#[test]
fn caption_does_not_list_only_some_of_the_applied_commands() {
    assert_eq!(
        at("#/lesson/course-raft-repair/21").caption(60.0),
        "S₆ stores the entries from index 6 to 10. S₆ follows the leader, and raises its commit index to 9."
    );
}

#[test]
fn wait_names_the_changes_of_leader_among_its_heartbeats() {
    let captions = captions(
        &format!("protocol: raft\n{FIVE_TIMED}\ntimeouts: 250..300; S1 150; S3 200"),
        "wait 260 ms; partition S1 S2 | S3 S4 S5; wait 400 ms; heal; wait 200 ms",
    );
    assert_says(&captions[0], "S₁ is the leader of term 1");
    assert_says(&captions[2], "S₃ is the leader of term 2");
    assert_says(&captions[4], "S₁ becomes a follower");
}

#[test]
fn wait_names_a_takeover_and_a_server_that_catches_up() {
    let captions = captions(
        &format!("protocol: textbook-multi-paxos\n{FIVE_TIMED}\ntimeouts: 250..300; S2 150"),
        "crash S1; wait 300 ms; S2 wants y; wait 120 ms; restart S1; wait 140 ms",
    );
    assert_says(&captions[1], "S₂ becomes leader");
    assert_says(&captions[5], "S₁ executes y");
}

#[test]
fn later_replies_do_not_hide_the_one_that_completes_a_quorum() {
    let captions = captions(
        "proposers: A wants foo\nacceptors: v w x y z\nlearners: L\nlearning: direct",
        "A prepares; deliver every prepare; deliver every promise; A sends accept; deliver every accept; deliver every accepted",
    );
    assert_says(&captions[5], "L learns foo");
    assert_says(&at("#/lesson/course-raft-figure-8/7").caption(30.0), "S₂ raises its commit index to 1");
}

#[test]
fn leader_that_votes_for_a_rival_is_said_to_step_down() {
    assert_says(&at("#/lesson/time-election-timeout/6").caption(30.0), "S₄ becomes a follower");
}

#[test]
fn empty_promises_do_not_hide_one_that_reports_a_vote() {
    let captions = captions(
        "proposers: A wants foo; B wants bar\nacceptors: v w x y z",
        "A prepares; deliver every prepare; deliver every promise; A sends accept; deliver accept A -> v; \
         deliver accept A -> w; deliver accept A -> x; B prepares; deliver every prepare",
    );
    assert_says(&captions[8], "reports its vote");
}

#[test]
fn round_over_many_slots_is_told_to_its_end() {
    for slots in 2..=8 {
        let proposals: Vec<_> =
            (1..=slots).map(|slot| format!("S1 wants c{slot}; S1 proposes c{slot}")).collect();
        let captions = captions(
            "protocol: textbook-multi-paxos\nservers: 3\nclients: 0",
            &format!("{}; deliver every accept; deliver every accepted", proposals.join("; ")),
        );
        let last = captions.last().expect("a caption");
        assert_says(last, &format!("learns c{slots} for slot {slots}. Its commit index is {slots}."));
    }
    assert_says(&at("#/lesson/multi-paxos-five/37").caption(60.0), "learns z for slot 8");
}

#[test]
fn summary_says_when_it_leaves_out_reactions() {
    let is_abridged =
        |step| at(&format!("#/lesson/multi-paxos-five/{step}")).describe_step().contains("left out");
    assert_eq!([35, 36, 37].map(is_abridged), [false, true, true]);
}
