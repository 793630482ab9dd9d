//! Finds a run that was pasted into a Markdown code block, as in a chat or a bug report.

use anyhow::{Result, bail};
use paxoscope::lesson::SourceInfo;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use tools::read_run;

/// Returns the run file, trace or link in the code blocks of a text that has no script of its own.
pub fn fenced_run(text: &str) -> Result<Option<String>> {
    if text.trim_start().starts_with('{') {
        return Ok(None);
    }
    let (_, body) = SourceInfo::split(text);
    let has_script = !SourceInfo::read(&body).is_note;
    if has_script {
        return Ok(None);
    }
    let mut runs = Vec::new();
    let mut problem = None;
    for block in code_blocks(&body) {
        match read_run(&block) {
            Ok(_) => runs.push(block),
            // It may be a damaged run, which must not become an empty one.
            Err(error) if block.trim_start().starts_with('{') || block.contains("#/run/") => {
                problem.get_or_insert(error.words());
            }
            Err(_) => {}
        }
    }
    match (runs.len(), problem) {
        (0, Some(problem)) => bail!("{problem}"),
        (0 | 1, _) => Ok(runs.pop()),
        (count, _) => bail!("its code blocks hold {count} runs; copy one into a file of its own"),
    }
}

fn code_blocks(markdown: &str) -> Vec<String> {
    let mut blocks = Vec::new();
    let mut open: Option<String> = None;
    for event in Parser::new(markdown) {
        match event {
            Event::Start(Tag::CodeBlock(_)) => open = Some(String::new()),
            Event::Text(text) if let Some(block) = &mut open => block.push_str(&text),
            Event::End(TagEnd::CodeBlock) => blocks.extend(open.take()),
            _ => {}
        }
    }
    blocks
}
