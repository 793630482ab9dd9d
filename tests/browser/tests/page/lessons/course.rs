//! The home page, the Learn Paxos course and "Play a role".

use anyhow::{Result, ensure};
use paxoscope::lesson::{Judgement, PracticeRole, exercise};

use crate::support::{PHONE, first_visit};
use crate::views::overview::{LAPTOP, press, wait_for_text};

#[tokio::test]
async fn home_fits_two_screens_and_its_duel_can_be_ended() -> Result<()> {
    first_visit("#/", async |page| {
        page.resize(LAPTOP).await?;
        ensure!(page.holds("document.querySelector('main').scrollHeight <= 2 * innerHeight").await?);
        press(page, ".duel > p > .solid").await?;
        wait_for_text(page, ".duel > p", "Ballot 3").await?;
        press(page, ".duel > p > .line").await?;
        wait_for_text(page, ".duel > p", "gets foo chosen").await
    })
    .await
}

#[tokio::test]
async fn course_runs_to_the_end_on_a_phone() -> Result<()> {
    first_visit("#/", async |page| {
        page.resize(PHONE).await?;
        press(page, ".hero .starts .solid").await?;
        page.wait_for(".narration").await?;
        for _ in 0..400 {
            ensure!(page.holds("document.documentElement.scrollWidth <= innerWidth").await?);
            if page.holds("!document.querySelector('.narration')").await? {
                break;
            }
            page.press("ArrowRight").await?;
        }
        wait_for_text(page, "main table", "AppendEntries").await?;
        press(page, "main a[href='#/learn']").await?;
        wait_for_text(page, ".path", "10 of 10 finished").await?;
        page.check_light_and_dark("the course").await
    })
    .await
}

#[tokio::test]
async fn unsafe_answer_plays_its_counterexample() -> Result<()> {
    let (seed, question, answer) = (1..20)
        .find_map(|seed| {
            let exercise = exercise(PracticeRole::Proposer, seed);
            Some((
                seed,
                exercise.question,
                exercise.answers.iter().position(|it| it.judgement == Judgement::Unsafe)? + 1,
            ))
        })
        .unwrap();
    first_visit(&format!("#/practice/proposer/{seed}"), async |page| {
        wait_for_text(page, ".quiz", &question).await?;
        press(page, &format!(".quiz button:nth-of-type({answer})")).await?;
        wait_for_text(page, ".feedback", "Unsafe").await?;
        page.wait_until("!document.querySelector('.replay-step button')").await?;
        page.wait_for(".replay-step [data-holds=false]").await?;
        page.check_light_and_dark("an exercise").await?;
        press(page, ".exercise .solid").await?;
        page.wait_until("!document.querySelector('.feedback p')").await
    })
    .await
}

#[tokio::test]
async fn back_button_returns_to_the_challenge_list() -> Result<()> {
    first_visit("#/challenges", async |page| {
        press(page, ".tile").await?;
        page.wait_for(".task").await?;
        page.client.back().await?;
        wait_for_text(page, "main h1", "Challenges").await?;
        page.check_light_and_dark("the challenges").await
    })
    .await
}
