//! A list that grows at its end and is cheap to clone.
//!
//! Every keyframe of a recording holds every log. So items are stored in pages and pages in volumes, which clones share.
//! A change copies only the last page, and now and then its volume and the list of volumes.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::{Index, Range};
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Items per page.
const ITEMS_PER_PAGE: usize = 32;
/// Pages per volume.
const PAGES_PER_VOLUME: usize = 16;

/// A list stored in pages. Clones share them.
#[derive(Clone)]
pub struct ChunkedVec<T> {
    /// The full pages, grouped into volumes.
    full: Arc<Vec<Arc<Volume<T>>>>,
    /// The items after the full pages.
    tail: Tail<T>,
    /// The number of items in all volumes.
    bound: usize,
    /// The number of items that `forget` has removed from the front of the list, but that are still stored. Memory
    /// is freed only a whole [`Volume`] at a time, so item 0 of the list is at this position in `full`.
    skipped: usize,
}

/// A group of pages. All volumes but the last are full.
type Volume<T> = Vec<Arc<[T]>>;

/// The last page. Each push asks whether it is shared, which costs `std`'s `Arc` an atomic write, and this one a read.
type Tail<T> = triomphe::Arc<Vec<T>>;

impl<T: Clone> ChunkedVec<T> {
    /// Returns how many items there are.
    pub fn len(&self) -> usize {
        self.bound + self.tail.len() - self.skipped
    }

    /// Whether the list is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the item at `index`, counted from 0.
    #[inline]
    pub fn get(&self, index: usize) -> Option<&T> {
        self.rest_of_page(index).first()
    }

    /// Returns the items from `index` to the end of their page. The slice is empty if `index` is past the end.
    #[inline]
    fn rest_of_page(&self, index: usize) -> &[T] {
        let at = index + self.skipped;
        match at.checked_sub(self.bound) {
            Some(tail_index) => self.tail.get(tail_index..).unwrap_or_default(),
            None => {
                let page = at / ITEMS_PER_PAGE;
                &self.full[page / PAGES_PER_VOLUME][page % PAGES_PER_VOLUME][at % ITEMS_PER_PAGE..]
            }
        }
    }

    /// Copies the items in a range, as far as they exist.
    pub fn copy(&self, range: Range<usize>) -> Vec<T> {
        let count = range.end.min(self.len()).saturating_sub(range.start);
        let mut items = Vec::with_capacity(count);
        while items.len() < count {
            let page = self.rest_of_page(range.start + items.len());
            items.extend_from_slice(&page[..page.len().min(count - items.len())]);
        }
        items
    }

    /// Returns an item for writing. Clones aren't affected.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        let at = index + self.skipped;
        match at.checked_sub(self.bound) {
            Some(tail_index) => Tail::make_mut(&mut self.tail).get_mut(tail_index),
            None => {
                let volume =
                    Arc::make_mut(&mut Arc::make_mut(&mut self.full)[at / ITEMS_PER_PAGE / PAGES_PER_VOLUME]);
                Arc::make_mut(&mut volume[at / ITEMS_PER_PAGE % PAGES_PER_VOLUME])
                    .get_mut(at % ITEMS_PER_PAGE)
            }
        }
    }

    /// Returns the last item.
    pub fn last(&self) -> Option<&T> {
        self.tail.last().or_else(|| self.len().checked_sub(1).and_then(|index| self.get(index)))
    }

    /// Returns all items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + Clone {
        self.from(0)
    }

    /// Returns the items from `index` on, in order.
    pub fn from(&self, index: usize) -> impl DoubleEndedIterator<Item = &T> + Clone {
        let at = index + self.skipped;
        let tail_index = at.saturating_sub(self.bound).min(self.tail.len());
        let (first, rest) =
            self.full[(at / ITEMS_PER_PAGE / PAGES_PER_VOLUME).min(self.full.len())..].split_first().unzip();
        let first = first
            .map_or(&[][..], |volume| &volume[(at / ITEMS_PER_PAGE % PAGES_PER_VOLUME).min(volume.len())..]);
        let (page, pages) = first.split_first().unzip();
        let page = page.map_or(&[][..], |page| &page[at % ITEMS_PER_PAGE..]);
        let rest = rest.unwrap_or_default().iter().flat_map(|volume| volume.iter());
        let pages = pages.unwrap_or_default().iter().chain(rest);
        page.iter().chain(pages.flat_map(|page| page.iter())).chain(&self.tail[tail_index..])
    }

    /// Returns the number of items at the front for which `is_before` holds. It must hold for no later item.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let mut low = 0;
        let mut high = self.len();
        while low < high {
            let middle = low.midpoint(high);
            if is_before(&self[middle]) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Puts an item at the end.
    #[inline]
    pub fn push(&mut self, item: T) {
        let tail = Tail::make_mut(&mut self.tail);
        tail.push(item);
        if tail.len() == ITEMS_PER_PAGE {
            self.close_page();
        }
    }

    /// Moves the tail, which is full, into the last volume.
    #[cold]
    fn close_page(&mut self) {
        let tail = Tail::make_mut(&mut self.tail);
        // This moves the items in one piece, where `drain` would move them one by one.
        let page = Arc::from(std::mem::take(tail));
        tail.reserve_exact(ITEMS_PER_PAGE);
        let full = Arc::make_mut(&mut self.full);
        match full.last_mut().filter(|volume| volume.len() < PAGES_PER_VOLUME) {
            Some(volume) => Arc::make_mut(volume).push(page),
            None => full.push(Arc::new(vec![page])),
        }
        self.bound += ITEMS_PER_PAGE;
    }

    /// Takes the first item out.
    pub fn pop_front(&mut self) -> Option<T> {
        let first = self.get(0).cloned();
        self.forget(1);
        first
    }

    /// Keeps only the first `keep` items.
    pub fn truncate(&mut self, keep: usize) {
        let at = keep + self.skipped;
        match at.checked_sub(self.bound) {
            // Every write to a disk truncates first, mostly by nothing. That must not copy a shared page.
            Some(tail_index) if tail_index >= self.tail.len() => {}
            Some(tail_index) => Tail::make_mut(&mut self.tail).truncate(tail_index),
            None => {
                let (volume, page) =
                    (at / ITEMS_PER_PAGE / PAGES_PER_VOLUME, at / ITEMS_PER_PAGE % PAGES_PER_VOLUME);
                self.tail = self.full[volume][page][..at % ITEMS_PER_PAGE].to_vec().into();
                let full = Arc::make_mut(&mut self.full);
                full.truncate(volume + usize::from(page > 0));
                full.get_mut(volume).into_iter().for_each(|last| Arc::make_mut(last).truncate(page));
                self.bound = at / ITEMS_PER_PAGE * ITEMS_PER_PAGE;
                self.free_dropped_volumes();
            }
        }
    }

    /// Drops the first `gone` items.
    pub fn forget(&mut self, gone: usize) {
        self.skipped += gone.min(self.len());
        let volumes = (self.skipped.min(self.bound) / ITEMS_PER_PAGE / PAGES_PER_VOLUME).min(self.full.len());
        Arc::make_mut(&mut self.full).drain(..volumes);
        self.skipped -= volumes * PAGES_PER_VOLUME * ITEMS_PER_PAGE;
        self.bound -= volumes * PAGES_PER_VOLUME * ITEMS_PER_PAGE;
        self.free_dropped_volumes();
    }

    /// Makes equal pages of both lists share memory. It works backwards and stops at the first volume that is already
    /// shared.
    pub fn share_memory_with(&mut self, with: &ChunkedVec<T>)
    where
        T: Eq,
    {
        if self.tail == with.tail {
            self.tail = with.tail.clone();
        }
        if self.skipped != with.skipped || Arc::ptr_eq(&self.full, &with.full) {
            return;
        }
        let volumes = Arc::make_mut(&mut self.full).iter_mut().zip(with.full.iter());
        for (own, other) in volumes.rev().take_while(|(own, other)| !Arc::ptr_eq(own, other)) {
            if own == other {
                *own = other.clone();
                continue;
            }
            let pages = Arc::make_mut(own).iter_mut().zip(other.iter());
            pages.filter(|(own, other)| own == other).for_each(|(own, other)| *own = other.clone());
        }
        if self.full == with.full {
            self.full = with.full.clone();
        }
    }

    /// Returns the number of items at the start of both lists that are in shared volumes, and so are equal.
    pub fn count_shared(&self, with: &ChunkedVec<T>) -> usize {
        let shared =
            self.full.iter().zip(with.full.iter()).take_while(|(own, other)| Arc::ptr_eq(own, other));
        let pages: usize = shared.map(|(volume, _)| volume.len()).sum();
        if self.skipped == with.skipped { (pages * ITEMS_PER_PAGE).saturating_sub(self.skipped) } else { 0 }
    }

    /// Frees the volumes once all their items are dropped.
    fn free_dropped_volumes(&mut self) {
        if self.skipped >= self.bound {
            Arc::make_mut(&mut self.full).clear();
            Tail::make_mut(&mut self.tail).drain(..self.skipped - self.bound);
            (self.bound, self.skipped) = (0, 0);
        }
    }
}

impl<T> Default for ChunkedVec<T> {
    fn default() -> ChunkedVec<T> {
        ChunkedVec { full: Arc::default(), tail: Tail::default(), bound: 0, skipped: 0 }
    }
}

impl<T: Clone> Index<usize> for ChunkedVec<T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        self.get(index).expect("it lies in the list")
    }
}

impl<T: Clone> Extend<T> for ChunkedVec<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        let mut items = items.into_iter();
        while let Some(first) = items.next() {
            let tail = Tail::make_mut(&mut self.tail);
            tail.push(first);
            tail.extend(items.by_ref().take(ITEMS_PER_PAGE - tail.len()));
            if tail.len() < ITEMS_PER_PAGE {
                break;
            }
            self.close_page();
        }
    }
}

impl<T: Clone> FromIterator<T> for ChunkedVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> ChunkedVec<T> {
        let mut pages = ChunkedVec::default();
        pages.extend(items);
        pages
    }
}

impl<T: Clone + PartialEq> PartialEq for ChunkedVec<T> {
    fn eq(&self, other: &ChunkedVec<T>) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<T: Clone + Eq> Eq for ChunkedVec<T> {}

impl<T: Clone + Hash> Hash for ChunkedVec<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len().hash(state);
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<T: Clone + fmt::Debug> fmt::Debug for ChunkedVec<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<T: Clone + Serialize> Serialize for ChunkedVec<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq((0..self.len()).map(|index| &self[index]))
    }
}

impl<'de, T: Clone + Deserialize<'de>> Deserialize<'de> for ChunkedVec<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<ChunkedVec<T>, D::Error> {
        Vec::deserialize(deserializer).map(|items| items.into_iter().collect())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn assert_same_items(pages: &ChunkedVec<u32>, list: &[u32]) {
        assert!(pages.iter().eq(list), "{pages:?}");
        assert!(pages.iter().rev().eq(list.iter().rev()));
        assert_eq!((pages.len(), pages.is_empty(), pages.last()), (list.len(), list.is_empty(), list.last()));
        for index in (0..list.len() + 300).step_by(7) {
            assert_eq!(pages.get(index), list.get(index));
            assert!(pages.copy(index..index + 40).iter().eq(list.iter().skip(index).take(40)));
            assert!(pages.from(index).eq(list.get(index..).unwrap_or_default()));
        }
    }

    proptest! {
        #[test]
        fn it_behaves_like_a_vec(steps in proptest::collection::vec((0..6u8, 0..400usize), 0..20)) {
            let (mut pages, mut list, mut clones) = (ChunkedVec::default(), Vec::new(), Vec::new());
            for (number, (step, size)) in steps.into_iter().enumerate() {
                let number = number as u32;
                match step {
                    0 if size < 9 => (0..size).for_each(|_| {
                        let first = (!list.is_empty()).then(|| list.remove(0));
                        assert_eq!(pages.pop_front(), first);
                    }),
                    1 => { pages.extend(0..size as u32); list.extend(0..size as u32); }
                    0 => (0..size).for_each(|_| { pages.push(number); list.push(number); }),
                    2 => { pages.truncate(size); list.truncate(size); }
                    3 => { pages.forget(size); list.drain(..size.min(list.len())); }
                    4 => clones.iter().for_each(|(other, _)| pages.share_memory_with(other)),
                    _ => {
                        clones.push((pages.clone(), list.clone()));
                        let pair = (pages.get_mut(size), list.get_mut(size));
                        if let (Some(one), Some(other)) = pair { *one += 1; *other += 1; }
                    }
                }
                assert_same_items(&pages, &list);
            }
            clones.iter().for_each(|(pages, list)| assert_same_items(pages, list));
        }
    }

    #[test]
    fn equal_parts_of_two_lists_share_memory() {
        let volume = PAGES_PER_VOLUME * ITEMS_PER_PAGE;
        let longer: ChunkedVec<usize> = (0..2 * volume + 70).collect();
        let mut shorter: ChunkedVec<usize> = (0..2 * volume + 40).collect();
        shorter.share_memory_with(&longer);
        let same = |volume: usize| Arc::ptr_eq(&shorter.full[volume], &longer.full[volume]);
        assert_eq!([0, 1, 2].map(same), [true, true, false], "the last volumes differ");
        assert!(Arc::ptr_eq(&shorter.full[2][0], &longer.full[2][0]), "but not in their first page");
        assert_eq!(shorter.count_shared(&longer), 2 * volume);
        shorter.extend(2 * volume + 40..2 * volume + 70);
        shorter.share_memory_with(&longer);
        shorter.truncate(longer.len());
        assert!(Arc::ptr_eq(&shorter.full, &longer.full) && Tail::ptr_eq(&shorter.tail, &longer.tail));
        *shorter.get_mut(volume + 1).unwrap() = 0;
        assert_eq!(shorter.count_shared(&longer), volume);
    }
}
