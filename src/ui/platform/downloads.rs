//! Downloads the parts of the page that its module lacks: content, other languages and the worker.
//!
//! A part is fetched when something needs it. Once the page is live, the rest follows in the background, so that a visit
//! soon survives a lost connection or a new deployment.

use super::worker_module::{self, WorkerModule};
use super::{document, dom, network, window};
use app::Download;
use gloo_events::EventListener;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use text::content;
use wasm_bindgen_futures::spawn_local;

const CHANGE_EVENT: &str = "paxoscope-download";

/// The later variants are the worse ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Done,
    Pending,
    Failed(Failure),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    Unreachable,
    /// The host answers, but no longer has this build's file.
    Replaced,
}

impl From<Option<u16>> for Failure {
    fn from(http_status: Option<u16>) -> Self {
        if matches!(http_status, Some(403 | 404 | 410)) { Failure::Replaced } else { Failure::Unreachable }
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// The address of a JSON object, with texts by path.
    Pack(String),
    /// A single file. Trunk copies the content without packing it.
    File(&'static str),
    /// The worker's module. `cargo xtask serve` names it only once it is built.
    Worker(Option<worker_module::Addresses>),
}

struct Transfer {
    status: Status,
    /// Whether the user is waiting. Other failures are not reported, and are retried on demand.
    is_needed: bool,
}

thread_local! {
    /// The paths in each pack, as `cli/site/src/packs.rs` lists them.
    static PACKS: BTreeMap<String, Vec<String>> = {
        let json = dom::find("script#packs").and_then(|block| block.text_content());
        serde_json::from_str(&json.unwrap_or_default()).unwrap_or_default()
    };
    static TRANSFERS: RefCell<BTreeMap<Part, Transfer>> = RefCell::default();
    static WORKER: RefCell<Option<Rc<WorkerModule>>> = RefCell::default();
}

/// Starts a download unless it has been tried, and returns how it stands.
pub fn need(download: &Download) -> Status {
    let before = status();
    let own = request(download, true);
    if status() != before {
        // The caller may be rendering.
        spawn_local(async { announce() });
    }
    own
}

/// The worker's module, once it has arrived.
pub fn worker() -> Option<Rc<WorkerModule>> {
    WORKER.with_borrow(Clone::clone)
}

/// The worst status among the downloads that the user is waiting for.
pub fn status() -> Status {
    TRANSFERS.with_borrow(|transfers| {
        let needed = transfers.values().filter(|transfer| transfer.is_needed);
        needed.map(|transfer| transfer.status).max().unwrap_or(Status::Done)
    })
}

/// Calls `on_change` whenever a download has begun or ended.
pub fn watch(on_change: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), CHANGE_EVENT, move |_| on_change())
}

pub fn retry() {
    for part in take_failed() {
        start(part, true);
    }
    announce();
}

pub fn dismiss_failures() {
    take_failed();
    announce();
}

/// Downloads everything, one group after another: the reader's language, the worker, and the other languages.
pub fn prefetch() {
    let paths = |files: &mut dyn Iterator<Item = &'static content::File>| {
        Download::Content(files.filter(|file| file.peek().is_none()).map(|file| file.path).collect())
    };
    let own_language = paths(&mut content::in_language(text::current_language()));
    let groups = RefCell::new(vec![paths(&mut content::files()), Download::Worker, own_language]);
    let advance = move || {
        let mut groups = groups.borrow_mut();
        while groups.pop_if(|group| request(group, false) != Status::Pending || awaits_build(group)).is_some()
        {
        }
        document::set_root_attr("data-downloaded", groups.is_empty().then_some(""));
    };
    advance();
    watch(advance).forget();
}

/// Switches to the worker's module that `cargo xtask serve` has just built.
pub fn follow_new_worker() {
    let unbuilt = TRANSFERS.with_borrow_mut(|transfers| transfers.remove(&Part::Worker(None)));
    request(&Download::Worker, unbuilt.is_some_and(|transfer| transfer.is_needed));
}

/// Whether `cargo xtask serve` has yet to build this.
pub fn awaits_build(download: &Download) -> bool {
    *download == Download::Worker && worker_module::addresses().is_none()
}

fn request(download: &Download, is_needed: bool) -> Status {
    let parts = match download {
        Download::Content(paths) => paths.iter().map(|path| part_with(path)).collect(),
        Download::Worker => vec![Part::Worker(worker_module::addresses())],
    };
    parts.into_iter().map(|part| start(part, is_needed)).max().unwrap_or(Status::Done)
}

fn part_with(path: &'static str) -> Part {
    PACKS.with(|packs| {
        let pack = packs.iter().find(|(_, paths)| paths.iter().any(|other| other == path));
        pack.map_or(Part::File(path), |(address, _)| Part::Pack(address.clone()))
    })
}

fn start(part: Part, is_needed: bool) -> Status {
    TRANSFERS.with_borrow_mut(|transfers| {
        if let Some(transfer) = transfers.get_mut(&part) {
            let has_failed_unnoticed = matches!(transfer.status, Status::Failed(_)) && !transfer.is_needed;
            if !(is_needed && has_failed_unnoticed) {
                transfer.is_needed |= is_needed;
                return transfer.status;
            }
        }
        transfers.insert(part.clone(), Transfer { status: Status::Pending, is_needed });
        if part != Part::Worker(None) {
            spawn_local(finish(part));
        }
        Status::Pending
    })
}

async fn finish(part: Part) {
    let status = fetch(&part).await.map_or_else(Status::Failed, |()| Status::Done);
    TRANSFERS.with_borrow_mut(|transfers| {
        transfers.entry(part).and_modify(|transfer| transfer.status = status);
    });
    announce();
}

async fn fetch(part: &Part) -> Result<(), Failure> {
    match part {
        Part::Pack(address) => {
            // Some hosts answer every unknown path with a page.
            let texts: BTreeMap<String, String> =
                serde_json::from_str(&network::get_text(address).await?).map_err(|_| Failure::Replaced)?;
            for (path, text) in texts {
                content::supply(&path, &text);
            }
        }
        Part::File(path) => content::supply(path, &network::get_text(path).await?),
        Part::Worker(Some(addresses)) => WORKER.set(Some(Rc::new(WorkerModule::load(addresses).await?))),
        Part::Worker(None) => {}
    }
    Ok(())
}

/// Marks the failures that the user has seen as unnoticed again, and returns their parts.
fn take_failed() -> Vec<Part> {
    TRANSFERS.with_borrow_mut(|transfers| {
        let failed =
            transfers.iter_mut().filter(|(_, transfer)| matches!(transfer.status, Status::Failed(_)));
        failed
            .filter_map(|(part, transfer)| std::mem::take(&mut transfer.is_needed).then(|| part.clone()))
            .collect()
    })
}

fn announce() {
    dom::send_to_window(CHANGE_EVENT);
}
