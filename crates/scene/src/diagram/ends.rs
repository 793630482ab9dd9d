//! The text at both ends of a lane: the node's name, and its present state.

use super::Form;
use super::lanes::Rows;
use super::wording::Wording;
use crate::stage::card::content;
use crate::stage::fit::short_label;
use crate::typesetting::Font;
use crate::{Line, View, bounded};
use protocol::log_entry::Status;
use protocol::{FieldKey, FieldValue, NodeId, Numbering, Phase, Role};
use text::{Label as _, Vocabulary, say};

pub(super) const EDGE: f32 = 8.0;
pub(super) const STATE_PADDING: f32 = 5.0;
/// Most states fit this width, so it seldom changes during a run.
const USUAL_STATE_WIDTH: f32 = 104.0;
/// The same, if a ballot names its owner.
const PAIRED_STATE_WIDTH: f32 = 136.0;
const STATE_WIDTH_MAX: f32 = 190.0;
const LOG_WIDTH_MAX: f32 = 136.0;
/// No more entries of a log fit that width.
const ENTRIES_MAX: u32 = 8;
/// The distance between lanes at which a state gets a second line.
const PITCH_FOR_TWO_LINES: f32 = 37.0;
const BUTTON_WIDTH: f32 = 100.0;
/// A server's buttons have longer names, such as "Send heartbeat".
const SERVER_BUTTON_WIDTH: f32 = 124.0;
pub(super) const NARROW: f32 = 520.0;

pub(super) struct LaneText {
    pub name: String,
    /// Only a construction names it, because no cards stand beside its diagram.
    pub role: Option<String>,
    pub state: Vec<String>,
}

pub(super) struct Ends {
    pub lanes: Vec<LaneText>,
    pub names_width: f32,
    pub states_width: f32,
    /// Without room for buttons, a node's menu has its moves.
    pub buttons_width: f32,
    pub width_per_button: f32,
}

impl Ends {
    pub fn new(wording: &Wording<'_>, rows: &Rows, width: f32) -> Self {
        let form = rows.form;
        let room = (0.27 * width).min(STATE_WIDTH_MAX);
        let line_count = match form {
            Form::Strip => 0,
            _ if rows.pitch < PITCH_FOR_TWO_LINES => 1,
            _ => 2,
        };
        let fitted = |line: &String| {
            let forms = forms(wording, line);
            let [.., shortest] = forms.clone();
            Font::STAGE.fitting(forms, room).unwrap_or_else(|| Font::STAGE.truncated(&shortest, room))
        };
        let text = |&node: &NodeId| LaneText {
            name: name(wording, node, width),
            role: wording.story.plan.map(|_| first_role(wording, node)),
            state: state(wording, node, line_count, room).iter().map(fitted).collect(),
        };
        let lanes: Vec<LaneText> = rows.nodes.iter().map(text).collect();
        let gutter = |lane: &LaneText| {
            Font::STAGE_BOLD
                .width(&lane.name)
                .max(Font::STAGE.width(lane.role.as_deref().unwrap_or_default()))
        };
        let widest_name = lanes.iter().map(gutter).fold(16.0, f32::max);
        let widest_state =
            lanes.iter().flat_map(|lane| &lane.state).map(|line| Font::STAGE.width(line)).reduce(f32::max);
        let is_log = wording.view.setup().first_slot().is_some();
        let usual = if is_log {
            LOG_WIDTH_MAX.min(room)
        } else if wording.view.setup().numbering() == Numbering::Pairs {
            PAIRED_STATE_WIDTH.min(room)
        } else {
            USUAL_STATE_WIDTH
        };
        let card_width =
            widest_state.map_or(0.0, |widest| bounded(widest, usual, room) + 2.0 * STATE_PADDING);
        let width_per_button = if is_log { SERVER_BUTTON_WIDTH } else { BUTTON_WIDTH };
        let buttons_width = match line_count {
            _ if form != Form::WithButtons || width < NARROW => 0.0,
            // Close lanes have their two buttons side by side.
            1 => 2.0 * width_per_button,
            _ => width_per_button,
        };
        let names_width = widest_name + 2.0 * EDGE;
        Ends { lanes, names_width, states_width: card_width + EDGE, buttons_width, width_per_button }
    }
}

/// In a construction, a proposer's name goes on with the value that it wants.
fn name(wording: &Wording<'_>, node: NodeId, width: f32) -> String {
    let name = wording.view.notation().node(node);
    let name = wording.short_forms.name(&name, if width < NARROW { 6 } else { 14 });
    let wanted = || {
        let fields = wording.story.at(0).world.node(node).fields(wording.view.setup(), node);
        fields.into_iter().find_map(|field| match (field.key, field.value) {
            (FieldKey::Wants, FieldValue::Value(value)) => value,
            _ => None,
        })
    };
    match wording.story.plan.and_then(|_| wanted()) {
        Some(value) => {
            say("diagram-wants", &[("node", name.into()), ("value", wording.value(&value).into())])
        }
        None => name,
    }
}

/// Where a run begins with a leader, the other servers are its followers.
fn first_role(wording: &Wording<'_>, node: NodeId) -> String {
    let world = wording.story.at(0).world;
    let has_leader = world.setup().nodes().any(|server| world.node(server).leads());
    match world.setup().role(node) {
        _ if world.node(node).leads() => Role::Leader.label(),
        Role::Server if has_leader => say("diagram-follower", &[]),
        role => role.label(),
    }
}

/// A text with ever shorter names and values.
fn forms(wording: &Wording<'_>, text: &str) -> [String; 3] {
    [12, 8, 5].map(|length| wording.short_forms.within(text, length))
}

/// A server's last line is its log. The first lines of its card then share one.
fn state(wording: &Wording<'_>, node: NodeId, count: usize, room: f32) -> Vec<String> {
    let lines = card_lines(wording, node, count, room);
    match (log(wording, node, room), lines.first()) {
        // The log already says what is executed.
        (Some(log), Some(first))
            if count > 1 && first.starts_with(&wording.view.terms.field(FieldKey::Executed)) =>
        {
            vec![log]
        }
        (Some(log), Some(first)) if count > 1 => {
            let both = Font::STAGE.fitting([lines.join(", ")], room.min(LOG_WIDTH_MAX));
            vec![both.unwrap_or_else(|| first.clone()), log]
        }
        _ => lines,
    }
}

/// Lists as many of a server's last entries as fit, those that it has executed apart from the others. A dash is a gap.
fn log(wording: &Wording<'_>, node: NodeId, room: f32) -> Option<String> {
    let setup = wording.view.setup();
    let first = setup.first_slot().filter(|_| setup.role(node) == Role::Server)?;
    let server = wording.view.world.node(node);
    let last = server.last_slot();
    server.log_entry(setup, node, last)?;
    let entry = |slot| server.log_entry(setup, node, slot);
    let executed = server.last_executed_slot().min(last);
    let part = |key: &str, from: u32, to: u32, count: u32| {
        let start = (to + 1).saturating_sub(count).max(from);
        let command =
            |slot| entry(slot).map_or_else(|| "–".to_owned(), |entry| wording.value(&entry.command));
        let entries = (start..=to).map(command).collect::<Vec<_>>().join(", ");
        let ellipsis = if start > from { "…" } else { "" };
        (from <= to).then(|| setup.say(key, &[("entries", format!("{ellipsis}{entries}").into())]))
    };
    let is_learned = |slot| entry(slot).is_some_and(|entry| entry.status >= Status::Learned);
    let rest =
        if (executed + 1..=last).all(is_learned) { "diagram-log-learned" } else { "diagram-log-accepted" };
    let parts =
        |count| [part("diagram-log-executed", first, executed, count), part(rest, executed + 1, last, count)];
    let both = |count| parts(count).into_iter().flatten().collect::<Vec<_>>().join(" · ");
    // The box grows rather than leave out one of the two parts.
    let shortest = || Font::STAGE.fitting([both(1)].into_iter().chain(parts(1).into_iter().flatten()), room);
    Font::STAGE.fitting((1..=ENTRIES_MAX).rev().map(both), room.min(LOG_WIDTH_MAX)).or_else(shortest)
}

/// Picks lines from a node's card. Those that say something come first.
fn card_lines(wording: &Wording<'_>, node: NodeId, count: usize, room: f32) -> Vec<String> {
    let view = &wording.view;
    let (headline, lines) = content(&View { before: None, ..*view }, node);
    let headline = if view.world.is_down(node) {
        say("card-down", &[])
    } else {
        learned(view, node).unwrap_or(headline)
    };
    let mut lines: Vec<&Line> = lines.iter().collect();
    let is_blank = |line: &Line| {
        line.value.is_none()
            && line.dots.is_none()
            && [String::new(), view.terms.nothing()].contains(&line.text)
    };
    while lines.len() > count.saturating_sub(usize::from(!headline.is_empty())) {
        let without_value = || lines.iter().rposition(|line| line.value.is_none());
        let dullest = lines.iter().rposition(|line| is_blank(line)).or_else(without_value);
        lines.remove(dullest.unwrap_or(0));
    }
    [headline]
        .into_iter()
        .chain(lines.into_iter().map(|line| with_fitting_label(wording, line, room)))
        .filter(|line| !line.is_empty())
        .take(count)
        .collect()
}

/// A proposer's card shows the votes that it has counted, but its lane has room only for what follows from them.
fn learned(view: &View<'_>, node: NodeId) -> Option<String> {
    let proposer = Some(view.world.node(node)).filter(|proposer| proposer.phase() == Phase::Chosen)?;
    proposer.fields(view.setup(), node).into_iter().find_map(|field| match (field.key, field.value) {
        (FieldKey::Proposing, FieldValue::Value(Some(value))) => {
            Some(format!("{} {value}", view.terms.field(FieldKey::Learned)))
        }
        _ => None,
    })
}

/// The value matters most, so a line without room shortens its label first.
fn with_fitting_label(wording: &Wording<'_>, line: &Line, room: f32) -> String {
    let width = |text: &str| {
        let [.., shortest] = forms(wording, text);
        Font::STAGE.width(&shortest)
    };
    let whole = written(&line.label, line);
    if width(&whole) <= room {
        return whole;
    }
    // A student's own field names may differ in any letter, so they keep as many as fit.
    let label = if wording.view.setup().script().is_some() { line.label.clone() } else { short_label(line) };
    let label_room = room - width(&written("", line)) - Font::STAGE.width(" ");
    if label_room < 0.0 {
        return written(&label, line);
    }
    written(&Font::STAGE.truncated(&label, label_room), line)
}

fn written(label: &str, line: &Line) -> String {
    let value = line.value.as_ref().map(|pill| pill.text.clone());
    let words = [Some(label.to_owned()), Some(line.text.clone()), value, line.dots.map(crate::Dots::tally)];
    words.into_iter().flatten().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}
