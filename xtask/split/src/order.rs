//! Orders functions so that similar ones are close together. gzip only finds nearby matches, so this saves about a
//! twelfth.

use std::cmp::Reverse;
use std::collections::VecDeque;

/// Length of the byte sequences ("words") that are compared.
const WORD_BYTES: usize = 6;
/// Words that occur in more functions than this are ignored.
const MAX_WORD_FREQUENCY: usize = 300;
/// The nearer part of gzip's window of 32 KiB, where a match takes fewer bits.
const GZIP_WINDOW: usize = 28_000;
/// Added to each body's length, so that a long body with many matches goes before a tiny one.
const LENGTH_BIAS: usize = 600;

/// Returns the indexes of the bodies in an order that compresses better.
pub fn order_by_similarity(bodies: &[&[u8]]) -> Vec<usize> {
    let (words, holders) = index_words(bodies);
    // How often each word occurs in the window, and the weight of each body's words that are in it.
    let (mut near, mut found) = (vec![0; holders.len()], vec![0; bodies.len()]);
    let (mut before, mut length) = (VecDeque::new(), 0);
    let mut left: Vec<usize> = (0..bodies.len()).collect();
    let mut order = Vec::new();
    let share = |found: usize, body: usize| found * 1_000 / (bodies[body].len() + LENGTH_BIAS);
    // A rare word counts more, because it has fewer other chances to be matched.
    let weight = |word: usize| 1_000 / holders[word].len();
    while let Some(slot) =
        (0..left.len()).max_by_key(|&slot| (share(found[left[slot]], left[slot]), Reverse(slot)))
    {
        let next = left.remove(slot);
        order.push(next);
        before.push_back(next);
        length += bodies[next].len();
        for &word in &words[next] {
            near[word] += 1;
            if near[word] == 1 {
                holders[word].iter().for_each(|&body| found[body] += weight(word));
            }
        }
        while length > GZIP_WINDOW && before.len() > 1 {
            let Some(gone) = before.pop_front() else { break };
            length -= bodies[gone].len();
            for &word in &words[gone] {
                near[word] -= 1;
                if near[word] == 0 {
                    holders[word].iter().for_each(|&body| found[body] -= weight(word));
                }
            }
        }
    }
    order
}

/// Returns the word ids of each body, and the bodies that contain each word. Common and unique words are left out.
fn index_words(bodies: &[&[u8]]) -> (Vec<Vec<usize>>, Vec<Vec<usize>>) {
    let mut occurrences: Vec<(u64, usize)> = Vec::new();
    for (index, body) in bodies.iter().enumerate() {
        for word in body.windows(WORD_BYTES) {
            occurrences.push((word.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)), index));
        }
    }
    occurrences.sort_unstable();
    occurrences.dedup();
    let mut words = vec![Vec::new(); bodies.len()];
    let mut holders: Vec<Vec<usize>> = Vec::new();
    for same in occurrences.chunk_by(|one, other| one.0 == other.0) {
        if (2..=MAX_WORD_FREQUENCY).contains(&same.len()) {
            same.iter().for_each(|&(_, body)| words[body].push(holders.len()));
            holders.push(same.iter().map(|&(_, body)| body).collect());
        }
    }
    (words, holders)
}
