//! The size of a role's cards at unit 1. It depends only on the cluster, so cards never move during a run.

use super::fit::{LINE_HEIGHT, PADDING_X, PADDING_Y, abbreviated};
use super::measure::text_width;
use crate::protocol::{Role, Setup};
use crate::scene::Size;
use crate::scene::protocols::{TextSize, depiction};

/// The maximum width of a value. Longer values are truncated, and the inspector shows them in full.
const VALUE_WIDTH_MAX: f32 = 90.0;

pub(crate) fn card_size(setup: &Setup, role: Role, is_narrow: bool) -> Size {
    let values = setup.cluster().values().into_iter().map(|value| text_width(&abbreviated(value.as_str())));
    let value = values.fold(22.0, f32::max).min(VALUE_WIDTH_MAX);
    let TextSize { wide, narrow, lines } = depiction(setup).text_size(role, value);
    Size {
        width: PADDING_X + if is_narrow { narrow } else { wide },
        height: PADDING_Y + LINE_HEIGHT * f32::from(lines + 1),
    }
}
