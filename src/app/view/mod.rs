//! Display state: layout, dialogs, locale and screen reader announcements.

pub(crate) mod announcement;
mod change;
pub(crate) mod dialog;
mod labels;
pub(crate) mod layout;
pub(crate) mod locale;
pub(crate) mod time_view;
mod why;
