//! One lecturer's room: the current poll, and the phones with their votes.

use super::wire::{Phase, PhoneView, Poll, Refusal, Secret, Tally, Update, Vote};
use governor::{DefaultDirectRateLimiter, Quota, RateLimiter};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;

pub const PHONES_MAX: usize = 2_000;
/// How long a phone's request is held. Proxies commonly give up after 30 or 60 s.
pub const HOLD: Duration = Duration::from_secs(20);
/// A phone that has been silent for this long is asleep or has left. Its vote stays.
const PHONE_ABSENCE: Duration = Duration::from_secs(30);
/// A silent phone remains a member for this long, unless the room is full.
const MEMBER_ABSENCE: Duration = Duration::from_hours(2);
/// The time that a new room has to gain a member, before another lecturer may take its place.
pub const GRACE_PERIOD: Duration = Duration::from_mins(10);
/// A room is removed once its lecturer has been silent for this long. The lecturer's next update restores it.
pub const LECTURER_ABSENCE: Duration = Duration::from_mins(10);

/// Rates are limited per phone and per room. A whole hall may share one IP address.
const VOTES: Quota = quota(2, 10);
const UPDATES: Quota = quota(10, 50);

const fn quota(per_second: u32, burst: u32) -> Quota {
    Quota::per_second(NonZeroU32::new(per_second).unwrap()).allow_burst(NonZeroU32::new(burst).unwrap())
}

/// Returns the code of a key's room. Deriving it lets a restarted relay give the lecturer the same room.
pub fn code_of(key: &Secret) -> String {
    /// Omits characters that are confused on a projector, and vowels, which could spell words.
    const ALPHABET: &[u8; 25] = b"234679CDFGHJKLMNPQRTVWXYZ";
    let digits = std::iter::successors(Some(key.derive(0)), |rest| Some(rest / 25));
    digits.take(6).map(|rest| char::from(ALPHABET[(rest % 25) as usize])).collect()
}

/// Returns a phone's pseudonym in the list of members. Ballots use the poll's id instead, which is never this high.
fn member_id(voter: &Secret) -> u64 {
    voter.derive(u64::MAX)
}

struct Phone {
    member_id: u64,
    last_seen: Instant,
    /// The pseudonym and option of its vote in the current poll.
    ballot: Option<(u64, usize)>,
    votes: DefaultDirectRateLimiter,
}

impl Phone {
    /// Whether it has voted in the current poll, or has been silent for less than `absence`.
    fn is_active(&self, absence: Duration) -> bool {
        self.ballot.is_some() || self.last_seen.elapsed() < absence
    }
}

pub struct Room {
    key: Secret,
    opened: Instant,
    last_update: Instant,
    updates: DefaultDirectRateLimiter,
    revision: watch::Sender<u64>,
    poll: Option<Arc<Poll>>,
    phones: BTreeMap<Secret, Phone>,
    /// The members who may take part, if the room is closed to newcomers.
    admitted: Option<BTreeSet<u64>>,
}

impl Room {
    pub fn new(key: Secret) -> Self {
        Room {
            key,
            opened: Instant::now(),
            last_update: Instant::now(),
            updates: RateLimiter::direct(UPDATES),
            revision: watch::Sender::new(0),
            poll: None,
            phones: BTreeMap::new(),
            admitted: None,
        }
    }

    pub fn is_abandoned(&self) -> bool {
        self.last_update.elapsed() > LECTURER_ABSENCE
    }

    /// Whether only its lecturer keeps it open, as a forgotten tab does.
    pub fn is_idle(&self) -> bool {
        self.opened.elapsed() > GRACE_PERIOD
            && !self.phones.values().any(|phone| phone.is_active(MEMBER_ABSENCE))
    }

    pub fn belongs_to(&self, key: &Secret) -> bool {
        self.key == *key
    }

    pub fn update(&mut self, update: Update, join: Arc<str>) -> Result<Tally, Refusal> {
        if !self.belongs_to(&update.key) {
            return Err(Refusal::CodeTaken);
        }
        self.updates.check().map_err(|_| Refusal::TooFast)?;
        self.last_update = Instant::now();
        let absence = if self.phones.len() < PHONES_MAX { MEMBER_ABSENCE } else { PHONE_ABSENCE };
        self.phones.retain(|_, phone| phone.is_active(absence));
        let tally = Tally {
            code: code_of(&self.key),
            join,
            revision: *self.revision.borrow(),
            phones: self.phones.values().filter(|phone| phone.is_active(PHONE_ABSENCE)).count(),
            members: self.phones.values().map(|phone| phone.member_id).collect(),
            poll: self.poll.as_ref().map(|poll| poll.id),
            ballots: self.phones.values().filter_map(|phone| phone.ballot).collect(),
        };
        if update.revision > tally.revision {
            if update.poll.as_ref().map(|poll| poll.id) != tally.poll {
                self.phones.values_mut().for_each(|phone| phone.ballot = None);
            }
            if let Some(admitted) = &update.admitted {
                self.phones.retain(|_, phone| admitted.contains(&phone.member_id));
            }
            self.admitted = update.admitted;
            self.poll = update.poll;
            self.revision.send_replace(update.revision);
        }
        Ok(tally)
    }

    /// Counts a phone as present, and returns a receiver of the room's revisions.
    pub fn enter(&mut self, voter: &Secret) -> Result<watch::Receiver<u64>, Refusal> {
        self.phone(voter)?;
        Ok(self.revision.subscribe())
    }

    pub fn view(&mut self, voter: &Secret) -> Result<PhoneView, Refusal> {
        let choice = self.phone(voter)?.ballot.map(|(_, choice)| choice);
        Ok(PhoneView { revision: *self.revision.borrow(), poll: self.poll.clone(), choice })
    }

    pub fn vote(&mut self, vote: &Vote) -> Result<(), Refusal> {
        let poll = self.poll.as_ref().filter(|poll| poll.id == vote.poll && poll.phase == Phase::Open);
        if vote.choice >= poll.ok_or(Refusal::PollClosed)?.options.len() {
            return Err(Refusal::UnknownOption);
        }
        let phone = self.phone(&vote.voter)?;
        phone.votes.check().map_err(|_| Refusal::TooFast)?;
        phone.ballot = Some((vote.voter.derive(vote.poll), vote.choice));
        Ok(())
    }

    fn phone(&mut self, voter: &Secret) -> Result<&mut Phone, Refusal> {
        let member_id = member_id(voter);
        if self.admitted.as_ref().is_some_and(|admitted| !admitted.contains(&member_id)) {
            return Err(Refusal::RoomClosed);
        }
        if self.phones.len() >= PHONES_MAX && !self.phones.contains_key(voter) {
            return Err(Refusal::RoomFull);
        }
        let last_seen = Instant::now();
        let new = || Phone { member_id, last_seen, ballot: None, votes: RateLimiter::direct(VOTES) };
        let phone = self.phones.entry(voter.clone()).or_insert_with(new);
        phone.last_seen = last_seen;
        Ok(phone)
    }
}
