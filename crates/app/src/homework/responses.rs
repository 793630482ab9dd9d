//! What a student answered in the lessons: the chosen options, and the runs that solved the tasks.

use crate::PlayedLesson;
use crate::lesson::task::Graded;
use lesson::{Catalogue, Inline, Item};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// An answer to a question or task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Answer {
    /// The student chose to skip the item, or asked to be shown.
    Skipped,
    /// The index of an option, in the order of the lesson's source.
    Choice(usize),
    /// The moves from the start of a task, written as in a run file.
    Run(Rc<[serde_json::Value]>),
}

/// Identifies a question or task within its lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ItemId {
    /// The position among the lesson's questions and tasks, from 0.
    pub position: u32,
    /// The checksum of its wording. Only a course's own lessons have one, because only they are edited during a term.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checksum: Option<u32>,
}

/// What else recognizes an item of a course's own lesson after an edit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Fingerprint {
    /// The id that the author has given it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The checksum of the question or instruction.
    pub text: u32,
    /// The checksum of each option.
    pub options: Vec<u32>,
    /// The option that was right at the time. It earns nothing, but shows whether an edit has changed the mark.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<usize>,
    /// Whether another item of the lesson has the same text, whatever its options.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub twin: bool,
}

/// The first and the latest answer to a question or task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Response {
    pub item: ItemId,
    /// Built-in lessons and earlier releases have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<Fingerprint>,
    pub first: Answer,
    pub latest: Answer,
}

impl Response {
    pub(super) fn author_id(&self) -> Option<&str> {
        self.fingerprint.as_ref()?.id.as_deref()
    }

    /// Whether the latest answer was right when it was given, if that is known.
    pub(super) fn was_right(&self) -> Option<bool> {
        Some(self.latest == Answer::Choice(self.fingerprint.as_ref()?.key?))
    }

    pub(super) fn may_have_twin(&self) -> bool {
        self.fingerprint.as_ref().is_none_or(|fingerprint| fingerprint.twin)
    }
}

/// The responses in each lesson, by slug.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Responses(BTreeMap<String, Vec<Response>>);

impl Responses {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &Response)> {
        self.0
            .iter()
            .flat_map(|(slug, responses)| responses.iter().map(move |response| (slug.as_str(), response)))
    }

    pub(super) fn by_lesson(&self) -> impl Iterator<Item = (&str, &[Response])> {
        self.0.iter().map(|(slug, responses)| (slug.as_str(), responses.as_slice()))
    }

    fn in_lesson(&self, slug: &str) -> &[Response] {
        self.0.get(slug).map_or_default(Vec::as_slice)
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
        let index = responses.iter().position(|saved| saved.item == response.item).unwrap_or_else(|| {
            responses.push(response.clone());
            responses.len() - 1
        });
        &mut responses[index]
    }

    /// Stores the latest answer. An earlier first answer stays.
    pub(crate) fn update(&mut self, slug: &str, response: &Response) {
        let stored = self.get_or_insert(slug, response);
        stored.latest = response.latest.clone();
        stored.fingerprint.clone_from(&response.fingerprint);
    }
}

pub(super) static CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);

/// The checksum of some texts in a row.
pub(crate) fn checksum(texts: impl IntoIterator<Item = impl AsRef<str>>) -> u32 {
    let mut digest = CRC.digest();
    for text in texts {
        digest.update(text.as_ref().as_bytes());
    }
    digest.finalize()
}

/// The words of a question or task.
#[derive(PartialEq)]
pub(super) struct Wording {
    pub text: String,
    /// A task has none.
    pub options: Vec<String>,
}

impl Wording {
    /// The text behind [`ItemId::checksum`]. Hand-in files depend on it, so it must never change.
    pub(super) fn joined(&self) -> String {
        format!("{}\n{}", self.text, self.options.join("\n"))
    }
}

impl PlayedLesson {
    pub(super) fn wording(&self, place: Graded) -> Wording {
        match &self.lesson.parts[place.part].items[place.item] {
            Item::Ask(question) => Wording {
                text: Inline::plain(&question.text),
                options: question.choices.iter().map(|choice| Inline::plain(&choice.text)).collect(),
            },
            item => Wording {
                text: item.task().map_or_default(|task| Inline::plain(&task.text)),
                options: Vec::new(),
            },
        }
    }

    /// The position of a question or task among the lesson's.
    pub(crate) fn position(&self, place: Graded) -> Option<u32> {
        (0..).zip(self.graded()).find(|(_, other)| *other == place).map(|(position, _)| position)
    }

    pub(super) fn identify(
        &self,
        catalogue: Catalogue,
        place: Graded,
    ) -> Option<(ItemId, Option<Fingerprint>)> {
        let position = self.position(place)?;
        let entry = catalogue.find(&self.lesson.slug)?;
        if !entry.is_own() {
            return Some((ItemId { position, checksum: None }, None));
        }
        let wording = self.wording(place);
        let fingerprint = Fingerprint {
            id: entry.graded_id(position as usize).map(str::to_owned),
            text: checksum([&wording.text]),
            options: wording.options.iter().map(|option| checksum([option])).collect(),
            key: self.right_answer(place.part, place.item),
            twin: self.graded().any(|other| other != place && self.wording(other).text == wording.text),
        };
        Some((ItemId { position, checksum: Some(checksum([wording.joined()])) }, Some(fingerprint)))
    }

    /// Returns the response of a student who gives only this answer.
    pub(crate) fn response(&self, catalogue: Catalogue, place: Graded, answer: Answer) -> Option<Response> {
        let (item, fingerprint) = self.identify(catalogue, place)?;
        Some(Response { item, fingerprint, first: answer.clone(), latest: answer })
    }
}
