//! Makes a served page reload itself when the server gets a new build.

use super::{INDEX, Site, digest};
use anyhow::Result;

const SCRIPT: &str = include_str!("../../../static/reload.js");

impl Site {
    /// Adds a script that polls the server for the build's digest, and reloads the page when it changes.
    pub fn with_live_reload(mut self) -> Result<Self> {
        let build = digest(self.digests().to_string().as_bytes());
        let tag = format!("<script type=\"module\" src=\"reload.js?build={build}\"></script>\n</head>");
        let index = self.text(INDEX)?.replacen("</head>", &tag, 1);
        self.insert(INDEX, index);
        self.insert("reload.js", SCRIPT);
        self.insert("build.txt", build);
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn page_names_its_own_build_and_any_change_gives_another() -> Result<()> {
        let site =
            |css: &[u8]| Site::from_iter([(INDEX, &b"</head>"[..]), ("a.css", css)]).with_live_reload();
        let (old, new) = (site(b"old")?, site(b"new")?);
        assert!(old.text(INDEX)?.contains(&format!("reload.js?build={}\"", old.text("build.txt")?)));
        assert_ne!(old.text("build.txt")?, new.text("build.txt")?);
        Ok(())
    }
}
