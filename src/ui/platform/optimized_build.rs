//! The optimized build that follows the unoptimized page of `cargo xtask serve`. `static/optimized-build.js` loads it.

use super::window;
use gloo_events::EventListener;

#[derive(Clone, Copy, PartialEq, strum::EnumString)]
#[strum(serialize_all = "lowercase")]
pub enum Status {
    Pending,
    Ready,
    Unavailable,
}

/// Returns `None` in any other page.
pub fn status() -> Option<Status> {
    let root = window().document()?.document_element()?;
    root.get_attribute("data-optimized-build")?.parse().ok()
}

/// Calls `on_change` whenever the status may have changed.
pub fn watch(on_change: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "optimizedbuild", move |_| on_change())
}
