//! User-facing errors, with messages that explain how to fix them.

use crate::RouteError;
use check::BoundsError;
use lesson::share::{
    LinkError, LinkTooLong, RunError, file_warning, itf_warning, shortened, too_large_words,
};
use protocol::script::limits;
use protocol::{ConfigWarning, Setup, saturating_u32};
use sim::NotEnabled;
use text::Label as _;
use text::{Arg, say};
use tools::words_of_bounds;

/// A recoverable error. It leaves the rest of the state unchanged.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{}", self.words())]
pub enum Problem {
    /// The URL is invalid.
    Route(RouteError),
    /// No lesson has this slug.
    NoSuchLesson(String),
    /// No scenario has this slug.
    NoSuchStart(String),
    /// The lesson has no such stop.
    NoSuchStop {
        /// The requested stop.
        stop: usize,
        /// The lesson's last stop.
        last: usize,
    },
    /// The event is not enabled.
    NotEnabled(NotEnabled),
    /// The goal with this label was not reached in this many steps.
    NeverCame(String, u32),
    /// The run ended before reaching the goal with this label.
    GoalEnded(String),
    /// The goal with this label cannot be reached, because the run has already ended.
    NoWay(String),
    /// The condition with this label already holds.
    IsSo(String),
    /// The typed predicate is invalid, with this error message.
    Predicate(String),
    /// The first branch cannot be deleted.
    FirstBranch,
    /// The lesson's own branch cannot be deleted.
    LessonBranch,
    /// The next step has no outcome to predict.
    NothingToGuess,
    /// The cluster does not have two proposers that could duel.
    NoDuel,
    /// The run is too long for a link.
    Link(LinkTooLong),
    /// A run could not be replayed.
    Run(RunError),
    /// A file of this many bytes exceeds the size limit.
    TooLarge(usize),
    /// A picture is too large for the browser to render as PNG.
    NoPng,
    /// A request failed, with this error message.
    Refused(String),
    /// Something succeeded, with these caveats.
    Warning(String),
    /// The student's code exceeds the size limit.
    CodeTooLong,
    /// A task or a challenge forbids these moves.
    Forbidden { moves: String },
    /// The bounds of a search are invalid.
    Bounds(BoundsError),
    /// An exported trace is too large to be imported again.
    LargeTrace,
    /// An exported run file is too large to be imported again.
    LargeRunFile,
    /// The worker failed to start or has stopped.
    ToolsLost,
    /// The worker belongs to a different build of the page.
    OtherTools,
}

impl Problem {
    /// Attributes a replay error to the link that contained the run.
    pub(super) fn of_link(self) -> Self {
        match self {
            Problem::Run(error) => Problem::Route(RouteError::Link(LinkError::Run(error))),
            other => other,
        }
    }

    /// Whether restarting the worker may help.
    pub fn can_be_tried_again(&self) -> bool {
        matches!(self, Problem::ToolsLost)
    }

    /// Whether the error holds text in the language that was active when it occurred.
    pub(super) fn has_localized_text(&self) -> bool {
        matches!(
            self,
            Problem::NeverCame(..)
                | Problem::GoalEnded(_)
                | Problem::NoWay(_)
                | Problem::IsSo(_)
                | Problem::Predicate(_)
                | Problem::Refused(_)
                | Problem::Warning(_)
                | Problem::Forbidden { .. }
        )
    }

    /// Whether the error concerns an invalid or unresolved URL.
    pub fn is_about_address(&self) -> bool {
        matches!(
            self,
            Problem::Route(_)
                | Problem::NoSuchLesson(_)
                | Problem::NoSuchStart(_)
                | Problem::NoSuchStop { .. }
        )
    }

    /// Returns the localized error message.
    pub fn words(&self) -> String {
        match self {
            Problem::Route(error) => error.words(),
            Problem::NoSuchLesson(slug) => say("problem-no-such-lesson", &[("slug", shortened(slug).into())]),
            Problem::NoSuchStart(slug) => say("problem-no-such-start", &[("slug", shortened(slug).into())]),
            Problem::NoSuchStop { stop, last } => {
                let args = [("stop", Arg::from(stop.to_string())), ("last", last.to_string().into())];
                say("problem-no-such-stop", &args)
            }
            Problem::NotEnabled(reason) => reason.label(),
            Problem::NeverCame(goal, count) => {
                say("problem-never-came", &[("goal", goal.as_str().into()), ("count", (*count).into())])
            }
            Problem::GoalEnded(goal) => say("problem-ended", &[("goal", goal.as_str().into())]),
            Problem::NoWay(goal) => say("problem-no-way", &[("goal", goal.as_str().into())]),
            Problem::IsSo(goal) => say("problem-is-so", &[("goal", goal.as_str().into())]),
            Problem::Predicate(text) | Problem::Refused(text) | Problem::Warning(text) => text.clone(),
            Problem::FirstBranch => say("problem-first-branch", &[]),
            Problem::LessonBranch => say("problem-lesson-branch", &[]),
            Problem::NoDuel => say("problem-no-duel", &[]),
            Problem::NothingToGuess => say("problem-nothing-to-guess", &[]),
            Problem::Link(error) => error.words(),
            Problem::Run(error) => error.words(),
            Problem::TooLarge(bytes) => too_large_words(*bytes),
            Problem::NoPng => say("problem-no-png", &[]),
            Problem::CodeTooLong => {
                say("script-too-long", &[("limit", saturating_u32(limits::SOURCE).into())])
            }
            Problem::Forbidden { moves } => say("move-refused", &[("moves", moves.as_str().into())]),
            Problem::Bounds(error) => words_of_bounds(error),
            Problem::LargeTrace => itf_warning(),
            Problem::LargeRunFile => file_warning(),
            Problem::ToolsLost => say("problem-tools-lost", &[]),
            Problem::OtherTools => say("problem-tools-other", &[]),
        }
    }
}

/// Returns the warnings about a cluster's configuration.
pub fn warnings_of(setup: &Setup) -> Vec<String> {
    setup.cluster().validate().unwrap_or_default().into_iter().map(warning_text).collect()
}

fn warning_text(warning: ConfigWarning) -> String {
    let key = match warning {
        ConfigWarning::QuorumsDoNotMeet => "warning-quorums-do-not-meet",
        ConfigWarning::NumbersNotUnique => "warning-numbers-not-unique",
        ConfigWarning::NoAdoption => "warning-no-adoption",
        ConfigWarning::RuleOff(key) => {
            return say("warning-rule-off", &[("rule", say(&format!("cluster-switch-{key}"), &[]).into())]);
        }
    };
    say(key, &[])
}
