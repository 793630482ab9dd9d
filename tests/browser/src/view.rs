//! Viewport size, media emulation, screenshots and printing.

use anyhow::{Context, Result, bail};
use fantoccini::wd::PrintConfiguration;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use serde_json::{Value, json};

use crate::{Browser, Session};

/// The Firefox preferences that override the system's settings.
const FIREFOX_SCHEME: &str = "layout.css.prefers-color-scheme.content-override";
const FIREFOX_MOTION: &str = "ui.prefersReducedMotion";

/// The size of the part of the window that shows the page, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewport {
    /// The width in CSS pixels.
    pub width: u32,
    /// The height in CSS pixels.
    pub height: u32,
}

impl Viewport {
    /// Whether this is a phone's viewport, whose scroll bars take no space.
    fn is_phone(self) -> bool {
        self.width < 600
    }
}

/// The user's preferred colour scheme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

impl Scheme {
    /// The scheme's name in CSS.
    pub fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

impl Session {
    /// Sets the viewport's size for the next page. Use [`Self::resize`] for a page that is open.
    pub async fn set_viewport(&self, viewport: Viewport) -> Result<()> {
        let Viewport { width, height } = viewport;
        match self.browser {
            Browser::Chromium => {
                let metrics = json!({
                    "width": width, "height": height, "deviceScaleFactor": 1, "mobile": viewport.is_phone(),
                });
                self.devtools("Emulation.setDeviceMetricsOverride", metrics).await?;
            }
            Browser::Firefox | Browser::WebKit => {
                if self.browser == Browser::Firefox {
                    // A Firefox window cannot be as narrow as a phone, but the page inside it can.
                    let narrow = if viewport.is_phone() { format!("{width}px") } else { String::new() };
                    let script = "window.gBrowser.selectedBrowser.style.maxWidth = arguments[0]";
                    self.execute_privileged(script, vec![json!(narrow)]).await?;
                }
                // The size of the window's frame is unknown, so measure and correct. Some windows resize with a delay.
                let mut outer = (width, height);
                for _ in 0..8 {
                    self.client.set_window_size(outer.0, outer.1).await?;
                    self.settle().await?;
                    let inner = self.inner_size().await?;
                    if inner == (width, height) {
                        break;
                    }
                    outer = (
                        (outer.0 + width).saturating_sub(inner.0),
                        (outer.1 + height).saturating_sub(inner.1),
                    );
                }
            }
        }
        Ok(())
    }

    /// Resizes the viewport to exactly this size, and waits until the page is drawn again.
    pub async fn resize(&self, viewport: Viewport) -> Result<()> {
        let Viewport { width, height } = viewport;
        self.set_viewport(viewport).await?;
        self.settle().await?;
        match self.inner_size().await? {
            size if size == (width, height) => Ok(()),
            // This is WebKit's minimum window width, at which the page already uses its phone layout.
            (447, high) if self.browser == Browser::WebKit && viewport.is_phone() && high == height => Ok(()),
            size => bail!("the viewport is {size:?} and not {width}×{height}"),
        }
    }

    async fn inner_size(&self) -> Result<(u32, u32)> {
        let size = self.evaluate("[innerWidth, innerHeight]").await?;
        let pixels = |index: usize| size[index].as_u64().and_then(|number| u32::try_from(number).ok());
        pixels(0).zip(pixels(1)).context("the window has no size")
    }

    /// Emulates a system preference for this colour scheme.
    pub async fn prefer_scheme(&self, scheme: Scheme) -> Result<()> {
        match self.browser {
            Browser::Chromium => self.emulate_media("prefers-color-scheme", scheme.name()).await,
            Browser::Firefox => {
                let number = match scheme {
                    Scheme::Dark => 0,
                    Scheme::Light => 1,
                };
                self.firefox_preference(FIREFOX_SCHEME, number).await
            }
            Browser::WebKit => bail!("WebKit cannot emulate a colour scheme"),
        }
    }

    /// Emulates a system preference for reduced motion.
    pub async fn prefer_reduced_motion(&self) -> Result<()> {
        match self.browser {
            Browser::Chromium => self.emulate_media("prefers-reduced-motion", "reduce").await,
            Browser::Firefox => self.firefox_preference(FIREFOX_MOTION, 1).await,
            Browser::WebKit => {
                self.media.lock().await.push(("prefers-reduced-motion".to_owned(), "reduce".to_owned()));
                self.emulate_motion_in_webkit().await
            }
        }
    }

    /// `WebKit`'s driver has no emulation, so this answers the open page's scripts. Its style sheets see no preference.
    pub(crate) async fn emulate_motion_in_webkit(&self) -> Result<()> {
        const SCRIPT: &str = "void (real => window.matchMedia = query =>
            real(query.includes('reduced-motion') ? 'all' : query))(matchMedia)";
        if self.browser == Browser::WebKit && !self.media.lock().await.is_empty() {
            self.evaluate(SCRIPT).await?;
        }
        Ok(())
    }

    /// Emulates forced colours, as in the high contrast mode of Windows. Chromium only.
    pub async fn force_colours(&self) -> Result<()> {
        self.emulate_media("forced-colors", "active").await
    }

    /// Emulates a system preference for more contrast. Chromium only.
    pub async fn prefer_more_contrast(&self) -> Result<()> {
        self.emulate_media("prefers-contrast", "more").await
    }

    /// Emulates a media feature. The `DevTools` command replaces all earlier settings, so every feature is sent each
    /// time.
    async fn emulate_media(&self, feature: &str, value: &str) -> Result<()> {
        let mut features = self.media.lock().await;
        features.retain(|(name, _)| name != feature);
        features.push((feature.to_owned(), value.to_owned()));
        let list: Vec<Value> =
            features.iter().map(|(name, value)| json!({ "name": name, "value": value })).collect();
        self.devtools("Emulation.setEmulatedMedia", json!({ "features": list })).await?;
        Ok(())
    }

    async fn firefox_preference(&self, name: &str, number: i32) -> Result<()> {
        let script = "Services.prefs.setIntPref(arguments[0], arguments[1])";
        let set = self.execute_privileged(script, vec![json!(name), json!(number)]).await;
        set.with_context(|| format!("cannot set {name}"))?;
        Ok(())
    }

    /// Undoes [`Self::prefer_scheme`] and [`Self::prefer_reduced_motion`] in Firefox. Chromium discards these settings
    /// with the tab.
    pub(crate) async fn reset_firefox_preferences(&self) -> Result<()> {
        let script = "for (const name of arguments) Services.prefs.clearUserPref(name)";
        self.execute_privileged(script, vec![json!(FIREFOX_SCHEME), json!(FIREFOX_MOTION)]).await.map(drop)
    }

    /// Prints the open lesson to PDF and returns the number of pages.
    pub async fn print_lesson(&self) -> Result<usize> {
        // Browsers print only what is already rendered or renders immediately, so notify the page first, as its print
        // shortcut does.
        self.evaluate("void dispatchEvent(new Event('beforeprint'))").await?;
        self.wait_for(".paper").await?;
        let pdf =
            self.client.print(PrintConfiguration::default()).await.context("the page can't be printed")?;
        Ok(count_pages(&pdf))
    }

    /// Takes a PNG screenshot of the viewport.
    pub async fn screenshot(&self) -> Result<Vec<u8>> {
        self.settle().await?;
        Ok(self.client.screenshot().await?)
    }
}

/// Counts the pages of a PDF file. Chromium writes the page objects as plain text, and Firefox compresses them.
fn count_pages(pdf: &[u8]) -> usize {
    let pages = |text: &[u8]| {
        let text = String::from_utf8_lossy(text);
        text.split("/Type /Page").skip(1).filter(|rest| !rest.starts_with('s')).count()
    };
    let starts = pdf.windows(7).enumerate().filter(|(_, word)| *word == b"stream\n");
    let streams = starts.filter_map(|(at, _)| decompress_to_vec_zlib(&pdf[at + 7..]).ok());
    pages(pdf) + streams.map(|text| pages(&text)).sum::<usize>()
}
