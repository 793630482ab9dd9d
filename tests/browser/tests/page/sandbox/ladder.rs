//! The ladder: playing a rung by hand, and replaying a schedule on a neighbouring rung.

use anyhow::{Result, ensure};
use paxoscope_browser::Pointer;

use crate::support::visit;

/// The text of the violated properties in the Safety region.
const VIOLATIONS: &str =
    "[...document.querySelectorAll('.properties [data-holds=false]')].map(row => row.textContent).join()";

#[tokio::test]
async fn manual_reordering_gives_two_clients_conflicting_results() -> Result<()> {
    visit("#/sandbox?protocol=two-servers", async |page| {
        for client in ["C1", "C2"] {
            page.click_on_stage(
                &page.card(&format!("client {}", client.replace('1', "₁").replace('2', "₂"))).await?,
            )
            .await?;
            let request = if client == "C1" { "Send m1" } else { "Send m2" };
            page.choose(request).await?;
        }
        // S1 receives C1's request first, and S2 receives C2's.
        for (message, server) in [("m1", "S₁"), ("m2", "S₂")] {
            let in_flight = page.messages().await?;
            let name = in_flight
                .iter()
                .find(|name| name.contains(message) && name.contains(&format!("to {server}")));
            let Some(name) = name else {
                anyhow::bail!("{message} is not in flight to {server}: {in_flight:?}")
            };
            page.press_on(Pointer::Mouse, &page.wait_for(&format!(".pill[title='{name}']")).await?).await?;
            page.choose("Deliver").await?;
        }
        for act in ["S₁ executes m1", "S₂ executes m2", "S₁ replies to m1", "S₂ replies to m2"] {
            page.click_in("In flight", "button", act).await?;
        }
        for client in ["C₁", "C₂"] {
            let in_flight = page.messages().await?;
            let Some(name) = in_flight.iter().find(|name| name.contains(&format!("to {client}"))) else {
                anyhow::bail!("no message is in flight to {client}: {in_flight:?}")
            };
            page.press_on(Pointer::Mouse, &page.wait_for(&format!(".pill[title='{name}']")).await?).await?;
            page.choose("Deliver").await?;
        }
        let violations = page.eval_text(VIOLATIONS).await?;
        ensure!(violations.contains("C₁ sees [m1], C₂ sees [m2]"), "{violations}");
        page.shows("Safety", "Costs so far").await
    })
    .await
}

#[tokio::test]
async fn schedule_is_replayed_and_continued_on_the_next_rung() -> Result<()> {
    visit("#/lesson/accepts-reordered/17", async |page| {
        page.click_in("Space–time", "button", "Ladder").await?;
        page.shows("Space–time", "Sequence numbers, unused").await?;
        page.shows("Space–time", "Every step is also possible on that rung.").await?;
        page.click_in("Space–time", "button", "Below: Two servers").await?;
        page.shows("Space–time", "steps are not possible there").await?;
        page.click_in("Space–time", "button", "Above: Sequence numbers, unused").await?;
        ensure!(
            page.holds("document.querySelectorAll('.neighbour .paired').length === 2").await?,
            "expected two diagrams"
        );
        page.click_in("Space–time", "button", "Continue there").await?;
        page.wait_until("location.hash.startsWith('#/sandbox?protocol=sequence-numbers')").await?;
        // The next rung discards messages that arrive out of order.
        page.shows("Space–time", "Discard out-of-order messages").await?;
        page.shows("Space–time", "not possible there").await?;
        page.key("Control+z").await?;
        page.wait_for_hash("#/explore/accepts-reordered/17").await
    })
    .await
}

#[tokio::test]
async fn playback_serves_and_counts_many_requests() -> Result<()> {
    visit("#/sandbox?protocol=multi-paxos&clients=3&requests=500", async |page| {
        page.keys(&["+", "+", "+", "+", "+", "+", "Space"]).await?;
        page.wait_until("/\\d\\d requests served/.test(document.querySelector('.costs')?.textContent)")
            .await?;
        page.key("Space").await?;
        page.shows("Safety", "round trips per request").await
    })
    .await
}
