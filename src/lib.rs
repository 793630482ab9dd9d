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
//! [`scene`], [`tools`] and [`app`] serve the page. ARCHITECTURE.md explains the layers.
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
//! # The `full` feature
//!
//! Adding a variant or field to a released type can break a program that matches it exhaustively, so such
//! additions are behind the Cargo feature `full`. The page, the command and the tests enable it. A program
//! without it still gets the corrected protocols, but lacks:
//!
//! - the protocols `textbook-multi-paxos`, `raft` and `script` with their properties and searches, and so the
//!   lab and its dependency on Rhai;
//! - `Event::Wipe`, and `Event::Clock`, which timed runs need;
//! - the settings `termination: stale-reports` and `reads: local`;
//! - the expectations `chosen slot`, `ballot`, `messages`, `possible` and `impossible`, and a script's
//!   `retries`.
//!
//! Runs and lessons that need these do not open. `static/lessons.txt` marks the built-in ones, which are left
//! out. There are also these differences without `full`:
//!
//! - The rules `PollAfresh`, `DoubtPreCommit`, `RepeatPreCommit` and `OverwriteExecuted`, and the ladder's
//!   rules for no-ops, are reported as the closest released rules.
//! - A file with too many JSON values is refused as `FileError::NotOurs` instead of `TooDense`.
//! - The linearizability search has no work limit, because `Verdict::Unchecked` does not exist.
//! - A lesson's task is only a paragraph with its instruction, `together` lines are ignored, and `wants`
//!   identifies a request by its text.
//! - A single-decree `Server` reports a value that another server announces, and then forgets it.
//! - A PMMC `Replica` does not count the requests that it is given directly, so it may reuse a command's
//!   number after a crash.

// Only what adds to a released type is gated. The code that serves those additions is then unused without `full`.
#![cfg_attr(
    not(feature = "additions"),
    allow(
        dead_code,
        unused_imports,
        unused_variables,
        clippy::unused_self,
        clippy::match_wildcard_for_single_variants
    )
)]

pub mod protocol;
pub mod sim;
pub mod check;
pub mod text;
pub mod lesson;
pub mod share;
pub mod scene;
pub mod picture;
pub mod tools;
#[cfg(feature = "worker")]
pub mod worker;
pub mod app;
#[doc(hidden)]
pub mod article;
#[cfg(feature = "ui")]
pub mod ui;

mod compat;

// `cargo xtask` compiles this file as the page's program.
#[cfg(feature = "ui")]
#[doc(hidden)]
pub use ui::main;
