//! Words the errors in a student's code.

use super::{Arg, say};
use protocol::MessageKind;
use protocol::saturating_u32;
use protocol::script::{Cause, LostChange, Misspelling, Program, ScriptError, limits};

/// Describes an error with its line. Code is set in backticks.
pub fn script_error(error: &ScriptError) -> String {
    let why = ("why", cause(&error.cause).into());
    match (error.supplied, error.line) {
        (Some(handler), _) => say("script-in-supplied", &[("name", handler.name().into()), why]),
        (None, Some(line)) => say("script-at-line", &[("line", line.to_string().into()), why]),
        (None, None) => cause(&error.cause),
    }
}

/// Warns of a field that is probably misspelt.
pub fn misspelling(field: &Misspelling) -> String {
    let why = with_guess(about("script-never-read", &field.name), Some(&field.similar));
    say("script-at-line", &[("line", field.line.to_string().into()), ("why", why.into())])
}

/// Warns of a change to a copy.
pub fn lost_change(change: &LostChange) -> String {
    let why = about("script-lost-change", &change.name);
    say("script-at-line", &[("line", change.line.to_string().into()), ("why", why.into())])
}

/// Returns the warnings about a program that still runs.
pub fn script_warnings(program: &Program) -> Vec<String> {
    const LOST_CHANGES_MAX: usize = 2;
    let copies = program.lost_changes().iter().take(LOST_CHANGES_MAX).map(lost_change);
    program.misspellings().iter().map(misspelling).chain(copies).collect()
}

fn about(key: &str, name: &str) -> String {
    say(key, &[("name", name.into())])
}

fn limit(key: &str, limit: usize) -> String {
    say(key, &[("limit", Arg::from(saturating_u32(limit)))])
}

fn with_guess(sentence: String, guess: Option<&String>) -> String {
    match guess {
        Some(name) => format!("{sentence} {}", about("script-did-you-mean", name)),
        None => sentence,
    }
}

#[expect(clippy::too_many_lines, reason = "one arm per cause")]
fn cause(cause: &Cause) -> String {
    match cause {
        Cause::Syntax(message) => about("script-syntax", message.trim_end_matches('.')),
        Cause::Missing(token) => about("script-missing", token),
        Cause::Unclosed => say("script-unclosed", &[]),
        Cause::Reserved(word) => {
            with_guess(about("script-reserved", word), replacement(word).map(str::to_owned).as_ref())
        }
        Cause::BareMap => say("script-bare-map", &[]),
        Cause::DoubleSlash => say("script-double-slash", &[]),
        Cause::SingleQuotes => say("script-single-quotes", &[]),
        Cause::Fraction => say("script-fraction", &[]),
        Cause::Nesting => say("script-nesting", &[]),
        Cause::TooLong => limit("script-too-long", limits::SOURCE),
        Cause::TopLevel => say("script-top-level", &[]),
        Cause::NoHandler { handler, similar: None } => about("script-no-handler", &handler.signature()),
        Cause::NoHandler { handler, similar: Some(found) } => say(
            "script-misnamed-handler",
            &[("name", handler.name().into()), ("found", found.as_str().into())],
        ),
        Cause::Parameters(handler) => about("script-parameters", &handler.signature()),
        Cause::UnknownField { name, similar: None } => {
            format!("{} {}", about("script-no-field", name), say("script-declare-field", &[]))
        }
        Cause::UnknownField { name, similar } => with_guess(about("script-no-field", name), similar.as_ref()),
        Cause::NoFields { name, of } => {
            let sentence =
                say("script-no-fields", &[("name", name.as_str().into()), ("type", of.as_str().into())]);
            with_guess(sentence, replacement(name).map(str::to_owned).as_ref())
        }
        Cause::UnknownVariable { name, meant } => {
            let guess = meant.clone().or_else(|| replacement(name).map(str::to_owned));
            match guess {
                Some(_) => with_guess(about("script-no-variable", name), guess.as_ref()),
                None => {
                    format!("{} {}", about("script-no-variable", name), say("script-declare-variable", &[]))
                }
            }
        }
        Cause::UnknownFunction { call, usage } => {
            let guess = usage.clone().or_else(|| replacement(call.split('(').next()?).map(str::to_owned));
            with_guess(about("script-no-function", call), guess.as_ref())
        }
        Cause::Comparison { left, operator, right } => {
            let key = if [left, right].contains(&&"()".to_owned()) {
                "script-compares-nothing"
            } else {
                "script-compares-types"
            };
            about(key, &format!("{left} {operator} {right}"))
        }
        Cause::Type { expected, found } if expected == "bool" => about("script-not-condition", found),
        Cause::Type { expected, found } if (&**expected, &**found) == ("string", "integer") => {
            say("script-map-key", &[])
        }
        Cause::Type { expected, found } => {
            say("script-type", &[("expected", expected.as_str().into()), ("found", found.as_str().into())])
        }
        Cause::ClosureParameters => say("script-closure-parameters", &[]),
        Cause::UnboundThis => say("script-unbound-this", &[]),
        Cause::Index { index, length } => {
            say("script-index", &[("index", index.to_string().into()), ("length", length.to_string().into())])
        }
        Cause::NotAMap(constructor) => about("script-not-a-map", constructor.name()),
        Cause::NotPlain(name) => about("script-not-plain", name),
        Cause::NotABallot(value) => about("script-not-a-ballot", value),
        Cause::NotAVote(value) => about("script-not-a-vote", value),
        Cause::NotAMessage => say("script-not-a-message", &[]),
        Cause::NotIndexable => say("script-not-indexable", &[]),
        Cause::NotIterable => say("script-not-iterable", &[]),
        Cause::NotANode(value) => about("script-not-a-node", value),
        Cause::WrongSender(kind @ (MessageKind::Prepare | MessageKind::Accept)) => {
            about("script-proposers-send", kind.key())
        }
        Cause::WrongSender(kind) => about("script-acceptors-send", kind.key()),
        Cause::SendsAtStart => say("script-sends-at-start", &[]),
        Cause::Operations => limit("script-operations", limits::OPERATIONS as usize),
        Cause::Stopped => say("script-stopped", &[]),
        Cause::Recursion => limit("script-recursion", limits::CALL_DEPTH),
        Cause::Size => say("script-size", &[]),
        Cause::Messages => limit("script-messages", limits::MESSAGES),
        Cause::PythonSyntax(habit) | Cause::PythonCall(habit) => {
            say(&format!("script-python-{}", <&str>::from(habit)), &[])
        }
        Cause::Other(message) => about("script-other", message.trim_end_matches('.')),
    }
}

/// Rhai's spelling of a word from another language.
fn replacement(word: &str) -> Option<&'static str> {
    Some(match word {
        "null" | "nil" | "None" | "undefined" => "()",
        "self" => "this",
        "var" => "let",
        "True" => "true",
        "False" => "false",
        "!==" | "<>" => "!=",
        "++" => "+= 1",
        "match" => "switch",
        "=" | "===" => "==",
        "#" => "//",
        "console" => "print(…)",
        "and" => "&&",
        "or" => "||",
        "not" => "!",
        "def" | "function" => "fn",
        "elif" => "else if",
        "length" | "size" => "len()",
        "append" | "add" => "push",
        "includes" | "has" => "contains",
        "str" => "to_string()",
        "dict" => "#{}",
        "list" => "[]",
        "nack" | "refuse" | "rejected" => "reject(ballot, promised)",
        _ => return None,
    })
}
