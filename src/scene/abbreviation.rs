//! Short forms of values and labels, for places with little room.

/// Writes `Withdraw $20` as `W $20`, as the decks do. A longer phrase keeps its first words instead.
pub(crate) fn abbreviated(value: &str) -> String {
    const PHRASE_MAX: usize = 12;
    match value.split_once(' ') {
        Some((first, rest)) if rest.contains(' ') && rest.chars().count() > PHRASE_MAX - 2 => {
            let mut ends = value.match_indices(' ').map(|(at, _)| &value[..at]);
            format!("{}…", ends.rfind(|start| start.chars().count() <= PHRASE_MAX).unwrap_or(first))
        }
        Some((first, rest)) => first.chars().take(1).chain([' ']).chain(rest.chars()).collect(),
        None => value.to_owned(),
    }
}

/// Truncates text to `max_chars` characters, ending it with an ellipsis.
pub(super) fn truncated(text: &str, max_chars: f32) -> String {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a small number, not negative"
    )]
    let most = max_chars.max(1.0) as usize;
    if text.chars().count() <= most {
        return text.to_owned();
    }
    text.chars().take(most - 1).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_short_command_loses_its_first_word() {
        let values = ["foo", "Withdraw $20", "Put k1 v1", "transfer 500 to Alice", "close the account"];
        assert_eq!(
            values.map(super::abbreviated),
            ["foo", "W $20", "P k1 v1", "transfer 500…", "close the…"]
        );
    }
}
