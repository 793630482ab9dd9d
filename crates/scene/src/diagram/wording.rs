//! The text above the columns and on the clients' bars.

use super::Story;
use super::heartbeats::Fold;
use super::ink::Tone;
use super::lanes::{Separation, separation};
use super::operations::{Operation, Reply};
use super::plot::{Arrow, Delivery, Leg, Plot, Reception, Topic};
use crate::causes::{Causes, proposal_of};
use crate::diagram::activities::Activity;
use crate::narration::operation_text;
use crate::typesetting::{Font, ShortForms};
use crate::{RequestOrder, View, bank_slot, hue};
use protocol::{Ballot, Content, Map, MessageKind, NodeId, NodeSet, Proposal, Set, Value, saturating_u32};
use sim::Packet;
use text::say;

/// The number of letters above which a name or a value is shortened.
const LENGTH: usize = 9;
const DETAIL_WIDTH_MAX: f32 = 150.0;
const BAR_WIDTH_MAX: f32 = 190.0;

/// A column's label. Without room for one line, the detail goes below the name.
pub(super) struct Heading {
    pub name: String,
    pub detail: String,
    pub tone: Tone,
    /// The node whose round it is. The label goes on that node's side of the diagram.
    pub owner: Option<NodeId>,
}

impl Heading {
    pub fn line(&self) -> String {
        format!("{} {}", self.name, self.detail).trim().to_owned()
    }
}

pub(super) struct Wording<'a> {
    pub story: &'a Story<'a>,
    /// The state in which the lanes end.
    pub view: View<'a>,
    pub short_forms: ShortForms,
    /// A promise that is one of these shows its report for their slots.
    pub causes: Causes,
    requests: RequestOrder<'a>,
}

impl<'a> Wording<'a> {
    pub fn new(story: &'a Story<'a>, position: usize, causes: Causes) -> Self {
        let view = story.at(position);
        Wording {
            story,
            short_forms: ShortForms::new(&view),
            requests: RequestOrder::of(view.world),
            view,
            causes,
        }
    }

    /// A value's palette index.
    pub fn colour(&self, value: &Value) -> usize {
        bank_slot(self.story.history, value).unwrap_or_else(|| self.requests.slot(self.view.world, value))
    }

    pub fn short(&self, text: &str) -> String {
        self.short_forms.within(text, LENGTH)
    }

    pub fn value(&self, value: &Value) -> String {
        self.short_forms.value(value.as_str(), LENGTH)
    }

    pub fn tone(&self, packet: &Packet) -> Tone {
        hue(self.view.setup(), packet).map_or(Tone::Muted, Tone::Owner)
    }

    pub fn ballot(&self, ballot: Ballot) -> String {
        self.short(&self.view.notation().ballot(ballot))
    }

    pub fn proposal(&self, Proposal { ballot, value }: &Proposal) -> String {
        text::pair(&self.ballot(*ballot), &self.value(value), *ballot)
    }

    /// The text on a client's bar, such as "B: read k → x".
    pub fn operation(&self, operation: &Operation) -> String {
        let text = operation_text(self.view.setup(), &operation.command);
        let text = Font::STAGE_BOLD.truncated(&text, BAR_WIDTH_MAX);
        let is_over = self
            .story
            .plan
            .is_some_and(|plan| plan.whole.history.position() == self.story.history.position());
        match &operation.result {
            Some(Reply::Text(result)) => format!("{text} → {}", self.short(result)),
            &Some(Reply::Place(place)) => {
                say("diagram-place", &[("command", text.into()), ("place", place.into())])
            }
            None if is_over && operation.end.is_none() => {
                say("diagram-no-reply", &[("command", text.into())])
            }
            None => text,
        }
    }

    pub fn heading(&self, plot: &Plot<'_>, column: usize, fold: Fold) -> Option<Heading> {
        match plot.columns[column].topic {
            Topic::Round(packet) if let Fold::Mark(count) = fold => Some(Heading {
                name: count.to_string(),
                detail: say("diagram-heartbeats", &[("count", count.into())]),
                tone: Tone::Muted,
                owner: Some(packet.from),
            }),
            Topic::Round(first) => {
                let others = plot.sent_in(column).filter(|arrow| arrow.packet.sent_at == first.sent_at);
                let mut heading = self.message(first);
                // Raft's leader sends each follower what it lacks.
                if others.into_iter().any(|arrow| arrow.packet.message.request() != first.message.request()) {
                    heading.detail.clear();
                }
                Some(heading)
            }
            Topic::Late(Arrow { packet, leg, .. }) => {
                let key = match packet.copy_of {
                    Some(_) => "diagram-duplicate",
                    None if leg == Leg::Return => return None,
                    None if plot.columns[column].is_overtaken => "diagram-late",
                    None => return Some(self.message(packet)),
                };
                let heading = self.message(packet);
                let name = say(key, &[("message", heading.name.as_str().into())]);
                let owner = if leg == Leg::Return { packet.to } else { packet.from };
                Some(Heading { name, owner: Some(owner), ..heading })
            }
            Topic::Network => Some(self.network(self.story.at(plot.columns[column].step))),
            Topic::Local | Topic::Skipped => None,
        }
    }

    fn network(&self, view: View<'_>) -> Heading {
        let (key, tone, nodes) = match separation(view.world) {
            None => ("diagram-healed", Tone::Good, NodeSet::default()),
            Some((Separation::Partition, nodes)) => ("diagram-cut-off", Tone::Warning, nodes),
            Some((Separation::Links, nodes)) => ("diagram-link-cut", Tone::Warning, nodes),
        };
        let names =
            Font::STAGE_BOLD.fitting([self.short(&view.notation().nodes(nodes.iter()))], DETAIL_WIDTH_MAX);
        Heading {
            name: say(key, &[]),
            detail: names.filter(|_| !nodes.is_empty()).unwrap_or_default(),
            tone,
            owner: None,
        }
    }

    pub fn message(&self, packet: &Packet) -> Heading {
        let notation = self.view.notation();
        let message = &packet.message;
        let ballot = message.ballot().map_or_default(|ballot| self.ballot(ballot));
        let detail = match (proposal_of(packet), message.slot()) {
            _ if matches!(message.content(), Content::Report(..)) => ballot,
            _ if matches!(message.content(), Content::Nothing) => String::new(),
            // The boxes below have the ballot.
            (Some(proposal), Some(slot)) => {
                format!("{}, {}", self.value(&proposal.value), notation.slot(slot))
            }
            (Some(proposal), None) => self.proposal(&proposal),
            (None, _) if ballot.is_empty() => self.short(&notation.short_content(message)),
            (None, _) => ballot,
        };
        let detail = Font::STAGE_BOLD.truncated(detail.trim(), DETAIL_WIDTH_MAX);
        Heading {
            name: notation.kind_to(packet.to, message),
            detail,
            tone: self.tone(packet),
            owner: Some(packet.from),
        }
    }

    /// Sums up the replies of a whole round that its sender has counted. If there is none, it names those that are on
    /// their way from this column.
    pub fn summary(&self, plot: &Plot<'_>, column: usize) -> Option<String> {
        let (Topic::Round(request) | Topic::Late(Arrow { packet: request, .. })) = plot.columns[column].topic
        else {
            return None;
        };
        let notation = self.view.notation();
        let is_reply = |arrow: &&Arrow<'_>| arrow.packet.message.kind() != request.message.kind();
        let replies = || plot.sent_in(column).filter(is_reply);
        let is_counted = |arrow: &&Arrow<'_>| {
            arrow.packet.to == request.from
                && matches!(arrow.delivery, Delivery::Arrived { .. })
                && arrow.origin.is_some_and(|stop| plot.stops[stop].reply == Some(Reception::Counted))
        };
        let counted = plot.sent_in_round(column).filter(is_reply).filter(is_counted);
        let mut arrived: Vec<&Packet> = counted.map(|arrow| arrow.packet).collect();
        // A duplicate is not another reply.
        let mut seen = Set::default();
        arrived.retain(|packet| seen.insert((packet.from, packet.message.kind())));
        if arrived.is_empty() {
            let mut kinds = replies()
                .filter(|arrow| arrow.delivery == Delivery::InFlight)
                .map(|arrow| arrow.packet.message.kind());
            let first = kinds.next()?;
            return Some(if kinds.all(|kind| kind == first) {
                notation.kind(first)
            } else {
                say("diagram-replies", &[])
            });
        }
        // Beside a late arrival, its own count would pass for that of the whole round.
        if matches!(plot.columns[column].topic, Topic::Late(_)) {
            return None;
        }
        let mut counts: Map<MessageKind, u32> = Map::default();
        for packet in &arrived {
            *counts.get_or_insert(packet.message.kind(), 0) += 1;
        }
        // A server answers itself without a message.
        let own = plot
            .stops_in(column)
            .filter(|stop| stop.node == request.from && stop.step == request.sent_at as usize);
        for stop in own {
            match stop.activity {
                Some(Activity::Promised(_)) => *counts.get_or_insert(MessageKind::Promise, 0) += 1,
                Some(Activity::Accepted { .. }) => *counts.get_or_insert(MessageKind::Accepted, 0) += 1,
                _ => {}
            }
        }
        let is_vote = |arrow: &&Arrow<'_>| {
            arrow.packet.message.kind() == MessageKind::Accepted && arrow.packet.to == request.from
        };
        let voters: NodeSet =
            plot.sent_in_round(column).filter(is_vote).map(|arrow| arrow.packet.from).collect();
        let missing = voters.iter().filter(|&voter| !seen.contains(&(voter, MessageKind::Accepted))).count();
        let counted = counts.iter().map(|(&kind, &count)| match notation.kind(kind) {
            // Above three votes, "1 accepted" would seem to be a miscount.
            _ if kind == MessageKind::Accepted && missing > 0 => say(
                "diagram-some-replies",
                &[("count", count.into()), ("of", (count + saturating_u32(missing)).into())],
            ),
            name if count > 1 => say("diagram-several", &[("count", count.into()), ("kind", name.into())]),
            name => format!("{count} {name}"),
        });
        Some(counted.collect::<Vec<_>>().join(", "))
    }
}
