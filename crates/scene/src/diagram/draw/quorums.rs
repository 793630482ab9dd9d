//! Encloses the votes that chose a value.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::causes::{Record, Why};
use crate::diagram::activities::Activity;
use crate::diagram::lanes::Side;
use crate::diagram::{DiagramInk, Tone};
use crate::narration::choice_text;
use crate::typesetting::Font;
use crate::{Moment, Rect};
use protocol::NodeId;
use sim::Choice;
use text::{Vocabulary, say};

/// The margin of a quorum's outline.
const ENCLOSURE: f32 = 3.5;

/// The box of a vote, and the step that cast it.
#[derive(Clone, Copy, PartialEq)]
struct Vote {
    rect: Rect,
    step: usize,
}

/// How a choice relates to the earlier ones in its slot.
#[derive(Clone, Copy, PartialEq)]
enum Novelty {
    First,
    Repeat,
    Conflict,
}

impl Novelty {
    fn tone(self) -> Tone {
        if self == Novelty::Conflict { Tone::Bad } else { Tone::Good }
    }
}

impl Pen<'_> {
    pub(super) fn quorums(&mut self) {
        let layout = self.layout;
        let view = &layout.wording.view;
        let choices = view.world.ledger().choices().iter().rev().filter(|_| !view.is_secret);
        let mut recent: Vec<&Choice> =
            choices.take_while(|choice| choice.step as usize > layout.plot.start).collect();
        recent.retain(|choice| choice.step as usize <= layout.steps.to);
        // One message can complete the quorums of several entries. The latest choice gets the best place for its word.
        let mut outlines = Vec::new();
        for batch in recent.chunk_by(|a, b| a.step == b.step) {
            outlines.extend(self.quorum(batch));
        }
        self.canvas.placer.occupy(outlines);
    }

    /// Outlines the choices of one step, the latest first. Returns the outlines.
    fn quorum(&mut self, choices: &[&Choice]) -> Vec<Rect> {
        let layout = self.layout;
        let Some(&last) = choices.first() else { return Vec::new() };
        let step = last.step as usize;
        let mut votes: Vec<Vote> = Vec::new();
        for choice in choices.iter().rev() {
            let lanes = layout.rows.nodes.iter().filter(|&&node| choice.quorum.contains(node));
            let new: Vec<Vote> = lanes
                .filter_map(|&node| self.vote(node, choice))
                .filter(|vote| !votes.contains(vote))
                .collect();
            votes.extend(new);
        }
        if votes.is_empty() {
            return Vec::new();
        }
        self.begin_at(step, Moment::Consequence);
        let outlines = self.outlines(&votes);
        let notation = layout.wording.view.notation();
        let title: Vec<String> = choices.iter().rev().map(|choice| choice_text(&notation, choice)).collect();
        let novelty = self.novelty(last);
        for outline in &outlines {
            self.canvas.outline(outline.rect, novelty.tone(), &title.join(". "));
        }
        // Separate outlines are easily overlooked, or taken for separate choices.
        for vote in votes.iter().filter(|_| outlines.len() > 1) {
            self.canvas.tick(point(vote.rect.right() + 1.0, vote.rect.y - 1.0), novelty.tone());
        }
        // Beside an earlier vote, the word would say that the value was chosen too soon.
        let completing = votes.iter().find(|vote| vote.step == step);
        let outline = completing
            .and_then(|vote| outlines.iter().find(|outline| outline.rect.contains(vote.rect.centre())));
        if let Some((vote, outline)) = completing.zip(outline)
            && let Some(rect) = self.label(vote.rect, outline.rect, last, novelty)
        {
            let why = if novelty == Novelty::Conflict {
                Why::Violation
            } else {
                Why::Choice { step, slot: last.slot }
            };
            self.ask(why, rect, &choice_text(&notation, last));
        }
        outlines.into_iter().map(|outline| outline.rect).collect()
    }

    fn novelty(&self, choice: &Choice) -> Novelty {
        let ledger = self.layout.story.at(choice.step as usize - 1).world.ledger();
        let first = match choice.slot {
            Some(slot) => {
                ledger.slots.page(slot).and_then(|page| page.chosen.first()).map(|first| &first.value)
            }
            None => ledger.chosen_value(),
        };
        match first {
            None => Novelty::First,
            Some(first) if *first == choice.proposal.value => Novelty::Repeat,
            Some(_) => Novelty::Conflict,
        }
    }

    /// The forms of a choice's label, such as "chosen: 3 of 5", from the fullest.
    fn phrases(&self, choice: &Choice, novelty: Novelty) -> [String; 3] {
        let world = self.layout.story.at(choice.step as usize).world;
        let chosen = world.setup().say("cell-chosen", &[]);
        let phrase = match novelty {
            Novelty::First => chosen.clone(),
            Novelty::Repeat => say("diagram-chosen-again", &[("chosen", chosen.as_str().into())]),
            Novelty::Conflict => say("diagram-chosen-too", &[("chosen", chosen.as_str().into())]),
        };
        let quorums = choice.slot.map_or(world.setup().quorums(), |slot| world.quorums_in(slot));
        let voters = quorums.map_or(0, |quorums| quorums.voters.len());
        let counted = |text: &str| {
            say(
                "diagram-quorum",
                &[("chosen", text.into()), ("count", choice.quorum.len().into()), ("of", voters.into())],
            )
        };
        [counted(&phrase), counted(&chosen), chosen]
    }

    /// Writes the label next to the vote that completes a choice. Returns its place.
    fn label(&mut self, vote: Rect, outline: Rect, choice: &Choice, novelty: Novelty) -> Option<Rect> {
        let layout = self.layout;
        let [phrase, count, word] = self.phrases(choice, novelty);
        let around = |text: &str, x: f32, y: f32| {
            Rect::around(point(x, y), Font::STAGE_BOLD.width(text) + 2.0, LINE_HEIGHT)
        };
        let margin = ENCLOSURE + LINE_HEIGHT / 2.0 + 0.5;
        let spots = |text: &str| {
            let half = Font::STAGE_BOLD.width(text) / 2.0;
            let [centre, beside] = [vote.centre().x, outline.right() + 3.0 + half];
            let inwards =
                vote.centre().y + (LINE_HEIGHT / 2.0 + 1.0).copysign(outline.centre().y - vote.centre().y);
            let rows = [
                vote.bottom() + margin,
                vote.y - margin,
                outline.bottom() + margin - ENCLOSURE,
                outline.y - margin + ENCLOSURE,
            ];
            let aligned =
                [centre, vote.x + half, vote.right() - half].into_iter().flat_map(|x| rows.map(|y| (x, y)));
            let places = aligned.chain([inwards, rows[0], rows[1]].map(|y| (beside, y)));
            // A word must not lie across the edge of its outline.
            let is_clear =
                |spot: &Rect| outline.overlap(spot) <= 0.0 || outline.overlap(spot) >= spot.area() - 1.0;
            places.map(|(x, y)| around(text, x, y)).filter(is_clear).collect::<Vec<Rect>>()
        };
        // Arrows fan out on both sides of a vote, so the label may have to cover some.
        for text in [&phrase, &count, &word] {
            if let Some(spot) = self.canvas.placer.place_over_lines(&spots(text)) {
                self.canvas.plate(spot, 3.0, DiagramInk::Plate);
                self.canvas.text(spot.centre(), text, Font::STAGE_BOLD, novelty.tone());
                return Some(spot);
            }
        }
        // The row opposite its round's label is usually free. It may then follow a rival's label, so it names the value.
        let text = format!("{} {count}", layout.wording.value(&choice.proposal.value));
        let rows = [Side::Above, Side::Below].map(|side| layout.rows.label_y(side));
        let spot =
            self.canvas.placer.place_among(rows.map(|y| around(&text, outline.centre().x, y).inset(-2.0)))?;
        self.canvas.text(spot.centre(), &text, Font::STAGE_BOLD, novelty.tone());
        Some(spot)
    }

    /// Votes share an outline if they are neighbours in one column. An outline has the step of its latest vote.
    fn outlines(&self, votes: &[Vote]) -> Vec<Vote> {
        let mut outlines: Vec<Vote> = Vec::new();
        for vote in votes {
            let rect = vote.rect.inset(-ENCLOSURE);
            let is_above = |last: &&mut Vote| {
                let drop = rect.bottom() - last.rect.bottom();
                (last.rect.x - rect.x).abs() < 0.1 && (0.0..self.layout.rows.pitch + 1.0).contains(&drop)
            };
            match outlines.last_mut().filter(is_above) {
                Some(last) => {
                    last.rect.height = rect.bottom() - last.rect.y;
                    last.step = last.step.max(vote.step);
                }
                None => outlines.push(Vote { rect, ..*vote }),
            }
        }
        outlines
    }

    /// Finds the box of a node's vote for a choice.
    fn vote(&self, node: NodeId, choice: &Choice) -> Option<Vote> {
        let stops = &self.layout.plot.stops;
        let record = Record::new(self.layout.story.history);
        let step = record.vote(node, choice.slot, &choice.proposal, choice.step as usize)?;
        let mut of_step = (stops.partition_point(|stop| stop.step < step)..stops.len())
            .take_while(|&index| stops[index].step == step);
        let is_vote = |&index: &usize| matches!(stops[index].activity, Some(Activity::Accepted { slot, .. }) if slot >= choice.slot);
        Some(Vote { rect: *self.boxes.get(&of_step.find(is_vote)?)?, step })
    }
}
