//! The lesson editor: recording, typing, dropping files and sharing links.

use app::{
    AppState, AuthorAction, Jump, Navigation, Page, Playback, Problem, Progress, Route, Section, Transfer,
    merge_drafts,
};
use paxoscope::lesson::{Block, Inline, Item};
use paxoscope::share::{OWN_LINK, parse_own_link, write_own_link};
use std::rc::Rc;

const SMALL: &str = "---\ntitle: Mine\nsummary: s\nproposers: A wants foo from 8\nacceptors: top mid bot\n---\n\n\
    ## One\n\nAsk.\n\n```run\nA prepares 8\ndeliver prepare A -> top\n```\n";

fn opened(hash: &str) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(hash.parse::<Route>().expect(hash)));
    state
}

fn write(state: &mut AppState, action: AuthorAction) {
    state.handle(action);
}

fn lesson(state: &AppState) -> &app::LessonPage {
    match &state.page {
        Page::Lesson(page) => page,
        other => panic!("not a lesson: {other:?}"),
    }
}

#[test]
fn recorded_run_opens_as_a_lesson_in_the_editor() {
    let mut state = opened("#/sandbox");
    (0..9).for_each(|_| state.handle(Playback::Step));
    let events: Vec<_> = state.session().expect("a run").history.events().cloned().collect();
    write(&mut state, AuthorAction::Record(Rc::from("My own run")));
    assert_eq!(state.problem, None);
    assert_eq!(lesson(&state).played.lesson.title, "My own run");
    assert_eq!(lesson(&state).played.run.events, events);
    assert!(state.is_writing());
    assert_eq!(state.page.route(), "#/lesson/own/0".parse::<Route>().expect("an address"));
    state.handle(Playback::Step);
    assert_eq!(lesson(&state).stop, 1);
}

#[test]
fn edit_replays_the_lesson_and_an_error_keeps_the_last_valid_version() {
    let mut state = opened("#/");
    state.handle(Transfer::Import(Rc::from(SMALL)));
    assert_eq!(lesson(&state).played.run.events.len(), 2);
    write(&mut state, AuthorAction::Toggle);
    state.handle(Jump::Last);
    let stop = lesson(&state).stop;
    let longer = SMALL.replace("-> top", "-> top, mid");
    write(&mut state, AuthorAction::Edit(Rc::from(&*longer)));
    assert_eq!(
        (lesson(&state).played.run.events.len(), lesson(&state).stop),
        (3, stop),
        "the stop is unchanged"
    );
    let broken = SMALL.replace("deliver prepare A -> top", "deliver prepare A -> nobody");
    write(&mut state, AuthorAction::Edit(Rc::from(&*broken)));
    assert!(state.author.mistake.starts_with("14:"), "{}", state.author.mistake);
    assert!(state.author.mistake.contains("nobody"), "{}", state.author.mistake);
    assert_eq!(lesson(&state).played.run.events.len(), 3);
    assert_eq!((&*state.author.source, &state.problem), (&*broken, &None), "the typed text is kept");
    write(&mut state, AuthorAction::Edit(Rc::from(SMALL)));
    assert_eq!((&*state.author.mistake, lesson(&state).played.run.events.len()), ("", 2));
}

#[test]
fn invalid_dropped_lesson_is_reported_and_the_open_lesson_stays() {
    let mut state = opened("#/lesson/duel/4");
    state.handle(Transfer::Import(Rc::from("---\nproposers: A\n---\n")));
    assert!(
        matches!(&state.problem, Some(Problem::Refused(message)) if message.starts_with("1:1: ")),
        "{:?}",
        state.problem
    );
    assert_eq!(lesson(&state).played.lesson.slug, "duel");
}

#[test]
fn lesson_round_trips_through_a_link() {
    let mut state = opened("#/");
    state.handle(Transfer::Import(Rc::from(SMALL)));
    write(&mut state, AuthorAction::Link);
    let link = state.author.link.clone().expect("a link");
    assert!(link.starts_with(OWN_LINK) && link.len() < 220, "{link}");
    let other = opened(&link);
    assert_eq!(lesson(&other).played.lesson.title, "Mine");
    assert!(!other.is_writing(), "a link does not open the editor");
    write(&mut state, AuthorAction::Edit(Rc::from(SMALL.replace("Mine", "Yours"))));
    assert_eq!(state.author.link, None, "an edit invalidates the link");
}

#[test]
fn draft_is_restored_on_the_next_visit() {
    let mut state = AppState::new(Progress::default());
    state.author.kept = Rc::from(SMALL);
    state.handle(Navigation::Go("#/lesson/own/2".parse::<Route>().expect("an address")));
    assert_eq!((lesson(&state).played.lesson.title.as_str(), lesson(&state).stop), ("Mine", 2));
    let state = opened("#/lesson/own/0");
    assert_eq!(state.problem, Some(Problem::NoSuchLesson("own".to_owned())), "there is no stored draft");
}

#[test]
fn damaged_and_oversized_lesson_links_are_refused() {
    for code in ["", "x", "AAAA", "!!!!", "7VzNchu3lqaY"] {
        assert_eq!(parse_own_link(code), None, "{code}");
        let state = opened(&format!("{OWN_LINK}{code}"));
        assert!(state.problem.is_some() || code.is_empty(), "{code}");
        assert!(matches!(state.page, Page::Section(Section::Front)), "{code}");
    }
    let bomb = write_own_link(&"a".repeat(5_000_000)).expect("repetitive text fits in a link");
    assert_eq!(parse_own_link(bomb.trim_start_matches(OWN_LINK)), None);
    let mut state = 1_u64;
    let mut random_char = |_| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        char::from(33 + u8::try_from((state >> 33) % 90).unwrap_or(0))
    };
    let random: String = (0..20_000).map(&mut random_char).collect();
    assert_eq!(write_own_link(&random), None, "too long");
}

#[test]
fn html_and_script_links_in_a_lesson_stay_text() {
    let hostile = SMALL.replace("Ask.", "[x](javascript:alert(1)) & more");
    let mut state = opened("#/");
    state.handle(Transfer::Import(Rc::from(&*hostile)));
    assert_eq!(state.problem, None);
    let text = Inline::Text("[x](javascript:alert(1)) & more".to_owned());
    assert_eq!(lesson(&state).played.lesson.parts[0].items[0], Item::Prose(Block::Paragraph(vec![text])));
    let hostile = SMALL.replace("title: Mine", "title: <img src=x onerror=alert(1)>");
    state.handle(Transfer::Import(Rc::from(&*hostile)));
    assert_eq!(lesson(&state).played.lesson.title, "<img src=x onerror=alert(1)>", "the title is plain text");
}

/// Returns a state with one draft, which has the given title.
fn with_draft(title: &str) -> AppState {
    let mut state = opened("#/");
    state.handle(Transfer::Import(Rc::from(SMALL)));
    write(&mut state, AuthorAction::Edit(Rc::from(SMALL.replace("Mine", title))));
    state
}

fn drafts(state: &AppState) -> Vec<&str> {
    state.author.drafts().map(|(title, _)| title).collect()
}

#[test]
fn draft_survives_opening_other_lessons() {
    let mut state = with_draft("Tea");
    write(&mut state, AuthorAction::Edit(Rc::from(SMALL.replace("Mine", "Green tea"))));
    assert_eq!(drafts(&state), ["Green tea"], "an edit replaces its draft");
    let draft = Rc::clone(&state.author.source);
    for text in ["---\ntitle: x\n---\n", &SMALL.replace("Mine", "A friend's")] {
        state.handle(Transfer::Import(Rc::from(text)));
        assert_eq!(drafts(&state), ["Green tea"]);
    }
    assert_eq!(lesson(&state).played.lesson.title, "A friend's");
    write(&mut state, AuthorAction::Edit(Rc::from(SMALL.replace("Mine", "A friend's, better"))));
    state.handle(Navigation::Go("#/sandbox".parse::<Route>().expect("an address")));
    state.handle(Playback::Step);
    write(&mut state, AuthorAction::Record(Rc::from("Recorded")));
    assert_eq!(drafts(&state), ["Recorded", "A friend's, better", "Green tea"]);
    write(&mut state, AuthorAction::Resume(draft));
    assert_eq!(lesson(&state).played.lesson.title, "Green tea");
    assert_eq!(drafts(&state), ["Green tea", "Recorded", "A friend's, better"]);
    write(&mut state, AuthorAction::Edit(Rc::from("")));
    assert_eq!(drafts(&state), ["Recorded", "A friend's, better"], "an empty draft is deleted");
}

#[test]
fn invalid_draft_is_restored_on_the_next_visit() {
    let mut state = with_draft("Tea");
    let broken = SMALL.replace("-> top", "-> nobody\ndeliver prepare A -> mid");
    write(&mut state, AuthorAction::Edit(Rc::from(&*broken)));
    let address = state.address();
    let mut next = AppState::new(Progress::default());
    next.author.kept = Rc::clone(&state.author.kept);
    next.handle(Navigation::Go(address.parse::<Route>().expect("an address")));
    assert!(next.is_writing() && next.problem.is_none(), "{:?}", next.problem);
    assert_eq!((&*next.author.source, &next.author.mistake), (&*broken, &state.author.mistake));
    assert_eq!(next.address(), "#/lesson/own/0", "an invalid draft has no shareable address");
    let shown = &lesson(&next).played;
    assert_eq!(
        (&*shown.lesson.title, shown.run.events.len()),
        ("Mine", 2),
        "only the invalid line is skipped"
    );
    write(&mut next, AuthorAction::Edit(Rc::from(SMALL)));
    assert_eq!((lesson(&next).played.lesson.title.as_str(), drafts(&next)), ("Mine", vec!["Mine"]));
}

#[test]
fn draft_with_invalid_front_matter_opens_in_the_editor() {
    for (valid, mistake, title) in [
        ("proposers: A", "propsers: A", "…"),
        ("proposers: A", "proposers A", "…"),
        ("summary: s", "summary: s\neager: maybe", "Mine"),
    ] {
        let mut state = opened("#/");
        state.author.kept = Rc::from(SMALL.replace(valid, mistake));
        state.handle(Navigation::Go("#/lesson/own/0".parse::<Route>().expect("an address")));
        assert!(state.is_writing() && !state.author.mistake.is_empty(), "{mistake}: {:?}", state.problem);
        assert_eq!(lesson(&state).played.lesson.title, title, "{mistake}");
    }
}

#[test]
fn draft_with_an_unknown_key_opens_with_a_warning() {
    let mut state = opened("#/");
    state.author.kept = Rc::from(SMALL.replace("summary: s", "summary: s\nsun: s"));
    state.handle(Navigation::Go("#/lesson/own/0".parse::<Route>().expect("an address")));
    assert_eq!(lesson(&state).played.lesson.title, "Mine");
    let warning = "4:1: Unknown front-matter key \"sun\" is ignored";
    assert_eq!(state.problem, Some(Problem::Warning(warning.into())));
}

#[test]
fn custom_lesson_address_opens_in_another_browser() {
    let mut state = with_draft("Tea");
    state.handle(Playback::Step);
    let address = state.address();
    let mut other = opened(&address);
    assert_eq!((lesson(&other).played.lesson.title.as_str(), lesson(&other).stop), ("Tea", 1), "{address}");
    assert_eq!(
        (other.address(), drafts(&other)),
        (address.clone(), vec![]),
        "reading a lesson creates no draft"
    );
    // The browser's Back and Forward buttons move between steps, and return from other pages.
    for hash in [address.trim_end_matches("/1"), "#/", &address] {
        other.handle(Navigation::Arrive(hash.to_owned()));
        assert!(other.requests.waiting().is_empty(), "{hash} needs no worker");
        assert_eq!(other.address(), hash);
    }
}

#[test]
fn sandbox_opened_from_a_custom_lesson_can_be_shared() {
    let mut state = with_draft("Tea");
    state.handle(Playback::Step);
    state.handle(Navigation::Explore);
    let other = opened(&state.address());
    assert_eq!(other.problem, None, "{}", state.address());
    let [here, there] = [&state, &other].map(|state| state.session().expect("a run").history.world().clone());
    assert_eq!(here, there);
    state.handle(Navigation::Return);
    assert_eq!((lesson(&state).stop, state.requests.waiting().len()), (1, 0));
}

/// Only one custom lesson is loaded at a time, so its source, its address and the page must stay consistent.
#[test]
fn returning_to_a_custom_lesson_restores_its_source() {
    let mut state = with_draft("Tea");
    state.handle(Navigation::Explore);
    let sandbox = state.address();
    state.handle(Transfer::Import(Rc::from(SMALL)));
    state.handle(Navigation::Arrive(sandbox));
    state.handle(Navigation::Return);
    assert_eq!(lesson(&state).played.lesson.title, "Tea");
    assert!(state.author.source.contains("Tea"), "{}", state.author.source);
}

#[test]
fn drafts_of_several_tabs_are_merged() {
    let merge = |here: &str, last: &str, stored: &str| {
        merge_drafts(
            &here.replace(' ', "\u{1e}"),
            &last.replace(' ', "\u{1e}"),
            &stored.replace(' ', "\u{1e}"),
        )
        .replace('\u{1e}', " ")
    };
    assert_eq!(merge("tea", "", "tea"), "tea", "no tab changed a draft");
    assert_eq!(merge("tea2 milk", "tea milk", "tea milk"), "tea2 milk", "this tab changed a draft");
    assert_eq!(
        merge("tea2 milk", "tea milk", "tea milk2"),
        "tea2 milk2",
        "each tab changed a different draft"
    );
    assert_eq!(merge("tea2", "tea", "tea3"), "tea2 tea3", "both tabs changed the same draft");
    assert_eq!(merge("", "tea", "tea milk"), "milk", "an empty draft is deleted");
}

#[test]
fn pasted_record_separator_does_not_split_a_draft() {
    assert_eq!(drafts(&with_draft("Green\u{1e}tea")), ["Green tea"]);
}
