//! `simulate`: plays many timed runs, and reports how long they take to a decision or a new leader.

use crate::arguments::{Export, Simulate};
use crate::export::load_run;
use crate::files;
use crate::outputs::{self, Output};
use anstream::println;
use anyhow::{Context, Result, anyhow, ensure};
use paxoscope::picture::{Theme, export_chart};
use paxoscope::protocol::Setup;
use paxoscope::scene::measurement::{Row, conditions, question, remarks, rows};
use paxoscope::share::{parse_measurement, timing_error_words};
use paxoscope::sim::{Distribution, Ending, Measurement, Outcome, ShortLease, Time, Timing, TimingKey};
use paxoscope::text::say;
use std::io::{self, Write};
use std::path::Path;

pub fn run(options: &Simulate) -> Result<()> {
    let measurement = configure(&load(&options.source)?, options)?;
    let outputs: Vec<&Path> = [&options.csv, &options.svg].into_iter().flatten().map(AsRef::as_ref).collect();
    let files: Vec<_> = outputs.iter().map(|file| Output::Generated(file)).collect();
    outputs::check(&files, &[options.source.as_ref()])?;
    if let Some(short) = measurement.timings.iter().find_map(|timing| timing.short_lease(measurement.setup()))
    {
        eprintln!("warning: {}", say(ShortLease::KEY, &short.arguments()));
    }
    let mut results = vec![Distribution::default(); measurement.timings.len()];
    match &options.csv {
        Some(file) => {
            files::stream(file, |out| play_into_csv(&measurement, options.runs, &mut results, out))?;
        }
        None => (0..options.runs).for_each(|_| drop(measurement.add_runs(&mut results))),
    }
    if let Some(file) = &options.svg {
        files::write(file, &export_chart(&measurement, &results, Theme::Light))?;
    }
    if !outputs.contains(&Path::new("-")) {
        let runs = if options.runs == 1 { "run" } else { "runs" };
        println!("{} ({} {runs} of each setting)\n", question(&measurement), options.runs);
        print_table(&rows(&measurement, &results));
        println!("\n{}", conditions(&measurement));
        for remark in remarks(&measurement, &results) {
            println!("{remark}");
        }
    }
    Ok(())
}

fn load(source: &str) -> Result<Measurement> {
    if let Some((_, address)) = source.split_once("#/simulate/") {
        let code = address.split(['/', '?']).next().unwrap_or_default();
        return parse_measurement(code).context("cannot read the measurement's address");
    }
    if let Some(example) = Measurement::named(source) {
        return Ok(example);
    }
    let is_protocol = Setup::KEYS.into_iter().any(|key| key == source);
    let is_run = source.contains([':', '#']) || Path::new(source).exists();
    let examples = Measurement::names().collect::<Vec<_>>().join(", ");
    ensure!(is_protocol || is_run, "`{source}` is not an example ({examples}), a protocol, a file or a link");
    let source = if is_protocol { format!("sandbox:protocol={source}") } else { source.to_owned() };
    let history = load_run(&source, &Export { steps: Some(0), ..Export::default() })?.history;
    let (measurement, omitted) = Measurement::with_omissions(&history).with_context(|| {
        let key = history.world().setup().key();
        format!("`{key}` cannot be timed; only synod, textbook-multi-paxos and raft can")
    })?;
    if omitted > 0 {
        eprintln!(
            "note: the runs leave out the source's moves after its clock started; see --crashes and --starts"
        );
    }
    Ok(measurement)
}

/// Applies the options. Each `--compare` changes the source's first timing, and the other options change all.
fn configure(measurement: &Measurement, options: &Simulate) -> Result<Measurement> {
    let setup = measurement.setup();
    let shared = [
        (TimingKey::Delays, &options.delays),
        (TimingKey::Timeouts, &options.timeouts),
        (TimingKey::Heartbeat, &options.heartbeat),
        (TimingKey::Lease, &options.lease),
        (TimingKey::Loss, &options.loss),
        (TimingKey::Retry, &options.retry),
        (TimingKey::Backoff, &options.backoff),
        (TimingKey::Starts, &options.starts),
        (TimingKey::Crashes, &options.crashes),
        (TimingKey::Seed, &options.seed),
    ];
    let mut timings = measurement.timings.clone();
    for timing in &mut timings {
        for (key, value) in shared.iter().filter_map(|(key, value)| Some((*key, value.as_ref()?))) {
            timing
                .set(setup, key, value)
                .map_err(|error| anyhow!("--{}: {}", key.name(), timing_error_words(&error)))?;
        }
    }
    if !options.compare.is_empty() {
        let variant = |settings: &String| {
            timings[0]
                .changed(setup, settings)
                .map_err(|error| anyhow!("--compare: {}", timing_error_words(&error)))
        };
        timings = options.compare.iter().map(variant).collect::<Result<Vec<Timing>>>()?;
    }
    timings.dedup();
    let too_many = || format!("at most {} settings can be compared", Measurement::TIMINGS_MAX);
    let mut measurement = measurement.with_timings(timings).with_context(too_many)?;
    if let Some(limit) = &options.limit {
        let limit = Time::parse_duration(limit)
            .map_err(|error| anyhow!("--limit: {}", timing_error_words(&error)))?;
        measurement.limit = Some(limit);
    }
    Ok(measurement)
}

/// Writes a line for each run as it ends. An unfinished run has no time, and one with nothing to measure is neither finished nor unfinished.
fn play_into_csv(
    measurement: &Measurement,
    runs: u32,
    results: &mut [Distribution],
    out: &mut dyn Write,
) -> io::Result<()> {
    let labels: Vec<String> = rows(measurement, &[]).into_iter().map(|row| row.label).collect();
    let mut csv = csv::Writer::from_writer(out);
    csv.write_record(["setting", "seed", "finished", "time_ms", "messages"])?;
    for _ in 0..runs {
        for (label, Outcome { seed, time, ending, messages, .. }) in
            labels.iter().zip(measurement.add_runs(results))
        {
            let finished =
                if ending == Ending::NothingToMeasure { String::new() } else { time.is_some().to_string() };
            let time = time.map_or_default(|time| time.to_string());
            csv.write_record([label, &seed.to_string(), &finished, &time, &messages.to_string()])?;
        }
    }
    csv.flush()
}

fn print_table(rows: &[Row]) {
    let titles = Row::titles();
    let header = titles.each_ref().map(String::as_str);
    let lines: Vec<[&str; 7]> = [header].into_iter().chain(rows.iter().map(Row::cells)).collect();
    let width = |column: usize| lines.iter().map(|line| line[column].chars().count()).max().unwrap_or(0);
    for line in &lines {
        let figures = (1..line.len()).map(|column| format!("{:>1$}", line[column], width(column)));
        println!("{:2$}  {}", line[0], figures.collect::<Vec<_>>().join("  "), width(0));
    }
}
