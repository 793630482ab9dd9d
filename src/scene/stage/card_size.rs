//! The size of a role's cards at unit 1. It depends only on the cluster and its terms, so the layout stays put during a run.

use super::fit::{LINE_HEIGHT, PADDING_X, PADDING_Y};
use super::measure::text_width;
use crate::protocol::{Numbering, Role};
use crate::scene::abbreviation::abbreviated;
use crate::scene::protocols::{TextSize, depiction};
use crate::scene::{Size, View};
use crate::text::Terms;

/// The maximum width of a value. Longer values are truncated, and the inspector shows them in full.
const VALUE_WIDTH_MAX: f32 = 90.0;

pub(crate) fn card_size(view: &View<'_>, role: Role, is_narrow: bool) -> Size {
    let setup = view.setup();
    let values = setup.cluster().values().into_iter().map(|value| text_width(&abbreviated(value.as_str())));
    let value = values.fold(22.0, f32::max).min(VALUE_WIDTH_MAX);
    let TextSize { wide, narrow, lines } = depiction(setup).text_size(role, value);
    // A deck may have longer names for fields and messages.
    let excess = |key| {
        let [own, usual] = [view.terms, Terms::Standard].map(|terms| text_width(&terms.say(key, &[])));
        (own - usual).max(0.0)
    };
    let extra = match role {
        Role::Acceptor => 1.2 * excess("card-promised"),
        // Without a third column, there is room to write a report's long ballot in full.
        Role::Proposer if setup.numbering() == Numbering::Pairs && setup.cluster().roles().len() < 3 => 62.0,
        Role::Proposer => excess("kind-accepted"),
        _ => 0.0,
    };
    Size {
        width: PADDING_X + if is_narrow { narrow } else { wide + extra },
        height: PADDING_Y + LINE_HEIGHT * f32::from(lines + 1),
    }
}
