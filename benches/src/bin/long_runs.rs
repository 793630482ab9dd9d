//! Time and peak memory for playing and exporting long runs. Each run has its own process.
#![expect(clippy::disallowed_methods, reason = "a measurement reads the clock")]

use anyhow::{Context, Result, ensure};
use paxoscope::lesson;
use paxoscope::share::{Run, parse_cluster, stream_itf, write_file};
use paxoscope::sim::{History, Schedule};
use paxoscope::text::Terms;
use std::process::Command;
use std::time::Instant;
use std::{env, fs, io};

fn main() -> Result<()> {
    if let [protocol, steps, format] = &env::args().skip(1).collect::<Vec<_>>()[..] {
        return measure(protocol, steps.parse()?, format == "itf");
    }
    let files = ["multi-paxos", "pmmc", "pmmc&collect=yes"]
        .map(|protocol| ["10000", "100000"].map(|steps| [protocol, steps, "json"]));
    for arguments in files.concat().repeat(3).into_iter().chain([["multi-paxos", "10000", "itf"]]) {
        ensure!(
            Command::new(env::current_exe()?).args(arguments).status()?.success(),
            "a measurement failed"
        );
    }
    [30, 300].into_iter().try_for_each(measure_script)
}

/// Times a lesson in which all requests wait at the leader, which proposes the newest first and executes none.
fn measure_script(requests: u32) -> Result<()> {
    let mut lines = vec!["S1 prepares\ndeliver all until quiet".to_owned()];
    lines.extend((0..requests).map(|number| format!("S1 wants v{number}")));
    lines.extend((0..requests).rev().map(|number| format!("S1 proposes v{number}\ndeliver all until quiet")));
    let script = lines.join("\n");
    let source = format!(
        "---\ntitle: Queue\nprotocol: textbook-multi-paxos\n---\n## Run\nText.\n```run\n{script}\n```"
    );
    let start = Instant::now();
    lesson::run(&lesson::parse_current("queue", &source)?)?;
    println!("A script with {requests} waiting requests: {:.3} s", start.elapsed().as_secs_f64());
    Ok(())
}

fn measure(protocol: &str, steps: u32, is_trace: bool) -> Result<()> {
    let mut history =
        History::new(parse_cluster(&format!("protocol={protocol}&clients=3&requests=9999"))?.into());
    let start = Instant::now();
    for _ in 0..steps {
        history.act(&Schedule::InOrder.next(history.world()).context("the run ends early")?)?;
    }
    let run = Run::of_line(&history, Terms::Standard, None);
    if is_trace {
        stream_itf(&run, &mut io::sink())?;
    } else {
        std::hint::black_box(write_file(&run));
    }
    let seconds = start.elapsed().as_secs_f64();
    // Only Linux has this file.
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let memory = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).map_or("unknown", str::trim);
    let format = if is_trace { "ITF" } else { "run file" };
    let served = history.world().served();
    println!("{protocol}, {steps} steps, {served} commands, {format}: {seconds:.3} s, peak memory {memory}");
    Ok(())
}
