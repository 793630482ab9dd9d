//! Recognizes Python in code that Rhai rejects.

use protocol::script::PythonHabit;

/// Returns the habit behind a syntax error. `before` and `after` are the parts of its line.
pub fn in_syntax_error(before: &str, after: &str) -> Option<PythonHabit> {
    let before = before.trim_end();
    let after = after.trim_start();
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    let last_word = before.rsplit(is_separator).next().unwrap_or_default();
    let next_word = after.split(is_separator).next().unwrap_or_default();
    let after_next_word = after[next_word.len()..].trim_start();
    let open_bracket = innermost_bracket(before);
    // The first match wins. Keywords come first, because they are stronger evidence than punctuation.
    match (last_word, next_word) {
        (_, "not") if after_next_word.starts_with("in ") => Some(PythonHabit::NotIn),
        ("not", "in") => Some(PythonHabit::NotIn),
        (_, "is") => Some(PythonHabit::Is),
        (_, "for") if matches!(open_bracket, Some('[' | '(')) => Some(PythonHabit::Comprehension),
        (_, "if") if after.contains(" else ") && !after.contains('{') => Some(PythonHabit::Conditional),
        ("lambda", _) => Some(PythonHabit::Lambda),
        ("f", _) if after.starts_with(['"', '\'']) => Some(PythonHabit::FormatString),
        ("global", _) | (_, "global") => Some(PythonHabit::Global),
        _ => in_punctuation(before, last_word, after),
    }
}

/// Returns the habit that the punctuation at a syntax error suggests.
fn in_punctuation(before: &str, last_word: &str, after: &str) -> Option<PythonHabit> {
    let statement = before.rsplit([';', '}']).next().unwrap_or_default().trim_start();
    let opens_block = ["if ", "else", "for ", "while "].iter().any(|keyword| statement.starts_with(keyword));
    let open_bracket = innermost_bracket(before);
    match after.chars().next()? {
        ':' if after.starts_with("::") => Some(PythonHabit::Global),
        // `values[1:]`
        ':' if open_bracket == Some('[') => Some(PythonHabit::Slice),
        // `if ready:`
        ':' if opens_block => Some(PythonHabit::Colon),
        _ if after.contains(".items()") => Some(PythonHabit::Items),
        // `let (a, b) = pair`
        '(' if last_word == "let" => Some(PythonHabit::Tuple),
        // `seen = {a, b}`
        ',' if open_bracket == Some('{') && statement.contains("= {") => Some(PythonHabit::Set),
        // `return a, b`
        ',' if open_bracket != Some('[') => Some(PythonHabit::Tuple),
        _ => None,
    }
}

/// Returns the habit behind a call of a function that does not exist. `arguments` are their types.
pub fn in_call(name: &str, arguments: &[&str]) -> Option<PythonHabit> {
    Some(match (name, arguments) {
        ("items", _) => PythonHabit::Items,
        ("set" | "frozenset", [] | ["array"]) => PythonHabit::Set,
        ("tuple", _) => PythonHabit::Tuple,
        ("get", ["map", _, _]) | ("setdefault", _) => PythonHabit::Default,
        ("range", [_]) => PythonHabit::Range,
        ("max" | "min" | "sum" | "sorted", ["array", ..]) => PythonHabit::Aggregate,
        _ => return None,
    })
}

/// Returns the last bracket that is still open.
fn innermost_bracket(text: &str) -> Option<char> {
    let mut open = Vec::new();
    for c in text.chars() {
        match c {
            '(' | '[' | '{' => open.push(c),
            ')' | ']' | '}' => drop(open.pop()),
            _ => {}
        }
    }
    open.pop()
}
