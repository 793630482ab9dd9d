//! The names of enum values in the catalogue.

use super::say;
use check::lab::Requirement;
use check::{Invariant, Property};
use protocol::errata::Erratum;
use protocol::script::LabStage;
use protocol::{NodeState, Phase, Role, Setup, Timer};
use sim::{Latency, MoveKind, NotEnabled};

/// A type whose every value has a message in the catalogue.
pub trait Label {
    /// The value's text in the current language.
    fn label(&self) -> String;
}

/// Implements [`Label`] for enums whose message keys follow a pattern, and tests that no variant lacks one.
#[macro_export]
macro_rules! labels {
    ($($name:ty => $pattern:literal,)+) => {
        $(impl $crate::Label for $name {
            fn label(&self) -> String {
                $crate::say(&format!($pattern, self.key()), &[])
            }
        })+

        #[test]
        fn every_variant_has_a_label() {
            $(for variant in <$name as strum::VariantNames>::VARIANTS {
                let key = format!($pattern, variant);
                assert!($crate::has(&key), "{key}");
            })+
        }
    };
}

labels! {
    Erratum => "erratum-{}",
    Invariant => "invariant-{}",
    Latency => "delay-{}",
    MoveKind => "move-kind-{}",
    NotEnabled => "refused-{}",
    Property => "property-{}",
    Requirement => "requirement-{}",
    NodeState => "state-{}",
    Phase => "phase-{}",
    Role => "role-{}",
    LabStage => "lab-stage-{}",
    Timer => "timer-{}",
}

impl Label for Setup {
    fn label(&self) -> String {
        say(&format!("protocol-{}", self.key()), &[])
    }
}

/// The name of several nodes with this role.
pub fn plural_role(role: Role) -> String {
    say(&format!("role-{}", role.plural()), &[])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_protocol_and_plural_role_has_a_label() {
        let protocols = Setup::KEYS.into_iter().filter_map(Setup::usual).map(|setup| setup.label());
        for label in protocols.chain(Role::ALL.map(plural_role)) {
            assert!(!label.starts_with('['), "{label}");
        }
    }
}
