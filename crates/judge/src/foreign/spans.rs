//! A map from indexes to values that stores equal neighbours once.
//!
//! A short line can name thousands of entries, again and again. With spans, the work for a message grows with the number
//! of its terms, not of its entries.

use std::collections::BTreeMap;

/// The indexes from `first` to `last`, both included, with their value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Span<V> {
    pub first: i64,
    pub last: i64,
    pub value: V,
}

/// Spans that don't overlap. Two that touch have different values.
#[derive(Clone, Debug)]
pub(super) struct Spans<V>(BTreeMap<i64, (i64, V)>);

impl<V> Default for Spans<V> {
    fn default() -> Self {
        Spans(BTreeMap::new())
    }
}

impl<V: Copy + PartialEq> Spans<V> {
    pub(super) fn get(&self, index: i64) -> Option<V> {
        self.within(index, index).next().map(|span| span.value)
    }

    /// Returns the spans from `first` to `last`, cut to fit, the highest first.
    pub(super) fn within(&self, first: i64, last: i64) -> impl Iterator<Item = Span<V>> {
        let spans =
            self.0.range(..=last).rev().take_while(move |(_, (end, _))| first <= last && *end >= first);
        spans.map(move |(start, (end, value))| Span {
            first: first.max(*start),
            last: last.min(*end),
            value: *value,
        })
    }

    /// Returns the ranges from `first` to `last` that have no value, or one that `keeps` refuses.
    pub(super) fn gaps(&self, first: i64, mut last: i64, keeps: impl Fn(V) -> bool) -> Vec<(i64, i64)> {
        let mut gaps = Vec::new();
        for span in self.within(first, last).filter(|span| keeps(span.value)) {
            gaps.extend((span.last < last).then_some((span.last + 1, last)));
            last = span.first - 1;
        }
        gaps.extend((first <= last).then_some((first, last)));
        gaps
    }

    /// Returns the parts of `spans` that have another value here, or none. The spans must follow each other without gaps.
    pub(super) fn differences(&self, spans: &[Span<V>]) -> Vec<Span<V>> {
        let Some((lowest, highest)) = spans.first().zip(spans.last()) else { return Vec::new() };
        let (mut known, mut differences) = (self.within(lowest.first, highest.last).peekable(), Vec::new());
        for span in spans.iter().rev() {
            let mut last = span.last;
            while let Some(old) = known.peek().copied().filter(|old| old.last >= span.first) {
                if old.value == span.value {
                    differences.extend((old.last < last).then_some(Span {
                        first: old.last + 1,
                        last,
                        ..*span
                    }));
                    last = old.first - 1;
                }
                if old.first < span.first {
                    break;
                }
                known.next();
            }
            differences.extend((span.first <= last).then_some(Span { last, ..*span }));
        }
        differences.reverse();
        differences
    }

    pub(super) fn set(&mut self, mut first: i64, mut last: i64, value: V) {
        if first > last || self.within(first, last).next() == Some(Span { first, last, value }) {
            return;
        }
        // Most often a span just grows.
        if let Some((start, (end, old))) = self.0.range_mut(..=last + 1).next_back()
            && *start <= first
            && *end + 1 >= first
            && *old == value
        {
            *end = last.max(*end);
            return;
        }
        self.remove(first, last);
        if let Some((start, _)) =
            self.0.range(..first).next_back().filter(|(_, old)| **old == (first - 1, value))
        {
            first = *start;
        }
        if let Some((end, _)) = self.0.get(&(last + 1)).copied().filter(|(_, old)| *old == value) {
            self.0.remove(&(last + 1));
            last = end;
        }
        self.0.insert(first, (last, value));
    }

    pub(super) fn remove(&mut self, first: i64, last: i64) {
        while let Some((&start, &(end, value))) = self.0.range(..=last).next_back()
            && first <= last
            && end >= first
        {
            if start < first {
                self.0.insert(start, (first - 1, value));
            } else {
                self.0.remove(&start);
            }
            if end > last {
                self.0.insert(last + 1, (end, value));
            }
        }
    }
}
