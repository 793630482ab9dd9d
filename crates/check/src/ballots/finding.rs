//! Confirms a finding of the ballot search on the simulator, and shortens its run.

use super::progress::FreshBallot;
use super::run::SearchRun;
use crate::interface::driver::BallotRun;
use crate::shrink::{shrink, shrink_while};
use crate::{Counterexample, Goal, Violation};
use protocol::Act;
use sim::{Event, SeededRng, World};

/// Returns a short run to the goal, if this run reaches it when it is replayed.
pub(super) fn violation(root: &World, run: &SearchRun, goal: &Goal) -> Option<Counterexample> {
    let fails =
        |events: &[Event]| SearchRun::replay(root, events).is_some_and(|run| goal.is_reached(&run.world));
    let violation = Violation::Goal(goal.clone());
    let events = shrink(root, &with_low_ballots(root, &run.events(), fails)?, &violation);
    Some(Counterexample { root: root.clone(), events, violation })
}

/// Returns a short run after which the fresh ballot stalls, followed by that ballot, if it stalls after these events.
pub(super) fn stall(root: &World, events: &[Event], ballot: &FreshBallot) -> Option<Counterexample> {
    let stalled = |before: &[Event]| {
        let mut run = SearchRun::replay(root, before).filter(|run| run.world.down().is_empty())?;
        while let Some(id) = run.world.in_flight().first().map(|packet| packet.id) {
            run.apply(Event::Drop(id));
        }
        SearchRun::replay(root, &ballot.play(run)?.events()).filter(|run| ballot.has_stalled(run))
    };
    let before = with_low_ballots(root, events, |events| stalled(events).is_some())?;
    let before = shrink_while(root, &before, &|events| stalled(events).map(|_| events.len()));
    Some(Counterexample {
        root: root.clone(),
        events: stalled(&before)?.events(),
        violation: Violation::Stall,
    })
}

/// Tries one random fresh ballot after a run of another search, which may have had late and duplicated messages. `events`
/// returns that run, from `root` to `end`.
pub(crate) fn stall_after(
    root: &World,
    end: &World,
    events: impl FnOnce() -> Vec<Event>,
    rng: &mut SeededRng,
) -> Option<Counterexample> {
    // Code that makes up its own ballots may have overtaken the next one.
    let last = end
        .setup()
        .nodes()
        .filter_map(|node| end.node(node).last_ballot(node))
        .map(|ballot| ballot.round)
        .max();
    if end.ledger().promised.values().any(|promised| Some(promised.round) > last) {
        return None;
    }
    let mut run = SearchRun::new(end);
    let ballot = FreshBallot::random(end, rng)?;
    let restarts: Vec<Event> = end.down().iter().map(Event::Restart).collect();
    restarts.iter().try_for_each(|event| run.apply(event.clone()).map(drop))?;
    ballot.has_stalled(&ballot.play(run)?).then(|| stall(root, &[events(), restarts].concat(), &ballot))?
}

/// Lowers all ballots by the largest amount with which the run still fails. Returns `None` if it does not fail at all.
fn with_low_ballots(root: &World, events: &[Event], fails: impl Fn(&[Event]) -> bool) -> Option<Vec<Event>> {
    let round =
        |event: &Event| if let Event::Act(_, Act::Prepare { round }) = event { Some(*round) } else { None };
    let lowered = |by: u32| {
        let lower = |event: &Event| match event.node().zip(round(event)) {
            Some((node, round)) => Event::Act(node, Act::Prepare { round: round - by }),
            None => event.clone(),
        };
        events.iter().map(lower).collect::<Vec<_>>()
    };
    // A multiple of the number of proposers leaves each ballot with its owner.
    let lowest = events.iter().filter_map(round).min().unwrap_or(0).max(1);
    (0..lowest).step_by(root.setup().proposers().count()).rev().map(lowered).find(|events| fails(events))
}
