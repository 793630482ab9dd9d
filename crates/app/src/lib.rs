//! The application logic: state, actions, the reducer and the command table. It depends on neither Yew nor the browser,
//! so the tests and the command use it too. [`article`] renders lessons as HTML.
//!
//! Components send a [`Request`] to a single reducer, in `root`, which passes it to a feature. The toolbar, shortcuts, help
//! dialog and presentation remote share one command table.

pub mod article;
mod catalogue;
mod checker;
mod class;
mod command;
mod context;
pub mod construction;
mod course;
pub mod homework;
mod input_queue;
mod lab;
pub mod lecture;
mod lesson;
mod route;
mod measurement;
mod navigation;
mod node_view;
mod playback;
mod presentation;
mod problem;
mod root;
mod page;
mod feature;
mod request;
mod sandbox;
mod state;
mod storage;
mod view;
mod what_if;
mod worker;

pub use catalogue::comparison::{ComparedScript, SCRIPTS};
pub use catalogue::duel;
pub use catalogue::entry::{Chapter, FIRST_LESSON, ListEntry, Reading};
pub use catalogue::lists::SyllabusView;
pub use catalogue::search::{search, search_lessons};
pub use catalogue::section::{LearnPart, Section};
pub use catalogue::starts::{SERVERS, StartGroup, StartKind};
pub use checker::challenges::{CHALLENGES, Challenge, ChallengeOutcome, ChallengeView};
pub use checker::finding::{FindingView, goals, loopless, unsplit};
pub use checker::preset::preset_words;
pub use checker::random::{
    ballot_failure_words, random_failure_words, random_pass_words, random_search_words,
};
pub use checker::{CheckAction, Checker, Finding};
pub use class::view::{Bar, ClassPanel, Warning as ClassWarning};
pub use class::{Class, ClassAction, ClassVisit, Room};
pub use command::{Command, KeyPress, commands, hint_for, is_enabled, request_for};
pub use course::CourseAction;
pub use course::exam::{ExamProblem, exam};
pub use course::path::PathLesson;
pub use course::review::OptionOrder;
pub use course::scores::{Score, Scores};
pub use input_queue::{Download, InputQueue, QueueOutcome};
pub use lab::record::LabRecord;
pub use lab::view::{LabView, VerdictsView, stage_title};
pub use lab::{LabAction, LabTab};
pub use lesson::cache::LessonCache;
pub use lesson::caret::{EditorAction, EditorView, Selection};
pub use lesson::editor::{Author, AuthorAction};
pub use lesson::focus::Focus;
pub use lesson::page::LessonPage;
pub use lesson::played::PlayedLesson;
pub use lesson::task::{TaskAction, TaskStatus, TaskView};
pub use lesson::tour::TourStop;
pub use measurement::{MeasurementAction, MeasurementPage, Measuring};
pub use node_view::{Actual, NodeViewAction, PossibleView};
pub use page::{Page, Sandbox};
pub use playback::branches::RunsAction;
pub use playback::duel::DuelAnswer;
pub use playback::goal::Goal;
pub use playback::session::Session;
pub use playback::timed::ClockAction;
pub use presentation::layout::{GridPlace, SlideLayout};
pub use presentation::report::PresenterReport;
pub use presentation::slides::{Backdrop, Slide, SlideCard};
pub use presentation::{Pointer, PresentationAction, PresentationState, PresentationView};
pub use problem::{Problem, warnings_of};
pub use request::{
    Jump, MessageAction, Navigation, Playback, PreferenceChange, Quiz, Request, Simulation, Transfer,
    ViewChange,
};
pub use root::modes::Mode;
pub use route::{Route, RouteError, is_same_place};
pub use sandbox::draft::{ApartDraft, Draft, WordsDraft};
pub use sandbox::guided_duel::{DuelHint, new_cluster, new_sandbox};
pub use sandbox::prediction::Guess;
pub use sandbox::restrictions::describe_restrictions;
pub use state::{AppState, Kept, first_sandbox};
pub use storage::backup::Backup;
pub use storage::bundle::{UnpackError, Unpacker, picture_places};
pub use storage::drafts::merge_drafts;
pub use storage::foreign::foreign_format;
pub use storage::progress::{Progress, Theme};
pub use storage::runs::{Saved, merge_changed};
pub use storage::site::{merge_fields, storage_scope};
pub use storage::work::{Stored, Work};
pub use view::announcement::{Announcement, Feedback, task_feedback};
pub use view::dialog::{DialogKind, ExportFormat};
pub use view::key_hint::KeyHint;
pub use view::layout::{DiagramPlace, Exhibit, Layout, LayoutChange};
pub use view::locale::LocaleSource;
pub use view::time_view::{LaneChange, TimeChange, TimeTab, TimeView};
pub use what_if::{ComparedProtocol, FoundView, SearchView, WhatIfAction, WhatIfView};
pub use worker::requests::{Finished, ToolsAction, Waiting};

pub(crate) use checker::challenges::TakenUp;
pub(crate) use context::Context;
pub(crate) use feature::Effect;
pub(crate) use playback::run_to::Leap;
pub(crate) use view::locale::Locale;
pub(crate) use worker::requests::RequestQueue;
