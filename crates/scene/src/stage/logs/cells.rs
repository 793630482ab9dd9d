//! What a row shows in one slot.

use super::Logs;
use crate::stage::piece::{PieceKind, Tint};
use crate::tables::grid::terms::COLOURS;
use crate::{CellState, Emphasis, owner_slot};
use protocol::log_entry::Status;
use protocol::{Ballot, NodeId, Value};
use sim::World;
use text::say;

/// A command, with the ballot in which it was accepted.
#[derive(Clone, PartialEq)]
pub(super) struct Held {
    pub kind: PieceKind,
    pub text: String,
    pub tint: Tint,
    pub ballot: Option<(String, Tint)>,
}

impl Held {
    /// Whether this report is the node's own vote, or the command that it already proposes.
    pub fn confirms(&self, own: &Held) -> bool {
        self.text == own.text && (self.ballot == own.ballot || own.kind == PieceKind::Pending)
    }
}

/// What a node that is taking over will propose in a slot, as far as it knows.
pub(super) struct Incoming {
    pub held: Held,
    /// The other node that has reported it in the current step.
    pub just_from: Option<NodeId>,
}

/// What lies behind a slot's command.
#[derive(PartialEq)]
pub(super) enum Ground {
    Plain,
    Executed,
    /// The node does not vote on the slot.
    NoMember,
    /// Another command has been chosen instead of the node's vote.
    Stale,
    /// The command contradicts the slot's decision.
    Conflict,
    /// The slot is empty, for this reason.
    Vacant(String),
}

impl Logs<'_> {
    fn command(&self, kind: PieceKind, command: &Value, ballot: Option<Ballot>) -> Held {
        if let Some(Ballot { round: term, .. }) = ballot.filter(|_| self.density.shows_only_terms()) {
            let tint = Tint::Value((term as usize).saturating_sub(1) % COLOURS);
            return Held { kind, text: term.to_string(), tint, ballot: None };
        }
        let tag = |ballot: Ballot| {
            let text = self.short.within(&self.entries.ballot_note(ballot), 3).replace(['(', ')', ' '], "");
            // An entry does not record the leader of its term.
            let tint = if self.has_terms() { Tint::Neutral } else { Tint::Owner(owner_slot(ballot)) };
            (!text.is_empty()).then_some((text, tint))
        };
        let pill = self.entries.pill(command);
        Held { kind, text: pill.text, tint: Tint::Value(pill.slot), ballot: ballot.and_then(tag) }
    }

    /// Returns a node's command in a slot.
    pub(super) fn held(&self, world: &World, node: NodeId, slot: u32) -> Option<Held> {
        if world.hides(node) {
            let vote = world.known_vote(node, Some(slot))?;
            return Some(self.command(PieceKind::Vote, &vote.value, Some(vote.ballot)));
        }
        let entry = self.entries.shown_entry(world, node, slot)?;
        let kind = match entry.status {
            Status::Proposed => PieceKind::Pending,
            Status::Accepted => PieceKind::Vote,
            // An open question may ask which entries are committed.
            _ if self.has_terms() && self.view.is_secret => PieceKind::Vote,
            Status::Learned | Status::Executed => PieceKind::Learned,
        };
        // Once a command is executed, its ballot no longer matters. A term does, in every election.
        let ballot = entry.ballot.filter(|_| entry.status != Status::Executed || self.has_terms());
        Some(self.command(kind, &entry.command, ballot))
    }

    /// Returns the highest vote that has been reported to a node, or the no-op with which it will fill the slot.
    pub(super) fn incoming(&self, node: NodeId, slot: u32) -> Option<Incoming> {
        let state = self.view.world.node(node);
        let is_proposed = state.accepted_in(slot).is_some_and(|vote| Some(vote.ballot) == state.promised());
        // An open question may ask what the node must propose.
        if self.view.is_secret || is_proposed || state.knows_decision(self.view.setup(), node, slot) {
            return None;
        }
        let reports = self.reports.get(&node)?.iter().filter(|report| report.slot == Some(slot));
        let votes = reports.filter_map(|report| Some((report, report.vote.as_ref()?)));
        let Some((report, vote)) = votes.rev().max_by_key(|(report, vote)| (report.wins, vote.ballot)) else {
            let filler = &state.server()?.resend.get(&slot)?.value;
            return Some(Incoming { held: self.command(PieceKind::Pending, filler, None), just_from: None });
        };
        let other = (report.from != node).then_some(report.from);
        let kind = if report.wins { PieceKind::Winner } else { PieceKind::Report };
        let held = self.command(kind, &vote.value, Some(vote.ballot));
        // The row already shows the node's own vote.
        (report.wins || other.is_some())
            .then(|| Incoming { held, just_from: other.filter(|_| report.is_new) })
    }

    /// Says in the first column where a log ends that lags too far behind to be seen.
    fn end_of_log(&self, node: NodeId, slot: u32) -> Option<String> {
        let last = self.view.world.node(node).last_slot();
        let is_behind = self.columns.first()?.slot == slot && (1..slot).contains(&last);
        is_behind.then(|| say("log-ends", &[("slot", last.to_string().into())]))
    }

    pub(super) fn ground(&self, node: NodeId, slot: u32) -> Ground {
        let view = self.view;
        if view.world.hides(node) {
            return Ground::Plain;
        }
        let Some(entry) = self.entries.shown_entry(view.world, node, slot) else {
            let vacant = self.entries.vacant(node, slot);
            let is_outsider = |change: &super::ChangeOfMembers| change.excludes(view, node, slot);
            return match vacant.state {
                CellState::Empty if !view.is_secret && self.change.as_ref().is_some_and(is_outsider) => {
                    Ground::NoMember
                }
                _ if vacant.note.is_empty() => {
                    self.end_of_log(node, slot).map_or(Ground::Plain, Ground::Vacant)
                }
                _ => Ground::Vacant(vacant.note),
            };
        };
        let is_told = !(self.has_terms() && view.is_secret);
        // Only the audience knows what is chosen.
        match self.entries.conflict(&entry, slot).filter(|_| view.world.observer().is_none()) {
            Some(Emphasis::Conflict) => Ground::Conflict,
            Some(_) => Ground::Stale,
            None if entry.status == Status::Executed && is_told => Ground::Executed,
            None => Ground::Plain,
        }
    }
}
