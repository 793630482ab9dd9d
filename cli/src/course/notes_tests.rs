//! Publishing notes that were written for Obsidian, Jekyll and mdBook.

use super::tests::{GIF, LESSON, SVG, diagnostics, folder};
use super::{Audience, CourseFolder, create};
use app::Route;
use app::article::Edition;
use app::lecture::LectureChecker;
use base64::prelude::{BASE64_STANDARD, Engine as _};
use paxoscope::lesson::Syllabus;

/// Runs `new` on some files, and returns the course with its diagnostics and signs. Nothing in it may contain the word SECRET.
pub(super) fn publish(files: &[(&str, &str)]) -> (Syllabus, Vec<String>) {
    let folder = folder(files);
    std::fs::remove_file(folder.path().join("course.toml")).unwrap();
    create(folder.path()).unwrap();
    let mut course = CourseFolder::read(folder.path()).unwrap();
    course.play();
    let syllabus = course.edition(folder.path(), Audience::Students).syllabus();
    let json = serde_json::to_string(&syllabus).unwrap();
    assert!(!json.contains("SECRET"), "{json}");
    let prefix = format!("{}{}", folder.path().display(), std::path::MAIN_SEPARATOR);
    let signs = course.signs().unwrap_or_default();
    let signs = signs.lines().take_while(|line| !line.is_empty()).map(str::to_owned);
    let found = course.diagnostics.iter().map(ToString::to_string).chain(signs);
    (syllabus, found.map(|line| line.replace(&prefix, "")).collect())
}

#[track_caller]
pub(super) fn assert_article(course: &Syllabus, slug: &str, expected: &[&str]) {
    let html = Edition::new(Some(course.clone())).articles(slug).unwrap().remove(0).html;
    for text in expected {
        assert!(html.contains(text), "{text}\n{html}");
    }
}

#[track_caller]
pub(super) fn assert_starts(found: &[String], expected: &[&str]) {
    assert!(
        found.len() == expected.len() && found.iter().zip(expected).all(|(a, b)| a.starts_with(b)),
        "{found:#?}"
    );
}

#[test]
fn obsidian_vault_is_published_without_its_private_parts() {
    let home = "---\ntags: [SECRET] # SECRET\n---\n[[Basic paxos#Phase 1: prepare|phases]], [[Synod]], [[Exam]] and [[Later]].\n\n\
                ![[q 1.gif|300]] %%SECRET ![[SECRET.svg]]%%\n\n| a |\n|-|\n| [[Basic Paxos\\|cell]] |\n";
    let (course, found) = publish(&[
        ("Start here.md", home),
        (
            "Week 2/Basic Paxos.md",
            "---\naliases:\n  - Synod\n---\nText.\n\n## A\n\n## B\n\n### Phase 1: prepare\n\n[[#A]]",
        ),
        ("Week 10/Raft.md", "# Raft"),
        ("Exam.md", "---\npublish: false\n---\nSECRET"),
        ("Untitled.md", ""),
        ("Templates/Lecture.md", "SECRET"),
        (".obsidian/templates.json", r#"{"folder": "Templates"}"#),
        (".trash/Old.md", "SECRET"),
        ("files/q 1.gif", GIF),
        ("files/SECRET.svg", SVG),
    ]);
    assert_eq!(course.order, ["start-here", "week-2-basic-paxos", "week-10-raft"]);
    assert_starts(
        &found,
        &[
            "Exam.md: note:",
            "Templates/Lecture.md: note:",
            "Untitled.md:1:1: warning:",
            "Start here.md:4:",
            "Start here.md:4:",
        ],
    );
    assert_article(
        &course,
        "start-here",
        &[
            "<h1>Start here</h1>",
            "href=\"week-2-basic-paxos.html#phase-1-prepare\"",
            ">Synod</a>",
            ">cell</a>",
            "<span>Later</span>",
            "src=\"../paxoscope-picture-",
        ],
    );
    assert_article(
        &course,
        "week-2-basic-paxos",
        &["Week 2</p><h1>Basic Paxos</h1>", "id=\"phase-1-prepare\"", ".html#a\""],
    );
}

#[test]
fn jekyll_site_keeps_its_collections_and_links() {
    let index = "---\nlayout: home\ntitle: Welcome\n---\n* TOC\n{:toc}\n\n[a]({{ site.baseurl }}/about/) [b]({% link _lectures/b.md %}){: .btn}\n\
                 [c](/ds/lectures/a.html#why) [d]({% post_url 2024-01-31-news %})\n\n![e]({{ '/assets/e.gif' | relative_url }})\n\n\
                 {% comment %}SECRET{% endcomment %}\n";
    let (course, found) = publish(&[
        (
            "_config.yml",
            "title: DS\nbaseurl: /ds\nexclude: [staff/, '*.key.md']\ncollections:\n  lectures:\n    output: true",
        ),
        ("index.md", index),
        ("course-info.md", "---\npermalink: /about/\n---\n# About"),
        ("_lectures/a.md", "---\nnav_order: 2\n---\n# A\n\n## Reasons {#why}"),
        ("_lectures/b.md", "---\nnav_order: 1\n---\n# B"),
        ("_posts/2024-01-31-news.md", "# News"),
        ("_drafts/next.md", "SECRET"),
        ("hw.key.md", "SECRET"),
        ("staff/grades.md", "SECRET"),
        ("assets/e.gif", GIF),
    ]);
    assert_eq!(course.title, "DS");
    assert_eq!(course.order, ["index", "course-info", "lectures-b", "lectures-a", "posts-2024-01-31-news"]);
    assert_starts(&found, &["_drafts/next.md: note:", "hw.key.md: note:", "staff/grades.md: note:"]);
    assert_article(
        &course,
        "index",
        &[
            "</header><p><a href=\"course-info.html\"",
            "\"lectures-b.html\"",
            "\"lectures-a.html#reasons\"",
            "-news.html\"",
            "<img",
        ],
    );
}

#[test]
fn mdbook_follows_its_summary() {
    let (course, found) = publish(&[
        ("book.toml", "[book]\ntitle = 'Book'"),
        (
            "src/SUMMARY.md",
            "# Summary\n\n[Preface](README.md)\n\n- [Z](z/README.md)\n  - [One](./z/one.md)\n- [Draft]()\n\n# Logs\n\n- [A](a.md)\n- [Gone](gone.md)",
        ),
        ("src/README.md", "[z](z/index.html)"),
        ("src/z/README.md", "# Zed"),
        ("src/z/one.md", r"\\( n > m \\) [back](../a.html) ![](/p.gif)"),
        ("src/a.md", "# A"),
        ("src/unlisted.md", "SECRET"),
        ("src/p.gif", GIF),
    ]);
    let listed: Vec<_> = course.order.iter().map(|slug| (&**slug, &*course.files[slug].chapter)).collect();
    assert_eq!(listed, [("readme", ""), ("z", "Z"), ("z-one", "Z"), ("a", "Logs")]);
    assert_starts(&found, &["src/SUMMARY.md:12:3: warning:", "src/unlisted.md: warning:"]);
    assert_article(&course, "z-one", &["<h1>One</h1>", "<math", "href=\"a.html\"", "<img"]);
}

#[test]
fn each_file_resolves_paths_from_its_own_folder() {
    let other = format!("{GIF} ");
    for text in [
        "![](i/p.gif)",
        r"![](i\p.gif)",
        "![](/b/i/p.gif)",
        "![](b/i/p.gif)",
        "![](../b/i/P.GIF)",
        r"![](i\..\i\p.gif)",
        "![[p.gif]]",
        "<p align=center>\n    <IMG width=9 src='i/p.gif'>\n</p>",
        "<details>\n![][r]\n</details>\n\n[r]: i/p.gif",
    ] {
        let (course, found) = publish(&[
            ("a/n.md", "![](i/p.gif)"),
            ("a/i/p.gif", GIF),
            ("b/n.md", text),
            ("b/i/p.gif", &other),
        ]);
        assert_starts(&found, &[]);
        for folder in ["a", "b"] {
            assert_article(
                &course,
                &format!("{folder}-n"),
                &[&format!("src=\"../{}", course.addresses[&format!("{folder}/i/p.gif")])],
            );
        }
    }
}

#[test]
fn subfolders_need_their_setting_and_never_take_an_address() {
    let order = |settings| {
        let files = [
            ("course.toml", settings),
            ("paxos.md", LESSON),
            ("paxos/README.md", "# P"),
            ("x/y/z.md", "# Z"),
        ];
        CourseFolder::read(folder(&files).path()).unwrap().syllabus.order
    };
    assert_eq!(order(""), ["paxos"]);
    assert_eq!(order("SubFolders = true\nBuilt_In = 'None'"), ["paxos", "paxos-2", "x-y-z"]);
    assert_eq!(order("subfolders = true\norder = ['x', 'Duel']"), ["x-y-z", "duel", "paxos", "paxos-2"]);
    assert_starts(&diagnostics(&[("x/y/z.md", "# Z")]), &["x/y/z.md: warning: Not published"]);
}

#[test]
fn every_file_name_gives_a_route_that_leads_to_it() {
    // Windows allows no question mark in a name.
    let punctuated = if cfg!(windows) { "Why!.md" } else { "Why?.md" };
    let names = ["Home.md", "WEEK_2.MD", "Übung 1.md", punctuated, "v1.2.md", "Topic/README.md", "2PC.md"];
    let (course, found) = publish(&names.map(|name| (name, "Text.")));
    assert_eq!((course.order.len(), found.len()), (names.len(), 0));
    for slug in course.order {
        let route = Route::Lesson { slug, stop: 0 };
        assert_eq!(route.to_string().parse::<Route>(), Ok(route));
    }
}

#[test]
fn lines_that_mdbook_hides_are_not_published() {
    let chapter =
        "```rust,ignore\n# // SECRET\n#[test]\nfn a() {}\n```\n\n```python\n~SECRET\n# b\n```\n\n[c](c.md)";
    let (course, found) = publish(&[
        ("book.toml", "[output.html.code.hidelines]\npython = \"~\""),
        ("src/SUMMARY.md", "- [A](a.md)"),
        ("src/a.md", chapter),
    ]);
    assert_starts(&found, &["src/a.md:12:1: warning:"]);
    assert_article(&course, "a", &[">#[test]\nfn a() {}\n</pre>", "># b\n</pre>"]);
}

#[test]
fn pages_that_jekyll_holds_back_are_left_out_and_named() {
    let config = "defaults:\n  - scope: {path: answers}\n    values: {published: false}\n  - scope: {path: ''}\n    values: {published: true}";
    let (course, found) = publish(&[
        ("_config.yml", config),
        ("answers/1.md", "---\npublished: true\n---\nOpen. {% # SECRET %}"),
        ("answers/2.md", "SECRET"),
        ("_posts/2999-01-01-exam.md", "SECRET"),
        ("_posts/2001-01-01-moved.md", "---\ndate: 2999-01-01 10:00\n---\nSECRET"),
    ]);
    assert_eq!(course.order, ["answers-1"]);
    assert_starts(
        &found,
        &["_posts/2001-01-01-moved.md: note:", "_posts/2999-01-01-exam.md: note:", "answers/2.md: note:"],
    );
}

#[test]
fn downloaded_lecture_brings_the_pictures_on_its_slides() {
    let picture = |letter: &str| {
        format!(
            "![map](data:image/gif;base64,{})",
            BASE64_STANDARD.encode([GIF, &letter.repeat(200_000)].concat())
        )
    };
    let lecture =
        format!("---\npaxoscope-lecture: 1\n---\n## A\n{}\n\n<!-- {} -->\n", picture("A"), picture("B"));
    let (course, found) = publish(&[("week6.md", &lecture)]);
    assert_starts(&found, &[]);
    let names: Vec<_> = course.addresses.keys().collect();
    assert!(matches!(names[..], [name] if course.lectures[0].1.contains(name)), "{names:?}");
}

#[test]
fn lecture_is_checked_and_published_beside_the_lessons() {
    let lecture = |lesson: &str| {
        format!(
            "---\npaxoscope-lecture: 1\ntitle: Week 6\nauthor: SECRET\n---\n## A\n```show\nlesson: {lesson}\n```\n\
             ![map](map.svg) %% SECRET %%\n\n```reword title of part 1\nMine <!-- SECRET -->\n```\n"
        )
    };
    let note = "---\nlecture: 1\n---\n# Tea\n\n## Water\n\n[The lecture](week6.md)";
    let publish_with =
        |lesson| publish(&[("tea.md", note), ("week6.md", &lecture(lesson)), ("map.svg", SVG)]);
    let (course, found) = publish_with("tea");
    assert_starts(&found, &["tea.md:2:1: warning"]);
    assert_eq!(course.order, ["tea"]);
    assert!(course.addresses.contains_key("map.svg"));
    assert_article(&course, "tea", &["#/lecture/week6"]);
    let (_, published) = course.lectures[0].clone();
    assert_eq!(LectureChecker::new(Some(course)).check(&published).as_deref(), Ok("1 min · 2 slides"));
    for (lesson, message) in [("tee", "Did you mean “tea”?"), ("week6", "cannot include itself")] {
        let (_, mut diagnostics) = publish_with(lesson);
        let error = diagnostics.remove(1);
        assert!(error.starts_with("week6.md:8:1") && error.contains(message), "{error}");
    }
}

#[test]
fn html_elements_become_part_of_the_article() {
    let note = "# Sizes\n\nSee [votes](#two), [below](#cell) and <a href=\"other.md\"><b>the other</b> note</a>.\n\n\
        <a id=\"two\"></a>\n## Voting\n\n\
        <table>\n  <caption>Faults</caption>\n  <thead><tr><th>Servers</th><th colspan=\"2\">May fail</th></tr></thead>\n\n    \
        <tr><td rowspan=\"2\"><a name=\"cell\"></a>- 3<td><code>f &lt; 2</code><td><i>one</i>\n    <tr><td>&gt; 1<td>two\n</table>\n\n\
        <pre><code>\non <prepare n>:\n\n  if n &gt; p: <b>promise</b> *n*\n</code></pre>\n\n\
        A <b> is a ballot, <a href=\"javascript:alert(1)\">this</a> is no link, and a<sub>1</sub> votes.\n";
    let (course, found) = publish(&[("note.md", note), ("other.md", "# Other")]);
    assert_starts(&found, &["note.md:22:3: warning: The HTML tag <b>"]);
    assert_article(
        &course,
        "note",
        &[
            "at=voting\">votes</a>",
            "at=voting\">below</a>",
            "<strong>the other</strong> note</a>",
            "<strong>Faults</strong>",
            ">- 3</td>",
            "<code>f &lt; 2</code>",
            "></td><td>&gt; 1</td><td>two</td>",
            "on &lt;prepare n&gt;:\n\n  if n &gt; p: promise *n*",
            "A &lt;b&gt; is a ballot, &lt;a href=",
            "a<sub>1</sub>",
        ],
    );
}

#[test]
fn escaped_brackets_around_words_are_text() {
    let note = "# Notes\n\nAn index \\(optional\\), Paxos \\(2007\\), an \\(RPC\\), a \\(max\\_size\\) and \\(2f+1\\) or \\(n\\).\n\n\
        Lost message\\(s\\) \\(50%\\), \\(2 of 3\\), \\(Ch. 5\\), \\(10 min\\), and \\(m log m\\).";
    let (course, _) = publish(&[("note.md", note)]);
    assert_article(
        &course,
        "note",
        &[
            "An index (optional), Paxos (2007), an (RPC), a (max_size) and <",
            "<mi>f</mi>",
            "<mi>n</mi>",
            "Lost message(s) (50%), (2 of 3), (Ch. 5), (10 min), and <",
            "<mi>m</mi>",
        ],
    );
}

#[test]
fn asides_indices_and_products_keep_their_text() {
    let note = "# Notes\n\nA quorum \\(> 50% of nodes\\), \\(f + 1 nodes\\), \\(no-op\\), \\(2PC\\), \\(10ms\\), \\(gRPC\\), \
        \\(Q&A\\), \\(可选\\) and \\(the leader \\(first\\) only\\).\n\n\
        <pre><code>2<sup>n</sup> v<sub>i+1</sub></code></pre>\n\n<table><tr><td>2*f*n</td></tr></table>\n\n\
        [One](#p1), [two](#p2).\n\n## First\n{: #p1}\n\nText.\n\n<a name=p2 />\n\n## Second\n";
    let (course, found) = publish(&[("note.md", note)]);
    assert_starts(&found, &[]);
    let asides = "(&gt; 50% of nodes), (f + 1 nodes), (no-op), (2PC), (10ms), (gRPC), (Q&amp;A), (可选) and (the leader (first) only).";
    assert_article(&course, "note", &[asides, "2^n v_(i+1)", ">2*f*n<", "at=first\">One", "at=second\">two"]);
}

#[test]
fn gitbook_publishes_its_pictures_but_not_its_includes() {
    let files = [
        ("note.md", "# Roles\n\n![Roles](.gitbook/assets/a.svg)"),
        (".gitbook/assets/a.svg", SVG),
        (".gitbook/assets/draft.md", "# Draft"),
        (".gitbook/includes/answers.md", "# Answers"),
    ];
    let (course, found) = publish(&files);
    assert_starts(
        &found,
        &[".gitbook/assets/draft.md: note: Not", ".gitbook/includes/answers.md: note: Not"],
    );
    assert_article(&course, "note", &["<img"]);
    assert_eq!(course.sources.len(), 1);
}

#[test]
fn picture_is_found_relative_to_a_permalink() {
    for (permalink, path) in
        [("/roles/", "../static/a.svg"), ("/a/b/", "../../static/a.svg"), ("/a/b.html", "../static/a.svg")]
    {
        let note = format!("---\npermalink: {permalink}\n---\n# Roles\n\n![Roles]({path})");
        let (course, found) = publish(&[("note.md", &note), ("static/a.svg", SVG)]);
        assert_starts(&found, &[]);
        assert_article(&course, "note", &["<img"]);
    }
}

#[test]
fn pasted_lists_and_untidy_tables_keep_their_text_and_lines() {
    let note = "# Notes\n\n•\tone\n\u{a0}\u{a0}- two\n\n\
        <table>first<tr><td><pre>if n:\n  reply</pre></td></tr><p>Note: kept</p></table>\n";
    let (course, found) = publish(&[("note.md", note)]);
    assert_starts(&found, &[]);
    let code = "<code>if n:</code><br><code>\u{a0}\u{a0}reply</code>";
    assert_article(&course, "note", &["two</", "<p>first</p>", "<p>Note: kept</p>", code]);
}
