//! The reader of Markdown against pulldown-cmark: what lessons understand means the same to both. What lessons refuse
//! is listed, place by place, and whatever they leave out is text.

use crate::common::oracle::{Piece, oracle};
use paxoscope::lesson::{BUILT_IN, Block, Inline, Item, Lesson, LessonError, examine, parse};
use proptest::prelude::*;

const HEAD: &str = "---\ntitle: T\nsummary: S\nproposers: A wants foo from 8\nacceptors: top\n---\n";

/// A lesson with this body, in the pieces that the oracle finds.
fn ours(body: &str) -> Result<Vec<Piece>, LessonError> {
    parse("t", &format!("{HEAD}## P\n\n{body}")).map(|lesson| pieces(&lesson)[1..].to_vec())
}

fn pieces(lesson: &Lesson) -> Vec<Piece> {
    let mut pieces: Vec<Piece> = lesson.intro.iter().cloned().map(Piece::Prose).collect();
    for part in &lesson.parts {
        let scenes =
            if part.scenes.is_empty() { String::new() } else { format!(" {{{}}}", part.scenes.join(", ")) };
        pieces.push(Piece::Heading(format!("{}{scenes}", part.title)));
        pieces.extend(part.items.iter().map(|item| match item {
            Item::Prose(block) => Piece::Prose(block.clone()),
            Item::Run(_) => Piece::Fence("run".to_owned()),
            Item::Ask(_) => Piece::Fence("ask".to_owned()),
            Item::Figure(_) => Piece::Fence("figure".to_owned()),
        }));
    }
    pieces
}

/// Both readers' answers to a body, with the place of an error.
type Answer = Result<Vec<Piece>, (usize, usize, String)>;

fn answers(body: &str) -> (Answer, Answer) {
    let place = |error: LessonError| (error.line, error.column, error.message);
    let source = format!("{HEAD}## P\n\n{body}");
    let theirs = oracle(&source, HEAD.len()).map(|pieces| pieces[1..].to_vec());
    (ours(body).map_err(place), theirs.map_err(place))
}

/// Without spaces in code: there the library keeps the white space that begins a line, which the specification strips.
fn squeezed(mut piece: Piece) -> Piece {
    if let Piece::Prose(block) = &mut piece {
        squeeze_block(block);
    }
    piece
}

fn squeeze_block(block: &mut Block) {
    match block {
        Block::Paragraph(content) => content.iter_mut().for_each(squeeze),
        Block::List(_, items) => items.iter_mut().flatten().for_each(squeeze_block),
        Block::Quote(blocks) => blocks.iter_mut().for_each(squeeze_block),
        Block::Code(_) => {}
    }
}

fn squeeze(inline: &mut Inline) {
    match inline {
        Inline::Text(_) => {}
        Inline::Code(text) => *text = text.replace(' ', ""),
        Inline::Emphasis(content) | Inline::Strong(content) | Inline::Link { text: content, .. } => {
            content.iter_mut().for_each(squeeze);
        }
    }
}

fn agree(body: &str) {
    let (ours, theirs) = answers(body);
    let squeezed = |pieces: Vec<Piece>| pieces.into_iter().map(squeezed).collect::<Vec<_>>();
    let (ours, theirs) = (ours.map(squeezed), theirs.map(squeezed));
    assert_eq!(ours, theirs, "{body:?}\n{body}");
}

/// Where a paragraph has several things wrong with it, each reader may name another one first.
fn agree_but_for_places(body: &str) {
    let (ours, theirs) = answers(body);
    assert_eq!(ours.map_err(|_| ()), theirs.map_err(|_| ()), "{body:?}\n{body}");
}

#[test]
fn the_built_in_lessons_mean_the_same() {
    for (slug, source) in BUILT_IN {
        let head = source[4..].find("---\n").expect("a lesson has a head") + 8;
        let lesson = parse(slug, source).expect("the built-in lessons hold");
        // Notes belong to their part and are no piece of it.
        let mut theirs = oracle(source, head);
        if let Ok(theirs) = &mut theirs {
            theirs.retain(|piece| *piece != Piece::Fence("notes".to_owned()));
        }
        assert_eq!(Ok(pieces(&lesson)), theirs, "{slug}");
    }
}

/// Words, and everything that is a mark within a paragraph.
const INLINES: &str = "(a|b c|é|\u{2083}|→|—|1|8,A| |  |\\.|,|\\(|\\)|\\*|\\*\\*|\\*\\*\\*|_|__|`|``|` | `|\\[|\\]|!|\\]\\(https://x\\.y\\)|\\]\\(#a\\(b\\)\\)|\\]\\(|#a|\\]\\( #a \\)|\\]\\(javascript:a\\)|<https://x\\.y>|<3|<n,v>|</i>|\\\\|\\\\\\*|\n|  \n|\\\\\n)";

/// What a line may begin with, and what may follow.
const BLOCKS: &str = "(> |>|- |-|\\* |\\+ |1\\. |2\\. |3\\) | |  |   |    |```|````|~~~|```text|## |# |##|a|\\*b\\*|`c`|\n|\n\n|\n  |\n    |\n> |\n- |\n1\\. |===|---|\\* \\* \\*)";

fn soup(alphabet: &'static str, length: usize) -> impl Strategy<Value = String> {
    prop::collection::vec(alphabet, 0..length).prop_map(|tokens| tokens.concat())
}

/// Blocks as an author writes them, one inside the other.
fn written() -> impl Strategy<Value = String> {
    let words = prop::collection::vec(
        "[a-z]{1,6}|\\*[a-z]+\\*|\\*\\*[a-z _]+z\\*\\*|`[a-z *]+`|\\[[a-z]+\\]\\(#[a-z]+\\)|\n",
        1..12,
    );
    let paragraph = words.prop_map(|words| format!("a {}\n", words.join(" ").replace("\n ", "\n").trim()));
    let code = ("```|~~~~|```text", "([a-z#*> -]{0,12}\n){0,3}")
        .prop_map(|(fence, text)| format!("{fence}\n{text}{}\n", fence.trim_end_matches("text")));
    prop_oneof![3 => paragraph, 1 => code].prop_recursive(4, 24, 4, |inner| {
        let blocks = || prop::collection::vec(inner.clone(), 1..4);
        let apart = |blocks: Vec<String>| blocks.join("\n");
        let list = |mark: &'static str, gap: &'static str| {
            move |items: Vec<String>| {
                let item = |item: &String| format!("{mark}{}", &indented(item, mark.len())[mark.len()..]);
                items.iter().map(item).collect::<Vec<_>>().join(gap)
            }
        };
        prop_oneof![
            blocks().prop_map(apart),
            blocks().prop_map(list("- ", "")),
            blocks().prop_map(list("+   ", "\n")),
            blocks().prop_map(list("1. ", "")),
            blocks().prop_map(list("12) ", "\n")),
            blocks().prop_map(move |blocks| {
                apart(blocks).lines().fold(String::new(), |text, line| text + "> " + line + "\n")
            }),
        ]
    })
}

fn indented(text: &str, width: usize) -> String {
    let line = |line: &str| if line.is_empty() { "\n".to_owned() } else { format!("{:width$}{line}\n", "") };
    text.lines().map(line).collect()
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
    refuses("a\n\n    code\n", "3:5", "something else");
    refuses("- a\n\n      code\n", "3:7", "something else");
    refuses("| a | b |\n|---|:-:|\n| 1 | 2 |\n", "2:1", "something else");
    refuses("a | b\n--|--\n", "2:1", "something else");
    refuses("a\nb\n---\n", "1:1", "begins with \"##\"");
    refuses("a\n===\n", "1:1", "begins with \"##\"");
    refuses("a\n\n### b\n", "3:1", "begins with \"##\"");
    refuses("> ## a\n", "1:3", "something else");
    refuses("a\n\n- - -\n", "3:1", "something else");
    refuses("see [it][1]\n\n[1]: https://x.y\n", "3:1", "something else");
    refuses("a ![b](https://x.y/z.png)\n", "1:3", "something else");
    refuses("a [b](https://x.y \"c\")\n", "1:3", "something else");
    refuses("a [b](<https://x.y>)\n", "1:3", "something else");
    refuses("a [b](/c)\n", "1:3", "not to \"/c\"");
    refuses("a <ftp://x.y>\n", "1:3", "not to \"ftp://x.y\"");
    refuses("- é\n  b&nbsp;c\n", "2:4", "HTML");
    refuses("a &#8594; b\n", "1:3", "HTML");
    refuses("> a\nb <br/>\n", "2:3", "HTML");
    refuses("<!-- a\n\nb -->\n", "1:1", "HTML");
    refuses("a <b\nc> d\n", "1:3", "HTML");
}

#[test]
fn nesting_has_its_limit() {
    let emphasis = |depth: usize| format!("{}b{}\n", "*a ".repeat(depth), "*".repeat(depth));
    for (fits, is_too_deep) in [("", 8), ("> ", 7), ("> - ", 6)].map(|(start, depth)| {
        (format!("{start}{}", emphasis(depth)), format!("{start}{}", emphasis(depth + 1)))
    }) {
        assert!(ours(&fits).is_ok(), "{fits}");
        assert!(ours(&is_too_deep).is_err(), "{is_too_deep}");
        agree(&fits);
        agree(&is_too_deep);
    }
    for mark in ["> ", "- ", "1. "] {
        agree(&format!("{}a\n", mark.repeat(8)));
        agree(&format!("{}a\n", mark.repeat(9)));
        agree(&format!("{}```\n", mark.repeat(10)));
    }
    refuses(&format!("{}b\n", "> ".repeat(9)), "1:19", "too deeply");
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
    ];
    for text in texts {
        let expected = Piece::Prose(Block::Paragraph(vec![Inline::Text(text.to_owned())]));
        assert_eq!(ours(text), Ok(vec![expected]), "{text}");
    }
}

#[test]
fn a_long_text_of_marks_is_read_in_time() {
    let marks = [
        "*a ",
        "a* ",
        "*a_ ",
        "*a* ",
        "**_a",
        "[",
        "[a](",
        "[a](#b) ",
        "![",
        "<",
        "<a ",
        "&a",
        "`a``",
        "\\`",
        "a\n",
        "> \n",
        "- \n",
        "- a\n",
        "a\n\n",
        "## a\n",
        "```\n",
        "[a](b\\(",
        "~~~run\n~~~\n",
        "***a** ",
        "_*a",
        "[*a](#b)*",
    ];
    for mark in marks {
        // Whatever the answer is. Reading that took time that grows with the square of the length would be noticed.
        let _ = ours(&mark.repeat(99_000 / mark.len()));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(1000) })]

    #[test]
    fn what_an_author_writes_means_the_same(body in written()) {
        let (ours, theirs) = answers(&body);
        prop_assert!(ours.is_ok(), "{:?}\n{}", ours, body);
        prop_assert_eq!(ours, theirs, "{}", body);
    }

    #[test]
    fn inline_content_means_the_same(body in soup(INLINES, 24)) {
        // The library drops the break of a line before the bracket that ends a link's text; the specification doesn't.
        let lines = body.lines().map(|line| line.trim_start_matches(' ')).filter(|line| !line.is_empty());
        let body = lines.collect::<Vec<_>>().join("\n").replace("\n]", "]");
        // Lessons refuse this.
        let body = body.replace("](<", "](");
        agree_but_for_places(&format!("a{body}\n"));
    }

    #[test]
    fn blocks_mean_the_same(body in soup(BLOCKS, 16)) {
        agree(&format!("{body}\n"));
    }

    #[test]
    fn a_paragraph_of_a_question_means_the_same(text in soup(INLINES, 12)) {
        let text = format!("a{}", text.replace(['\n', '='], " "));
        let body = format!("```ask\n{text}\n- no\n+ yes\n= so\n```\n");
        let asked = match parse("t", &format!("{HEAD}## P\n\n{body}")).map(|lesson| lesson.parts[0].items.clone()) {
            Ok(items) => match &items[..] {
                [Item::Ask(question)] => Ok(vec![Piece::Prose(Block::Paragraph(question.text.clone()))]),
                _ => Ok(Vec::new()),
            },
            Err(_) => Err(()),
        };
        prop_assert_eq!(asked, ours(&text).map_err(|_| ()));
    }

    #[test]
    fn any_text_is_survived(text in "(\\PC|[\\x00-\\x20`#*_<>(){}\\[\\]!&;\\\\~|.0-9=+-]){0,80}") {
        if let Ok(lesson) = parse("t", &format!("{HEAD}## P\n\n{text}")) {
            examine(&lesson);
        }
    }
}
