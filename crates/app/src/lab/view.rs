//! What the lab's page shows, as plain data.

use super::{HINTS, Lab, LabTab};
use crate::{Context, Page};
use check::lab::{Grade, Requirement, Status, first_error};
use protocol::script::LabStage;
use scene::StepGroup;
use scene::lab::{FailureView, coverage, failure_view, lines_run, requirement_text};
use std::rc::Rc;
use text::Label as _;
use text::{say, script_error, script_warnings};

/// The lab's left pane.
#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "each belongs to a different button")]
pub struct LabView {
    /// The open stage.
    pub stage: LabStage,
    /// The stages whose current code has passed.
    pub passed: Vec<LabStage>,
    /// The stages whose solution has been shown.
    pub solutions_shown: Vec<LabStage>,
    /// Whether showing the solution would cost this stage's point.
    pub is_point_at_stake: bool,
    /// The text in the editor.
    pub source: Rc<str>,
    /// Whether it is the student's own code, which is saved.
    pub is_own: bool,
    /// The hints shown so far.
    pub hints: Vec<String>,
    /// Whether there is another hint.
    pub has_hint: bool,
    /// Whether the code differs from the starting code.
    pub is_changed: bool,
    /// Whether replaced code can be brought back.
    pub has_earlier: bool,
    /// The error that keeps the code from running, or that has stopped a node at this moment, with its line.
    pub error: Option<(Option<u32>, String)>,
    /// Warnings about code that still runs.
    pub warnings: Vec<String>,
    /// The view below the stage.
    pub tab: LabTab,
}

/// The verdicts of the latest check.
#[derive(Clone, Debug, PartialEq)]
pub struct VerdictsView {
    /// How far the check is, in percent, while it runs.
    pub percent: Option<u32>,
    /// Whether the code has changed since.
    pub is_outdated: bool,
    /// Whether every requirement has passed.
    pub has_passed: bool,
    /// Whether the code took too much work to be checked.
    pub is_too_slow: bool,
    /// The failed requirements. The one whose run is on the stage comes first.
    pub failures: Vec<(Requirement, FailureView)>,
    /// The other requirements, each with its statement.
    pub others: Vec<(Status<()>, String)>,
    /// What the passed requirements rest on.
    pub coverage: Vec<String>,
}

impl VerdictsView {
    /// The result in a sentence or two, or an empty string if there is none yet.
    pub fn summary(&self) -> String {
        match self.failures.first() {
            _ if self.is_outdated => String::new(),
            Some((_, FailureView { headline, step: 0, sentence, .. })) => format!("{headline}. {sentence}"),
            Some((_, FailureView { headline, step, sentence, .. })) => {
                format!(
                    "{headline}. {}: {sentence}",
                    say("lab-look-at", &[("step", step.to_string().into())])
                )
            }
            None if self.is_too_slow => say("lab-too-slow", &[]),
            None if self.has_passed => say("lab-passed", &[]),
            None if self.percent.is_some() => say("lab-checking", &[]),
            None => say("lab-cancelled", &[]),
        }
    }
}

/// A stage's title with its number.
pub fn stage_title(stage: LabStage) -> String {
    format!("{}. {}", stage.number(), stage.label())
}

impl Lab {
    /// The lab's name and the stage's title, if the lab is open. A whole program from a link belongs to no stage.
    pub fn trail(&self, page: &Page) -> Option<Vec<String>> {
        let editor = self.editor(page)?;
        let stage = Some(editor.stage()).filter(|stage| editor.is_own || *stage != LabStage::Whole);
        Some([say("lab-title", &[])].into_iter().chain(stage.map(stage_title)).collect())
    }

    /// The lab's left pane, if the lab is open.
    pub fn view(&self, Context { page, catalogue, .. }: Context<'_>) -> Option<LabView> {
        let editor = self.editor(page)?;
        let world = page.session()?.history.world();
        let stage = editor.stage();
        let program = editor.typed.program();
        let work = self.record.work(stage);
        let hints = work.map_or(0, |work| work.hints.min(HINTS));
        let error = program.error().or_else(|| first_error(world).map(|(_, error)| error));
        Some(LabView {
            stage,
            passed: LabStage::all().filter(|&stage| self.record.has_passed(stage)).collect(),
            solutions_shown: LabStage::all().filter(|&stage| self.record.has_shown_solution(stage)).collect(),
            is_point_at_stake: self.record.is_point_at_stake(program.stage()),
            source: program.source().into(),
            is_own: editor.is_own,
            hints: (1..=hints)
                .map(|number| say(&format!("lab-stage-{}.hint-{number}", stage.key()), &[]))
                .collect(),
            has_hint: hints < HINTS,
            is_changed: program.source() != catalogue.starting_code(stage),
            has_earlier: work.is_some_and(|work| !work.earlier.is_empty()),
            error: error.map(|error| (error.line, script_error(error))),
            warnings: script_warnings(program),
            tab: self.tab,
        })
    }

    /// The lines in the editor that the last steps ran. Empty if the run is of an earlier text.
    pub fn lines(&self, page: &Page, group: Option<StepGroup<'_>>) -> Vec<u32> {
        let is_current =
            self.editor(page).is_some_and(|editor| editor.typed.program() == editor.running.program());
        let Some(group) = group.filter(|_| is_current) else { return Vec::new() };
        let lines =
            |at: usize| group.step_at(at).map_or_default(|step| lines_run(group.world_at(at - 1), step));
        let mut lines: Vec<u32> = (group.start() + 1..=group.end()).flat_map(lines).collect();
        lines.sort_unstable();
        lines.dedup();
        lines
    }

    /// The verdicts of the latest check, if the lab is open.
    pub fn verdicts(&self, page: &Page) -> Option<VerdictsView> {
        let checks = &self.checks;
        let editor = self.editor(page)?;
        let (checked, report) = checks.latest()?;
        let mut failures: Vec<_> = report
            .failures()
            .map(|(requirement, failure)| (requirement, failure_view(requirement, &failure.history)))
            .collect();
        failures.sort_by_cached_key(|(requirement, _)| Some(*requirement) != checks.shown());
        let statuses = report.map(|_| Some(()))?.verdicts.into_iter();
        let others: Vec<_> = statuses
            .filter(|(_, status)| *status != Status::Failed(()))
            .map(|(requirement, status)| (status, requirement_text(requirement)))
            .collect();
        let has_pass = !checks.is_running() && others.iter().any(|(status, _)| *status == Status::Passed);
        Some(VerdictsView {
            percent: checks.is_running().then_some(report.percent),
            is_outdated: checked.program() != editor.typed.program(),
            has_passed: report.grade() == Some(Grade::Safe),
            is_too_slow: report.is_too_slow,
            failures,
            others,
            coverage: if has_pass { coverage(report) } else { Vec::new() },
        })
    }
}
