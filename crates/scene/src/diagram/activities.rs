//! What a node did in a step, according to its report and its rules. The diagram shows it as a box on the node's lane.

use super::Story;
use crate::View;
use crate::causes::{Record, value_of};
use crate::protocols::{Achievement, achievements, depiction};
use crate::stage::refusals::{Refusal, Severity, refusal};
use protocol::{Act, Ballot, MessageKind, NodeId, Observation, Outcome, Proposal, Value, saturating_u32};
use sim::{Event, Packet, Report, Step, World};
use text::say;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Activity {
    Promised(Ballot),
    Accepted {
        slot: Option<u32>,
        /// In Raft, the entry with its own term.
        vote: Proposal,
        /// The ballot of the request, which gives the box its colour.
        ballot: Ballot,
    },
    Refused {
        reason: String,
    },
    /// A participant's vote, or what a server has found.
    Answered(String),
    Learned(Value),
    Executed {
        last: Value,
        count: u32,
    },
    Decided(Outcome),
    /// A server answers a read from its own state.
    Read {
        is_alone: bool,
    },
    Elected,
    /// A proposer has enough answers to propose.
    HasQuorum,
    TimedOut,
    Crashed,
    Wiped,
    Restarted,
    /// The place where a message arrived before *What if…* moved it.
    Ghost,
    /// An author's words about what the node does not do.
    Note(&'static str),
}

/// One step, as seen by the node that took it.
pub(super) struct Turn<'a> {
    pub node: NodeId,
    pub step: &'a Step,
    view: View<'a>,
    /// A construction has no cards beside it, so its lanes say more.
    is_planned: bool,
    report: &'a Report,
    promised: Option<Ballot>,
    achievements: Vec<Achievement>,
}

impl<'a> Turn<'a> {
    pub fn at(story: &Story<'a>, position: usize) -> Option<Self> {
        let view = story.at(position);
        let step = view.step?;
        let report = story.history.report_at(position);
        Some(Turn {
            node: step.place()?,
            step,
            view,
            is_planned: story.plan.is_some(),
            report,
            promised: Record::new(story.history).promised(position),
            achievements: achievements(view.setup(), step).collect(),
        })
    }

    /// Returns the node's deeds, the most telling one first.
    pub fn activities(&self) -> Vec<Activity> {
        match self.step.event {
            Event::Crash(_) => vec![Activity::Crashed],
            Event::Restart(_) => vec![Activity::Restarted],
            Event::Wipe(_) => vec![Activity::Wiped],
            _ => [
                self.refusal(),
                self.step.consumed.iter().find_map(|packet| self.acceptance(packet)),
                self.result(),
                self.promise(),
                self.answer(),
                self.read(),
            ]
            .into_iter()
            .flatten()
            .collect(),
        }
    }

    /// A server answers its own broadcast without a message.
    pub fn own_answer(&self, sent: &Packet) -> Option<Activity> {
        match sent.message.kind() {
            MessageKind::Prepare => self.promise(),
            MessageKind::Accept => self.acceptance(sent),
            _ => None,
        }
    }

    /// Returns why the node ignored a surplus message, unless another of its roles acted on it.
    pub fn reason_for_ignoring(&self) -> Option<String> {
        let tag = refusal(&self.view.notation(), self.step)?;
        let did_nothing_else = self.step.rules.len() == 1 && self.step.sent.is_empty();
        (tag.severity == Severity::Harmless && did_nothing_else).then_some(tag.text)
    }

    /// Whether the reply that arrives adds to its round's count. A vote does so even after a quorum, because it is cast.
    pub fn counts_reply(&self) -> bool {
        let is_vote = self.step.consumed.as_ref().is_some_and(|packet| {
            matches!(packet.message.kind(), MessageKind::Accepted | MessageKind::Learn)
        });
        let is_late =
            |(_, rule): &(_, _)| matches!(depiction(self.view.setup()).refusal(rule), Some(Refusal::Late));
        self.reason_for_ignoring().is_none() || is_vote && self.step.rules.iter().any(is_late)
    }

    fn refusal(&self) -> Option<Activity> {
        let tag = refusal(&self.view.notation(), self.step)?;
        (tag.severity == Severity::Refused).then_some(Activity::Refused { reason: tag.text })
    }

    /// The vote that answers a request.
    fn acceptance(&self, Packet { message, .. }: &Packet) -> Option<Activity> {
        let stored = self.achievements.iter().find_map(|achievement| match achievement {
            Achievement::Stored { slot, .. } => {
                let entry = self.view.world.node(self.node).accepted_in(*slot)?;
                Some(Activity::Accepted { slot: Some(*slot), vote: entry, ballot: message.ballot()? })
            }
            _ => None,
        });
        let mut votes = self.report.votes().filter(|_| !depiction(self.view.setup()).repeats_votes());
        let vote = votes.find(|(slot, _)| *slot == message.slot());
        stored.or(vote.map(|(slot, vote)| Activity::Accepted {
            slot,
            vote: vote.clone(),
            ballot: vote.ballot,
        }))
    }

    fn promise(&self) -> Option<Activity> {
        self.promised.map(Activity::Promised)
    }

    fn answer(&self) -> Option<Activity> {
        let kinds = [MessageKind::Vote, MessageKind::Found, MessageKind::State, MessageKind::Ack];
        let mut sent = self.step.sent.iter().chain(&self.step.lost);
        let answer = sent.find(|packet| kinds.contains(&packet.message.kind()))?;
        let notation = self.view.notation();
        if answer.message.read_round().is_some() {
            // A grant has its band.
            return (!self.view.setup().cluster().has_leases())
                .then(|| Activity::Answered(say("diagram-confirms", &[])));
        }
        if answer.message.kind() != MessageKind::Found {
            return Some(Activity::Answered(notation.short_content(&answer.message)));
        }
        let vote = value_of(answer).map_or_else(|| say("diagram-no-vote", &[]), ToString::to_string);
        Some(Activity::Answered(say("diagram-had", &[("vote", vote.into())])))
    }

    fn read(&self) -> Option<Activity> {
        self.achievements.iter().find_map(|achievement| match *achievement {
            Achievement::AnswersRead { is_alone } => Some(Activity::Read { is_alone }),
            _ => None,
        })
    }

    fn result(&self) -> Option<Activity> {
        let observed = self.report.observations.iter().find_map(|observation| match observation {
            Observation::Learned(value) => Some(Activity::Learned(value.clone())),
            Observation::Decided(outcome) => Some(Activity::Decided(*outcome)),
            _ => None,
        });
        let election = self.achievements.contains(&Achievement::Elected).then_some(Activity::Elected);
        observed.or(election).or_else(|| self.execution()).or_else(|| self.quorum())
    }

    fn quorum(&self) -> Option<Activity> {
        self.step.consumed.as_ref().filter(|_| self.is_planned)?;
        let may_propose = |world: &World| world.acts(self.node).contains(&Act::SendAccept);
        (may_propose(self.view.world) && !may_propose(self.view.before?)).then_some(Activity::HasQuorum)
    }

    fn execution(&self) -> Option<Activity> {
        let count =
            self.achievements.iter().filter(|&achievement| *achievement == Achievement::Executed).count();
        let last = self.view.world.node(self.node).executed()?.latest_first().next()?;
        (count > 0).then(|| Activity::Executed { last: last.clone(), count: saturating_u32(count) })
    }
}
