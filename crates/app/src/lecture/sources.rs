//! Where lectures come from: the site's course, our own files, this browser or a link.

use super::Lectures;
use super::address::{INTRODUCTION, LectureKey, LectureRoute, READY_LECTURES};
use crate::{Context, Section};
use lesson::Catalogue;
use lesson::lecture::Located;
use std::rc::Rc;
use text::{ENGLISH, current_language, say};
use tools::drafts;

/// Why there is no source.
#[derive(Clone, Debug, PartialEq)]
pub enum Unavailable {
    /// The file at this path has yet to be fetched.
    Pending(String),
    FetchFailed,
    /// There is no such lecture, as this message explains.
    Unknown(String),
}

impl Lectures {
    pub fn source(&self, key: &LectureKey, catalogue: Catalogue) -> Result<Rc<str>, Unavailable> {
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
    pub fn pending(&self, context: Context<'_>) -> Vec<String> {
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
