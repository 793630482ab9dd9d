//! Type annotations for trace variables, which Apalache requires. Its ADR 002 defines the notation.

use super::tagged;
use serde_json::Value as Json;
use std::fmt;

/// A type inferred from the values in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Type {
    /// Unknown: the element type of a set that is always empty.
    Open,
    Bool,
    Int,
    Str,
    Set(Box<Type>),
    Sequence(Box<Type>),
    Tuple(Vec<Type>),
    Function(Box<Type>, Box<Type>),
    Record(Vec<(String, Type)>),
}

impl Type {
    /// Fills in the open parts of this type from another value.
    pub(super) fn refine(&mut self, value: &Json) {
        *self = std::mem::replace(self, Type::Open).unify(Type::of(value));
    }

    /// Whether some part is still unknown.
    pub(super) fn is_open(&self) -> bool {
        match self {
            Type::Open => true,
            Type::Bool | Type::Int | Type::Str => false,
            Type::Set(item) | Type::Sequence(item) => item.is_open(),
            Type::Function(from, to) => from.is_open() || to.is_open(),
            Type::Tuple(items) => items.iter().any(Type::is_open),
            Type::Record(members) => members.iter().any(|(_, item)| item.is_open()),
        }
    }

    /// Infers the common type of these values.
    fn of_all<'a>(values: impl IntoIterator<Item = &'a Json>) -> Self {
        values.into_iter().fold(Type::Open, |known, value| known.unify(Type::of(value)))
    }

    fn of(value: &Json) -> Self {
        match value {
            Json::Bool(_) => Type::Bool,
            Json::Array(items) => Type::Sequence(Box::new(Type::of_all(items))),
            Json::Object(members) => match tagged(members) {
                Some(("#bigint", _)) => Type::Int,
                Some(("#tup", Json::Array(items))) => Type::Tuple(items.iter().map(Type::of).collect()),
                Some(("#set", Json::Array(items))) => Type::Set(Box::new(Type::of_all(items))),
                Some(("#map", Json::Array(pairs))) => {
                    let all = |at: usize| Type::of_all(pairs.iter().filter_map(|pair| pair.get(at)));
                    Type::Function(Box::new(all(0)), Box::new(all(1)))
                }
                _ => {
                    Type::Record(members.iter().map(|(key, value)| (key.clone(), Type::of(value))).collect())
                }
            },
            _ => Type::Str,
        }
    }

    /// Unifies two types, filling in the open parts of one from the other.
    fn unify(self, other: Self) -> Self {
        if self == Type::Open {
            return other;
        }
        let both = |a: Box<Type>, b: Box<Type>| Box::new(a.unify(*b));
        match (self, other) {
            (Type::Set(a), Type::Set(b)) => Type::Set(both(a, b)),
            (Type::Sequence(a), Type::Sequence(b)) => Type::Sequence(both(a, b)),
            (Type::Function(from, to), Type::Function(a, b)) => Type::Function(both(from, a), both(to, b)),
            (Type::Tuple(a), Type::Tuple(b)) => {
                Type::Tuple(a.into_iter().zip(b).map(|(a, b)| a.unify(b)).collect())
            }
            (Type::Record(a), Type::Record(b)) => {
                Type::Record(a.into_iter().zip(b).map(|((key, a), (_, b))| (key, a.unify(b))).collect())
            }
            (known, _) => known,
        }
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Type::Bool => f.write_str("Bool"),
            Type::Int => f.write_str("Int"),
            Type::Open | Type::Str => f.write_str("Str"),
            Type::Set(item) => write!(f, "Set({item})"),
            Type::Sequence(item) => write!(f, "Seq({item})"),
            Type::Function(from, to) => write!(f, "({from} -> {to})"),
            Type::Tuple(items) => {
                let items: Vec<String> = items.iter().map(Type::to_string).collect();
                write!(f, "<<{}>>", items.join(", "))
            }
            Type::Record(members) => {
                let members: Vec<String> =
                    members.iter().map(|(key, item)| format!("{key}: {item}")).collect();
                write!(f, "{{{}}}", members.join(", "))
            }
        }
    }
}
