//! Following a construction, through the reducer.

use crate::common::runs::scheduled_events;
use crate::common::seeds;
use crate::common::student::hear;
use crate::common::student::{at, make};
use app::construction::{BeatView, ConstructionAction, Places, RuleMark, Status};
use app::lecture::{Clip, LectureAction};
use app::{
    AppState, KeyPress, LayoutChange, Navigation, Playback, PresentationAction, Simulation, Transfer, Work,
    request_for,
};
use paxoscope::check::{Property, judge, properties};
use paxoscope::lesson::construction::{BeatKind, Construction, Picture};
use paxoscope::scene::diagram::{Diagram, Entrances, Story, Window};
use paxoscope::scene::{Shape, Size};
use paxoscope::sim::{Event, History, RandomSchedule, Schedule, World};
use paxoscope::text::set_language;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The picture's room on a slide of 1280×720.
const PICTURE: Size = Size { width: 925.0, height: 520.0 };

fn press(state: &mut AppState, key: &str) {
    let press = KeyPress { key: key.to_owned(), ..KeyPress::default() };
    if let Some(request) = request_for(state, &press, None) {
        state.handle_input(request);
    }
}

fn beat(state: &AppState) -> BeatView {
    state.beat().unwrap_or_else(|| panic!("{} is no beat", state.address()))
}

fn history(state: &AppState) -> &History {
    &state.session().expect("a run").history
}

/// Presents a construction, and presses Page Down until that leads no further.
fn slides(deck: &str) -> Vec<AppState> {
    let mut state = at(&format!("#/build/{deck}"));
    state.handle(PresentationAction::Stay);
    let mut slides: Vec<AppState> = Vec::new();
    while state.beat().is_some() && slides.last().is_none_or(|last| last.address() != state.address()) {
        slides.push(state.clone());
        press(&mut state, "PageDown");
    }
    slides
}

fn construction(deck: &str) -> Rc<Construction> {
    Rc::clone(&beat(&at(&format!("#/build/{deck}"))).beat.construction)
}

/// Opens the first slide of a stage's beat.
fn at_beat(deck: &str, stage: &str, kind: BeatKind) -> AppState {
    let construction = construction(deck);
    let stage = construction.stages.iter().position(|other| other.name == stage).expect("a stage");
    at(&format!(
        "#/build/{deck}/{}",
        construction.beats[construction.find(stage, kind).expect("a beat")].number
    ))
}

fn diagram(state: &AppState) -> Diagram {
    diagram_in(PICTURE, state)
}

fn diagram_in(size: Size, state: &AppState) -> Diagram {
    let session = state.session().expect("a run");
    let view = beat(state);
    let story = Story::new(&session.history, session.terms, &session.lanes).with_plan(Some(&view.plan));
    Diagram::new(&story, Window { size, ..crate::scene::diagram::SLIDE })
}

fn has_text(state: &AppState, wanted: &str) -> bool {
    let diagram = diagram(state);
    diagram.texts.iter().chain(&diagram.bars).any(|(text, _)| text.contains(wanted))
}

fn marked_rules(state: &AppState, mark: RuleMark) -> Vec<&'static str> {
    beat(state).rules.iter().filter(|rule| rule.mark == Some(mark)).map(|rule| rule.text).collect()
}

fn carry(state: &mut AppState) -> Status {
    state.handle(ConstructionAction::Carry);
    let attempt = state.attempt().expect("the attempt goes on");
    attempt.finding.expect("a finding")
}

#[test]
fn page_down_shows_every_slide_in_both_languages() {
    for deck in Construction::decks() {
        let [english, german] = ["en", "de"].map(|language| {
            set_language(language);
            slides(deck.key).iter().map(|slide| (slide.address(), beat(slide).caption)).collect::<Vec<_>>()
        });
        set_language("en");
        let last = at(&english.last().expect("a slide").0);
        assert_eq!(beat(&last).beat.beat().kind, BeatKind::Ending, "{}", deck.key);
        assert_eq!(english.len(), german.len());
        for ((address, caption), (german_address, german_caption)) in english.iter().zip(&german) {
            assert_eq!(address, german_address);
            assert_ne!(caption, german_caption, "{address}");
        }
    }
}

#[test]
fn every_slide_opens_from_its_address_and_has_large_type() {
    for slide in Construction::decks().flat_map(|deck| slides(deck.key)) {
        let address = slide.address();
        let opened = at(&address);
        assert_eq!(beat(&opened).caption, beat(&slide).caption, "{address}");
        assert_eq!(history(&opened).world(), history(&slide).world(), "{address}");
        let size = diagram(&opened).font_size();
        assert!(size >= 18.0, "{address}: {size}");
    }
}

#[test]
fn marks_keep_their_place_within_a_beat() {
    for deck in Construction::decks() {
        for pair in slides(deck.key).windows(2) {
            let view = beat(&pair[1]);
            let is_same_run =
                view.beat.index == beat(&pair[0]).beat.index && view.beat.beat().kind != BeatKind::Choice;
            let Diagram { landmarks: later, scrollback, .. } = diagram(&pair[1]);
            if !is_same_run || scrollback > 0 {
                continue;
            }
            for mark in diagram(&pair[0]).landmarks {
                let is_same = |other: &paxoscope::scene::diagram::Landmark| {
                    other.step == mark.step && (other.rect.centre().y - mark.rect.centre().y).abs() < 1.0
                };
                assert!(later.iter().any(is_same), "{}: step {}", pair[1].address(), mark.step);
            }
        }
    }
}

#[test]
fn repair_keeps_the_problems_first_vote_and_crash_in_place() {
    let places = [("Resend", BeatKind::Problem), ("Take over", BeatKind::Again)].map(|(stage, kind)| {
        let texts = diagram(&at_beat("meling", stage, kind)).texts;
        ["m1", "crash"].map(|wanted| texts.iter().find(|(text, _)| text == wanted).expect(wanted).1)
    });
    assert_eq!(places[0], places[1]);
}

#[test]
fn press_shows_each_cause_before_its_effect() {
    let mut state = at("#/build/marshall/6/0");
    assert!(state.new_beat_steps().is_none());
    press(&mut state, "PageDown");
    let diagram = diagram(&state);
    let entrances = Entrances::new(&diagram, &state.new_beat_steps().expect("new steps"));
    let delay = |wanted: &str| {
        let mut parts = diagram.drawing.parts.iter();
        let part = parts.find(|part| matches!(&part.shape, Shape::Text(_, _, text) if text == wanted));
        entrances.delay(part.expect(wanted).entrance?)
    };
    let delays = ["prepare 8", "accept (8, foo)", "(8, foo)", "chosen: 2 of 3", "learns foo"].map(delay);
    assert_eq!(delays[..2], [None, Some(0.0)]);
    assert!(delays.is_sorted_by(|earlier, later| earlier < later), "{delays:?}");
}

#[test]
fn first_slide_of_a_beat_plays_from_where_its_run_begins() {
    for (address, picture, start) in
        [("#/build/krishnamurthy/1/0", Picture::Stage, 0), ("#/build/marshall/6/1", Picture::Diagram, 14)]
    {
        let mut state = at(address);
        press(&mut state, "PageDown");
        let before = state.before_beat_slide().expect("new steps");
        assert_eq!((beat(&state).picture, history(&before).position()), (picture, start), "{address}");
        assert_ne!(state.transition_from(&before).phases, []);
    }
}

#[test]
fn lanes_name_roles_wishes_and_quorums() {
    let state = at("#/build/javed/1/1");
    let texts: Vec<String> = diagram(&state).texts.into_iter().map(|(text, _)| text).collect();
    let count = |wanted: &str| texts.iter().filter(|text| *text == wanted).count();
    assert_eq!(["A wants ⑧", "proposer", "acceptor", "majority", "“I lead”"].map(count), [1, 2, 3, 2, 2]);
}

#[test]
fn folded_slide_keeps_what_its_caption_tells() {
    let state = at("#/build/helwer/10/1");
    assert!(diagram(&state).scrollback > 0);
    for text in ["prepare 3", "voted (2, x)", "voted (1, y)", "(2, x)", "also chosen"] {
        assert!(has_text(&state, text), "{text}");
    }
}

#[test]
fn phone_shows_a_remark_of_every_wrong_repair_that_has_any() {
    for slide in Construction::decks().flat_map(|deck| slides(deck.key)) {
        let view = beat(&slide);
        let is_wrong_repair = marked_rules(&slide, RuleMark::Tried).len() == 1;
        let Some(note) = view.plan.whole.notes.last().filter(|_| is_wrong_repair) else { continue };
        let texts = diagram_in(Size { width: 390.0, height: 310.0 }, &slide).texts;
        assert!(texts.iter().any(|(text, _)| text == note.text), "{}", slide.address());
    }
}

#[test]
fn short_route_names_each_repair_in_place_of_its_choice() {
    let short = slides("meling/short");
    assert_eq!((short.len(), slides("meling").len()), (47, 91));
    assert_eq!(short[2].address(), "#/build/meling/short/3/0");
    assert_eq!(beat(&short[2]).title, "New rule: Add a second server");
    assert!(beat(&short[2]).repair_note.is_some_and(|note| note.contains("deterministic")));
    let link = short[2].construction_places().unfinished(&construction("meling")).expect("a place");
    assert_eq!(link.route.to_string(), short[2].address());
    assert!(short[46].construction_places().is_finished(&construction("meling")));
}

#[test]
fn inserted_beat_moves_no_address_lecture_line_or_stored_place() {
    let deck = construction("krishnamurthy");
    let title = "The problem: leaders preempt each other";
    assert_ne!(deck.numbered(3), Some(3));
    assert_eq!(beat(&at("#/build/krishnamurthy/3/1")).title, title);
    let mut state = at("#/");
    let lecture = "---
paxoscope-lecture: 1
title: T
---
##
```show
build: krishnamurthy/3
```
";
    state.handle(Transfer::Import(lecture.into()));
    state.handle(Navigation::Arrive(format!("{}/1/0", state.address().replace("lectures", "lecture"))));
    assert_eq!(beat(&state).title, title);
    let stored = |beat: usize| -> Places {
        serde_json::from_str(&format!(r#"{{"krishnamurthy":{{"beat":{beat},"slide":1}}}}"#)).expect("places")
    };
    assert_eq!(stored(3).unfinished(&deck).expect("a place").route.to_string(), "#/build/krishnamurthy/3/1");
    assert_eq!([7, 15].map(|beat| stored(beat).is_finished(&deck)), [true, false]);
}

#[test]
fn faulty_rule_is_marked_once_the_run_has_failed() {
    let mut state = at_beat("helwer", "First value", BeatKind::Problem);
    assert_eq!((beat(&state).status, marked_rules(&state, RuleMark::Faulty)), (None, vec![]));
    press(&mut state, "PageDown");
    assert_eq!(beat(&state).status, Some(Status::Bad("blocked".to_owned())));
    assert_eq!(marked_rules(&state, RuleMark::Faulty), ["vote only for the first proposal"]);
}

#[test]
fn digit_picks_a_repair_and_gives_no_other_away() {
    let mut state = at_beat("helwer", "First value", BeatKind::Choice);
    let told =
        |state: &AppState| beat(state).choices.iter().map(|choice| choice.is_right).collect::<Vec<_>>();
    assert_eq!(told(&state), [None; 3]);
    press(&mut state, "1");
    assert_eq!(told(&state), [Some(false), None, None]);
    assert_eq!(history(&state).world().setup().size(), 5);
    press(&mut state, "2");
    assert_eq!(told(&state), [Some(false), Some(true), Some(false)]);
    assert_eq!(beat(&state).status, Some(Status::Bad("old rule: blocked".to_owned())));
    assert_eq!(marked_rules(&state, RuleMark::Added), ["vote for every proposal"]);
    press(&mut state, "PageDown");
    assert_eq!(beat(&state).beat.beat().kind, BeatKind::Again);
}

#[test]
fn decks_notation_is_a_switch() {
    let mut state = at_beat("meling", "Two servers", BeatKind::Choice);
    assert_eq!([has_text(&state, "m2 was first"), has_text(&state, "σ")], [true, false]);
    state.handle(LayoutChange::ToggleTerms);
    assert_eq!([has_text(&state, "m2 was first"), has_text(&state, "σ")], [false, true]);
}

#[test]
fn place_is_remembered_across_visits() {
    let deck = construction("helwer");
    let state = at("#/build/helwer/5/1");
    let stored = serde_json::to_string(state.construction_places()).expect("JSON");
    assert_eq!(stored, r#"{"helwer":{"beat":5,"slide":1}}"#);
    let mut later = at("#/constructions");
    hear(&mut later, Work::Constructions, &stored);
    let link = later.construction_places().unfinished(&deck).expect("a place");
    assert_eq!((link.name, link.route.to_string()), ("Every value", state.address()));
    let finished = slides("helwer").pop().expect("an ending");
    assert!(finished.construction_places().is_finished(&deck));
    assert_eq!(finished.construction_places().unfinished(&deck), None);
}

#[test]
fn backup_keeps_the_later_place() {
    let mut state = at("#/build/helwer/5/1");
    state.handle(Transfer::ExportBackup(paxoscope::protocol::Map::default()));
    let file = state.requests.finished().last().expect("a download").text.clone();
    for (own, kept) in
        [("#/build/helwer/2/0", "#/build/helwer/5/1"), ("#/build/helwer/7/0", "#/build/helwer/7/0")]
    {
        let mut other = at(own);
        other.handle(Navigation::Arrive("#/".to_owned()));
        other.handle(Transfer::Import(file.clone()));
        let link = other.construction_places().unfinished(&construction("helwer")).expect("a place");
        assert_eq!(link.route.to_string(), kept);
    }
}

#[test]
fn stored_place_beyond_the_end_starts_over() {
    let stored = format!(r#"{{"helwer":{{"beat":{},"slide":7}}}}"#, usize::MAX);
    let places: Places = serde_json::from_str(&stored).expect("places");
    assert_eq!(places.unfinished(&construction("helwer")), None);
}

#[test]
fn case_leads_back_to_the_slide_that_opened_it() {
    let mut state = at_beat("helwer", "Every value", BeatKind::Choice);
    let origin = state.address();
    state.handle(Navigation::Arrive("#/lesson/attempt-2".to_owned()));
    for _ in 0..100 {
        if state.beat().is_none() {
            state.handle(Playback::Step);
        }
    }
    assert_eq!(state.address(), origin);
}

#[test]
fn beat_goes_into_a_lecture() {
    let mut state = at("#/");
    state.handle(Transfer::Import("---\npaxoscope-lecture: 1\ntitle: T\n---\n".into()));
    let outline = state.address();
    state.handle(Navigation::Arrive("#/build/helwer/2".to_owned()));
    let original = beat(&state);
    assert!(state.clips().contains(&Clip::Beat));
    state.handle(LectureAction::Add(Clip::Beat, outline.rsplit('.').next().map(str::to_owned)));
    state.handle(Navigation::Arrive(format!("{}/1/0", outline.replace("lectures", "lecture"))));
    assert_eq!((beat(&state).title, beat(&state).caption), (original.title, original.caption));
}

#[test]
fn readers_failure_is_carried_from_stage_to_stage() {
    let mut state = at_beat("helwer", "First value", BeatKind::Problem);
    let origin = state.address();
    state.handle(ConstructionAction::BreakIt);
    make(&mut state, "S1 accepts?");
    assert!(matches!(carry(&mut state), Status::Neutral(text) if text.contains("has not failed")));
    make(&mut state, "S3 accepts?; crash S2; S3>S3; S1>S1; drop S3>S1");
    assert!(
        matches!(carry(&mut state), Status::Good(text) if text.ends_with("the change “Acceptors vote for every value”."))
    );
    assert!(history(&state).world().is_down(paxoscope::protocol::NodeId(1)));
    state.handle(Navigation::Return);
    assert_eq!((state.address(), state.attempt()), (origin, None));
}

#[test]
fn blocked_run_is_acknowledged_and_survives_a_reload() {
    let mut state = at_beat("meling", "One server", BeatKind::Problem);
    let slide = state.address();
    state.handle(ConstructionAction::BreakIt);
    make(&mut state, "C1 sends");
    assert_eq!(state.attempt().expect("an attempt").finding, None);
    make(&mut state, "crash S1");
    let finding = state.attempt().expect("an attempt").finding;
    assert!(
        matches!(&finding, Some(Status::Bad(text)) if text.starts_with("You have broken")),
        "{finding:?}"
    );
    for _ in 0..2 {
        let mut reloaded = at(&slide);
        reloaded.restore_tab(&state.tab_state());
        assert_eq!(history(&reloaded).world(), history(&state).world());
        assert_eq!(reloaded.attempt().expect("an attempt").carry, state.attempt().expect("an attempt").carry);
        carry(&mut state);
    }
}

#[test]
fn five_servers_repair_the_crash_of_any_two() {
    for crashes in ["crash S1; crash S2", "crash S1; crash S3", "crash S2; crash S3"] {
        let mut state = at_beat("meling", "Reports", BeatKind::Problem);
        state.handle(ConstructionAction::BreakIt);
        make(&mut state, &format!("C1 sends; {crashes}"));
        let status = carry(&mut state);
        // A follower of this stage executes too early, which is the next problem.
        let is_repaired = match &status {
            Status::Good(text) => text.contains("Use five servers"),
            Status::Bad(text) => text.starts_with("Still fails in another order."),
            Status::Neutral(_) => false,
        };
        assert!(is_repaired, "{crashes}: {status:?}");
    }
}

#[test]
fn failure_that_the_new_rule_does_not_address_still_fails() {
    let mut state = at_beat("helwer", "First value", BeatKind::Problem);
    state.handle(ConstructionAction::BreakIt);
    make(&mut state, "crash S2; crash S3; S1 accepts?");
    assert!(matches!(carry(&mut state), Status::Bad(text) if text.ends_with("blocked.")));
}

#[test]
fn split_vote_with_accepts_in_flight_is_not_repaired() {
    let mut state = at_beat("helwer", "First value", BeatKind::Problem);
    state.handle(ConstructionAction::BreakIt);
    make(&mut state, "S1 accepts?; S3 accepts?; S1>S1; S3>S3; crash S2");
    let status = carry(&mut state);
    assert!(matches!(&status, Status::Bad(text) if text.ends_with("unsafe.")), "{status:?}");
    assert!(is_unsafe(history(&state).world()));
}

#[test]
fn duel_by_hand_is_acknowledged() {
    let slide = at_beat("helwer", "The duel", BeatKind::Problem);
    let beat = beat(&slide).beat;
    let duel = beat.beat().script.play().expect("a run").history;
    let mut state = slide.clone();
    state.handle(ConstructionAction::BreakIt);
    let mut findings = Vec::new();
    for event in duel.events() {
        state.handle(Simulation::Do(event.clone()));
        findings.push(state.attempt().expect("an attempt").finding);
    }
    assert_eq!(findings[findings.len() / 2], None);
    assert!(
        matches!(findings.last(), Some(Some(Status::Bad(text))) if text.ends_with("no progress.")),
        "{findings:?}"
    );
}

#[test]
fn run_is_carried_only_to_a_stage_that_repairs_it() {
    let offers_carry = |stage| {
        let mut state = at_beat("marshall", stage, BeatKind::Problem);
        state.handle(ConstructionAction::BreakIt);
        state.attempt().expect("an attempt").carry.is_some()
    };
    assert_eq!(["Two-phase commit", "Three-phase commit"].map(offers_carry), [true, false]);
}

#[test]
fn replica_without_clients_can_be_given_requests() {
    let mut state = at("#/build/krishnamurthy/3/0");
    state.handle(ConstructionAction::BreakIt);
    let replica = history(&state).world().setup().node_named("R1").expect("a replica");
    let mut commands = BTreeSet::new();
    for _ in 0..2 {
        let offers =
            paxoscope::scene::offers(&state.view().expect("a run"), paxoscope::scene::Target::Node(replica));
        let request =
            offers.into_iter().find(|offer| matches!(offer.event, Event::Request(..))).expect("a request");
        commands.insert(format!("{:?}", request.event));
        state.handle(Simulation::Do(request.event));
    }
    assert_eq!((commands.len(), history(&state).position()), (2, 2));
}

/// Delivers the messages in flight in an order that the seed picks. Returns whether the run is unsafe at any point.
fn goes_wrong(mut world: World, seed: usize) -> bool {
    while !is_unsafe(&world) {
        let moving: Vec<_> =
            world.in_flight().iter().filter(|packet| !packet.is_held).map(|packet| packet.id).collect();
        let Some(&id) = seed.checked_rem(moving.len()).map(|index| &moving[index]) else { return false };
        world.apply(&Event::Deliver(id)).expect("it is in flight");
    }
    true
}

fn crashes(history: &History) -> Vec<Event> {
    history.events().filter(|event| matches!(event, Event::Crash(_))).cloned().collect()
}

fn is_unsafe(world: &World) -> bool {
    let for_slots = Some(Property::SlotAgreement).filter(|property| property.applies_to(world.setup()));
    let mut judged = properties(world.setup()).iter().copied().chain(for_slots);
    judged.any(|property| property != Property::Durability && judge(property, world).is_violated())
}

/// The verdict is compared with the run that the page shows for it.
#[test]
fn verdict_on_a_random_failure_is_true_of_its_replay() {
    let mut verdicts = BTreeSet::new();
    for deck in Construction::decks().map(|deck| deck.key) {
        let construction = construction(deck);
        for stage in 0..construction.stages.len() {
            let mut start =
                at(&format!("#/build/{deck}/{}", construction.beats[construction.first_beat(stage)].number));
            start.handle(ConstructionAction::BreakIt);
            for seed in
                seeds::of(0..60).filter(|_| start.attempt().is_some_and(|attempt| attempt.carry.is_some()))
            {
                let mut state = start.clone();
                let schedule = Schedule::Random(RandomSchedule::stormy(seed));
                for event in scheduled_events(history(&start).world().setup(), &schedule, 30) {
                    state.handle(Simulation::Do(event));
                }
                let original = history(&state).clone();
                let status = carry(&mut state);
                let replay = history(&state);
                let is_unsafe = is_unsafe(replay.world());
                let case = format!("{deck}, stage {stage}, seed {seed}: {status:?}");
                match &status {
                    Status::Good(_) => {
                        assert!(
                            !goes_wrong(World::clone(replay.world()), seed.try_into().unwrap()),
                            "{case}"
                        );
                        assert_eq!(crashes(replay), crashes(&original), "{case}");
                        assert_ne!(replay.world().setup(), original.world().setup(), "{case}");
                    }
                    Status::Bad(text) => assert_eq!(text.ends_with("unsafe."), is_unsafe, "{case}"),
                    Status::Neutral(text) if text.contains("has not failed") => assert!(!is_unsafe, "{case}"),
                    Status::Neutral(text) if text.contains("too many orders") => {
                        assert!(!is_unsafe, "{case}");
                    }
                    Status::Neutral(text) => assert!(text.starts_with("Does not apply."), "{case}"),
                }
                let (Status::Good(text) | Status::Bad(text) | Status::Neutral(text)) = status;
                verdicts.extend(text.split(['.', ' ']).next().map(str::to_owned));
            }
        }
    }
    assert!(["Repaired", "Still", "This"].iter().all(|word| verdicts.contains(*word)), "{verdicts:?}");
}

#[test]
fn finished_construction_stays_finished_in_this_tab_and_in_others() {
    let deck = construction("javed");
    let mut state = at("#/build/javed/5");
    let finished = state.work(Work::Constructions);
    state.handle(Navigation::Arrive("#/build/javed".into()));
    assert!(state.construction_places().is_finished(&deck));
    let other_tab = at("#/build/javed/1").work(Work::Constructions);
    let mut next_visit = at("#/");
    hear(&mut next_visit, Work::Constructions, &Work::Constructions.merge(&other_tab, "", &finished));
    assert!(next_visit.construction_places().is_finished(&deck));
}

#[test]
fn repair_is_credited_to_the_rule_that_takes_effect() {
    let mut state = at_beat("marshall", "Two-phase commit", BeatKind::Problem);
    state.handle(ConstructionAction::BreakIt);
    make(&mut state, "C asks; C>P1; C>P2; crash C");
    assert!(matches!(carry(&mut state), Status::Good(text) if text.contains("on a timeout")));
}
