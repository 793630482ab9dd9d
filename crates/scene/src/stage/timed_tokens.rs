//! The messages of a timed run. Each stands as far along its route as the clock has taken it.

use super::emphasis::Prominence;
use super::label::Form;
use super::labeller::Labeller;
use super::spots::{Draft, Stop};
use super::tokens::Token;
use super::{Rect, route::Curve};
use crate::motion::flow::{Flow, Micros};
use crate::typesetting::Placer;
use sim::Timetable;
use std::ops::Range;

/// The part of its route that a token travels if no label fits between the cards.
const DOT_TRACK: Range<f32> = 0.12..0.88;
/// The least share of its route that a label must travel for its progress to show.
const TRACK_MIN: f32 = 0.25;
/// With more messages than this, equal ones get only one label.
const CROWD: usize = 9;

/// Places tokens where they are at the end of a flow. Different messages get their labels before equal ones do.
pub(super) fn place(
    mut labeller: Labeller<'_>,
    cards: &Placer,
    drafts: &[Draft<'_>],
    timetable: &Timetable,
    flow: Flow,
) -> Vec<Token> {
    let mut drafts = drafts.to_vec();
    // A round's label goes to a message that leaves its sender.
    drafts.sort_by_cached_key(|draft| draft.prominence == Prominence::Quiet);
    let mut starts = Vec::new();
    for draft in &mut drafts {
        let track = track(&labeller, cards, draft);
        let transit = timetable.transit(draft.packet.id);
        let share = |time: Micros| {
            let progress = transit.map_or(0.0, |transit| time.share_of(transit.sent, transit.arrival));
            track.start + progress * (track.end - track.start)
        };
        draft.stop = Stop::Timed(share(flow.until));
        starts.push(draft.earlier.map_or(draft.route.at(share(flow.from)), |token| token.at));
    }
    let mut labels: Vec<Option<Token>> = Vec::new();
    for draft in &drafts {
        let mut placed = drafts.iter().zip(&labels).filter(|(_, label)| label.is_some());
        let is_repeat = placed.any(|(other, _)| other.labels.get(Form::Full) == draft.labels.get(Form::Full));
        labels.push(if is_repeat { None } else { labeller.place_alone(draft) });
    }
    if drafts.len() <= CROWD {
        let unlabelled = drafts.iter().zip(&mut labels).filter(|(_, label)| label.is_none());
        for (draft, label) in unlabelled.filter(|(draft, _)| draft.prominence != Prominence::Quiet) {
            *label = labeller.place_alone(draft);
        }
    }
    let mut tokens = Vec::new();
    for ((draft, label), start) in drafts.iter().zip(labels).zip(starts) {
        // No timed message is in the background.
        let token = label.unwrap_or_else(|| Token { shares_label: true, ..labeller.force_dot(draft) });
        let moves = flow.from < flow.until && !draft.route.is_backwards(start, token.at);
        tokens.push(Token { start: moves.then_some(start), ..token });
    }
    tokens
}

/// Returns the part of a route along which the message's label is clear of the cards.
fn track(labeller: &Labeller<'_>, cards: &Placer, draft: &Draft<'_>) -> Range<f32> {
    let clear_part = |form| {
        let size = labeller.label_size(draft, form);
        let is_clear =
            |share: &f32| cards.is_free(Rect::around(draft.route.at(*share), size.width, size.height));
        Some(Curve::shares().find(is_clear)?..Curve::shares().rfind(is_clear)?)
    };
    let mut tracks = [Form::Full, Form::Short, Form::Kind].into_iter().filter_map(clear_part);
    tracks.find(|track| track.end - track.start >= TRACK_MIN).unwrap_or(DOT_TRACK)
}
