//! The size of a log's row at unit 1. It follows from the cluster alone, so no step moves a row.

use crate::View;
use crate::protocols::depiction;
use crate::stage::card_size::{CardSize, Samples, Widths};
use crate::stage::fit::{Brevity, Fitter, GAP, PADDING_X, head_width, line_width};
use crate::stage::node::Face;
use crate::stage::rows::Ends;
use crate::typesetting::ShortForms;
use protocol::{NodeId, Role};

/// A row has one line below its name, and two at its other end.
pub(in crate::stage) const LINES_MAX: usize = 3;
/// The least room for the slots.
const TRACK: Widths = Widths { wide: 250.0, narrow: 118.0 };
const NARROW_HEAD: f32 = 84.0;

/// Returns the widths at the ends of a row. All roles share them, so that their slots line up.
pub(super) fn ends(view: &View<'_>, is_narrow: bool) -> Ends {
    let setup = view.setup();
    let samples = Samples::new(view);
    let fitter = Fitter::with_forms(view, ShortForms::with_values(view, std::iter::empty()), is_narrow);
    let name = |node: NodeId| fitter.name(&view.notation().node(node));
    let mut head = if is_narrow { NARROW_HEAD - PADDING_X } else { 0.0 };
    let mut tail = 0.0_f32;
    for role in setup.cluster().roles().into_iter().filter(|&role| Face::of(setup, role) == Face::Log) {
        let template = depiction(setup).template(&samples, role);
        let headlines = template.headlines.iter().map(String::as_str).chain([""]);
        let headlines = headlines.filter(|_| !is_narrow).map(|headline| super::with_role(role, headline));
        for headline in headlines.chain([String::new()]) {
            head = setup.with_role(role).map(|node| head_width(&name(node), &headline)).fold(head, f32::max);
        }
        let lines = template.lines.iter().filter(|_| !is_narrow);
        let mut widths = lines.map(|line| line_width(&fitter.line(line, Brevity::Value)));
        head = head.max(widths.next().unwrap_or(0.0));
        tail = widths.fold(tail, f32::max);
    }
    Ends {
        head: (head + PADDING_X).ceil() + 1.0,
        tail: if tail > 0.0 { (tail + PADDING_X).ceil() } else { GAP },
    }
}

pub(in crate::stage) fn card_size(view: &View<'_>, role: Role) -> CardSize {
    let [wide, narrow] = [(false, TRACK.wide), (true, TRACK.narrow)].map(|(is_narrow, track)| {
        let Ends { head, tail } = ends(view, is_narrow);
        head + track + tail
    });
    let height = match role {
        Role::Acceptor => 26.0,
        Role::Replica => 38.0,
        _ => 42.0,
    };
    CardSize { height, stacked: Widths { wide, narrow }, flat: Widths { wide, narrow } }
}
