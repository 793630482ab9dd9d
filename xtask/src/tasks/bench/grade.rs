//! Times `paxoscope grade` on a class in which every student has a different program.
#![expect(clippy::disallowed_methods, reason = "a benchmark reads the clock")]

use crate::workspace::Workspace;
use anyhow::{Result, ensure};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

pub fn measure(workspace: &Workspace, program: &Path) -> Result<()> {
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
