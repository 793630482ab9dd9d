//! Generates `docs/reference/settings.md` from the protocols' clusters and the labels of the sandbox's form.

#[path = "../reference/golden.rs"]
mod golden;

use paxoscope::protocol::Setup;
use paxoscope::scene::unsafe_rules;
use paxoscope::text::{self, has, say, say_as};
use std::fmt::Write as _;

const INTRODUCTION: &str = "\
These keys go in a lesson's [front matter](lessons.md#front-matter), in a sandbox address, or after `paxoscope explore --set`.
The sandbox's default is in bold, and a dagger (†) marks a value that the page flags as a bug. A range holds while the other
settings have their defaults. [Protocols](protocols.md) explains the settings that need it.
";

/// Each heading, with the protocol whose defaults it shows.
const SECTIONS: [(&str, &str); 8] = [
    ("Single-decree Paxos", "synod"),
    ("The ladder", "multi-paxos"),
    ("Textbook Multi-Paxos", "textbook-multi-paxos"),
    ("Paxos Made Moderately Complex", "pmmc"),
    ("Raft", "raft"),
    ("Atomic commitment", "three-phase-commit"),
    ("Leader election", "election"),
    ("The bank", "bank"),
];

/// A number's range is found by trying every value up to this one.
const NUMBER_MAX: u32 = 10_000;

struct Setting<'a> {
    setup: &'a Setup,
    key: String,
    default: String,
}

impl<'a> Setting<'a> {
    fn all(setup: &'a Setup) -> Vec<Self> {
        let cluster = setup.cluster();
        let listed = [cluster.settings(), cluster.optional_settings(), cluster.rules()].concat();
        let mut pairs: Vec<_> = listed.into_iter().map(|(key, default)| (key.to_owned(), default)).collect();
        if setup.apart().is_some() {
            // With separate roles, the nodes have a syntax of their own, and the cluster lists only some of its choices.
            pairs.retain(|(key, _)| key != "servers");
            for key in text::keys().iter().filter_map(|label| label.strip_prefix("cluster-")) {
                pairs.extend(
                    cluster.options(key).first().map(|&default| (key.to_owned(), default.to_owned())),
                );
            }
        }
        let mut settings: Vec<Self> = Vec::new();
        for (key, default) in pairs {
            if settings.iter().all(|setting| setting.key != key) {
                settings.push(Setting { setup, key, default });
            }
        }
        settings
    }

    /// Returns the cluster with another value, if that is valid.
    fn with(&self, value: &str) -> Option<Setup> {
        let mut setup = self.setup.clone();
        setup.cluster_mut().set(&self.key, value).ok()?;
        setup.cluster().validate().is_ok().then_some(setup)
    }

    fn is_switch(&self) -> bool {
        paxoscope::scene::rule_name(self.setup, &self.key).is_some()
    }

    fn label(&self) -> String {
        let is_choice = !self.setup.cluster().options(&self.key).is_empty();
        let role = format!("role-{}", self.key);
        let key = match &self.key {
            key if self.is_switch() => format!("cluster-switch-{key}"),
            _ if !is_choice && has(&role) => role,
            key => format!("cluster-{key}"),
        };
        assert!(has(&key), "{key}");
        let own_term = self.setup.cluster().vocabulary().and_then(|vocabulary| {
            Some(say_as(vocabulary, &key, &[])).filter(|term| *term != say(vocabulary, &[]))
        });
        let mut label = own_term.unwrap_or_else(|| say(&key, &[]));
        label[..1].make_ascii_uppercase();
        label
    }

    fn values(&self) -> String {
        let options = self.setup.cluster().options(&self.key);
        if !options.is_empty() {
            return options.iter().map(|option| self.option(option)).collect::<Vec<_>>().join(", ");
        }
        let numbers: Vec<u32> =
            (0..=NUMBER_MAX).filter(|number| self.with(&number.to_string()).is_some()).collect();
        let default = match self.default.as_str() {
            "" | "majority" if self.key.ends_with("quorum") => "**a majority**".to_owned(),
            "" => "**none**".to_owned(),
            value => format!("**`{value}`**"),
        };
        match numbers[..] {
            [least, .., most] if most < NUMBER_MAX => format!("{default} ({least}–{most})"),
            _ => default,
        }
    }

    fn option(&self, option: &str) -> String {
        let is_bug = self.with(option).is_some_and(|setup| !unsafe_rules(&setup).is_empty());
        let mut text = match option {
            _ if option == self.default => format!("**`{option}`**"),
            _ if is_bug => format!("`{option}`†"),
            _ => format!("`{option}`"),
        };
        let prefix = if self.is_switch() { "option-switch" } else { "option" };
        let key = format!("{prefix}-{}-{option}", self.key).replace('.', "-");
        let meaning = say(&key, &[]).replace(" (unsafe)", "");
        // A meaning that repeats the option's name adds little.
        if has(&key) && !meaning.contains(&option.replace('-', " ")) {
            let _ = write!(text, " ({meaning})");
        }
        text
    }
}

#[test]
fn reference_lists_every_setting() {
    let mut body = INTRODUCTION.to_owned();
    let keys: Vec<_> = Setup::KEYS.into_iter().map(|key| format!("`{key}`")).collect();
    let _ = writeln!(body, "\n`protocol` is one of {}.", keys.join(", "));
    for (heading, protocol) in SECTIONS {
        let setup = Setup::usual(protocol).expect("a protocol");
        let _ =
            writeln!(body, "\n## {heading}\n\n| Key | Meaning | Values for `{protocol}` |\n|---|---|---|");
        for setting in Setting::all(&setup) {
            let _ = writeln!(body, "| `{}` | {} | {} |", setting.key, setting.label(), setting.values());
        }
        let conditional = setup.cluster().conditional_rules();
        let mut with_leases = setup.clone();
        with_leases.cluster_mut().set("reads", "lease").ok();
        for setting in
            Setting::all(&with_leases).iter().filter(|setting| conditional.contains(&&*setting.key))
        {
            let _ = writeln!(body, "| `{}` | {} | {} |", setting.key, setting.label(), setting.values());
        }
    }
    golden::assert_page("settings.md", "Protocol settings", &body);
}
