//! The tree of runs: every branch as a row, and two runs side by side.

use crate::{event_words, value_slot};
use check::{judge, properties};
use protocol::saturating_u32;
use sim::compare;
use sim::{Branch, History, MomentId};
use text::{Arg, Terms, say};

/// The tree of runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Runs {
    /// The branches, each followed by the branches that fork from it.
    pub rows: Vec<RunRow>,
    /// The number of branches omitted from `rows`.
    pub hidden: usize,
    /// The moment at the cursor.
    pub cursor: MomentId,
    /// The name of the moment at the cursor. Empty if it has none.
    pub cursor_name: String,
}

/// A branch: a path from its fork to its leaf.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent, and each is shown differently")]
pub struct RunRow {
    /// The branch's first unshared moment, used for naming and deletion.
    pub head: MomentId,
    /// The branch's last moment, used for navigation and comparison.
    pub leaf: MomentId,
    /// The number of forks between this branch and the first one.
    pub level: usize,
    /// The branch's name. Empty if it has none.
    pub name: String,
    /// A description of the branch's first step.
    pub words: String,
    /// The branch's start and length, such as "from step 3, 12 steps".
    pub extent: String,
    /// Whether the cursor is on one of the branch's unshared moments.
    pub is_here: bool,
    /// Whether the current path, which the playback controls and the scrubber follow, passes through this branch.
    pub is_on_line: bool,
    /// The palette indices of the values chosen by the end of the branch.
    pub chosen: Vec<usize>,
    /// A description of the final state. Empty if no value is chosen and no property is violated.
    pub ending: String,
    /// Whether a property is violated at the end of the branch.
    pub is_broken: bool,
    /// Whether the branch can be deleted. A history's only branch cannot.
    pub can_delete: bool,
    /// The branch's named moments, excluding its first moment.
    pub named: Vec<NamedMoment>,
}

/// A moment that the user has named.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedMoment {
    /// The moment's ID.
    pub moment: MomentId,
    /// The number of steps that led to the moment.
    pub step: usize,
    /// The name that the user gave it.
    pub name: String,
}

/// The maximum number of branches to show, which keeps the list readable and steps fast.
const ROWS_MAX: usize = 40;

/// Builds the tree of runs for a history.
pub fn runs(history: &History, terms: Terms) -> Runs {
    let here = history.head_of(history.cursor());
    let mut branches: Vec<Branch> = Vec::new();
    for branch in history.branches() {
        let at = branches.partition_point(|other| other.head < branch.head);
        branches.insert(at, branch);
    }
    let named: Vec<MomentId> = history.names().map(|(moment, _)| history.head_of(moment)).collect();
    let mut rows: Vec<RunRow> = Vec::new();
    for branch in &branches {
        // Reserve a row for the cursor's branch. Branches with named moments are always shown, so that they stay
        // reachable.
        let has_here = branch.head == here || rows.iter().any(|row| row.is_here);
        if rows.len() + usize::from(!has_here) >= ROWS_MAX && !named.contains(&branch.head) {
            continue;
        }
        let fork = history.moment(branch.head).parent.map(|fork| history.head_of(fork));
        // A branch whose parent is not shown is not indented.
        let from = rows.iter().position(|row| Some(row.head) == fork);
        let level = from.map_or(0, |from| rows[from].level + 1);
        let after =
            |from: usize| from + 1 + rows[from + 1..].iter().take_while(|row| row.level >= level).count();
        rows.insert(from.map_or(rows.len(), after), row(history, terms, *branch, level, here));
    }
    for (moment, name) in history.names() {
        let head = history.head_of(moment);
        if moment != head
            && let Some(row) = rows.iter_mut().find(|row| row.head == head)
        {
            row.named.push(NamedMoment { moment, step: history.depth(moment), name: name.to_owned() });
        }
    }
    let cursor = history.cursor();
    let cursor_name = history.name(cursor).unwrap_or_default().to_owned();
    Runs { hidden: branches.len() - rows.len(), rows, cursor, cursor_name }
}

fn row(history: &History, terms: Terms, branch: Branch, level: usize, here: MomentId) -> RunRow {
    let Branch { head, leaf } = branch;
    let world = &history.moment(leaf).world;
    let values = world.ledger().chosen_values();
    let is_broken = properties(world.setup()).iter().any(|&property| judge(property, world).is_violated());
    let first = history.depth(head);
    let length = history.depth(leaf) + 1 - first.max(1);
    let args = [("step", Arg::from(first.to_string())), ("count", saturating_u32(length).into())];
    let names: Vec<&str> = values.iter().map(|value| value.as_str()).collect();
    let ending = match (is_broken, names.is_empty()) {
        (true, _) => say("runs-broken", &[]),
        (false, true) => String::new(),
        (false, false) => say("chosen-one", &[("value", names.join(", ").into())]),
    };
    RunRow {
        head,
        leaf,
        level,
        name: history.name(head).unwrap_or_default().to_owned(),
        words: step_text(history, terms, head),
        extent: say(if first == 0 { "runs-first" } else { "runs-extent" }, &args),
        is_here: head == here,
        is_on_line: history.is_on_line(head),
        chosen: values.iter().map(|value| value_slot(world, value)).collect(),
        ending,
        is_broken,
        can_delete: history.own_part(head).is_some(),
        named: Vec::new(),
    }
}

/// Briefly describes the step that led to a moment.
fn step_text(history: &History, terms: Terms, id: MomentId) -> String {
    let moment = history.moment(id);
    match (&moment.step, moment.parent) {
        (Some(step), Some(parent)) => event_words(&history.moment(parent).world, terms, &step.event),
        _ => say("runs-start", &[]),
    }
}

/// Returns the title of a moment's branch: its name, or else a description of its first step.
pub fn run_title(history: &History, terms: Terms, id: MomentId) -> String {
    let head = history.head_of(id);
    history.name(head).map_or_else(|| step_text(history, terms, head), str::to_owned)
}

/// Two runs side by side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SideBySide {
    /// The titles of the two runs.
    pub titles: [String; 2],
    /// A description of the steps that the runs share.
    pub common: String,
    /// The steps after the fork.
    pub rows: Vec<PairRow>,
    /// The number of steps omitted from `rows`.
    pub hidden: usize,
    /// A description of whether the runs converge again.
    pub agreement: String,
}

/// One step of two runs, side by side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairRow {
    /// The step number, counted from 1 at the start of the run.
    pub step: usize,
    /// The resulting moment and a description of the step in each run, or `None` if that run has ended.
    pub sides: [Option<(MomentId, String)>; 2],
    /// Whether this is the first step at which the runs differ.
    pub is_first: bool,
}

/// The maximum number of steps to show.
const PAIRS_MAX: usize = 60;

/// Compares the runs that lead to two moments.
pub fn side_by_side(history: &History, terms: Terms, a: MomentId, b: MomentId) -> SideBySide {
    let found = compare(history, a, b);
    let common = history.depth(found.ancestor);
    let length = found.left.len().max(found.right.len());
    let side = |path: &[MomentId], at: usize| path.get(at).map(|&id| (id, step_text(history, terms, id)));
    let row = |at: usize| PairRow {
        step: common + at + 1,
        sides: [side(&found.left, at), side(&found.right, at)],
        is_first: at == 0,
    };
    let title = |id: MomentId| run_title(history, terms, id);
    let count = |count: usize| Arg::from(saturating_u32(count));
    let agreement = match found.agreement {
        Some(steps) => say("runs-agree", &[("step", (common + steps).to_string().into())]),
        None => say("runs-agree-never", &[]),
    };
    SideBySide {
        titles: [title(a), title(b)],
        common: say("runs-common", &[("count", count(common))]),
        rows: (0..length.min(PAIRS_MAX)).map(row).collect(),
        hidden: length.saturating_sub(PAIRS_MAX),
        agreement,
    }
}
