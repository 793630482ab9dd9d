//! The rows of the bar that delivers and drops rounds.
//!
//! The number of rows and their chips depend only on the cluster, so that no step moves a button. A row belongs to the
//! node that started its rounds, and passes to another node only when that one needs it.

use super::rounds::{messages_of_chip, pending_in, short_round_name};
use crate::stage::emphasis::is_reply;
use crate::{View, node_slot};
use protocol::{NodeId, Role, Setup};
use sim::{History, MsgId, Packet, RoundId};
use std::cmp::Reverse;

/// Two rows hold a duel, or a leader and its successor.
const SHARED_ROWS: usize = 2;
/// More rows would take too much from the stage.
const ROWS_MAX: usize = 3;
/// The maximum number of rounds within reach. Older ones follow once newer ones are gone.
const ROUNDS_MAX: usize = 24;

/// The widths of the names of a row's round and of its next round, in em. `rounds.css` keeps room for them.
const LABEL_WIDTH: f32 = 10.0;
const NEXT_LABEL_WIDTH: f32 = 8.0;

/// A round in flight.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Pending {
    id: RoundId,
    owner: NodeId,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Row {
    owner: Option<NodeId>,
    shown: Option<RoundId>,
}

/// Remembers which round each row shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RoundRows {
    rows: Vec<Row>,
    /// The newest broadcast comes first, and each one precedes its replies.
    pending: Vec<Pending>,
}

/// A row as the page shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct RoundRow {
    /// The owner's name, or nothing for a row that has not been used.
    pub owner: String,
    pub hue: Option<usize>,
    pub label: String,
    pub messages: Vec<MsgId>,
    /// Each node's name and its share of the messages, which may be empty.
    pub chips: Vec<(String, Vec<MsgId>)>,
    /// The number of other rounds that the row can show, and the label of the next one.
    pub waiting: usize,
    pub next_label: String,
    /// The next round has a button of its own, because it often holds the replies that the user is waiting for.
    pub next_messages: Vec<MsgId>,
}

/// Returns the number of rows for a cluster.
pub fn row_count(setup: &Setup) -> usize {
    match setup.with_role(Role::Proposer).count() {
        0 => SHARED_ROWS,
        proposers => proposers.min(ROWS_MAX),
    }
}

fn owner_of(setup: &Setup, round: RoundId, packet: &Packet) -> NodeId {
    if round.is_reply || !is_reply(packet.message.kind()) {
        return round.sender();
    }
    // This is the reply to a client, or the duplicate of a reply.
    let ballot = packet.message.ballot().filter(|_| setup.role(packet.to) == Role::Learner);
    ballot.map_or(packet.to, |ballot| ballot.proposer)
}

fn pending_rounds(history: &History) -> Vec<Pending> {
    let world = history.world();
    let mut rounds: Vec<Pending> = Vec::new();
    for packet in world.in_flight().iter().rev().filter(|packet| !packet.is_held) {
        let id = history.round_of(packet);
        if rounds.len() < ROUNDS_MAX && rounds.iter().all(|round| round.id != id) {
            rounds.push(Pending { id, owner: owner_of(world.setup(), id, packet) });
        }
    }
    rounds.sort_by_cached_key(|round| (Reverse(round.id.sent_at()), round.id));
    rounds
}

impl RoundRows {
    pub fn new(setup: &Setup) -> Self {
        let mut proposers = setup.with_role(Role::Proposer);
        let rows = (0..row_count(setup)).map(|_| Row { owner: proposers.next(), shown: None });
        RoundRows { rows: rows.collect(), pending: Vec::new() }
    }

    /// Updates the rows for the history's cursor. After a press in the bar, a row keeps its round until that is used up,
    /// because the next chip must deliver what the last one did.
    pub fn follow(&mut self, history: &History, is_from_bar: bool) {
        let before = std::mem::replace(&mut self.pending, pending_rounds(history));
        let is_new = |round: &Pending| !is_from_bar && !before.contains(round);
        for row in &mut self.rows {
            let own = || self.pending.iter().filter(|round| Some(round.owner) == row.owner);
            let same = own().find(|round| Some(round.id) == row.shown);
            let replies = own().find(|round| Some(round.id) == row.shown.map(RoundId::replies));
            let newest = own().next();
            let next = newest.filter(|round| is_new(round)).or(same).or(replies).or(newest);
            row.shown = next.map(|round| round.id);
        }
        for round in self.pending.clone() {
            if self.rows.iter().any(|row| row.owner == Some(round.owner)) {
                continue;
            }
            // A leader keeps its row. Of the others, an idle one comes first, and then the one with the oldest round.
            let world = history.world();
            let leads = |row: &Row| {
                row.owner.is_some_and(|owner| world.leaders().contains(owner) && !world.is_deposed(owner))
            };
            let Some(row) = self.rows.iter_mut().min_by_key(|row| (leads(row), row.shown)) else { return };
            if row.shown.is_none_or(|shown| is_new(&round) && shown < round.id) {
                *row = Row { owner: Some(round.owner), shown: Some(round.id) };
            }
        }
    }

    /// Returns the rounds that a row can switch to, in the order in which it does.
    fn waiting(&self, row: Row) -> Vec<Pending> {
        let has_other_row =
            |owner| Some(owner) != row.owner && self.rows.iter().any(|other| other.owner == Some(owner));
        let mut rounds = self.pending.clone();
        rounds.retain(|round| !has_other_row(round.owner));
        if let Some(shown) = rounds.iter().position(|round| Some(round.id) == row.shown) {
            rounds.rotate_left(shown);
            rounds.remove(0);
        }
        rounds
    }

    /// Makes a row show its next round.
    pub fn turn(&mut self, index: usize) {
        let next = self.rows.get(index).and_then(|&row| self.waiting(row).first().copied());
        if let Some(Pending { id, owner }) = next {
            self.rows[index] = Row { owner: Some(owner), shown: Some(id) };
        }
    }

    pub fn view(&self, history: &History, view: &View<'_>) -> Vec<RoundRow> {
        let setup = view.setup();
        let notation = view.notation();
        let has_chip = |node: &NodeId| !matches!(setup.role(*node), Role::Proposer | Role::Client);
        let packets_of = |round: Option<RoundId>| round.map_or_default(|id| pending_in(history, id));
        let row_view = |&row: &Row| {
            let packets = packets_of(row.shown);
            let chip = |node| (notation.node(node), messages_of_chip(&packets, node));
            let waiting = self.waiting(row);
            let next = packets_of(waiting.first().map(|round| round.id));
            RoundRow {
                owner: row.owner.map_or_default(|owner| notation.node(owner)),
                hue: row.owner.and_then(|owner| node_slot(setup, owner)),
                label: short_round_name(view, &packets, LABEL_WIDTH),
                messages: packets.iter().map(|packet| packet.id).collect(),
                chips: setup.nodes().filter(has_chip).map(chip).collect(),
                waiting: waiting.len(),
                next_label: short_round_name(view, &next, NEXT_LABEL_WIDTH),
                next_messages: next.iter().map(|packet| packet.id).collect(),
            }
        };
        self.rows.iter().map(row_view).collect()
    }
}
