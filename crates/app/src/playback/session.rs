//! An open run: its history, selection and scheduler.

use crate::Leap;
use protocol::{NodeId, Setup};
use scene::{Lanes, Target, View};
use sim::{Event, History, MomentId, NotEnabled, Schedule};
use std::rc::Rc;
use text::Terms;

/// An open run.
#[derive(Clone, Debug)]
pub struct Session {
    /// The tree of all branches.
    pub history: History,
    /// The terminology used for labels.
    pub terms: Terms,
    /// The current selection.
    pub selection: Option<Target>,
    /// The node whose view the user has asked for.
    pub observer: Option<NodeId>,
    /// The lanes of the space–time diagram.
    pub lanes: Lanes,
    /// The scheduler that chooses the next step.
    pub player: Schedule,
    /// Whether playback is running.
    pub is_playing: bool,
    /// The moments selected for comparison, at most two.
    pub chosen_runs: Vec<MomentId>,
    /// The "run to" jump that has just ended, which the next step back undoes.
    pub leap: Option<Leap>,
}

impl Session {
    /// Creates a session with an empty history.
    pub fn new(setup: Rc<Setup>, terms: Terms) -> Self {
        Self::with_history(History::new(setup), terms)
    }

    /// Creates a session from an existing history.
    pub fn with_history(history: History, terms: Terms) -> Self {
        Session {
            history,
            terms,
            selection: None,
            observer: None,
            lanes: Lanes::default(),
            player: Schedule::InOrder,
            is_playing: false,
            chosen_runs: Vec::new(),
            leap: None,
        }
    }

    /// Returns the view of the current moment, for building scenes.
    pub fn view(&self) -> View<'_> {
        View { hidden: self.lanes.hidden(), ..View::of(&self.history, self.terms) }
    }

    /// Returns the event of the next step: the next one on the current branch, or else the scheduler's choice.
    pub fn next_event(&self) -> Option<Event> {
        let after = self.history.line().get(self.history.position() + 1);
        let known = after.and_then(|&id| self.history.moment(id).event().cloned());
        known.or_else(|| {
            let world = self.history.world();
            let event = self.player.next(world)?;
            // A seed must always give the same run.
            Some(if matches!(self.player, Schedule::Random(_)) {
                event
            } else {
                world.with_unused_ballot(event)
            })
        })
    }

    /// Steps forward. Returns `false` if there is no next step.
    pub fn step(&mut self) -> bool {
        let Some(event) = self.next_event() else { return false };
        let is_at_end = self.history.position() + 1 == self.history.line().len();
        let has_stepped = self.act(&event).is_ok();
        if is_at_end {
            // The scheduler may have chosen the first event of an older branch. It must still choose the events after
            // that.
            self.history.leave_line();
        }
        has_stepped
    }

    /// Applies an event at the cursor.
    pub fn act(&mut self, event: &Event) -> Result<(), NotEnabled> {
        self.history.act(event)?;
        self.drop_stale_selection();
        Ok(())
    }

    /// Applies an event without advancing the clock.
    pub(crate) fn act_by_hand(&mut self, event: &Event) -> Result<(), NotEnabled> {
        self.act(&self.history.world().by_hand(event.clone()))
    }

    /// Moves the cursor to a position on the current branch.
    pub fn seek(&mut self, position: usize) {
        self.history.seek(position);
        self.drop_stale_selection();
    }

    /// Starts playback from a moment on the current branch.
    pub fn play_from(&mut self, moment: MomentId) {
        self.history.travel(moment);
        self.drop_stale_selection();
        self.is_playing = true;
    }

    /// Whether the target can belong to this run. A node from a larger cluster cannot.
    pub fn has(&self, target: Target) -> bool {
        !matches!(target, Target::Node(node) if node.index() >= self.history.world().setup().size())
    }

    /// Clears the selection if it is a message that is no longer in flight.
    pub fn drop_stale_selection(&mut self) {
        if let Some(Target::Message(id)) = self.selection
            && self.history.world().packet(id).is_none()
        {
            self.selection = None;
        }
    }
}
