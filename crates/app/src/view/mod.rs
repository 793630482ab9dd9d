//! Display state: layout, dialogs, locale and screen reader announcements.

pub(crate) mod announcement;
mod change;
mod diagram_first;
pub(crate) mod dialog;
pub(super) mod key_hint;
mod labels;
pub(crate) mod layout;
pub(crate) mod locale;
pub(crate) mod time_view;
mod why;
