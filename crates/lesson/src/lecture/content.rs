//! Parses an item's own text and questions, as those of a lesson.

use super::{OwnQuestion, SourceLine};
use crate::parsing::structure::{BlockKind, Fence, outline};
use crate::{Catalogue, Item, LessonError};

impl Catalogue {
    /// Parses a piece of a lecture. `slug` is the lecture's name in its course, by which its pictures are found.
    pub fn parse_text(mut self, slug: &str, text: &str, line: SourceLine) -> Result<Vec<Item>, LessonError> {
        if outline(text, 1)
            .iter()
            .any(|block| matches!(block.kind, BlockKind::Fence(Fence::Run | Fence::Task)))
        {
            return Err(line.error("lecture-script", &[]));
        }
        self.keeps_unknown_pictures = true;
        let lesson =
            self.parse(slug, &format!("## …\n\n{text}")).map_err(|error| line.report(error.message))?;
        Ok(lesson.parts.into_iter().flat_map(|part| part.items).collect())
    }

    /// Parses a question and its conclusion. Unlike a lesson's, it needs no explanation and may have empty answers.
    pub fn parse_question(self, slug: &str, written: &OwnQuestion) -> Result<Vec<Item>, LessonError> {
        let mut question = written.clone();
        question.choices.retain(|choice| !choice.text.is_empty());
        let right = question.choices.iter().filter(|choice| choice.is_right).count();
        if question.text.is_empty() || question.choices.len() < 2 || right != 1 {
            return Err(question.line.error("lecture-unfinished-question", &[]));
        }
        // No run decides this question, so braces at the end of an answer are text and not facts.
        for text in question.choices.iter_mut().flat_map(|choice| [&mut choice.text, &mut choice.consequence])
        {
            if let Some(start) = text.strip_suffix('}') {
                *text = format!("{start}&#125;");
            }
        }
        if written.explanation.is_empty() {
            question.explanation.push('…');
        }
        let mut items = self.parse_text(slug, &question.to_string(), question.line)?;
        if let Some(Item::Ask(parsed)) = items.first_mut().filter(|_| written.explanation.is_empty()) {
            parsed.explanation.clear();
        }
        Ok(items)
    }
}
