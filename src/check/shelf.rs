//! A long table of numbered items that is cheap to clone.
//!
//! The witness remembers the whole history, and a player keeps many witnesses, one for each moment it can go
//! back to. So the items stand on boards, and the boards in bays, which clones share until one of them writes.
//! Numbers may have gaps: a hand-made snapshot may begin a log anywhere.

use std::sync::Arc;

/// So many boards stand side by side in one bay.
const BAY: u64 = 64;

/// Items by number, of which clones share what they have in common. So many stand on a board: few where there are
/// many shelves with little on them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shelf<T, const ITEMS: usize = 64> {
    /// The bays that hold something, by their numbers.
    bays: Vec<(u64, Arc<Bay<T, ITEMS>>)>,
}

/// As many boards as are needed, at most [`BAY`].
type Bay<T, const ITEMS: usize> = Vec<Option<Arc<[Option<T>; ITEMS]>>>;

impl<T, const ITEMS: usize> Default for Shelf<T, ITEMS> {
    fn default() -> Shelf<T, ITEMS> {
        Shelf { bays: Vec::new() }
    }
}

impl<T: Clone, const ITEMS: usize> Shelf<T, ITEMS> {
    /// As many as stand on a board.
    const BOARD: u64 = ITEMS as u64;

    pub fn get(&self, number: u64) -> Option<&T> {
        let (_, bay) = &self.bays[self.find(number / Self::BOARD / BAY).ok()?];
        bay.get((number / Self::BOARD % BAY) as usize)?.as_ref()?[(number % Self::BOARD) as usize].as_ref()
    }

    /// The place of an item, to be written; what clones see there stays.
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

    /// Where this bay stands, or would have to.
    fn find(&self, bay: u64) -> Result<usize, usize> {
        // Mostly none is missing, and no search is needed.
        let ahead = self.bays.first().and_then(|(first, _)| bay.checked_sub(*first)).unwrap_or(0) as usize;
        match self.bays.get(ahead) {
            Some((number, _)) if *number == bay => Ok(ahead),
            _ => self.bays.binary_search_by_key(&bay, |(number, _)| *number),
        }
    }

    /// All items with their numbers, in order.
    pub fn iter(&self) -> impl Iterator<Item = (u64, &T)> {
        self.from(0)
    }

    /// The items from this number on, in order.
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
