//! Declaration of a protocol's rules, each with a key and the arguments for its explanation.
//!
//! The text catalogue holds the explanation under `rule-<key>` and the citation under `source-<key>`. Lines of
//! pseudocode in `static/rules.txt`, and in each translation's `code.txt`, name the rules they implement.

use super::Fact;

/// A rule that a handler applied, as seen by the interface. The text catalogue holds its explanation under `rule-<key>`
/// and its citation under `source-<key>`.
pub trait Cited {
    /// The rule's key in the text catalogue.
    fn key(&self) -> &'static str;
    /// The named arguments for the rule's explanation.
    fn facts(&self) -> Vec<(&'static str, Fact)>;
}

/// Appends a named argument for a rule's explanation.
pub(super) fn push_fact<T: Clone>(
    facts: &mut Vec<(&'static str, Fact)>,
    name: &'static str,
    fact: &T,
    kind: fn(T) -> Fact,
) {
    facts.push((name, kind(fact.clone())));
}

/// Declares a protocol's rules, each with its catalogue key and the arguments for its explanation.
macro_rules! rules {
    ($(
        $(#[$doc:meta])* $name:ident { $($fact:ident: $kind:ident($type:ty)),* } = $key:literal;
    )*) => {
        /// A rule that a handler applied, with the arguments for its explanation.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub enum Rule {
            $($(#[$doc])* $name { $($fact: $type),* },)*
        }


        impl Rule {
            /// The keys of all rules. A test checks that each has an explanation and a citation.
            pub const KEYS: &'static [&'static str] = &[$($key),*];
        }

        impl crate::Cited for Rule {
            fn key(&self) -> &'static str {
                match self {
                    $(Rule::$name { .. } => $key,)*
                }
            }


            fn facts(&self) -> Vec<(&'static str, crate::Fact)> {
                use crate::rules::push_fact;
                let mut facts = Vec::new();
                match self {
                    $(Rule::$name { $($fact),* } => {
                        $(push_fact(&mut facts, stringify!($fact), $fact, crate::Fact::$kind);)*
                    })*
                }
                facts
            }
        }
    };
}
