//! Escapes text for plain `pdflatex`.

use unicode_normalization::UnicodeNormalization;

/// Converts text to LaTeX. The output is ASCII, except for letters that `pdflatex` supports.
///
/// Subscripts and superscripts use math mode (`A₂` becomes `A$_{2}$`), as do arrows, comparisons and Greek letters.
/// Accented letters are kept, or composed from a base letter and an accent. Any other character becomes its code point
/// in brackets, such as `[U+4E2D]`, so that nothing is lost and the document compiles.
pub fn latex(text: &str) -> String {
    let mut output = String::with_capacity(text.len());
    let mut rest = text.nfc().peekable();
    while let Some(c) = rest.next() {
        let Some((mark, first)) = script_digit(c) else {
            output += &escape_char(c);
            continue;
        };
        let mut digits = String::from(first);
        while let Some((_, digit)) =
            rest.peek().copied().and_then(script_digit).filter(|(other, _)| *other == mark)
        {
            digits.push(digit);
            rest.next();
        }
        output.extend(["$", mark, "{", &digits, "}$"]);
    }
    output
}

/// Returns the LaTeX operator (`_` or `^`) and the ASCII digit for a subscript or superscript digit.
fn script_digit(c: char) -> Option<(&'static str, char)> {
    const RAISED: &str = "⁰¹²³⁴⁵⁶⁷⁸⁹";
    let raised = RAISED.chars().position(|other| other == c).and_then(|digit| u32::try_from(digit).ok());
    let lowered = u32::from(c).checked_sub(0x2080).filter(|&value| value < 10);
    let mark = if raised.is_some() { "^" } else { "_" };
    Some((mark, char::from_digit(raised.or(lowered)?, 10)?))
}

/// Non-ASCII characters that every LaTeX installation can typeset with its default fonts.
const SUPPORTED: &str = "ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝßàáâãäåæçèéêëìíîïñòóôõöøùúûüýÿ\
                     ĀāĂăĆćČčĎďĚěĒēĞğĪīŁłŃńŇňŌōŐőŒœŘřŚśŞşŠšŤťŪūŮůŰűŸŹźŻżŽž¡¿";

fn escape_char(c: char) -> String {
    let name = match c {
        // These use math mode because some text fonts lack them.
        '\\' => "$\\backslash$",
        '{' => "$\\{$",
        '}' => "$\\}$",
        '<' => "$<$",
        '>' => "$>$",
        '|' => "$|$",
        '$' => "\\$",
        '&' => "\\&",
        '#' => "\\#",
        '%' => "\\%",
        '_' => "\\_",
        '^' => "\\textasciicircum{}",
        '~' => "\\textasciitilde{}",
        '"' => "{\\char34}",
        // The braces prevent ligatures, which some fonts form from two of these characters.
        '-' => "-{}",
        '\'' | '’' => "'{}",
        '`' | '‘' => "`{}",
        '“' => "``{}",
        '”' => "''{}",
        ',' => ",{}",
        '–' => "\\textendash{}",
        '—' => "\\textemdash{}",
        '…' => "\\ldots{}",
        '·' => "$\\cdot$",
        '×' => "$\\times$",
        '≤' => "$\\leq$",
        '≥' => "$\\geq$",
        '≠' => "$\\neq$",
        '→' => "$\\rightarrow$",
        '←' => "$\\leftarrow$",
        '⟨' => "$\\langle$",
        '⟩' => "$\\rangle$",
        '∞' => "$\\infty$",
        '∅' => "$\\emptyset$",
        '∈' => "$\\in$",
        '∉' => "$\\notin$",
        '∪' => "$\\cup$",
        '∩' => "$\\cap$",
        '⊆' => "$\\subseteq$",
        '∧' => "$\\wedge$",
        '∨' => "$\\vee$",
        '¬' => "$\\neg$",
        '∀' => "$\\forall$",
        '∃' => "$\\exists$",
        '±' => "$\\pm$",
        '≈' => "$\\approx$",
        '⊤' => "$\\top$",
        '↔' => "$\\leftrightarrow$",
        '⇒' => "$\\Rightarrow$",
        'µ' => "$\\mu$",
        '✓' => "$\\surd$",
        '−' => "$-$",
        '′' => "$'$",
        '„' => ",{},{}",
        'ı' => "\\i{}",
        '⊥' => "$\\bot$",
        '\t' | '\n' | '\r' | '\u{a0}' => " ",
        ' '..='~' => return c.to_string(),
        c if SUPPORTED.contains(c) => return c.to_string(),
        c => return greek(c).or_else(|| accented(c)).unwrap_or_else(|| format!("[U+{:04X}]", u32::from(c))),
    };
    name.to_owned()
}

fn greek(c: char) -> Option<String> {
    // Listed in Unicode order. LaTeX has no commands for Greek letters that look Latin.
    const SMALL: &str = "alpha beta gamma delta varepsilon zeta eta theta iota kappa lambda mu nu xi o pi rho \
                         varsigma sigma tau upsilon varphi chi psi omega";
    const CAPITAL: &str =
        "A B Gamma Delta E Z H Theta I K Lambda M N Xi O Pi P Sigma Sigma T Upsilon Phi X Psi Omega";
    let name = ('α'..='ω')
        .zip(SMALL.split(' '))
        .chain(('Α'..='Ω').zip(CAPITAL.split(' ')))
        .find(|(letter, _)| *letter == c)?
        .1;
    Some(if name.len() == 1 { name.to_owned() } else { format!("$\\{name}$") })
}

/// Composes a letter from its base and its accents.
fn accented(c: char) -> Option<String> {
    let mut parts = c.nfd();
    let base = parts.next()?;
    if let Some(base) = greek(base) {
        // Text accents do not work in math mode.
        return parts
            .try_fold(base.replace('$', ""), |base, mark| match mark {
                '\u{301}' => Some(format!("\\acute{{{base}}}")),
                '\u{308}' => Some(format!("\\ddot{{{base}}}")),
                _ => None,
            })
            .map(|letter| format!("${letter}$"));
    }
    let mark = parts.next().filter(|_| base.is_ascii_alphabetic() && parts.next().is_none())?;
    let accent = match mark {
        '\u{300}' => "`",
        '\u{301}' => "'",
        '\u{302}' => "^",
        '\u{303}' => "~",
        '\u{304}' => "=",
        '\u{306}' => "u",
        '\u{307}' => ".",
        '\u{308}' => "\"",
        '\u{30a}' => "r",
        '\u{30b}' => "H",
        '\u{30c}' => "v",
        '\u{323}' => "d",
        '\u{326}' => "textcommabelow",
        '\u{327}' => "c",
        // The default font encoding has no ogonek, so it is a mirrored cedilla.
        '\u{328}' => return Some(format!("{base}\\llap{{\\reflectbox{{\\char24}}}}")),
        _ => return None,
    };
    Some(format!("\\{accent}{{{base}}}"))
}

#[cfg(test)]
mod tests {
    use super::latex;

    #[test]
    fn special_characters_are_escaped() {
        for (text, expected) in [
            ("A₂", "A$_{2}$"),
            ("⟨σ²¹₂⟩", "$\\langle$$\\sigma$$^{21}$$_{2}$$\\rangle$"),
            ("A₁₀ ≤ 3", "A$_{10}$ $\\leq$ 3"),
            ("50% of {a_b}", "50\\% of $\\{$a\\_b$\\}$"),
            ("\\end{x}", "$\\backslash$end$\\{$x$\\}$"),
            ("Zoë Zoe\u{308}", "Zoë Zoë"),
            ("ΔΩθάΑ", r"$\Delta$$\Omega$$\theta$$\acute{\alpha}$A"),
            ("İșę", r"\.{I}\textcommabelow{s}e\llap{\reflectbox{\char24}}"),
            ("中\u{7}", "[U+4E2D][U+0007]"),
        ] {
            assert_eq!(latex(text), expected);
        }
    }
}
