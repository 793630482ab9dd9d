//! `paxoscope grade` gives only marks that are beyond doubt.

use crate::grade::file;
use crate::gradebook::{CANVAS, COURSE, Outcome, canvas_import, grade_files};
use paxoscope::protocol::script::LabStage;
use serde_json::{Value, json};

const LESSON: &str = "# Week\n\n```ask\nHow many?\n+ Two\n- One\n- All\n= So.\n```\n";
const OTHER_LESSON: &str = "# Next\n\n```ask\nSafe?\n+ Yes\n- No\n= So.\n```\n";
const ADAS: &str = "ngada_11_5_a.json";

/// Ada's file, with a right answer to the first question of each lesson.
fn answers(lessons: &[&str]) -> Value {
    let answer = |slug: &str| {
        let wording = if slug == "week1" { "How many?\nTwo\nOne\nAll" } else { "Safe?\nYes\nNo" };
        let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(wording.as_bytes());
        json!([{"item": {"position": 0, "checksum": checksum}, "first": {"choice": 0}, "latest": {"choice": 0}}])
    };
    let mut file = file("Ada Ng", "1001", 0);
    file["lessons"] = lessons.iter().map(|&slug| (slug.to_owned(), answer(slug))).collect();
    file
}

/// Grades into the sheet's empty column, which is worth 10 points.
fn grade(files: &[(&str, &str)], uploads: Vec<(&str, Value)>, options: &[&str]) -> Outcome {
    let sheet = CANVAS.replace("Homework", "Paxoscope").replace("3.00,2.00", "3.00,");
    grade_files(files, uploads, sheet.as_bytes(), options)
}

fn assert_ada_has(total: &str, Outcome { output, copy, .. }: &Outcome) {
    let ada = format!("\"Ng, Ada\",11,1001,ada,A,{total}\n");
    assert_eq!(*copy, canvas_import("Paxoscope (8)", "10", &ada), "{output}");
}

fn assert_stops(remedy: &str, Outcome { code, output, copy }: &Outcome) {
    assert!(*code == 1 && copy.is_empty() && output.contains(remedy), "{output}");
}

fn assert_lists(reason: &str, Outcome { code, output, copy }: &Outcome) {
    assert_eq!((*code, copy), (1, &canvas_import("Paxoscope (8)", "10", "")), "{output}");
    let (_, list) = output.split_once("No mark").expect("a list");
    assert!(list.contains(reason), "{output}");
}

#[test]
fn own_lessons_beside_learn_paxos_need_a_choice() {
    let run = |settings: &str, options| {
        let settings = format!("title = 'Systems'\n{settings}");
        grade(&[("course.toml", &settings), ("week1.md", LESSON)], vec![(ADAS, answers(&["week1"]))], options)
    };
    for settings in ["", "built-in = 'all'", "built-in = ['learn-paxos']", "[weights]\nlessons = 1"] {
        assert_stops("graded = [\"own\"]", &run(settings, &[]));
    }
    for settings in
        ["graded = ['own']", "graded = ['Week1.md']", "built-in = 'none'", "built-in = ['marshall']"]
    {
        assert_ada_has("10", &run(settings, &[]));
    }
    assert_ada_has("0.09", &run("graded = ['own']", &["--graded", "own,learn-paxos"]));
    assert_stops("Did you mean \"week1\"?", &run("graded = ['wek1']", &[]));
}

#[test]
fn lesson_that_nobody_opened_needs_a_choice() {
    let course = [
        ("course.toml", "title = 'Systems'\nbuilt-in = 'none'"),
        ("week1.md", LESSON),
        ("week2.md", OTHER_LESSON),
    ];
    let run = |lessons, options| grade(&course, vec![(ADAS, answers(lessons))], options);
    assert_stops("nobody answered count in: week2", &run(&["week1"], &[]));
    assert_ada_has("5", &run(&["week1"], &["--graded=own"]));
    for lessons in [&["week1"][..], &["week1", "week2"]] {
        let outcome = run(lessons, &["--graded=week1"]);
        assert_ada_has("10", &outcome);
        assert_eq!(outcome.code, 0, "{}", outcome.output);
    }
}

#[test]
fn part_of_learn_paxos_that_a_whole_class_has_left_out_needs_a_choice() {
    let paths = ["a.json", "b.json", "c.json", "d.json", "e.json"];
    let class = || paths.into_iter().map(|path| (path, file(path, &path[..1], 1))).collect();
    let course = [("course.toml", "title = 'Systems'")];
    assert_stops("for example --graded course-quorums", &grade(&course, class(), &[]));
    assert!(grade(&course, class(), &["--graded=course-quorums"]).output.contains("its total would be 25"));
}

#[test]
fn stray_copy_of_a_lesson_stops_the_grading() {
    let reworded = LESSON.replace("many", "many votes");
    for (name, text, is_copy) in [
        ("old.md", LESSON, true),
        ("week1 - Kopie.md", OTHER_LESSON, true),
        ("week1-v2.md", &reworded, true),
        ("week10.md", &reworded, false),
    ] {
        let course =
            [("course.toml", "title = 'Systems'\ngraded = ['own']"), ("week1.md", LESSON), (name, text)];
        let outcome = grade(&course, vec![(ADAS, answers(&["week1"]))], &[]);
        if is_copy { assert_stops("duplicates", &outcome) } else { assert_ada_has("5", &outcome) }
    }
}

#[test]
fn test_or_lab_needs_weights() {
    let course = [("course.toml", "title = 'Systems'\nbuilt-in = 'none'"), ("week1.md", LESSON)];
    for (part, work) in [("tests", json!({"7": {"0": 1}})), ("lab", json!({"whole": {"code": "fn ("}}))] {
        let mut file = answers(&["week1"]);
        file[part] = work;
        assert_stops("[weights]", &grade(&course, vec![(ADAS, file.clone())], &[]));
        assert_ada_has("7.5", &grade(&course, vec![(ADAS, file)], &["--weights", "lessons=3,lab=1"]));
    }
}

#[test]
fn lab_stage_earns_no_point_after_its_solution_was_shown_in_ci() {
    for (was_shown, total) in [(false, "1.67"), (true, "0")] {
        let mut file = answers(&[]);
        file["lab"] = json!({"promise": {"code": LabStage::Promise.solution(), "solution-shown": was_shown}});
        assert_ada_has(total, &grade(&[("course.toml", COURSE)], vec![(ADAS, file)], &["--weights=lab=1"]));
    }
}

#[test]
fn classmates_file_gets_no_mark_and_does_not_cost_its_owner_theirs() {
    let course = [("course.toml", COURSE)];
    let adas = || file("Ada Ng", "1001", 1);
    assert_lists("who is not its uploader", &grade(&course, vec![("ngbob_12_6_a.json", adas())], &[]));
    for borrowed in [adas(), file("Bob Ng", "1001", 1)] {
        let uploads = vec![(ADAS, adas()), ("ngbob_12_6_a.json", borrowed)];
        assert_ada_has("1.88", &grade(&course, uploads.iter().rev().cloned().collect(), &[]));
        assert_ada_has("1.88", &grade(&course, uploads, &[]));
    }
}

#[test]
fn newer_file_counts_only_if_it_has_every_point_of_the_older_one() {
    let course = [
        ("course.toml", "title = 'Systems'\ngraded = ['own']"),
        ("week1.md", LESSON),
        ("week2.md", OTHER_LESSON),
    ];
    let run = |newer| grade(&course, vec![(ADAS, answers(&["week1"])), ("ngada_11_6_a.json", newer)], &[]);
    for lessons in [&[][..], &["week2"]] {
        assert_lists("an older file has points that this one lacks", &run(answers(lessons)));
    }
    assert_lists("another file, which cannot be marked", &run(json!({"paxoscope-hand-in": 99})));
    assert_ada_has("10", &run(answers(&["week1", "week2"])));
}

#[test]
fn unmatched_answer_withholds_the_mark_only_if_it_may_cost_a_point() {
    let course = [("course.toml", "title = 'Systems'\ngraded = ['own']"), ("week1.md", LESSON)];
    let run = |lessons| grade(&course, vec![(ADAS, answers(lessons))], &[]);
    assert_lists("unmatched answers", &run(&["removed"]));
    assert_ada_has("10", &run(&["removed", "week1"]));
}

#[test]
fn file_without_an_answer_that_counts_gets_no_zero() {
    let course = [("course.toml", "title = 'Systems'"), ("week1.md", LESSON), ("week2.md", OTHER_LESSON)];
    let outcome = grade(&course, vec![(ADAS, answers(&["week1"]))], &["--graded=week2"]);
    assert_lists("no answer to anything that counts", &outcome);
}

#[test]
fn shared_number_costs_no_mark_if_the_sheet_knows_both_students() {
    let sheet = b"Student,ID,Section,Paxoscope (8)\nPoints Possible,,,16\nAda Ng,11,A,\nBob Ng,12,A,\n";
    let uploads = vec![(ADAS, file("Ada Ng", "2", 1)), ("ngbob_12_6_a.json", file("Bob Ng", "2", 0))];
    let Outcome { code, output, copy } = grade_files(&[("course.toml", COURSE)], uploads, sheet, &[]);
    assert!(code == 0 && copy.ends_with("Ada Ng,11,A,3\nBob Ng,12,A,0\n"), "{output}");
}

#[test]
fn anonymous_uploaders_of_one_persons_work_get_no_mark() {
    let sheet =
        b"Identifier,Grade,Maximum grade,Last modified (grade)\nParticipant 1,,16,-\nParticipant 2,,16,-\n";
    let paths = ["Participant_1_assignsubmission_file/a.json", "Participant_2_assignsubmission_file/a.json"];
    let uploads = paths.into_iter().zip([0, 1]).map(|(path, choice)| (path, file("Ada Ng", "1", choice)));
    let Outcome { code, output, copy } =
        grade_files(&[("course.toml", COURSE)], uploads.collect(), sheet, &[]);
    assert_eq!((code, copy.lines().count()), (1, 1), "{output}");
}

#[test]
fn similar_name_with_another_number_gets_no_mark() {
    let outcome = grade(&[("course.toml", COURSE)], vec![(ADAS, file("Adam Ng", "2007", 1))], &[]);
    assert_lists("neither the typed name nor the number", &outcome);
}

#[test]
fn column_of_an_earlier_homework_is_not_taken() {
    let sheet = CANVAS.replace("Homework", "Paxoscope 1");
    let uploads = vec![(ADAS, file("Ada Ng", "1001", 1))];
    assert_stops("--column", &grade_files(&[("course.toml", COURSE)], uploads, sheet.as_bytes(), &[]));
}
