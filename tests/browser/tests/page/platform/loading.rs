//! Loading the built page.

use crate::support::visit;
use anyhow::{Result, ensure};
use paxoscope_browser::{PageServer, Session};

/// Loads the page from `path`, and checks that it logs no errors and requests nothing outside that path.
async fn check_loads_from(path: &str) -> Result<()> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.open(&server.url(path)).await?;
    assert_eq!(session.client.title().await?, "Paxoscope");
    assert_eq!(session.console_errors().await?, Vec::<String>::new());
    assert_eq!(session.requests_outside(&server.origin).await?, Vec::<String>::new());
    let paths = server.take_paths();
    let strays: Vec<_> = paths.iter().filter(|requested| !requested.starts_with(path)).collect();
    assert!(strays.is_empty(), "{strays:?} are not under {path}");
    assert!(paths.iter().any(|requested| requested.contains(".wasm")), "{paths:?}");
    Ok(())
}

#[tokio::test]
async fn page_loads_from_the_root_of_a_server() -> Result<()> {
    check_loads_from("/").await
}

#[tokio::test]
async fn page_loads_from_any_path() -> Result<()> {
    check_loads_from("/any/sub/path/").await
}

#[tokio::test]
async fn loaded_page_has_no_accessibility_fault() -> Result<()> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.open(&server.url("/")).await?;
    session.check_accessibility("the page").await
}

/// The static markup in `index.html` is visible until the module loads, and must not move or change afterwards.
#[tokio::test]
async fn static_banner_matches_the_rendered_banner() -> Result<()> {
    let server = PageServer::start().await?;
    let session = Session::start().await?;
    session.open(&server.url("/")).await?;
    let script = "const done = arguments[0];
        const brand = page => page.querySelector('body > .banner > .brand');
        fetch('./').then(answer => answer.text()).then(text => {
            const first = brand(new DOMParser().parseFromString(text, 'text/html'));
            done(first.isEqualNode(brand(document)) ? 'the same' : first.outerHTML + brand(document).outerHTML);
        })";
    assert_eq!(session.client.execute_async(script, Vec::new()).await?, "the same");
    Ok(())
}

#[tokio::test]
async fn no_action_needs_the_network_once_the_page_has_loaded() -> Result<()> {
    let (mut server, session) = (PageServer::start().await?, Session::start().await?);
    session.open(&server.url("/")).await?;
    server.stop().await?;
    session.goto_route("#/lesson/multi-paxos/3?lang=de").await?;
    session
        .wait_until("document.documentElement.lang === 'de' && document.querySelector('.diagram')")
        .await?;
    session.press("l").await?;
    session.wait_for(".qr-dark").await.map(drop)
}

#[tokio::test]
async fn site_serves_the_licences_that_its_help_dialog_links_to() -> Result<()> {
    visit("#/sandbox", async |page| {
        page.press("?").await?;
        page.wait_for(".about a").await?;
        let follow =
            "fetch(document.querySelector('.about a').href).then(it => it.text()).then(arguments[0]);";
        let text = page.client.execute_async(follow, Vec::new()).await?;
        for name in ["Crate: yew ", "Crate: rhai ", "Inter Project", "@codemirror/view"] {
            ensure!(text.as_str().is_some_and(|text| text.contains(name)), "{name} has no notice");
        }
        Ok(())
    })
    .await
}
