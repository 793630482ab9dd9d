//! A leader change in the log grid: what each promise reported, which report wins each slot, and where a no-op goes.

use super::one_line::NO_VOTE;
use super::slots::Cells;
use super::{CellState, Emphasis, GridCell, GridRow};
use crate::View;
use protocol::ladder::{NO_OP, Server};
use protocol::{Ballot, Content, Map, MessageKind, NodeId, Proposal, Value};
use sim::{History, Moment, Packet, World};
use std::rc::Rc;
use text::Label as _;
use text::say;

/// The number of steps searched for the start of a ballot.
const STEPS_MAX: usize = 500;

/// The latest ballot, from its prepare until another server votes in it.
pub(super) struct Takeover {
    ballot: Ballot,
    /// The votes in each counted promise, including the candidate's own.
    reports: Map<NodeId, Map<u32, Proposal>>,
    /// The slots that need phase 2, with their commands; `None` until a quorum has promised.
    plan: Option<Map<u32, Value>>,
    /// The first slot that the candidate has not executed.
    pub first_open: u32,
}

fn server(world: &World, node: NodeId) -> Option<&Server> {
    world.node(node).server()
}

/// Returns the moments since a ballot's start, oldest first, or `None` if that is too long ago.
fn moments_of(history: &History, ballot: Ballot) -> Option<Vec<&Moment>> {
    let runs_ballot = |candidate: &Server| candidate.round == ballot && !candidate.promises.is_empty();
    let is_running = |world: &World| server(world, ballot.proposer).is_some_and(runs_ballot);
    let past = &history.line()[..=history.position()];
    let newest_first = past.iter().rev().take(STEPS_MAX).map(|&id| history.moment(id));
    let mut moments: Vec<_> = newest_first.take_while(|moment| is_running(&moment.world)).collect();
    moments.reverse();
    (moments.len() < STEPS_MAX).then_some(moments)
}

/// Returns the commands that a new leader proposes, by slot.
fn plan_of(leader: &Server) -> Map<u32, Value> {
    leader.resend.iter().map(|(&slot, request)| (slot, request.value.clone())).collect()
}

impl Takeover {
    /// Returns the leader change in progress at the history's cursor, if some server's log reaches an open slot.
    /// No promise need have reported that slot yet.
    pub fn at(history: &History) -> Option<Takeover> {
        let now = history.world();
        let setup = now.setup();
        if !setup.has_reporting_servers() {
            return None;
        }
        let ballot = setup.nodes().filter_map(|id| now.node(id).promised()).max()?;
        let moments = moments_of(history, ballot)?;
        let (start, later) = moments.split_first()?;
        let mut takeover = Takeover::starting(&start.world, ballot)?;
        for moment in later {
            let step = moment.step.as_deref()?;
            // A message that triggered no rule was ignored.
            let Some(packet) = step.consumed.as_ref().filter(|_| !step.rules.is_empty()) else { continue };
            match packet.message.content() {
                Content::Reports(promised, votes) if promised == ballot && takeover.plan.is_none() => {
                    let vote = |(slot, ballot, value): (u32, Ballot, &Value)| {
                        (slot, Proposal { ballot, value: value.clone() })
                    };
                    takeover.reports.insert(packet.from, votes.into_iter().map(vote).collect());
                    let candidate = server(&moment.world, ballot.proposer)?;
                    if moment.world.node(ballot.proposer).leads() {
                        takeover.plan = Some(plan_of(candidate));
                    }
                }
                Content::Order(accepted, ..)
                    if accepted == ballot && packet.message.kind() == MessageKind::Accept =>
                {
                    return None;
                }
                _ => {}
            }
        }
        let is_over = takeover.plan.as_ref().map_or(now.node(ballot.proposer).leads(), Map::is_empty);
        let has_votes = setup.nodes().any(|id| now.node(id).last_slot() >= takeover.first_open);
        (!is_over && has_votes).then_some(takeover)
    }

    /// Returns the leader change at its start, when the candidate knows only its own votes.
    fn starting(world: &World, ballot: Ballot) -> Option<Takeover> {
        let node = world.node(ballot.proposer);
        let candidate = node.server()?;
        let own_votes =
            candidate.accepted.iter().filter_map(|(slot, _)| Some((slot, node.accepted_in(slot)?)));
        let reports = [(ballot.proposer, own_votes.collect())].into_iter().collect();
        Some(Takeover { ballot, reports, plan: None, first_open: candidate.done + 1 })
    }

    /// The first of the reports with the highest ballot in a slot that needs phase 2.
    fn winner(&self, slot: u32) -> Option<NodeId> {
        self.plan.as_ref()?.get(&slot)?;
        let votes = self.reports.iter().filter_map(|(node, votes)| Some((*node, votes.get(&slot)?.ballot)));
        votes.reduce(|best, next| if next.1 > best.1 { next } else { best }).map(|(node, _)| node)
    }

    /// Turns a server's row into its report, or marks it as not heard.
    pub fn annotate(&self, cells: &Cells<'_>, node: NodeId, slots: &[u32], row: &mut GridRow) {
        let report = self.reports.get(&node);
        // A promise that is on its way may yet be counted, so its votes must stay legible.
        let is_arriving = |packet: &Rc<Packet>| {
            (packet.from, packet.message.kind(), packet.message.ballot())
                == (node, MessageKind::Promise, Some(self.ballot))
        };
        let is_awaited = self.plan.is_none() && cells.view.world.in_flight().iter().any(is_arriving);
        if is_awaited && report.is_none() {
            return;
        }
        row.is_counted = Some(report.is_some());
        if row.status.is_empty() {
            row.status = say(if report.is_some() { "takeover-promised" } else { "takeover-unheard" }, &[]);
        }
        let Some(votes) = report else { return };
        for (cell, &slot) in row.cells.iter_mut().zip(slots).filter(|(_, slot)| **slot >= self.first_open) {
            let wins = !cells.view.is_secret && self.winner(slot) == Some(node);
            let word = say(if wins { "takeover-highest" } else { "takeover-reported" }, &[]);
            *cell = match votes.get(&slot) {
                Some(vote) => GridCell {
                    state: CellState::Accepted,
                    value: Some(cells.pill(&vote.value)),
                    lines: [word].into_iter().chain(cells.ballot(vote.ballot)).collect(),
                    note: cells.ballot_note(vote.ballot),
                    emphasis: wins.then_some(Emphasis::Evidence),
                    ..GridCell::default()
                },
                None => GridCell {
                    lines: vec![say("takeover-no-vote", &[])],
                    note: NO_VOTE.to_owned(),
                    ..GridCell::default()
                },
            };
        }
    }

    /// Returns the row of the new leader's proposals, once it has its quorum.
    pub fn plan_row(&self, cells: &Cells<'_>, slots: &[u32]) -> Option<GridRow> {
        let plan = self.plan.as_ref()?;
        let notation = cells.view.notation();
        let last = plan.keys().last().copied()?;
        let cell = |&slot: &u32| {
            let (state, line) = match (plan.get(&slot), self.winner(slot)) {
                (_, Some(node)) => {
                    (CellState::Proposed, say("takeover-from", &[("node", notation.node(node).into())]))
                }
                (Some(_), None) => (CellState::Proposed, say("takeover-no-report", &[])),
                _ if slot < self.first_open => return GridCell::default(),
                _ if slot < last => (CellState::Gap, say("takeover-no-report", &[])),
                _ => (CellState::Empty, say("takeover-free", &[])),
            };
            let own = cells.view.world.node(self.ballot.proposer).accepted_in(slot);
            GridCell {
                state: if own.is_some_and(|vote| vote.ballot == self.ballot) {
                    CellState::Accepted
                } else {
                    state
                },
                value: plan.get(&slot).map(|command| cells.pill(command)),
                lines: vec![line],
                note: if state == CellState::Gap { state.label() } else { String::new() },
                ..GridCell::default()
            }
        };
        Some(GridRow {
            name: say("takeover-plan", &[]),
            cells: slots.iter().map(cell).collect(),
            ..GridRow::default()
        })
    }

    pub fn notes(&self, view: &View<'_>) -> Vec<String> {
        let notation = view.notation();
        let node = ("node", notation.node(self.ballot.proposer).into());
        let Some(plan) = &self.plan else {
            let have = self.reports.keys().copied().collect::<protocol::NodeSet>().len();
            let need = view.setup().quorums().map_or(0, |quorums| quorums.promise);
            let args = [
                node,
                ("have", have.into()),
                ("need", need.into()),
                ("ballot", notation.ballot(self.ballot).into()),
            ];
            return vec![say("takeover-waiting", &args)];
        };
        let fills =
            plan.iter().any(|(&slot, command)| command.as_str() == NO_OP && self.winner(slot).is_none());
        let leaves = plan
            .keys()
            .last()
            .is_some_and(|&last| (self.first_open..last).any(|slot| plan.get(&slot).is_none()));
        let gaps = [(fills, "takeover-fills"), (leaves, "takeover-leaves")]
            .into_iter()
            .filter(|&(applies, _)| applies);
        [say("takeover-rule", &[])].into_iter().chain(gaps.map(|(_, key)| say(key, &[]))).collect()
    }
}
