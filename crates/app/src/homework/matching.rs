//! Finds the question or task that a response belongs to.
//!
//! During a term, a lecturer may add, move and reword questions, and rename or split lessons. A response has no text, only
//! its old position and checksums. The rules below are tried from the surest to the least sure, and each needs a single
//! candidate. docs/reference/grading.md lists them for lecturers.

use super::responses::{Answer, CRC, Response, Responses};
use super::{KeyItem, KeyLesson};

/// A response, and the lesson under which it is stored.
#[derive(Clone, Copy)]
pub(super) struct Origin<'a> {
    pub slug: &'a str,
    pub response: &'a Response,
}

/// The indices of an item in the answer key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct KeyPlace {
    pub lesson: usize,
    pub item: usize,
}

/// How sure a match is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Basis {
    /// The item is unchanged.
    Same,
    /// The item has changed but is recognizable, or another has the same wording.
    Similar,
    /// It could also be another item.
    Guess,
}

pub(super) struct Match<'a> {
    pub origin: Origin<'a>,
    pub place: KeyPlace,
    pub basis: Basis,
}

#[derive(Default)]
pub(super) struct Matches<'a> {
    /// Those of one lesson are in the order in which the student first answered.
    pub matches: Vec<Match<'a>>,
    pub unmatched: Vec<Origin<'a>>,
}

pub(super) fn find<'a>(key: &[KeyLesson], responses: &'a Responses) -> Matches<'a> {
    let mut found = Matches::default();
    let all = responses;
    for (slug, responses) in all.by_lesson() {
        let lesson = OldLesson::new(key, slug, responses, all);
        for (response, known) in responses.iter().zip(&lesson.known) {
            let origin = Origin { slug, response };
            match known.or_else(|| lesson.infer(response)) {
                Some((place, basis)) => found.matches.push(Match { origin, place, basis }),
                // A built-in lesson that is not part of the homework.
                None if lesson.home.is_none() && response.item.checksum.is_none() => {}
                None => found.unmatched.push(origin),
            }
        }
    }
    // Responses under a lesson's former name are older than those under its present one.
    let (mut matches, present): (Vec<_>, Vec<_>) =
        found.matches.into_iter().partition(|found| found.origin.slug != key[found.place.lesson].slug);
    matches.extend(present);
    Matches { matches, ..found }
}

/// A lesson as the student saw it.
struct OldLesson<'a> {
    key: &'a [KeyLesson],
    responses: &'a [Response],
    /// The student's responses in every lesson.
    all: &'a Responses,
    /// The lesson of the key that it has become.
    home: Option<usize>,
    /// Whether that lesson has the same name.
    keeps_name: bool,
    /// For each response, the item that has its id or its wording.
    known: Vec<Option<(KeyPlace, Basis)>>,
}

impl<'a> OldLesson<'a> {
    fn new(key: &'a [KeyLesson], slug: &str, responses: &'a [Response], all: &'a Responses) -> Self {
        let likeness = |&index: &usize| {
            let is_here = |response: &&Response| {
                key[index].items.iter().any(|item| item.has_id_of(response) || item.has_wording_of(response))
            };
            (responses.iter().filter(is_here).count(), key[index].slug == slug)
        };
        let home = (0..key.len()).max_by_key(likeness).filter(|index| likeness(index) != (0, false));
        let keeps_name = home.is_some_and(|home| key[home].slug == slug);
        let mut lesson = OldLesson { key, responses, all, home, keeps_name, known: Vec::new() };
        let is_unedited = keeps_name && responses.iter().all(|response| lesson.unmoved(response).is_some());
        lesson.known = responses.iter().map(|response| lesson.recognize(response, is_unedited)).collect();
        lesson
    }

    fn item(&self, place: KeyPlace) -> &'a KeyItem {
        &self.key[place.lesson].items[place.item]
    }

    fn places_in(&self, lesson: usize) -> impl Iterator<Item = KeyPlace> + use<> {
        (0..self.key[lesson].items.len()).map(move |item| KeyPlace { lesson, item })
    }

    fn home_places(&self) -> impl Iterator<Item = KeyPlace> {
        self.home.into_iter().flat_map(|home| self.places_in(home))
    }

    fn all_places(&self) -> impl Iterator<Item = KeyPlace> {
        (0..self.key.len()).flat_map(|lesson| self.places_in(lesson))
    }

    /// The item with the response's position and wording.
    fn unmoved(&self, response: &Response) -> Option<KeyPlace> {
        self.home_places().find(|&place| self.item(place).id == response.item)
    }

    /// The positions of the answered items with the response's wording, such as "Is a value chosen now?".
    fn answered_twins(&self, response: &Response) -> Vec<u32> {
        let is_twin =
            |other: &&Response| other.may_have_twin() && other.item.checksum == response.item.checksum;
        if response.may_have_twin() {
            self.responses.iter().filter(is_twin).map(|other| other.item.position).collect()
        } else {
            vec![response.item.position]
        }
    }

    /// Finds the item by its id or its wording: in this lesson, and otherwise in any.
    fn recognize(&self, response: &Response, is_unedited: bool) -> Option<(KeyPlace, Basis)> {
        // Built-in lessons keep their positions.
        if response.item.checksum.is_none() {
            return Some((self.unmoved(response).filter(|_| self.keeps_name)?, Basis::Same));
        }
        let has_id = |place: &KeyPlace| self.item(*place).has_id_of(response);
        let has_wording = |place: &KeyPlace| self.item(*place).has_wording_of(response);
        if let Some(place) =
            only(self.home_places().filter(has_id)).or_else(|| only(self.all_places().filter(has_id)))
        {
            return Some((place, if has_wording(&place) { Basis::Same } else { Basis::Similar }));
        }
        let candidates: Vec<KeyPlace> = self.home_places().filter(has_wording).collect();
        let twins = self.answered_twins(response);
        match (candidates.len(), twins.len()) {
            (1, 1) => {
                let had_twin = response.fingerprint.as_ref().is_some_and(|fingerprint| fingerprint.twin);
                // Reordering a question's options can give it the wording of another with the same text.
                let is_alike =
                    |place: &KeyPlace| has_wording(place) || self.item(*place).has_text_of(response);
                let is_unique = !had_twin && self.all_places().filter(is_alike).count() == 1;
                let basis = match (is_unique, self.keeps_name) {
                    (true, true) => Basis::Same,
                    (false, false) => Basis::Guess,
                    _ => Basis::Similar,
                };
                Some((candidates[0], basis))
            }
            (0, 1) => {
                // If the student has answered that question too, it is a twin and not this one after a move.
                let place = only(self.all_places().filter(has_wording))?;
                let is_answered = |(slug, other): (&str, &Response)| {
                    slug == self.key[place.lesson].slug && self.item(place).has_wording_of(other)
                };
                (!self.all.iter().any(is_answered)).then_some((place, Basis::Guess))
            }
            // Twins usually keep their order.
            (now, before) if now == before && !is_unedited => {
                let rank = twins.iter().filter(|&&position| position < response.item.position).count();
                Some((candidates[rank], Basis::Similar))
            }
            _ => Some((self.unmoved(response).filter(|_| is_unedited)?, Basis::Similar)),
        }
    }

    /// Finds an item whose wording has changed, or does not tell it from another.
    fn infer(&self, response: &Response) -> Option<(KeyPlace, Basis)> {
        let could_be = |place: &KeyPlace| self.item(*place).could_be(response);
        let is_free = |place: &KeyPlace| self.known.iter().flatten().all(|(known, _)| known != place);
        let free = || self.home_places().filter(could_be).filter(is_free);
        let is_ambiguous = self.answered_twins(response).len() > 1
            || self.home_places().any(|place| self.item(place).has_wording_of(response));
        let similar = || {
            only(free().filter(|&place| self.item(place).has_text_of(response)))
                .or_else(|| only(free().filter(|&place| self.item(place).corrects_typo_in(response))))
        };
        if !is_ambiguous && let Some(place) = similar() {
            return Some((place, Basis::Similar));
        }
        let in_place =
            self.between_neighbours(self.home?, response).and_then(|index| self.home_places().nth(index));
        let place =
            in_place.or_else(|| self.unmoved(response).filter(|_| self.keeps_name)).filter(could_be)?;
        self.item(place).may_share_options_with(response).then_some((place, Basis::Guess))
    }

    /// Returns the new index of an item whose known neighbours have both moved equally far. Nothing has then been added or
    /// removed between them.
    fn between_neighbours(&self, home: usize, response: &Response) -> Option<usize> {
        let position = response.item.position as usize;
        // The lecturer has replaced a built-in lesson by an edited copy.
        if response.item.checksum.is_none() {
            return Some(position);
        }
        let moves = self.responses.iter().zip(&self.known).filter_map(|(other, place)| {
            let (place, _) = place.filter(|(place, _)| place.lesson == home)?;
            Some(Move { from: other.item.position as usize, to: place.item })
        });
        let before = moves
            .clone()
            .filter(|neighbour| neighbour.from < position)
            .max_by_key(|neighbour| neighbour.from);
        let after =
            moves.filter(|neighbour| neighbour.from > position).min_by_key(|neighbour| neighbour.from);
        // The lesson's start and end count as neighbours too.
        let last_answered = self.responses.iter().map(|other| other.item.position as usize).max()?;
        let start = Move { from: 0, to: 0 };
        let end = Move { from: last_answered, to: self.key[home].items.len() - 1 };
        let index = before.unwrap_or(start).apply(position)?;
        (after.unwrap_or(end).apply(position) == Some(index)).then_some(index)
    }
}

/// An item's change of position.
#[derive(Clone, Copy)]
struct Move {
    from: usize,
    to: usize,
}

impl Move {
    /// Moves another position equally far.
    fn apply(self, position: usize) -> Option<usize> {
        position.checked_add(self.to)?.checked_sub(self.from)
    }
}

fn only<T>(mut candidates: impl Iterator<Item = T>) -> Option<T> {
    candidates.next().filter(|_| candidates.next().is_none())
}

impl KeyItem {
    fn has_id_of(&self, response: &Response) -> bool {
        response
            .author_id()
            .is_some_and(|id| self.fingerprint.as_ref().and_then(|new| new.id.as_deref()) == Some(id))
    }

    fn has_wording_of(&self, response: &Response) -> bool {
        let has_other_id = response.author_id().is_some()
            && self.fingerprint.as_ref().is_some_and(|new| new.id.is_some() && !self.has_id_of(response));
        self.id.checksum.is_some() && self.id.checksum == response.item.checksum && !has_other_id
    }

    fn has_text_of(&self, response: &Response) -> bool {
        self.fingerprint
            .as_ref()
            .zip(response.fingerprint.as_ref())
            .is_some_and(|(new, old)| new.text == old.text)
    }

    /// A question with another text and none of the old options is a new one.
    fn may_share_options_with(&self, response: &Response) -> bool {
        let Some((new, old)) = self.fingerprint.as_ref().zip(response.fingerprint.as_ref()) else {
            return true;
        };
        new.options.is_empty() || new.options.iter().any(|option| old.options.contains(option))
    }

    /// Whether the response is of the right kind, and has no other id. A question may have gained its id since.
    fn could_be(&self, response: &Response) -> bool {
        let is_task = self.options.is_empty();
        let is_right_kind = match response.latest {
            Answer::Skipped => true,
            Answer::Choice(_) => !is_task,
            Answer::Run(_) => is_task,
        };
        is_right_kind && (response.author_id().is_none() || self.has_id_of(response))
    }

    fn corrects_typo_in(&self, response: &Response) -> bool {
        let typos = || self.typos.get_or_init(|| typo_checksums(&self.wording));
        response.item.checksum.is_some_and(|checksum| typos().contains(&checksum))
    }
}

/// Returns the checksum of every text in which one character is added, left out, replaced or swapped with the next. There are
/// at most some 200,000, so one of them equals another question's checksum about once in 20,000 times.
fn typo_checksums(text: &str) -> Vec<u32> {
    const LENGTH_MAX: usize = 1_000;
    if text.len() > LENGTH_MAX {
        return Vec::new();
    }
    // Another digit makes another question.
    let alphabet = || (' '..='~').filter(|c| !c.is_ascii_digit()).chain("äöüß".chars());
    let mut checksums = Vec::new();
    for (at, current) in text.char_indices().chain([(text.len(), ' ')]) {
        let mut before = CRC.digest();
        before.update(&text.as_bytes()[..at]);
        let mut add = |typed: &[char], rest: &str| {
            let mut digest = before.clone();
            digest.update(String::from_iter(typed).as_bytes());
            digest.update(rest.as_bytes());
            checksums.push(digest.finalize());
        };
        let after = text.get(at + current.len_utf8()..).unwrap_or_default();
        for typed in alphabet() {
            add(&[typed], &text[at..]);
            add(&[typed], after);
        }
        add(&[], after);
        if let Some(next) = after.chars().next() {
            add(&[next, current], &after[next.len_utf8()..]);
        }
    }
    checksums
}

impl Match<'_> {
    /// Whether this response may belong to another item than a later one that matches the same.
    pub(super) fn is_rival_of(&self, later: &Match<'_>) -> bool {
        let key =
            |found: &Match<'_>| found.origin.response.fingerprint.as_ref().map(|fingerprint| fingerprint.key);
        // Two lessons had a question with this wording, and the right answers differed.
        let keys_differ = match key(self).zip(key(later)) {
            Some((earlier, later)) => earlier != later,
            // A file without fingerprints has only the student's answers to go by.
            None => self.origin.response.latest != later.origin.response.latest,
        };
        let was_twin = self.origin.slug != later.origin.slug && keys_differ;
        // Of two guesses for one item, at most one is true.
        !std::ptr::eq(self, later) && (was_twin || later.basis == Basis::Guess)
    }

    /// Returns an answer in terms of the item's present options, or `None` if the chosen option is gone.
    pub(super) fn translate(&self, item: &KeyItem, answer: &Answer) -> Option<Answer> {
        let fingerprints = self.origin.response.fingerprint.as_ref().zip(item.fingerprint.as_ref());
        let (&Answer::Choice(choice), Some((old, new))) = (answer, fingerprints) else {
            return Some(answer.clone());
        };
        if old.options == new.options {
            return Some(answer.clone());
        }
        let chosen = old.options.get(choice)?;
        let moved = new.options.iter().position(|option| option == chosen);
        // The chosen option has been reworded if each of the others is in its place, or has been reworded too.
        let is_in_place = |(before, now): (&u32, &u32)| before == now || !old.options.contains(now);
        let is_reworded =
            old.options.len() == new.options.len() && old.options.iter().zip(&new.options).all(is_in_place);
        moved.or(is_reworded.then_some(choice)).map(Answer::Choice)
    }
}
