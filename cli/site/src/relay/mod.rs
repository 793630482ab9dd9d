//! The relay of `serve --class`, which passes questions to phones and their votes to the lecturer's page.
//!
//! It stores nothing that the page and the phones cannot send again. Phones use long polling, which passes through a
//! proxy's default configuration and needs no recovery protocol after a sleep.

mod room;
#[cfg(test)]
mod tests;
mod wire;

use crate::CONTENT_SECURITY_POLICY as POLICY;
use axum::extract::{DefaultBodyLimit, Path, State};
use axum::http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE};
use axum::response::Redirect;
use axum::routing::{get, post};
use axum::{Json, Router};
use room::{HOLD, Room, code_of};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use wire::{PhoneView, Refusal, Tally, Update, Vote, Wait};

pub use wire::Secret;

const ROOMS_MAX: usize = 64;
const UPDATE_BYTES_MAX: usize = 32 * 1024;
const PHONE_BYTES_MAX: usize = 256;
/// Slows down the guessing of room codes.
const UNKNOWN_ROOM_DELAY: Duration = Duration::from_millis(500);

const HTML: &str = "text/html; charset=utf-8";
const SCRIPT: &str = "text/javascript";

/// The path, media type and contents of the relay's own pages. Published sites do not include them.
const FILES: [(&str, &str, &str); 9] = [
    ("/join", HTML, include_str!("../../../../static/class/join.html")),
    ("/lecture", HTML, include_str!("../../../../static/class/lecture.html")),
    ("/relay/join.js", SCRIPT, include_str!("../../../../static/class/join.js")),
    ("/relay/lecture.js", SCRIPT, include_str!("../../../../static/class/lecture.js")),
    ("/relay/phone.js", SCRIPT, include_str!("../../../../static/class/phone.js")),
    ("/relay/secret.js", SCRIPT, include_str!("../../../../static/class/secret.js")),
    ("/relay/texts.js", SCRIPT, include_str!("../../../../static/class/texts.js")),
    ("/relay/join.css", "text/css", include_str!("../../../../static/class/join.css")),
    ("/relay/tokens.css", "text/css", include_str!("../../../../static/styles/tokens.css")),
];

struct Relay {
    /// The printed key, which gets a room even when strangers have taken all others.
    owner: Secret,
    join: Arc<str>,
    rooms: Mutex<BTreeMap<String, Room>>,
}

/// Returns the routes of a new relay. `join` is the students' address.
pub fn routes(owner: Secret, join: &str) -> Router {
    let pages = FILES.into_iter().fold(Router::new(), |router, (path, kind, text)| {
        let headers = [(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-cache"), (CONTENT_SECURITY_POLICY, POLICY)];
        router.route(path, get(move || std::future::ready((headers, text))))
    });
    pages
        .route("/join/", get(async || Redirect::temporary("../join")))
        .route("/lecture/", get(async || Redirect::temporary("../lecture")))
        .route("/relay/lecture", post(update).layer(DefaultBodyLimit::max(UPDATE_BYTES_MAX)))
        .route("/relay/rooms/{code}/wait", post(wait).layer(DefaultBodyLimit::max(PHONE_BYTES_MAX)))
        .route("/relay/rooms/{code}/vote", post(vote).layer(DefaultBodyLimit::max(PHONE_BYTES_MAX)))
        .with_state(Arc::new(Relay { owner, join: join.into(), rooms: Mutex::default() }))
}

impl Relay {
    async fn in_room<T>(
        &self,
        code: &str,
        act: impl FnOnce(&mut Room) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        let result = self
            .rooms
            .lock()
            .expect("no holder panics")
            .get_mut(code)
            .filter(|room| !room.is_abandoned())
            .map(act);
        if result.is_none() {
            tokio::time::sleep(UNKNOWN_ROOM_DELAY).await;
        }
        result.unwrap_or(Err(Refusal::UnknownRoom))
    }
}

async fn update(State(relay): State<Arc<Relay>>, Json(update): Json<Update>) -> Result<Json<Tally>, Refusal> {
    update.poll.as_deref().map(wire::Poll::validate).transpose()?;
    let code = code_of(&update.key);
    let mut rooms = relay.rooms.lock().expect("no holder panics");
    rooms.retain(|_, room| !room.is_abandoned());
    if rooms.len() >= ROOMS_MAX && !rooms.contains_key(&code) && update.key != relay.owner {
        return Err(Refusal::TooManyRooms);
    }
    let room = rooms.entry(code).or_insert_with(|| Room::new(update.key.clone()));
    room.update(update, Arc::clone(&relay.join)).map(Json)
}

async fn wait(
    State(relay): State<Arc<Relay>>,
    Path(code): Path<String>,
    Json(Wait { voter, seen }): Json<Wait>,
) -> Result<Json<PhoneView>, Refusal> {
    let mut revisions = relay.in_room(&code, |room| room.enter(&voter)).await?;
    tokio::time::timeout(HOLD, revisions.wait_for(|&revision| Some(revision) != seen)).await.ok();
    relay.in_room(&code, |room| Ok(Json(room.view(&voter)))).await
}

async fn vote(
    State(relay): State<Arc<Relay>>,
    Path(code): Path<String>,
    Json(vote): Json<Vote>,
) -> Result<(), Refusal> {
    relay.in_room(&code, |room| room.vote(&vote)).await
}
