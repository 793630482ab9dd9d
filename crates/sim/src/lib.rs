//! The deterministic simulator: events, the state they change, schedulers and the history tree.
//!
//! It reaches protocols through the enums of [`protocol`], and records what happens without judging it. It reads no
//! clock, and all randomness comes from a seed.

mod analysis;
mod event;
mod history;
mod ledger;
mod measurement;
mod report;
mod restrictions;
mod schedule;
mod step;
mod timing;
mod world;

pub use analysis::causality::Causality;
pub use analysis::compare::{Comparison, Difference, compare};
pub use analysis::costs::Costs;
pub use analysis::knowledge::Knowledge;
pub use analysis::local_history::{Envelope, LocalHistory, NodeEvent};
pub use analysis::rounds::RoundId;
pub use analysis::shared_ballots::{BallotLog, SharedBallot};
pub use analysis::transpose::{translate_event, transpose};
pub use analysis::{replay, side_by_side};
pub use event::{Event, MsgId, NotEnabled};
pub use history::branches::{Branch, NAME_LENGTH_MAX};
pub use history::moments::Mark;
pub use history::{History, Moment, MomentId};
pub use ledger::issued::{Issued, NumberBreach};
pub use ledger::slots::SlotBreach;
pub use ledger::{BrokenPromise, Call, Choice, Decision, Learning, Ledger, Sight, Vote};
pub use measurement::{Distribution, Ending, Finish, Measurement, Outcome, Sample};
pub use report::Report;
pub use restrictions::{Ban, MoveKind, Restrictions};
pub use schedule::Schedule;
pub use schedule::random::{Latency, RandomSchedule, SeededRng};
pub use schedule::routine::{awaits_answer, completion, is_client_waiting, routine_steps};
pub use schedule::waiting::{Cutoff, IN_FLIGHT_MAX, TIMED_STEPS_MAX, Waiting};
pub use step::{Notice, Step};
pub use timing::{
    ClockEvent, Draw, NetworkPreset, RetryPolicy, ShortLease, Time, TimeRange, Timing, TimingError, TimingKey,
};
pub use world::divergence::{Divergence, first_conflict};
pub use world::fingerprint::{
    cuts_fingerprint, fingerprint_of, lease_order_fingerprint, ledger_fingerprint, node_fingerprint,
    packet_fingerprint, world_fingerprint,
};
pub use world::observer::{Heard, Observer};
pub use world::timetable::Timetable;
pub use world::{EarlyExpiry, LeaseChange, Packet, Parts, PendingTimer, World};

pub(crate) use timing::{BorrowedDraws, Victim};
