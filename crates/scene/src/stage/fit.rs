//! Shortens a card's text until it fits. Lengths are pixels at unit 1, and match `cards.css`.

use super::card::{Card, Line};
use super::logs::measures::LINES_MAX;
use super::piece::Piece;
use crate::typesetting::{Font, ShortForms, count};
use crate::{Face, NodeLayout, StageLayout, View};
use protocol::Role;
use text::say;

pub(super) const LINE_HEIGHT: f32 = 18.0;
pub(super) const PADDING_Y: f32 = 12.0;
pub(super) const PADDING_X: f32 = 19.0;
/// The padding around the text at an end of a row.
pub(super) const ROW_PADDING: f32 = 15.0;
pub(super) const GAP: f32 = 4.0;
pub(super) const DOT: f32 = 10.0;
pub(super) const VALUE_PADDING: f32 = 10.0;
/// The number of characters of a name or value where there is room, and where there is little.
pub(super) const USUAL_LENGTH: usize = 12;
pub const SHORT_LENGTH: usize = 7;
/// The width of a list or a result in its shortest form. The inspector has the rest.
const TEXT_WIDTH_MAX: f32 = 90.0;

/// The last part of a line that has been shortened. The label goes last, and never goes entirely.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Brevity {
    Nothing,
    Value,
    Count,
    Names,
    Label,
}

impl Brevity {
    const ALL: [Brevity; 5] = [Self::Nothing, Self::Value, Self::Count, Self::Names, Self::Label];

    fn length(self) -> usize {
        if self < Brevity::Names { USUAL_LENGTH } else { SHORT_LENGTH }
    }
}

pub(super) struct Fitter {
    short: ShortForms,
    is_narrow: bool,
    /// A student's own field names may differ in any letter.
    keeps_labels: bool,
    /// The words for no value and for no ballot.
    blanks: [String; 2],
}

impl Fitter {
    pub fn new(view: &View<'_>, is_narrow: bool) -> Self {
        Self::with_forms(view, ShortForms::new(view), is_narrow)
    }

    pub fn with_forms(view: &View<'_>, short: ShortForms, is_narrow: bool) -> Self {
        Fitter {
            short,
            is_narrow,
            keeps_labels: view.setup().script().is_some(),
            blanks: [view.terms.nothing(), say("number-none", &[])],
        }
    }

    pub fn name(&self, name: &str) -> String {
        self.short.name(name, if self.is_narrow { SHORT_LENGTH } else { USUAL_LENGTH })
    }

    pub fn headline(&self, headline: &str, brevity: Brevity) -> String {
        if brevity == Brevity::Nothing {
            headline.to_owned()
        } else {
            self.short.within(headline, brevity.length())
        }
    }

    pub fn line(&self, line: &Line, brevity: Brevity) -> Line {
        let mut line = line.clone();
        if brevity >= Brevity::Value {
            line.label = self.short.within(&line.label, brevity.length());
            line.text = self.short.within(&line.text, brevity.length());
        }
        if let Some(value) = &mut line.value {
            value.text = self.pill(&value.text, brevity, line.dots.is_some());
        }
        if brevity >= Brevity::Names && self.blanks.contains(&line.text) {
            "–".clone_into(&mut line.text);
        }
        if brevity >= Brevity::Label && !self.keeps_labels {
            line.label = short_label(&line);
            // A ballot is never cut, because that would make it another ballot.
            if !line.text.starts_with('(') {
                line.text = Font::STAGE_BOLD.truncated(&line.text, TEXT_WIDTH_MAX);
            }
        }
        with_tally(line, brevity)
    }

    /// On narrow cards, the pill stands for a pair's parentheses, and only the value may have room beside a count.
    fn pill(&self, text: &str, brevity: Brevity, has_count: bool) -> String {
        let length = if brevity == Brevity::Nothing { usize::MAX } else { brevity.length() };
        match self.short.pair(text).filter(|_| self.is_narrow) {
            Some((_, value)) if has_count && brevity >= Brevity::Names => self.short.value(value, length),
            Some((ballot, value)) => {
                format!("{}, {}", self.short.within(ballot, length), self.short.value(value, length))
            }
            None => self.short.pill(text, length),
        }
    }

    /// Returns a line of a flat card. Narrow ones form a table, whose title has the labels.
    pub fn flat_line(&self, line: &Line) -> Line {
        let mut line = self.line(line, if self.is_narrow { Brevity::Label } else { Brevity::Names });
        if self.is_narrow {
            line.label.clear();
            // Without labels, only the new value of `1 → 2` is clear.
            line.text = line.text.rsplit(" → ").next().unwrap_or_default().to_owned();
        }
        line
    }

    /// Returns the fullest form of a line that fits, or else cuts the shortest.
    pub fn fitted(&self, line: &Line, room: f32) -> Line {
        let mut forms = Brevity::ALL.into_iter().map(|brevity| self.line(line, brevity));
        let mut line =
            forms.find(|form| line_width(form) <= room).unwrap_or_else(|| self.line(line, Brevity::Label));
        let excess = line_width(&line) - room;
        cut(&mut line, excess);
        line
    }

    pub fn card(&self, mut card: Card, room: f32, is_flat: bool) -> Card {
        card.name = self.name(&card.name);
        let headlines = Brevity::ALL.into_iter().map(|brevity| self.headline(&card.headline, brevity));
        let headline = Font::STAGE_BOLD.fitting(headlines, room - head_width(&card.name, "") - GAP);
        card.headline = headline.filter(|_| !is_flat).unwrap_or_default();
        for line in &mut card.lines {
            *line = if is_flat { self.flat_line(line) } else { self.fitted(line, room) };
        }
        if is_flat {
            let used = head_width(&card.name, "")
                + card.lines.iter().map(|line| GAP + line_width(line)).sum::<f32>();
            let widest = card.lines.iter_mut().max_by(|a, b| line_width(a).total_cmp(&line_width(b)));
            if let Some(line) = widest {
                cut(line, used - room);
            }
        }
        card
    }
}

/// Cuts this much off a line that is too long even in its shortest form. The inspector has the rest.
fn cut(line: &mut Line, excess: f32) {
    if excess <= 0.0 {
        return;
    }
    let texts = [Some(&mut line.label), Some(&mut line.text), line.value.as_mut().map(|pill| &mut pill.text)];
    let width = |text: &str| Font::STAGE_BOLD.width(text);
    if let Some(longest) = texts.into_iter().flatten().max_by(|a, b| width(a).total_cmp(&width(b))) {
        *longest = Font::STAGE_BOLD.truncated(longest, width(longest) - excess - GAP);
    }
}

/// Writes a count as a number, beside its dots or in their place.
fn with_tally(mut line: Line, brevity: Brevity) -> Line {
    let Some(dots) = line.dots else { return line };
    if line.text.is_empty() && line.value.is_none() {
        line.text = dots.tally();
        line.dots = line.dots.filter(|_| brevity < Brevity::Count);
    } else if brevity >= Brevity::Names {
        line.label = format!("{} {}", dots.tally(), line.label);
        line.dots = None;
    }
    line
}

/// Reduces a label to its last word, or to the start of that: "highest accepted" becomes "acc.".
pub(crate) fn short_label(Line { label, text, .. }: &Line) -> String {
    // Such a label names a slot or a command.
    if label.ends_with(':') {
        return label.to_owned();
    }
    let word = label.rsplit([' ', '-']).next().unwrap_or_default();
    let kept_whole = if text.chars().count() > 4 { 5 } else { SHORT_LENGTH };
    if word.chars().count() <= kept_whole {
        return word.to_owned();
    }
    let start: String = word.chars().take(4).collect();
    format!("{}.", start.trim_end_matches(['a', 'e', 'i', 'o', 'u']))
}

impl StageLayout {
    /// Whether all of a card's text fits.
    pub fn has_room_for(&self, NodeLayout { card, rect, pieces, face, ends, .. }: &NodeLayout) -> bool {
        let is_inside = |piece: &Piece| piece.rect.overlap(rect) >= piece.rect.area() - 1.0;
        if !pieces.iter().all(|piece| is_inside(piece) && piece.holds_text(self.unit)) {
            return false;
        }
        if *face == Face::Log {
            let rooms = [ends.head, ends.head, ends.tail, ends.tail].map(|end| end - ROW_PADDING + 0.5);
            let widths =
                [head_width(&card.name, &card.headline)].into_iter().chain(card.lines.iter().map(line_width));
            return card.lines.len() <= LINES_MAX && widths.zip(rooms).all(|(width, room)| width <= room);
        }
        let room = rect.width / self.unit - PADDING_X + 0.5;
        let mut widths = card.lines.iter().map(line_width).chain([head_width(&card.name, &card.headline)]);
        if self.is_flat && card.role == Role::Acceptor {
            return widths.sum::<f32>() + GAP * count(card.lines.len()) <= room;
        }
        widths.all(|width| width <= room)
            && count(card.lines.len() + 1) * LINE_HEIGHT < rect.height / self.unit
    }
}

pub(super) fn head_width(name: &str, headline: &str) -> f32 {
    row_width([name, headline].map(|text| Font::STAGE_BOLD.width(text)))
}

pub(super) fn pill_width(text: &str) -> f32 {
    Font::STAGE_BOLD.width(text) + VALUE_PADDING
}

pub(super) fn line_width(line: &Line) -> f32 {
    let value = line.value.as_ref().map_or(0.0, |value| pill_width(&value.text));
    let dots = line.dots.map_or(0.0, |dots| count(dots.shown() as usize) * DOT);
    row_width([dots, Font::STAGE.width(&line.label), Font::STAGE_BOLD.width(&line.text), value])
}

fn row_width<const N: usize>(parts: [f32; N]) -> f32 {
    parts.into_iter().filter(|width| *width > 0.0).map(|width| width + GAP).sum::<f32>() - GAP
}
