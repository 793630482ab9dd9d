//! The size of a role's cards at unit 1. It depends only on the cluster, so cards never move during a run.

use crate::protocol::pmmc::Office;
use crate::protocol::store::Application;
use crate::protocol::{Role, Setup};
use crate::scene::Size;
use crate::scene::fit::{LINE_HEIGHT, PADDING_X, PADDING_Y, abbreviated};
use crate::scene::measure::text_width;

/// Longer values end in an ellipsis; the inspector shows them whole.
const VALUE_WIDTH_MAX: f32 = 90.0;

pub(in crate::scene) fn card_size(setup: &Setup, role: Role, is_narrow: bool) -> Size {
    let values = setup.cluster().values().into_iter().map(|value| text_width(&abbreviated(value.as_str())));
    let value = values.fold(22.0, f32::max).min(VALUE_WIDTH_MAX);
    // The width of the text on a wide and on a narrow card, and the number of lines below the name.
    let (wide, narrow, lines) = match (setup, role) {
        (Setup::Ladder(_), Role::Client) => (94.0, 70.0, 2),
        (Setup::Ladder(_), _) => (108.0, 86.0, 2),
        (Setup::Pmmc(_), Role::Client) => (92.0, 72.0, 2),
        (Setup::Pmmc(config), Role::Replica) => {
            (88.0, 76.0, 1 + u8::from(config.application != Application::Nothing))
        }
        (Setup::Pmmc(config), Role::Leader) => (94.0, 62.0, 2 + u8::from(config.office == Office::Ping)),
        (Setup::Pmmc(_), _) => (72.0, 44.0, 1),
        (Setup::Election(_), _) if setup.quorums().is_none() => (100.0, 80.0, 1),
        (Setup::Election(_), _) => (112.0 + value, 76.0 + value, 4),
        (_, Role::Server) => (112.0 + value, 76.0 + value, 3),
        (_, Role::Replica) => (100.0, 90.0, 1),
        (_, Role::Coordinator | Role::Participant) => (140.0, 100.0, 2),
        (_, Role::Acceptor) => (116.0 + value, 54.0 + value, 2),
        (_, Role::Learner) => (72.0 + value, 42.0 + value, 2),
        _ => (96.0 + value, 54.0 + value, 2),
    };
    Size {
        width: PADDING_X + if is_narrow { narrow } else { wide },
        height: PADDING_Y + LINE_HEIGHT * f32::from(lines + 1),
    }
}
