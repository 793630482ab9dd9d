//! Downloads files.

use super::{pictures, window};
use crate::ui::store::Dispatch;
use app::{Problem, ViewChange, picture_places};
use js_sys::{Array, Function};
use lesson::is_lecture;
use protocol::saturating_u32;
use text::say;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, HtmlAnchorElement, HtmlCanvasElement, HtmlImageElement,
    Url,
};

/// Downloads text together with the pictures that it names, and says so if any is missing.
pub fn download_with_pictures(dispatch: Dispatch, name: String, text: &str) {
    let has_course_pictures = is_lecture(text) && !pictures::of_course(text).is_empty();
    if picture_places(text).is_empty() && !has_course_pictures {
        return download(&name, text);
    }
    let text = text.to_owned();
    spawn_local(async move {
        let Some(bundle) = pictures::bundle(&text).await else {
            return dispatch.dispatch(ViewChange::ShowError(Problem::Warning(say("file-unwritable", &[]))));
        };
        download_blob(&name, &bundle.file);
        if bundle.missing > 0 {
            let notice = say("pictures-left-out", &[("count", saturating_u32(bundle.missing).into())]);
            dispatch.dispatch(ViewChange::ShowError(Problem::Warning(notice)));
        }
    });
}

/// Downloads text as a file with this name.
pub fn download(name: &str, text: &str) {
    if let Some(blob) = blob_of(text, "text/plain;charset=utf-8") {
        download_blob(name, &blob);
    }
}

fn blob_of(text: &str, kind: &str) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &options).ok()
}

fn download_blob(name: &str, blob: &Blob) {
    let Some(document) = window().document() else { return };
    let Ok(address) = Url::create_object_url_with_blob(blob) else { return };
    let link = document.create_element("a").ok().and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    if let Some(link) = link {
        link.set_href(&address);
        link.set_download(name);
        link.click();
    }
    let _ = Url::revoke_object_url(&address);
}

/// The number of PNG pixels per picture pixel, chosen to look sharp on a projector. It falls back to 1 if the browser
/// cannot create a canvas that large.
const PNG_SCALE: u32 = 2;

/// Renders an SVG picture on a canvas and downloads it as PNG.
pub fn download_png(dispatch: Dispatch, name: String, svg: &str) {
    let Some(address) =
        blob_of(svg, "image/svg+xml").and_then(|blob| Url::create_object_url_with_blob(&blob).ok())
    else {
        return;
    };
    let Ok(image) = HtmlImageElement::new() else { return };
    let source = address.clone();
    let drawn = image.clone();
    let onload = Closure::once_into_js(move || {
        save_png(dispatch, name, drawn, PNG_SCALE);
        let _ = Url::revoke_object_url(&source);
    });
    image.set_onload(Some(onload.unchecked_ref()));
    image.set_onerror(Some(onload.unchecked_ref()));
    image.set_src(&address);
}

fn save_png(dispatch: Dispatch, name: String, image: HtmlImageElement, scale: u32) {
    let drawn = image.clone();
    let save = Closure::once_into_js(move |blob: JsValue| match blob.dyn_into::<Blob>() {
        Ok(blob) => download_blob(&name, &blob),
        Err(_) if scale > 1 => save_png(dispatch, name, image, scale - 1),
        Err(_) => dispatch.dispatch(ViewChange::ShowError(Problem::NoPng)),
    });
    let save: &Function = save.unchecked_ref();
    if draw(&drawn, scale, save).is_none() {
        // Some browsers reject an oversized canvas immediately, and others return no blob for it.
        let _ = save.call1(&JsValue::NULL, &JsValue::NULL);
    }
}

/// Draws an image on a canvas and passes the PNG to `save`. Returns `None` if the canvas is too large.
fn draw(image: &HtmlImageElement, scale: u32, save: &Function) -> Option<()> {
    let canvas = window().document()?.create_element("canvas").ok()?;
    let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
    let width = image.natural_width() * scale;
    let height = image.natural_height() * scale;
    canvas.set_width(width);
    canvas.set_height(height);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context
        .draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width.into(), height.into())
        .ok()?;
    canvas.to_blob(save).ok()
}
