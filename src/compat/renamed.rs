//! The released names of renamed items.
//!
//! Enums and traits are re-exported, because a type alias supports neither `use Alias::Variant` nor `impl Alias for`.
//! The compiler does not warn about deprecated re-exports, so a project test keeps our own code off them.
#![expect(missing_docs, reason = "the deprecation note names the documented item")]

use crate::protocol::{Link, Node, NodeId, Set, Timer};
use crate::scene;
use crate::sim::{Ledger, Packet, World};

#[deprecated(note = "renamed to `RequestQueue`")]
pub type Errands = crate::app::RequestQueue;

#[deprecated(note = "renamed to `LessonCache`")]
pub type Shelf = crate::app::LessonCache;

#[deprecated(note = "renamed to `PresentationState`")]
pub type Hall = crate::app::PresentationState;

#[deprecated(note = "renamed to `AudienceQuestion`")]
pub type AskedOfHall = crate::app::AudienceQuestion;

#[deprecated(note = "renamed to `Announcement`")]
pub type Heard = crate::app::Announcement;

#[deprecated(note = "renamed to `Locale`")]
pub type Speech = crate::app::Locale;

#[deprecated(note = "renamed to `PresentationAction`")]
pub use crate::app::PresentationAction as HallAction;

#[deprecated(note = "renamed to `PresentationView`")]
pub use crate::app::PresentationView as HallView;

#[deprecated(note = "renamed to `LocaleSource`")]
pub use crate::app::LocaleSource as Wisher;

#[deprecated(note = "renamed to `DialogKind`")]
pub use crate::app::DialogKind as Sheet;

#[deprecated(note = "renamed to `ExportFormat`")]
pub use crate::app::ExportFormat as Parcel;

#[deprecated(note = "renamed to `WorkerRequest`")]
pub use crate::tools::WorkerRequest as Errand;

#[deprecated(note = "renamed to `write_locale`")]
pub fn write_speech() -> String {
    crate::tools::write_locale()
}

#[deprecated(note = "renamed to `apply_locale`")]
pub fn heed_speech(request: &str) -> bool {
    crate::tools::apply_locale(request)
}

#[deprecated(note = "renamed to `ReducedSearch`")]
pub type BriefSearch = crate::check::ReducedSearch;

#[deprecated(note = "renamed to `canonical_fingerprint`")]
pub fn renumbered_print(world: &World) -> Option<u64> {
    crate::check::canonical_fingerprint(world)
}

#[deprecated(note = "renamed to `ProtocolMessage`")]
pub use crate::protocol::ProtocolMessage as Letter;

#[deprecated(note = "renamed to `Actor`")]
pub use crate::protocol::Actor as Replica;

#[deprecated(note = "renamed to `ElectionPolicy`")]
pub use crate::protocol::pmmc::ElectionPolicy as Office;

#[deprecated(note = "renamed to `fingerprint_of`")]
pub fn print_of(value: &impl std::hash::Hash) -> u64 {
    crate::sim::fingerprint_of(value)
}

#[deprecated(note = "renamed to `world_fingerprint`")]
pub fn print_of_world(world: &World) -> u64 {
    crate::sim::world_fingerprint(world)
}

#[deprecated(note = "renamed to `node_fingerprint`")]
pub fn print_of_node(id: NodeId, node: &Node, timers: &[Timer], is_down: bool) -> u64 {
    crate::sim::node_fingerprint(id, node, timers, is_down)
}

#[deprecated(note = "renamed to `packet_fingerprint`")]
pub fn print_of_packet(packet: &Packet) -> u64 {
    crate::sim::packet_fingerprint(packet)
}

#[deprecated(note = "renamed to `cuts_fingerprint`")]
pub fn print_of_cuts(cuts: &Set<Link>) -> u64 {
    crate::sim::cuts_fingerprint(cuts)
}

#[deprecated(note = "renamed to `ledger_fingerprint`")]
pub fn print_of_ledger(ledger: &Ledger) -> u64 {
    crate::sim::ledger_fingerprint(ledger)
}

#[deprecated(note = "renamed to `election_chart`")]
pub fn office_chart() -> scene::Illustration {
    crate::scene::election_chart()
}

#[deprecated(note = "renamed to `ELECTION_BOUNDS`")]
pub const OFFICE_BOUNDS: [u32; 5] = scene::ELECTION_BOUNDS;

#[deprecated(note = "renamed to `ELECTION_COUNTS`")]
pub const OFFICE_COUNTS: [[u32; 6]; 2] = scene::ELECTION_COUNTS;

#[deprecated(note = "renamed to `PlayedLesson`")]
pub type Course = crate::app::PlayedLesson;

#[deprecated(note = "renamed to `PresenterReport`")]
pub type Report = crate::app::PresenterReport;

#[deprecated(note = "renamed to `SearchProgress`")]
pub type Progress = crate::check::SearchProgress;

pub mod lab {
    #[deprecated(note = "renamed to `LabReport`")]
    pub type Report<R = crate::sim::History> = crate::check::lab::LabReport<R>;
}

pub mod lesson {
    #[deprecated(note = "renamed to `LessonReport`")]
    pub type Report = crate::lesson::report::LessonReport;
}

pub mod drawing {
    #[deprecated(note = "renamed to `Delivery`")]
    pub use crate::scene::Delivery as Course;
}

impl crate::app::AppState {
    #[deprecated(note = "renamed to `current_question`")]
    pub fn question_of_hall(&self) -> Option<usize> {
        self.current_question()
    }
}

impl crate::check::Finder {
    #[deprecated(note = "renamed to `is_reduced`")]
    pub fn is_brief(root: &World, bounds: &crate::check::Bounds, goals: &[crate::check::Goal]) -> bool {
        Self::is_reduced(root, bounds, goals)
    }
}
