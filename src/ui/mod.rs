//! The browser interface. Yew components render the view models of `scene` and send intents to `app`, which holds the
//! logic. No other module touches the DOM.
//!
//! A component with no content returns `nothing()`, which works around yew#4092. Text is formatted during rendering,
//! and `use_language` renders a component again when the language changes.
//!
//! These choices keep steps fast in a long run:
//!
//! - Each region is laid out and painted separately (CSS `contain`). The stage is drawn first, and the other
//!   regions one frame later.
//! - The space–time diagram is drawn in pieces, and unchanged pieces are skipped.
//! - The stage and the diagram each share one set of event listeners among all their elements.
//! - Tokens and cards are animated only through transforms and opacity, which the compositor handles. Steps
//!   in quick succession are not animated.

mod app;
mod components;
mod dispatch;
mod hooks;
mod pages;
mod platform;
mod store;
mod titles;

/// Mounts the page.
pub fn start() {
    components::shell::crash::install_panic_hook();
    // Mounting empties the body, which holds the course.
    platform::document::site_catalogue();
    platform::optimized_build::watch(platform::downloads::follow_new_worker).forget();
    app::start();
}
