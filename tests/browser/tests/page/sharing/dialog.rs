//! The share dialog's less common features: native sharing, the enlarged QR code, dark pictures of part of a run, and
//! traces for other tools.

use anyhow::{Result, ensure};
use paxoscope::picture::{Form, Motif, Theme, Wanted};
use paxoscope::scene::Stretch;
use paxoscope::share::{Run, write_itf};
use serde_json::json;

use crate::sharing::share::{CAPTURE_DOWNLOADS, SELECT, drop_file, exported, make_a_run, same_run, saved};
use crate::support::visit;

#[tokio::test]
async fn link_is_passed_to_the_native_share_sheet() -> Result<()> {
    // Simulates a user who cancels the system's share sheet, which is not an error.
    const MOCK_SHARE: &str = "window.handed = [];
        const share = data => { handed.push(data.url); return Promise.reject(new DOMException('no', 'AbortError')); };
        Object.defineProperty(navigator, 'share', { configurable: true, value: share });";
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.client.execute(MOCK_SHARE, Vec::new()).await?;
        page.key("l").await?;
        page.click("button", "Share…").await?;
        let link = page.eval_text("document.querySelector('#share-link').value").await?;
        assert_eq!(page.list("handed").await?, [link]);
        ensure!(!page.holds("document.querySelector('.problem p')").await?);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn qr_code_can_be_enlarged() -> Result<()> {
    /// The QR code's height as a fraction of the window's, or 0 if the code is not fully visible.
    const HEIGHT_FRACTION: &str =
        "(() => { const code = document.querySelector('.qr').getBoundingClientRect();
        return code.top >= 0 && code.bottom <= innerHeight ? code.height / innerHeight : 0 })()";
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.key("l").await?;
        page.wait_for(".qr-dark").await?;
        let small = page.evaluate(HEIGHT_FRACTION).await?;
        ensure!(
            small.as_f64().is_some_and(|fraction| (0.1..0.4).contains(&fraction)),
            "{small} of the height"
        );
        page.click("button", "Enlarge").await?;
        let large = page.evaluate(HEIGHT_FRACTION).await?;
        ensure!(large.as_f64().is_some_and(|fraction| fraction > 0.7), "{large} of the height");
        page.click("button", "Shrink").await?;
        assert_eq!(page.evaluate(HEIGHT_FRACTION).await?, small);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn dropped_itf_trace_opens() -> Result<()> {
    let session = same_run();
    let trace = write_itf(&Run::of_line(&session.history, session.terms, None));
    visit("#/sandbox", async |page| {
        drop_file(page, "run.json", trace).await?;
        page.wait_for_status("A₂ receives prepare (1,A) from A.").await?;
        page.key("ArrowLeft").await?;
        page.wait_for_status("A₁ receives prepare (1,A) from A.").await
    })
    .await
}

#[tokio::test]
async fn picture_has_the_chosen_steps_and_colours() -> Result<()> {
    visit("#/sandbox", async |page| {
        make_a_run(page).await?;
        page.client.execute(CAPTURE_DOWNLOADS, Vec::new()).await?;
        page.key("l").await?;
        page.client.execute(SELECT, vec![json!("Colours"), json!("dark")]).await?;
        for (name, step) in [("From step", "1"), ("To step", "2")] {
            let field = page.by_role("spinbutton", name).await?;
            page.fill_element(&field, step).await?;
            page.key("Tab").await?;
        }
        page.click("button", "Download").await?;
        let motif = Motif::Diagram(Stretch { from: 1, to: 2 });
        assert_eq!(saved(page, 1).await?.1, exported(Wanted { motif, form: Form::Svg, theme: Theme::Dark }));
        Ok(())
    })
    .await
}
