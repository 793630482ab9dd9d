//! The relay of `serve --class`, which passes questions to phones and their votes to the lecturer's page.
//!
//! It stores nothing that the page and the phones cannot send again. Phones use long polling, which passes through a
//! proxy's default configuration and needs no recovery protocol after a sleep.

mod access;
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
use room::{HOLD, PHONES_MAX, Room, code_of};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use wire::{POLL_BYTES_MAX, PhoneView, Refusal, SignIn, Tally, Update, Vote, Wait};

pub use access::Access;
pub use wire::Secret;

const ROOMS_MAX: usize = 64;
/// Holds a poll, the keys, and a pseudonym of up to 15 digits for each member.
const UPDATE_BYTES_MAX: usize = POLL_BYTES_MAX + 1024 + 16 * PHONES_MAX;
const SIGN_IN_BYTES_MAX: usize = 4 * 1024;
const PHONE_BYTES_MAX: usize = 256;
/// Slows down the guessing of room codes and of the server key.
const WRONG_GUESS_DELAY: Duration = Duration::from_millis(500);

const HTML: &str = "text/html; charset=utf-8";
const SCRIPT: &str = "text/javascript";

/// The path, media type and contents of the relay's own pages. Published sites do not include them.
const FILES: [(&str, &str, &str); 8] = [
    ("/join", HTML, include_str!("../../../../static/class/join.html")),
    ("/lecture", HTML, include_str!("../../../../static/class/lecture.html")),
    ("/relay/join.js", SCRIPT, include_str!("../../../../static/class/join.js")),
    ("/relay/lecture.js", SCRIPT, include_str!("../../../../static/class/lecture.js")),
    ("/relay/phone.js", SCRIPT, include_str!("../../../../static/class/phone.js")),
    ("/relay/secret.js", SCRIPT, include_str!("../../../../static/class/secret.js")),
    ("/relay/texts.js", SCRIPT, include_str!("../../../../static/class/texts.js")),
    ("/relay/join.css", "text/css", include_str!("../../../../static/class/join.css")),
];

struct Relay {
    access: Access,
    join: Arc<str>,
    rooms: Mutex<BTreeMap<String, Room>>,
}

/// Returns the routes of a new relay. `join` is the students' address.
pub fn routes(access: Access, join: &str) -> Router {
    let pages = FILES.into_iter().fold(Router::new(), |router, (path, kind, text)| {
        let headers = [(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-cache"), (CONTENT_SECURITY_POLICY, POLICY)];
        router.route(path, get(move || std::future::ready((headers, text))))
    });
    pages
        .route("/join/", get(async || Redirect::temporary("../join")))
        .route("/lecture/", get(async || Redirect::temporary("../lecture")))
        .route("/relay/pass", post(sign_in).layer(DefaultBodyLimit::max(SIGN_IN_BYTES_MAX)))
        .route("/relay/lecture", post(update).layer(DefaultBodyLimit::max(UPDATE_BYTES_MAX)))
        .route("/relay/rooms/{code}/wait", post(wait).layer(DefaultBodyLimit::max(PHONE_BYTES_MAX)))
        .route("/relay/rooms/{code}/vote", post(vote).layer(DefaultBodyLimit::max(PHONE_BYTES_MAX)))
        .with_state(Arc::new(Relay { access, join: join.into(), rooms: Mutex::default() }))
}

impl Relay {
    /// Checks that an update may open a room, and frees a place for it if necessary.
    fn make_place(&self, rooms: &mut BTreeMap<String, Room>, update: &Update) -> Result<(), Refusal> {
        if !self.access.may_open_room(update) {
            return Err(Refusal::KeyRequired);
        }
        if let Some(previous) = &update.replaces {
            rooms.retain(|_, room| !room.belongs_to(previous));
        }
        if rooms.len() >= ROOMS_MAX {
            rooms.retain(|_, room| !room.is_idle());
        }
        if rooms.len() >= ROOMS_MAX && !self.access.is_owner(update) {
            return Err(Refusal::TooManyRooms);
        }
        Ok(())
    }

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
            tokio::time::sleep(WRONG_GUESS_DELAY).await;
        }
        result.unwrap_or(Err(Refusal::UnknownRoom))
    }
}

async fn sign_in(
    State(relay): State<Arc<Relay>>,
    Json(SignIn { key }): Json<SignIn>,
) -> Result<Json<Option<String>>, Refusal> {
    let pass = relay.access.pass_for(&key);
    if pass.is_err() {
        tokio::time::sleep(WRONG_GUESS_DELAY).await;
    }
    Ok(Json(pass?.map(Secret::to_hex)))
}

async fn update(State(relay): State<Arc<Relay>>, Json(update): Json<Update>) -> Result<Json<Tally>, Refusal> {
    update.poll.as_deref().map(wire::Poll::validate).transpose()?;
    let code = code_of(&update.key);
    let mut rooms = relay.rooms.lock().expect("no holder panics");
    rooms.retain(|_, room| !room.is_abandoned());
    if !rooms.contains_key(&code) {
        relay.make_place(&mut rooms, &update)?;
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
    relay.in_room(&code, |room| room.view(&voter).map(Json)).await
}

async fn vote(
    State(relay): State<Arc<Relay>>,
    Path(code): Path<String>,
    Json(vote): Json<Vote>,
) -> Result<(), Refusal> {
    relay.in_room(&code, |room| room.vote(&vote)).await
}
