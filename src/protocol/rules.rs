//! Declaration of a protocol's rules, each with a key and the arguments for its explanation.
//!
//! The text catalogue holds the explanation under `rule-<key>` and the citation under `source-<key>`. Lines of
//! pseudocode in `static/rules.txt`, and in each translation's `code.txt`, name the rules they implement.

use super::{Bug, Fact};

/// A rule that a handler applied, as seen by the interface. The text catalogue holds its explanation under `rule-<key>`
/// and its citation under `source-<key>`.
pub trait Cited {
    /// The rule's key in the text catalogue.
    fn key(&self) -> &'static str;
    /// The named arguments for the rule's explanation.
    fn facts(&self) -> Vec<(&'static str, Fact)>;
    /// The deliberate bug, if a handler has reported that it broke a rule instead of applying one.
    #[doc(hidden)]
    fn bug(&self) -> Option<Bug> {
        None
    }
}

/// Rules among which a handler can report a broken one.
pub(crate) trait Breakable: Sized {
    /// Returns `None` without the feature `full`, which the released rules need for a further variant.
    fn broken_by(bug: Bug) -> Option<Self>;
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

/// Declares a protocol's rules, each with its catalogue key and the arguments for its explanation. A rule that ends in
/// `if "additions"` exists only with that feature.
macro_rules! rules {
    ($(
        $(#[$doc:meta])* $name:ident { $($fact:ident: $kind:ident($type:ty)),* } = $key:literal $(if $feature:literal)?;
    )*) => {
        /// A rule that a handler applied, with the arguments for its explanation.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        #[cfg_attr(feature = "additions", non_exhaustive)]
        #[allow(missing_docs, reason = "the field names are self-explanatory")]
        pub enum Rule {
            $($(#[$doc])* $(#[cfg(feature = $feature)])? $name { $($fact: $type),* },)*
            /// A rule that a deliberate bug has broken. It goes into the step's report, and not among its rules.
            #[cfg(feature = "additions")]
            #[doc(hidden)]
            Broken(crate::protocol::Bug),
        }

        impl crate::protocol::rules::Breakable for Rule {
            #[allow(unused_variables, reason = "depends on the feature")]
            fn broken_by(bug: crate::protocol::Bug) -> Option<Self> {
                #[cfg(feature = "additions")]
                return Some(Rule::Broken(bug));
                #[cfg(not(feature = "additions"))]
                None
            }
        }

        impl Rule {
            /// The keys of all rules. A test checks that each has an explanation and a citation.
            pub const KEYS: &'static [&'static str] = &[$($(#[cfg(feature = $feature)])? $key),*];
        }

        impl crate::protocol::Cited for Rule {
            fn key(&self) -> &'static str {
                match self {
                    $($(#[cfg(feature = $feature)])? Rule::$name { .. } => $key,)*
                    #[cfg(feature = "additions")]
                    Rule::Broken(bug) => bug.key(),
                }
            }

            #[cfg(feature = "additions")]
            fn bug(&self) -> Option<crate::protocol::Bug> {
                if let Rule::Broken(bug) = self { Some(*bug) } else { None }
            }

            fn facts(&self) -> Vec<(&'static str, crate::protocol::Fact)> {
                use crate::protocol::rules::push_fact;
                let mut facts = Vec::new();
                match self {
                    $($(#[cfg(feature = $feature)])? Rule::$name { $($fact),* } => {
                        $(push_fact(&mut facts, stringify!($fact), $fact, crate::protocol::Fact::$kind);)*
                    })*
                    #[cfg(feature = "additions")]
                    Rule::Broken(bug) => facts = bug.facts(),
                }
                facts
            }
        }
    };
}
