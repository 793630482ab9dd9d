//! The relay, through its HTTP interface.

use super::room::{GRACE_PERIOD, LECTURER_ABSENCE, PHONES_MAX};
use super::*;
use axum::body::{Body, to_bytes};
use axum::http::{Request, StatusCode};
use serde_json::{Value, json};
use tower::ServiceExt as _;

const OWNER: usize = 1_000_000;
const SERVER_KEY: &str = "for all lecturers";

fn secret(number: usize) -> String {
    format!("{number:032x}")
}

fn code(lecturer: usize) -> String {
    code_of(&secret(lecturer).try_into().expect("a key"))
}

fn poll(id: u64, phase: impl Into<Value>) -> Value {
    json!({"id": id, "round": 1, "text": "Chosen?", "options": ["yes", "no"], "phase": phase.into()})
}

fn choices(tally: &Value) -> Vec<u64> {
    let mut all: Vec<u64> =
        tally["ballots"].as_object().expect("ballots").values().filter_map(Value::as_u64).collect();
    all.sort_unstable();
    all
}

#[derive(Debug, PartialEq)]
struct Reply {
    status: StatusCode,
    body: Value,
}

/// A relay, and the pass that updates have by default.
struct Client(Router, Option<String>);

impl Client {
    /// A server whose lecturers all have its key.
    fn new() -> Self {
        let access = Access::new(secret(OWNER).try_into().expect("a key"), Some(SERVER_KEY));
        Client(routes(access, "https://example.org/join"), Some(Secret::digest(SERVER_KEY).to_hex()))
    }

    fn with_access(owner: usize, server_key: Option<&str>) -> Self {
        let access = Access::new(secret(owner).try_into().expect("a key"), server_key);
        Client(routes(access, "https://example.org/join"), None)
    }

    async fn sign_in(&self, key: &str) -> Reply {
        self.post("/relay/pass", json!({"key": key})).await
    }

    /// Sends the first update of a room, with one more field.
    async fn open_with(&self, lecturer: usize, field: &str, value: impl Into<Value>) -> StatusCode {
        self.post("/relay/lecture", json!({"key": secret(lecturer), "revision": 0, field: value.into()}))
            .await
            .status
    }

    /// Opens poll 1 to these members only.
    async fn admit(&self, lecturer: usize, revision: u64, members: &Value) -> StatusCode {
        let update = json!({"key": secret(lecturer), "revision": revision, "poll": poll(1, "open"), "admitted": members});
        self.post("/relay/lecture", update).await.status
    }

    async fn post(&self, path: &str, mut body: Value) -> Reply {
        if path == "/relay/lecture" && body["pass"].is_null() {
            body["pass"] = json!(self.1);
        }
        let request =
            Request::post(path).header(CONTENT_TYPE, "application/json").body(Body::from(body.to_string()));
        let Ok(response) = self.0.clone().oneshot(request.expect("a request")).await;
        let status = response.status();
        let bytes = to_bytes(response.into_body(), usize::MAX).await.expect("a body");
        Reply { status, body: serde_json::from_slice(&bytes).unwrap_or_default() }
    }

    async fn update(&self, lecturer: usize, revision: u64, poll: Value) -> Reply {
        self.post("/relay/lecture", json!({"key": secret(lecturer), "revision": revision, "poll": poll}))
            .await
    }

    async fn wait(&self, lecturer: usize, voter: usize, seen: Option<u64>) -> Reply {
        let path = format!("/relay/rooms/{}/wait", code(lecturer));
        self.post(&path, json!({"voter": secret(voter), "seen": seen})).await
    }

    async fn vote(&self, lecturer: usize, voter: usize, poll: u64, choice: usize) -> StatusCode {
        let path = format!("/relay/rooms/{}/vote", code(lecturer));
        self.post(&path, json!({"voter": secret(voter), "poll": poll, "choice": choice})).await.status
    }
}

#[tokio::test]
async fn each_browser_has_one_vote_that_can_change_until_the_poll_closes() {
    let relay = Client::new();
    relay.update(1, 1, poll(1, "open")).await;
    for (voter, choice) in [(1, 0), (2, 0), (1, 1)] {
        assert_eq!(relay.vote(1, voter, 1, choice).await, StatusCode::OK);
    }
    assert_eq!(relay.vote(1, 3, 1, 2).await, StatusCode::UNPROCESSABLE_ENTITY);
    assert_eq!(choices(&relay.update(1, 2, poll(1, "closed")).await.body), [0, 1]);
    assert_eq!(relay.vote(1, 2, 1, 1).await, StatusCode::CONFLICT);
    assert_eq!(relay.wait(1, 1, None).await.body["choice"], 1);
}

#[tokio::test]
async fn next_poll_returns_the_last_ballots_and_renames_the_voters() {
    let relay = Client::new();
    relay.update(1, 1, poll(1, "open")).await;
    relay.vote(1, 1, 1, 0).await;
    let first = relay.update(1, 2, poll(2, "open")).await.body;
    assert_eq!((first["poll"].clone(), choices(&first)), (json!(1), vec![0]));
    assert_eq!(relay.wait(1, 1, None).await.body["choice"], Value::Null);
    assert_eq!(relay.vote(1, 1, 1, 0).await, StatusCode::CONFLICT);
    relay.vote(1, 1, 2, 0).await;
    let second = relay.update(1, 2, poll(2, "open")).await.body;
    assert_eq!(choices(&second), [0]);
    assert_ne!(first["ballots"], second["ballots"]);
}

#[tokio::test(start_paused = true)]
async fn waiting_phone_wakes_for_a_change_and_not_for_a_repeat() {
    let relay = Client::new();
    relay.update(1, 1, Value::Null).await;
    let lecturer = async {
        for (revision, poll) in [(1, Value::Null), (2, poll(2, "open"))] {
            tokio::time::sleep(Duration::from_secs(1)).await;
            assert_eq!(relay.update(1, revision, poll).await.body["phones"], 1);
        }
    };
    let start = tokio::time::Instant::now();
    let (reply, ()) = tokio::join!(relay.wait(1, 1, Some(1)), lecturer);
    assert_eq!(reply.body, json!({"revision": 2, "poll": poll(2, "open"), "choice": null}));
    assert!(start.elapsed() < HOLD);
}

#[tokio::test]
async fn other_keys_and_late_updates_leave_a_room_alone() {
    let relay = Client::new();
    relay.update(1, 5, poll(5, "open")).await;
    relay.vote(1, 1, 5, 1).await;
    assert_eq!(choices(&relay.update(2, 9, poll(5, "closed")).await.body), [] as [u64; 0]);
    relay.update(1, 4, Value::Null).await;
    assert_eq!(
        relay.wait(1, 1, None).await.body,
        json!({"revision": 5, "poll": poll(5, "open"), "choice": 1})
    );
}

#[test]
fn key_with_the_same_code_is_refused() {
    let key = |number| Secret::try_from(secret(number)).expect("a key");
    let update = Update { key: key(2), revision: 1, poll: None, admitted: None, pass: None, replaces: None };
    assert_eq!(Room::new(key(1)).update(update, "".into()).err(), Some(Refusal::CodeTaken));
}

#[tokio::test]
async fn restarted_relay_gives_the_same_code_and_pseudonyms() {
    let run = async || {
        let relay = Client::new();
        relay.update(1, 1, poll(1, "open")).await;
        relay.vote(1, 7, 1, 1).await;
        relay.update(1, 1, poll(1, "open")).await.body
    };
    let before = run().await;
    assert_eq!(choices(&before), [1]);
    assert_eq!(before, run().await);
}

#[tokio::test(start_paused = true)]
async fn rooms_are_limited_and_abandoned_ones_are_freed() {
    let relay = Client::new();
    for lecturer in 0..ROOMS_MAX {
        assert_eq!(relay.update(lecturer, 0, Value::Null).await.status, StatusCode::OK);
    }
    assert_eq!(relay.update(ROOMS_MAX, 0, Value::Null).await.status, StatusCode::INSUFFICIENT_STORAGE);
    assert_eq!(relay.update(OWNER, 0, Value::Null).await.status, StatusCode::OK);
    tokio::time::advance(2 * LECTURER_ABSENCE).await;
    assert_eq!(relay.wait(0, 1, None).await.status, StatusCode::NOT_FOUND);
    assert_eq!(relay.update(ROOMS_MAX, 0, Value::Null).await.status, StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn full_room_keeps_its_voters_and_frees_the_places_of_absent_phones() {
    let relay = Client::new();
    relay.update(1, 1, poll(1, "open")).await;
    for voter in 0..PHONES_MAX {
        assert_eq!(relay.wait(1, voter, None).await.status, StatusCode::OK);
    }
    assert_eq!(relay.vote(1, PHONES_MAX, 1, 0).await, StatusCode::INSUFFICIENT_STORAGE);
    assert_eq!(relay.vote(1, 0, 1, 0).await, StatusCode::OK);
    tokio::time::advance(Duration::from_mins(1)).await;
    let tally = relay.update(1, 1, poll(1, "open")).await.body;
    assert_eq!((tally["phones"].clone(), choices(&tally)), (json!(1), vec![0]));
}

#[tokio::test(start_paused = true)]
async fn full_relay_reclaims_rooms_without_members() {
    let relay = Client::new();
    for _ in 0..3 {
        for lecturer in 0..ROOMS_MAX {
            relay.update(lecturer, 0, Value::Null).await;
        }
        relay.wait(0, 1, None).await;
        tokio::time::advance(GRACE_PERIOD / 2).await;
    }
    assert_eq!(relay.update(ROOMS_MAX, 0, Value::Null).await.status, StatusCode::OK);
    assert_eq!(relay.wait(0, 1, None).await.status, StatusCode::OK);
    assert_eq!(relay.wait(1, 1, None).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test(start_paused = true)]
async fn server_key_is_needed_to_open_a_room_but_not_to_vote() {
    let relay = Client::with_access(OWNER, Some("open sesame"));
    assert_eq!(relay.update(1, 0, Value::Null).await.status, StatusCode::UNAUTHORIZED);
    assert_eq!(relay.open_with(1, "pass", secret(5)).await, StatusCode::UNAUTHORIZED);
    for wrong in ["", "open", &secret(5)] {
        assert_eq!(relay.sign_in(wrong).await.status, StatusCode::UNAUTHORIZED);
    }
    let pass = relay.sign_in("open sesame\n").await.body;
    assert_eq!(relay.open_with(1, "pass", pass).await, StatusCode::OK);
    relay.update(1, 1, poll(1, "open")).await;
    assert_eq!(relay.vote(1, 1, 1, 0).await, StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn without_a_server_key_only_the_printed_link_opens_a_room() {
    let relay = Client::with_access(OWNER, None);
    assert_eq!(relay.update(1, 0, Value::Null).await.status, StatusCode::UNAUTHORIZED);
    assert_eq!(relay.open_with(1, "pass", secret(5)).await, StatusCode::UNAUTHORIZED);
    assert_eq!(relay.sign_in("").await.status, StatusCode::FORBIDDEN);
    assert_eq!(relay.sign_in(&secret(OWNER)).await, Reply { status: StatusCode::OK, body: Value::Null });
    assert_eq!(relay.open_with(1, "pass", secret(OWNER)).await, StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn pass_from_the_printed_link_outlasts_a_restart_but_not_a_new_server_key() {
    let pass = Client::with_access(OWNER, Some("old")).sign_in(&secret(OWNER)).await.body;
    let restarted = Client::with_access(OWNER + 1, Some("old"));
    assert_eq!(restarted.sign_in(pass.as_str().expect("a pass")).await.body, pass);
    assert_eq!(restarted.open_with(1, "pass", pass.clone()).await, StatusCode::OK);
    let changed = Client::with_access(OWNER + 1, Some("new"));
    assert_eq!(changed.open_with(1, "pass", pass).await, StatusCode::UNAUTHORIZED);
}

#[tokio::test(start_paused = true)]
async fn closed_room_admits_only_its_members_even_after_a_sleep_and_a_restart() {
    let relay = Client::new();
    relay.update(1, 1, Value::Null).await;
    relay.wait(1, 1, None).await;
    tokio::time::advance(Duration::from_mins(5)).await;
    let members = relay.update(1, 1, Value::Null).await.body["members"].take();
    for relay in [relay, Client::new()] {
        relay.admit(1, 2, &members).await;
        assert_eq!(relay.wait(1, 2, None).await.status, StatusCode::LOCKED);
        assert_eq!(relay.vote(1, 2, 1, 0).await, StatusCode::LOCKED);
        assert_eq!(relay.vote(1, 1, 1, 1).await, StatusCode::OK);
        let tally = relay.update(1, 3, poll(1, "open")).await.body;
        assert_eq!(choices(&tally), [1]);
        assert!(tally["ballots"].get(members[0].to_string()).is_none(), "a ballot names its member");
        assert_eq!(relay.vote(1, 2, 1, 0).await, StatusCode::OK);
    }
}

#[tokio::test]
async fn largest_poll_and_member_list_fit_one_update() {
    let mut poll = poll(1, "open");
    poll["text"] = "x".repeat(POLL_BYTES_MAX - 100).into();
    let admitted: Vec<u64> = (1..).map(|index| (1 << 48) - index).take(PHONES_MAX).collect();
    let update = json!({"key": secret(1), "pass": secret(OWNER), "replaces": secret(3), "revision": u64::MAX, "poll": poll, "admitted": admitted});
    assert_eq!(Client::new().post("/relay/lecture", update).await.status, StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn new_code_ends_the_old_room_and_takes_its_place_on_a_full_relay() {
    let relay = Client::new();
    for lecturer in 0..ROOMS_MAX {
        relay.update(lecturer, 0, Value::Null).await;
    }
    assert_eq!(relay.open_with(ROOMS_MAX, "replaces", secret(999)).await, StatusCode::INSUFFICIENT_STORAGE);
    assert_eq!(relay.open_with(ROOMS_MAX, "replaces", secret(0)).await, StatusCode::OK);
    assert_eq!(relay.wait(0, 1, None).await.status, StatusCode::NOT_FOUND);
    assert_eq!(relay.wait(ROOMS_MAX, 1, None).await.status, StatusCode::OK);
    assert_eq!(relay.open_with(ROOMS_MAX + 1, "pass", secret(OWNER)).await, StatusCode::OK);
}

#[tokio::test]
async fn hasty_phone_is_slowed_and_its_neighbour_is_not() {
    let relay = Client::new();
    relay.update(1, 1, poll(1, "open")).await;
    let mut statuses = Vec::new();
    for _ in 0..200 {
        statuses.push(relay.vote(1, 1, 1, 0).await);
    }
    assert!(statuses.contains(&StatusCode::TOO_MANY_REQUESTS));
    assert_eq!(relay.vote(1, 2, 1, 0).await, StatusCode::OK);
}

#[tokio::test]
async fn invalid_updates_are_refused() {
    let relay = Client::new();
    let with = |field: &str, value: Value| {
        let mut poll = poll(1, "open");
        poll[field] = value;
        poll
    };
    for (poll, status) in [
        (with("text", "x".repeat(POLL_BYTES_MAX).into()), StatusCode::PAYLOAD_TOO_LARGE),
        (with("options", json!([])), StatusCode::UNPROCESSABLE_ENTITY),
        (
            with("phase", json!({"revealed": {"link": "https://example.org/"}})),
            StatusCode::UNPROCESSABLE_ENTITY,
        ),
    ] {
        assert_eq!(relay.update(1, 1, poll).await.status, status);
    }
    let short_key = json!({"key": "1234", "revision": 1});
    assert_eq!(relay.post("/relay/lecture", short_key).await.status, StatusCode::UNPROCESSABLE_ENTITY);
}

#[test]
fn students_page_uses_the_colours_of_the_main_page() {
    let tokens = include_str!("../../../../static/styles/tokens.css");
    let styles = include_str!("../../../../static/class/join.css");
    let colours: Vec<&str> = styles.split(": #").skip(1).map(|rest| &rest[..6]).collect();
    assert_ne!(colours, [] as [&str; 0]);
    for colour in colours {
        assert!(tokens.contains(colour), "#{colour} is not in tokens.css");
    }
}

#[test]
fn students_page_is_under_30_kb() {
    assert!(FILES.iter().map(|(_, _, text)| text.len()).sum::<usize>() < 30_000);
}
