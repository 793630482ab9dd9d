//! The lessons of *Learn Paxos*, and what a site offers and scores of them.

use crate::{Catalogue, Entry};

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CoursePart {
    /// From the consensus problem to a replicated log.
    Basics,
    /// What real systems add.
    InPractice,
    /// From Paxos to Raft. It is optional, and comes after the final test.
    Raft,
}

#[derive(Clone, Copy)]
pub struct PathListing {
    pub slug: &'static str,
    pub part: CoursePart,
    /// The estimated duration.
    pub minutes: u32,
    /// The earlier lessons on this subject. A student who finished one has finished this one.
    pub replaces: &'static [&'static str],
}

const fn basics(slug: &'static str, minutes: u32) -> PathListing {
    PathListing { slug, part: CoursePart::Basics, minutes, replaces: &[] }
}

const fn in_practice(slug: &'static str, minutes: u32) -> PathListing {
    PathListing { part: CoursePart::InPractice, ..basics(slug, minutes) }
}

const fn raft(slug: &'static str, minutes: u32) -> PathListing {
    PathListing { part: CoursePart::Raft, ..basics(slug, minutes) }
}

impl PathListing {
    const fn replacing(self, replaces: &'static [&'static str]) -> Self {
        PathListing { replaces, ..self }
    }
}

/// The lessons. `static/lessons.txt` lists them in the same order.
pub const PATH: &[PathListing] = &[
    basics("course-problem", 6),
    basics("course-one-server", 5).replacing(&["course-attempts"]),
    basics("course-split-vote", 5).replacing(&["course-attempts"]),
    basics("course-second-vote", 5).replacing(&["course-attempts"]),
    basics("course-quorums", 7),
    basics("course-phases", 8),
    basics("course-adoption", 8),
    basics("course-late-accepts", 7),
    basics("course-learning", 7),
    basics("course-crashes", 7),
    basics("course-reused-ballot", 6),
    basics("course-ballots", 6),
    basics("course-hidden-ballot", 8),
    basics("course-duel", 7).replacing(&["course-livelock"]),
    basics("course-log", 7).replacing(&["course-multi-paxos"]),
    basics("course-takeover", 7).replacing(&["course-new-leader", "course-leader-change"]),
    basics("course-gaps", 8).replacing(&["course-logs"]),
    basics("course-possible-logs", 8).replacing(&["course-logs"]),
    in_practice("course-commit-index", 8).replacing(&["course-commit"]),
    in_practice("course-retries", 8).replacing(&["course-commit"]),
    in_practice("course-new-servers", 8).replacing(&["course-reconfiguration"]),
    in_practice("course-local-reads", 8).replacing(&["course-stale-read"]),
    in_practice("course-ordered-reads", 7).replacing(&["course-log-read"]),
    in_practice("course-lost-disk", 7),
];

/// The optional part. It counts towards neither the course's progress nor a grade.
pub const RAFT_PATH: &[PathListing] = &[
    raft("course-raft-elections", 10),
    raft("course-raft-repair", 9),
    raft("course-raft-restriction", 12),
    raft("course-raft-figure-8", 11),
    raft("course-raft-and-paxos", 8),
    raft("course-raft-lost-state", 8),
];

impl Catalogue {
    /// Whether the site offers *Paxos in 30 minutes*. A course that leaves out the first lessons does not.
    pub fn offers_introduction(self) -> bool {
        self.offers(PATH[0].slug)
    }

    /// The names of the lectures in the site's course.
    pub fn course_lectures(self) -> Vec<&'static str> {
        let lectures = self.syllabus().into_iter().flat_map(|course| &course.lectures);
        lectures.map(|(name, _)| name.as_str()).collect()
    }

    /// Whether the results in a lesson are kept. They are for Learn Paxos and for the site's own course.
    pub fn is_scored(self, slug: &str) -> bool {
        PATH.iter().chain(RAFT_PATH).any(|listing| listing.slug == slug) || self.is_in_course(slug)
    }

    /// The lessons that count towards a grade: the site's own course, and then what it offers of Learn Paxos.
    pub fn homework(self) -> impl Iterator<Item = Entry> {
        let own = self.syllabus().into_iter().flat_map(|course| &course.order).map(String::as_str);
        let offered = PATH
            .iter()
            .map(|listing| listing.slug)
            .filter(move |slug| self.offers(slug) && !self.is_in_course(slug));
        own.chain(offered).filter_map(move |slug| self.find(slug))
    }

    /// Whether each student takes the final test that belongs to their number.
    pub fn has_personal_test(self) -> bool {
        self.syllabus().is_some_and(|course| course.personal_test)
    }

    /// Whether the final test shows its answers, and the lab its solutions.
    pub fn shows_solutions(self) -> bool {
        self.syllabus().is_none_or(|course| !course.hides_solutions)
    }

    /// Returns the next or previous lesson: in the site's course, or else among the built-in ones.
    pub fn neighbour(self, slug: &str, is_ahead: bool) -> Option<Entry> {
        let sequence: Vec<&str> = match self.syllabus().filter(|_| self.is_in_course(slug)) {
            Some(syllabus) => syllabus.order.iter().map(String::as_str).collect(),
            None => self.offered().map(|entry| entry.slug).collect(),
        };
        let at = sequence.iter().position(|other| *other == slug)?;
        self.find(sequence.get(if is_ahead { at + 1 } else { at.checked_sub(1)? })?)
    }
}
