//! Adds the reading edition to a site: the articles, and the text that `index.html` shows while it loads.

use crate::{CONTENT_SECURITY_POLICY, INDEX, Site, attribute, is_article};
use anyhow::{Context, Result};

/// The start of the line of `index.html` that holds the home page's text.
pub(super) const PLACEHOLDER: &str = r#"<div class="reading placeholder" role="main">"#;

/// The line of `index.html` that tells the page about the reading edition.
pub(super) const TAG: &str = "<meta name=\"articles\" />\n";

impl Site {
    /// Replaces the reading edition with one from `app::article::Edition`. Each article is a path and a document.
    pub fn with_articles(
        self,
        home: &str,
        articles: impl IntoIterator<Item = (String, String)>,
    ) -> Result<Self> {
        let mut site = self.without_offline_cache()?.without_articles()?;
        let index = site.text(INDEX)?.to_owned();
        let linked = |rel| {
            let line = index.lines().find(|line| attribute(line, "rel") == Some(rel));
            let file = line
                .and_then(|line| attribute(line, "href"))
                .with_context(|| format!("the page has no {rel}"))?;
            anyhow::Ok(format!(r#"<link rel="{rel}" href="../{file}">"#))
        };
        let policy =
            format!(r#"<meta http-equiv="Content-Security-Policy" content="{CONTENT_SECURITY_POLICY}">"#);
        let head = [&policy, &linked("stylesheet")?, &linked("icon")?, "</head>"].concat();
        for (path, html) in articles {
            site.insert(&path, html.replacen("</head>", &head, 1));
        }
        let index = index.replacen("</head>", &[TAG, "</head>"].concat(), 1);
        site.insert(INDEX, index.replacen(PLACEHOLDER, &[PLACEHOLDER, &home.replace('\n', " ")].concat(), 1));
        site.with_offline_cache()
    }

    /// Adds the pictures of the articles' link previews, by path.
    pub fn with_previews(self, pictures: Vec<(String, Vec<u8>)>) -> Result<Self> {
        let mut site = self.without_offline_cache()?;
        site.0.extend(pictures);
        site.with_offline_cache()
    }

    /// Removes the reading edition. The offline cache is then out of date.
    pub fn without_articles(mut self) -> Result<Self> {
        self.0.retain(|name, _| !is_article(name));
        let empty = format!("    {PLACEHOLDER}</div>\n");
        let index = self.text(INDEX)?.replacen(TAG, "", 1);
        let lines = index.split_inclusive('\n');
        self.insert(
            INDEX,
            lines.map(|line| if line.contains(PLACEHOLDER) { &empty } else { line }).collect::<String>(),
        );
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn withdrawn_article_is_removed_and_none_is_kept_offline() -> Result<()> {
        let index =
            format!("<link rel=\"stylesheet\" href=\"a.css\">\n{}", include_str!("../../../../index.html"));
        let mut site = Site::from_iter([(INDEX, index.as_bytes())]);
        let folder = tempfile::tempdir()?;
        for name in ["exam", "week"] {
            site = site.with_articles(
                &format!("<p>{name}</p>"),
                [(format!("read/{name}.html"), "</head>".to_owned())],
            )?;
            site.write(folder.path())?;
        }
        let site = Site::read(folder.path())?;
        assert_eq!(site.0.keys().collect::<Vec<_>>(), [INDEX, "offline.js", "read/week.html"]);
        assert!(
            site.text("read/week.html")?.contains("href=\"../a.css\"")
                && !site.text(INDEX)?.contains("<p>exam")
        );
        assert!(!site.text("offline.js")?.contains("week.html\":"));
        Ok(())
    }
}
