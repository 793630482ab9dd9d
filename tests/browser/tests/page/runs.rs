//! The tree of runs, running to a goal, and schedules by seed.

use anyhow::{Result, ensure};
use serde_json::json;

use crate::support::{Visit, visit};

const SANDBOX: &str = "#/sandbox";

async fn place(page: &Visit) -> Result<String> {
    let slider = page.by_role("slider", "Position in the run").await?;
    Ok(slider.attr("aria-valuetext").await?.unwrap_or_default())
}

/// Three steps, and back to the first: another branch drops the first message.
async fn fork(page: &Visit) -> Result<()> {
    page.keys(&["1", "ArrowRight", "ArrowRight", "ArrowLeft", "ArrowLeft"]).await?;
    page.click_on_stage("prepare (1,A), A to A₁").await?;
    page.choose("Drop").await?;
    page.says("prepare (1,A) from A to A₁ is lost.").await?;
    assert_eq!(place(page).await?, "step 2 of 2");
    Ok(())
}

#[tokio::test]
async fn a_moment_is_named_and_gone_back_to() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        page.keys(&["1", "ArrowRight"]).await?;
        page.fill("Name this step", "A is asked").await?;
        page.key("Tab").await?;
        page.client.execute("document.activeElement.blur()", Vec::new()).await?;
        page.keys(&["ArrowRight", "ArrowRight"]).await?;
        assert_eq!(place(page).await?, "step 4 of 4");
        page.transport("A is asked: step 2").await?;
        page.wait_until("document.querySelector('input[type=range]').value === '2'").await?;
        page.key("End").await?;
        page.click_in("Runs", "button", "A is asked: step 2").await?;
        assert_eq!(place(page).await?, "step 2 of 4");
        // The jump, the key End, the flag on the scrubber, the two steps, and then the name.
        page.keys(&["Control+z"; 6]).await?;
        page.hides("Runs", "A is asked").await
    })
    .await
}

/// Whatever the pointer crosses lights up everywhere, and what is being typed stays.
#[tokio::test]
async fn what_is_being_typed_outlives_what_lights_up() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        page.key("1").await?;
        let player = page.by_role("combobox", "Scheduler").await?;
        player.select_by_label("Random: anything can fail").await?;
        page.settle().await?;
        for (role, field, node) in [
            ("textbox", "Name this step", "acceptor"),
            ("textbox", "Seed", "proposer"),
            ("spinbutton", "Duplicated, per 1000", "acceptor"),
        ] {
            let input = page.by_role(role, field).await?;
            page.fill_element(&input, "777").await?;
            let card = page.wait_for(&format!(".card[data-role={node}]")).await?;
            page.hover(&card).await?;
            page.wait_until(&format!("document.querySelector('.card[data-role={node}][data-lit=true]')"))
                .await?;
            assert_eq!(input.prop("value").await?.as_deref(), Some("777"), "{field}");
            page.key("Tab").await?;
        }
        // More than this can't be, however often it is typed.
        let copies = page.by_role("spinbutton", "Duplicated, per 1000").await?;
        assert_eq!(copies.prop("value").await?.as_deref(), Some("500"));
        page.fill_element(&copies, "1000").await?;
        page.key("Tab").await?;
        assert_eq!(copies.prop("value").await?.as_deref(), Some("500"));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_branch_is_deleted_and_undo_brings_it_back() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        fork(page).await?;
        page.shows("Runs", "one step from step 2").await?;
        page.click_in("Runs", "button", "Delete: drop prepare (1,A) → A₁").await?;
        page.says("A prepares (1,A)").await?;
        assert_eq!(place(page).await?, "step 1 of 3");
        page.hides("Runs", "drop prepare").await?;
        page.key("Control+z").await?;
        page.says("prepare (1,A) from A to A₁ is lost.").await?;
        page.shows("Runs", "drop prepare (1,A) → A₁").await?;
        page.key("Control+Shift+z").await?;
        page.says("A prepares (1,A)").await
    })
    .await
}

#[tokio::test]
async fn two_branches_are_compared() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        fork(page).await?;
        page.click_in("Runs", "button", "Compare: drop prepare (1,A) → A₁").await?;
        page.click_in("Runs", "button", "Compare: Initial state").await?;
        page.shows("Runs", "The first step is the same.").await?;
        page.shows("Runs", "The runs never converge.").await?;
        let differing = page.words("document.querySelector('.pair [data-first=true]').textContent").await?;
        ensure!(differing.contains("2 first difference"), "{differing}");
        ensure!(differing.contains("drop prepare (1,A) → A₁deliver prepare (1,A) → A₁"), "{differing}");
        let diagrams = "[...document.querySelectorAll('.pair-diagrams .paired')]";
        let lost = "diagram.querySelectorAll('.ink-flight[data-state=lost]').length";
        assert_eq!(page.evaluate(&format!("{diagrams}.map(diagram => {lost})")).await?, json!([1, 0]));
        let marks = "diagram.querySelector('.differs').style.transform";
        let marks = page.list(&format!("{diagrams}.map(diagram => {marks})")).await?;
        ensure!(marks.len() == 2 && marks[0] == marks[1] && !marks[0].is_empty(), "{marks:?}");
        let seen = "diagram.querySelector('.differs').getBoundingClientRect().height > 60";
        ensure!(
            page.holds(&format!("{diagrams}.every(diagram => {seen})")).await?,
            "both marks are to be seen"
        );
        page.has_no_fault("runs").await
    })
    .await
}

#[tokio::test]
async fn a_run_goes_on_to_a_goal_and_back_takes_it_back() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        page.key("1").await?;
        page.transport("Run to …").await?;
        page.transport("A proposer’s next phase change").await?;
        page.wait_until("Number(document.querySelector('input[type=range]').value) > 1").await?;
        ensure!(
            page.card("proposer A").await?.contains("accepting") || page.status().await?.contains("prepares")
        );
        page.key("ArrowLeft").await?;
        assert!(place(page).await?.starts_with("step 1 of"), "{}", place(page).await?);
        page.transport("Run to …").await?;
        page.has_no_fault("runs").await?;
        page.fill("Until this is true", "A₂.promised >= (2,B)").await?;
        page.key("Enter").await?;
        page.says("A₂ promises (2,B)").await?;
        page.key("ArrowLeft").await?;
        page.says("A prepares (1,A)").await?;
        page.transport("Run to …").await?;
        page.transport("The next promise that arrives").await?;
        page.says("A receives promise (1,A) from").await?;
        page.key("ArrowLeft").await?;
        page.says("A prepares (1,A)").await?;
        page.transport("Run to …").await?;
        page.fill("Until this is true", "A2 promises").await?;
        page.key("Enter").await?;
        page.alerts("is not of the form").await
    })
    .await
}

#[tokio::test]
async fn a_run_goes_on_until_a_property_breaks_and_back_mends_it() -> Result<()> {
    visit("#/sandbox?adoption=own", async |page| {
        page.key("1").await?;
        page.transport("Run to …").await?;
        page.transport("The next decision").await?;
        page.says("foo is chosen").await?;
        page.key("2").await?;
        let before = place(page).await?;
        page.shows("Safety", "Agreement").await?;
        page.hides("Safety", "Violated").await?;
        page.transport("Run to …").await?;
        page.transport("Until a property is violated").await?;
        page.wait_until("document.body.textContent.includes('Violated: Every proposed value is safe')")
            .await?;
        page.shows("Safety", "((2,B), bar) was proposed, but ((1,A), foo) was accepted in a lower ballot")
            .await?;
        page.key("ArrowLeft").await?;
        page.hides("Safety", "Violated").await?;
        assert_eq!(place(page).await?.split(" of ").next(), before.split(" of ").next());
        Ok(())
    })
    .await
}

/// What is said in the first steps that chance chooses with a seed.
async fn listen(page: &Visit, seed: &str) -> Result<Vec<String>> {
    page.fill("Seed", seed).await?;
    page.key("Tab").await?;
    page.client.execute("document.activeElement.blur()", Vec::new()).await?;
    page.key("Home").await?;
    let mut said = Vec::new();
    for _ in 0..6 {
        page.key("n").await?;
        said.push(page.status().await?);
    }
    page.key("Home").await?;
    Ok(said)
}

async fn choose_storm(page: &Visit) -> Result<()> {
    let select = page.by_role("combobox", "Scheduler").await?;
    select.select_by_label("Random: anything can fail").await?;
    page.settle().await?;
    let delays = page.by_role("combobox", "Delays").await?;
    delays.select_by_label("mostly short, a few very long").await?;
    page.settle().await
}

#[tokio::test]
async fn a_seed_gives_the_same_run_wherever_others_have_been() -> Result<()> {
    visit("#/sandbox?eager=yes", async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        choose_storm(page).await?;
        let first = listen(page, "7").await?;
        let other = listen(page, "8").await?;
        assert_ne!(first, other);
        assert_eq!(listen(page, "7").await?, first, "typed again");
        page.open(&page.server.url("/#/sandbox?eager=yes")).await?;
        choose_storm(page).await?;
        assert_eq!(listen(page, "7").await?, first, "after a reload");
        page.click_in("Lesson", "button", "New seed").await?;
        let seed: u64 = page.words("document.getElementById('seed').value").await?.parse()?;
        assert_ne!(seed, 7);
        Ok(())
    })
    .await
}

/// Each rate is set as high as it goes, and the first steps show what it does.
#[tokio::test]
async fn what_fails_is_set_by_rates() -> Result<()> {
    for (rate, value, sign) in [
        ("Links cut per 1000 steps", "1000", "is cut"),
        ("Lost, per 1000", "1000", "is lost"),
        ("Crashes per 1000 steps", "1000", "crashes"),
        ("Duplicated, per 1000", "1000", "is duplicated"),
    ] {
        visit("#/sandbox?eager=yes", async |page| {
            choose_storm(page).await?;
            let field = page.by_role("spinbutton", rate).await?;
            field.clear().await?;
            field.send_keys(value).await?;
            page.key("Tab").await?;
            page.client.execute("document.activeElement.blur()", Vec::new()).await?;
            for _ in 0..12 {
                page.key("n").await?;
                if page.status().await?.contains(sign) {
                    return Ok(());
                }
            }
            anyhow::bail!("{rate}: nothing {sign}")
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn synchronous_rounds_and_turns_play_to_the_end() -> Result<()> {
    visit(SANDBOX, async |page| {
        page.click_in("Space–time", "button", "Runs").await?;
        for player in ["Synchronous rounds: nothing fails", "Round-robin: nodes take turns"] {
            page.key("Home").await?;
            let select = page.by_role("combobox", "Scheduler").await?;
            select.select_by_label(player).await?;
            page.settle().await?;
            page.client.execute("document.activeElement.blur()", Vec::new()).await?;
            page.key("Shift+ArrowRight").await?;
            page.says("is chosen").await?;
        }
        Ok(())
    })
    .await
}

/// After a step the diagram comes one picture after the stage. Of another run both are in the first one: nobody can press what is
/// left of the run before.
#[tokio::test]
async fn another_run_is_shown_everywhere_at_once() -> Result<()> {
    const LOOK: &str = "const done = arguments[0];
        const count = what => document.querySelectorAll(what).length;
        addEventListener('hashchange', () => requestAnimationFrame(() => done([count('.card'), count('.lane-name')])), { once: true });
        location.hash = '#/sandbox?acceptors=5&learners=2';";
    visit(SANDBOX, async |page| {
        page.keys(&["1", "ArrowRight"]).await?;
        let seen = page.client.execute_async(LOOK, Vec::new()).await?;
        assert_eq!(seen, serde_json::json!([9, 9]));
        Ok(())
    })
    .await
}
