//! Markdown in lessons: what it becomes, and where errors point.

use crate::common::seeds;
use paxoscope::lesson::{Block, Inline, Item, LessonError, parse};
use proptest::prelude::*;

const HEAD: &str = "---\ntitle: T\nsummary: S\nproposers: A wants foo from 8\nacceptors: top\n---\n";

/// Words, and everything that is a mark within a paragraph.
const INLINES: &str = "(a|b c|é|\u{2083}|→|—|1|8,A| |  |\\.|,|\\(|\\)|\\*|\\*\\*|\\*\\*\\*|_|__|`|``|` | `|\\[|\\]|!|\\]\\(https://x\\.y\\)|\\]\\(#a\\(b\\)\\)|\\]\\(|#a|\\]\\( #a \\)|\\]\\(javascript:a\\)|<https://x\\.y>|<3|<n,v>|</i>|\\\\|\\\\\\*|\n|  \n|\\\\\n)";

/// What a line may begin with, and what may follow.
const BLOCKS: &str = "(> |>|- |-|\\* |\\+ |1\\. |2\\. |3\\) | |  |   |    |```|````|~~~|```text|## |# |##|a|\\*b\\*|`c`|\n|\n\n|\n  |\n    |\n> |\n- |\n1\\. |===|---|\\* \\* \\*)";

fn soup(alphabet: &'static str, length: usize) -> impl Strategy<Value = String> {
    prop::collection::vec(alphabet, 0..length).prop_map(|tokens| tokens.concat())
}

/// Checks that a body is refused at this place of it, `line:column`, with a message that contains these words.
fn refuses(body: &str, place: &str, words: &str) {
    let error = ours(body).expect_err(body);
    let head = HEAD.lines().count() + 2;
    assert_eq!(format!("{}:{}", error.line - head, error.column), place, "{body}\n{error}");
    assert!(error.message.contains(words), "{body}\n{error}");
}

#[test]
fn what_lessons_leave_out_is_refused_where_it_stands() {
    refuses("a\n\n    code\n", "3:5", "Unsupported Markdown");
    refuses("- a\n\n      code\n", "3:7", "Unsupported Markdown");
    refuses("| a | b |\n|---|:-:|\n| 1 | 2 |\n", "1:1", "Unsupported Markdown");
    refuses("a | b\n--|--\n", "1:1", "Unsupported Markdown");
    refuses("a\nb\n---\n", "1:1", "Only \"##\" headings");
    refuses("a\n===\n", "1:1", "Only \"##\" headings");
    refuses("a\n\n### b\n", "3:1", "Only \"##\" headings");
    refuses("> ## a\n", "1:3", "Unsupported Markdown");
    refuses("a\n\n- - -\n", "3:1", "Unsupported Markdown");
    refuses("a ![b](https://x.y/z.png)\n", "1:3", "Unsupported Markdown");
    refuses("a [b](/c)\n", "1:3", "Invalid link \"/c\"");
    refuses("a <ftp://x.y>\n", "1:3", "Invalid link \"ftp://x.y\"");
    refuses("> a\nb <br/>\n", "2:3", "HTML");
    refuses("<!-- a\n\nb -->\n", "1:1", "HTML");
    refuses("a <b\nc> d\n", "1:3", "HTML");
}

#[test]
fn the_rest_is_text() {
    let texts = [
        "a & b &; &x c;",
        "n <m, m > k",
        "<n,v> and <8,A> and <3",
        "~~a~~ [ ] [^1] [a] [a][b] ![a]",
        "| a | b |",
        "##a",
        "#1",
        "a * b _ c",
        "snake_case_name",
        "2 * 3*",
        "1.5",
        "https://x.y",
        "a](b",
        "[a](b c)",
        "`a",
        ":-)",
        "<8@A>",
    ];
    for text in texts {
        let expected = Item::Prose(Block::Paragraph(vec![Inline::Text(text.to_owned())]));
        assert_eq!(ours(text), Ok(vec![expected]), "{text}");
    }
}

fn ours(body: &str) -> Result<Vec<Item>, LessonError> {
    parse("t", &format!("{HEAD}## P\n\n{body}")).map(|mut lesson| lesson.parts.remove(0).items)
}

#[test]
fn blocks_and_inlines_nest() {
    let text = |text: &str| Inline::Text(text.to_owned());
    let link = Inline::Link { to: "#x".to_owned(), text: vec![Inline::Code("c".to_owned())] };
    let first = Block::Paragraph(vec![Inline::Emphasis(vec![text("a")]), text(" & "), link]);
    let second = Block::Quote(vec![Block::Code("d\n".to_owned())]);
    let list = Block::List(Some(2), vec![vec![first], vec![second]]);
    assert_eq!(ours("2. *a*\n&amp; [`c`](#x)\n3. > ```\n   > d\n"), Ok(vec![Item::Prose(list)]));
}

#[test]
fn nesting_is_limited() {
    for mark in ["> ", "- ", "1. "] {
        assert!(ours(&format!("{}a\n", mark.repeat(8))).is_ok(), "{mark}");
        for depth in [9, 30_000] {
            let error = ours(&format!("{}a\n", mark.repeat(depth))).expect_err(mark);
            assert!(error.message.contains("too deeply"), "{error}");
        }
    }
}

#[test]
fn a_long_run_of_unmatched_marks_stays_text() {
    for mark in ["*a ", "a* ", "*a_ ", "[", "[a](", "![", "<", "&a"] {
        let text = mark.repeat(99_000 / mark.len());
        let paragraph = Block::Paragraph(vec![Inline::Text(text.trim().to_owned())]);
        assert!(ours(&text) == Ok(vec![Item::Prose(paragraph)]), "{mark}");
    }
}

proptest! {
    #![proptest_config(seeds::proptest(3000))]

    #[test]
    fn errors_point_into_the_body_and_no_script_link_passes(blocks in soup(BLOCKS, 12), inlines in soup(INLINES, 12)) {
        let body = blocks + &inlines;
        match ours(&body) {
            Ok(items) => {
                let items = format!("{items:?}");
                prop_assert!(!items.contains("to: \"javascript"));
            }
            Err(error) => prop_assert!((9..=9 + body.lines().count()).contains(&error.line), "{}", error),
        }
    }
}
