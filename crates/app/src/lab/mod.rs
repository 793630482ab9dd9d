//! The lab, in which a student writes Paxos. It is a sandbox whose cluster runs the student's code, beside an editor.
//!
//! The student's own code is saved, and has the address `#/lab/STAGE`. Code from a link or a file is never saved unless
//! the student keeps it; the address carries it instead.

mod check;
pub mod record;
mod replay;
pub(super) mod view;

use super::{Context, Effect, Page, Problem, Sandbox, Session};
use check::Checks;
use lesson::Catalogue;
use lesson::share::Run;
use protocol::Setup;
use protocol::script::{Config, LabStage, limits};
use record::LabRecord;
use replay::Replay;
use scene::lab::sample_ballot;
use sim::History;
use std::rc::Rc;
use text::{Terms, say};

/// The number of hints for each stage. The solution is offered after them.
const HINTS: usize = 3;

/// An action in the lab, or an event from its worker.
#[derive(Clone, Debug, PartialEq)]
pub enum LabAction {
    /// Replaces the text in the editor.
    Edit(Rc<str>),
    /// Checks the code.
    Check,
    /// Cancels the check.
    Cancel,
    /// Shows the run that fails a requirement, at its first wrong step.
    Show(::check::lab::Requirement),
    /// Starts an empty run of the code.
    StepByHand,
    /// Chooses what is shown below the stage.
    Tab(LabTab),
    /// Shows the next hint.
    Hint,
    /// Replaces the code with the solution.
    Solve,
    /// Replaces the code with the starting code.
    Reset,
    /// Brings back the code that was replaced.
    RestoreEarlier,
    /// Makes the code from a link or file the student's own.
    Keep,
    /// Downloads the code.
    Download,
    /// Loads the work that earlier visits or other tabs have saved.
    Load(LabRecord),
    /// A progress report or the result of the check with this id.
    Report(u32, Rc<str>),
    /// The check with this id failed, with this error message.
    Refused(u32, Rc<str>),
}

/// The view below the lab's stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LabTab {
    /// The short reference of the language and the host's functions.
    #[default]
    Reference,
    /// The verdicts of the last check.
    Verdicts,
    /// The ballot table or the diagram.
    Run,
}

#[derive(Clone, Debug, Default)]
pub struct Lab {
    record: Rc<LabRecord>,
    /// `None` until the lab is first opened.
    editor: Option<Editor>,
    tab: LabTab,
    checks: Checks,
    replay: Option<Rc<Replay>>,
    /// The run of the student's own code that was last left.
    left: Option<Rc<Sandbox>>,
}

#[derive(Clone, Debug)]
struct Editor {
    /// The code in the editor.
    typed: Config,
    /// The code that the open run uses. It lags behind while the typed code does not compile.
    running: Config,
    is_own: bool,
}

impl Editor {
    fn stage(&self) -> LabStage {
        self.typed.program().stage()
    }
}

impl Lab {
    /// Remembers a run of the student's own code for the rest of the visit. Returns any other page.
    pub(super) fn keep(&mut self, page: Page) -> Option<Page> {
        let is_own = page.is_own_lab();
        let Page::Sandbox(mut sandbox) = page else { return Some(page) };
        if !is_own {
            return Some(Page::Sandbox(sandbox));
        }
        sandbox.session.is_playing = false;
        self.left = Some(Rc::new(sandbox));
        None
    }
}

impl Page {
    /// The cluster of the open run, if it runs a student's code.
    pub(super) fn script(&self) -> Option<&Config> {
        if let Page::Sandbox(sandbox) = self {
            sandbox.session.history.world().setup().script()
        } else {
            None
        }
    }

    /// Whether the page has the address `#/lab/STAGE`. Its run changes with every edit, and is not stored.
    pub(super) fn is_own_lab(&self) -> bool {
        self.script().is_some() && matches!(self, Page::Sandbox(Sandbox { link: None, .. }))
    }

    /// Makes the calls from which the stage gets the size of its cards, so that rendering finds them in the cache.
    pub(crate) fn measure_lab_cards(&self) {
        if let Some(config) = self.script() {
            sample_ballot(config);
        }
    }
}

fn empty_run(config: &Config) -> Sandbox {
    Sandbox::new(Session::new(Rc::new(Setup::Script(config.clone())), Terms::Standard), None)
}

impl Lab {
    /// The editor, if the lab is open.
    fn editor(&self, page: &Page) -> Option<&Editor> {
        self.editor.as_ref().filter(|_| page.script().is_some())
    }

    /// The student's saved work.
    pub fn record(&self) -> &Rc<LabRecord> {
        &self.record
    }

    fn record_mut(&mut self) -> &mut LabRecord {
        Rc::make_mut(&mut self.record)
    }

    /// Adds the work in a backup, and shows it if the lab is open.
    pub(super) fn add_record(
        &mut self,
        record: &LabRecord,
        page: &mut Page,
        catalogue: Catalogue,
    ) -> Vec<Effect> {
        self.record_mut().add(record);
        self.show_saved_code(page, catalogue)
    }

    /// Puts the saved code into the editor, if that shows the student's own.
    fn show_saved_code(&mut self, page: &mut Page, catalogue: Catalogue) -> Vec<Effect> {
        let Some(editor) = self.editor(page).filter(|editor| editor.is_own) else { return Vec::new() };
        let saved = self.record.code(catalogue, editor.stage()).to_owned();
        self.edit_code(&saved, page, catalogue)
    }

    /// Some starting code solves an earlier stage. A course without solutions shows it only once that stage has passed.
    fn stage_to_pass_before(&self, stage: LabStage, catalogue: Catalogue) -> Option<LabStage> {
        let earlier = match stage {
            LabStage::Accept => LabStage::Promise,
            LabStage::Decide => LabStage::Choose,
            LabStage::Crash => LabStage::Accept,
            LabStage::Promise | LabStage::Choose | LabStage::Whole => return None,
        };

        let record = &self.record;
        let gives_away = record.code(catalogue, stage) == stage.starting_code();
        (!catalogue.shows_solutions() && gives_away && !record.has_passed(earlier)).then_some(earlier)
    }

    /// Opens the student's own code for a stage, by default the first that has not passed.
    pub(super) fn open(&mut self, stage: Option<LabStage>, context: Context<'_>) -> Vec<Effect> {
        let stage = stage.unwrap_or_else(|| self.record.next_stage());
        if let Some(earlier) = self.stage_to_pass_before(stage, context.catalogue) {
            let mut effects = self.open(Some(earlier), context);
            let titles =
                [("stage", view::stage_title(stage).into()), ("earlier", view::stage_title(earlier).into())];
            effects.push(Effect::Notify(say("lab-pass-first", &titles)));
            return effects;
        }
        if context.page.is_own_lab() && self.editor(context.page).map(Editor::stage) == Some(stage) {
            return Vec::new();
        }
        let config = Config::new(self.record.code(context.catalogue, stage), stage);
        let is_same = |left: &Page| left.script().is_some_and(|script| script.program() == config.program());
        let left = self.left.as_deref().cloned().map(Page::Sandbox).filter(is_same);
        let page = left.unwrap_or_else(|| Page::Sandbox(empty_run(&config)));
        self.begin_editing(config, true, &page);
        vec![Effect::OpenPage(Box::new(page)), Effect::ClosePanels]
    }

    fn begin_editing(&mut self, config: Config, is_own: bool, page: &Page) {
        let has_run = page.session().is_some_and(|session| !session.history.is_empty());

        self.checks.forget_unless(&config);
        self.tab = if self.checks.has_report() {
            LabTab::Verdicts
        } else if has_run {
            LabTab::Run
        } else {
            LabTab::Reference
        };
        self.replay = None;
        self.editor = Some(Editor { typed: config.clone(), running: config, is_own });
    }

    /// Keeps the editor in step with a run that has come from elsewhere, such as a link, a file or undo.
    pub(super) fn follow(&mut self, page: &mut Page, is_sharing: bool, catalogue: Catalogue) -> Vec<Effect> {
        let Some(config) = page.script().cloned() else {
            self.checks.cancel();
            return Vec::new();
        };
        let mut effects = Vec::new();
        if self.editor(page).is_none_or(|editor| editor.running.program() != config.program()) {
            let program = config.program();
            let is_own = self.record.code(catalogue, program.stage()) == program.source();
            self.begin_editing(config, is_own, page);
            effects.push(Effect::ClosePanels);
        }
        // Code that does not compile can be shared too.
        if is_sharing {
            effects.extend(self.run_typed_code(page));
        }
        if let (Some(Editor { is_own: false, .. }), Page::Sandbox(sandbox)) = (&self.editor, page)
            && sandbox.link.is_none()
        {
            let start = History::new(Rc::clone(sandbox.session.history.world().setup()));
            sandbox.link = Some(Box::new(Run::of_line(&start, Terms::Standard, None)));
        }
        effects
    }

    pub(super) fn update(&mut self, action: LabAction, page: &mut Page, catalogue: Catalogue) -> Vec<Effect> {
        if let LabAction::Load(record) = action {
            self.record = Rc::new(record);
            return self.show_saved_code(page, catalogue);
        }
        let Some(typed) = self.editor(page).map(|editor| editor.typed.clone()) else { return Vec::new() };
        let stage = typed.program().stage();
        match action {
            LabAction::Edit(source) => return self.edit_code(&source, page, catalogue),
            LabAction::Check => return self.begin_check(typed, page),
            LabAction::Cancel => self.checks.cancel(),
            LabAction::Report(id, text) => return self.handle_report(id, &text, page),
            LabAction::Refused(id, message) => return self.handle_failure(id, &message),
            LabAction::Show(requirement) => return self.show_failure(requirement, page),
            LabAction::StepByHand => return self.step_by_hand(&typed, page),
            LabAction::Tab(tab) => {
                self.tab = tab;
                page.with_session(|session| session.selection = None);
            }
            LabAction::Hint => {
                let work = self.record_mut().work_mut(stage);
                work.hints = HINTS.min(work.hints + 1);
            }
            LabAction::Solve if catalogue.shows_solutions() => {
                let is_too_early = self.record.is_point_at_stake(stage);
                self.record_mut().work_mut(stage).solution_shown |= is_too_early;
                return self.replace_code(stage, &stage.solution(), page, catalogue);
            }
            LabAction::Reset => {
                return self.replace_code(stage, catalogue.starting_code(stage), page, catalogue);
            }
            LabAction::Keep => return self.replace_code(stage, typed.program().source(), page, catalogue),
            LabAction::RestoreEarlier => {
                self.record_mut().restore_code(stage);
                return self.show_saved_code(page, catalogue);
            }
            LabAction::Download => {
                let name = format!("{}.rhai", stage.key());
                return vec![Effect::Download { name, text: typed.program().source().into() }];
            }
            LabAction::Solve | LabAction::Load(_) => {}
        }
        Vec::new()
    }

    /// Makes `source` the student's own code for the open stage.
    fn replace_code(
        &mut self,
        stage: LabStage,
        source: &str,
        page: &mut Page,
        catalogue: Catalogue,
    ) -> Vec<Effect> {
        self.record_mut().replace_code(catalogue, stage, source);
        if let (Some(editor), Page::Sandbox(sandbox)) = (&mut self.editor, &mut *page) {
            (editor.is_own, sandbox.link) = (true, None);
        }
        self.edit_code(source, page, catalogue)
    }

    fn edit_code(&mut self, source: &str, page: &mut Page, catalogue: Catalogue) -> Vec<Effect> {
        let Some(editor) = self.editor.as_mut().filter(|editor| editor.typed.program().source() != source)
        else {
            return Vec::new();
        };
        editor.typed = Config::new(source, editor.stage());
        if editor.is_own {
            Rc::make_mut(&mut self.record).set_code(catalogue, editor.stage(), source);
        }
        self.checks.cancel();
        let compiles = editor.typed.program().error().is_none();
        page.pause();
        if compiles { self.run_typed_code(page) } else { Vec::new() }
    }

    /// Starts an empty run. Undo brings back the previous one.
    fn step_by_hand(&mut self, typed: &Config, page: &mut Page) -> Vec<Effect> {
        let mut effects = self.run_typed_code(page);
        let is_checks_run = self.checks.shown().is_some();
        let config = page.script().filter(|_| !is_checks_run).unwrap_or(typed).clone();
        let config = if is_checks_run { config.resized(2, 3) } else { config };
        let has_steps = is_checks_run || page.session().is_some_and(|session| !session.history.is_empty());
        if has_steps {
            effects.push(Effect::OpenRun(Box::new(empty_run(&config))));
        }

        self.tab = LabTab::Run;
        self.replay = None;
        self.checks.leave_run();
        effects
    }
}

/// Opens a source file. A name such as `accept.rhai` selects the stage, which is otherwise the open one.
pub(super) fn import_code(name: &str, source: &str, open: Option<LabStage>) -> Vec<Effect> {
    let named = LabStage::all().find(|stage| name.to_lowercase().starts_with(stage.key()));
    if source.len() > limits::SOURCE {
        return vec![Effect::Fail(Problem::CodeTooLong)];
    }
    let config = Config::new(source, named.or(open).unwrap_or_default());
    Effect::show_run(Sandbox::imported(empty_run(&config).session))
}
