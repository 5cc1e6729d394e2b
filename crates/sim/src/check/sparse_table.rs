//! A sparse copy-on-write table.
//!
//! A player keeps a checker in every keyframe, so the checker's records must be cheap to clone. Items are stored in
//! chunks and chunks in groups, which clones share until one of them writes. Numbers may have gaps, because a
//! hand-made snapshot can start a log anywhere.

use std::sync::Arc;

/// Chunks per group.
const CHUNKS_PER_GROUP: u64 = 64;

/// Items by number, stored in chunks of `ITEMS`. Use small chunks for tables that are numerous and short.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SparseTable<T, const ITEMS: usize = 64> {
    /// The non-empty groups, sorted by number.
    groups: Vec<(u64, Arc<Group<T, ITEMS>>)>,
}

/// At most [`CHUNKS_PER_GROUP`] chunks.
type Group<T, const ITEMS: usize> = Vec<Option<Arc<[Option<T>; ITEMS]>>>;

impl<T, const ITEMS: usize> Default for SparseTable<T, ITEMS> {
    fn default() -> SparseTable<T, ITEMS> {
        SparseTable { groups: Vec::new() }
    }
}

impl<T: Clone, const ITEMS: usize> SparseTable<T, ITEMS> {
    /// Items per chunk.
    const ITEMS_PER_CHUNK: u64 = ITEMS as u64;

    pub fn get(&self, number: u64) -> Option<&T> {
        let (_, group) = &self.groups[self.find(number / Self::ITEMS_PER_CHUNK / CHUNKS_PER_GROUP).ok()?];
        group.get((number / Self::ITEMS_PER_CHUNK % CHUNKS_PER_GROUP) as usize)?.as_ref()?
            [(number % Self::ITEMS_PER_CHUNK) as usize]
            .as_ref()
    }

    /// Returns an item's slot for writing. Clones aren't affected.
    pub fn slot(&mut self, number: u64) -> &mut Option<T> {
        let group = number / Self::ITEMS_PER_CHUNK / CHUNKS_PER_GROUP;
        let at = self.find(group).unwrap_or_else(|at| {
            self.groups.insert(at, (group, Arc::default()));
            at
        });
        let (group, chunk) = (
            Arc::make_mut(&mut self.groups[at].1),
            (number / Self::ITEMS_PER_CHUNK % CHUNKS_PER_GROUP) as usize,
        );
        if chunk >= group.len() {
            group.resize(chunk + 1, None);
        }
        let chunk = group[chunk].get_or_insert_with(|| Arc::new([const { None }; ITEMS]));
        &mut Arc::make_mut(chunk)[(number % Self::ITEMS_PER_CHUNK) as usize]
    }

    /// Returns the position of a group, or where to insert it.
    fn find(&self, group: u64) -> Result<usize, usize> {
        // Without gaps, no search is needed.
        let ahead =
            self.groups.first().and_then(|(first, _)| group.checked_sub(*first)).unwrap_or(0) as usize;
        match self.groups.get(ahead) {
            Some((number, _)) if *number == group => Ok(ahead),
            _ => self.groups.binary_search_by_key(&group, |(number, _)| *number),
        }
    }

    /// Returns all items with their numbers, in order.
    pub fn iter(&self) -> impl Iterator<Item = (u64, &T)> {
        self.from(0)
    }

    /// Returns the items from this number on, in order.
    pub fn from(&self, first: u64) -> impl Iterator<Item = (u64, &T)> {
        let start = self.find(first / Self::ITEMS_PER_CHUNK / CHUNKS_PER_GROUP).unwrap_or_else(|at| at);
        let chunks = self.groups[start..].iter().flat_map(move |(group, chunks)| {
            let before = (first / Self::ITEMS_PER_CHUNK)
                .saturating_sub(group * CHUNKS_PER_GROUP)
                .min(CHUNKS_PER_GROUP);
            (group * CHUNKS_PER_GROUP + before..).zip(chunks.get(before as usize..).unwrap_or_default())
        });
        let chunks = chunks.filter_map(|(number, chunk)| Some((number, chunk.as_ref()?)));
        let numbered = chunks.flat_map(move |(chunk, items)| {
            let before = first.saturating_sub(chunk * Self::ITEMS_PER_CHUNK);
            (chunk * Self::ITEMS_PER_CHUNK + before..).zip(&items[before as usize..])
        });
        numbered.filter_map(|(number, item)| Some((number, item.as_ref()?)))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]
        #[test]
        fn behaves_like_a_map_with_independent_clones(
            ranges in proptest::collection::vec((prop_oneof![0..400u64, 3_900..4_300u64], 1..100u64), 0..20),
        ) {
            let (mut table, mut map, mut clones) = (SparseTable::<u64>::default(), BTreeMap::new(), Vec::new());
            for ((from, count), value) in ranges.into_iter().zip(0..) {
                for number in from..from + count {
                    *table.slot(number) = Some(value);
                    map.insert(number, value);
                }
                clones.push((table.clone(), map.clone()));
            }
            for (table, map) in clones {
                prop_assert!((0..4_600).all(|number| table.get(number) == map.get(&number)));
                for first in (0..4_600).step_by(50) {
                    prop_assert!(table.from(first).eq(map.range(first..).map(|(number, item)| (*number, item))));
                }
            }
        }
    }
}
