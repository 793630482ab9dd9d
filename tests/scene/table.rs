//! Tests that the table form of the stage lists every node with its fields and every message with its actions.

use app::{AppState, Jump, Navigation, Progress, Route, TimeTab, ViewChange};
use paxoscope::lesson::Catalogue;
use paxoscope::scene::{Verb, table};

fn opened(hash: &str, progress: Progress) -> AppState {
    let mut state = AppState::new(progress);
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    assert_eq!(state.problem, None, "{hash}");
    state
}

#[test]
fn table_uses_the_lessons_terms() {
    let mut state = opened("#/lesson/two-proposers/13", Progress::default());
    state.handle(app::LayoutChange::ToggleTerms);
    let session = state.session().expect("a run");
    let table = table(&session.view());
    let titles: Vec<&str> = table.groups.iter().map(|group| group.title.as_str()).collect();
    assert_eq!(titles, ["proposers", "acceptors"]);
    assert_eq!(table.groups[1].fields, ["highest proposed", "highest accepted"]);
    assert_eq!(table.groups[1].nodes.len(), 3);
    let verbs =
        |line: &paxoscope::scene::MessageLine| line.offers.iter().map(|offer| offer.verb).collect::<Vec<_>>();
    assert_ne!(table.messages, []);
    for line in &table.messages {
        assert_eq!(
            verbs(line),
            [Verb::Deliver, Verb::Drop, Verb::Duplicate, Verb::Hold],
            "{}",
            line.description
        );
    }
}

/// At the end of every lesson, the table accounts for every node and message, and has a value for every field.
#[test]
fn table_is_complete_for_every_lesson() {
    let mut state = opened("#/", Progress::default());
    for entry in Catalogue::default().lessons() {
        state.handle(Navigation::Go(Route::Lesson { slug: entry.slug.to_owned(), stop: 0 }));
        state.handle(Jump::Last);
        let session = state.session().expect("a run");
        let (view, world) = (session.view(), session.history.world());
        let table = table(&view);
        let nodes: Vec<_> =
            table.groups.iter().flat_map(|group| group.nodes.iter().map(move |node| (group, node))).collect();
        assert_eq!(nodes.len(), world.setup().nodes().count(), "{}", entry.slug);
        assert_eq!(table.messages.len() + table.hidden, world.in_flight().len(), "{}", entry.slug);
        for (group, node) in nodes {
            assert_eq!(group.fields.len(), node.cells.len(), "{}: {}", entry.slug, node.name);
            assert!(!node.offers.is_empty(), "{}: {}", entry.slug, node.name);
        }
    }
}

#[test]
fn table_mode_opens_the_journal_and_persists() {
    let mut state = opened("#/sandbox", Progress::default());
    assert_eq!(state.time.tab, TimeTab::Diagram);
    state.handle(ViewChange::ToggleTable);
    assert_eq!((state.progress.reads_tables, state.time.tab), (true, TimeTab::Log));
    let kept = Progress::from_text(&state.progress.to_text()).expect("saved progress parses");
    assert_eq!(opened("#/sandbox", kept).time.tab, TimeTab::Log);
    state.handle(ViewChange::ToggleTable);
    assert_eq!((state.progress.reads_tables, state.time.tab), (false, TimeTab::Diagram));
}
