//! The course kit: every address in docs/teaching.md opens a lesson where the part that the text names begins, and every
//! exercise has a solution that reaches its goal, which nobody has reached at the start, in as few steps as any.

use paxoscope::check::{Bounds, Finder, Goal, Outcome};
use paxoscope::lesson::{library, run};
use paxoscope::share::{Route, parse_route};
use paxoscope::sim::World;
use std::rc::Rc;

const COURSE: &str = include_str!("../../docs/teaching.md");

/// What stands before the address of every link into the page: where `cargo xtask serve` shows it.
const PAGE: &str = "](http://localhost:8080/";

/// The texts and addresses of all links into lessons.
fn links(text: &str) -> Vec<(&str, &str)> {
    let mark = format!("{PAGE}#/lesson/");
    text.match_indices(mark.as_str())
        .map(|(at, _)| {
            let title = text[..at].rsplit('[').next().unwrap_or_default();
            let address = text[at + mark.len()..].split(')').next().unwrap_or_default();
            (title, address)
        })
        .collect()
}

#[test]
fn every_link_leads_into_the_page_from_the_document() {
    let links = COURSE.matches("](").count() - COURSE.matches(".md#").count();
    assert!(links > 80, "{links} links");
    assert_eq!(COURSE.matches(&format!("{PAGE}#/")).count(), links, "a link leads nowhere");
}

#[test]
fn every_address_opens_the_part_that_the_course_names() {
    let lessons = library();
    let mut wrong = Vec::new();
    let links = links(COURSE);
    assert!(links.len() > 20, "{} links", links.len());
    for (title, address) in links {
        let (slug, stop) = address.split_once('/').unwrap_or((address, "0"));
        let Some(lesson) = lessons.iter().find(|lesson| lesson.slug == slug) else {
            wrong.push(format!("{address}|{title}|no such lesson"));
            continue;
        };
        let part = lesson.parts.iter().position(|part| part.title == title);
        let run = run(lesson).expect("it holds");
        let begins = run.stops.iter().position(|stop| Some(stop.part) == part);
        if begins.map(|stop| stop.to_string()).as_deref() != Some(stop) {
            wrong.push(format!("{address}|{title}|{begins:?}"));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// A row of a plan: from which minute to which, and the lesson and the part that it opens.
type Row<'a> = (usize, usize, &'a str, &'a str);

/// The plans, a list of rows for each deck.
fn plans() -> Vec<Vec<Row<'static>>> {
    let row = |line: &'static str| {
        let minutes = between(line, "| ", " |").split_once('–')?;
        let (title, address) = *links(line).first()?;
        Some((minutes.0.parse().ok()?, minutes.1.parse().ok()?, address.split('/').next()?, title))
    };
    COURSE.split("\n## ").skip(1).map(|deck| deck.lines().filter_map(row).collect()).collect()
}

#[test]
fn the_minutes_of_a_plan_add_up() {
    let plans = plans();
    assert_eq!(plans.len(), 5);
    for plan in plans {
        let ends = std::iter::once(0).chain(plan.iter().map(|row| row.1));
        assert!(plan.iter().zip(ends).all(|(row, end)| row.0 == end && row.1 > row.0), "{plan:?}");
        assert_eq!(plan.last().map(|row| row.1), Some(50), "{plan:?}");
    }
}

/// From a row's part to the next row's in the same lesson, or to the lesson's end.
#[test]
fn a_speaker_has_notes_on_every_part_that_a_plan_opens_and_time_to_play_it() {
    let lessons = library();
    let mut wrong = Vec::new();
    for plan in plans() {
        for (at, &(from, to, slug, title)) in plan.iter().enumerate() {
            let lesson = lessons.iter().find(|lesson| lesson.slug == slug).expect("a lesson");
            let part = |title: &str| lesson.parts.iter().position(|part| part.title == title);
            let begin = part(title).expect("a part");
            let next = plan.get(at + 1).filter(|next| next.2 == slug).and_then(|next| part(next.3));
            let end = next.unwrap_or(lesson.parts.len());
            let run = run(lesson).expect("it holds");
            let steps = run.stops.iter().filter(|stop| (begin..end).contains(&stop.part)).count();
            let minutes = to - from;
            if steps > 10 * minutes {
                wrong.push(format!("{slug}, {title}: {steps} steps in {minutes} minutes"));
            }
            if !lesson.parts[begin].notes.starts_with(&format!("{minutes} minutes. ")) {
                wrong.push(format!("{slug}, {title}: the notes don't begin with \"{minutes} minutes. \""));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// What stands between two marks.
fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let after = text.split_once(start).map_or("", |(_, after)| after);
    after.split_once(end).map_or("", |(found, _)| found)
}

/// The bounds of an exercise, as its row names them.
fn bounds(cell: &str) -> Bounds {
    let words = if cell == "usual" { "" } else { cell.trim_matches('`') };
    Bounds::parse(words).unwrap_or_else(|error| panic!("{cell}: {error:?}"))
}

#[test]
fn every_exercise_has_a_solution_and_the_search_finds_no_shorter_one() {
    let rows: Vec<&str> = COURSE.lines().filter(|line| line.contains("| [start](")).collect();
    let decks = COURSE.split("\n## ").skip(1);
    for deck in decks {
        assert!(deck.matches("| [start](").count() >= 3, "{}", deck.lines().next().unwrap_or_default());
    }
    for row in rows {
        let cells: Vec<&str> = row.split(" | ").collect();
        let [name, goal, steps, within, start, solution] = cells[..] else { panic!("{row}") };
        let goal = Goal::parse(between(goal, "(`", "`)")).unwrap_or_else(|| panic!("{name}: no goal"));
        let Ok(Route::Sandbox(setup)) = parse_route(between(start, PAGE, ")")) else {
            panic!("{name}: no start")
        };
        let Ok(Route::Run(run)) = parse_route(between(solution, PAGE, ")")) else { panic!("{name}: no run") };
        assert_eq!(*run.setup, setup, "{name}: the solution is of another cluster");
        let mut world = World::new(Rc::new(setup));
        let (outcome, _) = Finder::new(world.clone(), bounds(within), vec![goal.clone()]).run();
        let Outcome::Found(_, shortest) = outcome else { panic!("{name}: {outcome:?}") };
        assert_eq!(shortest.len().to_string(), steps, "{name}: what the search finds");
        let events = run.line().unwrap_or_else(|error| panic!("{name}: {error:?}"));
        assert_eq!(events.len().to_string(), steps, "{name}");
        for event in events {
            assert!(!goal.is_reached(&world), "{name}: reached too early");
            world.apply(event).expect("it has happened");
        }
        assert!(goal.is_reached(&world), "{name}: not reached");
    }
}
