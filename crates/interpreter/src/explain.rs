//! Turns Rhai's errors into causes, with suggestions for misspelt names.

use super::host::SIGNATURES;
use super::outline::Outline;
use super::python;
use super::syntax_tree::line;
use protocol::script::interpreter::Call;
use protocol::script::shortened;
use protocol::script::{Cause, Data, Handler, ScriptError};
use protocol::spelling::{Tolerance, suggestion};
use rhai::{EvalAltResult, LexError, ParseError, ParseErrorType};
use std::collections::BTreeMap;

/// The length of a name or message that an error quotes.
const QUOTE_LENGTH: usize = 160;

fn quoted(text: &str) -> String {
    shortened(text, QUOTE_LENGTH)
}

/// Explains a parse error. The first cause that fits wins. Habits from other languages come first, because
/// Rhai reports only their symptoms.
pub fn syntax(error: &ParseError, source: &str) -> ScriptError {
    let ParseError(kind, position) = error;
    let lines: Vec<&str> = source.lines().collect();
    // Rhai counts from 1, and may point past the last line.
    let index = position.line().unwrap_or(1).clamp(1, lines.len().max(1)) - 1;
    let column = position.position().unwrap_or(1).saturating_sub(1);
    let (index, column) = next_token(&lines, index, column).unwrap_or((index, column));
    let text = lines.get(index).copied().unwrap_or_default();
    let (before, after) = split_at_column(text, column);
    let starts_line = before.trim().is_empty();
    let previous = previous_code_line(&lines, index);
    let previous_text = lines.get(previous).copied().unwrap_or_default();

    if let Some(habit) = python::in_syntax_error(before, after) {
        return error_at(index, Cause::PythonSyntax(habit));
    }
    if let Some(keyword) = foreign_keyword(text, before, after) {
        return error_at(index, Cause::Reserved(keyword.to_owned()));
    }
    let cause = match &**kind {
        // Rhai asks for a comma, but no argument can start like this.
        ParseErrorType::MissingToken(token, why) if token == "," && ends_arguments(why, after) => {
            return error_at(if starts_line { previous } else { index }, Cause::Missing(")".to_owned()));
        }
        ParseErrorType::MissingToken(token, _) if token == ";" && after.starts_with(':') => Cause::BareMap,
        _ if is_fraction(before, after) => Cause::Fraction,
        // The comment has swallowed the end of the previous line.
        ParseErrorType::MissingToken(..) if starts_line && divides_by_comment(previous_text) => {
            return error_at(previous, Cause::DoubleSlash);
        }
        _ if after.starts_with('#') && !after.starts_with("#{") => Cause::Reserved("#".to_owned()),
        ParseErrorType::BadInput(LexError::MalformedChar(_)) => Cause::SingleQuotes,
        ParseErrorType::UnknownOperator(operator) => Cause::Reserved(quoted(operator)),
        ParseErrorType::UnexpectedEOF => Cause::Unclosed,
        ParseErrorType::MissingToken(token, why) if token == "}" && why.contains("block") => Cause::Unclosed,
        // The parser notices an unclosed function at the next one.
        ParseErrorType::WrongFnDefinition => return error_at(previous, Cause::Unclosed),
        ParseErrorType::MissingToken(token, _) if token == ";" && ends_function(after, source) => {
            return error_at(if starts_line { previous } else { index }, Cause::Unclosed);
        }
        // A missing token belongs at the end of the previous line.
        ParseErrorType::MissingToken(token, _)
            if [";", ",", ")", "]"].contains(&token.as_str()) && starts_line =>
        {
            return error_at(previous, Cause::Missing(token.clone()));
        }
        ParseErrorType::Reserved(word) => Cause::Reserved(quoted(word)),
        ParseErrorType::BadInput(LexError::ImproperSymbol(symbol, _)) if !symbol.is_empty() => {
            Cause::Reserved(quoted(symbol))
        }
        ParseErrorType::ExprTooDeep => Cause::Nesting,
        other => Cause::Syntax(quoted(&other.to_string())),
    };
    error_at(index, cause)
}

/// Whether the code after an error shows that a list of arguments or parameters should have ended.
fn ends_arguments(why: &str, after: &str) -> bool {
    after.starts_with(';') || why.contains("function") && after.starts_with(['{', '}'])
}

/// Whether the file or a function ends at an error, although a brace is still open.
fn ends_function(after: &str, source: &str) -> bool {
    let is_open = source.matches('{').count() > source.matches('}').count();
    is_open && (after.trim().is_empty() || first_word(after) == "fn")
}

/// Returns the place of the first token from a place on. Rhai reports a missing token at the end of the previous one, but
/// the cause shows in what stands there instead.
fn next_token(lines: &[&str], index: usize, column: usize) -> Option<(usize, usize)> {
    lines.iter().enumerate().skip(index).find_map(|(at, line)| {
        let code = split_at_column(line, if at == index { column } else { 0 }).1.trim_start();
        let is_token = !code.is_empty() && !code.starts_with("//");
        is_token.then(|| (at, line.chars().count() - code.chars().count()))
    })
}

/// Returns an error in the line with this index, counted from 0.
fn error_at(index: usize, cause: Cause) -> ScriptError {
    ScriptError::at(u32::try_from(index + 1).ok(), cause)
}

/// Splits a line after `column` characters, or at its end.
fn split_at_column(text: &str, column: usize) -> (&str, &str) {
    let offset = text.char_indices().nth(column).map_or(text.len(), |(offset, _)| offset);
    text.split_at(offset)
}

/// Returns a keyword of another language that is next to the error or opens its line.
fn foreign_keyword<'a>(text: &'a str, before: &'a str, after: &'a str) -> Option<&'a str> {
    let following = first_word(after);
    if ["and", "or", "not"].contains(&following) {
        return Some(following);
    }
    let opening = first_word(text.trim_start_matches([' ', '\t', '}']));
    if ["def", "function", "elif"].contains(&opening) {
        return Some(opening);
    }
    // Rhai takes these for variables, so it fails only at the token after them.
    let (_, preceding) = before.trim_end().rsplit_once(' ')?;
    ["elif", "not"].contains(&preceding).then_some(preceding)
}

fn first_word(text: &str) -> &str {
    text.trim_start().split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default()
}

/// Whether the error is just after the point of a number such as `0.5`.
fn is_fraction(before: &str, after: &str) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    before.strip_suffix('.').is_some_and(|whole| whole.ends_with(is_digit)) && after.starts_with(is_digit)
}

/// Whether a line has Python's integer division, as in `n // 2`.
fn divides_by_comment(line: &str) -> bool {
    line.split_once("//").is_some_and(|(_, rest)| rest.trim_start().starts_with('2'))
}

fn previous_code_line(lines: &[&str], index: usize) -> usize {
    let is_code = |line: &&str| !line.trim().is_empty() && !line.trim().starts_with("//");
    lines[..index].iter().rposition(is_code).unwrap_or(index)
}

/// Returns an error if a function has a handler's name, but not its parameters.
pub fn parameters(handler: Handler, outline: &Outline) -> Option<ScriptError> {
    let function = outline.functions.iter().find(|function| function.name == handler.name())?;
    Some(ScriptError::at(function.line, Cause::Parameters(handler)))
}

pub fn missing(handler: Handler, outline: &Outline) -> ScriptError {
    let others = || {
        outline
            .functions
            .iter()
            .filter(|function| Handler::all().all(|handler| handler.name() != function.name))
    };
    let name = suggestion(handler.name(), others().map(|function| function.name.as_str()), Tolerance::Typo);
    let line = others().find(|function| Some(&*function.name) == name).and_then(|function| function.line);
    ScriptError::at(line, Cause::NoHandler { handler, similar: name.map(str::to_owned) })
}

/// Explains an error. `last_line` stands in for a missing position.
pub fn runtime(error: &EvalAltResult, last_line: Option<u32>, outline: &Outline, call: &Call) -> ScriptError {
    let cause = match error {
        EvalAltResult::ErrorPropertyNotFound(name, _) => {
            let fields = outline.literals.iter().flatten().map(String::as_str);
            let moved = field_path(call, name);
            Cause::UnknownField {
                name: quoted(name),
                similar: moved.or_else(|| suggestion(name, fields, Tolerance::Typo).map(str::to_owned)),
            }
        }
        EvalAltResult::ErrorVariableNotFound(name, _) => Cause::UnknownVariable {
            name: quoted(name),
            meant: field_path(call, name).or_else(|| host_function(name)),
        },
        EvalAltResult::ErrorFunctionNotFound(signature, _) => unknown_function(signature, outline),
        EvalAltResult::ErrorMismatchDataType(expected, found, _) => {
            Cause::Type { expected: readable(expected), found: readable(found) }
        }
        EvalAltResult::ErrorDotExpr(message, _)
            if let [_, name, _, of, _] = message.split('\'').collect::<Vec<_>>()[..] =>
        {
            Cause::NoFields { name: quoted(name), of: readable(of) }
        }
        EvalAltResult::ErrorIndexingType(..) => Cause::NotIndexable,
        EvalAltResult::ErrorFor(_) => Cause::NotIterable,
        EvalAltResult::ErrorUnboundThis(_) => Cause::UnboundThis,
        EvalAltResult::ErrorArrayBounds(length, index, _) => Cause::Index { index: *index, length: *length },
        EvalAltResult::ErrorStackOverflow(_) => Cause::Recursion,
        EvalAltResult::ErrorDataTooLarge(..) | EvalAltResult::ErrorTooManyVariables(_) => Cause::Size,
        other => {
            let message = other.to_string();
            let position = format!(" ({})", other.position());
            Cause::Other(readable(message.strip_suffix(&position).unwrap_or(&message)))
        }
    };
    ScriptError::at(line(error.position()).or(last_line), cause)
}

/// Replaces the Rust names of types.
fn readable(text: &str) -> String {
    quoted(&text.replace("&str | ImmutableString | String", "string").replace("i64", "integer"))
}

/// Returns `this.NAME` or `this.disk.NAME` if the state had such a field at the start of the call.
fn field_path(call: &Call, name: &str) -> Option<String> {
    let fields: &BTreeMap<String, Data> = &call.state.as_ref()?.fields;
    let is_on_disk = matches!(fields.get("disk"), Some(Data::Map(disk)) if disk.contains_key(name));
    let prefix = if fields.contains_key(name) { "this" } else { is_on_disk.then_some("this.disk")? };
    Some(format!("{prefix}.{}", quoted(name)))
}

fn unknown_function(signature: &str, outline: &Outline) -> Cause {
    let name = signature.split(" (").next().unwrap_or_default();
    if ["send", "broadcast"].contains(&name) && !signature.contains("message") {
        return Cause::NotAMessage;
    }
    // This is how Rhai names a closure.
    if name.starts_with("anon$") {
        return Cause::ClosureParameters;
    }
    let call = readable(&signature.replacen(" (", "(", 1));
    let arguments: Vec<&str> =
        call.split(['(', ',', ')']).skip(1).map(str::trim).filter(|argument| !argument.is_empty()).collect();
    if let Some(habit) = python::in_call(name, &arguments) {
        return Cause::PythonCall(habit);
    }
    let own = outline
        .functions
        .iter()
        .map(|function| format!("{}({})", function.name, function.parameters.join(", ")));
    let usages: Vec<String> = SIGNATURES.map(str::to_owned).into_iter().chain(own).collect();
    let names = || usages.iter().filter_map(|usage| usage.split('(').next());
    let meant = names().find(|other| *other == name).or_else(|| suggestion(name, names(), Tolerance::Typo));
    let usage = names().position(|other| Some(other) == meant).map(|at| quoted(&usages[at]));
    Cause::UnknownFunction { call, usage }
}

fn host_function(name: &str) -> Option<String> {
    SIGNATURES.into_iter().find(|usage| usage.split('(').next() == Some(name)).map(str::to_owned)
}
