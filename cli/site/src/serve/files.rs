//! Responds with the page's files. All responses share one copy of each, because a hall may load the page at once.

use crate::{INDEX, Site};
use http_body_util::Full;
use hyper::body::Bytes;
use hyper::header::{ACCEPT_ENCODING, ALLOW, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_TYPE, VARY};
use hyper::http::request::Parts;
use hyper::{Method, Response, StatusCode, http};
use std::collections::BTreeMap;

struct File {
    plain: Bytes,
    gzipped: Option<Bytes>,
}

#[derive(Default)]
pub struct Files(BTreeMap<String, File>);

impl Files {
    pub fn new(site: Site) -> Self {
        let file = |bytes: Vec<u8>| File { plain: bytes.into(), gzipped: None };
        Files(site.0.into_iter().map(|(name, bytes)| (name, file(bytes))).collect())
    }

    /// Compression delays a preview by half a second, so it pays only over a network.
    #[cfg(feature = "serve")]
    pub fn compressed(mut self) -> Self {
        for file in self.0.values_mut() {
            file.gzipped = Some(crate::publish::gzip(&file.plain).into());
        }
        self
    }

    pub fn respond(&self, request: &Parts) -> Response<Full<Bytes>> {
        self.build_response(request).expect("the headers are valid").map(Full::new)
    }

    fn build_response(&self, request: &Parts) -> http::Result<Response<Bytes>> {
        let response = Response::builder();
        if !matches!(request.method, Method::GET | Method::HEAD) {
            return response
                .status(StatusCode::METHOD_NOT_ALLOWED)
                .header(ALLOW, "GET,HEAD")
                .body(Bytes::new());
        }
        let name = request.uri.path().strip_prefix('/').filter(|name| !name.is_empty()).unwrap_or(INDEX);
        let Some(file) = self.0.get(name) else {
            return response.status(StatusCode::NOT_FOUND).body(Bytes::new());
        };
        let kind = mime_guess::from_path(name).first_raw().unwrap_or("application/octet-stream");
        let response = response
            .header(CONTENT_TYPE, kind)
            .header(CACHE_CONTROL, "no-cache, private")
            .header(VARY, "accept-encoding");
        let encodings =
            request.headers.get(ACCEPT_ENCODING).and_then(|value| value.to_str().ok()).unwrap_or_default();
        match file.gzipped.clone().filter(|_| encodings.split(',').any(|encoding| encoding.trim() == "gzip"))
        {
            Some(bytes) => response.header(CONTENT_ENCODING, "gzip").body(bytes),
            None => response.body(file.plain.clone()),
        }
    }
}
