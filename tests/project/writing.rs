//! The tutorial for authors: its lessons pass, and its mistakes produce exactly the messages printed below them.

use app::Route;
use paxoscope::lesson::{Inline, Item, Lesson, parse, report, warnings};

const TUTORIAL: &str = include_str!("../../docs/publishing.md");

/// Returns the examples whose fence has the tag `mark`, each with the text that follows it.
fn examples(mark: &str) -> Vec<(&'static str, &'static str)> {
    let fence = format!("````{mark}\n");
    let pieces = TUTORIAL.split(&fence).skip(1);
    pieces.map(|piece| piece.split_once("````\n").expect("a closing fence")).collect()
}

#[test]
fn tutorial_lessons_pass() {
    let lessons = examples("lesson");
    assert_eq!(lessons.len(), 2);
    for (source, _) in lessons {
        let report = report::check(&[("tea.md", source)]);
        assert!(report.holds, "{}\n{source}", report.text);
    }
}

#[test]
fn tutorial_mistakes_produce_the_printed_messages() {
    let mistakes = examples("mistake");
    assert_eq!(mistakes.len(), 1);
    for (source, after) in mistakes {
        let report = report::check(&[("tea.md", source)]);
        assert!(!report.holds, "{source}");
        let printed = after.trim_start().strip_prefix("```text\n").and_then(|text| text.split_once("\n```"));
        let mut lines: Vec<String> = warnings(source)
            .iter()
            .map(|it| format!("tea.md:{}:{}: warning: {}", it.line, it.column, it.message))
            .collect();
        lines.push(report.text);
        assert_eq!(printed.map(|(text, _)| text), Some(&*lines.join("\n")), "{source}");
    }
}

/// The last example uses every feature that the tutorial promises.
#[test]
fn complete_example_has_a_question_notes_and_a_linked_run() {
    let (source, _) = *examples("lesson").last().expect("an example");
    let lesson = parse("tea", source).expect("a valid lesson");
    assert!(lesson.parts[0].notes.contains("Ask who knows"));
    let items = || lesson.parts.iter().flat_map(|part| &part.items);
    let asks = |item: &Item| matches!(item, Item::Ask(question) if question.is_computed());
    assert_eq!(items().filter(|item| asks(item)).count(), 1);
    let links = links(&lesson);
    assert_eq!(links.len(), 1);
    let Ok(Route::Run(run)) = links[0].parse::<Route>() else { panic!("{}", links[0]) };
    assert_eq!(run.setup, lesson.setup);
    let world = run.history().expect("the run replays").world().clone();
    let chosen = world.ledger().chosen_values();
    assert_eq!(chosen.iter().map(|value| value.as_str()).collect::<Vec<_>>(), ["coffee"]);
}

/// Returns the targets of the links in a lesson's paragraphs.
fn links(lesson: &Lesson) -> Vec<String> {
    let mut links = Vec::new();
    for item in lesson.parts.iter().flat_map(|part| &part.items) {
        let Item::Prose(paxoscope::lesson::Block::Paragraph(text)) = item else { continue };
        links.extend(text.iter().filter_map(|inline| match inline {
            Inline::Link { to, .. } => Some(to.clone()),
            _ => None,
        }));
    }
    links
}
