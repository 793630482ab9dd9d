//! Paxoscope: Paxos, one message at a time.
//!
//! This crate is the core of the page and of the `paxoscope` command. With `default-features = false` it needs no
//! browser. These modules are meant for outside use:
//!
//! | To | Use |
//! |---|---|
//! | choose a protocol and a cluster | [`protocol::Setup`] |
//! | run it | [`sim::World`], [`sim::Event`], [`sim::History`], [`sim::Schedule`] |
//! | check one run, or all runs within bounds | [`check::judge`], [`check::Finder`] |
//! | parse and play a lesson | [`lesson::parse()`], [`lesson::run()`] |
//! | read and write links, run files and traces | [`share`] |
//! | draw SVG, TikZ or Mermaid | [`picture::export`] |
//!
//! The examples below will keep working. Other items may change in any release: most are public only for the page, the
//! command and the tests. ARCHITECTURE.md explains the layers.
//!
//! # Run a duel
//!
//! Two proposers keep preempting each other. Nothing is chosen, and agreement still holds.
//!
//! ```
//! use paxoscope::check::{Property, judge};
//! use paxoscope::protocol::Setup;
//! use paxoscope::sim::{Schedule, World};
//!
//! let mut world = World::new(Setup::usual("synod").unwrap().into());
//! for _ in 0..100 {
//!     world.apply(&Schedule::Duel.next(&world).unwrap())?;
//! }
//! assert!(world.ledger().chosen.is_empty());
//! assert!(judge(Property::Agreement, &world).holds());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Check a property
//!
//! If proposers ignore the values that promises report, two values can be chosen in 16 steps.
//!
//! ```
//! use paxoscope::check::{Bounds, Finder, Goal, Outcome, Property};
//! use paxoscope::protocol::Setup;
//! use paxoscope::sim::World;
//!
//! let mut setup = Setup::usual("synod").unwrap();
//! setup.cluster_mut().set("adoption", "own")?;
//! let goals = vec![Goal::Breaks(Property::Agreement)];
//! let (outcome, _) = Finder::new(World::new(setup.into()), Bounds::default(), goals).run();
//! assert!(matches!(outcome, Outcome::Found(_, events) if events.len() == 16));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Export a diagram
//!
//! ```
//! use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export};
//! use paxoscope::protocol::Setup;
//! use paxoscope::scene::{Lanes, Stretch};
//! use paxoscope::sim::{History, Schedule};
//! use paxoscope::text::Terms;
//!
//! let mut history = History::new(Setup::usual("synod").unwrap().into());
//! for _ in 0..20 {
//!     history.act(&Schedule::Duel.next(history.world()).unwrap())?;
//! }
//! let subject = Subject { history: &history, terms: Terms::Standard, lanes: &Lanes::default(), title: "A duel" };
//! let motif = Motif::Diagram(Stretch::all(&history));
//! let svg = export(subject, Wanted { motif, form: Form::Svg, theme: Theme::Light });
//! assert!(svg.contains("<svg") && svg.contains("A duel"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Features
//!
//! `ui`, the default, builds the page. `full` adds the interpreter for the lab, [Rhai](https://rhai.rs); without it,
//! the protocol `script` reports that its code cannot run.

pub use {check, lesson, lesson::share, protocol, scene, scene::picture, sim, text};

#[cfg(feature = "full")]
inventory::submit!(interpreter::COMPILER);
