//! The log grid: a row per node, a column per slot, and a final row of chosen values.

use super::one_line::DISCARDED;
use super::takeover::Takeover;
use super::{CellState, Emphasis, Grid, GridCell, GridKind, GridRow, GridWindow, step_that_made};
use crate::protocols::{ChangeOfMembers, LogStyle, depiction};
use crate::{Dots, ValuePill, View, bank_slot, has_instances, value_slot};
use check::first_violation;
use protocol::log_entry::{Entry, Status};
use protocol::{Ballot, NodeId, Role, Value};
use sim::{History, World};
use text::say;
use text::{Label as _, Vocabulary};

const SLOTS_SHOWN: usize = 4;

pub(super) fn log_grid(
    history: &History,
    view: &View<'_>,
    window: GridWindow,
    takeover: Option<Takeover>,
) -> Option<Grid> {
    let setup = view.setup();
    let nodes: Vec<NodeId> = view.shown().filter(|&node| setup.role(node) != Role::Client).collect();
    let start = setup.first_slot()? as usize;
    let length = window.length.unwrap_or(SLOTS_SHOWN);
    let next_slot = nodes.iter().map(|&node| view.world.node(node).last_slot() + 1).max().unwrap_or(0);
    let is_next_empty = nodes.iter().all(|&node| entry(view.world, node, next_slot).is_none());
    let fits_exactly = next_slot as usize == start + length;
    // An empty column displaces neither the start of a log that fits, nor any slot beside the stage.
    let is_tight = window.is_tight || (is_next_empty && (fits_exactly || window.is_one_line));
    let end = next_slot as usize + usize::from(!is_tight);
    let change = depiction(setup).change_of_members(view.world);
    let end = end
        .max(change.as_ref().and_then(ChangeOfMembers::last_known_slot).map_or(0, |slot| slot as usize + 1));
    let focus = takeover
        .as_ref()
        .map(|latest| latest.first_open)
        .or_else(|| active_slot(view))
        .map(|slot| slot as usize);
    let first = window.first.or(focus).unwrap_or(end).min(end.saturating_sub(length)).max(start);
    let slots: Vec<u32> = (u32::try_from(first).ok()?..).take(length).collect();
    let cells = Cells { history, view };
    let row = |&node: &NodeId| GridRow {
        name: view.notation().node(node),
        status: if view.world.is_down(node) { say("card-down", &[]) } else { String::new() },
        cells: slots.iter().map(|&slot| cells.cell(node, slot)).collect(),
        ..GridRow::default()
    };
    let mut rows: Vec<GridRow> = nodes.iter().map(row).collect();
    if let Some(change) = change.as_ref().filter(|_| !view.is_secret) {
        for (row, &node) in rows.iter_mut().zip(&nodes) {
            change.close_cells(view, node, &slots, row);
        }
    }
    let mut plan = None;
    if let Some(takeover) = &takeover {
        for (row, &node) in rows.iter_mut().zip(&nodes) {
            takeover.annotate(&cells, node, &slots, row);
        }
        plan = takeover.plan_row(&cells, &slots).filter(|_| !view.is_secret);
    }
    // A slide has no room for both rows.
    let shows_chosen = plan.is_none() || !window.is_tight;
    rows.extend(change.map(|change| {
        // An open question may ask where the new members start.
        let first_new_slot = change.first_new_slot.filter(|_| !view.is_secret);
        ChangeOfMembers { first_new_slot, ..change }.window_row(&slots)
    }));
    rows.extend(plan);
    if setup.quorums().is_some() && !view.is_secret && shows_chosen {
        let cells = slots.iter().map(|&slot| cells.outcome(slot).unwrap_or_default()).collect();
        rows.push(GridRow { name: setup.say("cell-chosen", &[]), cells, ..GridRow::default() });
    }
    let key = if setup.executes_on_arrival() { "grid-position" } else { "grid-slot" };
    let header = |slot: String| say(key, &[("slot", slot.into())]);
    // Narrow columns have only their numbers, and the word stands in the corner.
    let corner =
        if window.is_one_line { header(String::new()).trim_end().to_owned() } else { say("grid-node", &[]) };
    let headers =
        slots.iter().map(u32::to_string).map(|slot| if window.is_one_line { slot } else { header(slot) });
    Some(Grid {
        kind: GridKind::Log,
        columns: [corner].into_iter().chain(headers).collect(),
        rows,
        notes: match takeover {
            _ if view.is_secret => Vec::new(),
            Some(takeover) => takeover.notes(view),
            None => depiction(view.setup()).configuration_note(view).into_iter().collect(),
        },
        earlier: (first > start).then(|| first.saturating_sub(length)),
        later: (first + length < end).then_some(first + length),
        is_by_term: false,
        instances: if has_instances(setup) && !view.is_secret { slots } else { Vec::new() },
        is_one_line: window.is_one_line,
    })
}

/// Returns the slot that the last step concerned.
pub(crate) fn active_slot(view: &View<'_>) -> Option<u32> {
    let step = view.step?;
    let of_message = step.consumed.iter().chain(&step.sent).find_map(|packet| packet.message.slot());
    let executed = || {
        let done = |world: &World| Some(world.node(step.place()?).server()?.done);
        done(view.world).filter(|&now| view.before.and_then(done) != Some(now))
    };
    of_message.or_else(executed)
}

fn entry(world: &World, node: NodeId, slot: u32) -> Option<Entry> {
    world.node(node).log_entry(world.setup(), node, slot)
}

pub(crate) struct Cells<'a> {
    pub history: &'a History,
    pub view: &'a View<'a>,
}

impl Cells<'_> {
    fn cell(&self, node: NodeId, slot: u32) -> GridCell {
        let Some(held) = self.shown_entry(self.view.world, node, slot) else {
            return self.vacant(node, slot);
        };
        let state = match held.status {
            Status::Proposed => CellState::Proposed,
            Status::Accepted => CellState::Accepted,
            Status::Learned => CellState::Learned,
            Status::Executed => CellState::Executed,
        };
        GridCell {
            state,
            value: Some(self.pill(&held.command)),
            lines: [self.view.setup().say(&format!("cell-{}", state.key()), &[])]
                .into_iter()
                .chain(held.ballot.and_then(|ballot| self.ballot(ballot)))
                .collect(),
            // Once an entry is executed, its ballot no longer matters.
            note: held
                .ballot
                .filter(|_| state != CellState::Executed)
                .map_or_default(|ballot| self.ballot_note(ballot)),
            votes: None,
            step: Some(step_that_made(self.history, |world| {
                self.shown_entry(world, node, slot).as_ref() == Some(&held)
            })),
            emphasis: self.conflict(&held, slot),
        }
    }

    /// On the ladder, "learned" is a conclusion from counting votes, which an open question may ask for.
    pub fn shown_entry(&self, world: &World, node: NodeId, slot: u32) -> Option<Entry> {
        let held = entry(world, node, slot)?;
        if self.view.is_secret && held.status == Status::Learned && world.node(node).server().is_some() {
            let vote = world.node(node).accepted_in(slot)?;
            return Some(Entry { status: Status::Accepted, command: vote.value, ballot: Some(vote.ballot) });
        }
        Some(held)
    }

    pub fn vacant(&self, id: NodeId, slot: u32) -> GridCell {
        let node = self.view.world.node(id);
        let setup = self.view.setup();
        let needs_slot =
            matches!(setup.role(id), Role::Server | Role::Replica) && !setup.executes_on_arrival();
        if node.has_passed(slot) {
            GridCell {
                lines: vec![say("grid-discarded", &[])],
                note: DISCARDED.to_owned(),
                ..GridCell::default()
            }
        } else if needs_slot && slot < node.last_slot() && !self.view.is_secret {
            GridCell {
                state: CellState::Gap,
                lines: vec![CellState::Gap.label()],
                note: CellState::Gap.label(),
                ..GridCell::default()
            }
        } else {
            GridCell::default()
        }
    }

    /// Marks an entry that differs from its slot's decision. One that is not harmless, but has broken no property yet,
    /// gets no mark.
    pub fn conflict(&self, held: &Entry, slot: u32) -> Option<Emphasis> {
        if self.view.is_secret || held.status == Status::Proposed || !self.contradicts(&held.command, slot) {
            return None;
        }
        if self.is_stale(held, slot) {
            return Some(Emphasis::Stale);
        }
        if first_violation(self.view.world).is_some() {
            return Some(Emphasis::Conflict);
        }
        // Without quorums, two logs can differ in a safe run, if a server crashed before any client heard from it.
        self.view.setup().quorums().is_none().then_some(Emphasis::Stale)
    }

    /// Whether an entry is a mere vote from before the slot's choice, for a command that was never chosen there. A vote
    /// against a choice already made violates P2a.
    fn is_stale(&self, held: &Entry, slot: u32) -> bool {
        let numbering = self.view.setup().numbering();
        let precedes = |choice: Ballot| held.ballot.is_none_or(|own| numbering.compare(own, choice).is_lt());
        let chosen = self.view.world.ledger().slots.page(slot).into_iter().flat_map(|page| &page.chosen);
        let is_committed = self
            .view
            .world
            .ledger()
            .slots
            .committed(slot)
            .is_some_and(|(_, committed)| *committed == held.command);
        held.status == Status::Accepted
            && !is_committed
            && chosen.into_iter().all(|proposal| proposal.value != held.command && precedes(proposal.ballot))
    }

    /// Whether another command is chosen for the slot, or learned by some node.
    fn contradicts(&self, command: &Value, slot: u32) -> bool {
        let world = self.view.world;
        let mut entries = world.setup().nodes().filter_map(|node| entry(world, node, slot));
        let mut chosen = world.ledger().slots.page(slot).into_iter().flat_map(|page| &page.chosen);
        chosen.any(|proposal| proposal.value != *command)
            || world.ledger().slots.committed(slot).is_some_and(|(_, committed)| committed != command)
            || entries.any(|entry| entry.status >= Status::Learned && entry.command != *command)
    }

    /// Returns the cell for a slot's chosen value, or else for the votes in its highest ballot.
    fn outcome(&self, slot: u32) -> Option<GridCell> {
        let page = self.view.world.ledger().slots.page(slot)?;
        if let Some(first) = page.chosen.first() {
            let other = page.chosen.iter().find(|proposal| proposal.value != first.value);
            let rival = other.map(|rival| say("grid-also", &[("value", rival.value.as_str().into())]));
            let is_chosen = |world: &World| {
                world
                    .ledger()
                    .slots
                    .page(slot)
                    .is_some_and(|page| page.chosen.contains(other.unwrap_or(first)))
            };
            return Some(GridCell {
                state: CellState::Chosen,
                value: Some(self.pill(&first.value)),
                lines: rival.iter().cloned().collect(),
                note: rival.unwrap_or_default(),
                votes: None,
                step: Some(step_that_made(self.history, is_chosen)),
                emphasis: other.map(|_| Emphasis::Conflict),
            });
        }
        let tally = page.votes.iter().max_by_key(|(proposal, voters)| (proposal.ballot, voters.len()))?;
        let need = self.view.world.quorums_in(slot)?.accept;
        Some(GridCell {
            votes: Some(Dots { have: tally.1.len(), need, of: need }),
            lines: self.ballot(tally.0.ballot).into_iter().collect(),
            step: Some(step_that_made(self.history, |world| {
                world.ledger().slots.page(slot).is_some_and(|page| page.votes.contains(tally))
            })),
            ..GridCell::default()
        })
    }

    fn has_style(&self, style: LogStyle) -> bool {
        depiction(self.view.setup()).style().entries == Some(style)
    }

    pub fn ballot(&self, ballot: Ballot) -> Option<String> {
        let key = if self.has_style(LogStyle::Rounds) { "grid-in-round" } else { "grid-in-ballot" };
        let is_numbered = ballot != Ballot::UNNUMBERED || self.has_style(LogStyle::Ballots);
        is_numbered
            .then(|| self.view.notation().say(key, &[("ballot", self.view.notation().ballot(ballot).into())]))
    }

    pub fn ballot_note(&self, ballot: Ballot) -> String {
        self.ballot(ballot).map_or_default(|_| self.view.notation().ballot(ballot))
    }

    pub fn pill(&self, command: &Value) -> ValuePill {
        let slot = bank_slot(self.history, command).unwrap_or_else(|| value_slot(self.view.world, command));
        ValuePill { text: command.to_string(), slot }
    }
}
