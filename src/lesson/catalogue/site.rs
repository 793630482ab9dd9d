//! The catalogue of one site.

use super::listing::Listing;
use super::syllabus::Syllabus;
use crate::protocol::script::Stage;

/// The lessons and files of a site. The default has only the built-in ones.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Catalogue {
    syllabus: Option<&'static Syllabus>,
    /// The course's own lessons, in teaching order.
    pub(super) own: &'static [Listing],
}

impl Catalogue {
    /// Returns the catalogue of a site with a course. An [`Entry`](crate::lesson::Entry) has `'static` texts, so the
    /// course's memory is never freed.
    pub fn new(syllabus: Syllabus) -> Self {
        let syllabus: &'static Syllabus = Box::leak(Box::new(syllabus));
        let own =
            syllabus.order.iter().filter_map(|slug| Some(Listing::new(slug, syllabus.sources.get(slug)?)));
        Catalogue { syllabus: Some(syllabus), own: own.collect::<Vec<_>>().leak() }
    }

    /// The site's course, if it has one.
    pub fn syllabus(self) -> Option<&'static Syllabus> {
        self.syllabus
    }

    /// Whether a lesson is part of the site's course.
    pub fn is_in_course(self, slug: &str) -> bool {
        self.syllabus.is_some_and(|syllabus| syllabus.position(slug).is_some())
    }

    /// Whether the site offers a built-in lesson in its usual place: under its deck, or in Learn Paxos.
    pub fn offers(self, slug: &str) -> bool {
        self.syllabus.is_none_or(|syllabus| syllabus.offers(slug))
    }

    /// The URL of a file in the course folder. A lesson can load nothing else.
    pub fn address(self, path: &str) -> Option<&'static str> {
        self.syllabus?.addresses.get(path).map(String::as_str)
    }

    /// The code that a stage of the lab starts with.
    pub fn starting_code(self, stage: Stage) -> &'static str {
        self.syllabus.and_then(|it| it.lab.get(&stage)).map_or(stage.starting_code(), String::as_str)
    }
}
