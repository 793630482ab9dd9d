//! Typesets formulas as `MathML`.

use super::prose::MathStyle;
use pulldown_latex::config::DisplayMode;
use pulldown_latex::event::{Content, Event, Grouping, Visual};
use pulldown_latex::{Parser, RenderConfig, Storage, push_mathml};

/// Converts a formula to `MathML`. Returns `None` if it is invalid, too long, defines macros or would be shown wrongly. The
/// result is untrusted XML.
pub fn typeset(tex: &str, style: MathStyle) -> Option<String> {
    const LENGTH_MAX: usize = 2_000;
    // A short macro can expand to megabytes.
    if tex.len() > LENGTH_MAX
        || ["\\def", "\\let", "\\futurelet", "newcommand", "providecommand"]
            .iter()
            .any(|command| tex.contains(command))
    {
        return None;
    }
    let tex = &with_known_commands(&with_known_groups(tex));
    // KaTeX also breaks lines outside an environment.
    let as_lines = format!(r"\begin{{gathered}}{tex}\end{{gathered}}");
    let storage = Storage::new();
    if may_nest_too_deeply(tex, &storage) {
        return None;
    }
    let display_mode = if style == MathStyle::Display { DisplayMode::Block } else { DisplayMode::Inline };
    let events =
        parse(tex, &storage).or_else(|| parse(&as_lines, &storage).filter(|_| tex.contains(r"\\")))?;
    let mut xml = String::new();
    push_mathml(
        &mut xml,
        events.into_iter().map(Ok::<_, std::fmt::Error>),
        RenderConfig { display_mode, ..RenderConfig::default() },
    )
    .ok()?;
    // The library writes HTML, which is more lenient than XML.
    Some(
        xml.replace("&nbsp;", "\u{a0}")
            .replace("<mi>:</mi>", "<mo>:</mo>")
            .replace("<mo>:</mo><mo>=</mo>", "<mo>:=</mo>")
            // The library converts `mu` to `em`, but keeps the unit's name.
            .replace("mu\"", "em\"")
            .replace("<mi>‾</mi></mover>", "<mi class=\"mop-rule\">‾</mi></mover>")
            .replace("<mo stretchy=\"true\">_</mo></munder>", "<mi class=\"mop-rule\">_</mi></munder>")
            .replace("><<", ">&lt;<")
            .replace("<\u{338}", "≮")
            .replace(">&<", ">&amp;<")
            .replace("\"minsize=", "\" minsize="),
    )
}

/// Commands that are common in lecture notes and that the library lacks, each with the nearest one that it has.
const SUBSTITUTES: [(&str, &str); 20] = [
    (r"\empty", r"\emptyset"),
    (r"\infin", r"\infty"),
    (r"\Rarr", r"\Rightarrow"),
    (r"\rarr", r"\rightarrow"),
    (r"\larr", r"\leftarrow"),
    (r"\mskip", r"\kern"),
    (r"\mathscr", r"\mathcal"),
    (r"\operatorname*", r"\operatorname"),
    (r"\hspace*", r"\hspace"),
    (r"\hfill", r"\quad"),
    (r"\mbox", r"\text"),
    (r"\textsc", r"\text"),
    (r"\textnormal", r"\text"),
    (r"\emph", r"\textit"),
    (r"\bm", r"\boldsymbol"),
    (r"\mathbbm", r"\mathbb"),
    (r"\llbracket", r"\lBrack"),
    (r"\rrbracket", r"\rBrack"),
    (r"\nonumber", ""),
    (r"\notag", ""),
];

fn with_known_commands(tex: &str) -> String {
    let substitute = |piece: &str| {
        let piece = format!("\\{piece}");
        if let Some((tag, rest)) = piece.strip_prefix(r"\tag{").and_then(|rest| rest.split_once('}')) {
            return format!(r"\qquad\text{{({tag})}}{rest}");
        }
        let replaced = SUBSTITUTES.iter().find_map(|(unknown, known)| {
            let rest = piece.strip_prefix(unknown).filter(|rest| !rest.starts_with(char::is_alphabetic))?;
            Some(format!("{known}{rest}"))
        });
        replaced.unwrap_or(piece)
    };
    let line = |line: &str| {
        let mut pieces = line.split('\\');
        pieces.next().map(str::to_owned).into_iter().chain(pieces.map(substitute)).collect::<String>()
    };
    tex.split(r"\\").map(line).collect::<Vec<_>>().join(r"\\")
}

/// Rewrites `{n \choose k}`, `{a \over b}`, `\boxed{x}` and `\phantom{x}`, which the library lacks.
fn with_known_groups(tex: &str) -> String {
    let mut enclosing = Vec::new();
    let mut current = String::new();
    let mut characters = tex.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => current.extend([character].into_iter().chain(characters.next())),
            '{' => enclosing.push(std::mem::take(&mut current)),
            '}' if let Some(before) = enclosing.pop() => {
                current = with_group(&before, &without_infix(current));
            }
            _ => current.push(character),
        }
    }
    enclosing.push(without_infix(current));
    enclosing.join("{")
}

fn with_group(before: &str, group: &str) -> String {
    match before.trim_end().rsplit_once('\\') {
        Some((start, "boxed")) => {
            format!(r"{start}{{\begin{{array}}{{|c|}}\hline {group}\\\hline\end{{array}}}}")
        }
        Some((start, "phantom" | "hphantom")) => format!(r"{start}{{\quad}}"),
        Some((start, "vphantom")) => format!("{start}{{}}"),
        _ => format!("{before}{{{group}}}"),
    }
}

fn without_infix(group: String) -> String {
    let rewritten =
        [(r"\choose", r"\binom"), (r"\over", r"\frac")].into_iter().find_map(|(infix, prefix)| {
            let mut splits =
                group.match_indices(infix).map(|(at, _)| (&group[..at], &group[at + infix.len()..]));
            let (upper, lower) = splits.find(|(_, rest)| !rest.starts_with(char::is_alphabetic))?;
            Some(format!("{prefix}{{{upper}}}{{{lower}}}"))
        });
    // These delimit the operands too, so the rewritten formula would be another one.
    let has_inner_scope = [r"\left", r"\begin"].iter().any(|command| group.contains(command));
    rewritten.filter(|_| !has_inner_scope).unwrap_or(group)
}

/// The library recurses when a command is the argument of another, as in `\sqrt\sqrt x`. A few hundred levels overflow
/// the browser's stack in an unoptimized build.
fn may_nest_too_deeply(tex: &str, storage: &Storage) -> bool {
    const NESTING_COMMANDS_MAX: usize = 120;
    let takes_argument = |&(start, _): &(usize, &str)| {
        let letters = tex[start + 1..].bytes().take_while(u8::is_ascii_alphabetic).count();
        letters > 0 && Parser::new(&tex[start..=start + letters], storage).any(|event| event.is_err())
    };
    tex.match_indices('\\').filter(takes_argument).count() > NESTING_COMMANDS_MAX
}

/// Parses a formula, and does what the library leaves undone: it reads text, and negates a symbol in braces.
fn parse<'a>(tex: &'a str, storage: &'a Storage) -> Option<Vec<Event<'a>>> {
    let mut events = Vec::new();
    for event in Parser::new(tex, storage) {
        match event.ok()? {
            // The library reads `\ ` and `~` as this text, and would then escape it.
            Event::Content(Content::Text("&nbsp;")) => events.extend(parse_text(" ", storage)?),
            Event::Content(Content::Text(text)) if text.contains(['\\', '$', '~', '{']) => {
                events.extend(group(parse_text(text, storage)?));
            }
            Event::Content(Content::Function(name)) if name.contains('\\') => {
                events.extend(group(parse_text(name, storage).or_else(|| parse(name, storage))?));
            }
            event => events.push(event),
        }
        // `\not{=}` becomes `≠`, which a screen reader can say.
        if let [
            ..,
            Event::Visual(Visual::Negation),
            Event::Begin(Grouping::Normal),
            Event::Content(symbol @ Content::Relation { .. }),
            Event::End,
        ] = events[..]
        {
            events.truncate(events.len() - 3);
            events.push(Event::Content(symbol));
        }
    }
    Some(events)
}

fn group(events: Vec<Event<'_>>) -> impl Iterator<Item = Event<'_>> {
    [Event::Begin(Grouping::Normal)].into_iter().chain(events).chain([Event::End])
}

/// Parses the argument of `\text`, with its escaped characters and `$…$`. Any other command is unsupported.
fn parse_text<'a>(mut text: &'a str, storage: &'a Storage) -> Option<Vec<Event<'a>>> {
    let plain = |text: &'a str| match text.trim() {
        _ if text.is_empty() => None,
        // The library would write two spaces.
        "" => Some(Event::Content(Content::Ordinary { content: '\u{a0}', stretchy: false })),
        _ => Some(Event::Content(Content::Text(text))),
    };
    let mut events = Vec::new();
    while let Some(at) = text.find(['\\', '$', '~', '{', '}']) {
        let before = &text[..at];
        let special = &text[at..=at];
        let rest = &text[at + 1..];
        events.extend(plain(before));
        text = match special {
            "\\" => {
                let (escaped, rest) =
                    rest.split_at_checked(1).filter(|(symbol, _)| "_&%#${} ,:;".contains(symbol))?;
                events.extend(plain(if ",:;".contains(escaped) { " " } else { escaped }));
                rest
            }
            "$" => {
                let (formula, rest) = rest.split_once('$')?;
                events.extend(group(parse(formula, storage)?));
                rest
            }
            _ => {
                events.extend(plain(if special == "~" { " " } else { "" }));
                rest
            }
        };
    }
    events.extend(plain(text));
    Some(events)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_of_lecture_notes_are_typeset() {
        let cases = [
            (r"\langle \textsc{Prepare}, n \rangle", "Prepare"),
            (r"\operatorname*{arg\,max}_b b \tag{P2}", "(P2)"),
            (r"\llbracket x \rrbracket \mbox{ if } a \bmod b", "⟦"),
            ("x := -1", "<mo>:=</mo>"),
            (r"\underline{\mathscr{Q}}", "mop-rule"),
            (r"a = \empty \\ \phantom{a} \Rarr b", "<mtable"),
            (r"\left\{ \operatorname{\Phi}(q) \;\middle|\; q \right\}", "Φ"),
            (r"a \mkern18mu b", "width=\"1em\""),
            (r"\overline{Q_1 \cap Q_2}", "mop-rule"),
            (r"\boxed{n = 2f + 1}", "menv-left-solid"),
        ];
        for (tex, part) in cases {
            let xml = typeset(tex, MathStyle::Display).expect(tex);
            assert!(xml.contains(part) && !xml.contains('*'), "{xml}");
        }
    }

    #[test]
    fn infix_fractions_end_at_their_braces() {
        assert_eq!(with_known_groups(r"2{n \choose {a \over b}}\{"), r"2{\binom{n }{ {\frac{a }{ b}}}}\{");
        for unchanged in [r"\overline{x}", "{a{b", "a}b", r"\left( a \over b \right)"] {
            assert_eq!(with_known_groups(unchanged), unchanged);
        }
    }

    #[test]
    fn explicit_spaces_are_spaces() {
        for tex in [r"a\ b", "a~b", r"a\nobreakspace b", r"\mathrm{a\ b}", r"x^{a~b}", r"\text{a $b\ c$}"] {
            let xml = typeset(tex, MathStyle::Inline).expect(tex);
            assert!(xml.contains('\u{a0}') && !xml.contains("nbsp"), "{xml}");
        }
    }

    #[test]
    fn only_commands_with_arguments_count_towards_the_nesting_limit() {
        let is_typeset =
            |command: &str| typeset(&format!("{} x", command.repeat(200)), MathStyle::Inline).is_some();
        assert!(is_typeset("\\alpha"));
        for command in ["\\sqrt", "\\hat", "\\frac{a}", "\\mathbf"] {
            assert!(!is_typeset(command), "{command}");
        }
    }
}
