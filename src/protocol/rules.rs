//! Declaration of a protocol's rules, each with a key and the arguments for its explanation.
//!
//! The text catalogue holds the explanation under `rule-<key>` and the citation under `source-<key>`. Lines of
//! pseudocode in `static/rules.txt`, and in each translation's `code.txt`, name the rules they implement.

use super::Fact;

/// A rule that a handler applied, as the interface asks about it. Its sentence and its source stand in the text
/// catalogue, under `rule-<key>` and `source-<key>`.
pub trait Cited {
    /// The rule's key in the text catalogue.
    fn key(&self) -> &'static str;
    /// What the rule's sentence mentions, by name.
    fn facts(&self) -> Vec<(&'static str, Fact)>;
}

/// Notes what a sentence mentions.
pub(super) fn note<T: Clone>(
    facts: &mut Vec<(&'static str, Fact)>,
    name: &'static str,
    fact: &T,
    kind: fn(T) -> Fact,
) {
    facts.push((name, kind(fact.clone())));
}

/// Declares a protocol's rules with their catalogue keys and the facts their sentences mention, in one place. A rule
/// that ends in `if "full"` exists only with that feature.
macro_rules! rules {
    ($(
        $(#[$doc:meta])* $name:ident { $($fact:ident: $kind:ident($type:ty)),* } = $key:literal $(if $feature:literal)?;
    )*) => {
        /// A rule that a handler applied, with what its sentence mentions.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        #[cfg_attr(feature = "full", non_exhaustive)]
        #[allow(missing_docs, reason = "the facts are named for what they are")]
        pub enum Rule { $($(#[$doc])* $(#[cfg(feature = $feature)])? $name { $($fact: $type),* },)* }

        impl Rule {
            /// The keys of all rules, for the test that each has its sentence and source.
            pub const KEYS: &'static [&'static str] = &[$($(#[cfg(feature = $feature)])? $key),*];
        }

        impl crate::protocol::Cited for Rule {
            fn key(&self) -> &'static str {
                match self { $($(#[cfg(feature = $feature)])? Rule::$name { .. } => $key,)* }
            }

            fn facts(&self) -> Vec<(&'static str, crate::protocol::Fact)> {
                use crate::protocol::rules::note;
                let mut facts = Vec::new();
                match self {
                    $($(#[cfg(feature = $feature)])? Rule::$name { $($fact),* } => {
                        $(note(&mut facts, stringify!($fact), $fact, crate::protocol::Fact::$kind);)*
                    })*
                }
                facts
            }
        }
    };
}
