//! The search.

use app::{AppState, Navigation, Page, Progress, Route};
use paxoscope::lesson::{Catalogue, Item, SceneKind, scenes};
use paxoscope::text::in_language;

fn addresses(query: &str) -> Vec<String> {
    app::search(Catalogue::default(), query).iter().map(|entry| entry.route.to_string()).collect()
}

/// Returns the queries that lack a fitting answer among their first three results. Each line has a query, a tab, and the
/// slugs of the answers that fit.
fn misses(cases: &str) -> Vec<String> {
    let miss = |line: &str| {
        let (query, slugs) = line.split_once('\t').expect("two columns");
        let found = addresses(query);
        let fits = |address: &String| slugs.split(' ').any(|slug| *address == format!("#/questions/{slug}"));
        (!found.iter().take(3).any(fits))
            .then(|| format!("{query} [{slugs}]: {:?}", &found[..found.len().min(3)]))
    };
    cases.lines().filter_map(miss).collect()
}

#[test]
fn questions_in_learners_words_find_their_answers() {
    for (language, cases) in
        [("en", include_str!("../cases/questions.en.tsv")), ("de", include_str!("../cases/questions.de.tsv"))]
    {
        let missed = in_language(language, || misses(cases));
        assert!(missed.len() * 20 <= cases.lines().count(), "{missed:#?}");
    }
}

#[test]
fn synonyms_inflections_typing_errors_and_unfinished_words_find_the_same() {
    for [typed, standard] in [
        ["what is a proposal number", "what is a ballot"],
        ["Dueling PROPOSERS", "duelling proposer"],
        ["why a majoirty", "why a quorum"],
        ["reconfigurat", "reconfiguration"],
    ] {
        assert_ne!(addresses(standard), [""; 0]);
        assert_eq!(addresses(typed), addresses(standard), "{typed}");
    }
}

#[test]
fn search_finds_lessons_decks_starting_points_and_pages() {
    for (query, address) in [
        ("3PC termination", "#/lesson/three-phase-termination/"),
        ("marshall", "#/deck/marshall"),
        ("nine acceptors split", "#/start/partition-3-3-3"),
        ("slides", "#/lectures"),
        ("cheat sheet", "rules"),
        ("introduction", "#/lecture/paxos-in-30-minutes"),
        ("paxos", "#/"),
    ] {
        assert!(
            addresses(query).iter().any(|found| found.contains(address)),
            "{query}: {:?}",
            addresses(query)
        );
    }
}

#[test]
fn nonsense_finds_nothing() {
    for query in ["zebra", "best pizza in town", "?!", &"ü".repeat(100_000), "\0"] {
        assert_eq!(addresses(query), [""; 0]);
    }
}

#[test]
fn hit_opens_at_the_step_that_shows_its_quote() {
    let mut later_steps = 0;
    for (language, query) in
        [("en", "scout commander"), ("en", "induction"), ("en", "heartbeat"), ("de", "Induktion")]
    {
        in_language(language, || {
            for hit in app::search(Catalogue::default(), query) {
                let (Route::Lesson { stop, .. }, Some(quote)) =
                    (&hit.route, hit.summary.strip_prefix(['“', '„']))
                else {
                    continue;
                };
                let mut state = AppState::new(Progress::default());
                state.handle(Navigation::Go(hit.route.clone()));
                let Page::Lesson(page) = &state.page else { panic!("{} does not open", hit.route) };
                let shown = &page.played.lesson.parts[page.at().part].items[..page.at().items];
                let prose = shown
                    .iter()
                    .filter_map(|it| if let Item::Prose(block) = it { Some(block) } else { None });
                let mut blocks = page.played.lesson.intro.iter().filter(|_| *stop == 0).chain(prose);
                assert!(blocks.any(|block| quote.starts_with(&block.plain())), "{}: {quote}", hit.route);
                later_steps += usize::from(*stop > 0);
            }
        });
    }
    assert!(later_steps >= 8, "{later_steps}");
}

#[test]
fn lesson_is_found_by_the_id_of_each_scene_that_it_covers() {
    for scene in scenes().iter().filter(|scene| scene.kind == SceneKind::Executable) {
        let lessons = app::search_lessons(Catalogue::default(), scene.id);
        assert!(lessons.iter().any(|lesson| lesson.scenes().any(|id| id == scene.id)), "{}", scene.id);
    }
}
