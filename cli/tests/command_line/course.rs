//! Course folders on the command line. `tests/browser` covers the sites that they become.

use crate::paxoscope;
use anyhow::Result;
use std::fs;

#[test]
fn broken_course_fails_the_check_and_leaves_the_site_alone() -> Result<()> {
    let root = tempfile::tempdir()?;
    let [course, site] = ["course", "site"].map(|name| root.path().join(name).display().to_string());
    assert!(paxoscope(&["new", &course]).status.success());
    assert!(paxoscope(&["lessons", &course]).status.success());
    fs::create_dir(&site)?;
    let lesson = root.path().join("course/welcome.md");
    let example = fs::read_to_string(&lesson)?;
    for (mistake, cause) in
        [("```run\ncrash Q\n```", "welcome.md:"), ("![map](map.png)", "Cannot read the picture map.png")]
    {
        fs::write(&lesson, format!("{example}\n{mistake}\n"))?;
        let check = paxoscope(&["lessons", &course]);
        let report = String::from_utf8(check.stdout)?;
        assert!(check.status.code() == Some(1) && report.contains(cause), "{report}");
        assert!(!report.trim_end().ends_with("hold"), "{report}");
        let dist = paxoscope(&["dist", &site, "--course", &course]);
        assert!(dist.status.code() == Some(1) && String::from_utf8(dist.stderr)?.contains(cause));
        assert_eq!(fs::read_dir(&site)?.count(), 0);
    }
    Ok(())
}

#[test]
fn folder_without_a_course_is_named() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let errors = String::from_utf8(paxoscope(&["lessons", &folder.path().display().to_string()]).stderr)?;
    assert!(errors.contains("has no course.toml and no lessons"), "{errors}");
    Ok(())
}
