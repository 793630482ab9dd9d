//! The Learn Paxos course and "Play a role".

use anyhow::{Result, ensure};
use paxoscope::lesson::{BlindBallot, Judgement, PracticeAnswer, PracticeRole};

use crate::support::{PHONE, first_visit};
use crate::views::overview::{LAPTOP, press, wait_for_text};

#[tokio::test]
#[ignore = "steps through every lesson; run it with `cargo xtask test --full`"]
async fn skipping_through_the_course_on_a_phone_finishes_nothing() -> Result<()> {
    const STATE: &str = "[
        document.documentElement.scrollWidth <= innerWidth,
        !document.querySelector('.narration'),
        /your (answer|move)/.test(document.querySelector('.next-step')?.textContent),
    ]";
    first_visit("#/learn", async |page| {
        page.resize(PHONE).await?;
        press(page, ".path .starts a[href*=course]").await?;
        page.wait_for(".narration").await?;
        for _ in 0..900 {
            let [fits, is_over, is_asked]: [bool; 3] = serde_json::from_value(page.evaluate(STATE).await?)?;
            ensure!(fits, "the page is wider than the phone");
            if is_over {
                break;
            }
            page.key(if is_asked { "0" } else { "ArrowRight" }).await?;
        }
        wait_for_text(page, "main h1", "Final test").await?;
        page.goto_route("#/learn").await?;
        wait_for_text(page, ".path", "0 of 24 finished").await?;
        page.check_light_and_dark("the course").await?;
        page.click("button", "Retry the 107 you missed").await?;
        wait_for_text(page, ".narration", "Review:").await
    })
    .await
}

#[tokio::test]
async fn task_is_solved_on_the_stage_and_its_score_survives_a_reload() -> Result<()> {
    first_visit("#/lesson/course-phases/10", async |page| {
        page.resize(LAPTOP).await?;
        page.click("button", "Hint").await?;
        page.wait_until(
            "document.querySelector('.task-hint')?.checkVisibility({ visibilityProperty: true })",
        )
        .await?;
        page.check_light_and_dark("a task").await?;
        page.click("button", "P₁: Deliver all").await?;
        wait_for_text(page, ".task-card", "Not this way.").await?;
        page.click("button", "Try again").await?;
        page.click("button", "P₂: Prepare 2").await?;
        wait_for_text(page, r#"[aria-label="Rounds in flight"]"#, "prepare 2").await?;
        page.click("button", "P₂: Deliver all").await?;
        wait_for_text(page, ".task-card", "Solved.").await?;
        page.goto_route("#/learn").await?;
        page.wait_until("localStorage.getItem('paxoscope.scores.1@/')?.includes('passed')").await?;
        page.reload().await?;
        wait_for_text(page, ".path", "Score: 1 of").await
    })
    .await
}

#[tokio::test]
async fn arrow_key_asks_before_it_skips_a_question() -> Result<()> {
    first_visit("#/lesson/course-problem/9", async |page| {
        for _ in 0..4 {
            page.key("ArrowRight").await?;
        }
        wait_for_text(page, ".notice", "Choose an answer first").await?;
        let has_miss = "!!localStorage.getItem('paxoscope.scores.1@/')?.includes('missed')";
        ensure!(!page.holds(has_miss).await?);
        page.check_light_and_dark("the reminder").await?;
        page.click("button", "Skip it").await?;
        page.wait_until(has_miss).await
    })
    .await
}

#[tokio::test]
async fn task_is_solved_across_a_reload() -> Result<()> {
    first_visit("#/lesson/course-phases/10", async |page| {
        page.resize(LAPTOP).await?;
        page.click("button", "P₂: Prepare 2").await?;
        page.wait_until("location.hash.endsWith('/11')").await?;
        page.reload().await?;
        page.click("button", "P₂: Deliver all").await?;
        wait_for_text(page, ".task-card", "Solved.").await
    })
    .await
}

#[tokio::test]
async fn final_test_is_marked_and_links_to_lessons() -> Result<()> {
    first_visit("#/learn/test/1", async |page| {
        page.wait_for(".exam fieldset").await?;
        let right = app::exam(1)[0].correct + 1;
        press(page, &format!(".exam li:first-child label:nth-of-type({right})")).await?;
        page.click("button", "Finish the test").await?;
        wait_for_text(page, ".hand-in-warning", "12 problems have no answer").await?;
        page.click("button", "Finish anyway").await?;
        wait_for_text(page, ".exam-result", "You got 1 of 13 right.").await?;
        page.check_light_and_dark("a marked test").await?;
        press(page, ".exam-result li a").await?;
        page.wait_for(".narration").await?;
        page.in_menu("button", "The rules of Paxos").await?;
        wait_for_text(page, ".rule-card", "raise your promised ballot").await?;
        page.check_light_and_dark("the rules").await
    })
    .await
}

#[tokio::test]
async fn unsafe_answer_plays_its_counterexample() -> Result<()> {
    let is_unsafe = |answer: &PracticeAnswer| answer.judgement == Judgement::Unsafe;
    let (seed, turns) = (1..20)
        .find_map(|seed| {
            let ballot = BlindBallot::new(PracticeRole::Proposer, seed);
            let turns: Vec<_> = (0..ballot.turn_count()).map(|index| ballot.turn(index)).collect();
            let last = turns.iter().position(|turn| turn.answers.iter().any(is_unsafe))?;
            Some((seed, turns[..=last].to_vec()))
        })
        .unwrap();
    first_visit(&format!("#/practice/proposer/{seed}"), async |page| {
        for turn in &turns {
            wait_for_text(page, ".quiz", &turn.question).await?;
            page.wait_for(".card[data-exposure=unknown]").await?;
            let answer = turn.answers.iter().position(is_unsafe).unwrap_or_else(|| turn.correct());
            press(page, &format!(".quiz button:nth-of-type({})", answer + 1)).await?;
        }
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
        press(page, "#challenges a").await?;
        page.wait_for(".challenge").await?;
        page.client.back().await?;
        wait_for_text(page, "main h1", "Starting points").await?;
        page.check_light_and_dark("the challenges").await
    })
    .await
}
