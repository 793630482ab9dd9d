//! A chart comparing election policies by the number of ballots needed to decide a command.

use crate::drawing::{Anchor, Ink, Shape};
use crate::illustration::{Illustration, Pen};
use crate::stage::place::{Point, Rect};
use text::{Arg, say};

/// The inclusive upper bounds of the histogram's buckets, in ballots. A final bucket counts all larger values.
pub const ELECTION_BOUNDS: [u32; 5] = [3, 4, 6, 9, 15];

/// Histograms over 1,000 seeds of the ballots needed to decide the first command, for leaders that retry immediately
/// and leaders that ping. There are three leaders, three acceptors and one client; messages take 1 to 12 steps.
/// `tests/protocol/pmmc/election.rs` checks the counts.
pub const ELECTION_COUNTS: [[u32; 6]; 2] = [[85, 162, 273, 227, 151, 102], [1000, 0, 0, 0, 0, 0]];

/// Draws the histograms in [`ELECTION_COUNTS`] as a bar chart.
pub fn election_chart() -> Illustration {
    const BASE: f32 = 116.0;
    const HEIGHT: f32 = 78.0;
    const PITCH: f32 = 48.0;
    let mut pen = Pen::default();
    let legend = [say("figure-office-at-once", &[]), say("figure-office-ping", &[])];
    for (series, (counts, label)) in ELECTION_COUNTS.iter().zip(legend).enumerate() {
        let (shift, x) = if series == 0 { (0.0, 2.0) } else { (19.0, 168.0) };
        let ink = || Ink::Promise(series);
        pen.add(Shape::Rect(Rect { x, y: 4.0, width: 12.0, height: 12.0 }, 2.0), ink());
        pen.text(Point { x: x + 18.0, y: 14.0 }, Anchor::Start, label, Ink::LaneName(Some(series)));
        let mut left = 10.0;
        for &count in counts {
            #[expect(clippy::cast_precision_loss, reason = "at most a thousand")]
            let height = HEIGHT * count as f32 / 1000.0;
            let bar = Rect { x: left + shift, y: BASE - height, width: 17.0, height };
            pen.add(Shape::Rect(bar, 1.0), ink());
            let at = Point { x: left + shift + 8.5, y: BASE - height - 3.0 };
            pen.text(at, Anchor::Middle, count.to_string(), Ink::CardName);
            left += PITCH;
        }
    }
    let mut left = 10.0;
    for (place, bound) in ELECTION_BOUNDS.iter().map(Some).chain([None]).enumerate() {
        let from = place.checked_sub(1).map_or(1, |before| ELECTION_BOUNDS[before] + 1);
        let label = match bound {
            Some(&to) if to == from => to.to_string(),
            Some(to) => format!("{from}–{to}"),
            None => format!("{from}+"),
        };
        pen.text(Point { x: left + 18.0, y: BASE + 15.0 }, Anchor::Middle, label, Ink::CardName);
        left += PITCH;
    }
    pen.text(
        Point { x: 150.0, y: BASE + 31.0 },
        Anchor::Middle,
        say("figure-office-ballots", &[]),
        Ink::CardName,
    );
    let quick = |counts: [u32; 6]| Arg::from(counts[..2].iter().sum::<u32>());
    let description = say(
        "figure-office-description",
        &[
            ("once", quick(ELECTION_COUNTS[0])),
            ("ping", quick(ELECTION_COUNTS[1])),
            ("bound", ELECTION_BOUNDS[1].into()),
        ],
    );
    Illustration { drawing: pen.finish(154.0), description }
}
