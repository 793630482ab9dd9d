//! What the speaker's window learns about a lecture.

use super::player::Player;
use super::{Direction, Lectures};
use crate::{Context, PresenterReport};
use text::say;

/// The minutes at which an item is planned to start and end, and at which the lecture ends.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plan {
    pub start: u32,
    pub end: u32,
    pub total: u32,
}

impl Lectures {
    /// Turns the report on an item into one on its lecture.
    pub(crate) fn report(
        &self,
        mut report: PresenterReport,
        heading: Option<&str>,
        context: Context<'_>,
    ) -> PresenterReport {
        let Some(player) = self.shown(context) else { return report };
        let lecture = &player.lecture;
        report.trail = vec![lecture.title().to_owned(), player.item().title.clone()];
        report.trail.extend(heading.map(str::to_owned));
        report.trail.dedup();
        report.at = lecture.slide_number(player.place) - 1;
        report.last = lecture.slides().len() - 1;
        let of_lesson = report.notes.iter().map(|note| without_time(note));
        let notes = lecture.written(player.place.item).map_or("", |item| &item.notes);
        report.notes =
            notes.lines().filter(|line| !line.is_empty()).chain(of_lesson).map(str::to_owned).collect();
        if context.page.session().is_none() && self.is_at_edge(Direction::Forward, context) {
            report.next.clear();
        }
        if let Some(page) = context.page.shown_lesson()
            && let [_, next_part] = &mut report.next[..]
            && page.played.is_own_question(page.at().part + 1)
        {
            *next_part = say("lecture-kind-question", &[]);
        }
        report.next.extend(lecture.items.get(player.place.item + 1).map(|item| item.title.clone()));
        report.next.dedup();
        report
    }

    /// Describes the next step, if it leads to the lecturer's question or leaves the item.
    pub(crate) fn describe_next_item(&self, context: Context<'_>) -> Option<String> {
        if let Some(page) = context
            .page
            .shown_lesson()
            .filter(|page| page.played.is_excerpt() && page.is_on_path() && !page.waits_for_answer())
            && let Some(stop) =
                page.played.run.stops.get(page.stop + 1).filter(|stop| stop.part != page.at().part)
            && page.played.is_own_question(stop.part)
        {
            return Some(say("lecture-kind-question", &[]));
        }
        if let Some(stage) = self.stage_after_case(context) {
            return Some(say("stage-back", &[("stage", stage.name.into())]));
        }
        let player = self.player().filter(|_| self.is_at_edge(Direction::Forward, context))?;
        let next = player.lecture.items.get(player.place.item + 1);
        if let Some(beat) = player.item().beat()
            && let Some(words) =
                beat.describe_next_slide(player.place.cue.step).or_else(|| Some(next?.beat()?.announcement()))
        {
            return Some(words);
        }
        Some(next.map_or_else(|| say("lecture-end", &[]), |item| item.title.clone()))
    }

    pub fn plan(&self) -> Option<Plan> {
        let Player { lecture, place, .. } = self.player()?;
        Some(Plan {
            start: lecture.minutes_before(place.item),
            end: lecture.minutes_before(place.item + 1),
            total: lecture.total_minutes(),
        })
    }
}

/// A lesson's note may start with "7 minutes.", which would contradict the lecture's plan.
fn without_time(note: &str) -> &str {
    let rest = note.trim_start_matches(|c: char| c.is_ascii_digit());
    [" minutes. ", " Minuten. "].iter().find_map(|unit| rest.strip_prefix(unit)).unwrap_or(note)
}
