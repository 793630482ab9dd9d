//! Lists the files that the user has dropped or chosen, including those in folders.

use js_sys::{Array, Promise};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File, FileList, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};

/// A folder with more entries was hardly meant for this page.
pub const ENTRIES_MAX: usize = 2_000;

pub struct Dropped {
    /// The file's name, after its folders if a folder was dropped.
    pub path: String,
    pub file: File,
}

impl Dropped {
    pub fn is_picture(&self) -> bool {
        self.file.type_().starts_with("image/")
    }

    pub fn is_in_folder(&self) -> bool {
        self.path.contains('/')
    }
}

pub fn listed(files: Option<FileList>) -> Vec<Dropped> {
    let files =
        files.into_iter().flat_map(|files| (0..files.length()).filter_map(move |index| files.get(index)));
    files.map(|file| Dropped { path: file.name(), file }).collect()
}

/// Returns the entries of a drop that has a folder. The browser gives them out only during the event.
pub fn entries_with_folder(data: &DataTransfer) -> Option<Vec<FileSystemEntry>> {
    let items = data.items();
    let entries: Vec<FileSystemEntry> =
        (0..items.length()).filter_map(|index| items.get(index)?.webkit_get_as_entry().ok()?).collect();
    entries.iter().any(FileSystemEntry::is_directory).then_some(entries)
}

/// Returns the files in and below some entries, without hidden ones, or `None` if there are too many.
pub async fn walk(mut entries: Vec<FileSystemEntry>) -> Option<Vec<Dropped>> {
    let mut files = Vec::new();
    for _ in 0..ENTRIES_MAX {
        let Some(entry) = entries.pop() else { return Some(files) };
        if entry.name().starts_with('.') || ["node_modules", "__MACOSX"].contains(&entry.name().as_str()) {
            continue;
        }
        if entry.is_directory() {
            entries.extend(children(entry.unchecked_ref()).await);
        } else if let Some(file) = file_of(entry.unchecked_ref()).await {
            files.push(Dropped { path: entry.full_path().trim_start_matches('/').to_owned(), file });
        }
    }
    None
}

async fn children(folder: &FileSystemDirectoryEntry) -> Vec<FileSystemEntry> {
    let reader = folder.create_reader();
    let mut children = Vec::new();
    // Each call gives at most a hundred.
    loop {
        let read = Promise::new(&mut |resolve, reject| {
            _ = reader.read_entries_with_callback_and_callback(&resolve, &reject);
        });
        let batch: Array = JsFuture::from(read).await.map_or_default(JsCast::unchecked_into);
        if batch.length() == 0 {
            return children;
        }
        children.extend(batch.into_iter().map(JsCast::unchecked_into::<FileSystemEntry>));
    }
}

async fn file_of(entry: &FileSystemFileEntry) -> Option<File> {
    let file = Promise::new(&mut |resolve, reject| entry.file_with_callback_and_callback(&resolve, &reject));
    JsFuture::from(file).await.ok().map(JsCast::unchecked_into)
}
