//! Browser storage, shared by all tabs. An embedded page neither reads nor writes it, so its initial state depends only
//! on its URL.

use super::url::{is_file, is_framed};
use super::window;
use crate::ui::platform::document::site_catalogue;
use app::{Work, storage_scope};
use web_sys::Storage;

thread_local! {
    static SCOPE: String = storage_scope(
        is_file(),
        &window().location().pathname().unwrap_or_default(),
        site_catalogue().syllabus().map_or("", |syllabus| &syllabus.title),
    );
}

fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten().filter(|_| !is_framed())
}

/// Returns this site's version of a key.
pub fn scoped(key: &str) -> String {
    SCOPE.with(|scope| format!("{key}@{scope}"))
}

/// Returns the value of a key, or an empty string if there is none.
pub fn get(key: &str) -> String {
    storage().and_then(|storage| storage.get_item(key).ok().flatten()).unwrap_or_default()
}

/// Overwrites the value of a key. Returns `false` if storage is full or disabled; the outdated value is then removed.
pub fn replace(key: &str, value: &str) -> bool {
    let Some(storage) = storage() else { return false };
    storage.set_item(key, value).inspect_err(|_| _ = storage.remove_item(key)).is_ok()
}

/// Returns this site's work of a kind, or an empty string if there is none. Earlier releases stored it under the bare key. A
/// site inherits that value, and any later change to it, and never writes to it.
pub fn read(kind: Work) -> String {
    let bare = get(kind.key());
    let own = get(&scoped(kind.key()));
    if bare.is_empty() || get(&inherited_key(kind)) == checksum(&bare) {
        own
    } else if own.is_empty() {
        bare
    } else {
        kind.merge(&bare, "", &own)
    }
}

/// Returns `false` if storage is full or disabled. The earlier work then stays.
pub fn write(kind: Work, text: &str) -> bool {
    let Some(storage) = storage() else { return false };
    let bare = get(kind.key());
    storage.set_item(&scoped(kind.key()), text).is_ok()
        && (bare.is_empty() || storage.set_item(&inherited_key(kind), &checksum(&bare)).is_ok())
}

/// The key of the checksum of the value that the site has inherited.
fn inherited_key(kind: Work) -> String {
    scoped(&format!("{}.inherited", kind.key()))
}

fn checksum(text: &str) -> String {
    const CRC: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);
    format!("{:08x}", CRC.checksum(text.as_bytes()))
}
