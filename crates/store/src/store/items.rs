//! The fields of a hash or the members of a set.

use std::cmp::Ordering;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};

use rpds::RedBlackTreeMapSync;

use super::Bytes;

/// Collections up to this size are compared item by item.
const MAX_COMPARED_ITEMS: usize = 64;

/// Names with values, sorted by name. The members of a set have empty values.
///
/// Revisions, keyframes and the judge keep many versions of a collection, and compare them. So a clone shares all
/// items, a change copies only a path in a tree, and large collections are compared by a fingerprint of 128 bits.
/// No answer of the store depends on a fingerprint, and none is stored.
#[derive(Clone, Default)]
pub struct Items {
    map: RedBlackTreeMapSync<Bytes, Bytes>,
    /// The exclusive or of [`fingerprint`] over all items, which doesn't depend on the order of changes. It is boxed,
    /// because it would make every record larger, also that of a string.
    fingerprint: Box<[u64; 2]>,
}

impl Items {
    pub fn len(&self) -> usize {
        self.map.size()
    }

    pub fn is_empty(&self) -> bool {
        self.map.is_empty()
    }

    pub fn get(&self, name: &[u8]) -> Option<&Bytes> {
        self.map.get(name)
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Bytes, &Bytes)> {
        self.map.iter().inspect(|_| super::work::count())
    }

    pub fn names(&self) -> impl ExactSizeIterator<Item = &Bytes> {
        self.iter().map(|(name, _)| name)
    }

    /// Iterates over each name, followed by its value.
    pub(crate) fn names_and_values(&self) -> impl Iterator<Item = &Bytes> {
        self.iter().flat_map(|(name, value)| [name, value])
    }

    /// Sets an item. Returns whether its name is new.
    pub fn insert(&mut self, name: &[u8], value: &[u8]) -> bool {
        let old = self.get(name).map(|old| fingerprint(name, old));
        self.toggle(old.unwrap_or_default());
        self.toggle(fingerprint(name, value));
        self.map.insert_mut(name.to_vec(), value.to_vec());
        old.is_none()
    }

    /// Removes an item. Returns whether it existed.
    pub fn remove(&mut self, name: &[u8]) -> bool {
        let Some(old) = self.get(name) else { return false };
        self.toggle(fingerprint(name, old));
        self.map.remove_mut(name)
    }

    fn toggle(&mut self, item: [u64; 2]) {
        *self.fingerprint = [self.fingerprint[0] ^ item[0], self.fingerprint[1] ^ item[1]];
    }
}

/// Hashes an item, with the same result on every platform.
fn fingerprint(name: &[u8], value: &[u8]) -> [u64; 2] {
    super::work::count();
    let mut hasher = DefaultHasher::new();
    [&(name.len() as u64).to_le_bytes(), name, value].into_iter().for_each(|bytes| hasher.write(bytes));
    let first = hasher.finish();
    hasher.write(&[0]);
    [first, hasher.finish()]
}

impl<'a> FromIterator<(&'a [u8], &'a [u8])> for Items {
    fn from_iter<I: IntoIterator<Item = (&'a [u8], &'a [u8])>>(all: I) -> Items {
        let mut items = Items::default();
        for (name, value) in all {
            items.insert(name, value);
        }
        items
    }
}

/// Small collections come first, in the order of their items.
impl Ord for Items {
    fn cmp(&self, other: &Items) -> Ordering {
        if self.len().max(other.len()) <= MAX_COMPARED_ITEMS {
            self.iter().cmp(other.iter())
        } else {
            (self.len(), &self.fingerprint).cmp(&(other.len(), &other.fingerprint))
        }
    }
}

impl PartialOrd for Items {
    fn partial_cmp(&self, other: &Items) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Items {
    fn eq(&self, other: &Items) -> bool {
        self.fingerprint == other.fingerprint && self.cmp(other).is_eq()
    }
}

impl Eq for Items {}

impl Hash for Items {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.fingerprint.hash(state);
    }
}

impl fmt::Debug for Items {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(16))]
        #[test]
        fn versions_are_equal_exactly_if_their_items_are(
            first in 55..75u8,
            steps in proptest::collection::vec((70..76u8, proptest::option::of(0..2u8)), 0..40),
        ) {
            let (mut items, mut map, mut versions) = (Items::default(), BTreeMap::new(), Vec::new());
            for (name, value) in (0..first).map(|name| (name, Some(0))).chain(steps) {
                match value {
                    Some(it) => prop_assert_eq!(items.insert(&[name], &[it]), map.insert(vec![name], vec![it]).is_none()),
                    None => prop_assert_eq!(items.remove(&[name]), map.remove(&vec![name]).is_some()),
                }
                versions.push((items.clone(), map.clone()));
            }
            let versions = &versions[usize::from(first) - 1..];
            for (items, map) in versions {
                prop_assert!(items.iter().eq(map));
                for (other, other_map) in versions {
                    prop_assert_eq!([items == other, items.cmp(other).is_eq()], [map == other_map; 2]);
                }
            }
        }
    }
}
