//! The deterministic simulator: events, the state they change, schedulers and the history tree.
//!
//! It reaches protocols through the enums of [`crate::protocol`]. It reads no clock, and all randomness comes from a
//! seed.

mod ballots;
mod branches;
mod causality;
mod compare;
mod costs;
mod duel;
mod enabled;
mod event;
mod fingerprint;
mod history;
mod issued;
mod ledger;
mod moments;
mod random;
mod rounds;
mod schedule;
mod slots;
mod step;
mod transpose;
mod turn;
mod undo;
mod world;

pub use branches::{Branch, NAME_LENGTH_MAX};
pub use causality::Causality;
pub use compare::{Comparison, Difference, compare};
pub use costs::Costs;
pub use event::{Event, MsgId, NotEnabled};
pub use fingerprint::{
    cuts_fingerprint, fingerprint_of, ledger_fingerprint, node_fingerprint, packet_fingerprint,
    world_fingerprint,
};
pub use history::{History, Moment, MomentId};
pub use issued::{Issued, NumberBreach};
pub use ledger::{BrokenPromise, Call, Choice, Decision, Learning, Ledger, Sight, Vote};
pub use moments::{Glance, Mark};
pub(crate) use random::SeededRng;
pub use random::{Latency, RandomSchedule};
pub use schedule::Schedule;
pub use slots::{SlotBook, SlotBreach, SlotPage};
pub use step::{Notice, Step};
pub(crate) use transpose::translate_event;
pub use transpose::{Transposed, transpose};
pub use world::{Packet, Parts, PendingTimer, World};

#[expect(deprecated, reason = "released names")]
pub use crate::compat::renamed::{
    print_of, print_of_cuts, print_of_ledger, print_of_node, print_of_packet, print_of_world,
};
