//! The caption below the stage: the one or two things that matter most about a group of steps.

use super::weight::Weight;
use super::{Sentence, sentences, summary};
use crate::{StepGroup, View, safety};
use check::first_violation;
use text::say;

pub const SENTENCES_MAX: usize = 2;
const SENTENCE_BREAK: &str = ". ";

/// Like [`summary`], for a reader who sees the stage. It has at most `limit` sentences, and its second point only if that
/// `fits`.
pub fn caption(view: &View<'_>, group: &StepGroup<'_>, limit: usize, fits: &dyn Fn(&str) -> bool) -> String {
    let points = points(view, group);
    // Of equal weights the latest wins.
    let mut ranked: Vec<usize> = (0..points.len()).collect();
    ranked.sort_by_cached_key(|&index| points[index].weight);
    let Some(main) = ranked.pop() else { return shortened(&summary(view, group), limit) };
    let mut selections = vec![vec![main]];
    if let Some(second) = ranked.pop() {
        // A violation, a choice or a new leader comes first. Anything else would read as if its effect preceded its cause.
        let is_news = points[main].weight > points[second].weight.max(Weight::Outcome);
        selections.insert(0, if is_news || main < second { vec![main, second] } else { vec![second, main] });
    }
    let forms: [fn(&Sentence) -> &str; 2] = [|point| &point.text, brief];
    let write = |selection: &[usize], form: fn(&Sentence) -> &str| {
        let texts: Vec<&str> = selection.iter().map(|&index| form(&points[index])).collect();
        texts.join(SENTENCE_BREAK) + "."
    };
    let mut candidates = selections.iter().flat_map(|selection| forms.map(|form| write(selection, form)));
    let fitting = candidates.find(|text| text.split(SENTENCE_BREAK).count() <= limit && fits(text));
    fitting.unwrap_or_else(|| shortened(&write(&[main], brief), limit))
}

/// Returns the sentences that add something to the picture.
fn points(view: &View<'_>, group: &StepGroup<'_>) -> Vec<Sentence> {
    let mut points = sentences(view, group);
    points.retain(|point| point.weight != Weight::Implied);
    if points.iter().any(|point| point.weight == Weight::Outcome) {
        points.retain(|point| point.weight != Weight::Surplus);
    }
    points.dedup_by(|later, earlier| later.text == earlier.text);
    points.extend(new_violation(view, group).map(|text| Weight::Violation.of(text)));
    points
}

/// Says why safety is violated, if it held before these steps.
fn new_violation(view: &View<'_>, group: &StepGroup<'_>) -> Option<String> {
    let property = first_violation(view.world).filter(|_| first_violation(group.before()).is_none())?;
    let row = safety(view).properties.into_iter().find(|row| row.key == property.key())?;
    Some(say("caption-violated", &[("reason", shortened(&row.reason, 1).trim_end_matches('.').into())]))
}

fn brief(point: &Sentence) -> &str {
    point.brief.as_deref().unwrap_or(&point.text)
}

fn shortened(text: &str, limit: usize) -> String {
    text.split_inclusive(SENTENCE_BREAK).take(limit).collect::<String>().trim_end().to_owned()
}
