//! `paxoscope grade --gradebook`: the sheets of Moodle and Canvas.

use crate::grade::{archive, bytes, file};
use crate::paxoscope;
use serde_json::json;
use std::fs;

/// `course-quorums` has four questions and tasks, so one right answer earns 15 of these 80 points.
const COURSE: &str =
    "title = \"Systems\"\nbuilt-in = [\"course-quorums\"]\n[weights]\nlessons = 60\nlab = 20\n";

struct Outcome {
    code: i32,
    output: String,
    /// The sheet's copy, or an empty string.
    copy: String,
}

/// Grades uploads, each with its path, its typed name and number, and one right answer.
fn grade(settings: &str, uploads: &[[&str; 3]], sheet: &str, options: &[&str]) -> Outcome {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let uploads = uploads.iter().zip(10..).map(|(&[path, name, number], second)| {
        let mut file = file(name, number, 1);
        file["course"] = json!("Systems");
        file["created"] = json!(format!("2027-01-15T10:00:{second}Z"));
        (path, bytes(&file))
    });
    fs::write(path("class.zip"), archive(&uploads.collect::<Vec<_>>())).unwrap();
    fs::write(path("course.toml"), settings).unwrap();
    fs::write(path("sheet.csv"), sheet).unwrap();
    let arguments = ["grade", &path("class.zip"), "--course", &path(""), "--gradebook", &path("sheet.csv")];
    let output = paxoscope(&[&arguments, options].concat());
    assert_eq!(fs::read_to_string(path("sheet.csv")).unwrap(), sheet);
    Outcome {
        code: output.status.code().unwrap(),
        output: String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        copy: fs::read_to_string(path("sheet-graded.csv")).unwrap_or_default(),
    }
}

const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Essay (7),Homework (8),Current Score
,,,,,Manual Posting,,
    Points Possible,,,,,5.00,10.00,(read only)
\"Ng, Ada\",11,1001,ada,A,4.00,,80.00
\"Ng, Bob\",12,1002,bob,A,3.00,2.00,60.00
\"Ng, Cy\",13,1003,cy,A,,EX,
\"Student, Test\",99,,x,A,,,
";
const CANVAS_UPLOADS: &[[&str; 3]] =
    &[["ngada_11_5_a.json", "Ada Ng", "77"], ["ngcy_13_6_a.json", "Cy Ng", "1003"]];

#[test]
fn canvas_column_is_filled_and_everything_else_stays() {
    let Outcome { code, output, copy } = grade(COURSE, CANVAS_UPLOADS, CANVAS, &["--column", "homework"]);
    assert_eq!((code, copy), (0, CANVAS.replace("4.00,,80", "4.00,1.88,80")), "{output}");
    assert!(output.contains("Handed in nothing (1); their cells are unchanged:\n  Ng, Bob\n"), "{output}");
}

#[test]
fn canvas_gets_a_new_column_with_its_points() {
    let copy = grade(COURSE, CANVAS_UPLOADS, CANVAS, &[]).copy;
    let lines: Vec<&str> = copy.lines().collect();
    assert!(lines[0].ends_with("Homework (8),Paxoscope,Current Score"), "{copy}");
    assert!(lines[2].ends_with("10.00,80,(read only)") && lines[3].ends_with("4.00,,15,80.00"), "{copy}");
}

#[test]
fn moodle_worksheet_is_matched_by_participant_and_keeps_its_notation() {
    let sheet = "\u{feff}ID;Vollständiger Name;Status;Bewertung;Bestwertung;Zuletzt geändert (Bewertung)
Teilnehmer/in11;Ada Ng;Zur Bewertung abgegeben;;50,00;-
Teilnehmer/in12;Ada Ng;Keine Abgabe;;50,00;-
Teilnehmer/in13;Bob Ng;Keine Abgabe;;50,00;-
";
    let uploads = [
        ["Ada Ng_11_assignsubmission_file/a.json", "Ada Ng", "1"],
        ["Team Red_13_assignsubmission_file/a.json", "Cy Ng", "3"],
    ];
    let Outcome { code, output, copy } = grade(COURSE, &uploads, sheet, &[]);
    assert_eq!((code, copy), (1, sheet.replace("abgegeben;;", "abgegeben;9,38;")), "{output}");
    assert!(output.contains("not in the gradebook: no student has the uploader's id"), "{output}");
}

#[test]
fn moodle_gradebook_is_matched_by_uploader_before_the_typed_number() {
    let sheet = "First name,Last name,ID number,Email address,Assignment: Week 1 (Real),Course total (Real),Last downloaded from this course
Ada,Ng,1001,ada@example.org,-,-,1800000000
Bob,Ng,1002,bob@example.org,-,-,1800000000
Cy,Ng,,cy3@example.org,-,-,1800000000
Di,Ng,1004,di@example.org,-,-,1800000000
";
    let uploads = [
        ["Bob Ng_12_assignsubmission_file/a.json", "Bob Ng", "1001"],
        ["by-mail/cy.json", "Cy Ng", "CY3"],
        ["by-mail/eve.json", "Eve Ng", "1004"],
    ];
    let Outcome { output, copy, .. } = grade(COURSE, &uploads, sheet, &[]);
    assert_eq!(
        copy,
        sheet
            .replace("bob@example.org,-", "bob@example.org,15")
            .replace("cy3@example.org,-", "cy3@example.org,15")
    );
    assert!(
        output.contains("belong to different students") && output.contains("  Ada Ng\n  Di Ng\n"),
        "{output}"
    );
}

#[test]
fn student_who_has_left_does_not_get_a_namesakes_row() {
    let uploads = [["ngada_77_5_a.json", "Ada Ng", "1077"], ["ngbob_12_6_a.json", "Bob Ng", "1003"]];
    let Outcome { code, output, copy } = grade(COURSE, &uploads, CANVAS, &["--column", "Homework"]);
    assert_eq!((code, copy), (1, CANVAS.replace("3.00,2.00", "3.00,1.88")), "{output}");
    for remark in
        ["no student has the uploader's id", "the typed number is that of Ng, Cy", "1 of them had a grade"]
    {
        assert!(output.contains(remark), "{output}");
    }
}

#[test]
fn unusable_sheet_or_weights_stop_with_the_cause() {
    for (settings, sheet, cause) in [
        (COURSE, "", "is empty"),
        (COURSE, "Identifier,Full name,Grade,Maximum Grade\nParticipant 1,Ada,,0.00\n", "worth no points"),
        (COURSE, "Name,Points\nAda,1\n", "is not that of a Canvas gradebook"),
        (COURSE, "Identifier,Full name,Grade,Scale\nParticipant 1,Ada,,Pass\n", "graded on a scale"),
        (&COURSE.replace("60", "-1"), CANVAS, "No weight may be negative"),
        (&COURSE.replace("lab", "labs"), CANVAS, "unknown field `labs`"),
        (&COURSE.replace("[\"course-quorums\"]", "\"none\""), CANVAS, "no questions or tasks"),
    ] {
        let Outcome { code, output, copy } = grade(settings, CANVAS_UPLOADS, sheet, &[]);
        assert!(code == 1 && output.contains(cause) && copy.is_empty(), "{output}");
    }
}
