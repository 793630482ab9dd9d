//! The commands that a state machine has executed. Sequences share their prefixes, so a reply can cheaply carry the
//! state of a server that has executed thousands of requests.

use super::{NodeId, Value};
use std::cmp::Ordering;
use std::rc::Rc;

/// A persistent list of values in execution order. Clones share their prefix, so a reply can cheaply carry the state of
/// a server that has served thousands of requests.
#[derive(Clone, Debug, Default)]
pub struct Sequence(Option<Rc<Link>>);

#[derive(Debug)]
struct Link {
    value: Value,
    before: Sequence,
    length: u32,
    /// A hash of all values so far. Sequences with equal length and digest are considered equal.
    digest: u64,
    /// All commands so far, for fast membership tests.
    members: rpds::RedBlackTreeSet<(Value, Option<RequestId>)>,
}

/// The node that issued a command, and its number for the command. Distinguishes commands with the same text.
pub(crate) type RequestId = (NodeId, u32);

impl Sequence {
    /// Returns the sequence with a value appended.
    #[must_use]
    pub fn then(&self, value: Value) -> Sequence {
        self.then_command(value, None)
    }

    /// Like [`Self::then`], but also records the request's id. Comparisons of sequences ignore ids.
    pub(crate) fn then_command(&self, value: Value, id: Option<RequestId>) -> Sequence {
        let length = self.len() + 1;
        let digest = mix(self.digest(), &value);
        let members = self.0.as_ref().map_or_default(|link| link.members.clone());
        let members = members.insert((value.clone(), id));
        Sequence(Some(Rc::new(Link { value, before: self.clone(), length, digest, members })))
    }

    /// Whether the request with this value and id was executed.
    pub(crate) fn contains_command(&self, value: &Value, id: Option<RequestId>) -> bool {
        self.0.as_ref().is_some_and(|link| link.members.contains(&(value.clone(), id)))
    }

    /// The number of values.
    pub fn len(&self) -> u32 {
        self.0.as_ref().map_or(0, |link| link.length)
    }

    /// Whether nothing has been executed.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Iterates over the values, latest first.
    pub fn latest_first(&self) -> impl Iterator<Item = &Value> {
        self.links().map(|link| &link.value)
    }

    /// The values in order.
    pub fn values(&self) -> Vec<&Value> {
        let mut values: Vec<&Value> = self.latest_first().collect();
        values.reverse();
        values
    }

    /// Whether a value was executed.
    pub fn contains(&self, value: &Value) -> bool {
        let first = self.0.as_ref().and_then(|link| link.members.range((value.clone(), None)..).next());
        first.is_some_and(|(member, _)| member == value)
    }

    /// Returns the prefix that ends with the last occurrence of a value.
    pub fn through(&self, value: &Value) -> Option<Sequence> {
        let mut rest = Some(self).filter(|sequence| sequence.contains(value))?;
        while let Some(link) = &rest.0 {
            if link.value == *value {
                return Some(rest.clone());
            }
            rest = &link.before;
        }
        None
    }

    /// Returns the prefix of the given length.
    #[must_use]
    pub fn first(&self, length: u32) -> Sequence {
        let mut rest = self;
        while let Some(link) = rest.0.as_ref().filter(|link| link.length > length) {
            rest = &link.before;
        }
        rest.clone()
    }

    /// Whether `other` starts with this sequence.
    pub fn is_prefix_of(&self, other: &Sequence) -> bool {
        other.first(self.len()) == *self
    }

    /// Whether either sequence is a prefix of the other.
    pub fn fits(&self, other: &Sequence) -> bool {
        self.is_prefix_of(other) || other.is_prefix_of(self)
    }

    fn digest(&self) -> u64 {
        self.0.as_ref().map_or(0xcbf2_9ce4_8422_2325, |link| link.digest)
    }

    fn links(&self) -> impl Iterator<Item = &Link> {
        std::iter::successors(self.0.as_deref(), |link| link.before.0.as_deref())
    }
}

/// Adds a value to an FNV-1a digest. The value's length is included, so that boundaries between values matter.
fn mix(digest: u64, value: &Value) -> u64 {
    let text = value.as_str();
    let request =
        value.request_id().map(|(client, number)| number.to_le_bytes().into_iter().chain([client.0]));
    let length = u8::try_from(text.len() & 0xff).expect("the length is masked to one byte");
    text.bytes()
        .chain([length])
        .chain(request.into_iter().flatten())
        .fold(digest, |digest, byte| (digest ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3))
}

impl PartialEq for Sequence {
    fn eq(&self, other: &Self) -> bool {
        (self.len(), self.digest()) == (other.len(), other.digest())
    }
}

impl Eq for Sequence {}

impl std::hash::Hash for Sequence {
    fn hash<H: std::hash::Hasher>(&self, hasher: &mut H) {
        (self.len(), self.digest()).hash(hasher);
    }
}

impl PartialOrd for Sequence {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Sequence {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.len(), self.digest()).cmp(&(other.len(), other.digest()))
    }
}

impl FromIterator<Value> for Sequence {
    fn from_iter<I: IntoIterator<Item = Value>>(values: I) -> Self {
        values.into_iter().fold(Sequence::default(), |sequence, value| sequence.then(value))
    }
}

/// Drops the links iteratively. A recursive drop of a long sequence would overflow the stack.
impl Drop for Sequence {
    fn drop(&mut self) {
        let mut rest = self.0.take();
        while let Some(link) = rest.and_then(|link| Rc::try_unwrap(link).ok()) {
            let mut link = link;
            rest = link.before.0.take();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sequence(text: &str) -> Sequence {
        text.split_whitespace().map(Value::new).collect()
    }

    #[test]
    fn sequence_keeps_values_in_order() {
        let both = sequence("m2 m1");
        assert_eq!(both.values(), [&Value::new("m2"), &Value::new("m1")]);
        assert_eq!((both.len(), both.is_empty(), Sequence::default().is_empty()), (2, false, true));
        assert_ne!(both, sequence("m1 m2"));
        assert_ne!(sequence("ab c"), sequence("a bc"));
        assert_eq!(both.through(&Value::new("m2")), Some(sequence("m2")));
        assert_eq!(both.through(&Value::new("m3")), None);
        assert_eq!(both.first(1), sequence("m2"));
    }

    #[test]
    fn prefixes_are_recognized() {
        assert!(sequence("m2").is_prefix_of(&sequence("m2 m1")));
        assert!(!sequence("m1").is_prefix_of(&sequence("m2 m1")));
        assert!(sequence("m2 m1").fits(&sequence("m2")));
        assert!(!sequence("m2 m1").fits(&sequence("m1")));
        assert!(Sequence::default().fits(&sequence("m1")));
    }

    #[test]
    fn dropping_a_long_sequence_does_not_overflow_the_stack() {
        let long: Sequence = (0..200_000).map(|i| Value::new(&i.to_string())).collect();
        let shared = long.clone();
        drop(long);
        assert_eq!(shared.len(), 200_000);
    }
}
