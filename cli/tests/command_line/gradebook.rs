//! `paxoscope grade --gradebook`: the sheets of Moodle and Canvas.

use crate::grade::{archive, bytes, file};
use crate::paxoscope;
use serde_json::{Value, json};
use std::fs;

/// `course-quorums` has four questions and tasks, so one right answer earns 15 of these 80 points.
pub const COURSE: &str =
    "title = \"Systems\"\nbuilt-in = [\"course-quorums\"]\n[weights]\nlessons = 60\nlab = 20\n";

pub struct Outcome {
    pub code: i32,
    pub output: String,
    /// The file to import, or an empty string.
    pub copy: String,
}

/// Grades uploads, each with its path, its typed name and number, and one right answer.
fn grade(settings: &str, uploads: &[[&str; 3]], sheet: &str, options: &[&str]) -> Outcome {
    grade_with(&[("course.toml", settings)], uploads, sheet.as_bytes(), options)
}

/// Like [`grade`], with these files in the course folder.
fn grade_with(files: &[(&str, &str)], uploads: &[[&str; 3]], sheet: &[u8], options: &[&str]) -> Outcome {
    let uploads = uploads.iter().map(|&[path, name, number]| (path, file(name, number, 1)));
    grade_files(files, uploads.collect(), sheet, options)
}

/// Grades hand-in files, from the oldest to the newest.
pub fn grade_files(
    files: &[(&str, &str)],
    uploads: Vec<(&str, Value)>,
    sheet: &[u8],
    options: &[&str],
) -> Outcome {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    let uploads = uploads.into_iter().zip(10..).map(|((path, mut file), second)| {
        file["course"] = json!("Systems");
        file["created"] = json!(format!("2027-01-15T10:00:{second}Z"));
        (path, bytes(&file))
    });
    fs::write(path("class.zip"), archive(&uploads.collect::<Vec<_>>())).unwrap();
    for (name, text) in files {
        crate::publishing::write(folder.path(), name, text).unwrap();
    }
    fs::write(path("sheet.csv"), sheet).unwrap();
    let arguments = ["grade", &path("class.zip"), "--course", &path(""), "--gradebook", &path("sheet.csv")];
    let output = paxoscope(&[&arguments, options].concat());
    assert_eq!(fs::read(path("sheet.csv")).unwrap(), sheet);
    Outcome {
        code: output.status.code().unwrap(),
        output: String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        copy: fs::read_to_string(path("sheet-graded.csv")).unwrap_or_default(),
    }
}

/// A file to import into Canvas.
pub fn canvas_import(title: &str, maximum: &str, students: &str) -> String {
    format!(
        "Student,ID,SIS User ID,SIS Login ID,Section,{title}\n    Points Possible,,,,,{maximum}\n{students}"
    )
}

pub const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Essay (7),Homework (8),Current Score
,,,,,Manual Posting,,
    Points Possible,,,,,5.00,10.00,(read only)
\"Ng, Ada\",11,1001,ada,A,4.00,,80.00
\"Ng, Bob\",12,1002,bob,A,3.00,2.00,60.00
\"Ng, Cy\",13,1003,cy,A,,EX,
\"Student, Test\",99,,x,A,,,
";
const CANVAS_UPLOADS: &[[&str; 3]] =
    &[["ngada_11_5_a.json", "Ada Ng", "77"], ["ngcy_13_6_a.json", "Cy Ng", "1003"]];

const ADA: &str = "\"Ng, Ada\",11,1001,ada,A,1.88\n";

#[test]
fn canvas_import_has_no_other_column_or_student() {
    let Outcome { code, output, copy } = grade(COURSE, CANVAS_UPLOADS, CANVAS, &["--column", "homework"]);
    assert_eq!((code, copy), (0, canvas_import("Homework (8)", "10", ADA)), "{output}");
    assert!(output.contains("Handed in nothing (1):\n  Ng, Bob\n"), "{output}");
}

#[test]
fn marks_change_only_in_a_column_that_was_named() {
    let sheet = CANVAS.replace("Essay (7)", "Paxoscope 1 (7)");
    let guessed = grade(COURSE, CANVAS_UPLOADS, &sheet, &[]);
    assert_eq!((guessed.code, &*guessed.copy), (1, ""), "{}", guessed.output);
    let named = grade(COURSE, CANVAS_UPLOADS, &sheet, &["--column", "Paxoscope 1"]);
    assert_eq!((named.code, named.copy.contains("ada,A,0.94\n")), (0, true), "{}", named.output);
    for output in [guessed.output, named.output] {
        assert!(
            output.contains("would change (1)") && output.contains("  Ng, Ada: 4.00 to 0.94\n"),
            "{output}"
        );
    }
    let again = grade(COURSE, CANVAS_UPLOADS, &named.copy.replace("0.94", "0.940"), &[]);
    assert_eq!((again.code, again.copy), (0, canvas_import("Paxoscope 1 (7)", "5", "")), "{}", again.output);
}

#[test]
fn empty_column_with_another_title_is_not_taken() {
    let sheet = "Student,ID,SIS User ID,SIS Login ID,Section,Midterm exam (4)\nPoints Possible,,,,,20\nAda Ng,11,1001,ada,A,\n";
    let Outcome { code, copy, .. } = grade(COURSE, &CANVAS_UPLOADS[..1], sheet, &[]);
    assert_eq!((code, copy), (0, canvas_import("Paxoscope", "80", "Ada Ng,11,1001,ada,A,15\n")));
}

#[test]
fn moodle_worksheet_is_matched_by_participant_and_keeps_its_notation() {
    let sheet = "\u{feff}ID;Vollständiger Name;Status;Bewertung;Bestwertung;Zuletzt geändert (Bewertung);Feedback als Kommentar
Teilnehmer/in11;Ada Ng;Zur Bewertung abgegeben;;50,00;-;Gut
Teilnehmer/in12;Ada Ng;Keine Abgabe;7,00;50,00;-;
Teilnehmer/in13;Bob Ng;Keine Abgabe;;50,00;-;
";
    let uploads = [
        ["Ada Ng_11_assignsubmission_file/a.json", "Ada Ng", "1"],
        ["Team Red_13_assignsubmission_file/a.json", "Cy Ng", "3"],
    ];
    let Outcome { code, output, copy } = grade(COURSE, &uploads, sheet, &[]);
    let expected = "\u{feff}ID,Vollständiger Name,Bewertung,Zuletzt geändert (Bewertung)\nTeilnehmer/in11,Ada Ng,\"9,38\",-\n";
    assert_eq!((code, &*copy), (1, expected), "{output}");
    assert!(output.contains("the uploader's id has another name in the sheet, Bob Ng"), "{output}");
}

#[test]
fn moodle_gradebook_is_matched_by_uploader_and_keeps_the_time_of_its_export() {
    let sheet = "First name,Last name,ID number,Email address,Essay (Percentage),Assignment: Week 1 (Real),Course total (Real),Last downloaded from this course
Ada,Ng,1001,ada@example.org,5 %,4,-,1800000000
Bob,Ng,1002,bob@example.org,5 %,-,-,1800000000
Cy,Ng,,cy3@example.org,5 %,-,-,1800000000
Di,Ng,1004,di@example.org,5 %,-,-,1800000000
";
    let uploads = [
        ["Bob Ng_12_assignsubmission_file/a.json", "Bob Ng", "1001"],
        ["by-mail/cy.json", "Cy Ng", "CY3"],
        ["by-mail/eve.json", "Eve Ng", "1004"],
    ];
    let Outcome { output, copy, .. } = grade(COURSE, &uploads, sheet, &["--column=Week 1", "--maximum=80"]);
    let expected = "First name,Last name,ID number,Email address,Assignment: Week 1 (Real),Last downloaded from this course
Cy,Ng,,cy3@example.org,15,1800000000
";
    assert_eq!(copy, expected, "{output}");
    assert!(output.contains("  Bob Ng (would be 15): the typed number is that of Ada Ng"), "{output}");
    assert!(output.contains("but the name differs") && output.contains("  Ada Ng\n  Di Ng\n"), "{output}");
    assert!(output.contains("Handed in nothing that could be matched (2)"), "{output}");
}

#[test]
fn student_who_has_left_does_not_get_a_namesakes_row() {
    let uploads = [["ngada_77_5_a.json", "Ada Ng", "1077"], ["ngbob_12_6_a.json", "Bob Ng", "1003"]];
    let Outcome { code, output, copy } = grade(COURSE, &uploads, CANVAS, &["--column", "Homework"]);
    assert_eq!((code, copy), (1, canvas_import("Homework (8)", "10", "")), "{output}");
    for remark in ["no student has the uploader's id", "the typed number is that of Ng, Cy"] {
        assert!(output.contains(remark), "{output}");
    }
}

#[test]
fn unusable_sheet_or_weights_stop_with_the_cause() {
    for (settings, sheet, cause) in [
        (COURSE, "", "is empty"),
        (COURSE, "Identifier,Grade,Last modified (grade)\nParticipant 1,,-\n", "maximum is unknown"),
        (COURSE, "Student,ID,Section,Paxoscope (4)\nAda,11,A,\n", "maximum is unknown"),
        (
            COURSE,
            "Identifier,Grade,Maximum Grade,Last modified (grade)\nParticipant 1,,0.00,-\n",
            "worth no points",
        ),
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

const HOMEWORK: &[&str] = &["--column", "Homework"];
const MOODLE: &str =
    "First name,Last name,ID number,Email address,Paxoscope (Real)\nYang,Li,7,y@example.org,-\n";

#[test]
fn similar_name_is_only_a_suggestion() {
    for path in ["Li Yang_12_assignsubmission_file/a.json", "by-mail.json"] {
        let Outcome { code, output, copy } =
            grade(COURSE, &[[path, "Li Yang", "2"]], MOODLE, &["--maximum=16"]);
        assert_eq!((code, copy.lines().count()), (1, 1), "{output}");
        assert!(output.contains("if it is Yang Li (row 2 of the sheet)"), "{output}");
    }
    let both = format!("{MOODLE}Li,Yang,8,l@example.org,-\n");
    let upload = ["Li Yang_12_assignsubmission_file/a.json", "Li Yang", "8"];
    let Outcome { code, copy, .. } = grade(COURSE, &[upload], &both, &["--maximum=16"]);
    assert_eq!((code, copy), (0, MOODLE.replace("Yang,Li,7,y@example.org,-", "Li,Yang,8,l@example.org,3")));
}

#[test]
fn id_and_number_allow_any_name_but_a_classmates() {
    for (name, expected) in [("A. Ng", 0), ("Addie", 0), ("Bob Ng", 1)] {
        let Outcome { code, output, .. } =
            grade(COURSE, &[["ngada_11_5_a.json", name, "1001"]], CANVAS, HOMEWORK);
        assert_eq!(code, expected, "{output}");
    }
}

#[test]
fn maximum_must_be_stated_once() {
    let uploads = [["a.json", "Yang Li", "7"]];
    let unstated = grade(COURSE, &uploads, MOODLE, &[]);
    assert!(unstated.code == 1 && unstated.copy.is_empty() && unstated.output.contains("--maximum"));
    let stated = grade(COURSE, &uploads, MOODLE, &["--maximum=16"]);
    assert_eq!((stated.code, stated.copy), (0, MOODLE.replace('-', "3")));
    let twice = grade(COURSE, CANVAS_UPLOADS, CANVAS, &["--column=Homework", "--maximum=16"]);
    assert!(twice.code == 1 && twice.output.contains("its maximum is 10"));
}

#[test]
fn total_that_will_not_arrive_is_a_problem() {
    let worksheet =
        "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)
Participant 11,Ada Ng,Submitted for grading,,20,Yes,-
Participant 12,Bo Li,No submission,,20,Yes,-
";
    let canvas = CANVAS.replace("Homework", "Paxoscope");
    let uploads = [["Ada Ng_11_assignsubmission_file/a.json", "Ada Ng", "1001"]];
    for (sheet, old, new, cause) in [
        (worksheet, "submission,,20", "submission,,21", "different maxima"),
        (worksheet, "Participant ", "", "needs the identifier"),
        (worksheet, "Yes", "No", "cannot be changed"),
        (worksheet, "No submission", "Submitted for grading - 1 day late", "Bo Li has submitted"),
        (worksheet, "Last modified (grade)", "Date", "needs the column"),
        (&canvas, "4.00,,", "4.00,N/A,", "Canvas says N/A"),
        (&canvas, "Paxoscope", "Paxoscope Final Score", "its own totals"),
    ] {
        assert_eq!(grade(COURSE, &uploads, sheet, &[]).code, 0);
        let Outcome { code, output, .. } = grade(COURSE, &uploads, &sheet.replace(old, new), &[]);
        assert!(code == 1 && output.contains(cause), "{output}");
    }
}

#[test]
fn moodle_import_needs_one_column_that_identifies_every_student() {
    for (classmate, key) in [
        ("8,b@example.org", Some("Email address")),
        (",b@example.org", Some("Email address")),
        ("8,", Some("ID number")),
        ("8,Y@example.org", Some("ID number")),
        ("7,", None),
        ("#N/A,", None),
        (",", None),
    ] {
        let sheet = format!("{MOODLE}Bo,Ng,{classmate},-\n");
        let Outcome { code, output, .. } =
            grade(COURSE, &[["a.json", "Yang Li", "7"]], &sheet, &["--maximum=16"]);
        let expected = key.map_or("needs an intact column".to_owned(), |key| format!("Map \"{key}\""));
        assert!(code == i32::from(key.is_none()) && output.contains(&expected), "{classmate}: {output}");
    }
}

#[test]
fn draft_in_moodle_gets_no_mark() {
    for (status, is_draft) in [
        ("Draft (not submitted)", true),
        ("Entwurf (nicht abgegeben)", true),
        ("Reopened", true),
        ("Submitted for grading", false),
    ] {
        let sheet = format!(
            "Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade)\nParticipant 11,Ada Ng,{status},,16,-\n"
        );
        let upload = ["Ada Ng_11_assignsubmission_file/a.json", "Ada Ng", "1"];
        let Outcome { code, output, copy } = grade(COURSE, &[upload], &sheet, &[]);
        assert_eq!((code, copy.contains("Ada Ng,3,-")), (i32::from(is_draft), !is_draft), "{output}");
        assert_eq!(output.contains("Ada Ng (would be 3): Moodle lists it as a draft"), is_draft, "{output}");
    }
}

#[test]
fn sheet_saved_by_excel_is_written_as_utf8_with_commas() {
    let sheet = "Student,ID,Section,Paxoscope (4)\nPoints Possible,,,16\nZoë Šik,11,A,\n";
    let semicolons = format!("sep=;\r\n{};;;\r\n", sheet.replace(',', ";"));
    let (ansi, ..) = encoding_rs::WINDOWS_1252.encode(&semicolons);
    let tabs: Vec<u8> =
        format!("\u{feff}{sheet}").replace(',', "\t").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (saved, is_guessed) in [(&*ansi, true), (&tabs, false)] {
        let Outcome { code, copy, output } =
            grade_with(&[("course.toml", COURSE)], &[["a.json", "Zoë Šik", "1"]], saved, &[]);
        assert_eq!((code, copy), (0, sheet.replace("A,", "A,3").replace("Points", "    Points")));
        assert_eq!(output.contains("was read as windows-125"), is_guessed, "{output}");
    }
}

#[test]
fn name_with_lost_letters_does_not_hide_a_mistyped_number() {
    for (listed, typed, expected_code, is_filled) in [
        ("Nowak, ?ukasz", "Łukasz Nowak", 0, true),
        ("Nowak, ?ukasz", "Paweł Nowak", 1, false),
        ("Nowak, ??", "Paweł Nowak", 1, false),
        ("?, ?", "李洋", 1, false),
    ] {
        let sheet = format!("Student,ID,SIS User ID,Section\n\"{listed}\",11,1001,A\n");
        let Outcome { code, copy, output } = grade(COURSE, &[["a.json", typed, "1001"]], &sheet, &[]);
        assert_eq!((code, copy.contains("A,15")), (expected_code, is_filled), "{output}");
        assert_eq!(output.contains(&format!("(1):\n  {listed} (row 2")), !is_filled, "{output}");
    }
}

#[test]
fn number_needs_a_name_that_fits_its_owner_best() {
    let mut wrong = Vec::new();
    for (owner, classmate, typed, is_filled) in [
        ("Nguy?n V?n An", "Nguy?n V?n Bình", "Nguyễn Văn An", true),
        ("Nguy?n V?n An", "Nguy?n V?n Bình", "Nguyễn Văn Bình", false),
        ("Nguy?n V?n An", "Nguy?n V?n An", "Nguyễn Văn An", false),
        ("Nguyễn Văn An", "Nguyễn Văn Bình", "Nguyen Van An", true),
        ("Nguyễn Văn An", "Nguyễn Văn Bình", "Nguyen Van Binh", false),
        ("Nguyễn Văn An", "Bob Ng", "Nguyễn Văn Anh", false),
        ("Ana García López", "Bob Ng", "Eva García López", false),
        ("Ana García López", "Bob Ng", "Ana Garcia", true),
        ("Ana García López", "Ana García", "Ana Garcia", false),
        ("David Ben Cohen", "Benjamin Cohen", "Ben Cohen", false),
        ("Ada Ng", "Bob Ng", "A. Ng", true),
        ("Ada Ng", "Amy Ng", "A. Ng", false),
        ("Ada Ng", "Ada Ng", "Ada Ng", true),
    ] {
        let sheet = format!("Student,ID,SIS User ID,Section\n{owner},11,1001,A\n{classmate},12,1002,B\n");
        for path in ["a.json", &format!("{typed}_5_assignsubmission_file/a.json")] {
            let Outcome { code, copy, .. } = grade(COURSE, &[[path, typed, "1001"]], &sheet, &[]);
            if (code == 0, copy.contains("A,15")) != (is_filled, is_filled) {
                wrong.push(format!("{typed} in {path}, with {owner} and {classmate}: exit code {code}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn newer_file_of_a_similar_name_does_not_replace_the_owners() {
    let sheet = "Student,ID,SIS User ID,Section\nJingyi Chen,11,1001,A\nBob Ng,12,1002,A\n";
    for (path, name, remark) in [
        ("b.json", "J. Chen", "not in the gradebook: that student's file is"),
        ("b.json", "Bob Ng", "different students: Bob Ng (row 3 of the sheet) and Jingyi Chen"),
        ("Jingyi Mei Chen_5_assignsubmission_file/b.json", "Jingyi Mei Chen", "but the name differs"),
    ] {
        let uploads = [["own.json", "Jingyi Chen", "1001"], [path, name, "1001"]];
        let Outcome { code, output, copy } = grade(COURSE, &uploads, sheet, &[]);
        assert!(code == 1 && output.contains(remark) && copy.contains("1001,A,15"), "{output}");
    }
}

#[test]
fn unwritable_copy_is_kept_elsewhere() {
    let files = [("course.toml", COURSE), ("sheet-graded.csv/in-the-way", "")];
    let Outcome { code, output, .. } = grade_with(&files, CANVAS_UPLOADS, CANVAS.as_bytes(), HOMEWORK);
    assert!(code == 1 && output.contains("15/80"), "{output}");
    let (_, substitute) = output.trim_end().split_once("its contents are in ").unwrap();
    assert_eq!(fs::read_to_string(substitute).unwrap(), canvas_import("Homework (8)", "10", ADA));
    fs::remove_file(substitute).unwrap();
}

#[test]
fn name_that_excel_has_lost_is_found_by_id_but_a_rounded_number_will_not_import() {
    let sheet = CANVAS.replace("Ng, Ada", "??");
    let Outcome { code, copy, .. } = grade(COURSE, &[["李波_11_5_a.json", "李波", "7"]], &sheet, HOMEWORK);
    assert!(code == 0 && copy.contains("ada,A,1.88"));
    let sheet = MOODLE.replace("7,y@example.org", "2.02612E+11,");
    let Outcome { code, output, .. } =
        grade(COURSE, &[["a.json", "Yang Li", "7"]], &sheet, &["--maximum=16"]);
    assert!(code == 1 && output.contains("needs an intact"), "{output}");
}
