//! Incorrect rules that shipped in released versions. Each remains available as a deliberate bug, because a stored run
//! may depend on it.

use super::synod::Layout;
use super::{Numbering, SettingError, Setup, synod};
use strum::VariantArray;

/// An incorrect rule from a released version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, strum::IntoStaticStr, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum Erratum {
    /// The ladder: an accept or a resend replaces the command of an executed slot.
    OverwrittenSlots,
    /// Three-phase commit: the backup coordinator decides on reports that may be stale.
    StaleReports,
    /// Paxos Made Moderately Complex: a replica mistakes one command for another.
    MergedCommands,
    /// Servers with combined roles draw their plain ballots from the same sequence.
    SharedBallots,
    /// Ties between ballots are broken by the order in which the proposers are listed, not by their names.
    ListedRanks,
    /// Raft and textbook Multi-Paxos: a wiped server remembers the election with which the run began.
    RememberedStart,
    /// Textbook Multi-Paxos: a server with a higher ballot never learns of a reconfiguration.
    IgnoredHeartbeats,
    /// Textbook Multi-Paxos: `reads: local` has no effect without a list of operations.
    LoggedReads,
    /// Multi-Paxos: a leader proposes another command in a slot that it has learned.
    ReusedSlots,
    /// Textbook Multi-Paxos: a leader counts the whole period of its grants, and asks again only when that has ended.
    LapsingLeases,
    /// Paxos Made Moderately Complex: a replica that keeps `slot_in` but loses its log does not ask for the earlier slots.
    ForgottenSlots,
}

/// The corrections under which a run is known to be recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Corrections {
    Unmarked,
    /// All but [`Erratum::ReusedSlots`], [`Erratum::LapsingLeases`] and [`Erratum::ForgottenSlots`].
    First,
    Second,
}

impl Erratum {
    /// The key of the erratum's description in the text catalogue, without the `erratum-` prefix.
    pub fn key(self) -> &'static str {
        self.into()
    }

    /// The key and value of the setting that enables the erratum.
    pub fn setting(self) -> (&'static str, &'static str) {
        match self {
            Erratum::OverwrittenSlots => ("executed", "overwritten"),
            Erratum::StaleReports => ("termination", "stale-reports"),
            Erratum::MergedCommands => ("commands", "merged"),
            Erratum::SharedBallots => ("server-ballots", "shared"),
            Erratum::ListedRanks => ("ties", "listed"),
            Erratum::RememberedStart => ("wiped", "as-at-start"),
            Erratum::IgnoredHeartbeats => ("old-heartbeats", "ignored"),
            Erratum::LoggedReads => ("unlisted-reads", "log"),
            Erratum::ReusedSlots => ("learned-slots", "reused"),
            Erratum::LapsingLeases => ("lease-renewal", "late"),
            Erratum::ForgottenSlots => ("forgotten-slots", "ignored"),
        }
    }

    /// Parses the value of a setting that only stored runs need. Returns whether it enables the erratum.
    pub fn parse(self, value: &str) -> Result<bool, SettingError> {
        (value == self.setting().1).then_some(true).ok_or(SettingError::Bad)
    }

    /// Returns such a setting for a cluster's rules, if it is enabled.
    pub fn rule(self, is_enabled: bool) -> Option<(&'static str, String)> {
        let (key, value) = self.setting();
        is_enabled.then(|| (key, value.to_owned()))
    }
}

impl Setup {
    /// Returns a node's state after the loss of its disk. If the run began with a leader, that election is forgotten too.
    pub fn blank_node(&self, node: super::NodeId) -> super::Node {
        let mut blank = self.clone();
        if self.cluster().begins_after_election() && !self.errata().contains(&Erratum::RememberedStart) {
            blank.cluster_mut().set("begins", "nobody").expect("the protocol has this setting");
        }
        blank.start().swap_remove(node.index())
    }

    /// Returns the errata enabled in this cluster.
    pub fn errata(&self) -> Vec<Erratum> {
        let rules = self.cluster().rules();
        let is_on =
            |erratum: &Erratum| rules.iter().any(|(key, value)| (*key, value.as_str()) == erratum.setting());
        Erratum::VARIANTS.iter().copied().filter(is_on).collect()
    }

    /// Returns the setting keys of this protocol's errata, whether or not they affect this cluster.
    pub fn errata_keys(&self) -> impl Iterator<Item = &'static str> {
        let settings = Erratum::VARIANTS.iter().map(|erratum| erratum.setting());
        settings.filter(|(key, value)| self.clone().cluster_mut().set(key, value).is_ok()).map(|(key, _)| key)
    }

    /// Returns the cluster under each combination of earlier rules that data with this mark may depend on. The last one
    /// has them all. The proposers must still be in the order in which they were listed.
    pub fn earlier_rules(&self, mark: Corrections) -> Vec<Setup> {
        let mut setups = vec![self.clone()];
        setups.extend(self.before_first_corrections().filter(|_| mark < Corrections::First));
        for erratum in self.of_second_corrections().filter(|_| mark < Corrections::Second) {
            let earlier: Vec<Setup> = setups.iter().filter_map(|setup| setup.with_erratum(erratum)).collect();
            setups.extend(earlier);
        }
        setups.split_off(1)
    }

    pub fn with_erratum(&self, erratum: Erratum) -> Option<Setup> {
        let mut earlier = self.clone();
        let (key, value) = erratum.setting();
        earlier.cluster_mut().set(key, value).ok()?;
        Some(earlier)
    }

    /// Whether the cluster has leases under [`Erratum::LapsingLeases`].
    pub fn has_lapsing_leases(&self) -> bool {
        matches!(self, Setup::Ladder(config) if self.cluster().has_leases() && !config.renews_leases())
    }

    /// The errata that would change this cluster.
    fn of_second_corrections(&self) -> impl Iterator<Item = Erratum> {
        let applies = move |erratum: &Erratum| match (self, erratum) {
            (Setup::Ladder(config), Erratum::ReusedSlots) => config.keeps_learned(),
            (Setup::Ladder(config), Erratum::LapsingLeases) => config.renews_leases(),
            (Setup::Pmmc(config), Erratum::ForgottenSlots) => config.asks_for_forgotten_slots(),
            _ => false,
        };
        Erratum::VARIANTS.iter().copied().filter(applies)
    }

    fn before_first_corrections(&self) -> Option<Setup> {
        let synod_erratum = |config: &synod::Config| match config.numbering {
            Numbering::Plain => (config.layout == Layout::Together).then_some(Erratum::SharedBallots),
            _ => (self.clone().ranked() != *self).then_some(Erratum::ListedRanks),
        };
        let erratum = match self {
            Setup::Ladder(config) => config.released_erratum(),
            Setup::Commit(config) => config.has_termination().then_some(Erratum::StaleReports),
            Setup::Pmmc(_) => Some(Erratum::MergedCommands),
            Setup::Synod(config) => synod_erratum(config),
            Setup::Election(config) => synod_erratum(&config.paxos),
            _ => None,
        };
        let has_unlisted_reads =
            matches!(self, Setup::Ladder(config) if config.reads_locally() && !config.has_operations());
        let mut released = self.clone();
        for erratum in erratum
            .into_iter()
            .chain(self.cluster().begins_after_election().then_some(Erratum::RememberedStart))
            .chain(has_unlisted_reads.then_some(Erratum::LoggedReads))
        {
            released = released.with_erratum(erratum)?;
        }
        (released != *self).then_some(released)
    }

    /// Returns the cluster with its proposers in the order that their names imply. Node ids break ties between ballots,
    /// so this makes ballot 3.5 outrank 3.1.
    #[must_use]
    pub fn ranked(mut self) -> Setup {
        match &mut self {
            Setup::Synod(config) => config.rank_proposers(),
            Setup::Election(config) => config.paxos.rank_proposers(),
            _ => {}
        }
        self
    }
}
