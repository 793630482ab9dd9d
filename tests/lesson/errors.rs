//! Invalid lessons: each error has a position and a cause, and no input makes the parser or the player panic.

use crate::common::seeds;
use paxoscope::lesson::{examine, lesson_sources, parse, run, warnings};
use paxoscope::sim::NotEnabled;
use proptest::prelude::*;

/// Prepends seven lines of valid front matter to `body`.
fn with_front_matter(body: &str) -> String {
    let head = "---\ntitle: T\nsummary: S\nproposers: A wants foo from 8; B from 9\nacceptors: top mid bot\nlearners: l1\n---\n";
    format!("{head}{body}")
}

/// Checks that a lesson fails at `place` (`line:column`), with a message that contains `expected`.
fn check(source: &str, place: &str, expected: &str) {
    let error = match parse("t", source) {
        Ok(lesson) => run(&lesson).expect_err(source),
        Err(error) => error,
    };
    assert_eq!(format!("{}:{}", error.line, error.column), place, "{source}\n{error}");
    assert!(error.message.contains(expected), "{source}\n{error}");
    assert!(!error.message.contains("[lesson"), "a message is missing: {error}");
    assert!(!error.message.contains("{$"), "an argument is missing: {error}");
}

/// Checks that a script fails in its last line. The script starts on line 10 of the lesson.
fn check_line(line: &str, column: usize, expected: &str) {
    let place = format!("{}:{column}", 9 + line.lines().count());
    check(&with_front_matter(&format!("## P\n```run\n{line}\n```\n")), &place, expected);
}

#[test]
fn invalid_front_matter_is_reported_with_position_and_cause() {
    check(" \n", "1:1", "is empty");
    check(&"x".repeat(100_001), "1:1", "The limit is 100 KB");
    check("title: T\n```run\nheal\n```\n", "1:1", "must begin with front matter");
    check("---\ntitle: T\n", "1:1", "must begin with front matter");
    check("---\ntitle\n---\n", "2:1", "key: value");
    check("---\ntitle: T\ntitle: U\nproposers: A\nacceptors: X\n---\n", "3:1", "Duplicate front-matter key");
    check("---\ntitle: T\nsummary: S\nproposers: A\nacceptors: X Y Y\n---\n## P\n", "5:12", "the same name");
    check("---\ntitle: T\n---\n```run\nheal\n```\n", "1:1", "Missing front-matter key \"proposers\"");
    check("---\ntitle: T\nacceptors: a\n---\n", "1:1", "Missing front-matter key \"proposers\"");
    let head = |lines: &str| format!("---\ntitle: T\nsummary: S\n{lines}\n---\n## P\n");
    check(&head("proposers: A\naceptors: a"), "5:1", "Missing front-matter key \"acceptors\"");
    check(&head("proposer: A\nacceptors: a"), "4:1", "Missing front-matter key \"proposers\"");
    check("---\ntitle: T\nprotcol: raft\n---\n```run\nheal\n```\n", "3:1", "Missing front-matter key");
    check(&head("proposers: A\nlerners: L"), "1:1", "Missing front-matter key \"acceptors\"");
    let with = |line: &str| head(&format!("{line}\nproposers: A\nacceptors: a"));
    check(&with("protocol: zab"), "4:11", "not one of: synod");
    check(&with("deck: lamport"), "4:7", "marshall, meling, helwer");
    check(&with("terms: klingon"), "4:8", "standard, marshall");
    check(&with("numbers: roman"), "4:10", "pairs, plain");
    check(&with("rejections: rude"), "4:13", "silent, answered");
    check(&with("learning: never"), "4:11", "proposer, direct");
    check(&with("adoption: lowest"), "4:11", "highest, own");
    check(&with("eager: maybe"), "4:8", "no, yes");
    check(&with("quorums: one"), "4:10", "whole number");
    check(&with("quorums: 0 1"), "4:10", "whole number");
    check(&with("quorums: 2 1"), "4:10", "between 1 and the number of acceptors");
    check(&with("learners: 1st"), "4:11", "Invalid node name");
    check(&with("learners: a-"), "4:11", "Invalid node name");
    check(&with("learners: w x y z"), "4:11", "at most 3 learners");
    check(&with("learners: a"), "4:11", "the same name");
    let proposers = |list: &str| head(&format!("proposers: {list}\nacceptors: a"));
    check(&proposers("A wants"), "4:14", "NAME wants VALUE");
    check(&proposers("A likes foo"), "4:14", "NAME wants VALUE");
    check(&proposers("A; B wants foo from 0"), "4:32", "from 1 to 999,999");
    check(&proposers("A from x"), "4:19", "whole number");
    check(&proposers("A; 2"), "4:15", "Invalid node name");
    check(&proposers("A; B; C; D; E; F"), "4:12", "1 to 5 proposers");
    check(&proposers(&format!("A wants {}", "x".repeat(25))), "4:12", "24 characters");
    check(&head("proposers: A\nacceptors: a b c d e f g h i j"), "5:12", "1 to 9 acceptors");
}

#[test]
fn invalid_body_is_reported_with_position_and_cause() {
    let body = |text: &str, place: &str, expected: &str| check(&with_front_matter(text), place, expected);
    body("```run\nheal\n```\n", "9:1", "no link is cut");
    body("## P\n- x\n\n  ```run\n  heal\n  ```\n", "11:3", "can't be nested in a list");
    body("## P\n```ask\nWhy?\n- so\n= that\n```\n", "10:1", "at least two answers");
    body("## P\n```ask\nWhy?\n- a\n- b\n= c\n```\n", "10:1", "exactly one must be right");
    body("## P\n```ask\nWhy?\n- a\n+ b\n```\n", "10:1", "explanation");
    body("## P\n```ask\n- a\n+ b\n= c\n```\n", "10:1", "is missing");
}

/// Checks that a lesson parses with exactly one warning, at `place` (`line:column`).
fn warns(source: &str, place: &str, expected: &str) {
    parse("t", source).expect(source);
    let found = warnings(source);
    let [warning] = &found[..] else { panic!("{source}\n{found:?}") };
    assert_eq!(format!("{}:{}", warning.line, warning.column), place, "{warning}");
    assert!(warning.message.contains(expected), "{warning}");
}

#[test]
fn ignored_input_gets_a_warning() {
    warns(&with_front_matter("").replace("summary", "sumary"), "3:1", "Did you mean \"summary\"?");
    warns(&with_front_matter("").replace("summary", "author"), "3:1", "\"author\" is ignored");
    warns(&with_front_matter("## P\n```rum\nheal\n```\n"), "9:1", "Did you mean \"run\"?");
    warns(&with_front_matter("## P\n```rum\n```\n"), "9:1", "shown as code");
    warns(&with_front_matter("## P {R1}\n").replace("summary: S", "deck: helwer"), "8:1", "no scene \"R1\"");
    assert!(warnings("---\n  tite: T\n---\n")[0].message.contains("Did you mean \"title\"?"));
}

#[test]
fn headings_are_optional_and_may_contain_braces() {
    for (body, title) in [("", "T"), ("# Title\n", "T"), ("## {R1}\n", "{R1}"), ("## P {R1}\n", "P {R1}")] {
        assert_eq!(parse("t", &with_front_matter(body)).expect(body).parts[0].title, title);
    }
}

#[test]
fn hyphens_and_trailing_separators_are_accepted() {
    let source = "---\ntitle: T\nproposers: A wants x;\nacceptors: a-b c\n---\n```run\nA prepares\n\
                  deliver prepare A to a-b\ndeliver prepare A -> c,\nexpect in flight: promise a-b, c -> A\n```\n";
    assert_eq!(examine(&parse("t", source).expect("valid")).1, []);
}

#[test]
fn invalid_script_line_is_reported_with_position_and_cause() {
    check_line("dance", 1, "Unknown command \"dance\"");
    check_line("  heal now", 8, "Invalid link");
    check_line("Z prepares 8", 1, "The nodes are: A, B, top, mid, bot, l1");
    check_line("A prepares eight", 12, "whole number");
    check_line("A prepares 4294967295", 12, "from 1 to 999,999");
    check_line("A sends flowers", 9, "Unknown message kind");
    check_line("A sends accepted", 9, "only in response to another event");
    check_line("A sends promise", 9, "\"accept\" or \"success\"");
    check_line("deliver prepare A top", 9, "Invalid message");
    check_line("deliver prepaer A -> top", 9, "The kinds are: prepare, promise");
    check_line("deliver prepare A -> tip", 22, "no node \"tip\"");
    check_line("deliver prepare A ->", 21, "no node \"\"");
    check_line("deliver prepare A, B -> top, mid", 9, "several senders");
    check_line("deliver prepare (8 A -> top", 17, "a ballot such as (8,A)");
    check_line("deliver prepare (8,C) A -> top", 20, "no node \"C\"");
    check_line("fire patience A", 6, "The timers are: retry, ");
    check_line("fire every patience", 12, "The timers are: retry");
    check_line("fire retry A, Z", 15, "no node \"Z\"");
    check_line("deliver every flower", 15, "The kinds are: prepare");
    check_line("deliver every prepare A -> top", 15, "Unknown message kind");
    check_line("expect leaders", 15, "leaders = NODE");
    check_line("expect leaders = A, Z", 21, "no node \"Z\"");
    check_line("cut A top", 5, "Invalid link");
    check_line("crash", 6, "no node \"\"");
    check_line("partition A top | B mid tip", 25, "no node \"tip\"");
    check_line("expect", 7, "Unknown expectation");
    check_line("expect luck", 8, "Unknown expectation");
    check_line("expect chosen bar", 15, "chosen = VALUE");
    check_line("expect in the air: 3", 11, "in flight: NUMBER");
    check_line("expect rule of-thumb at top", 13, "no rule \"of-thumb\"");
    check_line("expect rule accept on top", 20, "rule RULE at NODE");
    check_line("expect agreement wobbles", 18, "\"holds\" or \"broken\"");
    check_line("expect top: promised (8,A)", 13, "FIELD = VALUE");
    check_line("expect top: learned = foo", 13, "Its fields are: promised, voted");
    check_line("expect tip: up", 8, "no node \"tip\"");
}

#[test]
fn every_refusal_has_a_message() {
    let all = [
        NotEnabled::NoSuchNode,
        NotEnabled::NoSuchMessage,
        NotEnabled::NodeIsDown,
        NotEnabled::NodeIsUp,
        NotEnabled::ActNotAllowed,
        NotEnabled::TakesNoRequests,
        NotEnabled::BadValue,
        NotEnabled::TimerNotSet,
        NotEnabled::NoSuchLink,
        NotEnabled::LinkIsCut,
        NotEnabled::LinkIsWhole,
        NotEnabled::NothingIsCut,
        NotEnabled::IsHeld,
        NotEnabled::IsNotHeld,
        NotEnabled::BadGroups,
    ];
    for reason in all {
        let key = format!("refused-{}", reason.key());
        assert!(paxoscope::text::has(&key), "{key}");
    }
}

#[test]
fn impossible_step_is_reported_with_position_and_cause() {
    check_line("deliver prepare A -> top", 1, "no such message is in flight. In flight: nothing");
    check_line(
        "A prepares 8\ndrop accept A -> top",
        1,
        "In flight: prepare (8,A) A -> top; prepare (8,A) A -> mid; prepare (8,A) A -> bot",
    );
    check_line("A prepares\nA prepares\ndeliver prepare A -> top", 1, "2 such messages are in flight");
    check_line("A prepares\ndeliver copy prepare A -> top", 1, "no such message");
    check_line("A prepares\ndeliver prepare 9 A -> top", 1, "no such message");
    check_line("A prepares\ndeliver prepare (8,B) A -> top", 1, "no such message");
    check_line("A prepares 8\nA prepares 8", 1, "higher than its last one");
    check_line("B sends accept", 1, "no value to propose");
    check_line("top prepares", 1, "does not have the role");
    check_line("A sends accept", 1, "must prepare first");
    check_line("A wants", 1, "1 to 24 printable characters");
    check_line("top wants foo", 1, "does not take requests");
    check_line("crash A\nA prepares", 1, "the node is down");
    check_line("restart A", 1, "the node is up");
    check_line("fire retry A", 1, "the timer is not set");
    check_line("cut A - B", 1, "no link between these nodes");
    check_line("cut A - top\ncut top - A", 1, "already cut");
    check_line("mend A - top", 1, "not cut");
    check_line("heal", 1, "no link is cut");
    let many = format!("{}drop accept A -> top", "A prepares\n".repeat(5));
    check_line(&many, 1, "; and 3 more");
    check_line(
        "A prepares\nduplicate prepare A -> top\ndrop accept A -> top",
        1,
        "; copy prepare (8,A) A -> top",
    );
    check_line("partition A top | B mid bot", 1, "at least two groups, with each node in exactly one");
    check_line("A prepares\nhold prepare A -> top\nhold prepare A -> top", 1, "already held");
    check_line("A prepares\nrelease prepare A -> top", 1, "not held");
}

#[test]
fn failed_expectation_is_reported() {
    check_line("expect chosen = bar", 8, "expected chosen = bar, found chosen = none");
    check_line("expect top: down", 8, "expected top: down, found top: up");
    check_line("crash top\nexpect top: up", 8, "found top: down");
    check_line("expect in flight: 1", 8, "found 0 in flight: nothing");
    check_line("expect in flight: prepare A -> top", 8, "found nothing");
    check_line("A prepares\nexpect no prepare A -> top", 8, "found prepare (8,A) A -> top;");
    check_line("expect rule prepare at A", 8, "found no rule");
    check_line("A prepares\nexpect rule retry at A", 8, "found rule prepare at A");
    check_line("expect leaders = A", 8, "does not apply");
    check_line("expect agreement broken", 8, "found agreement holds");
    check_line("expect cannot: A prepares", 8, "found that it can happen");
    check_line("expect cannot: deliver prepare A -> top", 8, "no such message");
    check_line("A prepares\nexpect cannot: deliver every prepare", 8, "found that it can happen");
    check_line(
        "A prepares\nexpect A: n = (8,A), state = idle, promises = 1/3",
        22,
        "found state = preparing, promises = 0/3",
    );
    check_line(
        "A prepares\ndeliver prepare A -> top\nexpect top: promised = (8,B)",
        13,
        "expected top: promised = (8,B), found promised = (8,A)",
    );
}

#[test]
fn names_can_be_written_with_plain_digits() {
    let source = "---\ntitle: T\nsummary: S\nproposers: P1 wants foo\nacceptors: S1\n---\n## P\n```run\n\
                  P1 prepares\ndeliver prepare (1, P1) P1 → S1\nexpect S1: promised = ( 1 , P1 )\n```\n";
    assert_eq!(examine(&parse("t", source).expect("a valid lesson")).1, []);
}

/// Checks the error of a part that has a question, starting on line 10, followed by `script`.
fn check_question(choices: &str, script: &str, place: &str, expected: &str) {
    let body = format!("## P\n```ask\nWhat?\n{choices}\n= So.\n```\n```run\n{script}\n```\n");
    check(&with_front_matter(&body), place, expected);
}

#[test]
fn question_without_exactly_one_true_answer_is_reported() {
    let first = "A prepares 8\ndeliver prepare A -> top";
    let mid = "- mid {mid: promised = (8,A)}";
    check_question(
        &format!("{mid}\n- bot {{bot: promised = (8,A)}}"),
        first,
        "10:1",
        "None of the answers matches the run: expected mid: promised",
    );
    check_question(
        &format!("{mid}\n- A {{A: n = (8,A)}}\n- B\n- so {{chosen = none}}"),
        first,
        "14:7",
        "line 12",
    );
    check_question(
        "+ mid {mid: promised = (8,A)}\n- A {A: n = (8,A)}",
        first,
        "11:8",
        "does not match the run: expected mid",
    );
    check_question(&format!("{mid}\n+ yes"), first, "10:1", "the right one must have facts");
    check_question("+ mid {mid: up}\n+ top {top: up}", first, "10:1", "\"+\" is optional");
    check_question(&format!("{mid}\n- top {{top: prmised = none}}"), first, "12:13", "no field");
    check_question(
        &format!("{mid}\n- none {{chosen = none}}"),
        "expect chosen = none",
        "10:1",
        "no step follows it",
    );
    check_question("+ mid\n- top", "A prepares 8\nanswer", "17:1", "no open question to answer");
    check_question(
        &format!("{mid}\n- none {{chosen = none}}"),
        "A prepares 8\nanswer\nanswer",
        "18:1",
        "no open question",
    );
}

/// Parses and plays `source`, which must not panic whatever it contains.
fn parse_and_play(source: &str) {
    if let Ok(lesson) = parse("t", source) {
        examine(&lesson);
    }
}

#[test]
fn lesson_with_a_missing_line_does_not_panic_in_ci() {
    for (_, source) in lesson_sources() {
        let lines: Vec<&str> = source.lines().collect();
        for skipped in seeds::cases(0..lines.len()) {
            parse_and_play(&[&lines[..skipped], &lines[skipped + 1..]].concat().join("\n"));
        }
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn truncated_lesson_does_not_panic() {
    for (_, source) in lesson_sources() {
        let ends = source.char_indices().map(|(at, _)| at).filter(|at| at % 13 == 0);
        seeds::cases(ends).for_each(|end| parse_and_play(&source[..end]));
        parse_and_play(&source.replace('\n', "\r\n"));
        parse_and_play(&source.replace(' ', "\t"));
    }
}

#[test]
fn deep_nesting_does_not_panic() {
    for mark in ["> ", "- ", "*a ", "[", "**_"] {
        parse_and_play(&with_front_matter(&format!("## P\n\n{}", mark.repeat(5000))));
    }
}

proptest! {
    #![proptest_config(seeds::proptest(2500))]

    #[test]
    fn garbled_lesson_does_not_panic(
        which in 0..lesson_sources().len(),
        edits in prop::collection::vec((any::<prop::sample::Index>(), 0..30_usize, "(\\PC|[\n\t `#*_<>(),:;=|→-]){0,6}"), 1..6),
    ) {
        let mut text: Vec<char> = lesson_sources()[which].1.chars().collect();
        for (at, removed, inserted) in edits {
            let at = at.index(text.len() + 1);
            let end = (at + removed).min(text.len());
            text.splice(at..end, inserted.chars());
        }
        parse_and_play(&text.into_iter().collect::<String>());
    }

    #[test]
    fn arbitrary_text_does_not_panic(head in any::<bool>(), text in "(\\PC|[\n\t `#*_<>(),:;=|→-]){0,200}") {
        parse_and_play(&if head { with_front_matter(&text) } else { text });
    }
}

#[test]
fn input_that_may_be_misread_gets_a_warning() {
    for (from, to, expected) in [
        ("top mid bot", "top, mid and bot", "\"and\" is read as the name"),
        ("top mid bot", "A1-A5", "\"A1-A5\" is read as the name"),
        ("l1", "None", "\"None\" is read as the name"),
        ("A wants foo from 8; B from 9", "P1 wants x, P2", "read as one node"),
        ("Text", "    ```run\n    heal\n    ```", "not run"),
        ("Text", "```python\nx\n\n```run\nheal\n```", "not run"),
    ] {
        let found = warnings(&with_front_matter("## P\n\nText\n").replace(from, to));
        assert!(found.iter().any(|warning| warning.message.contains(expected)), "{to}: {found:?}");
    }
}

#[test]
fn node_list_needs_at_least_one_node() {
    for line in ["deliver promise and -> A", "crash and", "A prepares to and", "expect no prepare A -> and"] {
        let error = parse("t", &with_front_matter(&format!("```run\n{line}\n```\n"))).expect_err(line);
        assert!(error.message.contains("\"and\""), "{line}: {error}");
    }
}
