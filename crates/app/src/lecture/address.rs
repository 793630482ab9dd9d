//! The addresses of lectures and of their slides.

use lesson::{Deck, decks};
use std::fmt;
use std::rc::Rc;

const SHORT: &str = "short";
/// The lecture that a newcomer follows alone.
pub const INTRODUCTION: &str = "paxos-in-30-minutes";

/// Says where a lecture's source is. No name contains a dot, so the three forms cannot be confused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureKey {
    /// A lecture of the site's course, or one of ours.
    Named(String),
    /// `saved.ID`: a lecture in this browser.
    Saved(String),
    /// `own.CODE`: the compressed source itself.
    Linked(Rc<str>),
    /// A deck's construction, which has addresses of its own.
    Construction(&'static Deck),
}

impl LectureKey {
    pub fn introduction() -> Self {
        LectureKey::Named(INTRODUCTION.to_owned())
    }

    /// Returns `None` for the empty code of a source that is too long for a link.
    pub(super) fn linked(code: String) -> Option<Self> {
        (!code.is_empty()).then(|| LectureKey::Linked(code.into()))
    }
}

/// A slide within an item.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cue {
    /// The stop of a lesson or run, counted from the item's start, or the move of a comparison.
    pub step: usize,
    /// Whether the answer is shown, if that takes a press of its own.
    pub is_answered: bool,
}

/// A place in a lecture, such as `3/17a/1`. It does not depend on the length of the items before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bookmark {
    /// The title slide is item 0. In an address this is the item's number, and elsewhere its position.
    pub item: usize,
    pub(crate) cue: Cue,
    /// The screenful, if the slide's text needs several.
    pub(crate) page: usize,
    /// Whether an address is on the route that skips the optional items.
    pub(crate) is_short: bool,
}

impl Bookmark {
    pub fn new(item: usize, step: usize) -> Self {
        Bookmark { item, cue: Cue { step, is_answered: false }, ..Bookmark::default() }
    }

    /// The title slide of the short route.
    pub fn short() -> Self {
        Bookmark { is_short: true, ..Bookmark::default() }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureRoute {
    /// `#/lectures`
    List,
    /// `#/lectures/KEY`
    Outline(LectureKey),
    /// `#/lecture/KEY/BOOKMARK` or `#/build/DECK/BOOKMARK`, with `short/` before the bookmark on the short route
    Slide(LectureKey, Bookmark),
}

impl LectureRoute {
    pub(crate) fn parse(segments: &[&str]) -> Option<Self> {
        Some(match *segments {
            ["lectures" | "lecture"] => LectureRoute::List,
            ["lectures", key] => LectureRoute::Outline(parse_key(key)),
            [page @ ("lecture" | "build"), key, SHORT, ref place @ ..] if place.first() != Some(&SHORT) => {
                let LectureRoute::Slide(key, place) = Self::parse(&[&[page, key], place].concat())? else {
                    return None;
                };
                LectureRoute::Slide(key, Bookmark { is_short: true, ..place })
            }
            [page @ ("lecture" | "build"), key, ref place @ ..] if place.len() <= 3 => {
                let number =
                    |index: usize| place.get(index).unwrap_or(&"0").trim_end_matches('a').parse().ok();
                let is_answered = place.get(1).is_some_and(|step| step.ends_with('a'));
                let cue = Cue { step: number(1)?, is_answered };
                let deck = || decks().iter().find(|deck| deck.key.eq_ignore_ascii_case(key));
                let key = if page == "build" { LectureKey::Construction(deck()?) } else { parse_key(key) };
                LectureRoute::Slide(
                    key,
                    Bookmark { item: number(0)?, cue, page: number(2)?, is_short: false },
                )
            }
            _ => return None,
        })
    }

    pub fn key(&self) -> Option<&LectureKey> {
        match self {
            LectureRoute::List => None,
            LectureRoute::Outline(key) | LectureRoute::Slide(key, _) => Some(key),
        }
    }

    pub(crate) fn is_linked_outline(&self) -> bool {
        matches!(self, LectureRoute::Outline(LectureKey::Linked(_)))
    }

    pub(super) fn with_key(self, key: LectureKey) -> Self {
        match self {
            LectureRoute::List => self,
            LectureRoute::Outline(_) => LectureRoute::Outline(key),
            LectureRoute::Slide(_, place) => LectureRoute::Slide(key, place),
        }
    }
}

fn parse_key(text: &str) -> LectureKey {
    match text.split_once('.') {
        Some(("own", code)) => LectureKey::Linked(code.into()),
        Some(("saved", id)) => LectureKey::Saved(id.to_owned()),
        _ => LectureKey::Named(text.to_owned()),
    }
}

impl fmt::Display for LectureKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LectureKey::Named(name) => f.write_str(name),
            LectureKey::Saved(id) => write!(f, "saved.{id}"),
            LectureKey::Linked(code) => write!(f, "own.{code}"),
            LectureKey::Construction(deck) => f.write_str(deck.key),
        }
    }
}

impl fmt::Display for LectureRoute {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = if matches!(self.key(), Some(LectureKey::Construction(_))) { "build" } else { "lecture" };
        match self {
            LectureRoute::List => f.write_str("#/lectures"),
            LectureRoute::Outline(key) => write!(f, "#/lectures/{key}"),
            LectureRoute::Slide(key, start) if *start == Bookmark::default() => write!(f, "#/{path}/{key}"),
            LectureRoute::Slide(key, start) if *start == Bookmark::short() => {
                write!(f, "#/{path}/{key}/{SHORT}")
            }
            LectureRoute::Slide(key, Bookmark { item, cue, page, is_short }) => {
                let route = if *is_short { format!("/{SHORT}") } else { String::new() };
                let answered = if cue.is_answered { "a" } else { "" };
                write!(f, "#/{path}/{key}{route}/{item}/{}{answered}", cue.step)?;
                if *page == 0 { Ok(()) } else { write!(f, "/{page}") }
            }
        }
    }
}

/// The slug of an item's lesson starts with this. No lesson of the catalogue has a dot in its slug.
pub(super) const SLUG_PREFIX: &str = "lecture.";

/// The lectures in `static/lectures/`: our own, and then the decks' from the easiest to the hardest. They are fetched when
/// they are needed.
pub const READY_LECTURES: [&str; 8] =
    ["paxos", "multi-paxos", "raft", "marshall", "javed", "helwer", "meling", "krishnamurthy"];
