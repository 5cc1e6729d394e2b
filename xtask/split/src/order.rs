//! Orders functions so that similar ones are close together. gzip only finds nearby matches, so this saves about a
//! twelfth.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap, VecDeque};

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
    let mut left: BTreeSet<usize> = (0..bodies.len()).collect();
    let mut order = Vec::new();
    let share = |found: usize, body: usize| found * 1_000 / (bodies[body].len() + LENGTH_BIAS);
    // A rare word counts more, because it has fewer other chances to be matched.
    let weight = |word: usize| 1_000 / holders[word].len();
    while let Some(&next) = left.iter().max_by_key(|&&body| (share(found[body], body), Reverse(body))) {
        left.remove(&next);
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
    let mut numbers = HashMap::new();
    let mut holders: Vec<Vec<usize>> = Vec::new();
    let mut words = Vec::new();
    for (index, body) in bodies.iter().enumerate() {
        let own: BTreeSet<&[u8]> = body.windows(WORD_BYTES).collect();
        let number = |word| {
            let number = *numbers.entry(word).or_insert(holders.len());
            if number == holders.len() {
                holders.push(Vec::new());
            }
            holders[number].push(index);
            number
        };
        words.push(own.into_iter().map(number).collect::<Vec<usize>>());
    }
    for own in &mut words {
        own.retain(|&word| (2..=MAX_WORD_FREQUENCY).contains(&holders[word].len()));
    }
    (words, holders)
}
