//! The text on a message's token, in several forms from the fullest to the shortest.

use super::Size;
use super::card::{ValuePill, vote_pill};
use super::emphasis::is_reply;
use super::fit::{SHORT_LENGTH, USUAL_LENGTH, pill_width};
use crate::typesetting::{Font, ShortForms, count};
use crate::{View, value_slot};
use protocol::{Ballot, Content, Message, MessageKind, NodeSet, Proposal, Role, Value};
use sim::Packet;
use text::{Notation, say};

/// The height of a label's row and the paddings around all rows, at unit 1. They match `messages.css`.
pub(super) const ROW_HEIGHT: f32 = 16.0;
const PADDING_X: f32 = 17.0;
const PADDING_Y: f32 = 6.0;
pub(super) const GAP: f32 = 4.0;
/// The maximum number of rows for a promise's votes.
const VOTE_ROWS_MAX: usize = 3;
/// The maximum number of nodes that a shared label names.
const NAMES_MAX: u32 = 2;

/// The text on a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// The rows, from top to bottom. The first one starts with the message's kind.
    pub rows: Vec<LabelRow>,
}

/// A row of a token's label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelRow {
    /// The row's words.
    pub text: String,
    /// A value, drawn as a pill after the words.
    pub value: Option<ValuePill>,
}

impl LabelRow {
    /// Only a label's first row is bold.
    pub(super) fn font(index: usize) -> Font {
        if index == 0 { Font::STAGE_BOLD } else { Font::STAGE }
    }

    /// Returns the widths of the words and of the value, at unit 1.
    pub(super) fn widths(&self, index: usize) -> (f32, f32) {
        let value = self.value.as_ref().map_or(0.0, |pill| GAP + pill_width(&pill.text));
        (Self::font(index).width(&self.text), value)
    }
}

impl Label {
    pub(crate) fn plain(text: String) -> Self {
        Label { rows: vec![LabelRow { text, value: None }] }
    }

    /// Returns the label as one line of text, such as "accept (2, x)".
    pub fn text(&self) -> String {
        let words =
            self.rows.iter().flat_map(|row| [Some(&row.text), row.value.as_ref().map(|pill| &pill.text)]);
        words.flatten().filter(|word| !word.is_empty()).map(String::as_str).collect::<Vec<_>>().join(" ")
    }

    /// Returns the size of a token with this label.
    pub fn size(&self, unit: f32) -> Size {
        let widths = self.rows.iter().enumerate().map(|(index, row)| row.widths(index));
        let width = widths.map(|(text, value)| text + value).fold(0.0, f32::max);
        let height = count(self.rows.len()) * ROW_HEIGHT;
        Size { width: (width + PADDING_X) * unit, height: (height + PADDING_Y) * unit }
    }
}

/// A way to write a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// Everything, in as few rows as possible.
    Full,
    /// Everything, in narrower rows.
    Stacked,
    /// Narrow, and without a log message's ballot and slot.
    Short,
    /// Only the message's kind.
    Kind,
}

/// All forms of a message's label. Some of them may be equal.
#[derive(Clone)]
pub(crate) struct Labels([Label; 4]);

impl Labels {
    pub fn get(&self, form: Form) -> &Label {
        &self.0[form as usize]
    }

    /// Returns the forms of a heartbeat, or of the answer to one. They all have a single row.
    pub fn routine(view: &View<'_>, message: &Message) -> Self {
        let notation = view.notation();
        let kind =
            notation.kind(if message.is_heartbeat() { MessageKind::Heartbeat } else { message.kind() });
        let ballot = message.ballot().map_or_default(|ballot| notation.ballot(ballot));
        let numbered = Label { rows: vec![row(view, &[&kind, &ballot], None)] };
        // The commit index matters only while a server has yet to hear of it.
        let is_news = |slot: u32| {
            let mut servers = view.setup().with_role(Role::Server).filter(|&node| !view.world.is_down(node));
            slot > 0 && servers.any(|node| !view.world.node(node).knows_decision(view.setup(), node, slot))
        };
        let commit = Notation::commit_index(message).filter(|_| message.commit_index().is_some_and(is_news));
        let full = commit.map(|commit| Label::plain(format!("{} · {commit}", numbered.text())));
        Labels([full.unwrap_or_else(|| numbered.clone()), numbered.clone(), numbered, Label::plain(kind)])
    }

    /// Returns the forms for several equal messages, with a last row that says whose they are.
    pub fn shared_by(&self, view: &View<'_>, packets: &[&Packet]) -> Self {
        let mut labels = self.clone();
        if packets.len() > 1 {
            // The shortest form has no room for it.
            for form in [Form::Full, Form::Stacked, Form::Short] {
                labels.0[form as usize].rows.push(LabelRow { text: parties(view, packets), value: None });
            }
        }
        labels
    }
}

/// Names the senders of replies, or the receivers of a broadcast. Only senders are ever counted, because a reader takes
/// a number for a count of votes.
fn parties(view: &View<'_>, packets: &[&Packet]) -> String {
    let senders: NodeSet = packets.iter().map(|packet| packet.from).collect();
    let receivers: NodeSet = packets.iter().map(|packet| packet.to).collect();
    let named = |key, nodes: NodeSet| say(key, &[("nodes", view.notation().nodes(nodes.iter()).into())]);
    let mut peers = view.setup().with_role(view.setup().role(packets[0].to));
    if senders.len() > NAMES_MAX {
        say("token-sender-count", &[("count", senders.len().into())])
    } else if senders.len() > 1 || is_reply(packets[0].message.kind()) {
        named("token-senders", senders)
    } else if peers.all(|peer| receivers.contains(peer) || senders.contains(peer)) {
        say("token-to-all", &[])
    } else if receivers.len() > NAMES_MAX {
        say("token-to-some", &[])
    } else {
        named("token-receivers", receivers)
    }
}

pub(crate) fn labels(view: &View<'_>, Packet { to, message, .. }: &Packet) -> Labels {
    let notation = view.notation();
    let kind = notation.kind_to(*to, message);
    let short_forms = ShortForms::new(view);
    let row = |words: &[&str], value: Option<&Value>| row(view, words, value);
    let ballot = message.ballot().map_or_default(|ballot| notation.ballot(ballot));
    let simple = |detail: &str, value| {
        let inline = vec![row(&[&kind, detail], value)];
        let below = row(&[detail], value);
        let stacked = if detail.is_empty() && value.is_none() {
            inline.clone()
        } else {
            vec![row(&[&kind], None), below]
        };
        [inline.clone(), inline, stacked]
    };
    let with_vote = |slot: &str, voted, value| with_vote(view, [&kind, &ballot], slot, voted, value);
    let in_log = |value| with_places(view, message, &row(&[&kind], value));
    let with_result = |command, result: Option<&Value>| {
        let head = row(&[&kind], Some(command));
        let mut whole = vec![head.clone()];
        whole.extend(result.map(|result| row(&[&short_forms.value(result.as_str(), USUAL_LENGTH)], None)));
        [whole.clone(), whole, vec![head]]
    };
    let [full, stacked, short] = match message.content() {
        _ if !message.details().is_empty() => with_details(view, message, &row(&[&kind], message.request())),
        Content::Number(_) if message.commit_index().is_some() => in_log(None),
        Content::Number(_) | Content::Report(_, None) => simple(&ballot, None),
        Content::Proposal(proposal) => {
            let inline = vec![vote_row(view, &[&kind], proposal)];
            [inline.clone(), inline, vec![row(&[&kind], None), vote_row(view, &[], proposal)]]
        }
        Content::Found(Some(value)) | Content::Command(value) => simple("", Some(value)),
        Content::Result(command, result) => with_result(command, Some(result)),
        Content::Sequence(..) if let Some((command, result)) = notation.reply(message) => {
            with_result(command, result.as_ref())
        }
        Content::Sequence(..) => simple(&notation.short_content(message), None),
        Content::Report(_, Some(vote)) => with_vote("", vote.ballot, &vote.value),
        Content::Reports(_, votes) => match votes[..] {
            [] => simple(&ballot, None),
            [(slot, cast_in, value)] => with_vote(&notation.slot(slot), cast_in, value),
            _ => with_votes(view, &row(&[&kind, &ballot], None), &votes),
        },
        Content::Order(_, value, _) | Content::Entry(_, value) => in_log(Some(value)),
        Content::Answered(..) => in_log(None),
        Content::Slot(_) if !message.wanted_slots().is_empty() => {
            simple(&notation.slots_named(message.wanted_slots()), None)
        }
        Content::Slot(slot) => {
            let key = if message.kind() == MessageKind::Inquire { "token-from" } else { "token-below" };
            simple(&say(key, &[("slot", slot.to_string().into())]), None)
        }
        Content::Nothing
        | Content::Refusal(..)
        | Content::Found(None)
        | Content::Answer(_)
        | Content::State(_) => simple(&notation.content(message), None),
    };
    let label = |rows, length| shortened(rows, &short_forms, length);
    Labels([
        label(full, USUAL_LENGTH),
        label(stacked, USUAL_LENGTH),
        label(short, SHORT_LENGTH),
        Label::plain(kind),
    ])
}

fn row(view: &View<'_>, words: &[&str], value: Option<&Value>) -> LabelRow {
    let words: Vec<&str> = words.iter().copied().filter(|word| !word.is_empty()).collect();
    LabelRow { text: words.join(" "), value: value.map(|value| pill(view, value)) }
}

fn vote_row(view: &View<'_>, words: &[&str], vote: &Proposal) -> LabelRow {
    LabelRow { value: Some(vote_pill(view, vote)), ..row(view, words, None) }
}

/// Returns the forms of a promise that reports one vote.
fn with_vote(
    view: &View<'_>,
    [kind, ballot]: [&str; 2],
    slot: &str,
    voted: Ballot,
    value: &Value,
) -> [Vec<LabelRow>; 3] {
    let row = |words: &[&str], value| row(view, words, value);
    let head = row(&[kind, ballot], None);
    let reported = Proposal { ballot: voted, value: value.clone() };
    let vote = vote_row(view, &[&say("token-voted", &[])], &reported);
    let whole = if slot.is_empty() {
        vec![vote_row(view, &[kind, ballot, "·", &vote.text], &reported)]
    } else {
        vec![head.clone(), vote_row(view, &[slot, "·", &vote.text], &reported)]
    };
    let place = (!slot.is_empty()).then(|| row(&[slot], None));
    let short = vec![row(&[kind], None), vote.clone()];
    let stacked = [head].into_iter().chain(place).chain([vote]).collect();
    [whole, stacked, short]
}

/// Returns the forms of a log message, which names its ballot, slot and commit index below its kind.
fn with_places(view: &View<'_>, message: &Message, head: &LabelRow) -> [Vec<LabelRow>; 3] {
    let places = view.notation().places(message);
    let commit = Notation::commit_index(message);
    let under = |places: Vec<String>, commit: Option<String>| {
        let rows = places.into_iter().chain(commit).filter(|row| !row.is_empty());
        [head.clone()].into_iter().chain(rows.map(|text| LabelRow { text, value: None })).collect()
    };
    // A heartbeat has nothing else to say.
    let essential = commit.clone().filter(|_| head.value.is_none());
    [under(vec![places.join(" · ")], commit.clone()), under(places, commit), under(Vec::new(), essential)]
}

/// Returns the forms of a message with details: all of them, two to a row, or the first two, or none.
fn with_details(view: &View<'_>, message: &Message, head: &LabelRow) -> [Vec<LabelRow>; 3] {
    let details = view.notation().places(message);
    let under = |details: &[String], per_row| {
        let rows = details.chunks(per_row).map(|row| LabelRow { text: row.join(" · "), value: None });
        [head.clone()].into_iter().chain(rows).collect()
    };
    [under(&details, 2), under(&details[..details.len().min(2)], 1), vec![head.clone()]]
}

/// Returns the forms of a promise that reports several votes: a row for each of the last ones, or only their slots.
fn with_votes(view: &View<'_>, head: &LabelRow, votes: &[(u32, Ballot, &Value)]) -> [Vec<LabelRow>; 3] {
    let notation = view.notation();
    let plain = |text| LabelRow { text, value: None };
    let hidden = if votes.len() > VOTE_ROWS_MAX { votes.len() + 1 - VOTE_ROWS_MAX } else { 0 };
    let more = (hidden > 0).then(|| plain(say("token-more-slots", &[("count", hidden.to_string().into())])));
    let rows = |words: &dyn Fn(u32) -> String| {
        let vote = |&(slot, ballot, value): &(u32, Ballot, &Value)| {
            vote_row(view, &[&words(slot)], &Proposal { ballot, value: value.clone() })
        };
        [head.clone()].into_iter().chain(votes[hidden..].iter().map(vote)).chain(more.clone()).collect()
    };
    let (verb, slots): (_, Vec<u32>) = (say("token-voted", &[]), votes.iter().map(|vote| vote.0).collect());
    let summary =
        Some(notation.slots_named(&slots)).filter(|named| named.chars().count() <= 2 * USUAL_LENGTH);
    [
        rows(&|slot| format!("{} · {verb}", notation.slot(slot))),
        rows(&|slot| notation.slot(slot)),
        [head.clone()].into_iter().chain(summary.map(plain)).collect(),
    ]
}

fn pill(view: &View<'_>, value: &Value) -> ValuePill {
    ValuePill { text: value.to_string(), slot: value_slot(view.world, value) }
}

/// Shortens long names and values as the cards do.
fn shortened(mut rows: Vec<LabelRow>, short_forms: &ShortForms, length: usize) -> Label {
    for row in &mut rows {
        row.text = short_forms.within(&row.text, length);
        if let Some(value) = &mut row.value {
            value.text = short_forms.pill(&value.text, length);
        }
    }
    Label { rows }
}
