//! Where lectures come from: the site's course, our own files, this browser or a link.

use super::Lectures;
use super::address::{INTRODUCTION, LectureKey, LectureRoute, READY_LECTURES};
use crate::app::course::path::PATH;
use crate::app::{Context, Section};
use crate::lesson::Catalogue;
use crate::lesson::lecture::Located;
use crate::text::{ENGLISH, current_language, say};
use crate::tools::drafts;
use std::rc::Rc;

/// Why there is no source.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Unavailable {
    /// The file at this path has yet to be fetched.
    Pending(String),
    FetchFailed,
    /// There is no such lecture, as this message explains.
    Unknown(String),
}

impl Lectures {
    pub(crate) fn source(&self, key: &LectureKey, catalogue: Catalogue) -> Result<Rc<str>, Unavailable> {
        match key {
            LectureKey::Named(name) => self.named(name, catalogue),
            // It is built in, and is no lecture file.
            LectureKey::Construction(_) => Ok(Rc::default()),
            LectureKey::Saved(id) => self
                .saved
                .get(id)
                .map(Rc::from)
                .ok_or_else(|| Unavailable::Unknown(say("lecture-not-here", &[]))),
            LectureKey::Linked(code) => match self.open.as_ref().filter(|open| open.key == *key) {
                Some(open) => Ok(Rc::clone(&open.source)),
                None => drafts::source(code)
                    .map(Rc::from)
                    .map_err(|_| Unavailable::Unknown(say("lecture-bad-link", &[]))),
            },
        }
    }

    fn named(&self, name: &str, catalogue: Catalogue) -> Result<Rc<str>, Unavailable> {
        if let Some(source) = catalogue.syllabus().and_then(|course| course.lecture(name)) {
            return Ok(source.into());
        }
        let Some(name) =
            READY_LECTURES.iter().chain(&[INTRODUCTION]).find(|ready| ready.eq_ignore_ascii_case(name))
        else {
            let known = [catalogue.course_lectures(), READY_LECTURES.to_vec()].concat();
            return Err(Unavailable::Unknown(
                Located::from(name.to_owned()).unknown("lecture-unknown", &known).message,
            ));
        };
        let fetched = |language: &str| {
            let path = format!("lectures/{name}.{language}.md");
            self.fetched
                .get(&path)
                .cloned()
                .ok_or(Unavailable::Pending(path))?
                .ok_or(Unavailable::FetchFailed)
        };
        match fetched(current_language()) {
            // A language need not have every lecture.
            Err(Unavailable::FetchFailed) => fetched(ENGLISH),
            result => result,
        }
    }

    /// The paths that the page must fetch now.
    pub(crate) fn pending(&self, context: Context<'_>) -> Vec<String> {
        let keys = match context.page.section() {
            Some(Section::Lectures(LectureRoute::List)) => {
                READY_LECTURES.map(|name| LectureKey::Named(name.to_owned())).to_vec()
            }
            _ => self.wanted(context).into_iter().collect(),
        };
        let pending = |key| {
            if let Err(Unavailable::Pending(path)) = self.source(key, context.catalogue) {
                Some(path)
            } else {
                None
            }
        };
        keys.iter().filter_map(pending).collect()
    }
}

impl Catalogue {
    /// Whether the site offers *Paxos in 30 minutes*. A course that leaves out the first lessons does not.
    pub(crate) fn offers_introduction(self) -> bool {
        self.offers(PATH[0].slug)
    }

    /// The names of the lectures in the site's course.
    pub(crate) fn course_lectures(self) -> Vec<&'static str> {
        let lectures = self.syllabus().into_iter().flat_map(|course| &course.lectures);
        lectures.map(|(name, _)| name.as_str()).collect()
    }
}
