//! The requests that components, the playback clock and the address bar send to the reducer.

use super::lecture::LectureAction;
use super::{
    AuthorAction, CheckAction, ClassAction, CourseAction, DialogKind, EditorAction, ExportFormat, Goal,
    LabAction, LayoutChange, LocaleSource, PresentationAction, Problem, Progress, RunsAction, Stored,
    TaskAction, TimeChange, ToolsAction, WhatIfAction, Work,
};
use crate::Route;
use protocol::{Map, NodeId, Setup};
use scene::{Size, Target, Verb};
use sim::{Event, MomentId, MsgId, Schedule};
use std::rc::Rc;

/// A request to change the application state. Each variant belongs to one feature.
#[derive(Clone, Debug, PartialEq, derive_more::From)]
pub enum Request {
    /// Open another page.
    Navigation(Navigation),
    /// Step, play or undo.
    Playback(Playback),
    /// Move along the current branch or lesson.
    Jump(Jump),
    /// Change the run.
    Simulation(Simulation),
    /// Act on the tree of runs.
    Runs(RunsAction),
    /// Ask or answer a question.
    Quiz(Quiz),
    /// Work on the lesson's task.
    Task(TaskAction),
    /// Review missed questions, or record a score.
    Course(CourseAction),
    /// Change what is shown.
    View(ViewChange),
    /// Change the layout.
    Layout(LayoutChange),
    /// Change the settings of the space–time panel.
    Time(TimeChange),
    /// Change a preference.
    Preference(PreferenceChange),
    /// Import or export a run.
    Transfer(Transfer),
    /// Send a worker request or handle a worker event.
    Tools(ToolsAction),
    /// Control the model checker or handle its reply.
    Check(CheckAction),
    /// Run the standard check of the current protocol.
    StandardCheck,
    /// Act on the lesson editor.
    Author(AuthorAction),
    /// Move the editor's caret, or insert something at it.
    Editor(EditorAction),
    /// Act in the lab.
    Lab(LabAction),
    /// Control presentation mode.
    Presentation(PresentationAction),
    /// Run a live question, or handle the relay's reply.
    Class(ClassAction),
    /// Replay the run under a change.
    WhatIf(WhatIfAction),
    /// See the run as one node does.
    NodeView(super::NodeViewAction),
    /// Show or edit a lecture.
    Lecture(LectureAction),
    /// An action on the clock of a timed run.
    Clock(super::ClockAction),
    /// An action on the page with a thousand timed runs.
    Measurement(super::MeasurementAction),
}

/// A request to open another page.
#[derive(Clone, Debug, PartialEq)]
pub enum Navigation {
    /// Open a location.
    Go(Route),
    /// Parse a URL fragment and open its location.
    Arrive(String),
    /// Continue from this state in the sandbox.
    Explore,
    /// Return to the lesson from the sandbox or a side branch.
    Return,
}

/// A request to step, play or undo.
#[derive(Clone, Debug, PartialEq)]
pub enum Playback {
    /// Step forward.
    Step,
    /// Advance playback by one step.
    Tick,
    /// Toggle playback.
    Play,
    /// Pause, whether or not the run is playing.
    Pause,
    /// Play faster.
    Faster,
    /// Play slower.
    Slower,
    /// Run until a goal is reached.
    RunTo(Goal),
    /// Run until the typed condition on a node's state holds.
    RunToTyped(String),
    /// Go to any moment in the history.
    Travel(MomentId),
    /// Go to a position on the current branch.
    TravelTo(usize),
    /// Undo the last action.
    Undo,
    /// Redo the last undone action.
    Redo,
    /// Set the scheduler.
    SetSchedule(Schedule),
    /// Keep up a duel, or end it.
    Duel(crate::DuelAnswer),
}

/// A move along the current branch or lesson. It pauses playback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Jump {
    /// Step back.
    Back,
    /// Go to the initial state.
    First,
    /// Go to the last step played.
    Last,
    /// Go to a position on the scrubber.
    Seek(usize),
    /// Go to a part of the lesson.
    Part(usize),
    /// Go to the next part of the lesson.
    NextPart,
    /// Go to the start of this part of the lesson, or to the previous part.
    PreviousPart,
}

/// A request to change the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Simulation {
    /// Apply an event.
    Do(Event),
    /// Give a node a new request with this text.
    Submit(protocol::NodeId, String),
    /// Apply the n-th enabled event, or give the n-th answer, counting from 1.
    Choose(usize),
    /// Apply a verb to this target, or else to the selection.
    Apply(Verb, Option<Target>),
    /// Apply a verb to all messages of a label, as a single undo step.
    ApplyToAll(Verb, Vec<MsgId>),
    /// Deliver or drop these messages as a single undo step.
    Messages(MessageAction, Vec<MsgId>),
    /// Deliver or drop the round of this message, defaulting to the selected or newest message.
    Round(MessageAction, Option<Target>),
    /// Apply this event, if any, and then finish the work in progress without faults, as a single undo step.
    Finish(Option<Event>),
    /// Start a new run with this cluster.
    Rebuild(Setup),
    /// Replay the run on this cluster.
    Reconfigure(Setup),
    /// Replay the schedule on an adjacent rung.
    Climb {
        /// Whether to move up rather than down.
        is_above: bool,
    },
    /// Starts the sandbox's run again, with the same cluster and timing.
    NewRun,
    /// Opens a new sandbox with the tour of a duel.
    GuidedDuel,
}

/// The outcome to apply to messages in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageAction {
    /// Deliver the messages.
    Deliver,
    /// Drop the messages.
    Drop,
}

impl MessageAction {
    pub(super) fn event(self, id: MsgId) -> Event {
        match self {
            MessageAction::Deliver => Event::Deliver(id),
            MessageAction::Drop => Event::Drop(id),
        }
    }
}

/// A request about a lesson's question or a prediction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quiz {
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
    /// Toggle the prediction question about the next step.
    TogglePrediction,
    /// Give up the first try at the open question or task, and show the answer.
    Skip,
}

/// A change to what is shown. It leaves the run unchanged.
#[derive(Clone, Debug, PartialEq)]
pub enum ViewChange {
    /// Set or clear the hovered or focused target.
    Highlight(Option<Target>),
    /// Set or clear the selection.
    Select(Option<Target>),
    /// Select a target in the space–time diagram and show its menu there.
    SelectInDiagram(Target),
    /// Switch the stage between its picture and table views.
    ToggleTable,
    /// Open or close a dialog.
    ToggleDialog(DialogKind),
    /// Start or end the tour.
    Tour(bool),
    /// Show an error and stay on the current page.
    ShowError(Problem),
    /// Close the error message and the notice, and nothing else.
    Dismiss,
    /// Close the open dialog, error message or menu.
    Close,
    /// Focus the catalogue's search field.
    FocusSearch,
    /// Set the catalogue's search query.
    Search(String),
    /// Record the stage's new size.
    Resize(Size),
    /// Record the size of the presentation's screen.
    ResizeScreen(Size),
    /// Make this row of the round bar show its next round.
    NextRound(usize),
    /// Select a node and show its full state.
    Inspect(NodeId),
    /// Say why a key has done nothing.
    ShowKeyHint(super::KeyHint),
}

/// A change to the settings that persist between visits.
#[derive(Clone, Debug, PartialEq)]
pub enum PreferenceChange {
    /// Cycle through the system, light and dark themes.
    NextTheme,
    /// Toggle single-key shortcuts.
    ToggleShortcuts,
    /// Switch to the language with this tag, recording the source of the preference.
    Language(String, LocaleSource),
    /// Restore the progress saved by earlier visits.
    Restore(Progress),
}

/// A request to import or export a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Transfer {
    /// Import a run, a lesson or a backup from text.
    Import(Rc<str>),
    /// Like [`Transfer::Import`], for a file. A lesson is saved under the same name, and a `.rhai` file opens in the lab.
    ImportFile {
        /// The file's name.
        name: String,
        /// The file's contents.
        text: Rc<str>,
    },
    /// Download this tab's work, and what browser storage has.
    ExportBackup(Map<Work, Stored>),
    /// Replay the next slice of a long run that is being imported.
    ContinueImport,
    /// Download the log grid or ballot table in this picture format, under this title.
    ExportGrid(ExportFormat, Rc<str>),
    /// The same for the answer to a question.
    ExportExplanation(ExportFormat, Rc<str>, scene::causes::Why),
    /// Browser storage has this work, from an earlier visit or another tab.
    Stored(Work, Stored),
    /// The browser refuses to store exactly these kinds of work, because its storage is full or disabled.
    StorageRefused(Vec<Work>),
    /// Make room by deleting the saved runs, except the open one.
    DeleteRuns,
}

impl Request {
    /// Whether this request means that the user has moved on, so the last error can be dismissed.
    pub(super) fn dismisses_error(&self) -> bool {
        match self {
            Request::Navigation(_)
            | Request::Jump(_)
            | Request::Simulation(_)
            | Request::Runs(_)
            | Request::Quiz(_)
            | Request::Task(_)
            | Request::Clock(_)
            | Request::StandardCheck
            | Request::Editor(_)
            | Request::Author(_) => true,
            Request::Playback(playback) => *playback != Playback::Tick,
            Request::WhatIf(action) => !matches!(action, WhatIfAction::Searched(..)),
            Request::NodeView(action) => !matches!(action, super::NodeViewAction::Searched(..)),
            Request::Lab(action) => {
                !matches!(action, LabAction::Load(_) | LabAction::Report(..) | LabAction::Refused(..))
            }
            Request::Lecture(action) => {
                !matches!(action, LectureAction::Fetched(..) | LectureAction::Adopt(_))
            }
            Request::Transfer(transfer) => !matches!(
                transfer,
                Transfer::ContinueImport | Transfer::Stored(..) | Transfer::StorageRefused(_)
            ),
            Request::View(change) => !matches!(
                change,
                ViewChange::ShowError(_)
                    | ViewChange::ShowKeyHint(_)
                    | ViewChange::Close
                    | ViewChange::ToggleDialog(_)
                    | ViewChange::Highlight(_)
                    | ViewChange::Resize(_)
                    | ViewChange::ResizeScreen(_)
            ),
            Request::Layout(_)
            | Request::Course(_)
            | Request::Time(_)
            | Request::Preference(_)
            | Request::Tools(_)
            | Request::Check(_)
            | Request::Class(_)
            | Request::Measurement(_)
            | Request::Presentation(_) => false,
        }
    }
}
