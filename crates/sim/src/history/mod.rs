//! The history of a run: a tree of states, called moments, with a cursor.
//!
//! A new event at an earlier moment adds a branch, and a repeated event follows the existing branch, so stepping back
//! loses nothing. A step clones the node that it changes and shares the others.

pub(super) mod branches;
pub(super) mod moments;
pub(super) mod undo;

use super::{Event, NotEnabled, Report, Step, World};
use moments::{Glance, Moments};
use protocol::{NodeSet, Setup};
use std::rc::Rc;
use undo::{Actions, Entry};

/// A moment's index in its history, in order of creation. The root is 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MomentId(pub u32);

impl MomentId {
    /// Returns the id as a `usize`.
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// A state and the step that led to it.
#[derive(Clone, Debug)]
pub struct Moment {
    /// The previous moment, or `None` for the root.
    pub parent: Option<MomentId>,
    /// The step from the parent to this moment, or `None` for the root.
    pub step: Option<Rc<Step>>,
    /// What the handlers reported in that step, if anything.
    report: Option<Rc<Report>>,
    /// The state of the cluster.
    pub world: Rc<World>,
    /// The child moments that are not deleted, in order of creation.
    pub children: Vec<MomentId>,
}

impl Moment {
    /// The event that leads here from the parent. Unlike the step's, it includes any timestamp.
    pub fn event(&self) -> Option<&Event> {
        Some(self.world.event_of(self.step.as_ref()?))
    }
}

/// A tree of moments with a cursor.
///
/// The *line* is the path from the root through the cursor to the end of the most recently followed branch. Stepping
/// forward, stepping back and the scrubber all move along it.
#[derive(Clone, Debug)]
pub struct History {
    pub(super) moments: Moments,
    line: Vec<MomentId>,
    position: usize,
    /// Whether the cursor last moved backwards.
    has_come_back: bool,
    pub(super) actions: Actions,
    /// The names of moments, sorted by id. Few moments have one.
    pub(super) names: Rc<Vec<(MomentId, Rc<str>)>>,
}

impl History {
    /// Creates a history that starts in the cluster's initial state.
    pub fn new(setup: Rc<Setup>) -> Self {
        Self::from_world(World::new(setup))
    }

    /// Creates a history that starts in the given state.
    pub fn from_world(world: World) -> Self {
        let start =
            Moment { parent: None, step: None, report: None, world: Rc::new(world), children: Vec::new() };
        History {
            moments: Moments::new(start),
            line: vec![MomentId(0)],
            position: 0,
            has_come_back: false,
            actions: Actions::default(),
            names: Rc::default(),
        }
    }

    /// The id of the current moment.
    pub fn cursor(&self) -> MomentId {
        self.line[self.position]
    }

    /// Returns the moment with the given id.
    pub fn moment(&self, id: MomentId) -> &Moment {
        self.moments.get(id)
    }

    /// The moment at the cursor.
    pub fn current(&self) -> &Moment {
        self.moment(self.cursor())
    }

    /// The state at the cursor.
    pub fn world(&self) -> &Rc<World> {
        &self.current().world
    }

    /// Returns a moment's summary, which is cheaper to read than the moment.
    pub fn glance(&self, id: MomentId) -> Glance {
        self.moments.glance(id)
    }

    /// The moments on the line, starting with the root.
    pub fn line(&self) -> &[MomentId] {
        &self.line
    }

    /// The cursor's index on the line. The root is at 0.
    pub fn position(&self) -> usize {
        self.position
    }

    /// Whether the cursor last moved backwards, in which case the user has already seen the current step.
    pub fn has_come_back(&self) -> bool {
        self.has_come_back
    }

    /// The number of moments in all branches, including deleted ones.
    pub fn len(&self) -> usize {
        self.moments.len()
    }

    /// Whether the history contains only the root.
    pub fn is_empty(&self) -> bool {
        self.moments.len() == 1
    }

    /// Returns each position on the line where other branches leave it, with the number of those branches.
    pub fn forks(&self) -> impl Iterator<Item = (usize, usize)> + '_ {
        let is_last = |at: usize| at + 1 == self.line.len();
        let may_fork = move |(at, id): &(usize, &MomentId)| is_last(*at) || self.glance(**id).forks;
        self.line.iter().enumerate().filter(may_fork).filter_map(move |(at, id)| {
            let others = self.moment(*id).children.len() - usize::from(!is_last(at));
            (others > 0).then_some((at, others))
        })
    }

    /// Applies an event at the cursor and moves the cursor to the result. A repeated event follows the existing branch,
    /// and a different event starts a new one.
    pub fn act(&mut self, event: &Event) -> Result<MomentId, NotEnabled> {
        let cursor = self.cursor();
        if let Some(child) = self.child_by(cursor, event) {
            self.follow(child);
            return Ok(child);
        }
        let (world, step, report) = self.world().step_reporting(event)?;
        Ok(self.push(world, step, report))
    }

    /// Adds a step that has been taken from the current state, and moves the cursor to its result.
    pub(crate) fn push(&mut self, world: World, step: Step, report: Report) -> MomentId {
        let id = self.add_child(self.cursor(), world, step, report);
        self.line.truncate(self.position + 1);
        self.line.push(id);
        self.set_position(self.position + 1);
        id
    }

    /// Returns the child that `event` leads to from `parent`, creating it if necessary. The line and cursor do not
    /// change.
    pub fn reach(&mut self, parent: MomentId, event: &Event) -> Result<MomentId, NotEnabled> {
        self.child_by(parent, event).map_or_else(|| self.grow(parent, event), Ok)
    }

    /// Adds the child that `event` leads to from `parent`, even if an equal child exists. The line and cursor do not
    /// change. Used to load stored trees.
    pub fn grow(&mut self, parent: MomentId, event: &Event) -> Result<MomentId, NotEnabled> {
        let (world, step, report) = self.moment(parent).world.step_reporting(event)?;
        Ok(self.add_child(parent, world, step, report))
    }

    fn add_child(&mut self, parent: MomentId, world: World, step: Step, report: Report) -> MomentId {
        let id = MomentId(u32::try_from(self.moments.len()).expect("fewer than four billion moments"));
        let moment = Moment {
            parent: Some(parent),
            step: Some(Rc::new(step)),
            report: (report != *Report::EMPTY).then(|| Rc::new(report)),
            world: Rc::new(world),
            children: Vec::new(),
        };
        self.moments.push(moment);
        id
    }

    fn child_by(&self, parent: MomentId, event: &Event) -> Option<MomentId> {
        let has_event = |id: &&MomentId| self.moment(**id).event() == Some(event);
        self.moment(parent).children.iter().find(has_event).copied()
    }

    fn follow(&mut self, child: MomentId) {
        if self.line.get(self.position + 1) == Some(&child) {
            self.set_position(self.position + 1);
        } else {
            self.travel(child);
        }
    }

    /// Moves the cursor to a position on the line, clamped to the line's end.
    pub fn seek(&mut self, position: usize) {
        self.set_position(position.min(self.line.len() - 1));
    }

    /// Moves the cursor to a position, which must be on the line.
    fn set_position(&mut self, position: usize) {
        if position != self.position {
            self.has_come_back = position < self.position;
        }
        self.position = position;
    }

    /// Moves the cursor to any moment, switching the line to pass through it if necessary. Does nothing for a deleted
    /// moment.
    pub fn travel(&mut self, id: MomentId) {
        if self.glance(id).is_hidden {
            return;
        }
        if self.is_on_line(id) {
            self.set_position(self.depth(id));
        } else {
            let mut line = vec![id];
            let mut at = id;
            while let Some(parent) = self.moments.parent(at) {
                line.push(parent);
                at = parent;
            }
            line.reverse();
            self.position = line.len() - 1;
            self.has_come_back = false;
            self.line = line;
            self.extend_line();
        }
    }

    /// Extends the line to a leaf by following first children.
    fn extend_line(&mut self) {
        let mut at = *self.line.last().expect("the line contains the root");
        while let Some(&child) = self.moment(at).children.first() {
            self.line.push(child);
            at = child;
        }
    }

    /// Updates the line after the children of `fork` have changed: removes deleted moments and extends it to a leaf.
    pub(super) fn repair_line(&mut self, fork: MomentId) {
        let last = *self.line.last().expect("the line contains the root");
        if self.glance(last).is_hidden {
            self.line.truncate(self.depth(fork) + 1);
            self.position = self.position.min(self.line.len() - 1);
            self.extend_line();
        } else if last == fork {
            self.extend_line();
        }
    }

    /// Truncates the line at the cursor. Later moments stay in the tree.
    pub fn leave_line(&mut self) {
        self.line.truncate(self.position + 1);
    }

    /// Returns a history with only the moments from the root to the cursor, and their names.
    #[must_use]
    pub fn until_cursor(&self) -> History {
        let mut history = History::from_world(World::clone(&self.at(0).world));
        for event in self.events() {
            history.act(event).expect("replay is deterministic");
        }
        for position in self.unsent() {
            history.mark_unsent(history.line[position]);
        }
        let on_path = self.names().filter(|(id, _)| self.is_on_line(*id) && self.depth(*id) <= self.position);
        let names = on_path.map(|(id, name)| (history.line[self.depth(id)], Rc::from(name)));
        history.names = Rc::new(names.collect());
        history
    }

    /// Records the cursor so that [`History::undo`] returns to it. Call this before a user action.
    pub fn remember(&mut self) {
        self.actions.record(self.cursor(), None);
    }

    /// Records that the cursor has just moved from `moment`, so that [`History::undo`] returns there.
    pub fn came_from(&mut self, moment: MomentId) {
        if moment != self.cursor() {
            self.actions.record(moment, None);
        }
    }

    /// Whether an action can be undone.
    pub fn can_undo(&self) -> bool {
        !self.actions.undo.is_empty()
    }

    /// The number of actions that can be undone. Each change to a name or a branch counts as one.
    pub fn undo_count(&self) -> usize {
        self.actions.undo.len()
    }

    /// Whether an action can be redone.
    pub fn can_redo(&self) -> bool {
        !self.actions.redo.is_empty()
    }

    /// Undoes the last action, restoring the cursor and any branch or name that the action changed.
    pub fn undo(&mut self) {
        if let Some(entry) = Rc::make_mut(&mut self.actions.undo).pop() {
            let inverse = self.revert(&entry);
            Rc::make_mut(&mut self.actions.redo).push(inverse);
        }
    }

    /// Redoes the last undone action.
    pub fn redo(&mut self) {
        if let Some(entry) = Rc::make_mut(&mut self.actions.redo).pop() {
            let inverse = self.revert(&entry);
            Rc::make_mut(&mut self.actions.undo).push(inverse);
        }
    }

    fn revert(&mut self, entry: &Entry) -> Entry {
        let cursor = self.cursor();
        let change = entry.change.as_ref().map(|change| Rc::new(self.apply(change)));
        self.travel(entry.cursor);
        Entry { cursor, change }
    }

    /// Returns the moment at a position on the line.
    pub fn at(&self, position: usize) -> &Moment {
        self.moment(self.line[position])
    }

    /// Returns what the handlers reported in the step that leads to a position on the line.
    pub fn report_at(&self, position: usize) -> &Report {
        self.at(position).report.as_deref().unwrap_or(Report::EMPTY)
    }

    /// Returns the reports from the root to the cursor, each with the position that its step leads to.
    pub fn reports(&self) -> impl DoubleEndedIterator<Item = (usize, &Report)> {
        (1..=self.position).map(|position| (position, self.report_at(position)))
    }

    /// Returns the nodes that rely on stable storage and have lost it, up to the cursor.
    pub fn lost_disks(&self) -> NodeSet {
        let wiped = self.events().filter_map(Event::wiped_node);
        wiped.filter(|&node| self.world().has_stable_storage(node)).collect()
    }

    /// Returns the steps from the root to the cursor, each with the position that it leads to.
    pub fn steps(&self) -> impl DoubleEndedIterator<Item = (usize, &Step)> {
        (1..=self.position).filter_map(|position| Some((position, self.at(position).step.as_deref()?)))
    }

    /// Marks the drop that leads to a moment as a copy that a script has left out of a broadcast.
    pub fn mark_unsent(&mut self, id: MomentId) {
        self.moments.mark_unsent(id);
    }

    /// Returns the positions of those drops, up to the cursor.
    pub fn unsent(&self) -> impl Iterator<Item = usize> {
        self.steps().filter(|(_, step)| step.is_unsent()).map(|(position, _)| position)
    }

    /// Returns the events from the root to the cursor.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        (1..=self.position).filter_map(|position| self.at(position).event())
    }
}
