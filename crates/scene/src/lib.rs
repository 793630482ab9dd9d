//! The view model: the layout, labels and narration of a moment, as plain data. `ui/` only renders it.

pub mod diagram;
pub mod causes;
pub(crate) mod alignment;
mod colours;
mod controls;
mod drawing;
mod fields;
mod illustration;
mod state_machines;
mod labels;
mod lanes;
pub(crate) mod sequence;
pub mod lab;
pub mod measurement;
mod motion;
mod narration;
mod node_view;
mod offers;
mod panels;
pub(crate) mod protocols;
pub(crate) mod stage;
mod summary;
mod tables;
pub(crate) mod typesetting;
pub mod what_if;

pub(crate) use colours::{RequestOrder, bank_slot};
pub use colours::{message_slot, node_slot, outcome_slot, owner_slot, value_slot};
pub use controls::prediction::{PredictedAnswer, Prediction, consequence, prediction};
pub use controls::round_bar::RoundRow;
pub(crate) use controls::round_bar::{RoundRows, row_count};
pub(crate) use controls::rounds::round_with;
pub use controls::rounds::{Round, has_routine_steps, rounds};
pub use controls::timeline::arrival_owner;
pub use controls::timeline::{Flag, Fork, Tick, Timeline, flag_words, timeline};
pub(crate) use controls::timing::Slider;
pub use drawing::{Anchor, Drawing, Entrance, Ink, Moment, Part, Shape};
pub use fields::FieldRow;
pub use illustration::{Illustration, failures, majorities, roles};
pub use lanes::{Lanes, Stretch};
pub(crate) use motion::flow::{FRAME_MS, Flow, Micros, pace};
pub use motion::group::StepGroup;
pub use motion::{MotionPhase, PhaseKind, Transition};
pub use narration::{description, event_words, invitation, rule_name};
pub use node_view::{
    BallotCell, PictureRow, Possibilities, RunPicture, own_knowledge, possibilities, who_knows,
};
pub use offers::{Marks, Offer, Target, Verb, card_offers, next_action, offer_for, offers, step_offers};
pub use panels::caveats::clock_assumption;
pub(crate) use panels::caveats::early_expiry_notice;
pub(crate) use panels::caveats::shared_ballot_notice;
pub use panels::caveats::unsafe_rules;
pub(crate) use panels::caveats::violation_cause;
pub use panels::caveats::{changed_rules, coverage_words, erratum_notice, untried_faults};
pub use panels::costs::costs;
pub(crate) use panels::costs::has_costs;
pub use panels::rules::{RuleRow, RuleSheet, rule_sheet};
pub use panels::safety::{Choosing, Meeting, PropertyRow, Safety, Standstill, safety};
pub use panels::{
    InFlight, MessagePanel, MessageRow, NodePanel, Reason, StepPanel, TimerRow, in_flight, message_panel,
    node_panel, step_panel,
};
pub use protocols::ladder::neighbour::{Neighbour, SCHEDULE_MAX, neighbour, neighbour_setup};
pub use protocols::ladder::rungs::{CodeChange, RungRow, rungs};
pub use protocols::pmmc::election_chart::{ELECTION_BOUNDS, ELECTION_COUNTS, election_chart};
pub(crate) use protocols::raft::comparison;
pub use protocols::raft::reach::raft_reach_view;
pub use protocols::synod::phases::{BallotPhase, StepPhase, step_phase};
pub use protocols::synod::prospects::{ProspectRow, no_prospects, prospects};
pub(crate) use protocols::synod::reach::quorum_reports;
pub use protocols::synod::reach::{ReachView, reach_view};
pub use protocols::synod::specification::{SpecLine, SpecSheet, spec_sheet};
pub use stage::arrange::Medium;
pub(crate) use stage::arrange::stage_room;
pub use stage::ballots::{BallotColumn, Ribbon};
pub use stage::card::{Card, Dots, Line, ValuePill};
pub use stage::hearsay::Exposure;
pub use stage::label::{Label, LabelRow};
pub use stage::node::{Effect, Face, NodeLayout};
pub use stage::partitions::Region;
pub use stage::piece::{Cue, Piece, PieceKind, Tint};
pub use stage::place::{Point, Rect, bounded};
pub use stage::popover::beside;
pub use stage::refusals::{RefusalTag, Severity};
pub use stage::route::Curve;
pub use stage::rows::Ends;
pub(crate) use stage::tokens::hue;
pub use stage::tokens::{Token, TokenState};
pub use stage::{Column, Size, StageLayout, Wire};
pub use state_machines::state_machines;
pub use summary::summary;
pub(crate) use summary::{SENTENCES_MAX, caption};
pub(crate) use tables::grid::format::{GridFormat, slots_used};
pub(crate) use tables::grid::sketch::Fit as GridFit;
pub use tables::grid::{CellState, Emphasis, Grid, GridCell, GridKind, GridRow, GridWindow, grid};
pub use tables::journal::{JournalRow, journal};
pub use tables::runs::{NamedMoment, PairRow, RunRow, Runs, SideBySide, run_title, runs, side_by_side};
pub use tables::stage::{MessageLine, NodeGroup, NodeLine, Table, table};
pub(crate) use tables::step_names::step_names;
pub use {
    controls::rounds::round_name,
    panels::algorithm::{algorithm, has_exhibits, has_instances, is_single_decree},
    panels::sheet::{LineMark, SheetLine},
    tables::grid::instance::chosen_slots,
    tables::grid::one_line::grid_beside_stage,
    tables::grid::proof::{Lemma, ProofStep, proof, proof_of_slot},
};

use crate::protocol::{NodeId, NodeSet, Setup};
use crate::sim::World;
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
    /// The nodes that the user has hidden.
    pub hidden: NodeSet,
    /// Whether the user stepped back to this moment. If so, the messages that its step sent are not animated again.
    pub is_back: bool,
    /// Whether chosen values and verdicts must be hidden because a question is unanswered.
    pub is_secret: bool,
}

impl<'a> View<'a> {
    /// Returns the view at a history's cursor.
    pub fn of(history: &'a crate::sim::History, terms: Terms) -> Self {
        View { is_back: history.has_come_back(), ..View::at(history, history.cursor(), terms) }
    }

    /// Returns the view at any moment of a history.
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

    /// Returns the visible nodes.
    fn shown(&self) -> impl Iterator<Item = NodeId> + 'a {
        let hidden = self.hidden;
        self.setup().nodes().filter(move |&node| !hidden.contains(node))
    }

    /// Whether both ends of a message or link are visible.
    pub(crate) fn shows(&self, a: NodeId, b: NodeId) -> bool {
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
