//! Recognizes the site generators whose rules we do not read. Their users may rely on those rules to keep files private.

use crate::course::diagnostic::{Diagnostic, Severity};
use std::path::Path;

/// The starts of names that a folder must all have.
type Sign = &'static [&'static str];

/// Each generator, with its signs. Any one of them is enough.
const SIGNS: &[(&str, &[Sign])] = &[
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
];

/// We read these only within the course folder.
const SIGNS_OUTSIDE: &[(&str, &[Sign])] =
    &[("Jekyll", &[&["_config.y"], &["_config.toml"]]), ("mdBook", &[&["book.toml"]])];

/// A course folder may be a part of a site, as deep as Astro's `src/content/docs`.
const PARENTS_MAX: usize = 3;

/// Warns about the generators in some folders of a course, and in those around it.
pub fn warnings(course: &Path, folders: &[&str]) -> Vec<Diagnostic> {
    let within = folders.iter().filter_map(|folder| warning(&course.join(folder), SIGNS));
    let real = course.canonicalize().unwrap_or_default();
    let below_repository =
        real.ancestors().take(PARENTS_MAX).take_while(|folder| !folder.join(".git").exists());
    let signs = [SIGNS, SIGNS_OUTSIDE].concat();
    within.chain(below_repository.filter_map(|folder| warning(folder.parent()?, &signs))).collect()
}

fn warning(folder: &Path, signs: &[(&str, &[Sign])]) -> Option<Diagnostic> {
    let name = |entry: std::fs::DirEntry| {
        let slash = if entry.path().is_dir() { "/" } else { "" };
        format!("{}{slash}", entry.file_name().display())
    };
    let names: Vec<String> = folder.read_dir().ok()?.flatten().map(name).collect();
    let find = |start: &str| names.iter().find(|name| name.starts_with(start));
    let evidence = |sign: &Sign| sign.iter().copied().map(find).collect::<Option<Vec<_>>>();
    let (tool, files) =
        signs.iter().find_map(|(tool, signs)| Some((tool, signs.iter().find_map(evidence)?)))?;
    let message = format!(
        "This suggests a site made with {tool}. Paxoscope does not read these rules, and may publish files that they keep \
         private. Check the list from `dist --dry-run`, and start each private name with _."
    );
    Some(Diagnostic::new(Severity::Warning, &folder.join(files[0]).display().to_string(), message))
}
