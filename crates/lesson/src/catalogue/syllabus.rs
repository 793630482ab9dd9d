//! A lecturer's course, as the `paxoscope` command passes it to the page.

use protocol::script::LabStage;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The contents of a course folder.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Syllabus {
    /// The name of the site.
    pub title: String,
    /// The text below the title on the home page.
    pub description: String,
    /// The slugs of the course's lessons, in teaching order. Those without a source are built in.
    pub order: Vec<String>,
    /// The Markdown of the course's own lessons, by slug.
    pub sources: BTreeMap<String, String>,
    /// The built-in lessons that the home page offers below the course. `None` means all.
    pub built_in: Option<BTreeSet<String>>,
    /// The URL of each picture or lesson file, by the path with which lessons refer to it.
    pub addresses: BTreeMap<String, String>,
    /// What the course folder says about each of its lessons, by slug.
    pub files: BTreeMap<String, CourseFile>,
    /// The slug and source of each of the course's lectures, in teaching order.
    pub lectures: Vec<(String, String)>,
    /// The course's own starting code for stages of the lab.
    pub lab: BTreeMap<LabStage, String>,
    /// Whether each student's final test is seeded by their number.
    pub personal_test: bool,
    /// Whether the final test keeps its answers, and the lab its solutions.
    pub hides_solutions: bool,
    /// The errors and warnings that a preview shows.
    pub diagnostics: Vec<String>,
}

/// The facts about a lesson that follow from its place in the course folder.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct CourseFile {
    /// The title, if the text has none.
    pub name: String,
    /// The chapter, if the front matter has none.
    pub chapter: String,
    /// The meaning of each link and picture, by its destination as written.
    pub destinations: BTreeMap<String, Destination>,
    /// Whether it has speaker notes that the site leaves out.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub lacks_notes: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Destination {
    /// A route of the page, or another address relative to it.
    Link(String),
    /// A key of [`Syllabus::addresses`].
    Picture(String),
    /// Something that the site does not have.
    Missing,
}

impl Syllabus {
    /// The source of one of the course's lectures.
    pub fn lecture(&self, slug: &str) -> Option<&str> {
        self.lectures
            .iter()
            .find(|(other, _)| other.eq_ignore_ascii_case(slug))
            .map(|(_, source)| source.as_str())
    }

    /// The position of a lesson in the course.
    pub(crate) fn position(&self, slug: &str) -> Option<usize> {
        self.order.iter().position(|other| other == slug)
    }

    /// Whether a built-in lesson appears anywhere on the site.
    pub(super) fn lists(&self, slug: &str) -> bool {
        self.position(slug).is_some() || self.offers(slug)
    }

    pub(super) fn offers(&self, slug: &str) -> bool {
        self.built_in.as_ref().is_none_or(|slugs| slugs.contains(slug))
    }
}
