//! The lab: editing, checking, saving and sharing a student's code.

use crate::common::student::at;
use app::{
    AppState, DialogKind, Jump, LabAction, LabRecord, LabTab, LabView, Navigation, Playback, Transfer,
    ViewChange,
};
use paxoscope::check::lab::{Requirement, Status};
use paxoscope::lesson::Syllabus;
use paxoscope::protocol::NodeId;
use paxoscope::protocol::script::LabStage;
use paxoscope::scene::node_panel;
use paxoscope::sim::History;
use tools::{Begun, Reply, begin, parse_reply};

fn view(state: &AppState) -> LabView {
    state.lab_view().expect("the lab is open")
}

fn history(state: &AppState) -> &History {
    &state.session().unwrap().history
}

fn edit(state: &mut AppState, source: &str) {
    state.handle(LabAction::Edit(source.into()));
}

fn go(state: &mut AppState, address: &str) {
    state.handle(Navigation::Arrive(address.to_owned()));
}

/// Starts a check and serves at most this many slices of it.
fn check(state: &mut AppState, slices: usize) {
    state.handle(LabAction::Check);
    let (id, request) = state.lab.request().unwrap();
    let Begun::Job(mut job) = begin(&request) else { panic!("expected a job") };
    for _ in 0..slices {
        let is_running = job.advance(20_000);
        let reply = job.report(0);
        let Some(Reply::Progress(_, report) | Reply::Done(_, report)) = parse_reply(&reply) else {
            panic!("{reply}")
        };
        state.handle(LabAction::Report(id, report.into()));
        if !is_running {
            return;
        }
    }
}

fn faulty() -> String {
    LabStage::Accept.solution().replace(">= this.disk.promised", ">= this.disk.voted")
}

fn failed() -> AppState {
    let mut state = at("#/lab/accept");
    edit(&mut state, &faulty());
    check(&mut state, usize::MAX);
    state
}

fn chosen_at_end(state: &AppState) -> usize {
    history(state).moment(*history(state).line().last().unwrap()).world.ledger().chosen_values().len()
}

#[test]
fn addresses_name_the_stage() {
    for (address, expected) in [
        ("#/lab", "#/lab/promise"),
        ("#/lab/", "#/lab/promise"),
        ("#/lab/3", "#/lab/choose"),
        ("#/lab/whole", "#/lab/whole"),
    ] {
        assert_eq!(at(address).address(), expected);
    }
    assert!(at("#/lab/7").problem.is_some());
}

#[test]
fn failure_plays_up_to_its_first_wrong_step_and_then_to_its_end() {
    let mut state = failed();
    let verdicts = state.lab_verdicts().unwrap();
    let (requirement, failure) = &verdicts.failures[0];
    assert_eq!((*requirement, verdicts.percent, verdicts.others.len()), (Requirement::Agreement, None, 6));
    assert!(
        state
            .announcements()
            .iter()
            .any(|(_, text)| text.contains("votes in ballot 1 after promising ballot 2"))
    );
    for stop in [failure.step, history(&state).line().len() - 1] {
        while state.session().unwrap().is_playing {
            state.handle(Playback::Tick);
        }
        assert_eq!(history(&state).position(), stop);
        assert!(stop != failure.step || state.lab_lines() == [13, 14, 15, 16]);
        state.handle(Playback::Play);
    }
}

#[test]
fn edit_replays_the_run_even_after_half_typed_code() {
    let mut state = failed();
    state.handle(LabAction::Show(Requirement::Agreement));
    let before = (history(&state).position(), history(&state).line().len());
    for source in [LabStage::Accept.solution().as_str(), "fn", LabStage::Accept.starting_code()] {
        edit(&mut state, source);
        assert!(chosen_at_end(&state) < 2 && state.lab_verdicts().unwrap().is_outdated);
    }
    edit(&mut state, &faulty());
    assert_eq!(
        (history(&state).position(), history(&state).line().len(), chosen_at_end(&state)),
        (before.0, before.1, 2)
    );
    assert!(!state.lab_verdicts().unwrap().is_outdated);
}

#[test]
fn stepping_by_hand_shows_the_students_fields() {
    let mut state = failed();
    edit(&mut state, &faulty().replace("#{ disk:", "#{ mine: [], disk:"));
    state.handle(LabAction::StepByHand);
    assert!(
        history(&state).is_empty() && view(&state).tab == LabTab::Run && state.address() == "#/lab/accept"
    );
    state.handle(Playback::Step);
    state.handle(Playback::Step);
    let fields = node_panel(&state.view().unwrap(), NodeId(2)).fields;
    let fields: Vec<_> =
        fields.iter().map(|it| (&*it.label, &*it.value, it.is_stable, it.is_changed)).collect();
    assert_eq!(fields[..2], [("mine", "[]", false, false), ("disk.promised", "1", true, true)]);
    go(&mut state, "#/");
    assert!(state.to_save().is_none() && state.kept.latest_run().is_none());
    go(&mut state, "#/lab/accept");
    assert_eq!(history(&state).position(), 2);
}

#[test]
fn pass_is_saved_and_leads_to_the_next_stage_in_ci() {
    let mut state = at("#/lab");
    edit(&mut state, &LabStage::Promise.solution());
    check(&mut state, usize::MAX);
    assert!(state.lab_verdicts().unwrap().has_passed);
    let mut later = at("#/");
    later.handle(LabAction::Load(LabRecord::from_json(&state.lab.record().to_json())));
    go(&mut later, "#/lab");
    assert_eq!((view(&later).stage, view(&later).passed), (LabStage::Accept, vec![LabStage::Promise]));
    go(&mut later, "#/lab/promise");
    assert_eq!(*view(&later).source, LabStage::Promise.solution());
}

#[test]
fn cancelled_check_never_passes() {
    let leave: [fn(&mut AppState); 3] =
        [|it| it.handle(LabAction::Cancel), |it| edit(it, "// "), |it| go(it, "#/")];
    for leave in leave {
        let mut state = at("#/lab");
        edit(&mut state, &LabStage::Promise.solution());
        check(&mut state, 1);
        assert!(state.lab_verdicts().unwrap().percent.is_some());
        leave(&mut state);
        assert_eq!((state.lab.request(), state.lab.worker_generation()), (None, 1));
        go(&mut state, "#/lab/promise");
        let verdicts = state.lab_verdicts().unwrap();
        assert!(!verdicts.has_passed && verdicts.others.iter().any(|(status, _)| *status == Status::Skipped));
    }
}

#[test]
fn linked_code_never_replaces_the_students_own() {
    let mut sender = failed();
    sender.handle(Jump::Last);
    let link = sender.session().unwrap().link().unwrap();
    let mut state = at("#/lab/accept");
    edit(&mut state, "// mine");
    go(&mut state, &link);
    assert!(!view(&state).is_own && *view(&state).source == faulty() && chosen_at_end(&state) == 2);
    edit(&mut state, &LabStage::Accept.solution());
    assert_eq!(state.lab.record().code(state.catalogue, LabStage::Accept), "// mine");
    assert_eq!(view(&at(&state.address())).source, view(&state).source, "the address carries the edit");
    state.handle(LabAction::Keep);
    assert_eq!(
        (state.address().as_str(), state.lab.record().code(state.catalogue, LabStage::Accept)),
        ("#/lab/accept", &*LabStage::Accept.solution())
    );
    state.handle(LabAction::RestoreEarlier);
    assert_eq!(&*view(&state).source, "// mine");
}

#[test]
fn code_with_a_syntax_error_can_be_shared() {
    let mut state = at("#/lab/decide");
    edit(&mut state, "fn (");
    state.handle(ViewChange::ToggleDialog(DialogKind::Share));
    let opened = view(&at(&state.session().unwrap().link().unwrap()));
    assert_eq!((&*opened.source, opened.error.unwrap().0), ("fn (", Some(1)));
}

#[test]
fn solution_and_reset_keep_the_students_code() {
    let mut state = at("#/lab/choose");
    edit(&mut state, "// mine");
    while view(&state).has_hint {
        state.handle(LabAction::Hint);
    }
    assert_eq!(view(&state).hints.len(), 3);
    state.handle(LabAction::Solve);
    assert_eq!(*view(&state).source, LabStage::Choose.solution());
    state.handle(LabAction::Reset);
    assert!(!view(&state).is_changed);
    state.handle(LabAction::RestoreEarlier);
    assert_eq!((&*view(&state).source, view(&state).has_earlier), ("// mine", false));
}

#[test]
fn every_replaced_version_can_be_restored() {
    let mut state = at("#/lab/choose");
    for version in ["// first", "// second"] {
        edit(&mut state, version);
        state.handle(LabAction::Reset);
    }
    for version in ["// second", "// first", "// second"] {
        state.handle(LabAction::RestoreEarlier);
        assert_eq!(&*view(&state).source, version);
    }
}

#[test]
fn edit_in_another_tab_reaches_the_editor() {
    let [mut first, mut second] = ["#/lab/whole"; 2].map(at);
    edit(&mut second, "// new");
    first.handle(LabAction::Load(LabRecord::clone(second.lab.record())));
    assert_eq!(&*view(&first).source, "// new");
}

#[test]
fn downloaded_file_and_backup_bring_the_code_back() {
    let mut state = at("#/lab/crash");
    edit(&mut state, "// mine\n");
    state.handle(LabAction::Download);
    state.handle(Transfer::ExportBackup(paxoscope::protocol::Map::default()));
    let [code, backup] = state.requests.finished() else { panic!("expected two files") };
    let mut other = at("#/");
    other.handle(Transfer::ImportFile {
        name: code.name.clone(),
        text: code.text.replace('\n', "\r\n").into(),
    });
    assert_eq!(
        (view(&other).stage, &*view(&other).source, view(&other).is_own),
        (LabStage::Crash, "// mine\n", false)
    );
    let mut other = at("#/lab/crash");
    other.handle(Transfer::Import(backup.text.clone()));
    assert_eq!(&*view(&other).source, "// mine\n");
}

#[test]
fn course_supplies_its_own_starting_code() {
    let mut syllabus = Syllabus::default();
    syllabus.lab.insert(LabStage::Whole, "// ours".to_owned());
    let syllabus: Syllabus = serde_json::from_value(serde_json::json!(syllabus)).unwrap();
    let at = |address| crate::common::student::in_course(syllabus.clone(), address);
    assert_eq!((&*view(&at("#/lab/whole")).source, view(&at("#/lab/whole")).is_changed), ("// ours", false));
    assert_eq!(&*view(&at("#/lab/promise")).source, LabStage::Promise.starting_code());
}

#[test]
fn every_stage_has_its_texts_in_every_language() {
    for language in paxoscope::text::languages() {
        for stage in LabStage::all() {
            let mut state = at(&format!("#/lab/{}", stage.key()));
            paxoscope::text::set_language(language.tag);
            (0..3).for_each(|_| state.handle(LabAction::Hint));
            let texts = ["task", "supplied"]
                .map(|part| paxoscope::text::say(&format!("lab-stage-{}.{part}", stage.key()), &[]));
            for text in view(&state).hints.iter().chain(&texts) {
                assert!(!text.starts_with('[') && text.matches('`').count() % 2 == 0, "{text}");
            }
        }
    }
}

#[test]
fn tick_follows_the_code_that_earned_it() {
    let stored = serde_json::json!({ "accept": { "code": faulty(), "passed": true } }).to_string();
    let mut state = at("#/lab/accept");
    state.handle(LabAction::Load(LabRecord::from_json(&stored)));
    for (source, is_ticked) in
        [(faulty(), true), ("// a".to_owned(), false), ("// b".to_owned(), false), (faulty(), true)]
    {
        edit(&mut state, &source);
        assert_eq!(view(&state).passed.contains(&LabStage::Accept), is_ticked, "{source}");
    }
    check(&mut state, usize::MAX);
    edit(&mut state, "// a");
    edit(&mut state, &faulty());
    assert_eq!(view(&state).passed, []);
}

#[test]
fn showing_the_solution_is_recorded() {
    let mut state = at("#/lab/choose");
    state.handle(LabAction::Solve);
    state.handle(LabAction::Reset);
    let mut later = at("#/lab/promise");
    later.handle(LabAction::Load(LabRecord::from_json(&state.lab.record().to_json())));
    assert_eq!(view(&later).solutions_shown, [LabStage::Choose]);
}

#[test]
fn solution_costs_the_point_only_before_the_stage_has_passed() {
    for (has_passed, is_point_lost) in [(false, true), (true, false)] {
        let mut state = at("#/lab/promise");
        let record = serde_json::json!({ "promise": { "code": "// mine", "passed": has_passed } });
        crate::common::student::hear(&mut state, app::Work::Lab, &record.to_string());
        state.handle(LabAction::Solve);
        assert_eq!(state.work(app::Work::Lab).contains("solution_shown"), is_point_lost);
    }
}
