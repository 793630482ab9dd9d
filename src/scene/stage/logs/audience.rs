//! What is drawn around the logs: the slots' numbers, what is chosen in each, the votes of the latest choice, and the
//! nodes whose promises a new leader has counted.

use super::Logs;
use super::columns::SlotColumn;
use crate::protocol::{NodeSet, Phase, Role, Value};
use crate::scene::protocols::{LogStyle, depiction};
use crate::scene::stage::fit::GAP;
use crate::scene::stage::piece::{Piece, PieceKind, Tint};
use crate::scene::stage::rows::{self, Key, NOTE_HEIGHT, OUTLINE_MARGIN, Quorum, above_rows};
use crate::scene::typesetting::{Font, Placer};
use crate::scene::{CellState, Point, Rect, node_slot};
use crate::sim::World;
use crate::text::{Label as _, say};

impl Logs<'_> {
    /// Returns a word that stands before the columns, as a line's label.
    fn corner(&self, key: &str, word: String, line: Rect) -> Piece {
        let width = Font::STAGE.width(&word).min(self.ends.head - GAP);
        let rect = Rect { x: self.ends.head - GAP - width, width, ..line };
        Piece::new(key, PieceKind::Caption, rect, Tint::Neutral).with_text([word])
    }

    pub(super) fn slot_headings(&self, block: Rect) -> Vec<Piece> {
        let setup = self.view.setup();
        let key = if setup.executes_on_arrival() { "grid-position" } else { "grid-slot" };
        let has_earlier = self.columns.first().map(|column| column.slot) > setup.first_slot();
        let word = setup.say(key, &[("slot", if has_earlier { "…" } else { "" }.into())]);
        let corner = self.corner("corner", word.trim_end().to_owned(), above_rows(0.0, 0.0));
        let numbers = self.columns.iter().map(|&SlotColumn { slot, x, width }| {
            let number = Piece::new(
                format!("number {slot}"),
                PieceKind::Note,
                above_rows(x + 1.0, width - 2.0),
                Tint::Neutral,
            );
            // In a long log of terms, the last two digits must do.
            number.with_text([slot.to_string(), format!("{:02}", slot % 100)])
        });
        let all = self.window().into_iter().chain([corner]).chain(numbers);
        all.map(|piece| piece.placed(Point { x: block.x, y: block.y }, self.unit)).collect()
    }

    /// Returns the outline of the slots for which the leader may propose.
    fn window(&self) -> Option<Piece> {
        let window = self.change.as_ref()?.window.as_ref()?;
        let mut open = self.columns.iter().filter(|column| window.contains(&column.slot));
        let first = open.next()?;
        let last = open.next_back().unwrap_or(first);
        let rect = above_rows(first.x, last.span().end - first.x);
        Some(Piece::new("window", PieceKind::Outline, rect, Tint::Neutral))
    }

    pub(super) fn legend(&self, block: Rect, placer: &mut Placer) -> Vec<Piece> {
        let notation = self.view.notation();
        let sample = |kind, state: CellState| Key::Sample(kind, state.label());
        let learned = sample(PieceKind::Learned, CellState::Learned);
        let executed = sample(PieceKind::Executed, CellState::Executed);
        let mut keys = match depiction(self.view.setup()).style().entries {
            Some(LogStyle::Terms) => {
                let entry = say(if self.is_by_term { "legend-term" } else { "legend-entry" }, &[]);
                vec![
                    Key::Sample(PieceKind::Vote, entry),
                    Key::Sample(PieceKind::Learned, say("cell-committed", &[])),
                ]
            }
            Some(LogStyle::Requests) => vec![learned, executed],
            _ if self.view.setup().nodes().all(|node| self.view.world.node(node).promised().is_none()) => {
                vec![sample(PieceKind::Vote, CellState::Accepted), learned, executed]
            }
            _ => {
                let vote = say("legend-vote", &[("ballot", notation.say("card-round", &[]).into())]);
                vec![Key::Sample(PieceKind::Vote, vote), learned, executed]
            }
        };
        keys.extend(self.change.is_some().then(|| Key::Sample(PieceKind::Outline, say("grid-window", &[]))));
        rows::legend(&[&keys, &keys[..2]], block, self.unit, placer)
    }

    /// Returns the line below the rows, which has each slot's chosen command or the votes for its latest proposal.
    pub(super) fn outcomes(&self, below_rows: Point) -> Vec<Piece> {
        let setup = self.view.setup();
        if setup.quorums().is_none() || self.view.is_secret {
            return Vec::new();
        }
        let line = Rect { x: 0.0, y: OUTLINE_MARGIN + 1.0, width: 0.0, height: NOTE_HEIGHT };
        let corner = self.corner("outcomes", setup.say("cell-chosen", &[]), line);
        let notes = self.columns.iter().filter_map(|&SlotColumn { slot, x, width }| {
            let (forms, tint) = self.outcome(self.view.world, slot)?;
            let earlier = self.view.before.map(|before| self.outcome(before, slot));
            let is_new = earlier.is_some_and(|earlier| earlier.is_none_or(|(texts, _)| texts != forms));
            let rect = Rect { x: x + 1.0, width: width - 2.0, ..line };
            Some(
                Piece::new(format!("outcome {slot}"), PieceKind::Note, rect, tint)
                    .with_text(forms)
                    .appearing_if(is_new),
            )
        });
        [corner].into_iter().chain(notes).map(|piece| piece.placed(below_rows, self.unit)).collect()
    }

    /// Returns the ways to write a slot's outcome, longest first.
    fn outcome(&self, world: &World, slot: u32) -> Option<(Vec<String>, Tint)> {
        let slots = &world.ledger().slots;
        let forms =
            |command: &Value| [7, 5, 3].map(|length| self.short.value(command.as_str(), length)).to_vec();
        if self.has_terms() {
            let (term, command) = slots.committed(slot)?;
            return Some((
                if self.is_by_term { vec![term.to_string()] } else { forms(command) },
                Tint::Chosen,
            ));
        }
        let page = slots.page(slot)?;
        let Some(first) = page.chosen.first() else {
            let (_, voters) = page.votes.iter().max_by_key(|(vote, voters)| (vote.ballot, voters.len()))?;
            let need = world.quorums_in(slot)?.accept;
            return Some((vec![format!("{}/{need}", voters.len())], Tint::Neutral));
        };
        Some(match page.chosen.iter().find(|other| other.value != first.value) {
            Some(rival) => (vec![format!("{}, {}", first.value, rival.value), "2 ×".to_owned()], Tint::Fault),
            None => (forms(&first.value), Tint::Chosen),
        })
    }

    /// Returns the nodes that have made the latest choice, for as long as they all hold its command.
    pub(super) fn latest_choice(&self) -> Option<Quorum> {
        let world = self.view.world;
        let choice = world.ledger().chosen.iter().next_back().filter(|_| !self.view.is_secret)?;
        let column = self.columns.iter().find(|column| Some(column.slot) == choice.slot)?;
        let holds = |node| {
            world.node(node).accepted_in(column.slot).is_some_and(|vote| vote.value == choice.proposal.value)
        };
        choice.quorum.iter().all(holds).then(|| Quorum {
            key: format!("chosen {}", column.slot),
            span: column.span(),
            members: choice.quorum,
            tint: Tint::Chosen,
            is_new: self.recent.choices.contains(choice),
        })
    }

    /// Returns the nodes whose promises have been counted in the highest takeover.
    pub(super) fn promisers(&self) -> Option<Quorum> {
        let world = self.view.world;
        // Once the accepts are on their way, the reports without a vote are no longer listed.
        let candidates = self.reports.iter().filter(|(node, _)| {
            world.setup().role(**node) == Role::Leader
                || self.recent.group.before().node(**node).phase() != Phase::Accepting
        });
        let (&candidate, reports) = candidates.max_by_key(|(node, _)| world.node(**node).promised())?;
        let members: NodeSet = reports.iter().map(|report| report.from).collect();
        let end = self.columns.last()?.span().end;
        Some(Quorum {
            key: format!("promised {}", candidate.0),
            span: self.ends.head - 2.0..end + 2.0,
            members,
            tint: Tint::Owner(node_slot(world.setup(), candidate)?),
            is_new: false,
        })
    }
}
