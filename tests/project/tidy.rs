//! Tidiness rules for the source tree. Clippy checks the length of functions.

use crate::common::source::{File, code_and_literals, files, literals, repository};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};

fn rust() -> Vec<File> {
    files(&["src", "crates", "tests", "cli", "xtask", "benches"], &[".rs"])
}

fn assert_none(violations: &[String]) {
    assert!(violations.is_empty(), "{violations:#?}");
}

#[test]
fn every_module_has_a_doc_comment() {
    let is_undocumented = |file: &File| !file.text.starts_with("//! ");
    let undocumented = rust().into_iter().filter(is_undocumented).map(|file| file.path);
    assert_none(&undocumented.collect::<Vec<_>>());
}

#[test]
fn no_todo_or_debug_markers_remain() {
    let marks = [
        concat!("TO", "DO"),
        concat!("FIX", "ME"),
        concat!("X", "XX"),
        concat!("dbg", "!("),
        concat!("to", "do!("),
        concat!("unimple", "mented!("),
    ];
    let mut violations = Vec::new();
    let places = [
        "src",
        "crates",
        "tests",
        "cli",
        "xtask",
        "benches",
        "examples",
        "static",
        "index.html",
        "README.md",
        "ARCHITECTURE.md",
    ];
    for file in files(&places, &[".rs", ".html", ".css", ".ftl", ".md", ".txt", ".toml"]) {
        for (number, line) in (1..).zip(file.text.lines()) {
            if marks.iter().any(|mark| line.contains(mark)) {
                violations.push(format!("{}:{number}: {line}", file.path));
            }
        }
    }
    assert_none(&violations);
}

#[test]
fn links_in_the_manual_lead_to_files_and_headings() {
    let mut violations = Vec::new();
    for file in files(&["README.md", "ARCHITECTURE.md", "docs"], &[".md"]) {
        for event in Parser::new(&file.text) {
            if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event
                && !dest_url.contains(':')
                && !resolves(&file.path, &dest_url)
            {
                violations.push(format!("{}: {dest_url}", file.path));
            }
        }
    }
    assert_none(&violations);
    assert!(!resolves("README.md", "ARCHITECTURE.md#no-such-heading"));
}

/// An interactive zsh, the shell of macOS, passes a pasted comment to the command as arguments.
#[test]
fn shell_blocks_have_no_comments() {
    let mut violations = Vec::new();
    for file in files(&["README.md", "ARCHITECTURE.md", "docs", "static", "cli"], &[".md"]) {
        violations
            .extend(shell_comments(&file.text).into_iter().map(|line| format!("{}: {line}", file.path)));
    }
    assert_none(&violations);
    assert_eq!(shell_comments("```sh\nls # all\nopen a#b\n```\n# Title"), ["ls # all"]);
}

fn shell_comments(markdown: &str) -> Vec<String> {
    let mut comments = Vec::new();
    let mut is_shell = false;
    for event in Parser::new(markdown) {
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                is_shell = ["sh", "bash", "zsh", "shell", "console"].contains(&&*language);
            }
            Event::Text(code) if is_shell => {
                let has_comment = |line: &&str| line.split_whitespace().any(|word| word.starts_with('#'));
                comments.extend(code.lines().filter(has_comment).map(str::to_owned));
            }
            _ => is_shell = false,
        }
    }
    comments
}

fn resolves(page: &str, link: &str) -> bool {
    let page = repository().join(page);
    let (path, fragment) = link.split_once('#').unwrap_or((link, ""));
    let target = if path.is_empty() { page } else { page.with_file_name(path) };
    if fragment.is_empty() {
        return target.exists();
    }
    let text = std::fs::read_to_string(target).unwrap_or_default();
    text.lines().filter(|line| line.starts_with('#')).any(|heading| anchor(heading) == fragment)
}

/// Returns a heading's anchor on GitHub.
fn anchor(heading: &str) -> String {
    let kept: String = heading.chars().filter(|&c| c.is_alphanumeric() || " -_".contains(c)).collect();
    kept.trim().to_lowercase().replace(' ', "-")
}

/// The only file that may define colours.
const TOKENS: &str = "static/styles/tokens.css";

#[test]
fn colours_are_defined_only_in_the_tokens() {
    let mut violations = Vec::new();
    for file in files(&["static/styles"], &[".css"]) {
        if file.path != TOKENS {
            report_colours(&file.path, &file.text, &mut violations);
        }
    }
    for file in files(&["src", "crates"], &[".rs"]) {
        for literal in literals(&file.text) {
            report_colours(&file.path, literal, &mut violations);
        }
    }
    assert_none(&violations);
}

fn report_colours(path: &str, text: &str, violations: &mut Vec<String>) {
    for line in text.lines().filter(|line| has_colour(line)) {
        violations.push(format!("{path}: {}", line.trim()));
    }
}

fn has_colour(line: &str) -> bool {
    let functions = ["rgb(", "rgba(", "hsl(", "hsla(", "hwb(", "lab(", "lch(", "oklab(", "oklch("];
    let is_hex = |(at, _): (usize, &str)| {
        let rest = &line[at + 1..];
        let word = rest.find(|c: char| !c.is_alphanumeric() && c != '-' && c != '_');
        let word = &rest[..word.unwrap_or(rest.len())];
        [3, 4, 6, 8].contains(&word.len()) && word.chars().all(|c| c.is_ascii_hexdigit())
    };
    // `&#8217;` is a character, not a colour.
    functions.iter().any(|function| crate::common::source::has_word(line, function))
        || line.match_indices('#').any(|hit| is_hex(hit) && !line[..hit.0].ends_with('&'))
}

#[test]
fn colours_are_recognised() {
    let colours =
        ["color: #fff;", "fill=\"#5b4bc4\"", "a { background: rgb(0 0 0 / 50%) }", "x: oklch(1 2 3)"];
    assert!(colours.iter().all(|line| has_colour(line)));
    let others = ["#main-part { }", "<a href=\"#/lesson\">", "&#8217;", "var(--accent)", "slab(1)", "#1"];
    for line in others {
        assert!(!has_colour(line), "{line}");
    }
}

#[test]
fn hashed_collections_are_not_used() {
    let names = [concat!("Hash", "Map"), concat!("Hash", "Set")];
    let mut violations = Vec::new();
    for file in rust() {
        let code = code_and_literals(&file.text);
        let found = names.iter().filter(|name| crate::common::source::has_word(&code, name));
        violations.extend(found.map(|name| format!("{}: {name}", file.path)));
    }
    assert_none(&violations);
}

#[test]
fn theme_colours_match_the_tokens() {
    use paxoscope::picture::{Palette, Theme};
    for (name, theme) in [("light", Theme::Light), ("dark", Theme::Dark)] {
        let tag = format!("{name})\" content=\"{}\"", Palette::new(theme).colour("panel"));
        assert!(include_str!("../../index.html").contains(&tag), "{tag}");
    }
}

#[test]
fn nodes_and_values_never_share_a_colour() {
    let tokens = &files(&[TOKENS], &[".css"])[0].text;
    // A colour that is the same in both themes is written once.
    let colours = |prefix: &str, is_dark: bool| -> Vec<[u8; 3]> {
        let colour = |line: &str| {
            let start = if is_dark { line.rfind('#') } else { line.find('#') }.expect("a colour") + 1;
            [0, 2, 4].map(|at| u8::from_str_radix(&line[start + at..][..2], 16).expect("hexadecimal"))
        };
        tokens.lines().filter(|line| line.trim_start().starts_with(prefix)).map(colour).collect()
    };
    for is_dark in [false, true] {
        let (nodes, values) = (colours("--own-", is_dark), colours("--val-", is_dark));
        assert_eq!((nodes.len(), values.len()), (9, 12));
        for (node, value) in nodes.iter().flat_map(|node| values.iter().map(move |value| (node, value))) {
            let distance: u32 = (0..3).map(|channel| u32::from(node[channel].abs_diff(value[channel]))).sum();
            assert!(distance >= 60, "{node:02x?} and {value:02x?}");
        }
    }
}
