//! Lets a class follow the lecturer from tab to tab, and through a restart of the browser.
//!
//! One tab is the leader: it contacts the relay and stores the class. The other tabs copy what it stores. A tab takes over
//! when the lecturer turns to it, which by itself changes nothing on the phones.

use super::Class;
use serde::{Deserialize, Serialize};

/// After a break of this length, a visit begins a new lecture.
const BREAK_MS: u64 = 4 * 60 * 60 * 1000;

/// A tab's claim to lead. Claims are ordered like ballots, so tabs that take over at the same time agree on the winner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Claim {
    term: u64,
    tab: u32,
}

/// What a page knows about the class when it loads.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClassVisit {
    /// The key for a first room, if this tab has opened the lecturer's link.
    pub key: Option<String>,
    /// What the relay may require for opening a room.
    pub pass: Option<String>,
    /// The stored class.
    pub saved: String,
    /// The time in milliseconds.
    pub now: u64,
    /// A random number that identifies this tab.
    pub tab: u32,
    pub is_in_background: bool,
}

impl Class {
    /// Resumes the stored class, or starts one. The stored key wins, because a restarted server prints a new link.
    pub(super) fn resume(visit: ClassVisit) -> Option<Class> {
        let stored: Option<Class> = serde_json::from_str(&visit.saved).ok();
        let saved_at = stored.as_ref().and_then(|class| class.saved_at);
        let is_after_break = saved_at.is_some_and(|time| visit.now.saturating_sub(time) > BREAK_MS);
        // Only the lecturer's link begins a lecture.
        if is_after_break && visit.key.is_none() {
            return None;
        }
        let mut class = stored.or_else(|| Some(Class { key: visit.key?, ..Class::default() }))?;
        class.pass = visit.pass;
        class.tab = visit.tab;
        class.revision_floor = visit.now;
        if is_after_break {
            class.begin_lecture();
        }
        if !visit.is_in_background || is_after_break || saved_at.is_none() {
            class.lead();
        }
        Some(class)
    }

    /// Keeps the room code, but forgets who has joined and what was asked.
    fn begin_lecture(&mut self) {
        self.questions.clear();
        self.empty_room();
        self.revision = self.next_revision();
    }

    pub fn is_leader(&self) -> bool {
        self.leader.term > 0 && self.leader.tab == self.tab
    }

    pub(super) fn lead(&mut self) {
        if !self.is_leader() {
            self.leader = Claim { term: self.leader.term + 1, tab: self.tab };
        }
    }

    /// Returns this tab's copy of a class that another tab has stored, unless that tab's claim is outdated.
    pub(super) fn copy_of(&self, saved: &str) -> Option<Class> {
        let stored: Class = serde_json::from_str(saved).ok()?;
        (stored.leader >= self.leader && stored.leader.tab != self.tab).then(|| Class {
            tab: self.tab,
            revision_floor: self.revision_floor,
            shown: self.shown.filter(|&(index, _)| index < stored.questions.len()),
            place: self.place.clone(),
            connection: self.connection,
            shows_code: self.shows_code,
            detour: self.detour.clone(),
            ..stored
        })
    }
}
