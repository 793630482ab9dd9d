//! The format of tasks, and the checks on their solutions.

use paxoscope::lesson::{Block, Inline, Item, Lesson, parse, run, warnings};

const TASK: &str = "Get a\npromise.\ngoal: A: promised = 1\nforbid: drop, crash A B\nhint: Deliver.\nhint: To A.\n\
                    fail: Too high. {A: promised = 2}\n= Done.";
const SOLUTION: &str = "P prepares\ndeliver prepare P -> A";

fn source(task: &str, solution: &str) -> String {
    let front = "---\ntitle: T\nproposers: P wants x; Q wants y\nacceptors: A B C\nnumbers: plain\n---";
    format!("{front}\n```task\n{task}\n```\n```run\n{solution}\n```\n")
}

fn play(task: &str, solution: &str) -> Result<Lesson, String> {
    let lesson = parse("t", &source(task, solution)).map_err(|error| error.to_string())?;
    run(&lesson).map(|_| lesson).map_err(|error| error.to_string())
}

#[test]
fn task_is_parsed_and_adds_no_stop() {
    let lesson = play(TASK, SOLUTION).unwrap();
    let task = lesson.parts[0].items[0].task().expect("a task");
    assert_eq!(Inline::plain(&task.text), "Get a promise.");
    assert_eq!((task.goal.len(), task.hints.len(), task.dead_ends.len()), (1, 2, 1));
    assert_eq!(run(&lesson).unwrap().stops.len(), 3);
}

#[test]
fn faulty_tasks_are_errors_that_name_the_cause() {
    let changed = |from: &str, to: &str| TASK.replace(from, to);
    for (task, solution, message) in [
        (
            TASK.to_owned(),
            "P prepares",
            "8:1: The task's solution does not reach its goal: expected A: promised = 1",
        ),
        (TASK.to_owned(), "expect chosen = none", "needs a run block"),
        (TASK.to_owned(), "crash B\nP prepares\ndeliver prepare P -> A", "makes a forbidden move"),
        (TASK.to_owned(), "Q prepares\ndeliver prepare Q -> A", "14:18: The task's solution meets"),
        (changed("promised = 1", "promised = none"), SOLUTION, "already holds"),
        (changed("drop,", "lose weight,"), SOLUTION, "11:9: Unknown move \"lose weight\""),
        (changed("drop,", "drop A,"), SOLUTION, "Unknown move \"drop A\""),
        (changed("crash A B", "crash Z"), SOLUTION, "\"Z\""),
        (changed(" {A: promised = 2}", ""), SOLUTION, "followed by its facts"),
        (changed("\n= Done.", ""), SOLUTION, "an explanation"),
    ] {
        let error = play(&task, solution).expect_err(message);
        assert!(error.contains(message), "{error}");
    }
    play(TASK, "crash C\nP prepares\ndeliver prepare P -> A").expect("only A and B may not crash");
}

/// Format version 1 showed such a block as code.
#[test]
fn task_block_without_a_goal_is_still_code() {
    let lesson = play("Read chapter 3.", SOLUTION).unwrap();
    assert_eq!(lesson.intro, [Block::Code("Read chapter 3.\n".to_owned())]);
    assert!(matches!(lesson.parts[0].items[..], [Item::Run(_)]));
    assert!(warnings(&source("Read chapter 3.", SOLUTION))[0].message.contains("goal:"));
}
