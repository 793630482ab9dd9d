//! Recognizes the site generators whose rules we do not read. Their users may rely on those rules to keep files private.

use crate::course::diagnostic::{Diagnostic, Severity};
use crate::course::lesson_files::LessonFile;
use std::collections::BTreeSet;
use std::path::Path;

/// The starts of names that a folder must all have.
type Names = &'static [&'static str];

/// Each generator, with its signs. Any one of them is enough.
const SIGNS: &[(&str, &[Names])] = &[
    ("MkDocs", &[&["mkdocs.y"]]),
    ("Zensical", &[&["zensical.toml"]]),
    (
        "Hugo",
        &[
            &["hugo.toml"],
            &["hugo.y"],
            &["hugo.json"],
            &[".hugo_build.lock"],
            &["archetypes/"],
            &["config/", "content/"],
        ],
    ),
    (
        "Hugo or Zola",
        &[
            &["config.toml", "content/"],
            &["config.y", "content/"],
            &["config.json", "content/"],
            &["zola.toml"],
        ],
    ),
    ("Quarto", &[&["_quarto.y"], &[".quartoignore"]]),
    ("Quartz", &[&["quartz.config."]]),
    ("Docusaurus", &[&["docusaurus.config."]]),
    ("Jupyter Book", &[&["_toc.yml"], &["myst.yml"]]),
    ("Sphinx", &[&["conf.py"]]),
    ("bookdown or R Markdown", &[&["_bookdown.y"], &["_site.yml"]]),
    ("Eleventy", &[&[".eleventy"], &["eleventy.config."]]),
    ("VitePress", &[&[".vitepress/"]]),
    ("VuePress", &[&[".vuepress/"]]),
    ("Astro", &[&["astro.config."]]),
    ("Gatsby", &[&["gatsby-config."]]),
    ("Pelican", &[&["pelicanconf.py"]]),
    ("Hexo", &[&["_config.yml", "scaffolds/"], &["_config.yml", "source/", "package.json"]]),
    ("GitBook", &[&[".gitbook.y"], &["book.json"], &[".bookignore"]]),
    ("Docsify", &[&["_sidebar.md"]]),
    ("Logseq", &[&["logseq/"]]),
    ("Dendron", &[&["dendron.yml"]]),
    ("Next.js or Nuxt", &[&["next.config."], &["nuxt.config."]]),
    ("DocFX or Retype", &[&["docfx.json"], &["retype.y"]]),
    ("reveal-md or Marp", &[&["reveal-md.json"], &["reveal.json"], &[".marprc"], &["marp.config."]]),
];

/// We read these only within the course folder.
const SIGNS_OUTSIDE: &[(&str, &[Names])] =
    &[("Jekyll", &[&["_config.y"], &["_config.toml"]]), ("mdBook", &[&["book.toml"]])];

/// A course folder may be a part of a site, as deep as Astro's `src/content/docs`.
const PARENTS_MAX: usize = 3;

/// The configuration of such a generator.
#[derive(Clone)]
pub struct Configuration {
    tool: &'static str,
    file: String,
    /// The folder that it applies to. It is empty or ends with a slash.
    folder: String,
}

impl Configuration {
    pub fn governs(&self, path: &str) -> bool {
        path.starts_with(&self.folder)
    }

    pub fn diagnostic(&self) -> Diagnostic {
        let message =
            format!("This suggests a site made with {}, whose rules Paxoscope does not read.", self.tool);
        Diagnostic::new(Severity::Error, &self.file, message).at(1, 1)
    }
}

/// Finds the configurations in the folders of a course's lessons, and in those around it.
pub fn configurations(course: &Path, files: &[LessonFile]) -> Vec<Configuration> {
    let subfolders =
        files.iter().flat_map(|file| file.path.match_indices('/').map(|(at, _)| &file.path[..=at]));
    let folders: BTreeSet<&str> = subfolders.chain([""]).collect();
    let within = folders.into_iter().filter_map(|folder| {
        Some(Configuration { folder: folder.to_owned(), ..configuration(&course.join(folder), SIGNS)? })
    });
    let real = course.canonicalize().unwrap_or_default();
    let below_repository =
        real.ancestors().take(PARENTS_MAX).take_while(|folder| !folder.join(".git").exists());
    let signs = [SIGNS, SIGNS_OUTSIDE].concat();
    within.chain(below_repository.filter_map(|folder| configuration(folder.parent()?, &signs))).collect()
}

fn configuration(folder: &Path, signs: &[(&'static str, &[Names])]) -> Option<Configuration> {
    let name = |entry: std::fs::DirEntry| {
        let slash = if entry.path().is_dir() { "/" } else { "" };
        format!("{}{slash}", entry.file_name().display())
    };
    let names: Vec<String> = folder.read_dir().ok()?.flatten().map(name).collect();
    let find = |start: &str| names.iter().find(|name| name.starts_with(start));
    let evidence = |sign: &Names| sign.iter().copied().map(find).collect::<Option<Vec<_>>>();
    let (tool, files) =
        signs.iter().find_map(|(tool, signs)| Some((tool, signs.iter().find_map(evidence)?)))?;
    Some(Configuration { tool, file: folder.join(files[0]).display().to_string(), folder: String::new() })
}
