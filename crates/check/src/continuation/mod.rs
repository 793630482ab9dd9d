//! Plays a run to its end without further faults, for *What if…*. The random search shares the schedule in `fair.rs`.

pub(super) mod fair;
mod goals;
mod orders;
mod outcome;
mod remedy;
mod retrial;
mod run;

pub use goals::{able_leaders, settled_commands, waiting_nodes};
pub use orders::Orders;
pub use outcome::RunOutcome;
pub use remedy::Remedy;
pub use retrial::{Retrial, RetrialVerdict, RuleChange, applies};
pub use run::Horizon;

use crate::{Property, checks, first_violation, judge, properties};
use protocol::{Role, Timer, Value};
use run::Continuation;
use sim::replay::{Change, Changes, NewNodes, Replay, Replayer};
use sim::{Event, History, World, translate_event};
use std::rc::Rc;

/// Where a run gets without further faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Served,
    Blocked(Remedy),
    /// No step can get any further, and no remedy is known.
    Stuck,
    Undecided(Horizon),
}

/// A run with its continuation, which lies beyond the cursor.
#[derive(Clone, Debug)]
pub struct Completed {
    pub replay: Replay,
    pub ending: Ending,
    pub orders: Orders,
}

impl Completed {
    /// Continues a run from its cursor.
    pub fn of(run: &History) -> Self {
        Self::play(Continuation::new(Replayer::unchanged(run), Vec::new()))
    }

    /// Replays the run under changes, and continues that. Returns `None` if a change does not apply.
    pub fn under(&self, changes: &Changes) -> Option<Self> {
        self.under_assumption(changes, NewNodes::GetWhatAllGot)
    }

    pub fn under_assumption(&self, changes: &Changes, share: NewNodes) -> Option<Self> {
        let replayer = Replayer::under(&self.replay.history, changes, share)?;
        let requests = self.direct_requests(replayer.world(), changes);
        // In a timed run, the order is part of the question.
        let may_repair = replayer.world().time().is_none() && first_violation(self.whole().world()).is_some();
        let run = Continuation::new(replayer, requests);
        Some(if may_repair { Self::play_in_worst_order(run) } else { Self::play(run) })
    }

    /// Returns the history with its cursor at the very end.
    pub fn whole(&self) -> History {
        let mut history = self.replay.history.clone();
        history.seek(usize::MAX);
        history
    }

    /// Like [`Self::play`], but if that ends well, takes an order of delivery that violates safety, if there is one.
    fn play_in_worst_order(mut run: Continuation<'_>) -> Self {
        let usual = Self::play(run.clone());
        if !usual.ends_well() {
            return usual;
        }
        // If the run needs a takeover after a crash, that may come earlier too.
        let timers = u8::from(!run.world().down().is_empty() && usual.has_takeover());
        let events = match orders::violating_order(run.world(), timers) {
            Ok(events) => events,
            Err(orders) => return Completed { orders, ..usual },
        };
        for event in &events {
            run.replayer.act(event);
        }
        // A change that lasts, such as a lost kind of message, may have prevented that order.
        if first_violation(run.world()).is_none() {
            return Completed { orders: Orders::NotAllTried, ..usual };
        }
        Completed { orders: Orders::Violating, ..Self::play(run) }
    }

    /// Whether a failure detector fires after the replayed steps.
    fn has_takeover(&self) -> bool {
        let whole = self.whole();
        let mut continued = whole.steps().skip(self.replay.history.position());
        continued.any(|(_, step)| matches!(step.event.bare(), Event::Fire(_, Timer::Detector)))
    }

    fn play(mut run: Continuation<'_>) -> Self {
        let horizon = run.play();
        let ending = match horizon {
            Some(limit @ Horizon::Steps(_)) => Ending::Undecided(limit),
            _ if run.is_served() => Ending::Served,
            // A restart might end this too, but only by upsetting the rhythm.
            Some(limit) if run.is_contended() => Ending::Undecided(limit),
            _ if let Some(remedy) = remedy::remedy(&run) => Ending::Blocked(remedy),
            _ if is_split_for_good(run.world()) => Ending::Stuck,
            Some(limit) => Ending::Undecided(limit),
            None => Ending::Stuck,
        };
        // "Still undecided" must be true of the run that is shown, so that goes on to the limit.
        let at_limit = run.at_limit.filter(|_| matches!(ending, Ending::Undecided(_)));
        let replay = at_limit.map_or(run.replayer, Rc::unwrap_or_clone).finish();
        Completed { replay, ending, orders: Orders::NotSearched }
    }

    /// The commands that the user gave to a server and got executed, if the replay is untimed and recognizes retries.
    fn direct_requests(&self, replayed: &World, changes: &Changes) -> Vec<Value> {
        let whole = self.whole();
        let end = whole.world();
        let setup = replayed.setup();
        if replayed.time().is_some()
            || !checks(setup).workload.promises_progress(replayed, setup.nodes().collect())
        {
            return Vec::new();
        }
        let direct = |event: &Event| {
            let Event::Request(node, command) = event else { return None };
            let is_served = end.setup().role(*node) == Role::Server && goals::is_executed(end, command);
            // A smaller cluster may lack that server.
            let same = translate_event(event, end, replayed, |_| None);
            is_served.then(|| if let Some(Event::Request(_, same)) = same { same } else { command.clone() })
        };
        let mut requests: Vec<Value> = Vec::new();
        let kept = whole.steps().filter(|&(position, _)| !changes.has(&Change::Omit(position)));
        for request in kept.filter_map(|(_, step)| direct(&step.event)) {
            if !requests.contains(&request) {
                requests.push(request);
            }
        }
        requests
    }
}

/// Whether acceptors that never change their vote have left no value a quorum.
fn is_split_for_good(world: &World) -> bool {
    properties(world.setup()).contains(&Property::Durability)
        && judge(Property::Durability, world).is_violated()
}
