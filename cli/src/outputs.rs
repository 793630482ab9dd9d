//! Refuses output files whose writing would destroy something. Commands ask before they start, because they may run for long.

use crate::course::SETTINGS_FILE;
use crate::files::{self, has_extension};
use anyhow::{Result, ensure};
use paxoscope::lesson::is_lesson;
use std::path::Path;

/// The files of a course that no command writes. Runs and our own SVG pictures are exported into a course.
const SOURCE_EXTENSIONS: [&str; 12] =
    ["md", "markdown", "rhai", "toml", "yml", "yaml", "png", "jpg", "jpeg", "gif", "webp", "avif"];

/// Every SVG picture that we export has this font.
const OUR_FONT: &str = "paxo-sans";

/// A file that a command is asked to write.
#[derive(Clone, Copy)]
pub enum Output<'a> {
    /// A picture, trace or the like. It replaces an earlier one.
    Generated(&'a Path),
    /// A file that people edit. It is written with [`files::write_with_backup`].
    Editable(&'a Path),
}

impl Output<'_> {
    fn path(&self) -> &Path {
        let (Output::Generated(path) | Output::Editable(path)) = self;
        path
    }
}

/// Checks a command's outputs against its inputs and each other. A folder among the inputs may be a course.
pub fn check(outputs: &[Output<'_>], inputs: &[&Path]) -> Result<()> {
    for (index, output) in outputs.iter().enumerate() {
        let file = output.path();
        let name = file.display();
        ensure!(
            !outputs[..index].iter().any(|other| files::is_same(file, other.path())),
            "{name} is used for two outputs"
        );
        if file == "-" || !file.is_file() {
            continue;
        }
        ensure!(
            !inputs.iter().any(|input| files::is_same(file, input)),
            "replacing the input {name} would lose data; choose another file"
        );
        ensure!(!is_course_source(file, inputs), "{name} is a source of a course; choose another file");
        ensure!(
            matches!(output, Output::Editable(_)) || !is_authored(file),
            "{name} is a lesson, a lecture or a program; choose another file"
        );
    }
    Ok(())
}

fn is_course_source(file: &Path, inputs: &[&Path]) -> bool {
    let is_course = |folder: &Path| {
        folder.join(SETTINGS_FILE).is_file() || inputs.iter().any(|input| files::resolved(input) == folder)
    };
    let is_in_course = |file: &Path| file.ancestors().skip(1).any(is_course);
    // Either end of a symbolic link may be in the course.
    let folder = files::resolved(&file.with_file_name("."));
    let is_drawing = has_extension(file, "svg") && !files::read(file).is_ok_and(|svg| svg.contains(OUR_FONT));
    (is_drawing || SOURCE_EXTENSIONS.iter().any(|extension| has_extension(file, extension)))
        && (is_in_course(&files::resolved(file)) || folder.ancestors().any(is_course))
}

/// Whether a file is somebody's own work. Markdown may also be an earlier Mermaid diagram.
fn is_authored(file: &Path) -> bool {
    let is_markdown = has_extension(file, "md") || has_extension(file, "markdown");
    let is_text = |text: String| !text.trim().is_empty() && is_lesson(&text);
    has_extension(file, "rhai") || is_markdown && files::read(file).map_or(true, is_text)
}
