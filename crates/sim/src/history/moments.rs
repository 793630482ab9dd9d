//! Stores a history's moments in shared chunks. Every user action clones the application state, so even a long history
//! must be cheap to clone. The summaries that the scrubber scans (`Glance`) are stored contiguously.

use super::{Moment, MomentId};
use crate::{Event, Notice, Step};
use protocol::{Chunks, MessageKind};
use std::rc::Rc;

/// The number of moments per chunk. Larger chunks make a step copy more, and make cloning the history cheaper.
const CHUNK: usize = 64;

/// The moments of a history.
#[derive(Clone, Debug)]
pub(crate) struct Moments {
    list: Chunks<Moment, CHUNK>,
    glances: Vec<Glance>,
    /// The parent of each moment. The root is its own parent.
    parents: Vec<MomentId>,
}

/// A compact summary of a moment. Summaries are stored contiguously, so a scrubber over ten thousand steps reads fifty
/// kilobytes instead of ten thousand states.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Glance {
    /// The kind of step that led to the moment.
    pub mark: Mark,
    /// Whether the moment has more than one child.
    pub forks: bool,
    /// Whether the moment has any children.
    pub goes_on: bool,
    /// Whether the moment belongs to a deleted branch.
    pub is_hidden: bool,
}

/// The kind of a step, as shown on the scrubber.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mark {
    /// A node's local step, any other unmarked event, or no step.
    #[default]
    Act,
    /// The delivery of a message of this kind.
    Arrival(MessageKind),
    /// A fault: a lost message, a crash or a cut link.
    Fault,
    /// A step that made a proposal chosen.
    Chosen,
}

impl Mark {
    /// Classifies a step.
    pub fn of(step: &Step) -> Self {
        match (&step.event, &step.consumed) {
            _ if step.chosen > 0 => Mark::Chosen,
            _ if step.is_unsent() => Mark::Act,
            _ if step.notice == Some(Notice::LostAtCrashedNode) => Mark::Fault,
            (Event::Drop(_) | Event::Crash(_) | Event::Cut(_) | Event::Partition(_), _) => Mark::Fault,
            (Event::Deliver(_), Some(packet)) => Mark::Arrival(packet.message.kind()),
            _ => Mark::Act,
        }
    }

    /// The mark's key in the style sheets.
    pub fn key(self) -> &'static str {
        match self {
            Mark::Act => "act",
            Mark::Arrival(kind) => kind.key(),
            Mark::Fault => "fault",
            Mark::Chosen => "chosen",
        }
    }
}

impl Moments {
    /// Creates a store that contains only the root.
    pub(crate) fn new(start: Moment) -> Self {
        let mut list = Chunks::default();
        list.push(start);
        Moments { list, glances: vec![Glance::default()], parents: vec![MomentId(0)] }
    }

    pub(crate) fn len(&self) -> usize {
        self.glances.len()
    }

    pub(crate) fn get(&self, id: MomentId) -> &Moment {
        self.list.get(id.index()).expect("the id belongs to this history")
    }

    /// Returns a moment's summary. An unknown id, such as one from another run, is treated as deleted.
    pub(crate) fn glance(&self, id: MomentId) -> Glance {
        let unknown = Glance { is_hidden: true, ..Glance::default() };
        self.glances.get(id.index()).copied().unwrap_or(unknown)
    }

    /// Returns a moment's parent, or `None` for the root.
    pub(crate) fn parent(&self, id: MomentId) -> Option<MomentId> {
        (id != MomentId(0)).then(|| self.parents[id.index()])
    }

    /// Returns the moments that have no children and are not deleted, in order.
    pub(crate) fn leaves(&self) -> impl Iterator<Item = MomentId> {
        let ids = (0..).map(MomentId).zip(&self.glances);
        ids.filter(|(_, glance)| !glance.goes_on && !glance.is_hidden).map(|(id, _)| id)
    }

    /// Adds a moment, which becomes the last child of its parent.
    pub(crate) fn push(&mut self, moment: Moment) {
        let id = MomentId(u32::try_from(self.len()).expect("fewer than four billion moments"));
        let mark = moment.step.as_deref().map_or(Mark::Act, Mark::of);
        if let Some(parent) = moment.parent {
            self.change_children(parent, |children| children.push(id));
        }
        self.parents.push(moment.parent.unwrap_or_default());
        self.list.push(moment);
        self.glances.push(Glance { mark, ..Glance::default() });
    }

    /// Marks the drop that leads to a moment as a copy that was never sent. Does nothing for any other step.
    pub(crate) fn mark_unsent(&mut self, id: MomentId) {
        let step = self.list.get_mut(id.index()).and_then(|moment| moment.step.as_mut());
        if let Some(step) = step.filter(|step| step.notice == Some(Notice::Dropped)) {
            Rc::make_mut(step).notice = Some(Notice::Unsent);
            self.glances[id.index()].mark = Mark::of(step);
        }
    }

    /// Detaches a moment from its parent and returns its index among the children. The moment must not already be
    /// hidden.
    pub(crate) fn hide(&mut self, id: MomentId) -> usize {
        let parent = self.parents[id.index()];
        let index = self.get(parent).children.iter().position(|&child| child == id);
        let index = index.expect("a visible moment is a child of its parent");
        self.change_children(parent, |children| {
            children.remove(index);
        });
        self.mark_hidden(id, true);
        index
    }

    /// Reattaches a hidden moment to its parent at the given index.
    pub(crate) fn show(&mut self, id: MomentId, index: usize) {
        let parent = self.parents[id.index()];
        self.change_children(parent, |children| children.insert(index.min(children.len()), id));
        self.mark_hidden(id, false);
    }

    fn change_children(&mut self, parent: MomentId, change: impl FnOnce(&mut Vec<MomentId>)) {
        let children =
            &mut self.list.get_mut(parent.index()).expect("the id belongs to this history").children;
        change(children);
        let glance = &mut self.glances[parent.index()];
        (glance.forks, glance.goes_on) = (children.len() > 1, !children.is_empty());
    }

    /// Sets `is_hidden` on a moment and its descendants. Branches deleted earlier are detached, so they stay hidden.
    fn mark_hidden(&mut self, id: MomentId, is_hidden: bool) {
        let mut rest = vec![id];
        while let Some(id) = rest.pop() {
            self.glances[id.index()].is_hidden = is_hidden;
            rest.extend_from_slice(&self.get(id).children);
        }
    }
}
