//! What can never happen in Raft.

use super::Proofs;
use crate::script::expect::claim::facts::{expected, expected_terms, expects_to_lead, is_named};
use crate::script::names::means_none;
use crate::{Claim, Condition, Expectation};
use check::raft_outlook::{Outlook, commit_ceiling_among};
use check::raft_reach::TermTable;
use protocol::raft::{Config, EntryId};
use protocol::{FieldKey, NodeId, Role, saturating_u32};
use sim::World;

impl Proofs for Config {
    fn safety_rules_out(&self, world: &World, facts: &[Expectation]) -> bool {
        let Some(outlook) = Outlook::of(world) else { return false };
        needs_late_commit(&outlook, facts) || needs_overwritten_commit(&outlook, facts)
    }

    fn state_rules_out(&self, world: &World, facts: &[Expectation]) -> bool {
        let Some(outlook) = Outlook::of(world) else { return false };
        needs_lost_election(world, &outlook, facts)
            || facts.iter().any(|fact| needs_lost_entry(world, &outlook, fact))
    }

    /// Whether a server is expected to commit more than it can without another command.
    fn needs_new_command(&self, world: &World, facts: &[Expectation]) -> bool {
        let indexes =
            expected(facts, FieldKey::Commits).into_iter().filter_map(|(_, text)| text.parse().ok());
        let lists = expected(facts, FieldKey::Sigma)
            .into_iter()
            .filter(|(_, text)| !means_none(text) && *text != "[]");
        let needed = indexes.chain(lists.map(|(_, text)| saturating_u32(text.split(',').count()))).max();
        let has_clients = world.setup().with_role(Role::Client).next().is_some();
        !has_clients && needed > Some(commit_ceiling_among(world, world.setup().nodes().collect()))
    }

    fn restricts_elections(&self) -> bool {
        true
    }
}

fn needs_lost_election(world: &World, outlook: &Outlook<'_>, facts: &[Expectation]) -> bool {
    let reigns = || expected_terms(facts).filter(|&(node, _)| expects_to_lead(facts, node));
    let is_shared =
        |node, term| !world.has_lost_disk() && reigns().any(|other| other.0 != node && other.1 == term);
    let is_past = |(node, term)| world.node(node).promised().is_some_and(|current| current.round > term);
    let has_losing_log = |(node, text): (NodeId, &str)| {
        let last = |terms: Vec<u32>| EntryId {
            term: terms.last().copied().unwrap_or(0),
            index: saturating_u32(terms.len()),
        };
        expects_to_lead(facts, node)
            && TermTable::parse_log(text).is_ok_and(|terms| outlook.are_leaders_ahead_of(last(terms)))
    };
    expected(facts, FieldKey::Log).into_iter().any(has_losing_log)
        || expected_terms(facts).any(is_past)
        || reigns().any(|(node, term)| is_shared(node, term) || !outlook.may_lead(node, term))
}

fn needs_lost_entry(world: &World, outlook: &Outlook<'_>, fact: &Expectation) -> bool {
    let Condition::Claim(Claim::ChosenIn(index, names)) = &fact.condition else { return false };
    let slots = &world.ledger().slots;
    let is_open = slots.page(*index).is_none_or(|page| page.chosen.is_empty());
    is_open
        && names.iter().any(|name| {
            slots.asked.iter().any(|command| is_named(command, name))
                && outlook.is_lost(*index, |entry| is_named(&entry.command, name))
        })
}

/// Whether a Raft server is expected to have committed an index by the end of a term, although it cannot.
fn needs_late_commit(outlook: &Outlook<'_>, facts: &[Expectation]) -> bool {
    expected(facts, FieldKey::Commits).into_iter().any(|(node, text)| {
        let mut terms = expected_terms(facts).filter(|&(other, _)| other == node);
        text.parse().is_ok_and(|index| terms.any(|(_, term)| !outlook.may_commit_by(index, term)))
    })
}

/// Whether a Raft server is expected to have a log without an entry that it must keep.
fn needs_overwritten_commit(outlook: &Outlook<'_>, facts: &[Expectation]) -> bool {
    expected(facts, FieldKey::Log).into_iter().any(|(node, text)| {
        // `12` may be two terms or one.
        let is_ambiguous = text.len() == 2 && text.parse::<u32>().is_ok();
        !is_ambiguous
            && TermTable::parse_log(text).is_ok_and(|terms| !terms.starts_with(&outlook.final_terms(node)))
    })
}
