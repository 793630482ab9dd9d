//! `paxoscope grade`: archives, problem files and the spreadsheet.

use crate::paxoscope;
use paxoscope::protocol::script::LabStage;
use serde_json::{Value, json};
use std::io::{Cursor, Write};
use std::path::Path;
use zip::write::{SimpleFileOptions, ZipWriter};

/// A file with one answer to the first question of `course-quorums`, whose second option is right.
pub fn file(name: &str, number: &str, choice: usize) -> Value {
    let answer = json!({"item": {"position": 1}, "first": {"choice": 0}, "latest": {"choice": choice}});
    json!({
        "paxoscope-hand-in": 1, "student": {"name": name, "number": number}, "course": null,
        "created": format!("2027-01-15T10:00:0{number}.000Z"), "lessons": {"course-quorums": [answer]}, "tests": {}, "lab": {},
    })
}

pub fn bytes(file: &Value) -> Vec<u8> {
    file.to_string().into_bytes()
}

pub fn archive(files: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        archive.start_file(*name, SimpleFileOptions::default()).unwrap();
        archive.write_all(bytes).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

/// Grades a folder of files, with the CSV file written into it. Returns the exit code, the output and the CSV.
fn grade(files: &[(&str, Vec<u8>)], options: &[&str]) -> (i32, String, String) {
    let folder = tempfile::tempdir().unwrap();
    for (name, bytes) in files.iter().chain([&("grades.csv", b"from an earlier run".to_vec())]) {
        std::fs::write(folder.path().join(name), bytes).unwrap();
    }
    let csv = folder.path().join("grades.csv");
    let arguments = ["grade", folder.path().to_str().unwrap(), "--csv", csv.to_str().unwrap()];
    let output = paxoscope(&[&arguments, options].concat());
    (
        output.status.code().unwrap(),
        String::from_utf8(output.stdout).unwrap(),
        std::fs::read_to_string(csv).unwrap(),
    )
}

pub fn row<'a>(text: &'a str, part: &str) -> &'a str {
    text.lines().find(|line| line.contains(part)).unwrap_or_else(|| panic!("no `{part}` in {text}"))
}

#[test]
fn moodle_and_canvas_archives_give_a_row_per_student() {
    let mut coder = file("=1+1\u{1b}[2J", "2", 2);
    coder["lab"] = json!({"promise": {"code": LabStage::Promise.starting_code()}, "whole": {"code": "fn ("}, "later": {"code": ""}});
    let moodle = archive(&[
        ("Zoë Ng_11_assignsubmission_file/paxoscope-1.json", bytes(&file("Zoë Ng", "1", 1))),
        ("__MACOSX/._paxoscope-1.json", vec![0, 5]),
        ("Participant_12_assignsubmission_file/work.ZIP", archive(&[("paxoscope-2.json", bytes(&coder))])),
    ]);
    let canvas = archive(&[("adaz_LATE_7_8_paxoscope-3.json", bytes(&file("Ada", "3", 1)))]);
    let (code, table, csv) = grade(&[("moodle.zip", moodle), ("submissions.zip", canvas)], &[]);
    assert_eq!((code, csv.lines().count()), (0, 4), "{table}");
    assert!(csv.starts_with("\u{feff}\"Name\"") && !table.contains('\u{1b}'));
    assert!(row(&csv, "Zoë").starts_with(r#""Zoë Ng","1","1","0","","","","","#), "{csv}");
    assert!(
        row(&csv, "=1+1").starts_with("\"'=1+1")
            && row(&csv, "=1+1").contains(r#""stuck","","","","","invalid""#),
        "{csv}"
    );
    assert!(
        row(&table, "3 of 3").contains("A3 reports that it has never voted")
            && table.contains("3 chose: Propose y")
    );
}

#[test]
fn each_problem_file_gets_a_row_and_stops_nothing() {
    let newer = file("Ada", "5", 1);
    let mut older = file("Ada", " 5", 0);
    let mut renamed = file("Ada", "5", 1);
    let mut foreign = file("Eve", "7", 1);
    older["created"] = json!("2027-01-01T10:00:00.000Z");
    renamed["student"] = json!({"name": "Bob", "number": "6"});
    foreign["course"] = json!("Compilers");
    let many: Vec<(String, Vec<u8>)> = (0..30).map(|index| (format!("{index}.txt"), Vec::new())).collect();
    let many: Vec<(&str, Vec<u8>)> =
        many.iter().map(|(name, bytes)| (name.as_str(), bytes.clone())).collect();
    let class = archive(&[
        ("1-bomb.json", vec![b' '; 5_000_000]),
        ("2-many.zip", archive(&many)),
        ("3-older.json", bytes(&older)),
        ("4-newer.json", bytes(&newer)),
        ("5-renamed.json", bytes(&renamed)),
        ("6-foreign.json", bytes(&foreign)),
        ("7-cut.json", bytes(&newer)[..60].to_vec()),
        ("8-essay.pdf", b"%PDF-1.7\xff\xfe\x00".to_vec()),
    ]);
    let (code, table, csv) = grade(&[("class.zip", class), ("broken.zip", b"PK".to_vec())], &[]);
    for (name, cause) in [
        ("1-bomb.json:", "larger than 4 MB"),
        ("2-many.zip:", "more than 20 files"),
        ("3-older.json:", "duplicate: the same student number as the newer"),
        ("5-renamed.json:", "duplicate: apart from the name and number"),
        ("6-foreign.json:", "from the course \"Compilers\""),
        ("7-cut.json:", "damaged"),
        ("8-essay.pdf:", "not a hand-in file"),
        ("broken.zip:", "not a readable ZIP archive"),
    ] {
        assert!(row(&table, name).contains(cause), "{name}\n{table}");
    }
    assert_eq!(code, 1);
    assert!(row(&csv, "\"Ada\"").starts_with(r#""Ada","5","1","0","","","duplicate: apart from"#), "{csv}");
}

#[test]
fn typed_number_does_not_displace_a_classmate() {
    let dated = |name, number, choice, second: u32| {
        let mut file = file(name, number, choice);
        file["created"] = json!(format!("2027-01-15T10:00:{second:02}.000Z"));
        bytes(&file)
    };
    let mut undated = file("Eve Ng", "5", 0);
    undated["created"] = json!("yesterday");
    let class = archive(&[
        ("Ada Ng_11_assignsubmission_file/ada.json", dated("Ada Ng", "1", 1, 10)),
        ("Bob Ng_12_assignsubmission_file/bob.json", dated("Bob Ng", "1", 0, 11)),
        ("Cy Ng_13_assignsubmission_file/cy.json", dated("Ada Ng", "1", 0, 12)),
        ("Di Ng_14_assignsubmission_file/di-old.json", dated("Di Ng", "004", 1, 13)),
        ("Di Ng_14_assignsubmission_file/di-new.json", dated("Di Ng", "4", 0, 14)),
        ("eve-undated.json", bytes(&undated)),
        ("eve.json", dated("Eve Ng", "005", 1, 15)),
        ("fay.json", dated("Fay Ng", "5", 0, 16)),
        ("nggil_7_70_gil.json", dated("Gil Ng", "7", 1, 17)),
        ("nghal_LATE_8_80_hal.json", dated("Hal Ng", "8", 1, 17)),
        ("Ivy Ng_19_assignsubmission_file/ivy.pdf", b"%PDF".to_vec()),
    ]);
    let (code, _, csv) = grade(&[("week_1_2_all.zip", class)], &[]);
    let mut reader = csv::Reader::from_reader(csv.as_bytes());
    let counts = reader.headers().unwrap().iter().position(|title| title == "Counts").unwrap();
    let rows: Vec<csv::StringRecord> = reader.records().map(Result::unwrap).collect();
    for (path, name, is_counted, problem) in [
        ("ada.json", "Ada Ng", "yes", ""),
        ("bob.json", "Bob Ng", "no", "the same student number is in the file of another person"),
        ("cy.json", "Cy Ng", "no", "in the name of Ada Ng"),
        ("di-old.json", "Di Ng", "no", "duplicate: the same student number as the newer"),
        ("di-new.json", "Di Ng", "no", "an older file has points that this one lacks"),
        ("eve-undated.json", "Eve Ng", "no", "duplicate"),
        ("eve.json", "Eve Ng", "yes", ""),
        ("fay.json", "Fay Ng", "no", "another person"),
        ("gil.json", "Gil Ng", "no", "apart from the name and number"),
        ("hal.json", "Hal Ng", "no", "apart from the name and number"),
        ("ivy.pdf", "Ivy Ng", "no", "not a hand-in file"),
    ] {
        let row = rows.iter().find(|row| row[8].ends_with(path)).unwrap();
        assert_eq!(
            (&row[0], &row[counts], row[6].is_empty()),
            (name, is_counted, problem.is_empty()),
            "{row:?}"
        );
        assert!(row[6].contains(problem), "{row:?}");
    }
    assert_eq!(code, 1);
}

#[test]
fn answers_that_fit_no_question_are_a_problem() {
    let mut file = file("Ada", "1", 1);
    file["lessons"]["week9"] =
        json!([{"item": {"position": 2, "checksum": 7}, "first": "skipped", "latest": {"choice": 0}}]);
    let (code, table, _) = grade(&[("ada.json", bytes(&file))], &[]);
    assert!(code == 1 && row(&table, "Ada").contains("unmatched answers: 1 fit no question"), "{table}");
    assert!(row(&table, "Ada").contains("week9 #3"), "{table}");
}

/// A correct program needs the whole check, which no machine finishes in a second.
#[test]
fn program_that_takes_too_long_is_stopped_and_the_others_are_graded() {
    let mut slow = file("Bob", "2", 1);
    slow["lab"] = json!({"whole": {"code": LabStage::Whole.solution()}});
    let files = [("ada.json", bytes(&file("Ada", "1", 1))), ("bob.json", bytes(&slow))];
    let (code, table, _) = grade(&files, &["--time-limit", "1"]);
    assert!(
        row(&table, "Bob").contains("0/6") && row(&table, "Bob").contains("stopped after 1 s"),
        "{table}"
    );
    assert!(code == 1 && row(&table, "Ada").contains("1/107"), "{table}");
}

#[test]
fn released_file_keeps_its_marks() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat/hand-in");
    let files = [("a.json", std::fs::read(folder.join("paxoscope-0071234.json")).unwrap())];
    let (code, table, _) = grade(&files, &["--course", folder.join("course").to_str().unwrap()]);
    let cells: Vec<&str> = row(&table, "0071234").split_whitespace().collect();
    assert_eq!((code, &cells[2..]), (0, &["0071234", "2/2", "1/2", "4/13", "0/6"][..]), "{table}");
}

#[test]
fn released_file_for_the_built_in_course_keeps_its_marks() {
    let file = include_bytes!("../../../tests/compat/hand-in-daa2f8f0.json");
    let (code, table, _) = grade(&[("a.json", file.to_vec())], &[]);
    let cells: Vec<&str> = row(&table, "0000001").split_whitespace().collect();
    assert_eq!((code, &cells[3..5]), (0, &["4/107", "4/107"][..]), "{table}");
}

#[test]
fn test_for_another_number_is_a_problem() {
    let course = tempfile::tempdir().unwrap();
    std::fs::write(course.path().join("course.toml"), "title = 'A'\nbuilt-in = 'none'\npersonal-test = true")
        .unwrap();
    let mut file = file("Ada", "1", 1);
    file["course"] = json!("A");
    file["tests"] = json!({"7": {"0": 1}});
    let (code, table, _) = grade(&[("a.json", bytes(&file))], &["--course", course.path().to_str().unwrap()]);
    assert!(code == 1 && table.contains("not the one for this number"), "{table}");
}

#[test]
fn questions_that_are_pasted_twice_are_a_problem() {
    let course = tempfile::tempdir().unwrap();
    let questions =
        ["Safe?", "Live?"].map(|text| format!("```ask\n{text}\n+ Yes\n- No\n= So.\n```\n")).concat();
    std::fs::write(course.path().join("course.toml"), "title = 'A'\nbuilt-in = 'none'").unwrap();
    std::fs::write(course.path().join("week.md"), format!("# Week\n{questions}{questions}")).unwrap();
    let answer =
        |position| json!({"item": {"position": position}, "first": {"choice": 0}, "latest": {"choice": 0}});
    let mut file = file("Ada", "1", 1);
    file["course"] = json!("A");
    file["lessons"] = json!({"week": [answer(0), answer(1)]});
    let path = course.path().join("a.json");
    std::fs::write(&path, bytes(&file)).unwrap();
    let output = paxoscope(&["grade", path.to_str().unwrap(), "--course", course.path().to_str().unwrap()]);
    let errors = String::from_utf8(output.stderr).unwrap();
    assert!(errors.contains("error: week has duplicates") && errors.contains("week (2 of 4)"), "{errors}");
}
