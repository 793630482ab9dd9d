//! Every language is complete, translated lessons match the originals, and switching the language keeps the run.

use crate::common::cases::case;
use crate::common::source::files;
use app::{
    AppState, LocaleSource, Navigation, Page, Playback, PreferenceChange, PresenterReport, Progress, Quiz,
    Route,
};
use fluent_syntax::ast::{Entry as Piece, Expression, InlineExpression, Pattern, PatternElement};
use paxoscope::lesson::{
    Catalogue, Choice, Entry, Item, Lesson, library, parse, run, start_library, translated_sources,
};
use paxoscope::text::{
    ENGLISH, Language, Met, Piece as Words, Term, code_lines, current_language, grouped, languages, mentions,
    phrase, say, set_language, tenths, terms,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;
use tools::{Reply, WorkerRequest, begin, parse_reply, write_locale};

/// The messages of a language by file, key and deck variant, each with the names of its arguments.
type Messages = BTreeMap<String, BTreeSet<String>>;

fn folder(tag: &str) -> PathBuf {
    crate::common::source::repository().join("static").join("text").join(tag)
}

fn messages(tag: &str) -> Messages {
    let mut messages = Messages::new();
    for place in ["", "rules/code", "rules/experiments", "rules/runs"] {
        for entry in fs::read_dir(folder(tag).join(place)).expect("a folder") {
            let path = entry.expect("a file").path();
            if path.extension().is_none_or(|extension| extension != "ftl")
                || crate::common::source::is_clutter(&path)
            {
                continue;
            }
            let source = fs::read_to_string(&path).expect("text");
            let name = path.file_name().expect("a name").to_string_lossy().into_owned();
            for piece in fluent_syntax::parser::parse(source.as_str()).expect("Fluent").body {
                let Piece::Message(message) = piece else { continue };
                let key = format!("{place}/{name}: {}", message.id.name);
                messages.insert(key.clone(), arguments(&message.value.expect("a text")));
                for own in message.attributes {
                    messages.insert(format!("{key}.{}", own.id.name), arguments(&own.value));
                }
            }
        }
    }
    messages
}

fn arguments(pattern: &Pattern<&str>) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        if let Expression::Inline(InlineExpression::VariableReference { id })
        | Expression::Select { selector: InlineExpression::VariableReference { id }, .. } = expression
        {
            names.insert(id.name.to_owned());
        }
        if let Expression::Select { variants, .. } = expression {
            names.extend(variants.iter().flat_map(|variant| arguments(&variant.value)));
        }
    }
    names
}

#[test]
fn every_language_has_the_same_messages_and_arguments_as_english() {
    let english = messages(ENGLISH);
    assert!(english.len() > 1_000);
    for Language { tag, .. } in languages().skip(1) {
        let other = messages(tag);
        let missing: Vec<&String> = english.keys().filter(|key| !other.contains_key(*key)).collect();
        assert!(missing.is_empty(), "{tag} lacks {missing:#?}");
        let left_over: Vec<&String> = other.keys().filter(|key| !english.contains_key(*key)).collect();
        assert!(left_over.is_empty(), "{tag} has extra messages: {left_over:#?}");
        for (key, names) in &english {
            assert_eq!(&other[key], names, "{tag}, {key}");
        }
    }
}

#[test]
fn every_lesson_and_scenario_has_a_title_in_every_language() {
    for Language { tag, .. } in languages().skip(1) {
        let english: Vec<Entry> =
            Catalogue::default().lessons().chain(Catalogue::default().scenarios()).collect();
        assert!(set_language(tag));
        for (entry, old) in
            Catalogue::default().lessons().chain(Catalogue::default().scenarios()).zip(english)
        {
            let slug = entry.slug;
            assert_eq!(entry.language, tag, "titles.txt has no title for {slug}");
            assert!(!entry.title.is_empty() && !entry.summary.is_empty(), "{slug}");
            assert_ne!(entry.summary, old.summary, "{slug}");
            assert!(
                entry.is_start || old.chapter.is_empty() || entry.chapter != old.chapter,
                "{}",
                old.chapter
            );
        }
        set_language(ENGLISH);
    }
}

#[test]
fn every_line_of_pseudo_code_is_translated() {
    let listings = || code_lines().take_while(|line| !line.starts_with("[tla]"));
    let lines: Vec<&str> = listings().filter(|line| !line.is_empty() && !line.starts_with('[')).collect();
    assert!(lines.len() > 400);
    for Language { tag, .. } in languages().skip(1) {
        assert!(set_language(tag));
        for line in &lines {
            let text = line.split('@').next().unwrap_or_default().trim_end();
            let indent = text.len() - text.trim_start().len();
            let own = phrase(text).unwrap_or_else(|| panic!("code.txt of {tag} lacks \"{}\"", text.trim()));
            assert_eq!(own.len() - own.trim_start().len(), indent, "{own}");
        }
        set_language(ENGLISH);
    }
}

#[test]
fn specification_comments_are_translated() {
    let lines = code_lines().skip_while(|line| !line.starts_with("[tla]")).skip(1);
    let (mut is_comment, mut comments) = (false, Vec::new());
    for line in lines.take_while(|line| !line.starts_with('[')) {
        is_comment |= line.starts_with("(*");
        if is_comment || line.contains("\\*") {
            comments.push(line);
        }
        is_comment &= !line.ends_with("*)");
    }
    assert!(comments.len() > 20);
    for Language { tag, .. } in languages().skip(1) {
        assert!(set_language(tag));
        for line in &comments {
            assert!(phrase(line).is_some(), "code.txt of {tag} lacks \"{line}\"");
        }
        set_language(ENGLISH);
    }
}

fn english(slug: &str) -> Lesson {
    let all = library();
    let starts = start_library();
    let lesson = all.iter().chain(starts.iter()).find(|lesson| lesson.slug == slug);
    Lesson::clone(lesson.unwrap_or_else(|| panic!("{slug} has no English original")))
}

/// Removes the source positions from `Debug` output.
fn without_positions(description: &str) -> String {
    let mut pieces = description.split("Place {");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |text, piece| text + piece.split_once('}').map_or("", |(_, rest)| rest))
}

/// Returns the structure that a translation must preserve, one string per part.
fn skeleton(lesson: &Lesson) -> Vec<String> {
    let item = |item: &Item| match item {
        Item::Prose(_) => "prose".to_owned(),
        Item::Run(lines) => {
            lines.iter().map(|line| without_positions(&format!("{:?}\n", line.order))).collect()
        }
        Item::Figure(figure) => format!("{figure:?}"),
        Item::Task(task) => {
            let dead_ends: Vec<_> = task.dead_ends.iter().map(|it| &it.facts).collect();
            without_positions(&format!("{:?}", (&task.goal, &task.restrictions, task.hints.len(), dead_ends)))
        }
        Item::Ask(question) => {
            let consequence = |choice: &Choice| {
                (!choice.consequence.text.is_empty()).then(|| choice.consequence.trial.clone())
            };
            let choices =
                question.choices.iter().map(|choice| (choice.is_right, &choice.facts, consequence(choice)));
            without_positions(&format!("{:?}", choices.collect::<Vec<_>>()))
        }
    };
    let parts = lesson.parts.iter();
    parts
        .map(|part| {
            let items: String = part.items.iter().map(item).collect();
            format!("{:?}, notes: {}\n{items}", part.scenes, !part.notes.is_empty())
        })
        .collect()
}

#[test]
fn german_is_complete() {
    set_language("de");
    let missing: Vec<&str> = Catalogue::default()
        .lessons()
        .chain(Catalogue::default().scenarios())
        .filter(|entry| entry.text_language != "de")
        .map(|entry| entry.slug)
        .collect();
    assert!(missing.is_empty(), "{missing:?} are in English only");
}

#[test]
fn translated_lessons_match_the_originals() {
    assert!(translated_sources().len() >= 3);
    for (tag, slug, source) in translated_sources() {
        let lesson = parse(slug, source).unwrap_or_else(|error| panic!("{tag}/{slug}.md:{error}"));
        let english = english(slug);
        assert_eq!((&lesson.setup, lesson.terms, lesson.deck), (&english.setup, english.terms, english.deck));
        let (ours, theirs) = (skeleton(&lesson), skeleton(&english));
        assert_eq!(ours.len(), theirs.len(), "{tag}/{slug}.md");
        for (ours, theirs) in ours.iter().zip(&theirs) {
            assert_eq!(ours, theirs, "{tag}/{slug}.md");
        }
        assert_eq!(
            run(&lesson).expect("the lesson passes").stops,
            run(&english).expect("the lesson passes").stops
        );
    }
}

/// Returns a checksum of an English lesson's words. Scripts and line breaks do not count.
fn checksum(slug: &str) -> String {
    let source =
        files(&[&format!("static/lessons/{slug}.md"), &format!("static/starts/{slug}.md")], &[".md"]);
    let mut is_script = false;
    let prose = source[0].text.lines().filter(|line| {
        is_script = if line.starts_with("```") { line.starts_with("```run") } else { is_script };
        !is_script
    });
    let words: Vec<&str> = prose.flat_map(str::split_whitespace).collect();
    format!("{:08x}", crc32fast::hash(words.join(" ").as_bytes()))
}

#[test]
fn no_original_has_changed_since_it_was_translated() {
    let recorded = case("translated-originals.txt");
    let lines =
        translated_sources().into_iter().map(|(tag, slug, _)| format!("{tag} {slug} {}", checksum(slug)));
    let stale: Vec<String> = lines.filter(|line| recorded.lines().all(|it| it != line)).collect();
    assert!(
        stale.is_empty(),
        "The English text of these lessons has changed. Update each translation, and then its line in \
         tests/cases/translated-originals.txt:\n{}",
        stale.join("\n")
    );
}

fn duel_at(stop: usize) -> AppState {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::Lesson { slug: "duel".to_owned(), stop }));
    state
}

fn choose(state: &mut AppState, tag: &str) {
    state.handle(PreferenceChange::Language(tag.to_owned(), LocaleSource::Person));
}

fn title(state: &AppState) -> String {
    let Page::Lesson(page) = &state.page else { panic!("a lesson is open") };
    page.part().title.clone()
}

#[test]
fn switching_language_keeps_the_position_in_a_lesson() {
    let mut state = duel_at(20);
    state.handle(Playback::Step);
    let (at, title_before) = (state.session().expect("a run").history.cursor(), title(&state));
    let before = PresenterReport::of(&state).expect("a lesson is open");
    choose(&mut state, "de");
    assert_eq!(current_language(), "de");
    let report = PresenterReport::of(&state).expect("a lesson is open");
    assert_ne!(report.step, before.step, "the step is described in German immediately");
    assert_ne!(title(&state), title_before);
    assert_eq!(state.session().expect("a run").history.cursor(), at);
    choose(&mut state, ENGLISH);
    assert_eq!(
        (title(&state), PresenterReport::of(&state)),
        (title_before, Some(PresenterReport { address: state.address(), ..before }))
    );
}

#[test]
fn switching_language_translates_the_open_question_and_clears_the_problem() {
    let mut state = duel_at(4);
    state.handle(Quiz::TogglePrediction);
    let asked = state.guess.clone().expect("a question").prediction;
    state.handle(Playback::RunToTyped("nonsense".to_owned()));
    assert!(state.problem.is_some());
    choose(&mut state, "de");
    let now = state.guess.clone().expect("the question stays").prediction;
    assert_eq!((now.right, now.answers.len(), &now.event), (asked.right, asked.answers.len(), &asked.event));
    assert_ne!(now.question, asked.question);
    assert_eq!(state.problem, None, "no error remains in the old language");
}

#[test]
fn address_has_the_language_only_if_it_was_chosen_explicitly() {
    let mut state = AppState::new(Progress::default());
    state.handle(PreferenceChange::Language("de-AT".to_owned(), LocaleSource::Browser));
    assert_eq!((current_language(), state.address()), ("de", "#/".to_owned()));
    state.handle(PreferenceChange::Language("tlh".to_owned(), LocaleSource::Link));
    assert_eq!(current_language(), "de", "an unsupported language is ignored");
    state.handle(PreferenceChange::Language("de".to_owned(), LocaleSource::Link));
    assert_eq!(state.address(), "#/?lang=de");
    choose(&mut state, ENGLISH);
    assert_eq!(state.address(), "#/?lang=en");
}

#[test]
fn worker_replies_in_the_pages_language() {
    let refusal = || match begin(&WorkerRequest::Open("?").write(1)) {
        tools::Begun::Answered(Some(reply)) => match parse_reply(&reply) {
            Some(Reply::Failed(1, error)) => error.to_owned(),
            other => panic!("{other:?}"),
        },
        _ => panic!("expected an immediate reply"),
    };
    let english = refusal();
    set_language("de");
    let locale = write_locale();
    set_language(ENGLISH);
    begin(&locale);
    let german = refusal();
    assert_eq!((current_language(), english == german), ("de", false));
}

#[test]
fn numbers_are_formatted_for_the_language() {
    assert_eq!(
        [grouped(999), grouped(1_234_567), tenths(34), tenths(123_456)],
        ["999", "1,234,567", "3.4", "12,345.6"]
    );
    set_language("de");
    assert_eq!(
        [grouped(999), grouped(1_234_567), tenths(34), tenths(123_456)],
        ["999", "1.234.567", "3,4", "12.345,6"]
    );
}

/// Returns the glossary mentions in `text`, each with its term's key.
fn marked(text: &str) -> Vec<(&str, &str)> {
    let pieces = mentions(text, &Met::default()).into_iter();
    let mention = |piece| match piece {
        Words::Mention(words, term) => Some((words, term.key)),
        Words::Plain(_) => None,
    };
    pieces.filter_map(mention).collect()
}

#[test]
fn glossary_follows_language_changes() {
    let keys = || terms().iter().map(|term| term.key).collect::<Vec<_>>();
    let text = "Die Acceptoren: chosen, gewählt; the acceptors.";
    let (english, in_english) = (keys(), marked(text));
    assert_eq!(in_english, [("chosen", "chosen"), ("acceptors", "acceptor")]);
    let chosen = Term::find("chosen").expect("a term");
    for _ in 0..2 {
        set_language("de");
        assert_eq!(keys(), english, "keys appear in addresses, so they are not translated");
        assert_eq!(marked(text), [("Acceptoren", "acceptor"), ("chosen", "chosen")]);
        assert_eq!(
            (chosen.name().as_str(), chosen.word_of("helwer").as_deref()),
            ("gewählt", Some("chosen"))
        );
        set_language(ENGLISH);
        assert_eq!((keys(), marked(text)), (english.clone(), in_english.clone()));
        assert_eq!(chosen.name(), "chosen");
    }
}

#[test]
fn no_word_form_belongs_to_two_terms() {
    for tag in languages().map(|language| language.tag) {
        set_language(tag);
        let mut seen = BTreeMap::new();
        for term in terms() {
            for form in say(&format!("forms-{}", term.key), &[]).split(", ").filter(|form| *form != "–") {
                let other = seen.insert(form.to_ascii_lowercase(), term.key);
                assert_eq!(other, None, "{tag}: “{form}” is also a form of {}", term.key);
                assert_eq!(marked(form), [(form, term.key)], "{tag}");
            }
        }
        assert!(seen.len() > 60, "{tag}");
    }
}

#[test]
fn speaker_window_defaults_match_the_english_messages() {
    let page = fs::read_to_string(folder("").join("..").join("speaker.html")).expect("a page");
    let mut found = 0;
    for (mark, end) in [("data-word=\"", ">"), ("data-label=\"", ">")] {
        for piece in page.split(mark).skip(1) {
            let (word, rest) = piece.split_once('"').expect("a closing delimiter");
            let expected = say(&format!("speaker-{word}"), &[]);
            let (_, text) = rest.split_once(end).expect("a closing delimiter");
            let is_there =
                text.starts_with(&expected) || page.contains(&format!("aria-label=\"{expected}\""));
            assert!(is_there, "{word}: {expected}");
            found += 1;
        }
    }
    assert!(found > 10, "{found}");
    assert!(languages().count() >= 2);
}
