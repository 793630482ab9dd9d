//! *See as…*: the open run as one node sees it.
//!
//! While it is on, `AppState::view` shows a history that is built from that node's events alone, so no view that reads
//! it can give anything away. The views that read the whole run are left out.

mod controls;
mod search;

pub use search::{Actual, PossibleView};

use crate::LessonPage;
use check::possible::{Case, Question};
use lesson::{Figure, Item};
use protocol::NodeId;
use scene::{StepGroup, View};
use search::Search;
use sim::{History, LocalHistory, MomentId, World};
use std::rc::Rc;
use text::say;

/// The most events that are described together.
const NEWS_MAX: usize = 9;

#[derive(Clone, Debug, PartialEq)]
pub enum NodeViewAction {
    /// Shows the run as this node sees it, or as a whole again.
    SeeAs(Option<NodeId>),
    /// Leaves the view, or enters that of this node or the selected one.
    Toggle(Option<NodeId>),
    /// Opens one of the runs that could be true.
    Open(Case),
    BreakRule,
    /// Marks the run that is like the actual one.
    Reveal,
    /// The worker's reply to the request with this id, or its error message.
    Searched(u32, Result<Rc<str>, Rc<str>>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct NodeView {
    seen: Option<Rc<Seen>>,
    /// Whether a lesson or a lecture has asked for the view, and not the user.
    pub is_scripted: bool,
    is_covered: bool,
    /// The place at which the user has left a scripted view.
    dismissed: Option<Place>,
    pub search: Search,
}

/// A moment, and the lesson's stop.
type Place = (MomentId, Option<usize>);

#[derive(Debug)]
struct Seen {
    local: LocalHistory,
    view: History,
    /// The position in the view before the node's latest news.
    start: usize,
    question: Option<Question>,
}

impl Seen {
    fn new(local: LocalHistory, earlier: Option<&Seen>) -> Self {
        let view =
            earlier.map_or_else(|| local.view(), |earlier| local.view_after(&earlier.local, &earlier.view));
        let continued = earlier.filter(|earlier| {
            let news = local.events.strip_prefix(&earlier.local.events[..]);
            earlier.local.node == local.node
                && news.is_some_and(|news| news.len() <= NEWS_MAX.min(view.position()))
        });
        let news = continued.map_or(1, |earlier| local.events.len() - earlier.local.events.len());
        Seen { question: Question::of(&view), start: view.position().saturating_sub(news), local, view }
    }
}

impl LessonPage {
    /// The node whose view a figure at this stop asks for.
    fn figure_observer(&self) -> Option<NodeId> {
        let mut items = self.visible().iter().enumerate().filter(|_| self.is_on_path());
        items.find_map(|(index, item)| match item {
            Item::Figure(Figure::View(node)) if self.is_news(index) => Some(*node),
            _ => None,
        })
    }
}

impl NodeView {
    /// The view on the screen. *What if…* shows the whole run while it asks its question.
    fn seen(&self) -> Option<&Seen> {
        self.seen.as_deref().filter(|_| !self.is_covered)
    }

    pub fn observer(&self) -> Option<NodeId> {
        Some(self.seen()?.local.node)
    }

    pub fn history(&self) -> Option<&History> {
        Some(&self.seen()?.view)
    }

    /// The node's latest news.
    pub fn steps(&self) -> Option<StepGroup<'_>> {
        self.seen().map(|seen| StepGroup::since(&seen.view, seen.start))
    }

    /// Describes a view in which the node remembers no step.
    pub fn describe_if_empty(&self, shown: &View<'_>) -> Option<String> {
        let seen = self.seen().filter(|seen| seen.view.position() == 0)?;
        say_of_observer(shown, if seen.local.events.is_empty() { "view-empty" } else { "view-crashed" })
    }

    /// Describes the node's latest events, newest first.
    pub fn events(&self, shown: &View<'_>) -> Vec<String> {
        let Some(history) = self.history() else { return Vec::new() };
        let describe = |&moment| {
            scene::description(&View { is_secret: shown.is_secret, ..View::at(history, moment, shown.terms) })
        };
        history.line()[1..].iter().rev().take(NEWS_MAX).map(describe).collect()
    }

    /// Returns what could be true, if the node has a question. The actual state serves only *Which is true?*.
    pub fn possible_view(&self, shown: &View<'_>, actual: &World) -> Option<PossibleView> {
        let seen = self.seen()?;
        Some(self.search.view(&seen.view, shown, seen.question.as_ref()?, actual))
    }
}

pub(super) fn say_of_observer(view: &View<'_>, key: &str) -> Option<String> {
    Some(say(key, &[("node", view.notation().node(view.world.observer()?.node).into())]))
}
