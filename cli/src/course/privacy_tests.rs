//! What a course folder keeps private. Every private text here contains the word SECRET.

#[cfg(unix)]
use super::diagnostic::Diagnostic;
use super::notes_tests::{assert_article, assert_starts, publish};
use super::tests::{LESSON, SVG, diagnostics, folder};
use super::{Audience, CourseFolder};
use paxoscope_site::Site;
use std::fs;

const SUBFOLDERS_SETTING: &str = "subfolders = true";
const SUBFOLDERS: (&str, &str) = ("course.toml", SUBFOLDERS_SETTING);

/// Returns the students' edition of a folder, which must have no errors and must publish no secret.
pub(super) fn read(folder: &std::path::Path) -> CourseFolder {
    let mut course = CourseFolder::read(folder).unwrap();
    course.play();
    assert_eq!(course.error_count(), 0, "{:#?}", course.diagnostics);
    let course = course.edition(folder, Audience::Students);
    let json = serde_json::to_string(&course.syllabus()).unwrap();
    assert!(!json.contains("SECRET"), "{json}");
    course
}

const HIDDEN_TEXT: &[&str] = &[
    "%% answer^[SECRET] %%",
    "[//]: # (Ballot (8,A)\nSECRET)\n\n[//]: # (SECRET\n\nSECRET)",
    "[//]: # (Exam (a):\nSECRET)\n\n[comment]: <> (\nSECRET\n)\n\n[//]: # \"a\nSECRET\"\n\n[//]: #\n  'SECRET'",
    "<details>\n    <summary>a</summary>\n\n    <!-- SECRET -->\n    b\n</details>",
    "---\nexclude: true\n\nSECRET\n\n--\n\nSECRET\n\n---",
    "{:key: .hidden}\n\nSECRET\n{:key}",
    "<style>[data-key] { display: none }</style>\n\n<p data-key>SECRET</p>",
    "<!-- The answer[^1] -->\n\n[^1]: SECRET[^2] ![](SECRET.svg)\n\n[^2]: SECRET[^1]",
    "`[^1]`\n\n[^1]: SECRET\n\n    SECRET",
    "<details>\n[^1]: SECRET\n</details>",
    "[a]\n\n[a]: <https://example.org>\n[b]: https://example.org/SECRET",
    "%% ![a][key] %%\n\n[key]: SECRET.svg\n[_]: # (SECRET)\n[_]: # (SECRET)",
    "<div hidden>\n\n<div>a</div>\n\n```\n</div>\n```\n\nSECRET ![](SECRET.svg)\n\n</div>",
    "a <SPAN title='>' Style=\"color: red; DISPLAY : none !important\">SECRET</span> b",
    "<p style='visibility:hidden'>SECRET</p> <i style=opacity:0.0>SECRET</i> <b class=\"a d-none\">SECRET</b>",
    "<img hidden src=\"SECRET.svg\"> <input type=hidden value=SECRET>",
    "<details>\n\n    <p hidden>SECRET</p>\n\n</details>",
    "> [!tip]- a\n> <span hidden>\n> SECRET\n> </span>",
    "<script>\nlet a = `<script>`;\n\n```\nSECRET\n```\n</script>",
    "<style>/* SECRET */ main .key, #b { display: none }</style>\n\n<p class=key>SECRET</p><p id=b>SECRET</p>",
    "<template><template></template>SECRET</template> <?php SECRET ?> <aside class=notes>SECRET</aside>",
    "SECRET\nSECRET\n{: .hidden}\n\n{: style=\"display:none\"}\n- SECRET\n\n- SECRET\n\na *SECRET*{: .d-none} [SECRET]{.hidden}",
    "$$\nx%SECRET\n$$\n\n$x %SECRET$ and \\( y % SECRET \\) and $$z \\\\%SECRET$$",
    "$$\nx % SECRET } $5\n\n% SECRET\n$$\n\n```math\nx % SECRET\n```",
    "???\nSECRET\n\n```\n---\n```\n\n## SECRET\n\n--\n\nb\n???\nSECRET\n\n---\nexclude: true\n\nSECRET\n\n---",
    "::: notes\n::: a\nb\n:::\nSECRET\n:::\n\n::: {.content-hidden}\nSECRET\n:::",
    "```ask\nWhy `<div hidden>`? <b hidden>SECRET</b>\n+ a\n- b\n= So.\n```",
];

#[test]
fn hidden_text_and_its_pictures_are_left_out_and_lines_keep_their_numbers() {
    for hidden in HIDDEN_TEXT {
        for (start, newline) in [("# A\n\n", "\n"), ("# A\n\n", "\r\n"), (LESSON, "\n")] {
            let source = format!("{start}Before.\n\n{hidden}\n\nAfter.\n");
            // An unclear end of a comment is a sign.
            let settings = ("course.toml", if hidden.starts_with("[//]") { "public = ['.']" } else { "" });
            let folder = folder(&[settings, ("a.md", &source.replace('\n', newline)), ("SECRET.svg", SVG)]);
            let course = read(folder.path());
            assert!(course.pictures.is_empty() && course.files.len() == 1, "{hidden}");
            assert_article(&course.syllabus(), "a", &["Before.", "After."]);
            let last_line = |text: &str| text.lines().position(|line| line == "After.");
            let checked = CourseFolder::read(folder.path()).unwrap();
            assert_eq!(last_line(&checked.files[0].source), last_line(&source), "{hidden}");
        }
    }
}

#[test]
fn speaker_notes_are_published_only_on_request_and_comments_never() {
    let script =
        "```notes\nNOTES\n```\n\n```run\n# SECRET\nA prepares # SECRET\n// SECRET\ncrash x #SECRET\n```\n";
    let lesson = format!("{LESSON}{script}<!-- SECRET -->");
    let link = paxoscope::share::write_own_link(&lesson).unwrap();
    let lecture = format!(
        "---\npaxoscope-lecture: 1\ntitle: W\nplan: SECRET\n---\nNOTES ![](NOTES.svg)\n\n## A\n\n```show\n# SECRET\nlesson: {link}\n```\n\n\
         ```reword notes of part 1\nNOTES\n```\n\n## B\n\n[More]({link})\n\n~~~ Notes\nNOTES\n~~~\n"
    );
    for (settings, is_public) in [("", false), ("publish-speaker-notes = true", true)] {
        let files = [("course.toml", settings), ("a.md", &lesson), ("b.md", &lecture), ("NOTES.svg", SVG)];
        let course = read(folder(&files).path());
        let json = serde_json::to_string(&course.syllabus()).unwrap();
        let codes = json.split("#/own/").skip(1).filter_map(|rest| rest.split(['\\', ')']).next());
        let linked: Vec<String> = codes.filter_map(paxoscope::share::parse_own_link).collect();
        assert_eq!(linked.len(), 2);
        for text in linked.iter().chain(course.files.iter().map(|file| &file.source)) {
            assert!(!text.contains("SECRET") && text.contains("NOTES") == is_public, "{text}");
        }
        assert_eq!((json.contains("NOTES"), course.omitted_notes().is_none()), (is_public, is_public));
    }
}

#[test]
fn pictures_lose_their_metadata_but_not_their_orientation_or_colours() {
    let cases = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/cases/metadata");
    let has = |bytes: &[u8], text: &str| bytes.windows(text.len()).any(|window| window == text.as_bytes());
    for (name, profile) in
        [("a.jpg", "acsp"), ("a.png", "iCCP"), ("a.webp", "acsp"), ("a.avif", "acsp"), ("a.gif", "GIF")]
    {
        let folder = folder(&[("a.md", &format!("# A\n\n![]({name})"))]);
        let original = fs::read(cases.join(name)).unwrap();
        fs::write(folder.path().join(name), &original).unwrap();
        let (_, published) = read(folder.path()).pictures.pop_first().unwrap();
        assert!(has(&original, "SECRET") && !has(&published, "SECRET") && !has(&published, "zTXt"), "{name}");
        assert!(has(&published, profile), "{name}");
        assert_eq!(imagesize::blob_size(&published).unwrap(), imagesize::blob_size(&original).unwrap());
        // AVIF has a box for the orientation, and GIF has none.
        if !["a.avif", "a.gif"].contains(&name) {
            let exif = exif::Reader::new().read_from_container(&mut std::io::Cursor::new(published)).unwrap();
            let fields: Vec<_> = exif.fields().map(|field| (field.tag, field.value.get_uint(0))).collect();
            assert_eq!(fields, [(exif::Tag::Orientation, Some(6))], "{name}");
        }
    }
    let svg = r#"<!-- SECRET --><svg xmlns="http://www.w3.org/2000/svg" xmlns:e="urn:editor" e:file="SECRET" content="SECRET">
        <title>SECRET</title><metadata>SECRET</metadata><e:page>SECRET</e:page><text x="1">shown</text></svg>"#;
    let (_, published) =
        read(folder(&[("a.md", "![](a.svg)"), ("a.svg", svg)]).path()).pictures.pop_first().unwrap();
    assert!(!has(&published, "SECRET") && has(&published, r#"<text x="1">shown</text>"#));
}

#[test]
fn visible_text_is_published_unchanged() {
    for text in [
        "`<div hidden>` and\n\n```html\n<script>a</script>\n{% if a %}\n???\n```\n\n    <p hidden>b</p>\n\nc",
        "A <script> tag, <head>, and x <y when hidden z> w.",
        "<div style=\"overflow: hidden; opacity: 0.5\">a</div>",
        "Why???\n\n50% of $5 or 10% of $10",
        "$$\n5\\% \\text{ or 6% of } x\n$$\n\n7% more\n\n$$\ny\n$$\n\n8% less",
        "$$ a +\nb\n$$\n\n7% more\n\n$$\ny\n$$",
        "a[^1] [b][Long  name]\n\n[^1]: c[^2]\n\n[^2]: d\n\n[long name]: https://example.org",
        "<details>\n\n    a[^1]\n\n</details>\n\n[^1]: b",
        "See\n[^1]: a\n\nb [c]:\n\n[c]: https://example.org\n\nd[^1]",
    ] {
        let course = read(folder(&[("a.md", text)]).path());
        assert_eq!(course.files[0].source, text);
    }
}

#[test]
fn configuration_that_cannot_be_read_stops_the_build() {
    for (name, text) in [
        ("_config.yml", "exclude: [solutions"),
        ("_config.yml", "exclude: solutions"),
        ("_config.yml", "exclude:\n  - path: solutions"),
        ("_config.yml", "- solutions"),
        ("_config.yml", "defaults:\n  scope: {path: a}\n  values: {published: false}"),
        ("docs/_config.yaml", "exclude:\n\t- solutions"),
        ("_config.toml", "exclude = [solutions]"),
        ("book.toml", "[book\nsrc = 'a'"),
        ("book.toml", "[output.html.code]\nhidelines = '~'"),
        (".obsidian/templates.json", "{\"folder\": "),
    ] {
        let folder = folder(&[SUBFOLDERS, ("a.md", "# A"), (name, text)]);
        let error = format!("{:#}", CourseFolder::read(folder.path()).err().expect(text));
        assert!(error.contains(name) && error.contains("nothing is published"), "{error}");
    }
}

#[test]
fn configuration_that_is_only_in_icloud_stops_the_build() {
    for placeholder in [".obsidian/.app.json.icloud", "._config.yml.icloud"] {
        let folder = folder(&[("a.md", "# A"), (placeholder, "")]);
        let error = format!("{:#}", CourseFolder::read(folder.path()).err().expect(placeholder));
        assert!(error.contains("only in iCloud"), "{error}");
    }
}

#[test]
fn configuration_of_an_unpublished_folder_is_not_read() {
    let (course, _) = publish(&[("_config.yml", ""), ("a.md", "# A"), ("vendor/theme/_config.yml", "[")]);
    assert_eq!(course.order, ["a"]);
}

#[test]
fn picture_and_starting_code_are_as_private_as_a_note() {
    let rules = [
        ("_exam", "a.txt", ""),
        ("week/_exam", "a.txt", ""),
        ("Lo\u{308}sung", ".gitignore", "Lösung/"),
        ("Lösung", ".gitignore", "/Lo\u{308}sung"),
        ("Lo\u{308}sung", "_config.yml", "exclude: [Lösung]"),
        ("Lösung", "_config.yml", "exclude: [Lo\u{308}sung]"),
        ("Lo\u{308}sung", ".obsidian/publish.json", r#"{"excluded": ["Lösung"]}"#),
        ("Übung 2", ".obsidian/app.json", r#"{"userIgnoreFilters": ["/Übung \\d/"]}"#),
        ("lab", ".obsidian/app.json", r#"{"userIgnoreFilters": ["Lab/"]}"#),
    ];
    for (private, config, rule) in rules {
        for settings in ["", SUBFOLDERS_SETTING] {
            let [note, picture, code] =
                ["a.md", "key.svg", "whole.rhai"].map(|name| format!("{private}/{name}"));
            let text =
                format!("![](key.svg) ![[key.svg]] ![](<{picture}>) [a](<{}>)", picture.to_uppercase());
            let files = [
                ("course.toml", settings),
                (config, rule),
                ("open.md", &text),
                (&note, "SECRET"),
                (&picture, SVG),
                (&code, "// SECRET"),
            ];
            let course = read(folder(&files).path());
            assert!(course.pictures.is_empty() && course.files.len() == 1, "{private}, {config}");
        }
    }
}

#[test]
fn bare_name_finds_the_public_picture_and_reveals_no_private_path() {
    let files = [
        ("a.md", "![](a.svg) [[a.pdf]]"),
        ("b/_x/a.svg", SVG),
        ("pictures/a.svg", SVG),
        ("_SECRET/a.pdf", ""),
    ];
    assert_eq!(
        read(folder(&files).path()).syllabus.addresses.into_keys().collect::<Vec<_>>(),
        ["pictures/a.svg"]
    );
}

#[test]
fn bare_name_is_not_looked_up_among_unpublished_notes() {
    let (course, _) = publish(&[
        ("a.md", "![[a.svg]] ![](b.svg) ![](exam/c.svg)"),
        ("attachments/a.svg", SVG),
        ("exam/index.md", "---\ndraft: true\n---\nSECRET"),
        ("exam/a.svg", SVG),
        ("exam/figures/b.svg", SVG),
        ("exam/c.svg", SVG),
    ]);
    assert_eq!(course.addresses.into_keys().collect::<Vec<_>>(), ["attachments/a.svg", "exam/c.svg"]);
}

#[test]
fn vault_decides_about_a_course_within_it() {
    let vault = folder(&[
        (".obsidian/app.json", r#"{"userIgnoreFilters": ["course/", "course/exam"]}"#),
        ("course/exam.md", "SECRET"),
        ("course/a.md", "A"),
    ]);
    assert_eq!(read(&vault.path().join("course")).syllabus.order, ["a"]);
}

#[test]
fn vault_settings_count_under_any_name_that_obsidian_allows() {
    let exclusion = r#"{"userIgnoreFilters": ["course/exam"]}"#;
    for settings in [".obsidian-desktop", ".config"] {
        let vault = folder(&[
            (".obsidian/app.json", "{}"),
            (".obsidian.vimrc", ""),
            (&format!("{settings}/app.json"), exclusion),
            (&format!("{settings}/appearance.json"), "{}"),
            ("course/exam.md", "SECRET"),
            ("course/a.md", "A"),
            SUBFOLDERS,
        ]);
        assert_eq!(read(vault.path()).syllabus.order, ["course-a"]);
        assert_eq!(read(&vault.path().join("course")).syllabus.order, ["a"]);
    }
}

#[test]
fn single_note_that_is_a_template_is_withheld() {
    let (course, _) = publish(&[
        (".obsidian/daily-notes.json", r#"{"folder": "Meta", "template": "Meta/Daily"}"#),
        (".obsidian/zk-prefixer.json", r#"{"template": "Card.md"}"#),
        (".obsidian/note-composer.json", r#"{"template": ""}"#),
        ("Card.md", "SECRET"),
        ("Meta/Daily.md", "SECRET"),
        ("Meta/Daily quiz.md", "Quiz"),
    ]);
    assert_eq!(course.order, ["meta-daily-quiz"]);
}

/// Permissions do not stop root, but a link to nothing or to itself does.
#[cfg(unix)]
#[test]
fn vault_settings_that_are_out_of_reach_stop_the_build() {
    for (link, target) in [(".obsidian-shared", "unplugged"), (".obsidian/plugins", "plugins")] {
        let vault = folder(&[(".obsidian/app.json", "{}"), ("a.md", "A")]);
        std::os::unix::fs::symlink(target, vault.path().join(link)).unwrap();
        let error = format!("{:#}", CourseFolder::read(vault.path()).err().expect(link));
        assert!(error.contains(link) && error.contains("nothing is published"), "{error}");
    }
}

#[test]
fn folders_that_obsidian_does_not_include_are_published_only_on_request() {
    let (course, _) = publish(&[
        (".obsidian/publish.json", r#"{"included": ["a"]}"#),
        ("a/one.md", "One"),
        ("ab/exam.md", "SECRET"),
        ("ab/two.md", "---\npublish: true\n---\nTwo"),
    ]);
    assert_eq!(course.order, ["a-one", "ab-two"]);
}

#[test]
fn draft_is_withheld_however_its_front_matter_is_written() {
    for head in [
        "<!-- lint -->\n---\ndraft: true\n---",
        "# Title\n\n---\nDraft: True # for now\n---",
        "<!-- draft: true -->",
        "+++\ndraft = true\n+++",
        "{\"title\": \"A\", \"draft\": true}",
        "---\ntitle: [\ndraft:true\n---",
        "---\ntitle: A\n---\n---\npublished: false\n---",
    ] {
        let files = [("course.toml", "order = ['a']"), ("a.md", &format!("{head}\nSECRET"))];
        assert!(read(folder(&files).path()).files.is_empty(), "{head}");
    }
    for text in [
        "```yaml\ndraft: true\n```",
        "Write draft: true",
        "Code:\n\n    private: true",
        "Private: yes, each node has a key.",
    ] {
        assert_eq!(read(folder(&[("a.md", text)]).path()).files.len(), 1, "{text}");
    }
}

#[test]
fn other_generator_is_named_within_and_around_the_course() {
    for (sign, tool) in
        [("mkdocs.yml", "MkDocs"), ("config.toml", "Hugo"), (".vitepress/config.js", "VitePress")]
    {
        let site = folder(&[(sign, ""), ("content/a.md", "A")]);
        fs::write(site.path().join("course.toml"), SUBFOLDERS_SETTING).unwrap();
        for course in [site.path(), &site.path().join("content")] {
            assert!(CourseFolder::read(course).unwrap().signs().unwrap().contains(tool), "{sign}");
        }
    }
    assert_starts(&diagnostics(&[("config.toml", ""), ("a.md", "A")]), &[]);
}

#[test]
fn only_files_that_the_site_lacks_are_listed_as_new() {
    let mut files = vec![("a.md", "![](a.svg)"), ("a.svg", SVG), ("b.svg", SVG)];
    let earlier = serde_json::to_string(&read(folder(&files).path()).syllabus()).unwrap();
    let site = folder(&[(
        "index.html",
        &format!(r#"<script type="application/json" id="course">{earlier}</script>"#),
    )]);
    assert_eq!(read(folder(&files).path()).additions(site.path()), "");
    files.push(("b.md", "![](b.svg)"));
    let expected = "Published for the first time (2):\n  b.md: #/lesson/b\n  b.svg: a picture\n";
    assert_eq!(read(folder(&files).path()).additions(site.path()), expected);
}

#[test]
fn site_within_the_course_folder_is_not_part_of_the_course() {
    let course = folder(&[SUBFOLDERS, ("a.md", "A"), ("public/own.md", "Own")]);
    let files = [("index.html", "<title></title>"), ("lectures/paxos.md", "# Paxos")];
    let page: Site = files.into_iter().map(|(name, text)| (name, text.as_bytes())).collect();
    let site = page.with_offline_cache().unwrap();
    for name in ["dist", "public"] {
        site.write(&course.path().join(name)).unwrap();
    }
    assert_eq!(read(course.path()).paths, ["a.md", "course.toml", "public/own.md"]);
}

/// Permissions do not stop root, but a path that is too long does.
#[cfg(target_os = "linux")]
#[test]
fn file_whose_path_is_too_long_is_named() {
    let deep = format!("{}/", "x".repeat(200)).repeat(12);
    let course = folder(&[(&format!("a/{deep}a.txt"), ""), (&format!("b/{deep}b.md"), "B"), SUBFOLDERS]);
    fs::rename(course.path().join("b"), course.path().join(format!("a/{deep}b"))).unwrap();
    let message = read(course.path()).diagnostics[0].to_string();
    assert!(message.contains("b.md") && message.contains("cannot be read"), "{message}");
}

#[test]
fn lesson_marked_as_private_is_withheld_with_or_without_subfolders() {
    let cases = [
        ("draft: true", ""),
        ("private: yes", ""),
        ("publish: false", ""),
        ("published: false", ""),
        ("summary: S", "exclude: [exam.md]"),
    ];
    for (entry, jekyll) in cases {
        let exam = LESSON.replace("title: T", &format!("title: T\n{entry}"));
        let mut files = vec![("_config.yml", jekyll), ("exam.md", &exam), ("open.md", LESSON)];
        assert_eq!(read(folder(&files).path()).syllabus.order, ["open"], "{entry}");

        files.push(SUBFOLDERS);
        assert_eq!(read(folder(&files).path()).syllabus.order, ["open"], "{entry}");
    }
}

#[test]
fn tools_configured_in_a_subfolder_decide_about_its_files() {
    let (course, _) = publish(&[
        ("a.md", "# A"),
        ("book/book.toml", ""),
        ("book/src/SUMMARY.md", "- [B](b.md)"),
        ("book/src/b.md", "```rust\n# SECRET\n```\n\n```c,hidelines=!!\n!!SECRET\n```"),
        ("book/src/draft.md", "SECRET"),
        ("site/_config.yml", "exclude: [a, keys]"),
        ("site/a.md", "SECRET"),
        ("site/c.md", "![](keys/d.svg)"),
        ("site/keys/d.svg", SVG),
        ("vault/.obsidian/templates.json", r#"{"folder": "t"}"#),
        ("vault/t/a.md", "SECRET"),
        ("vault/two.md", "# Two"),
    ]);
    assert_eq!(course.order, ["a", "book-src-b", "site-c", "vault-two"]);
    assert!(course.addresses.is_empty());
}

#[test]
fn notes_outside_a_jekyll_site_are_published_only_on_request() {
    for config in [("docs/_config.yml", ""), ("_config.yml", "source: docs")] {
        let settings = ("course.toml", "subfolders = true\norder = ['more']");
        let files = [settings, config, ("docs/a.md", "A"), ("exams/b.md", "SECRET"), ("more/c.md", "C")];
        assert_eq!(read(folder(&files).path()).syllabus.order, ["more-c", "docs-a"]);
    }
}

#[test]
fn files_that_git_ignores_are_left_out() {
    let repository = folder(&[
        (".git/info/exclude", "mine.md"),
        (".gitignore", "*.key.md\nscratch/\n/course/lab\n/build"),
        ("build/a.md", "# A"),
        ("course/course.toml", SUBFOLDERS_SETTING),
        ("course/.gitignore", "!open.key.md\n!scratch/a.md\n*.svg"),
        ("course/a.key.md", "SECRET"),
        ("course/mine.md", "SECRET"),
        ("course/open.key.md", "![](a.svg)"),
        ("course/a.svg", SVG),
        ("course/scratch/a.md", "SECRET"),
        ("course/lab/whole.rhai", "// SECRET"),
    ]);
    let course = read(&repository.path().join("course"));
    assert_eq!(course.syllabus.order, ["open-key"]);
    assert!(course.pictures.is_empty());
    assert_eq!(
        course
            .diagnostics
            .iter()
            .filter(|diagnostic| diagnostic.to_string().contains("Git ignores it"))
            .count(),
        5
    );
    // An ignored folder can still be published by name.
    assert_eq!(read(&repository.path().join("build")).syllabus.order, ["a"]);
}

#[cfg(unix)]
#[test]
fn links_that_leave_the_folder_are_left_out() {
    let parent = folder(&[
        ("private/a.md", "SECRET"),
        ("private/whole.rhai", "// SECRET"),
        ("course/course.toml", SUBFOLDERS_SETTING),
        ("course/week.txt", "# Week"),
    ]);
    let course = parent.path().join("course");
    for (link, target) in
        [("a.md", "../private/a.md"), ("lab", "../private"), ("gone.md", "nothing"), ("week.md", "week.txt")]
    {
        std::os::unix::fs::symlink(target, course.join(link)).unwrap();
    }
    let course = read(&course);
    assert_eq!(course.syllabus.order, ["week"]);
    assert_eq!(course.diagnostics.iter().filter_map(Diagnostic::reason_left_out).count(), 4);
}

#[cfg(unix)]
#[test]
fn link_does_not_publish_a_private_file_of_the_course() {
    let links = [
        ("a.md", "exam/key.md"),
        ("b.md", "a.md"),
        ("c.md", "_key.md"),
        ("d.md", ".trash/key.md"),
        ("e.md", "_posts/2999-01-01-key.md"),
        ("map.svg", "exam/key.svg"),
        ("lab", "exam"),
    ];
    let folder = folder(&[
        SUBFOLDERS,
        ("_config.yml", "exclude: [exam]"),
        ("week.md", "# Week\n\n![](map.svg) ![](lab/key.svg)"),
        ("exam/key.md", "# SECRET"),
        ("exam/key.svg", SVG),
        ("exam/whole.rhai", "// SECRET"),
        ("_key.md", "# SECRET"),
        (".trash/key.md", "# SECRET"),
        ("_posts/2999-01-01-key.md", "# SECRET"),
    ]);
    for (link, target) in links {
        std::os::unix::fs::symlink(target, folder.path().join(link)).unwrap();
    }
    let course = read(folder.path());
    assert_eq!(course.syllabus.order, ["week"]);
    let names_link = |diagnostic: &&Diagnostic| diagnostic.to_string().contains("replace the link by a copy");
    assert_eq!(
        course.diagnostics.iter().filter(names_link).count(),
        8,
        "five notes, two pictures and the lab"
    );
}

#[test]
fn privacy_flags_are_read_as_yaml() {
    for flag in ["published: off", "published: false #later", "draft: !!bool true", "<<: {private: yes}"] {
        let (course, _) = publish(&[("a.md", &format!("---\n{flag}\n---\nSECRET"))]);
        assert_eq!(course.order, [] as [std::string::String; 0]);
    }
}

#[test]
fn note_in_another_encoding_is_left_out_but_a_lesson_is_an_error() {
    let folder = folder(&[("a.md", "# A")]);
    fs::write(folder.path().join("b.md"), b"# B\n\ncaf\xe9").unwrap();
    let course = read(folder.path());
    assert_eq!(course.syllabus.order, ["a"]);
    assert!(course.diagnostics[0].to_string().contains("b.md: warning: Not published"));
    fs::write(folder.path().join("b.md"), [LESSON.as_bytes(), b"caf\xe9"].concat()).unwrap();
    assert_eq!(CourseFolder::read(folder.path()).unwrap().error_count(), 1);
}

#[test]
fn note_whose_keys_mean_something_else_here_is_published_with_a_warning() {
    for keys in ["protocol: TCP\nservers: [web1, web2]", "deck: SECRET", "terms: [a, b]"] {
        let (course, found) = publish(&[("a.md", &format!("---\ntitle: Lab\n{keys}\n---\nText."))]);
        assert_article(&course, "a", &["<h1>Lab</h1>", "Text."]);
        assert!(matches!(&found[..], [only] if only.contains("published as a plain note")), "{found:?}");
    }
    let lesson = diagnostics(&[("a.md", "---\nprotocol: TCP\n---\n```run\nheal\n```")]);
    assert!(matches!(&lesson[..], [only] if !only.contains("warning")), "{lesson:?}");
}

#[test]
fn nested_site_and_front_matter_keep_their_secrets_and_nothing_else() {
    let code = "---\ndescription: Intro <!-- SECRET -->\n---\n{% highlight c %}\nprintf(\"%d%% of %d%%\");\n{% endhighlight %}\n";
    let folder = folder(&[
        SUBFOLDERS,
        ("web/_config.yml", "source: src\nexclude: [\"{a,b}.md\"]"),
        ("web/exam.md", "# SECRET"),
        ("web/src/a.md", "# SECRET"),
        ("web/src/code.md", code),
    ]);
    let course = read(folder.path());
    assert!(course.files.len() == 1 && course.files[0].source.contains("%d%% of %d%%"), "{:?}", course.files);
}
