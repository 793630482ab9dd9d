//! Shortens a card's text until it fits. Lengths are pixels at unit 1, and match `cards.css`.

use super::card::{Card, Line};
use super::frame::Frame;
use super::measure::{count, text_width};
use crate::protocol::Role;
use crate::scene::abbreviation::abbreviated;
use crate::scene::{NodeLayout, StageLayout};

pub(crate) const LINE_HEIGHT: f32 = 18.0;
pub(crate) const PADDING_Y: f32 = 12.0;
pub(crate) const PADDING_X: f32 = 19.0;
const GAP: f32 = 4.0;
const CHECK_MARK: f32 = 16.0;
const DOT: f32 = 10.0;
pub(super) const VALUE_PADDING: f32 = 10.0;
/// The width of bold text, relative to the estimate for regular text.
pub(super) const BOLD: f32 = 1.12;

/// Abbreviates values first, and then drops labels. A field that has `nothing` keeps its label instead.
pub(crate) fn fitted(mut card: Card, frame: &Frame, nothing: &str) -> Card {
    let room = frame.rects[card.node.index()].width / frame.unit - PADDING_X;
    let is_flat = frame.is_flat && card.role == Role::Acceptor;
    let no_ballot = crate::text::say("number-none", &[]);
    for line in &mut card.lines {
        let is_empty = line.text == nothing || line.text == no_ballot;
        if is_empty && line.value.is_none() && (is_flat || line_width(line) > room) {
            shorten_empty(line, if is_flat { 0.0 } else { room });
            continue;
        }
        if (is_flat || line_width(line) > room)
            && let Some(value) = &mut line.value
        {
            value.text = abbreviated(&value.text);
        }
        // Without labels, only the new value of `1 → 2` is clear.
        if let Some((_, new)) = line.text.split_once(" → ").filter(|_| is_flat) {
            line.text = new.to_owned();
        }
        if is_flat || line_width(line) > room {
            line.label.clear();
        }
        if let Some(dots) = line.dots.filter(|_| line_width(line) > room) {
            (line.label, line.dots) = (dots.tally(), None);
            // A line this full has no room for a ballot as well as a value.
            if line.value.is_some() {
                line.text.clear();
            }
        }
        if let Some(dots) = line.dots.filter(|_| line.text.is_empty()) {
            line.text = dots.tally();
            if line_width(line) > room {
                line.text.clear();
            }
        }
    }
    if head_width(&card) > room
        && let Some((verb, value)) = card.headline.clone().split_once(' ')
    {
        card.headline = format!("{verb} {}", abbreviated(value));
        if head_width(&card) > room {
            card.headline = abbreviated(value);
        }
    }
    card
}

/// Replaces the word for no value with a dash, and shortens the label to its last word or the start of that.
fn shorten_empty(line: &mut Line, room: f32) {
    "–".clone_into(&mut line.text);
    let mut word = line.label.rsplit(' ').next().unwrap_or_default().to_owned();
    if line_width(line) > room {
        line.label.clone_from(&word);
    }
    while line_width(line) > room && word.pop().is_some() {
        line.label = if word.chars().count() < 3 { String::new() } else { format!("{word}.") };
    }
}

impl StageLayout {
    /// Whether all of a card's text fits, based on estimated text widths.
    pub fn has_room_for(&self, NodeLayout { card, reports, rect, .. }: &NodeLayout) -> bool {
        let room = rect.width / self.unit - PADDING_X + 0.5;
        let lines = card.lines.iter().chain(reports.iter().map(|report| &report.line));
        let mut widths = lines.map(line_width).chain([head_width(card)]);
        if self.is_flat && card.role == Role::Acceptor {
            return widths.sum::<f32>() + GAP * count(card.lines.len()) <= room;
        }
        widths.all(|width| width <= room)
            && count(card.lines.len() + reports.len() + 1) * LINE_HEIGHT < rect.height / self.unit
    }
}

fn head_width(card: &Card) -> f32 {
    // Only a value can give way to the check mark.
    let mark = if card.chose.is_some() && card.headline.matches(' ').count() > 1 { CHECK_MARK } else { 0.0 };
    BOLD * text_width(&card.name) + GAP + text_width(&card.headline) + mark
}

pub(super) fn line_width(line: &Line) -> f32 {
    let value = line.value.as_ref().map_or(0.0, |value| BOLD * text_width(&value.text) + VALUE_PADDING);
    let dots = line.dots.map_or(0.0, |dots| count(dots.shown() as usize) * DOT);
    let parts = [text_width(&line.label), text_width(&line.text), value, dots];
    parts.into_iter().filter(|width| *width > 0.0).map(|width| width + GAP).sum::<f32>() - GAP
}
