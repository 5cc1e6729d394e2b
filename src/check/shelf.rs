//! A sparse copy-on-write table.
//!
//! A player keeps a witness in every keyframe, so the witness's records must be cheap to clone. Items are stored in
//! chunks and chunks in groups, which clones share until one of them writes. Numbers may have gaps, because a
//! hand-made snapshot can start a log anywhere.

use std::sync::Arc;

/// Chunks per group.
const BAY: u64 = 64;

/// Items by number, stored in chunks of `ITEMS`. Use small chunks for tables that are numerous and short.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shelf<T, const ITEMS: usize = 64> {
    /// The non-empty groups, sorted by number.
    bays: Vec<(u64, Arc<Bay<T, ITEMS>>)>,
}

/// At most [`GROUP`] chunks.
type Bay<T, const ITEMS: usize> = Vec<Option<Arc<[Option<T>; ITEMS]>>>;

impl<T, const ITEMS: usize> Default for Shelf<T, ITEMS> {
    fn default() -> Shelf<T, ITEMS> {
        Shelf { bays: Vec::new() }
    }
}

impl<T: Clone, const ITEMS: usize> Shelf<T, ITEMS> {
    /// Items per chunk.
    const BOARD: u64 = ITEMS as u64;

    pub fn get(&self, number: u64) -> Option<&T> {
        let (_, bay) = &self.bays[self.find(number / Self::BOARD / BAY).ok()?];
        bay.get((number / Self::BOARD % BAY) as usize)?.as_ref()?[(number % Self::BOARD) as usize].as_ref()
    }

    /// Returns an item's slot for writing. Clones aren't affected.
    pub fn place(&mut self, number: u64) -> &mut Option<T> {
        let bay = number / Self::BOARD / BAY;
        let at = self.find(bay).unwrap_or_else(|at| {
            self.bays.insert(at, (bay, Arc::default()));
            at
        });
        let (bay, board) = (Arc::make_mut(&mut self.bays[at].1), (number / Self::BOARD % BAY) as usize);
        bay.resize(bay.len().max(board + 1), None);
        let board = bay[board].get_or_insert_with(|| Arc::new([const { None }; ITEMS]));
        &mut Arc::make_mut(board)[(number % Self::BOARD) as usize]
    }

    /// Returns the position of a group, or where to insert it.
    fn find(&self, bay: u64) -> Result<usize, usize> {
        // Without gaps, no search is needed.
        let ahead = self.bays.first().and_then(|(first, _)| bay.checked_sub(*first)).unwrap_or(0) as usize;
        match self.bays.get(ahead) {
            Some((number, _)) if *number == bay => Ok(ahead),
            _ => self.bays.binary_search_by_key(&bay, |(number, _)| *number),
        }
    }

    /// Returns all items with their numbers, in order.
    pub fn iter(&self) -> impl Iterator<Item = (u64, &T)> {
        self.from(0)
    }

    /// Returns the items from this number on, in order.
    pub fn from(&self, first: u64) -> impl Iterator<Item = (u64, &T)> {
        let start = self.find(first / Self::BOARD / BAY).unwrap_or_else(|at| at);
        let boards = self.bays[start..].iter().flat_map(move |(bay, boards)| {
            let before = (first / Self::BOARD).saturating_sub(bay * BAY).min(BAY);
            (bay * BAY + before..).zip(boards.get(before as usize..).unwrap_or_default())
        });
        let boards = boards.filter_map(|(number, board)| Some((number, board.as_ref()?)));
        let numbered = boards.flat_map(move |(board, items)| {
            let before = first.saturating_sub(board * Self::BOARD);
            (board * Self::BOARD + before..).zip(&items[before as usize..])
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
        fn it_is_a_table_whose_clones_never_change(
            ranges in proptest::collection::vec((prop_oneof![0..400u64, 3_900..4_300u64], 1..100u64), 0..20),
        ) {
            let (mut table, mut map, mut clones) = (Shelf::<u64>::default(), BTreeMap::new(), Vec::new());
            for ((from, count), value) in ranges.into_iter().zip(0..) {
                for number in from..from + count {
                    *table.place(number) = Some(value);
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
