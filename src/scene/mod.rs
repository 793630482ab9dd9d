//! The view model: the layout, labels and narration of a moment, as plain data. `ui/` only renders it.

mod controls;
mod diagram;
mod drawing;
mod illustration;
mod narration;
mod panels;
pub(crate) mod protocols;
mod stage;
mod tables;

pub use controls::offers::{Marks, Offer, Target, Verb, next_action, offers, step_offers};
pub use controls::prediction::{PredictedAnswer, Prediction, consequence, prediction};
pub(crate) use controls::rounds::round_with;
pub use controls::rounds::{Round, rounds};
pub use controls::timeline::{Flag, Fork, Tick, Timeline, flag_words, timeline};
pub use diagram::{
    Band, Diagram, End, Flight, Happening, Lane, Lanes, Metrics, Paired, Piece, Span, SpanKind, Stretch,
    diagram, figure, paired, pieces, sketch,
};
pub use drawing::{Anchor, Course, Drawing, Ink, Part, Shape, Sign};
pub use illustration::{Illustration, failures, majorities, roles};
pub use narration::{event_words, invitation, rule_name, spoken};
pub use panels::caveats::{changed_rules, coverage_words, erratum_notice, untried_faults};
pub use panels::costs::costs;
pub use panels::knowledge::Knowledge;
pub use panels::rules::{RuleRow, RuleSheet, rule_sheet};
pub use panels::safety::{Choosing, Meeting, PropertyRow, Safety, Standstill, safety};
pub use panels::{
    FieldRow, InFlight, MessagePanel, MessageRow, NodePanel, Reason, StepPanel, TimerRow, in_flight,
    message_panel, node_panel, step_panel,
};
pub use protocols::ladder::neighbour::{Neighbour, SCHEDULE_MAX, neighbour, neighbour_setup};
pub use protocols::ladder::rungs::{CodeChange, RungRow, rungs};
pub use protocols::pmmc::election_chart::{ELECTION_BOUNDS, ELECTION_COUNTS, election_chart};
pub use protocols::synod::prospects::{ProspectRow, no_prospects, prospects};
pub use protocols::synod::reach::{ReachView, reach_view};
pub use protocols::synod::specification::{SpecLine, SpecSheet, spec_sheet};
pub use stage::captions::Caption;
pub use stage::card::{Card, Dots, Line, ValuePill};
pub use stage::partitions::Region;
pub use stage::place::{Point, Rect, bounded};
pub use stage::popover::beside;
pub use stage::refusals::last_refusal;
pub use stage::sketch::stage_sketch;
pub use stage::{Arrow, Column, Pill, PillState, PlacedCard, Size, Stage, Wire, stage};
pub use tables::grid::{CellState, Emphasis, Grid, GridCell, GridKind, GridRow, GridWindow, grid};
pub use tables::journal::{JournalRow, journal};
use tables::runs::run_title;
pub use tables::runs::{NamedMoment, PairRow, RunRow, Runs, SideBySide, runs, side_by_side};
pub use tables::stage::{MessageLine, NodeGroup, NodeLine, Table, table};

#[expect(deprecated, reason = "released names")]
pub use crate::compat::renamed::{OFFICE_BOUNDS, OFFICE_COUNTS, office_chart};

use crate::protocol::{Ballot, NodeId, NodeSet, Outcome, Setup, Value};
use crate::sim::{Packet, World};
use crate::text::{Notation, Terms};

/// The input to a scene: the current state, the previous state and the terminology.
#[derive(Clone, Copy)]
pub struct View<'a> {
    /// The current state.
    pub world: &'a World,
    /// The state before the last step, if any.
    pub before: Option<&'a World>,
    /// The last step.
    pub step: Option<&'a crate::sim::Step>,
    /// The deck's terms.
    pub terms: Terms,
    /// The nodes that a person does not want to see.
    pub hidden: NodeSet,
    /// Whether somebody came back to this moment: what its step sent does not set out again.
    pub is_back: bool,
    /// Whether chosen values and verdicts must be hidden because a question is unanswered.
    pub is_secret: bool,
}

impl<'a> View<'a> {
    /// The view of the moment that a history's cursor is at.
    pub fn of(history: &'a crate::sim::History, terms: Terms) -> Self {
        View { is_back: history.has_come_back(), ..View::at(history, history.cursor(), terms) }
    }

    /// The view of any moment of a history.
    pub fn at(history: &'a crate::sim::History, moment: crate::sim::MomentId, terms: Terms) -> Self {
        let moment = history.moment(moment);
        let before = moment.parent.map(|parent| &*history.moment(parent).world);
        let hidden = NodeSet::default();
        View {
            world: &moment.world,
            before,
            step: moment.step.as_deref(),
            terms,
            hidden,
            is_back: false,
            is_secret: false,
        }
    }

    /// The nodes that are shown.
    fn shown(&self) -> impl Iterator<Item = NodeId> + 'a {
        let hidden = self.hidden;
        self.setup().nodes().filter(move |&node| !hidden.contains(node))
    }

    /// Whether both ends of a message or a link are shown.
    fn shows(&self, a: NodeId, b: NodeId) -> bool {
        !self.hidden.contains(a) && !self.hidden.contains(b)
    }

    /// The notation of this view.
    pub fn notation(&self) -> Notation<'a> {
        Notation { setup: self.world.setup(), terms: self.terms }
    }

    /// The cluster.
    pub fn setup(&self) -> &'a Setup {
        self.world.setup()
    }
}

/// The place of a value in the palette: values keep their colour for as long as the run lasts.
pub fn value_slot(world: &World, value: &Value) -> usize {
    let configured = world.setup().cluster().values();
    let mut values: Vec<&Value> = Vec::new();
    for known in configured.into_iter().chain(&world.ledger().proposed) {
        if !values.contains(&known) {
            values.push(known);
        }
    }
    values.iter().position(|&known| known == value).unwrap_or_else(|| {
        // The commands of a log follow, in the order in which they were asked for.
        values.len() + world.ledger().slots.asked.iter().position(|asked| asked == value).unwrap_or(0)
    })
}

/// The place of a decision on a transaction in the palette.
pub fn outcome_slot(outcome: Outcome) -> usize {
    match outcome {
        Outcome::Commit => 3,
        Outcome::Abort => 2,
    }
}

/// The number of owner colours before the palette repeats.
const OWNERS: usize = 5;

/// The place of a ballot's owner in the palette.
pub fn owner_slot(ballot: Ballot) -> usize {
    ballot.proposer.index() % OWNERS
}

/// The place of a node in the palette, if it owns ballots.
pub fn node_slot(setup: &Setup, node: NodeId) -> Option<usize> {
    setup.cluster().owns_numbers(node).then(|| node.index() % OWNERS)
}

/// The place in the palette of whose message it is: the owner of its number or, where there are none, the proposer that
/// sent it or that it answers.
pub fn message_slot(packet: &Packet) -> usize {
    let is_answer = packet.message.kind().is_answer();
    packet
        .message
        .ballot()
        .map_or(if is_answer { packet.to } else { packet.from }.index() % OWNERS, owner_slot)
}
