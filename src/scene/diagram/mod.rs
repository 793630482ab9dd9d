//! A run's messages and states by step and lane, without a layout. Mermaid is written from this; pictures come from
//! `board`.

mod flights;
mod lanes;
mod spans;

pub use flights::{End, Flight};
pub use lanes::{Lane, Lanes};
pub(crate) use spans::crash_summary;
pub use spans::{Band, Happening, Span, SpanKind};

use super::{Knowledge, RequestOrder};
use crate::protocol::NodeId;
use crate::sim::compare;
use crate::sim::{History, MomentId};
use crate::text::{Notation, Terms};

/// The content of a range of steps. Times are positions on the current branch, from 0.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    /// The first step shown.
    pub from: usize,
    /// The last step shown.
    pub to: usize,
    /// The cursor's position.
    pub now: usize,
    /// The number of steps in the current branch.
    pub length: usize,
    /// The lanes from top to bottom.
    pub lanes: Vec<Lane>,
    /// The knowledge of the node whose point of view is shown, if any.
    pub knowledge: Option<Knowledge>,
    /// The message arrows.
    pub flights: Vec<Flight>,
    /// The intervals during which node states held.
    pub spans: Vec<Span>,
    /// The local events at nodes.
    pub happenings: Vec<Happening>,
    /// The intervals during which links were cut.
    pub bands: Vec<Band>,
}

/// An inclusive range of steps on the current branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Stretch {
    /// The first step.
    pub from: usize,
    /// The last step.
    pub to: usize,
}

impl Stretch {
    /// Returns the range that covers the whole current branch.
    pub fn all(history: &History) -> Self {
        Stretch { from: 0, to: history.line().len() - 1 }
    }

    /// Truncates the range so that it ends no later than `step`.
    #[must_use]
    pub fn until(self, step: usize) -> Self {
        Stretch { to: self.to.min(step), ..self }
    }
}

/// Builds the space–time diagram for a range of steps on the current branch.
pub fn diagram(history: &History, terms: Terms, order: &Lanes, stretch: Stretch) -> Diagram {
    let length = history.line().len() - 1;
    let to = stretch.to.min(length);
    let requests = RequestOrder::of(&history.at(to).world);
    let scope = Scope { history, terms, from: stretch.from.min(to), to, requests };
    let lanes = order.lanes(&scope);
    let spans = scope.spans(&lanes);
    let happenings = scope.happenings(&lanes);
    Diagram {
        from: scope.from,
        to,
        now: history.position(),
        length,
        flights: scope.flights(&lanes),
        knowledge: None,
        spans,
        happenings,
        bands: scope.bands(),
        lanes,
    }
}

/// The diagrams of two runs, and the step at which they diverge.
#[derive(Clone, Debug, PartialEq)]
pub struct Paired {
    /// Each run's diagram, with the cursor at its end, and its title.
    pub diagrams: [(Diagram, String); 2],
    /// The first step at which the runs differ.
    pub parts_at: usize,
}

/// Builds the diagrams of the runs that lead to two moments, starting shortly before they diverge.
pub fn paired(history: &History, terms: Terms, order: &Lanes, moments: (MomentId, MomentId)) -> Paired {
    const BEFORE: usize = 6;
    const AFTER: usize = 60;
    let parts_at = compare(history, moments.0, moments.1).difference.map_or(0, |difference| difference.step);
    let diagrams = [moments.0, moments.1].map(|moment| {
        let mut run = history.clone();
        run.travel(moment);
        run.leave_line();
        let stretch = Stretch { from: parts_at.saturating_sub(BEFORE), to: parts_at + AFTER };
        (diagram(&run, terms, order, stretch), crate::scene::run_title(&run, terms, moment))
    });
    Paired { diagrams, parts_at }
}

/// The history and range of steps that a diagram is built from.
struct Scope<'a> {
    history: &'a History,
    terms: Terms,
    from: usize,
    to: usize,
    requests: RequestOrder<'a>,
}

impl<'a> Scope<'a> {
    fn world(&self, at: usize) -> &'a crate::sim::World {
        &self.history.moment(self.history.line()[at]).world
    }

    fn step(&self, at: usize) -> Option<&'a crate::sim::Step> {
        self.history.moment(self.history.line()[at]).step.as_deref()
    }

    /// Returns the steps in the range, each with its position.
    fn steps(&self) -> impl Iterator<Item = (usize, &'a crate::sim::Step)> + '_ {
        (self.from..=self.to).filter_map(|at| self.step(at).map(|step| (at, step)))
    }

    fn notation(&self) -> Notation<'a> {
        Notation { setup: self.world(0).setup(), terms: self.terms }
    }
}

fn lane_of(lanes: &[Lane], node: NodeId) -> Option<usize> {
    lanes.iter().position(|lane| lane.node == node)
}
