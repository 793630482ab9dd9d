//! The names of the interface's enums in the catalogue.

use crate::app::{Theme, TimeTab, TourStop};

crate::text::labels! {
    Theme => "theme-{}",
    TimeTab => "time-{}",
    TourStop => "tour-{}",
    crate::app::DuelHint => "tour-duel-{}",
}
