//! Responds with the page's files. All responses share one copy of each, because a hall may load the page at once.

use crate::{INDEX, Site, gzip};
use axum::body::Bytes;
use axum::http::header::{ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_TYPE, VARY};
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use std::collections::BTreeMap;

struct File {
    plain: Bytes,
    gzipped: Option<Bytes>,
}

#[derive(Default)]
pub struct Files(BTreeMap<String, File>);

impl Files {
    /// Compression delays a preview by half a second, so it pays only over a network.
    pub fn new(site: Site, compresses: bool) -> Self {
        let file =
            |bytes: Vec<u8>| File { gzipped: compresses.then(|| gzip(&bytes).into()), plain: bytes.into() };
        Files(site.0.into_iter().map(|(name, bytes)| (name, file(bytes))).collect())
    }

    pub fn respond(&self, uri: &Uri, headers: &HeaderMap) -> Response {
        let name = uri.path().strip_prefix('/').filter(|name| !name.is_empty()).unwrap_or(INDEX);
        let Some(file) = self.0.get(name) else { return StatusCode::NOT_FOUND.into_response() };
        let kind = mime_guess::from_path(name).first_raw().unwrap_or("application/octet-stream");
        let common = [(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-cache"), (VARY, "accept-encoding")];
        let encodings =
            headers.get(ACCEPT_ENCODING).and_then(|value| value.to_str().ok()).unwrap_or_default();
        match file.gzipped.clone().filter(|_| encodings.split(',').any(|it| it.trim() == "gzip")) {
            Some(bytes) => (common, [(CONTENT_ENCODING, "gzip")], bytes).into_response(),
            None => (common, file.plain.clone()).into_response(),
        }
    }
}
