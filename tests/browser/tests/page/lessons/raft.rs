//! Raft in the page: playback, the comparison with Multi-Paxos, and questions about logs.

use anyhow::{Result, ensure};

use crate::support::first_visit;
use crate::views::overview::wait_for_text;

#[tokio::test]
async fn timers_count_down_until_a_leader_is_elected() -> Result<()> {
    first_visit("#/sandbox?protocol=raft&servers=5", async |page| {
        page.wait_until("document.querySelectorAll('.countdown').length === 5").await?;
        page.transport("Play").await?;
        wait_for_text(page, ".card[data-leader]", "leader").await?;
        page.transport("Pause").await?;
        page.check_accessibility("the Raft sandbox").await
    })
    .await
}

#[tokio::test]
async fn comparison_steps_both_protocols_and_takes_a_students_move() -> Result<()> {
    first_visit("#/compare/old-entry/11", async |page| {
        page.key("ArrowRight").await?;
        page.shows("Raft", "It is on 3 of 5 servers but not committed").await?;
        page.shows("Multi-Paxos", "b is chosen in ballot").await?;
        page.check_accessibility("the comparison").await?;
        page.click("button", "S₁: New command").await?;
        wait_for_text(page, ".compare-step", "13/13").await?;
        page.hides("Raft", "not committed").await?;
        page.wait_until("location.hash.endsWith('/13')").await?;
        page.reload().await?;
        wait_for_text(page, ".compare-step", "13/13").await
    })
    .await
}

#[tokio::test]
async fn logs_get_a_run_or_a_reason() -> Result<()> {
    first_visit("#/raft-logs", async |page| {
        page.click("button", "Find out").await?;
        page.wait_for(".replay .piece").await?;
        page.fill("S₂", "11222").await?;
        page.fill("S₃", "113").await?;
        page.click("button", "Find out").await?;
        wait_for_text(page, "main", "The leader of term 3 was elected with the log 11").await?;
        ensure!(page.holds("!document.querySelector('.replay')").await?, "no run leads to these logs");
        page.check_accessibility("Raft's logs").await
    })
    .await
}

#[tokio::test]
async fn longest_logs_fit_their_rows() -> Result<()> {
    first_visit("#/lesson/course-raft-repair/6", async |page| {
        wait_for_text(page, ".surroundings", "index123456789101112").await
    })
    .await
}
