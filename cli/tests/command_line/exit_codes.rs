//! The exit codes and last output lines that scripts rely on.

use std::fs;
use std::process::Output;

use crate::paxoscope;

fn last_line(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).lines().last().unwrap_or_default().to_owned()
}

#[test]
fn lessons_exits_0_on_success_and_1_on_failure() {
    let lesson = |expected: &str| {
        format!(
            "---\ntitle: T\nsummary: S\ndeck: none\nprotocol: synod\nproposers: A wants foo from 1\nacceptors: X\n---\n\nText.\n\n\
             ## One\n\n```run\nexpect {expected}\n```\n"
        )
    };
    let file = std::env::temp_dir().join(format!("paxoscope-lesson-{}.md", std::process::id()));
    let name = file.to_str().expect("a path");
    for (expected, code) in [("chosen = none", 0), ("chosen = foo", 1)] {
        fs::write(&file, lesson(expected)).expect("the file is writable");
        let output = paxoscope(&["lessons", name]);
        let last = last_line(&output);
        assert_eq!(output.status.code(), Some(code), "{last}{}", String::from_utf8_lossy(&output.stderr));
        assert_eq!(last.ends_with("all hold"), code == 0, "{last}");
    }
    fs::remove_file(&file).expect("the file exists");
    assert_eq!(paxoscope(&["lessons", name]).status.code(), Some(1), "a missing file is an error");
}

#[test]
fn lessons_command_accepts_the_built_in_lessons() {
    let output = paxoscope(&["lessons"]);
    assert!(output.status.success() && last_line(&output).ends_with("all hold"), "{output:?}");
}

#[test]
fn released_arguments_keep_their_exit_codes() {
    for (line, code) in [
        ("export --help", 0),
        ("lessons --coverage", 0),
        ("export sandbox:acceptors=5 --stage --tikz - --lang de --title -T --dark --document --at 3", 0),
        ("export sandbox: --diagram --svg - --from 1 --to 9 --lanes -A,B --steps 9 --steps 20 --seed 7", 0),
        ("explore spec --acceptors 5 --values 1 --ballots 1 --symmetry", 0),
        ("export lesson:nonsense --svg -", 1),
        ("explore nonsense", 1),
        ("frobnicate", 2),
        ("export lesson:duel", 2),
        ("export a b --svg -", 2),
        ("export a --svg - --stage --diagram", 2),
        ("export a --svg - --from 5 --to 2", 2),
        ("explore", 2),
        ("explore spec --broken everything", 2),
        ("explore spec --set eager=yes", 2),
        ("explore paxos --set eager", 2),
        ("explore spec --broken free-choice --trace", 3),
        ("explore synod --set eager=yes --goal chosen --symmetry --trace", 3),
        ("explore spec --states 100", 4),
        ("explore synod --bounds depth=3", 4),
    ] {
        let output = paxoscope(&line.split(' ').collect::<Vec<_>>());
        assert_eq!(output.status.code(), Some(code), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    }
}

#[test]
fn reach_ends_with_its_verdict() {
    for (table, code, last) in
        [("- 1:x 3:y", 0, "reachable"), ("1:x 2:y 3:z", 0, "unreachable"), ("1=x", 1, "")]
    {
        let output = paxoscope(&["reach", table]);
        assert_eq!((output.status.code(), last_line(&output).as_str()), (Some(code), last));
    }
}

#[test]
fn reach_shows_several_arguments_as_one_log_each() {
    let output = paxoscope(&["reach", "1:x 1:y", "1:x 2:z", "- 2:z"]);
    assert!(String::from_utf8_lossy(&output.stdout).contains("S₂: 1:x 2:z\n  S₃: - 2:z\n"));
    assert_eq!(last_line(&output), "reachable");
}

#[test]
fn search_that_can_decide_nothing_names_the_bound() {
    for (arguments, advice) in [
        ("raft --set votes=any-log --bounds drops=0", "--bounds timers=1"),
        ("election --bounds drops=0", "--bounds timers=1"),
        ("two-phase-commit --bounds proposals=0", "--bounds proposals=1"),
        ("raft --set requests=0 --bounds timers=1", "no client has a request"),
    ] {
        let output = paxoscope(&["explore"].into_iter().chain(arguments.split(' ')).collect::<Vec<_>>());
        assert!(String::from_utf8_lossy(&output.stdout).contains(advice), "{arguments}");
        assert_eq!(output.status.code(), Some(4), "{arguments}");
    }
}

#[test]
fn export_reads_a_lesson_file() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/lessons/duel.md");
    let [from_file, built_in] =
        [file, "lesson:duel"].map(|source| last_line(&paxoscope(&["export", source, "--link", "-"])));
    assert!(from_file.starts_with("#/run/") && from_file == built_in, "{from_file}");
}

#[test]
fn preset_gives_a_verdict_and_options_override_it() {
    for (arguments, code, expected) in [
        ("paxos", 4, "Warning: no run chose a value."),
        ("paxos --preset", 0, "Some changed leader and filled 1 slot."),
        ("two-phase-commit --preset", 3, "non-blocking in 7 steps"),
        ("two-phase-commit --preset --goal same-decision", 0, "Some runs reached a decision."),
        ("paxos --preset --bounds depth=2", 4, "timers=2 partitions=0 depth=2"),
        ("bank --preset --set order=arrival --set replicas=4", 3, "Cluster: 4 replicas."),
        ("bank --preset --set replicas=2", 1, ""),
    ] {
        let output =
            crate::paxoscope(&["explore"].into_iter().chain(arguments.split(' ')).collect::<Vec<_>>());
        let text = String::from_utf8_lossy(&output.stdout);
        assert_eq!(
            (output.status.code(), text.contains(expected)),
            (Some(code), true),
            "{arguments}: {text}"
        );
    }
}
