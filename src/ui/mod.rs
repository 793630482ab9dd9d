//! The browser interface: Yew components that draw what `scene/` describes and send what a person does to `app/`.
//! No decision is made here, and nothing outside this room touches the page.

mod address;
mod app;
mod author;
mod banner;
mod beside;
mod browser;
mod check;
mod cluster;
mod dialog;
mod drawing;
mod files;
mod focus;
mod glossary;
mod hall;
mod heard;
mod help;
mod home;
mod icons;
mod in_flight;
mod inspector;
mod kept;
mod later;
mod keys;
mod ladder;
mod lesson;
mod links;
mod memo;
mod neighbour;
mod offers;
mod offline;
mod paired;
mod print;
mod problem;
mod prose;
mod quiz;
mod remote;
mod rules;
mod run_to;
mod runs;
mod safety;
mod sandbox;
mod saving;
mod schedule;
mod share;
mod spacetime;
mod specification;
mod stage;
mod storage;
mod store;
mod table;
mod tools;
mod tour;
mod transport;
mod words;
mod work;
mod worker;

/// Mounts the page.
pub fn start() {
    problem::install_panic_card();
    yew::Renderer::<app::App>::new().render();
}
