//! The browser interface: Yew components that draw what `scene/` describes and send what a person does to `app/`.
//! No decision is made here, and nothing outside this room touches the page.

mod app;
mod components;
mod hooks;
mod pages;
mod platform;
mod store;
mod titles;

/// Mounts the page.
pub fn start() {
    components::problem::install_panic_card();
    yew::Renderer::<app::App>::new().render();
}
