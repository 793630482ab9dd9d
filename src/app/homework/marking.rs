//! Marks the answers in a hand-in file, and replays its runs.

use super::responses::{Answer, ItemId, Response};
use super::{HandIn, earlier_tasks};
use crate::app::lesson::task::Graded;
use crate::app::{PlayedLesson, exam};
use crate::lesson::task::Ending;
use crate::lesson::{Catalogue, LessonError, Syllabus, Task};
use crate::share::read_event;
use crate::sim::{Restrictions, World};

/// A longer run is not replayed.
const MOVES_MAX: usize = 5_000;

/// The questions and tasks of a course, ready for marking.
#[doc(hidden)]
pub struct AnswerKey {
    catalogue: Catalogue,
    lessons: Vec<KeyLesson>,
}

/// A lesson that has questions or tasks.
#[non_exhaustive]
#[doc(hidden)]
pub struct KeyLesson {
    /// The lesson's name in addresses.
    pub slug: &'static str,
    /// The questions and tasks, in order.
    pub items: Vec<KeyItem>,
    played: PlayedLesson,
}

/// A question or task.
#[non_exhaustive]
#[doc(hidden)]
pub struct KeyItem {
    /// The question or instruction.
    pub text: String,
    /// The options of a question. A task has none.
    pub options: Vec<String>,
    id: ItemId,
    place: Graded,
}

/// A student's marks, without the lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
#[doc(hidden)]
pub struct Marks {
    /// A mark for each item of each of the key's lessons. It is `None` if the student never got there.
    pub lessons: Vec<Vec<Option<ItemMark>>>,
    /// Whether each problem is right, or `None` if it is unanswered, in the student's own test or else in their best one.
    pub test: Option<Vec<Option<bool>>>,
    /// The number of tests in the file.
    pub tests_taken: usize,
}

/// The mark for a question or task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[doc(hidden)]
pub struct ItemMark {
    /// Whether the first answer is right.
    pub first: bool,
    /// Whether the latest answer is right.
    pub latest: bool,
    /// The option that was chosen first.
    pub first_choice: Option<usize>,
    /// What the lecturer should know about the mark.
    pub caveat: Option<Caveat>,
}

/// A reason to look at a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[doc(hidden)]
pub enum Caveat {
    /// The item was worded differently when the student answered, so it was matched by its position.
    Reworded,
    /// The file has a run for the task, but the run does not solve it.
    FailedReplay,
}

impl AnswerKey {
    /// Plays the lessons of a course, or those of Learn Paxos. An error comes with its lesson's slug.
    #[doc(hidden)]
    pub fn new(course: Option<Syllabus>) -> Result<Self, (&'static str, LessonError)> {
        let catalogue = course.map(Catalogue::new).unwrap_or_default();
        let mut lessons = Vec::new();
        for entry in catalogue.homework() {
            let (played, _) = PlayedLesson::play(catalogue, entry.slug, entry.source())
                .map_err(|error| (entry.slug, error))?;
            let item = |place| {
                let (text, options) = played.wording(place);
                Some(KeyItem { text, options, id: played.item_id(catalogue, place)?, place })
            };
            let items: Vec<KeyItem> = played.graded().filter_map(item).collect();
            if !items.is_empty() {
                lessons.push(KeyLesson { slug: entry.slug, items, played });
            }
        }
        Ok(AnswerKey { catalogue, lessons })
    }

    /// The course's title, if the key is for a course folder.
    #[doc(hidden)]
    pub fn course(&self) -> Option<&str> {
        self.catalogue.syllabus().map(|course| course.title.as_str())
    }

    /// The lessons that count, in teaching order.
    #[doc(hidden)]
    pub fn lessons(&self) -> &[KeyLesson] {
        &self.lessons
    }

    /// Marks a file's answers.
    #[doc(hidden)]
    pub fn mark(&self, file: &HandIn) -> Marks {
        let counts =
            |seed: u32| !self.catalogue.has_personal_test() || file.student.test_seed() == Some(seed);
        let tests = file.tests.iter().filter(|(seed, _)| counts(**seed)).map(|(&seed, answers)| {
            let problems = exam(seed).into_iter().enumerate();
            problems
                .map(|(index, problem)| Some(*answers.get(&index)? == problem.correct))
                .collect::<Vec<_>>()
        });
        Marks {
            lessons: self
                .lessons
                .iter()
                .map(|lesson| lesson.mark(file.lessons.in_lesson(lesson.slug)))
                .collect(),
            test: tests.max_by_key(|marks| marks.iter().filter(|mark| **mark == Some(true)).count()),
            tests_taken: file.tests.len(),
        }
    }
}

impl KeyLesson {
    fn mark(&self, responses: &[Response]) -> Vec<Option<ItemMark>> {
        let mark = |(item, response): (&KeyItem, Option<&Response>)| {
            let Response { item: id, first, latest } = response?;
            let is_right = self.is_right(item, latest);
            let caveat = match latest {
                Answer::Run(_) if !is_right => Some(Caveat::FailedReplay),
                Answer::Choice(_) if id.checksum != item.id.checksum => Some(Caveat::Reworded),
                _ => None,
            };
            Some(ItemMark {
                first: self.is_right(item, first),
                latest: is_right,
                first_choice: if let Answer::Choice(choice) = first { Some(*choice) } else { None },
                caveat,
            })
        };
        self.items.iter().zip(self.pair(responses)).map(mark).collect()
    }

    /// Finds each item's response. The lesson may have been edited since, so an item may have moved or been reworded.
    fn pair<'a>(&self, responses: &'a [Response]) -> Vec<Option<&'a Response>> {
        let rules: [&dyn Fn(ItemId, ItemId) -> bool; 3] = [
            &|item, answered| item == answered,
            &|item, answered| item.checksum.is_some() && item.checksum == answered.checksum,
            &|item, answered| {
                item.position == answered.position
                    && self.items.iter().all(|it| it.id.checksum != answered.checksum)
            },
        ];
        let (mut paired, mut rest) = (vec![None; self.items.len()], Vec::from_iter(responses));
        for matches in rules {
            for (item, slot) in self.items.iter().zip(&mut paired).filter(|(_, slot)| slot.is_none()) {
                *slot = rest.iter().rposition(|it| matches(item.id, it.item)).map(|index| rest.remove(index));
            }
        }
        paired
    }

    fn is_right(&self, item: &KeyItem, answer: &Answer) -> bool {
        match answer {
            Answer::Skipped => false,
            Answer::Choice(choice) => {
                self.played.right_answer(item.place.part, item.place.item) == Some(*choice)
            }
            Answer::Run(moves) => self.solves(item, moves),
        }
    }

    /// Whether moves solve a task, or an earlier version of a built-in one.
    fn solves(&self, &KeyItem { id, place, .. }: &KeyItem, moves: &[serde_json::Value]) -> bool {
        let Some((task, restrictions)) = self.played.task(place).zip(self.played.restrictions(place)) else {
            return false;
        };
        let solves = |start, task: &Task, restrictions| {
            self.replay(start, task, &restrictions, moves) == Some(Ending::Solved)
        };
        let is_built_in = id.checksum.is_none();
        let mut earlier = earlier_tasks::versions(&self.played.lesson, id.position);
        solves(self.played.run.stops[place.start].events, task, restrictions)
            || is_built_in && earlier.any(|(start, task)| solves(start, &task, task.all_restrictions(&[])))
    }

    /// Plays moves after the lesson's first `start` events, until the task ends. Returns `None` if it stays open, or a move
    /// is impossible.
    fn replay(
        &self,
        start: usize,
        task: &Task,
        restrictions: &Restrictions,
        moves: &[serde_json::Value],
    ) -> Option<Ending> {
        let PlayedLesson { lesson, history, .. } = &self.played;
        let mut world = World::clone(&history.moment(*history.line().get(start)?).world);
        for json in moves.iter().take(MOVES_MAX) {
            let event = read_event(json, &lesson.setup).ok().filter(|event| !restrictions.forbid(event))?;
            let step = world.apply(&event).ok()?;
            if let Some(ending) = task.ending(lesson.terms, &step, &world) {
                return Some(ending);
            }
        }
        None
    }
}
