//! Every protocol supports playback, links, files, traces, diagrams and pictures.

use app::Route;
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export};
use paxoscope::protocol::{NodeId, Setup, Value};
use paxoscope::scene::{Lanes, Stretch, View, description, safety};
use paxoscope::share::{
    Run, parse_cluster, parse_file, parse_itf, parse_link, write_events, write_file, write_itf, write_link,
    write_shiviz,
};
use paxoscope::sim::{Causality, Event, History, Schedule};
use paxoscope::text::{self, Terms};
use std::rc::Rc;

/// Returns every protocol's default cluster, and two variants.
fn setups() -> Vec<Setup> {
    let usual = |key: &str| Setup::usual(key).expect("a known protocol");
    let mut setups: Vec<Setup> = Setup::KEYS.into_iter().map(usual).collect();
    for (key, name, value) in [("election", "drives", "paxos"), ("bank", "order", "arrival")] {
        let mut setup = usual(key);
        setup.cluster_mut().set(name, value).expect("a setting");
        setups.push(setup);
    }
    setups
}

/// Plays a random run with faults and a few requests, without branches.
fn random_run(setup: &Setup, seed: u64, events: usize) -> History {
    let mut history = History::new(Rc::new(setup.clone()));
    let schedule = Schedule::Random(paxoscope::sim::RandomSchedule {
        cut: 20,
        mend: 60,
        ..paxoscope::sim::RandomSchedule::stormy(seed)
    });
    let commands = ["Withdraw $80", "Deposit $50", "Withdraw $40", "nothing at all"];
    for (index, command) in commands.into_iter().enumerate() {
        let node = NodeId(u8::try_from(index % setup.size()).expect("the value fits"));
        // Nodes that take no requests reject the event.
        let _refused = history.act(&Event::Request(node, Value::new(command)));
    }
    while history.position() < events
        && let Some(event) = schedule.next(history.world())
    {
        history.act(&event).expect("scheduled events are enabled");
    }
    history
}

#[test]
fn links_and_files_round_trip_every_protocol() {
    for setup in setups() {
        for seed in 0..8 {
            let run = Run::of_line(&random_run(&setup, seed, 60), Terms::Helwer, None);
            let link = write_link(&run).expect("short enough");
            assert_eq!(parse_link(&link).as_ref(), Ok(&run), "{}", setup.key());
            assert_eq!(parse_file(&write_file(&run)).as_ref(), Ok(&run), "{}", setup.key());
        }
    }
}

#[test]
fn traces_support_every_protocol() {
    for setup in setups() {
        let run = Run::of_line(&random_run(&setup, 3, 40), Terms::Standard, None);
        let trace = write_itf(&run);
        assert_eq!(parse_itf(&trace).as_ref(), Ok(&run), "{}", setup.key());
        crate::common::readers::check(&trace);
        assert_eq!(parse_file(&write_events(&run)).as_ref(), Ok(&run), "{}", setup.key());
        let log = write_shiviz(&run);
        let lines: Vec<&str> = log.lines().collect();
        assert!(!lines.is_empty() && lines.len().is_multiple_of(2), "{}", setup.key());
        for pair in lines.chunks(2) {
            let (host, clock) = pair[0].split_once(' ').expect("a host, a space, a clock");
            let clock: serde_json::Value = serde_json::from_str(clock).expect("a clock is JSON");
            assert!(clock[host].is_u64() && !pair[1].is_empty(), "{}: {pair:?}", setup.key());
        }
    }
}

#[test]
fn every_step_has_complete_narration() {
    for setup in setups() {
        for seed in 0..4 {
            let mut history = random_run(&setup, seed, 80);
            for position in 0..history.line().len() {
                history.seek(position);
                for (_, terms) in Terms::ALL {
                    let view = View::of(&history, terms);
                    let narration = [description(&view), format!("{:?}", safety(&view))].join(" ");
                    assert!(!narration.contains("{ $") && !narration.contains("[rule"), "{narration}");
                }
            }
        }
    }
}

/// Messages sent before the first event are in flight from the start of a diagram.
#[test]
fn diagrams_include_messages_sent_at_the_start() {
    let setup = Setup::usual("election").expect("a known protocol");
    let world = paxoscope::sim::World::new(Rc::new(setup));
    assert_eq!(world.in_flight().iter().filter(|packet| packet.sent_at == 0).count(), 20);
    assert!(text::has("kind-heartbeat"));
}

#[test]
fn pictures_and_vector_clocks_support_every_protocol() {
    for setup in setups() {
        let history = random_run(&setup, 7, 60);
        let subject =
            Subject { history: &history, terms: Terms::Helwer, lanes: &Lanes::default(), title: "" };
        let all = Stretch::all(&history);
        for motif in [Motif::Stage(history.position()), Motif::Diagram(all)] {
            for form in [Form::Svg, Form::Tikz, Form::Mermaid] {
                let picture = export(subject, Wanted { motif, form, theme: Theme::Light });
                assert!(picture.len() > 100, "{}", setup.key());
            }
        }
        let causality = Causality::at(&history);
        for node in setup.nodes() {
            let past = causality.knows(node);
            assert_eq!(past.len(), setup.size());
        }
    }
}

/// Random runs with faults and fast timers send every kind of message that the protocol has.
#[test]
fn declared_message_kinds_match_those_sent() {
    let mut setups = setups();
    let others = [
        "protocol=attempt-4-continued&rejections=silent",
        "proposers=foo:1,bar:2&acceptors=3&learners=1&rejections=answered&learning=proposer",
        "protocol=pmmc&collect=yes&office=ping",
    ];
    setups.extend(others.map(|query| parse_cluster(query).expect(query)));
    for setup in setups {
        let kinds = setup.cluster().kinds();
        let mut unseen = kinds.clone();
        for seed in 0..60 {
            let patience = 5 + 20 * u32::try_from(seed % 3).expect("the value fits");
            let schedule =
                paxoscope::sim::RandomSchedule { patience, ..paxoscope::sim::RandomSchedule::stormy(seed) };
            let mut world = paxoscope::sim::World::new(Rc::new(setup.clone()));
            let _refused = world.apply(&Event::Request(NodeId(1), Value::new("Withdraw $80")));
            for _ in 0..200 {
                let Some(event) = Schedule::Random(schedule.clone()).next(&world) else { break };
                let step = world.apply(&event).expect("scheduled events are enabled");
                for packet in &step.sent {
                    let kind = packet.message.kind();
                    assert!(kinds.contains(&kind), "{}: {kind:?}", setup.key());
                    unseen.retain(|other| *other != kind);
                }
            }
            if unseen.is_empty() {
                break;
            }
        }
        assert!(unseen.is_empty(), "{}: never sent {unseen:?}", setup.key());
    }
}

#[test]
fn errors_implement_std_error_and_name_their_cause() {
    use paxoscope::{check, protocol, sim};
    let errors: [(Box<dyn std::error::Error>, &str); 4] = [
        (sim::NotEnabled::NodeIsDown.into(), "down"),
        (protocol::ConfigError::Acceptors(12).into(), "12"),
        (check::Bounds::parse("crashes=many").unwrap_err().into(), "many"),
        ("#/nowhere".parse::<Route>().unwrap_err().into(), "nowhere"),
    ];
    for (error, cause) in errors {
        assert!(error.to_string().contains(cause), "{error}");
    }
}
