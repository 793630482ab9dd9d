//! The application without its interface: its state, everything that can be done to it, and the one command table
//! that toolbar, keys, help sheet and a lecturer's remote share. No Yew, no browser.

mod action;
mod author;
mod challenges;
mod checking;
mod command;
mod draft;
mod course;
mod errands;
mod finding;
mod goal;
mod guess;
mod hall;
mod heard;
mod home;
mod intent;
mod ladder;
mod layout;
mod lesson_page;
mod onward;
mod problem;
mod progress;
mod reduce;
mod report;
mod rounds;
mod run_to;
mod runs;
mod saved;
mod search;
mod session;
mod sheet;
mod shelf;
mod speech;
mod state;
mod tab;
mod time_view;
mod tour;
mod undo;
mod worker;

pub use action::Action;
pub use author::{Author, AuthorAction, merge_drafts};
pub use challenges::{CHALLENGES, Challenge, ChallengeView, TakenUp};
pub use checking::{CheckAction, Checker, Finding};
pub use command::{Command, KeyPress, command_for, commands, intent_for, is_enabled};
pub use course::Course;
pub use draft::{ApartDraft, Draft, WordsDraft};
pub use errands::{Errands, Finished, ToolsAction, Waiting};
pub use finding::{FindingView, goals, loopless, unsplit};
pub use goal::Goal;
pub use guess::Guess;
pub use hall::{Hall, HallAction, HallView, Pointer};
pub use heard::Heard;
pub(crate) use heard::feedback;
#[cfg(feature = "ui")]
pub(crate) use heard::supposing;
pub use home::{Chapter, DeckView, FIRST_LESSON, Home, HomeEntry, Reading, StartGroup, home};
pub use intent::{Fate, Intent};
pub use layout::{Layout, LayoutChange, Preferences};
pub use lesson_page::LessonPage;
pub use problem::{Problem, warnings_of};
pub use progress::{Progress, Theme, merge_progress};
pub use report::{AskedOfHall, Report};
pub use run_to::{GOAL_STEPS_MAX, Leap};
pub use runs::RunsAction;
pub use saved::{Saved, merge_changed, merge_runs};
pub use session::Session;
pub use sheet::{Parcel, Sheet};
pub use shelf::Shelf;
pub use speech::{Speech, Wisher};
pub use state::{AppState, Kept, Page, Sandbox, first_sandbox};
pub use time_view::{LaneChange, TimeChange, TimeTab, TimeView};
pub use tour::TourStop;

#[expect(deprecated, reason = "released names")]
pub use crate::compat::app::{Later, Rest, RulesTexts, address_of_contents};
#[expect(deprecated, reason = "released names")]
pub use crate::compat::quiz::{numbered, outcome};
