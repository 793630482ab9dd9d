//! Lays out a run that is known in advance. Nothing folds, and nothing moves from one step to the next.

use super::{Layout, rooms};
use crate::Stretch;
use crate::alignment::{Aligned, align};
use crate::causes::Causes;
use crate::diagram::activities::Activity;
use crate::diagram::columns::Measured;
use crate::diagram::plan::{Plan, PlannedRun};
use crate::diagram::plot::Topic;
use crate::diagram::ruler::{Arrangement, Detail, Room, Ruler};
use crate::diagram::{Story, Window};
use protocol::MessageKind;
use sim::replay::purpose;
use std::mem::{Discriminant, discriminant};

/// Headings are pills, unless those need type that is smaller than this share of what narrow headings allow.
const PILLS_SHARE: f32 = 0.9;

/// What a column is about. The value is left out, because a new rule may change it.
#[derive(PartialEq, Eq, Hash)]
enum Subject {
    Message { sender: String, kind: MessageKind, is_late: bool },
    Activity { node: String, activity: Option<Discriminant<Activity>> },
    Network,
}

/// The columns of a whole run.
#[derive(Default)]
struct Outline {
    subjects: Vec<Subject>,
    rooms: Vec<Room>,
}

impl<'a> Layout<'a> {
    /// Returns `None` if the window is too narrow for the whole run.
    pub(super) fn planned(story: &'a Story<'a>, window: Window, plan: &Plan) -> Option<Self> {
        let aligned = plan.twin.as_ref().and_then(|twin| Layout::beside(story, window, plan, Some(twin)));
        aligned.or_else(|| Layout::beside(story, window, plan, None))
    }

    fn beside(story: &'a Story<'a>, window: Window, plan: &Plan, twin: Option<&PlannedRun>) -> Option<Self> {
        let outline = |run: &PlannedRun| {
            let story = Story { history: &run.history, notes: &run.notes, ..*story };
            Layout::whole(&story, window).outline()
        };
        let own = outline(&plan.whole);
        let other = twin.map_or_default(outline);
        let runs = if plan.follows_twin { [other, own] } else { [own, other] };
        let anchors = align(&runs[0].subjects, &runs[1].subjects);
        let mut layout = Layout::whole(story, window);
        let fitter = layout.fitter(window);
        // The run with more lanes limits the size of the type in both.
        let more_lanes = twin.map_or(0, |twin| {
            twin.history.world().setup().size().saturating_sub(story.history.world().setup().size())
        });
        let unit_max = window.size.height / layout.rows.height_for_notes(more_lanes);
        let [with_pills, without_pills] = [Detail::Full, Detail::Arrows].map(|detail| {
            fitter.descending(unit_max).find_map(|frame| {
                let ruler = fitter.ruler(frame);
                let both = side_by_side(ruler, detail, &runs, &anchors);
                both.iter().all(|arrangement| ruler.fits(arrangement)).then_some((frame, both))
            })
        });
        let without_pills = without_pills?;
        let (frame, [first, second]) = with_pills
            .filter(|(frame, _)| frame.unit >= PILLS_SHARE * without_pills.0.unit)
            .unwrap_or(without_pills);
        layout.use_frame(window, frame);
        let measured = layout.plain_columns();
        Some(layout.showing(measured, if plan.follows_twin { second } else { first }))
    }

    fn whole(story: &'a Story<'a>, window: Window) -> Self {
        let steps = Stretch { from: 0, to: story.history.position() };
        Layout::in_window(story, window, steps, None, Causes::default())
    }

    fn plain_columns(&self) -> Vec<Measured> {
        let mut columns = self.measurer().earliest(0, usize::MAX);
        simplify(&mut columns);
        columns
    }

    fn outline(&self) -> Outline {
        let rooms = rooms(&self.plain_columns());
        Outline { subjects: rooms.iter().map(|room| self.subject(room.index)).collect(), rooms }
    }

    fn subject(&self, column: usize) -> Subject {
        let name = |node| self.wording.view.setup().name(node).to_owned();
        let (packet, is_late) = match (self.plot.columns[column].topic, self.plot.stops_in(column).next()) {
            (Topic::Round(packet), _) => (packet, false),
            (Topic::Late(arrow), _) => (arrow.packet, true),
            (Topic::Local, Some(stop)) => {
                return Subject::Activity {
                    node: name(stop.node),
                    activity: stop.activity.as_ref().map(discriminant),
                };
            }
            _ => return Subject::Network,
        };
        Subject::Message { sender: name(packet.from), kind: purpose(packet.message.kind()), is_late }
    }
}

/// A client's bar says what its request and its reply are, and the boxes say who has answered.
pub(super) fn simplify(columns: &mut [Measured]) {
    for column in columns {
        column.summary = None;
        column.room.summary_width = 0.0;
        if !column.room.needs_heading {
            column.heading = None;
            column.room.line_width = 0.0;
        }
    }
}

/// Arranges two runs so that the columns that they share start at the same place.
fn side_by_side(ruler: Ruler, detail: Detail, runs: &[Outline; 2], anchors: &[Aligned]) -> [Arrangement; 2] {
    let arrange = |rooms: &Vec<Room>| ruler.arrange(rooms, &vec![detail; rooms.len()]);
    let mut rooms = runs.each_ref().map(|run| run.rooms.clone());
    for &anchor in anchors {
        let Aligned::Both(first, second) = anchor else { continue };
        let starts =
            [(0, first), (1, second)].map(|(run, column)| arrange(&rooms[run]).extents[column].1.start);
        rooms[0][first].earliest = starts[0].max(starts[1]);
        rooms[1][second].earliest = starts[0].max(starts[1]);
    }
    rooms.each_ref().map(arrange)
}
