//! The pseudo-code of the protocols and the text of the TLA+ specification.

/// All lines of code, in sections that begin with `[key]`.
pub fn code_lines() -> impl Iterator<Item = &'static str> {
    let rules = include_str!("../../../static/rules.txt").lines().filter(|line| !line.starts_with('#'));
    rules.chain(["[tla]"]).chain(include_str!("../../../static/spec/Paxos.tla").trim_end().lines())
}
