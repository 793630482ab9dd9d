//! Renders a site's reading edition on all cores.

use anyhow::{Context, Result};
use paxoscope::article::Edition;
use paxoscope_site::Site;
use rayon::prelude::*;

pub fn with_articles(site: Site, edition: &Edition) -> Result<Site> {
    let render =
        |slug: &&str| edition.articles(slug).with_context(|| format!("cannot write the article {slug}"));
    let files: Vec<_> = edition.slugs.par_iter().map(render).collect::<Result<_>>()?;
    site.with_articles(&edition.home(), files.into_iter().flatten().map(|file| (file.path, file.html)))
}
