//! The deterministic simulator: events, the state they change, schedulers and the history tree.
//!
//! It reaches protocols through the enums of [`crate::protocol`]. It reads no clock, and all randomness comes from a
//! seed.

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
pub(crate) use analysis::replay;
pub(crate) use analysis::rounds::RoundId;
pub(crate) use analysis::shared_ballots::{BallotLog, SharedBallot};
pub(crate) use analysis::side_by_side;
pub(crate) use analysis::transpose::translate_event;
pub use analysis::transpose::{Transposed, transpose};
pub use event::{Event, MsgId, NotEnabled};
pub use history::branches::{Branch, NAME_LENGTH_MAX};
pub use history::moments::{Glance, Mark};
pub use history::{History, Moment, MomentId};
pub use ledger::issued::{Issued, NumberBreach};
pub use ledger::slots::{SlotBook, SlotBreach, SlotPage};
pub use ledger::{BrokenPromise, Call, Choice, Decision, Learning, Ledger, Sight, Vote};
pub use measurement::{Distribution, Ending, Finish, Measurement, Outcome, Sample};
pub use report::Report;
pub use restrictions::Restrictions;
pub(crate) use restrictions::{Ban, MoveKind};
pub use schedule::Schedule;
pub(crate) use schedule::random::SeededRng;
pub use schedule::random::{Latency, RandomSchedule};
pub(crate) use schedule::routine::{awaits_answer, completion, is_client_waiting, routine_steps};
pub use schedule::waiting::{Cutoff, TIMED_STEPS_MAX};
pub(crate) use schedule::waiting::{IN_FLIGHT_MAX, Waiting};
pub use step::{Notice, Step};
pub(crate) use timing::{BorrowedDraws, Draw, RetryPolicy, TimeRange, Victim};
pub use timing::{ClockEvent, NetworkPreset, ShortLease, Time, Timing, TimingError, TimingKey};
pub(crate) use world::divergence::{Divergence, first_conflict};
pub use world::fingerprint::{
    cuts_fingerprint, fingerprint_of, ledger_fingerprint, node_fingerprint, packet_fingerprint,
    world_fingerprint,
};
pub use world::observer::{Heard, Observer};
pub(crate) use world::timetable::Timetable;
pub use world::{Packet, Parts, PendingTimer, World};

pub(crate) use world::fingerprint::lease_order_fingerprint;
pub(crate) use world::{EarlyExpiry, LeaseChange};
