//! Links and files that contain a student's code.

use crate::common::cases::case;
use crate::common::lab::{cluster, edited};
use crate::common::runs::tree;
use paxoscope::protocol::script::LabStage;
use paxoscope::share::{
    LINK_MAX, LinkError, Run, RunError, parse_file, parse_link, parse_packed, write_file, write_itf,
    write_link, write_packed,
};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::Terms;
use tools::read_run;

fn in_order(source: &str, stage: LabStage, steps: usize) -> Run {
    let mut history = History::new(cluster(source, stage).into());
    for _ in 0..steps {
        history.act(&Schedule::InOrder.next(history.world()).unwrap()).unwrap();
    }
    Run::of_line(&history, Terms::Standard, None)
}

#[test]
fn code_and_run_survive_every_format() {
    for (stage, seed) in LabStage::all().zip(1..) {
        let source = format!("// 100% „ü“ & <b> \\ \" =\n{}\n\n", stage.solution());
        let history = tree(&cluster(&source, stage).into(), seed, 60);
        let (all, line) =
            (Run::of(&history, Terms::Standard, None), Run::of_line(&history, Terms::Standard, None));
        assert_eq!(parse_file(&write_file(&all)).as_ref(), Ok(&all));
        assert_eq!(parse_packed(&write_packed(&all)).as_ref(), Ok(&all));
        let address = write_link(&line).unwrap();
        assert!(address.len() < LINK_MAX / 2);
        assert_eq!(parse_link(&address).as_ref(), Ok(&line));
        let trace = write_itf(&line);
        assert!(trace.contains("disk.promised"));
        crate::common::readers::check(&trace);
        assert_eq!(read_run(&trace).ok().map(|run| (run.setup, run.events)), Some((line.setup, line.events)));
    }
}

#[test]
fn link_with_much_code_may_exceed_the_usual_length() {
    let comments: Vec<String> =
        (0..500_u64).map(|line| format!("// {}\n", line.pow(7) % 1_000_000_007)).collect();
    let run = in_order(&(comments.concat() + &LabStage::Whole.solution()), LabStage::Whole, 13);
    let link = write_link(&run).unwrap();
    assert!(link.len() > LINK_MAX);
    assert_eq!(parse_link(&link), Ok(run));
}

#[test]
fn link_whose_code_works_hard_in_every_step_is_refused() {
    for (work, steps) in
        [("for i in 0..2000 {}", 1000), ("let a = []; a.pad(450, #{}); for i in 0..300 { let b = a; }", 100)]
    {
        let source = edited(&[
            ("if ballot > this.disk.promised {", &format!("{work} this.disk.voted += 1; if true {{")),
            ("if ballot != this.ballot || from in this.promises", "send(from, prepare(ballot)); if true"),
        ]);
        let link = write_link(&in_order(&source, LabStage::Whole, steps)).unwrap();
        assert!(matches!(parse_link(&link), Err(LinkError::Run(RunError::TooLarge(_)))), "{work}");
    }
}

/// The stage's supplied handlers are part of what this link means.
#[test]
fn stored_link_keeps_its_meaning() {
    let history = parse_link(case("lab/two-chosen.link").trim()).unwrap().history().unwrap();
    let end = &history.moment(*history.line().last().unwrap()).world;
    assert_eq!(end.setup().script().unwrap().program().stage(), LabStage::Accept);
    assert_eq!(end.ledger().chosen_values().len(), 2);
}
