//! Checks that the client history is linearizable.
//!
//! The replicas' execution order is tried first, as a witness. If it is not a linearization, the algorithm of Wing, Gong
//! and Lowe searches all orders. Both are exact, so a violation is permanent: later calls begin after it.

use crate::Verdict;
use protocol::store::{Operation, Store};
use protocol::{Sequence, Setup, Value};
use sim::{Call, World};
use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use todc_utils::linearizability::WGLChecker;
use todc_utils::linearizability::history::{Action, History};
use todc_utils::specifications::Specification;

/// The work after which a search gives up. Each call that it tries costs the length of the history.
const WORK_MAX: u64 = 50_000_000;
/// The cost of trying a call in a short history.
const CALL_COST: u64 = 100;

/// Checks the client calls made so far.
pub(crate) fn judge(world: &World) -> Verdict {
    let setup = &**world.setup();
    let calls: Vec<&Call> = world.ledger().calls.iter().collect();
    let executed = world.setup().nodes().filter_map(|node| world.node(node).executed());
    let longest = executed.max_by_key(|executed| executed.len());
    if longest.is_some_and(|longest| explains(setup, longest, &calls)) {
        return Verdict::Holds;
    }
    let result = is_linearizable(setup, &calls);
    // A search that gave up on the whole history may still refute a prefix.
    match (result != Some(true)).then(|| first_violation(setup, &calls)).flatten() {
        Some(call) => Verdict::NoOrder(call),
        None if result.is_none() => Verdict::Unchecked,
        None => Verdict::Holds,
    }
}

/// Returns the index of the first call whose response makes the history non-linearizable.
fn first_violation(setup: &Setup, calls: &[&Call]) -> Option<usize> {
    let mut answered: Vec<(usize, u32)> =
        calls.iter().enumerate().filter_map(|(index, call)| Some((index, call.answer.as_ref()?.1))).collect();
    answered.sort_by_cached_key(|(_, at)| *at);
    let until = |step: u32| {
        let known = |call: &&&Call| call.asked <= step;
        let answer = |call: &&Call| {
            let answer = call.answer.clone().filter(|(_, at)| *at <= step);
            Call { answer, ..Call::clone(call) }
        };
        calls.iter().filter(known).map(answer).collect::<Vec<Call>>()
    };
    let verdict = |(_, step): &(usize, u32)| is_linearizable(setup, &until(*step).iter().collect::<Vec<_>>());
    let first = answered.get(answered.partition_point(|answer| verdict(answer) == Some(true)))?;
    (verdict(first) == Some(false)).then_some(first.0)
}

/// Whether the execution order is a linearization. Equal commands are matched with their calls in order of invocation.
fn explains(setup: &Setup, executed: &Sequence, calls: &[&Call]) -> bool {
    let mut unmatched: BTreeMap<&Value, VecDeque<&Call>> = BTreeMap::new();
    for call in calls {
        unmatched.entry(&call.command).or_default().push_back(call);
    }
    let mut store = Store::default();
    let mut latest_invocation = 0;
    let is_in_order = executed.values().into_iter().all(|command| {
        let Some(call) = unmatched.get_mut(command).and_then(VecDeque::pop_front) else { return false };
        let result = Effect::of(setup, command).apply(&mut store);
        // No call may return before a call ordered ahead of it is invoked, even one that never returns.
        latest_invocation = latest_invocation.max(call.asked);
        call.answer.as_ref().is_none_or(|(answer, step)| *answer == result && *step >= latest_invocation)
    });
    is_in_order && unmatched.values().flatten().all(|call| call.answer.is_none())
}

/// The effect of a command in this cluster.
#[derive(Clone, Debug)]
enum Effect {
    Applied(Operation),
    Refused,
}

impl Effect {
    fn of(setup: &Setup, command: &Value) -> Self {
        match setup {
            Setup::Pmmc(config) if config.refuses(&config.operation(command)) => Effect::Refused,
            Setup::Pmmc(config) => Effect::Applied(config.operation(command)),
            Setup::Ladder(config) => Effect::Applied(config.operation(command)),
            _ => Effect::Applied(Operation::Plain),
        }
    }

    fn apply(&self, store: &mut Store) -> Value {
        match self {
            Effect::Applied(operation) => store.apply(operation),
            Effect::Refused => Value::new("no"),
        }
    }
}

/// An operation and its response, if any.
#[derive(Clone, Debug)]
struct CallOutcome {
    effect: Effect,
    result: Option<Value>,
    /// The number of calls that the search may still try.
    tries_left: Rc<Cell<u64>>,
}

/// The application's sequential specification.
struct Application;

impl Specification for Application {
    type State = Store;
    type Operation = CallOutcome;

    fn init() -> Store {
        Store::default()
    }

    fn apply(call: &CallOutcome, state: &Store) -> (bool, Store) {
        let mut next = state.clone();
        // Refusing every call makes the search back out at once.
        if call.tries_left.replace(call.tries_left.get().saturating_sub(1)) == 0 {
            return (false, next);
        }
        let result = call.effect.apply(&mut next);
        (call.result.as_ref().is_none_or(|observed| *observed == result), next)
    }
}

/// Whether a linearization exists. A pending call may take effect at any time or never, so it is completed at the end
/// with an unconstrained result. Returns `None` if the search gives up.
fn is_linearizable(setup: &Setup, calls: &[&Call]) -> Option<bool> {
    if calls.is_empty() {
        return Some(true);
    }
    let tries_left = Rc::new(Cell::new(WORK_MAX / (CALL_COST + calls.len() as u64)));
    let outcome_of = |call: &Call| CallOutcome {
        effect: Effect::of(setup, &call.command),
        result: call.answer.as_ref().map(|(result, _)| result.clone()),
        tries_left: Rc::clone(&tries_left),
    };
    // Each call is a separate process, because manual requests from one client can overlap.
    let mut actions: Vec<(u32, usize, Action<CallOutcome>)> = Vec::new();
    for (process, call) in calls.iter().enumerate() {
        let end = call.answer.as_ref().map_or(u32::MAX, |(_, step)| *step);
        actions.push((call.asked, process, Action::Call(outcome_of(call))));
        actions.push((end, process, Action::Response(outcome_of(call))));
    }
    // Within a step, responses come first, because a client can send its next request only in a later step.
    let order =
        |(step, _, action): &(u32, usize, Action<CallOutcome>)| (*step, matches!(action, Action::Call(_)));
    actions.sort_by_key(order);
    let actions = actions.into_iter().map(|(_, process, action)| (process, action)).collect();
    let is_found = WGLChecker::<Application>::is_linearizable(History::from_actions(actions));
    (is_found || tries_left.get() > 0).then_some(is_found)
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::NodeId;

    /// Builds a call from its client, command, invocation time and optional timed response.
    fn call(client: u8, command: &str, asked: u32, answer: Option<(&str, u32)>) -> Call {
        let answer = answer.map(|(result, step)| (Value::new(result), step));
        Call { client: NodeId(client), command: Value::new(command), asked, answer }
    }

    /// Returns whether the full search finds a linearization, and whether `order` is one.
    fn verdicts(calls: &[Call], order: &[&str]) -> (bool, bool) {
        let config = Setup::usual("pmmc").expect("the protocol exists");
        let calls: Vec<&Call> = calls.iter().collect();
        let executed: Sequence = order.iter().map(|command| Value::new(command)).collect();
        (is_linearizable(&config, &calls).expect("a verdict"), explains(&config, &executed, &calls))
    }

    #[test]
    fn sequential_history_is_linearizable() {
        let calls = [call(0, "Put k v", 1, Some(("ok", 4))), call(1, "Get k", 5, Some(("v", 9)))];
        assert_eq!(verdicts(&calls, &["Put k v", "Get k"]), (true, true));
        assert_eq!(
            verdicts(&calls, &["Get k", "Put k v"]),
            (true, false),
            "the full search finds a different order"
        );
    }

    #[test]
    fn stale_read_is_linearizable_only_if_concurrent() {
        let calls = [call(0, "Put k v", 1, Some(("ok", 4))), call(1, "Get k", 5, Some(("none", 9)))];
        assert_eq!(verdicts(&calls, &["Get k", "Put k v"]), (false, false));
        let overlapping = [call(0, "Put k v", 1, Some(("ok", 6))), call(1, "Get k", 5, Some(("none", 9)))];
        assert_eq!(verdicts(&overlapping, &["Get k", "Put k v"]), (true, true));
    }

    #[test]
    fn pending_command_takes_effect_at_most_once() {
        let asked = call(0, "Append k x", 1, None);
        for result in ["none", "x"] {
            let calls = [asked.clone(), call(1, "Get k", 5, Some((result, 9)))];
            assert!(verdicts(&calls, &[]).0, "{result}");
        }
        let calls = [asked, call(1, "Get k", 5, Some(("xx", 9)))];
        assert_eq!(
            verdicts(&calls, &["Append k x", "Get k"]),
            (false, false),
            "a pending command takes effect at most once"
        );
    }

    #[test]
    fn later_call_cannot_explain_an_earlier_read() {
        let calls = [call(0, "Get k", 1, Some(("v", 4))), call(1, "Put k v", 5, None)];
        assert_eq!(verdicts(&calls, &["Put k v", "Get k"]), (false, false));
    }

    #[test]
    fn long_history_is_searched() {
        let puts = (0..400).map(|at| call(0, "Put k v", 2 * at + 1, Some(("ok", 2 * at + 2))));
        for (result, expected) in [("v", true), ("none", false)] {
            let calls: Vec<Call> = puts.clone().chain([call(1, "Get k", 900, Some((result, 901)))]).collect();
            assert_eq!(verdicts(&calls, &[]).0, expected, "{result}");
        }
    }

    #[test]
    fn search_that_gives_up_has_no_verdict() {
        let writes = (0..40).map(|at| call(0, &format!("Put k{at} v"), at + 1, None));
        let calls: Vec<Call> = writes.chain([call(1, "Get k", 50, Some(("v", 51)))]).collect();
        let config = Setup::usual("pmmc").expect("the protocol exists");
        assert_eq!(is_linearizable(&config, &calls.iter().collect::<Vec<_>>()), None);
    }

    #[test]
    fn only_one_of_two_swaps_succeeds() {
        let put = call(0, "Put k a", 1, Some(("ok", 2)));
        let swap = |client, to: &str, result| call(client, &format!("Swap k a {to}"), 3, Some((result, 9)));
        assert!(verdicts(&[put.clone(), swap(1, "b", "ok"), swap(2, "c", "no")], &[]).0);
        assert!(!verdicts(&[put, swap(1, "b", "ok"), swap(2, "c", "ok")], &[]).0);
    }
}
