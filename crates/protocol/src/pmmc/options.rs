//! Parsing and formatting of the settings.

use super::{Answers, Config, ElectionPolicy, Guard};
use crate::SettingError;
use crate::errata::Erratum;
use crate::settings::{NO_YES, is_majority, option};
use crate::store::Application;
use crate::synod::Adoption;
use strum::{EnumString, IntoStaticStr, VariantArray};

const ANSWERS_OF: [Answers; 3] = [Answers::Matching, Answers::Any, Answers::Command];
const GUARDS_OF: [Guard; 3] = [Guard::Equal, Guard::AtLeast, Guard::Any];
const POLICIES_OF: [ElectionPolicy; 3] =
    [ElectionPolicy::ByHand, ElectionPolicy::AtOnce, ElectionPolicy::Ping];
const APPLICATIONS_OF: [Application; 3] = [Application::Nothing, Application::Store, Application::Bank];

/// The maximum number of commands per client. More would need names too long for a label.
const REQUESTS_MAX: u32 = 9_999;
/// The maximum length of the list of operations, so that it fits in a URL.
const OPERATIONS_MAX: usize = 400;

/// A setting with a fixed list of options. Links depend on the order of the settings and of their options.
#[derive(Clone, Copy, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Choice {
    Application = 0,
    #[strum(serialize = "office")]
    ElectionPolicy = 1,
    Accept = 2,
    Quorum = 3,
    Answers = 4,
    #[strum(serialize = "phase-1")]
    Phase1 = 5,
    Pvalues = 6,
    Collect = 7,
    KeepBallotNum = 8,
    KeepAccepted = 9,
    KeepLeaderBallot = 10,
    KeepLeaderProposals = 11,
    KeepDecisions = 12,
    KeepRequests = 13,
    Eager = 14,
    FirstSlot = 15,
    Adoption = 16,
    Waits = 17,
    Ballots = 18,
    Gaps = 19,
    Commands = 20,
    Reads = 21,
}

impl Choice {
    /// The options, by link code.
    pub(super) fn options(self) -> &'static [&'static str] {
        match self {
            Choice::Application => &["none", "store", "bank"],
            Choice::ElectionPolicy => &["by-hand", "at-once", "ping"],
            Choice::Accept => &["equal", "at-least", "any"],
            Choice::Quorum => &["majority", "one-less"],
            Choice::Answers => &["matching", "any", "command"],
            Choice::Phase1 => &["once", "every-slot"],
            Choice::Pvalues => &["all", "latest"],
            Choice::Collect
            | Choice::KeepBallotNum
            | Choice::KeepAccepted
            | Choice::KeepLeaderBallot
            | Choice::KeepLeaderProposals
            | Choice::KeepDecisions
            | Choice::KeepRequests
            | Choice::Eager
            | Choice::Waits => &NO_YES,
            Choice::FirstSlot => &["1", "0"],
            Choice::Adoption => &Adoption::WORDS,
            Choice::Gaps => &["wait", "no-op"],
            Choice::Commands => &["distinct", "merged"],
            Choice::Reads => &["log", "local"],
            Choice::Ballots => &["higher", "every"],
        }
    }
}

impl Config {
    /// Returns the index of a setting's current value among its options.
    fn code(&self, choice: Choice) -> usize {
        match choice {
            Choice::Application => self.application as usize,
            Choice::ElectionPolicy => self.office as usize,
            Choice::Accept => self.guard as usize,
            Choice::Quorum => usize::from(self.is_quorum_short),
            Choice::Answers => self.answers as usize,
            Choice::Phase1 => usize::from(self.elects_per_slot),
            Choice::Pvalues => usize::from(self.keeps_latest),
            Choice::Collect => usize::from(self.collects),
            Choice::KeepBallotNum => usize::from(self.keeps.ballot_num),
            Choice::KeepAccepted => usize::from(self.keeps.accepted),
            Choice::KeepLeaderBallot => usize::from(self.keeps.leader_ballot),
            Choice::KeepLeaderProposals => usize::from(self.keeps.leader_proposals),
            Choice::KeepDecisions => usize::from(self.keeps.decisions),
            Choice::KeepRequests => usize::from(self.keeps.requests),
            Choice::Eager => usize::from(self.is_eager),
            Choice::Adoption => self.adoption as usize,
            Choice::Waits => usize::from(self.waits),
            Choice::Gaps => usize::from(self.fills_gaps),
            Choice::Commands => usize::from(self.merges_commands),
            Choice::Reads => usize::from(self.reads_locally),
            Choice::Ballots => usize::from(self.adopts_every),
            Choice::FirstSlot => usize::from(self.first_slot == 0),
        }
    }

    fn choose(&mut self, choice: Choice, code: usize) {
        let is_second = code == 1;
        match choice {
            Choice::Application => self.application = APPLICATIONS_OF[code],
            Choice::ElectionPolicy => self.office = POLICIES_OF[code],
            Choice::Accept => self.guard = GUARDS_OF[code],
            Choice::Quorum => self.is_quorum_short = is_second,
            Choice::Answers => self.answers = ANSWERS_OF[code],
            Choice::Phase1 => self.elects_per_slot = is_second,
            Choice::Pvalues => self.keeps_latest = is_second,
            Choice::Collect => self.collects = is_second,
            Choice::KeepBallotNum => self.keeps.ballot_num = is_second,
            Choice::KeepAccepted => self.keeps.accepted = is_second,
            Choice::KeepLeaderBallot => self.keeps.leader_ballot = is_second,
            Choice::KeepLeaderProposals => self.keeps.leader_proposals = is_second,
            Choice::KeepDecisions => self.keeps.decisions = is_second,
            Choice::KeepRequests => self.keeps.requests = is_second,
            Choice::Eager => self.is_eager = is_second,
            Choice::Adoption => self.adoption = Adoption::ALL[code],
            Choice::Waits => self.waits = is_second,
            Choice::Gaps => self.fills_gaps = is_second,
            Choice::Commands => self.merges_commands = is_second,
            Choice::Reads => self.reads_locally = is_second,
            Choice::Ballots => self.adopts_every = is_second,
            Choice::FirstSlot => self.first_slot = u32::from(!is_second),
        }
    }

    /// Whether a replica can lose slots below its `slot_in`, and then asks for them.
    pub(crate) fn asks_for_forgotten_slots(&self) -> bool {
        self.keeps.requests && !self.keeps.decisions && !self.ignores_forgotten_slots
    }

    pub(super) fn written_choice(&self, choice: Choice) -> (&'static str, String) {
        (choice.into(), choice.options()[self.code(choice)].to_owned())
    }

    pub(super) fn written_settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = vec![
            ("replicas", self.replicas.to_string()),
            ("leaders", self.leaders.to_string()),
            ("acceptors", self.acceptors.to_string()),
            ("clients", self.clients.to_string()),
            ("requests", self.requests.to_string()),
            ("configurations", self.configurations.to_string()),
            ("window", self.window.to_string()),
            ("operations", self.operations.clone()),
        ];
        // Later additions are omitted at their defaults, so that older versions can read the settings.
        let is_written = |&&choice: &&Choice| {
            !matches!(choice, Choice::Commands | Choice::Reads) || self.code(choice) != 0
        };
        settings
            .extend(Choice::VARIANTS.iter().filter(is_written).map(|&choice| self.written_choice(choice)));
        let count = |quorum: Option<u32>| quorum.map_or_default(|need| need.to_string());
        settings.push(("promise-quorum", count(self.promise_quorum)));
        settings.push(("accept-quorum", count(self.accept_quorum)));
        settings.extend(Erratum::ForgottenSlots.rule(self.ignores_forgotten_slots));
        settings
    }

    pub(super) fn read_setting(&mut self, key: &str, value: &str) -> Result<(), SettingError> {
        let count = |max: u32| value.parse().ok().filter(|count| *count <= max).ok_or(SettingError::Bad);
        // An empty value selects the default size.
        let quorum = || if value.is_empty() || is_majority(value) { Ok(None) } else { count(9).map(Some) };
        let small_count = |max: u8| Ok(u8::try_from(count(u32::from(max))?).expect("at most 9"));
        match key {
            "replicas" => self.replicas = small_count(5)?,
            "leaders" => self.leaders = small_count(4)?,
            "acceptors" => self.acceptors = small_count(9)?,
            "clients" => self.clients = small_count(6)?,
            "configurations" => self.configurations = small_count(3)?,
            "requests" => self.requests = count(REQUESTS_MAX)?,
            "window" => self.window = count(99)?,
            "promise-quorum" => self.promise_quorum = quorum()?,
            "accept-quorum" => self.accept_quorum = quorum()?,
            "forgotten-slots" => self.ignores_forgotten_slots = Erratum::ForgottenSlots.parse(value)?,
            "operations" if value.len() > OPERATIONS_MAX => return Err(SettingError::Bad),
            "operations" => value.trim().clone_into(&mut self.operations),
            _ => {
                let choice: Choice = key.parse().map_err(|_| SettingError::Unknown)?;
                self.choose(choice, option(choice.options(), value)?);
            }
        }
        Ok(())
    }
}
