//! The signs at which `dist` stops, and the ordinary notes at which it does not.

use crate::course::notes_tests::{assert_article, assert_starts, publish};
use crate::course::privacy_tests::read;
use crate::course::tests::{diagnostics, folder};
use crate::course::{Audience, CourseFolder};

/// The signs in some files, none of whose secrets may reach students.
fn signs(files: &[(&str, &str)]) -> Vec<String> {
    let (_, mut found) = publish(files);
    found.retain(|line| !line.contains(": warning: "));
    found
}

#[test]
fn directive_is_a_sign_unless_it_is_code() {
    for directive in [
        "::: solution\nSECRET\n:::",
        "> ::: {.content-visible when-format=\"pdf\"}\n> SECRET\n> :::",
        "{{% answer %}} SECRET {{% /answer %}}",
        "{{< answer\n  text=SECRET >}}",
        "{{cloze SECRET}}",
        "{{ if .Params.answers }} SECRET {{ end }}",
        "{{#include SECRET.md}}",
        "{% if a %}SECRET{% else %}b{% endif %}",
        "{%- unless a\n  and b -%}\nSECRET",
        "{% comment %}{% comment %}a{% endcomment %}SECRET{% endcomment %}",
        "??? solution \"Answer\"\n\n    SECRET",
        "???\nSECRET",
        "```{solution}\nSECRET\n```",
        "```{.python .content-hidden}\nSECRET\n```",
        ".. only:: SECRET",
        "<!-- ifdef ANSWERS -->\nSECRET\n<!-- endif -->",
        "$if(answers)$ SECRET",
        "{# SECRET #}",
        "{#SECRET#}",
        "{/* SECRET */}",
        "<%# SECRET %>",
        "% SECRET",
    ] {
        let found = signs(&[("a.md", &format!("# A\n\n{directive}\n"))]);
        assert_starts(&found, &["a.md:3:1: Paxoscope does not interpret"]);
        let code = format!("# A\n\n````text\n{}\n````\n", directive.replace("SECRET", "a"));
        assert_starts(&signs(&[("a.md", &code)]), &[]);
    }
}

#[test]
fn liquid_in_code_is_a_sign_only_in_a_jekyll_site() {
    let text = "```python\n{% if site.key %}SECRET{% endif %}\n{% raw %}{% if shown %}{% endraw %}\n```";
    assert_starts(&signs(&[("_config.yml", ""), ("a.md", text)]), &["a.md:2:1:"]);
}

#[test]
fn unclosed_comment_is_a_sign_and_loses_no_text_in_a_public_file() {
    for opening in ["<div hidden>", "<script>", "{% comment %}", "::: notes", "<!--", "%%"] {
        let text = format!("---\ntitle: A\n---\nText.\n\n{opening}\n\nSECRET\n\n{{# b #}}");
        let found = signs(&[("a.md", &text)]);
        assert_starts(&found, &["a.md:6:1:", "a.md:10:1:"]);
        let files = [("course.toml", "public = ['a']"), ("a.md", &text.replace("SECRET", "Later."))];
        assert_article(&read(folder(&files).path()).syllabus(), "a", &["Text.", "Later."]);
    }
}

#[test]
fn unknown_key_about_publishing_is_a_sign() {
    for entry in [
        "dg-publish: false",
        "dg-publish: true",
        "publishDate: 2099-01-01",
        "published: 2099-01-01",
        "publish: never",
        "draft: perhaps",
        "isDraft: true",
        "privat: true",
        "release_date: 2099-01-01",
        "visibility: staff",
        "hidden: true",
        "hide: true",
        "unlisted: true",
        "share: false",
        "status: draft",
        "_build: {render: never}",
    ] {
        let found = signs(&[("a.md", &format!("---\ntitle: A\n{entry}\n---\nSECRET"))]);
        assert!(
            found.last().is_some_and(|last| last.starts_with("a.md:3:1: Paxoscope does not know")),
            "{entry}"
        );
    }
    for head in ["+++\nhidden = true\n+++", "Title: A\nStatus: draft", "title:: A\npublic:: false"] {
        assert_starts(&signs(&[("a.md", &format!("{head}\n\nSECRET"))]), &["a.md:2:1:"]);
    }
}

#[test]
fn note_on_a_slide_is_a_sign() {
    for (name, text) in [
        ("a.md", "## A\n\nNote: SECRET\n\n---\n\n## B"),
        ("a.md", "## A\n\nNotes:\nSECRET\n---\n## B"),
        ("slides.md", "## A\n\nnote: SECRET\n\n## B"),
        ("a.md", "<!-- .slide: class=\"a\" -->\n\nNote: SECRET"),
    ] {
        assert_starts(&signs(&[(name, text)]), &[&format!("{name}:3:1: In a file of slides")]);
    }
}

#[test]
fn ordinary_notes_have_no_signs() {
    for text in [
        "## A\n\nNote: a majority suffices.\n\n## B\n\n---\n\nNote: see the paper.",
        "Quorums\n---\n\nNote: they meet.\n\nBallots\n---\n\nText.",
        "The quorums are {{A, B}, {B, C}} or {{1,2},{2,3}}, but not {{x}} or {{a, b}}.",
        "$\\frac{{a}}{{ b }}$ and \\( x^{{n + 1}} \\)\n\n$$\n{{ a }} % b\n% c\n$$",
        "## Title {#id}\n\n`{{ a }}` and <code>{% b %}</code>\n\n    {{< c >}}",
        "% Title\n% Author\n\nAbout 50\n% of the nodes. Really!!! Why???\n\n!!! Do not forget this.",
        "Consensus is hard.\n\n## Paxos\n\nNote: ballots are unique.\n\n---\n\n## References",
        "---\npublish_date: 1998\n---\nWe plot {% of nodes up}.\n\n<!--\n\nA comment\n\n-->\n\n%% one\n\ntwo %%",
        "{% raw %}{{ literal }}{% endraw %}\n\n<!-- {{ a }}\nNote: b -->",
        "---\npublished: 2001-11-01\npublisher: ACM\ndraft: false\nhidden: false\nnav_exclude: true\nhide: [toc]\nstatus: done\n---\nText.",
        "---\nsummary: |\n  hidden: terminals\n---\nPrivate: keys stay on the node.",
    ] {
        let folder = folder(&[("a.md", text)]);
        assert_eq!(CourseFolder::read(folder.path()).unwrap().signs(), None, "{text}");
    }
}

#[test]
fn each_file_under_a_configuration_must_be_declared() {
    let read_with = |settings: &str| {
        let settings = format!("subfolders = true\n{settings}");
        let files = [
            ("course.toml", &*settings),
            ("a.md", "A"),
            ("b/mkdocs.yml", ""),
            ("b/c.md", "C"),
            ("b/d/e.md", "E"),
        ];
        let folder = folder(&files);
        let course = CourseFolder::read(folder.path()).unwrap();
        let order = |audience| course.edition(folder.path(), audience).syllabus().order.join(" ");
        (order(Audience::Students), order(Audience::Lecturer), course.signs().is_some())
    };
    assert_eq!(read_with(""), ("a".into(), "a b-c b-d-e".into(), true));
    assert_eq!(read_with("public = ['b/c.md']"), ("a b-c".into(), "a b-c b-d-e".into(), true));
    assert_eq!(read_with("public = ['b']\nprivate = ['./B/d/']"), ("a b-c".into(), "a b-c".into(), false));
}

#[test]
fn mistake_in_the_settings_is_an_error_and_students_get_no_files() {
    for settings in ["privat = ['exam.md']", "private = ['exma.md']"] {
        let files = [("course.toml", settings), ("exam.md", "SECRET")];
        let found = diagnostics(&files);
        assert!(found[0].contains("Did you mean") && !found[0].contains("warning"), "{found:?}");
        let folder = folder(&files);
        let course = CourseFolder::read(folder.path()).unwrap();
        assert_eq!((course.error_count(), course.files.len()), (1, 1));
        assert!(course.edition(folder.path(), Audience::Students).files.is_empty());
    }
}

#[test]
fn comment_that_only_a_later_mark_closes_is_a_sign() {
    for text in [
        "The shard is key %% n.\n\n## B\n\nLater it is key %% (n+1).",
        "Comments start with %% in Erlang.\n\nLater:\n\n```erlang\n%% promise\n```",
        "<!-- Shorten\n\nLater:\n\nP --> A: prepare",
        "<!-- Shorten ->\n\nLater.\n\n<!-- done -->",
    ] {
        let found = signs(&[("a.md", &format!("# A\n\n{text}\n"))]);
        assert!(found[0].starts_with("a.md:3:1: This comment is never closed"), "{found:?}");
        let files = [("course.toml", "public = ['a']"), ("a.md", text)];
        assert_article(&read(folder(&files).path()).syllabus(), "a", &["Later"]);
    }
}

#[test]
fn what_only_the_notes_cite_is_left_out_with_them() {
    let text =
        "Text.\n\n```notes\nSee[^a] and [this][b].\n```\n\n[^a]: SECRET\n\n[b]: https://example.org/SECRET\n";
    for head in ["# A", "---\npaxoscope-lecture: 1\ntitle: A\n---\n\n## B"] {
        let (syllabus, _) = publish(&[("a.md", &format!("{head}\n\n{text}"))]);
        assert!(serde_json::to_string(&syllabus).unwrap().contains("Text."));
    }
}
