//! The display of a student's code. Cards show the script's own fields.

use super::{Depiction, Pseudocode, Refusal, Samples, Style, Summary, Template};
use crate::lab::sample_ballot;
use crate::stage::card::{CardBuilder, Line};
use protocol::saturating_u32;
use protocol::script::{Config, Data, Node, Rule, Variable, shortened};
use protocol::{Cluster, NodeId, Role, Value};
use text::say;

/// The most lines on a card. The inspector lists every field in full.
const LINES_MAX: usize = 6;
const LINES_MIN: usize = 2;
/// The most characters of a field's name, and of its value.
const NAME_MAX: usize = 14;
const VALUE_MAX: usize = 9;

impl Depiction for Config {
    fn style(&self) -> Style {
        Style {
            summary: Summary::Value,
            entries: None,
            has_self_messages: false,
            adopts_reports: false,
            has_routine_steps: false,
            served_key: None,
            learner_message: None,
            breaks_agreement: None,
        }
    }

    fn card(&self, builder: &CardBuilder<'_>, role: Role) -> (String, Vec<Line>) {
        let Some(node) = builder.view.world.node(builder.node).script() else { return Default::default() };
        let before = builder
            .view
            .before
            .and_then(|world| world.node(builder.node).script())
            .map(|process| process.variables(self));
        let line = |variable: &Variable<'_>| {
            let is_changed = before.as_ref().is_some_and(|before| !before.contains(variable));
            let value = self
                .values()
                .into_iter()
                .find(|known| matches!(variable.value, Data::Text(text) if text == known.as_str()));
            let old = before
                .iter()
                .flatten()
                .find(|earlier| earlier.name == variable.name)
                .map(|earlier| earlier.value);
            let text = match (old, variable.value) {
                _ if value.is_some() => String::new(),
                (Some(Data::Int(old @ 0..10)), Data::Int(new @ 0..10)) if old != new => {
                    format!("{old} → {new}")
                }
                (_, value) => brief(value),
            };
            Line {
                label: label(variable),
                text,
                value: value.map(|shown| builder.pill(shown)),
                dots: None,
                is_changed,
            }
        };
        let mut lines: Vec<Line> = node.variables(self).iter().map(line).collect();
        let room = sample(self, role).variables(self).len().clamp(LINES_MIN, LINES_MAX);
        if lines.len() > room {
            let rest = lines.split_off(room - 1);
            let text = say("card-more-fields", &[("count", saturating_u32(rest.len()).into())]);
            lines.push(Line {
                label: String::new(),
                text,
                value: None,
                dots: None,
                is_changed: rest.iter().any(|line| line.is_changed),
            });
        }
        (headline(builder, node, role), lines)
    }

    fn template(&self, samples: &Samples<'_>, role: Role) -> Template {
        let line = |variable: &Variable<'_>| {
            let is_collection = matches!(variable.value, Data::Array(_) | Data::Map(_));
            Line::plain(label(variable), if is_collection { "[0, 4, 4]" } else { "0 → 0" }.to_owned())
        };
        let lines: Vec<Line> = sample(self, role).variables(self).iter().take(LINES_MAX).map(line).collect();
        let rows = u8::try_from(lines.len().max(LINES_MIN)).expect("a few lines");
        Template { headlines: vec![samples.word("card-decided")], lines, rows }
    }

    fn pseudocode(&self) -> Pseudocode {
        Pseudocode::of(self.key())
    }

    fn refusal(&self, rule: &protocol::Rule) -> Option<Refusal> {
        match rule.script()? {
            Rule::Ignore {} => Some(Refusal::Unexplained),
            Rule::Reject { n, promised } if n <= promised => Some(Refusal::Outranked),
            _ => None,
        }
    }
}

/// Returns a node whose fields determine the size of its role's cards. Handlers may add fields, so this is the node with the
/// most during one ballot on the smallest cluster.
fn sample(config: &Config, role: Role) -> Node {
    let node = NodeId((role == Role::Acceptor).into());
    let worlds = sample_ballot(config);
    let states = worlds.iter().rev().filter_map(|world| world.node(node).script());
    states.max_by_key(|node| node.variables(config).len()).expect("the nodes run a script").clone()
}

fn headline(builder: &CardBuilder<'_>, node: &Node, role: Role) -> String {
    match node.decided().map(Value::as_str) {
        // A blank page is no mistake.
        _ if node.error().is_some()
            && !builder
                .view
                .setup()
                .script()
                .is_some_and(|config| config.program().source().trim().is_empty()) =>
        {
            say("card-failed", &[])
        }
        Some(value) => say("card-decided", &[("value", value.into())]),
        None if role == Role::Proposer => builder.wants(),
        None => String::new(),
    }
}

fn label(variable: &Variable<'_>) -> String {
    shortened(&variable.name, NAME_MAX)
}

fn brief(value: &Data) -> String {
    let text = value.to_string();
    match value {
        _ if text.chars().count() <= VALUE_MAX => text,
        Data::Array(_) if text.replace(' ', "").chars().count() <= VALUE_MAX => text.replace(' ', ""),
        Data::Array(items) => format!("[…] {}", items.len()),
        Data::Map(fields) => format!("#{{…}} {}", fields.len()),
        _ => shortened(&text, VALUE_MAX),
    }
}
