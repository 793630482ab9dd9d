//! Decides who may open a room.

use super::wire::{Refusal, Secret, Update};

/// The keys that a relay was started with.
#[derive(Clone)]
pub struct Access {
    /// The key in the printed link. It gets a room even when other lecturers have taken all others.
    owner: Secret,
    /// The digest of `--server-key`, if there is one. Browsers store this instead of the key.
    pass: Option<Secret>,
}

impl Access {
    pub fn new(owner: Secret, server_key: Option<&str>) -> Self {
        Access { owner, pass: server_key.map(Secret::digest) }
    }

    pub fn owner(&self) -> &Secret {
        &self.owner
    }

    pub fn has_server_key(&self) -> bool {
        self.pass.is_some()
    }

    pub(super) fn is_owner(&self, update: &Update) -> bool {
        update.key == self.owner || update.pass.as_ref() == Some(&self.owner)
    }

    pub(super) fn may_open_room(&self, update: &Update) -> bool {
        self.is_owner(update) || self.has_server_key() && update.pass == self.pass
    }

    /// Returns the pass in exchange for the server key, the printed link's key or the pass itself. Unlike the printed link,
    /// the pass stays valid after a restart. A server without a key has none.
    pub(super) fn pass_for(&self, key: &str) -> Result<Option<&Secret>, Refusal> {
        // Digests are compared, so that the time taken reveals nothing about a key.
        let owner = Secret::digest(&self.owner.to_hex());
        let Some(pass) = &self.pass else {
            return if Secret::digest(key) == owner { Ok(None) } else { Err(Refusal::LinkRequired) };
        };
        let accepted = [pass.clone(), owner, Secret::digest(&pass.to_hex())];
        if accepted.contains(&Secret::digest(key)) { Ok(Some(pass)) } else { Err(Refusal::KeyRequired) }
    }
}
