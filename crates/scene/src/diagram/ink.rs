//! The meanings of the diagram's shapes. `picture::paint` gives them their look, on the page as in exports.

use crate::typesetting::Weight;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// The colour of a ballot's owner, by palette index.
    Owner(usize),
    Ink,
    Muted,
    Good,
    Warning,
    Bad,
    OnFill,
    OnValue,
}

/// What a thread explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Glow {
    Step,
    Violation,
    /// The steps in which a new rule takes effect.
    Repair,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum DiagramInk {
    Lane,
    LaneDown,
    /// The stripe along a lane whose links are cut.
    Band,
    /// The stripe along a leader's lane while it holds a lease, and the fainter one of a grant.
    Lease(Tone),
    Grant(Tone),
    /// The outline of a leader's lease timer while it has no quorum's grants.
    Ungranted(Tone),
    Request(Tone),
    Reply(Tone),
    InFlight(Tone),
    Held(Tone),
    /// The bar at which a lost message stops.
    Lost(Tone),
    /// A stroke of the sign in a box.
    Sign(Tone),
    /// An arrowhead, a dot, or a broadcast's label.
    Fill(Tone),
    Frame(Tone),
    /// The line between a promise and its report.
    Divider(Tone),
    Promise(Tone),
    /// A promise that arrived too late to be counted.
    Uncounted,
    /// The stem from a round's label to the point from which it is sent.
    Stem(Tone),
    /// The background of a label that may lie on a line.
    Plate,
    Accepted {
        owner: usize,
        value: usize,
    },
    /// What a node has learned, executed or decided, with its palette index.
    Result(usize),
    /// The octagon around a refused message.
    Refusal,
    /// A client's operation that has no reply yet.
    Waiting,
    /// The highlight along a cause.
    Thread(Glow),
    /// The patch that interrupts a lane where steps are left out.
    Omission,
    Timer,
    Crash,
    Restart,
    Ghost,
    /// The outline of a quorum, and its inside.
    Chosen(Tone),
    ChosenArea(Tone),
    State,
    Label(Tone, Weight),
}
