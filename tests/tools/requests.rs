//! Worker requests round-trip, and their replies match the output of the library functions.

use crate::common::runs::{line, linear_run, tree};
use paxoscope::check::spec::{Constants, TlcFile};
use paxoscope::lesson::library;
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export};
use paxoscope::protocol::synod::Config;
use paxoscope::protocol::{NodeId, Setup};
use paxoscope::scene::{Lanes, Stretch};
use paxoscope::share::{
    LinkError, Qr, Run, default_cluster, parse_packed, write_events, write_file, write_itf, write_link,
    write_packed, write_shiviz_file,
};
use paxoscope::sim::{History, MomentId, RandomSchedule, Schedule};
use paxoscope::text::Terms;
use std::rc::Rc;
use tools::{Picture, Reply, WorkerRequest, Writing, answer, parse_reply, write_reply};

/// Handles `request` and returns the reply's text or its error message.
fn ask(request: &WorkerRequest<'_>) -> Result<String, String> {
    let reply = answer(&request.write(7)).expect("an answer");
    match parse_reply(&reply) {
        Some(Reply::Done(7, text)) => Ok(text.to_owned()),
        Some(Reply::Failed(7, message)) => Err(message.to_owned()),
        other => panic!("{other:?}"),
    }
}

fn stormy_tree(seed: u64) -> Run {
    let mut history = tree(&Rc::new(default_cluster()), seed, 40);
    history.set_name(history.cursor(), "here, “é”");
    Run::of(&history, Terms::Marshall, Some(Schedule::Random(RandomSchedule::stormy(seed))))
}

#[test]
fn requests_and_replies_round_trip() {
    let wanted = |motif, form, theme| Wanted { motif, form, theme };
    let mut requests =
        vec![WorkerRequest::Code("a\nb"), WorkerRequest::Open("{\n}"), WorkerRequest::Open("")];
    let writings = [Writing::File, Writing::Itf, Writing::ShiViz, Writing::Events];
    for writing in writings.into_iter().chain(TlcFile::ALL.map(Writing::Tlc)) {
        requests.push(WorkerRequest::Write(writing, "run"));
    }
    for form in [Form::Svg, Form::Tikz, Form::TikzDocument, Form::Mermaid] {
        for motif in [Motif::Stage(3), Motif::Diagram(Stretch { from: 2, to: 11 })] {
            for theme in [Theme::Light, Theme::Dark] {
                let wanted = wanted(motif, form, theme);
                requests.push(WorkerRequest::Draw(Picture {
                    wanted,
                    lanes: "1,-0,2",
                    title: "a title",
                    run: "run",
                }));
            }
        }
    }
    for request in requests {
        assert_eq!(WorkerRequest::parse(&request.write(41)), Some((41, Some(request))));
    }
    for reply in [Reply::Ready, Reply::Done(0, ""), Reply::Done(9, "a\nb"), Reply::Failed(1, "No.")] {
        assert_eq!(parse_reply(&write_reply(reply)), Some(reply));
    }
}

#[test]
fn malformed_requests_and_replies_are_refused() {
    for request in ["", "7", "x code\ny", "code\ny", "-1 code\ny"] {
        assert_eq!(answer(request), None, "{request:?}");
    }
    let request = WorkerRequest::Code("é").write(7);
    for (end, _) in request.char_indices() {
        assert_eq!(answer(&request[..end]), None);
    }
    let reply = answer(&request.replace("Code", "Measure")).expect("a request with an id");
    assert!(matches!(parse_reply(&reply), Some(Reply::Failed(7, _))), "{reply}");
    for reply in ["", "7 done", "x done\n", "7 perhaps\n", "nothing"] {
        assert_eq!(parse_reply(reply), None, "{reply:?}");
    }
    for run in ["", "1", "1AAAA", "{}"] {
        let error = ask(&WorkerRequest::Write(Writing::File, run)).expect_err("no run");
        assert!(error.ends_with('.') && !error.contains("[problem"), "{error}");
    }
}

#[test]
fn every_run_round_trips_through_its_packed_form() {
    for seed in 0..12 {
        let run = stormy_tree(seed);
        assert_eq!(parse_packed(&write_packed(&run)), Ok(run));
    }
    for lesson in library().iter() {
        let played = paxoscope::lesson::run(lesson).expect("a valid lesson");
        let mut history = History::new(Rc::clone(&lesson.setup));
        for event in &played.events {
            history.act(event).expect("an enabled event");
        }
        let run = Run::of(&history, lesson.terms, None);
        assert_eq!(parse_packed(&write_packed(&run)), Ok(run), "{}", lesson.slug);
    }
    for key in Setup::KEYS {
        let setup = Rc::new(Setup::usual(key).expect("a default cluster"));
        let run = Run::of(&tree(&setup, 5, 30), Terms::Standard, Some(Schedule::InOrder));
        assert_eq!(parse_packed(&write_packed(&run)), Ok(run), "{key}");
    }
}

/// A browser may store a packed run for years.
#[test]
fn released_packed_run_stays_readable() {
    let run = stormy_tree(3);
    assert_eq!(write_packed(&run), PACKED);
    assert_eq!(parse_packed(PACKED), Ok(run));
    let newer = PACKED.replacen('1', "2", 1);
    assert_eq!(parse_packed(&newer), Err(LinkError::Newer));
}

const PACKED: &str = "18nah6YEWB6KdHvN8xvuoW4Ga3u44KczjO76FSt41mBPwLuFHtoDock0MrkylhBxQE5h1PFAToA";

#[test]
fn altered_packed_run_is_refused() {
    let packed = write_packed(&stormy_tree(1));
    for at in 0..packed.len() {
        let mut bytes = packed.clone().into_bytes();
        bytes[at] = if bytes[at] == b'x' { b'y' } else { b'x' };
        let altered = String::from_utf8(bytes).expect("ASCII");
        assert!(parse_packed(&altered).is_err(), "{at}");
        assert!(parse_packed(&packed[..at]).is_err(), "{at}");
    }
}

/// The checksum is valid, but the page never writes an empty name, and a file with one could not be reopened.
#[test]
fn packed_run_with_an_empty_name_is_refused() {
    let mut run = Run::of_line(&History::new(Rc::new(default_cluster())), Terms::Standard, None);
    run.names = vec![(MomentId(0), "here".to_owned())];
    assert_eq!(parse_packed(&write_packed(&run)).as_ref(), Ok(&run));
    run.names = vec![(MomentId(0), String::new())];
    assert_eq!(parse_packed(&write_packed(&run)), Err(LinkError::Damaged));
}

#[test]
fn exported_files_match_the_library_byte_for_byte() {
    for seed in 0..6 {
        let run = stormy_tree(seed);
        let packed = write_packed(&run);
        assert_eq!(ask(&WorkerRequest::Write(Writing::File, &packed)), Ok(write_file(&run)));
        let history = run.history().expect("the run replays");
        let line = Run::of_line(&history, run.terms, run.schedule.clone());
        let packed = write_packed(&line);
        for (writing, write) in [
            (Writing::Itf, write_itf as fn(&Run) -> String),
            (Writing::ShiViz, write_shiviz_file),
            (Writing::Events, write_events),
        ] {
            assert_eq!(ask(&WorkerRequest::Write(writing, &packed)), Ok(write(&line)), "{writing:?}");
        }
    }
}

/// The page sends only the current line, and the lanes as text. The picture must match one drawn from the whole tree.
#[test]
fn exported_pictures_match_the_library_byte_for_byte() {
    for seed in 0..6 {
        let mut history = tree(&Rc::new(default_cluster()), seed, 40);
        history.set_name(history.cursor(), "here");
        let setup = Rc::clone(history.world().setup());
        let mut lanes = Lanes::default();
        lanes.shift(&setup, NodeId(2), true);
        lanes.toggle(&setup, NodeId(4));
        let line = write_packed(&Run::of_line(&history, Terms::Marshall, None));
        let last = history.line().len() - 1;
        let motifs = [
            Motif::Stage(history.position()),
            Motif::Stage(last),
            Motif::Diagram(Stretch { from: 0, to: last }),
            Motif::Diagram(Stretch { from: last / 3, to: last / 2 }),
        ];
        for motif in motifs {
            for form in [Form::Svg, Form::Tikz, Form::TikzDocument, Form::Mermaid] {
                for lanes in [&Lanes::default(), &lanes] {
                    let wanted = Wanted { motif, form, theme: Theme::Dark };
                    let subject =
                        Subject { history: &history, terms: Terms::Marshall, lanes, title: "A & B" };
                    let encoded = lanes.write(&setup);
                    let picture = Picture { wanted, lanes: &encoded, title: "A & B", run: &line };
                    assert_eq!(
                        ask(&WorkerRequest::Draw(picture)),
                        Ok(export(subject, wanted)),
                        "{seed} {wanted:?}"
                    );
                }
            }
        }
    }
}

/// The text must match the output of `cargo xtask explore spec --tlc`.
#[test]
fn tlc_files_match_the_runs_cluster() {
    let setup = Setup::Synod(Config::apart(3, 5, 1));
    let run = write_packed(&Run::of(&History::new(Rc::new(setup)), Terms::Standard, None));
    let constants = Constants { acceptors: 5, values: 3, ballots: 3 };
    for file in TlcFile::ALL {
        let text = ask(&WorkerRequest::Write(Writing::Tlc(file), &run)).expect("a text");
        assert_eq!(text, file.text(&constants, false));
    }
    assert!(TlcFile::Model.text(&constants, false).contains("MCBallot == 0..2"));
}

#[test]
fn qr_code_matches_its_text_and_is_empty_if_the_text_is_too_long() {
    let text = "https://paxoscope.example/#/run/1Hmee6YOAAA";
    let code = ask(&WorkerRequest::Code(text)).expect("a code");
    assert!(Qr::of(text).is_some());
    assert_eq!(Qr::parse(&code), Qr::of(text));
    assert_eq!(ask(&WorkerRequest::Code(&"x".repeat(3000))), Ok(String::new()));
    assert_eq!(Qr::parse(""), None);
}

#[test]
fn files_traces_and_links_open_as_runs() {
    let config = default_cluster().apart().expect("a cluster with separate roles").clone();
    let run = linear_run(config, Terms::Standard, &line(&Schedule::InOrder, 14));
    let link = write_link(&run).expect("the run fits in a link");
    for text in [write_file(&run), write_itf(&run), link.clone(), format!("  https://x.example/y{link}\n")] {
        let packed = ask(&WorkerRequest::Open(&text)).expect("a run");
        assert_eq!(parse_packed(&packed).as_ref(), Ok(&run));
    }
    for (text, expected) in [
        ("", "not valid JSON"),
        ("{}", "not a Paxoscope run"),
        ("{\"paxoscope\": 99}", "newer"),
        ("#/run/1AAAAAAAA", "incomplete or corrupted"),
        ("{\"states\": [{}]}", "cluster"),
    ] {
        let found = ask(&WorkerRequest::Open(text)).expect_err("no run");
        assert!(found.contains(expected), "{text}: {found}");
    }
}
