//! Opens the files that the user has dropped or chosen.

use super::dropped::{self, Dropped, ENTRIES_MAX};
use super::pictures::{self, Limit, bytes_of, size_of};
use crate::ui::store::Dispatch;
use app::lecture::{LectureAction, LectureFile, NewPicture};
use app::{Backup, Problem, Transfer, UnpackError, Unpacker, ViewChange, foreign_format};
use lesson::is_lecture;
use lesson::lecture::addresses::matching_files;
use lesson::share::{FILE_MAX, peek_text};
use protocol::saturating_u32;
use text::say;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, FileSystemEntry};

/// The number of bytes by which a file is recognized.
const START_LENGTH: f64 = 4_096.0;

/// What a lone picture does: on a lecture's pages it becomes a slide, and elsewhere it is a mistake.
#[derive(Clone, Copy, PartialEq)]
pub enum PictureUse {
    Slide,
    Mistake,
}

fn unreadable(reason: String) -> Problem {
    Problem::Refused(reason)
}

pub fn open_files(files: Vec<Dropped>, pictures: PictureUse, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    spawn_local(async move { open(files, pictures, &dispatch).await });
}

pub fn open_folders(entries: Vec<FileSystemEntry>, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    spawn_local(async move {
        let refusal = match dropped::walk(entries).await {
            None => say("folder-too-large", &[("count", saturating_u32(ENTRIES_MAX).into())]),
            Some(files) if files.is_empty() => say("folder-empty", &[]),
            Some(files) => return open(files, PictureUse::Slide, &dispatch).await,
        };
        dispatch.dispatch(ViewChange::ShowError(unreadable(refusal)));
    });
}

async fn open(mut files: Vec<Dropped>, picture_use: PictureUse, dispatch: &Dispatch) {
    files.sort_by(|a, b| alphanumeric_sort::compare_str(a.path.to_lowercase(), b.path.to_lowercase()));
    let (pictures, documents): (Vec<_>, Vec<_>) = files.into_iter().partition(Dropped::is_picture);
    let mut lectures = Vec::new();
    let mut others = Vec::new();
    for document in documents {
        let start = start_of(&document.file).await;
        if is_lecture(&peek_text(&start)) { lectures.push(document) } else { others.push(document) }
    }
    match (&lectures[..], &pictures[..], &others[..]) {
        ([], [], []) => {}
        ([only], [], []) | ([], [], [only]) => open_one(&only.file, dispatch).await,
        ([], [picture, ..], []) if picture_use == PictureUse::Mistake => {
            let refusal = say("file-is-picture", &[("name", picture.file.name().into())]);
            dispatch.dispatch(ViewChange::ShowError(unreadable(refusal)));
        }
        ([], [], _) => {
            let refusals = left_out(&others).await.join(" ");
            dispatch.dispatch(ViewChange::ShowError(unreadable(refusals)));
        }
        ([], _, _) => {
            let (slides, refusals) = store_pictures(pictures.iter().collect()).await;
            dispatch
                .dispatch(LectureAction::AddPictures(slides, [left_out(&others).await, refusals].concat()));
        }
        _ => open_lectures(&lectures, &pictures, left_out(&others).await, dispatch).await,
    }
}

async fn open_one(file: &File, dispatch: &Dispatch) {
    match text_of(file).await {
        Ok(text) => dispatch.dispatch(Transfer::ImportFile { name: file.name(), text: text.into() }),
        Err(problem) => dispatch.dispatch(ViewChange::ShowError(problem)),
    }
}

async fn open_lectures(
    lectures: &[Dropped],
    pictures: &[Dropped],
    mut refusals: Vec<String>,
    dispatch: &Dispatch,
) {
    let mut files = Vec::new();
    for Dropped { path, file } in lectures {
        match text_of(file).await {
            Ok(source) => files.push(LectureFile { path: path.clone(), source }),
            Err(problem) => refusals.push(format!("{path}: {}", problem.words())),
        }
    }
    let paths: Vec<&str> = pictures.iter().map(|picture| picture.path.as_str()).collect();
    let places = files.iter().flat_map(|file| matching_files(&file.source, &file.path, &paths));
    let wanted: std::collections::BTreeSet<usize> = places.map(|(_, index)| index).collect();
    let (stored, faults) = store_pictures(wanted.into_iter().map(|index| &pictures[index]).collect()).await;
    dispatch.dispatch(LectureAction::Import(files, stored, [refusals, faults].concat()));
}

/// Explains why files that came with others are not opened. Of a folder's, it names only the first few.
async fn left_out(files: &[Dropped]) -> Vec<String> {
    const NAMED_MAX: usize = 5;
    let mut refusals = Vec::new();
    let mut names = Vec::new();
    for dropped in files {
        match foreign_format(&dropped.path, &start_of(&dropped.file).await) {
            Some(advice) if refusals.is_empty() || !dropped.is_in_folder() => refusals.push(advice),
            _ => names.push(dropped.path.as_str()),
        }
    }
    if names.len() > NAMED_MAX {
        names.splice(NAMED_MAX.., ["…"]);
    }
    refusals
        .extend((!names.is_empty()).then(|| say("files-left-out", &[("names", names.join(", ").into())])));
    refusals
}

async fn piece_of(file: &File, start: f64, length: f64) -> Option<Vec<u8>> {
    bytes_of(&file.slice_with_f64_and_f64(start, start + length).ok()?).await
}

async fn start_of(file: &File) -> Vec<u8> {
    piece_of(file, 0.0, START_LENGTH).await.unwrap_or_default()
}

/// Stores a file's pictures, and returns the rest.
async fn text_of(file: &File) -> Result<String, Problem> {
    let start = start_of(file).await;
    if let Some(advice) = foreign_format(&file.name(), &start) {
        return Err(unreadable(advice));
    }
    let start = peek_text(&start);
    // Reject a large file, such as a video, without reading it into memory.
    if size_of(file) > FILE_MAX && !is_lecture(&start) && !Backup::is_meant(&start) {
        return Err(Problem::TooLarge(size_of(file)));
    }
    let length = f64::from(saturating_u32(FILE_MAX));
    let mut unpacker = Unpacker::default();
    let mut blobs = Vec::new();
    let mut offset = 0.0;
    while offset < file.size() {
        let piece = piece_of(file, offset, length).await;
        let piece =
            piece.ok_or_else(|| unreadable(say("file-unreadable", &[("name", file.name().into())])))?;
        offset += length;
        let found = unpacker.push(&piece, offset >= file.size()).map_err(|error| match error {
            UnpackError::Encoding(error) => unreadable(error.to_string()),
            UnpackError::TooLarge => Problem::TooLarge(size_of(file)),
        })?;
        let blob = |(name, bytes): (String, Vec<u8>)| Some((name.clone(), pictures::blob_of(&name, &bytes)?));
        blobs.extend(found.into_iter().filter_map(blob));
    }
    let text = unpacker.into_text();
    if !blobs.is_empty() {
        let limit = if Backup::is_meant(&text) { Limit::Waived } else { Limit::Enforced };
        pictures::add(blobs, limit).await.map_err(unreadable)?;
    }
    Ok(text)
}

/// Returns the pictures that the page now has, and the reasons why it has refused the others.
async fn store_pictures(files: Vec<&Dropped>) -> (Vec<NewPicture>, Vec<String>) {
    pictures::load().await;
    let mut stored = Vec::new();
    let mut blobs = Vec::new();
    let mut refusals = Vec::new();
    for Dropped { path, file } in files {
        match pictures::read(file).await {
            Ok((name, blob)) => {
                let is_new = !pictures::is_known(&name);
                stored.push(NewPicture { name: name.clone(), file_name: path.clone(), is_new });
                blobs.push((name, blob));
            }
            Err(refusal) => refusals.push(refusal),
        }
    }
    if let Err(refusal) = pictures::add(blobs, Limit::Enforced).await {
        stored.clear();
        refusals.push(refusal);
    }
    (stored, refusals)
}
