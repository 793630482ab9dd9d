//! The choices that the page offers: actions, rounds, predictions and the scrubber.

pub(crate) mod prediction;
pub(crate) mod round_bar;
pub(crate) mod rounds;
pub(crate) mod timeline;
pub(crate) mod timing;
