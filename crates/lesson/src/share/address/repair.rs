//! Repairs links that mail programs and course platforms have altered.

use super::escape::unescaped;

/// Parameters that are added for tracking, or that are not about the route.
const FOREIGN: [&str; 11] = [
    "fbclid", "gclid", "msclkid", "igshid", "mc_cid", "mc_eid", "_hsenc", "_hsmi", "_ga", "embed", "present",
];

/// Decodes a URL fragment that was escaped as a whole, and removes trailing punctuation from the surrounding sentence.
pub fn unwrapped(hash: &str) -> String {
    let hash = decoded(hash);
    let mut text = hash.as_str();
    loop {
        let trimmed = text.trim_end_matches(|c: char| c.is_whitespace() || ".,;:!?)]>/\"'".contains(c));
        let escapes =
            ["%20", "%3E", "%3e", "%22", "%29", "%5D", "%0A", "%0D", "%C2%A0", "%E2%80%9D", "%E2%80%8B"];
        match escapes
            .into_iter()
            .filter(|end| !is_matched(trimmed, end))
            .find_map(|end| trimmed.strip_suffix(end))
        {
            Some(shorter) => text = shorter,
            None => return trimmed.to_owned(),
        }
    }
}

/// Whether a closing bracket has its opening one, as in a table's last vote. It is then part of the address.
fn is_matched(text: &str, end: &str) -> bool {
    let start = match end {
        "%29" => "%28",
        "%5D" => "%5B",
        _ => return false,
    };
    text.matches(start).count() >= text.matches(end).count()
}

fn decoded(hash: &str) -> String {
    let is_escaped = ["%2F", "%2f"].iter().any(|slash| hash.trim_start_matches('#').starts_with(slash));
    is_escaped.then(|| unescaped(hash)).flatten().as_deref().unwrap_or(hash).replace("&amp;", "&")
}

/// Removes foreign parameters from a URL fragment. Trailing punctuation is kept, because a query value may end in it.
pub fn without_tracking(hash: &str) -> String {
    let hash = decoded(hash);
    let (path, query) = hash.split_once(['?', '&']).unwrap_or((&hash, ""));
    let is_ours = |pair: &&str| {
        !pair.starts_with("utm_") && !FOREIGN.contains(&pair.split('=').next().unwrap_or_default())
    };
    let path = unwrapped(path);
    // Encoded runs, lessons, lectures and measurements, and the values of a table, are case-sensitive.
    let has_data = ["run/", "own/", "reach/", "logs/", "raft-logs/", "lecture/", "lectures/", "simulate/"]
        .iter()
        .any(|start| path.trim_start_matches(['#', '/']).starts_with(start));
    let query = query.split(['?', '&']).filter(is_ours).collect::<Vec<_>>().join("&");
    format!("{}?{query}", if has_data { path } else { path.to_ascii_lowercase() })
}

/// Applies every repair to a URL fragment.
pub fn repaired(hash: &str) -> String {
    unwrapped(&without_tracking(hash))
}
