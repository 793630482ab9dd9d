//! The learner, which finds out the chosen value (*Paxos Made Simple* §2.3).

use super::{Choice, Config, Message, Out, Rule};
use crate::{Bug, Count, Field, FieldKey, FieldValue, Map, NodeId, NodeSet, Observation, Proposal, Value};

/// A learner. It needs no stable storage because it can learn the value again after a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Learner {
    /// The acceptors known to have accepted each proposal.
    pub votes: Map<Proposal, NodeSet>,
    /// The first value learned.
    pub learned: Option<Value>,
}

impl Learner {
    /// §2.3: learns from a distinguished learner's announcement, or from the acceptors' votes.
    pub(super) fn on_message(&mut self, config: &Config, from: NodeId, message: &Message, out: &mut Out) {
        match message {
            Message::Success(proposal) => {
                let value = proposal.value.clone();
                self.learn(&proposal.value, Rule::LearnFromProposer { value }, out);
            }
            Message::Accepted(proposal) => self.count(config, from, proposal, out),
            Message::Prepare(_) | Message::Promise(..) | Message::Accept(_) | Message::Reject(..) => {}
        }
    }

    /// §2.3: a value is chosen once a quorum has accepted the same proposal.
    fn count(&mut self, config: &Config, from: NodeId, proposal: &Proposal, out: &mut Out) {
        // Count votes per proposal: votes for the same value in different ballots do not add up to a quorum.
        let mut ballot = config.numbering.canonical(proposal.ballot);
        let known = |(other, _): &(&Proposal, &NodeSet)| other.value == proposal.value;
        // Deliberate bug: adding them up anyway.
        if config.switches.choice == Choice::Values
            && let Some((other, _)) = self.votes.iter().find(known)
        {
            if other.ballot != ballot {
                out.bug(Bug::CountsOtherVote(proposal.ballot));
            }
            ballot = other.ballot;
        }
        let voters =
            self.votes.get_or_insert(Proposal { ballot, value: proposal.value.clone() }, NodeSet::default());
        voters.insert(from);
        let have = voters.len();
        let need = config.accept_quorum();
        if config.chooses(*voters) {
            let value = proposal.value.clone();
            self.learn(&proposal.value, Rule::LearnFromQuorum { value, have, need }, out);
        } else {
            out.rule(Rule::CountVote { proposal: proposal.clone(), have, need });
        }
    }

    fn learn(&mut self, value: &Value, rule: Rule, out: &mut Out) {
        match &self.learned {
            Some(learned) if learned == value => {
                return out.rule(Rule::KnowAlready { value: value.clone() });
            }
            // Keep the first value, but report both so that the checker detects the violation.
            Some(learned) => {
                out.rule(Rule::LearnContradiction { learned: learned.clone(), value: value.clone() });
            }
            None => out.rule(rule),
        }
        out.observe(Observation::Learned(value.clone()));
        self.learned.get_or_insert_with(|| value.clone());
    }

    pub(super) fn fields(&self, config: &Config) -> Vec<Field> {
        let count = |voters: &NodeSet| Count {
            have: voters.len(),
            need: config.accept_quorum(),
            of: config.acceptor_count(),
        };
        let tally = self.votes.iter().map(|(proposal, voters)| (proposal.clone(), count(voters))).collect();
        let mut fields = Vec::new();
        if config.learning == super::Learning::Direct {
            fields.push(Field { key: FieldKey::Votes, value: FieldValue::Tally(tally), stable: false });
        }
        fields.push(Field {
            key: FieldKey::Learned,
            value: FieldValue::Value(self.learned.clone()),
            stable: false,
        });
        fields
    }
}
