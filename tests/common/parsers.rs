//! What must hold for any input to a parser. The property tests and `tests/fuzz` share these checks. Each returns whether
//! the input was accepted.

use app::Route;
use paxoscope::check::VoteTable;
use paxoscope::check::lab::first_error;
use paxoscope::lesson::{MathStyle, examine, parse, record, references, run, typeset, warnings};
use paxoscope::protocol::Setup;
use paxoscope::protocol::script::{Config, LabStage, limits};
use paxoscope::scene::{View, description};
use paxoscope::share::{Run, parse_file, parse_link, parse_own_link, write_file, write_link};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::{Terms, script_error};

/// Every message points into the source, and a lesson that plays can be recorded and played again.
pub fn lesson(source: &str) -> bool {
    let last_line = source.matches(['\n', '\r']).count() + 1;
    let parsed = parse("case", source);
    let (played, errors) = match &parsed {
        Ok(lesson) => examine(lesson),
        Err(error) => (paxoscope::lesson::LessonRun::default(), vec![error.clone()]),
    };
    for message in errors.iter().chain(&warnings(source)) {
        assert!(
            (1..=last_line).contains(&message.line) && message.column > 0 && !message.message.is_empty(),
            "{message}"
        );
    }
    assert!(references(source).iter().all(|it| it.place.line <= last_line));
    let Some(lesson) = parsed.ok().filter(|_| errors.is_empty()) else { return false };
    assert!(played.stops.is_sorted_by_key(|stop| (stop.part, stop.events)) && !played.stops.is_empty());
    let mut history = History::new(lesson.setup);
    for event in &played.events {
        history.act(event).expect("the lesson has played this event");
    }
    if let Ok(recorded) = record("T", &history, lesson.terms) {
        let replayed = parse("recorded", &recorded).and_then(|lesson| run(&lesson));
        assert_eq!(replayed.map(|run| run.events), Ok(played.events), "{recorded}");
    }
    true
}

/// Like [`lesson`], for the lines of a `run` block.
pub fn script(lines: &str) -> bool {
    lesson(&format!(
        "---\ntitle: T\nproposers: A wants foo; B wants bar\nacceptors: x y z\nlearners: L\n---\n```run\n{lines}\n```\n"
    ))
}

/// A table is read back from its plain form.
pub fn table(text: &str) -> bool {
    let Ok(table) = text.parse::<VoteTable>() else { return false };
    let cells = table
        .votes()
        .iter()
        .map(|vote| vote.as_ref().map_or("-".to_owned(), |it| format!("{}:{}", it.ballot, it.value)));
    let plain = cells.collect::<Vec<_>>().join(" ");
    assert_eq!(plain.parse().as_ref(), Ok(&table), "{plain}");
    true
}

/// A link is written back to the same route. If it holds a run or a lesson, that opens or is refused.
pub fn link(text: &str) -> bool {
    let Ok(route) = text.parse::<Route>() else { return false };
    match &route {
        Route::Run(run) => return run.history().is_ok(),
        Route::Own(place) => return parse_own_link(&place.code).is_some(),
        _ => {}
    }
    assert_eq!(route.to_string().parse::<Route>().as_ref(), Ok(&route));
    true
}

/// A run file survives being written and read again.
pub fn run_file(text: &str) -> bool {
    let Ok(run) = parse_file(text) else { return false };
    assert_eq!(parse_file(&write_file(&run)), Ok(run));
    true
}

/// A formula is typeset or refused.
pub fn formula(tex: &str) -> bool {
    typeset(tex, MathStyle::Inline).is_some()
}

/// A student's code runs or fails with an error inside its source, and every step can be shown and shared.
pub fn code(source: &str) -> bool {
    let config = Config::new(source, LabStage::Whole);
    let compiles = config.program().error().is_none();
    let mut history = History::new(Setup::Script(config).into());
    while let Some(event) = Schedule::InOrder.next(history.world()).filter(|_| history.position() < 16) {
        history.act(&event).expect("the scheduler takes enabled events");
        assert!(!description(&View::of(&history, Terms::Standard)).contains("[rule-"));
    }
    if let Some((_, error)) = first_error(history.world()) {
        let last_line = source.matches(['\n', '\r']).count() + 1;
        assert!(error.line.is_none_or(|line| (1..=last_line).contains(&(line as usize))), "{error:?}");
        assert!(!script_error(error).contains("[script-"), "{error:?}");
    }
    let run = Run::of_line(&history, Terms::Standard, None);
    if let Ok(link) = write_link(&run)
        && source.len() <= limits::SOURCE
    {
        assert_eq!(parse_link(&link), Ok(run));
    }
    compiles
}
