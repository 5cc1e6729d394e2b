//! The store's recent changes, oldest first.
//!
//! Rewinding needs many copies of every store, so the changes are kept in chunks that clones share.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use super::{Bytes, Record};

/// The keys that one revision changed, sorted, with their previous records. This is a slice because most
/// changes touch one key, and a `BTreeMap` node has room for eleven.
pub(super) type Change = Arc<[(Bytes, Option<Arc<Record>>)]>;

/// Number of changes in a full chunk.
const CHUNK_LEN: usize = 32;

/// A copy-on-write queue of changes.
#[derive(Clone, Default)]
pub(super) struct Changes {
    chunks: VecDeque<Arc<Vec<Change>>>,
    /// Number of dropped changes at the start of the first chunk.
    skipped: usize,
}

impl Changes {
    pub fn len(&self) -> usize {
        let last = self.chunks.back().map_or(0, |chunk| chunk.len());
        self.chunks.len().saturating_sub(1) * CHUNK_LEN + last - self.skipped
    }

    pub fn iter(&self) -> impl Iterator<Item = &Change> {
        self.iter_from(0)
    }

    /// Iterates over the changes, skipping the first `start`.
    pub(crate) fn iter_from(&self, start: usize) -> impl Iterator<Item = &Change> {
        let at = start + self.skipped;
        self.chunks.iter().skip(at / CHUNK_LEN).flat_map(|chunk| chunk.iter()).skip(at % CHUNK_LEN)
    }

    pub fn push(&mut self, change: Change) {
        match self.chunks.back_mut().filter(|chunk| chunk.len() < CHUNK_LEN) {
            Some(chunk) => Arc::make_mut(chunk).push(change),
            None => self.chunks.push_back(Arc::new(vec![change])),
        }
    }

    /// Makes equal changes of both lists share memory. The contents do not change.
    ///
    /// `base` and `other_base` are the revisions just before each list's first change. It works backwards and
    /// stops at the first change that is already shared.
    pub fn share_memory_with(&mut self, base: u64, with: &Changes, other_base: u64) {
        let end = |changes: &Changes, base: u64| base + changes.len() as u64;
        let common = base.max(other_base)..end(self, base).min(end(with, other_base));
        for revision in common.rev() {
            let at = (revision - other_base) as usize + with.skipped;
            let other = &with.chunks[at / CHUNK_LEN][at % CHUNK_LEN];
            let at = (revision - base) as usize + self.skipped;
            let own = &self.chunks[at / CHUNK_LEN][at % CHUNK_LEN];
            if Arc::ptr_eq(own, other) {
                return;
            }
            if own == other {
                Arc::make_mut(&mut self.chunks[at / CHUNK_LEN])[at % CHUNK_LEN] = other.clone();
            }
        }
    }

    /// Drops the oldest `count` changes.
    pub(crate) fn drop_oldest(&mut self, count: usize) {
        if count >= self.len() {
            return *self = Changes::default();
        }
        self.skipped += count;
        self.chunks.drain(..self.skipped / CHUNK_LEN);
        self.skipped %= CHUNK_LEN;
    }
}

impl FromIterator<Change> for Changes {
    fn from_iter<I: IntoIterator<Item = Change>>(changes: I) -> Changes {
        let mut all = Changes::default();
        changes.into_iter().for_each(|change| all.push(change));
        all
    }
}

impl PartialEq for Changes {
    fn eq(&self, other: &Changes) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl Eq for Changes {}

impl fmt::Debug for Changes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn change(number: usize) -> Change {
        Arc::new([(number.to_string().into_bytes(), None)])
    }

    proptest! {
        #[test]
        fn behaves_like_a_queue(steps in proptest::collection::vec((0..3u8, 0..100usize), 0..20)) {
            let (mut changes, mut queue, mut copies) = (Changes::default(), VecDeque::new(), Vec::new());
            let mut dropped = 0;
            for (number, (step, count)) in steps.into_iter().enumerate() {
                copies.push((changes.clone(), queue.clone(), dropped));
                match step {
                    0 => {
                        (0..count).for_each(|_| changes.push(change(number)));
                        queue.extend((0..count).map(|_| change(number)));
                    }
                    1 => {
                        changes.drop_oldest(count);
                        dropped += queue.drain(..count.min(queue.len())).count() as u64;
                    }
                    _ => copies.iter().for_each(|(other, _, base)| changes.share_memory_with(dropped, other, *base)),
                }
                prop_assert_eq!(&changes, &queue.iter().cloned().collect());
                for start in (0..queue.len() + 3).step_by(3) {
                    prop_assert!(changes.iter_from(start).eq(queue.iter().skip(start)));
                }
            }
            for (changes, queue, _) in copies {
                prop_assert!(changes.len() == queue.len() && changes.iter().eq(queue.iter()));
            }
        }
    }

    #[test]
    fn equal_changes_share_memory() {
        let (mut early, mut late): (Changes, Changes) =
            ((0..50).map(change).collect(), (10..60).map(change).collect());
        early.share_memory_with(0, &late, 10);
        assert_eq!(early, (0..50).map(change).collect());
        assert!(early.iter_from(10).zip(late.iter()).all(|(own, other)| Arc::ptr_eq(own, other)));
        late.share_memory_with(10, &early, 0);
        assert_eq!(late, (10..60).map(change).collect());
    }
}
