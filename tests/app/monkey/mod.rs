//! A monkey test of the reducer: no order of keys, addresses and worker reports may break the state.

use crate::common::fault_profile::Rng;
use crate::common::seeds;
use app::{
    AppState, CHALLENGES, CheckAction, KeyPress, LabAction, Navigation, Playback, PresenterReport, Progress,
    Request, Route, Transfer, ViewChange, WhatIfAction, WhatIfView, commands,
};
use paxoscope::check::lab::Requirement;
use paxoscope::lesson::Catalogue;
use paxoscope::protocol::Setup;
use paxoscope::protocol::script::LabStage;
use paxoscope::scene::what_if::Topic;
use paxoscope::scene::{Target, safety, table};
use std::rc::Rc;
use tools::{Begun, Job, Reply, begin, parse_reply};

mod features;
mod modes;

struct Monkey {
    state: AppState,
    rng: Rng,
    /// The running search. It reports at random times, also after the user has moved on.
    job: Option<(u32, Box<Job>)>,
}

impl Monkey {
    fn new(seed: u64) -> Self {
        Monkey { state: AppState::new(Progress::default()), rng: Rng::new(seed), job: None }
    }

    fn pick<T>(&mut self, choices: impl IntoIterator<Item = T>) -> Option<T> {
        let mut choices: Vec<T> = choices.into_iter().collect();
        let at = usize::try_from(self.rng.below(choices.len() as u64)).expect("an index");
        (at < choices.len()).then(|| choices.swap_remove(at))
    }

    fn next_request(&mut self) -> Option<Request> {
        if let Some(view) = self.state.what_if_view()
            && self.rng.below(4) > 0
        {
            return self.what_if_request(view).map(Request::from);
        }
        match self.rng.below(100) {
            0..4 => self.address().map(|address| Navigation::Arrive(address).into()),
            4..12 => {
                let checks = [
                    CheckAction::Begin { is_from_now: false },
                    CheckAction::Begin { is_from_now: true },
                    CheckAction::Hint,
                    CheckAction::Play,
                    CheckAction::Cancel,
                ];
                self.pick(checks.into_iter().map(Request::from).chain([Request::StandardCheck]))
            }
            12..27 => self.search_report(),
            27..47 => Some(Playback::Tick.into()),
            47..55 => {
                let world = self.state.session()?.history.world().clone();
                let messages = world.in_flight().iter().map(|packet| Target::Message(packet.id));
                Some(
                    ViewChange::Select(self.pick(messages.chain(world.setup().nodes().map(Target::Node))))
                        .into(),
                )
            }
            _ => {
                let chord = self.pick(commands().iter().flat_map(|command| command.keys))?;
                app::request_for(&self.state, &key_press(chord), None)
            }
        }
    }

    fn what_if_request(&mut self, view: WhatIfView) -> Option<WhatIfAction> {
        let topic = WhatIfAction::Show(*self.pick(Topic::ALL)?);
        if view.answer.is_some() {
            return self.pick([
                topic,
                WhatIfAction::StepThrough,
                WhatIfAction::CarryOn,
                WhatIfAction::Search,
                WhatIfAction::SwitchRun,
                WhatIfAction::Watch,
            ]);
        }
        let changes = view.options.into_iter().flat_map(|row| row.options).filter_map(|(_, change)| change);
        let ask = self.pick(changes).map(WhatIfAction::Ask);
        self.pick(ask.into_iter().chain([topic]))
    }

    fn address(&mut self) -> Option<String> {
        let stop = self.rng.below(12);
        match self.rng.below(4) {
            0 => self
                .pick(Catalogue::default().lessons())
                .map(|lesson| format!("#/lesson/{}/{stop}", lesson.slug)),
            1 => self
                .pick(Catalogue::default().scenarios())
                .map(|scenario| format!("#/start/{}", scenario.slug)),
            2 => self.pick(CHALLENGES.iter()).map(|challenge| Route::Challenge(challenge.key).to_string()),
            _ => self.pick(Setup::KEYS).map(|key| format!("#/sandbox?protocol={key}")),
        }
    }

    fn lab_request(&mut self) -> Option<Request> {
        let stage = self.state.lab_stage().unwrap_or_default();
        let edits = [
            (">=", ">"),
            ("disk.promised = ballot", "n = ballot"),
            ("return;", ""),
            ("send(", "loop {} send("),
            ("}", ""),
            ("", ""),
        ];
        let (old, new) = self.pick(edits)?;
        let source: Rc<str> = stage.solution().replacen(old, new, 1).into();
        let link = self.state.session().and_then(|session| session.link().ok());
        let stage = Route::Lab(self.pick(LabStage::all()));
        let actions = [
            LabAction::Edit(Rc::clone(&source)),
            LabAction::Edit(Rc::clone(&source)),
            LabAction::Check,
            LabAction::Show(Requirement::LoneProposer),
            LabAction::StepByHand,
            LabAction::Keep,
            LabAction::Reset,
            LabAction::RestoreEarlier,
        ];
        let others = [
            Navigation::Go(stage).into(),
            Navigation::Arrive(link.unwrap_or_else(|| "#/sandbox?protocol=script&acceptors=9".to_owned()))
                .into(),
            Transfer::ImportFile { name: "mine.rhai".to_owned(), text: source }.into(),
        ];
        let report = self.state.lab.request().and_then(|(id, request)| {
            let Begun::Job(mut job) = begin(&request) else { return None };
            job.advance(100);
            let reply = job.report(5);
            let (Reply::Progress(_, report) | Reply::Done(_, report)) = parse_reply(&reply)? else {
                return None;
            };
            Some(LabAction::Report(id, report.into()).into())
        });
        report
            .filter(|_| self.rng.below(2) == 0)
            .or_else(|| self.pick(actions.map(Request::from).into_iter().chain(others)))
    }

    fn search_report(&mut self) -> Option<Request> {
        let (id, request) = self.state.checker.waiting()?;
        if self.job.as_ref().is_none_or(|(running, _)| *running != id) {
            let Begun::Job(job) = begin(&request) else { return None };
            self.job = Some((id, job));
        }
        let (_, job) = self.job.as_mut()?;
        job.advance(500);
        match parse_reply(&job.report(5))? {
            Reply::Progress(_, report) | Reply::Done(_, report) => {
                Some(CheckAction::Report(id, report.into()).into())
            }
            _ => None,
        }
    }
}

fn key_press(chord: &str) -> KeyPress {
    let key = chord.trim_start_matches("Ctrl+").trim_start_matches("Shift+").to_owned();
    KeyPress { key, ctrl: chord.contains("Ctrl+"), shift: chord.contains("Shift+") }
}

/// Computes the view models that the page derives from the state. They index the history, so a stale id panics.
fn render(state: &AppState) {
    drop((
        state.announcements(),
        state.finding(),
        state.continue_search_requests(),
        PresenterReport::of(state),
    ));
    if let Some(view) = state.view() {
        drop((safety(&view), table(&view)));
    }
}

/// Handles a request, renders the result and checks that its address can be opened again.
fn handle(state: &mut AppState, request: Request, context: &str) {
    state.handle(request);
    render(state);
    let reopened = state.address().parse().map(|location: Route| location.to_string());
    assert_eq!(reopened, Ok(state.address()), "{context}");
}

#[test]
fn random_requests_keep_the_state_consistent_in_ci() {
    let mut findings = 0;
    for seed in seeds::of(0..150) {
        let mut monkey = Monkey::new(seed);
        for turn in 0..500 {
            let Some(request) = monkey.next_request() else { continue };
            let (context, state) = (format!("seed {seed}, turn {turn}: {request:?}"), &mut monkey.state);
            handle(state, request, &context);
            findings += usize::from(state.checker.finding.as_ref().is_some_and(|it| it.end.is_some()));
        }
    }
    assert!(findings > 0, "no search found a run");
}

#[test]
fn random_requests_keep_the_lab_consistent_in_ci() {
    let mut failures = 0;
    for seed in seeds::of(0..100) {
        let mut monkey = Monkey::new(seed);
        for turn in 0..300 {
            let request = if monkey.rng.below(4) == 0 { monkey.lab_request() } else { monkey.next_request() };
            let Some(request) = request else { continue };
            let (context, state) = (format!("seed {seed}, turn {turn}: {request:?}"), &mut monkey.state);
            handle(state, request, &context);
            let Some(view) = state.lab_view() else { continue };
            assert!(
                state.lab_lines().iter().all(|&line| line as usize <= view.source.lines().count()),
                "{context}"
            );
            assert!(
                !view.is_own || state.lab.record().code(state.catalogue, view.stage) == &*view.source,
                "{context}"
            );
            assert!(view.is_own || state.address().starts_with("#/run/"), "{context}");
            failures += state.lab_verdicts().map_or(0, |verdicts| verdicts.failures.len());
        }
    }
    assert!(failures > 0, "no check failed");
}
