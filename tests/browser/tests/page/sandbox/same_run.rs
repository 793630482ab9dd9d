//! Checks that a seed gives the same run natively and in the browser, by comparing the status text at each step.

use anyhow::Result;
use paxoscope::scene::{View, description};
use paxoscope::share::default_cluster;
use paxoscope::sim::{History, RandomSchedule};
use paxoscope::text::Terms;
use paxoscope_browser::{PageServer, Session};
use std::rc::Rc;

const SEED: u64 = 4711;
const STEPS: usize = 120;

/// Returns the status text for each step of the run, computed natively.
fn sentences() -> Vec<String> {
    let mut history = History::new(Rc::new(default_cluster()));
    let schedule = RandomSchedule::stormy(SEED);
    let mut sentences = Vec::new();
    while sentences.len() < STEPS {
        let Some(event) = schedule.next(history.world()) else { break };
        history.act(&event).expect("the scheduler picks an enabled event");
        sentences.push(description(&View::of(&history, Terms::Standard)));
    }
    sentences
}

/// Returns a script that sets a form field and dispatches its change event.
fn set(selector: &str, value: &str) -> String {
    format!(
        "(() => {{ const field = document.querySelector('{selector}'); field.value = '{value}'; \
         field.dispatchEvent(new Event('change', {{ bubbles: true }})); return true; }})()"
    )
}

#[tokio::test]
async fn seed_gives_the_same_run_natively_and_in_the_browser() -> Result<()> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.prefer_details(&server).await?;
    session.open(&server.url("/#/sandbox")).await?;
    session.evaluate(&set(".schedule select", "stormy")).await?;
    session.wait_for(".schedule input[inputmode=numeric]").await?;
    session.evaluate(&set(".schedule input[inputmode=numeric]", &SEED.to_string())).await?;
    session.settle().await?;
    let expected = sentences();
    assert!(expected.len() > 60, "the run is too short for a meaningful comparison");
    for (index, sentence) in expected.iter().enumerate() {
        session.press("ArrowRight").await?;
        session.settle().await?;
        let status = session.evaluate("document.querySelector('body > p[role=status]').textContent").await?;
        assert_eq!(status.as_str(), Some(sentence.as_str()), "step {}", index + 1);
    }
    Ok(())
}
