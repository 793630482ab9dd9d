//! Requests to the server: for the page's parts and our lectures, and to a class's relay.

use super::window;
use js_sys::Array;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{AbortSignal, RequestInit, Response};

const TIMEOUT_MS: u32 = 5_000;

/// Posts JSON and returns the reply. The error has the HTTP status, if there was a response.
pub async fn post_json(url: &str, body: &str) -> Result<String, Option<u16>> {
    let options = RequestInit::new();
    options.set_method("POST");
    options.set_headers(&Array::of1(&Array::of2(&"Content-Type".into(), &"application/json".into())));
    options.set_body(&body.into());
    options.set_signal(Some(&AbortSignal::timeout_with_u32(TIMEOUT_MS)));
    fetch(url, &options).await
}

pub async fn get_text(url: &str) -> Result<String, Option<u16>> {
    fetch(url, &RequestInit::new()).await
}

pub async fn get_bytes(url: &str) -> Result<JsValue, Option<u16>> {
    let response = respond(url, &RequestInit::new()).await?;
    JsFuture::from(response.array_buffer().map_err(|_| None)?).await.map_err(|_| None)
}

async fn fetch(url: &str, options: &RequestInit) -> Result<String, Option<u16>> {
    let text = JsFuture::from(respond(url, options).await?.text().map_err(|_| None)?).await;
    text.ok().and_then(|text| text.as_string()).ok_or(None)
}

async fn respond(url: &str, options: &RequestInit) -> Result<Response, Option<u16>> {
    let response = JsFuture::from(window().fetch_with_str_and_init(url, options)).await.map_err(|_| None)?;
    let response: Response = response.unchecked_into();
    if response.ok() { Ok(response) } else { Err(Some(response.status())) }
}
