//! A construction seen from outside: its stages with their lessons, and the reader's place in it.

use super::beat_route;
use crate::lecture::played::PlayedLecture;
use crate::lecture::{Bookmark, INTRODUCTION, LectureKey, LectureRoute};
use lesson::construction::Construction;
use lesson::{Catalogue, Deck, Entry};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The slide that was last shown in each construction, by the deck's key, and in *Paxos in 30 minutes*.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Places(BTreeMap<String, Place>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Place {
    /// The beat's number.
    beat: usize,
    slide: usize,
    #[serde(default, rename = "short", skip_serializing_if = "std::ops::Not::not")]
    is_short: bool,
    /// Whether the reader has reached the ending before.
    #[serde(default, rename = "finished", skip_serializing_if = "std::ops::Not::not")]
    was_finished: bool,
}

pub struct StageView {
    pub name: &'static str,
    pub route: LectureRoute,
    /// The lessons that the site offers.
    pub cases: Vec<Entry>,
}

/// The way from a lesson back to the stage that lists it.
#[derive(Clone, Debug, PartialEq)]
pub struct StageLink {
    pub name: &'static str,
    pub route: LectureRoute,
}

impl StageView {
    pub fn all(construction: &Construction, catalogue: Catalogue, is_short: bool) -> Vec<StageView> {
        let offered = |slug: &&str| catalogue.offered().find(|entry| entry.slug == *slug);
        let stages = construction.stages.iter().enumerate().map(|(index, stage)| StageView {
            name: stage.name,
            route: beat_route(construction, construction.first_beat(index), is_short),
            cases: stage.cases.iter().filter_map(offered).collect(),
        });
        stages.collect()
    }
}

impl Place {
    /// The index of its beat. One that no longer exists counts as the ending.
    fn index(self, construction: &Construction) -> usize {
        construction.numbered(self.beat).unwrap_or(construction.beats.len() - 1)
    }

    fn is_ending(self, construction: &Construction) -> bool {
        self.index(construction) + 1 == construction.beats.len()
    }
}

impl Places {
    pub(crate) fn from_json(json: &str) -> Self {
        serde_json::from_str(json).unwrap_or_default()
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::json!(self).to_string()
    }

    /// Keeps the place in a construction or the introduction, and ignores any other lecture.
    pub(crate) fn remember(&mut self, lecture: &PlayedLecture, place: Bookmark) {
        let key = match lecture.construction() {
            Some(construction) => construction.deck.key,
            None if lecture.key == LectureKey::introduction() => INTRODUCTION,
            None => return,
        };
        let Bookmark { item, cue, is_short, .. } = lecture.address_of(place);
        let was_finished =
            self.0.get(key).is_some_and(|old| old.was_finished) || place.item + 1 == lecture.items.len();
        self.0.insert(key.to_owned(), Place { beat: item, slide: cue.step, is_short, was_finished });
    }

    /// The slide at which the reader has left the introduction, unless they have been to its end.
    pub fn in_introduction(&self) -> Option<LectureRoute> {
        let place = self.0.get(INTRODUCTION).filter(|place| place.beat > 0 && !place.was_finished)?;
        Some(LectureRoute::Slide(LectureKey::introduction(), Bookmark::new(place.beat, place.slide)))
    }

    pub fn has(&self, deck: &Deck) -> bool {
        self.0.contains_key(deck.key)
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Keeps the later of two places in a construction.
    pub(crate) fn add(&mut self, other: &Places) {
        for (key, &place) in &other.0 {
            let construction = Construction::decks().find(|deck| deck.key == key).map(Construction::of);
            let order =
                |place: Place| (construction.as_ref().map_or(place.beat, |it| place.index(it)), place.slide);
            let own = self.0.entry(key.clone()).or_insert(place);
            let later = if order(place) > order(*own) { place } else { *own };
            *own = Place { was_finished: own.was_finished || place.was_finished, ..later };
        }
    }

    /// Merges with the `stored` places. A place is this tab's if it differs from `base`.
    pub(crate) fn merge(&self, base: &Places, stored: &Places) -> Places {
        let mut next = stored.clone();
        for (deck, &place) in &self.0 {
            let theirs = next.0.entry(deck.clone()).or_insert(place);
            let latest = if base.0.get(deck) == Some(&place) { *theirs } else { place };
            *theirs = Place { was_finished: theirs.was_finished || place.was_finished, ..latest };
        }
        next
    }

    /// The stage at which the reader has stopped, unless they are at the first slide or at the ending.
    pub fn unfinished(&self, construction: &Construction) -> Option<StageLink> {
        let place @ &Place { beat, slide, is_short, .. } = self.0.get(construction.deck.key)?;
        let index = place.index(construction);
        let is_under_way = (index, slide) != (0, 0) && !place.is_ending(construction);
        is_under_way.then(|| StageLink {
            name: construction.stages[construction.beats[index].stage].name,
            route: LectureRoute::Slide(
                LectureKey::Construction(construction.deck),
                Bookmark { is_short, ..Bookmark::new(beat, slide) },
            ),
        })
    }

    pub fn is_finished(&self, construction: &Construction) -> bool {
        self.0
            .get(construction.deck.key)
            .is_some_and(|place| place.was_finished || place.is_ending(construction))
    }

    /// Leads to the slide that the reader has left, if that is in the lesson's stage, and otherwise to the stage's start.
    pub fn way_back(&self, deck: &'static Deck, slug: &str) -> Option<StageLink> {
        let construction = Construction::of(deck);
        let stage = construction.stage_of_case(slug)?;
        let name = construction.stages[stage].name;
        let start =
            || StageLink { name, route: beat_route(&construction, construction.first_beat(stage), false) };
        Some(self.unfinished(&construction).filter(|link| link.name == name).unwrap_or_else(start))
    }
}
