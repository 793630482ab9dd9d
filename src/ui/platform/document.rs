//! The document's root element, and the user's system preferences.

use super::window;
use app::Theme;
use lesson::Catalogue;
use text::{current_language, direction};

thread_local! {
    static CATALOGUE: Catalogue = {
        let block = super::dom::find("script#course");
        let json = block.and_then(|block| block.text_content()).unwrap_or_default();
        serde_json::from_str(&json).map_or_default(Catalogue::new)
    };
}

/// Whether the site has a reading edition. The single file and a page built with Trunk have none.
pub fn has_articles() -> bool {
    super::dom::find("meta[name=articles]").is_some()
}

/// The site's lessons, including any course that `paxoscope dist --course` wrote into the document.
pub fn site_catalogue() -> Catalogue {
    CATALOGUE.with(|catalogue| *catalogue)
}

/// Sets the theme, the title and the language of the document.
pub fn update_document(theme: Theme, title: &str) {
    let Some(document) = window().document() else { return };
    document.set_title(title);
    if let Some(root) = document.document_element() {
        let direction = direction();
        let attributes = [("data-theme", theme.key()), ("lang", current_language()), ("dir", &direction)];
        for (name, value) in attributes {
            let _ = root.set_attribute(name, value);
        }
    }
}

/// Sets or removes an attribute of the root element.
pub fn set_root_attr(name: &str, value: Option<&str>) {
    let root = window().document().and_then(|document| document.document_element());
    if let Some(root) = root.filter(|root| root.get_attribute(name).as_deref() != value) {
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    }
}

/// Returns the browser's language tags, most preferred first.
pub fn languages() -> Vec<String> {
    let tags = js_sys::Reflect::get(&window().navigator(), &"languages".into()).unwrap_or_default();
    js_sys::Array::from(&tags).iter().filter_map(|tag| tag.as_string()).collect()
}

pub fn prefers_reduced_motion() -> bool {
    window()
        .match_media("(prefers-reduced-motion: reduce)")
        .ok()
        .flatten()
        .is_some_and(|query| query.matches())
}
