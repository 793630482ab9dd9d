//! Rewrites the template directives of Jekyll and mdBook as Markdown. Lines keep their numbers.

use super::diagnostic::{Diagnostic, Severity};
use super::generator::Generator;
use super::lesson_files::LessonFile;
use super::signs;
use paxoscope::lesson::code_ranges;

/// Replaces the directives that have a meaning here. Any other is a sign.
pub fn expand(file: &mut LessonFile, generator: &Generator, diagnostics: &mut Vec<Diagnostic>) {
    let source = &file.source;
    let code = code_ranges(&file.source);
    let mut text = String::new();
    let mut end = 0;
    let mut is_raw = false;
    let mut interpreted = Vec::new();
    for (at, _) in source.match_indices('{') {
        let Some(directive) = directive(&source[at..]).filter(|_| at >= end) else { continue };
        let inner = directive[2..].trim_matches(['{', '}', '%', '-', ' ']);
        let is_code = code.iter().any(|range| range.contains(&at));
        let replacement = match &directive[..2] {
            "{%" if ["raw", "endraw"].contains(&inner) => {
                interpreted.extend(is_raw.then_some(end..at));
                is_raw = inner == "raw";
                Some(String::new())
            }
            "{{" if inner.starts_with('#') && !is_raw => inner.starts_with("#title").then(String::new),
            _ if is_code || is_raw => continue,
            // This is Hugo's `{{% … %}}`.
            "{%" if source[..at].ends_with('{') => continue,
            "{%" => tag(inner),
            "{{" if ["site.", "page.", "'", "\""].iter().any(|prefix| inner.starts_with(prefix)) => {
                variable(inner, file, generator)
            }
            "{:" if let Some(id) = inner.strip_prefix('#').filter(|id| id.chars().all(is_in_id)) => {
                Some(format!("<a id=\"{id}\"></a>"))
            }
            "{:" if inner.starts_with(['.', '#']) || inner.contains("=\"") || inner.ends_with("toc") => {
                Some(String::new())
            }
            _ => continue,
        };
        let Some(replacement) = replacement else {
            if is_code {
                let message = format!(
                    "The directive {directive} is shown as text. Replace it with the text that it stands for."
                );
                diagnostics
                    .push(Diagnostic::new(Severity::Warning, &file.name, message).at_offset(source, at));
            }
            continue;
        };
        text.extend([&source[end..at], &replacement]);
        // The list item before `{:toc}` only marks the place of the table of contents.
        if inner == "toc" {
            let item_end = text.trim_end().len();
            text.replace_range(text[..item_end].rfind('\n').map_or(0, |at| at + 1)..item_end, "");
        }
        end = at + directive.len();
        interpreted.push(at..end);
    }
    text += &source[end..];
    file.signs.extend(signs::unknown_directives(source, &interpreted, generator.uses_liquid(&file.path)));
    file.set_source(text);
}

fn is_in_id(c: char) -> bool {
    c.is_alphanumeric() || "-_".contains(c)
}

/// Returns the directive that a text starts with.
fn directive(text: &str) -> Option<&str> {
    let (_, close) =
        [("{{", "}}"), ("{%", "%}"), ("{:", "}")].into_iter().find(|(open, _)| text.starts_with(open))?;
    Some(&text[..2 + text[2..].lines().next()?.find(close)? + close.len()])
}

/// Evaluates a Liquid tag.
fn tag(inner: &str) -> Option<String> {
    let (name, argument) = inner.split_once(' ').unwrap_or((inner, ""));
    let path = argument.trim().trim_start_matches('/').replace(' ', "%20");
    match name {
        _ if name.starts_with('#') => Some(String::new()),
        "link" => Some(format!("/{path}")),
        "post_url" => Some(format!("/_posts/{path}.md")),
        "highlight" | "endhighlight" => Some("```".to_owned()),
        _ => None,
    }
}

/// Evaluates a Liquid variable, or a path with filters that only prepend the site's address.
fn variable(inner: &str, file: &LessonFile, generator: &Generator) -> Option<String> {
    let mut pieces = inner.split('|').map(str::trim);
    let value = pieces.next().filter(|_| pieces.all(|filter| filter.ends_with("url")))?;
    match value {
        "site.baseurl" | "site.url" | "site.github.url" => Some(String::new()),
        "site.title" => generator.title.clone(),
        "site.description" => {
            generator.description.as_ref().map(|description| description.trim().replace('\n', " "))
        }
        _ if value.starts_with(['\'', '"']) => {
            Some(format!("/{}", value.trim_matches(['\'', '"']).trim_start_matches('/').replace(' ', "%20")))
        }
        _ => file.source_info.metadata.get(&value.strip_prefix("page.")?.replace('_', "-")).cloned(),
    }
}
