//! The search over logs.
//!
//! As with one slot, every run can be reordered ballot by ballot. The slots of a ballot share only its
//! promise quorum, so once the quorums are fixed they are independent. The search therefore branches on
//! quorums, and keeps for each slot the set of all states that it can be in. A sequence of quorums fails when
//! one of those sets becomes empty.
//!
//! A ballot is *visible* if the target lists one of its votes, so every plan must run it. A ballot whose
//! votes are all overwritten is *hidden*. It can still matter, by passing a value on to a later ballot.

use super::LogTarget;
use crate::{LastVote, ReachError};
use protocol::ladder::NO_OP;
use protocol::saturating_u32;
use protocol::{NodeId, NodeSet, Set, Value};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

/// The slot states that cost one unit of the budget.
const STATES_PER_UNIT: u32 = 20;
/// A plan that the simulator plays costs this many slot states.
const STATES_PER_PLAN: u32 = 5_000;
const ACCEPTORS_MAX: usize = 9;

/// Who runs the ballots.
#[derive(Clone, Copy)]
pub(crate) enum Leaders {
    /// Leaders are not acceptors, and may propose for any slots. The search is exact.
    Separate,
    /// The acceptors own the ballots in turn. A leader promises its own ballot, and proposes and votes in slot order,
    /// after the slots that it has executed. The search may miss runs, and its plans need confirming.
    Servers(ServerRules),
}

#[derive(Clone, Copy)]
pub(crate) struct ServerRules {
    pub fills_gaps: bool,
    /// Whether a proposal waits until the previous one is chosen.
    pub is_sequential: bool,
    /// Whether a leader skips only the slots that its whole quorum has executed.
    pub needs_quorum_to_skip: bool,
}

/// One ballot of a run. Acceptors are identified by their index.
#[derive(Clone, Debug)]
pub struct PlannedBallot {
    pub number: u32,
    pub quorum: NodeSet,
    /// The number of slots that the leader has executed before it starts.
    pub executed: usize,
    /// The proposal for each slot, if it gets a vote.
    pub slots: Vec<Option<PlannedVote>>,
}

#[derive(Clone, Debug)]
pub struct PlannedVote {
    pub value: Value,
    /// Whether the quorum reported the value. Otherwise it reported nothing.
    pub is_adopted: bool,
    pub voters: NodeSet,
}

/// The acceptors' last votes in one slot.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct SlotState {
    votes: [RankedVote; ACCEPTORS_MAX],
    /// The acceptors that have voted for a chosen proposal. Only servers need it.
    may_execute: NodeSet,
}

/// A vote whose ballot is replaced by its rank. Phase 1 only compares ballots, so their order is enough.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct RankedVote {
    /// One more than the number of lower votes in the slot, or 0 for no vote.
    rank: u8,
    value_index: u8,
}

impl RankedVote {
    fn is_cast(self) -> bool {
        self.rank > 0
    }
}

/// How a slot reaches a state: the previous state, and the ballot's proposal.
type Origins = BTreeMap<SlotState, (SlotState, Option<PlannedVote>)>;

/// The choices of one ballot that affect several slots.
#[derive(Clone, Copy)]
struct Choice {
    number: u32,
    quorum: NodeSet,
    /// Present if a server leads.
    span: Option<Span>,
}

/// How far a leading server gets in the log. Each field is the length of a prefix.
#[derive(Clone, Copy)]
struct Span {
    /// The slots that it has executed, and therefore skips.
    executed: usize,
    /// The slots up to its last proposal.
    proposed: usize,
    /// The slots up to the last one for which its quorum reports a vote. It is 0 unless servers fill gaps.
    reported: usize,
}

impl Span {
    fn all(slots: usize, rules: ServerRules) -> impl Iterator<Item = Span> {
        let reported_max = if rules.fills_gaps { slots } else { 0 };
        let ranges = (0..slots).flat_map(move |start| (start + 1..=slots).map(move |end| (start, end)));
        ranges.flat_map(move |(executed, proposed)| {
            (0..=reported_max).map(move |reported| Span { executed, proposed, reported })
        })
    }

    fn proposes(self, slot: usize) -> bool {
        (self.executed..self.proposed).contains(&slot)
    }

    fn is_last_proposal(self, slot: usize) -> bool {
        slot + 1 == self.proposed
    }

    fn is_last_report(self, slot: usize) -> bool {
        slot + 1 == self.reported
    }

    fn has_report_after(self, slot: usize) -> bool {
        slot + 1 < self.reported
    }
}

/// The state after some ballots.
struct Layer {
    previous: Option<(Rc<Layer>, Choice)>,
    slots: Vec<Origins>,
}

/// The kind of ballot to try after a layer. Hidden ones wait until every plan with fewer of them has failed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    Visible,
    Hidden,
}

/// A layer that waits to be extended by one ballot.
struct Branch {
    layer: Rc<Layer>,
    /// The number of visible ballots that have run.
    visible_done: usize,
    next: Next,
}

struct Search<'a> {
    target: &'a LogTarget,
    leaders: Leaders,
    /// For each slot, the values that it may hold.
    values: Vec<Vec<Value>>,
    /// The work done so far, in slot states.
    states: u32,
}

/// Returns the result of `confirm` for the first plan that it accepts, or else the ballot that no plan gets past. Plans
/// with few hidden ballots come first. The search spends the budget, and fails when it runs out.
pub(crate) fn find<T>(
    target: &LogTarget,
    leaders: Leaders,
    budget: &mut u32,
    mut confirm: impl FnMut(&[PlannedBallot]) -> Option<T>,
) -> Result<Result<T, u32>, ReachError> {
    let visible: Set<u32> = target.slots.iter().flatten().flatten().map(|vote| vote.ballot).collect();
    let visible: Vec<u32> = visible.iter().copied().collect();
    let mut search = Search::new(target, leaders);
    let limit = *budget;
    let mut lowest_ballots = BTreeMap::new();
    let mut furthest = 0;
    let root = Rc::new(Layer::without_votes(target.slots.len()));
    let mut queue = VecDeque::from([Branch { layer: root, visible_done: 0, next: Next::Visible }]);
    while let Some(Branch { layer, visible_done, next }) = queue.pop_front() {
        let Some(&next_visible) = visible.get(visible_done) else {
            search.states += STATES_PER_PLAN;
            match confirm(&layer.plan()) {
                Some(found) => return Ok(Ok(found)),
                None => continue,
            }
        };
        furthest = furthest.max(visible_done);
        let hidden = layer.first_unused_ballot()..next_visible;
        if next == Next::Visible && !hidden.is_empty() && !target.is_complete {
            queue.push_back(Branch { layer: Rc::clone(&layer), visible_done, next: Next::Hidden });
        }
        let numbers = match next {
            Next::Visible => next_visible..next_visible + 1,
            Next::Hidden => hidden,
        };
        let mut children = Vec::new();
        for choice in search.choices(numbers) {
            let slots = search.advance(&layer, choice);
            *budget = limit.checked_sub(search.states / STATES_PER_UNIT).ok_or(ReachError::TooHard)?;
            let Some(slots) = slots else { continue };
            let visible_done = visible_done + usize::from(choice.number == next_visible);
            let states: Vec<Vec<SlotState>> =
                slots.iter().map(|origins| origins.keys().copied().collect()).collect();
            let lowest = lowest_ballots.entry((visible_done, states)).or_insert(u32::MAX);
            // The same states are worth a second visit only after a lower ballot, which leaves more numbers
            // for hidden ones. Finished plans are all kept, as the simulator may accept only one of them.
            if choice.number < *lowest || visible_done == visible.len() {
                *lowest = choice.number;
                let child = Layer { previous: Some((Rc::clone(&layer), choice)), slots };
                children.push(Branch { layer: Rc::new(child), visible_done, next: Next::Visible });
            }
        }
        for child in children.into_iter().rev() {
            queue.push_front(child);
        }
    }
    Ok(Err(visible.get(furthest).copied().unwrap_or_default()))
}

impl Layer {
    fn without_votes(slots: usize) -> Self {
        let empty = SlotState::default();
        Layer { previous: None, slots: vec![Origins::from([(empty, (empty, None))]); slots] }
    }

    fn first_unused_ballot(&self) -> u32 {
        self.previous.as_ref().map_or(1, |(_, choice)| choice.number + 1)
    }

    /// Traces one state of each slot back to the start. The slots are independent, so any states will do.
    fn plan(&self) -> Vec<PlannedBallot> {
        let mut states: Vec<SlotState> =
            self.slots.iter().filter_map(|origins| origins.keys().next().copied()).collect();
        let mut plan = Vec::new();
        let mut layer = self;
        while let Some((previous, choice)) = &layer.previous {
            let (earlier, slots) =
                layer.slots.iter().zip(&states).map(|(origins, state)| origins[state].clone()).unzip();
            let executed = choice.span.map_or(0, |span| span.executed);
            plan.push(PlannedBallot { number: choice.number, quorum: choice.quorum, executed, slots });
            states = earlier;
            layer = previous;
        }
        plan.retain(|ballot| ballot.slots.iter().any(Option::is_some));
        plan.reverse();
        plan
    }
}

fn subsets_smallest_first(of: NodeSet) -> Vec<NodeSet> {
    let mut all: Vec<NodeSet> = of.subsets().collect();
    all.sort_by_cached_key(|subset| subset.len());
    all
}

impl<'a> Search<'a> {
    fn new(target: &'a LogTarget, leaders: Leaders) -> Self {
        let values = |(slot, votes): (usize, &Vec<Vec<LastVote>>)| {
            let mut values: Vec<Value> = Vec::new();
            // A server may have to propose something on its way to a later slot.
            let extra = [Value::new(&format!("c{}", slot + 1)), Value::new(NO_OP)];
            for value in votes.iter().flatten().map(|vote| &vote.value).chain(&extra) {
                if !values.contains(value) {
                    values.push(value.clone());
                }
            }
            values
        };
        Search { target, leaders, values: target.slots.iter().enumerate().map(values).collect(), states: 0 }
    }

    fn acceptors(&self, is_wanted: impl Fn(usize) -> bool) -> NodeSet {
        (0..).map(NodeId).take(self.target.promises.len()).filter(|id| is_wanted(id.index())).collect()
    }

    fn may_promise(&self, ballot: u32) -> NodeSet {
        self.acceptors(|index| self.target.promises[index].is_none_or(|promised| ballot <= promised))
    }

    fn owner(&self, ballot: u32) -> NodeId {
        let index = (ballot as usize - 1) % self.target.promises.len();
        NodeId(u8::try_from(index).expect("at most 9 servers"))
    }

    /// Returns the ways to run one of these ballots. Of those with the same owner, the lowest stands for all:
    /// it leaves the most numbers unused, and every acceptor that may promise a higher one may promise it.
    fn choices(&self, numbers: Range<u32>) -> Vec<Choice> {
        let has_separate_leaders = matches!(self.leaders, Leaders::Separate);
        let owners = if has_separate_leaders { 1 } else { self.target.promises.len() };
        let spans = match self.leaders {
            Leaders::Separate => vec![None],
            Leaders::Servers(rules) => Span::all(self.target.slots.len(), rules).map(Some).collect(),
        };
        let mut choices = Vec::new();
        for number in numbers.take(owners) {
            for quorum in subsets_smallest_first(self.may_promise(number)) {
                let is_quorum = quorum.len() as usize == self.target.promise_quorum;
                if is_quorum && (has_separate_leaders || quorum.contains(self.owner(number))) {
                    choices.extend(spans.iter().map(|&span| Choice { number, quorum, span }));
                }
            }
        }
        choices
    }

    /// Returns the states of every slot after a ballot, or `None` if some slot has none.
    fn advance(&mut self, layer: &Layer, choice: Choice) -> Option<Vec<Origins>> {
        (0..layer.slots.len()).map(|slot| self.advance_slot(slot, &layer.slots[slot], choice)).collect()
    }

    fn advance_slot(&mut self, slot: usize, before: &Origins, choice: Choice) -> Option<Origins> {
        let voter_sets = self.voter_sets(slot, choice);
        let mut after = Origins::new();
        for &state in before.keys().filter(|state| self.fits(state, slot, choice)) {
            let report = state.report(choice.quorum);
            for &voters in &voter_sets {
                if voters.is_empty() {
                    after.entry(state).or_insert((state, None));
                    continue;
                }
                for index in self.proposals(slot, report, choice) {
                    let value = self.values[slot][usize::from(index)].clone();
                    let is_chosen = choice.span.is_some() && self.is_accept_quorum(voters);
                    let vote = PlannedVote { value, is_adopted: report.is_some(), voters };
                    after.entry(state.after_vote(voters, index, is_chosen)).or_insert((state, Some(vote)));
                }
            }
        }
        let work = before.len() * voter_sets.len().max(1);
        self.states = self.states.saturating_add(saturating_u32(work));
        (!after.is_empty()).then_some(after)
    }

    /// Returns the sets of acceptors that may be a ballot's voters in a slot.
    fn voter_sets(&self, slot: usize, choice: Choice) -> Vec<NodeSet> {
        let listed = &self.target.slots[slot];
        let number = choice.number;
        let mut required = self.acceptors(|index| listed[index].iter().any(|vote| vote.ballot == number));
        // A vote that the target does not list must be overwritten by a later one.
        let may_hide = self.acceptors(|index| {
            !self.target.is_complete && listed[index].last().is_some_and(|vote| vote.ballot > number)
        });
        let mut allowed = required.union(may_hide).intersection(self.may_promise(number));
        if let Some(span) = choice.span {
            if span.proposes(slot) {
                // A server votes for its own proposals.
                required.insert(self.owner(number));
            } else {
                allowed = NodeSet::default();
            }
        }
        let mut sets = subsets_smallest_first(allowed);
        sets.retain(|&voters| required.is_subset(voters) && self.is_enough(voters, slot, choice));
        sets
    }

    fn is_accept_quorum(&self, voters: NodeSet) -> bool {
        voters.len() as usize >= self.target.accept_quorum
    }

    /// Whether these voters let a server go on to its next proposal.
    fn is_enough(&self, voters: NodeSet, slot: usize, choice: Choice) -> bool {
        let waits = matches!(self.leaders, Leaders::Servers(rules) if rules.is_sequential)
            && choice.span.is_some_and(|span| span.proposes(slot) && !span.is_last_proposal(slot));
        !waits || self.is_accept_quorum(voters)
    }

    /// Whether a slot's state agrees with what a server is assumed to have executed and heard.
    fn fits(&self, state: &SlotState, slot: usize, choice: Choice) -> bool {
        let (Leaders::Servers(rules), Some(span)) = (self.leaders, choice.span) else { return true };
        let may_skip = if rules.needs_quorum_to_skip {
            choice.quorum.is_subset(state.may_execute)
        } else {
            state.may_execute.contains(self.owner(choice.number))
        };
        if slot < span.executed && !may_skip {
            return false;
        }
        if !rules.fills_gaps || span.has_report_after(slot) {
            return true;
        }
        state.report(choice.quorum).is_some() == span.is_last_report(slot)
    }

    /// Returns the indices of the values that a ballot may propose for a slot.
    fn proposals(&self, slot: usize, report: Option<u8>, choice: Choice) -> impl Iterator<Item = u8> {
        let listed = move || self.target.slots[slot].iter().flatten();
        let is_gap = choice.span.is_some_and(|span| span.has_report_after(slot));
        // A server holds one request for a no-op at most.
        let may_request_no_op = choice.span.is_none_or(|span| span.is_last_proposal(slot));
        let is_allowed = move |&(index, value): &(u8, &Value)| {
            let may_propose = match report {
                Some(reported) => reported == index,
                None if value.as_str() == NO_OP => is_gap || may_request_no_op,
                None => !is_gap,
            };
            // A ballot proposes only one value for a slot.
            let contradicts = |vote: &LastVote| vote.ballot == choice.number && vote.value != *value;
            if !may_propose || listed().any(contradicts) {
                return false;
            }
            // Unless a server must cast it, a hidden vote matters only as a later ballot's highest report.
            choice.span.is_some() || listed().any(|vote| vote.ballot >= choice.number && vote.value == *value)
        };
        (0..=u8::MAX).zip(&self.values[slot]).filter(is_allowed).map(|(index, _)| index)
    }
}

impl SlotState {
    /// The value of a quorum's highest vote.
    fn report(&self, quorum: NodeSet) -> Option<u8> {
        let highest = quorum.iter().map(|acceptor| self.votes[acceptor.index()]).max()?;
        highest.is_cast().then_some(highest.value_index)
    }

    fn after_vote(mut self, voters: NodeSet, value_index: u8, is_chosen: bool) -> Self {
        // Ballots run in ascending order, so the new votes outrank all others.
        for voter in voters.iter() {
            self.votes[voter.index()] = RankedVote { rank: u8::MAX, value_index };
        }
        if is_chosen {
            self.may_execute = self.may_execute.union(voters);
        }
        self.normalize_ranks();
        self
    }

    /// Makes states equal if their votes are in the same order.
    fn normalize_ranks(&mut self) {
        let before = self.votes;
        for vote in self.votes.iter_mut().filter(|vote| vote.is_cast()) {
            let lower_votes: u8 =
                before.iter().map(|other| u8::from(other.is_cast() && other.rank < vote.rank)).sum();
            vote.rank = lower_votes + 1;
        }
    }
}
