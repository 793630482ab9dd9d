//! Encloses the votes that chose a value.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::protocol::NodeId;
use crate::scene::Rect;
use crate::scene::board::Tone;
use crate::scene::board::deeds::Deed;
use crate::scene::board::lanes::Side;
use crate::scene::narration::choice_text;
use crate::scene::typesetting::Font;
use crate::sim::Choice;

/// The margin of a quorum's outline.
const ENCLOSURE: f32 = 3.5;

/// The box of a vote, and the step that cast it.
#[derive(Clone, Copy, PartialEq)]
struct Vote {
    rect: Rect,
    step: usize,
}

impl Pen<'_> {
    pub(super) fn quorums(&mut self) {
        let layout = self.layout;
        let view = &layout.wording.view;
        // From here on, text goes between the lanes.
        for (_, y) in layout.rows.iter() {
            self.canvas.placer.draw_line(point(layout.ruler.left, y), point(layout.ruler.right, y));
        }
        let choices = view.world.ledger().choices().iter().rev().filter(|_| !view.is_secret);
        let mut recent: Vec<&Choice> =
            choices.take_while(|choice| choice.step as usize >= layout.steps.from).collect();
        recent.retain(|choice| choice.step as usize <= layout.steps.to);
        recent.reverse();
        // A later ballot only confirms the value.
        let is_new = |&(index, choice): &(usize, &&Choice)| {
            let is_same =
                |other: &&Choice| other.slot == choice.slot && other.proposal.value == choice.proposal.value;
            !recent[..index].iter().any(is_same)
        };
        let new: Vec<&Choice> = recent.iter().enumerate().filter(is_new).map(|(_, choice)| *choice).collect();
        // One message can complete the quorums of several entries. The latest choice gets the best place for its word.
        for batch in new.chunk_by(|a, b| a.step == b.step).rev() {
            self.quorum(batch);
        }
    }

    /// Outlines the choices of one step.
    fn quorum(&mut self, choices: &[&Choice]) {
        let layout = self.layout;
        let Some(last) = choices.last() else { return };
        let step = last.step as usize;
        self.begin(step);
        self.canvas.is_unknown = layout.story.knowledge.is_some_and(|known| !known.knows_choice(step));
        let mut votes: Vec<Vote> = Vec::new();
        for choice in choices {
            let lanes = layout.rows.nodes.iter().filter(|&&node| choice.quorum.contains(node));
            let new: Vec<Vote> = lanes
                .filter_map(|&node| self.vote(node, choice))
                .filter(|vote| !votes.contains(vote))
                .collect();
            votes.extend(new);
        }
        let outlines = self.outlines(&votes);
        let notation = layout.wording.view.notation();
        let title: Vec<String> = choices.iter().map(|choice| choice_text(&notation, choice)).collect();
        for outline in &outlines {
            self.canvas.outline(outline.rect, &title.join(". "));
        }
        // Beside an earlier vote, the word would say that the value was chosen too soon.
        if let Some(completing) = outlines.iter().find(|outline| outline.step == step) {
            self.label(completing.rect, last);
        }
    }

    fn label(&mut self, outline: Rect, choice: &Choice) {
        let layout = self.layout;
        let word = layout.wording.view.setup().say("cell-chosen", &[]);
        if self.canvas.note(outline, &word, Font::STAGE_BOLD, Tone::Good) {
            return;
        }
        // Arrows are all round it, but the row opposite its label is usually free. It may then follow a rival's label, so
        // it names the value.
        let word = format!("{} {word}", layout.wording.value(&choice.proposal.value));
        let centres =
            [Side::Above, Side::Below].map(|side| point(outline.centre().x, layout.rows.label_y(side)));
        let spots =
            centres.map(|centre| Rect::around(centre, Font::STAGE_BOLD.width(&word) + 6.0, LINE_HEIGHT));
        if let Some(spot) = self.canvas.placer.place_among(spots) {
            self.canvas.text(spot.centre(), &word, Font::STAGE_BOLD, Tone::Good);
        }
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

    /// Finds the first box whose step reported a node's vote for a choice.
    fn vote(&self, node: NodeId, choice: &Choice) -> Option<Vote> {
        let story = self.layout.story;
        let numbering = story.history.world().setup().numbering();
        let reports_it = |step: usize| {
            story.history.report_at(step).votes().any(|(slot, proposal)| {
                slot == choice.slot
                    && proposal.value == choice.proposal.value
                    && numbering.compare(proposal.ballot, choice.proposal.ballot).is_eq()
            })
        };
        self.boxes.iter().find_map(|(&index, &rect)| {
            let stop = &self.layout.plot.stops[index];
            let is_vote = stop.node == node && matches!(stop.deed, Some(Deed::Accepted { .. }));
            (is_vote && stop.step <= choice.step as usize && reports_it(stop.step))
                .then_some(Vote { rect, step: stop.step })
        })
    }
}
