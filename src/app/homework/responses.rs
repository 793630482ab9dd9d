//! What a student answered in the lessons: the chosen options, and the runs that solved the tasks.

use crate::app::PlayedLesson;
use crate::app::lesson::task::Graded;
use crate::lesson::{Catalogue, Inline, Item};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// An answer to a question or task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(in crate::app) enum Answer {
    /// The student went on without answering, or asked to be shown.
    Skipped,
    /// The index of an option, in the order of the lesson's source.
    Choice(usize),
    /// The moves from the start of a task, written as in a run file.
    Run(Vec<serde_json::Value>),
}

/// Identifies a question or task within its lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::app) struct ItemId {
    /// The position among the lesson's questions and tasks, from 0.
    pub position: u32,
    /// The checksum of its wording. Only a course's own lessons have one, because only they are edited during a term.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checksum: Option<u32>,
}

/// The first and the latest answer to a question or task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::app) struct Response {
    pub item: ItemId,
    pub first: Answer,
    pub latest: Answer,
}

/// The responses in each lesson, by slug.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::app) struct Responses(BTreeMap<String, Vec<Response>>);

impl Responses {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &Response)> {
        self.0.iter().flat_map(|(slug, responses)| responses.iter().map(move |it| (slug.as_str(), it)))
    }

    pub(crate) fn in_lesson(&self, slug: &str) -> &[Response] {
        self.0.get(slug).map(Vec::as_slice).unwrap_or_default()
    }

    pub(crate) fn get(&self, slug: &str, item: ItemId) -> Option<&Response> {
        self.in_lesson(slug).iter().find(|response| response.item == item)
    }

    pub(crate) fn has_position(&self, slug: &str, position: u32) -> bool {
        self.in_lesson(slug).iter().any(|response| response.item.position == position)
    }

    /// Returns the stored response to the same item, after inserting this one if there is none.
    pub(crate) fn get_or_insert(&mut self, slug: &str, response: &Response) -> &mut Response {
        let responses = self.0.entry(slug.to_owned()).or_default();
        let index = responses.iter().position(|it| it.item == response.item).unwrap_or_else(|| {
            responses.push(response.clone());
            responses.len() - 1
        });
        &mut responses[index]
    }

    /// Stores the latest answer. An earlier first answer stays.
    pub(crate) fn update(&mut self, slug: &str, response: &Response) {
        self.get_or_insert(slug, response).latest = response.latest.clone();
    }
}

pub(super) fn checksum(text: &str) -> u32 {
    const CRC: crc::Crc<u32, crc::NoTable> = crc::Crc::<u32, crc::NoTable>::new(&crc::CRC_32_ISO_HDLC);
    CRC.checksum(text.as_bytes())
}

impl PlayedLesson {
    /// The text of a question and its options, or of a task.
    pub(super) fn wording(&self, place: Graded) -> (String, Vec<String>) {
        match &self.lesson.parts[place.part].items[place.item] {
            Item::Ask(question) => (
                Inline::plain(&question.text),
                question.choices.iter().map(|it| Inline::plain(&it.text)).collect(),
            ),
            item => (item.task().map(|task| Inline::plain(&task.text)).unwrap_or_default(), Vec::new()),
        }
    }

    pub(in crate::app) fn item_id(&self, catalogue: Catalogue, place: Graded) -> Option<ItemId> {
        let (position, _) = (0..).zip(self.graded()).find(|(_, it)| *it == place)?;
        let checksum = catalogue.find(&self.lesson.slug)?.is_own().then(|| {
            let (text, options) = self.wording(place);
            checksum(&[text, options.join("\n")].join("\n"))
        });
        Some(ItemId { position, checksum })
    }
}
