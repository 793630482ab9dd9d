//! Opens runs that were stored before a protocol rule was corrected.
//!
//! Events refer to messages by number, so the same events can mean different runs under two rules. Stored data is
//! therefore read under the rule that released versions had. If each of its steps is also possible under the corrected
//! rule, the run continues under that one. Otherwise it keeps the old rule, which its cluster names as a deliberate bug.
//!
//! If this procedure would change a new run, its writer marks it with the corrections that it was recorded under.

use super::Run;
use super::run::WEIGHT_MAX;
use protocol::errata::Corrections;
use protocol::{Act, Setup};
use sim::{Event, MsgId, Packet, World, translate_event};
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::rc::Rc;
use strum::VariantArray;
use text::{Notation, Terms};

/// Reads a stored run. `read` parses the events for a cluster, and `listed` has its nodes in the stored order.
pub(super) fn read_stored<E>(
    listed: &Setup,
    mark: Corrections,
    read: impl Fn(Setup) -> Result<Run, E>,
) -> Result<Run, E> {
    let corrected = if mark == Corrections::Unmarked { listed.clone().ranked() } else { listed.clone() };
    let mut run = read_under(listed.earlier_rules(mark), &corrected, &read);
    // A run that is invalid under the oldest rules needed no mark, but may still depend on the later ones.
    if run.is_none() && mark == Corrections::Unmarked {
        run = read_under(corrected.earlier_rules(Corrections::First), &corrected, &read);
    }
    run.map_or_else(|| read(corrected), Ok)
}

/// Reads a run under the last of the `earlier` clusters, and keeps as few of its old rules as possible. Returns `None` if
/// the run is invalid there.
fn read_under<E>(
    mut earlier: Vec<Setup>,
    corrected: &Setup,
    read: impl Fn(Setup) -> Result<Run, E>,
) -> Option<Run> {
    let stored = read(earlier.pop()?).ok()?;
    for setup in [corrected].into_iter().chain(&earlier) {
        if let Migration::Moved(run) = migrate(&stored, setup)? {
            return Some(run);
        }
    }
    Some(stored)
}

/// The least mark with which migration leaves a run unchanged.
pub(super) fn mark_for(run: &Run) -> Corrections {
    let is_kept = |mark: &Corrections| {
        let read = |setup| Ok::<_, Infallible>(Run { setup: Rc::new(setup), ..run.clone() });
        run.setup.earlier_rules(*mark).is_empty()
            || read_stored(&run.setup, *mark, read).is_ok_and(|read| read == *run)
    };
    Corrections::VARIANTS.iter().copied().find(is_kept).unwrap_or(Corrections::Second)
}

enum Migration {
    Moved(Run),
    /// A step is not possible under the other rules.
    Impossible,
}

/// Converts a run to other rules. Returns `None` if the run is invalid.
fn migrate(stored: &Run, corrected: &Setup) -> Option<Migration> {
    stored.check_moments().ok()?;
    let corrected = Rc::new(corrected.clone());
    let forks: BTreeSet<usize> = (stored.events.iter().enumerate())
        .filter_map(|(before, (parent, _))| (parent.index() != before).then_some(parent.index()))
        .collect();
    // The two states are updated in place, and copied only where another branch starts.
    let mut old = World::new(Rc::clone(&stored.setup));
    let mut new = World::new(Rc::clone(&corrected));
    let mut saved = BTreeMap::new();
    let mut weight = 0;
    let mut events = Some(Vec::new());
    for (before, (parent, event)) in stored.events.iter().enumerate() {
        if forks.contains(&before) {
            saved.insert(before, (old.clone(), new.clone()));
        }
        if parent.index() != before {
            (old, new) = saved[&parent.index()].clone();
        }
        events = events.and_then(|mut events| {
            let same = equivalent_event(event, &old, &new).filter(|same| new.apply(same).is_ok())?;
            events.push((*parent, same));
            Some(events)
        });
        old.apply(event).ok()?;
        weight += old.in_flight().len();
        if weight > WEIGHT_MAX {
            return None;
        }
    }
    Some(match events {
        Some(events) => Migration::Moved(Run { setup: corrected, events, ..stored.clone() }),
        None => Migration::Impossible,
    })
}

/// Returns the equivalent event under the corrected rule.
fn equivalent_event(event: &Event, old: &World, new: &World) -> Option<Event> {
    // The corrected leases have other timers, so the clock would give the same events other times.
    if event.as_clock().is_some() && old.setup().has_lapsing_leases() && !new.setup().has_lapsing_leases() {
        return None;
    }
    let same = translate_event(event, old, new, |id| equivalent_message(old.packet(id)?, old, new))?;
    // A prepare with the proposer's default next ballot must also use the default under the corrected rule.
    let is_own = |world: &World, event: &Event| match event {
        Event::Act(node, act @ Act::Prepare { .. }) => world.acts(*node).contains(act),
        _ => false,
    };
    (!is_own(old, event) || is_own(new, &same)).then_some(same)
}

fn equivalent_message(packet: &Packet, old: &World, new: &World) -> Option<MsgId> {
    fn envelope<'a>(packet: &Packet, world: &'a World) -> impl PartialEq + use<'a> {
        let setup = world.setup();
        (setup.name(packet.from), setup.name(packet.to), packet.message.kind(), packet.is_held)
    }
    let label = |packet: &Packet, world: &World| {
        Notation { setup: world.setup(), terms: Terms::Standard }.content(&packet.message)
    };
    // Ballots contain node ids, which differ if the proposers have been reordered.
    let has_same_ids = old.setup().nodes().all(|id| old.setup().name(id) == new.setup().name(id));
    let is_same = |other: &&Rc<Packet>| {
        envelope(packet, old) == envelope(other, new)
            && if has_same_ids {
                packet.message.content() == other.message.content()
            } else {
                label(packet, old) == label(other, new)
            }
    };
    new.packet(packet.id).into_iter().chain(new.in_flight()).find(is_same).map(|other| other.id)
}
