//! The diagram: a run as a lecturer would draw it, with a lane for each node and a column for each round.
//!
//! `focus` says which steps matter, `plot` sorts the steps into columns, `layout` gives them coordinates, and `draw` makes
//! the shapes. The page, articles and exports all show those shapes. The page lays its controls over them, one for each
//! [`Handle`].

mod badges;
mod columns;
mod activities;
mod draw;
mod ends;
mod entrances;
mod fit;
mod focus;
mod folding;
mod heartbeats;
mod ink;
pub mod key;
mod lanes;
mod layout;
mod operations;
mod plan;
mod plot;
mod ruler;
mod time_axis;
mod wording;

pub use entrances::Entrances;
pub use ink::{DiagramInk, Glow, Tone};
pub use plan::{Note, Plan, PlannedRun};

use super::causes::Why;
use super::{Drawing, Lanes, Offer, Point, Rect, Size, Stretch, View};
use focus::Focus;
use layout::Layout;
use protocol::NodeId;
use sim::{History, MsgId};
use text::Terms;

/// A run, and what the audience may know of it.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    pub history: &'a History,
    pub terms: Terms,
    pub lanes: &'a Lanes,
    pub ghosts: &'a [Ghost],
    pub notes: &'a [Note],
    pub plan: Option<&'a Plan>,
    /// The messages in flight that a lesson's script has left behind for good. Only their beginning is drawn.
    pub leftovers: &'a [MsgId],
    /// In a replay, the steps that make its changes, and their first consequence.
    pub changes: &'a [usize],
    /// What the reader has asked about.
    pub why: Option<Why>,
    /// Whether an open question hides what is chosen.
    pub is_secret: bool,
}

impl<'a> Story<'a> {
    pub fn new(history: &'a History, terms: Terms, lanes: &'a Lanes) -> Self {
        Story {
            history,
            terms,
            lanes,
            ghosts: &[],
            notes: &[],
            plan: None,
            leftovers: &[],
            changes: &[],
            why: None,
            is_secret: false,
        }
    }

    #[must_use]
    pub fn with_plan(self, plan: Option<&'a Plan>) -> Self {
        Story { plan, notes: plan.map_or(&[], Plan::notes), ..self }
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
    /// The diagram stands in for the stage, so its lanes end in the cards' buttons.
    WithButtons,
    /// Only the acceptors' lanes, without arrows.
    Strip,
}

/// The part of the page that shows a diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    pub size: Size,
    pub form: Form,
    pub zoom: f32,
    /// The step that the user has scrolled back to.
    pub first: Option<usize>,
    pub is_playing: bool,
}

impl Window {
    /// A window that follows a paused run.
    pub const fn new(size: Size, form: Form) -> Self {
        Window { size, form, zoom: 1.0, first: None, is_playing: false }
    }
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
    /// A mark that can only be asked about.
    Mark,
}

/// An area that the user can press.
#[derive(Clone, Debug, PartialEq)]
pub struct Handle {
    pub subject: Subject,
    pub rect: Rect,
    pub name: String,
    /// The question that a press asks.
    pub why: Option<Why>,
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

/// A diagram in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    pub drawing: Drawing,
    pub handles: Vec<Handle>,
    pub trails: Vec<Trail>,
    pub landmarks: Vec<Landmark>,
    pub texts: Vec<(String, Rect)>,
    /// The filled shapes behind text. A line passes beneath them.
    pub plates: Vec<Rect>,
    /// The outlines around the votes that chose a value, each with its tooltip.
    pub outlines: Vec<(String, Rect)>,
    /// The clients' operations, each with its text.
    pub bars: Vec<(String, Rect)>,
    /// The answer to the story's question.
    pub explanation: Option<String>,
    /// The number of steps that do not fit before the latest rounds.
    pub scrollback: usize,
}

impl Diagram {
    /// Draws the run up to its cursor.
    pub fn new(story: &Story<'_>, window: Window) -> Self {
        let focus = Focus::new(story);
        let (layout, scrollback) = Diagram::layout(story, window, &focus);
        let threads = if window.form == Form::Strip || window.is_playing { &[] } else { &focus.threads[..] };
        Diagram { scrollback, explanation: focus.explanation.clone(), ..draw::diagram(&layout, threads) }
    }

    fn layout<'a>(story: &'a Story<'a>, window: Window, focus: &Focus) -> (Layout<'a>, usize) {
        let latest = Layout::window(story, window, None, focus);
        let scrollback = latest.first_step;
        let first = window.first.filter(|&first| first < scrollback && focus.explanation.is_none());
        (first.map_or(latest, |first| Diagram::page_from(story, window, first)), scrollback)
    }

    fn page_from<'a>(story: &'a Story<'a>, window: Window, first: usize) -> Layout<'a> {
        Layout::window(story, window, Some(first.max(1)), &Focus::default())
    }

    /// Returns the [`Window::first`] at which a time axis shows all these steps, if there is one.
    pub fn start_showing(history: &History, first: usize, steps: &[usize]) -> Option<usize> {
        let shown = time_axis::TimeAxis::window(history, Some(first.max(1)), 1.0)?.steps;
        steps.iter().all(|step| (shown.from..=shown.to).contains(step)).then_some(first)
    }

    /// Returns the [`Window::first`] of the next or the previous windowful. Neighbours share a column if they have room.
    pub fn turned(story: &Story<'_>, window: Window, page: Page) -> Option<usize> {
        let (layout, scrollback) = Diagram::layout(story, window, &Focus::new(story));
        let shown = layout.page();
        let first = match page {
            // One step can open several columns, of which the page may show only some.
            Page::Later => shown.to.max(layout.opening_step() + 1),
            Page::Earlier => {
                let candidates: Vec<usize> =
                    (shown.from.saturating_sub(layout::STEPS_MAX)..shown.from).collect();
                let page_from = |first: usize| Diagram::page_from(story, window, first).page();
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
        draw::diagram(&Layout::figure(story, Stretch { from: steps.from.min(to), to }), &[])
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
