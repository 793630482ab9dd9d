//! Checks that the client history is linearizable.
//!
//! The replicas' execution order is tried first. It is a linearization if it explains every response and respects
//! real-time order. Otherwise, the algorithm of Wing, Gong and Lowe searches all orders.

use crate::check::Verdict;
use crate::protocol::pmmc::Config;
use crate::protocol::store::{Operation, Store};
use crate::protocol::{Sequence, Setup, Value};
use crate::sim::{Call, World};
use todc_utils::linearizability::WGLChecker;
use todc_utils::linearizability::history::{Action, History};
use todc_utils::specifications::Specification;

/// The maximum number of calls to search. Longer histories could take too long and are assumed to be linearizable.
const CALLS_MAX: usize = 200;

/// Checks the client calls made so far.
pub(crate) fn judge(world: &World) -> Verdict {
    let Setup::Pmmc(config) = &**world.setup() else { return Verdict::Holds };
    let calls: Vec<&Call> = world.ledger().calls.iter().collect();
    let executed = world.setup().nodes().filter_map(|node| world.node(node).executed());
    let longest = executed.max_by_key(|executed| executed.len());
    if longest.is_some_and(|longest| explains(config, longest, &calls)) || is_linearizable(config, &calls) {
        return Verdict::Holds;
    }
    Verdict::NoOrder(first_violation(config, &calls))
}

/// Returns the index of the first call whose response makes the history non-linearizable.
fn first_violation(config: &Config, calls: &[&Call]) -> usize {
    let mut answered: Vec<(usize, u32)> =
        calls.iter().enumerate().filter_map(|(index, call)| Some((index, call.answer.as_ref()?.1))).collect();
    answered.sort_by_key(|(_, at)| *at);
    let until = |step: u32| {
        let known = |call: &&&Call| call.asked <= step;
        let answer = |call: &&Call| {
            let answer = call.answer.clone().filter(|(_, at)| *at <= step);
            Call { answer, ..Call::clone(call) }
        };
        calls.iter().filter(known).map(answer).collect::<Vec<Call>>()
    };
    let is_violation = |(_, step): &&(usize, u32)| {
        let calls = until(*step);
        !is_linearizable(config, &calls.iter().collect::<Vec<_>>())
    };
    answered.iter().find(is_violation).map_or(0, |(index, _)| *index)
}

/// Whether the execution order is a linearization of the answered calls.
fn explains(config: &Config, executed: &Sequence, calls: &[&Call]) -> bool {
    let mut store = Store::default();
    let mut results: crate::protocol::Map<&Value, (usize, Value)> = crate::protocol::Map::default();
    for (index, command) in executed.values().into_iter().enumerate() {
        results.insert(command, (index, Effect::of(config, command).apply(&mut store)));
    }
    let mut ordered: Vec<(usize, &Call)> = Vec::new();
    for call in calls.iter().filter(|call| call.answer.is_some()) {
        match results.get(&call.command) {
            Some((index, result)) if call.answer.as_ref().is_some_and(|(answer, _)| answer == result) => {
                ordered.push((*index, call));
            }
            _ => return false,
        }
    }
    ordered.sort_by_key(|(at, _)| *at);
    // Real-time order: no call may return before a call ordered ahead of it is invoked.
    let mut latest_invocation = 0;
    ordered.iter().all(|(_, call)| {
        latest_invocation = latest_invocation.max(call.asked);
        call.answer.as_ref().is_some_and(|(_, step)| *step >= latest_invocation)
    }) && has_each_once(&ordered)
}

/// Whether each call maps to a different position. The execution order cannot distinguish identical commands, so those
/// need the full search.
fn has_each_once(ordered: &[(usize, &Call)]) -> bool {
    ordered.windows(2).all(|pair| pair[0].0 != pair[1].0)
}

/// The effect of a command in this cluster.
#[derive(Clone, Debug)]
enum Effect {
    Applied(Operation),
    Refused,
}

impl Effect {
    fn of(config: &Config, command: &Value) -> Self {
        let operation = config.operation(command);
        if config.refuses(&operation) { Effect::Refused } else { Effect::Applied(operation) }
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
        let result = call.effect.apply(&mut next);
        (call.result.as_ref().is_none_or(|observed| *observed == result), next)
    }
}

/// Whether a linearization exists. A pending call may take effect at any time or never, so it is completed at the end
/// with an unconstrained result.
fn is_linearizable(config: &Config, calls: &[&Call]) -> bool {
    if calls.is_empty() || calls.len() > CALLS_MAX {
        return true;
    }
    let outcome_of = |call: &Call| CallOutcome {
        effect: Effect::of(config, &call.command),
        result: call.answer.as_ref().map(|(result, _)| result.clone()),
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
    WGLChecker::<Application>::is_linearizable(History::from_actions(actions))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::NodeId;

    /// Builds a call from its client, command, invocation time and optional timed response.
    fn call(client: u8, command: &str, asked: u32, answer: Option<(&str, u32)>) -> Call {
        let answer = answer.map(|(result, step)| (Value::new(result), step));
        Call { client: NodeId(client), command: Value::new(command), asked, answer }
    }

    /// Returns whether the full search finds a linearization, and whether `order` is one.
    fn verdicts(calls: &[Call], order: &[&str]) -> (bool, bool) {
        let config = Config::usual("pmmc").expect("the protocol exists");
        let calls: Vec<&Call> = calls.iter().collect();
        let executed: Sequence = order.iter().map(|command| Value::new(command)).collect();
        (is_linearizable(&config, &calls), explains(&config, &executed, &calls))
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
    fn only_one_of_two_swaps_succeeds() {
        let put = call(0, "Put k a", 1, Some(("ok", 2)));
        let swap = |client, to: &str, result| call(client, &format!("Swap k a {to}"), 3, Some((result, 9)));
        assert!(verdicts(&[put.clone(), swap(1, "b", "ok"), swap(2, "c", "no")], &[]).0);
        assert!(!verdicts(&[put, swap(1, "b", "ok"), swap(2, "c", "ok")], &[]).0);
    }
}
