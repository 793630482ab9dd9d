//! The catalogue: opening lessons, playing them to the end, and searching.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use app::{AppState, Navigation, Page, Playback, Progress, Quiz, Request, Route, Simulation};
use paxoscope::lesson::{Catalogue, decks};

use crate::support::{Visit, sweep, visit};
use crate::views::overview::wait_for_text;

/// Records every missing translation and unfilled placeholder rendered from now on. It inspects only changed nodes,
/// because scanning the whole page at each step would take longer than playing the lessons.
const WATCH_MISSING_TEXT: &str = r"window.missing = new Set();
    const look = text => text?.match(/\[[a-z]+(-[a-z0-9]+)+\]|\{ ?\$/g)?.forEach(text => missing.add(text));
    look(document.body.innerHTML);
    new MutationObserver(changes => changes.forEach(change => {
        change.addedNodes.forEach(node => look(node.outerHTML ?? node.data));
        look(change.type === 'attributes' ? change.target.getAttribute(change.attributeName) : change.target.data);
    })).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });";

/// Dispatches keys in turn, each after the page has handled the previous one. The page is hidden meanwhile, because
/// painting thousands of frames would take minutes. Other tests step through lessons with real key presses and check
/// the rendering. An answer or a skip may start playback, so the next key follows at once, before a timer can add a step.
const PRESS: &str = "const [keys, done] = arguments;
    const { port1, port2 } = new MessageChannel();
    document.body.hidden = true;
    port1.onmessage = () => {
        if (!keys.length) return done(document.body.hidden = false);
        let key;
        do {
            key = keys.shift();
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
        } while (key !== 'ArrowRight' && keys.length);
        port2.postMessage(null);
    };
    port2.postMessage(null)";

/// Playing a lesson to its end, with the first answer to every question and every task skipped.
struct Playthrough {
    keys: Vec<&'static str>,
    /// The final route.
    end: String,
    /// Whether the lesson is scored, and those answers leave part of its score open.
    lacks_points: bool,
}

/// Runs the page's reducer natively to find the questions.
fn playthrough(slug: &str) -> Result<Playthrough> {
    let mut state = AppState::new(Progress::default());
    state.handle(Navigation::Go(Route::Lesson { slug: slug.to_owned(), stop: 0 }));
    let mut keys = Vec::new();
    loop {
        let Page::Lesson(page) = &state.page else {
            anyhow::bail!("{slug} is not a lesson: {:?}", state.problem)
        };
        let (key, request): (_, Request) = if page.waits_for_answer() {
            ("1", Simulation::Choose(1).into())
        } else if state.has_point_at_stake() {
            ("0", Quiz::Skip.into())
        } else if page.stop < page.played.last_stop() {
            ("ArrowRight", Playback::Step.into())
        } else {
            let lacks_points = state.lesson_score().is_some_and(|score| !score.is_complete());
            return Ok(Playthrough { keys, end: state.page.route().to_string(), lacks_points });
        };
        keys.push(key);
        state.handle_input(request);
    }
}

/// Goes home and follows the link to a deck's page, or for `none` to *Learn*.
async fn open_deck(page: &Visit, key: &str) -> Result<()> {
    page.key("o").await?;
    page.wait_for_hash("#/").await?;
    let address = if key == "none" { "#/learn".to_owned() } else { format!("#/deck/{key}") };
    page.wait_for(&format!("a[href='{address}']")).await?.click().await?;
    page.wait_for(".chapters").await?;
    page.wait_for_hash(&address).await
}

/// Evaluates a string list expression on every deck's page and concatenates the results.
async fn list_in_all_decks(page: &Visit, expression: &str) -> Result<Vec<String>> {
    let mut all = Vec::new();
    for key in decks().iter().map(|deck| deck.key).chain(["none"]) {
        open_deck(page, key).await?;
        all.extend(page.list(expression).await?);
    }
    Ok(all)
}

/// Opens a lesson by its link in the catalogue and plays it to its end.
async fn play(
    page: &Visit,
    deck: &str,
    slug: &str,
    Playthrough { keys, end, .. }: &Playthrough,
) -> Result<()> {
    open_deck(page, deck).await?;
    let link = page.wait_for(&format!(".home a[href='#/lesson/{slug}/0']")).await?;
    link.click().await?;
    page.wait_for_hash(&format!("#/lesson/{slug}/0")).await?;
    // The URL changes before the lesson renders, and keys pressed in between would go to the catalogue.
    page.wait_for(".lesson .steps").await?;
    page.client.execute_async(PRESS, vec![serde_json::json!(keys)]).await?;
    page.wait_for_hash(end).await?;
    let parts = "[...document.querySelectorAll('.lesson .steps button')]";
    ensure!(
        page.holds(&format!("{parts}.at(-1).getAttribute('aria-current') === 'step'")).await?,
        "the last part is not the current one"
    );
    let is_over = "['lesson “', 'nothing left to do'].some(end => document.querySelector('.next-step').textContent.includes(end))";
    ensure!(page.holds(is_over).await?, "the lesson is not finished");
    ensure!(
        page.holds("!document.querySelector('.quiz:not(.task-card) button:not([aria-disabled])')").await?,
        "a question is still open"
    );
    let missing = page.list("[...window.missing]").await?;
    ensure!(missing.is_empty(), "missing translations: {missing:?}");
    let errors = page.console_errors().await?;
    ensure!(errors.is_empty(), "{errors:?}");
    Ok(())
}

#[tokio::test]
async fn every_chapter_opens_and_plays_to_the_end() -> Result<()> {
    visit("#/", async |page| {
        page.client.execute(WATCH_MISSING_TEXT, Vec::new()).await?;
        let links = "[...document.querySelectorAll('.deck a')].map(link => link.getAttribute('href'))";
        let listed = list_in_all_decks(page, links).await?;
        let listed: BTreeSet<&str> = listed.iter().filter_map(|link| link.strip_prefix("#/lesson/")).collect();
        assert_eq!(listed.len(), Catalogue::default().lessons().count(), "{listed:?}");
        // The reducer tests play all lessons, so the first of each chapter is enough to test the rendering.
        let mut sample: Vec<_> = Catalogue::default().lessons().collect();
        sample.dedup_by_key(|entry| (entry.deck, entry.chapter));
        let (mut has_answered, mut finished) = (false, BTreeSet::new());
        for entry in sweep(sample, 0) {
            let playthrough = playthrough(entry.slug)?;
            play(page, entry.deck, entry.slug, &playthrough).await.context(entry.slug)?;
            has_answered |= playthrough.keys.contains(&"1");
            if !playthrough.lacks_points {
                finished.insert(entry.slug.to_owned());
            }
        }
        ensure!(has_answered && !finished.is_empty(), "the sample needs a question and a finished lesson");
        // Finishing this lesson of an earlier release also finishes those that have replaced it.
        if finished.contains("course-attempts") {
            finished.extend(["course-one-server", "course-split-vote", "course-second-vote"].map(str::to_owned));
        }
        let done = "[...document.querySelectorAll('.deck li[data-reading=done] a')].map(link => link.hash.split('/')[2])";
        assert_eq!(BTreeSet::from_iter(list_in_all_decks(page, done).await?), finished);
        Ok(())
    })
    .await
}

/// Returns the lesson titles shown in the catalogue.
async fn titles(page: &Visit) -> Result<Vec<String>> {
    page.list("[...document.querySelectorAll('.lesson-title')].map(title => title.textContent)").await
}

async fn check_search_status(page: &Visit, expected: &str) -> Result<()> {
    let status = "document.querySelector('.search [role=status]').textContent";
    let actual = page.eval_text(status).await?;
    ensure!(actual.contains(expected), "expected `{expected}` in the search status `{actual}`");
    Ok(())
}

#[tokio::test]
async fn search_answers_a_sentence_while_typing() -> Result<()> {
    const BOX: &str = "Ask a question about Paxos";
    visit("#/", async |page| {
        page.key("/").await?;
        assert_eq!(page.focus().await?, BOX);
        page.fill(BOX, "zebra").await?;
        check_search_status(page, "No results for “zebra”.").await?;
        assert_eq!(titles(page).await?, Vec::<String>::new());
        page.key("Escape").await?;
        page.wait_for(".duel").await?;
        page.fill(BOX, "what happens if the proposer dies").await?;
        assert_eq!(titles(page).await?[0], "What if the proposer crashes halfway?");
        page.key("Enter").await?;
        page.wait_for_hash("#/questions/what-if-the-proposer-crashes").await?;
        page.client.back().await?;
        page.wait_for_hash("#/").await?;
        check_search_status(page, "Enter opens").await
    })
    .await
}

#[tokio::test]
async fn catalogue_lists_decks_stages_and_scenarios() -> Result<()> {
    visit("#/", async |page| {
        for deck in decks() {
            open_deck(page, deck.key).await?;
            assert_eq!(page.eval_text("document.querySelector('main h1').textContent").await?, deck.name());
            let byline = page.eval_text("document.querySelector('main .quiet').textContent").await?;
            ensure!(byline.contains(deck.by), "{byline}");
        }
        let headings = "[...document.querySelectorAll('.chapter h3')].map(title => title.textContent)";
        let shown = list_in_all_decks(page, headings).await?;
        for stage in ["1. Two-phase commit", "13. Paxos", "4. Replicas"] {
            ensure!(shown.contains(&stage.to_owned()), "{stage} is not in {shown:?}");
        }
        let marks = "[...document.querySelectorAll('.fails')].map(mark => mark.textContent)";
        let mut fails = list_in_all_decks(page, marks).await?;
        page.click("link", "Sandbox").await?;
        page.wait_for(".banner a[href='#/scenarios']").await?.click().await?;
        wait_for_text(page, "#scenarios", "A majority crashes").await?;
        wait_for_text(page, "#scenarios", "Nine acceptors, split 3–3–3").await?;
        fails.extend(page.list(marks).await?);
        ensure!(fails.contains(&"violates: 3 Durability (liveness)".to_owned()), "{fails:?}");
        Ok(())
    })
    .await
}
