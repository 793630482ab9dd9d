//! Lesson files in the styles that authors use, and scenarios as courses state them.

use crate::common::source::files;
use paxoscope::lesson::{Block, Inline, Item, Lesson, MathStyle, parse, record, run, typeset, warnings};
use paxoscope::share::{Run, decode_text, parse_file, parse_link, write_file, write_link};
use paxoscope::sim::{Event, History};

const REFERENCE: &str = include_str!("../cases/files/reference.md");
const GIVEN: &str = include_str!("../cases/scenarios/given-state.md");

fn events(source: &str) -> Result<Vec<Event>, String> {
    parse("", source).and_then(|lesson| run(&lesson)).map(|run| run.events).map_err(|error| error.to_string())
}

fn changed(old: &str, new: &str) -> String {
    assert!(REFERENCE.contains(old), "{old}");
    REFERENCE.replace(old, new)
}

fn with_prose(prose: &str) -> Lesson {
    parse("", &changed("Some prose.", prose)).unwrap()
}

fn prose(source: &str) -> Vec<Block> {
    let items = with_prose(source).parts.remove(0).items.into_iter();
    items.filter_map(|item| if let Item::Prose(block) = item { Some(block) } else { None }).collect()
}

#[test]
fn samples_play_like_the_reference() {
    let samples = files(&["tests/cases/files"], &[".md"]);
    assert!(samples.len() > 40);
    for file in samples {
        match file.path.rsplit('/').next().unwrap() {
            "head-proposers-comma.md" => assert!(warnings(&file.text)[0].message.contains("\";\"")),
            "value-none.md" => assert!(events(&file.text).unwrap_err().contains("write chosen = \"none\"")),
            name => {
                assert_eq!(events(&file.text).expect(name)[1..], events(REFERENCE).unwrap()[1..], "{name}");
            }
        }
    }
    for (old, new) in [
        ("acceptors: top mid bot", "acceptors:\n- top\n- mid # the middle\n- bot"),
        ("proposers: A wants foo from 8", "proposers:\n  A: foo\nauthor:\n  name: x\n  tags: [a]"),
        ("summary: A proposer", "summary: >\n  A proposer"),
        ("\nacceptors", "\n    acceptors"),
        ("\n", "\r"),
        ("## A asks", "# A asks"),
        ("A prepares 8", "A SENDS P1A 8 to all #first"),
        ("prepare A -> top, mid", "1a A to top and mid"),
        ("promise top, mid -> A", "Ready top mid => A"),
        ("expect chosen = foo", "Expect Chosen = \"foo\"\nEXPECT top: Accepted = (8.A, foo)"),
    ] {
        assert_eq!(events(&changed(old, new)), events(REFERENCE), "{new}");
    }
}

#[test]
fn titles_are_yaml_unless_that_would_change_a_released_meaning() {
    let title = |text| parse("", &changed("One vote", text)).unwrap().title;
    assert_eq!(["\"Lecture # 3\"", "'It''s' # c"].map(title), ["Lecture # 3", "It's"]);
    for text in ["Paxos: one vote", "Attempt #3", "[draft] x", "*Paxos*", "\"Ready\" and go", "null", "1.10"]
    {
        assert_eq!(title(text), text);
    }
}

#[test]
fn unknown_keys_warn_and_suggest() {
    let found = warnings(&changed("summary", "lerners: L\nsummary"));
    assert_eq!((found.len(), found[0].line), (1, 3));
    assert!(found[0].message.ends_with("Did you mean \"learners\"?"));
}

#[test]
fn html_money_and_unsafe_links_stay_text() {
    for text in [
        "n<m and m>k",
        "<script>alert(1)</script>",
        "$10–$20",
        "[a](javascript:x)",
        "[a](markup:Math)",
        "![a](data:x)",
    ] {
        assert_eq!(prose(text), [Block::Paragraph(vec![Inline::Text(text.to_owned())])]);
    }
    assert_eq!(prose("<!-- hidden -->\n\na<!-- b -->c"), prose("ac"));
    assert_eq!(prose("![Quorums](q.png)"), prose("[Quorums](q.png)"));
    assert!(prose(&("> ".repeat(5_000) + "deep"))[0].plain().contains("deep"));
}

#[test]
fn formulas_and_footnotes_become_elements() {
    let formula = |tex: &str, style| [Block::Paragraph(vec![Inline::Math(tex.to_owned(), style)])];
    assert_eq!(prose("$v^* + n^*$"), formula("v^* + n^*", MathStyle::Inline));
    assert_eq!(prose("$$\nn = 2f\n+ 1\n$$")[0].plain().trim(), "n = 2f\n+ 1");
    assert_eq!(prose("$$n$$"), formula("n", MathStyle::Display));
    let footnote = prose("[^a]: Note\n\nText[^A]").pop().expect("a block");
    assert_eq!((matches!(footnote, Block::Footnote(_)), footnote.plain().trim()), (true, "1  Note"));
}

/// Returns every sequence of four tokens.
fn sequences(tokens: &[&str]) -> Vec<String> {
    (0..4).fold(vec![String::new()], |all, _| {
        all.iter().flat_map(|text| tokens.iter().map(move |it| format!("{text}{it}"))).collect()
    })
}

#[test]
fn prose_is_never_refused() {
    for text in sequences(&["$", "$$", "\n", "1é", "> ", "- ", "[^a]", ":", "|-|", "<b>", "    "]) {
        assert!(
            matches!(with_prose(&text).parts.last().unwrap().items.last(), Some(Item::Run(_))),
            "{text:?}"
        );
    }
}

#[test]
fn half_typed_formulas_are_well_formed_or_left_alone() {
    let tokens = [
        "{",
        "}",
        "^",
        "_",
        "<",
        "&",
        "é",
        "'",
        "\\",
        "\\frac",
        "\\sqrt",
        "\\left(",
        "\\right)",
        "\\text",
        "\\not",
        "\\bf ",
        "\\begin{cases}",
        "\\end{cases}",
        "\\hat",
        "\\sin",
    ];
    let bad: Vec<_> = sequences(&tokens)
        .into_iter()
        .filter(|tex| std::panic::catch_unwind(|| typeset(tex, MathStyle::Inline)).is_err())
        .collect();
    assert!(bad.is_empty(), "{} {:?}", bad.len(), bad.iter().step_by(bad.len() / 40 + 1).collect::<Vec<_>>());
    for tex in ["n < m > k \\& \\text{ <b> }", "\\lfloor n/2 \\rfloor \\neq \\{\\}", "a \\not< b"] {
        roxmltree::Document::parse(&typeset(tex, MathStyle::Inline).expect(tex)).expect(tex);
    }
}

#[test]
fn utf16_with_its_mark_is_decoded_and_other_encodings_are_refused() {
    assert_eq!(decode_text("\u{feff}---\nGrüße".as_bytes()).unwrap(), "---\nGrüße");
    for order in [u16::to_le_bytes, u16::to_be_bytes] {
        let decoded = |text: &str| decode_text(&text.encode_utf16().flat_map(order).collect::<Vec<u8>>());
        assert_eq!(decoded("\u{feff}---\nGrüße").unwrap(), "---\nGrüße");
        assert!(decoded("---\nHello").unwrap_err().to_string().contains("save as UTF-8"));
    }
    let error = decode_text(b"---\nGr\xfc\xdfe").unwrap_err();
    assert!(error.line == 2 && error.to_string().contains("save as UTF-8"));
}

#[test]
fn scenarios_pass_and_survive_links_files_and_recording() {
    let scenarios = files(&["tests/cases/scenarios"], &[".md"]);
    assert_eq!(scenarios.len(), 10);
    for file in scenarios {
        let (lesson, played) =
            (parse("", &file.text).expect(&file.path), events(&file.text).expect(&file.path));
        let mut history = History::new(lesson.setup.clone());
        for event in &played {
            history.act(event).unwrap();
        }
        let run = Run::of_line(&history, lesson.terms, None);
        assert_eq!(parse_link(&write_link(&run).unwrap()).unwrap(), run);
        assert_eq!(parse_file(&write_file(&run)).unwrap(), run);
        let recorded = record("T", &history, lesson.terms).unwrap();
        assert_eq!((parse("", &recorded).unwrap().setup, events(&recorded)), (lesson.setup, Ok(played)));
    }
}

#[test]
fn lesson_opens_in_its_given_state() {
    let played = run(&parse("", GIVEN).unwrap()).unwrap();
    assert_eq!((played.stops.len(), played.stops[0].events), (7, played.events.len() - 6));
}

#[test]
fn wrong_and_ambiguous_lines_name_their_cause() {
    let unreachable = include_str!("../cases/scenarios/unreachable-state.md");
    let servers = include_str!("../cases/scenarios/server-in-both-roles.md");
    for (source, cause) in [
        (GIVEN.replace("(10, A)", "(12, A)"), "vote of A1 is impossible"),
        (GIVEN.replace("given A1", "crash A1\ngiven A1"), "before the lesson's first step"),
        (GIVEN.replace("numbers: plain", ""), "numbers: plain"),
        (unreachable.replace("(3, z)", "(3, x)"), "steps that leads there"),
        (servers.replace("prepares 3.4", "prepares 3.1"), "another proposer"),
        (changed("sends accept", "sends accept to A"), "not among the receivers"),
        (changed("sends accept", "sends accept to top"), "accept"),
    ] {
        let error = events(&source).unwrap_err();
        assert!(error.contains(cause), "{error}");
    }
}
