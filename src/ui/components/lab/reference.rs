//! The short reference of the handlers, the host's functions and Rhai.

use super::with_code;
use crate::ui::components::common::words::{leaf, localized};
use protocol::script::Handler;
use text::say;
use yew::prelude::*;

/// Code samples, each with the catalogue key of its explanation.
const HOST: [(&str, &str); 9] = [
    ("send(from, message)", "lab-host.send"),
    ("broadcast(message)", "lab-host.broadcast"),
    ("prepare(ballot)", "lab-host.prepare"),
    ("promise(ballot, voted, value)", "lab-host.promise"),
    ("accept(ballot, value)", "lab-host.accept"),
    ("accepted(ballot, value)", "lab-host.accepted"),
    ("reject(ballot, promised)", "lab-host.reject"),
    ("decide(value)", "lab-host.decide"),
    ("acceptor_count()", "lab-host.count"),
];

const RHAI: [(&str, &str); 11] = [
    ("this.disk.promised = ballot;", "lab-rhai.this"),
    ("if a > b && c != d { return; }", "lab-rhai.if"),
    ("if a || !b { … } else { … }", "lab-rhai.or"),
    ("let n = 5 / 2;", "lab-rhai.let"),
    ("#{ ballot: 0, value: () }", "lab-rhai.map"),
    ("list.push(x); list.len()", "lab-rhai.array"),
    ("x in list", "lab-rhai.in"),
    ("map[from.to_string()] = x;", "lab-rhai.key"),
    ("for x in list { … }", "lab-rhai.for"),
    ("print(`ballot ${ballot}`);", "lab-rhai.print"),
    ("n.set_bit(i, true); n.get_bit(i)", "lab-rhai.bit"),
];

const PYTHON: [(&str, &str); 11] = [
    ("let d = this.disk;", "lab-python.copy"),
    ("x !in list", "lab-python.not-in"),
    ("else if", "lab-python.else-if"),
    ("x == ()", "lab-python.none"),
    ("let pair = [a, b];", "lab-python.tuple"),
    ("for key in map.keys() { … }", "lab-python.items"),
    ("parse_int(key)", "lab-python.keys"),
    ("if x !in list { list.push(x); }", "lab-python.set"),
    ("map.get(key) ?? 0", "lab-python.default"),
    ("list.filter(|x| x > 0)", "lab-python.comprehension"),
    ("fn quorum() { 2 }", "lab-python.global"),
];

/// Renders the reference. On a blank page, the functions to write come first.
pub fn reference(is_blank: bool) -> Html {
    let row = |code: String, key: &str| html! { <><dt><code>{ code }</code></dt><dd>{ with_code(&say(key, &[])) }</dd></> };
    let handler = |handler: Handler| {
        row(
            format!("fn {}", handler.signature()),
            &format!("lab-handlers.{}", handler.name().replace('_', "-")),
        )
    };
    let rows = |rows: &[(&str, &str)]| rows.iter().map(|(code, key)| row((*code).to_owned(), key)).collect();
    let section = |title, rows: Html| html! { <>{ leaf("h3", "", localized(title)) }<dl>{ rows }</dl></> };
    let mut sections = [
        section("lab-host", rows(&HOST)),
        section("lab-rhai", rows(&RHAI)),
        section("lab-python", rows(&PYTHON)),
        section("lab-handlers", Handler::all().map(handler).collect()),
    ];
    sections.rotate_right(is_blank.into());
    html! { <div class="lab-reference">{ for sections }</div> }
}
