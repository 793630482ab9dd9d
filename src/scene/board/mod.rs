//! The board: a run as a lecturer would draw it, with a lane for each node and a column for each round.
//!
//! `plot` sorts the steps into columns, `layout` gives them coordinates, and `draw` makes the shapes. The page, articles
//! and exports all show those shapes. The page lays its controls over them, one for each [`Handle`].

mod columns;
mod deeds;
mod draw;
mod ends;
mod heartbeats;
mod ink;
mod lanes;
mod layout;
mod plot;
mod time_axis;
mod wording;

pub(crate) use ink::{BoardInk, Tone};

use super::{Drawing, ExportInk, Knowledge, Lanes, Offer, Point, Rect, Size, Stretch, View};
use crate::protocol::NodeId;
use crate::sim::{History, MsgId};
use crate::text::Terms;
use layout::Layout;

/// A run, and what the audience may know of it.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    pub history: &'a History,
    pub terms: Terms,
    pub lanes: &'a Lanes,
    pub ghosts: &'a [Ghost],
    /// What this node cannot know is faded.
    pub knowledge: Option<&'a Knowledge>,
    /// Whether an open question hides what is chosen.
    pub is_secret: bool,
}

impl<'a> Story<'a> {
    pub fn new(history: &'a History, terms: Terms, lanes: &'a Lanes) -> Self {
        Story { history, terms, lanes, ghosts: &[], knowledge: None, is_secret: false }
    }

    fn at(&self, position: usize) -> View<'a> {
        View {
            is_secret: self.is_secret,
            ..View::at(self.history, self.history.line()[position], self.terms)
        }
    }
}

/// In the original run, this message of a replay arrived after this step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ghost {
    pub message: MsgId,
    pub after: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Full,
    /// The board stands in for the stage, so its lanes end in the cards' buttons.
    WithButtons,
    /// Only the acceptors' lanes, without arrows.
    Strip,
}

/// The part of the page that shows a board.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    pub size: Size,
    pub form: Form,
    pub zoom: f32,
    /// The step that the user has scrolled back to.
    pub first: Option<usize>,
    /// The step whose round must keep its arrows, if that is not the latest one.
    pub focus: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Page {
    Earlier,
    Later,
}

/// Something that has happened, and that *What if…* can change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pick {
    Message(MsgId),
    /// The messages under one label.
    Round(Vec<MsgId>),
    /// A node, after this many steps.
    Lane(NodeId, usize),
    /// A crash, a timeout or a change to the network.
    Step(usize),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The tip of a message in flight.
    Tip(MsgId),
    /// The label of these messages in flight.
    Round(Vec<MsgId>),
    Name(NodeId),
    State(NodeId),
    Button(Offer),
    Past(Pick),
}

/// An area that the user can press.
#[derive(Clone, Debug, PartialEq)]
pub struct Handle {
    pub subject: Subject,
    pub rect: Rect,
    pub name: String,
}

/// The line of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Trail {
    pub message: MsgId,
    pub points: Vec<Point>,
}

/// Where a step is drawn. One that receives a message and starts a round has two landmarks.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Landmark {
    pub node: NodeId,
    pub step: usize,
    pub rect: Rect,
}

/// A board in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Board {
    pub(crate) drawing: Drawing<ExportInk>,
    pub handles: Vec<Handle>,
    pub trails: Vec<Trail>,
    pub landmarks: Vec<Landmark>,
    pub texts: Vec<(String, Rect)>,
    /// The outlines around the votes that chose a value, each with its tooltip.
    pub outlines: Vec<(String, Rect)>,
    /// The number of steps that do not fit before the latest rounds.
    pub scrollback: usize,
}

impl Board {
    /// Draws the run up to its cursor.
    pub fn new(story: &Story<'_>, window: Window) -> Self {
        let (layout, scrollback) = Board::layout(story, window);
        Board { scrollback, ..draw::board(&layout) }
    }

    fn layout<'a>(story: &'a Story<'a>, window: Window) -> (Layout<'a>, usize) {
        let latest = Layout::window(story, window, None);
        let scrollback = latest.first_step;
        let earlier = window
            .first
            .filter(|&first| first < scrollback)
            .map(|first| Layout::window(story, window, Some(first.max(1))));
        (earlier.unwrap_or(latest), scrollback)
    }

    /// Returns the [`Window::first`] of the next or the previous windowful. Neighbours share a column if they have room.
    pub fn turned(story: &Story<'_>, window: Window, page: Page) -> Option<usize> {
        let (layout, scrollback) = Board::layout(story, window);
        let shown = layout.page();
        let first = match page {
            Page::Later => shown.to.max(shown.from + 1),
            Page::Earlier => {
                let candidates: Vec<usize> =
                    (shown.from.saturating_sub(layout::STEPS_MAX)..shown.from).collect();
                let page_from = |first: usize| Layout::window(story, window, Some(first.max(1))).page();
                let reaching = candidates.partition_point(|&first| page_from(first).to < shown.from);
                let earlier = candidates.partition_point(|&first| page_from(first).from < shown.from);
                candidates.get(reaching.min(earlier.saturating_sub(1))).copied().unwrap_or(0)
            }
        };
        (first < scrollback).then_some(first)
    }

    /// Draws some steps of the run as a picture, which is as wide as they need.
    pub fn figure(story: &Story<'_>, steps: Stretch) -> Self {
        let to = steps.to.min(story.history.line().len() - 1);
        draw::board(&Layout::figure(story, Stretch { from: steps.from.min(to), to }))
    }

    /// Finds a step: on its lane, at its message, or at its heading.
    pub fn place_of(&self, history: &History, step: usize) -> Option<Rect> {
        let message = history.at(step).event()?.message();
        let shows_it = |handle: &&Handle| match handle.subject {
            Subject::Tip(id) | Subject::Past(Pick::Message(id)) => message == Some(id),
            _ => handle.subject == Subject::Past(Pick::Step(step)),
        };
        let on_lane = self.landmarks.iter().find(|mark| mark.step == step).map(|mark| mark.rect);
        on_lane.or_else(|| Some(self.handles.iter().find(shows_it)?.rect))
    }

    pub fn size(&self) -> Size {
        self.drawing.size
    }

    pub fn font_size(&self) -> f32 {
        super::typesetting::Font::STAGE.size * self.drawing.unit
    }
}
