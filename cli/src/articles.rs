//! Renders a site's reading edition on all cores.

use anyhow::{Context, Result};
use app::article::{ArticleFile, Edition};
use paxoscope_site::Site;
use rayon::prelude::*;
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Font, FontData, FontKey, FontResolver, Options, Resolvers, Tree};

/// The width of a link preview, in pixels.
const PREVIEW_WIDTH: u16 = 1200;

pub fn with_articles(site: Site, edition: &Edition) -> Result<Site> {
    Ok(publish(site, edition)?.0)
}

/// Also draws the pictures of link previews, which only a public site needs.
pub fn with_articles_and_previews(site: Site, edition: &Edition) -> Result<Site> {
    let (site, files) = publish(site, edition)?;
    let draw = |(path, svg): &(String, String)| Ok((path.clone(), png(svg)?));
    let previews = files.par_iter().filter_map(|file| file.preview.as_ref());
    site.with_previews(previews.map(draw).collect::<Result<Vec<_>>>()?)
}

fn publish(site: Site, edition: &Edition) -> Result<(Site, Vec<ArticleFile>)> {
    let render =
        |slug: &&str| edition.articles(slug).with_context(|| format!("cannot write the article {slug}"));
    let lessons: Vec<_> = edition.slugs.par_iter().map(render).collect::<Result<_>>()?;
    let answers: Vec<_> = edition.questions.par_iter().map(|slug| edition.answers(slug)).collect();
    let files: Vec<ArticleFile> = lessons.into_iter().chain(answers).flatten().collect();
    let site =
        site.with_articles(&edition.home(), files.iter().map(|it| (it.path.clone(), it.html.clone())))?;
    Ok((site, files))
}

/// Draws all text in our own font, so that every machine gets the same picture.
struct Inter;

const REGULAR: FontKey = FontKey(0);
const BOLD: FontKey = FontKey(1);

impl FontResolver for Inter {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        Some(if font.weight() > 500 { BOLD } else { REGULAR })
    }

    fn select_fallback(&self, _: char, _: &Font, _: &[FontKey]) -> Option<FontKey> {
        None
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        let regular: &[u8] = include_bytes!("../../static/fonts/inter-regular.ttf");
        let bold: &[u8] = include_bytes!("../../static/fonts/inter-bold.ttf");
        Some(FontData::new(if key == BOLD { bold } else { regular }, 0))
    }
}

fn png(svg: &str) -> Result<Vec<u8>> {
    let tree = Tree::from_str(svg, &Options::default(), &Resolvers { font: &Inter, ..Resolvers::default() })?;
    let scale = f32::from(PREVIEW_WIDTH) / tree.size().width();
    let size = tree.size().to_int_size().scale_by(scale).context("the picture is empty")?;
    let mut pixels = Pixmap::new(size.width(), size.height()).context("the picture is empty")?;
    resvg::render(&tree, Transform::from_scale(scale, scale), &mut pixels.as_mut());
    Ok(pixels.encode_png()?)
}
