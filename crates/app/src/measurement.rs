//! The page that plays a thousand timed runs, at `#/simulate/CODE`. Like a slide, it has two steps: the settings, and
//! then their curves.

use super::{Context, Effect, PresenterReport, Problem, Section};
use crate::Route;
use lesson::share::{Run, parse_measurement, write_measurement};
use scene::measurement::{conditions, question, rows};
use sim::{Distribution, History, Measurement, Timing};
use std::rc::Rc;
use text::Terms;
use tools::WorkerRequest;

/// The address of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct MeasurementPage {
    pub measurement: Rc<Measurement>,
    /// The measurement as the address has it.
    code: Rc<str>,
    /// Whether the runs have been asked for.
    pub(crate) is_run: bool,
}

/// An action on that page, or an event from its worker.
#[derive(Clone, Debug, PartialEq)]
pub enum MeasurementAction {
    /// Measures the open run.
    Open,
    Run,
    Cancel,
    /// Chooses the timing that the sliders change.
    Select(usize),
    /// Replaces the selected timing.
    Set(Rc<Timing>),
    /// Adds a copy of the selected timing.
    Add,
    Remove,
    /// Plays one run on the stage.
    Watch {
        timing: usize,
        seed: u64,
    },
    /// The distributions so far for the request with this id.
    Report(u32, Rc<str>),
    /// That request has failed with this message.
    Failed(u32, Rc<str>),
}

/// The latest measurement. It outlasts a visit to one of its runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Measuring {
    /// The code of the measurement that the results belong to.
    code: Option<Rc<str>>,
    results: Rc<[Distribution]>,
    /// The worker's request, while it runs.
    request: Option<Rc<str>>,
    id: u32,
    /// The number of times the worker has been replaced.
    pub generation: u32,
    selected: usize,
    /// The code of the measurement that was made from the user's run, if it lacks some of their moves.
    abridged: Option<Rc<str>>,
}

impl MeasurementPage {
    fn new(measurement: Measurement, is_run: bool) -> Self {
        MeasurementPage {
            code: write_measurement(&measurement).into(),
            measurement: Rc::new(measurement),
            is_run,
        }
    }

    /// Parses the segments after `simulate`.
    pub(super) fn parse(segments: &[&str]) -> Option<Self> {
        let (code, is_run) = match *segments {
            [] => (Measurement::names().next()?, false),
            [code] | [code, "0"] => (code, false),
            [code, "1"] => (code, true),
            _ => return None,
        };
        Some(MeasurementPage {
            measurement: Rc::new(parse_measurement(code).ok()?),
            code: code.into(),
            is_run,
        })
    }

    pub(super) fn address(&self) -> String {
        format!("#/simulate/{}{}", self.code, if self.is_run { "/1" } else { "" })
    }

    pub(super) fn at(&self, step: usize) -> Self {
        MeasurementPage { is_run: step > 0, ..self.clone() }
    }

    pub(super) fn report(
        &self,
        results: &[Distribution],
        address: String,
        is_blank: bool,
    ) -> PresenterReport {
        let results = rows(&self.measurement, results);
        let titles = scene::measurement::Row::titles();
        let figures = results.iter().filter(|_| self.is_run).map(|row| {
            let cells = titles.iter().zip(row.cells()).skip(1).map(|(title, cell)| format!("{title} {cell}"));
            format!("{}: {}", row.label, cells.collect::<Vec<_>>().join(", "))
        });
        PresenterReport {
            trail: vec![question(&self.measurement)],
            address,
            at: self.is_run.into(),
            last: 1,
            story: figures.collect::<Vec<_>>().join("\n"),
            step: conditions(&self.measurement),
            next: Vec::new(),
            notes: Vec::new(),
            question: None,
            is_blank,
        }
    }

    fn change_timings(&self, change: impl FnOnce(&mut Vec<Timing>)) -> Vec<Effect> {
        let mut timings = self.measurement.timings.clone();
        change(&mut timings);
        let Some(measurement) = self.measurement.with_timings(timings) else { return Vec::new() };
        vec![Effect::ShowSection(Section::Measurement(MeasurementPage::new(measurement, self.is_run)))]
    }

    /// Opens a run in the sandbox and plays it. Its link needs only the beginning, from which the clock gives the rest.
    fn watch(&self, timing: usize, seed: u64) -> Vec<Effect> {
        let measurement = &self.measurement;
        let Some(timing) = measurement.timings.get(timing).map(|timing| timing.with_seed(seed)) else {
            return Vec::new();
        };
        let mut history = measurement.beginning(&timing);
        let beginning = history.cursor();
        let route = Route::Run(Box::new(Run::of_line(&history, Terms::Standard, None)));
        for _ in 0..measurement.play(&timing).steps {
            let (_, event) = history.world().next_due().expect("the run has just been played");
            history.act(&event).expect("an event that is due is enabled");
        }
        vec![Effect::go(route), Effect::Watch(Box::new(history), beginning)]
    }
}

impl Measuring {
    /// Stops the worker by replacing it. The results so far stay.
    fn cancel(&mut self) {
        if self.request.take().is_some() {
            self.generation += 1;
        }
    }

    /// A page's distributions so far. There are none before it is run.
    pub fn results(&self, page: &MeasurementPage) -> &[Distribution] {
        if page.is_run && Some(&page.code) == self.code.as_ref() { &self.results } else { &[] }
    }

    /// The pending request for the worker, and its id.
    pub fn request(&self) -> Option<(u32, Rc<str>)> {
        self.request.clone().map(|request| (self.id, request))
    }

    /// The index of the timing that the sliders change.
    pub fn selected(&self, page: &MeasurementPage) -> usize {
        self.selected.min(page.measurement.timings.len() - 1)
    }

    /// Whether a page lacks moves that the user has just made on the stage.
    pub fn omits_moves(&self, page: &MeasurementPage) -> bool {
        Some(&page.code) == self.abridged.as_ref()
    }

    pub(super) fn update(&mut self, action: MeasurementAction, context: Context<'_>) -> Vec<Effect> {
        let Some(page) = context.measurement() else {
            let session = context.page.session().filter(|_| action == MeasurementAction::Open);
            return session.and_then(|session| self.measure(&session.history)).into_iter().collect();
        };
        let selected = self.selected(page);
        let is_pending = |id| self.request.is_some() && self.id == id;
        match action {
            MeasurementAction::Run => {
                self.code = None;
                return vec![Effect::ShowSection(Section::Measurement(MeasurementPage {
                    is_run: true,
                    ..page.clone()
                }))];
            }
            MeasurementAction::Cancel => self.cancel(),
            MeasurementAction::Select(index) => self.selected = index,
            MeasurementAction::Set(timing) => {
                return page.change_timings(|timings| timings[selected] = Rc::unwrap_or_clone(timing));
            }
            MeasurementAction::Add => {
                self.selected = usize::MAX;
                return page.change_timings(|timings| timings.push(timings[selected].clone()));
            }
            MeasurementAction::Remove => {
                return page.change_timings(|timings| drop(timings.remove(selected)));
            }
            MeasurementAction::Watch { timing, seed } => return page.watch(timing, seed),
            MeasurementAction::Report(id, report) if is_pending(id) => {
                let results: Vec<Distribution> = serde_json::from_str(&report).unwrap_or_default();
                self.request.take_if(|_| results.iter().all(|result| result.runs() >= Measurement::RUNS));
                self.results = results.into();
            }
            MeasurementAction::Failed(id, message) if is_pending(id) => {
                self.cancel();
                return vec![Effect::Fail(Problem::Refused(message.to_string()))];
            }
            MeasurementAction::Open | MeasurementAction::Report(..) | MeasurementAction::Failed(..) => {}
        }
        Vec::new()
    }

    fn measure(&mut self, run: &History) -> Option<Effect> {
        let (measurement, omitted) = Measurement::with_omissions(run)?;
        let page = MeasurementPage::new(measurement, true);
        self.abridged = (omitted > 0).then(|| Rc::clone(&page.code));
        Some(Effect::OpenRoute(Route::Section(Section::Measurement(page))))
    }

    /// Starts the runs that the page asks for, and stops those that it no longer shows.
    pub(super) fn follow(&mut self, context: Context<'_>) {
        let wanted = context.measurement().filter(|page| page.is_run).map(|page| Rc::clone(&page.code));

        match wanted {
            Some(code) if self.code.as_ref() != Some(&code) => {
                self.cancel();
                self.id += 1;
                self.request = Some(WorkerRequest::Measure(&code).write(self.id).into());
                self.results = Rc::default();
                self.code = Some(code);
            }
            None if self.request.is_some() => {
                self.cancel();
                self.code = None;
            }
            _ => {}
        }
    }
}
