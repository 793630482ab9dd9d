//! Describes a cluster in words.

use protocol::{Role, Setup};
use text::{Label, plural_role, say};

/// Describes a cluster's nodes, as in "2 clients and 3 servers".
pub(crate) fn describe_cluster(setup: &Setup) -> String {
    let nodes = |role: Role| match setup.with_role(role).count() {
        0 => None,
        1 => Some(format!("1 {}", role.label())),
        count => Some(format!("{count} {}", plural_role(role))),
    };
    join_list(&setup.cluster().roles().into_iter().filter_map(nodes).collect::<Vec<_>>())
}

/// Joins items as in "a, b and c".
pub(super) fn join_list(items: &[String]) -> String {
    match items {
        [first @ .., last] if !first.is_empty() => {
            say("preset-list", &[("first", first.join(", ").into()), ("last", last.as_str().into())])
        }
        _ => items.concat(),
    }
}
