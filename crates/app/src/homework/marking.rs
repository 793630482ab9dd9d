//! Marks the answers in a hand-in file, and replays its runs.

use super::matching::{self, Basis, Match};
use super::responses::{Answer, Fingerprint, ItemId, Response, Responses, Wording};
use super::{HandIn, TestKeys, earlier_tasks};
use crate::PlayedLesson;
use crate::course::exam::exam_lessons;
use crate::lesson::task::Graded;
use lesson::share::read_event;
use lesson::task::Ending;
use lesson::{Catalogue, Entry, LessonError, Syllabus, Task};
use sim::{Restrictions, World};
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// A longer run is not replayed.
const MOVES_MAX: usize = 5_000;

/// The questions and tasks of a course, ready for marking.
pub struct AnswerKey {
    catalogue: Catalogue,
    /// Those that count come first. The others are needed to recognize their answers.
    lessons: Vec<KeyLesson>,
    tests: TestKeys,
}

/// A lesson that has questions or tasks.
pub struct KeyLesson {
    /// The lesson's name in addresses.
    pub slug: &'static str,
    /// The questions and tasks, in order.
    pub items: Vec<KeyItem>,
    /// Whether the course folder has or lists the lesson. The others belong to Learn Paxos.
    pub is_in_course: bool,
    counts: bool,
    played: PlayedLesson,
    /// The same lesson in an earlier text or under the first clock, with which a student may have earned a point.
    earlier: Option<Box<KeyLesson>>,
}

/// A question or task.
pub struct KeyItem {
    /// The question or instruction.
    pub text: String,
    /// The options of a question. A task has none.
    pub options: Vec<String>,
    pub(super) id: ItemId,
    pub(super) fingerprint: Option<Fingerprint>,
    /// The wording behind the id's checksum.
    pub(super) wording: String,
    /// The checksums of the wordings that differ from it by one typo.
    pub(super) typos: OnceCell<Vec<u32>>,
    place: Graded,
}

/// A student's marks, without the lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// A mark for each item of each of the key's lessons. It is `None` if the student never got there.
    pub lessons: Vec<Vec<Option<ItemMark>>>,
    /// Whether each problem is right, or `None` if it is unanswered, in the student's own test or else in their best one.
    pub test: Option<Vec<Option<bool>>>,
    /// The number of tests in the file.
    pub tests_taken: usize,
    /// The answers that fit no question or task of the course.
    pub unmatched: Vec<Unmatched>,
}

/// An answer that could not be marked, by its place in the course as the student saw it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unmatched {
    /// The lesson's slug.
    pub lesson: String,
    /// The position among the lesson's questions and tasks, from 0.
    pub position: u32,
}

/// The mark for a question or task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
pub enum Caveat {
    /// The item was worded differently when the student answered.
    Reworded,
    /// The file has a run for the task, but the run does not solve it.
    FailedReplay,
    /// The answer is right for the question that is now in its place, but the file cannot show that it is the same one.
    MatchedByPlace,
    /// The course asks the same question more than once, and the file cannot show that their order is unchanged.
    MatchedByOrder,
}

impl AnswerKey {
    /// Plays the lessons of a course, or those of Learn Paxos. An error comes with its lesson's slug.
    pub fn new(course: Option<Syllabus>) -> Result<Self, (&'static str, LessonError)> {
        let catalogue = course.map_or_default(Catalogue::new);
        let mut lessons = Vec::new();
        for entry in catalogue.homework() {
            lessons.extend(KeyLesson::play(catalogue, entry).map_err(|error| (entry.slug, error))?);
        }
        Ok(AnswerKey { catalogue, lessons, tests: TestKeys::default() })
    }

    /// The key for a course's own lessons. A preview may have one with an error, which is left out.
    pub(crate) fn of_own_lessons(catalogue: Catalogue) -> Self {
        let own = catalogue.homework().filter(|entry| entry.is_own() && entry.graded_count() > 0);
        let lessons = own.filter_map(|entry| KeyLesson::play(catalogue, entry).ok()?).collect();
        AnswerKey { catalogue, lessons, tests: TestKeys::default() }
    }

    /// The course's title, if the key is for a course folder.
    pub fn course(&self) -> Option<&str> {
        self.catalogue.syllabus().map(|course| course.title.as_str())
    }

    /// The lessons that count, in teaching order.
    pub fn lessons(&self) -> &[KeyLesson] {
        &self.lessons[..self.lessons.partition_point(|lesson| lesson.counts)]
    }

    /// Leaves the other lessons out of the marks.
    pub fn count_only(&mut self, counts: impl Fn(&KeyLesson) -> bool) {
        self.lessons.iter_mut().for_each(|lesson| lesson.counts = counts(lesson));
        self.lessons.sort_by_cached_key(|lesson| !lesson.counts);
    }

    /// The lesson that teaches each problem of the final test.
    pub fn test_lessons() -> impl ExactSizeIterator<Item = &'static str> {
        exam_lessons()
    }

    /// The keys of the final tests, which other threads can generate before the files are marked.
    pub fn tests(&self) -> &TestKeys {
        &self.tests
    }

    /// Whether only the test that belongs to a student's number counts.
    pub fn has_personal_test(&self) -> bool {
        self.catalogue.has_personal_test()
    }

    /// The seeds of the tests that count in a file.
    pub fn test_seeds(&self, file: &HandIn) -> impl Iterator<Item = u32> {
        let counts =
            |seed: &u32| !self.catalogue.has_personal_test() || file.student.test_seed() == Some(*seed);
        file.tests.keys().copied().filter(counts)
    }

    fn mark_test(&self, seed: u32, answers: &BTreeMap<usize, usize>) -> Vec<Option<bool>> {
        let key = self.tests.get_or_generate(seed);
        key.iter().enumerate().map(|(index, correct)| Some(answers.get(&index)? == correct)).collect()
    }

    /// Marks a file's answers.
    pub fn mark(&self, file: &HandIn) -> Marks {
        let tests = self.test_seeds(file).map(|seed| self.mark_test(seed, &file.tests[&seed]));
        Marks {
            test: tests.max_by_key(|marks| marks.iter().filter(|mark| **mark == Some(true)).count()),
            tests_taken: file.tests.len(),
            ..self.mark_lessons(&file.lessons)
        }
    }

    pub(crate) fn mark_lessons(&self, responses: &Responses) -> Marks {
        let mut marks = Marks::default();
        let matching::Matches { matches, mut unmatched } = matching::find(&self.lessons, responses);
        for (index, lesson) in self.lessons().iter().enumerate() {
            let mut mark = |(position, item): (usize, &KeyItem)| {
                let is_here =
                    |found: &&Match<'_>| found.place.lesson == index && found.place.item == position;
                // A student who has answered again after an edit has several responses.
                let latest =
                    matches.iter().filter(is_here).max_by_key(|found| found.basis != Basis::Guess)?;
                let (rivals, own): (Vec<_>, Vec<_>) =
                    matches.iter().filter(is_here).partition(|found| found.is_rival_of(latest));
                unmatched.extend(rivals.iter().map(|found| found.origin));
                let first = own.first()?;
                let all_items = self.lessons.iter().flat_map(|lesson| &lesson.items);
                let has_twin = all_items.filter(|other| other.wording == item.wording).count() > 1;
                let mark = lesson.mark(item, first, latest, has_twin);
                if mark.is_none() {
                    unmatched.push(latest.origin);
                }
                mark
            };
            marks.lessons.push(lesson.items.iter().enumerate().map(&mut mark).collect());
        }
        // A skipped item had no point to lose.
        let answered = unmatched.into_iter().filter(|origin| origin.response.latest != Answer::Skipped);
        let is_uncounted = |slug: &str| {
            self.catalogue.find(slug).is_some() && self.lessons().iter().all(|lesson| lesson.slug != slug)
        };
        marks.unmatched = answered
            .filter(|origin| !is_uncounted(origin.slug))
            .map(|origin| Unmatched {
                lesson: origin.slug.to_owned(),
                position: origin.response.item.position,
            })
            .collect();
        marks
    }
}

impl KeyLesson {
    /// Returns `None` if the lesson has no questions or tasks.
    fn play(catalogue: Catalogue, entry: Entry) -> Result<Option<Self>, LessonError> {
        let (played, _) = PlayedLesson::play(catalogue, entry.slug, entry.source())?;
        let earlier = match earlier_tasks::lesson(entry) {
            Some(source) => Some(PlayedLesson::play(catalogue, entry.slug, source)?.0),
            None => played.under_first_clock(),
        };
        let earlier = earlier.map(|earlier| Self::new(catalogue, entry, earlier).into());
        let lesson = KeyLesson { earlier, ..Self::new(catalogue, entry, played) };
        Ok((!lesson.items.is_empty()).then_some(lesson))
    }

    fn new(catalogue: Catalogue, entry: Entry, played: PlayedLesson) -> Self {
        let item = |place| {
            let (id, fingerprint) = played.identify(catalogue, place)?;
            let wording = played.wording(place);
            let joined = wording.joined();
            let Wording { text, options } = wording;
            Some(KeyItem { text, options, id, fingerprint, wording: joined, typos: OnceCell::new(), place })
        };
        let items: Vec<KeyItem> = played.graded().filter_map(item).collect();
        let is_in_course = catalogue.is_in_course(entry.slug);
        KeyLesson { slug: entry.slug, items, is_in_course, counts: true, played, earlier: None }
    }

    /// Whether an answer was right in the earlier lesson, and the student's page had that lesson's key.
    fn was_right_earlier(&self, id: ItemId, response: &Response, answer: &Answer) -> bool {
        let Some(earlier) = &self.earlier else { return false };
        let key = |fingerprint: &Option<Fingerprint>| fingerprint.as_ref()?.key;
        let is_same = |item: &&KeyItem| item.id == id && key(&item.fingerprint) == key(&response.fingerprint);
        earlier.items.iter().find(is_same).is_some_and(|item| earlier.is_right(item, answer))
    }

    /// Returns `None` if it is unclear what the student has answered.
    fn mark(
        &self,
        item: &KeyItem,
        first: &Match<'_>,
        latest: &Match<'_>,
        has_twin: bool,
    ) -> Option<ItemMark> {
        let response = latest.origin.response;
        let first_answer = first.translate(item, &first.origin.response.first);
        let latest_answer = latest.translate(item, &response.latest)?;
        let earns_point =
            |answer| self.is_right(item, answer) || self.was_right_earlier(item.id, response, answer);
        let is_first_right = first_answer.as_ref().is_some_and(earns_point);
        // The page that writes fingerprints replaces only wrong answers, so here the key has been corrected.
        let was_misled = is_first_right && response.fingerprint.is_some() && !item.options.is_empty();
        let is_right = was_misled || earns_point(&latest_answer);
        // Only a corrected key may change a mark unnoticed.
        let is_doubtful = match (latest.basis, response.was_right()) {
            (Basis::Same, _) | (Basis::Similar, None) => false,
            (Basis::Similar | Basis::Guess, Some(was_right)) => was_right != is_right,
            (Basis::Guess, None) => !is_right,
        };
        if is_doubtful {
            return None;
        }
        let is_reworded = response.item.checksum != item.id.checksum;
        let lacks_fingerprint = response.fingerprint.is_none();
        let caveat = match latest_answer {
            Answer::Run(_) if !is_right => Some(Caveat::FailedReplay),
            Answer::Choice(_)
                if lacks_fingerprint && (is_reworded || has_twin) && latest.basis == Basis::Guess =>
            {
                Some(Caveat::MatchedByPlace)
            }
            Answer::Choice(_) if is_reworded => Some(Caveat::Reworded),
            Answer::Choice(_) if lacks_fingerprint && has_twin => Some(Caveat::MatchedByOrder),
            _ => None,
        };
        let first_choice = if let Some(Answer::Choice(choice)) = first_answer { Some(choice) } else { None };
        Some(ItemMark { first: is_first_right, latest: is_right, first_choice, caveat })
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
