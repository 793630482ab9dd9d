//! Loads clusters and test case files by name.

use paxoscope::protocol::Setup;
use paxoscope::share::parse_cluster;

/// Parses a cluster from its protocol and settings, such as `multi-paxos&servers=5`.
pub fn setup(query: &str) -> Setup {
    parse_cluster(&format!("protocol={query}")).unwrap_or_else(|error| panic!("{query}: {}", error.words()))
}

/// Reads a file in `tests/cases`.
pub fn case(name: &str) -> String {
    let path = format!("{}/../cases/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}
