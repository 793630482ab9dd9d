//! Times `paxoscope grade` on classes in which every student has a different test, and then a different program.
//! Also shows that its memory does not grow with the number of files.
#![expect(clippy::disallowed_methods, reason = "a benchmark reads the clock")]

use super::peak_memory;
use crate::workspace::Workspace;
use anyhow::{Result, ensure};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

const WITH_GRADEBOOK: [&str; 6] = [
    "grade",
    ".",
    "--gradebook=sheet.csv",
    "--csv=grades.csv",
    "--graded=course-quorums",
    "--weights=lessons=50,test=50",
];

pub fn measure(workspace: &Workspace, program: &Path) -> Result<()> {
    for students in [300, 3_000] {
        without_code(program, students)?;
    }
    for students in [300, 3_000] {
        with_wrong_sheet(program, students)?;
    }
    for count in [1, 20, 60] {
        large_files(program, count)?;
    }
    with_code(workspace, program)
}

/// Reports the peak memory on files of the largest size, in the form that takes the most when it is parsed.
fn large_files(program: &Path, count: u32) -> Result<()> {
    const MOVES: usize = 490_000;
    let folder = tempfile::tempdir()?;
    let run = vec![r#"{"a":0}"#; MOVES].join(",");
    for number in 1..=count {
        let answer = json!({"item": {"position": 0}, "first": {"run": "RUN"}, "latest": {"choice": 0}});
        let file = json!({
            "paxoscope-hand-in": 1, "student": {"name": "Student", "number": number.to_string()}, "created": "",
            "lessons": {"course-quorums": [answer]}, "tests": {}, "lab": {},
        });
        let text = file.to_string().replace("\"RUN\"", &format!("[{run}]"));
        std::fs::write(folder.path().join(format!("{number}.json")), text)?;
    }
    let mut grading = Command::new(program)
        .arg("grade")
        .arg(folder.path())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()?;
    let mut peak = None;
    while grading.try_wait()?.is_none() {
        peak = peak_memory(&grading).or(peak);
        std::thread::sleep(Duration::from_millis(10));
    }
    println!("{count} files of 4 MB: peak memory {}", peak.as_deref().unwrap_or("unknown"));
    Ok(())
}

fn without_code(program: &Path, students: u32) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let mut sheet = vec!["Student,ID,SIS User ID,Section".to_owned()];
    for number in 1..=students {
        let answer = json!({"item": {"position": 1}, "first": {"choice": 0}, "latest": {"choice": 1}});
        let file = json!({
            "paxoscope-hand-in": 1, "student": {"name": "Student", "number": number.to_string()}, "created": "",
            "lessons": {"course-quorums": [answer]}, "tests": {number.to_string(): {"0": 0}}, "lab": {},
        });
        std::fs::write(folder.path().join(format!("student_{number}_1_work.json")), file.to_string())?;
        sheet.push(format!("Student,{number},{number},A"));
    }
    std::fs::write(folder.path().join("sheet.csv"), sheet.join("\n"))?;
    let start = Instant::now();
    let output = Command::new(program).current_dir(folder.path()).args(WITH_GRADEBOOK).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    println!("{students} submissions without code: {:.1?}", start.elapsed());
    Ok(())
}

/// Times a class of which nobody is in the sheet. They have no test, so matching them is all the work.
fn with_wrong_sheet(program: &Path, students: u32) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let mut sheet = vec!["Student,ID,SIS User ID,Section".to_owned()];
    let name = |number: u32| {
        number.to_string().bytes().map(|digit| char::from(digit + b'a' - b'0')).collect::<String>()
    };
    for number in 1..=students {
        let answer = json!({"item": {"position": 1}, "first": {"choice": 0}, "latest": {"choice": 1}});
        let student = json!({"name": format!("Kim Lee{}", name(number)), "number": number.to_string()});
        let file = json!({
            "paxoscope-hand-in": 1, "student": student, "created": "",
            "lessons": {"course-quorums": [answer]}, "tests": {}, "lab": {},
        });
        std::fs::write(folder.path().join(format!("{number}.json")), file.to_string())?;
        sheet.push(format!("\"Roy{0}, Sam\",{1},{1},A", name(number), students + number));
    }
    std::fs::write(folder.path().join("sheet.csv"), sheet.join("\n"))?;
    let start = Instant::now();
    let output = Command::new(program).current_dir(folder.path()).args(WITH_GRADEBOOK).output()?;
    let grades = std::fs::read_to_string(folder.path().join("grades.csv")).unwrap_or_default();
    ensure!(grades.contains("not in the gradebook"), "{}", String::from_utf8_lossy(&output.stderr));
    println!("{students} submissions that match nobody: {:.2?}", start.elapsed());
    Ok(())
}

fn with_code(workspace: &Workspace, program: &Path) -> Result<()> {
    let mut programs: Vec<PathBuf> =
        workspace.root.join("tests/cases/lab").read_dir()?.flatten().map(|entry| entry.path()).collect();
    programs.retain(|path| path.extension().is_some_and(|extension| extension == "rhai"));
    programs.sort();
    let folder = tempfile::tempdir()?;
    for (number, path) in programs.iter().enumerate() {
        // The comment keeps the command from reusing a verdict.
        let code = format!("// Student {number}\n{}", std::fs::read_to_string(path)?);
        let file = json!({
            "paxoscope-hand-in": 1, "student": {"name": "Student", "number": number.to_string()}, "created": "",
            "lessons": {}, "tests": {number.to_string(): {"0": 0}}, "lab": {"whole": {"code": code}},
        });
        std::fs::write(folder.path().join(format!("{number}.json")), file.to_string())?;
    }
    let start = Instant::now();
    let output = Command::new(program).arg("grade").arg(folder.path()).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let passes = String::from_utf8_lossy(&output.stdout).matches(" 1/6").count();
    println!("{} submissions, of which {passes} pass: {:.0?}", programs.len(), start.elapsed());
    Ok(())
}
