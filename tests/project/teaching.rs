//! The course kit in docs/teaching.md. Every link opens the lesson part that it names, and every exercise has a
//! shortest solution that reaches the goal only at its last step.

use paxoscope::check::{Bounds, Finder, Goal, Outcome};
use paxoscope::lesson::{library, run};
use paxoscope::share::{Route, parse_route};
use paxoscope::sim::World;
use std::rc::Rc;

const COURSE: &str = include_str!("../../docs/teaching.md");

/// The prefix of every link to the page, as served by `cargo xtask serve`.
const PAGE: &str = "](http://localhost:8080/";

/// Returns the text and address of every link to a lesson.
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
fn every_link_points_to_the_page() {
    let links = COURSE.matches("](").count() - COURSE.matches(".md#").count() - COURSE.matches("](#").count();
    assert!(links > 80, "{links} links");
    assert_eq!(COURSE.matches(&format!("{PAGE}#/")).count(), links, "a link does not point to the page");
}

#[test]
fn every_link_opens_the_part_that_it_names() {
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
        let run = run(lesson).expect("the lesson passes");
        let begins = run.stops.iter().position(|stop| Some(stop.part) == part);
        if begins.map(|stop| stop.to_string()).as_deref() != Some(stop) {
            wrong.push(format!("{address}|{title}|{begins:?}"));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// A row of a lecture plan: start minute, end minute, lesson slug and part title.
type Row<'a> = (usize, usize, &'a str, &'a str);

/// Returns the section of each deck.
fn decks() -> impl Iterator<Item = &'static str> {
    COURSE.split("\n## ").filter(|section| section.contains("| Minutes |"))
}

/// Returns the lecture plan of each deck.
fn plans() -> Vec<Vec<Row<'static>>> {
    let row = |line: &'static str| {
        let minutes = between(line, "| ", " |").split_once('–')?;
        let (title, address) = *links(line).first()?;
        Some((minutes.0.parse().ok()?, minutes.1.parse().ok()?, address.split('/').next()?, title))
    };
    decks().map(|deck| deck.lines().filter_map(row).collect()).collect()
}

#[test]
fn plan_minutes_add_up() {
    let plans = plans();
    assert_eq!(plans.len(), 6);
    for plan in plans {
        let ends = std::iter::once(0).chain(plan.iter().map(|row| row.1));
        assert!(plan.iter().zip(ends).all(|(row, end)| row.0 == end && row.1 > row.0), "{plan:?}");
        assert_eq!(plan.last().map(|row| row.1), Some(50), "{plan:?}");
    }
}

/// A row covers the parts up to the next row's part in the same lesson, or else up to the end of the lesson.
#[test]
fn every_plan_row_has_speaker_notes_and_enough_time() {
    let lessons = library();
    let mut wrong = Vec::new();
    for plan in plans() {
        for (at, &(from, to, slug, title)) in plan.iter().enumerate() {
            let lesson = lessons.iter().find(|lesson| lesson.slug == slug).expect("a lesson");
            let part = |title: &str| lesson.parts.iter().position(|part| part.title == title);
            let begin = part(title).expect("a part");
            let next = plan.get(at + 1).filter(|next| next.2 == slug).and_then(|next| part(next.3));
            let end = next.unwrap_or(lesson.parts.len());
            let run = run(lesson).expect("the lesson passes");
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

/// Returns the text between `start` and `end`, or an empty string if either is missing.
fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let after = text.split_once(start).map_or("", |(_, after)| after);
    after.split_once(end).map_or("", |(found, _)| found)
}

/// Parses the bounds in an exercise's table cell.
fn bounds(cell: &str) -> Bounds {
    let text = if cell == "usual" { "" } else { cell.trim_matches('`') };
    Bounds::parse(text).unwrap_or_else(|error| panic!("{cell}: {error:?}"))
}

#[test]
fn every_exercise_has_a_shortest_solution() {
    let rows: Vec<&str> = COURSE.lines().filter(|line| line.contains("| [start](")).collect();
    for deck in decks() {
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
        assert_eq!(*run.setup, setup, "{name}: the solution uses another cluster");
        let mut world = World::new(Rc::new(setup));
        let (outcome, _) = Finder::new(world.clone(), bounds(within), vec![goal.clone()]).run();
        let Outcome::Found(_, shortest) = outcome else { panic!("{name}: {outcome:?}") };
        assert_eq!(shortest.len().to_string(), steps, "{name}: length of the shortest run");
        let events = run.line().unwrap_or_else(|error| panic!("{name}: {error:?}"));
        assert_eq!(events.len().to_string(), steps, "{name}");
        for event in events {
            assert!(!goal.is_reached(&world), "{name}: reached too early");
            world.apply(event).expect("the run replays");
        }
        assert!(goal.is_reached(&world), "{name}: not reached");
    }
}
