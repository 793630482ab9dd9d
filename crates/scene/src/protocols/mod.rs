//! Protocol-specific display code, with one folder per protocol.

pub(crate) mod attempts;
pub(crate) mod bank;
pub(crate) mod commit;
pub(crate) mod election;
pub(crate) mod ladder;
pub(crate) mod pmmc;
pub(crate) mod raft;
mod script;
pub(crate) mod synod;

use super::View;
use super::stage::card::{CardBuilder, Line};
use super::stage::card_size::{Samples, Template};
use super::stage::refusals::Refusal;
use protocol::{Ballot, MessageKind, NodeId, Role, Rule, Setup, Value};
use sim::{Step, World};
use std::ops::RangeInclusive;

/// The display of a protocol.
pub trait Depiction {
    fn style(&self) -> Style;

    /// Returns the headline and lines of a node's card.
    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>);

    /// Returns the content for which a role's cards keep room.
    fn template(&self, _samples: &Samples<'_>, _role: Role) -> Template {
        Template::default()
    }

    /// The settings of the single-decree Paxos that the nodes run. The stage then draws its ballots, and needs no template.
    fn paxos(&self) -> Option<&protocol::synod::Config> {
        None
    }

    /// Names a server's part in the cluster, for its card and the inspector. A plain follower has none.
    fn standing(&self, _world: &World, _node: NodeId) -> Option<String> {
        None
    }

    /// Whether a ballot goes through the four phases of single-decree Paxos.
    fn has_phases(&self) -> bool {
        false
    }

    fn pseudocode(&self) -> Pseudocode;

    /// Returns the reason why the node refused a message, if this rule is a refusal.
    fn refusal(&self, rule: &Rule) -> Option<Refusal>;

    /// Returns what a node achieves by applying a rule, if no observation reports that.
    fn achievement(&self, _node: NodeId, _rule: &Rule) -> Option<Achievement> {
        None
    }

    /// Whether a promise reports its sender's votes.
    fn promises_report(&self) -> bool {
        true
    }

    /// Whether a node reports a vote again each time that it confirms it, so that only a stored entry is news.
    fn repeats_votes(&self) -> bool {
        false
    }

    /// Whether a rule merely follows from an earlier one in the same step.
    fn is_aftereffect(&self, _rule: &Rule) -> bool {
        false
    }

    /// Whether a rule ends a node's leadership before the node goes on to handle the message.
    fn is_step_down(&self, _rule: &Rule) -> bool {
        false
    }

    /// Whether the settings leave every rule in force that keeps a slot from choosing two commands.
    fn runs_paxos_in_each_slot(&self) -> bool {
        false
    }

    /// The leader's window and the first slot of the new members, if the cluster can be reconfigured.
    fn change_of_members(&self, _world: &World) -> Option<ChangeOfMembers> {
        None
    }

    /// Whether a leader's card offers to give it a command without a client.
    fn offers_direct_commands(&self, _world: &World, _node: NodeId) -> bool {
        false
    }

    /// Returns the command that changes the members, if this node should be offered it now.
    fn reconfiguration(&self, _view: &View<'_>, _node: NodeId) -> Option<Value> {
        None
    }

    /// Says where a new configuration starts, once a node has executed the change.
    fn configuration_note(&self, _view: &View<'_>) -> Option<String> {
        None
    }

    fn rule_card(&self) -> RuleCard {
        PAXOS_RULES
    }
}

/// The catalogue key of each section of the rules card, with the attributes that hold its rules.
pub(crate) type RuleCard = &'static [(&'static str, &'static [&'static str])];

pub const PAXOS_RULES: RuleCard = &[
    ("rulecard-proposer", &["prepare", "propose"]),
    ("rulecard-acceptor", &["promise", "accept", "refuse"]),
    ("rulecard-learner", &["chosen"]),
    ("rulecard-storage", &["acceptor", "proposer"]),
    ("rulecard-log", &["prepare", "repair", "execute", "commit"]),
];

pub fn depiction(setup: &Setup) -> &dyn Depiction {
    match setup {
        Setup::Synod(config) => config,
        Setup::Attempt(config) => config,
        Setup::Commit(config) => config,
        Setup::Election(config) => config,
        Setup::Bank(config) => config,
        Setup::Ladder(config) => config,
        Setup::Pmmc(config) => config,
        Setup::Script(config) => config,
        Setup::Raft(config) => config,
    }
}

/// What a rule means in terms that all protocols share. Observations cover only what the properties need.
#[derive(Clone, Debug, PartialEq)]
pub enum Achievement {
    Promised(Ballot),
    /// The node has stored entries, of which this is the last.
    Stored {
        slot: u32,
        value: Value,
    },
    Elected,
    /// A new leader proposes what phase 1 has found in a slot, or a no-op.
    Recovers,
    /// The node has executed one command.
    Executed,
    /// The node answers a read without the log. It is alone unless a quorum has confirmed this very read.
    AnswersRead {
        is_alone: bool,
    },
}

pub(crate) fn achievements<'a>(setup: &'a Setup, step: &'a Step) -> impl Iterator<Item = Achievement> + 'a {
    step.rules.iter().filter_map(|(node, rule)| depiction(setup).achievement(*node, rule))
}

pub struct Style {
    pub summary: Summary,
    pub entries: Option<LogStyle>,
    /// Whether a ring of nodes leaves space for messages that a node sends to itself.
    pub has_self_messages: bool,
    /// Whether a proposer adopts a reported value, so that its card can mark the winning report.
    pub adopts_reports: bool,
    /// Whether ordering, executing and replying are steps of their own.
    pub has_routine_steps: bool,
    /// The catalogue key for the number of requests served, if costs are shown.
    pub served_key: Option<&'static str>,
    /// The message that informs the learners, if they are separate nodes.
    pub learner_message: Option<MessageKind>,
    /// Whether changing a setting from one option to another is known to allow two chosen values.
    pub breaks_agreement: Option<fn(key: &str, from: &str, to: &str) -> bool>,
}

/// The result that a run works towards.
#[derive(PartialEq, Eq)]
pub enum Summary {
    Value,
    Leader,
    Slots,
    Decision,
}

/// The way the log grid labels and colours its entries.
#[derive(PartialEq, Eq)]
pub enum LogStyle {
    /// Every entry has a ballot.
    Ballots,
    /// Entries have a round, once the protocol has rounds.
    Rounds,
    /// Entries are coloured in the order of the requests.
    Requests,
    /// Entries are labelled and coloured by their term, and a log has no gaps.
    Terms,
}

pub struct ChangeOfMembers {
    /// The slots for which the leader may propose. There are none without a leader.
    pub window: Option<RangeInclusive<u32>>,
    /// It is known once a server has executed the change.
    pub first_new_slot: Option<u32>,
}

impl ChangeOfMembers {
    /// The last slot whose members are known.
    pub fn last_known_slot(&self) -> Option<u32> {
        self.window.as_ref().map(|window| *window.end()).max(self.first_new_slot)
    }
}

/// The sections of `static/rules.txt` to show.
pub struct Pseudocode {
    pub section: &'static str,
    pub appendix: Option<&'static str>,
    /// The whole protocol on one slide, if each slot of its log is an instance of Paxos.
    pub in_short: &'static [&'static str],
    /// Replaces the protocol's name as the title.
    pub title_key: Option<&'static str>,
}

impl Pseudocode {
    fn of(section: &'static str) -> Self {
        Pseudocode { section, appendix: None, in_short: &[], title_key: None }
    }
}
