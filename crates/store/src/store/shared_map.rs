//! A sorted map that is cheap to clone and to compare.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Bound;

use rpds::RedBlackTreeMapSync;

use super::{quick_hash, work};

/// Maps up to this size are compared item by item.
const MAX_COMPARED_ITEMS: usize = 64;

/// A map that is sorted by key.
///
/// Revisions, keyframes and the judge keep many versions of a map, and compare them. So a clone shares all items, a
/// change copies only a path in a tree, and large maps are compared by a fingerprint of 128 bits. No answer of the
/// store depends on a fingerprint, and none is stored.
#[derive(Clone)]
pub struct SharedMap<K: Ord, V> {
    tree: RedBlackTreeMapSync<K, V>,
    /// The sum of the items' hashes, which doesn't depend on the order of changes.
    fingerprint: u128,
}

impl<K: Ord, V> SharedMap<K, V> {
    pub fn len(&self) -> usize {
        self.tree.size()
    }

    pub fn is_empty(&self) -> bool {
        self.tree.is_empty()
    }

    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.tree.get(key)
    }

    /// Returns the lowest key, or `None` if the map is empty.
    pub fn first_key(&self) -> Option<&K> {
        self.tree.first().map(|(key, _)| key)
    }

    /// Returns the highest key, or `None` if the map is empty.
    pub fn last_key(&self) -> Option<&K> {
        self.tree.last().map(|(key, _)| key)
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&K, &V)> {
        self.tree.iter().inspect(|_| work::count())
    }

    pub fn keys(&self) -> impl ExactSizeIterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// Iterates over the items from the key `first` on.
    pub fn iter_from(&self, first: K) -> impl Iterator<Item = (&K, &V)> {
        self.tree.range((Bound::Included(first), Bound::Unbounded)).inspect(|_| work::count())
    }
}

impl<K: Ord + Hash, V: Hash> SharedMap<K, V> {
    /// Sets an item. Returns whether its key is new.
    pub fn insert(&mut self, key: K, value: V) -> bool {
        let old = self.tree.get(&key).map(|old| hash_item(&key, old));
        self.replace_hash(old.unwrap_or(0), hash_item(&key, &value));
        self.tree.insert_mut(key, value);
        old.is_none()
    }

    /// Removes an item. Returns whether it existed.
    pub fn remove<Q: Ord + Hash + ?Sized>(&mut self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        let Some(old) = self.tree.get(key) else { return false };
        self.replace_hash(hash_item(key, old), 0);
        self.tree.remove_mut(key)
    }

    /// Changes a value in place, and returns what `change` returns; `None` if there is no such key.
    pub fn update<Q: Ord + Hash + ?Sized, T>(
        &mut self,
        key: &Q,
        change: impl FnOnce(&mut V) -> T,
    ) -> Option<T>
    where
        K: Borrow<Q> + Clone,
        V: Clone,
    {
        let value = self.tree.get_mut(key)?;
        let old = hash_item(key, value);
        let result = change(value);
        let new = hash_item(key, value);
        self.replace_hash(old, new);
        Some(result)
    }

    /// Makes the items that both maps have share memory. It visits all items.
    pub fn share_items_with(&mut self, other: &SharedMap<K, V>)
    where
        K: Clone,
        V: Clone + Eq,
    {
        let mut shared = other.clone();
        for key in other.keys().filter(|key| self.get(key).is_none()) {
            shared.remove(key);
        }
        for (key, value) in self.iter().filter(|(key, value)| other.get(key) != Some(value)) {
            shared.insert(key.clone(), value.clone());
        }
        *self = shared;
    }

    fn replace_hash(&mut self, old: u128, new: u128) {
        self.fingerprint = self.fingerprint.wrapping_sub(old).wrapping_add(new);
    }
}

fn hash_item<Q: Hash + ?Sized, V: Hash>(key: &Q, value: &V) -> u128 {
    work::count();
    quick_hash::of(&(key, value))
}

impl<K: Ord, V> Default for SharedMap<K, V> {
    fn default() -> SharedMap<K, V> {
        SharedMap { tree: RedBlackTreeMapSync::new_sync(), fingerprint: 0 }
    }
}

impl<K: Ord + Hash, V: Hash> FromIterator<(K, V)> for SharedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(items: I) -> SharedMap<K, V> {
        let mut map = SharedMap::default();
        for (key, value) in items {
            map.insert(key, value);
        }
        map
    }
}

impl<K: Ord, V: PartialEq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &SharedMap<K, V>) -> bool {
        (self.len(), self.fingerprint) == (other.len(), other.fingerprint)
            && (self.len() > MAX_COMPARED_ITEMS || self.tree == other.tree)
    }
}

impl<K: Ord, V: Eq> Eq for SharedMap<K, V> {}

/// An arbitrary order, which is the same on every platform.
impl<K: Ord, V: Ord> Ord for SharedMap<K, V> {
    fn cmp(&self, other: &SharedMap<K, V>) -> Ordering {
        let order = (self.len(), self.fingerprint).cmp(&(other.len(), other.fingerprint));
        if order.is_ne() || self == other { order } else { self.tree.cmp(&other.tree) }
    }
}

impl<K: Ord, V: Ord> PartialOrd for SharedMap<K, V> {
    fn partial_cmp(&self, other: &SharedMap<K, V>) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K: Ord, V> Hash for SharedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.fingerprint.hash(state);
    }
}

impl<K: Ord + fmt::Debug, V: fmt::Debug> fmt::Debug for SharedMap<K, V> {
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
            steps in proptest::collection::vec((70..76u8, 0..3u8, 0..2u8), 0..40),
        ) {
            let (mut shared, mut plain, mut versions) = (SharedMap::default(), BTreeMap::new(), Vec::new());
            for (key, step, value) in (0..first).map(|key| (key, 0, 0)).chain(steps) {
                match step {
                    0 => prop_assert_eq!(shared.insert(key, value), plain.insert(key, value).is_none()),
                    1 => prop_assert_eq!(shared.remove(&key), plain.remove(&key).is_some()),
                    _ => {
                        let replace = |old: &mut u8| std::mem::replace(old, value);
                        prop_assert_eq!(shared.update(&key, replace), plain.get_mut(&key).map(replace));
                    }
                }
                versions.push((shared.clone(), plain.clone()));
            }
            let versions = &versions[usize::from(first) - 1..];
            for (shared, plain) in versions {
                prop_assert!(shared.iter().eq(plain) && shared.iter_from(71).eq(plain.range(71..)));
                let mut rebuilt = shared.clone();
                rebuilt.share_items_with(&versions[versions.len() / 2].0);
                prop_assert!(rebuilt == *shared && rebuilt.iter().eq(plain));
                for (other, other_plain) in versions {
                    prop_assert_eq!([shared == other, shared.cmp(other).is_eq()], [plain == other_plain; 2]);
                }
            }
        }
    }
}
