//! The text and the look of the boxes on the lanes.

use super::activities::Activity;
use super::ink::{DiagramInk, Glow, Tone};
use super::plot::{Reception, Stop};
use super::wording::Wording;
use crate::causes::{Record, proposal_of, reports_of};
use crate::protocols::depiction;
use crate::typesetting::Font;
use crate::{outcome_slot, owner_slot};
use protocol::{Ballot, Bug, MessageKind, NodeId, Outcome, Proposal};
use sim::Packet;
use text::say;

const PADDING: f32 = 9.0;
const WIDTH_MIN: f32 = 28.0;
/// The word "chosen" fits between the arrows on both sides of a vote that is this wide.
const VOTE_WIDTH_MIN: f32 = 48.0;
const SIGN_WIDTH: f32 = 14.0;
/// The ink of the sign for a quorum.
pub(super) const TICK: DiagramInk = DiagramInk::Fill(Tone::Good);
/// The most slots that a promise's box lists.
const SLOTS_MAX: usize = 2;

/// The look of an activity's box. A timeout or a quorum has a sign instead of text.
pub(super) struct Badge {
    pub text: String,
    /// What a promise reports, in a compartment after the text.
    pub report: Option<(String, Tone)>,
    pub tone: Tone,
    pub ink: DiagramInk,
}

impl Badge {
    pub fn new(text: String, tone: Tone, ink: DiagramInk) -> Self {
        Badge { text, report: None, tone, ink }
    }

    pub fn is_sign(&self) -> bool {
        matches!(self.ink, DiagramInk::Timer | TICK)
    }

    pub fn text_width(&self) -> f32 {
        Font::STAGE_BOLD.width(&self.text) + PADDING
    }

    pub fn width(&self) -> f32 {
        let report = self.report.as_ref().map_or(0.0, |(report, _)| Font::STAGE.width(report) + PADDING);
        match self.ink {
            _ if self.is_sign() => SIGN_WIDTH,
            DiagramInk::Accepted { .. } => self.text_width().max(VOTE_WIDTH_MIN),
            _ => (self.text_width() + report).max(WIDTH_MIN),
        }
    }
}

impl Wording<'_> {
    /// Returns `None` for a stop without a box.
    pub fn badge(&self, stop: &Stop) -> Option<Badge> {
        let word = |key, tone, ink| Badge::new(say(key, &[]), tone, ink);
        let result = |text, slot| Badge::new(text, Tone::OnValue, DiagramInk::Result(slot));
        let slot_of = |value| self.colour(value);
        let record = Record::new(self.story.history);
        Some(match stop.activity.as_ref()? {
            Activity::Promised(ballot) => {
                let reply =
                    record.sent(stop.step).find(|packet| packet.message.kind() == MessageKind::Promise);
                let votes = reply.map_or_else(|| self.held_votes(stop.node, stop.step), reports_of);
                let badge = self.promise(stop.node, *ballot, votes, stop.step);
                match stop.reply {
                    Some(Reception::Ignored) => {
                        Badge { tone: Tone::Muted, ink: DiagramInk::Uncounted, ..badge }
                    }
                    _ => badge,
                }
            }
            Activity::Accepted { vote, ballot, .. } => self.vote(vote, *ballot),
            Activity::Refused { .. } => {
                let text = record.consumed(stop.step).map_or_default(|packet| self.subject_of(packet));
                Badge::new(text, Tone::Ink, DiagramInk::Refusal)
            }
            Activity::Answered(text) => {
                Badge::new(self.short(text), Tone::Ink, DiagramInk::Frame(Tone::Muted))
            }
            Activity::Learned(value) => {
                result(say("diagram-learns", &[("value", self.value(value).into())]), slot_of(value))
            }
            Activity::Executed { last, count } => {
                let key = if *count > 1 { "diagram-executes-several" } else { "diagram-executes" };
                result(say(key, &[("value", self.value(last).into())]), slot_of(last))
            }
            Activity::Decided(outcome) => {
                let name = if *outcome == Outcome::Commit { "COMMIT" } else { "ABORT" };
                result(name.to_owned(), outcome_slot(*outcome))
            }
            Activity::Read { is_alone } => {
                let key = if *is_alone { "diagram-reads-alone" } else { "diagram-reads" };
                word(key, Tone::Ink, DiagramInk::Frame(Tone::Muted))
            }
            Activity::Elected => word("diagram-elected", Tone::Good, DiagramInk::Frame(Tone::Good)),
            Activity::HasQuorum => Badge::new(String::new(), Tone::Good, TICK),
            Activity::Crashed => {
                let erased = record.report(stop.step).bugs.last().map_or("", |bug| bug.key());
                Badge::new(say("diagram-crash", &[("bug", erased.into())]), Tone::OnFill, DiagramInk::Crash)
            }
            Activity::Wiped => word("diagram-wipe", Tone::OnFill, DiagramInk::Crash),
            Activity::Restarted => word("diagram-restart", Tone::Good, DiagramInk::Restart),
            Activity::TimedOut => Badge::new(String::new(), Tone::Ink, DiagramInk::Timer),
            Activity::Note(text) => {
                let is_repair = self.story.plan.is_some_and(|plan| plan.glow == Glow::Repair);
                let tone = if is_repair { Tone::Good } else { Tone::Bad };
                Badge::new((*text).to_owned(), tone, DiagramInk::Frame(tone))
            }
            Activity::Ghost => word("diagram-ghost", Tone::Muted, DiagramInk::Ghost),
        })
    }

    /// The width of the box that a message will get if it is granted. Its column keeps that free.
    pub fn expected_width(&self, packet: &Packet) -> f32 {
        let sending = packet.sent_at as usize;
        match (packet.message.kind(), packet.message.ballot(), proposal_of(packet)) {
            (MessageKind::Prepare, Some(ballot), _) => {
                self.promise(packet.to, ballot, self.held_votes(packet.to, sending), sending).width()
            }
            (MessageKind::Accept, _, Some(proposal)) => self.vote(&proposal, proposal.ballot).width(),
            (MessageKind::Request, ..) => 0.0,
            _ => WIDTH_MIN,
        }
    }

    fn vote(&self, vote: &Proposal, ballot: Ballot) -> Badge {
        let value = self.colour(&vote.value);
        Badge::new(
            self.proposal(vote),
            Tone::OnValue,
            DiagramInk::Accepted { owner: owner_slot(ballot), value },
        )
    }

    /// What a message asks for: its proposal, or else its ballot.
    fn subject_of(&self, packet: &Packet) -> String {
        let ballot = || packet.message.ballot().map(|ballot| self.ballot(ballot));
        proposal_of(packet).map(|proposal| self.proposal(&proposal)).or_else(ballot).unwrap_or_default()
    }

    fn promise(
        &self,
        node: NodeId,
        ballot: Ballot,
        votes: Option<Vec<(Option<u32>, Proposal)>>,
        step: usize,
    ) -> Badge {
        let tone = Tone::Owner(owner_slot(ballot));
        let ledger = self.story.at(step).world.ledger();
        // Before the first vote, every report is empty.
        let has_votes = !ledger.acceptances.is_empty() || !ledger.slots.latest.is_empty();
        let omits = |vote: &Proposal| say("diagram-omits", &[("vote", self.proposal(vote).into())]);
        let report = match (self.omitted_vote(node, votes.as_deref(), step), votes) {
            (Some(omitted), Some(votes)) if !votes.is_empty() => {
                Some((format!("{}, {}", self.report(&votes, step), omits(&omitted)), Tone::Bad))
            }
            (Some(omitted), _) => Some((omits(&omitted), Tone::Bad)),
            (None, votes) => votes.filter(|_| has_votes).map(|votes| (self.report(&votes, step), Tone::Ink)),
        };
        Badge { report, ..Badge::new(self.ballot(ballot), tone, DiagramInk::Promise(tone)) }
    }

    /// The vote that a promise should report, but that its node hides, has overwritten or has lost.
    fn omitted_vote(
        &self,
        node: NodeId,
        reported: Option<&[(Option<u32>, Proposal)]>,
        step: usize,
    ) -> Option<Proposal> {
        let world = self.story.at(step).world;
        if self.view.setup().first_slot().is_some() {
            let hides = self.story.history.report_at(step).bugs.contains(&Bug::HidesVotes);
            return world.node(node).accepted_in(*world.ledger().slots.latest.get(&node).filter(|_| hides)?);
        }
        let numbering = self.view.setup().numbering();
        let cast = world.ledger().acceptances.iter().filter(|(_, voters)| voters.contains(node));
        let highest = cast.map(|(vote, _)| vote).max_by(|a, b| numbering.compare(a.ballot, b.ballot))?;
        let is_lower = |(_, vote): &(_, Proposal)| numbering.compare(vote.ballot, highest.ballot).is_lt();
        reported?.iter().all(is_lower).then(|| highest.clone())
    }

    fn report(&self, votes: &[(Option<u32>, Proposal)], step: usize) -> String {
        let vote_in = |slot| match votes.iter().rfind(|(other, _)| *other == slot) {
            Some((_, vote)) => self.proposal(vote),
            None => say("diagram-no-vote", &[]),
        };
        let mut slots: Vec<u32> =
            self.causes.slots.iter().copied().filter(|_| self.causes.steps.contains(&step)).collect();
        let last = votes.last().and_then(|(slot, _)| *slot);
        slots.extend(last.filter(|last| !slots.contains(last)));
        slots.truncate(SLOTS_MAX);
        slots.sort_unstable();
        if slots.is_empty() {
            return say("diagram-had", &[("vote", vote_in(None).into())]);
        }
        let entry = |&slot: &u32| format!("{}: {}", self.view.notation().slot(slot), vote_in(Some(slot)));
        let has_more = votes.iter().any(|(slot, _)| slot.is_some_and(|slot| !slots.contains(&slot)));
        let entries: Vec<String> = slots.iter().map(entry).chain(has_more.then(|| "…".to_owned())).collect();
        entries.join(", ")
    }

    /// The votes that a node would report after a step. Returns `None` if the protocol's promises report nothing.
    fn held_votes(&self, node: NodeId, step: usize) -> Option<Vec<(Option<u32>, Proposal)>> {
        let setup = self.view.setup();
        if !depiction(setup).promises_report() {
            return None;
        }
        let node = self.story.at(step).world.node(node);
        let Some(first) = setup.first_slot() else {
            return Some(node.accepted().map(|vote| (None, vote.clone())).into_iter().collect());
        };
        // The box shows no more than the last vote, whether there are others, and the slots that are asked about.
        let held = |slot| Some((Some(slot), node.accepted_in(slot)?));
        let last = (first..=node.last_slot()).rev().filter_map(held).take(SLOTS_MAX);
        let mut votes: Vec<_> = self.causes.slots.iter().copied().filter_map(held).chain(last).collect();
        votes.sort_by_cached_key(|(slot, _)| *slot);
        Some(votes)
    }
}
