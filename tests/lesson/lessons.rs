//! The built-in lessons and the documentation's examples: their expectations, stops and reports.

use paxoscope::lesson::{
    Block, Catalogue, Deck, Inline, Item, SceneKind, decks, examine, lesson_sources, library, parse, report,
    run, scenes,
};
use std::collections::BTreeSet;

#[test]
fn built_in_lessons_pass() {
    let report = report::check(&lesson_sources());
    assert_eq!(report.text, "178 lessons, 6853 steps, 2823 expectations: all hold");
    assert!(report.holds);
}

/// Each line of `lessons.txt` has a slug and the numbers of parts, steps and expectations. The steps of a deck's
/// examples are the rows of its tables.
#[test]
fn built_in_lessons_match_their_golden_sizes() {
    let sizes = |lesson: &std::rc::Rc<paxoscope::lesson::Lesson>| {
        let run = run(lesson).expect("the lesson passes");
        format!("{} {} {} {}\n", lesson.slug, lesson.parts.len(), run.events.len(), run.expectations)
    };
    let found: String = library().iter().map(sizes).collect();
    assert_eq!(found, include_str!("lessons.txt"), "{found}");
}

#[test]
fn index_matches_the_parsed_lessons() {
    let deck_of = |lesson: &paxoscope::lesson::Lesson| lesson.deck.map_or("none", |deck| deck.key);
    let lessons = library();
    let parsed: Vec<_> = lessons
        .iter()
        .map(|lesson| (lesson.slug.as_str(), lesson.title.as_str(), lesson.summary.as_str(), deck_of(lesson)))
        .collect();
    let listed: Vec<_> = Catalogue::default()
        .lessons()
        .map(|entry| (entry.slug, entry.title, entry.summary, entry.deck))
        .collect();
    assert_eq!(listed, parsed);
}

#[test]
fn index_finds_every_lesson() {
    for (slug, _) in lesson_sources() {
        let entry = Catalogue::default().find(slug).expect("an index entry");
        assert_eq!(entry.slug, slug);
    }
    assert_eq!(Catalogue::default().find("nowhere"), None);
}

/// A part has at most a dozen events: enough for a round with five servers, and few enough to explain in one go.
#[test]
fn lesson_parts_are_short() {
    let mut long = Vec::new();
    for lesson in library().iter() {
        let run = run(lesson).expect("the lesson passes");
        for part in 0..lesson.parts.len() {
            let stops = run.stops.iter().filter(|stop| stop.part == part).count();
            if !(1..=13).contains(&stops) {
                long.push(format!("{} {part}: {stops} stops", lesson.slug));
            }
        }
    }
    assert_eq!(long, Vec::<String>::new());
}

#[test]
fn stops_cover_every_part_event_and_item() {
    for lesson in library().iter() {
        let run = run(lesson).expect("the lesson passes");
        for pair in run.stops.windows(2) {
            let is_arrival = pair[1].part == pair[0].part + 1 && pair[1].events == pair[0].events;
            let is_event = pair[1].part == pair[0].part
                && pair[1].events > pair[0].events
                && pair[1].items >= pair[0].items;
            assert!(is_arrival || is_event, "{}: {pair:?}", lesson.slug);
        }
        for (index, part) in lesson.parts.iter().enumerate() {
            let last = run.stops.iter().rfind(|stop| stop.part == index);
            assert_eq!(last.map(|stop| stop.items), Some(part.items.len()), "{}", part.title);
        }
    }
}

#[test]
fn prose_is_shown_once_the_events_before_it_have_happened() {
    let lesson = parse(
        "t",
        &with_front_matter(
            "## One\n\nbefore\n\n```run\nA prepares 8\ndrop prepare A -> top\n```\n\nafter\n\n## Two\n\nslide\n",
        ),
    );
    let run = run(&lesson.expect("a valid lesson")).expect("the lesson passes");
    let stops: Vec<_> = run.stops.iter().map(|stop| (stop.part, stop.events, stop.items)).collect();
    assert_eq!(stops, [(0, 0, 1), (0, 1, 2), (0, 2, 3), (1, 2, 1)]);
}

#[test]
fn question_is_decided_after_the_first_event_or_at_the_answer_command() {
    let verdict = |answer: &str| {
        let choices =
            "- top {top: promised = (8,A)}\n- no {one}:\n  A {chosen = none; rule prepare at A}\n- nobody";
        let script = format!("A prepares 8\ndeliver prepare A -> top\n{answer}");
        let body = format!("## P\n```ask\nWho?\n{choices}\n= So.\n```\n```run\n{script}```\n");
        let lesson = parse("t", &with_front_matter(&body)).expect("a valid lesson");
        let Item::Ask(question) = &lesson.parts[0].items[0] else { panic!("a question") };
        assert_eq!(Inline::plain(&question.choices[1].text), "no {one}: A");
        let run = run(&lesson).unwrap_or_else(|error| panic!("{error}"));
        run.verdict(0, 0).map(|verdict| (verdict.choice, verdict.events))
    };
    assert_eq!(verdict(""), Some((1, 1)));
    assert_eq!(verdict("answer\n"), Some((0, 2)));
}

#[test]
fn prose_becomes_plain_data() {
    let lesson = parse("t", &with_front_matter("Hi *you*.\n\n- a\n- `b`\n\n## P\n\n[x](https://y.z) & <3\n"));
    let lesson = lesson.expect("a valid lesson");
    let text = |text: &str| Inline::Text(text.to_owned());
    let emphasis = Inline::Emphasis(vec![text("you")]);
    let list = vec![
        vec![Block::Paragraph(vec![text("a")])],
        vec![Block::Paragraph(vec![Inline::Code("b".to_owned())])],
    ];
    assert_eq!(
        lesson.intro,
        [Block::Paragraph(vec![text("Hi "), emphasis, text(".")]), Block::List(None, list)]
    );
    let link = Inline::Link { to: "https://y.z".to_owned(), text: vec![text("x")] };
    let paragraph = Block::Paragraph(vec![link, text(" & <3")]);
    assert_eq!(lesson.parts[0].items, [Item::Prose(paragraph)]);
}

#[test]
fn decks_list_their_scenes() {
    let sizes: Vec<_> = decks().iter().map(|deck| (deck.key, deck.scenes().count())).collect();
    let golden = [("marshall", 10), ("meling", 95), ("helwer", 19), ("krishnamurthy", 21), ("javed", 9)];
    assert_eq!(sizes, golden);
    let ids: Vec<&str> = decks().iter().flat_map(Deck::scenes).collect();
    assert_eq!(ids, scenes().iter().map(|scene| scene.id).collect::<Vec<_>>());
    let concepts = scenes().iter().filter(|scene| scene.kind == SceneKind::Concept).count();
    assert_eq!(concepts, 47);
    assert_eq!(ids.into_iter().collect::<BTreeSet<_>>().len(), 154);
}

#[test]
fn coverage_report_locates_every_scene() {
    let report = report::coverage();
    let lines: Vec<&str> = report.text.lines().collect();
    assert_eq!(lines.len(), 155);
    assert_eq!(
        lines[1],
        "R2  two-phase-commit, steps 2–8; two-phase-twin, steps 1–5; paxos-commit, steps 1–3, 5–6: 60 expectations"
    );
    assert_eq!(lines[5], "R6  agents, steps 4–7: 15 expectations");
    assert_eq!(lines[8], "R-ex2  two-proposers, steps 1–16: 54 expectations");
    assert_eq!(lines[154], "covered 154 of 154 scenes");
    assert!(report.holds);
}

#[test]
fn documentation_examples_pass() {
    let fenced = include_str!("../../docs/reference/lessons.md").split("````lesson\n").skip(1);
    let fenced = fenced.map(|text| text.split_once("````").expect("a closing fence").0);
    let files = crate::common::source::files(&["examples/lessons"], &[".md"]);
    let examples: Vec<&str> = fenced.chain(files.iter().map(|file| file.text.as_str())).collect();
    assert_eq!(examples.len(), 14);
    for source in examples {
        let lesson = parse("example", source).unwrap_or_else(|error| panic!("{error}\n{source}"));
        assert_eq!(examine(&lesson).1, [], "{source}");
    }
}

#[test]
fn report_names_the_file_and_position_of_each_failure() {
    let bad = with_front_matter(
        "## P\n```run\nexpect top: promised = 3\nexpect chosen = foo\nA prepares 8\nexpect top: down\n```\n",
    );
    let report = report::check(&[("bad.md", &bad)]);
    assert!(!report.holds);
    assert_eq!(
        report.text,
        "bad.md:10:13: expected top: promised = 3, found promised = none\n\
         bad.md:11:8: expected chosen = foo, found chosen = none\n\
         bad.md:13:8: expected top: down, found top: up\n\
         1 lesson, 1 step, 3 expectations: 3 failures"
    );
}

/// Prepends seven lines of valid front matter to `body`.
fn with_front_matter(body: &str) -> String {
    let head = "---\ntitle: T\nsummary: S\nproposers: A wants foo from 8; B from 9\nacceptors: top mid bot\nlearners: l1\n---\n";
    format!("{head}{body}")
}
