//! What the total consists of. The lecturer chooses that, or else the course and the files must leave no doubt.

use super::report::points;
use super::work::{Work, columns};
use crate::arguments::Grade;
use crate::course::{CourseFolder, LEARN_PAXOS, Weights, slug_of, suggestion};
use anyhow::{Result, ensure};
use app::homework::{AnswerKey, KeyLesson};

/// The name of the course's own lessons in `graded`.
const OWN: &str = "own";

/// From this many files on, a question that none of them answers was probably not set.
const CLASS_MIN: usize = 5;

/// What the lecturer has said about the total. The options come before `course.toml`.
pub struct Choice {
    /// Slugs and groups of lessons.
    graded: Option<Vec<String>>,
    weights: Option<Weights>,
    /// Whether the site offers all built-in lessons, which says nothing about the homework.
    offers_everything: bool,
    has_gradebook: bool,
}

impl Choice {
    pub fn new(options: &Grade, course: Option<&CourseFolder>) -> Self {
        let graded = options.graded.as_ref().or(course.and_then(|course| course.graded.as_ref()));
        Choice {
            graded: graded.map(|names| names.iter().map(|name| slug_of(name.trim())).collect()),
            weights: options.weights.or(course.and_then(|course| course.weights)),
            offers_everything: course.is_none_or(|course| course.syllabus().built_in.is_none()),
            has_gradebook: options.gradebook.is_some(),
        }
    }

    /// `None` if nobody has asked for totals.
    pub fn weights(&self) -> Option<Weights> {
        self.weights.or(self.has_gradebook.then(Weights::default))
    }

    /// Whether `graded` has the lesson's own name.
    pub fn names(&self, lesson: &KeyLesson) -> bool {
        self.graded.iter().flatten().any(|name| name.eq_ignore_ascii_case(lesson.slug))
    }

    /// Restricts a key to the graded lessons.
    pub fn apply(&self, key: &mut AnswerKey) -> Result<()> {
        let selects = |name: &str, lesson: &KeyLesson| {
            name.eq_ignore_ascii_case(lesson.slug)
                || name == if lesson.is_in_course { OWN } else { LEARN_PAXOS }
        };
        if let Some(names) = &self.graded {
            for name in names {
                let known = key.lessons().iter().map(|lesson| lesson.slug).chain([OWN, LEARN_PAXOS]);
                ensure!(
                    key.lessons().iter().any(|lesson| selects(name, lesson)),
                    "\"{name}\" in `graded` selects none of the course's lessons with questions or tasks.{}",
                    suggestion(name, known.filter(|other| other != name))
                );
            }
            key.count_only(|lesson| names.iter().any(|name| selects(name, lesson)));
        }
        for (column, weight) in
            columns(key).iter().zip(self.weights().iter().flat_map(|weights| weights.all()))
        {
            ensure!(
                column.most > 0 || weight == 0.0,
                "\"{}\" has a weight, but the course has no questions or tasks; set [weights] in course.toml",
                column.name
            );
        }
        Ok(())
    }
}

/// A choice, beside what the class has worked on.
pub struct Basis<'a> {
    pub choice: &'a Choice,
    pub key: &'a AnswerKey,
    pub class: Vec<&'a Work>,
}

impl Basis<'_> {
    /// The lessons of the total.
    pub fn lessons(&self) -> &[KeyLesson] {
        let [lessons, first_try, ..] = self.choice.weights().unwrap_or_default().all();
        if lessons + first_try > 0.0 { self.key.lessons() } else { &[] }
    }

    pub fn is_answered(&self, lesson: usize, item: usize) -> bool {
        self.class.iter().any(|work| work.marks.lessons[lesson][item].is_some())
    }

    /// The reasons why no total can be given, each with its remedy.
    pub fn doubts(&self) -> Vec<String> {
        if self.choice.weights().is_none() {
            return Vec::new();
        }
        let lessons = self.choice.graded.is_none().then(|| self.doubt_about_lessons()).flatten();
        lessons.into_iter().chain(self.doubt_about_weights()).chain(self.duplicates()).collect()
    }

    fn doubt_about_lessons(&self) -> Option<String> {
        let lessons = self.lessons();
        let is_begun = |index: usize| self.class.iter().any(|work| work.has_begun(index));
        let (own, built_in): (Vec<usize>, Vec<usize>) =
            (0..lessons.len()).partition(|&index| lessons[index].is_in_course);
        let is_set = !self.choice.offers_everything && built_in.iter().copied().any(is_begun);
        if !own.is_empty() && !built_in.is_empty() && !is_set {
            return Some(format!(
                "the site has both your lessons and Learn Paxos. Say which count: add graded = [\"{OWN}\"] or \
                 graded = [\"{OWN}\", \"{LEARN_PAXOS}\"] to course.toml, or use --graded"
            ));
        }
        // A few students may all have stopped early, but not a class.
        let is_class = self.class.len() >= CLASS_MIN;
        let is_unset = |&index: &usize| match (lessons[index].is_in_course, is_class) {
            (true, true) => self.unanswered(index) > 0,
            (false, false) => false,
            _ => !is_begun(index),
        };
        let unset = self.describe_unanswered((0..lessons.len()).filter(is_unset))?;
        let set = (0..lessons.len()).filter(|index| is_begun(*index) && !is_unset(index));
        let set: Vec<&str> = set.map(|index| lessons[index].slug).collect();
        let example = if set.is_empty() { "LESSON,…".to_owned() } else { set.join(",") };
        Some(format!(
            "{unset}. Name the lessons that count with `graded` in course.toml, or use for example --graded {example}"
        ))
    }

    fn doubt_about_weights(&self) -> Option<String> {
        let has_test = self.class.iter().any(|work| work.marks.tests_taken > 0);
        let has_lab = self.class.iter().any(|work| work.has_code());
        let parts: Vec<&str> = [("the test", has_test), ("the lab", has_lab)]
            .into_iter()
            .filter_map(|(part, is_done)| is_done.then_some(part))
            .collect();
        (self.choice.weights.is_none() && !parts.is_empty()).then(|| {
            format!(
                "students have worked on {}. Say what each part is worth: add [weights] to course.toml, or use for example \
                 --weights lessons=50,test=20,lab=30",
                parts.join(" and ")
            )
        })
    }

    fn unanswered(&self, lesson: usize) -> usize {
        (0..self.lessons()[lesson].items.len()).filter(|&item| !self.is_answered(lesson, item)).count()
    }

    fn describe_unanswered(&self, lessons: impl Iterator<Item = usize>) -> Option<String> {
        let describe = |index: usize| {
            let KeyLesson { slug, items, .. } = &self.lessons()[index];
            match self.unanswered(index) {
                0 => None,
                count if count == items.len() => Some((*slug).to_owned()),
                count => Some(format!("{slug} ({count} of {})", items.len())),
            }
        };
        let slugs: Vec<String> = lessons.filter_map(describe).collect();
        (!slugs.is_empty()).then(|| format!("questions that nobody answered count in: {}", slugs.join(", ")))
    }

    /// Warns about each part of the total that nobody has worked on.
    pub fn warnings(&self) -> Vec<String> {
        let [.., test, lab] = self.choice.weights().unwrap_or_default().all();
        let lacks_test = test > 0.0 && self.class.iter().all(|work| work.marks.test.is_none());
        let lacks_lab = lab > 0.0 && self.class.iter().all(|work| !work.has_code());
        let parts = [("Test", lacks_test), ("Lab", lacks_lab)].into_iter().filter(|(_, lacks)| *lacks);
        let parts = parts.map(|(part, _)| format!("nobody has a score under \"{part}\", but it counts"));
        self.describe_unanswered(0..self.lessons().len()).into_iter().chain(parts).collect()
    }

    pub fn summary(&self) -> String {
        let mut lines = vec![String::new()];
        if let Some(weights) = self.choice.weights() {
            let parts = columns(self.key).into_iter().zip(weights.all()).filter(|(_, weight)| *weight > 0.0);
            let parts: Vec<String> =
                parts.map(|(column, weight)| format!("{} {}", column.name, points(weight))).collect();
            lines.push(format!("The total of {} consists of: {}.", points(weights.sum()), parts.join(", ")));
        }
        let describe = |lesson: &KeyLesson| format!("{} ({})", lesson.slug, lesson.items.len());
        let lessons: Vec<String> = self.key.lessons().iter().map(describe).collect();
        if !lessons.is_empty() {
            lines.push(format!("Lessons counts the questions and tasks of: {}.", lessons.join(", ")));
        }
        lines.join("\n") + "\n"
    }
}
