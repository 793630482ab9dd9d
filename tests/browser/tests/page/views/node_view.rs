//! *See as…*, and the runs that could be true.

use anyhow::{Result, ensure};

use super::overview::{LAPTOP, press, wait_for_text};
use crate::support::{PHONE, first_visit};

const ADOPTION: &str = "#/explore/paxos-run/22";

#[tokio::test]
async fn proposer_sees_three_possible_runs_and_breaks_the_rule() -> Result<()> {
    first_visit(ADOPTION, async |page| {
        page.resize(LAPTOP).await?;
        press(page, ".card[data-target=n1]").await?;
        page.keys(&["Shift+v", "ArrowRight"]).await?;
        wait_for_text(page, ".possible-conclusion", "Only x is safe in all of them").await?;
        let unknown = page.list(
            "[...document.querySelectorAll('.card[data-exposure=unknown]')].map(card => card.dataset.target)",
        );
        assert_eq!(unknown.await?, ["n0", "n2", "n5"]);
        let gives_away = "/nobody knows|in flight|Step \\d/.test(document.querySelector('main').innerText)";
        ensure!(!page.holds(gives_away).await?);
        page.check_light_and_dark("a node's view").await?;
        page.click("button", "Which is true?").await?;
        wait_for_text(page, ".possible-run[data-actual=true]", "x is chosen").await?;
        page.resize(PHONE).await?;
        ensure!(page.holds("document.documentElement.scrollWidth <= innerWidth").await?);
        page.resize(LAPTOP).await?;
        page.click("button", "Break the rule: propose y anyway").await?;
        wait_for_text(page, "main", "Agreement").await
    })
    .await
}
