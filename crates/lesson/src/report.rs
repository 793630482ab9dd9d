//! Formats lesson results and deck coverage for the command line.

use super::library;
use super::parse;
use super::{Item, Lesson, LessonError, Order, Part, SceneKind, examine, scenes};
use protocol::saturating_u32;
use text::{Arg, say};

/// A report for the command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonReport {
    /// The text to print.
    pub text: String,
    /// Whether every check passed. This determines the exit status.
    pub holds: bool,
}

/// Plays lessons, given as file names and sources, and reports every failure.
pub fn check(lessons: &[(&str, &str)]) -> LessonReport {
    let (mut lines, args) = failures(lessons);
    let holds = lines.is_empty();
    lines.push(say(if holds { "lessons-hold" } else { "lessons-fail" }, &args));
    LessonReport { text: lines.join("\n"), holds }
}

/// Like [`check()`], for scenarios. A scenario must have exactly one part, with prose and a script but no question or
/// figure.
pub fn check_starts(starts: &[(&str, &str)]) -> LessonReport {
    let (mut lines, args) = failures(starts);
    let is_scenario = |lesson: &Lesson| {
        let [part] = &lesson.parts[..] else { return false };
        let has = |predicate: fn(&Item) -> bool| part.items.iter().any(predicate);
        has(|item| matches!(item, Item::Run(_)))
            && has(|item| matches!(item, Item::Prose(_)))
            && !has(|item| item.is_graded() || matches!(item, Item::Figure(_)))
    };
    for (name, source) in starts {
        if parse(name, source).is_ok_and(|scenario| !is_scenario(&scenario)) {
            lines.push(say("start-shape", &[("name", (*name).into())]));
        }
    }
    let holds = lines.is_empty();
    lines.push(say(if holds { "starts-hold" } else { "starts-fail" }, &args));
    LessonReport { text: lines.join("\n"), holds }
}

/// Returns one line per failure, and the counts for the summary line.
fn failures(lessons: &[(&str, &str)]) -> (Vec<String>, [(&'static str, Arg); 4]) {
    let mut lines = Vec::new();
    let mut steps = 0;
    let mut expectations = 0;
    for (name, source) in lessons {
        let failures = match parse(name, source) {
            Ok(lesson) => {
                let (run, failures) = examine(&lesson);
                steps += run.events.len();
                expectations += run.expectations;
                failures
            }
            Err(error) => vec![error],
        };
        lines.extend(failures.iter().map(|failure: &LessonError| format!("{name}:{failure}")));
    }
    let args = [
        ("lessons", number(lessons.len())),
        ("steps", number(steps)),
        ("expectations", number(expectations)),
        ("failures", number(lines.len())),
    ];
    (lines, args)
}

/// Reports which built-in lessons cover each scene of each deck.
pub fn coverage() -> LessonReport {
    let lessons = library();
    let mut lines = Vec::new();
    let mut covered = 0;
    let mut total = 0;
    for scene in scenes() {
        total += 1;
        let mut places = Vec::new();
        let mut expectations = 0;
        for lesson in lessons.iter() {
            let parts = parts_of(lesson, scene.id);
            expectations += parts.iter().map(|&(_, part)| expectations_of(part)).sum::<usize>();
            if !parts.is_empty() {
                let numbers: Vec<usize> = parts.iter().map(|&(number, _)| number).collect();
                places.push(place(lesson, &numbers));
            }
        }
        // A run without expectations checks nothing, so it does not count as coverage.
        let is_covered = !places.is_empty() && (scene.kind == SceneKind::Concept || expectations > 0);
        covered += usize::from(is_covered);
        let what = if is_covered {
            let args = [("places", places.join("; ").into()), ("count", number(expectations))];
            say("coverage-scene", &args)
        } else {
            say("coverage-missing", &[])
        };
        lines.push(format!("{}  {what}", scene.id));
    }
    let args = [("covered", number(covered)), ("total", number(total))];
    lines.push(say("coverage-total", &args));
    LessonReport { text: lines.join("\n"), holds: covered == total }
}

/// Returns the parts of a lesson that cover a scene, numbered from 1.
fn parts_of<'a>(lesson: &'a Lesson, scene: &str) -> Vec<(usize, &'a Part)> {
    let covers = |(_, part): &(usize, &Part)| part.scenes.iter().any(|id| id == scene);
    (1..).zip(&lesson.parts).filter(covers).collect()
}

fn expectations_of(part: &Part) -> usize {
    let lines = part.items.iter().flat_map(Item::lines);
    lines.filter(|line| matches!(line.order, Order::Expect(_))).count()
}

/// Formats a lesson and its parts, as in `two-proposers, steps 1–9`.
fn place(lesson: &Lesson, parts: &[usize]) -> String {
    let spans: Vec<String> = parts
        .chunk_by(|a, b| a + 1 == *b)
        .map(|span| match span {
            [only] => only.to_string(),
            _ => format!("{}–{}", span[0], span[span.len() - 1]),
        })
        .collect();
    let args = [
        ("lesson", lesson.slug.as_str().into()),
        ("count", number(parts.len())),
        ("parts", spans.join(", ").into()),
    ];
    say("coverage-place", &args)
}

/// Formats a count without digit grouping, because programs parse the last line. Only counts below 1,000 are passed as
/// numbers, which select a plural form.
fn number(count: usize) -> Arg {
    if count < 1_000 { Arg::Number(saturating_u32(count)) } else { count.to_string().into() }
}
