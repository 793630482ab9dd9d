//! "Can this state happen?" and its problem sheet.

use anyhow::{Result, ensure};

use crate::support::first_visit;
use crate::views::overview::{press, wait_for_text};

#[tokio::test]
async fn reachable_table_can_be_continued_by_hand() -> Result<()> {
    first_visit("#/reach", async |page| {
        press(page, "form .solid").await?;
        wait_for_text(page, ".feedback h2", "Reachable").await?;
        ensure!(page.holds("location.hash === '#/reach/1:x,2:y,3:x'").await?);
        press(page, ".feedback .solid").await?;
        page.click_in("Network", "button", "P₃: Prepare 4").await?;
        assert_eq!(page.messages().await?.len(), 3);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn table_of_logs_gets_a_verdict_and_an_address() -> Result<()> {
    first_visit("#/logs", async |page| {
        press(page, "form .solid").await?;
        wait_for_text(page, ".feedback h2", "Reachable").await?;
        ensure!(page.holds("location.hash === '#/logs/1:x,1:y,-/1:x,2:z,2:w/-,2:z,-'").await?);
        page.check_light_and_dark("a table of logs").await
    })
    .await
}

#[tokio::test]
async fn fields_take_what_the_page_prints_and_keep_it_over_a_reload() -> Result<()> {
    const AS_READ: &str = "[...document.querySelectorAll('.as-read tr')].map(row => row.textContent)";
    let cases = [
        ("#/reach", ["((1,A), foo)", "none", "accepted = ((1,B), bar)"], ["A₁1:foo", "A₂-", "A₃2:bar"]),
        ("#/reach", ["accepted (1, x)", "y²", ""], ["A₁1:x", "A₂2:y", "A₃-"]),
        (
            "#/logs",
            ["slot 1: x (ballot 2) slot 2: z (ballot 2)", "w¹", "none"],
            ["S₁2:x2:z", "S₂1:w-", "S₃--"],
        ),
        ("#/logs", ["[<0.0, 1, x>, <0.1, 2, y>]", "[<(0,L0), 1, x>]", "[]"], ["S₁1:x2:y", "S₂1:x-", "S₃--"]),
        ("#/raft-logs", ["{1:(1,a), 2:(2,b)}", "index 1: a (term 1)", "1"], ["S₁12", "S₂1", "S₃1"]),
    ];
    for (address, fields, rows) in cases {
        first_visit(address, async |page| {
            for (number, text) in (1..).zip(fields) {
                let field = page.wait_for(&format!(".votes label:nth-child({number}) input")).await?;
                page.fill_element(&field, text).await?;
            }
            press(page, "form .solid").await?;
            page.wait_until("location.hash.split('/').length > 2").await?;
            page.client.refresh().await?;
            page.wait_for(".feedback > *").await?;
            assert_eq!(page.list(AS_READ).await?, rows, "{fields:?}");
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn lines_from_the_inspector_are_one_log_only_if_their_slots_ascend() -> Result<()> {
    for (text, fields) in [
        // The browser pastes this into the focused field.
        ("slot 1: x (ballot 1)\nslot 2: y (ballot 2)", None),
        ("slot 1: x (ballot 1)\nslot 1: y (ballot 2)", Some(2)),
        ("slot 1: x (ballot 1)\nslot 2: y (ballot 2)\nnone", Some(3)),
        ("slot 1: x (ballot 1) slot 2: y (ballot 1)\nslot 2: z (ballot 2)\nnone\nnone", Some(4)),
    ] {
        let paste = format!(
            "(() => {{
            const paste = new ClipboardEvent('paste', {{ bubbles: true, cancelable: true, clipboardData: new DataTransfer() }});
            paste.clipboardData.setData('text/plain', {text:?});
            return !document.querySelector('.votes input').dispatchEvent(paste);
        }})()"
        );
        first_visit("#/logs", async |page| {
            assert_eq!(page.holds(&paste).await?, fields.is_some(), "{text}");
            if let Some(fields) = fields {
                press(page, "form .solid").await?;
                page.wait_until(&format!("document.querySelectorAll('.as-read tr').length === {fields}"))
                    .await?;
            }
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
async fn pasted_table_fills_every_field_and_is_shown_as_read() -> Result<()> {
    const PASTE: &str = r#"(() => {
        const paste = new ClipboardEvent("paste", { bubbles: true, cancelable: true, clipboardData: new DataTransfer() });
        paste.clipboardData.setData("text/plain", "S1\t1\t2\nS2\t1\t2\nS3\t2\t2\n");
        return !document.querySelector(".votes input").dispatchEvent(paste);
    })()"#;
    first_visit("#/raft-logs", async |page| {
        ensure!(page.holds(PASTE).await?, "the form handles the paste itself");
        press(page, "form .solid").await?;
        wait_for_text(page, ".feedback h2", "Unreachable").await?;
        let rows =
            page.list("[...document.querySelectorAll('.as-read tr')].map(row => row.textContent)").await?;
        assert_eq!(rows, ["S₁12", "S₂12", "S₃22"]);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn answer_key_links_to_the_same_verdict() -> Result<()> {
    first_visit("#/problems/3", async |page| {
        press(page, ".problems summary").await?;
        page.check_light_and_dark("a problem sheet").await?;
        let verdict = page.eval_text("document.querySelector('.problems b').textContent").await?;
        press(page, ".problems details a").await?;
        wait_for_text(page, ".feedback h2", verdict.trim_end_matches(['.', ' '])).await
    })
    .await
}
