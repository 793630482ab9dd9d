//! The names of the interface's enums in the catalogue.

use crate::{Theme, TimeTab, TourStop};

text::labels! {
    Theme => "theme-{}",
    TimeTab => "time-{}",
    TourStop => "tour-{}",
    crate::DuelHint => "tour-duel-{}",
}
