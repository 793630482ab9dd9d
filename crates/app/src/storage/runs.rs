//! The list of saved runs and its storage format.

use crate::{Route, is_same_place};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The separator between stored runs.
pub(super) const SEPARATOR: &str = "\n\n";

/// The prefix of a lesson's URL.
const LESSON_PREFIX: &str = "#/lesson/";

/// The runs from earlier visits and those left during this one, newest first. The open page's run is added when saving.
#[derive(Clone, Debug, Default)]
pub struct Saved {
    pub(super) runs: Vec<SavedRun>,
}

/// A run as stored. It is decoded only when its page opens, and kept as it is if that fails.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct SavedRun {
    /// The URL of its page.
    pub address: Rc<str>,
    /// The packed run, or a run file from an earlier version.
    pub data: Option<Rc<str>>,
}

impl SavedRun {
    fn parse(stored: &str) -> Self {
        let (address, data) =
            stored.split_once('\n').map_or((stored, None), |(address, data)| (address, Some(data)));
        SavedRun { address: address.into(), data: data.map(Rc::from) }
    }

    fn write(&self) -> String {
        self.data
            .as_ref()
            .map_or_else(|| self.address.to_string(), |data| format!("{}\n{data}", self.address))
    }

    pub fn route(&self) -> Option<Route> {
        self.address.parse::<Route>().ok()
    }

    pub fn is_lesson(&self) -> bool {
        self.address.starts_with(LESSON_PREFIX)
    }

    /// Whether the run is of this route's page. Earlier versions may have written the same URL differently.
    pub fn belongs_to(&self, route: &Route) -> bool {
        is_same_place(without_stop(&self.address), without_stop(&route.to_string()))
    }

    /// Whether an earlier version stored this run, as a run file.
    pub fn is_file(&self) -> bool {
        self.data.as_ref().is_some_and(|data| data.starts_with('{'))
    }
}

fn without_stop(address: &str) -> &str {
    address.rfind('/').filter(|_| address.starts_with(LESSON_PREFIX)).map_or(address, |stop| &address[..stop])
}

impl Saved {
    pub(super) fn parse(stored: &str) -> Self {
        Saved { runs: stored.split(SEPARATOR).filter(|run| !run.is_empty()).map(SavedRun::parse).collect() }
    }

    pub(super) fn write(&self) -> String {
        self.runs.iter().map(SavedRun::write).collect::<Vec<_>>().join(SEPARATOR)
    }

    /// Keeps the first of equal runs.
    pub(super) fn distinct<'a>(runs: impl IntoIterator<Item = &'a SavedRun>) -> Self {
        let mut seen = BTreeSet::new();
        Saved { runs: runs.into_iter().filter(|run| seen.insert(*run)).cloned().collect() }
    }
}

/// Merges saved runs, using `last` as the common base. This tab's new runs come first, then those that other tabs have
/// stored (`kept`), then unchanged ones. The old version of an extended or merged run is dropped.
pub fn merge_changed(runs: &str, last: &str, kept: &str) -> String {
    let [ours, base, stored] = [runs, last, kept].map(|text| Saved::parse(text).runs);
    let [in_base, in_storage] = [&base, &stored].map(BTreeSet::from_iter);
    let new = ours.iter().chain(&stored).filter(|run| !in_base.contains(run));
    Saved::distinct(new.chain(ours.iter().filter(|run| in_storage.contains(run)))).write()
}
