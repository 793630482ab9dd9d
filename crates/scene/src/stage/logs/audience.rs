//! What is drawn around the logs: the slots' numbers, what is chosen in each, the votes of the latest choice, and the
//! nodes whose promises a new leader has counted.

use super::Logs;
use super::cells::Ground;
use super::columns::SlotColumn;
use crate::protocols::{LogStyle, depiction};
use crate::stage::fit::GAP;
use crate::stage::piece::{Piece, PieceKind, Tint};
use crate::stage::rows::{self, Key, NOTE_HEIGHT, OUTLINE_MARGIN, Quorum, above_rows};
use crate::tables::grid::one_line::DISCARDED;
use crate::typesetting::{Font, Placer, count};
use crate::{CellState, Point, Rect, View, node_slot, owner_slot};
use protocol::{NodeSet, Phase, Role, Value};
use sim::World;
use text::{Label as _, Vocabulary, say};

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
        let usual = self.usual_keys();
        let mut special = Vec::from_iter(
            self.change.is_some().then(|| Key::Sample(PieceKind::Outline, say("grid-window", &[]))),
        );
        let cells =
            self.nodes.iter().flat_map(|node| self.columns.iter().map(move |column| (node, column.slot)));
        let grounds: Vec<Ground> = cells.map(|(node, slot)| self.ground(node, slot)).collect();
        for (ground, word) in [(Ground::Stale, "grid-stale"), (Ground::NoMember, "card-outside")] {
            special.extend(grounds.contains(&ground).then(|| Key::Sample(PieceKind::Closed, say(word, &[]))));
        }
        if grounds.contains(&Ground::Vacant(DISCARDED.to_owned())) {
            special.push(Key::Word(say("grid-key-discarded", &[])));
        }
        let all = [usual.clone(), special].concat();
        rows::legend(&[&all, &usual, &usual[..usual.len().min(2)]], block, self.unit, placer)
    }

    fn usual_keys(&self) -> Vec<Key> {
        let View { world, is_secret, .. } = *self.view;
        let sample = |kind, state: CellState| Key::Sample(kind, state.label());
        let vote = |key| {
            let ballot = self.view.notation().say("card-round", &[]);
            Key::Sample(PieceKind::Vote, say(key, &[("ballot", ballot.into())]))
        };
        let learned = sample(PieceKind::Learned, CellState::Learned);
        let executed = sample(PieceKind::Executed, CellState::Executed);
        match depiction(world.setup()).style().entries {
            Some(LogStyle::Terms) => {
                let entry =
                    vote(if self.density.shows_only_terms() { "legend-term" } else { "legend-entry" });
                let committed = Key::Sample(PieceKind::Learned, say("cell-committed", &[]));
                [entry].into_iter().chain((!is_secret).then_some(committed)).collect()
            }
            Some(LogStyle::Requests) => vec![learned, executed],
            Some(LogStyle::Ballots) => {
                vec![sample(PieceKind::Pending, CellState::Proposed), vote("legend-vote"), learned, executed]
            }
            // An open question may ask what a server has learned, so its row does not tell.
            _ if is_secret => vec![vote("legend-secret"), executed],
            _ if world.setup().nodes().all(|node| world.node(node).promised().is_none()) => {
                vec![sample(PieceKind::Vote, CellState::Accepted), learned, executed]
            }
            _ => vec![vote("legend-vote"), learned, executed],
        }
    }

    /// Returns the line below the rows, which has each slot's chosen command or the votes for its latest proposal.
    pub(super) fn outcomes(&self, below_rows: Point) -> Vec<Piece> {
        let setup = self.view.setup();
        if setup.quorums().is_none() || self.view.is_secret {
            return Vec::new();
        }
        let line = Rect { x: 0.0, y: OUTLINE_MARGIN + 1.0, width: 0.0, height: NOTE_HEIGHT };
        let corner = self.corner("outcomes", setup.say("cell-chosen", &[]), line);
        let notes = self.columns.iter().flat_map(|&SlotColumn { slot, x, width }| {
            let rect = Rect { x: x + 1.0, width: width - 2.0, ..line };
            let Some((forms, tint)) = self.decision(self.view.world, slot) else {
                return self.tally(slot, rect);
            };
            let earlier = self.view.before.map(|before| self.decision(before, slot));
            let is_new = earlier.is_some_and(|earlier| earlier.is_none_or(|(texts, _)| texts != forms));
            vec![
                Piece::new(format!("outcome {slot}"), PieceKind::Note, rect, tint)
                    .with_text(forms)
                    .appearing_if(is_new),
            ]
        });
        [corner].into_iter().chain(notes).map(|piece| piece.placed(below_rows, self.unit)).collect()
    }

    /// Returns the ways to write what is chosen in a slot, longest first.
    fn decision(&self, world: &World, slot: u32) -> Option<(Vec<String>, Tint)> {
        let slots = &world.ledger().slots;
        let forms =
            |command: &Value| [12, 7, 5, 3].map(|length| self.short.value(command.as_str(), length)).to_vec();
        if self.has_terms() {
            let (term, command) = slots.committed(slot)?;
            let forms = if self.density.shows_only_terms() { vec![term.to_string()] } else { forms(command) };
            return Some((forms, Tint::Chosen));
        }
        let chosen = &slots.page(slot)?.chosen;
        let first = chosen.first()?;
        Some(match chosen.iter().find(|other| other.value != first.value) {
            Some(rival) => (vec![format!("{}, {}", first.value, rival.value), "2 ×".to_owned()], Tint::Fault),
            None => (forms(&first.value), Tint::Chosen),
        })
    }

    /// Returns a dot for each vote that a slot's highest ballot needs. Those that it has are filled.
    fn tally(&self, slot: u32, room: Rect) -> Vec<Piece> {
        const PITCH_MAX: f32 = 10.0;
        let world = self.view.world;
        let cast = world
            .ledger()
            .slots
            .page(slot)
            .filter(|_| !self.has_terms())
            .into_iter()
            .flat_map(|page| &page.votes);
        let highest = cast.max_by_key(|(vote, voters)| (vote.ballot, voters.len()));
        let Some(((vote, voters), quorums)) = highest.zip(world.quorums_in(slot)) else { return Vec::new() };
        let need = count(quorums.accept as usize);
        let pitch = (room.width / need).min(PITCH_MAX);
        let dot = |index: u32| {
            let x = room.centre().x + pitch * (count(index as usize) - (need - 1.0) / 2.0);
            let rect = Rect::around(Point { x, ..room.centre() }, 0.8 * pitch, 0.8 * pitch);
            let kind = if index < voters.len() { PieceKind::Vote } else { PieceKind::VoteSeat };
            Piece::new(format!("tally {slot} {index}"), kind, rect, Tint::Owner(owner_slot(vote.ballot)))
        };
        (0..quorums.accept).map(dot).collect()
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
        Some(Quorum {
            key: format!("promised {}", candidate.0),
            span: -OUTLINE_MARGIN..self.ends.head - 1.0,
            members,
            tint: Tint::Owner(node_slot(world.setup(), candidate)?),
            is_new: false,
        })
    }
}
