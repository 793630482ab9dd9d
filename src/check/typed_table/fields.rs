//! Rewrites nodes' fields, as the page and a lesson's errors print them, as the cells of a table.

/// Removes each `accepted =` and `log =`.
pub(crate) fn without_names(text: &str) -> String {
    ["accepted =", "log ="].iter().fold(text.to_owned(), |text, name| text.replace(name, ""))
}

/// Replaces each passage between two brackets, unless `rewrite` leaves it alone.
fn rewritten(mut text: &str, [open, close]: [char; 2], rewrite: impl Fn(&str) -> Option<String>) -> String {
    let mut result = String::new();
    while let Some((before, rest)) = text.split_once(open)
        && let Some((inner, after)) = rest.split_once(close)
    {
        result += before;
        result += &rewrite(inner).unwrap_or_else(|| format!("{open}{inner}{close}"));
        text = after;
    }
    result + text
}

/// Rewrites lists of pvalues, `[<(0,L0), 1, x>]` or `[<0.0, 1, x>]`, as logs: `{1:((0,L0),x)}`.
pub(crate) fn pvalues_as_logs(text: &str) -> String {
    let vote = |pvalue: &str| {
        let (rest, value) = pvalue.trim_start_matches([',', ' ']).strip_prefix('<')?.rsplit_once(',')?;
        let (ballot, slot) = rest.rsplit_once(',')?;
        let ballot = ballot
            .split_once('.')
            .map_or_else(|| ballot.to_owned(), |(round, leader)| format!("({round},L{leader})"));
        Some(format!("{}:({ballot},{})", slot.trim(), value.trim()))
    };
    let log = |list: &str| {
        let votes = list.trim().split_terminator('>').map(vote).collect::<Option<Vec<_>>>()?;
        Some(format!("{{{}}}", votes.join(", ")))
    };
    if text.contains("[<") { rewritten(text, ['[', ']'], log) } else { text.to_owned() }
}

/// Rewrites Raft's logs, `{1:(1,x), 2:(3,y)}`, as their terms: `[1,3]`.
pub(crate) fn logs_as_terms(text: &str) -> String {
    let term = |(position, entry): (usize, &str)| {
        let (index, rest) = entry.trim_start_matches([',', ' ']).split_once(":(")?;
        let (term, _) = rest.split_once(',')?;
        (index.parse() == Ok(position + 1)).then(|| term.trim().to_owned())
    };
    let terms = |log: &str| {
        let terms = log.trim().split_terminator(')').enumerate().map(term).collect::<Option<Vec<_>>>()?;
        Some(if terms.is_empty() { super::EMPTY.to_owned() } else { format!("[{}]", terms.join(",")) })
    };
    rewritten(text, ['{', '}'], terms)
}
