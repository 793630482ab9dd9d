//! Presents the lessons on a small projector, and looks for text that is covered, cut off or small.

use anyhow::{Context, Result, ensure};
use app::lecture::READY_LECTURES;
use paxoscope::lesson::Catalogue;
use paxoscope_browser::Viewport;
use serde_json::Value;

use crate::support::{Visit, first_visit, sweep};

const PROJECTOR: Viewport = Viewport { width: 1280, height: 720 };
/// The lessons whose nodes are too many, too full or too near a panel for cards with 20 px text.
const CROWDED: [&str; 9] = [
    "course-learning",
    "course-new-servers",
    "course-raft-repair",
    "course-reconfiguration",
    "course-stale-read",
    "pmmc-costs",
    "pmmc-decision",
    "pmmc-reconfigure",
    "quorums",
];

/// The faults of one slide, each with the texts that have it.
struct Faults(Value);

impl Faults {
    /// Returns a JavaScript expression that finds them.
    fn script() -> String {
        let function = include_str!("slide_faults.js").replacen("export ", "", 1);
        format!("({function})()")
    }

    async fn of(page: &Visit) -> Result<Self> {
        page.evaluate(&Self::script()).await.map(Faults)
    }

    fn has(&self, fault: &str) -> bool {
        !self.0[fault].as_array().expect("a known fault").is_empty()
    }
}

async fn present(page: &Visit, route: &str) -> Result<()> {
    page.resize(PROJECTOR).await?;
    page.prefer_reduced_motion().await?;
    page.open(&page.server.url(&format!("/?present{route}"))).await?;
    page.wait_for(".presentation").await?;
    page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await.map(drop)
}

async fn check_lessons(language: &str, offset: usize) -> Result<()> {
    const SLIDE: &str = "[location.hash, document.querySelector('.presentation')?.innerText]";
    let inspect = format!("[{SLIDE}, {}]", Faults::script());
    first_visit("#/", async |page| {
        present(page, "#/lesson/duel").await?;
        let (mut slides, mut small, mut problems) = (0, Vec::new(), Vec::new());
        for slug in sweep(Catalogue::default().lessons().map(|entry| entry.slug), offset) {
            page.goto_route(&format!("#/lesson/{slug}/0?lang={language}")).await?;
            let mut last = Value::Null;
            loop {
                let [slide, faults]: [Value; 2] = serde_json::from_value(page.evaluate(&inspect).await?)?;
                let address = slide[0].as_str().context("an address")?.to_owned();
                if address.split(['/', '?']).nth(2) != Some(slug) || slide == last {
                    break;
                }
                let faults = Faults(faults);
                let is_small = faults.has("smallMain") && !CROWDED.contains(&slug);
                if faults.has("covered") || faults.has("cut") || is_small {
                    problems.push(format!("{address}: {}", faults.0));
                }
                small.extend(faults.has("small").then_some(address));
                (slides, last) = (slides + 1, slide);
                page.key("PageDown").await?;
            }
        }
        ensure!(slides > 500, "only {slides} slides");
        ensure!(problems.is_empty(), "{problems:#?}");
        ensure!(small.len() <= slides / 50, "of {slides} slides, these have text under 16 px: {small:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "a long sweep; run it with `cargo xtask test --full`"]
async fn english_slides_read_from_the_back_row() -> Result<()> {
    check_lessons("en", 0).await
}

#[tokio::test]
#[ignore = "a long sweep; run it with `cargo xtask test --full`"]
async fn german_slides_read_from_the_back_row() -> Result<()> {
    check_lessons("de", 2).await
}

/// Presents each lecture, which is given by its name and language.
async fn check_lectures(versions: impl IntoIterator<Item = (&str, &str)>) -> Result<()> {
    const IS_AT_END: &str = "/^(\\d+) . \\1$/.test(document.querySelector('.presentation-place').textContent) && !document.querySelector('.presentation-more')";
    first_visit("#/", async |page| {
        for (name, language) in versions {
            present(page, &format!("#/lecture/{name}?lang={language}")).await?;
            for presses in 0.. {
                ensure!(presses <= 200, "{name}.{language} does not end");
                if page.holds("document.querySelector('.presentation')").await? {
                    let faults = Faults::of(page).await?;
                    ensure!(
                        !faults.has("covered") && !faults.has("cut"),
                        "{name}.{language}, press {presses}: {}",
                        faults.0
                    );
                }
                if page.holds(IS_AT_END).await? {
                    break;
                }
                page.key("PageDown").await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn one_lecture_has_no_covered_or_cut_text_in_chromium() -> Result<()> {
    check_lectures([("helwer", "de")]).await
}

#[tokio::test]
#[ignore = "presents every lecture; run it with `cargo xtask test --full`"]
async fn lectures_have_no_covered_or_cut_text_in_chromium() -> Result<()> {
    let versions = ["en", "de"].into_iter().flat_map(|language| READY_LECTURES.map(|name| (name, language)));
    check_lectures(versions).await
}

#[tokio::test]
async fn sweep_finds_each_planted_fault() -> Result<()> {
    first_visit("#/", async |page| {
        present(page, "#/lesson/duel/1").await?;
        for (fault, selector, style) in [
            ("covered", ".presentation-head h1", "translate: 0 1.2em"),
            ("covered", ".pill-label", "scale: 12"),
            ("cut", ".presentation-story", "height: 0.5em; overflow: hidden"),
            ("small", ".presentation-head h1", "font-size: 15px"),
            ("smallMain", ".card", "font-size: 18px"),
        ] {
            ensure!(!Faults::of(page).await?.has(fault), "{fault} before the change");
            let rules = format!("document.querySelector('{selector}').style.cssText");
            let before = page.evaluate(&rules).await?;
            page.evaluate(&format!("{rules} += '; {style}'")).await?;
            ensure!(Faults::of(page).await?.has(fault), "{fault} with {style}");
            page.evaluate(&format!("{rules} = {before}")).await?;
        }
        Ok(())
    })
    .await
}
