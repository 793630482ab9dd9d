//! The catalogue of one site.

use super::listing::Listing;
use super::syllabus::{CourseFile, Destination, Syllabus};
use protocol::script::LabStage;

/// The lessons and files of a site. The default has only the built-in ones.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Catalogue {
    syllabus: Option<&'static Syllabus>,
    /// The course's own lessons, in teaching order.
    pub(super) own: &'static [Listing],
    /// The lesson whose links [`Catalogue::destination`] resolves.
    file: Option<&'static CourseFile>,
    /// In a lecture, a picture that the course lacks stays a picture. The browser has it, or reports it as missing.
    pub(crate) keeps_unknown_pictures: bool,
}

impl Catalogue {
    /// Returns the catalogue of a site with a course. An [`Entry`](crate::Entry) has `'static` texts, so the
    /// course's memory is never freed.
    pub fn new(syllabus: Syllabus) -> Self {
        let syllabus: &'static Syllabus = Box::leak(Box::new(syllabus));
        let own = syllabus.order.iter().filter_map(|slug| {
            Some(Listing::in_course(slug, syllabus.sources.get(slug)?, syllabus.files.get(slug)))
        });
        Catalogue { syllabus: Some(syllabus), own: own.collect::<Vec<_>>().leak(), ..Catalogue::default() }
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

    /// Returns the catalogue as one of the course's lessons sees it.
    pub(crate) fn for_lesson(self, slug: &str) -> Self {
        Catalogue { file: self.syllabus.and_then(|syllabus| syllabus.files.get(slug)), ..self }
    }

    /// What a link or picture refers to, if the course knows it.
    pub(crate) fn destination(self, written: &str) -> Option<Destination> {
        let own = self.file.and_then(|file| file.destinations.get(written)).cloned();
        own.or_else(|| self.address(written).map(|_| Destination::Picture(written.to_owned())))
    }

    /// The title of a lesson whose text has none.
    pub(crate) fn default_title(self, slug: &str) -> String {
        self.file.map_or(slug, |file| &file.name).to_owned()
    }

    /// The code that a stage of the lab starts with.
    pub fn starting_code(self, stage: LabStage) -> &'static str {
        self.syllabus
            .and_then(|syllabus| syllabus.lab.get(&stage))
            .map_or(stage.starting_code(), String::as_str)
    }
}
