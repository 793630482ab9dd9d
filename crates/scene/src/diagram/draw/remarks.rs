//! Writes a few words beside the boxes that do not explain themselves. Each is left out if there is no room for it.

use super::Pen;
use super::canvas::{LINE_HEIGHT, point};
use crate::causes::{Record, proposal_of};
use crate::diagram::activities::Activity;
use crate::diagram::plot::{Leg, Reception, Stop, Topic};
use crate::diagram::{DiagramInk, Glow, Tone};
use crate::typesetting::Font;
use crate::{Point, Rect};
use protocol::{MessageKind, Set};
use text::say;

impl<'a> Pen<'a> {
    fn drawn_stops(&self) -> Vec<(&'a Stop, Rect)> {
        self.boxes.iter().map(|(&index, &rect)| (&self.layout.plot.stops[index], rect)).collect()
    }

    /// Marks the report that each proposal adopts, or should have adopted.
    pub(super) fn highest_reports(&mut self) {
        let layout = self.layout;
        let record = Record::new(layout.story.history);
        let promises = self
            .drawn_stops()
            .into_iter()
            .filter(|(stop, _)| matches!(stop.activity, Some(Activity::Promised(_))));
        let promises: Vec<_> = promises.collect();
        let mut marked = Set::default();
        for &index in layout.columns.keys() {
            let column = &layout.plot.columns[index];
            let Topic::Round(request) = column.topic else { continue };
            let proposal = proposal_of(request).filter(|_| request.message.kind() == MessageKind::Accept);
            let highest =
                proposal.and_then(|it| record.highest_report(column.step, request.message.slot(), &it));
            let Some(highest) = highest.filter(|highest| marked.insert(highest.step)) else { continue };
            let Some(&(_, rect)) = promises.iter().find(|(stop, _)| stop.step == highest.step) else {
                continue;
            };
            let (forms, tone) = if highest.is_adopted {
                (["diagram-highest-adopted", "diagram-adopted"], layout.wording.tone(request))
            } else if layout.story.plan.is_some_and(|plan| plan.glow == Glow::Violation) {
                // The word "highest" would give the repair away.
                (["diagram-not-adopted"; 2], Tone::Bad)
            } else {
                (["diagram-highest-ignored", "diagram-not-adopted"], Tone::Bad)
            };
            self.begin(column.step);
            forms
                .into_iter()
                .find_map(|key| self.canvas.close_note(rect, &say(key, &[]), Font::STAGE_BOLD, tone));
        }
    }

    /// Says why nodes refused. A reason appears once in a column.
    pub(super) fn reasons(&mut self) {
        let mut refusals = self.drawn_stops();
        refusals.sort_by(|(_, one), (_, other)| other.y.total_cmp(&one.y));
        let mut given = Vec::new();
        for (stop, rect) in refusals.into_iter().filter(|(stop, _)| stop.place.leg == Leg::Arrive) {
            let Some(Activity::Refused { reason }) = &stop.activity else { continue };
            if given.contains(&(stop.place, reason)) {
                continue;
            }
            self.begin(stop.step);
            let short = self.layout.wording.short(reason);
            let forms = [say("diagram-refused", &[("reason", short.as_str().into())]), short];
            // Right after the same words, the short form would run into them.
            let is_repeat = given.iter().any(|&(_, earlier)| earlier == reason);
            if forms[..if is_repeat { 1 } else { 2 }]
                .iter()
                .any(|text| self.canvas.note(rect.inset(-1.0), text, Font::STAGE, Tone::Ink).is_some())
            {
                given.push((stop.place, reason));
            }
        }
    }

    /// Names each tick of a quorum. Anywhere but right above or below, the word would pass for a neighbour's.
    pub(super) fn ticks(&mut self) {
        let word = say("diagram-has-quorum", &[]);
        let width = Font::STAGE.width(&word);
        for (stop, tick) in self.drawn_stops() {
            if stop.activity != Some(Activity::HasQuorum) {
                continue;
            }
            let Point { x, y } = tick.centre();
            let spots = [x, x + width / 2.0 - tick.width / 2.0].map(|x| {
                [-1.0, 1.0]
                    .map(|side| Rect::around(point(x, y + side * (LINE_HEIGHT + 4.0)), width, LINE_HEIGHT))
            });
            let Some(spot) = self.canvas.placer.place_over_lines(spots.as_flattened()) else { continue };
            self.begin(stop.step);
            self.canvas.plate(spot, 3.0, DiagramInk::Plate);
            self.canvas.text(spot.centre(), &word, Font::STAGE, Tone::Good);
        }
    }

    /// Writes each remark once in a column.
    pub(super) fn remarks(&mut self, remark: impl Fn(&Self, &Stop) -> Option<String>) {
        let mut written = Set::default();
        for (stop, rect) in self.drawn_stops() {
            let Some(text) = remark(self, stop) else { continue };
            self.begin(stop.step);
            let entry = (stop.place, text);
            if !written.contains(&entry)
                && self.canvas.close_note(rect, &entry.1, Font::STAGE, Tone::Muted).is_some()
            {
                written.insert(entry);
            }
        }
    }

    /// Names a timeout, or the value that a vote replaces. On a time axis, the words could be taken for a neighbour's.
    pub(super) fn gloss(&self, stop: &Stop) -> Option<String> {
        match stop.activity.as_ref().filter(|_| self.layout.axis.is_none())? {
            Activity::TimedOut => Some(say("diagram-timeout", &[])),
            Activity::Accepted { slot, vote, .. } => {
                let node = self.layout.story.at(stop.step).before?.node(stop.node);
                let old = slot.map_or_else(|| node.accepted().cloned(), |slot| node.accepted_in(slot))?;
                let value = self.layout.wording.value(&old.value);
                (old.value != vote.value).then(|| say("diagram-replaces", &[("value", value.into())]))
            }
            _ => None,
        }
    }
}

pub(super) fn uncounted(stop: &Stop) -> Option<String> {
    let is_uncounted =
        stop.reply == Some(Reception::Ignored) && matches!(stop.activity, Some(Activity::Promised(_)));
    is_uncounted.then(|| say("diagram-not-counted", &[]))
}
