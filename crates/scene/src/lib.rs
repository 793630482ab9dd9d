//! The view model: the layout, labels and narration of a moment, as plain data. The page only renders it, and
//! [`picture`] exports it. This crate reads a history, and knows neither lessons nor the page's state.

pub mod diagram;
pub mod causes;
pub mod alignment;
mod colours;
mod controls;
mod drawing;
mod fields;
mod illustration;
mod state_machines;
mod lanes;
pub(crate) mod sequence;
pub mod lab;
pub mod measurement;
mod motion;
mod narration;
mod node_view;
mod offers;
mod panels;
pub mod picture;
pub mod protocols;
pub mod stage;
mod summary;
mod tables;
pub mod typesetting;
pub mod what_if;

pub use colours::{node_slot, owner_slot, value_slot};
pub use controls::prediction::{PredictedAnswer, Prediction, consequence, prediction};
pub use controls::round_bar::{RoundRow, RoundRows, row_count};
pub use controls::rounds::{Round, has_routine_steps, round_name, round_with, rounds};
pub use controls::timeline::{Flag, Tick, Timeline, arrival_owner, flag_words, timeline};
pub use controls::timing::Slider;
pub use drawing::{Anchor, Drawing, Ink, Moment, Part, Shape};
pub use illustration::{Illustration, failures, majorities, roles};
pub use lanes::{Lanes, Stretch};
pub use motion::flow::{FRAME_MS, Flow, Micros, pace};
pub use motion::group::StepGroup;
pub use motion::{MotionPhase, PhaseKind, Transition};
pub use narration::{description, event_words, invitation, rule_name};
pub use node_view::{BallotCell, Possibilities, RunPicture, own_knowledge, possibilities, who_knows};
pub use offers::{Marks, Offer, Target, Verb, card_offers, next_action, offer_for, offers};
pub use panels::algorithm::{algorithm, has_exhibits, has_instances, is_single_decree};
pub use panels::caveats::{
    changed_rules, clock_assumption, coverage_words, early_expiry_notice, erratum_notice,
    shared_ballot_notice, unsafe_rules, untried_faults, violation_cause,
};
pub use panels::costs::{costs, has_costs};
pub use panels::rules::{RuleRow, RuleSheet, rule_sheet};
pub use panels::safety::{Choosing, PropertyRow, Safety, Standstill, safety};
pub use panels::sheet::{LineMark, SheetLine};
pub use panels::{
    InFlight, MessagePanel, MessageRow, Reason, in_flight, message_panel, node_panel, step_panel,
};
pub use protocols::ladder::neighbour::{Neighbour, SCHEDULE_MAX, neighbour, neighbour_setup};
pub use protocols::ladder::rungs::{RungRow, rungs};
pub use protocols::pmmc::election_chart::{ELECTION_BOUNDS, ELECTION_COUNTS, election_chart};
pub use protocols::raft::comparison;
pub use protocols::raft::reach::raft_reach_view;
pub use protocols::synod::phases::{BallotPhase, step_phase};
pub use protocols::synod::prospects::{no_prospects, prospects};
pub use protocols::synod::reach::{ReachView, quorum_reports, reach_view};
pub use protocols::synod::specification::{SpecLine, SpecSheet, spec_sheet};
pub use stage::arrange::{Medium, stage_room};
pub use stage::card::{Card, Dots, Line, ValuePill};
pub use stage::hearsay::Exposure;
pub use stage::label::Label;
pub use stage::node::{Effect, Face, NodeLayout};
pub use stage::piece::{Cue, Piece, PieceKind, Tint};
pub use stage::place::{Point, Rect, bounded};
pub use stage::popover::beside;
pub use stage::refusals::Severity;
pub use stage::route::Curve;
pub use stage::rows::Ends;
pub use stage::tokens::{Token, TokenState, hue};
pub use stage::{Column, Size, StageLayout, Wire};
pub use state_machines::state_machines;
pub use summary::{SENTENCES_MAX, caption, summary};
pub use tables::grid::format::{GridFormat, slots_used};
pub use tables::grid::instance::chosen_slots;
pub use tables::grid::one_line::grid_beside_stage;
pub use tables::grid::proof::{Lemma, ProofStep, proof, proof_of_slot};
pub use tables::grid::{CellState, Emphasis, Grid, GridCell, GridKind, GridRow, GridWindow, grid};
pub use tables::journal::{JournalRow, journal};
pub use tables::runs::{RunRow, Runs, SideBySide, run_title, runs, side_by_side};
pub use tables::stage::{MessageLine, NodeGroup, NodeLine, Table, table};
pub use tables::step_names::step_names;

pub(crate) use colours::{RequestOrder, bank_slot, message_slot, outcome_slot};
pub(crate) use drawing::Entrance;
pub(crate) use fields::FieldRow;
pub(crate) use protocols::synod::prospects::ProspectRow;
pub(crate) use stage::ballots::Ribbon;
pub(crate) use tables::grid::sketch::Fit as GridFit;

use protocol::{NodeId, NodeSet, Setup};
use sim::World;
use text::{Notation, Terms};

/// The input to a scene: the current state, the previous state and the terminology.
#[derive(Clone, Copy)]
pub struct View<'a> {
    /// The current state.
    pub world: &'a World,
    /// The state before the last step, if any.
    pub before: Option<&'a World>,
    /// The last step.
    pub step: Option<&'a sim::Step>,
    /// The deck's terms.
    pub terms: Terms,
    /// The nodes that the user has hidden.
    pub hidden: NodeSet,
    /// Whether the user stepped back to this moment. If so, the messages that its step sent are not animated again.
    pub is_back: bool,
    /// Whether chosen values and verdicts must be hidden because a question is unanswered.
    pub is_secret: bool,
}

impl<'a> View<'a> {
    /// Returns the view at a history's cursor.
    pub fn of(history: &'a sim::History, terms: Terms) -> Self {
        View { is_back: history.has_come_back(), ..View::at(history, history.cursor(), terms) }
    }

    /// Returns the view at any moment of a history.
    pub fn at(history: &'a sim::History, moment: sim::MomentId, terms: Terms) -> Self {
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

    /// Returns the visible nodes.
    fn shown(&self) -> impl Iterator<Item = NodeId> + 'a {
        let hidden = self.hidden;
        self.setup().nodes().filter(move |&node| !hidden.contains(node))
    }

    /// Whether both ends of a message or link are visible.
    pub fn shows(&self, a: NodeId, b: NodeId) -> bool {
        !self.hidden.contains(a) && !self.hidden.contains(b)
    }

    /// Returns the notation for this view's cluster and terms.
    pub fn notation(&self) -> Notation<'a> {
        Notation { setup: self.world.setup(), terms: self.terms }
    }

    /// Returns the cluster's configuration.
    pub fn setup(&self) -> &'a Setup {
        self.world.setup()
    }
}
