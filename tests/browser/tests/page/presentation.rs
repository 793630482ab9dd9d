//! Presentation mode and the speaker's window.

use anyhow::{Context, Result, ensure};
use fantoccini::wd::WindowHandle;
use paxoscope::app::{Action, AppState, Page, Progress};
use paxoscope::lesson::index;
use paxoscope::share::Route;
use paxoscope_browser::{Session, Viewport};

use crate::support::{DESKTOP, PHONE, Visit, visit};

async fn place(page: &Visit) -> Result<String> {
    page.words("document.querySelector('.hall-dots .visually-hidden, .hall-place').textContent").await
}

#[tokio::test]
async fn remote_steps_through_a_lesson_before_a_hall() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.key("f").await?;
        page.wait_for(".hall").await?;
        page.wait_until("document.fullscreenElement").await?;
        ensure!(page.holds("!document.querySelector('.banner, .side, .panel')").await?, "only the picture");
        let is_slim = "document.querySelector('.hall-bar').getBoundingClientRect().height <= innerHeight / 6";
        ensure!(page.holds(is_slim).await?, "the story takes little of the picture");
        page.keys(&["PageDown", "PageDown", "PageDown", "PageUp"]).await?;
        ensure!(place(page).await? == "2 / 63", "{}", place(page).await?);
        page.key(".").await?;
        ensure!(page.holds("document.querySelector('.hall-blank')").await?, "the point blanks the screen");
        page.key("PageDown").await?;
        ensure!(page.holds("!document.querySelector('.hall-blank')").await?, "a step shows it again");
        ensure!(place(page).await? == "2 / 63", "and is not taken");
        page.key("v").await?;
        ensure!(
            page.holds("document.querySelector('.hall .spacetime') && !document.querySelector('.network')")
                .await?,
            "V: the diagram"
        );
        page.key("v").await?;
        ensure!(
            page.holds("document.querySelector('.hall .spacetime') && document.querySelector('.network')")
                .await?,
            "V: both"
        );
        page.key("Escape").await?;
        page.wait_for(".banner").await?;
        page.is_at("#/lesson/duel/2").await
    })
    .await
}

#[tokio::test]
async fn remote_alone_begins_and_shows_an_answer_before_it_goes_on() -> Result<()> {
    visit("#/", async |page| {
        // What is asked there is about reasons, which no run shows.
        page.open(&page.server.url("/?present#/lesson/agents/13")).await?;
        page.wait_for(".hall").await?;
        page.key("F5").await?;
        page.wait_until("document.fullscreenElement").await?;
        for (key, at, is_told) in [
            ("PageDown", "14 / 30", false),
            ("PageDown", "14 / 30", true),
            ("PageDown", "15 / 30", false),
            ("PageUp", "14 / 30", false),
        ] {
            page.key(key).await?;
            ensure!(place(page).await? == at, "{key}: {}", place(page).await?);
            let told =
                "document.querySelector('.hall-question .explanation')?.textContent.startsWith('The answer is “No: one acceptor is not a quorum”.')";
            ensure!(page.holds(told).await? == is_told, "{key}, {at}");
        }
        page.key("Escape").await?;
        page.wait_for(".banner").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn words_on_the_stage_are_large_enough_for_the_back_row() -> Result<()> {
    visit("#/lesson/duel/5", async |page| {
        page.resize(paxoscope_browser::Viewport { width: 1920, height: 1080 }).await?;
        // The screen of a browser without a window is smaller than that, so it must not be filled.
        page.evaluate("void (Element.prototype.requestFullscreen = undefined)").await?;
        page.key("f").await?;
        page.wait_until(
            "parseFloat(getComputedStyle(document.querySelector('.hall .pill')).fontSize) >= 24 \
             && parseFloat(getComputedStyle(document.querySelector('.hall .card-line')).fontSize) >= 24",
        )
        .await?;
        page.key("v").await?;
        let size =
            |of: &str| format!("parseFloat(getComputedStyle(document.querySelector('.hall {of}')).fontSize)");
        page.wait_until(&format!("{} >= 24", size(".ink-label"))).await.context("the diagram")?;
        // Side by side both are smaller.
        page.key("v").await?;
        page.wait_until(&format!("{} >= 20 && {} >= 20", size(".ink-label"), size(".card-line")))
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
async fn speaker_sees_how_much_time_has_passed() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        let hall = page.client.window().await?;
        page.key("s").await?;
        page.client.switch_to_window(other_window(page, &hall).await?).await?;
        let clock = "document.getElementById('clock')?.textContent";
        // The file itself says 0:00; the clock runs once the window's script does, and only then the page is heard.
        page.wait_until("document.getElementById('waiting')?.hidden").await?;
        page.evaluate(
            "(clock => { const now = clock.now; clock.now = () => now() + 11 * 60_000; })(window.Date)",
        )
        .await?;
        page.wait_until(&format!("{clock}.startsWith('11:')")).await?;
        page.click("button", "Reset timer").await?;
        page.wait_until(&format!("{clock}.startsWith('0:')")).await?;
        page.client.switch_to_window(hall).await?;
        Ok(())
    })
    .await
}

/// The moments of all lessons at which most is told, the longest first.
fn longest_stories() -> Vec<String> {
    let mut state = AppState::new(Progress::default());
    let mut all = Vec::new();
    for entry in index() {
        state.reduce(Action::Go(Route::Lesson { slug: entry.slug.to_owned(), stop: 0 }));
        let Page::Lesson(lesson) = &state.page else { panic!("{} is no lesson", entry.slug) };
        let mut lesson = lesson.clone();
        for stop in 0..=lesson.course.last_stop() {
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

/// What of the slide nobody can read: what is cut off, and cannot be scrolled to either.
const CUT: &str = "(words => {
    words.scrollTop = words.scrollHeight;
    const last = words.lastElementChild.getBoundingClientRect().bottom;
    words.scrollTop = 0;
    const first = words.firstElementChild.getBoundingClientRect().top;
    const { top, bottom } = words.getBoundingClientRect();
    return Math.max(top - first, last - bottom, words.scrollWidth - words.clientWidth);
})(document.querySelector('.hall-slide'))";

/// A hall can't scroll. The longest stories are there, and the back row can read them.
#[tokio::test]
async fn whole_story_is_before_the_hall_however_long_it_is() -> Result<()> {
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
                    page.is_at(&route).await?;
                    page.wait_until(&format!("{CUT} <= 1")).await.context(route.clone())?;
                    let fits = "(words => words.scrollHeight <= words.clientHeight \
                        && parseFloat(getComputedStyle(words.firstElementChild).fontSize) >= 0.017 * innerHeight)\
                        (document.querySelector('.hall-slide'))";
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
                page.wait_for(".hall-story").await?;
                page.wait_until(&format!("{CUT} <= 1")).await.context(story.clone())?;
                page.has_no_fault(&format!("{story} in a frame")).await?;
            }
        }
        page.resize(DESKTOP).await
    })
    .await
}

#[tokio::test]
async fn hall_answers_by_hands_and_by_key() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.key("f").await?;
        for _ in 0..30 {
            if page.holds("document.querySelector('.hall-question')").await? {
                break;
            }
            page.key("PageDown").await?;
        }
        page.click("button", "Add a hand for answer 2").await?;
        page.click("button", "Add a hand for answer 2").await?;
        page.click("button", "Add a hand for answer 1").await?;
        page.wait_until("location.hash.endsWith('/17')").await?;
        page.client.refresh().await?;
        page.wait_for(".quiz").await?;
        page.settle().await?;
        page.key("f").await?;
        page.wait_for(".hands").await?;
        let hands =
            page.list("[...document.querySelectorAll('.hands output')].map(o => o.textContent)").await?;
        ensure!(hands == ["1", "2", "0"], "{hands:?}");
        page.key("2").await?;
        page.wait_until("document.querySelector('.explanation')?.textContent.startsWith('Not quite. The answer is “None”. That acceptor would break its promise')").await
    })
    .await
}

#[tokio::test]
async fn hall_has_no_accessibility_fault() -> Result<()> {
    visit("#/lesson/duel/0", async |page| {
        page.keys(&["f", "v", "v", "PageDown", "q"]).await?;
        for viewport in [DESKTOP, PHONE] {
            page.resize(viewport).await?;
            page.has_no_fault_in_light_and_dark(&format!("{} px wide", viewport.width)).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn speaker_is_told_what_would_follow_from_wrong_answers() -> Result<()> {
    visit("#/lesson/two-proposers/20", async |page| {
        let hall = page.client.window().await?;
        page.key("s").await?;
        let speaker = other_window(page, &hall).await?;
        page.client.switch_to_window(speaker).await?;
        page.wait_until("document.querySelectorAll('#answers li:not([data-right=true]) p').length === 2")
            .await?;
        ensure!(
            !page.holds("document.querySelector('#answers [data-right=true] p')").await?,
            "the right one"
        );
        page.client.switch_to_window(hall).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn both_windows_stay_in_step_also_when_one_is_loaded_anew() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        let hall = page.client.window().await?;
        page.key("s").await?;
        let speaker = other_window(page, &hall).await?;
        let is_at = async |words: &str| {
            page.wait_until(&format!("document.getElementById('place')?.textContent === '{words}'")).await
        };
        page.client.switch_to_window(speaker.clone()).await?;
        is_at("2 / 63").await?;
        page.wait_until("document.getElementById('notes').children.length === 2").await?;
        page.wait_until("document.getElementById('next').textContent.includes('deliver')").await?;
        page.press("PageDown").await?;
        is_at("3 / 63").await?;
        page.client.refresh().await?;
        is_at("3 / 63").await?;
        page.client.switch_to_window(hall.clone()).await?;
        page.is_at("#/lesson/duel/3").await?;
        page.client.refresh().await?;
        page.wait_for(".workbench").await?;
        page.settle().await?;
        page.key("PageDown").await?;
        page.client.switch_to_window(speaker).await?;
        is_at("4 / 63").await?;
        page.has_no_fault_in_light_and_dark("the speaker's window").await?;
        page.client.close_window().await?;
        page.client.switch_to_window(hall).await?;
        Ok(())
    })
    .await
}

/// Whoever loads the page anew by accident goes on before the hall. Only the full screen needs a key again.
#[tokio::test]
async fn presenting_goes_on_when_the_page_is_loaded_anew() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        let hall = page.client.window().await?;
        page.keys(&["f", "v", "v"]).await?;
        page.wait_for(".hall[data-view=both]").await?;
        page.key("s").await?;
        let speaker = other_window(page, &hall).await?;
        page.client.switch_to_window(hall.clone()).await?;
        page.client.refresh().await?;
        page.wait_for(".hall[data-view=both]").await?;
        page.key("PageDown").await?;
        page.client.switch_to_window(speaker).await?;
        page.wait_until("document.getElementById('place')?.textContent === '3 / 63'").await?;
        page.client.close_window().await?;
        page.client.switch_to_window(hall).await?;
        page.key("Escape").await?;
        page.wait_for(".workbench").await?;
        page.client.refresh().await?;
        page.wait_for(".workbench").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn buttons_of_the_hall_say_truly_what_is_on() -> Result<()> {
    visit("#/lesson/duel/2", async |page| {
        page.key("f").await?;
        let pressed = "[...document.querySelectorAll('.hall-tools button')].map(button => button.ariaPressed ?? '-').join(' ')";
        assert_eq!(page.words(pressed).await?, "- - false false - - - false false false -");
        page.keys(&["i", "b"]).await?;
        assert_eq!(page.words(pressed).await?, "- - false false - - - false true true -");
        Ok(())
    })
    .await
}

/// The second window, once it is there.
pub async fn other_window(page: &Session, hall: &WindowHandle) -> Result<WindowHandle> {
    for _ in 0..100 {
        let all = page.client.windows().await?;
        if let Some(other) = all.into_iter().find(|window| window != hall) {
            return Ok(other);
        }
        page.settle().await?;
    }
    anyhow::bail!("no second window has opened")
}

/// The figure of a lesson is what its words are about. Once something happens, the stage is there again.
#[tokio::test]
async fn figure_of_a_lesson_stands_before_the_hall() -> Result<()> {
    visit("#/lesson/quorums/1", async |page| {
        page.key("f").await?;
        let high = "document.querySelector('.hall-figure svg')?.getBoundingClientRect().height > 300";
        page.wait_until(high).await?;
        ensure!(page.holds("!document.querySelector('.hall .card')").await?);
        page.key("End").await?;
        page.wait_until("document.querySelector('.hall .card') && !document.querySelector('.hall-figure')")
            .await
    })
    .await
}
