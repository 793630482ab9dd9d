//! Parses the commands of a `run` block.

use super::arguments::{Arguments, split_name};
use super::command::{Command, Verb};
use super::local_step::About;
use super::synonyms::{first_word, keyword};
use super::{pattern, synonyms};
use crate::LessonError;
use crate::source::Span;
use protocol::{Act, Link, MessageKind, NodeId, NodeSet, Role, Timer, Value};
use sim::Event;
use text::{Notation, Vocabulary};

/// Parses a line that commands the network or a node.
pub(crate) fn commands(notation: &Notation<'_>, text: Span<'_>) -> Result<Vec<Command>, LessonError> {
    let (first, rest) = text.word();
    let first = first_word(notation, first);
    if let Some(verb) = Verb::named(&first) {
        if verb == Verb::Deliver && is_until_quiet(rest) {
            return Ok(vec![Command::DeliverUntilQuiet]);
        }
        if let Some(messages) = every(rest) {
            return Ok(vec![move_every(notation, verb, messages)?]);
        }
        let patterns = pattern::parse(notation, rest)?;
        return Ok(patterns.into_iter().map(|pattern| Command::Move(verb, pattern)).collect());
    }
    if let Some(command) = super::clock::ClockCommand::parse(notation, &first, rest)
        && notation.setup.node_named(&first).is_none()
    {
        return Ok(vec![Command::Clock(command?)]);
    }
    if first == "at" && notation.setup.node_named(&first).is_none() {
        return appointments(notation, rest);
    }
    // A node may be called `reboot` or `wipe`.
    let is_name = ["reboot", "wipe"].contains(&first.as_str()) && notation.setup.node_named(&first).is_some();
    if let Some(command) = fault(&first).filter(|_| !is_name) {
        return Ok(pattern::nodes(notation, rest)?.into_iter().map(command).collect());
    }
    let event = match first.as_str() {
        "fire" => return fire(notation, rest),
        "cut" => Event::Cut(link(notation, rest)?),
        "partition" => Event::Partition(groups(notation, rest)?),
        "heal" if rest.text.is_empty() => Event::Heal,
        "mend" | "heal" if first == "mend" || notation.setup.node_named("heal").is_none() => {
            Event::Mend(link(notation, rest)?)
        }
        _ => return Ok(vec![addressed_action(notation, text)?]),
    };
    Ok(vec![Command::Happen(event)])
}

/// Whether the text after `deliver` is `all until quiet`, with or without `all` and `messages`.
fn is_until_quiet(text: Span<'_>) -> bool {
    let words: Vec<String> = every(text).unwrap_or(text).items().map(keyword).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    matches!(words[..], ["until", "quiet"] | ["message" | "messages", "until", "quiet"])
}

/// Parses the text after `every`: a kind, a message with its arguments, or nothing.
fn move_every(notation: &Notation<'_>, verb: Verb, text: Span<'_>) -> Result<Command, LessonError> {
    let of_kind = pattern::kind(notation, text).or_else(|error| {
        let singular = text.text.strip_suffix(" messages").or(text.text.strip_suffix('s'));
        singular.and_then(|name| synonyms::kind(notation, name)).ok_or(error)
    });
    if of_kind.is_err() && synonyms::arrow(text).is_none() {
        if ["", "message", "messages"].iter().any(|word| text.is(word)) {
            return Ok(Command::MoveAll(verb, None));
        }
        if let Some(kind) = synonyms::kind(notation, split_name(text.text).0) {
            return Ok(Command::MoveAll(verb, Some((kind, Value::new(text.text)))));
        }
    }
    Ok(Command::MoveEvery(verb, of_kind?))
}

/// Parses the text after `at`, such as `7 ms deliver prepare P -> A`.
fn appointments(notation: &Notation<'_>, text: Span<'_>) -> Result<Vec<Command>, LessonError> {
    const PUNCTUATION: [char; 2] = [':', ','];
    let (number, rest) = text.word();
    let (unit, after_unit) = rest.word();
    let has_unit =
        ["ms", "s"].contains(&unit.text.trim_end_matches(PUNCTUATION)) && !number.text.contains('s');
    let (unit, line) = if has_unit { (unit.text, after_unit) } else { ("", rest) };
    let time = sim::Time::parse([number.text, unit].concat().trim_end_matches(PUNCTUATION));
    let time = time.map_err(|error| super::clock::invalid(number, &error))?;
    if line.text.is_empty() || ["at", "wait", "expect"].iter().any(|word| line.word().0.is(word)) {
        return Err(text.error("lesson-at-needs-move", &[]));
    }
    let appointment = |command| super::command::Appointment {
        time,
        command,
        later: rpds::List::new(),
        holds_every_match: false,
    };
    let commands = commands(notation, line)?.into_iter();
    Ok(commands.map(|command| Command::At(appointment(command).into())).collect())
}

/// Returns the command for a keyword that names a node's crash or recovery.
fn fault(keyword: &str) -> Option<fn(NodeId) -> Command> {
    Some(match keyword {
        "crash" => |node| Command::Happen(Event::Crash(node)),
        "restart" => |node| Command::Happen(Event::Restart(node)),
        "reboot" => Command::Reboot,
        "wipe" => Command::Wipe,
        _ => return None,
    })
}

/// Parses a node's action, such as `A prepares 8`, `A sends accept` or `A wants foo`.
fn node_action(notation: &Notation<'_>, text: Span<'_>) -> Result<Command, LessonError> {
    let (name, rest) = text.word();
    let (verb, object) = rest.word();
    let verb = keyword(verb);
    let verb = verb.as_str();
    if let Some(command) = fault(verb).filter(|_| object.text.is_empty()) {
        return pattern::node(notation, name).map(command);
    }
    if ["retries", "submits"].contains(&verb)
        && notation.setup.cluster().numbers_requests()
        && !object.text.is_empty()
    {
        let node = pattern::node(notation, name)?;
        let command = if verb == "submits" { Command::Submit } else { Command::Retry };
        return Ok(command(node, Value::new(object.text)));
    }
    if !["prepares", "sends", "wants", "asks"].contains(&verb) && About::named(verb).is_none() {
        return Err(text.quoting_error("lesson-unknown-line"));
    }
    let node = pattern::node(notation, name)?;
    let (kind_name, arguments) = split_name(object.text);
    let kind = synonyms::kind(notation, kind_name).filter(|_| verb == "sends");
    // `A sends prepare 8` means `A prepares 8`.
    let is_prepare = kind == Some(MessageKind::Prepare) && notation.setup.role(node) != Role::Coordinator;
    let (verb, object) =
        if is_prepare { ("prepares", object.part(arguments).trim()) } else { (verb, object) };
    if let Some(about) = About::named(verb) {
        return Ok(Command::Act(node, about, Value::new(object.text)));
    }
    let event = match (verb, object.text) {
        ("asks", "") => Event::Act(node, Act::Ask),
        ("asks", _) if is_addressed(notation, object) => return Err(object.quoting_error("lesson-asks-whom")),
        ("prepares", "") => return Ok(Command::PrepareNext(node)),
        ("prepares", _) => Event::Act(node, Act::Prepare { round: own_round(notation, node, object)? }),
        ("sends", _) if let Some(kind) = kind.filter(|_| !arguments.trim().is_empty()) => {
            let step = Command::Happen(Event::Act(node, sending(notation, node, object.part(kind_name))?));
            return Ok(Command::Sending(step.into(), kind, Value::new(object.text)));
        }
        ("sends", _) => Event::Act(node, sending(notation, node, object)?),
        _ => Event::Request(node, Value::new(object.text)),
    };
    Ok(Command::Happen(event))
}

/// Parses the ballot that a node prepares, and returns its round.
fn own_round(notation: &Notation<'_>, node: NodeId, text: Span<'_>) -> Result<u32, LessonError> {
    let name = notation.setup.name(node);
    let arguments = Arguments::parse(notation, MessageKind::Prepare, text.text);
    match (pattern::leading_ballot(notation, text), arguments.round()) {
        (Ok((Some(number), rest)), _) if rest.text.is_empty() && number.proposer == Some(node) => {
            Ok(number.round)
        }
        (Ok((Some(number), _)), _) if number.proposer.is_some_and(|owner| owner != node) => {
            Err(text.error("lesson-foreign-ballot", &[("text", text.text.into()), ("node", name.into())]))
        }
        (_, Some((round @ 1.., owner)))
            if text.text.parse::<u32>().is_err() && (owner.is_empty() || owner == [name]) =>
        {
            Ok(round)
        }
        _ => text.number(),
    }
}

/// Returns the step in which a node sends messages of the named kind.
fn sending(notation: &Notation<'_>, node: NodeId, name: Span<'_>) -> Result<Act, LessonError> {
    Ok(match pattern::kind(notation, name)? {
        MessageKind::Accept => Act::SendAccept,
        MessageKind::Success => Act::SendSuccess,
        MessageKind::Check => Act::SendCheck,
        MessageKind::CanCommit => Act::Begin,
        // Only Gray's commit coordinator sends a bare prepare. A proposer's prepare has a ballot.
        MessageKind::Prepare if notation.setup.role(node) == Role::Coordinator => Act::Begin,
        MessageKind::Commit => Act::SendCommit,
        MessageKind::Abort => Act::SendAbort,
        _ => return Err(name.quoting_error("lesson-not-sent-by-itself")),
    })
}

/// Whether the text after `asks` says whom or what for, and so cannot be meant as a value.
fn is_addressed(notation: &Notation<'_>, text: Span<'_>) -> bool {
    let (first, rest) = text.word();
    let is_node = |word: Span<'_>| notation.setup.node_named(word.text).is_some();
    ["everyone", "everybody", "again", "acceptors"].iter().any(|word| first.is(word))
        || (!rest.text.is_empty()
            && (["for", "the", "all", "every", "to", "a"].iter().any(|word| first.is(word))
                || text.items().any(is_node)))
}

/// Returns the text after a leading `every`, if present.
fn every(text: Span<'_>) -> Option<Span<'_>> {
    let (word, rest) = text.word();
    (keyword(word) == "every").then_some(rest)
}

/// Parses `TIMER NODE`, `TIMER NODE, NODE` or `every TIMER`.
fn fire(notation: &Notation<'_>, text: Span<'_>) -> Result<Vec<Command>, LessonError> {
    if let Some(all) = every(text) {
        return Ok(vec![Command::FireEvery(timer(notation, all)?)]);
    }
    let (word, names) = text.word();
    let timer = timer(notation, word)?;
    each(notation, names, |node| Event::Fire(node, timer))
}

fn timer(notation: &Notation<'_>, name: Span<'_>) -> Result<Timer, LessonError> {
    let identifier = |timer: Timer| notation.setup.identifier("timer", timer.key());
    let own = Timer::ALL.into_iter().find(|&timer| name.is(&identifier(timer)));
    let timer = own.or_else(|| Timer::named(&name.text.to_lowercase()));
    timer.map(|timer| notation.setup.timer_stored_as(timer)).ok_or_else(|| {
        let known = Timer::ALL.map(identifier).join(", ");
        name.error("lesson-unknown-timer", &[("text", name.text.into()), ("timers", known.into())])
    })
}

/// Parses two nodes separated by a dash. Their names may also contain dashes.
fn link(notation: &Notation<'_>, text: Span<'_>) -> Result<Link, LessonError> {
    const SPLITS_MAX: usize = 24;
    // Links have no direction.
    if text.text.contains(" -> ") {
        return Err(text.quoting_error("lesson-bad-link"));
    }
    let dashes =
        ["-", "–", "—", "--", "<->", "↔", ","].into_iter().flat_map(|dash| text.text.match_indices(dash));
    let node = |name| pattern::node(notation, text.part(name).trim());
    let links: Vec<_> = dashes
        .take(SPLITS_MAX)
        .map(|(at, dash)| Ok(Link::new(node(&text.text[..at])?, node(&text.text[at + dash.len()..])?)))
        .collect();
    match links.iter().flatten().collect::<Vec<_>>()[..] {
        [link] => Ok(*link),
        [] => links.first().cloned().unwrap_or_else(|| Err(text.quoting_error("lesson-bad-link"))),
        _ => Err(text.quoting_error("lesson-ambiguous-link")),
    }
}

fn groups(notation: &Notation<'_>, text: Span<'_>) -> Result<Vec<NodeSet>, LessonError> {
    let group = |names: Span<'_>| names.items().map(|name| pattern::node(notation, name)).collect();
    text.split('|').into_iter().map(group).collect()
}

/// Parses a node's action, where a broadcast may name its receivers: `A sends accept to a1, a2`.
fn addressed_action(notation: &Notation<'_>, text: Span<'_>) -> Result<Command, LessonError> {
    let (verb, object) = text.word().1.word();
    let has_receivers = match keyword(verb).as_str() {
        "prepares" | "sends" => synonyms::arrow(object).is_some(),
        // Any other text after `asks` is a value.
        "asks" => object.word().0.is("to") && pattern::nodes(notation, object.word().1).is_ok(),
        _ => false,
    };
    match synonyms::arrow(text).filter(|_| has_receivers) {
        None => node_action(notation, text),
        Some((step, to)) if to.is("all") && notation.setup.node_named(to.text).is_none() => {
            node_action(notation, step)
        }
        Some((step, to)) => Ok(Command::Multicast(
            Box::new(node_action(notation, step)?),
            pattern::nodes(notation, to)?.into_iter().collect(),
        )),
    }
}

fn each(
    notation: &Notation<'_>,
    names: Span<'_>,
    event: impl Fn(NodeId) -> Event,
) -> Result<Vec<Command>, LessonError> {
    Ok(pattern::nodes(notation, names)?.into_iter().map(event).map(Command::Happen).collect())
}
