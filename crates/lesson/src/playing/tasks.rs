//! Checks that each task of a lesson is solved by the script that follows it.

use crate::script::expect::Evidence;
use crate::task::{Ending, Task, solution};
use crate::{Lesson, LessonError, LessonRun};
use sim::{Event, World};
use std::rc::Rc;
use text::Notation;

/// Returns a failure for each task that has no valid solution. The lesson has been played to its end.
pub(super) fn check(lesson: &Lesson, run: &LessonRun) -> Vec<LessonError> {
    let mut world = World::new(Rc::clone(&lesson.setup));
    let mut failures = Vec::new();
    for (part, content) in lesson.parts.iter().enumerate() {
        for (item, task) in
            content.items.iter().enumerate().filter_map(|(at, candidate)| Some((at, candidate.task()?)))
        {
            let Some((start, (_, length))) = run.stop_showing(part, item).zip(solution(&content.items, item))
            else {
                failures.push(task.place.error("lesson-task-no-solution", &[]));
                continue;
            };
            let from = run.stops[start].events;
            let to = run.stops[start + length].events;
            for event in &run.events[world.steps() as usize..from] {
                world.apply(event).expect("the lesson has just been played");
            }
            failures.extend(check_solution(lesson, task, world.clone(), &run.events[from..to]).err());
        }
    }
    failures
}

fn check_solution(
    lesson: &Lesson,
    task: &Task,
    mut world: World,
    events: &[Event],
) -> Result<(), LessonError> {
    let notation = Notation { setup: &lesson.setup, terms: lesson.terms };
    let unmet = |world: &World| {
        task.goal.iter().find_map(|fact| fact.check(&Evidence { world, steps: &[], notation }).err())
    };
    if unmet(&world).is_none() {
        return Err(task.place.error("lesson-task-solved", &[]));
    }
    for event in events {
        let step = world.apply(event).expect("the lesson has just been played");
        match task.ending(lesson.terms, &step, &world) {
            None | Some(Ending::OutOfReach) => {}
            Some(Ending::Solved) => return Ok(()),
            Some(Ending::ForbiddenMove) => return Err(task.place.error("lesson-task-forbidden", &[])),
            Some(Ending::DeadEnd(index)) => {
                return Err(task.dead_ends[index].facts[0].place.error("lesson-task-fails", &[]));
            }
        }
    }
    let why = unmet(&world).map_or_default(|error| error.message);
    Err(task.place.error("lesson-task-unsolved", &[("why", why.into())]))
}
