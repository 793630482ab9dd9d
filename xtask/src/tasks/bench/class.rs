//! Runs a lecture against the relay, with a thread and a connection for each phone.
#![expect(clippy::disallowed_methods, reason = "a benchmark reads the clock")]

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, Sender};
use std::time::{Duration, Instant};
use ureq::Agent;

const PHONES: usize = 1_000;
const QUESTIONS: usize = 5;
const OPTIONS: usize = 4;
const PATIENCE: Duration = Duration::from_secs(30);

pub fn measure(program: &Path) -> Result<()> {
    rlimit::increase_nofile_limit(4 * PHONES as u64)?;
    let mut command = Command::new(program);
    command.args(["serve", "--class", "--no-open", "--host=127.0.0.1", "--port=0"]);
    let mut relay = command.stdout(Stdio::piped()).spawn()?;
    let mut lines = BufReader::new(relay.stdout.take().context("no output")?).lines().map_while(Result::ok);
    let link = lines.find(|line| line.contains("lecture#")).context("no lecturer's link");
    let result = link.and_then(|link| {
        let (site, key) =
            link.rsplit(' ').next().and_then(|url| url.split_once("lecture#")).context("no key")?;
        lecture(site, key)
    });
    println!("Peak memory of the server: {}", super::peak_memory(&relay).as_deref().unwrap_or("unknown"));
    relay.kill()?;
    relay.wait()?;
    result
}

fn agent() -> Agent {
    Agent::config_builder().proxy(None).input_buffer_size(8_192).output_buffer_size(8_192).build().into()
}

fn post(agent: &Agent, url: &str, body: &Value) -> Result<Value> {
    let text = agent
        .post(url)
        .content_type("application/json")
        .send(body.to_string())?
        .body_mut()
        .read_to_string()?;
    Ok(if text.is_empty() { Value::Null } else { serde_json::from_str(&text)? })
}

fn lecture(site: &str, key: &str) -> Result<()> {
    let agent = agent();
    let url = format!("{site}relay/lecture");
    let update = |revision: usize, poll: &Value| {
        post(&agent, &url, &json!({"key": key, "revision": revision, "poll": poll}))
    };
    let code = update(1, &Value::Null)?["code"].as_str().context("no room code")?.to_owned();
    let (sender, reports) = mpsc::channel();
    for index in 0..PHONES {
        let room = format!("{site}relay/rooms/{code}");
        let sender = sender.clone();
        std::thread::spawn(move || {
            phone(&room, index, &sender).map_err(|error| sender.send(Err(error)).ok())
        });
    }
    let last_arrival = || -> Result<Instant> {
        let arrivals: Result<Vec<Instant>> = (0..PHONES).map(|_| reports.recv_timeout(PATIENCE)?).collect();
        arrivals?.into_iter().max().context("no phones")
    };
    last_arrival()?;
    for id in 1..=QUESTIONS {
        let mut poll = json!({"id": id, "round": 1, "text": "?".repeat(200), "options": vec!["x".repeat(80); OPTIONS], "phase": "open"});
        let start = Instant::now();
        update(2 * id, &poll)?;
        let shown = last_arrival()? - start;
        let voted = start.elapsed();
        poll["phase"] = json!("closed");
        let tally = update(2 * id + 1, &poll)?;
        let ballots = tally["ballots"].as_object().context("no ballots")?;
        let counts: Vec<usize> =
            (0..OPTIONS).map(|option| ballots.values().filter(|choice| **choice == option).count()).collect();
        println!(
            "Question {id}: on all {PHONES} phones after {shown:.0?}, all votes in after {voted:.0?}, counts {counts:?}"
        );
        ensure!(counts == [0, 100, 300, 600], "votes were lost");
        last_arrival()?;
    }
    Ok(())
}

/// Follows the room, and reports when each revision arrived. It answers a question at once, and then changes its answer.
fn phone(room: &str, index: usize, reports: &Sender<Result<Instant>>) -> Result<()> {
    let agent = agent();
    let voter = format!("{index:032x}");
    let mut seen = Value::Null;
    while seen != 2 * QUESTIONS + 1 {
        let view = post(&agent, &format!("{room}/wait"), &json!({"voter": voter, "seen": seen}))?;
        let arrival = Instant::now();
        if view["poll"]["phase"] == "open" {
            for choice in [0, [1, 2, 2, 2, 3, 3, 3, 3, 3, 3][index % 10]] {
                post(
                    &agent,
                    &format!("{room}/vote"),
                    &json!({"voter": voter, "poll": view["poll"]["id"], "choice": choice}),
                )?;
            }
        }
        if std::mem::replace(&mut seen, view["revision"].clone()) != seen {
            reports.send(Ok(arrival))?;
        }
    }
    Ok(())
}
