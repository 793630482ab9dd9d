//! Draws one mark by itself, for the key.

use super::canvas::{Canvas, point};
use crate::diagram::badges::Badge;
use crate::diagram::key::Mark;
use crate::diagram::{Diagram, DiagramInk, Glow, Tone};
use crate::{Rect, Size};

const SIZE: Size = Size { width: 64.0, height: 32.0 };
const TONE: Tone = Tone::Owner(0);

pub(in crate::diagram) fn sample(mark: Mark) -> Diagram {
    let mut canvas = Canvas::new(SIZE, 1.0);
    let centre = point(SIZE.width / 2.0, SIZE.height / 2.0);
    let [start, end] = [point(6.0, centre.y), point(SIZE.width - 8.0, centre.y)];
    let band = Rect::around(centre, 56.0, 14.0);
    let vote = Badge::new("(1, x)".to_owned(), Tone::OnValue, DiagramInk::Accepted { owner: 0, value: 0 });
    let mut draw_box = |text: &str, tone, ink| {
        let badge = Badge::new(text.to_owned(), tone, ink);
        canvas.badge(Rect::around(centre, badge.width(), 20.0), &badge);
    };
    match mark {
        Mark::Promise => draw_box("1", TONE, DiagramInk::Promise(TONE)),
        Mark::Uncounted => draw_box("1", Tone::Muted, DiagramInk::Uncounted),
        Mark::Refusal => draw_box("1", Tone::Ink, DiagramInk::Refusal),
        Mark::Result => draw_box("x", Tone::OnValue, DiagramInk::Result(0)),
        Mark::Timeout => draw_box("", Tone::Ink, DiagramInk::Timer),
        Mark::Vote => draw_box(&vote.text, vote.tone, vote.ink),
        Mark::Quorum => {
            draw_box(&vote.text, vote.tone, vote.ink);
            canvas.outline(Rect::around(centre, vote.width() + 7.0, 27.0), Tone::Good, "");
        }
        Mark::Request | Mark::Reply => {
            canvas.line(
                start,
                end,
                if mark == Mark::Request { DiagramInk::Request(TONE) } else { DiagramInk::Reply(TONE) },
            );
            canvas.arrowhead(start, end, 7.0, TONE);
        }
        Mark::InFlight | Mark::Held => {
            canvas.line(
                start,
                end,
                if mark == Mark::Held { DiagramInk::Held(TONE) } else { DiagramInk::InFlight(TONE) },
            );
            canvas.circle(end, 6.0, DiagramInk::Frame(TONE));
        }
        Mark::Lost => {
            canvas.line(start, end, DiagramInk::Request(TONE));
            canvas.dead_end(start, end, DiagramInk::Lost(TONE));
        }
        Mark::Waiting => canvas.rect(band.inset(-2.0), 9.0, DiagramInk::Waiting),
        Mark::Down => canvas.line(start, end, DiagramInk::LaneDown),
        Mark::CutOff => canvas.rect(band.inset(-4.0), 0.0, DiagramInk::Band),
        Mark::Lease => canvas.rect(band, 3.0, DiagramInk::Lease(TONE)),
        Mark::Grant => canvas.rect(band, 3.0, DiagramInk::Grant(TONE)),
        Mark::Omission => canvas.ellipsis(centre),
        Mark::Cause => canvas.line(start, end, DiagramInk::Thread(Glow::Step)),
        Mark::Fault => canvas.line(start, end, DiagramInk::Thread(Glow::Violation)),
        Mark::Repair => canvas.line(start, end, DiagramInk::Thread(Glow::Repair)),
    }
    canvas.finish()
}
