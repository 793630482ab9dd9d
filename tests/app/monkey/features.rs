//! Random requests that reach every feature, and spend much of their time where two modes meet.

use super::{Monkey, key_press};
use crate::common::source::repository;
use crate::common::student::{Student, act};
use app::LayoutChange;
use app::lecture::{Clip, LectureAction, LectureDialog, LectureEdit, NewItem};
use app::{
    AuthorAction, CheckAction, ClassAction, ClassVisit, ClockAction, CourseAction, EditorAction,
    LocaleSource, MeasurementAction, Navigation, NodeViewAction, Playback, PreferenceChange,
    PresentationAction, Quiz, Request, RunsAction, Simulation, TaskAction, ViewChange, request_for,
};
use paxoscope::check::possible::Case;
use paxoscope::share::parse_cluster;
use serde_json::{Value, json};

const ADDRESSES: [&str; 12] = [
    "#/lectures",
    "#/lectures/marshall",
    "#/compare",
    "#/simulate/duel",
    "#/learn",
    "#/glossary",
    "#/lab",
    "#/sandbox",
    "#/sandbox?promises=none",
    "#/lesson/first-minute/0",
    "#/lesson/time-backoff/3",
    "#/what-if/size=5/lesson/duel/20",
];
const LESSONS: [&str; 4] = ["course-adoption", "course-duel", "course-crashes", "course-phases"];
const KEYS: [&str; 17] = [
    "ArrowRight",
    "ArrowRight",
    "ArrowRight",
    "PageDown",
    "PageDown",
    "PageDown",
    "ArrowLeft",
    "PageUp",
    "Escape",
    "Shift+w",
    "1",
    "2",
    "0",
    "q",
    "b",
    "Shift+d",
    "Shift+v",
];

impl Monkey {
    /// Every other seed is a lecturer with a class, and the rest are students who have points to lose.
    pub(super) fn visiting(seed: u64) -> Self {
        paxoscope::text::set_language("en");
        let mut monkey = Monkey::new(seed);
        if seed.is_multiple_of(2) {
            let visit = ClassVisit { key: Some("key".to_owned()), ..ClassVisit::default() };
            monkey.state.handle(ClassAction::Start(visit));
        } else {
            let lesson = monkey.pick(LESSONS).expect("a lesson");
            monkey.state.handle(Navigation::Arrive(format!("#/lesson/{lesson}")));
            while super::modes::points(&monkey.state) == 0 {
                act(&mut monkey.state, Student::Diligent);
            }
        }
        monkey
    }

    pub(super) fn any_request(&mut self) -> Option<Request> {
        if let Some(path) = self.state.pending_lectures().pop() {
            let source = std::fs::read_to_string(repository().join("static").join(&path)).expect("a lecture");
            return Some(LectureAction::Fetched(path, Some(source.into())).into());
        }
        if let Some((id, request)) = self.state.possible_runs_request() {
            return Some(crate::app::node_view::answer(id, &request).into());
        }
        // The question covers every other feature's buttons.
        if self.state.what_if_view().is_some() {
            return self.next_request();
        }
        let is_idle = self.state.session().is_none();
        match self.rng.below(if is_idle { 20 } else { 100 }) {
            0..2 => self.feature_address().map(|address| Navigation::Arrive(address).into()),
            2..14 => self.feature_request(),
            20..34 if self.state.lab_stage().is_some() => self.lab_request(),
            20..34 if self.state.saved_class(0).is_some() => self.class_request(),
            20..34 => Some(Simulation::Do(self.state.session()?.next_event()?).into()),
            34..60 => self.next_request(),

            _ => {
                let press = key_press(self.pick(KEYS)?);
                request_for(&self.state, &press, None)
            }
        }
    }

    fn feature_address(&mut self) -> Option<String> {
        let place = self.rng.below(20);
        Some(match self.rng.below(7) {
            0..2 => format!("#/lecture/marshall/{place}"),
            2..4 => format!("#/lesson/{}/{}", self.pick(LESSONS)?, place / 2),
            4 => format!("#/experiments/{}", self.pick(paxoscope::check::Experiment::all())?.key),
            _ => self.pick(ADDRESSES)?.to_owned(),
        })
    }

    fn feature_request(&mut self) -> Option<Request> {
        if self.state.address().starts_with("#/simulate") {
            use MeasurementAction::{Add, Cancel, Remove, Run, Select, Watch};
            return self.pick(
                [Run, Cancel, Add, Remove, Select(0), Watch { timing: 0, seed: 1 }].map(Request::from),
            );
        }
        if self.state.address().starts_with("#/lectures") {
            use LectureAction::{Copy, Create, Delete, Download, Edit, Select};
            let insert = Edit(LectureEdit::Insert(self.pick([NewItem::Sandbox, NewItem::Question])?));
            let change = Edit(self.pick([LectureEdit::Remove, LectureEdit::ToggleOptional])?);
            let actions = [Create, Copy, Delete, Download, Select(1), insert, change];
            return self.pick(actions.map(Request::from).into_iter().chain([Playback::Undo.into()]));
        }
        let cursor = self.state.session()?.history.cursor();
        let requests: [Request; _] = [
            self.pick([TaskAction::Hint, TaskAction::Retry, TaskAction::Show])?.into(),
            self.pick([ClockAction::TogglePanel, ClockAction::TurnOff])?.into(),
            self.pick([CheckAction::Open, CheckAction::Close, CheckAction::Refute, CheckAction::Lost])?
                .into(),
            self.pick([AuthorAction::Record("Mine".into()), AuthorAction::Toggle, AuthorAction::Save])?
                .into(),
            self.pick([Simulation::NewRun, Simulation::GuidedDuel, Simulation::Climb { is_above: true }])?
                .into(),
            LectureAction::Add(self.pick([Clip::Part, Clip::Run, Clip::Sandbox])?, None).into(),
            PreferenceChange::Language(self.pick(["en", "de"])?.to_owned(), LocaleSource::Browser).into(),
            Simulation::Reconfigure(parse_cluster("acceptors=5").expect("a cluster")).into(),
            Quiz::Hands { item: self.state.current_question(), choice: 0, by: 1 }.into(),
            LectureAction::Toggle(LectureDialog::Overview).into(),
            RunsAction::Name(cursor, "here".to_owned()).into(),
            LayoutChange::OpenSlot(self.pick([None, Some(1), Some(3)])?).into(),
            self.pick([NodeViewAction::Open(Case::Chosen), NodeViewAction::BreakRule])?.into(),
            EditorAction::AddText.into(),
            CourseAction::Review.into(),
            MeasurementAction::Open.into(),
            ViewChange::Tour(false).into(),
        ];
        self.pick(requests)
    }

    /// Presents, or replies as a relay to which one more phone has sent its vote.
    fn class_request(&mut self) -> Option<Request> {
        if !self.state.presentation.is_on {
            return Some(PresentationAction::Stay.into());
        }
        let class: Value = serde_json::from_str(&self.state.saved_class(0)?).expect("JSON");
        let question = &class["questions"][usize::try_from(class["latest"].as_u64()?).ok()?];
        let poll = &question["rounds"].as_array()?.last()?["id"];
        let ballots = json!({ self.rng.below(1000).to_string(): self.rng.below(2) });
        let tally =
            json!({"code": "C", "join": "", "revision": 0, "phones": 9, "poll": poll, "ballots": ballots});
        Some(match self.rng.below(10) {
            0 => ClassAction::ToggleCode.into(),
            _ => ClassAction::Reply(tally.to_string().into()).into(),
        })
    }
}
