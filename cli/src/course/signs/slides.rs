//! Finds the speaker notes of reveal.js, which start with `Note:`. In any other text, that is an ordinary remark.

use super::Sign;
use crate::course::lesson_files::LessonFile;
use paxoscope::lesson::SourceInfo;
use paxoscope::lesson::public::markdown::{Markdown, regex};
use regex_lite::Regex;
use std::sync::LazyLock;

pub fn speaker_notes(file: &LessonFile) -> Vec<Sign> {
    static NOTE: LazyLock<Regex> = LazyLock::new(|| regex(r"(?im)^[ \t]*notes?:"));
    // Directly below a line of text, dashes underline a heading.
    static SEPARATOR: LazyLock<Regex> =
        LazyLock::new(|| regex(r"(?im)^(?:|notes?:.*|notes?:\n.+)\n(-{2,}) *$"));
    static HEADING: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^#+ "));
    static SECOND_SECTION: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^[^#\s].*\n+#+ "));
    let (front_matter, body) = SourceInfo::split(&file.source);
    let code = Markdown::new(&body).code();
    let separators: Vec<usize> = SEPARATOR
        .captures_iter(&body)
        .filter_map(|found| Some(found.get(1)?.start()))
        .filter(|&at| !code.contains(at))
        .collect();
    // Ordinary notes have horizontal rules too, so without another clue the remark must end one of several slides.
    let ends_slide = |at: usize| {
        let end = separators.iter().copied().find(|&separator| separator > at);
        let end = end.or((separators.len() > 1).then_some(body.len()));
        end.is_some_and(|end| !HEADING.is_match(&body[at..end]))
    };
    // One rule below an article with several sections, as before its references, does not make a deck.
    let is_article = matches!(separators[..], [rule] if SECOND_SECTION.is_match(&body[..rule]));
    let is_deck = calls_itself_slides(file, &front_matter);
    let message =
        "In a file of slides, `Note:` starts the speaker notes. Put them in a `notes` block or a comment.";
    let source = [&*front_matter, &body].concat();
    NOTE.find_iter(&body)
        .map(|found| found.start())
        .filter(|&at| !code.contains(at) && (is_deck || !is_article && ends_slide(at)))
        .map(|at| Sign::at(&source, front_matter.len() + at, message.to_owned()))
        .collect()
}

fn calls_itself_slides(file: &LessonFile, front_matter: &str) -> bool {
    static NAME: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)slide|folien|presentation|reveal"));
    static KEY: LazyLock<Regex> = LazyLock::new(|| {
        regex(
            r"(?im)^(?:marp|slide\w*|reveal\w*|\w*separator|transition|(?:type|layout|format): *.?(?:slide|reveal|presentation)\w*)\b",
        )
    });
    static MARKUP: LazyLock<Regex> = LazyLock::new(|| regex(r"<!-- *\.(?:slide|element)\b|data-markdown"));
    NAME.is_match(&file.path.replace("epresentation", ""))
        || KEY.is_match(front_matter)
        || MARKUP.is_match(&file.source)
}
