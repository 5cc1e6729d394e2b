//! A compact histogram of durations. Bins grow logarithmically, so values are accurate to 1/64.

/// Number of bins between a value and its double. Values below this have a bin each.
const BINS_PER_DOUBLING: u64 = 64;

/// A histogram of durations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spread {
    /// The bins that are in use and their counts, sorted by bin.
    counts: Vec<(u64, u64)>,
}

impl Spread {
    /// Records a duration.
    pub fn add(&mut self, span: u64) {
        self.add_to_bin(bin_of(span), 1);
    }

    /// Merges another histogram into this one.
    pub fn add_all(&mut self, other: &Spread) {
        other.counts.iter().for_each(|(bin, count)| self.add_to_bin(*bin, *count));
    }

    /// Returns a percentile, rounded down by at most 1/64; `None` if the histogram is empty.
    pub fn percentile(&self, percent: u64) -> Option<u64> {
        let all: u64 = self.counts.iter().map(|(_, count)| count).sum();
        let rank = (all * percent).div_ceil(100).max(1);
        let mut seen = 0;
        let found = self.counts.iter().find(|(_, count)| {
            seen += count;
            seen >= rank
        });
        found.map(|(bin, _)| lower_bound(*bin))
    }

    fn add_to_bin(&mut self, bin: u64, count: u64) {
        match self.counts.binary_search_by_key(&bin, |(other, _)| *other) {
            Ok(position) => self.counts[position].1 += count,
            Err(position) => self.counts.insert(position, (bin, count)),
        }
    }
}

fn bin_of(span: u64) -> u64 {
    let doublings =
        (span / BINS_PER_DOUBLING).checked_ilog2().map_or(0, |doublings| u64::from(doublings) + 1);
    match doublings {
        0 => span,
        doublings => doublings * BINS_PER_DOUBLING + (span >> (doublings - 1)) - BINS_PER_DOUBLING,
    }
}

/// Returns the smallest duration in a bin.
fn lower_bound(bin: u64) -> u64 {
    match bin / BINS_PER_DOUBLING {
        0 => bin,
        doublings => (bin - doublings * BINS_PER_DOUBLING + BINS_PER_DOUBLING) << (doublings - 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bins_are_narrow_and_contain_their_lower_bound() {
        for span in (0..70_000).chain([1 << 30, (1 << 40) + 12_345, u64::MAX]) {
            let lower_bound = lower_bound(bin_of(span));
            assert!(
                lower_bound <= span && span - lower_bound <= span / BINS_PER_DOUBLING,
                "{span}: {lower_bound}"
            );
            assert_eq!(bin_of(lower_bound), bin_of(span));
        }
        assert!((1..70_000).all(|span| bin_of(span) >= bin_of(span - 1)));
    }

    #[test]
    fn percentiles_match_the_recorded_values() {
        let mut spread = Spread::default();
        assert_eq!(spread.percentile(50), None);
        (1..=60).for_each(|span| spread.add(span));
        assert_eq!([1, 50, 99, 100].map(|percent| spread.percentile(percent)), [1, 30, 60, 60].map(Some));
        let mut both = Spread::default();
        both.add(2_048);
        both.add_all(&spread);
        assert_eq!((both.percentile(50), both.percentile(100)), (Some(31), Some(2_048)));
    }
}
