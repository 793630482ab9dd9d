//! The time to export a log's diagram, which should grow in proportion to the run.
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use anyhow::{Context, Result};
use paxoscope::picture::{Form, Motif, Subject, Theme, Wanted, export};
use paxoscope::scene::{Lanes, Stretch};
use paxoscope::share::parse_cluster;
use paxoscope::sim::{History, Schedule};
use paxoscope::text::Terms;
use std::time::Instant;

const STEPS: [u32; 2] = [2_000, 20_000];

fn main() -> Result<()> {
    for protocol in ["multi-paxos", "textbook-multi-paxos", "pmmc", "raft"] {
        let runs = [run(protocol, STEPS[0])?, run(protocol, STEPS[1])?];
        for form in [Form::Svg, Form::Tikz, Form::Mermaid] {
            let [short, long] = runs.each_ref().map(|run| seconds(run, form));
            println!("{protocol}, {form:?}: {short:.3} s and {long:.3} s, {:.0} times as long", long / short);
        }
    }
    Ok(())
}

fn run(protocol: &str, steps: u32) -> Result<History> {
    let mut history =
        History::new(parse_cluster(&format!("protocol={protocol}&clients=3&requests=9999"))?.into());
    for _ in 0..steps {
        history.act(&Schedule::InOrder.next(history.world()).context("the run ends early")?)?;
    }
    Ok(history)
}

/// The best of three, so that other load on the machine does not count.
fn seconds(history: &History, form: Form) -> f64 {
    let subject = Subject { history, terms: Terms::Standard, lanes: &Lanes::default(), title: "" };
    let wanted = Wanted { motif: Motif::Diagram(Stretch::all(history)), form, theme: Theme::Light };
    let once = |_| {
        let start = Instant::now();
        std::hint::black_box(export(subject, wanted));
        start.elapsed().as_secs_f64()
    };
    (0..3).map(once).fold(f64::MAX, f64::min)
}
