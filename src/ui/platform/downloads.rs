//! Downloads the parts of the page that its module lacks: content, other languages and the worker.
//!
//! A part is fetched when something needs it. Once the page is live, the rest follows in the background, so that a visit
//! soon survives a lost connection or a new deployment.

use super::worker_module::{self, WorkerModule};
use super::{document, dom, network, window};
use app::Download;
use gloo_events::EventListener;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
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

/// What the user has asked for, and is waiting for a download.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Waiter {
    /// A request to the reducer.
    Input,
    /// A search or an export.
    Tool,
}

struct Transfer {
    status: Status,
    /// A failure that nothing waits for is not reported, and is retried on demand.
    waiters: BTreeSet<Waiter>,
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
pub fn need(download: &Download, waiter: Waiter) -> Status {
    announcing(|| request(download, &[waiter].into()))
}

/// Whether this has asked for a download, and the user has not dismissed its failure.
pub fn is_waiting(waiter: Waiter) -> bool {
    TRANSFERS.with_borrow(|transfers| transfers.values().any(|transfer| transfer.waiters.contains(&waiter)))
}

/// Notes that this waits for no download any more.
pub fn release(waiter: Waiter) {
    announcing(|| {
        TRANSFERS.with_borrow_mut(|transfers| {
            for transfer in transfers.values_mut() {
                transfer.waiters.remove(&waiter);
            }
        });
    });
}

fn announcing<T>(change: impl FnOnce() -> T) -> T {
    let before = status();
    let result = change();
    if status() != before {
        // The caller may be rendering.
        spawn_local(async { announce() });
    }
    result
}

/// The worker's module, once it has arrived.
pub fn worker() -> Option<Rc<WorkerModule>> {
    WORKER.with_borrow(Clone::clone)
}

/// The worst status among the downloads that the user is waiting for.
pub fn status() -> Status {
    TRANSFERS.with_borrow(|transfers| {
        let needed = transfers.values().filter(|transfer| !transfer.waiters.is_empty());
        needed.map(|transfer| transfer.status).max().unwrap_or(Status::Done)
    })
}

/// Calls `on_change` whenever a download has begun or ended.
pub fn watch(on_change: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), CHANGE_EVENT, move |_| on_change())
}

pub fn retry() {
    for (part, waiters) in take_failed() {
        start(part, &waiters);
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
        while groups
            .pop_if(|group| request(group, &BTreeSet::new()) != Status::Pending || awaits_build(group))
            .is_some()
        {}
        document::set_root_attr("data-downloaded", groups.is_empty().then_some(""));
    };
    advance();
    watch(advance).forget();
}

/// Switches to the worker's module that `cargo xtask serve` has just built.
pub fn follow_new_worker() {
    let unbuilt = TRANSFERS.with_borrow_mut(|transfers| transfers.remove(&Part::Worker(None)));
    request(&Download::Worker, &unbuilt.map_or_default(|transfer| transfer.waiters));
}

/// Whether the worker's module that the page names now has arrived.
pub fn has_latest_worker() -> bool {
    let part = Part::Worker(worker_module::addresses());
    TRANSFERS.with_borrow(|transfers| transfers.get(&part).is_some_and(|it| it.status == Status::Done))
}

/// Whether `cargo xtask serve` has yet to build this.
pub fn awaits_build(download: &Download) -> bool {
    *download == Download::Worker && worker_module::addresses().is_none()
}

fn request(download: &Download, waiters: &BTreeSet<Waiter>) -> Status {
    let parts = match download {
        Download::Content(paths) => paths.iter().map(|path| part_with(path)).collect(),
        Download::Worker => vec![Part::Worker(worker_module::addresses())],
    };
    parts.into_iter().map(|part| start(part, waiters)).max().unwrap_or(Status::Done)
}

fn part_with(path: &'static str) -> Part {
    PACKS.with(|packs| {
        let pack = packs.iter().find(|(_, paths)| paths.iter().any(|other| other == path));
        pack.map_or(Part::File(path), |(address, _)| Part::Pack(address.clone()))
    })
}

fn start(part: Part, waiters: &BTreeSet<Waiter>) -> Status {
    TRANSFERS.with_borrow_mut(|transfers| {
        if let Some(transfer) = transfers.get_mut(&part) {
            let has_failed_unnoticed =
                matches!(transfer.status, Status::Failed(_)) && transfer.waiters.is_empty();
            if waiters.is_empty() || !has_failed_unnoticed {
                transfer.waiters.extend(waiters);
                return transfer.status;
            }
        }
        transfers.insert(part.clone(), Transfer { status: Status::Pending, waiters: waiters.clone() });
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

/// Marks all failures as unnoticed again, and returns their parts and waiters.
fn take_failed() -> Vec<(Part, BTreeSet<Waiter>)> {
    TRANSFERS.with_borrow_mut(|transfers| {
        let failed =
            transfers.iter_mut().filter(|(_, transfer)| matches!(transfer.status, Status::Failed(_)));
        failed.map(|(part, transfer)| (part.clone(), std::mem::take(&mut transfer.waiters))).collect()
    })
}

fn announce() {
    dom::send_to_window(CHANGE_EVENT);
}
