//! The cost of a run per request served.

use crate::View;
use crate::protocols::depiction;
use text::{say, tenths};

/// Whether this protocol shows costs once it has served a request.
pub fn has_costs(view: &View<'_>) -> bool {
    depiction(view.setup()).style().served_key.is_some()
}

/// Describes the costs of the finished requests in sentences. Empty until a request has been served, or if the protocol shows no
/// costs.
pub fn costs(view: &View<'_>) -> Vec<String> {
    let served = view.world.served();
    let Some(served_key) = depiction(view.setup()).style().served_key else { return Vec::new() };
    if served == 0 {
        return Vec::new();
    }
    let (costs, steps) = view.world.finished_costs();
    let ratio = |key: &str, count: u32, of: u32| say(key, &[("ratio", ratio_of(count, of).into())]);
    let mut lines = vec![say(served_key, &[("count", served.into())])];
    lines.push(ratio("costs-throughput", served.saturating_mul(100), steps));
    if costs.messages > 0 {
        lines.push(ratio("costs-messages", costs.messages, served));
    }
    if costs.round_trips() > 0 {
        lines.push(ratio("costs-round-trips", costs.round_trips(), served));
    }
    if costs.writes > 0 {
        lines.push(ratio("costs-writes", costs.writes, served));
    }
    lines
}

/// Formats a quotient, rounded to one decimal place.
fn ratio_of(count: u32, of: u32) -> String {
    tenths((u64::from(count) * 20 + u64::from(of)) / (u64::from(of.max(1)) * 2))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotients_are_rounded_to_tenths() {
        assert_eq!(
            [ratio_of(1, 1), ratio_of(2, 3), ratio_of(13, 4), ratio_of(0, 5)],
            ["1.0", "0.7", "3.3", "0.0"]
        );
    }
}
