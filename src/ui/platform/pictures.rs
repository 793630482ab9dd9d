//! The lectures' pictures that this tab knows. The app's state has only their names.

use super::document::site_catalogue;
use super::{picture_database, storage, window, windows};
use app::lecture::NewPicture;
use app::{Work, picture_places};
use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use lesson::is_lecture;
use lesson::lecture::addresses::{redirected, refers_to};
use lesson::pictures::{TOTAL_MAX, data_address, media_type, name_of, type_of_file};
use lesson::share::FILE_MAX;
use protocol::saturating_u32;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use text::{Arg, say};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, Event, File, HtmlImageElement, Response, Url};

const CHANGED: &str = "paxoscope-pictures";

struct Picture {
    blob: Blob,
    address: Rc<str>,
    is_saved: bool,
}

thread_local! {
    static KNOWN: RefCell<BTreeMap<String, Picture>> = RefCell::default();
    static IS_LOADED: Cell<bool> = const { Cell::new(false) };
}

#[derive(PartialEq)]
pub enum Lookup {
    Found(Rc<str>),
    Pending,
    Missing,
}

pub fn look_up(name: &str) -> Lookup {
    match KNOWN.with_borrow(|known| known.get(name).map(|picture| Rc::clone(&picture.address))) {
        Some(address) => Lookup::Found(address),
        None if IS_LOADED.get() || media_type(name).is_none() => Lookup::Missing,
        None => Lookup::Pending,
    }
}

/// The number of a text's pictures that the browser has refused to store.
pub fn count_unsaved(source: &str) -> usize {
    KNOWN.with_borrow(|known| {
        known.iter().filter(|(name, picture)| !picture.is_saved && source.contains(*name)).count()
    })
}

pub fn is_known(name: &str) -> bool {
    KNOWN.with_borrow(|known| known.contains_key(name))
}

pub fn on_change(react: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), CHANGED, move |_| react())
}

pub async fn bytes_of(blob: &Blob) -> Option<Vec<u8>> {
    Some(Uint8Array::new(&JsFuture::from(blob.array_buffer()).await.ok()?).to_vec())
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a file's size")]
pub fn size_of(blob: &Blob) -> usize {
    blob.size() as usize
}

pub fn blob_of(name: &str, bytes: &[u8]) -> Option<Blob> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type(name)?);
    Blob::new_with_u8_array_sequence_and_options(&Array::of1(&Uint8Array::from(bytes)), &options).ok()
}

/// A `blob:` address has the page's origin, so an SVG that is opened from one could run scripts in it.
async fn address_of(name: &str, blob: &Blob) -> Option<String> {
    if blob.type_().contains("svg") {
        return Some(data_address(name, &bytes_of(blob).await?));
    }
    Url::create_object_url_with_blob(blob).ok()
}

async fn remember(pictures: Vec<(String, Blob)>, is_saved: bool) {
    for (name, blob) in pictures {
        let is_known = KNOWN.with_borrow(|known| known.get(&name).is_some_and(|picture| picture.is_saved));
        if !is_known && let Some(address) = address_of(&name, &blob).await {
            KNOWN.with_borrow_mut(|known| {
                known.insert(name, Picture { blob, address: address.into(), is_saved })
            });
        }
    }
    IS_LOADED.set(true);
    _ = Event::new(CHANGED).map(|event| window().dispatch_event(&event));
}

/// Finds the pictures that earlier visits and other tabs have stored.
pub async fn load() {
    remember(picture_database::read_all().await.unwrap_or_default(), true).await;
}

fn limit(bytes: usize) -> (&'static str, Arg) {
    ("megabytes", (bytes / 1_000_000).to_string().into())
}

/// Checks that a file is a picture which the browser can show, and names it.
pub async fn read(file: &File) -> Result<(String, Blob), String> {
    let refusal = |key| say(key, &[("name", file.name().into()), limit(FILE_MAX)]);
    if size_of(file) > FILE_MAX {
        return Err(refusal("picture-too-large"));
    }
    let checked = async {
        let bytes = bytes_of(file).await?;
        let name = name_of(&file.type_(), &bytes)?;
        let blob = blob_of(&name, &bytes)?;
        let image = HtmlImageElement::new().ok()?;
        image.set_src(&address_of(&name, &blob).await?);
        let loaded = js_sys::Promise::new(&mut |resolve, reject| {
            image.set_onload(Some(&resolve));
            image.set_onerror(Some(&reject));
        });
        let result = JsFuture::from(loaded).await;
        _ = Url::revoke_object_url(&image.src());
        result.ok().map(|_| (name, blob))
    };
    checked.await.ok_or_else(|| refusal("picture-unreadable"))
}

/// Whether the limit on the total size applies. A backup must restore whatever the browser held.
#[derive(Clone, Copy, PartialEq)]
pub enum Limit {
    Enforced,
    Waived,
}

/// Adds pictures, unless they exceed the limit. If the storage is full, this tab still shows and downloads them.
///
/// Pictures that no lecture uses are deleted only when their room is needed and the user agrees, because undo or a
/// link may bring their slides back.
pub async fn add(mut pictures: Vec<(String, Blob)>, total: Limit) -> Result<(), String> {
    load().await;
    let lectures = storage::read(Work::Lectures);
    let mut sizes: BTreeMap<String, usize> = KNOWN.with_borrow(|known| {
        known.iter().map(|(name, picture)| (name.clone(), size_of(&picture.blob))).collect()
    });
    sizes.extend(pictures.iter().map(|(name, blob)| (name.clone(), size_of(blob))));
    let is_used = |name: &String| lectures.contains(name) || pictures.iter().any(|(added, _)| added == name);
    let (used, unused): (Vec<String>, Vec<String>) = sizes.keys().cloned().partition(is_used);
    if total == Limit::Enforced && used.iter().map(|name| sizes[name]).sum::<usize>() > TOTAL_MAX {
        return Err(say("pictures-too-large", &[limit(TOTAL_MAX)]));
    }
    // Writing a picture again would need its room twice.
    KNOWN.with_borrow(|known| {
        pictures.retain(|(name, _)| known.get(name).is_none_or(|picture| !picture.is_saved));
    });
    let mut is_saved =
        sizes.values().sum::<usize>() <= TOTAL_MAX && picture_database::write(&pictures).await.is_ok();
    let may_delete = async || {
        let question = say("pictures-delete-unused", &[("count", saturating_u32(unused.len()).into())]);
        unused.is_empty() || windows::confirm(&question).await
    };
    if !is_saved && may_delete().await && picture_database::remove(&unused).await.is_ok() {
        KNOWN.with_borrow_mut(|known| {
            // This tab keeps them, in case it has a slide that is not stored yet.
            for (name, picture) in known {
                picture.is_saved &= !unused.contains(name);
            }
        });
        is_saved = picture_database::write(&pictures).await.is_ok();
    }
    remember(pictures, is_saved).await;
    Ok(())
}

/// The pictures of the site's course that a lecture refers to, and that the browser has no copy of.
pub fn of_course(source: &str) -> Vec<&'static str> {
    let paths = site_catalogue().syllabus().into_iter().flat_map(|course| course.addresses.keys());
    paths.map(String::as_str).filter(|path| refers_to(source, path) && !is_known(path)).collect()
}

/// Fetches some of the course's pictures, and names them. One that cannot be fetched is left out.
pub async fn fetch_from_course(paths: &[&str]) -> Vec<(NewPicture, Blob)> {
    let fetch = async |path: &str| {
        let address = site_catalogue().address(path)?;
        let response: Response =
            JsFuture::from(window().fetch_with_str(address)).await.ok()?.unchecked_into();
        let blob = JsFuture::from(response.blob().ok().filter(|_| response.ok())?).await.ok()?;
        let bytes = bytes_of(blob.unchecked_ref()).await?;
        let name = name_of(type_of_file(path)?, &bytes)?;
        let blob = blob_of(&name, &bytes)?;
        Some((NewPicture { name, file_name: path.to_owned(), is_new: true }, blob))
    };
    let mut pictures = Vec::new();
    for path in paths {
        pictures.extend(fetch(path).await);
    }
    pictures
}

/// A lecture or a backup with its pictures.
pub struct Bundle {
    pub file: Blob,
    /// The number of pictures that this browser does not have.
    pub missing: usize,
}

pub async fn bundle(text: &str) -> Option<Bundle> {
    load().await;
    // A backup's lectures have their own copies, unless the course's could never be fetched.
    let paths = if is_lecture(text) { of_course(text) } else { Vec::new() };
    let fetched = fetch_from_course(&paths).await;
    let mut missing = paths.iter().filter(|path| media_type(path).is_none()).count();
    let mut text = text.to_owned();
    for (picture, _) in fetched.iter().filter(|(picture, _)| picture.file_name != picture.name) {
        text = redirected(&text, &picture.file_name, &picture.name);
        missing = missing.saturating_sub(1);
    }
    let find = |name: &str| {
        let of_course = || Some(fetched.iter().find(|(picture, _)| picture.name == name)?.1.clone());
        KNOWN.with_borrow(|known| known.get(name).map(|picture| picture.blob.clone())).or_else(of_course)
    };
    let pieces = Array::new();
    let mut copied = 0;
    for (start, name) in picture_places(&text) {
        let Some(bytes) = (async { bytes_of(&find(name)?).await }).await else {
            missing += 1;
            continue;
        };
        pieces.push(&text[copied..start].into());
        // The browser may keep a blob on disk, but not a string.
        pieces
            .push(&Blob::new_with_str_sequence(&Array::of1(&data_address(name, &bytes).into())).ok()?.into());
        copied = start + name.len();
    }
    pieces.push(&text[copied..].into());
    Some(Bundle { file: Blob::new_with_str_sequence(&pieces).ok()?, missing })
}
