//! Parsing the Markdown in lessons, and the positions of its errors.

use crate::common::seeds;
use paxoscope::lesson::{Block, Inline, Item, LessonError, Rank, parse};
use proptest::prelude::*;

const HEAD: &str = "---\ntitle: T\nsummary: S\nproposers: A wants foo from 8\nacceptors: top\n---\n";

/// A regular expression for words and inline markup.
const INLINES: &str = "(a|b c|é|\u{2083}|→|—|1|8,A| |  |\\.|,|\\(|\\)|\\*|\\*\\*|\\*\\*\\*|_|__|`|``|` | `|\\[|\\]|!|\\]\\(https://x\\.y\\)|\\]\\(#a\\(b\\)\\)|\\]\\(|#a|\\]\\( #a \\)|\\]\\(javascript:a\\)|<https://x\\.y>|<3|<n,v>|</i>|\\\\|\\\\\\*|\n|  \n|\\\\\n)";

/// A regular expression for block markers and the text after them.
const BLOCKS: &str = "(> |>|- |-|\\* |\\+ |1\\. |2\\. |3\\) | |  |   |    |```|````|~~~|```text|## |# |##|a|\\*b\\*|`c`|\n|\n\n|\n  |\n    |\n> |\n- |\n1\\. |===|---|\\* \\* \\*)";

fn random_text(alphabet: &'static str, length: usize) -> impl Strategy<Value = String> {
    prop::collection::vec(alphabet, 0..length).prop_map(|tokens| tokens.concat())
}

/// Returns the content of a body that consists of one paragraph.
fn paragraph(body: &str) -> Vec<Inline> {
    let items = parse_body(body).expect(body);
    let [Item::Prose(Block::Paragraph(content))] = &items[..] else { panic!("{body}\n{items:?}") };
    content.clone()
}

#[test]
fn tables_subheadings_and_rules_are_blocks() {
    let block = |body| match &parse_body(body).expect(body)[..] {
        [Item::Prose(block)] => block.clone(),
        items => panic!("{body}\n{items:?}"),
    };
    for (body, text) in [("| a | b |\n|---|:-:|\n| 1 | 2 |\n", "a b 1 2 "), ("a | b\n--|--\n", "a b ")] {
        assert!(matches!(block(body), Block::Table(_)) && block(body).plain() == text, "{body}");
    }
    assert_eq!(block("a\n===\n"), Block::Heading(Rank::Major, paragraph("a")));
    assert_eq!(block("### b\n"), Block::Heading(Rank::Normal, paragraph("b")));
    assert_eq!([block("- - -\n"), block("***\n")], [Block::Rule, Block::Rule]);
}

#[test]
fn only_a_top_level_heading_starts_a_part() {
    assert_eq!(parse("t", &format!("{HEAD}a\nb\n---\n")).expect("valid").parts[0].title, "a b");
    let quote = Block::Quote(vec![Block::Heading(Rank::Normal, paragraph("a"))]);
    assert_eq!(parse_body("> ## a\n"), Ok(vec![Item::Prose(quote)]));
}

#[test]
fn indented_text_is_code() {
    let blocks = vec![Block::Paragraph(paragraph("a")), Block::Code("code\n".to_owned())];
    assert_eq!(parse_body("a\n\n    code\n"), Ok(blocks.iter().cloned().map(Item::Prose).collect()));
    assert_eq!(parse_body("- a\n\n      code\n"), Ok(vec![Item::Prose(Block::List(None, vec![blocks]))]));
}

#[test]
fn images_and_relative_links_are_links() {
    for (body, to) in [("![b](https://x.y/z.png)", "https://x.y/z.png"), ("[b](/c)", "/c")] {
        assert_eq!(paragraph(body), [Inline::Link { to: to.to_owned(), text: paragraph("b") }]);
    }
}

#[test]
fn comments_are_hidden_and_other_html_is_text() {
    assert_eq!(parse_body("<!-- a\n\nb -->\n"), Ok(Vec::new()));
    assert_eq!(Inline::plain(&paragraph("a <b\nc> d\n")).replace('\n', " "), "a <b c> d");
    let quote = Block::Quote(vec![Block::Paragraph(vec![Inline::Text("a b <hr/>".to_owned())])]);
    assert_eq!(parse_body("> a\nb <hr/>\n"), Ok(vec![Item::Prose(quote)]));
    let question = parse_body("```ask\nWhy?\n- a <i>\n+ b\n= c\n```\n").expect("valid");
    assert!(format!("{question:?}").contains("Text(\"a <i>\")"), "{question:?}");
}

#[test]
fn unrecognised_markup_stays_text() {
    let texts = [
        "a & b &; &x c;",
        "n <m, m > k",
        "<n,v> and <8,A> and <3",
        "~a~ [[1, 2], [3]] [ ] [^1] [a] [a][b] ![a]",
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
        "<script>alert(1)</script>",
        "Hello <u>you</u>",
        "[x](javascript:alert(1))",
        "a <ftp://x.y>",
    ];
    for text in texts {
        let expected = Item::Prose(Block::Paragraph(vec![Inline::Text(text.to_owned())]));
        assert_eq!(parse_body(text), Ok(vec![expected]), "{text}");
    }
}

fn parse_body(body: &str) -> Result<Vec<Item>, LessonError> {
    parse("t", &format!("{HEAD}## P\n\n{body}")).map(|mut lesson| lesson.parts.remove(0).items)
}

#[test]
fn blocks_and_inlines_nest() {
    let text = |text: &str| Inline::Text(text.to_owned());
    let link = Inline::Link { to: "#x".to_owned(), text: vec![Inline::Code("c".to_owned())] };
    let first = Block::Paragraph(vec![Inline::Emphasis(vec![text("a")]), text(" & "), link]);
    let second = Block::Quote(vec![Block::Code("d\n".to_owned())]);
    let list = Block::List(Some(2), vec![vec![first], vec![second]]);
    assert_eq!(parse_body("2. *a*\n&amp; [`c`](#x)\n3. > ```\n   > d\n"), Ok(vec![Item::Prose(list)]));
}

#[test]
fn nesting_is_limited() {
    for mark in ["> ", "- ", "1. "] {
        assert!(parse_body(&format!("{}a\n", mark.repeat(8))).is_ok(), "{mark}");
        for depth in [9, 30_000] {
            let tree = format!("{:?}", parse_body(&format!("{}a\n", mark.repeat(depth))).expect(mark));
            assert_eq!(tree.matches("Quote(").count() + tree.matches("List(").count(), 9, "{mark}");
            assert!(tree.contains(&format!("{}a", mark.repeat(depth - 9))), "deeper levels are text: {mark}");
        }
    }
}

#[test]
fn long_run_of_unmatched_marks_stays_text() {
    for mark in ["*a ", "a* ", "*a_ ", "[", "[a](", "![", "<", "&a"] {
        let text = mark.repeat(99_000 / mark.len());
        let paragraph = Block::Paragraph(vec![Inline::Text(text.trim().to_owned())]);
        assert!(parse_body(&text) == Ok(vec![Item::Prose(paragraph)]), "{mark}");
    }
}

proptest! {
    #![proptest_config(seeds::proptest(3000))]

    #[test]
    fn errors_point_into_the_body_and_script_links_are_dropped(blocks in random_text(BLOCKS, 12), inlines in random_text(INLINES, 12)) {
        let body = blocks + &inlines;
        match parse_body(&body) {
            Ok(items) => {
                let items = format!("{items:?}");
                prop_assert!(!items.contains("to: \"javascript"));
            }
            Err(error) => prop_assert!((9..=9 + body.lines().count()).contains(&error.line), "{}", error),
        }
    }
}
