//! `paxoscope check`: its exit codes and its JSON.

use crate::paxoscope;
use paxoscope::protocol::script::LabStage;
use serde_json::Value;

/// Checks files with these contents. Returns the exit code and the JSON.
fn check(sources: &[&str], options: &[&str]) -> (i32, Value) {
    let folder = tempfile::tempdir().unwrap();
    let paths: Vec<String> =
        (0..sources.len()).map(|index| format!("{}/{index}.rhai", folder.path().display())).collect();
    for (path, source) in paths.iter().zip(sources) {
        std::fs::write(path, source).unwrap();
    }
    let arguments: Vec<&str> = ["check", "--json"]
        .into_iter()
        .chain(options.iter().copied())
        .chain(paths.iter().map(String::as_str))
        .collect();
    let output = paxoscope(&arguments);
    (output.status.code().unwrap(), serde_json::from_slice(&output.stdout).unwrap())
}

fn verdicts(json: &Value) -> Vec<&str> {
    json.as_array().unwrap().iter().map(|file| file["verdict"].as_str().unwrap()).collect()
}

#[test]
fn correct_code_exits_0_with_its_coverage() {
    let (code, json) = check(
        &[&format!("\u{feff}{}", LabStage::Accept.solution().replace('\n', "\r\n"))],
        &["--stage", "accept"],
    );
    assert_eq!((code, verdicts(&json)), (0, vec!["safe"]));
    assert!(json[0]["covered"]["random_runs"].as_u64() > Some(10_000));
}

#[test]
fn violation_exits_3_with_a_link_that_can_be_checked_again() {
    let source = LabStage::Whole.solution().replace("this.value = value;", "");
    let (code, json) = check(&[&source], &["--site", "https://example.org/paxos/"]);
    let agreement = &json[0]["checks"][1];
    assert_eq!((code, &agreement["name"], &agreement["status"]), (3, &"agreement".into(), &"failed".into()));
    let link = agreement["link"].as_str().unwrap();
    let run = paxoscope::share::parse_link(link.strip_prefix("https://example.org/paxos/").unwrap()).unwrap();
    assert_eq!(Some(run.position() as u64), agreement["step"].as_u64());
    let (_, rechecked) = check(&[], &[link]);
    assert_eq!(verdicts(&rechecked), ["unsafe"]);
}

#[test]
fn stall_and_runtime_error_exit_3() {
    let [stuck, endless] =
        ["", "loop {}"].map(|body| LabStage::Whole.solution().replace("broadcast(prepare(ballot));", body));
    for (source, verdict) in [(stuck, "stuck"), (endless, "error"), (LabStage::Accept.solution(), "error")] {
        let (code, json) = check(&[&source], &[]);
        assert_eq!((code, verdicts(&json)), (3, vec![verdict]));
    }
}

#[test]
fn unreadable_file_exits_1_and_the_others_are_still_checked() {
    let (code, json) = check(&["fn (", ""], &["missing.rhai"]);
    assert_eq!((code, verdicts(&json)), (1, vec!["invalid", "invalid", "error"]));
    assert!(json[1]["error"].as_str().unwrap().starts_with("Line 1: "));
}

#[cfg(windows)]
#[test]
fn wildcards_are_expanded_without_a_shell() {
    let folder = tempfile::tempdir().unwrap();
    for name in ["ada.rhai", "bob.rhai"] {
        std::fs::write(folder.path().join(name), "fn (").unwrap();
    }
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_paxoscope"));
    let output = command.current_dir(folder.path()).args(["check", "*.rhai"]).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(text.contains("ada.rhai") && text.contains("bob.rhai"), "{text}");
}
