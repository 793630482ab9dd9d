//! Markdown as lecturers write it for other tools.

use crate::common::seeds;
use app::article::Edition;
use paxoscope::lesson::public::SpeakerNotes;
use paxoscope::lesson::{Syllabus, is_lesson, parse, run, warnings};
use paxoscope::share::public_source;
use proptest::prelude::*;

fn html(source: &str) -> String {
    let mut course = Syllabus { order: vec!["n".to_owned()], ..Syllabus::default() };
    course.sources.insert("n".to_owned(), source.to_owned());
    Edition::new(Some(course)).articles("n").expect(source).remove(0).html
}

#[test]
fn title_is_the_first_heading_or_the_name() {
    for (source, title) in [
        ("# Week *1* {#w}\n\nText", "Week 1"),
        ("Week 1\n======", "Week 1"),
        ("%%\n# Private\n%%\n## Week 1", "Week 1"),
        ("---\n\nSome text\n\n---\n\n# Week 1", "Week 1"),
        ("---\n---\n```sh\n# comment\n```\n\n## Later", "name"),
        ("+++\ntitle = \"Week 1\"\n+++\nText", "Week 1"),
        ("---\n{layout: page, title: Week 1}\n---\n# Other", "Week 1"),
    ] {
        assert_eq!(parse("name", source).expect(source).title, title, "{source}");
        assert_eq!(warnings(source), [], "{source}");
    }
    assert!(is_lesson("") && is_lesson("# Week 1") && !is_lesson("#/run/abc"));
}

#[test]
fn comments_are_neither_shown_nor_published() {
    for source in [
        "a %%SECRET%% open",
        "%%\nSECRET\n\n## SECRET\n\n```run\nSECRET\n```\n%%\nopen",
        "%% a ` SECRET %% b %%SECRET%% `open`",
        "%%\n```\n%%\n\n%%SECRET%% open",
        "- a\n  - b %%SECRET\n  - SECRET%%\n\n| open %%SECRET%% |\n|-|",
        "# open <!-- SECRET -->\n\na <!-- b\n\nSECRET -->",
        "```ask\nopen? %%SECRET%%\n+ a\n- b\n= c\n```",
        "[//]: # (SECRET)\n{%- comment -%}SECRET{%- endcomment -%}{::comment}SECRET{:/}open",
        "[//]: # (a :)\nSECRET)\nopen (b)",
        "[comment]: # (Answers\na) SECRET\nb) SECRET\n)\n\nopen :)",
        "[comment]:<>(SECRET)\n\n[later]: # (a (b) SECRET)\n[note]: <> \"SECRET\"\nopen",
        "> open\n> [Comment]: <> \"a \"b\"\n> SECRET\"",
        "[//]: # (SECRET)\nopen (a\nb)",
        "open\n[note]: # \"SECRET\"",
        "[note]: # 'SECRET don't'\n\n[note]: # \"a \"SECRET\"\nSECRET\"\n\nopen",
        "[//]: # (a\n## SECRET\nSECRET)\n\nopen",
        "See a[1]: # (open)",
        "open %%SECRET\n\n## SECRET",
        "`%%` open `%%`\n\n```mermaid\n%% a\n```\n%%SECRET%%",
        "---\n# SECRET\nanswer: SECRET\ntitle: open\n---\n",
    ] {
        for text in [html(source), public_source(source, SpeakerNotes::Omitted)] {
            assert!(!text.contains("SECRET") && text.contains("open"), "{source}\n{text}");
        }
    }
}

#[test]
fn solutions_are_folded() {
    for source in [
        "<details><summary>Hint</summary>\n\nSECRET\n\n</details>\n\nopen",
        "<details>\n    <summary><b>Hint</b></summary>\n    <p>SECRET</p>\n</details>\nopen",
        "a <DETAILS open><SUMMARY>Hint</SUMMARY>SECRET</DETAILS> open",
        "1. a\n   <details><summary>Hint</summary>\n\n   - SECRET\n   </details>\n2. open",
        "> <details><summary>Hint</summary>\n>\n> SECRET\n> </details>\n\nopen",
        "<div>\n<details><summary>Hint</summary>\n\n## SECRET\n\n<details>b</details>\n\nSECRET\n</details>\n</div>\n\nopen",
        "<table><tr><td><details><summary>Hint</summary>SECRET</details></td></tr></table>\n\nopen",
        "| a |\n|-|\n| <details><summary>Hint</summary>SECRET</details> |\n\nopen",
        "<details><summary>Hint</summary>\n\n```\n</details>\n```\nSECRET\n</details>\n\nopen",
        "<details><summary>Hint</summary>a[^1]</details>\n\nopen\n\n[^1]: SECRET",
        "- > [!tip]- Hint\n  > a[^1]\n\nopen\n\n[^1]: SECRET",
        "> [!tip]- Hint\n> %%a\n> b%%\n> SECRET\n\nopen",
    ] {
        let html = html(source);
        let (before, rest) = html.split_once("<details class=\"fold\"><summary>Hint</summary>").expect(&html);
        let (inside, after) = rest.rsplit_once("</details>").expect(&html);
        assert!(
            inside.contains("SECRET")
                && after.contains("open")
                && ![before, after].concat().contains("SECRET"),
            "{html}"
        );
    }
}

#[test]
fn stray_markers_keep_the_steps_and_get_a_warning() {
    for marker in ["<details>", "100%% sure", "<!-- a"] {
        let source = format!(
            "---\nproposers: A wants x\nacceptors: a\n---\n## A\n\n{marker}\n\n## B\n\n```run\nA prepares\n```\n"
        );
        assert_eq!(run(&parse("n", &source).expect(marker)).expect(marker).stops.len(), 3);
        assert_eq!(warnings(&source).iter().map(|it| it.line).collect::<Vec<_>>(), [7], "{marker}");
    }
}

#[test]
fn other_dialects_mean_the_same_as_ours() {
    for (theirs, ours) in [
        (r"a \(n_1 > m_1\) b", "a $n_1 > m_1$ b"),
        (r"a \\( n\_1 \\)", "a $n_1$"),
        ("a\n\n\\[\nn = 2f\n+ 1\n\\]", "a\n\n$$n = 2f + 1$$"),
        (r"see \[1\] \(the first paper\)", "see [1] (the first paper)"),
        ("a<br>b", "a\\\nb"),
        ("> [!NOTE]\n> a", "> **Note**\n>\n> a"),
        ("<IMG SRC=p.png ALT='Q &amp; A'>", "![Q & A](p.png)"),
        ("if a<b <img alt='<n, v>' src='p.png'>", "if a<b ![\\<n, v>](p.png)"),
        ("<center><img alt=\"a > b\" src=\"p.png\"/></center>", "![a > b](p.png)"),
    ] {
        assert_eq!(html(theirs), html(ours));
    }
    assert!(html("~~three~~ n<sub>p</sub>").contains("<del>three</del> n<sub>p</sub>"));
}

#[test]
fn comment_with_several_possible_ends_gets_a_warning() {
    for (source, count) in [
        ("[//]: # (a :( b)\n\nc :)", 1),
        ("[//]: # (a :)\nb)", 1),
        ("[//]: # (a\nb)\n[//]: # (c\nd)", 0),
        ("[//]: # (a\n\nb\n\nc (d)", 1),
        ("[//]: # (a) b", 1),
        ("[//]: # (a", 1),
    ] {
        assert_eq!(warnings(source).len(), count, "{source}");
    }
}

#[test]
fn html_gets_a_warning_and_notation_does_not() {
    for (source, count) in [
        ("<font color='b'>c</font>", 1),
        ("<A HREF=b>c", 1),
        ("<A HREF=b>c</A>", 0),
        ("<prepare n=5>", 0),
        ("<accept n, v>", 0),
    ] {
        assert_eq!(warnings(source).len(), count, "{source}");
    }
}

#[test]
fn published_source_plays_like_the_original() {
    for file in crate::common::source::files(&["tests/cases/files", "tests/cases/scenarios"], &[".md"]) {
        let read = |source: &str| {
            parse("n", source)
                .ok()
                .map(|it| (run(&it).ok().map(|run| run.stops), it.title, it.summary, it.setup))
        };
        if let Some(original) = read(&file.text) {
            assert_eq!(
                read(&public_source(&file.text, SpeakerNotes::Omitted)),
                Some(original),
                "{}",
                file.path
            );
        }
    }
}

const TOKENS: &[&str] = &[
    "<details>",
    "</details>",
    "<summary>",
    "</summary>",
    "<div>",
    "<img src=\"é.png\">",
    "<script>",
    "<a b=\"",
    "\">",
    "%%",
    "<!--",
    "-->",
    "[[",
    "![[",
    "]]",
    "|",
    "[",
    "](",
    ")",
    r"\(",
    r"\)",
    r"\\[",
    r"\\]",
    "$",
    "$$",
    "`",
    "```",
    "~~",
    "~",
    "> ",
    "> [!é]-",
    "> [!a]-",
    "- ",
    "# ",
    "## ",
    "\n",
    "\n",
    "\n\n",
    "    ",
    "\t",
    "é",
    "[^a]",
    ":",
    "|-|",
    "<sub>",
    "</sub>",
    "<px:>",
];

proptest! {
    #![proptest_config(seeds::proptest(20_000))]

    #[test]
    fn any_note_is_shown_and_supplies_no_markup(tokens in prop::collection::vec(prop::sample::select(TOKENS), 1..14)) {
        let html = html(&format!("a\n\n{}", tokens.concat()));
        prop_assert!(!html.contains("<script") && !html.contains("<a b"), "{}", html);
    }
}

#[test]
fn front_matter_that_jekyll_accepts_opens() {
    for entries in [
        "title: \"One\nvote\"",
        "title: 'One\n  vote'",
        "title:\n  \"One\nvote\"",
        "title: >+\n  One\n  vote\n",
        "title: Draft\ntitle: One vote",
        "excerpt: \"a\ntitle: b\n\n# c\"\ntitle: One vote",
        "tags: [a,\nb]\nauthor:\n  bio: 'c\nd'\ntitle: One vote",
    ] {
        let lesson = parse("a", &format!("---\n{entries}\n---\nText."));
        assert_eq!(lesson.map(|lesson| lesson.title), Ok("One vote".to_owned()), "{entries}");
    }
}
