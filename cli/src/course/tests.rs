//! Reading course folders.

use super::{CourseFolder, create, preview::reread};
use std::fs;
use tempfile::TempDir;

pub(super) const LESSON: &str = "---\ntitle: T\nproposers: A wants foo\nacceptors: x y z\n---\n\n## Part\n\n";

pub(super) const GIF: &str =
    "GIF89a\x01\0\x01\0\u{80}\0eight colours of 3 bytes,\0\0\0\0\x01\0\x01\0\0\x02\x02\x44\x01\0;";
pub(super) const SVG: &str = r#"<svg xmlns="http://www.w3.org/2000/svg"/>"#;

pub(super) fn folder(files: &[(&str, &str)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [("course.toml", "")].iter().chain(files) {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

/// Returns the diagnostics of a folder, without its path.
pub(super) fn diagnostics(files: &[(&str, &str)]) -> Vec<String> {
    let folder = folder(files);
    let lines = reread(folder.path(), &CourseFolder::default()).syllabus.diagnostics;
    let prefix = format!("{}{}", folder.path().display(), std::path::MAIN_SEPARATOR);
    lines.iter().map(|line| line.replace(&prefix, "")).collect()
}

#[test]
fn new_course_has_no_problems_and_is_never_overwritten() {
    let parent = tempfile::tempdir().unwrap();
    let path = parent.path().join("Verteilte Systeme ü");
    create(&path).unwrap();
    let mut course = CourseFolder::read(&path).unwrap();
    course.play();
    assert_eq!(course.diagnostics, []);
    assert_eq!(
        (&*course.syllabus.title, &course.syllabus.order[..]),
        ("Verteilte Systeme ü", &["welcome".to_owned()][..])
    );
    fs::write(path.join("welcome.md"), "mine").unwrap();
    assert!(create(&path).is_err());
    fs::remove_file(path.join("course.toml")).unwrap();
    create(&path).unwrap();
    assert_eq!(fs::read_to_string(path.join("welcome.md")).unwrap(), "mine");
}

#[test]
fn listed_lessons_come_first_and_the_rest_in_natural_order() {
    let names = ["week10.md", "Week2.MD", "Übung 1.md", "intro.md", "_draft.md", ".#intro.md"];
    let mut files = names.map(|name| (name, LESSON)).to_vec();
    files.extend([("README.md", "# About"), ("course.toml", "order = ['intro.md', 'duel', 'Übung 1']")]);
    let course = CourseFolder::read(folder(&files).path()).unwrap();
    assert_eq!(course.syllabus.order, ["intro", "duel", "ubung-1", "week2", "week10"]);
    let left_out: Vec<String> = course.diagnostics.iter().map(ToString::to_string).collect();
    assert!(
        matches!(&left_out[..], [a, b] if a.contains("README.md: note:") && b.contains("_draft.md: note:")),
        "{left_out:?}"
    );
}

#[test]
fn built_in_selects_groups_and_single_lessons() {
    let selected = |value: &str| {
        let course =
            CourseFolder::read(folder(&[("course.toml", &format!("built-in = {value}"))]).path()).unwrap();
        let has = |slugs: std::collections::BTreeSet<String>| {
            ["course-quorums", "duel", "bank"].map(|slug| slugs.contains(slug))
        };
        course.syllabus.built_in.map(has)
    };
    assert_eq!(selected("'all'"), None);
    assert_eq!(selected("'none'"), Some([false; 3]));
    assert_eq!(selected("[]"), Some([false; 3]));
    assert_eq!(selected("'marshall'"), Some([false, true, false]));
    assert_eq!(selected("['learn-paxos', 'bank']"), Some([true, false, true]));
}

#[test]
fn mistakes_name_their_file_and_cause() {
    let with = |text: &str| format!("{LESSON}{text}");
    for (name, text, expected) in [
        (
            "course.toml",
            "\ntitel = 'A'".to_owned(),
            "course.toml:2:1: Unknown setting \"titel\". Did you mean \"title\"?",
        ),
        ("course.toml", "order = ['a', 'week']".to_owned(), "course.toml:1:15: \"week\" is neither a file"),
        ("course.toml", "order = ['a', 'a.md']".to_owned(), "course.toml:1:15: \"a.md\" is listed twice"),
        ("course.toml", "built-in = ['marshal']".to_owned(), "Did you mean \"marshall\"?"),
        ("course.toml", "built-in = true".to_owned(), "course.toml:1:12: expected \"all\""),
        ("course.toml", "order = 'b, a'".to_owned(), "Write a list of names"),
        ("course.toml", "order = ['b, a']".to_owned(), "Write a list of names"),
        ("course.toml", "order = [\n  a,\n]".to_owned(), "Write a list of names"),
        ("course.toml", "built-in = 'duel, bank'".to_owned(), "or a list such as"),
        ("course.toml", "Subfolders = 'yes'".to_owned(), "Write subfolders = true or false"),
        ("course.toml", "title: A".to_owned(), "key = value"),
        ("course.toml", "title = 'A'\nTitle = 'B'".to_owned(), "is set twice"),
        ("course.toml", "[course]\ntitle = 'A'".to_owned(), "before any [table]"),
        ("own.md", with(""), "own.md: \"own\" can't be the name"),
        ("a.markdown", with(""), "also has the address #/lesson/a."),
        ("b.md", "```run\nheal\n```".to_owned(), "b.md:1:1: A lesson with a script"),
        ("b.md", with("```run\nA prepars\n```"), "b.md:10:1: "),
        ("b.md", with("![](none.png)"), "b.md:9:1: Cannot read the picture none.png"),
        ("b.md", with("![](a.md)"), "Browsers can't show a.md as a picture"),
        (
            "b.md",
            with("![](https://example.org/a.png)"),
            "warning: https://example.org/a.png is not shown as a picture",
        ),
        (
            "b.md",
            with("[next](aa.md)"),
            "warning: This link leads nowhere: the course has no lesson \"aa\". Did you mean \"a\"?",
        ),
        ("b.md", with("[next](#/lesson/nothing/2)"), "the course has no lesson \"nothing\""),
        ("b.md", with("[settings](course.toml)"), "warning: course.toml is linked but not published"),
        ("b.md", with("[next](a.md#prat)"), "The headings of \"a\" are #part."),
        ("course.toml", "title = CS 451".to_owned(), "Put text in quotes"),
        ("old/b.md", with(""), "warning: Not published: it is in a subfolder"),
    ] {
        let found = diagnostics(&[("a.md", LESSON), (name, &text)]);
        assert!(matches!(&found[..], [only] if only.contains(expected)), "{name}: {text}\n{found:#?}");
    }
}

#[test]
fn only_the_pictures_that_lessons_show_are_published() {
    let text = format!(
        "{LESSON}![one](img/a%20b.png) [next](./b.md#two-phases)\n\n```ask\n![two](<c.SVG>)?\n+ yes\n- no\n= so\n```"
    );
    let files = [
        ("a.md", &*text),
        ("b.md", &format!("{LESSON}## Two phases")),
        ("img/a b.png", GIF),
        ("c.SVG", SVG),
        ("secret.svg", SVG),
    ];
    let course = CourseFolder::read(folder(&files).path()).unwrap();
    assert_eq!(course.diagnostics, []);
    let addresses = &course.syllabus.addresses;
    assert!(course.pictures[&addresses["img/a b.png"]].starts_with(b"GIF89a"));
    assert_eq!(course.pictures[&addresses["c.SVG"]], SVG.as_bytes());
    assert_eq!(course.pictures.len(), 2);
    let link = paxoscope::lesson::Destination::Link("#/lesson/b/1?at=two-phases".to_owned());
    assert_eq!(course.syllabus.files["a"].destinations["./b.md#two-phases"], link);
}

#[test]
fn picture_that_browsers_cannot_show_is_an_error() {
    for (name, contents, cause) in [
        ("x.png", "", "is damaged"),
        ("x.jpg", "some text, no picture", "is damaged"),
        ("x.svg", "<svg/>", "needs xmlns"),
    ] {
        let found = diagnostics(&[("a.md", &format!("{LESSON}![]({name})")), (name, contents)]);
        assert!(matches!(&found[..], [only] if only.contains(cause)), "{found:?}");
    }
}

#[test]
fn picture_outside_the_folder_is_refused() {
    let parent = folder(&[("private.png", ""), ("course/a.md", &format!("{LESSON}![](../private.png)"))]);
    let course = CourseFolder::read(&parent.path().join("course")).unwrap();
    assert!(
        course
            .diagnostics
            .iter()
            .any(|diagnostic| diagnostic.to_string().contains("outside the course folder"))
    );
    assert_eq!((course.error_count(), course.pictures.len()), (1, 0));
}

#[test]
fn preview_keeps_the_last_working_version_of_a_file() {
    let folder = folder(&[("a.md", LESSON), ("course.toml", "title = 'Old'")]);
    let first = reread(folder.path(), &CourseFolder::default());
    fs::write(folder.path().join("a.md"), format!("{LESSON}```run\nA prepars\n```")).unwrap();
    fs::write(folder.path().join("b.md"), LESSON).unwrap();
    let second = reread(folder.path(), &first);
    assert_eq!((&*second.files[0].source, second.syllabus.order.len()), (LESSON, 2));
    fs::write(folder.path().join("course.toml"), "title = 'New").unwrap();
    let third = reread(folder.path(), &second).syllabus();
    assert_eq!((&*third.title, third.sources.len()), ("Old", 2));
    assert!(third.diagnostics[0].contains("course.toml:1:"), "{:?}", third.diagnostics);
}

#[test]
fn only_starting_code_of_the_lab_is_published() {
    use paxoscope::protocol::script::LabStage;
    let files = [
        ("lab/whole.rhai", "// ours\r\n"),
        ("lab/accept.rhai", "fn ("),
        ("lab/solution.rhai", "secret"),
        ("lab/_key.rhai", "secret"),
    ];
    let lab = CourseFolder::read(folder(&files).path()).unwrap().syllabus.lab;
    assert_eq!(
        lab.into_iter().collect::<Vec<_>>(),
        [(LabStage::Accept, "fn (".to_owned()), (LabStage::Whole, "// ours\n".to_owned())]
    );
    let [syntax, stray] = &diagnostics(&files)[..] else { panic!("expected two warnings") };
    assert!(syntax.contains("accept.rhai") && syntax.contains("Line 1"), "{syntax}");
    assert!(stray.contains("solution.rhai") && stray.contains("not published"), "{stray}");
}
