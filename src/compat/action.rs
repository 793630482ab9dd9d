//! The released, flat form of [`crate::app::Request`].

use crate::app::{
    AuthorAction, CheckAction, DialogKind, Goal, LocaleSource, PresentationAction, Problem, Progress,
    RunsAction, TimeChange, ToolsAction,
};
use crate::protocol::{NodeId, Setup};
use crate::scene::{Size, Target, Verb};
use crate::share::Route;
use crate::sim::{Event, MomentId, Schedule};
use std::rc::Rc;

/// A request to change the application state. New code should use [`crate::app::Request`].
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Navigate to a route.
    Go(Route),
    /// Parse a URL fragment and navigate to it.
    Arrive(String),
    /// Focus the catalogue's search field.
    AskToSearch,
    /// Set the catalogue's search query.
    Search(String),
    /// Report an invalid URL and stay on the current page.
    Fail(Problem),
    /// Step forward.
    Step,
    /// Step back.
    Back,
    /// Go to the initial state.
    First,
    /// Go to the last step played.
    Last,
    /// Run until a goal is reached.
    RunTo(Goal),
    /// Run until the typed condition on a node's state holds.
    RunToTyped(String),
    /// Act on the tree of runs.
    Runs(RunsAction),
    /// Go to the next part of the lesson.
    NextPart,
    /// Go to the start of this part of the lesson, or to the previous part.
    PreviousPart,
    /// Go to a part of the lesson.
    Part(usize),
    /// Go to a position on the scrubber.
    Seek(usize),
    /// Go to any moment in the history.
    Travel(MomentId),
    /// Go to a position on the current branch.
    TravelTo(usize),
    /// Toggle playback.
    Play,
    /// Advance playback by one step.
    Tick,
    /// Play faster.
    Faster,
    /// Play slower.
    Slower,
    /// Apply an event.
    Do(Event),
    /// Apply the n-th enabled event, or give the n-th answer, counting from 1.
    Choose(usize),
    /// Apply a verb to the focused or selected target.
    Act(Verb, Option<Target>),
    /// Set or clear the hovered or focused target.
    Highlight(Option<Target>),
    /// Set or clear the selection.
    Select(Option<Target>),
    /// Select a target in the space–time diagram and show its menu there.
    SelectInDiagram(Target),
    /// Answer a question in the current part of the lesson.
    Answer {
        /// The question's index among the part's items.
        item: usize,
        /// The answer's index, from 0.
        choice: usize,
    },
    /// Adjust the count of raised hands for an answer.
    Hands {
        /// The question's index among the part's items, or `None` for a prediction question.
        item: Option<usize>,
        /// The answer's index, from 0.
        choice: usize,
        /// The amount to add, which may be negative.
        by: i16,
    },
    /// Act on the lesson editor.
    Author(AuthorAction),
    /// Toggle the prediction question about the next step.
    Guess,
    /// Control presentation mode.
    Hall(PresentationAction),
    /// Undo the last action.
    Undo,
    /// Redo the last undone action.
    Redo,
    /// Continue from this state in the sandbox.
    Explore,
    /// Return to the lesson from the sandbox or a side branch.
    Return,
    /// Start a new run with this cluster.
    Rebuild(Setup),
    /// Replay the schedule on an adjacent rung.
    Climb {
        /// Whether to move up rather than down.
        is_above: bool,
    },
    /// Set the scheduler.
    SetPlayer(Schedule),
    /// Make the two proposers keep preempting each other.
    KeepDuelling,
    /// Cycle through the system, light and dark themes.
    NextTheme,
    /// Toggle single-key shortcuts.
    Letters,
    /// Open or close a dialog.
    Toggle(DialogKind),
    /// Import a run from text.
    OpenText(Rc<str>),
    /// Send a worker request or handle a worker event.
    Tools(ToolsAction),
    /// Control the model checker or handle its reply.
    Check(CheckAction),
    /// Ignored.
    #[deprecated(note = "nothing is loaded on demand")]
    Receive {
        /// The lesson's slug.
        slug: String,
        /// The lesson's source.
        text: Option<String>,
    },
    /// Ignored.
    #[deprecated(note = "nothing is loaded on demand")]
    FetchExtras,
    /// Ignored.
    #[deprecated(note = "nothing is loaded on demand")]
    #[allow(deprecated, reason = "its type is also deprecated")]
    ReceivePart(super::app::Later, bool),
    /// Ignored.
    #[deprecated(note = "nothing is loaded on demand")]
    #[allow(deprecated, reason = "its type is also deprecated")]
    ReceiveRules(crate::text::Chapter, Option<String>),
    /// Switch to the language with this tag, recording the source of the preference.
    Speak(String, LocaleSource),
    /// Ignored.
    #[deprecated(note = "nothing is loaded on demand")]
    ReceiveLanguage(Option<String>),
    /// Ignored.
    #[deprecated(note = "nothing is loaded on demand")]
    ReceiveContents(Option<String>),
    /// Close the open dialog, error message or menu.
    Close,
    /// Start or end the tour.
    Tour(bool),
    /// Switch the stage between its picture and table views.
    Table,
    /// Show what a node knows, or leave that view with `None`.
    Know(Option<NodeId>),
    /// Change the settings of the space–time panel.
    Time(TimeChange),
    /// Record the stage's new size.
    Resize(Size),
    /// Restore the progress saved by earlier visits.
    Restore(Progress),
}
