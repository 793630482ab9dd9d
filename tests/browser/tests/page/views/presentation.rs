//! Presentation mode and the speaker's window.

use anyhow::{Context, Result, ensure};
use app::{AppState, Navigation, Page, Progress, Route};
use fantoccini::wd::WindowHandle;
use paxoscope::lesson::Catalogue;
use paxoscope_browser::{Session, Viewport};

use crate::support::{DESKTOP, PHONE, Visit, visit};

async fn position(page: &Visit) -> Result<String> {
    page.eval_text(
        "document.querySelector('.presentation-dots .visually-hidden, .presentation-place').textContent",
    )
    .await
}

#[tokio::test]
async fn remote_steps_through_a_presentation() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.key("f").await?;
        page.wait_for(".presentation").await?;
        page.wait_until("document.fullscreenElement").await?;
        ensure!(
            page.holds("!document.querySelector('.banner, .side, .panel')").await?,
            "only the picture should be shown"
        );
        let is_slim =
            "document.querySelector('.presentation-bar').getBoundingClientRect().height <= innerHeight / 6";
        ensure!(page.holds(is_slim).await?, "the story bar is too tall");
        page.keys(&["PageDown", "PageDown", "PageDown", "PageUp"]).await?;
        ensure!(position(page).await? == "2 / 63", "{}", position(page).await?);
        page.key(".").await?;
        ensure!(
            page.holds("document.querySelector('.presentation-blank')").await?,
            "the full stop key should blank the screen"
        );
        page.key("PageDown").await?;
        ensure!(
            page.holds("!document.querySelector('.presentation-blank')").await?,
            "the step key should restore the screen"
        );
        ensure!(position(page).await? == "2 / 63", "restoring the screen should not take a step");
        page.key("v").await?;
        ensure!(
            page.holds(
                "document.querySelector('.presentation .spacetime') && !document.querySelector('.network')"
            )
            .await?,
            "V should show the diagram"
        );
        page.key("v").await?;
        ensure!(
            page.holds(
                "document.querySelector('.presentation .spacetime') && document.querySelector('.network')"
            )
            .await?,
            "a second V should show both views"
        );
        page.key("Escape").await?;
        page.wait_for(".banner").await?;
        page.wait_for_hash("#/lesson/duel/2").await
    })
    .await
}

#[tokio::test]
async fn remote_starts_full_screen_and_reveals_answers_before_stepping() -> Result<()> {
    visit("#/", async |page| {
        // This question is about reasoning, so the run does not reveal its answer.
        page.open(&page.server.url("/?present#/lesson/agents/13")).await?;
        page.wait_for(".presentation").await?;
        page.key("F5").await?;
        page.wait_until("document.fullscreenElement").await?;
        for (key, at, is_revealed) in [
            ("PageDown", "14 / 30", false),
            ("PageDown", "14 / 30", true),
            ("PageDown", "15 / 30", false),
            ("PageUp", "14 / 30", false),
        ] {
            page.key(key).await?;
            ensure!(position(page).await? == at, "{key}: {}", position(page).await?);
            let shows_answer =
                "document.querySelector('.presentation-question [data-answer=right]')?.textContent.includes('No: one acceptor is not a quorum')";
            ensure!(page.holds(shows_answer).await? == is_revealed, "{key}, {at}");
        }
        page.key("Escape").await?;
        page.wait_for(".banner").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn presentation_text_meets_the_minimum_font_size() -> Result<()> {
    visit("#/lesson/duel/5", async |page| {
        page.resize(paxoscope_browser::Viewport { width: 1920, height: 1080 }).await?;
        // A headless browser's screen is smaller than this viewport, so disable full screen.
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.key("f").await?;
        page.wait_until(
            "parseFloat(getComputedStyle(document.querySelector('.presentation .pill')).fontSize) >= 24 \
             && parseFloat(getComputedStyle(document.querySelector('.presentation .card-head')).fontSize) >= 24",
        )
        .await?;
        page.key("v").await?;
        let size =
            |of: &str| format!("parseFloat(getComputedStyle(document.querySelector('.presentation {of}')).fontSize)");
        page.wait_until(&format!("{} >= 24", size("[data-ink=label]"))).await.context("the diagram")?;
        // Both views are smaller when side by side.
        page.key("v").await?;
        page.wait_until(&format!("{} >= 20 && {} >= 20", size("[data-ink=label]"), size(".card-head")))
            .await
            .context("both")
    })
    .await
}

#[tokio::test]
async fn pen_strokes_vanish_with_the_step() -> Result<()> {
    visit("#/lesson/duel/5", async |page| {
        page.keys(&["f", "i"]).await?;
        page.evaluate(
            "(() => { const pen = document.querySelector('.pen');
                for (const [type, x] of [['pointerdown', 100], ['pointermove', 200], ['pointermove', 300]])
                    pen.dispatchEvent(new PointerEvent(type, { bubbles: true, buttons: 1, clientX: x, clientY: 300 })); })()",
        )
        .await?;
        page.wait_until("document.querySelectorAll('.pen polyline').length === 1").await?;
        page.key("PageDown").await?;
        page.wait_until("document.querySelector('.pen') && document.querySelectorAll('.pen polyline').length === 0").await
    })
    .await
}

#[tokio::test]
async fn spotlight_follows_the_pointer_and_the_focus() -> Result<()> {
    visit("#/lesson/duel/5", async |page| {
        page.keys(&["f", "w"]).await?;
        page.evaluate("document.querySelector('.card').focus()").await?;
        page.wait_for(".spotlight[style]").await?;
        page.evaluate(
            "document.querySelector('.spotlight').dispatchEvent(
                new PointerEvent('pointermove', { bubbles: true, clientX: 400, clientY: 300 }))",
        )
        .await?;
        page.wait_until(
            "(light => light.getBoundingClientRect().x + parseFloat(light.style.getPropertyValue('--x')) === 400)
                (document.querySelector('.spotlight'))",
        )
        .await
    })
    .await
}

#[tokio::test]
async fn speaker_window_shows_elapsed_time() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        let main_window = page.client.window().await?;
        page.key("s").await?;
        page.client.switch_to_window(other_window(page, &main_window).await?).await?;
        let clock = "document.getElementById('clock')?.textContent";
        // The static HTML already shows 0:00. Wait until the window's script has started the clock and connected to the
        // page.
        page.wait_until("document.getElementById('waiting')?.hidden").await?;
        page.evaluate(
            "(clock => { const now = clock.now; clock.now = () => now() + 11 * 60_000; })(window.Date)",
        )
        .await?;
        page.wait_until(&format!("{clock}.startsWith('11:')")).await?;
        page.click("button", "Reset timer").await?;
        page.wait_until(&format!("{clock}.startsWith('0:')")).await?;
        page.client.switch_to_window(main_window).await?;
        Ok(())
    })
    .await
}

/// Returns the routes of all lesson stops that have a story, longest story first.
fn longest_stories() -> Vec<String> {
    let mut state = AppState::new(Progress::default());
    let mut all = Vec::new();
    for entry in Catalogue::default().lessons() {
        state.handle(Navigation::Go(Route::Lesson { slug: entry.slug.to_owned(), stop: 0 }));
        let Page::Lesson(lesson) = &state.page else { panic!("{} is not a lesson", entry.slug) };
        let mut lesson = lesson.clone();
        for stop in 0..=lesson.played.last_stop() {
            lesson.go(stop);
            if let (story, true) = lesson.story() {
                let length: usize = story.into_iter().map(|block| block.plain().len()).sum();
                all.push((length, format!("#/lesson/{}/{stop}", entry.slug)));
            }
        }
    }
    all.sort_by(|a, b| b.cmp(a));
    all.into_iter().map(|(_, address)| address).collect()
}

/// The number of pixels of the slide that are clipped and cannot be reached by scrolling.
const CLIPPED: &str = "(words => {
    words.scrollTop = words.scrollHeight;
    const last = words.lastElementChild.getBoundingClientRect().bottom;
    words.scrollTop = 0;
    const first = words.firstElementChild.getBoundingClientRect().top;
    const { top, bottom } = words.getBoundingClientRect();
    return Math.max(top - first, last - bottom, words.scrollWidth - words.clientWidth);
})(document.querySelector('.presentation-slide, .presentation-words'))";

/// An audience cannot scroll, so even the longest stories must fit, in a font that the back row can read.
#[tokio::test]
async fn whole_story_fits_on_the_slide() -> Result<()> {
    let stories = longest_stories();
    visit("#/lesson/duel/0", async |page| {
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.key("f").await?;
        for (width, height) in [(1024, 768), (1440, 900), (1920, 1080)] {
            page.resize(Viewport { width, height }).await?;
            for story in &stories[..3] {
                for language in ["en", "de"] {
                    let route = format!("{story}?lang={language}");
                    page.goto_route(&route).await?;
                    page.wait_for_hash(&route).await?;
                    page.wait_until(&format!("{CLIPPED} <= 1")).await.context(route.clone())?;
                    let fits = "(words => words.scrollHeight <= words.clientHeight \
                        && parseFloat(getComputedStyle(words.firstElementChild).fontSize) >= 0.017 * innerHeight)\
                        (document.querySelector('.presentation-slide, .presentation-words'))";
                    page.wait_until(fits).await.with_context(|| format!("{route}, {width} px wide"))?;
                }
            }
        }
        page.resize(DESKTOP).await
    })
    .await
}

#[tokio::test]
async fn whole_story_can_be_read_in_a_frame() -> Result<()> {
    let stories = longest_stories();
    visit("#/", async |page| {
        for viewport in [PHONE, Viewport { width: 960, height: 600 }] {
            page.resize(viewport).await?;
            for story in &stories[..2] {
                page.open(&page.server.url(&format!("/?embed{story}?lang=de"))).await?;
                page.wait_for(".presentation-story").await?;
                page.wait_until(&format!("{CLIPPED} <= 1")).await.context(story.clone())?;
                page.check_accessibility(&format!("{story} in a frame")).await?;
            }
        }
        page.resize(DESKTOP).await
    })
    .await
}

#[tokio::test]
async fn show_of_hands_survives_a_reload_and_a_key_answers() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.key("f").await?;
        for _ in 0..30 {
            if page.holds("document.querySelector('.presentation-question')").await? {
                break;
            }
            page.key("PageDown").await?;
        }
        page.click("button", "Add a hand for answer 2").await?;
        page.click("button", "Add a hand for answer 2").await?;
        page.click("button", "Add a hand for answer 1").await?;
        page.wait_until("location.hash.endsWith('/17')").await?;
        page.reload().await?;
        page.wait_for(".quiz").await?;
        page.settle().await?;
        page.key("f").await?;
        page.wait_for(".hands").await?;
        let hands =
            page.list("[...document.querySelectorAll('.hands output')].map(o => o.textContent)").await?;
        ensure!(hands == ["1", "2", "0"], "{hands:?}");
        page.key("2").await?;
        page.wait_until("document.querySelector('.explanation')?.textContent.match(/^Not quite. You answered .* That acceptor would break its promise/)").await
    })
    .await
}

#[tokio::test]
async fn presentation_has_no_accessibility_fault() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.keys(&["f", "v", "v", "PageDown", "q"]).await?;
        for viewport in [DESKTOP, PHONE] {
            page.resize(viewport).await?;
            page.check_light_and_dark(&format!("{} px wide", viewport.width)).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn speaker_window_lists_consequences_of_wrong_answers() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        let main_window = page.client.window().await?;
        page.key("s").await?;
        let speaker = other_window(page, &main_window).await?;
        page.client.switch_to_window(speaker).await?;
        page.wait_until("document.querySelectorAll('#answers li:not([data-right=true]) p').length === 2")
            .await?;
        ensure!(
            !page.holds("document.querySelector('#answers [data-right=true] p')").await?,
            "the correct answer should list no consequence"
        );
        page.client.switch_to_window(main_window).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn both_windows_stay_in_sync_across_reloads() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        let main_window = page.client.window().await?;
        page.key("s").await?;
        let speaker = other_window(page, &main_window).await?;
        let wait_for_position = async |expected: &str| {
            page.wait_until(&format!("document.getElementById('place')?.textContent === '{expected}'")).await
        };
        page.client.switch_to_window(speaker.clone()).await?;
        wait_for_position("2 / 63").await?;
        page.wait_until("document.getElementById('notes').children.length === 2").await?;
        page.wait_until("document.getElementById('next').textContent.includes('deliver')").await?;
        page.press("PageDown").await?;
        wait_for_position("3 / 63").await?;
        page.reload().await?;
        wait_for_position("3 / 63").await?;
        page.client.switch_to_window(main_window.clone()).await?;
        page.wait_for_hash("#/lesson/duel/3").await?;
        page.reload().await?;
        page.wait_for(".workbench").await?;
        page.settle().await?;
        page.key("PageDown").await?;
        page.client.switch_to_window(speaker).await?;
        wait_for_position("4 / 63").await?;
        page.check_light_and_dark("the speaker's window").await?;
        page.client.close_window().await?;
        page.client.switch_to_window(main_window).await?;
        Ok(())
    })
    .await
}

/// Presentation mode survives an accidental reload. Only full screen needs another key press.
#[tokio::test]
async fn presentation_survives_a_reload() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        let main_window = page.client.window().await?;
        page.keys(&["f", "v", "v"]).await?;
        page.wait_for(".presentation[data-view=both]").await?;
        page.key("s").await?;
        let speaker = other_window(page, &main_window).await?;
        page.client.switch_to_window(main_window.clone()).await?;
        page.reload().await?;
        page.wait_for(".presentation[data-view=both]").await?;
        page.key("PageDown").await?;
        page.client.switch_to_window(speaker).await?;
        page.wait_until("document.getElementById('place')?.textContent === '4 / 63'").await?;
        page.client.close_window().await?;
        page.client.switch_to_window(main_window).await?;
        page.key("Escape").await?;
        page.wait_for(".workbench").await?;
        page.reload().await?;
        page.wait_for(".workbench").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn toolbar_buttons_report_their_pressed_state() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        page.key("f").await?;
        let pressed = "[...document.querySelectorAll('.presentation-tools button')].map(button => button.ariaPressed ?? '-').join(' ')";
        assert_eq!(page.eval_text(pressed).await?, "- - false false false false - - - false false false -");
        page.keys(&["i", "b"]).await?;
        assert_eq!(page.eval_text(pressed).await?, "- - false false false false - - - false true true -");
        Ok(())
    })
    .await
}

/// Waits for a second window to open and returns its handle.
pub async fn other_window(page: &Session, main_window: &WindowHandle) -> Result<WindowHandle> {
    for _ in 0..100 {
        let all = page.windows().await?;
        if let Some(other) = all.into_iter().find(|window| window != main_window) {
            return Ok(other);
        }
        page.settle().await?;
    }
    anyhow::bail!("no second window has opened")
}

/// A lesson's figure replaces the stage while the text discusses it. The stage returns with the next event.
#[tokio::test]
async fn lesson_figure_replaces_the_stage() -> Result<()> {
    visit("#/lesson/quorums/1", async |page| {
        page.key("f").await?;
        let is_tall = "document.querySelector('.presentation-figure svg')?.getBoundingClientRect().height > 300";
        page.wait_until(is_tall).await?;
        ensure!(page.holds("!document.querySelector('.presentation .card')").await?);
        page.key("End").await?;
        page.wait_until("document.querySelector('.presentation .card') && !document.querySelector('.presentation-figure')")
            .await
    })
    .await
}
