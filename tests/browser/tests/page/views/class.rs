//! Live questions, with one browser as the lecturer and another as a student.

use crate::support::PHONE;
use anyhow::{Context, Result, ensure};
use clap::Parser;
use paxoscope::lesson::Syllabus;
use paxoscope_browser::{Session, Viewport};
use paxoscope_site::Site;
use paxoscope_site::serve::{Options, Server};
use std::path::PathBuf;

const LESSON: &str = "---\ntitle: Tea\nproposers: A wants tea\nacceptors: x y z\n---\n\n## Majorities\n\n```ask\nIs <font>one</font> of three enough?\n- Yes\n+ No\n= That is why.\n```\n";

#[derive(Parser)]
struct Arguments {
    #[command(flatten)]
    options: Options,
}

pub fn relay(flags: &[&str]) -> Result<Server> {
    let options =
        Arguments::parse_from([&["serve", "--class", "--host=127.0.0.1", "--port=0"], flags].concat())
            .options;
    let mut course = Syllabus::default();
    "Tea time".clone_into(&mut course.title);
    course.order = vec!["tea".to_owned()];
    course.sources.insert("tea".to_owned(), LESSON.to_owned());
    let page =
        std::env::var_os("PAXOSCOPE_DIST").map(PathBuf::from).context("run with `cargo xtask test`")?;
    let server = Server::bind(&options)?;
    server.show(Site::read(&page)?.with_course(&serde_json::to_value(course)?, [])?)?;
    Ok(server)
}

/// Runs a new relay, which knows no room, for as long as `work` takes.
pub async fn while_serving(server: &Server, work: impl Future<Output = Result<()>>) -> Result<()> {
    tokio::select! {
        result = server.serve() => result,
        result = work => result,
    }
}

pub async fn shows(page: &Session, selector: &str, text: &str) -> Result<()> {
    page.wait_until(&format!("document.querySelector('{selector}')?.textContent.includes('{text}')")).await
}

pub async fn choose(phone: &Session, option: usize) -> Result<()> {
    phone.wait_for(&format!("#options [aria-disabled=false]:nth-child({option})")).await?.click().await?;
    shows(phone, "#status", "change it").await
}

/// Waits until the lecturer's page has these counts for its first vote. A changed answer does not show on the screen.
async fn wait_for_stored_votes(screen: &Session, [yes, no]: [u16; 2]) -> Result<()> {
    const ROUND: &str = "JSON.parse(localStorage.getItem('paxoscope.class.2@/'))?.questions[0]?.rounds[0]";
    screen.wait_until(&format!("{ROUND}?.phones.join() === '{yes},{no}'")).await
}

#[tokio::test]
async fn class_votes_twice_through_reloads_and_a_restart_in_chromium() -> Result<()> {
    let (server, screen, phone) = (relay(&[])?, Session::start().await?, Session::start().await?);
    let link = server.lecturer_link().context("a link")?;
    let (site, key) = link.split_once("lecture#").context("a key")?;
    screen.resize(Viewport { width: 1280, height: 720 }).await?;
    while_serving(&server, async {
        screen.client.goto(&link).await?;
        let code = screen.wait_for(".class-code").await?.text().await?;
        phone.open(&format!("{site}join")).await?;
        phone.resize(PHONE).await?;
        phone.by_role("textbox", "Room code").await?.send_keys(&code.to_lowercase()).await?;
        phone.click("button", "Join").await?;
        screen.goto_route("#/lesson/tea/0").await?;
        shows(&phone, "#question", "Is <font>one</font> of three").await?;
        choose(&phone, 2).await?;
        wait_for_stored_votes(&screen, [0, 1]).await?;
        choose(&phone, 1).await?;
        wait_for_stored_votes(&screen, [1, 0]).await?;
        shows(&screen, ".class-count", "1 of 1").await?;
        let is_secret = format!("!document.querySelector('.vote-share') && !(location.href + document.body.innerHTML).includes('{key}')");
        ensure!(screen.evaluate(&is_secret).await? == true);
        screen.check_light_and_dark("an open vote").await?;
        phone.reload_document().await?;
        phone.wait_for("#options [aria-pressed=true]:first-child").await?;
        phone.check_light_and_dark("a phone").await?;
        let bytes = phone.evaluate("performance.getEntries().reduce((sum, it) => sum + (it.decodedBodySize ?? 0), 0)").await?;
        ensure!(bytes.as_u64().is_some_and(|bytes| (5_000..30_000).contains(&bytes)), "{bytes} bytes");
        Ok(())
    })
    .await?;
    shows(&screen, ".class-warning", "No connection").await?;
    while_serving(&server, async {
        screen.reload().await?;
        screen.wait_for(".class-panel .qr").await?;
        shows(&screen, ".class-count", "1 of 1").await?;
        screen.press("PageDown").await?;
        shows(&screen, ".vote-share", "100%").await?;
        shows(&phone, "#status", "closed").await?;
        ensure!(phone.evaluate("!document.querySelector('[data-right]')").await? == true);
        // The page offers a second vote once it has heard that the phone is back.
        shows(&screen, ".class-actions button:last-child", "Ask again").await?;
        screen.press("PageDown").await?;
        shows(&phone, "#status", "again").await?;
        choose(&phone, 2).await?;
        shows(&screen, ".class-count", "1 of 1").await?;
        screen.press("PageDown").await?;
        shows(&screen, ".vote-share", "100% → 0%").await?;
        screen.press("PageDown").await?;
        shows(&phone, "#status", "Your answer is right").await?;
        phone.wait_until("document.querySelector('#step').href.endsWith('/#/lesson/tea/0')").await
    })
    .await
}

/// Joins the room whose code the screen shows, and returns that code.
pub async fn join(phone: &Session, screen: &Session, site: &str) -> Result<String> {
    let code = screen.wait_for(".class-code").await?.text().await?;
    phone.open(&format!("{site}join?room={}", code.replace(' ', ""))).await?;
    Ok(code)
}

#[tokio::test]
async fn room_follows_the_lecturer_to_a_second_tab_in_chromium() -> Result<()> {
    let (server, screen, phone) = (relay(&[])?, Session::start().await?, Session::start().await?);
    let link = server.lecturer_link().context("a link")?;
    let (site, _) = link.split_once("lecture#").context("a key")?;
    while_serving(&server, async {
        screen.client.goto(&link).await?;
        let code = join(&phone, &screen, site).await?;
        screen.goto_route("#/lesson/tea/0").await?;
        choose(&phone, 1).await?;
        shows(&screen, ".class-count", "1 of 1").await?;
        // A tab that the driver has left may be hidden, so it records its warnings as they appear.
        let record = "window.warnings = '', new MutationObserver(() => warnings += document.querySelector('.class-warning')?.textContent)
            .observe(document.body, { childList: true, subtree: true })";
        screen.evaluate(record).await?;

        let first = screen.client.window().await?;
        let second = screen.client.new_window(true).await?.handle;
        screen.client.switch_to_window(second).await?;
        screen.client.goto(site).await?;
        shows(&screen, ".class-bar .class-code", &code).await?;
        shows(&screen, ".class-bar", "1 has joined").await?;
        choose(&phone, 2).await?;
        screen.client.close_window().await?;

        screen.client.switch_to_window(first).await?;
        screen.wait_until("warnings.includes('Another tab') && !document.querySelector('.class-warning')").await?;
        screen.press("PageDown").await?;
        screen.wait_until("document.querySelectorAll('.vote-share')[1]?.textContent.includes('100%')").await?;
        shows(&phone, "#status", "closed").await
    })
    .await
}

#[tokio::test]
async fn lecturer_enters_the_server_key_closes_the_room_and_starts_afresh_in_chromium() -> Result<()> {
    let server = relay(&["--server-key=open sesame"])?;
    let (screen, phone) = (Session::start().await?, Session::start().await?);
    let link = server.lecturer_link().context("a link")?;
    let (site, _) = link.split_once("lecture#").context("a key")?;
    while_serving(&server, async {
        screen.client.goto(&format!("{site}lecture")).await?;
        let field = screen.wait_for("form:not([hidden]) #key").await?;
        field.send_keys("open\n").await?;
        shows(&screen, "[role=alert]", "not this server").await?;
        screen.check_light_and_dark("the server key").await?;
        field.send_keys(" sesame\n").await?;
        screen.wait_for(".class-code").await?;
        screen.wait_for(".class-room summary").await?.click().await?;
        screen.click("button", "Close to newcomers").await?;
        shows(&screen, ".class-room summary", "closed").await?;
        screen.check_light_and_dark("a closed room").await?;
        let code = join(&phone, &screen, site).await?;
        shows(&phone, "#status", "closed to newcomers").await?;
        screen.click("button", "Admit newcomers").await?;
        shows(&phone, "#status", "You have joined").await?;

        screen.wait_for(".class-room details summary").await?.click().await?;
        screen.click("button", "Yes, everybody joins again").await?;
        screen.wait_for(".class-room:not([open])").await?;
        shows(&phone, "#status", "No room has this code").await?;
        ensure!(join(&phone, &screen, site).await? != code);
        shows(&screen, ".class-bar", "1 has joined").await
    })
    .await
}
