//! Tests that the command loses no data and rejects bad input with a readable message.

use crate::paxoscope;
use anyhow::Result;
use paxoscope::share::parse_file;
use std::fs;
use std::process::Command;

const BRANCHES: &str = include_str!("../../../tests/cases/run-branches.json");
const MISSPELT: &str = include_str!("../../../tests/cases/run-key-spelling.json");

/// Exports a file over itself. Returns its new contents and the error output.
fn export_in_place(contents: &str, format: &str) -> Result<(String, String)> {
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("run.json").display().to_string();
    fs::write(&file, contents)?;
    let output = paxoscope(&["export", &file, format, &file.replace("run.json", "./run.json")]);
    assert_eq!(fs::read_dir(&folder)?.count(), 1, "no temporary file is left");
    Ok((fs::read_to_string(file)?, String::from_utf8(output.stderr)?))
}

#[test]
fn json_export_keeps_the_whole_tree() -> Result<()> {
    let output = paxoscope(&["export", "../tests/cases/run-branches.json", "--json", "-"]);
    assert_eq!(output.stderr, b"");
    assert_eq!(
        parse_file(&String::from_utf8(output.stdout)?).expect("a run"),
        parse_file(BRANCHES).expect("a run")
    );
    Ok(())
}

#[test]
fn export_never_replaces_its_input() -> Result<()> {
    for format in ["--json", "--svg", "--itf", "--link", "--events", "--shiviz"] {
        let (after, errors) = export_in_place(BRANCHES, format)?;
        assert!(after == BRANCHES && errors.contains("would lose data"), "{format}: {errors}");
    }
    Ok(())
}

#[test]
fn misspelt_settings_are_named_and_kept() -> Result<()> {
    let (after, errors) = export_in_place(MISSPELT, "--json")?;
    assert!(errors.contains("mean “keep-promise”") && errors.contains("mean “accept_quorum”"), "{errors}");
    assert_eq!(after, MISSPELT);
    Ok(())
}

/// Runs a command in a folder with a course, a lesson, a program and a hand-in file.
fn run_among_files(line: &str) -> Result<(tempfile::TempDir, String)> {
    let folder = tempfile::tempdir()?;
    let hand_in = crate::grade::file("Ada", "1", 1).to_string();
    for (name, text) in [
        ("course/course.toml", "title = 'A'"),
        ("course/part/week.md", "Mine"),
        ("course/photo.png", "Mine"),
        ("course/drawing.svg", "<svg/>"),
        ("bare/week.md", "# Mine\n"),
        ("lesson.md", "# Mine\n"),
        ("code.rhai", "Mine"),
        ("old.md", "sequenceDiagram\n"),
        ("old.svg", "<svg/>"),
        ("class/ada.json", &hand_in),
        ("class/grades.csv", "Mine"),
    ] {
        crate::publishing::write(folder.path(), name, text)?;
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxoscope"));
    let output = command.args(line.split(' ')).current_dir(&folder).output()?;
    Ok((folder, String::from_utf8(output.stderr)?))
}

#[test]
fn no_command_replaces_a_source_or_writes_one_file_twice() -> Result<()> {
    for (line, cause) in [
        ("export lesson:duel --mermaid course/part/week.md", "source of a course"),
        ("export lesson:duel --svg course/photo.png", "source of a course"),
        ("export lesson:duel --svg course/drawing.svg", "source of a course"),
        ("export lesson:duel --mermaid lesson.md", "is a lesson"),
        ("explore synod --set adoption=own --json code.rhai", "a program"),
        ("explore synod --set adoption=own --lesson course/part/week.md", "source of a course"),
        ("simulate synod --runs 1 --csv course/course.toml", "source of a course"),
        ("grade class --course bare --csv bare/week.md", "source of a course"),
        ("grade class --csv class/ada.json", "would replace"),
        ("export lesson:duel --svg new --tikz course/../new", "two outputs"),
        ("explore synod --json new --lesson ./new", "two outputs"),
        ("simulate synod --runs 1 --csv new --svg ./new", "two outputs"),
    ] {
        let (folder, errors) = run_among_files(line)?;
        assert!(errors.contains(cause) && !folder.path().join("new").exists(), "{line}: {errors}");
    }
    Ok(())
}

#[test]
fn pictures_are_replaced_and_edited_files_are_backed_up() -> Result<()> {
    let (folder, errors) = run_among_files("export lesson:duel --mermaid old.md --svg old.svg")?;
    assert!(errors.is_empty() && fs::read_to_string(folder.path().join("old.md"))?.contains("participant"));
    let figure = folder.path().join("course/figure.svg").display().to_string();
    for _ in 0..2 {
        assert!(paxoscope(&["export", "lesson:duel", "--svg", &figure]).status.success());
    }
    let (folder, _) = run_among_files("explore synod --set adoption=own --lesson lesson.md")?;
    assert_eq!(fs::read_to_string(folder.path().join("lesson.md.bak"))?, "# Mine\n");
    let (folder, _) = run_among_files("grade class --csv class/grades.csv")?;
    let class = folder.path().join("class");
    assert_eq!(fs::read_to_string(class.join("grades.csv.bak"))?, "Mine");
    let again =
        paxoscope(&["grade", &class.to_string_lossy(), "--csv", &class.join("grades.csv").to_string_lossy()]);
    assert!(again.status.success(), "the backup is no submission");
    Ok(())
}

#[test]
fn mermaid_export_warns_above_the_size_that_mermaid_renders() {
    for (steps, is_long) in [("40", false), ("2000", true)] {
        let output = paxoscope(&["export", "sandbox:protocol=raft", "--steps", steps, "--mermaid", "-"]);
        let warns = String::from_utf8_lossy(&output.stderr).contains("at most 50,000");
        assert_eq!((output.stdout.len() > 50_000, warns), (is_long, is_long), "{steps}");
    }
}

#[test]
fn tlc_export_has_the_bug_and_backs_up_each_edit() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let spec = folder.path().join(paxoscope::check::spec::TlcFile::Specification.name());
    for edit in ["first", "second"] {
        fs::write(&spec, edit)?;
        paxoscope(&["explore", "spec", "--broken", "free-choice", "--tlc", &folder.path().to_string_lossy()]);
    }
    assert!(fs::read_to_string(&spec)?.contains("bug: free-choice"));
    assert_eq!(fs::read_to_string(spec.with_added_extension("bak"))?, "first");
    assert_eq!(fs::read_to_string(spec.with_added_extension("2.bak"))?, "second");
    Ok(())
}

#[test]
fn shiviz_file_starts_with_its_parser_and_delimiter() -> Result<()> {
    let export = |format| String::from_utf8(paxoscope(&["export", "lesson:duel", format, "-"]).stdout);
    let header = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";
    assert_eq!(export("--shiviz-file")?, header.to_owned() + &export("--shiviz")?);
    Ok(())
}

#[test]
fn tikz_typesets_greek_and_accented_letters() -> Result<()> {
    let tikz = String::from_utf8(
        paxoscope(&["export", "../tests/cases/run-tikz-letters.json", "--tikz", "-"]).stdout,
    )?;
    assert!(tikz.contains(r"\Delta") && !tikz.contains("[U+"), "{tikz}");
    Ok(())
}

#[test]
fn closed_pipe_is_not_an_error() -> Result<()> {
    for line in ["lessons", "export lesson:duel --svg -", "explore spec --ballots 1", "--help"] {
        let (_, writer) = std::io::pipe()?;
        let output =
            Command::new(env!("CARGO_BIN_EXE_paxoscope")).args(line.split(' ')).stdout(writer).output()?;
        assert!(output.status.success() && output.stderr.is_empty(), "{line}: {output:?}");
    }
    Ok(())
}

#[test]
fn exceeded_limits_have_readable_errors() {
    for (line, cause) in [
        ("explore spec --acceptors 31 --values 1 --ballots 1 --states 1000", "24"),
        ("export sandbox:acceptors=11 --svg -", "acceptors"),
        ("explore synod --set acceptors=11", "acceptors"),
        ("explore synod --goal linearizable", "does not apply"),
    ] {
        let output = paxoscope(&line.split(' ').collect::<Vec<_>>());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(1) && error.contains(cause) && !error.contains("))"),
            "{line}: {error}"
        );
    }
}

#[test]
fn run_in_a_markdown_fence_is_read_or_refused() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("report.md").display().to_string();
    let run = String::from_utf8(paxoscope(&["export", "lesson:duel", "--json", "-"]).stdout)?;
    for markdown in [format!("```json\n{run}\n```"), format!("# Bug\n\n```sh\nls\n```\n\n~~~\n{run}\n~~~\n")]
    {
        fs::write(&file, &markdown)?;
        assert_eq!(String::from_utf8(paxoscope(&["export", &file, "--json", "-"]).stdout)?, run);
        assert!(!paxoscope(&["export", &file, "--json", &file]).status.success());
        assert_eq!(fs::read_to_string(&file)?, markdown);
    }
    for markdown in [format!("```\n{}\n```", &run[..run.len() / 2]), format!("```\n{run}\n```\n").repeat(2)] {
        fs::write(&file, markdown)?;
        let output = paxoscope(&["export", &file, "--json", "-"]);
        assert!(output.status.code() == Some(1) && output.stdout.is_empty());
    }
    Ok(())
}
