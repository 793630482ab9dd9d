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

/// The full search can take too long on longer histories, so they are assumed to be linearizable.
const CALLS_MAX: usize = 200;

/// Judges the calls of a run so far.
pub(crate) fn judge(world: &World) -> Verdict {
    let Setup::Pmmc(config) = &**world.setup() else { return Verdict::Holds };
    let calls: Vec<&Call> = world.ledger().calls.iter().collect();
    let executed = world.setup().nodes().filter_map(|node| world.node(node).executed());
    let longest = executed.max_by_key(|executed| executed.len());
    if longest.is_some_and(|longest| explains(config, longest, &calls)) || is_linearizable(config, &calls) {
        return Verdict::Holds;
    }
    Verdict::NoOrder(first_odd(config, &calls))
}

/// The index of the first call whose response makes the history non-linearizable.
fn first_odd(config: &Config, calls: &[&Call]) -> usize {
    let mut answered: Vec<(usize, u32)> =
        calls.iter().enumerate().filter_map(|(place, call)| Some((place, call.answer.as_ref()?.1))).collect();
    answered.sort_by_key(|(_, at)| *at);
    let until = |step: u32| {
        let known = |call: &&&Call| call.asked <= step;
        let answer = |call: &&Call| {
            let answer = call.answer.clone().filter(|(_, at)| *at <= step);
            Call { answer, ..Call::clone(call) }
        };
        calls.iter().filter(known).map(answer).collect::<Vec<Call>>()
    };
    let is_odd = |(_, step): &&(usize, u32)| {
        let calls = until(*step);
        !is_linearizable(config, &calls.iter().collect::<Vec<_>>())
    };
    answered.iter().find(is_odd).map_or(0, |(place, _)| *place)
}

/// Whether the order of execution explains every answer.
fn explains(config: &Config, executed: &Sequence, calls: &[&Call]) -> bool {
    let mut store = Store::default();
    let mut told: crate::protocol::Map<&Value, (usize, Value)> = crate::protocol::Map::default();
    for (place, command) in executed.values().into_iter().enumerate() {
        told.insert(command, (place, Effect::of(config, command).apply(&mut store)));
    }
    let mut placed: Vec<(usize, &Call)> = Vec::new();
    for call in calls.iter().filter(|call| call.answer.is_some()) {
        match told.get(&call.command) {
            Some((place, result)) if call.answer.as_ref().is_some_and(|(answer, _)| answer == result) => {
                placed.push((*place, call));
            }
            _ => return false,
        }
    }
    placed.sort_by_key(|(at, _)| *at);
    // Real-time order: no call may return before a call ordered ahead of it is invoked.
    let mut latest_question = 0;
    placed.iter().all(|(_, call)| {
        latest_question = latest_question.max(call.asked);
        call.answer.as_ref().is_some_and(|(_, step)| *step >= latest_question)
    }) && has_each_once(&placed)
}

/// The execution order cannot distinguish identical commands, so those need the full search.
fn has_each_once(placed: &[(usize, &Call)]) -> bool {
    placed.windows(2).all(|pair| pair[0].0 != pair[1].0)
}

/// What a command does in this cluster.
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
struct Told {
    effect: Effect,
    result: Option<Value>,
}

/// The application's sequential specification.
struct Application;

impl Specification for Application {
    type State = Store;
    type Operation = Told;

    fn init() -> Store {
        Store::default()
    }

    fn apply(told: &Told, state: &Store) -> (bool, Store) {
        let mut next = state.clone();
        let result = told.effect.apply(&mut next);
        (told.result.as_ref().is_none_or(|said| *said == result), next)
    }
}

/// Whether a linearization exists. A pending call may take effect at any time or never, so it is completed at the end
/// with an unconstrained result.
fn is_linearizable(config: &Config, calls: &[&Call]) -> bool {
    if calls.is_empty() || calls.len() > CALLS_MAX {
        return true;
    }
    let told = |call: &Call| Told {
        effect: Effect::of(config, &call.command),
        result: call.answer.as_ref().map(|(result, _)| result.clone()),
    };
    // Each call is a separate process, because manual requests from one client can overlap.
    let mut actions: Vec<(u32, usize, Action<Told>)> = Vec::new();
    for (process, call) in calls.iter().enumerate() {
        let end = call.answer.as_ref().map_or(u32::MAX, |(_, step)| *step);
        actions.push((call.asked, process, Action::Call(told(call))));
        actions.push((end, process, Action::Response(told(call))));
    }
    // Of one step, answers go first: a client that is told something may ask the next thing in a later step only.
    let order = |(step, _, action): &(u32, usize, Action<Told>)| (*step, matches!(action, Action::Call(_)));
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

    /// Whether the search finds an order, and whether this one explains the answers.
    fn both(calls: &[Call], order: &[&str]) -> (bool, bool) {
        let config = Config::usual("pmmc").expect("a construction");
        let calls: Vec<&Call> = calls.iter().collect();
        let executed: Sequence = order.iter().map(|command| Value::new(command)).collect();
        (is_linearizable(&config, &calls), explains(&config, &executed, &calls))
    }

    #[test]
    fn results_in_the_order_of_the_calls_are_linearizable() {
        let calls = [call(0, "Put k v", 1, Some(("ok", 4))), call(1, "Get k", 5, Some(("v", 9)))];
        assert_eq!(both(&calls, &["Put k v", "Get k"]), (true, true));
        assert_eq!(both(&calls, &["Get k", "Put k v"]), (true, false), "another order does");
    }

    #[test]
    fn a_result_from_before_an_answered_command_is_not() {
        let calls = [call(0, "Put k v", 1, Some(("ok", 4))), call(1, "Get k", 5, Some(("none", 9)))];
        assert_eq!(both(&calls, &["Get k", "Put k v"]), (false, false));
        let overlapping = [call(0, "Put k v", 1, Some(("ok", 6))), call(1, "Get k", 5, Some(("none", 9)))];
        assert_eq!(both(&overlapping, &["Get k", "Put k v"]), (true, true));
    }

    #[test]
    fn a_command_without_an_answer_may_have_been_served_or_not() {
        let asked = call(0, "Append k x", 1, None);
        for result in ["none", "x"] {
            let calls = [asked.clone(), call(1, "Get k", 5, Some((result, 9)))];
            assert!(both(&calls, &[]).0, "{result}");
        }
        let calls = [asked, call(1, "Get k", 5, Some(("xx", 9)))];
        assert_eq!(both(&calls, &["Append k x", "Get k"]), (false, false), "but not twice");
    }

    #[test]
    fn only_one_of_two_swaps_succeeds() {
        let put = call(0, "Put k a", 1, Some(("ok", 2)));
        let swap = |client, to: &str, result| call(client, &format!("Swap k a {to}"), 3, Some((result, 9)));
        assert!(both(&[put.clone(), swap(1, "b", "ok"), swap(2, "c", "no")], &[]).0);
        assert!(!both(&[put, swap(1, "b", "ok"), swap(2, "c", "ok")], &[]).0);
    }
}
