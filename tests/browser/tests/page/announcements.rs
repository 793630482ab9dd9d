//! The live region announces each step once and each question in full, and is otherwise silent.

use anyhow::{Result, ensure};

use crate::support::{Visit, visit};

/// Notes what live regions say, as a screen reader does: the whole region, once for all that changes at once. Of a region that
/// has only just come nobody hears a word.
const LISTEN: &str = "void (() => {
    window.heard = [];
    const region = node => (node.closest ? node : node.parentElement)?.closest('[aria-live], [role=status], [role=alert], output');
    new MutationObserver(changes => {
        const added = changes.flatMap(change => [...change.addedNodes]);
        const said = changes.filter(change => change.type === 'characterData' || change.addedNodes.length > 0);
        const regions = new Set(said.map(change => region(change.target)));
        heard.push(...[...regions].filter(region => region && !added.some(node => node.contains(region)))
            .map(region => region.textContent).filter(text => text.trim()));
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
})()";

/// Presses a key and says what is heard then.
async fn hear(page: &Visit, key: &str) -> Result<Vec<String>> {
    page.evaluate("void heard.splice(0)").await?;
    page.key(key).await?;
    page.list("heard").await
}

#[tokio::test]
async fn a_step_is_one_announcement_here_before_a_hall_and_in_a_frame() -> Result<()> {
    visit("#/", async |page| {
        for way in ["", "f", "?embed"] {
            let query = if way == "f" { "" } else { way };
            page.open(&page.server.url(&format!("/{query}#/lesson/two-proposers/1"))).await?;
            page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
            // What makes questions is fetched before anybody listens: that is announced, too.
            page.keys(&["q", "Escape"]).await?;
            if way == "f" {
                page.key("f").await?;
            }
            page.evaluate(LISTEN).await?;
            let part = "The acceptors promise. Watch each acceptor record (8,A) as its promised ballot, shown as highest proposed.";
            assert_eq!(hear(page, "ArrowRight").await?, [part], "a part begins, {way}");
            let step = hear(page, "ArrowRight").await?;
            ensure!(step.len() == 1 && step[0].starts_with("top receives prepare (8,A)"), "{way}: {step:?}");
            let asked = hear(page, "q").await?;
            ensure!(
                asked.len() == 1 && asked[0].starts_with("Predict: What does mid do"),
                "{way}: {asked:?}"
            );
            ensure!(asked[0].contains(" 1: ") && asked[0].contains(" 2: "), "with its answers: {asked:?}");
            assert_eq!(hear(page, "Escape").await?, Vec::<String>::new(), "{way}");
            page.key("q").await?;
            let told = hear(page, "1").await?;
            ensure!(told.len() == 1 && told[0].starts_with("mid receives prepare (8,A)"), "{way}: {told:?}");
            ensure!(
                told[0].contains("Right.") || told[0].contains("Not quite. The answer is "),
                "{way}: {told:?}"
            );
        }
        Ok(())
    })
    .await
}

/// Two copies of a message that are lost are two steps, which sound the same.
#[tokio::test]
async fn the_same_sentence_again_is_heard_again() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.key("1").await?;
        page.click_in("In flight", "button", "prepare (1,A), A to A₁").await?;
        page.key("u").await?;
        page.evaluate(LISTEN).await?;
        assert_eq!(hear(page, "x").await?, ["prepare (1,A) from A to A₁ is lost."]);
        page.click_in("In flight", "button", "prepare (1,A), A to A₁, a duplicate").await?;
        assert_eq!(hear(page, "x").await?, ["prepare (1,A) from A to A₁ is lost."]);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn an_answer_keeps_the_focus_and_says_whether_it_is_right() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        page.evaluate("void document.querySelector('.quiz button').focus()").await?;
        page.key("Enter").await?;
        page.is_at("#/lesson/two-proposers/21").await?;
        assert_eq!(page.focus().await?, "1 It accepts: ballot 8 was prepared first wrong");
        let group = page.by_role("group", "Question").await?;
        let names =
            page.list("[...document.querySelectorAll('.quiz .sign')].map(sign => sign.textContent)").await?;
        assert_eq!(names, ["wrong", "right"]);
        ensure!(
            group
                .text()
                .await?
                .contains("Not quite. The answer is “It ignores the message: it promised (9,B)”."),
            "{}",
            group.text().await?
        );
        // What can't be pressed any more leaves its keys to the page.
        page.key("Space").await?;
        page.wait_until("Number(location.hash.split('/').pop()) > 21").await
    })
    .await
}

/// What has the focus, as far as it tells where one is.
const PLACE: &str =
    "(focused => focused.matches('h1, th') ? focused.textContent : focused.tagName)(document.activeElement)";

#[tokio::test]
async fn another_page_is_heard_by_its_heading() -> Result<()> {
    visit("#/lesson/two-proposers/12", async |page| {
        assert_eq!(page.words(PLACE).await?, "BODY", "the first page the browser announces");
        // While the screen is not full yet, F fills it again and ends nothing.
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        for (key, heading) in [
            ("e", "Single-decree Paxos"),
            ("r", "Competing proposers and value adoption"),
            ("f", "B prepares a higher ballot"),
            ("Escape", "Competing proposers and value adoption"),
            ("o", "Paxos, one message at a time"),
        ] {
            page.key(key).await?;
            page.wait_until(&format!("{PLACE} === {}", serde_json::json!(heading))).await?;
        }
        page.click("link", "Sandbox").await?;
        page.wait_until("document.activeElement.matches('.workbench h1')").await?;
        page.goto_route("#/glossary/quorum").await?;
        page.wait_until(&format!("{PLACE}.startsWith('quorum')")).await
    })
    .await
}

#[tokio::test]
async fn a_question_that_is_put_away_leaves_the_focus_at_the_next_step() -> Result<()> {
    visit("#/lesson/duel/1", async |page| {
        page.key("q").await?;
        page.evaluate("void document.querySelector('.quiz-close').focus()").await?;
        page.key("Enter").await?;
        page.wait_until("document.activeElement.matches('.next-step')").await?;
        page.evaluate("void document.querySelector('.table-switch').focus()").await?;
        page.key("Enter").await?;
        page.wait_until("document.activeElement.matches('.table .table-switch')").await
    })
    .await
}
