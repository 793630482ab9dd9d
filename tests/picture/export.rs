//! Tests that exported pictures are valid XML, keep all their text and escape hostile input.
//!
//! The golden files in `tests/picture/golden/` show one small run. `UPDATE_GOLDENS=1 cargo test picture::` regenerates
//! them. `cargo xtask test --only pictures` tests the output with `pdflatex` and Mermaid.

use crate::common::stage::last;
use crate::common::{ALL, Run, cluster, two};
use paxoscope::lesson::{self, Lesson, library};
use paxoscope::picture::{FONTS, Form, Motif, Palette, STAGE_SIZE, Subject, Theme, Wanted, export, svg};
use paxoscope::scene::diagram::{Diagram, Story};
use paxoscope::scene::{Drawing, Lanes, Medium, Shape, StageLayout, StepGroup, Stretch, View};
use paxoscope::sim::History;
use paxoscope::text::Terms;
use roxmltree::Document;
use std::rc::Rc;

/// Replays a run's events into a history.
fn history(run: &Run) -> History {
    let mut history = History::from_world(paxoscope::sim::World::new(Rc::clone(run.world.setup())));
    for event in &run.events {
        history.act(event).expect("a recorded event replays");
    }
    history
}

/// Replays a lesson's whole run.
fn lesson_history(lesson: &Lesson) -> History {
    let mut history = History::new(Rc::clone(&lesson.setup));
    for event in &lesson::run(lesson).expect("the lesson plays").events {
        history.act(event).expect("a recorded event replays");
    }
    history
}

/// Returns a small run with a loss, a duplicate, a crash, a cut, a choice and messages in flight.
fn small() -> History {
    let mut run = Run::new(two());
    run.play(&["A prepares 1", "twice A>top prepare", "A>top prepare", "top>A promise", "A>mid prepare"]);
    run.play(&[
        "drop A>bot prepare",
        "crash bot",
        "mid>A promise",
        "A accepts?",
        "A>top accept",
        "A>mid accept",
    ]);
    run.play(&[
        "A>bot accept",
        "restart bot",
        "cut B bot",
        "B prepares 2",
        "hold B>mid prepare",
        "top>A accepted",
    ]);
    history(&run)
}

fn picture(history: &History, motif: Motif, form: Form, theme: Theme) -> String {
    let lanes = Lanes::default();
    let subject = Subject { history, terms: Terms::Standard, lanes: &lanes, title: "A small run" };
    export(subject, Wanted { motif, form, theme })
}

fn whole(history: &History) -> Motif {
    Motif::Diagram(Stretch::all(history))
}

fn figure(history: &History, terms: Terms, stretch: Stretch) -> Drawing {
    Diagram::figure(&Story::new(history, terms, &Lanes::default()), stretch).drawing
}

/// Returns the text in a drawing, in order.
fn drawing_texts(drawing: &Drawing) -> Vec<&str> {
    let texts = drawing.parts.iter().filter_map(|part| match &part.shape {
        Shape::Text(_, _, text) => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}

/// Returns the content of an SVG document's text elements, in order.
fn texts<'a>(document: &'a Document<'_>) -> Vec<&'a str> {
    let is_text = |node: &roxmltree::Node<'_, '_>| node.has_tag_name(("http://www.w3.org/2000/svg", "text"));
    document.descendants().filter(is_text).map(|node| node.text().unwrap_or_default()).collect()
}

/// Checks that a drawing's SVG parses in both themes, contains exactly the drawing's text and is self-contained.
fn check(drawing: &Drawing, name: &str) {
    for theme in [Theme::Light, Theme::Dark] {
        let text = svg(drawing, Palette::new(theme), name);
        let document = Document::parse(&text).unwrap_or_else(|why| panic!("{name}: {why}\n{text}"));
        let mut expected: Vec<String> = drawing_texts(drawing).into_iter().map(xml_safe).collect();
        let mut found: Vec<String> = texts(&document).into_iter().map(str::to_owned).collect();
        expected.sort();
        found.sort();
        assert_eq!(found, expected, "{name}");
        assert_self_contained(&document, name);
    }
}

/// Replaces the control characters that XML cannot represent.
fn xml_safe(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { '\u{fffd}' } else { c }).collect()
}

/// Asserts that a picture references no external file, runs no script and contains only drawing elements.
fn assert_self_contained(document: &Document<'_>, name: &str) {
    let known = [
        "svg", "title", "desc", "style", "rect", "g", "text", "line", "polygon", "polyline", "circle", "path",
    ];
    for node in document.descendants().filter(roxmltree::Node::is_element) {
        let element = node.tag_name().name();
        assert!(known.contains(&element), "{name}: <{element}>");
        for attribute in node.attributes() {
            let value = attribute.value();
            assert!(!attribute.name().contains("href") && !attribute.name().starts_with("on"), "{name}");
            assert!(!value.contains("url("), "{name}: {value}");
            assert!(!value.contains("NaN") && !value.contains("inf"), "{name}: {value}");
        }
        if element == "style" {
            let style = node.text().unwrap_or_default().strip_prefix(FONTS).expect("the fonts come first");
            assert!(!style.contains("@import") && !style.contains("url("), "{name}: {style}");
        }
    }
}

#[test]
fn svg_embeds_its_fonts() {
    let faces: Vec<&str> = FONTS.split("@font-face").skip(1).collect();
    assert_eq!(faces.len(), 2);
    let [svg, drawn] =
        [Form::Svg, Form::Drawn].map(|form| picture(&small(), Motif::Stage(9), form, Theme::Light));
    assert_eq!(drawn, svg.replace(FONTS, ""), "SVG for immediate rendering omits the fonts");
    assert!(!drawn.contains("@font-face") && drawn.contains("font-family"));
    for face in faces {
        assert!(face.contains("src:url(data:font/woff2;base64,d09GMg") && face.matches("url(").count() == 1);
    }
}

#[test]
fn every_lesson_exports_valid_and_complete_svg_in_ci() {
    for lesson in library().iter() {
        let mut history = lesson_history(lesson);
        for at in 0..history.line().len() {
            history.seek(at);
            let stage = StageLayout::new(
                &View::of(&history, lesson.terms),
                &StepGroup::last(&history),
                STAGE_SIZE,
                Medium::Screen,
            );
            check(&stage.drawing(), &format!("{} {at}", lesson.slug));
        }
        let end = history.line().len() - 1;
        for stretch in [Stretch::all(&history), Stretch { from: end / 3, to: end / 2 }] {
            check(&figure(&history, lesson.terms, stretch), &format!("{} {stretch:?}", lesson.slug));
        }
    }
}

#[test]
fn stage_picture_shows_every_card_and_message() {
    let mut history = small();
    for at in 0..history.line().len() {
        history.seek(at);
        let stage = last(&history, STAGE_SIZE);
        let drawing = stage.drawing();
        let shown = drawing_texts(&drawing);
        for placed in &stage.nodes {
            assert!(shown.contains(&placed.card.name.as_str()), "{at}: {shown:?}");
        }
        for token in stage.tokens.iter().filter(|token| token.state.is_in_flight() && !token.is_dot) {
            assert!(
                token.label.rows.iter().all(|row| row.text.is_empty() || shown.contains(&row.text.as_str())),
                "{at}: {token:?} in {shown:?}"
            );
        }
    }
}

/// Values that contain XML, Mermaid or LaTeX syntax, or non-ASCII characters.
const HOSTILE: [&str; 5] = ["<script>x()</script>", "\"'&lt;]]>", "x;#35; %%{a", "\\input{x}$^", "中é→"];

#[test]
fn hostile_values_are_escaped() {
    for value in HOSTILE {
        let mut run = Run::new(cluster(&[("A", value)], &["<b", "A2", "A3"], &["&l"]));
        run.play(&["A prepares 1", "A><b prepare", "<b>A promise", "A>A2 prepare", "A2>A promise"]);
        run.play(&["A accepts?", "A><b accept", "A>A2 accept"]);
        let mut history = history(&run);
        for at in 0..history.line().len() {
            history.seek(at);
            check(&last(&history, STAGE_SIZE).drawing(), value);
        }
        let drawing = figure(&history, Terms::Standard, Stretch::all(&history));
        assert!(drawing.parts.iter().any(|part| part.title.contains(value)), "{value}");
        check(&drawing, value);
        let mermaid = picture(&history, whole(&history), Form::Mermaid, Theme::Light);
        for line in mermaid.lines().filter(|line| line.contains("->>")) {
            assert_eq!(line.matches(':').count(), 1, "{line}");
        }
        let tikz = picture(&history, whole(&history), Form::Tikz, Theme::Light);
        assert!(!tikz.contains("\\input{") && !tikz.contains('中'), "{tikz}");
    }
}

#[test]
fn diagram_shows_only_the_selected_range() {
    let history = small();
    let [part, whole] =
        [Stretch { from: 6, to: 10 }, Stretch::all(&history)].map(|it| figure(&history, Terms::Standard, it));
    assert!(part.size.width < whole.size.width && part.parts.len() < whole.parts.len());
}

#[test]
fn themes_differ_in_colours_only() {
    let history = small();
    for form in [Form::Svg, Form::Tikz] {
        let [light, dark] = [Theme::Light, Theme::Dark].map(|theme| {
            let picture = picture(&history, whole(&history), form, theme);
            picture.lines().filter(|line| !line.contains("definecolor")).map(colourless).collect::<String>()
        });
        assert_eq!(light, dark);
    }
    assert_ne!(
        picture(&history, whole(&history), Form::Svg, Theme::Light),
        picture(&history, whole(&history), Form::Svg, Theme::Dark)
    );
}

/// Removes the colours from a line, and normalizes TikZ's name for the dark background.
fn colourless(line: &str) -> String {
    let mut rest = line.replace("paxobg", "paxopanel");
    while let Some(at) = rest.find('#').filter(|at| rest.len() >= at + 7 && !rest[at + 1..].starts_with('w'))
    {
        rest.replace_range(at..at + 7, "");
    }
    rest
}

#[test]
fn pictures_match_golden_files() {
    let history = small();
    let stage = Motif::Stage(history.position());
    for (file, motif, form, theme) in [
        ("stage.svg", stage, Form::Svg, Theme::Light),
        ("diagram.svg", whole(&history), Form::Svg, Theme::Dark),
        ("stage.tex", stage, Form::TikzDocument, Theme::Dark),
        ("diagram.tex", whole(&history), Form::Tikz, Theme::Light),
        ("diagram.mmd", whole(&history), Form::Mermaid, Theme::Light),
    ] {
        let path = format!("{}/picture/golden/{file}", env!("CARGO_MANIFEST_DIR"));
        // The golden files omit the embedded fonts, which never vary.
        let found = picture(&history, motif, form, theme).replace(FONTS, "");
        if std::env::var_os("UPDATE_GOLDENS").is_some() {
            std::fs::write(&path, &found).expect("the golden file is writable");
        }
        let expected = std::fs::read_to_string(&path).unwrap_or_else(|why| panic!("{path}: {why}"));
        assert!(
            found == expected.replace("\r\n", "\n"),
            "{file} has changed; UPDATE_GOLDENS=1 regenerates it"
        );
    }
}

#[test]
fn long_run_stays_within_tex_length_limit() {
    let mut run = Run::new(two());
    run.phase1("A", 1, ALL).phase2("A", ALL);
    let mut history = history(&run);
    for _ in 0..1500 {
        for event in [
            paxoscope::sim::Event::Crash(paxoscope::protocol::NodeId(0)),
            paxoscope::sim::Event::Restart(paxoscope::protocol::NodeId(0)),
        ] {
            history.act(&event).expect("the event is enabled");
        }
    }
    let late = Motif::Diagram(Stretch { from: 2990, to: 3000 });
    let tikz = picture(&history, late, Form::Tikz, Theme::Light);
    let drawn = tikz.lines().filter(|line| !line.contains("definecolor"));
    let numbers = drawn.flat_map(|line| line.split(|c: char| !(c.is_ascii_digit() || c == '.' || c == '-')));
    let most = numbers.filter_map(|number| number.parse::<f32>().ok()).fold(0.0, f32::max);
    assert!(most < 3100.0, "{most}");
}

#[test]
fn drawing_code_avoids_platform_dependent_maths() {
    // These functions may differ in the last digit between platforms, but exports must be identical everywhere.
    let platform_dependent = ["hypot", "powf", "sin", "cos", "tan", "atan2", "exp", "ln", "mul_add"];
    for file in crate::common::source::files(&["crates/scene/src"], &[".rs"]) {
        let code = crate::common::source::code(&file.text);
        for name in platform_dependent {
            assert!(!code.contains(&format!(".{name}(")), "{}: {name}", file.path);
        }
    }
}

#[test]
fn pictures_omit_hidden_nodes() {
    let mut history = small();
    history.seek(12);
    let mut lanes = Lanes::default();
    let setup = Rc::clone(history.world().setup());
    lanes.toggle(&setup, setup.node_named("bot").expect("an acceptor"));
    let subject = Subject { history: &history, terms: Terms::Standard, lanes: &lanes, title: "A small run" };
    for motif in [Motif::Stage(12), whole(&history)] {
        let text = export(subject, Wanted { motif, form: Form::Svg, theme: Theme::Light });
        let document = Document::parse(&text).expect("valid XML");
        let found = texts(&document);
        assert!(found.contains(&"mid") && !found.contains(&"bot"), "{motif:?}: {found:?}");
    }
}
